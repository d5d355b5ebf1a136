/* seen_here: the indicators whose values have appeared in this agency's own logs. They concern this agency (ingest/concerns.h), and
   count towards a source's worth (worth.h). */
#ifndef NODE_SEEN_HERE_H
#define NODE_SEEN_HERE_H

#include "gossip/codec/schema.h"
#include "node/control/secrecy.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/state.h"

/* An indicator whose value had appeared in this agency's own logs. */
struct retro_seen {
    struct bytes object_id, value; /* the indicator's id, and its matching value as text */
    uint8_t author[AGENCY_ID_BYTES], group_id[HASH_BYTES];
    enum tlp tlp;
    uint64_t cursor, at_ms;
    uint64_t first_day, last_day, days, times;
    /* the indicator is known to have no handling marks, so its label `tlp` alone decides who may see that it matched this agency's
       logs */
    bool unmarked;
};
SCHEMA_FOR(retro_seen);
/* Returns who may see the matched indicator. Reads stored pages, unless the indicator has no handling marks. */
struct secrecy retro_secrecy(struct engine *engine, const struct retro_seen *seen);

/* When and how often one value appeared in this agency's logs. `days` 0: never. */
struct retro_sum {
    uint64_t first_day, last_day, days, times;
};

/* Describes when a value was seen, such as "on 3 December, a few dozen times". */
void retro_sum_text(char *out, size_t size, const struct retro_sum *sum);

#define OBSERVED_SEEN_MAX 4096

struct seen_here {
    struct records rows; /* of struct retro_seen, each marked with its indicator's id; an application loads and fills them */
};
MODULE_STATE(seen_here);

#endif
