#include "node/engine/law/files/file_texts.h"

#include "crypto/units.h"
#include "node/control/requests_records.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"

#define TURN_ITEMS  2048
#define TURN_LOOKS  16
#define HEAD_BYTES  11
#define SETTLING_MS (30 * SECOND_MS) /* after a start, the node has more urgent work than earlier files */

enum file_state : uint8_t { STATE_DUE, STATE_INCOMPLETE, STATE_READ };

struct file {
    uint64_t key, number;
    uint64_t mark; /* of the file object that was read */
    enum file_state state;
    enum file_fault fault;
    bool opaque;
    bool stored; /* it has rows */
    bool queued;
};

/* A file object with its place. */
struct located {
    struct stored_file place;
    uint8_t owner[AGENCY_ID_BYTES]; /* its author, or its case */
    struct buf encoded;
    struct item item;
};
static_assert(CASE_ID_BYTES <= AGENCY_ID_BYTES);

static bool has_content(const struct item *item) {
    return bytes_equal_text(item->type, "file") && jsonpick_exists(item->text, FILE_OBJECT_PARTS_KEY);
}

/* --- the table --- */

static uint64_t key_of(uint64_t number) { return hashtable_hash(bytes_of(&number, sizeof number)); }

static struct file *file_of(const struct engine *engine, uint64_t number) {
    return hashtable_find(&file_texts_of(engine)->files, key_of(number));
}

/* Null without memory; the file then stays unread. */
static struct file *file_queue(struct engine *engine, uint64_t number) {
    struct file_texts *texts = file_texts_of(engine);
    struct file *file = hashtable_put(&texts->files, sizeof *file, key_of(number));
    if (!file) return NULL;
    file->number = number;
    if (!file->queued) buf_put_u64(&texts->queue, number);
    file->queued = true;
    engine_wake_at(engine, 0);
    return file;
}

static void job_end(struct file_texts *texts) {
    if (texts->job.number != 0) unpacker_end(&texts->job.unpacking);
    file_content_free(&texts->job.file);
    file_reading_free(&texts->job.reading);
    memset(&texts->job, 0, sizeof texts->job);
}

static void text_erase(struct store_batch *batch, uint64_t number) {
    rows_erase(batch, ROW_KEY(ROW_FILE_READ, number));
    rows_erase(batch, ROW_KEY(ROW_FILE_TEXT, number));
    rows_erase(batch, ROW_KEY(ROW_FILE_WORDS, number));
}

/* Without a batch, the rows go in the next round. */
static void text_drop(struct engine *engine, struct store_batch *batch, struct file *file) {
    struct file_texts *texts = file_texts_of(engine);
    if (texts->job.number == file->number) job_end(texts);
    if (file->stored && batch) text_erase(batch, file->number);
    if (file->stored && !batch) buf_put_u64(&texts->gone, file->number);
    file->stored = false;
    file->state = STATE_DUE;
}

static void file_forget(struct engine *engine, struct store_batch *batch, struct file *file) {
    text_drop(engine, batch, file);
    hashtable_remove(&file_texts_of(engine)->files, file);
}

static void part_note(struct file_texts *texts, uint64_t mark, uint64_t number) {
    uint64_t known;
    for (uint32_t at = 0; multimap_next(&texts->parts, mark, &at, &known);)
        if (known == number) return;
    texts->queue.failed |= !multimap_add(&texts->parts, mark, number);
}

static enum err row_load(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    const uint8_t *head = row->value.data;
    struct file *file = hashtable_put(&file_texts_of(engine)->files, sizeof *file, key_of(row->numbers[0]));
    if (!file) return ERR_MEMORY;
    file->number = row->numbers[0];
    file->stored = true;
    if (row->value.size < HEAD_BYTES) return OK;
    for (size_t at = HEAD_BYTES; at + 8 <= row->value.size; at += 8)
        part_note(file_texts_of(engine), get_be64(head + at), file->number);
    if (head[0] != FILE_READING_VERSION || head[1] >= FILE_NO_READER) return OK;
    file->state = STATE_READ;
    file->fault = (enum file_fault)head[1];
    file->opaque = head[2] != 0;
    file->mark = get_be64(head + 3);
    return OK;
}

enum err file_texts_load(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    texts->end = store_cursor_end(engine->store);
    texts->review_ms = engine_monotonic_ms(engine) + SETTLING_MS;
    texts->case_losses = UINT64_MAX;
    return rows_load(engine->store, ROW_RANGE(ROW_FILE_READ), row_load, engine);
}

void file_texts_free(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    job_end(texts);
    hashtable_free(&texts->files);
    multimap_free(&texts->parts);
    buf_free(&texts->queue);
    buf_free(&texts->gone);
}

/* --- arrivals and ends --- */

/* A file that has lost a part loses its text, and one that has got a part may be whole now. */
static void part_changed(struct engine *engine, struct store_batch *batch, struct bytes id, bool lost) {
    const uint64_t mark = store_id_mark(engine->store, id);
    uint64_t number;
    for (uint32_t at = 0; multimap_next(&file_texts_of(engine)->parts, mark, &at, &number);) {
        struct file *file = (number & CASE_CURSOR) != 0 && batch ? NULL : file_of(engine, number);
        if (!file || (!lost && file->state != STATE_INCOMPLETE)) continue;
        text_drop(engine, batch, file);
        (void)file_queue(engine, number);
    }
}

void file_texts_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct item room;
    const struct item *item = walk_inside(object->item, &room);
    if (!item) return;
    if (bytes_equal_text(item->type, "artifact")) part_changed(engine, batch, item->id, false);
    if (has_content(item)) (void)file_queue(engine, object->cursor);
}

void file_texts_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct file *file = bytes_equal_text(object->item->type, "file") ? file_of(engine, object->cursor) : NULL;
    if (file) file_forget(engine, batch, file);
    if (bytes_equal_text(object->item->type, "artifact")) part_changed(engine, batch, object->item->id, true);
}

/* --- finding files --- */

static uint64_t content_where(const void *wanted, struct key_index keys) {
    (void)wanted;
    return substring_where(keys, bytes_of_text(FILE_OBJECT_PARTS_KEY));
}

/* Most objects of the type "file" are only hashes. */
struct plan file_texts_plan(void) {
    static char types[1][ITEM_TYPE_BYTES_MAX + 1] = {"file"};
    return (struct plan){.types = types, .type_count = 1, .where = content_where};
}

static void earlier_turn(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    struct walk walk = {.engine = engine,
                        .depth = WALK_OBJECTS,
                        .after = texts->cursor,
                        .before = texts->end,
                        .past_damage = true,
                        .items_max = TURN_ITEMS};
    struct plan plan = file_texts_plan();
    struct object_view view;
    plan_walk(&plan, &walk);
    while (walk_next(&walk, &view))
        if (has_content(&view.item) && !file_of(engine, view.cursor)) (void)file_queue(engine, view.cursor);
    walk_leave(&walk); /* a search queues what is missed here */
    plan_free(&plan);
    texts->cursor = walk.done ? texts->end : walk.after;
    engine_wake_at(engine, 0);
}

static void records_turn(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    struct case_row row;
    struct item item;
    for (size_t i = 0; i < TURN_ITEMS; i++) {
        if (!case_row_next(engine, NULL, CASE_ROW_RECORD, &texts->row, &row)) return;
        if (item_decode(&item, row.body) != OK) continue;
        if (bytes_equal_text(item.type, "artifact")) part_changed(engine, NULL, item.id, false);
        if (has_content(&item)) (void)file_queue(engine, CASE_CURSOR | texts->row);
    }
    engine_wake_at(engine, 0);
}

/* With `all`, each file is looked for again, since an end may have been missed. */
static void review(struct engine *engine, bool all) {
    struct hashtable *files = &file_texts_of(engine)->files;
    struct case_row row;
    for (size_t slot = 0; slot < files->capacity; slot++) {
        struct file *file = hashtable_at(files, slot);
        while (file && (file->number & CASE_CURSOR) && !case_row_at(engine, file->number & ~CASE_CURSOR, &row)) {
            file_forget(engine, NULL, file);
            file = hashtable_at(files, slot);
        }
        if (!file || !all || file->queued) continue;
        file->queued = true;
        buf_put_u64(&file_texts_of(engine)->queue, file->number);
    }
}

static bool locate(struct engine *engine, uint64_t number, struct located *out) {
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .after = number - 1, .before = number + 1};
    struct object_view view;
    struct case_row row;
    out->place = (struct stored_file){.engine = engine, .case_id = number & CASE_CURSOR ? out->owner : NULL, .author = out->owner};
    if (out->place.case_id && case_row_at(engine, number & ~CASE_CURSOR, &row) && row.kind == CASE_ROW_RECORD) {
        memcpy(out->owner, row.case_id, CASE_ID_BYTES);
        buf_put(&out->encoded, row.body);
    } else if (!out->place.case_id && walk_next(&walk, &view)) {
        memcpy(out->owner, view.author, AGENCY_ID_BYTES);
        out->encoded.failed |= item_encode(&out->encoded, &view.item) != OK;
    }
    if (!out->place.case_id) walk_leave(&walk);
    return !out->encoded.failed && item_decode(&out->item, bytes_of_buf(&out->encoded)) == OK && has_content(&out->item);
}

/* --- reading --- */

static void reading_store(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    const struct file_reading *reading = &texts->job.reading;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&texts->job.file.ids));
    struct file *file = file_of(engine, texts->job.number);
    SCOPED struct buf head = {};
    buf_put_raw(&head, (const uint8_t[]){FILE_READING_VERSION, reading->fault, reading->opaque}, 3);
    buf_put_u64(&head, file->mark);
    for (uint32_t i = 0; i < texts->job.file.count; i++) buf_put_u64(&head, store_id_mark(engine->store, pack_read_str(&ids)));
    if (!head.failed) {
        struct store_batch *batch = store_batch_new(engine->store);
        rows_put(batch, ROW_KEY(ROW_FILE_READ, file->number), bytes_of_buf(&head));
        rows_put(batch, ROW_KEY(ROW_FILE_TEXT, file->number), reading->text);
        rows_put(batch, ROW_KEY(ROW_FILE_WORDS, file->number), reading->filter);
        store_commit(engine->store, batch, 0);
        file->state = STATE_READ;
        file->fault = reading->fault;
        file->opaque = reading->opaque;
        file->stored = true;
    }
    job_end(texts);
}

static void job_go_on(struct engine *engine, enum err err) {
    struct file_texts *texts = file_texts_of(engine);
    if (err == OK) err = unpacker_go_on(&texts->job.unpacking, &texts->job.reading.answer);
    engine_wake_at(engine, err == ERR_BUSY ? engine_monotonic_ms(engine) + FILE_TEXTS_STEP_MS : 0);
    if (err == ERR_BUSY) return;
    file_reading_take(&texts->job.reading, err);
    reading_store(engine);
}

static void job_begin(struct engine *engine, struct file *file, const struct located *located) {
    struct file_texts *texts = file_texts_of(engine);
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes name = jsonpick_string(located->item.text, "name", room, sizeof room);
    const enum err err = stored_file_read(&located->place, &located->item, &texts->job.file);
    const struct bytes content = bytes_of_buf(&texts->job.file.content);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&texts->job.file.ids));
    for (uint32_t i = 0; i < texts->job.file.count; i++)
        part_note(texts, store_id_mark(engine->store, pack_read_str(&ids)), file->number);
    file->mark = store_id_mark(engine->store, located->item.text);
    if (err != OK) {
        file->state = STATE_INCOMPLETE;
        job_end(texts);
        return;
    }
    texts->job.number = file->number;
    texts->job.unpacking = (struct unpacking){.in = -1, .out = -1};
    texts->job.wish = file_reading_wish(UNPACKER_KEEP, name);
    if (unpacker_started()) {
        job_go_on(engine, unpacker_begin(&texts->job.unpacking, &texts->job.wish, content));
    } else { /* an engine outside a node's sandbox */
        file_read(&texts->job.reading, UNPACKER_KEEP, name, content);
        reading_store(engine);
    }
}

/* True: it had to be read. */
static bool file_look(struct engine *engine, uint64_t number) {
    struct file *file = file_of(engine, number);
    struct located located = {};
    if (!file) return false;
    file->queued = false;
    const bool there = locate(engine, number, &located);
    const bool due = there && (file->state != STATE_READ || file->mark != store_id_mark(engine->store, located.item.text));
    if (!there) file_forget(engine, NULL, file);
    if (due) job_begin(engine, file, &located);
    buf_free(&located.encoded);
    return due;
}

static void queue_turn(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    /* An object is announced, and its end too, before the store shows that. */
    engine_settle(engine);
    bool read = texts->awaited != 0 && file_look(engine, texts->awaited);
    texts->awaited = 0;
    for (size_t i = 0; !read && i < TURN_LOOKS && texts->gone.size == 0 && texts->queue_at < texts->queue.size; i++) {
        texts->queue_at += 8;
        read = file_look(engine, get_be64(texts->queue.data + texts->queue_at - 8));
    }
    if (texts->queue_at == texts->queue.size) {
        buf_free(&texts->queue);
        texts->queue_at = 0;
    }
    engine_wake_at(engine, 0);
}

void file_texts_work(struct engine *engine) {
    struct file_texts *texts = file_texts_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const bool all = now_ms >= texts->review_ms;
    if (all || texts->case_losses != cases_losses(engine)) review(engine, all);
    if (all) texts->review_ms = now_ms + DAY_MS;
    texts->settled |= all;
    texts->case_losses = cases_losses(engine);
    if (texts->gone.size > 0) {
        if (recalls_of(engine)->writing) return;
        struct store_batch *batch = store_batch_new(engine->store);
        for (size_t at = 0; at < texts->gone.size; at += 8) text_erase(batch, get_be64(texts->gone.data + at));
        withdraw_commit(engine, batch);
        buf_free(&texts->gone);
    }
    records_turn(engine);
    if (!store_terms_ready(engine->store)) return; /* parts are found by the index */
    if (texts->job.number != 0)
        job_go_on(engine, OK);
    else if (texts->awaited != 0 || texts->queue.size > 0)
        queue_turn(engine);
    else if (texts->settled && texts->cursor < texts->end)
        earlier_turn(engine);
}

/* --- for searches --- */

void file_text_free(struct file_text *text) {
    buf_free(&text->filter);
    buf_free(&text->text);
}

static uint64_t record_number(const struct stored_file *place, struct bytes id) {
    uint8_t key[CASE_KEY_BYTES];
    own_record_key(key, id);
    const struct case_entry *entry = case_entry_find(place->engine, place->case_id, CASE_ROW_RECORD, key);
    return entry ? CASE_CURSOR | entry->number : 0;
}

bool file_text_find(struct file_text *out, const struct stored_file *place, const struct item *item, uint64_t cursor) {
    struct engine *engine = place->engine;
    struct buf ids = {};
    bool found = false;
    const bool any = has_content(item) && (file_object_parts(&ids, item) > 0 || ids.failed);
    buf_free(&ids);
    if (!any) return false;
    const uint64_t number = place->case_id ? record_number(place, item->id) : cursor;
    const struct file *file = number != 0 ? file_of(engine, number) : NULL;
    out->unread = true;
    if (number == 0 || (file && file->state == STATE_INCOMPLETE)) return true;
    if (!file || file->state == STATE_DUE || file->mark != store_id_mark(engine->store, item->text)) {
        out->waits = file_queue(engine, number) != NULL;
        if (file_texts_of(engine)->job.number != number) file_texts_of(engine)->awaited = number;
        return true;
    }
    /* Just after a reading, the rows may still be on their way. */
    const enum err err = rows_get_settled(engine->store, ROW_KEY(ROW_FILE_WORDS, number), &out->filter, &found);
    out->waits = err == ERR_BUSY;
    if (err != OK || !found) return true;
    out->number = number;
    out->unread = file->fault != FILE_READ;
    out->opaque = file->opaque;
    return true;
}

void file_text_load(struct file_text *text, const struct stored_file *place, const struct item *file) {
    SCOPED struct buf ids = {}, room = {};
    struct item part;
    if (text->number == 0) return;
    const uint32_t count = place->principal ? file_object_parts(&ids, file) : 0;
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids));
    enum err err = buf_result(&ids);
    for (uint32_t i = 0; err == OK && i < count; i++)
        if (!stored_file_part(place, pack_read_str(&reader), &part, &room)) err = ERR_DENIED;
    buf_clear(&room);
    if (err == OK) err = rows_need(place->engine->store, ROW_KEY(ROW_FILE_TEXT, text->number), &room);
    if (err == OK) err = file_text_unpack(&text->text, bytes_of_buf(&room));
    if (err != OK) buf_free(&text->text);
    text->unread |= err != OK;
}
