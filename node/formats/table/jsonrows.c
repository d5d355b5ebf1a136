#include "node/formats/table/jsonrows.h"

#include "node/formats/table/rowstatus.h"
#include "node/formats/text/arena.h"
#include "node/formats/table/column.h"
#include "node/formats/table/csv.h"
#include "node/formats/text/csvrow.h"
#include "node/formats/json/json.h"
#include "node/formats/json/jsonwalk.h"

#include <stdlib.h>
#include <string.h>

#define SAMPLE_BYTES (64 * 1024) /* size of the sample of objects whose keys become the columns */

/* One parsed JSON object, which becomes a row of the table. */
struct record {
    struct bytes keys[CSV_COLUMNS_MAX], values[CSV_COLUMNS_MAX];
    size_t count, depth;
    bool nested;  /* the object has a nested object */
    bool listing; /* it has an array under a key that names values */
    bool full;    /* the JSON object has more members than the most columns that a table may have */
    struct arena arena;
};

struct jsonrows {
    const struct intake_options *options; /* the caller's options */
    /* a copy of the caller's options for reading the CSV table that is generated from the JSON objects; the copy's callbacks
       translate positions in that table back to positions in the JSON input */
    struct intake_options own;
    struct json *json;
    struct jsonwalk *walk;
    struct csv *csv;
    struct record record;
    /* the first JSON objects of the input, concatenated; they wait here until the table's columns have been chosen from their
       keys */
    struct buf waiting;
    struct buf sizes; /* the size, as a size_t, of each JSON object that is buffered until the table's columns are known */
    /* a struct row for each recent JSON object, to map a line of the generated table back to the object's position in the input */
    struct buf rows;
    uint64_t next_line; /* line number that the next row gets in the CSV table that is generated from the JSON objects */
    /* names: the JSON keys that are the table's columns, each followed by a zero byte; line: the CSV row being built */
    struct buf names, line;
    size_t name_count;
    bool begun; /* the table's columns have been chosen from the keys of the first JSON objects */
};

/* --- one object --- */

static void on_open(void *context, bool object) {
    struct record *record = context;
    record->nested = record->nested || (object && record->depth > 0);
    if (!object && record->depth == 1 && record->count > 0)
        record->listing |= column_of_name(record->keys[record->count - 1]).use == COLUMN_VALUE;
    record->depth++;
}
static void on_close(void *context, bool object) {
    struct record *record = context;
    (void)object;
    record->depth--;
}
static void on_key(void *context, struct bytes key) {
    struct record *record = context;
    if (record->depth != 1) return;
    if (record->count == CSV_COLUMNS_MAX) {
        record->full = true;
        return;
    }
    record->keys[record->count] = arena_copy(&record->arena, key);
    record->values[record->count++] = bytes_of(NULL, 0);
}

/* The values of a list go into one cell, separated by commas. */
static void value_add(struct record *record, struct bytes value) {
    if (record->count == 0 || record->full || value.size == 0) return;
    struct bytes *into = &record->values[record->count - 1];
    uint8_t *joined = arena_take(&record->arena, into->size + 1 + value.size);
    if (!joined) return;
    size_t size = into->size;
    if (size > 0) {
        memcpy(joined, into->data, size);
        joined[size++] = ',';
    }
    memcpy(joined + size, value.data, value.size);
    *into = bytes_of(joined, size + value.size);
}
static void on_string(void *context, struct bytes value) { value_add(context, value); }
static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    static const char *const words[] = {[JSONWALK_NULL] = "", [JSONWALK_FALSE] = "false", [JSONWALK_TRUE] = "true"};
    value_add(context, scalar == JSONWALK_NUMBER ? number : bytes_of_text(words[scalar]));
}
static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};

static enum err record_read(struct record *record, struct jsonwalk *walk, struct bytes text, struct jsonwalk_fault *fault) {
    arena_reset(&record->arena);
    record->count = record->depth = 0;
    record->nested = record->full = record->listing = false;
    return jsonwalk_run(walk, text, record, fault);
}

/* --- positions in the input --- */

#define ROWS_MAX 65536

/* An object's position in the input, and its line in the generated table. */
struct row {
    struct intake_place place;
    uint64_t line;
};

/* Maps a position in the generated CSV table back to the position of its JSON object in the input. Callbacks ask about a row soon
   after it was read, so the search starts at the newest row. */
static struct intake_place place_back(const struct jsonrows *records, const struct intake_place *here) {
    struct intake_place place = *here;
    struct row row = {0};
    for (size_t end = records->rows.size; end > 0; end -= sizeof row) {
        memcpy(&row, records->rows.data + end - sizeof row, sizeof row);
        if (row.line <= here->line) break;
    }
    if (row.line == 0) return place;
    place.byte_offset = row.place.byte_offset;
    place.line = row.place.line;
    place.index = row.place.index;
    return place;
}

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct jsonrows *records = context;
    struct intake_place back = place_back(records, place);
    return records->options->accept(records->options->context, item, &back);
}
static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    struct jsonrows *records = context;
    struct intake_place back = place_back(records, place);
    records->options->refuse(records->options->context, &back, id, reason);
}
static void on_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                      size_t count) {
    struct jsonrows *records = context;
    struct intake_place back = place_back(records, place);
    records->options->unsure(records->options->context, &back, id, unsure, count);
}
static void on_answered(void *context, const struct answer *answer, struct bytes source) {
    struct jsonrows *records = context;
    records->options->answered(records->options->context, answer, source);
}
static void on_note(void *context, const struct intake_place *place, const char *text) {
    struct jsonrows *records = context;
    struct intake_place back = place_back(records, place);
    records->options->note(records->options->context, &back, text);
}
static void on_unsent(void *context, const char *id) {
    struct jsonrows *records = context;
    records->options->unsent(records->options->context, id);
}
static void on_layout(void *context, const struct table *table) {
    struct jsonrows *records = context;
    records->options->layout(records->options->context, table);
}
static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    struct jsonrows *records = context;
    struct intake_place back = place_back(records, place);
    records->options->leave_out(records->options->context, &back, reason, count);
}
static void on_withdraw(void *context, const struct intake_place *place, const char *id) {
    struct jsonrows *records = context;
    struct intake_place back = place_back(records, place);
    records->options->withdraw(records->options->context, &back, id);
}

/* --- the table --- */

static void cell_put(struct buf *out, struct bytes text) {
    buf_put_u8(out, '"');
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] == '"') buf_put_u8(out, '"');
        buf_put_u8(out, text.data[i]);
    }
    buf_put_u8(out, '"');
}

static const uint8_t *name_next(const uint8_t *name) { return name + strlen((const char *)name) + 1; }

/* The column of this key; name_count if it has none. */
static size_t name_find(const struct jsonrows *records, struct bytes key) {
    const uint8_t *name = records->names.data;
    size_t at = 0;
    while (at < records->name_count && !bytes_equal_text(key, (const char *)name)) {
        at++;
        name = name_next(name);
    }
    return at;
}

/* True if this JSON object has an important key, such as a TLP label, for which the table has no column because the first objects
   lacked it. */
static bool key_late(const struct jsonrows *records) {
    const struct record *record = &records->record;
    for (size_t i = 0; i < record->count; i++) {
        if (record->values[i].size == 0 || name_find(records, record->keys[i]) < records->name_count) continue;
        enum column_use use = column_of_name(record->keys[i]).use;
        if (use != COLUMN_LEFT_OUT && use != COLUMN_DESCRIPTION && use != COLUMN_TYPE && use != COLUMN_ID) return true;
        if (rowstatus_objects(ROWSTATUS_NONE, record->values[i])) return true;
    }
    return false;
}

static void names_add(struct jsonrows *records) {
    for (size_t i = 0; i < records->record.count; i++) {
        struct bytes key = records->record.keys[i];
        size_t at = name_find(records, key);
        if (at < records->name_count || at == CSV_COLUMNS_MAX || key.size == 0 || memchr(key.data, 0, key.size)) continue;
        buf_put(&records->names, key);
        buf_put_u8(&records->names, 0);
        records->name_count++;
    }
}

static enum err line_feed(struct jsonrows *records) {
    buf_put_u8(&records->line, '\n');
    for (size_t i = 0; i < records->line.size; i++) records->next_line += records->line.data[i] == '\n';
    return records->line.failed ? ERR_MEMORY : csv_feed(records->csv, bytes_of_buf(&records->line));
}

/* Passes the current JSON object to the CSV reader as a row. An object with none of the columns' keys, such as a feed's trailer,
   becomes a blank row. */
static enum err row_feed(struct jsonrows *records, const struct intake_place *place) {
    const struct record *record = &records->record;
    const uint8_t *name = records->names.data;
    buf_clear(&records->line);
    for (size_t i = 0; i < records->name_count; i++, name = name_next(name)) {
        if (i > 0) buf_put_u8(&records->line, ',');
        for (size_t at = 0; at < record->count; at++)
            if (bytes_equal_text(record->keys[at], (const char *)name)) cell_put(&records->line, record->values[at]);
    }
    struct row row = {*place, records->next_line};
    /* the list of rows' input positions is full: drop the older half, whose rows were processed long ago */
    if (records->rows.size == ROWS_MAX * sizeof row) {
        records->rows.size /= 2;
        memcpy(records->rows.data, records->rows.data + records->rows.size, records->rows.size);
    }
    buf_put_raw(&records->rows, &row, sizeof row);
    return line_feed(records);
}

static enum err record_take(struct jsonrows *records, struct bytes text, const struct intake_place *place) {
    struct jsonwalk_fault fault;
    enum err err = record_read(&records->record, records->walk, text, &fault);
    if (err == ERR_MEMORY) return err;
    const char *reason = err != OK ? fault.reason
                         : records->record.nested
                             ? "the object has nested objects: it is not a table row, and neither STIX nor MISP"
                         : records->record.full ? "the object has more than 256 members"
                         : key_late(records)    ? "the object has a key that matters and that no object of the first 64 KB has: "
                                                  "move it to the top, or publish it from a file of its own"
                                                : NULL;
    if (!reason) return row_feed(records, place);
    records->options->refuse(records->options->context, place, NULL, reason);
    return OK;
}

/* Starts the table, with the keys of the first objects as its columns. */
static enum err begin(struct jsonrows *records) {
    struct jsonwalk_fault fault;
    const uint8_t *text;
    size_t size, count = records->sizes.size / (sizeof size + sizeof(struct intake_place));
    enum err err = OK;
    records->begun = true;
    for (size_t pass = 0; pass < 2 && err == OK; pass++) {
        const uint8_t *at = records->sizes.data;
        text = records->waiting.data;
        for (size_t i = 0; i < count && err == OK; i++, text += size) {
            struct intake_place place;
            memcpy(&size, at, sizeof size);
            memcpy(&place, at + sizeof size, sizeof place);
            at += sizeof size + sizeof place;
            if (pass == 1)
                err = record_take(records, bytes_of(text, size), &place);
            else if (record_read(&records->record, records->walk, bytes_of(text, size), &fault) == OK)
                names_add(records);
        }
        if (pass == 1) break;
        const uint8_t *name = records->names.data;
        buf_clear(&records->line);
        for (size_t i = 0; i < records->name_count; i++, name = name_next(name)) {
            if (i > 0) buf_put_u8(&records->line, ',');
            cell_put(&records->line, bytes_of_text((const char *)name));
        }
        if (err == OK && records->name_count > 0) err = line_feed(records);
    }
    buf_free(&records->waiting);
    buf_free(&records->sizes);
    return err;
}

static enum err on_value(void *context, struct bytes text, const struct intake_place *place) {
    struct jsonrows *records = context;
    if (records->begun) return record_take(records, text, place);
    buf_put(&records->waiting, text);
    buf_put_raw(&records->sizes, &text.size, sizeof text.size);
    buf_put_raw(&records->sizes, place, sizeof *place);
    if (records->waiting.failed || records->sizes.failed) return ERR_MEMORY;
    return records->waiting.size >= SAMPLE_BYTES ? begin(records) : OK;
}

static enum err on_shell(void *context, struct bytes text, const struct intake_place *place, bool complete, bool *enter) {
    (void)context;
    (void)text;
    (void)place;
    (void)complete;
    *enter = false;
    return OK;
}

static void on_json_refuse(void *context, const struct intake_place *place, const char *reason) {
    struct jsonrows *records = context;
    records->options->refuse(records->options->context, place, NULL, reason);
}

struct jsonrows *jsonrows_new(const struct intake_options *options, uint64_t offset_first) {
    struct jsonrows *records = calloc(1, sizeof *records);
    if (!records) return NULL;
    struct json_handlers handlers = {.context = records, .value = on_value, .shell = on_shell, .refuse = on_json_refuse};
    records->options = options;
    records->own = *options;
    records->own.context = records;
    records->own.accept = on_accept;
    records->own.refuse = on_refuse;
    if (options->unsure) records->own.unsure = on_unsure;
    if (options->answered) records->own.answered = on_answered;
    if (options->note) records->own.note = on_note;
    if (options->layout) records->own.layout = on_layout;
    if (options->withdraw) records->own.withdraw = on_withdraw;
    if (options->unsent) records->own.unsent = on_unsent;
    if (options->leave_out) records->own.leave_out = on_leave_out;
    records->next_line = 1;
    records->json = json_new(&handlers, CSV_ROW_BYTES_MAX, offset_first);
    records->walk = jsonwalk_new(&events);
    records->csv = csv_new(&records->own, 0);
    if (records->csv) csv_names_first(records->csv);
    if (records->json && records->walk && records->csv) return records;
    jsonrows_free(records);
    return NULL;
}

void jsonrows_free(struct jsonrows *records) {
    if (!records) return;
    json_free(records->json);
    jsonwalk_free(records->walk);
    csv_free(records->csv);
    arena_free(&records->record.arena);
    buf_free(&records->waiting);
    buf_free(&records->sizes);
    buf_free(&records->rows);
    buf_free(&records->names);
    buf_free(&records->line);
    free(records);
}

enum err jsonrows_feed(struct jsonrows *records, struct bytes chunk) { return json_feed(records->json, chunk); }

enum err jsonrows_row(struct jsonrows *records, struct bytes text, const struct intake_place *place) {
    return on_value(records, text, place);
}

enum err jsonrows_finish(struct jsonrows *records) {
    enum err err = json_finish(records->json), begun = records->begun ? OK : begin(records);
    if (begun == OK) begun = csv_finish(records->csv);
    return err != OK ? err : begun;
}

/* --- detecting this format --- */

/* The size of the object at the start of the text; 0 if it is incomplete. */
static size_t object_size(struct bytes text) {
    size_t depth = 0;
    bool quoted = false;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t c = text.data[i];
        if (quoted && c == '\\') i++;
        if (c == '"') quoted = !quoted;
        if (quoted) continue;
        depth += c == '{';
        if (c == '}' && --depth == 0) return i + 1;
    }
    return 0;
}

static bool key_of_others(struct bytes key) {
    static const char *const keys[] = {"objects",  "spec_version", "pattern",    "Event",
                                       "response", "Attribute",    "extensions", "created_by_ref"};
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        if (bytes_equal_text(key, keys[i])) return true;
    return false;
}

static bool begins(struct bytes text, size_t at, const char *with) { return memcmp(text.data + at, with, strlen(with)) == 0; }

bool jsonrows_likely(struct bytes head, bool *more) {
    size_t at = 0;
    while (at < head.size && (head.data[at] <= ' ' || head.data[at] == '[')) at++;
    *more = at == head.size;
    if (*more || head.data[at] != '{') return false;
    size_t key = at + 1;
    while (key < head.size && head.data[key] <= ' ') key++;
    *more = head.size - key < sizeof "\"objects\"";
    if (key < head.size && head.data[key] != '"') *more = false;
    /* Nearly all STIX has "type" or "objects" as its first key. Such input is not a table, so answer without waiting for the
       object's end. */
    if (*more || head.data[key] != '"' || begins(head, key, "\"type\"") || begins(head, key, "\"objects\"")) return false;
    size_t size = object_size(bytes_of(head.data + at, head.size - at));
    *more = size == 0;
    struct record *record = size > 0 ? calloc(1, sizeof *record) : NULL;
    struct jsonwalk *walk = record ? jsonwalk_new(&events) : NULL;
    struct jsonwalk_fault fault;
    bool values = false, people = false, others = false, type = false, id = false;
    /* A single object with arrays, such as {"domains": [...], "whitelist": [...]}, has lists and is no row. */
    size_t behind = at + size;
    while (behind < head.size && head.data[behind] <= ' ') behind++;
    const bool alone = behind == head.size && !memchr(head.data, '[', at);
    if (walk && record_read(record, walk, bytes_of(head.data + at, size), &fault) == OK && !record->nested &&
        !(alone && record->listing))
        for (size_t i = 0; i < record->count; i++) {
            values = values || column_of_name(record->keys[i]).use == COLUMN_VALUE;
            people = people || column_of_name(record->keys[i]).use == COLUMN_PERSON;
            others = others || key_of_others(record->keys[i]);
            type = type || bytes_equal_text(record->keys[i], "type");
            id = id || bytes_equal_text(record->keys[i], "id");
        }
    if (record) arena_free(&record->arena);
    jsonwalk_free(walk);
    free(record);
    return (values || (people && !type)) && !others && !(type && id);
}
