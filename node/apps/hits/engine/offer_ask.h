/* offer_ask: what the requests about communities (offer_ask.c, community_ask.c) share with others. */
#ifndef NODE_OFFER_ASK_H
#define NODE_OFFER_ASK_H

#include "node/apps/hits/engine/offers.h"
#include "node/formats/json/document_map.h"

/* A client for which the values of an offer are being counted. */
struct offer_count {
    struct offered offered;
    struct tag_place place;
    struct hashtable values;
    bool in_force;
};
CLIENT_STATE(offer_count);
void offer_ask_left(struct engine *engine, struct client *client);

/* Finds the group in which the client may ask or offer. Sets the client's error message. */
enum err community_named(struct engine *engine, struct client *client, struct bytes name, struct group_known **out);
/* Gives the id of the closed case with today's questions to communities, which it opens if need be. */
enum err day_case_open(struct engine *engine, uint8_t id[static CASE_ID_BYTES]);
/* Adds {alarm: is it on, group} for each community of the client. */
void alarms_put(struct engine *engine, const struct client *client, struct document_rows *rows);
/* Adds a row for each offer: {group, tlp, filter, internal, incidents, peers, cases, values, state}. */
void offers_put(struct engine *engine, struct document_rows *rows);

#endif
