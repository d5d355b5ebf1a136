/* disk_share: what one other agency may take of this node's disk, if comity.yaml says "auto". All its data get a quarter. Its
   sealed payloads get a sixteenth, but 1 GiB if the quarter has that. A row of findings takes about 86 bytes of payload for 30
   days, so a million rows a day pass a relay whose disk has 40 GiB. */
#ifndef NODE_DISK_SHARE_H
#define NODE_DISK_SHARE_H

#include <stdint.h>

struct engine;

struct disk_share {
    uint64_t all_bytes, payload_bytes;
};
struct disk_share disk_share_of(uint64_t size_bytes);
/* Gives the engine's settings that are 0 their values. Call it once the store is open. */
void disk_share_settle(struct engine *engine);

#endif
