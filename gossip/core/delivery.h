/* delivery: what the links, open or ended since the start, say about who has a block of this node's log. */
#ifndef GOSSIP_DELIVERY_H
#define GOSSIP_DELIVERY_H

#include "gossip/core/gossip.h"

enum delivery {
    DELIVERY_UNLINKED, /* no link to the agency is open, and nothing is known */
    DELIVERY_OPEN,     /* none of its nodes has confirmed the block; one is linked, or has yet to fetch it directly */
    /* one of its nodes has this node's log up to the block on disk, reports no payload of this agency as lacking, and has
       acknowledged the block if that goes direct */
    DELIVERY_CONFIRMED
};
/* Tells whether the agency has the block `seq` of this node's log, as far as the links have shown. With `seq` 0 it only tells
   whether a link is open. */
enum delivery gossip_delivery(struct gossip *gossip, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t seq);
/* A peer that got an entry from a third node does not say so. This asks every linked peer that may lack some of this node's log for
   its head, at most twice a second. PROTOCOL.md 6.3 */
void gossip_delivery_ask(struct gossip *gossip);

#endif
