/* sources: how reliable the agencies are that report here, by what became of their reports: did others that are independent of them say the same, or the
   contrary, and what did they take back themselves? node/formats/reliability.h has the estimate.

   The values that several agencies speak of are collected in the background, a few milliseconds at a time, whenever objects or sightings have come; of a
   large store a part of all values is enough. A thread estimates. Nothing is kept on the disk. */
#ifndef NODE_SOURCES_H
#define NODE_SOURCES_H

#include "crypto/agency.h"
#include "gossip/item.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"

#define SOURCES_TRUST_LEAST 25 /* percent that the reports of any source keep */

struct client;
struct engine;
struct frame;

struct source_record {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t right, wrong; /* reports that independent sources confirmed, and contradicted */
    uint64_t taken_back;   /* in the last month, by itself */
    unsigned trust;        /* percent by which its reports count in a score: 100 without evidence */
    unsigned voice; /* sources of one number say the same for another reason than that it is true: they count as one; 0: none */
    double weight;  /* of its word about others' reports: 0 as long as nobody has confirmed it */
};

/* Null: nothing is known of it. Valid until the next round of the loop. */
const struct source_record *sources_record(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

enum err sources_load(struct engine *engine) MUST_USE;
void sources_free(struct engine *engine);
void sources_work(struct engine *engine);
bool sources_busy(const struct engine *engine); /* the thread estimates: for tests */

/* Does its author say that it stands for something harmless (indicator_types, a label)? */
bool sources_harmless(const struct item *item);
/* For the parts of this folder, during the walk over all objects: numbers of agencies that say something; UINT32_MAX: there are too many. */
uint32_t sources_number(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

MODULE_LATE_STATE(sources);

#endif
