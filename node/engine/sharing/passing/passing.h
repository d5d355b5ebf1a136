/* passing: a reader may hand an object on, but its author has to stay in control: of who gets it, and of its correction and
   recall. And the author may not even know the further reader.

   Say A publishes a TLP:AMBER report for B, and B wants C to have it. B asks A, and A permits that version for C (permission.c).
   B sends C a *share*: the object, with proofs of A's signature and permission (reshare.h). When A recalls the report, B recalls
   its share; when A corrects it, B passes the correction on, or else recalls the share (corrections.h). In a hidden group the
   admin passes on all members' objects, and their address to that group is the permission (group_pass.c). PROTOCOL.md 5.10

   share_send.c answers whether an object may be passed on, for `share`, `why`, `permission ask` and the matters; permission_use.h
   answers at the author. */
#ifndef NODE_PASSING_H
#define NODE_PASSING_H

#include "node/engine/sharing/exchange/exchange.h"

/* A node keeps RECORDS_EACH_MAX permissions and requests of one agency. Of more, it would skip requests and drop permissions. */
#define PERMISSIONS_AT_ONCE_MAX 1000

/* The following functions, about an author's permission to pass an object on, are in permission.c and permission_ask.c. */
/* Appends the proof of the author's permission to pass this version of its object on to `reader`. ERR_NOT_FOUND: no permission was
   given. ERR_EXPIRED: it has ended. ERR_BUSY: the granting statement is not on disk yet. Also returns the errors of prove_item. */
enum err permission_proof(struct engine *engine, struct buf *out, const uint8_t leaf[static HASH_BYTES],
                          const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]);
/* Withdraws the permissions that this node of the agency has granted, after its theft. */
enum err permissions_withdraw_of(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]);
struct permission_row;
struct sharing;
/* Has this node of the agency made the statement that grants the permission? Reads pages. */
bool permission_granted_at(struct engine *engine, const struct permission_row *row, const uint8_t *node_id);
/* Asks the author of an opened object for permission to pass it on to `reader`. */
enum err permission_ask_say(struct engine *engine, struct store_batch *batch, const struct sharing *sharing,
                            const uint8_t reader[static AGENCY_ID_BYTES], struct bytes reason);
/* Why an open request needs no answer any more; null: it does. Reads pages. */
const char *permission_lapse(struct engine *engine, const struct permission_row *row);
/* Returns the handling codes of this agency's object that keep it from being passed on, or used in court, unless a permission names
   them: MARKS_H1 and MARKS_H2. Reads pages. */
unsigned permission_codes_needed(struct engine *engine, struct bytes object_id);
/* returns the handling codes H1 and H2 among `codes` as text, such as "H1,H2"; "" for neither */
const char *permission_codes_text(unsigned codes);

/* reshare.c: handles a statement that passes on another agency's object. */
statement_handler reshare_take;
/* Called when an author has recalled some items of a block. This node recalls the shares by which it passed those items on. For its
   shares of the block's other items, it records their new position in the block that republishes them. */
void reshare_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall);
void reshare_pump(struct engine *engine); /* continues recalling re-shares of objects that their authors recalled */
/* Has this node passed a version of the author's object on to `reader`? Not recorded for TLP:CLEAR. */
bool reshare_passed(struct engine *engine, struct bytes id, const uint8_t *author, const uint8_t *reader);

#endif
