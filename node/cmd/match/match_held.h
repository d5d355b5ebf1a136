/* match_held: the cache that `comity match` keeps of the node's data: the values, in its own memory, and the objects of each
   value that was found, fetched once. */
#ifndef NODE_MATCH_HELD_H
#define NODE_MATCH_HELD_H

#include "node/cmd/cli/client.h"
#include "node/control/answer.h"
#include "node/formats/values/valueset.h"

#define MATCH_ANSWERS_MAX 65536 /* that are remembered */
#define MATCH_ASKED_MAX   256   /* on the way at once */

struct match_held {
    struct client client;
    struct valueset set;
    bool all; /* also values of objects that are no indicators */
    uint64_t after;
    struct match_answer {
        uint8_t *value; /* kind and value; null: free */
        size_t size;
        struct buf text; /* empty: no object may be shown */
    } * answers;
    size_t answer_count;
    struct match_answer *asked[MATCH_ASKED_MAX];
    size_t asked_count;
};

/* Reads all values. Says what went wrong; match_held_free also then. */
enum outcome match_held_open(struct match_held *held, const struct invocation *invocation) MUST_USE;
void match_held_free(struct match_held *held);
/* Reads those that came since, and forgets what was answered: some of it may be recalled. */
enum outcome match_held_again(struct match_held *held) MUST_USE;
/* Asks what is held of this value, unless it is known: many questions go out together before match_held_text reads an answer. */
enum outcome match_held_ask(struct match_held *held, struct observable value) MUST_USE;
enum outcome match_held_settle(struct match_held *held) MUST_USE; /* reads what was asked */
/* The stored data about this value, as a line's columns or JSON; empty if none is left. Valid until the next call. */
enum outcome match_held_text(struct match_held *held, struct observable value, struct bytes *text) MUST_USE;

#endif
