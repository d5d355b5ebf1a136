#include "node/formats/table/row_sink.h"

#include "node/base/texts.h"
#include "node/formats/table/affected_layouts.h"
#include "node/formats/table/jsoncells.h"
#include "node/formats/table/table.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/excerpt.h"

#include <stdio.h>

#define SHOWN_BYTES 40

void row_sink_flush(struct row_reader *reader) {
    if (reader->refused) reader->skip(reader->context, &reader->place, reader->reason);
    reader->refused = false;
}

void row_sink_refuse(struct row_reader *reader, const struct intake_place *place, const char *reason) {
    row_sink_flush(reader);
    snprintf(reader->reason, sizeof reader->reason, "%s", reason);
    reader->place = *place;
    reader->refused = true;
}

enum err row_sink_fail(struct row_reader *reader, const struct intake_place *place, const char *reason) {
    row_sink_refuse(reader, place, reason);
    return ROW_SINK_FAILED;
}

/* --- JSON --- */

struct entry {
    struct row_reader *reader;
    struct row_sink_json *json;
    struct table_row *row;
    struct bytes around;
    struct bytes names[CSV_COLUMNS_MAX], cells[CSV_COLUMNS_MAX];
    size_t count, room; /* `room`: of the last cell, if a list is being joined in it */
    bool failed;
};

/* The room doubles, so that a long list is not copied for each of its values. */
static void join(struct entry *entry, struct bytes value) {
    struct bytes *last = &entry->cells[entry->count - 1];
    const size_t size = last->size + 2 + value.size;
    uint8_t *text = (uint8_t *)(uintptr_t)last->data; /* with room, it is the arena's */
    if (size > entry->room) {
        entry->room = 2 * size;
        text = arena_take(&entry->reader->arena, entry->room);
        if (text) memcpy(text, last->data, last->size);
    }
    entry->failed |= !text;
    if (!text) return;
    text[last->size] = ',';
    text[last->size + 1] = ' ';
    memcpy(text + last->size + 2, value.data, value.size);
    *last = bytes_of(text, size);
}

/* False: there is no room. */
static bool cell_add(struct entry *entry, struct bytes name, struct bytes value) {
    value = blanks_off(value);
    if (value.size == 0 || entry->failed) return true;
    if (entry->count > 0 && bytes_equal(entry->names[entry->count - 1], name)) {
        join(entry, value);
        return true;
    }
    if (entry->count == CSV_COLUMNS_MAX) return false;
    entry->names[entry->count] = name;
    entry->cells[entry->count++] = value;
    entry->room = 0;
    return true;
}

static bool is_subject(const struct row_reader *reader, struct bytes name) {
    return reader->subject && reader->subject(reader->context, name);
}

/* What stands around a record, such as the report's time, counts for it. A host or account there is somebody else's. */
static void outer_add(struct entry *entry, struct bytes name, struct bytes value) {
    for (size_t i = 0; i < entry->count; i++)
        if (bytes_equal(entry->names[i], name)) return;
    if (entry->reader->knows(entry->reader->context, name) && !is_subject(entry->reader, name)) (void)cell_add(entry, name, value);
}

static bool within(struct bytes path, struct bytes list) {
    return path.size > list.size && path.data[list.size] == '.' && memcmp(path.data, list.data, list.size) == 0;
}

static enum err rivals_fail(struct entry *entry, struct bytes one, struct bytes other) {
    char reason[INTAKE_REASON_BYTES], a[EXCERPT_BYTES(SHOWN_BYTES)], b[EXCERPT_BYTES(SHOWN_BYTES)];
    snprintf(reason, sizeof reason,
             ADVISED("both \"%s\" and \"%s\" could say what the rows are about",
                     ": name the list of rows with --rows KEY, or say --rows . if the outer objects are the rows"),
             excerpt(a, SHOWN_BYTES, one), excerpt(b, SHOWN_BYTES, other));
    return row_sink_fail(entry->reader, &entry->row->place, reason);
}

static size_t dots_of(struct bytes path) {
    size_t dots = 0;
    for (size_t i = 0; i < path.size; i++) dots += path.data[i] == '.';
    return dots;
}

/* A known format's fields keep their whole paths. If there are too many, as in a scanner's answer, the deepest are left out. */
static void own_add(struct entry *entry, struct bytes cells, struct bytes list) {
    struct jsoncell cell;
    bool fits = true;
    const size_t front = list.size > 0 ? list.size + 1 : 0;
    for (size_t pass = 0; pass == 0 || (!fits && pass <= 3); pass++) {
        if (pass == 1) entry->count = 0;
        for (struct bytes rest = cells; jsoncells_next(&rest, &cell);) {
            if (front > 0 && !within(cell.path, list)) continue;
            const struct bytes name = bytes_of(cell.path.data + front, cell.path.size - front);
            if (pass == 0 || dots_of(name) == pass - 1) fits &= cell_add(entry, name, cell.value);
        }
    }
}

static enum err record_take(void *context, struct bytes cells, struct bytes list) {
    struct entry *entry = context;
    struct buf *listed = &entry->json->listed;
    struct jsoncell cell;
    if (entry->json->format) list.size = 0;
    if (listed->size == 0) buf_put(listed, list);
    if (listed->failed) return ERR_MEMORY;
    if (list.size > 0 && !bytes_equal(list, bytes_of_buf(listed))) return rivals_fail(entry, bytes_of_buf(listed), list);
    arena_reset(&entry->reader->arena);
    entry->count = 0;
    own_add(entry, cells, list);
    for (struct bytes rest = cells; list.size > 0 && jsoncells_next(&rest, &cell);) {
        if (within(cell.path, list) || cell.value.size == 0) continue;
        if (is_subject(entry->reader, cell.path)) return rivals_fail(entry, cell.path, list);
        outer_add(entry, cell.key, cell.value);
    }
    for (struct bytes rest = entry->around; !entry->json->format && jsoncells_next(&rest, &cell);)
        outer_add(entry, cell.path, cell.value);
    if (entry->failed) return ERR_MEMORY;
    struct table_row row = *entry->row;
    row.names = entry->names;
    row.cells = entry->cells;
    row.count = entry->count;
    entry->row->first = false;
    row_sink_flush(entry->reader);
    return entry->reader->row(entry->reader->context, &row);
}

static bool bears(void *context, const struct jsoncell *cell) {
    const struct entry *entry = context;
    if (entry->json->format) return affected_part_of(entry->json->format, cell->path) < AFFECTED_PARTS;
    return !entry->json->keyed && is_subject(entry->reader, cell->key);
}

enum err row_sink_json(struct row_reader *reader, struct row_sink_json *json, struct table_row *row, struct bytes cells,
                       struct bytes around) {
    struct entry entry;
    struct jsoncell cell;
    entry.reader = reader;
    entry.json = json;
    entry.row = row;
    entry.around = around;
    entry.failed = false;
    for (struct bytes rest = cells; jsoncells_next(&rest, &cell);)
        if (cell.nested && cell.value.size > 0 && (cell.scheme != SCHEME_NAME_NONE || textlabel_possible(cell.value)))
            (void)textlabel_value(&reader->label, cell.scheme, cell.path, cell.value);
    if (!json->fitted) json->format = jsoncells_format(cells);
    json->fitted = true;
    return jsoncells_split(cells, &(struct jsoncells_split){.context = &entry, .bears = bears, .row = record_take});
}

/* --- CSV --- */

/* IntelMQ's tables have its further fields as JSON in the column "extra". */
static enum err extra_take(struct row_reader *reader, struct table_row *row, size_t extra) {
    struct jsoncells cells = {0};
    struct jsonwalk *walk = jsonwalk_new(&jsoncells_events);
    struct row_sink_json json = {.fitted = true, .keyed = true};
    struct jsonwalk_fault fault;
    for (size_t i = 0; i < row->count; i++)
        if (i != extra) jsoncells_put(&cells.packed, row->names[i], row->cells[i]);
    jsoncells_events.open(&cells, true);
    jsoncells_events.key(&cells, row->names[extra]);
    enum err err = walk ? jsonwalk_run(walk, row->cells[extra], &cells, &fault) : ERR_MEMORY;
    row->whole = false;
    if (cells.packed.failed) err = ERR_MEMORY;
    if (err == OK) {
        err = row_sink_json(reader, &json, row, bytes_of_buf(&cells.packed), bytes_of(NULL, 0));
    } else if (err != ERR_MEMORY) {
        row_sink_refuse(reader, &row->place, "the column \"extra\" is not valid JSON");
        err = OK;
    }
    jsonwalk_free(walk);
    buf_free(&cells.packed);
    buf_free(&json.listed);
    return err;
}

struct table_row row_sink_header(struct row_reader *reader, const struct table *table, struct bytes names[static CSV_COLUMNS_MAX],
                                 const char *file) {
    for (size_t i = 0; i < CSV_COLUMNS_MAX; i++) {
        names[i] = table->columns[i].name;
        if (textlabel_possible(names[i])) (void)textlabel_read(&reader->label, names[i]);
    }
    return (struct table_row){.names = names, .whole = true, .first = true, .file = file};
}

enum err row_sink_csv(struct row_reader *reader, struct table_row *row, const struct csvrow *fields) {
    struct bytes cells[CSV_COLUMNS_MAX];
    size_t extra = row->count;
    for (size_t i = 0; i < row->count; i++) {
        cells[i] = i < fields->field_count && fields->fields[i].size > 0 ? csvrow_field(fields, i) : bytes_of(NULL, 0);
        if (bytes_begins(cells[i], "{") && bytes_same_any_case(row->names[i], "extra")) extra = i;
    }
    row->cells = cells;
    row_sink_flush(reader);
    const enum err err = extra < row->count ? extra_take(reader, row, extra) : reader->row(reader->context, row);
    row->cells = NULL;
    return err;
}
