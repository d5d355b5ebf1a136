/* waiting_act: a request that waits in the store for a second person (node/engine/second_person.h). Meta: "secret/act/"
   and the number in its matter's id. */
#ifndef NODE_WAITING_ACT_H
#define NODE_WAITING_ACT_H

#include "crypto/units.h"
#include "gossip/codec/schema.h"
#include "node/engine/base/runtime/request.h"

struct store_batch;

#define WAITING_ACT_PREFIX "signature-act-" /* of its matter's id */
#define WAITING_ACT_MS     (WAITING_ACT_DAYS * DAY_MS)
#define WAITING_ACT_DAYS   7   /* days after which an act that no second person has confirmed expires */
#define WAITING_ACTS_MAX   100 /* most acts that may wait for a second person at the same time */

struct waiting_act {
    char by[PRINCIPAL_TEXT_BYTES]; /* who asked for the act, such as "login 1000" */
    char name[64];                 /* the request's name, such as "group close" */
    char about[REQUEST_ABOUT_BYTES];
    uint64_t at_ms;
    /* the type (enum frame_type) of the request that waits for a second person's approval; `body` is its encoded body */
    uint64_t type;
    struct bytes body;
};
SCHEMA_FOR(waiting_act);

static inline bool waiting_act_over(const struct waiting_act *act, uint64_t now_ms) {
    return act->at_ms + WAITING_ACT_MS <= now_ms;
}

bool waiting_act_by_user(const struct waiting_act *act); /* has a console user asked for it? */

/* Stores the act under a new number, and waits for the disk. ERR_FULL: there is no room for another one. */
enum err waiting_act_keep(struct engine *engine, const struct waiting_act *act, char number[static 17]);
/* Adds the act to the batch under a number that the caller chooses, so that an act that arrives twice is kept once. */
enum err waiting_act_put(struct engine *engine, struct store_batch *batch, const struct waiting_act *act,
                         const uint8_t number[static 8]);

#endif
