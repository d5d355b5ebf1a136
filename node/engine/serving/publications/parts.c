#include "node/engine/serving/publications/parts.h"

#include "node/control/requests_publications.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"

#include <stdlib.h>
#include <string.h>

#define NOTES_MAX      (1u << 19) /* in memory; a longer input is entered in pieces */
#define CANDIDATES_MAX 32

struct note {
    struct part part;
    uint64_t cursor; /* of the stored version that the item repeats with another date; 0: the item is the version */
};

/* --- the head --- */

static int reader_compare(const void *a, const void *b) { return memcmp(a, b, REGISTER_READER_BYTES); }

void parts_readers_set(struct publication_head *head, struct buf *readers) {
    const size_t count = readers->size / REGISTER_READER_BYTES;
    if (count > 1) qsort(readers->data, count, REGISTER_READER_BYTES, reader_compare);
    head->others |= count > REGISTER_READERS_MAX || readers->failed;
    head->readers = bytes_of(readers->data, (count < REGISTER_READERS_MAX ? count : REGISTER_READERS_MAX) * REGISTER_READER_BYTES);
}

void parts_head_make(struct engine *engine, const struct publication *publication, struct publication_head *head,
                     struct buf *readers) {
    static const uint8_t nobody[1 + HASH_BYTES] = {EXCLUSION_BUT_TO};
    const bool fits = publication->withheld.size <= REGISTER_WITHHELD_BYTES;
    *head = (struct publication_head){.time_ms = engine_wall_ms(engine),
                                      .everybody = publication->everybody,
                                      .withheld = fits ? bytes_of_buf(&publication->withheld) : bytes_of(nobody, sizeof nobody)};
    if (publication->group_set) memcpy(head->group_id, publication->group_id, HASH_BYTES);
    memcpy(head->by, publication->user.by, sizeof head->by);
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES)
        if (memcmp(publication->agencies.data + at, engine->agency_id, AGENCY_ID_BYTES) != 0)
            buf_put_raw(readers, publication->agencies.data + at, REGISTER_READER_BYTES);
    parts_readers_set(head, readers);
}

static bool readers_alike(const struct publication_head *a, const struct publication_head *b) {
    return a->everybody == b->everybody && memcmp(a->group_id, b->group_id, HASH_BYTES) == 0 &&
           bytes_equal(a->readers, b->readers) && bytes_equal(a->withheld, b->withheld);
}

static bool heads_alike(const struct publication_head *a, const struct publication_head *b) {
    return readers_alike(a, b) && strcmp(a->by, b->by) == 0;
}

/* --- which publication is continued --- */

/* The standing publication that has three quarters of the input, if those are more than half of its last input; 0: none. */
static uint64_t repeated_find(struct engine *engine, const struct publication_head *head, const struct note *notes, size_t count) {
    uint64_t tried[CANDIDATES_MAX];
    size_t tried_count = 0;
    for (size_t i = 0; i <= count / 4; i++) {
        for (size_t k = 0; k < register_of_mark(engine, notes[i].part.mark).count && tried_count < CANDIDATES_MAX; k++) {
            const uint64_t id = register_of_mark(engine, notes[i].part.mark).list[k].id;
            struct publication_head other;
            size_t seen = 0, common = 0;
            while (seen < tried_count && tried[seen] != id) seen++;
            const struct registered *row = seen == tried_count ? register_find(engine, id, &other) : NULL;
            if (!row || row->recalled_ms != 0 || !heads_alike(head, &other)) continue;
            tried[tried_count++] = id;
            for (size_t n = 0; n < count; n++) common += register_includes(engine, id, notes[n].part.mark);
            if (4 * common >= 3 * count && 2 * common > other.last_count) return id;
        }
    }
    return 0;
}

/* The standing publication that has this report and the same readers, whoever sent it and however much it grows; 0: none. */
static uint64_t report_find(struct engine *engine, const struct publication_head *head, uint64_t mark) {
    for (size_t k = 0; k < register_of_mark(engine, mark).count; k++) {
        const uint64_t id = register_of_mark(engine, mark).list[k].id;
        struct publication_head other;
        const struct registered *row = register_find(engine, id, &other);
        if (row && row->recalled_ms == 0 && readers_alike(head, &other)) return id;
    }
    return 0;
}

/* --- entering --- */

/* Turns the notes into parts, in place. Those that publication `id` has in their version are left out. */
static size_t notes_resolve(struct engine *engine, uint64_t id, struct note *notes, size_t count) {
    struct part *parts = (struct part *)(void *)notes;
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        struct note note = notes[i];
        struct page_head head;
        struct item item;
        struct bytes encoded;
        const struct inclusions found = id != 0 ? register_of_mark(engine, note.part.mark) : (struct inclusions){0};
        bool has = false;
        for (size_t k = 0; k < found.count; k++)
            has = has || (found.list[k].id == id && (note.cursor != 0 || found.list[k].version == note.part.version));
        if (has) continue;
        if (note.cursor != 0 && store_item(engine->store, note.cursor, &head, &item, &encoded) == OK)
            note.part.version = part_version(&item);
        parts[kept++] = note.part;
    }
    return kept;
}

static void notes_enter(struct engine *engine, struct client *client) {
    struct parts *parts = parts_of(client);
    struct note *notes = (struct note *)(void *)parts->notes.data;
    const size_t count = parts->notes.size / sizeof *notes;
    struct publication_head head, before;
    SCOPED struct buf readers = {0}, value = {0};
    if (count == 0) return;
    parts_head_make(engine, &publishing_of(client)->publication, &head, &readers);
    const bool reported = !parts->covered && parts->report != 0 && register_open(engine) == OK;
    const uint64_t of_report = reported ? report_find(engine, &head, parts->report) : 0;
    const bool repeats = of_report != 0 || (!parts->covered && 4 * parts->stored >= 3 * count && register_open(engine) == OK);
    uint64_t id = of_report != 0 ? of_report : parts->continues;
    if (id == 0 && repeats) id = repeated_find(engine, &head, notes, count);
    if (id != 0 && (register_standing(engine, id, &before, &value) != OK || (id != of_report && !heads_alike(&head, &before))))
        id = 0;
    head.last_count = count;
    head.first_ms = id != 0 ? before.first_ms : head.time_ms;
    head.source = parts->source;
    if (id != 0) secrecy_join(&head.source, before.source);
    if (id != 0 && head.time_ms <= before.time_ms) head.time_ms = before.time_ms + 1;
    const size_t fresh = notes_resolve(engine, repeats ? id : 0, notes, count);
    parts->last = id != 0 ? id : register_id_new(engine);
    if (fresh > 0) register_put(engine, parts->last, &head, (const struct part *)(void *)notes, fresh);
    if (publication_grouped(&head) && (id == 0 || parts->closed) &&
        register_comments_put(engine, parts->last, parts->closed ? COMMENTS_TO_AUTHOR : COMMENTS_TO_READERS) != OK)
        engine_notice(engine, "the register of publications cannot be written, so it lacks who reads the comments on one");
    buf_free(&parts->notes);
    *parts = (struct parts){.continues = parts->last, .last = parts->last, .closed = parts->closed};
}

void parts_close(struct engine *engine, struct client *client) {
    notes_enter(engine, client);
    parts_of(client)->continues = 0;
}

void parts_forget(struct client *client) {
    buf_free(&parts_of(client)->notes);
    *parts_of(client) = (struct parts){.closed = parts_of(client)->closed};
}

void parts_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&parts_of(client)->notes);
}

void parts_note(struct engine *engine, struct client *client, const struct item *item, unsigned flags,
                const struct item_verdict *verdict) {
    struct parts *parts = parts_of(client);
    const struct publisher *publisher = publisher_of(engine);
    const bool known = verdict->err == ERR_EXISTS && strcmp(verdict->rule, ITEMS_KNOWN.rule) == 0;
    const struct publication *publication = &publishing_of(client)->publication;
    if (publication->lint || list_set(publication->list) || verdict->ends || (verdict->err != OK && !known)) return;
    struct note note = {.part = {recalled_mark(engine, NULL, item->id), part_version(item)}};
    if (publisher->same.size > 0 && (flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED)))
        note.cursor = get_be64(publisher->same.data);
    parts->stored += known || publisher->hit_count > 0;
    const bool report = !known && bytes_equal_text(item->type, "report");
    parts->covered |= report && publisher->hit_count == 0;
    if (report && client->principal.session != 0) parts->report = note.part.mark;
    secrecy_join(&parts->source, secrecy_of_item(engine, item, engine->agency_id, NULL));
    buf_put_raw(&parts->notes, &note, sizeof note);
    if (parts->notes.failed) engine_fail(engine, "out of memory for a publication");
    if (parts->notes.size >= NOTES_MAX * sizeof note) notes_enter(engine, client);
}

enum err parts_ask_last(struct engine *engine, struct client *client, const struct frame *frame) {
    char id[REGISTER_ID_CHARS + 1] = "";
    (void)engine;
    if (parts_of(client)->last != 0) register_id_text(id, parts_of(client)->last);
    return reply(client, frame, KEY("id", id));
}

enum err parts_ask_continue(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    (void)engine;
    parts_of(client)->continues = register_id_read(ask->name);
    return server_counts(client, frame->tag, NULL, 0);
}

enum err parts_ask_closed(struct engine *engine, struct client *client, const struct frame *frame) {
    (void)engine;
    parts_of(client)->closed = true;
    return server_counts(client, frame->tag, NULL, 0);
}

/* --- parts that were taken from some readers --- */

static bool was_dropped(struct engine *engine, struct bytes id) {
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == END_DROPPED) return true;
    return ends.err != OK;
}

bool parts_bar(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags) {
    if (memory_count(engine, FACT_PUBLICATION_RECALLED) == 0 || (flags & CONTROL_ITEM_AGAIN)) return false;
    if (!was_dropped(engine, item->id) || register_open(engine) != OK) return false;
    const struct inclusions found = register_of_object(engine, item->id);
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        bool taken = false, stands = false;
        for (const struct inclusion *each = found.list; each < found.list + found.count; each++) {
            struct publication_head head;
            const struct registered *row = register_find(engine, each->id, &head);
            if (!row || publication_reaches(&head, publication->agencies.data + at, NULL) != REACH_NAMED) continue;
            stands |= row->recalled_ms == 0;
            taken |= row->recalled_ms != 0 && ((flags & CONTROL_ITEM_GENERATED) || each->version == part_version(item));
        }
        if (taken && !stands) return true;
    }
    return false;
}
