/* offered: which values an offer to a community has (offers.h). A yes tells a whole agency that this one holds the value, so it is
   judged like publishing the bare value to the group. The values are the domains, URLs with their hosts, single addresses and
   hashes of the list `own`, and of the cases that the offer names. An alarm's list (alarm.h) has those of the open incidents
   instead, without their victims' and without allowlisted ones. */
#ifndef NODE_OFFERED_H
#define NODE_OFFERED_H

#include "node/apps/hits/engine/tag_lists.h"
#include "node/engine/serving/query/selection.h"
#include "node/apps/hits/engine/offer_grants.h"

/* Why something with such values is left out, as X(NAME, "name"). The strings appear in JSON, and never change. */
#define OFFERED_GAPS(X)                                                                                                            \
    X(LABEL, "label")           /* its label is above the offer's */                                                               \
    X(INTERNAL, "internal")     /* it is an own internal event, and the offer does not name those */                               \
    X(CREATOR, "other-creator") /* somebody else made it, and it is TLP:AMBER */                                                   \
    X(MARKED, "marked")                                                                                                            \
    X(PERSONAL, "personal")                                                                                                        \
    X(ROLE, "role") /* its role keeps it home, as a victim's does (node/formats/misp/misp_leaving.h) */                            \
    X(REVOKED, "revoked")                                                                                                          \
    X(OURS, "own-host") /* it names this agency or a constituent */                                                                \
    X(ALLOWLISTED, "allowlisted")                                                                                                  \
    X(STRANGER, "unknown-victim") /* the table of constituents lacks the incident's victim, and so its hosts */                    \
    X(RESTRICTED, "restricted")   /* a value that may not be published to the group (publish/holding.h) */

enum offered_gap {
    OMIT_NONE,
#define OFFERED_GAP_ENUM(name, word) OMIT_##name,
    OFFERED_GAPS(OFFERED_GAP_ENUM)
#undef OFFERED_GAP_ENUM
        OMIT_END
};
const char *offered_gap_name(enum offered_gap gap);

struct offered {
    uint8_t group_id[HASH_BYTES];
    uint8_t id[HASH_BYTES]; /* that names it in settings and messages: the group's, or for an alarm one derived from that */
    bool incidents;
    struct buf encoded;
    struct offer_terms terms; /* a view of `encoded` */
    enum tlp tlp;             /* the offer's label: that of the terms, or the group's if that is lower */
    struct selection selection;
    /* A bit for each cursor whose item has passed the checks of its own text and marks, which cost most of a reading. The owner
       empties it when the label, this agency's hosts or its identities change. */
    struct buf cleared;
    /* A bit for each cursor against whose values no stored object stood. Judging that takes a look-up for each value, so a pass
       after a recall repeats it only for objects that share a key with one that has ended. */
    struct buf unopposed;
    struct hashtable ended;      /* the hashes of those keys */
    uint64_t left_out[OMIT_END]; /* counts up with each reading */
};

void offered_id(uint8_t out[static HASH_BYTES], const uint8_t group_id[static HASH_BYTES], bool incidents);
/* ERR_FORMAT: the terms or their filter are not valid. ERR_MEMORY. Call offered_close in any case. */
enum err offered_open(struct offered *out, const uint8_t group_id[static HASH_BYTES], bool incidents, struct bytes terms);
void offered_close(struct offered *offered);
tag_source offered_read; /* its owner is a struct offered */

/* Visits a few milliseconds' worth of an alarm's values behind the case row *after, as offered_read does. */
typedef void offered_visit(void *context, const struct case_row *record, struct observable value);
enum err offered_incidents(struct engine *engine, struct offered *offered, uint64_t *after, bool *ended, offered_visit *visit,
                           void *context);
/* Do an own record's marks bind a reader, beyond its case's name and retention? */
bool offered_record_bound(struct marks marks);

/* Has the next reading judge every value again: hourly, and after a change that may have restricted some. */
void offered_doubt(struct offered *offered);
void offered_ended(struct offered *offered, const struct item *candidate);

/* Is the item in the list `own`, and has it a value of the offered kinds? */
bool offered_candidate(const struct engine *engine, const struct item *item);
/* Could the arrival of this item put other objects out of the offer? Reads no page. */
bool offered_binds_others(const struct engine *engine, const struct offered *offered, const struct item *item);
/* Could a candidate be left out for its label or marks? Reads no page. */
bool offered_doubtful(const struct engine *engine, const struct offered *offered, const struct item *item);
/* Appends the keys of all its values of the offered kinds. */
void offered_keys(struct buf *keys, const struct item *item);

#endif
