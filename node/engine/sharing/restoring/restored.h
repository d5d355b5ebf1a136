/* restored: what is left for a person after a restore. The node has the tokens, users and pins of its backup, and cannot know
   whether they are the last ones: a matter lists them until somebody confirms. And the lost node's key stays valid until somebody
   revokes it. That must wait for the partners, for one of them may be the only one with the lost node's last recall: a matter names
   those that were not heard yet.

   `comity restore` and `comity node add` write the file backups/restored-from, and the node keeps it up to date. */
#ifndef NODE_RESTORED_H
#define NODE_RESTORED_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/engine/base/runtime/state.h"

struct matter_visitor;

struct restored_note {
    uint8_t node_id[NODE_ID_BYTES]; /* the restored node; its directory may get another key later */
    uint8_t lost[NODE_ID_BYTES];    /* zeros: the store will tell */
    uint64_t backup_ms;             /* 0: likewise */
    struct bytes heard;             /* the ids of the agencies with which it has had a link */
    bool beside;                    /* `comity node add` made it: `lost` is a sibling that goes on running (copies.h) */
};
SCHEMA_FOR(restored_note);
enum err restored_note_put(const struct restored_note *note, const char *dir);

struct restored {
    bool is;                   /* this node was restored; otherwise the rest is zero */
    struct restored_note note; /* without `heard` */
    struct buf heard;
    uint64_t look_ms; /* monotonic */
};
MODULE_STATE(restored);

/* `note.beside`, also before restored_load. */
bool restored_beside(const struct engine *engine);
enum err restored_load(struct engine *engine); /* before the ledger has a row of this start */
void restored_free(struct engine *engine);
void restored_work(struct engine *engine);
void restored_matters(struct engine *engine, const struct matter_visitor *visitor);

/* Is it a node, other than this one and the lost one, that may still run? */
bool restored_other_node(const struct engine *engine, const struct agency_node *node);
/* Has the agency such a node, and has this node had no link with it? */
bool restored_unheard(const struct engine *engine, const struct agency *agency);
/* Is that the lost node, with no sign yet that it still runs? */
bool restored_in_place_of(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
/* Is there neither a partner nor such a node, so that nobody can say what has happened since the backup? */
bool restored_alone(const struct engine *engine);

/* Names for a matter, which has little room: "b, c, +3". Zero-initialise. */
struct short_names {
    char text[128];
    size_t shown, count;
};
void short_names_add(struct short_names *names, struct bytes name, size_t bytes_max);
const char *short_names_end(struct short_names *names); /* "-" for none */

#endif
