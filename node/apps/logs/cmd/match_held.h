/* match_held: the cache that `comity match` keeps of the node's data: the values, in its own memory, and the objects of each
   value that was found, fetched once. */
#ifndef NODE_MATCH_HELD_H
#define NODE_MATCH_HELD_H

#include "node/base/hashtable.h"
#include "node/cmd/cli/client.h"
#include "node/control/answer.h"
#include "node/formats/values/valueset.h"

#define MATCH_ANSWERS_MAX 65536 /* the most matched values for which the node's answer (objects and verdict) is cached */
#define MATCH_ASKED_MAX   256   /* the most requests for a matched value's objects that are sent to the node and not yet answered */

struct match_held {
    struct client client;
    struct valueset set;
    bool all; /* also match values whose verdict is "context only" or "harmless" */
    uint64_t after;
    struct match_answer {
        uint8_t *value; /* the cache key: the value's kind, then its bytes; null: not in use */
        size_t size;
        struct buf text; /* what to print about the value's objects; empty: none of them may be shown */
        struct value_verdict verdict;
        struct buf particular; /* for a term (term.h): the identifier or person that it stands for, as particular_text writes it */
        /* for an identifier or a person (term.h): it occurs in a person's record, or in a MISP attribute without to_ids; that
           counts as a hit too */
        bool recorded;
        bool incomplete; /* the node could not read all objects of the value, so the verdict is unknown */
    } * answers;
    size_t answer_count;
    struct hashtable by_key; /* an index of `answers` */
    struct match_answer *asked[MATCH_ASKED_MAX];
    size_t asked_count;
};

/* Fetches from the node all stored values that logs are to be searched for, and prints any error. Call match_held_free even after a
   failure. */
enum outcome match_held_open(struct match_held *held, const struct invocation *invocation) MUST_USE;
void match_held_free(struct match_held *held);
/* Fetches the values that were stored since the last fetch, and drops the cached objects, which may have been recalled. */
enum outcome match_held_again(struct match_held *held) MUST_USE;
/* Requests the objects with this value, unless they are cached. Many requests are pipelined before match_held_answer reads an
   answer. */
enum outcome match_held_ask(struct match_held *held, struct observable value) MUST_USE;
/* waits for the node's answers to all pending requests, and caches them */
enum outcome match_held_settle(struct match_held *held) MUST_USE;
/* Gets what the node knows about this value, formatted for output as the columns of a line or as JSON. *answer is valid until the
   next call. */
enum outcome match_held_answer(struct match_held *held, struct observable value, const struct match_answer **answer) MUST_USE;

#endif
