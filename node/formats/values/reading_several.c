/* Finds the values of a cell or line that holds several; implements reading_several of reading.h. */
#define _GNU_SOURCE /* makes the C library declare memmem */
#include "node/formats/values/reading.h"
#include "node/formats/values/valuescan.h"

#include <ctype.h>

/* how many bytes from a separator on are searched for the "://" of the next URL; enough for "https://" with a quote */
#define SCHEME_BYTES_MAX 10

struct several {
    struct reading *out;
    size_t count, room;
    enum reading_purpose purpose;
    struct arena *arena;
    /* done: the text up to here was read, and has only values and separators; end: the end of the text */
    const uint8_t *done, *end;
    bool other; /* the text has something other than values and separators, so it is not a list of values */
};

static bool among(uint8_t byte, const char *marks) { return byte && strchr(marks, byte); }

/* Skips the separators between values: blanks, punctuation of lists (also ideographic and full-width commas), and the line break of
   a Markdown cell. */
static const uint8_t *separators_skip(const uint8_t *at, const uint8_t *end) {
    static const char *const longer[] = {"\u3001", "\uff0c", "\uff1b", "<br>", "<br/>", "<br />", "**", "mailto:"};
    while (at < end) {
        size_t size = *at <= ' ' || among(*at, ",;|\"'`<>[]");
        for (size_t i = 0; i < countof(longer); i++)
            if ((size_t)(end - at) >= strlen(longer[i]) && memcmp(at, longer[i], strlen(longer[i])) == 0) size = strlen(longer[i]);
        if (size == 0) break;
        at += size;
    }
    return at;
}

/* Is the text from `at` to the next separator a value? */
static bool value_follows(const struct several *several, const uint8_t *at, const uint8_t *end) {
    struct reading reading;
    const char *reason;
    size_t size = 0;
    while (at + size < end && !among(at[size], ",;|")) size++;
    return reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, bytes_of(at, size), several->arena, &reason) == OK;
}

/* A URL may hold separators in its path. There it ends only before the next URL or a blank. A search tries the whole text first, so
   there it also ends before any other value, unless that is in its query. */
static const uint8_t *url_end(const struct several *several, const struct valuescan_token *token) {
    const uint8_t *at = token->host.data + token->host.size, *end = token->text.data + token->text.size;
    const bool scheme = token->host.data != token->text.data;
    bool path = false, query = false;
    for (; at < end; at++) {
        const size_t left = (size_t)(end - at);
        if (among(*at, ",;|") &&
            (!path || !scheme || left == 1 || memmem(at, left < SCHEME_BYTES_MAX ? left : SCHEME_BYTES_MAX, "://", 3)))
            break;
        if (among(*at, ",;|") && several->purpose == READING_SEARCH && !query && value_follows(several, at + 1, end)) break;
        path = path || among(*at, "/?");
        query = query || *at == '?';
    }
    return at;
}

/* Returns the end of the value that this token begins, including a port or prefix length that follows it. */
static const uint8_t *value_end(const struct several *several, const struct valuescan_token *token) {
    const uint8_t *end = token->text.data + token->text.size, *limit = several->end;
    if (token->kind == VALUESCAN_URL) return url_end(several, token);
    if (token->kind == VALUESCAN_NAME && end < limit && *end == '.') end++;
    if (limit - end < 2 || !among(*end, ":/") || !isdigit(end[1])) return end;
    while (++end < limit && isdigit(*end)) continue;
    return end;
}

static void token_take(void *context, const struct valuescan_token *token) {
    struct several *several = context;
    const char *reason;
    if (several->other || token->unsure || token->kind == VALUESCAN_PATH || token->text.data < several->done) return;
    const uint8_t *start = separators_skip(several->done, token->text.data), *end = value_end(several, token);
    if (token->text.data > several->done && token->text.data[-1] == '[' && several->end - end > 2 && memcmp(end, "]:", 2) == 0) {
        start -= start == token->text.data;
        for (end += 2; end < several->end && isdigit(*end);) end++;
    }
    /* Parse the value that the scanner found, together with any prefix after the preceding separator, such as "sha256:" or "*.". If
       that does not parse, the whole text is not a list of values. */
    several->other = several->count == several->room || (several->count > 0 && start == several->done) ||
                     reading_value(&several->out[several->count++], OBSERVABLE_TEXT, several->purpose,
                                   bytes_of(start, (size_t)(end - start)), several->arena, &reason) != OK;
    several->done = end;
}

size_t reading_several(struct reading *out, size_t room, enum reading_purpose purpose, struct bytes text, struct arena *arena) {
    text = observable_refang(reading_plain(text, arena), arena);
    if (text.size == 0) return 0;
    struct several several = {out, 0, room, purpose, arena, text.data, text.data + text.size, false};
    valuescan_text(text, token_take, &several);
    return several.other || several.count < 2 || separators_skip(several.done, several.end) < several.end ? 0 : several.count;
}
