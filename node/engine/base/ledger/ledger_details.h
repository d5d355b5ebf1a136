/* ledger_details: reads the details of disclosure ledger rows. Pure. gossip/LEDGER.md has the layouts. */
#ifndef NODE_LEDGER_DETAILS_H
#define NODE_LEDGER_DETAILS_H

#include "gossip/records/disclosure.h"
#include "gossip/records/label.h"
#include "gossip/codec/pack.h"

/* Positions a reader at the value of one key of the details map. False: no such key, or the details are not a map. */
bool ledger_details_find(struct bytes details, const char *key, struct pack_reader *out);
uint64_t ledger_details_uint(struct bytes details, const char *key); /* 0 if the key is missing or has another type */
struct bytes ledger_details_bin(struct bytes details, const char *key);
struct bytes ledger_details_str(struct bytes details, const char *key);

/* A stored row cannot gain a field, so these two outcomes stand where every release has written them: at the end of a text. */
#define LEDGER_UNSENT " to nobody" /* of the act "hit asked": no partner could be asked */
#define LEDGER_ENDED  " ended"     /* of a look's command: the row closes a feed or a session */
/* "unsent", "ended", or "". */
const char *ledger_details_outcome(struct bytes details);

/* For the same reason, the `about` of some acts has several facts, between these words. None of them may ever change. */
#define LEDGER_ASKED_BY  "asked for by " /* "case erase K-17, asked for by user anna" */
#define LEDGER_MADE_AT   ", at node "    /* "token soc, at node 1a2b3c4d by user anna or login 0" */
#define LEDGER_MADE_FROM ", from node "
#define LEDGER_MADE_BY   " by "
#define LEDGER_MADE_OR   " or "
#define LEDGER_HIT_TO    " to" /* "question 1f of case 2e, 32 points of the kind name: to agency.b" */
/* Adds those facts to an open map: "asked_by"; "grant" (its kind), "made_by" and "from_node"; "count" of published objects. Each is
   there only if the act has it. "subject" is what remains of `about`. */
void ledger_details_facts(struct buf *out, struct bytes details);

/* Did an own block go to this agency? */
bool ledger_details_to(struct bytes details, struct bytes agency_id);

/* Does a LOOK or ERASE row's "asked" hold this value? */
bool ledger_details_asked(struct bytes details, const uint8_t salt[static DISCLOSURE_SALT_BYTES], uint8_t kind, struct bytes value);

/* All keys in one line: "count=3 to=agency.b". `name` gives a name for an agency's id, or null for none. */
typedef const char *ledger_name(void *context, const uint8_t agency_id[static AGENCY_ID_BYTES]);
void ledger_details_line(struct buf *out, struct bytes details, ledger_name *name, void *context);
/* The same for a person: "count: 3; to: agency.b", without empty values and without the hashes that only a proof needs. */
void ledger_details_words(struct buf *out, struct bytes details, ledger_name *name, void *context);
/* Appends a map {key, values: [text...]} for each key but the hashes that only a proof needs, and returns their number. */
uint32_t ledger_details_fields(struct buf *out, struct bytes details, ledger_name *name, void *context);

/* Of a row `out`: how many objects with personal or police data it newly disclosed to each recipient. */
uint64_t ledger_details_transferred(struct bytes details);
/* Of a row `out`: the strictest label among its objects. */
enum tlp ledger_details_label(struct bytes details);
/* Appends the details without one field. */
void ledger_details_without(struct buf *out, struct bytes details, const char *key);

#endif
