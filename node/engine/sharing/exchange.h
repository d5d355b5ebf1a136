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
    struct recall_task words;     /* recalls this agency's messages about withdrawn requests for information and sightings */
    struct buf words_of;          /* ids of the withdrawn requests and sightings whose messages still have to be recalled */
    struct recall_task withdrawn; /* recalls this node's re-shares of objects that their authors recalled */
    struct buf withdrawn_rows;    /* record numbers of the re-shares that are being recalled, 8 bytes each */
    bool withdrawing;             /* at least one re-share may still have to be recalled */
    bool telling;                 /* a sighting of one of this agency's objects may have to be forwarded to the object's readers */
    uint64_t tell_due_ms;         /* earliest time at which sightings are forwarded again (monotonic) */
    /* Flags of shared_access.c. access_changed: an access file must be read again. access_waits: a received entry that has no file
       must be applied. access_begun: the entries that waited at startup were applied. access_noted: this agency's other nodes must
       be notified of a change. */
    bool access_changed, access_waits, access_begun, access_noted;
    uint64_t full; /* statements that were skipped because their author has used up its quota of rows */
};
MODULE_STATE(exchanges);

enum err exchange_load(struct engine *engine) MUST_USE; /* call once the store is open */
void exchange_free(struct engine *engine);

/* Handles the result of a change to records: a full table is counted and logged; lack of memory stops the engine. */
void exchange_kept(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum err err);

/* permission.c, permission_ask.c */
/* Appends the proof of the author's permission to pass this version of its object on to `reader`. ERR_NOT_FOUND: no permission was
   given. ERR_EXPIRED: it has ended. ERR_BUSY: the granting statement is not on disk yet. Also returns the errors of prove_item. */
enum err permission_proof(struct engine *engine, struct buf *out, const uint8_t leaf[static HASH_BYTES],
                          const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]) MUST_USE;

/* reshare.c: handles a statement that passes on another agency's object. */
statement_handler reshare_take;
/* Is the object marked for a hidden group that lets `via` pass it on to this node? */
bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original);
/* An author recalled items of a block. This node recalls its shares of those items too, and records the new position of the
   remaining items. */
void reshare_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall);
void reshare_pump(struct engine *engine); /* continues recalling re-shares of objects that their authors recalled */
/* Did the author recall item `index` of block `seq`, or of a block that replaced it? Uses only RECALL entries. */
bool reshare_was_recalled(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index);
/* The proof of a visible object, built from its block or received with the object, and the object's index in that block. */
enum err reshare_object_proof(struct engine *engine, const struct object_view *view, struct buf *out, struct proof_facts *facts,
                              uint32_t *index) MUST_USE;

/* sightings.c, sighting_tell.c */
/* The id shared by all of a node's sightings of this kind about the object, so that they can be recalled. */
void sighting_uuid(uint8_t out[static INQUIRY_ID_BYTES], const struct sighting *sighting,
                   const uint8_t node_id[static NODE_ID_BYTES]);
void sighting_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Sums up the sightings of an object. `by` holds the rows of out->by. */
void sighting_totals(struct engine *engine, struct sightings_told *out, struct buf *by, const struct object_view *view);
void sightings_pump(struct engine *engine); /* forwards sightings of this agency's objects to the objects' other readers */

/* --- inquiries.c: requests for information --- */
/* Deletes the row of a request for information or a sighting whose item was recalled or erased, or has expired. */
void inquiry_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* A request or a sighting was withdrawn: recalls this agency's messages about it too. */
void inquiry_words_recall(struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]);
void inquiry_words_pump(struct engine *engine);

/* Counts requests that are past their deadline and neither answered nor refused, for the status. */
size_t inquiry_overdue(const struct engine *engine, uint64_t now_ms);

/* Does one of these recipient nodes (concatenated ids) belong to the agency? */
bool exchange_is_reader(const struct agency *agency, struct bytes nodes);

bool exchange_among(const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count, const uint8_t *agency_id); /* is the agency in the list? */

/* Helpers that resolve the agencies and objects that a client names. An error sets a message for the client (server_refuse). */
/* Resolves a pinned agency's name, or any agency's id in hexadecimal. Returns `unknown` if `name` is neither. */
enum err exchange_named(struct engine *engine, struct client *client, struct bytes name, enum err unknown,
                        uint8_t out[static AGENCY_ID_BYTES]) MUST_USE;
/* The newest version of an object, as object_view_newest, by the named author (empty: any author). */
enum err exchange_object(struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                         struct object_view *out) MUST_USE;
/* Adds the ids of the agencies in a client's list, without duplicates, up to `max`. */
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
