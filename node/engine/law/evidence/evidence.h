/* evidence: a court does not run a node, and may want an object after its author has recalled it. Say B has acted on A's report.
   B1 exports it with A's signature, and a legal hold keeps it if A recalls it.

   This file: an object in a form that people without a node can verify: its author's proof, the author's chain, the author's
   permissions, and its time of arrival. Also the holds that preserve an object for a court
   (node/engine/holdings/recall/holds/holds.h). deploy/manual/LAW.md describes the file that `comity evidence export` makes. */
#ifndef NODE_EVIDENCE_H
#define NODE_EVIDENCE_H

#include "crypto/bytes.h"

struct client;
struct engine;
struct evidence_file;
struct frame;

/* Sends the client the documents of "evidence export" for one object, and sets *count to the number of its versions. */
enum err evidence_versions_answer(struct engine *engine, struct client *client, uint64_t tag, struct bytes id, uint64_t *count);

/* Adds the one version at this cursor to a file. The caller has checked who may see it. ERR_NOT_FOUND: it is gone. */
enum err evidence_version_add(struct engine *engine, uint64_t cursor, struct evidence_file *file);

/* Is it the id of the item that carries a request for information, or the words of its answer? These have no parts. */
bool evidence_of_request(struct bytes id);

/* --- standing_ask.c, hold_matters.c: standing holds --- */

struct ask_standing_hold;
struct document_rows;
struct matter_visitor;
struct standing_hold;

/* Sets the hold that a client asks for; `hold` has the fields that do not follow from `ask`. An error comes with its message. */
enum err standing_set(struct engine *engine, struct client *client, const struct ask_standing_hold *ask, struct standing_hold hold,
                      uint8_t *id);
void standing_list(struct engine *engine, struct document_rows *rows);
void hold_matters(struct engine *engine, const struct matter_visitor *visitor);

/* --- hold_share.c: holds at all nodes of the agency --- */
struct hold;
/* hold_told notifies the agency's other nodes that an evidence hold was set at this node; hold_lift_told notifies them that a hold
   is about to be lifted here. */
void hold_told(struct engine *engine, const struct hold *hold);
void hold_lift_told(struct engine *engine, struct bytes id);
/* These two functions set or lift an evidence hold at this node and on its disk, as hold_set and holds_lift do. ERR_BUSY: another
   change of the store's pages is in progress. */
enum err hold_set_here(struct engine *engine, const struct hold *hold);
enum err holds_lift_here(struct engine *engine, const struct bytes *ids, size_t count);
/* Applies the evidence holds that were set or lifted at the agency's other nodes. False: retry later, because the store's pages are
   being changed. */
bool holds_share(struct engine *engine);

#endif
