/* shared_access: access to an agency's nodes applies to the whole agency, so the nodes exchange every line of the files in
   node/access/access_files.h. A line has a generation, which rises when the line is added again or changed. The higher generation
   wins; on a tie, a removal wins. So a removal holds until someone adds the line again at any node. Lines that predate this
   exchange have generation 0, and only a new node accepts them. Meta "secret/access/NUMBER". */
#ifndef NODE_SHARED_ACCESS_H
#define NODE_SHARED_ACCESS_H

#include "gossip/codec/schema.h"
#include "node/engine/sharing/common_records.h"

/* Views point into the record. */
struct access_line {
    uint64_t file; /* enum access_file */
    uint64_t generation, changed_ms;
    struct bytes key;  /* access_key; empty: a marker that this file has been read before */
    struct bytes text; /* without the line ending; empty: the line was removed */
    bool due;          /* not yet applied to the file */
};
SCHEMA_FOR(access_line);

/* Sets a shared entry that has no file, from now on; an empty text removes it. `first`: the entry existed before it was shared. */
void access_say(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool first);
/* The current entry, borrowed until the next change. False: it was never set. */
bool access_said(const struct engine *engine, uint64_t file, struct bytes key, struct access_line *out);
/* The next line or entry of this kind from *at on, also a removed one. */
bool access_each(const struct engine *engine, uint64_t file, size_t *at, struct access_line *out);
/* What a line grants: its text, or of the policy's entry the file. */
struct bytes access_state(const struct access_line *line);
/* Changes a line or entry as if another node had done so: it is also applied here, by access_look or access_do. `narrows`: the
   change only takes rights from the stored version, so it gives way to a removal or a later version that has not arrived yet. */
enum err access_impose(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool narrows) MUST_USE;
/* Merges another node's line, and records its origin (origins.h; null: none). */
enum err access_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) MUST_USE;
/* Calls `act` for each entry of this kind from other nodes that has not been applied here yet. */
typedef void access_act(struct engine *engine, const struct access_line *line);
void access_do(struct engine *engine, uint64_t file, access_act *act);
bool access_done(struct engine *engine); /* all kinds were applied; true: for the first time since startup */

/* shared_policy.c: at startup, sends policy.yaml if it was changed here. Another node's file replaces it for the next start. */
void policy_tell(struct engine *engine);
void policy_hear(struct engine *engine);
enum err policy_here(struct buf *out, const struct engine *engine) MUST_USE; /* appends the file; nothing if there is none */
enum err policy_impose(struct engine *engine, struct bytes file) MUST_USE;   /* replaces the file, and sends it */
struct bytes policy_entry_file(struct bytes text);

/* history.c: announces since when this node has objects, once it has any. */
void history_tell(struct engine *engine);
/* The time until which this node lacks objects that another node (*holder) has. UINT64_MAX: it has none yet; 0: it lacks none. */
uint64_t history_lacks(const struct engine *engine, const uint8_t **holder);

/* A file may have changed: the next access_look reads it. */
void access_changed(struct engine *engine);
bool access_due(const struct engine *engine);
/* Records operators' changes to the files, and applies other nodes' changes to them. Returns the files that were written, one bit
   for each enum access_file. */
unsigned access_look(struct engine *engine);

#endif
