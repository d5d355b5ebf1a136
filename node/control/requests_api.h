/* requests_api: what only /api/v1 asks (node/engine/operation/api/). node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(209, ASK_ONCE)
/* Before a write with an Idempotency-Key. Reply, once the key is on disk: a document {answer}, which is "" if the key is new. */
VERB(ASK_ONCE, "begin", "key begin", TABLE(ask_once), BY_API, 0, idempotency_ask_begin)
/* The same for a write that does nothing twice, such as a publication: an unfinished key counts as new. */
VERB(ASK_ONCE, "resume", "key resume", TABLE(ask_once), BY_API, 0, idempotency_ask_resume)
/* After it. An empty `answer` frees the key. Reply: empty, once that is on disk. */
VERB(ASK_ONCE, "end", "key end", TABLE(ask_once), BY_API, 0, idempotency_ask_end)

#elif !defined NODE_REQUESTS_API_H
#define NODE_REQUESTS_API_H

#include "crypto/hash.h"
#include "node/control/bodies.h"

#define ONCE_ANSWER_BYTES_MAX (128 * 1024)

/* `key` is a hash of the key, and `digest` one of the request that bore it. `answer` is JSON with ids and counts only. */
struct ask_once {
    struct bytes verb;
    uint8_t key[HASH_BYTES], digest[HASH_BYTES];
    struct bytes answer;
};
SCHEMA_FOR(ask_once);

#endif
