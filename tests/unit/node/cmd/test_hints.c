/* hint, screen: a suggested command is for the node that was asked, the program takes every one of them, and lines fit. */
#define _GNU_SOURCE /* nftw */
#include "node/cmd/cli/hint.h"

#include "node/cmd/cli/human.h"
#include "node/cmd/cli/screen.h"
#include "node/commands.h"

#include <ctype.h>
#include <ftw.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

static void shown_as(const char *line, size_t width, bool foreign, const char *wanted) {
    SCOPED struct buf text = {}, hinted = {}, out = {};
    buf_put_text(&text, line);
    if (foreign) hints_shield(&text, 0);
    hints_put(&hinted, bytes_of_buf(&text));
    screen_wrap(&out, bytes_of_buf(&hinted), width);
    buf_put_u8(&out, 0);
    assert_string_equal((const char *)out.data, wanted ? wanted : line);
}

static void hints_name_the_node(void **) {
    static const char *const rows[][2] = {
        {"`comity stop` stops it", "`comity stop --dir 'Ann'\\''s node'` stops it"},
        {"    comity card > new.card", "    comity card --dir 'Ann'\\''s node' > new.card"},
        {"Undo: comity recall a.example --reason 'a > b'", "Undo: comity recall a.example --reason 'a > b' --dir 'Ann'\\''s node'"},
        {"`comity card --dir other`"},
        {"`comity publish` takes it, and `comity help search` says more"},
        {"see `comity node list` at another node"},
        {"made by: comity 0.7.0"},
    };
    setenv("COMITY_DIR", "/srv/usual", 1);
    unsetenv("SUDO_COMMAND");
    hints_begin(commands_all(), "Ann's node");
    for (size_t i = 0; i < countof(rows); i++) shown_as(rows[i][0], 0, false, rows[i][1]);
    shown_as("a partner writes `comity stop`", 0, true, nullptr);
    hints_begin(commands_all(), "/srv/usual");
    shown_as("`comity stop` stops it", 0, false, nullptr);
    SCOPED struct buf out = {};
    hint_put(&out, bytes_of_text("comity stop"), nullptr, "comity");
    assert_true(bytes_equal_text(bytes_of_buf(&out), "sudo -u comity comity stop"));
}

static void lines_fit(void **) {
    hints_begin(commands_all(), "/srv/usual");
    shown_as("  * one two three four five six seven eight", 30, false, "  * one two three four five\n    six seven eight");
    shown_as("head  one two three four five six seven", 30, false, "head  one two three four five\n      six seven");
    shown_as("To end it now: comity recall a.example --reason TEXT", 30, false,
             "To end it now:\ncomity recall a.example --reason TEXT");
    shown_as("head  1234567890123456789012345678", 30, false, "head\n  1234567890123456789012345678");
    assert_int_equal(screen_width_of(bytes_of_text("\033[1mk\u00f6ln\033[0m\u6771\u4eac")), 8);
    assert_int_equal(screen_overflow((size_t[]){10, 60, 0, 10}, 4, 84), 0);
    assert_int_equal(screen_overflow((size_t[]){10, 60, 0, 10}, 4, 83), 1 << 1);
    assert_int_equal(screen_overflow((size_t[]){10, 10, 200}, 3, 80), 0); /* the last cell goes on below itself */
    assert_int_equal(screen_overflow((size_t[]){90, 10}, 2, 80), 1 << 1);
}

static void times_as_people_say_them(void **) {
    static const struct {
        int64_t seconds;
        const char *text;
    } rows[] = {{-59, "just now"},       {-240, "4 min ago"},         {-47 * 3600, "47 h ago"},
                {-3 * 86400, "3 d ago"}, {-31 * 86400, "2025-12-01"}, {90, "2026-01-01 00:01 UTC"}};
    const int64_t now_ms = 1767225600000;
    char text[HUMAN_BYTES];
    for (size_t i = 0; i < countof(rows); i++) {
        human_when(text, (uint64_t)(now_ms + 1000 * rows[i].seconds), (uint64_t)now_ms);
        assert_string_equal(text, rows[i].text);
    }
}

/* --- all hints of the source --- */

static struct {
    const char *path;
    size_t judged, wrong;
} scan;

/* What a format or a macro fills in is one word here. A hint whose command or verb is filled in cannot be judged. */
static void line_judge(const char *hint, size_t size) {
    SCOPED struct buf line = {};
    for (size_t i = 0; i < size; i++) {
        buf_put_u8(&line, hint[i] == '%' ? 'X' : (uint8_t)hint[i]);
        if (hint[i] == '%') i += 1 + strspn(hint + i + 1, ".*0123456789lz");
    }
    const enum hint_kind kind = hint_judge(commands_all(), bytes_of_buf(&line));
    buf_put_u8(&line, 0);
    const char *text = (const char *)line.data, *second = text + strlen("comity "), *third = second + strcspn(second, " ");
    if (kind == HINT_WRONG && (*second == 'X' || strncmp(third, " X", 2) == 0)) return;
    scan.judged++;
    if (kind != HINT_WRONG) return;
    scan.wrong++;
    print_error("%s: %s\n", scan.path, text);
}

/* `whole`: the text may be one command, as that of a matter is. */
static void text_judge(const char *text, bool whole) {
    for (const char *at = text; (at = strstr(at, "comity ")); at++) {
        const bool quoted = at > text && at[-1] == '`';
        const bool follows = at > text + 1 && at[-1] == ' ' && (at[-2] == ':' || at[-2] == ' ') && !strstr(text, "usage:");
        if (quoted || follows || (whole && at == text)) line_judge(at, strcspn(at, quoted ? "`" : "\n"));
    }
}

/* Joins the literals that follow each other, and returns the position behind them. */
static const char *literals_take(struct buf *text, const char *at) {
    while (*at == '"') {
        for (at++; *at != '"'; at++) {
            const bool escaped = *at == '\\';
            at += escaped;
            buf_put_u8(text, escaped && *at == 'n' ? '\n' : (uint8_t)*at);
        }
        at += 1 + strspn(at + 1, " \n\\");
        const size_t macro = strspn(at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_u0123456789");
        if (macro > 0 && strncmp(at, "PRI", 3) == 0) buf_put_u8(text, 'u');
        if (macro > 0 && strncmp(at, "PRI", 3) != 0) buf_put_u8(text, 'X');
        at += macro + strspn(at + macro, " \n\\");
    }
    buf_put_u8(text, 0);
    return at;
}

static int file_scan(const char *path, const struct stat *, int, struct FTW *) {
    const char *dot = strrchr(path, '.');
    char *source = nullptr;
    size_t room = 0;
    if (!dot || (strcmp(dot, ".c") != 0 && strcmp(dot, ".h") != 0) || strstr(path, "node_modules") || strstr(path, "/overview.c"))
        return 0;
    FILE *file = fopen(path, "r");
    assert_true(file && getdelim(&source, &room, 0, file) > 0);
    fclose(file);
    scan.path = path;
    const char *statement = source;
    for (const char *at = source; *at;) {
        SCOPED struct buf text = {};
        if (*at == ';') statement = at;
        if (strncmp(at, "/*", 2) == 0) {
            at = strstr(at, "*/") + 2;
        } else if (*at == '\'' && (!isxdigit((unsigned char)at[-1]) || !isxdigit((unsigned char)at[1]) || at[2] == '\'')) {
            at = strchr(at + 2 + (at[1] == '\\'), '\'') + 1;
        } else if (*at == '"') {
            const size_t size = (size_t)(at - statement);
            const bool whole = memmem(statement, size, "matter_command(", 15) || memmem(statement, size, "remedy", 6) ||
                               strstr(path, "/guide.c") || strstr(path, "/theft_rules.c");
            at = literals_take(&text, at);
            text_judge((const char *)text.data, whole);
        } else {
            at++;
        }
    }
    free(source);
    return 0;
}

static void every_hint_parses(void **) {
    static const char *const wrong[] = {"comity stopp", "comity trust forget a", "comity stop --now", "comity peers a b"};
    for (size_t i = 0; i < countof(wrong); i++) assert_int_equal(hint_judge(commands_all(), bytes_of_text(wrong[i])), HINT_WRONG);
    assert_int_equal(nftw("node", file_scan, 16, FTW_PHYS), 0);
    print_message("%zu hints\n", scan.judged);
    assert_true(scan.judged > 900);
    assert_int_equal(scan.wrong, 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {cmocka_unit_test(hints_name_the_node), cmocka_unit_test(lines_fit),
                                       cmocka_unit_test(times_as_people_say_them), cmocka_unit_test(every_hint_parses)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
