/* reshare: passes another agency's object on, with its author's proof. Used when an operator shares an object (share_ask.c), and
   when an admin of a hidden group forwards objects to the members (group_pass.c). PROTOCOL.md 5.10 */
#ifndef NODE_RESHARE_H
#define NODE_RESHARE_H

#include "gossip/policy/policy.h"
#include "gossip/records/proof.h"
#include "node/control/secrecy.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/sharing/exchange/leaving.h"
#include "node/engine/base/memory/copied.h"

struct recall_place;

struct sharing {
    uint64_t cursor; /* where it is stored here */
    struct item_place place;
    struct buf encoded; /* a copy of the object, because building its proof may invalidate pointers into the store's pages */
    struct item item;
    struct marks marks;
    struct leaving_question leaving; /* the question for the policy; the caller sets `leaf` or `for_group` */
    uint8_t author[AGENCY_ID_BYTES];
    struct buf proof;
    struct proof_facts facts;  /* of the proof; sharing_open sets them, and `index` */
    uint32_t index;            /* of the object in its block */
    uint64_t until_ms;         /* when the re-shared copy expires; 0: never */
    bool again;                /* also to a reader that was sent it before */
    struct verdict verdict;    /* the decision for the reader that was checked last, or why sharing_open failed */
    bool askable;              /* that reader was refused, and the author's permission would change that */
    const char *lacks;         /* it takes one under any policy: why there is none. Otherwise null */
    struct ledger_basis cause; /* for the ledger: the rules and clauses that allowed the disclosure to the readers checked so far */
};

/* --- share_send.c --- */

/* Copies the object. `sharing` must be zeroed first. Call sharing_free even after an error. */
enum err sharing_begin(struct sharing *sharing, const struct engine *engine, const struct object_view *view);
/* Like sharing_begin, but also asks whether the object can be passed on at all, and gets its proof. Views end. */
enum err sharing_open(struct sharing *sharing, struct engine *engine, const struct object_view *view);
void sharing_free(struct sharing *sharing);
/* Sends these readers a share: the object with its proof, and the proof of the permission if there is one. */
enum err sharing_say(const struct sharing *sharing, struct engine *engine, struct store_batch *batch, struct bytes permission,
                     const uint8_t *readers, size_t reader_count, enum carriage carriage);
/* Would the policy let the object go to the reader with its author's permission? Needs no proof, and reads no page. */
bool sharing_permissible(const struct sharing *sharing, struct engine *engine, const uint8_t *reader, struct verdict *verdict);
/* Shares an opened object with one reader. With a null batch, only tells whether it could. ERR_EXISTS: it may, and was shared
   before. After any other error `verdict` says why not. */
enum err sharing_to(struct sharing *sharing, struct engine *engine, struct store_batch *batch, const uint8_t *reader);
/* sharing_open, sharing_to and sharing_free. */
enum err sharing_once(struct sharing *sharing, struct engine *engine, struct store_batch *batch, const struct object_view *view,
                      const uint8_t *reader);

/* --- reshare.c --- */

/* Has this agency passed this version on to the reader, with a permission? */
bool reshare_sent(struct engine *engine, const struct sharing *sharing, const uint8_t *reader);
/* Passes on once more the current objects of the shares in an own block, which the reader can no longer fetch or open.
   Permission and policy are checked again. `heir`: null, or a restored node that needs none that an unrevoked own node has sent it.
   ERR_DENIED: some cannot be passed on from here; the others are. Views end. */
enum err reshare_again(struct engine *engine, struct store_batch *batch, const struct recall_place *place,
                       const uint8_t reader[static AGENCY_ID_BYTES], const uint8_t *heir);
/* When this version of the author's object arrived here; 0: it is not stored. Views end. */
uint64_t reshare_arrived_ms(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], const struct item *item);
/* May this agency have passed on an object with this id? Reads no page. */
bool reshare_any(struct engine *engine, struct bytes id);
/* Appends the ids of the agencies to which this node passed on a version of the object from before `modified_ms` and no later
   one, each once. `any`: also those to which another own node did. */
void reshare_outdated(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id, uint64_t modified_ms,
                      bool any, struct buf *readers);

struct reshared {
    bool exists;
    uint64_t modified_ms;
    struct secrecy secrecy;
};
/* The last version of the object that this agency has passed on to the agency `reader`, and not taken back. Views end. */
struct reshared reshare_of_reader(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id,
                                  const uint8_t reader[static AGENCY_ID_BYTES]);
/* Recalls from the agency `reader` those versions of the object, older than `modified_ms`, that this node passed on to it.
   Null: from all. */
void reshare_take_back(struct engine *engine, struct store_batch *batch, const uint8_t author[static AGENCY_ID_BYTES],
                       struct bytes id, uint64_t modified_ms, const uint8_t *reader);
/* Does the recall of some share of the object still wait, as for the own node that sent it? */
bool reshare_taking_back(struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id);
/* What was passed on ends with the last copy that this node has received of it. */
void reshare_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
