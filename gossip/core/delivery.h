/* delivery: what the open links say about who has a block of this node's log. */
#ifndef GOSSIP_DELIVERY_H
#define GOSSIP_DELIVERY_H

#include "gossip/core/gossip.h"

enum delivery {
    DELIVERY_UNLINKED, /* no link to the agency is open, so nothing is known */
    DELIVERY_OPEN,     /* none of its linked nodes has confirmed the block */
    /* one of its nodes has this node's log up to the block on disk, reports no payload of this agency as lacking, and has
       acknowledged the block if that goes direct */
    DELIVERY_CONFIRMED
};
/* Tells whether the agency has the block `seq` of this node's log, as far as the open links show. With `seq` 0 it only tells
   whether a link is open. */
enum delivery gossip_delivery(struct gossip *gossip, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t seq);

#endif
