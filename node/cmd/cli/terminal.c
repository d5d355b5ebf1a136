#include "node/cmd/cli/terminal.h"

#include "node/base/fields.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/hint.h"
#include "node/formats/json/document_look.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

/* The terminal's codes for bold text and colours: parameters of the escape sequence SGR (ECMA-48). */
#define BOLD   "1"
#define RED    "31"
#define GREEN  "32"
#define YELLOW "33"

static struct {
    bool present, colour, json;
    bool listing;                    /* the verb is `list` */
    bool piped;                      /* a piped list has begun */
    bool page, data;                 /* as terminal_page and terminal_data say */
    size_t width;                    /* of standard output */
    struct terminal_columns columns; /* of the table being printed; none: there is no table */
    bool headed;                     /* its headings have been printed */
} terminal;

void terminal_begin(bool json) {
    const char *kind = getenv("TERM"), *plain = getenv("NO_COLOR");
    terminal.present = !json && isatty(STDOUT_FILENO);
    terminal.colour = terminal.present && kind && *kind && strcmp(kind, "dumb") != 0 && !(plain && *plain);
    terminal.width = terminal.present ? terminal_width(stdout) : 0;
    terminal.json = json;
    terminal.columns.count = 0;
    terminal.piped = terminal.page = terminal.data = false;
}

bool terminal_present(void) { return terminal.present; }

size_t terminal_width(FILE *stream) {
    struct winsize size;
    return isatty(fileno(stream)) && ioctl(fileno(stream), TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void terminal_verb(const char *verb) {
    terminal.listing = verb && strcmp(verb, "list") == 0;
    terminal.data = verb && strcmp(verb, "export") == 0;
}

void terminal_page(void) { terminal.page = !terminal.json; }
void terminal_data(void) { terminal.data = true; }

static bool for_people(void) { return (terminal.present || terminal.page) && !terminal.data; }

void terminal_foreign(struct buf *text, size_t start) {
    if (for_people()) hints_shield(text, start);
}

bool terminal_piped_list(void) {
    terminal.piped = terminal.listing && !terminal.present && !terminal.json;
    return terminal.piped;
}

/* --- colour --- */

static const struct {
    const char *style, *words;
} styles[] = {
    {RED, "TLP:RED|URGENT|failed|not linked|OVERDUE|refused|revoked|suspended|BLOCK"},
    {YELLOW, "TLP:AMBER|TLP:AMBER+STRICT|expired|proposed|waiting"},
    {GREEN, "TLP:GREEN|answered|granted|in force|linked|erased"},
};

static void styled_put(struct buf *out, const char *style, struct bytes text) {
    const bool styled = terminal.colour && style && text.size > 0;
    if (styled) buf_put_format(out, "\033[%sm", style);
    buf_put(out, text);
    if (styled) buf_put_text(out, "\033[0m");
}

static const char *style_of(struct bytes cell) {
    for (size_t i = 0; terminal.colour && i < countof(styles); i++)
        for (struct bytes words = bytes_of_text(styles[i].words), word; grammar_word(&word, &words, "|");)
            if (bytes_equal(word, cell)) return styles[i].style;
    return NULL;
}

void terminal_heading(struct buf *out, const char *text) { styled_put(out, BOLD, bytes_of_text(text)); }

void terminal_cell(struct buf *out, const char *text) { styled_put(out, style_of(bytes_of_text(text)), bytes_of_text(text)); }

/* --- documents --- */

/* Display names for JSON keys that would be unclear if only their underscores were replaced by spaces. */
static const char *const names[][2] = {
    {"tlp", "label"},    {"tlp_max", "labels up to"},       {"label_max", "labels up to"}, {"max_label", "labels up to"},
    {"made", "created"}, {"link_ends", "link valid until"},
};

static void key_name(struct buf *out, struct bytes key) {
    for (size_t i = 0; i < countof(names); i++)
        if (bytes_equal_text(key, names[i][0])) key = bytes_of_text(names[i][1]);
    for (size_t i = 0; i < key.size; i++) buf_put_u8(out, key.data[i] == '_' ? ' ' : key.data[i]);
}

enum err terminal_document(struct buf *out, struct bytes document) {
    static const struct document_look look = {key_name, terminal_heading, terminal_cell};
    return document_text_as(out, document, terminal.present ? &look : NULL);
}

/* --- tables --- */

void terminal_row(struct buf *out, const struct terminal_columns *columns, const struct bytes *cells) {
    const unsigned below = screen_overflow(columns->widths, columns->count, terminal.width);
    size_t gap = 0;
    for (size_t i = 0; i < columns->count; i++) {
        if (columns->widths[i] == 0 || below >> i & 1) continue;
        const struct bytes cell = !cells ? columns->headings[i] : cells[i].size > 0 ? cells[i] : bytes_of_text("-");
        const size_t used = screen_width_of(cell);
        buf_put_format(out, "%*s", (int)gap, "");
        styled_put(out, cells ? style_of(cell) : BOLD, cell);
        gap = (used < columns->widths[i] ? columns->widths[i] - used : 0) + 2;
    }
    buf_put_u8(out, '\n');
    for (size_t i = 0; cells && i < columns->count; i++) {
        if (!(below >> i & 1) || cells[i].size == 0 || bytes_equal_text(cells[i], "-")) continue;
        buf_put_format(out, "  %.*s:  ", (int)columns->headings[i].size, (const char *)columns->headings[i].data);
        styled_put(out, style_of(cells[i]), cells[i]);
        buf_put_u8(out, '\n');
    }
}

void terminal_table(const char *list) {
    struct terminal_columns *columns = &terminal.columns;
    columns->count = 0;
    terminal.headed = false;
    if (terminal_piped_list() || !terminal.present) return;
    for (char *end; *list && columns->count < SCREEN_COLUMNS_MAX; list = end + strspn(end, ", ")) {
        const size_t size = strcspn(list, ",0123456789"), width = strtoul(list + size, &end, 10);
        columns->headings[columns->count] = bytes_of(list, width > 0 ? size - 1 : size);
        columns->widths[columns->count++] = width > 0 ? width : size;
    }
}

/* The last column takes all further cells. */
static void tabs_put(struct buf *out, struct bytes line) {
    struct bytes cells[SCREEN_COLUMNS_MAX] = {};
    SCOPED struct buf last = {};
    size_t count = 0;
    while (count + 1 < terminal.columns.count) cells[count++] = fields_split(&line, '\t');
    while (line.size > 0) {
        if (last.size > 0) buf_put_text(&last, "  ");
        buf_put(&last, fields_split(&line, '\t'));
    }
    cells[count] = bytes_of_buf(&last);
    if (!terminal.headed) terminal_row(out, &terminal.columns, nullptr);
    terminal.headed = true;
    terminal_row(out, &terminal.columns, cells);
    out->failed |= last.failed;
}

/* --- lines --- */

/* Takes the first line off, with its end if it has one. */
static struct bytes line_next(struct bytes *lines) {
    const uint8_t *end = memchr(lines->data, '\n', lines->size);
    const struct bytes line = bytes_of(lines->data, end ? (size_t)(end - lines->data) + 1 : lines->size);
    *lines = bytes_of(lines->data + line.size, lines->size - line.size);
    return line;
}

static struct bytes without_end(struct bytes line) { return bytes_of(line.data, line.size - (line.data[line.size - 1] == '\n')); }

static bool has_tab(struct bytes line) { return memchr(line.data, '\t', line.size) != nullptr; }

/* Fields between tabs are for programs, and are not broken. */
static void prose_put(struct buf *out, struct bytes lines, size_t width) {
    SCOPED struct buf hinted = {};
    while (lines.size > 0) {
        const struct bytes line = line_next(&lines), text = without_end(line);
        buf_clear(&hinted);
        if (has_tab(line))
            buf_put(&hinted, text);
        else
            hints_put(&hinted, text);
        screen_wrap(out, bytes_of_buf(&hinted), has_tab(line) ? 0 : width);
        if (text.size < line.size) buf_put_u8(out, '\n');
        out->failed |= hinted.failed;
    }
}

bool terminal_render(struct buf *out, struct buf *remarks, struct bytes lines) {
    SCOPED struct buf row = {};
    if (!for_people() && !terminal.piped && terminal.columns.count == 0) return false;
    while (lines.size > 0) {
        struct bytes line = line_next(&lines);
        if (terminal.piped && line.data[0] == '\n') continue;
        struct buf *to = terminal.piped && !has_tab(line) ? remarks : out;
        if (terminal.columns.count > 0 && has_tab(line)) {
            buf_clear(&row);
            tabs_put(&row, without_end(line));
            line = bytes_of_buf(&row);
            out->failed |= row.failed;
        }
        if (for_people() && to == out)
            prose_put(out, line, terminal.width);
        else
            buf_put(to, line);
    }
    return true;
}

void terminal_say(struct bytes lines) {
    SCOPED struct buf shown = {};
    prose_put(&shown, lines, terminal_width(stderr));
    if (!shown.failed) lines = bytes_of_buf(&shown);
    if (lines.size > 0) (void)fwrite(lines.data, 1, lines.size, stderr);
}
