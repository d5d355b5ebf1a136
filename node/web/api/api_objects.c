#include "node/web/api/api_objects.h"

#include "node/base/clock.h"
#include "node/control/answer.h"
#include "node/control/requests_users.h"
#include "node/control/verdict_told.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/within.h"
#include "node/web/api/api_table.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define PAGE_BYTES (8 * 1024 * 1024) /* a page ends with the object that passes this size */
#define SEARCH_MAX 200               /* objects */
#define STEPS_MS   150               /* or when it has searched for so long */

static const struct api_field sightings_fields[] = {
    NUMBER("seen", "How often it was seen.", 3),
    NUMBER("false_positive", "How often it was a false positive.", 0),
    NUMBER("expired", "How often it was out of date.", 0),
    NUMBER("agencies", "How many agencies have reported.", 1),
    {0},
};
SHAPE(sightings, "SightingCounts", "What the object's readers have reported.");

static const struct api_field object_fields[] = {
    TEXT("id", "Its STIX id.", AN_ID),
    TEXT("type", "Its STIX type.", "indicator"),
    TEXT("title", "A name for people.", "evil.example"),
    TEXT("author", "The agency that wrote it.", AN_AGENCY),
    LABEL("Its label."),
    TIME("arrived", "When it arrived at this node."),
    TEXT("via", "The agency that passed it on.", "police.example", OPTIONAL),
    OBJECT("conditions", "Its conditions of use, such as `pap`, `purposes`, `handling` and `retain_until`.",
           "{\"pap\":\"PAP:GREEN\"}", OPTIONAL),
    TEXT("verdict", "Of an indicator in a search or by its id: as in a look-up.", "block", OPTIONAL),
    RECORD("sightings", "In a search or by its id.", sightings, OPTIONAL),
    TEXT("problem", "What is wrong with the author's JSON.", "it is no JSON", OPTIONAL),
    OBJECT("stix", "The object itself. Absent if the author's text is no JSON object.", "{\"type\":\"indicator\"}", OPTIONAL),
    {0},
};
SHAPE(object, "StoredObject", "The current version of one agency's object.");

static const struct api_field page_fields[] = {
    ITEMS(object), NEXT, FLAG("incomplete", "A search has found more than it lists. These are the newest.", OPTIONAL), {0}};
const struct api_shape api_object_page = {"ObjectPage", "Stored objects, newest first.", page_fields};

struct page {
    struct json_out json;
    struct answer_reader reader;
    uint64_t count, last; /* the cursor of the last object */
    bool full;
    struct observable outer; /* if set, only what a search for this network or domain does not find is listed */
};

static bool is_object(const struct answer *answer) {
    size_t at = 0;
    while (at < answer->item.text.size && answer->item.text.data[at] <= ' ') at++;
    return answer_text_is_json(answer) && at < answer->item.text.size && answer->item.text.data[at] == '{';
}

static void object_put(struct json_out *json, const struct answer *answer) {
    const uint64_t *counts = answer->sightings.counts;
    const enum verdict_reason verdict = answer->verdict.value;
    struct marks marks;
    json_out_object(json);
    json_out_keys(json, KEY("id", answer->item.id), KEY("type", answer->item.type), KEY("title", TITLE_OF(&answer->item)),
                  KEY("author", answer->author), KEY("tlp", tlp_name(answer->tlp)), KEY_MOMENT("arrived", answer->arrived_ms),
                  KEY_IF(answer->via.size > 0, KEY("via", answer->via)),
                  KEY_IF(verdict != VERDICT_UNREPORTED, KEY("verdict", verdict_word_name(verdict_word_of(verdict)))),
                  KEY_IF(answer->problem, KEY("problem", answer->problem)));
    if (answer->item.marks.size > 0 && marks_decode(&marks, answer->item.marks) == OK) {
        json_out_key(json, "conditions");
        json_out_object(json);
        conditions_json(json, &marks);
        json_out_object_end(json);
    }
    if (answer->counted) {
        json_out_key(json, "sightings");
        json_out_map(json, KEY("seen", counts[SIGHTING_SEEN]), KEY("false_positive", counts[SIGHTING_FALSE_POSITIVE]),
                     KEY("expired", counts[SIGHTING_EXPIRED]), KEY("agencies", answer->sightings.agencies));
    }
    if (is_object(answer)) {
        json_out_key(json, "stix");
        answer_object(json->out, answer);
    }
    json_out_object_end(json);
}

static enum err object_take(void *context, const struct frame *frame) {
    struct page *page = context;
    if (frame->type != FRAME_ANSWER_OBJECT || answer_read(&page->reader, frame->body) != OK) return ERR_INTERNAL;
    if (page->outer.kind != 0 && !within_only(&page->reader.answer.item, page->outer)) return OK;
    page->full = page->json.out->size > PAGE_BYTES;
    if (page->full) return OK;
    object_put(&page->json, &page->reader.answer);
    page->last = page->reader.answer.cursor;
    page->count++;
    return OK;
}

static struct page *page_begin(struct api_call *call) {
    struct page *page = calloc(1, sizeof *page);
    if (!page || answer_reader_init(&page->reader) != OK) {
        free(page);
        (void)api_failed(call, &(struct link_end){.err = ERR_MEMORY});
        return NULL;
    }
    page->json = json_out_of(&call->out);
    json_out_object(&page->json);
    json_out_key(&page->json, "items");
    json_out_array(&page->json);
    return page;
}

static void page_end(struct page *page, uint64_t next, bool incomplete) {
    char place[24];
    snprintf(place, sizeof place, "%" PRIu64, next);
    json_out_array_end(&page->json);
    if (next != 0) json_out_key(&page->json, "next");
    if (next != 0) api_cursor_put(&page->json, bytes_of_text(place));
    json_out_keys(&page->json, KEY_IF(incomplete, KEY("incomplete", incomplete)));
    json_out_object_end(&page->json);
    answer_reader_free(&page->reader);
    free(page);
}

/* Adds objects from before the cursor on, until the page has `limit` or the time is over. Returns where to go on, or 0. */
static uint64_t newest_add(struct api_call *call, struct page *page, struct ask_newest ask, uint64_t until_ms) {
    const uint64_t limit = ask.limit;
    uint64_t told[2] = {0}; /* how many were looked at; where to go on */
    do {
        ask.limit = limit - page->count;
        if (!api_ask(call, QUESTION_OF(LOOK, ask_newest, &ask, .part = object_take, .context = page))) break;
        if (!told_counts_read(told, 2, bytes_of_buf(&call->done))) (void)api_failed(call, &(struct link_end){.err = ERR_INTERNAL});
        ask.before = told[1];
    } while (call->status == 0 && told[1] != 0 && !page->full && page->count < limit && clock_monotonic_ms() < until_ms);
    return page->full ? page->last : told[1];
}

void api_objects_newest(struct api_call *call, struct bytes filter) {
    const struct ask_newest ask = {api_number(call, "cursor"), 0, api_number(call, "limit"), filter, api_text(call, "words")};
    struct page *page = page_begin(call);
    if (page) page_end(page, newest_add(call, page, ask, clock_monotonic_ms() + STEPS_MS), false);
}

void api_objects_with(struct api_call *call, const struct observable *values, size_t count, struct observable outer) {
    struct told_verdict told = {0};
    SCOPED struct buf list = {0};
    struct page *page = page_begin(call);
    if (!page) return;
    const struct ask_look ask = {bytes_of_text("value"), observables_list(&list, values, count)};
    if (api_ask(call, QUESTION_OF(LOOK, ask_look, &ask, .part = object_take, .context = page, TOLD(told_verdict, &told))) &&
        page->count == 0 && count == 1 && values->kind == 0)
        (void)api_refuse(call, MHD_HTTP_NOT_FOUND, "object.unknown", WITH(id, values->value));
    bool incomplete = told.count > page->count || (outer.kind != 0 && page->count >= SEARCH_MAX);
    if (call->status == 0 && outer.kind != 0 && !incomplete) {
        buf_clear(&list);
        within_filter(&list, page->outer = outer);
        const struct ask_newest inside = {.limit = SEARCH_MAX, .filter = bytes_of_buf(&list), .words = bytes_of_text("")};
        incomplete = list.failed || newest_add(call, page, inside, UINT64_MAX) != 0;
    }
    page_end(page, 0, incomplete);
}
