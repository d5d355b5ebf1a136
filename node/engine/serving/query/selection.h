/* selection: the objects that a request covers. An object must match both the subscription's filter and the request's filter, and
   have a label that the client may see. */
#ifndef NODE_SELECTION_H
#define NODE_SELECTION_H

#include "node/formats/filter/filter.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/serving/query/subscriptions.h"

struct principal;
struct sight;

struct selection {
    struct filter *own, *asked; /* the subscription's filter and the request's filter; null: matches everything */
    unsigned labels;            /* the permitted labels; bit n stands for enum tlp n */
    /* identify who made the subscription's filter and the request's filter. This is needed because a group's name can be reused: a
       name in a filter keeps meaning the group that it first meant for the filter's maker */
    group_owner own_names, asked_names;
    const struct principal *tagger; /* whose private tags `asked` tests; null: it tests none */
};

/* Returns the bit set of all labels up to `tlp_max`; for TLP_NONE, of all labels. */
unsigned selection_labels(enum tlp tlp_max);
/* What a request selects by. Every member may be zero. */
struct selector {
    const struct subscription *subscription;
    struct bytes filter;
    struct bytes type, author; /* of flags; they become tests of the filter */
    enum policy_exit exit;     /* what the objects are for */
    bool continues;            /* a consumer goes on with what it asked for before */
    bool tags;                 /* the answer is for a reader now, so the filter may test private tags */
};
/* The one way from a request's words to a selection. On an error, the client is told what is wrong (selection_flaws.h). */
enum err selection_read(struct selection *out, struct engine *engine, struct client *client, const struct selector *selector);
void selection_free(struct selection *selection);

/* Do the filters match the object? The label is checked separately. If a filter tests a score, it is made of the objects in
   `sight`, and other pages are read: the view must not point into the store's cache. */
bool selection_matches(const struct selection *selection, const struct sight *sight, const struct object_view *view);
/* When time alone next changes the answer of a test of the object's age; 0: never. */
uint64_t selection_turn_ms(const struct selection *selection, const struct object_view *view, uint64_t now_ms);
bool selection_asks_score(const struct selection *selection);
static inline bool selection_label(const struct selection *selection, enum tlp tlp) { return (selection->labels >> tlp) & 1; }
/* Could the filters have matched the withdrawn object? */
bool selection_may_match(struct engine *engine, const struct selection *selection, const struct tombstone_row *row,
                         uint64_t now_ms);

/* Finds the subscription with this name. An error comes with a message for the client. */
enum err selection_subscription(struct engine *engine, struct client *client, struct bytes name, struct subscription **out);

#endif
