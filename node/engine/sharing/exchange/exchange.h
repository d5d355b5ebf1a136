/* exchange: this node's messages with other agencies about single objects: permissions, shares, sightings and requests for
   information. Each file stores the statements of its types in records, and answers local clients. PROTOCOL.md 5.10, 5.11 */
#ifndef NODE_EXCHANGE_H
#define NODE_EXCHANGE_H

#include "gossip/statements/inquiry.h"
#include "gossip/codec/pack.h"
#include "gossip/policy/policy.h"
#include "gossip/statements/share.h"
#include "gossip/statements/sighting.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/records_index.h"
#include "node/engine/base/runtime/state.h"

struct client;
struct engine;
struct object_view;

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
    struct records_index access_index;
    /* Since access_news_each: the rows that were replaced, as they were before; the number of the first row that was added. */
    struct hashtable access_replaced;
    uint64_t access_added;
};
MODULE_STATE(exchanges);

enum err exchange_load(struct engine *engine); /* call once the store is open */
void exchange_free(struct engine *engine);

/* Handles the result `err` of storing a row on behalf of the agency `agency_id`: if the table of rows was full, that is counted and
   logged; lack of memory stops the engine. */
void exchange_kept(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum err err);

/* Does one of these recipient nodes (concatenated ids) belong to the agency? */
bool exchange_is_reader(const struct agency *agency, struct bytes nodes);

bool exchange_among(const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count, const uint8_t *agency_id); /* is the agency in the list? */

/* Helpers that resolve the agencies and objects that a client names. An error sets a message for the client (server_refuse_as). */
/* Converts `name`, which is a pinned agency's name or any agency's id in hexadecimal, to an agency id in `out`. If `name` is
   neither, returns the error code that the caller passes as `unknown`. */
enum err exchange_named(struct engine *engine, struct client *client, struct bytes name, enum err unknown,
                        uint8_t out[static AGENCY_ID_BYTES]);
/* The same for the author of stored objects, which may also be a kept list (`list:NAME`), or known by a one-way link alone. */
enum err exchange_author(struct engine *engine, struct client *client, struct bytes name, uint8_t out[static AGENCY_ID_BYTES]);
/* The newest version of an object, as object_view_newest, by the named author (empty: any author). An object that the client
   may not see counts as not stored. */
enum err exchange_object(struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                         struct object_view *out);
/* Converts a client's list of agency names to agency ids, and adds the ids to `out`, without duplicates, up to a total of `max`. */
enum err exchange_agencies(struct engine *engine, struct client *client, const struct schema_list *names, enum err unknown,
                           uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count);
/* The same for the readers of an object, which may be guests. */
enum err exchange_addressees(struct engine *engine, struct client *client, const struct schema_list *names,
                             uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count);

MODULE_STATE_AS(share_rows, records);
MODULE_STATE_AS(inquiry_rows, records);
MODULE_STATE_AS(alert_rows, records);
MODULE_STATE_AS(noted_alert_rows, records);
MODULE_STATE_AS(pin_rows, records);
MODULE_STATE_AS(access_rows, records);

#endif
