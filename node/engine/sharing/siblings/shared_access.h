/* shared_access: access to an agency's nodes applies to the whole agency, so the nodes exchange every line of the files in
   node/access/access_files.h. A line has a generation, which rises when the line is added again or changed. The higher generation
   wins; on a tie, a removal wins. So a removal holds until someone adds the line again at any node. Lines that predate this
   exchange have generation 0, and only a new node accepts them. Meta "secret/access/NUMBER". */
#ifndef NODE_SHARED_ACCESS_H
#define NODE_SHARED_ACCESS_H

#include "gossip/codec/schema.h"
#include "node/engine/sharing/siblings/common_records.h"

/* One access setting that this agency's nodes share, such as a token's line. The byte fields point into the stored record. */
struct access_line {
    uint64_t file; /* the file or kind of entry that the line belongs to: enum access_file */
    uint64_t generation, changed_ms;
    /* identifies the line in its access file (see access_key); empty: this is no line, but a marker that the file has been read
       before */
    struct bytes key;
    /* a line of an access file, such as a token's, without its line ending; empty: the line was removed from the file */
    struct bytes text;
    /* this line came from the settings that the agency's nodes share, and has yet to be written to this node's own access file */
    bool due;
};
SCHEMA_FOR(access_line);

/* Sets a setting that this agency's nodes share but keep in no file, such as a subscription; an empty text removes it. `first`: the
   setting existed before nodes began to share such settings. */
void access_say(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool first);
/* The same as part of a batch, which the caller commits. */
enum err access_say_in(struct engine *engine, struct store_batch *batch, uint64_t file, struct bytes key, struct bytes text);
/* Looks up the shared setting of the kind `file` with this key; `out` is valid until the next change. False: it was never set. */
bool access_said(const struct engine *engine, uint64_t file, struct bytes key, struct access_line *out);
/* Finds the next setting of the kind `file` that the agency's nodes share, such as a line of the tokens file, from index *at on.
   Removed settings are included. False: there are no more. */
bool access_each(const struct engine *engine, uint64_t file, size_t *at, struct access_line *out);
/* Visits, in their order, the settings that were added or changed since the last call, as dialogue_copies does. */
void access_news_each(struct engine *engine, common_record_visit *visit, void *context);
/* The rights that a line grants: its text or, for the policy's entry, the policy file inside the text. */
struct bytes access_state(const struct access_line *line);
/* Changes a shared access setting as if a sibling node had done so, so that access_look or access_do applies it here too.
   `narrows`: the change only removes rights from the stored version; if a removal or a later version of the setting arrives from a
   sibling node afterwards, that one replaces the change. */
enum err access_impose(struct engine *engine, uint64_t file, struct bytes key, struct bytes text, bool narrows);
/* Merges an access setting from a sibling node into the local ones, and records who made the change (origins.h; `origin` may be
   null). */
enum err access_take(struct engine *engine, struct store_batch *batch, struct bytes value, const struct origin *origin);
/* Calls `act` for each shared setting of this kind that came from a sibling node and has not been applied here yet. */
typedef void access_act(struct engine *engine, const struct access_line *line);
void access_do(struct engine *engine, uint64_t file, access_act *act);
/* Call after access_do has applied every kind of access setting that came from sibling nodes. Returns true only at the first call
   since startup. */
bool access_done(struct engine *engine);

/* shared_policy.c: at a start or reload, sends policy.yaml to the agency's other nodes if it was changed here. A file received from
   another node replaces the local file, and takes effect in the next round (node/engine/serving/tools/reload.h). */
void policy_tell(struct engine *engine);
void policy_hear(struct engine *engine);
/* appends this node's policy file to `out`; nothing if there is none */
enum err policy_here(struct buf *out, const struct engine *engine);
/* replaces this node's policy file, and sends it to the agency's other nodes */
enum err policy_impose(struct engine *engine, struct bytes file);
struct bytes policy_entry_file(struct bytes text);

/* Notes that a file of tokens, clients or users may have changed, so that the next access_look reads it. */
void access_changed(struct engine *engine);
bool access_due(const struct engine *engine);
/* Records operators' changes to the files of tokens, clients and users, and applies other nodes' changes to them. Returns the files
   that have to be read again, one bit for each enum access_file. */
unsigned access_look(struct engine *engine);

#endif
