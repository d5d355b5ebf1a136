#define _GNU_SOURCE /* memmem */
#include "node/cmd/cli/hint.h"

#include "node/base/dir.h"
#include "node/cmd/cli/grammar.h"
#include "node/cmd/cli/screen.h"
#include "node/cmd/cli/spellings.h"

#include <ctype.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define PROGRAM    "comity "
#define WORD_BYTES 64

static struct {
    const struct command *const *table;          /* null: hints stay as they are */
    char dir[COMMAND_DIR_MAX], user[WORD_BYTES]; /* "": a pasted command needs none */
} hints;

static struct bytes behind(struct bytes text, size_t count) { return bytes_of(text.data + count, text.size - count); }

static bool begins(struct bytes text, const char *start) {
    return text.size >= strlen(start) && memcmp(text.data, start, strlen(start)) == 0;
}

static bool ends(struct bytes text, const char *end) {
    return text.size >= strlen(end) && begins(behind(text, text.size - strlen(end)), end);
}

static bool is_among(uint8_t byte, const char *bytes) { return byte != 0 && strchr(bytes, byte); }

/* --- reading a command line --- */

/* Takes a shell's next word off `rest`. False at the end of the command, where a pipe or a redirection may follow. */
static bool word_next(struct bytes *out, struct bytes *rest) {
    size_t start = 0, end;
    while (start < rest->size && rest->data[start] == ' ') start++;
    if (start == rest->size || is_among(rest->data[start], "<>|;&")) return false;
    uint8_t quote = 0;
    for (end = start; end < rest->size && (quote || (rest->data[end] != ' ' && rest->data[end] != ';')); end++) {
        const uint8_t byte = rest->data[end];
        if (!quote && byte == '\\' && end + 1 < rest->size)
            end++;
        else if (quote ? byte == quote : byte == '\'' || byte == '"')
            quote = quote ? 0 : byte;
    }
    *out = bytes_of(rest->data + start, end - start);
    *rest = behind(*rest, end);
    return true;
}

struct reading {
    char first[WORD_BYTES]; /* argument */
    size_t arguments, options;
    bool valueless; /* the last option lacks its value */
};

/* False: the command has no such option. */
static bool option_read(struct reading *reading, const struct command *command, struct bytes name, struct bytes *rest) {
    bool valued = bytes_equal_text(name, "dir");
    bool known = valued || bytes_equal_text(name, "help") || (command->prints_json && bytes_equal_text(name, "json"));
    for (const struct command_option *option = nullptr; !known && (option = grammar_option_next(command, option));) {
        known = bytes_equal_text(name, option->name) || grammar_names(spelling_earlier(command, option), name);
        valued = option->argument;
    }
    reading->options++;
    reading->valueless = known && valued && !word_next(&name, rest);
    return known;
}

static enum hint_kind forms_judge(const struct command *command, const struct reading *reading) {
    const char *verb = reading->arguments > 0 ? grammar_verb(command, reading->first) : nullptr;
    const size_t count = reading->arguments - (verb != nullptr);
    if (reading->arguments == 0 && !grammar_form(command, nullptr)) verb = grammar_verb(command, "list");
    enum hint_kind kind = reading->arguments == 0 ? HINT_NAME : HINT_WRONG;
    for (const struct command_form *form = nullptr; (form = grammar_next(command, form));) {
        if (!grammar_form_is(form, verb) || count > grammar_most(form)) continue;
        const bool bare = count + reading->options == 0 && form->options[0] == '-';
        if (grammar_fits(form, count) && !bare && !reading->valueless) return HINT_COMMAND;
        kind = HINT_NAME;
    }
    return kind;
}

enum hint_kind hint_judge(const struct command *const *table, struct bytes line) {
    struct reading reading = {};
    struct bytes word;
    (void)word_next(&word, &line); /* the program */
    if (!word_next(&word, &line)) return HINT_WRONG;
    if (grammar_names("help version --help --version", word)) return HINT_NAME;
    while (*table && !bytes_equal_text(word, (*table)->name)) table++;
    if (!*table) return HINT_WRONG;
    while (word_next(&word, &line)) {
        if (bytes_equal_text(word, "--help")) return HINT_NAME;
        if (begins(word, "--") && !option_read(&reading, *table, behind(word, 2), &line)) return HINT_WRONG;
        if (!begins(word, "--") && reading.arguments++ == 0)
            snprintf(reading.first, sizeof reading.first, "%.*s", (int)word.size, (const char *)word.data);
    }
    return forms_judge(*table, &reading);
}

/* --- writing one --- */

void hint_word(struct buf *out, struct bytes text) {
    bool plain = text.size > 0;
    for (size_t i = 0; i < text.size; i++) plain &= isalnum(text.data[i]) || is_among(text.data[i], "%+,-./:@_");
    if (!plain) buf_put_u8(out, '\'');
    for (size_t i = 0; i < text.size; i++) buf_put(out, text.data[i] == '\'' ? bytes_of_text("'\\''") : bytes_of(text.data + i, 1));
    if (!plain) buf_put_u8(out, '\'');
}

void hint_put(struct buf *out, struct bytes line, const char *dir, const char *user) {
    struct bytes rest = line;
    for (struct bytes word; word_next(&word, &rest);)
        if (bytes_equal_text(word, "--dir")) dir = nullptr;
    if (user) buf_put_text(out, "sudo ");
    if (user && strcmp(user, "root") != 0) {
        buf_put_text(out, "-u ");
        hint_word(out, bytes_of_text(user));
        buf_put_u8(out, ' ');
    }
    buf_put(out, bytes_of(line.data, line.size - rest.size));
    if (dir) buf_put_text(out, " --dir ");
    if (dir) hint_word(out, bytes_of_text(dir));
    buf_put(out, rest);
}

/* --- the hints of a text --- */

static bool is_default(const char *dir) {
    char usual[COMMAND_DIR_MAX];
    struct stat one, other;
    if (!dir_default(usual, sizeof usual)) return false;
    return strcmp(dir, usual) == 0 ||
           (stat(dir, &one) == 0 && stat(usual, &other) == 0 && one.st_dev == other.st_dev && one.st_ino == other.st_ino);
}

/* Did sudo start this program itself, and not a shell in which the hint would be pasted? */
static bool by_sudo(void) {
    const char *line = getenv("SUDO_COMMAND");
    return line && ends(bytes_of(line, strcspn(line, " ")), "/comity");
}

void hints_begin(const struct command *const *table, const char *dir) {
    const struct passwd *user = dir && by_sudo() ? getpwuid(geteuid()) : nullptr;
    hints.table = dir ? table : nullptr;
    snprintf(hints.dir, sizeof hints.dir, "%s", dir && !is_default(dir) ? dir : "");
    snprintf(hints.user, sizeof hints.user, "%s", user ? user->pw_name : "");
}

/* The hint that begins `rest`, if `before` lets one begin there; otherwise empty. */
static struct bytes hint_at(struct bytes before, struct bytes rest) {
    size_t blanks = 0;
    while (blanks < before.size && before.data[blanks] == ' ') blanks++;
    if (!ends(before, "`")) return ends(before, ": ") || (blanks > 0 && blanks == before.size) ? rest : bytes_of(nullptr, 0);
    const uint8_t *end = memchr(rest.data, '`', rest.size);
    return bytes_of(rest.data, end ? (size_t)(end - rest.data) : 0);
}

static bool elsewhere(struct bytes before, struct bytes after) {
    return ends(before, "There: `") || ends(before, "there with `") || begins(after, "` there") || begins(after, "` at ");
}

void hints_put(struct buf *out, struct bytes line) {
    size_t done = 0;
    for (size_t at = 0; hints.table && at < line.size; at++) {
        const struct bytes before = bytes_of(line.data, at), rest = behind(line, at);
        const struct bytes hint = begins(rest, PROGRAM) ? hint_at(before, rest) : bytes_of(nullptr, 0);
        const enum hint_kind kind = hint.size > 0 ? hint_judge(hints.table, hint) : HINT_WRONG;
        if (kind == HINT_WRONG) continue;
        const bool ours = kind == HINT_COMMAND && !elsewhere(before, behind(rest, hint.size));
        buf_put(out, behind(before, done));
        const size_t start = out->size;
        hint_put(out, hint, ours && hints.dir[0] ? hints.dir : nullptr, ours && hints.user[0] ? hints.user : nullptr);
        for (size_t i = start; i < out->size; i++)
            if (out->data[i] == ' ') out->data[i] = SCREEN_GLUE;
        done = at + hint.size;
        at = done - 1;
    }
    buf_put(out, behind(line, done));
}

void hints_shield(struct buf *text, size_t start) {
    for (uint8_t *found;
         start < text->size && (found = memmem(text->data + start, text->size - start, PROGRAM, strlen(PROGRAM)));) {
        start = (size_t)(found - text->data) + strlen(PROGRAM);
        text->data[start - 1] = SCREEN_GLUE;
    }
}
