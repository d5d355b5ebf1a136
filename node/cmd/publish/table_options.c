#include "node/cmd/publish/table_options.h"
#include "node/formats/json/document_map.h"

#include "node/base/log.h"
#include "node/cmd/publish/layout_options.h"
#include "node/formats/text/when.h"

#include <inttypes.h>
#include <string.h>

static enum outcome kind_refuse(const struct invocation *invocation, const char *option, const char *kind) {
    SCOPED struct buf valid = {0};
    column_words(&valid);
    return command_usage(invocation, "--column %s: %s is not a kind; valid values: %.*s", option, kind, (int)valid.size,
                         valid.size > 0 ? (const char *)valid.data : "");
}

enum outcome table_options(const struct invocation *invocation, struct column_choices *out, struct layouts *layouts) {
    const char *order = command_value(invocation, "dates"), *text;
    const char *rows = command_value(invocation, "rows");
    *out = (struct column_choices){.rows = bytes_of_text(rows ? rows : "")};
    for (size_t i = 0; (text = command_value_at(invocation, "column", i)) != NULL; i++) {
        const char *equals = strrchr(text, '=');
        struct column_choice *choice = &out->list[out->count];
        if (out->count == COLUMN_CHOICES_MAX)
            return command_usage(invocation, "--column: given more than %d times", COLUMN_CHOICES_MAX);
        if (!equals || equals == text) return command_usage(invocation, "--column %s: write NAME=KIND, such as dst_ip=ip", text);
        choice->name = bytes_of(text, (size_t)(equals - text));
        if (!column_of_word(bytes_of_text(equals + 1), &choice->column)) return kind_refuse(invocation, text, equals + 1);
        out->count++;
    }
    const enum outcome outcome = command_has(invocation, "follow") ? OUTCOME_SUCCESS : layout_options(invocation, layouts, out);
    if (outcome != OUTCOME_SUCCESS || !order) return outcome;
    out->dates = strcmp(order, "day-first") == 0 ? DATE_DAY_FIRST : strcmp(order, "month-first") == 0 ? DATE_MONTH_FIRST : 0;
    return out->dates ? OUTCOME_SUCCESS
                      : command_usage(invocation, "--dates %s: unknown; valid values: day-first and month-first", order);
}

enum outcome table_options_age(const struct invocation *invocation, struct intake_options *options) {
    const char *span = command_value(invocation, "max-age");
    uint64_t age_ms;
    if (!span) return OUTCOME_SUCCESS;
    if (!when_parse(&age_ms, bytes_of_text(span), 0) || age_ms == 0 || strchr(span, ':'))
        return command_usage(invocation, "--max-age %s: give a span such as 12h, 30d or 2w", span);
    options->since_ms = age_ms < options->now_ms ? options->now_ms - age_ms : 0;
    return OUTCOME_SUCCESS;
}

static const char *delimiter_text(char delimiter, char out[static 4]) {
    if (delimiter == '\t') return "tab";
    out[0] = '"';
    out[1] = delimiter;
    out[2] = '"';
    out[3] = 0;
    return out;
}

static const char *by_text(const struct table *table, const struct table_column *column) {
    static const char *const texts[] = {[TABLE_BY_NAME] = "name",
                                        [TABLE_BY_CELLS] = "cells",
                                        [TABLE_BY_OPERATOR] = "--column",
                                        [TABLE_BY_LAYOUT] = "layout",
                                        [TABLE_BY_FORMAT] = "format"};
    if (column->by == TABLE_BY_NAME && table->names_line == 0) return texts[TABLE_BY_CELLS];
    return texts[column->by];
}

void table_options_text(struct buf *out, const struct table *table) {
    char delimiter[4], name[512];
    buf_put_format(out, "Table with %zu columns, separated by %s; ", table->count, delimiter_text(table->delimiter, delimiter));
    if (table->names_line > 0)
        buf_put_format(out, "line %" PRIu64 " names them.\n", table->names_line);
    else
        buf_put_text(out, "no header line.\n");
    if (table->fit.known) buf_put_format(out, "Format: %s\n", table->fit.source);
    if (table->layout) {
        log_escape(name, sizeof name, bytes_of_text(table->layout->name));
        buf_put_format(out, "Layout: %s\n", name);
    }
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        log_escape(name, sizeof name, column->name);
        buf_put_format(out, "  %zu %s%s%s: %s", i + 1, name[0] ? "\"" : "", name, name[0] ? "\"" : "", column_text(column->column));
        if (column->column.use != COLUMN_LEFT_OUT) buf_put_format(out, ", by its %s", by_text(table, column));
        if (column->column.use == COLUMN_VALUE)
            buf_put_format(out, "; %u of the first %u cells fit", column->fitting, column->filled);
        if (column->filled == 0) buf_put_text(out, column->holder ? "; its members follow" : "; empty in the first rows");
        if (column->labelled) buf_put_text(out, "; its markings cover their rows");
        if (column->seen) buf_put_text(out, "; it dates its rows");
        if (column->doubt) buf_put_format(out, ": %s", column->doubt);
        buf_put_text(out, "\n");
    }
}

void table_options_json(struct json_out *json, const struct table *table) {
    char word[COLUMN_WORD_BYTES];
    if (table->layout) json_out_keys(json, KEY("layout", table->layout->name));
    json_out_key(json, "columns");
    json_out_array(json);
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        json_out_map(json, KEY("column", i + 1), column->name.size > 0 ? KEY("name", column->name) : KEY_NIL("name"),
                     KEY("kind", column_word(word, column->column)), KEY("read_as", column_text(column->column)),
                     KEY("by", by_text(table, column)), KEY("cells", column->filled), KEY("fitting", column->fitting),
                     column->doubt ? KEY("doubt", column->doubt) : KEY_NIL("doubt"));
    }
    json_out_array_end(json);
}
