#include "node/cmd/cli/print.h"

#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/base/moment.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/human.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/cli/print_lines.h"

#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define CELL_BYTES_MAX 4096
#define HEADING_WIDTH  12
#define UTC            " (UTC)"
#define LOGIN          "login "

/* The keys of the node's own sentences, which may have hints. Any other value is somebody's text. */
#define SENTENCE_KEYS "cause command error remedy unreachable waits warning why"
/* Times that are evidence, or an appointment, keep their seconds. */
#define EXACT_KEYS "at_ms seen seen_ms"

void print_safe(struct buf *out, struct bytes text) {
    char safe[CELL_BYTES_MAX];
    const size_t start = out->size;
    buf_put_raw(out, safe, print_escape(safe, sizeof safe, text));
    terminal_foreign(out, start);
}

void print_when(struct buf *out, uint64_t ms) {
    char text[HUMAN_BYTES];
    human_when(text, ms, clock_wall_ms());
    buf_put_text(out, text);
}

void print_person(struct buf *out, struct bytes by) {
    const size_t size = strlen(LOGIN);
    uint64_t uid;
    const bool login = terminal_present() && by.size > size && memcmp(by.data, LOGIN, size) == 0 &&
                       fields_number(&uid, bytes_of(by.data + size, by.size - size), UINT32_MAX);
    const struct passwd *user = login ? getpwuid((uid_t)uid) : nullptr;
    buf_put(out, user ? bytes_of_text(user->pw_name) : by);
}

/* Does a terminal get the time under this heading in words? They name their zone themselves. */
static bool worded(const char *heading, const char *key) {
    const size_t size = strlen(key);
    const bool time = strstr(heading, UTC) || grammar_names("starts ends", bytes_of_text(key)) ||
                      (size > 3 && strcmp(key + size - 3, "_ms") == 0);
    return terminal_present() && time && !grammar_names(EXACT_KEYS, bytes_of_text(key));
}

static struct bytes heading_of(const char *heading, const char *key) {
    const char *zone = worded(heading, key) ? strstr(heading, UTC) : nullptr;
    return bytes_of(heading, zone ? (size_t)(zone - heading) : strlen(heading));
}

/* The time in `text`, if it is to be worded; otherwise 0. */
static uint64_t time_of(const struct buf *text, const char *heading, const char *key) {
    uint64_t ms;
    return worded(heading, key) && moment_parse(&ms, bytes_of_buf(text)) ? ms : 0;
}

/* Programs know these states by their words. A person knows the command `trust`. */
static const char *const states[][2] = {
    {"not pinned", "not trusted"},
    {"not pinned here", "not trusted here"},
    {"not pinned: may still have it", "not trusted: may still have it"},
    {"no longer pinned", "no longer trusted"},
    {"(no longer pinned)", "(no longer trusted)"},
};

static void value_read(struct buf *out, struct bytes document, const char *key) {
    if (strcmp(key, "by") == 0) print_person(out, document_string(document, key));
    for (size_t i = 0; terminal_present() && i < countof(states); i++)
        if (bytes_equal_text(document_string(document, key), states[i][0])) buf_put_text(out, states[i][1]);
    if (out->size == 0) document_cell(out, document, key);
}

static void shield(char *safe, const char *key) {
    if (!grammar_names(SENTENCE_KEYS, bytes_of_text(key)))
        terminal_foreign(&(struct buf){.data = (uint8_t *)safe, .size = strlen(safe)}, 0);
}

static void cut(char *text, size_t most) {
    for (size_t width = 0; *text; text++) {
        width += (*text & 0xc0) != 0x80;
        if (width > most) break;
    }
    *text = 0;
}

struct column {
    char heading[64], *key;
    unsigned most; /* the most characters shown in a cell; 0: no limit */
    print_cell *cell;
};

/* Parses the next column of a column list (print.h); false at the end. */
static bool column_next(struct column *out, const char **list) {
    const char *at = *list + strspn(*list, ", ");
    const size_t size = strcspn(at, ",");
    *list = at + size;
    *out = (struct column){0};
    snprintf(out->heading, sizeof out->heading, "%.*s", (int)size, at);
    char *last = strrchr(out->heading, ' '), *key;
    if (last && (out->most = (unsigned)strtoul(last + 1, NULL, 10)) > 0) *last = 0;
    if ((key = strstr(out->heading, ": ")) != NULL) *key = 0;
    out->key = key ? key + 2 : out->heading;
    return size > 0;
}

struct table {
    struct buf *out;
    struct bytes document;
    struct column columns[SCREEN_COLUMNS_MAX];
    struct terminal_columns shown;
    bool measured;
};

static void cell_read(char out[static CELL_BYTES_MAX], const struct table *table, const struct column *column, struct bytes row) {
    SCOPED struct buf text = {0};
    if (column->cell)
        column->cell(&text, row, table->document);
    else
        value_read(&text, row, column->key);
    const uint64_t ms = time_of(&text, column->heading, column->key);
    print_escape(out, CELL_BYTES_MAX, bytes_of_buf(&text));
    const size_t whole = strlen(out);
    if (column->most > 0) cut(out, column->most);
    if (terminal_present() && strcmp(column->key, "title") == 0 && strlen(out) < whole)
        memcpy(out + strlen(out), "...", sizeof "...");
    if (ms > 0) human_when(out, ms, clock_wall_ms());
    shield(out, column->key);
}

static void row_take(void *context, struct bytes row) {
    struct table *table = context;
    char texts[SCREEN_COLUMNS_MAX][CELL_BYTES_MAX];
    struct bytes cells[SCREEN_COLUMNS_MAX];
    for (size_t i = 0; i < table->shown.count; i++) {
        cell_read(texts[i], table, &table->columns[i], row);
        cells[i] = bytes_of_text(texts[i]);
        if (!table->measured) table->shown.widths[i] = MAX(table->shown.widths[i], screen_width_of(cells[i]));
    }
    if (table->measured) terminal_row(table->out, &table->shown, cells);
}

static void piped_row(void *context, struct bytes row) {
    const struct table *table = context;
    char text[CELL_BYTES_MAX];
    for (size_t i = 0; i < table->shown.count; i++) {
        cell_read(text, table, &table->columns[i], row);
        buf_put_format(table->out, "%s%c", *text ? text : "-", i + 1 < table->shown.count ? '\t' : '\n');
    }
}

size_t print_table(struct buf *out, struct bytes document, const char *array, const char *columns, const struct print_own *own) {
    struct table table = {.out = out, .document = document};
    struct column *column = table.columns;
    for (; table.shown.count < SCREEN_COLUMNS_MAX && column_next(column, &columns); table.shown.count++, column++)
        for (const struct print_own *made = own; made && made->heading; made++)
            if (strcmp(made->heading, column->heading) == 0) column->cell = made->cell;
    if (terminal_piped_list()) return document_each(document, array, piped_row, &table);
    size_t rows = document_each(document, array, row_take, &table);
    table.measured = true;
    for (size_t i = 0; i < table.shown.count; i++) {
        table.shown.headings[i] = heading_of(table.columns[i].heading, table.columns[i].key);
        if (table.shown.widths[i] > 0) table.shown.widths[i] = MAX(table.shown.widths[i], table.shown.headings[i].size);
    }
    if (rows > 0) terminal_row(out, &table.shown, nullptr);
    if (rows > 0) document_each(document, array, row_take, &table);
    return rows;
}

static void fact_put(struct buf *out, const char *heading, struct bytes text, const char *key) {
    char safe[CELL_BYTES_MAX];
    const size_t size = strlen(heading), least = terminal_present() ? 2 : 1, width = HEADING_WIDTH - 1 + least;
    print_escape(safe, sizeof safe, text);
    if (!*safe) return;
    shield(safe, key);
    terminal_heading(out, heading);
    buf_put_format(out, "%*s", (int)(size + least < width ? width - size : least), "");
    terminal_cell(out, safe);
    buf_put_u8(out, '\n');
}

void print_text(struct buf *out, const char *heading, struct bytes text) { fact_put(out, heading, text, "text"); }

void print_sentence(struct buf *out, const char *heading, struct bytes text) { fact_put(out, heading, text, "cause"); }

void print_fact(struct buf *out, const char *heading, struct bytes document, const char *key) {
    SCOPED struct buf text = {0};
    char moment[HUMAN_BYTES], named[64];
    value_read(&text, document, key);
    const uint64_t ms = time_of(&text, heading, key);
    if (ms > 0) human_moment(moment, ms);
    snprintf(named, sizeof named, "%.*s", (int)heading_of(heading, key).size, heading);
    fact_put(out, ms > 0 ? named : heading, ms > 0 ? bytes_of_text(moment) : bytes_of_buf(&text), key);
}

void print_facts(struct buf *out, struct bytes document, const char *facts) {
    struct column fact;
    while (column_next(&fact, &facts)) print_fact(out, fact.heading, document, fact.key);
}

static void item_put(void *context, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    char safe[CELL_BYTES_MAX];
    log_escape(safe, sizeof safe, pack_read_str(&reader));
    buf_put_format(context, "  * %s\n", safe);
}

void print_items(struct buf *out, struct bytes document, const char *array) { document_each(document, array, item_put, out); }

enum err print_list(struct buf *out, struct bytes document, const char *array, const char *columns, const struct print_own *own,
                    const char *none) {
    if (print_table(out, document, array, columns, own) == 0) buf_put_text(out, none);
    return buf_result(out);
}
