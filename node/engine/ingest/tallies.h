/* tallies: how many objects came, hour by hour for two weeks, by kind, author and label: what the console's first page shows without a look at the
   store. They are kept as objects come and go, and begin when somebody may ask: with a user of the console, or the first question. What came before
   that is then counted in turns. An object counts once, however often it was sealed; a new version of it counts again. */
#ifndef NODE_TALLIES_H
#define NODE_TALLIES_H

#include "gossip/item.h"
#include "node/store/store.h"
#include "node/engine/runtime/state.h"

#define TALLIES_HOURS    336
#define TALLIES_ROWS_MAX (1u << 18) /* beyond, further authors are counted as one */

struct client;
struct engine;
struct frame;
struct tallies; /* tallies_of(engine); null: nobody asked yet */
struct withdrawn;

enum err tallies_load(struct engine *engine) MUST_USE;
void tallies_free(struct engine *engine);
/* An item is being stored at this place of the page. */
void tallies_note(struct engine *engine, const struct page_head *head, uint32_t index, const struct item *item);
void tallies_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void tallies_work(struct engine *engine);
bool tallies_busy(const struct engine *engine); /* it goes on without waiting for anything */

/* FRAME_ASK_TODAY: tallies_ask.c */

/* --- for tallies_ask.c --- */
#define TALLY_KIND_TYPES 64 /* kinds from here on are types of objects; below it enum observable_kind: what an indicator tells of */

struct tally {
    uint32_t hour;   /* since 1970; 0: free */
    uint16_t author; /* their numbers */
    uint16_t group;  /* 0: of none */
    uint8_t kind, tlp;
    bool withheld; /* its marks keep it from the console */
    uint32_t count;
};
typedef void tally_visit(void *context, const struct tally *tally);
/* Starts to count if nobody did yet. False: there is no memory. */
bool tallies_begin(struct engine *engine);
void tallies_each(struct engine *engine, tally_visit *visit, void *context);
const struct concerns *tallies_concerns(const struct engine *engine);
const uint8_t *tallies_author(const struct engine *engine, uint16_t author); /* null: several that did not fit in */
const uint8_t *tallies_group(const struct engine *engine, uint16_t group);
const char *tallies_kind(const struct engine *engine, uint8_t kind); /* "domain", "malware" */

MODULE_LATE_STATE(tallies);

#endif
