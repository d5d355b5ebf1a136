/* own_chain: keeps this agency's own trust chain (its signed list of keys and nodes) and its card up to date. */
#ifndef NODE_OWN_CHAIN_H
#define NODE_OWN_CHAIN_H

#include "crypto/agency.h"

struct engine;

/* Writes this agency's card file. The PREKEY entries in `prekeys` go into the card if they are newer than those in it. */
void own_card_write(struct engine *engine, struct bytes prekeys);
/* updates the card after a start, since the chain may have grown while the node was stopped */
void own_card_complete(struct engine *engine);
/* Appends the newest stored PREKEY entry of a node's log; false: there is none. */
bool own_prekey_find(struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], struct buf *out);
void own_chain_look(struct engine *engine); /* checks whether a longer version of this agency's chain has arrived from the mesh */
void own_prekey_seen(struct engine *engine, struct bytes entry);
enum err own_chain_take(struct engine *engine, struct bytes chain, struct bytes prekeys);
/* Renews certificates that are due. False: a renewal still waits until partners have had time to report the current state of the
   agency's chain. */
bool own_renew_tick(struct engine *engine, uint64_t now_ms);
/* handles the key process's reply to a certificate renewal; an empty `answer` means that it refused */
void own_renewed(struct engine *engine, struct bytes answer);

/* Does the address in this node's certificate differ from the current address in comity.yaml? */
bool own_address_moved(const struct engine *engine, const struct agency_node *self);

#endif
