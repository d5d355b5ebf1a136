#include "node/cmd/cli/terminal.h"

#include "node/cmd/cli/grammar.h"
#include "node/formats/json/document_look.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The terminal's codes for bold text and colours: parameters of the escape sequence SGR (ECMA-48). */
#define BOLD   "1"
#define RED    "31"
#define GREEN  "32"
#define YELLOW "33"

static struct {
    bool present, colour, json;
    bool listing;        /* the verb is `list` */
    bool piped;          /* a piped list has begun */
    const char *columns; /* headings and widths of the columns of the table being printed; null: there is no table */
    bool headed;         /* the current table's headings have been printed already */
} terminal;

void terminal_begin(bool json) {
    const char *kind = getenv("TERM"), *plain = getenv("NO_COLOR");
    terminal.present = !json && isatty(STDOUT_FILENO);
    terminal.colour = terminal.present && kind && *kind && strcmp(kind, "dumb") != 0 && !(plain && *plain);
    terminal.json = json;
    terminal.columns = NULL;
    terminal.piped = false;
}

bool terminal_present(void) { return terminal.present; }

void terminal_verb(const char *verb) { terminal.listing = verb && strcmp(verb, "list") == 0; }

bool terminal_piped_list(void) {
    terminal.piped = terminal.listing && !terminal.present && !terminal.json;
    return terminal.piped;
}

/* --- colour --- */

static const struct {
    const char *style, *words;
} styles[] = {
    {RED, "TLP:RED|URGENT|PROBLEMS|failed|not linked|OVERDUE|refused|revoked|suspended"},
    {YELLOW, "TLP:AMBER|TLP:AMBER+STRICT|NEEDS ATTENTION|expired|proposed"},
    {GREEN, "TLP:GREEN|answered|granted|in force|linked"},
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

/* --- lines with tabs --- */

void terminal_table(const char *columns) {
    terminal.columns = !terminal_piped_list() && terminal.present ? columns : NULL;
    terminal.headed = false;
}

/* Takes the next column off a list such as "cursor 8, author 20, object", and returns its width. Returns 0 for the last column, and
   when none is left. */
static size_t column_next(struct bytes *heading, const char **columns) {
    const char *at = *columns + strspn(*columns, ", ");
    const size_t size = strcspn(at, ",0123456789");
    char *end;
    const size_t width = strtoul(at + size, &end, 10);
    *heading = bytes_of(at, width > 0 ? size - 1 : size);
    *columns = end;
    return width;
}

static void gap_put(struct buf *out, struct bytes cell, size_t width) {
    size_t used = 0;
    for (size_t i = 0; i < cell.size; i++) used += (cell.data[i] & 0xc0) != 0x80;
    buf_put_format(out, "%*s", (int)(used < width ? width - used : 0) + 2, "");
}

static void headings_put(struct buf *out) {
    struct bytes heading;
    for (const char *columns = terminal.columns; *columns;) {
        const size_t width = column_next(&heading, &columns);
        styled_put(out, BOLD, heading);
        if (*columns) gap_put(out, heading, width);
    }
    buf_put_u8(out, '\n');
    terminal.headed = true;
}

static void row_put(struct buf *out, struct bytes line) {
    struct bytes heading;
    const char *columns = terminal.columns;
    for (const uint8_t *tab; (tab = memchr(line.data, '\t', line.size)) != NULL;) {
        const struct bytes cell = bytes_of(line.data, (size_t)(tab - line.data));
        if (!terminal.headed) headings_put(out);
        styled_put(out, style_of(cell), cell);
        gap_put(out, cell, column_next(&heading, &columns));
        line = bytes_of(tab + 1, line.size - cell.size - 1);
    }
    buf_put(out, line);
}

bool terminal_rows(struct buf *out, struct buf *remarks, struct bytes lines) {
    if (!terminal.columns && !terminal.piped) return false;
    while (lines.size > 0) {
        const uint8_t *end = memchr(lines.data, '\n', lines.size);
        const size_t size = end ? (size_t)(end - lines.data) + 1 : lines.size;
        if (!terminal.piped)
            row_put(out, bytes_of(lines.data, size));
        else if (lines.data[0] != '\n')
            buf_put(memchr(lines.data, '\t', size) ? out : remarks, bytes_of(lines.data, size));
        lines = bytes_of(lines.data + size, lines.size - size);
    }
    return true;
}
