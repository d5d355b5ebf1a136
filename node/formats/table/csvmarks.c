#include "node/formats/table/csvmarks.h"

#include "node/formats/markings/conditions.h"
#include "node/formats/text/fold.h"

#include <stdio.h>
#include <string.h>

#define SHOWN_BYTES_MAX 200 /* size limit for showing an unknown marking as "heading: value" */

void csvmarks_column(struct csvmarks *marks, size_t field, struct bytes heading, enum scheme_name otherwise,
                     struct arena *headings) {
    enum scheme_name name = scheme_name_of(heading);
    if (marks->count == CSV_COLUMNS_MAX) return;
    char folded[24];
    bool text = bytes_equal_text(heading, "meta.desc");
    bool conditions = fold(folded, sizeof folded, heading, true) && strcmp(folded, "conditions of use") == 0;
    if (name == SCHEME_NAME_NONE) name = otherwise;
    marks->columns[marks->count++] = (struct csvmarks_column){field, name, text, conditions, NULL, arena_copy(headings, heading)};
}

/* Records that a cell holds an unknown marking. A tag is recorded as it is; any other value together with its column's name. */
static void unknown_add(const struct csvmarks_column *column, struct bytes value, struct arena *arena,
                        struct generate_source *source) {
    char text[SHOWN_BYTES_MAX];
    if (source->unknown_count == GENERATE_UNKNOWN_MAX) return;
    if (column->name != SCHEME_NAME_TAGS) {
        snprintf(text, sizeof text, "%.*s: %.*s", (int)(column->heading.size < 64 ? column->heading.size : 64),
                 (const char *)column->heading.data, (int)(value.size < 128 ? value.size : 128), (const char *)value.data);
        value = arena_copy(arena, bytes_of_text(text));
    }
    source->unknown[source->unknown_count++] = value;
}

/* A spreadsheet's formula or error ("=B2", "#N/A"), or question marks, where a label should be. */
static bool unreadable(struct bytes cell) {
    if (cell.size == 0) return false;
    if (cell.data[0] == '#') return cell.size > 2 && (cell.data[cell.size - 1] == '!' || cell.data[1] == 'N') && cell.data[2] < 'a';
    return cell.data[0] == '=' || cell.data[0] == '?';
}

void csvmarks_read(struct csvmarks *marks, const struct csvrow *row, struct arena *arena, struct generate_source *source) {
    if (marks->count > 0) marks->marks = (struct marks){0};
    for (size_t i = 0; i < marks->count; i++) {
        const struct csvmarks_column *column = &marks->columns[i];
        struct buf room = {0};
        struct bytes list = textlabel_legible(&room, csvrow_field(row, column->field)), part;
        if (room.data) list = arena_copy(arena, list);
        buf_free(&room);
        if (column->fit) list = affected_label(column->fit, list);
        if (unreadable(list)) {
            unknown_add(column, list, arena, source);
            continue;
        }
        if (column->text && scheme_statement(list, &marks->marks, &source->tlp) == SCHEME_UNKNOWN)
            unknown_add(column, list, arena, source);
        if (column->conditions && list.size > 0 && !conditions_line_read(&marks->marks, list))
            unknown_add(column, list, arena, source);
        if (column->text || column->conditions) continue;
        while (scheme_part(&list, &part))
            if (scheme_value(column->name, part, &marks->marks, &source->tlp) == SCHEME_UNKNOWN)
                unknown_add(column, part, arena, source);
    }
    if (marks->count > 0 && !marks_empty(&marks->marks)) source->marks = &marks->marks;
}

void csvmarks_add(struct csvmarks *marks, const struct textlabel *label, struct generate_source *source) {
    source->tlp = tlp_stricter(source->tlp, label->tlp);
    if (label->unknown[0] && source->unknown_count < GENERATE_UNKNOWN_MAX)
        source->unknown[source->unknown_count++] = bytes_of_text(label->unknown);
    if (marks_empty(&label->marks)) return;
    if (!source->marks) marks->marks = (struct marks){0};
    unknown_markings_merge(&marks->marks, &label->marks);
    source->marks = &marks->marks;
}

size_t csvmarks_others_read(struct csvmarks *marks, const struct table *table, const struct csvrow *row,
                            struct generate_source *source) {
    size_t found = table->count;
    const bool possible = textlabel_possible(row->text);
    if (possible) marks->others = (struct textlabel){0};
    for (size_t i = 0; possible && i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        const enum column_use use = column->column.use;
        const enum tlp before = marks->others.tlp;
        if (use == COLUMN_MARKING || use == COLUMN_LABELS || !textlabel_possible(csvrow_field(row, i))) continue;
        if (use == COLUMN_LEFT_OUT && column->by == TABLE_BY_OPERATOR && column_of_name(column->name).use == COLUMN_MARKING)
            continue;
        if (textlabel_value(&marks->others, SCHEME_NAME_NONE, column->name, csvrow_field(row, i)) &&
            (found == table->count || marks->others.tlp > before))
            found = i;
    }
    if (found < table->count) csvmarks_add(marks, &marks->others, source);
    return found;
}
