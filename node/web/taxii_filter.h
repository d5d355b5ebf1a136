/* taxii_filter: a TAXII client's filter on a collection, and the `next` value with which the client pages. Pure.
   A `next` holds the filter, position and collection under a MAC. The server keeps no state between pages, and a client that
   changes or omits its filters while paging gets the pages of its first request. A client that sends a `next` of another collection
   (as a connector does that keeps it between collections) starts this collection from the beginning. */
#ifndef NODE_TAXII_FILTER_H
#define NODE_TAXII_FILTER_H

#include "gossip/records/item.h"
#include "gossip/policy/policy_facts.h"
#include "node/control/scope.h"
#include "node/formats/text/uuid.h"

#define TAXII_LIMIT_DEFAULT 1000
#define TAXII_LIMIT_MAX     10000
#define TAXII_VALUES_MAX    32
#define TAXII_MOMENTS_MAX   8
#define TAXII_WHY_MAX       240
#define TAXII_KEY_BYTES     32
#define TAXII_SPEC_20       1
#define TAXII_SPEC_21       2

struct taxii_filter {
    uint64_t after_us; /* added_after; 0: from the beginning */
    uint64_t position; /* the cursor behind which to go on, from `next`; 0: from the beginning */
    uint64_t shown_us; /* when the last object of the pages before was added; without one: added_after */
    uint64_t limit;    /* 1 to TAXII_LIMIT_MAX */
    unsigned versions; /* CONTROL_VERSION_ bits; 0 with `all` or moments only */
    bool all_versions;
    bool polls; /* the first request had added_after, so the client may have objects that were recalled since */
    /* The exit checked against the engine's policy: POLICY_TAXII, except for a feed or a list. */
    enum policy_exit exit;
    uint64_t moments[TAXII_MOMENTS_MAX]; /* versions by their `modified`, microseconds */
    size_t moment_count;
    unsigned specs; /* TAXII_SPEC_ bits; 0: any */
    /* No part of a `next`: */
    bool chosen_later;  /* all versions are returned, and the visitor chooses (taxii_versions.h) */
    bool gone;          /* withdrawals are asked for, behind the number in `position` (node/engine/serving/query/query_page.c) */
    bool copies;        /* it is told whether the same version is there several times (PAGE_RECORD_COPIED) */
    struct scope scope; /* of which groups */
    const struct web_user *user; /* the requesting user */
    /* And again part of it: */
    char types[TAXII_VALUES_MAX][ITEM_TYPE_BYTES_MAX + 1];
    size_t type_count;
    char ids[TAXII_VALUES_MAX][ITEM_ID_BYTES_MAX + 1];
    size_t id_count;
    unsigned definitions_sent; /* those of markdefs.h that earlier pages had */
};

void taxii_filter_init(struct taxii_filter *filter);
/* One parameter of the query. ERR_SYNTAX, ERR_LIMIT with a sentence in `why`; parameters that are none of TAXII's are left alone. */
enum err taxii_filter_add(struct taxii_filter *filter, const char *key, const char *value, char why[static TAXII_WHY_MAX]) MUST_USE;
/* One parameter of a DELETE, which honours match[version] and match[spec_version]; every other one is refused by name. */
enum err taxii_filter_add_delete(struct taxii_filter *filter, const char *key, const char *value,
                                 char why[static TAXII_WHY_MAX]) MUST_USE;
/* Call after the last parameter: applies the defaults. */
void taxii_filter_finish(struct taxii_filter *filter);

/* The versions to request from the engine: CONTROL_VERSION_ bits, or 0 for all. */
unsigned taxii_filter_ask(const struct taxii_filter *filter);
/* May a version be visited: `versions` as the engine told, and its `modified` (0: it has none)? */
bool taxii_filter_version(const struct taxii_filter *filter, unsigned versions, uint64_t modified_us);
/* Does match[version] ask for it? */
bool taxii_filter_asks(const struct taxii_filter *filter, unsigned versions, uint64_t modified_us);
bool taxii_filter_spec(const struct taxii_filter *filter, unsigned spec);

/* Appends the text of a `next`. */
enum err taxii_next_write(struct buf *out, const struct taxii_filter *filter, const uint8_t collection[static UUID_BYTES],
                          const uint8_t key[static TAXII_KEY_BYTES]) MUST_USE;
/* The filter that it holds, for this collection. ERR_FORMAT, ERR_SIGNATURE: it is not one of ours; ERR_NOT_FOUND: it is, and of another
   collection. */
enum err taxii_next_read(struct taxii_filter *out, const char *text, const uint8_t collection[static UUID_BYTES],
                         const uint8_t key[static TAXII_KEY_BYTES]) MUST_USE;
/* Parses the content of a `next` after its MAC. The server wrote these bytes, but they are read as untrusted. */
bool taxii_next_plain(struct taxii_filter *out, uint8_t collection[static UUID_BYTES], struct bytes plain) MUST_USE;

#endif
