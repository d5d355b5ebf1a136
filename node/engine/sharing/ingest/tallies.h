/* tallies: how many objects arrived, per hour for two weeks, by kind, author and label. The console's first page shows these
   counters without reading the store. They follow the store (objects/follow.h) from when the console has a user, or from the
   first request, and begin anew when the policy or the never-block lists change. An object counts once, however
   often it was sealed; a new version of it counts again. */
#ifndef NODE_TALLIES_H
#define NODE_TALLIES_H

#include "gossip/records/item.h"
#include "node/store/store.h"
#include "node/engine/base/runtime/state.h"
#include "node/engine/base/runtime/module.h"
#include "node/control/secrecy.h"

#define TALLIES_HOURS 336
/* most rows of counters in the statistics of arrived objects; beyond this, the objects of further authors are counted together,
   under "other authors" */
#define TALLIES_ROWS_MAX (1u << 18)

struct client;
struct engine;
struct frame;
struct tallies; /* the counters of arrived objects; get them with tallies_of(engine), which returns null until counting starts */
struct withdrawn;

enum err tallies_load(struct engine *engine);
void tallies_free(struct engine *engine);
void tallies_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void tallies_work(struct engine *engine);
/* true: the counting of arrived objects has work left that can be done without waiting */
bool tallies_busy(const struct engine *engine);

/* --- for tallies_ask.c --- */
/* values of tally.kind from here on stand for object types; lower ones are an indicator's enum observable_kind */
#define TALLY_KIND_TYPES 64

struct tally {
    uint32_t hour;   /* hour of arrival, counted from 1970 */
    uint16_t author; /* index of the author; tallies_author gives its agency id */
    uint16_t group;  /* 1 + index of the objects' group, resolved by tallies_secrecy; 0: no group */
    uint8_t kind, tlp;
    bool withheld; /* the objects counted in this row have marks that forbid showing them in the console */
    uint32_t count;
};
typedef void tally_visit(void *context, const struct tally *tally);
/* Starts keeping the statistics of arrived objects, if that has not started yet. False: out of memory. */
bool tallies_begin(struct engine *engine);
/* If objects were missed, that counts as a read of the caller's that failed. */
void tallies_each(struct engine *engine, tally_visit *visit, void *context);
const struct concerns *tallies_concerns(const struct engine *engine);
/* the agency id for a tally's author; null: the row sums up the authors that did not fit into the table */
const uint8_t *tallies_author(const struct engine *engine, uint16_t author);
struct secrecy tallies_secrecy(const struct engine *engine, const struct tally *tally);
const char *tallies_kind(const struct engine *engine, uint8_t kind); /* the name of a tally's kind, such as "domain" or "malware" */

MODULE_LATE_STATE(tallies);

#endif
