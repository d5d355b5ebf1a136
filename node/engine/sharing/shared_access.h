/* shared_access: access to an agency's nodes applies to the whole agency, so the nodes exchange every line of the files in
   node/access/access_files.h. A line has a generation, which rises when the line is added again or changed. The higher generation
   wins; on a tie, a removal wins. So a removal holds until someone adds the line again at any node. Lines that predate this
   exchange have generation 0, and only a new node accepts them. Meta "secret/access/NUMBER". */
#ifndef NODE_SHARED_ACCESS_H
#define NODE_SHARED_ACCESS_H

#include "gossip/codec/schema.h"
#include "node/engine/sharing/common_records.h"

/* One access setting that this agency's nodes share, such as a token's line. The byte fields point into the stored record. */
struct access_line {
    uint64_t file; /* the file or kind of entry that the line belongs to: enum access_file */
    uint64_t generation, changed_ms;
    struct bytes key;  /* identifies the line (see access_key); empty: this row only records that the file has been read before */
    struct bytes text; /* the line without its line ending; empty: the line was removed */
    bool due;          /* the line has yet to be written to this node's file */
};
SCHEMA_FOR(access_line);

/* Sets an entry that this agency's nodes share but keep in no file; an empty text removes it. `first`: the entry existed before
   such entries were shared. */
void access_say(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool first);
/* Looks up the shared entry with this key; `out` is valid until the next change. False: it was never set. */
bool access_said(const struct engine *engine, uint64_t file, struct bytes key, struct access_line *out);
/* Finds the next shared line or entry of the kind `file` from index *at on, including removed ones. False: no more. */
bool access_each(const struct engine *engine, uint64_t file, size_t *at, struct access_line *out);
/* The rights that a line grants: its text or, for the policy's entry, the policy file inside the text. */
struct bytes access_state(const struct access_line *line);
/* Changes a line or entry as if another node had done so: it is also applied here, by access_look or access_do. `narrows`: the
   change only takes rights from the stored version, so it gives way to a removal or a later version that has not arrived yet. */
enum err access_impose(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool narrows) MUST_USE;
/* Merges another node's line, and records its origin (origins.h; null: none). */
enum err access_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin) MUST_USE;
/* Calls `act` for each entry of this kind from other nodes that has not been applied here yet. */
typedef void access_act(struct engine *engine, const struct access_line *line);
void access_do(struct engine *engine, uint64_t file, access_act *act);
/* call after access_do has run for all kinds; true: this is the first call since startup */
bool access_done(struct engine *engine);

/* shared_policy.c: at a start or reload, sends policy.yaml if it was changed here. Another node's file replaces it for the next
   one. */
void policy_tell(struct engine *engine);
void policy_hear(struct engine *engine);
/* appends this node's policy file to `out`; nothing if there is none */
enum err policy_here(struct buf *out, const struct engine *engine) MUST_USE;
/* replaces this node's policy file, and sends it to the agency's other nodes */
enum err policy_impose(struct engine *engine, struct bytes file) MUST_USE;
struct bytes policy_entry_file(struct bytes text);

/* history.c: tells this agency's other nodes when this node stored its first object, once it has one. */
void history_tell(struct engine *engine);
/* The time before which this node lacks objects that another node of the agency (*holder) has. UINT64_MAX: this node has no objects
   yet; 0: it lacks none. */
uint64_t history_lacks(const struct engine *engine, const uint8_t **holder);

/* Notes that a file of tokens, clients or users may have changed, so that the next access_look reads it. */
void access_changed(struct engine *engine);
bool access_due(const struct engine *engine);
/* Records operators' changes to the files of tokens, clients and users, and applies other nodes' changes to them. Returns the files
   that were written, one bit for each enum access_file. */
unsigned access_look(struct engine *engine);

#endif
