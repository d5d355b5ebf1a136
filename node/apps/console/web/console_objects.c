/* console_objects: objects as the engine shows them to this user, as JSON. */
#include "node/apps/console/web/console.h"

#include "node/base/clock.h"
#include "node/control/readers/answer_score.h"
#include "node/control/requests_users.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/stix/particulars.h"
#include "node/formats/text/person.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/pasted.h"
#include "node/formats/values/within.h"
#include "node/control/verdict_told.h"

#include <stdlib.h>

#define ANSWER_BYTES_MAX (8 * 1024 * 1024)
#define STEPS_MS         150 /* time limit for one response; the browser then shows what it has, and asks for more */

struct objects {
    struct answer_reader reader;
    struct buf *out;
    uint64_t count;
    struct observable outer;    /* if set, list only objects with a value inside this network or domain; kind 0: list all */
    struct answer_score *score; /* accumulates the value's score over the objects; null: no score is wanted */
};

static void particular_put(void *json, const struct particular *particular) {
    if (particular->kind == PARTICULAR_PERSON)
        json_out_map(json, KEY("field", "name"), KEY("value", particular->name), KEY("born", (uint64_t)particular->born));
    if (particular->kind == PARTICULAR_IDENTIFIER)
        json_out_map(json, KEY("field", person_field_word(particular->field)),
                     KEY("value", (const char *)particular->identifier.value));
}

/* Adds "particulars": [{field, value, born}...] to the line of JSON that `out` ends with. Authors have many ways to write them. */
static void particulars_add(struct buf *out, const struct item *item) {
    if (out->failed || !person_record_type(item->type)) return;
    out->size -= sizeof "}\n" - 1;
    buf_put_text(out, ",\"particulars\":");
    struct json_out json = json_out_of(out);
    json_out_array(&json);
    out->failed |= !particulars_of_item(item, particular_put, &json);
    json_out_array_end(&json);
    buf_put_text(out, "}");
}

static enum err object_take(void *context, const struct frame *frame) {
    struct objects *objects = context;
    bool over = false;
    if (frame->type != FRAME_ANSWER_OBJECT) return ERR_FORMAT;
    enum err err = answer_read(&objects->reader, frame->body);
    if (err != OK) return err;
    if (objects->outer.kind != 0 && !within_only(&objects->reader.answer.item, objects->outer)) return OK;
    /* omit further objects once the response is too large, since each may be a megabyte; the response's "found" count still
       includes them */
    if (objects->out->size > ANSWER_BYTES_MAX) return OK;
    if (objects->count++ > 0) buf_put_text(objects->out, ",");
    answer_json(objects->out, &objects->reader.answer);
    particulars_add(objects->out, &objects->reader.answer.item);
    if (objects->score && !answer_score_add(objects->score, &objects->reader.answer, &over)) over = false;
    return OK;
}

/* Allocates the state for writing a list of objects as the JSON response in `out`. Null if out of memory. */
static struct objects *objects_new(struct console_ask *ask, struct buf *out) {
    struct objects *objects = calloc(1, sizeof *objects);
    if (objects && answer_reader_init(&objects->reader) == OK) {
        objects->out = out;
        return objects;
    }
    free(objects);
    console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
    return NULL;
}

static void objects_free(struct objects *objects) {
    answer_reader_free(&objects->reader);
    free(objects);
}

/* --- searching for a value or an id --- */

/* True for an object id: a type, "--" and a UUID. */
static bool is_id(struct bytes text) {
    const uint8_t *dashes = text.size > 38 ? text.data + text.size - 38 : NULL;
    return dashes && dashes[0] == '-' && dashes[1] == '-' && dashes[10] == '-' && dashes[15] == '-' && dashes[20] == '-' &&
           dashes[25] == '-';
}

/* Builds the search request from the form, encoding the values into `list`. False: there is nothing to search for. */
static bool question(struct console_ask *ask, struct buf *list, struct ask_look *look) {
    struct observable candidates[OBSERVABLE_CANDIDATES_MAX] = {{.kind = 0}};
    struct bytes text = console_field(ask, "value");
    struct arena arena = {0};
    size_t count = 1;
    candidates[0].value = text;
    if (!is_id(text)) count = within_mistyped(text) ? 0 : observable_guess(candidates, text, &arena);
    *look = (struct ask_look){bytes_of_text("value"), observables_list(list, candidates, count)};
    arena_free(&arena);
    return count > 0;
}

/* Writes the member "score": {points, reports...} with all terms of the formula, so that it can be recalculated by hand. */
static void score_put(struct score *score, struct buf *out) {
    struct json_out json = json_out_of(out);
    score_end(score);
    json_out_object(&json);
    json_out_keys(&json, KEY("points", score->points), KEY("half_life_days", score_half_life_days(score)),
                  KEY("seen_by", score->seen), KEY("false_positive_for", score->harmless));
    json_out_key(&json, "reports");
    json_out_array(&json);
    for (size_t i = 0; i < score->count && i < 20; i++) {
        const struct score_report *report = &score->reports[i];
        json_out_map(&json, KEY("author", report->author),
                     report->said ? KEY("confidence", report->confidence) : KEY_NIL("confidence"),
                     KEY("counts", score_count_name(report->counts)), KEY("percent", (uint64_t)(100 * report->worth + 0.5)));
    }
    json_out_array_end(&json);
    json_out_object_end(&json);
}

/* Returns the number of values in a pasted text; 0 if the text is itself a single value, or has none. */
static size_t parts_count(struct bytes text) {
    struct pasted pasted = {0};
    const size_t count = pasted_read(&pasted, text) == OK ? pasted.count : 0;
    buf_free(&pasted.values);
    return count;
}

static void found_put(struct objects *objects, struct observable first, size_t parts, struct bytes done, struct buf *out) {
    struct told_verdict told;
    struct json_out json = json_out_of(out);
    if (!told_verdict_read(&told, done)) told = (struct told_verdict){.count = objects->count};
    buf_put_text(out, "],");
    json_out_keys(&json, KEY("found", told.count));
    value_verdict_json(&json, &told.verdict);
    buf_put_format(out, ",\"parts\":%zu", parts);
    if (first.kind == OBSERVABLE_DOMAIN || within_network(first))
        buf_put_format(out, ",\"outer\":\"%s\"", first.kind == OBSERVABLE_DOMAIN ? "domain" : "network");
    if (first.kind != 0 && objects->count > 0) {
        buf_put_text(out, ",\"score\":");
        score_put(&objects->score->score, out);
    }
    buf_put_text(out, "}");
}

void console_search(struct console_ask *ask, struct buf *out) {
    SCOPED struct buf list = {0}, done = {0};
    struct objects *objects = objects_new(ask, out);
    struct answer_score score = {0};
    /* the first possible interpretation of the search text as a value; kind 0: the text is an object id */
    struct observable first = {0};
    struct ask_look look;
    if (!objects) return;
    buf_put_text(out, "{\"objects\":[");
    if (answer_score_init(&score) == OK) objects->score = &score;
    const struct bytes text = console_text(ask, "value");
    const size_t parts = parts_count(text);
    if (parts > 0 && (text.size > ITEM_VALUE_BYTES_MAX || memchr(text.data, '\n', text.size))) {
        found_put(objects, first, parts, bytes_of(NULL, 0), out);
    } else if (!question(ask, &list, &look) || !objects->score) {
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "console.search-value");
    } else {
        const struct link_question asked = {
            .type = FRAME_ASK_LOOK, .schema = ask_look_schema(), .record = &look, .part = object_take, .context = objects};
        struct pack_reader reader = pack_reader_of(look.values.values);
        if (!schema_next(&first, observable_schema(), &reader)) first.kind = 0;
        answer_score_begin(&score, first.kind, NULL, clock_wall_ms());
        if (console_engine(ask, &asked, &done, out)) found_put(objects, first, parts, bytes_of_buf(&done), out);
    }
    answer_score_free(&score);
    objects_free(objects);
}

/* --- the newest objects --- */

/* Builds the filter from the form field "filter", or instead from "within", which names a network or a domain. False if "within" is
   neither, or memory ran out; the error response has then been written. */
static bool filter_make(struct console_ask *ask, struct objects *objects, struct arena *arena, struct buf *filter) {
    const struct bytes outer = console_text(ask, "within");
    const char *reason;
    if (outer.size == 0) {
        buf_put(filter, console_text(ask, "filter"));
    } else if (within_read(&objects->outer, outer, arena) ||
               (observable_of_list(&objects->outer, outer, arena, &reason) == OK && objects->outer.kind == OBSERVABLE_DOMAIN)) {
        within_filter(filter, objects->outer);
    } else {
        console_refuse_as(ask, objects->out, MHD_HTTP_BAD_REQUEST, ERR_RANGE, "console.within");
        return false;
    }
    if (filter->failed) console_refuse(ask, objects->out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
    return !filter->failed;
}

void console_newest(struct console_ask *ask, struct buf *out) {
    uint64_t until_ms = clock_monotonic_ms() + STEPS_MS, limit = console_number(ask, "limit", 50), looked = 0;
    uint64_t told[2] = {0, console_number(ask, "before", 0)}, after = console_number(ask, "after", 0);
    /* the console's pages in browsers poll often, so do not ask the engine if no object is new */
    if (after > 0 && after >= atomic_load(&ask->web->newest_cursor)) {
        buf_put_text(out, "{\"objects\":[],\"looked\":0,\"before\":0}");
        return;
    }
    struct objects *objects = objects_new(ask, out);
    struct arena arena = {0};
    SCOPED struct buf filter = {0};
    bool good = objects != NULL && filter_make(ask, objects, &arena, &filter);
    if (good) buf_put_text(out, "{\"objects\":[");
    if (limit == 0 || limit > 200) limit = 200;
    do {
        struct buf done = {0};
        if (!good) break;
        const struct ask_newest newest = {told[1], after, limit - objects->count,
                                          filter.size > 0 ? bytes_of_buf(&filter) : bytes_of_text(""), console_text(ask, "words")};
        const struct link_question asked = {
            .type = FRAME_ASK_LOOK, .schema = ask_newest_schema(), .record = &newest, .part = object_take, .context = objects};
        good = console_engine(ask, &asked, &done, out) && told_counts_read(told, 2, bytes_of_buf(&done));
        buf_free(&done);
        looked += told[0];
    } while (good && told[1] != 0 && objects->count < limit && clock_monotonic_ms() < until_ms);
    if (good) buf_put_format(out, "],\"looked\":%llu,\"before\":%llu}", (unsigned long long)looked, (unsigned long long)told[1]);
    if (objects) objects_free(objects);
    arena_free(&arena);
}
