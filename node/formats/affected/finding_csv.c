#include "node/formats/affected/finding_csv.h"

#include "node/base/moment.h"
#include "node/base/texts.h"
#include "node/formats/text/csvcell.h"
#include "node/formats/values/address.h"

static const char *const FIXED[] = {"seen", "ip", "port", "hostname", "account", "asn", "country", "taxonomy", "type"};
#define FIXED_COUNT countof(FIXED)

void finding_csv_free(struct finding_csv *table) {
    arena_free(&table->arena);
    *table = (struct finding_csv){0};
}

/* table->count if there is none. Rows mostly have their cells in one order, so the search begins at `from`. */
static size_t name_find(const struct finding_csv *table, struct bytes name, size_t from) {
    for (size_t tried = 0, at = from; tried < table->count; tried++, at++) {
        if (at >= table->count) at = 0;
        if (bytes_equal(table->names[at], name)) return at;
    }
    return table->count;
}

void finding_csv_learn(struct finding_csv *table, const struct finding *row) {
    for (size_t i = 0, at = 0; i < row->column_count; i++) {
        at = name_find(table, row->columns[i].name, at);
        if (at < table->count) continue;
        const struct bytes name = at < FINDING_CSV_NAMES_MAX ? arena_copy(&table->arena, row->columns[i].name) : bytes_of(NULL, 0);
        table->more |= name.size == 0;
        table->failed |= name.size == 0 && at < FINDING_CSV_NAMES_MAX;
        if (name.size > 0) table->names[table->count++] = name;
    }
}

void finding_csv_header(struct buf *out, const struct finding_csv *table) {
    for (size_t i = 0; i < FIXED_COUNT; i++) buf_put_format(out, "%s%s", i > 0 ? "," : "", FIXED[i]);
    for (size_t i = 0; i < table->count; i++) {
        buf_put_u8(out, ',');
        for (size_t at = 0; at < FIXED_COUNT; at++)
            if (bytes_same_any_case(table->names[i], FIXED[at])) buf_put_text(out, "extra.");
        csvcell_put(out, table->names[i]);
    }
    buf_put_text(out, table->more ? ",more\r\n" : "\r\n");
    out->failed |= table->failed;
}

static void fixed_put(struct buf *out, const struct finding *row) {
    char seen[MOMENT_TEXT_BYTES], address[ADDRESS_TEXT_BYTES] = "";
    moment_text(seen, row->seen_ms);
    if (row->seen_ms % 1000 == 0) memcpy(seen + strlen("2026-01-31T12:00:00"), "Z", 2);
    if (row->address.size > 0) address_text(address, row->address);
    buf_put_format(out, "%s,%s,", seen, address);
    if (row->port != 0) buf_put_decimal(out, row->port);
    buf_put_u8(out, ',');
    csvcell_put(out, row->name);
    buf_put_u8(out, ',');
    csvcell_put(out, row->account);
    buf_put_u8(out, ',');
    if (row->asn != 0) buf_put_decimal(out, row->asn);
    buf_put_u8(out, ',');
    csvcell_put(out, bytes_of_text(row->country));
    buf_put_format(out, ",%s,%s", row->type->class_name, row->type->name);
}

void finding_csv_row(struct buf *out, const struct finding_csv *table, const struct finding *row) {
    struct bytes cells[FINDING_CSV_NAMES_MAX];
    SCOPED struct buf more = {0};
    memset(cells, 0, table->count * sizeof *cells);
    for (size_t i = 0, at = 0; i < row->column_count; i++) {
        const struct finding_column *column = &row->columns[i];
        at = name_find(table, column->name, at);
        if (at < table->count) {
            cells[at] = column->value;
            continue;
        }
        buf_put_text(&more, more.size > 0 ? "; " : "");
        buf_put(&more, column->name);
        buf_put_u8(&more, '=');
        buf_put(&more, column->value);
    }
    fixed_put(out, row);
    for (size_t i = 0; i < table->count + table->more; i++) {
        buf_put_u8(out, ',');
        csvcell_put(out, i < table->count ? cells[i] : bytes_of_buf(&more));
    }
    buf_put_text(out, "\r\n");
    out->failed |= more.failed;
}
