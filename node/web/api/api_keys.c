/* api_keys: the header Idempotency-Key. The engine keeps the keys (node/engine/operation/api/idempotency.h); only this process
   knows which calls are running. */
#include "node/web/api/api_call.h"

#include "node/control/requests_api.h"
#include "node/formats/json/document.h"

#include <string.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static const uint8_t *running[WEB_CALLS_MAX]; /* the keys of the calls under way */

/* Replaces `old` by `new` among the running keys. False: `new` is there already. */
static bool running_swap(const uint8_t *old, const uint8_t *new) {
    bool good = true;
    size_t at = 0;
    pthread_mutex_lock(&lock);
    for (size_t i = 0; i < WEB_CALLS_MAX; i++) good = good && !(new &&running[i] && memcmp(running[i], new, HASH_BYTES) == 0);
    while (at < WEB_CALLS_MAX && running[at] != old) at++;
    if (good && at < WEB_CALLS_MAX) running[at] = new;
    pthread_mutex_unlock(&lock);
    return good;
}

/* The draft puts a key in quotes, and many clients do not. */
static struct bytes key_read(const char *header) {
    struct bytes key = bytes_of_text(header);
    if (key.size >= 2 && key.data[0] == '"' && key.data[key.size - 1] == '"') key = bytes_of(key.data + 1, key.size - 2);
    return key.size <= API_KEY_BYTES_MAX ? key : bytes_of(NULL, 0);
}

static enum MHD_Result parameter_put(void *text, enum MHD_ValueKind kind, const char *name, const char *value) {
    (void)kind;
    buf_put_format(text, "%c%s%c%s", 0, name, 0, value ? value : "");
    return MHD_YES;
}

/* The key itself is not stored, and goes into the digest. So the store tells nobody whether a guessed body was sent. */
static void hashes_make(struct ask_once *out, const struct api_call *call, struct bytes key) {
    SCOPED struct buf head = {0};
    uint8_t hash[HASH_BYTES];
    hash_of(out->key, "comity-api-key", bytes_of(call->request->user.token.hash, HASH_BYTES), key);
    buf_put(&head, key);
    buf_put_format(&head, "%c%s", 0, call->request->url);
    MHD_get_connection_values(call->request->connection, MHD_GET_ARGUMENT_KIND, parameter_put, &head);
    hash_of(hash, "comity-api-call", bytes_of_buf(&head), bytes_of(NULL, 0));
    hash_of(out->digest, "comity-api-input", bytes_of(hash, sizeof hash), bytes_of_buf(&call->request->body));
}

/* A refusal has done nothing, so its key is free again. After any other failure nobody knows, and the key stays unfinished. If the
   end is not stored, the same holds. */
static void end_tell(struct api_call *call, struct ask_once *once) {
    const bool refused = call->status != 0 && (call->status < MHD_HTTP_INTERNAL_SERVER_ERROR || call->err == ERR_BUSY);
    if (call->status != 0 && !refused) return;
    once->verb = asked_text("end");
    once->answer = bytes_of(call->kept.data, refused ? 0 : call->kept.size);
    if (web_ask(call->request->web, &call->proof, QUESTION_OF(ONCE, ask_once, once), NULL, NULL) != OK)
        log_debug("the answer to an Idempotency-Key was not stored");
}

void api_once(struct api_call *call, const char *header, void (*act)(struct api_call *call)) {
    const struct bytes key = key_read(header);
    struct ask_once once = {.verb = asked_text(call->operation->resumable ? "resume" : "begin")};
    struct link_end end = {0};
    SCOPED struct buf document = {0};
    if (key.size == 0) {
        (void)api_refuse(call, MHD_HTTP_BAD_REQUEST, "api.header-invalid", WITH(header, "Idempotency-Key"),
                         WITH(bytes, API_KEY_BYTES_MAX));
        return;
    }
    hashes_make(&once, call, key);
    if (!running_swap(NULL, once.key)) {
        (void)api_refuse(call, MHD_HTTP_CONFLICT, "api.key-running");
        return;
    }
    end.err = web_ask(call->request->web, &call->proof,
                      QUESTION_OF(ONCE, ask_once, &once, .part = link_document, .context = &document), &end, NULL);
    const struct bytes answer = document_string(bytes_of_buf(&document), "answer");
    if (end.err != OK) {
        (void)api_failed(call, &end);
    } else if (answer.size > 0) {
        buf_put(&call->out, answer);
        call->replayed = true;
    } else {
        call->keyed = true;
        act(call);
        end_tell(call, &once);
    }
    (void)running_swap(once.key, NULL);
}
