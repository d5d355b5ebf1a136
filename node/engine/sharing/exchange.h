/* exchange: what this node has to do with others about single objects: permissions, shares, sightings and requests for information. Each
   file takes the statements of its types into records, and answers the local clients. PROTOCOL.md 5.10, 5.11 */
#ifndef NODE_EXCHANGE_H
#define NODE_EXCHANGE_H

#include "gossip/inquiry.h"
#include "gossip/pack.h"
#include "gossip/policy.h"
#include "gossip/share.h"
#include "gossip/sighting.h"
#include "node/engine/recall/recalls.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/answer.h"
#include "node/engine/ownlog/statement.h"
#include "node/engine/runtime/state.h"

struct client;
struct engine;
struct object_view;
struct withdrawn;

statement_handler topic_hear;

struct exchanges {
    struct recall_task words;     /* what this agency said of requests that are withdrawn, on its way back; */
    struct buf words_of;          /* ids of the requests whose turn comes */
    struct recall_task withdrawn; /* what was passed on and is to be recalled */
    struct buf withdrawn_rows;    /* numbers of its records, 8 bytes each */
    bool withdrawing;             /* some record says so */
    bool telling;                 /* some sighting of an own object may have to be told to its audience, */
    uint64_t tell_due_ms;         /* not before then */
    /* Of shared_access.c: a file is to be looked at; something without a file is to be done; what other nodes had said at the start was done; they are to hear
       of something. */
    bool access_changed, access_waits, access_begun, access_noted;
    uint64_t full; /* statements that were passed over, because their author's places are taken */
};
MODULE_STATE(exchanges);

enum err exchange_load(struct engine *engine) MUST_USE; /* once the store is open */
void exchange_free(struct engine *engine);

/* Takes the outcome of a change to records: a full table is counted and told, want of memory ends the engine. */
void exchange_kept(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum err err);

/* permission.c, permission_ask.c */
/* Appends the proof of the author's permission to pass this version of its object on to `reader`. ERR_NOT_FOUND: none was given.
   ERR_EXPIRED, ERR_BUSY: the statement that gives it is not on disk yet, and what prove_item returns. */
enum err permission_proof(struct engine *engine, struct buf *out, const uint8_t leaf[static HASH_BYTES],
                          const uint8_t author[static AGENCY_ID_BYTES], const uint8_t reader[static AGENCY_ID_BYTES]) MUST_USE;

/* reshare.c: shares */
statement_handler reshare_take;
/* Does a hidden group, which the object is marked for, let `via` pass it on to this node? */
bool reshare_admitted(const struct engine *engine, const uint8_t via[static AGENCY_ID_BYTES], const struct item *original);
/* An author took items of a block back: what this node passed on of them is recalled too, and of what stays it is noted where it now
   stands. */
void reshare_recalled(struct engine *engine, struct store_batch *batch, const uint8_t node_id[static NODE_ID_BYTES],
                      const struct recall *recall);
void reshare_pump(struct engine *engine); /* goes on with those recalls */
/* Did its author take back item `index` of block `seq`, or of a block that replaced it? From RECALL entries alone. */
bool reshare_was_recalled(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq, uint32_t index);
/* The proof of an object that may be shown: made from its block, or the one that came with it; and its place in that block. */
enum err reshare_object_proof(struct engine *engine, const struct object_view *view, struct buf *out, struct proof_facts *facts,
                              uint32_t *index) MUST_USE;

/* sightings.c, sighting_tell.c */
/* The id that all words of a node of this kind about the object share: so they can be taken back. */
void sighting_uuid(uint8_t out[static INQUIRY_ID_BYTES], const struct sighting *sighting,
                   const uint8_t node_id[static NODE_ID_BYTES]);
void sighting_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* Appends [seen, false positive, expired, agencies, [[agency's name, seen, false positive, expired, opinion or 0]...]]. */
void sighting_totals(struct engine *engine, struct buf *out, const struct object_view *view);
void sightings_pump(struct engine *engine); /* tells audiences what readers said */

/* inquiries.c */
/* The request left the pages: it was recalled, erased, or its time is over. */
void inquiry_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* The request, or a sighting, is withdrawn: what this agency wrote about it is recalled, too. */
void inquiry_words_recall(struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]);
void inquiry_words_pump(struct engine *engine);

/* Requests that are past their deadline and neither answered nor refused: for status. */
size_t inquiry_overdue(const struct engine *engine, uint64_t now_ms);

/* Is one of these nodes, to which something went (their ids, one after the other), the agency's? */
bool exchange_is_reader(const struct agency *agency, struct bytes nodes);

bool exchange_among(const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count, const uint8_t *agency_id); /* is it one of these? */

/* For these files: whom and what a client names. An error has its words for the client (server_refuse). */
/* A pinned agency's name, or any agency's id in hexadecimal; `unknown`: it is neither. */
enum err exchange_named(struct engine *engine, struct client *client, struct bytes name, enum err unknown,
                        uint8_t out[static AGENCY_ID_BYTES]) MUST_USE;
/* The newest version of an object, as object_view_newest, by the author whose name this is (empty: any). */
enum err exchange_object(struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                         struct object_view *out) MUST_USE;
/* Adds the ids of agencies that a client's list names, each once, until there are `max`. */
enum err exchange_agencies(struct engine *engine, struct client *client, const struct schema_list *names, enum err unknown,
                           uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count) MUST_USE;

MODULE_STATE_AS(share_rows, records);
MODULE_STATE_AS(inquiry_rows, records);
MODULE_STATE_AS(alert_rows, records);
MODULE_STATE_AS(noted_alert_rows, records);
MODULE_STATE_AS(pin_rows, records);
MODULE_STATE_AS(access_rows, records);

#endif
