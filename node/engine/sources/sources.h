/* sources: estimates how reliable the reporting agencies are: did independent agencies confirm or contradict their reports, and how
   many did they withdraw themselves? The estimator is in node/assess/reliability.h.

   Whenever objects or sightings have arrived, the values that several agencies report are collected in the background, a few
   milliseconds at a time; for a large store, a sample of the values is enough. A thread computes the estimate. Nothing is stored on
   disk. */
#ifndef NODE_SOURCES_H
#define NODE_SOURCES_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "node/engine/runtime/module.h"
#include "node/engine/runtime/state.h"
#include "gossip/policy/policy_facts.h"
#include "node/control/scope.h"

#define SOURCES_TRUST_LEAST 25 /* minimum trust of any source, in percent */

struct client;
struct engine;
struct frame;

struct source_record {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t right, wrong; /* reports that independent sources confirmed, and contradicted */
    uint64_t taken_back;   /* reports that the source withdrew in the last month */
    unsigned trust;        /* percent by which its reports count in a score: 100 without evidence */
    /* Sources with the same number agree for a reason other than the truth of their reports, and count as one; 0: none. */
    unsigned voice;
    double weight; /* weight of its opinion on others' reports: 0 until someone has confirmed the source */
};

/* Trust is derived from objects, so there is one estimate for each level of evidence. A label as the level stands for the objects
   up to that label that belong to no group and that no mark withholds; TLP_NONE for no objects, and SOURCES_ALL for all. */
#define SOURCES_ALL (TLP_RED + 1)
/* The level for a reader of these labels (bits of enum tlp) and groups (null: all) at this exit. */
unsigned sources_level(const struct engine *engine, enum policy_exit exit, unsigned labels, const struct scope *scope);

/* Null: nothing is known about the agency. Valid until the next round of the loop. */
const struct source_record *sources_record(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                                           unsigned level);

enum err sources_load(struct engine *engine) MUST_USE;
void sources_free(struct engine *engine);
void sources_work(struct engine *engine);
bool sources_busy(const struct engine *engine); /* is the estimating thread running? For tests */

/* Does the author mark the item as harmless (indicator_types, a label)? */
bool sources_harmless(const struct item *item);
/* For this directory, during the walk over all objects: the source number of an agency. UINT32_MAX: there are too many agencies. */
uint32_t sources_number(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

MODULE_LATE_STATE(sources);

#endif
