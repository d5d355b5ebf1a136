#define _GNU_SOURCE /* memmem */
#include "node/formats/values/extract.h"

#include "node/formats/values/reading.h"
#include "node/formats/values/valueset.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define WORD_BYTES_MAX ITEM_VALUE_BYTES_MAX

static bool is_blank(uint8_t byte) { return byte <= ' '; }

/* --- sentences --- */

/* Does a sentence end in front of `at`? At a mark with a blank behind it, and at an empty line or a list's next point. */
static bool ends_before(struct bytes text, size_t at) {
    if (at == 0 || at >= text.size) return true;
    if (text.data[at - 1] != '\n')
        return at > 1 && is_blank(text.data[at]) && strchr(".!?", text.data[at - 1]) && text.data[at - 1] != 0;
    while (at < text.size && (text.data[at] == ' ' || text.data[at] == '\t')) at++;
    return at == text.size || strchr("\n\r*-", text.data[at]) || text.data[at] >= 0x80; /* also what a bullet is made of */
}

static struct bytes sentence_of(struct bytes text, size_t start, size_t end, uint8_t out[static EXTRACT_SENTENCE_BYTES]) {
    size_t first = start, last = end, size = 0;
    while (start - first < EXTRACT_SENTENCE_BYTES / 2 && !ends_before(text, first)) first--;
    while (last - first < EXTRACT_SENTENCE_BYTES && !ends_before(text, last)) last++;
    if (last > text.size) last = text.size;
    for (size_t i = first; i < last && size < EXTRACT_SENTENCE_BYTES; i++) {
        bool blank = is_blank(text.data[i]);
        if (!blank)
            out[size++] = text.data[i];
        else if (size > 0 && out[size - 1] != ' ')
            out[size++] = ' ';
    }
    while (size > 0 && out[size - 1] == ' ') size--;
    size_t begun = 0; /* a list's mark goes, and a letter that was cut, at both ends */
    while (begun < size && strchr("-* ", out[begun])) begun++;
    while (begun < size && (out[begun] & 0xc0) == 0x80) begun++;
    size_t whole = size;
    while (whole > begun && (out[whole - 1] & 0xc0) == 0x80) whole--;
    if (whole > begun && out[whole - 1] >= 0xc0) {
        size_t needs = out[whole - 1] >= 0xf0 ? 4 : out[whole - 1] >= 0xe0 ? 3 : 2;
        if (size - (whole - 1) < needs) size = whole - 1;
    }
    return bytes_of(out + begun, size - begun);
}

/* --- words --- */

/* Quotation marks, dashes and bullets of a typesetter: U+2000 to U+207F. */
static size_t mark_at_start(struct bytes word) {
    if (word.size >= 3 && word.data[0] == 0xe2 && (word.data[1] == 0x80 || word.data[1] == 0x81)) return 3;
    return word.size > 0 && strchr("(<{\"'`*,;", word.data[0]) && word.data[0] ? 1 : 0;
}

static size_t mark_at_end(struct bytes word) {
    if (word.size >= 3 && word.data[word.size - 3] == 0xe2 &&
        (word.data[word.size - 2] == 0x80 || word.data[word.size - 2] == 0x81))
        return 3;
    uint8_t last = word.size > 0 ? word.data[word.size - 1] : 0;
    if (last == ']' || last == ')') { /* unless it was opened in the word: evil[.]example/a(1) */
        const uint8_t *open = memrchr(word.data, last == ']' ? '[' : '(', word.size);
        return open ? 0 : 1;
    }
    return last && strchr(">}\"'`*,;:!?.", last) ? 1 : 0;
}

static struct bytes trimmed(struct bytes word) {
    for (size_t size; (size = mark_at_start(word)) > 0;) word = bytes_of(word.data + size, word.size - size);
    if (word.size > 1 && word.data[0] == '[' && !memchr(word.data, ']', word.size)) word = bytes_of(word.data + 1, word.size - 1);
    for (size_t size; (size = mark_at_end(word)) > 0;) word.size -= size;
    return word;
}

struct extracting {
    struct bytes text;
    extract_found *found;
    void *context;
    struct valueset seen;
    struct arena arena;
};

/* Nothing that is not at least this can be a value: spares most words. */
static bool may_be(struct bytes word) {
    return word.size >= 4 && word.size <= WORD_BYTES_MAX &&
           (word.size >= 32 || memchr(word.data, '.', word.size) || memchr(word.data, ':', word.size) ||
            memchr(word.data, '[', word.size) || memchr(word.data, '(', word.size));
}

/* "look (at) this" is no e-mail address. */
static bool joined_words(struct bytes word, struct observable value) {
    const uint8_t *at = value.kind == OBSERVABLE_EMAIL ? memrchr(value.value.data, '@', value.value.size) : NULL;
    return at && memchr(word.data, ' ', word.size) && !memchr(at, '.', (size_t)(value.value.data + value.value.size - at));
}

static enum err word_take(struct extracting *extracting, struct bytes word) {
    struct reading reading;
    const char *reason;
    uint8_t sentence[EXTRACT_SENTENCE_BYTES];
    size_t start = (size_t)(word.data - extracting->text.data);
    arena_reset(&extracting->arena);
    if (reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, word, &extracting->arena, &reason) != OK ||
        reading.value.kind == OBSERVABLE_TEXT || joined_words(word, reading.value))
        return ERR_NOT_FOUND;
    if (valueset_has(&extracting->seen, reading.value.kind, reading.value.value)) return OK;
    if (!valueset_add(&extracting->seen, reading.value)) return ERR_MEMORY;
    struct bytes plain = observable_refang(word, &extracting->arena);
    extracting->found(extracting->context, reading.value, plain.data != word.data || plain.size != word.size,
                      sentence_of(extracting->text, start, start + word.size, sentence));
    return OK;
}

/* A word may be a value, or several with commas between, or have its kind in front: "sha256:ca97...". */
static enum err word_look(struct extracting *extracting, struct bytes word) {
    word = trimmed(word);
    if (!may_be(word)) return OK;
    enum err err = word_take(extracting, word);
    if (err != ERR_NOT_FOUND) return err;
    for (const char *mark = ",;|=: "; *mark; mark++) {
        const uint8_t *at = memchr(word.data, *mark, word.size);
        if (!at || (*mark == ':' && memmem(word.data, word.size, "//", 2))) continue;
        err = word_look(extracting, bytes_of(word.data, (size_t)(at - word.data)));
        return err != OK ? err : word_look(extracting, bytes_of(at + 1, word.size - (size_t)(at - word.data) - 1));
    }
    return OK;
}

enum err extract_text(struct bytes text, extract_found *found, void *context) {
    struct extracting extracting = {.text = text, .found = found, .context = context};
    enum err err = valueset_init(&extracting.seen, 1) ? OK : ERR_MEMORY;
    for (size_t at = 0; at < text.size && err == OK;) {
        while (at < text.size && is_blank(text.data[at])) at++;
        size_t start = at;
        for (size_t mark = 1; at < text.size && mark > 0; at += mark)
            mark = is_blank(text.data[at]) ? observable_fang_apart(bytes_of(text.data + at, text.size - at)) : 1;
        if (at > start) err = word_look(&extracting, bytes_of(text.data + start, at - start));
    }
    valueset_free(&extracting.seen);
    arena_free(&extracting.arena);
    return err;
}

/* --- HTML --- */

static bool named(struct bytes tag, const char *name) {
    size_t size = strlen(name);
    return tag.size >= size && strncasecmp((const char *)tag.data, name, size) == 0 &&
           (tag.size == size || is_blank(tag.data[size]) || tag.data[size] == '/');
}

static bool is_inline(struct bytes tag) {
    static const char *const names[] = {"a",   "b",   "i",   "u",    "em",   "strong", "code", "span",
                                        "wbr", "sub", "sup", "mark", "font", "tt",     "small"};
    if (tag.size > 0 && tag.data[0] == '/') tag = bytes_of(tag.data + 1, tag.size - 1);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (named(tag, names[i])) return true;
    return false;
}

/* Returns how many bytes the reference takes; 0: it is none that stands in a value. */
static size_t reference_put(struct buf *out, struct bytes text) {
    static const struct {
        const char *name;
        char text;
    } known[] = {{"&amp;", '&'},   {"&lt;", '<'},   {"&gt;", '>'},     {"&quot;", '"'},
                 {"&apos;", '\''}, {"&nbsp;", ' '}, {"&period;", '.'}, {"&colon;", ':'}};
    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        size_t size = strlen(known[i].name);
        if (text.size < size || memcmp(text.data, known[i].name, size) != 0) continue;
        buf_put_u8(out, (uint8_t)known[i].text);
        return size;
    }
    char digits[12] = "";
    const uint8_t *end = memchr(text.data, ';', text.size < sizeof digits ? text.size : sizeof digits);
    if (!end || text.size < 4 || text.data[1] != '#') return 0;
    memcpy(digits, text.data + 2, (size_t)(end - text.data) - 2);
    unsigned long code = *digits == 'x' || *digits == 'X' ? strtoul(digits + 1, NULL, 16) : strtoul(digits, NULL, 10);
    if (code == 0 || code > 0x7f) return 0;
    buf_put_u8(out, (uint8_t)code);
    return (size_t)(end - text.data) + 1;
}

static struct bytes name_at(struct bytes page, size_t at) {
    size_t end = at;
    while (end < page.size && page.data[end] != '>' && !is_blank(page.data[end])) end++;
    return bytes_of(page.data + at, end - at);
}

/* Behind the element that begins here, when its content is no text; else behind the tag. */
static size_t tag_skip(struct bytes page, size_t at, struct buf *out) {
    static const char *const silent[] = {"script", "style", "head"};
    struct bytes rest = bytes_of(page.data + at + 1, page.size - at - 1);
    if (rest.size >= 3 && memcmp(rest.data, "!--", 3) == 0) {
        const uint8_t *end = memmem(rest.data, rest.size, "-->", 3);
        return end ? (size_t)(end - page.data) + 3 : page.size;
    }
    const uint8_t *close = memchr(rest.data, '>', rest.size);
    if (!close) return page.size;
    struct bytes tag = bytes_of(rest.data, (size_t)(close - rest.data));
    if (!is_inline(tag)) buf_put_u8(out, '\n');
    for (size_t i = 0; i < sizeof silent / sizeof *silent; i++) {
        if (!named(tag, silent[i])) continue;
        for (const uint8_t *end = close; (end = memmem(end, (size_t)(page.data + page.size - end), "</", 2)) != NULL; end += 2)
            if (named(name_at(page, (size_t)(end - page.data) + 2), silent[i])) return (size_t)(end - page.data);
        return page.size;
    }
    return (size_t)(close - page.data) + 1;
}

enum err extract_html(struct buf *out, struct bytes page) {
    for (size_t at = 0; at < page.size;) {
        size_t taken = 0;
        if (page.data[at] == '<') {
            size_t behind = tag_skip(page, at, out);
            at = behind > at ? behind : at + 1;
            continue;
        }
        if (page.data[at] == '&') taken = reference_put(out, bytes_of(page.data + at, page.size - at));
        if (taken == 0) buf_put_u8(out, page.data[at]);
        at += taken > 0 ? taken : 1;
    }
    return buf_result(out);
}
