#include "node/apps/misp/web/web_misp.h"

#include "node/apps/misp/requests.h"

#include <stdlib.h>
#include <string.h>

#define OTHERS      "others/"
#define BLOCK_BYTES (64 * 1024)
/* How long a request waits for the feed to become current. Only a new subscriber of a large store waits that long; it then gets the
   events that are ready, and the rest with its next fetch. */
#define LIST_WAIT_MS  10000
#define EVENT_WAIT_MS 100

/* The state of a response that is streamed in pieces: the MISP feed's manifest, or its list of hashes. */
struct pieces {
    struct web *web;
    struct web_proof proof;
    struct ask_misp_feed ask;
    struct told_misp_feed told;
    struct buf text; /* the piece of the response that is being sent */
    size_t sent;
};

static enum err piece_ask(struct pieces *pieces) {
    const struct link_question question = {ASK_OF(MISP_FEED, ask_misp_feed, &pieces->ask), TOLD(told_misp_feed, &pieces->told),
                                           .part = link_bytes, .context = &pieces->text};
    buf_clear(&pieces->text);
    pieces->sent = 0;
    const enum err err = web_ask(pieces->web, &pieces->proof, &question, NULL, NULL);
    pieces->ask.after = pieces->told.after;
    pieces->ask.wait_ms = 0;
    return err;
}

static ssize_t pieces_read(void *context, uint64_t position, char *out, size_t room) {
    struct pieces *pieces = context;
    (void)position;
    while (pieces->sent == pieces->text.size) {
        if (!pieces->told.more) return MHD_CONTENT_READER_END_OF_STREAM;
        if (piece_ask(pieces) != OK) return MHD_CONTENT_READER_END_WITH_ERROR;
    }
    const size_t size = pieces->text.size - pieces->sent < room ? pieces->text.size - pieces->sent : room;
    memcpy(out, pieces->text.data + pieces->sent, size);
    pieces->sent += size;
    atomic_fetch_add(&pieces->web->bytes_sent, size);
    return (ssize_t)size;
}

static void pieces_free(void *context) {
    struct pieces *pieces = context;
    buf_free(&pieces->text);
    free(pieces);
}

/* Answers the request with a body that is streamed piece by piece, beginning with `first`. Takes ownership of `first`. */
static enum MHD_Result pieces_answer(struct web_request *request, struct pieces *first, const struct web_answer *answer) {
    struct pieces *pieces = malloc(sizeof *pieces);
    if (pieces) *pieces = *first;
    struct MHD_Response *response =
        pieces ? MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, BLOCK_BYTES, pieces_read, pieces, pieces_free) : NULL;
    if (response) return web_respond(request, answer, response);
    buf_free(&first->text);
    free(pieces);
    return MHD_NO;
}

static bool file_read(struct ask_misp_feed *ask, const char *name) {
    ask->others = strncmp(name, OTHERS, strlen(OTHERS)) == 0;
    if (ask->others) name += strlen(OTHERS);
    ask->wait_ms = LIST_WAIT_MS;
    ask->file = strcmp(name, "hashes.csv") == 0 ? MISP_FEED_HASHES : MISP_FEED_MANIFEST;
    if (ask->file == MISP_FEED_HASHES || strcmp(name, "manifest.json") == 0) return true;
    ask->wait_ms = EVENT_WAIT_MS;
    ask->file = MISP_FEED_EVENT;
    return strlen(name) > UUID_CHARS && strcmp(name + UUID_CHARS, ".json") == 0 &&
           uuid_parse(ask->uuid, bytes_of(name, UUID_CHARS));
}

bool web_misp_has(const char *name) { return file_read(&(struct ask_misp_feed){0}, name); }

enum MHD_Result web_misp(struct web_request *request, const char *name) {
    struct pieces pieces = {.web = request->web, .proof = request->user.proof};
    pieces.ask.published = request->user.token.misp_published;
    const enum err err = file_read(&pieces.ask, name) ? piece_ask(&pieces) : ERR_NOT_FOUND;
    if (err != OK) buf_free(&pieces.text);
    if (err == ERR_NOT_FOUND)
        return web_error(request, MHD_HTTP_NOT_FOUND, "There is no /misp/%.60s; /misp/manifest.json lists the events", name);
    if (err != OK)
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The feed cannot be made at this moment: %s",
                         web_refused(err_text(err)));
    struct web_answer answer = {.status = MHD_HTTP_OK,
                                .type = pieces.ask.file == MISP_FEED_HASHES ? "text/csv; charset=utf-8" : "application/json",
                                .headers = {"X-Comity-Current", pieces.told.current ? "true" : "false"}};
    if (pieces.told.more) return pieces_answer(request, &pieces, &answer);
    answer.body = pieces.text;
    return web_answer(request, &answer);
}
