/* console_pasted: looks up each value of a pasted text, and tells how many objects have it and who reports it. */
#include "node/web/console/console.h"

#include "node/base/clock.h"
#include "node/control/answer.h"
#include "node/control/bodies.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/pasted.h"
#include "node/formats/values/within.h"

#include <stdlib.h>

#define STEPS_MS 150 /* time limit for one response; the browser then shows what it has, and asks for more */

struct looking {
    struct answer_reader reader;
    struct json_out json;
    struct buf rows;
    /* the previous object's author, so that consecutive repeats are not listed; the browser removes the other duplicates */
    struct buf author;
    struct buf list, done;
    struct arena arena;
};

static enum err author_take(void *context, const struct frame *frame) {
    struct looking *looking = context;
    const enum err err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(&looking->reader, frame->body) : ERR_FORMAT;
    if (err != OK || bytes_equal(looking->reader.answer.author, bytes_of_buf(&looking->author))) return err;
    json_out_string(&looking->json, looking->reader.answer.author);
    buf_clear(&looking->author);
    buf_put(&looking->author, looking->reader.answer.author);
    return OK;
}

/* Looks up one pasted value and writes the JSON row {value, network, authors, found}. False if the engine refused; `out` then has
   the error response. */
static bool value_look(struct console_ask *ask, struct looking *looking, struct bytes value, struct buf *out) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX];
    uint64_t found = 0;
    arena_reset(&looking->arena);
    buf_clear(&looking->list);
    buf_clear(&looking->done);
    buf_clear(&looking->author);
    const size_t count = observable_guess(candidates, value, &looking->arena);
    const struct ask_look look = {bytes_of_text("value"), observables_list(&looking->list, candidates, count)};
    const struct link_question asked = {
        .type = FRAME_ASK_LOOK, .schema = ask_look_schema(), .record = &look, .part = author_take, .context = looking};
    json_out_object(&looking->json);
    json_out_keys(&looking->json, KEY("value", value), KEY("network", (bool)(count > 0 && within_network(candidates[0]))));
    json_out_key(&looking->json, "authors");
    json_out_array(&looking->json);
    if (!console_engine(ask, &asked, &looking->done, out)) return false;
    if (!told_counts_read(&found, 1, bytes_of_buf(&looking->done))) looking->rows.failed = true;
    json_out_array_end(&looking->json);
    json_out_keys(&looking->json, KEY("found", found));
    json_out_object_end(&looking->json);
    return true;
}

static void values_look(struct console_ask *ask, struct looking *looking, const struct pasted *pasted, struct buf *out) {
    const uint64_t until_ms = clock_monotonic_ms() + STEPS_MS, from = console_number(ask, "from", 0);
    const char *value = (const char *)pasted->values.data;
    uint64_t next = 0;
    looking->json = json_out_of(&looking->rows);
    json_out_object(&looking->json);
    json_out_key(&looking->json, "values");
    json_out_array(&looking->json);
    for (; next < pasted->count && (next <= from || clock_monotonic_ms() < until_ms); next++, value += strlen(value) + 1)
        if (next >= from && !value_look(ask, looking, bytes_of_text(value), out)) return;
    json_out_array_end(&looking->json);
    json_out_keys(&looking->json, KEY("next", next), KEY("count", (uint64_t)pasted->count), KEY("words", pasted->words));
    json_out_object_end(&looking->json);
    buf_put(out, bytes_of_buf(&looking->rows));
    out->failed |= looking->rows.failed;
}

void console_pasted(struct console_ask *ask, struct buf *out) {
    struct pasted pasted = {0};
    struct looking *looking = calloc(1, sizeof *looking);
    if (looking && answer_reader_init(&looking->reader) == OK && pasted_read(&pasted, console_text(ask, "value")) == OK)
        values_look(ask, looking, &pasted, out);
    else
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
    buf_free(&pasted.values);
    if (!looking) return;
    answer_reader_free(&looking->reader);
    buf_free(&looking->rows);
    buf_free(&looking->author);
    buf_free(&looking->list);
    buf_free(&looking->done);
    arena_free(&looking->arena);
    free(looking);
}
