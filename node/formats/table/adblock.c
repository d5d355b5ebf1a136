#include "node/formats/table/adblock.h"

#include "node/base/texts.h"

#include <ctype.h>

#define SAMPLE_LINES 200

static struct bytes behind(struct bytes text, size_t size) { return bytes_of(text.data + size, text.size - size); }

static bool any_of(struct bytes text, const char *marks) {
    while (*marks && !(text.size > 0 && memchr(text.data, *marks, text.size))) marks++;
    return *marks != 0;
}

/* "a.example,~b.example##.banner": names, and then what changes their pages. */
static bool cosmetic(struct bytes line) {
    static const char *const marks[] = {"##", "#@#", "#?#", "#$#", "#%#", "#@?#", "#@$#", "#$?#", "#@%#", "$$", "$@$"};
    size_t at = 0;
    if (!any_of(line, "#$")) return false;
    while (at < line.size && (isalnum(line.data[at]) || line.data[at] >= 0x80 || any_of(bytes_of(line.data + at, 1), ".,-_~*")))
        at++;
    for (size_t i = 0; any_of(bytes_of(line.data, at), ".") && i < countof(marks); i++)
        if (bytes_begins(behind(line, at), marks[i])) return true;
    return false;
}

static bool option_among(struct bytes option, const char *const *words) {
    while (*words && !bytes_equal_text(option, *words)) words++;
    return *words != NULL;
}

/* Any option that is not known here may narrow a rule, or turn it into something else. */
static enum adblock_said options_read(struct bytes options, bool exception) {
    static const char *const wholes[] = {"all", "document", "doc", NULL};
    static const char *const neutrals[] = {"important", "third-party", "3p", "~first-party", "~1p", "match-case", "network", NULL};
    static const char *const types[] = {"script",         "image",     "stylesheet", "css",  "subdocument", "frame",
                                        "xmlhttprequest", "xhr",       "media",      "font", "object",      "ping",
                                        "other",          "websocket", "popup",      NULL};
    bool whole = false, typed = false, cancels = exception;
    for (size_t at = 0, size; at < options.size; at += size + 1) {
        const uint8_t *comma = memchr(options.data + at, ',', options.size - at);
        size = comma ? (size_t)(comma - options.data) - at : options.size - at;
        const struct bytes option = bytes_of(options.data + at, size);
        if (option_among(option, wholes))
            whole = true;
        else if (option_among(option, types))
            typed = true;
        else if (!exception && bytes_equal_text(option, "badfilter"))
            cancels = true;
        else if (!option_among(option, neutrals) && !bytes_begins(option, "reason="))
            return ADBLOCK_OTHER;
    }
    return typed && !whole ? ADBLOCK_OTHER : cancels ? ADBLOCK_CANCELS : ADBLOCK_BLOCKS;
}

enum adblock_said adblock_rule(struct bytes line, bool listed, struct bytes *target) {
    const bool exception = bytes_begins(line, "@@");
    if (exception) line = behind(line, 2);
    if (!bytes_begins(line, "||") || line.size < 3 || line.data[2] == ' ') {
        const bool pattern = listed && !bytes_begins(line, "*.") && any_of(line, "$^*|");
        return exception || pattern || cosmetic(line) ? ADBLOCK_OTHER : ADBLOCK_NO_RULE;
    }
    const uint8_t *dollar = memchr(line.data, '$', line.size);
    const size_t end = dollar ? (size_t)(dollar - line.data) : line.size;
    *target = bytes_of(line.data + 2, end - 2);
    while (target->size > 0 && any_of(behind(*target, target->size - 1), "^|")) target->size--;
    if (bytes_begins(*target, "*.")) *target = behind(*target, 2);
    /* "||ads." and "||ad*.example" are patterns that many values fit. */
    if (target->size == 0 || any_of(*target, "*^|") || target->data[target->size - 1] == '.') return ADBLOCK_OTHER;
    return options_read(behind(line, dollar ? end + 1 : end), exception);
}

bool adblock_likely(struct bytes head) {
    size_t rules = 0, others = 0;
    struct bytes target;
    for (size_t at = 0, size; at < head.size && rules + others < SAMPLE_LINES; at += size + 1) {
        const uint8_t *newline = memchr(head.data + at, '\n', head.size - at);
        size = newline ? (size_t)(newline - head.data) - at : head.size - at;
        const struct bytes line = bytes_of(head.data + at, size);
        if (bytes_begins(line, "[Adblock") || bytes_begins(line, "[uBlock") || bytes_begins(line, "! Title:")) return true;
        if (size < 2 || line.data[0] == '!' || line.data[0] == '#') continue;
        *(adblock_rule(line, false, &target) == ADBLOCK_NO_RULE ? &others : &rules) += 1;
    }
    return rules > others;
}
