/* exchange: this node's messages with other agencies about single objects: permissions, shares, sightings and requests for
   information. Each file stores the statements of its types in records, and answers local clients. PROTOCOL.md 5.10, 5.11 */
#ifndef NODE_EXCHANGE_H
#define NODE_EXCHANGE_H

#include "gossip/statements/inquiry.h"
#include "gossip/codec/pack.h"
#include "gossip/policy/policy.h"
#include "gossip/statements/share.h"
#include "gossip/statements/sighting.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;
struct object_view;
struct sightings_told;
struct withdrawn;

statement_handler topic_hear;

struct exchanges {
    /* when this agency's request for information or sighting is withdrawn, this task recalls the agency's other statements about
       it */
    struct recall_task words;
    struct buf words_of;          /* ids of the withdrawn requests and sightings whose messages still have to be recalled */
    struct recall_task withdrawn; /* recalls this node's re-shares of objects that their authors recalled */
    /* numbers of the stored rows for this node's shares that are being recalled because the author recalled the object, 8 bytes
       each */
    struct buf withdrawn_rows;
    uint64_t withdraw_ms; /* monotonic time at which those are tried again that could not be read; 0: there are none */
    bool withdrawing;     /* at least one re-share may still have to be recalled */
    bool telling;         /* a sighting of one of this agency's objects may have to be forwarded to the object's readers */
    uint64_t tell_due_ms; /* earliest time at which sightings are forwarded again (monotonic) */
    /* Flags of shared_access.c. access_changed: a file of tokens, clients or users must be read again. access_waits: a sibling
       node's setting that is kept in no file must be applied. access_begun: the settings that were pending at startup have been
       applied. access_noted: the sibling nodes must be notified of a change. */
    bool access_changed, access_waits, access_begun, access_noted;
    uint64_t full; /* statements that were skipped because their author has used up its quota of rows */
};
MODULE_STATE(exchanges);

enum err exchange_load(struct engine *engine) MUST_USE; /* call once the store is open */
void exchange_free(struct engine *engine);

/* Handles the result `err` of storing a row on behalf of the agency `agency_id`: if the table of rows was full, that is counted and
   logged; lack of memory stops the engine. */
void exchange_kept(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum err err);

/* The following functions, about an author's permission to pass an object on, are in permission.c and permission_ask.c. */
/* Appends the proof of the author's permission to pass this version of its object on to `reader`. ERR_NOT_FOUND: no permission was
   given. ERR_EXPIRED: it has ended. ERR_BUSY: the granting statement is not on disk yet. Also returns the errors of prove_item. */
enum err permission_proof(struct engine *engine, struct buf *out, const uint8_t leaf[static HASH_BYTES],
                          const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]) MUST_USE;
/* Returns the handling codes of this agency's object that keep it from being passed on, or used in court, unless a permission names
   them: MARKS_H1 and MARKS_H2. Reads pages. */
unsigned permission_codes_needed(struct engine *engine, struct bytes object_id);
/* returns the handling codes H1 and H2 among `codes` as text, such as "H1,H2"; "" for neither */
const char *permission_codes_text(unsigned codes);

/* reshare.c: handles a statement that passes on another agency's object. */
statement_handler reshare_take;
/* Is the object marked for a hidden group in which the agency `via` is allowed to forward objects to this agency? */
bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original);
/* Called when an author has recalled some items of a block. This node recalls the shares by which it passed those items on. For its
   shares of the block's other items, it records their new position in the block that republishes them. */
void reshare_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall);
void reshare_pump(struct engine *engine); /* continues recalling re-shares of objects that their authors recalled */
/* Has this node passed a version of the author's object on to `reader`? Not recorded for TLP:CLEAR. */
bool reshare_passed(const struct engine *engine, struct bytes id, const uint8_t *author, const uint8_t *reader);
/* Gets the proof that a visible object's author signed it; the proof is built from the object's block, or was received with the
   object. *index receives the object's position in that block. */
enum err reshare_object_proof(struct engine *engine, const struct object_view *view, struct buf *out, struct proof_facts *facts,
                              uint32_t *index) MUST_USE;

/* The following functions handle sightings; they are defined in sightings.c and sighting_tell.c. */
/* Computes the UUID that all of one node's sighting messages of this kind about one object carry, so that they can be found and
   recalled together. */
void sighting_uuid(uint8_t out[static INQUIRY_ID_BYTES], const struct sighting *sighting,
                   const uint8_t node_id[static NODE_ID_BYTES]);
void sighting_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Sums up the sightings of an object in `out`. The buffer `by` receives the totals per agency, and out->by points into it. */
void sighting_totals(struct engine *engine, struct sightings_told *out, struct buf *by, const struct object_view *view);
/* Visits each node's sightings of the object. `agency` is valid during the call. */
typedef void sighting_visit(void *context, const char *agency, const struct sighting *sighting);
void sightings_each(struct engine *engine, const struct object_view *view, sighting_visit *visit, void *context);
/* The name under which users may know an agency that has reported on the object. */
const char *sighting_reporter(const struct engine *engine, const struct object_view *view, const uint8_t *agency_id);
void sightings_pump(struct engine *engine); /* forwards sightings of this agency's objects to the objects' other readers */

/* alerts.c: has the agency confirmed the receipt of this agency's alert? *seen_ms: when a person there saw it; 0: nobody has. */
bool alert_receipt_of(const struct engine *engine, struct bytes id, const uint8_t *agency_id, uint64_t *seen_ms);

/* --- inquiries.c: requests for information --- */
/* Deletes the row of a request for information or a sighting whose item was recalled or erased, or has expired. */
void inquiry_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Call when the request for information or the sighting with this id was withdrawn: recalls this agency's follow-up messages about
   it too. */
void inquiry_words_recall(struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]);
void inquiry_words_pump(struct engine *engine);

/* Counts requests that are past their deadline and neither answered nor refused, for the status. */
size_t inquiry_overdue(const struct engine *engine, uint64_t now_ms);

/* Does one of these recipient nodes (concatenated ids) belong to the agency? */
bool exchange_is_reader(const struct agency *agency, struct bytes nodes);

bool exchange_among(const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count, const uint8_t *agency_id); /* is the agency in the list? */

/* Helpers that resolve the agencies and objects that a client names. An error sets a message for the client (server_refuse). */
/* Converts `name`, which is a pinned agency's name or any agency's id in hexadecimal, to an agency id in `out`. If `name` is
   neither, returns the error code that the caller passes as `unknown`. */
enum err exchange_named(struct engine *engine, struct client *client, struct bytes name, enum err unknown,
                        uint8_t out[static AGENCY_ID_BYTES]) MUST_USE;
/* The newest version of an object, as object_view_newest, by the named author (empty: any author). An object that the client
   may not see counts as not stored. */
enum err exchange_object(struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                         struct object_view *out) MUST_USE;
/* Converts a client's list of agency names to agency ids, and adds the ids to `out`, without duplicates, up to a total of `max`. */
enum err exchange_agencies(struct engine *engine, struct client *client, const struct schema_list *names, enum err unknown,
                           uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count) MUST_USE;

MODULE_STATE_AS(share_rows, records);
MODULE_STATE_AS(inquiry_rows, records);
MODULE_STATE_AS(alert_rows, records);
MODULE_STATE_AS(noted_alert_rows, records);
MODULE_STATE_AS(pin_rows, records);
MODULE_STATE_AS(access_rows, records);

/* Returns the sighting as the non-admin members of a hidden group get it: the reporting agency and node have pseudonyms, which only
   this node can compute and which differ from object to object. */
struct sighting_told sighting_nameless(const struct engine *engine, const struct sighting_told *row);

#endif
