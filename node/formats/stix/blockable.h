/* blockable: finds the values that an object asks its readers to block, and the period. The object's text decides, because that is
   what people read. The values indexed with it (gossip/records/item.h) are only the author's claim, and this node may have removed
   some. A value counts if it is in both. Pure. The caller walks the text (jsonwalk.h) and passes the events on. */
#ifndef NODE_BLOCKABLE_H
#define NODE_BLOCKABLE_H

#include "gossip/records/item.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/values/tlsprint.h"

enum blockable_answer {
    BLOCKABLE_NOTHING, /* the object is not an indicator */
    BLOCKABLE_VALUES,  /* block the values in `named`, from from_ms to until_ms */
    BLOCKABLE_REVOKED,
    BLOCKABLE_BENIGN, /* indicator_types or a label marks it as benign */
    BLOCKABLE_TOLD,   /* MISP's to_ids is off: for information only, not for alerting */
    /* The pattern's values are combined by AND or FOLLOWEDBY (conjuncts.h), negated, or must repeat, so no value may be blocked
       alone. */
    BLOCKABLE_JOINED,
    /* The pattern describes values without naming one (LIKE, MATCHES, ...), or is not a STIX pattern. */
    BLOCKABLE_FORM,
    BLOCKABLE_BROKEN /* its pattern or its times are invalid */
};

struct blockable {
    enum blockable_answer answer;
    bool joined;                /* the pattern combines values as for BLOCKABLE_JOINED, even if another result takes precedence */
    bool harmless;              /* as for BLOCKABLE_BENIGN or BLOCKABLE_TOLD, even if another result takes precedence */
    uint64_t from_ms, until_ms; /* the period of blocking in wall time, excluding until_ms; until_ms 0: no end */
    size_t missing;             /* values that the text asks to block and that are not indexed */
    uint64_t named[(ITEM_OBSERVABLES_MAX + 63) / 64]; /* a bit for each of the item's observables, set if it is to be blocked */
    uint8_t prints[ITEM_OBSERVABLES_MAX];             /* for each of them, the enum tlsprint that the pattern compares it with */
};

static inline bool blockable_names(const struct blockable *blockable, size_t index) {
    return blockable->answer == BLOCKABLE_VALUES && (blockable->named[index / 64] >> index % 64 & 1) != 0;
}

struct blockable_reader;                                     /* reusable; one per thread */
struct blockable_reader *blockable_reader_new(void);         /* null if out of memory */
void blockable_reader_free(struct blockable_reader *reader); /* accepts null */

/* Call before walking the text of `item`, whose observables must be sorted. */
void blockable_begin(struct blockable_reader *reader, const struct item *item, struct blockable *out);
void blockable_open(struct blockable_reader *reader, bool object);
void blockable_close(struct blockable_reader *reader);
void blockable_key(struct blockable_reader *reader, struct bytes key);
void blockable_string(struct blockable_reader *reader, struct bytes value);
void blockable_scalar(struct blockable_reader *reader, enum jsonwalk_scalar scalar, struct bytes number);
/* Call after the whole text was walked. */
void blockable_end(struct blockable_reader *reader);

#endif
