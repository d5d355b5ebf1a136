#include "node/formats/stix/named.h"

#include "gossip/codec/pack.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/unescape.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/extract.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/reading.h"
#include "node/formats/values/valuescan.h"

#include <ctype.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#define VALUE_BYTES_LEAST 4
#define WORD_BYTES_LEAST  16 /* of a value that has no form of its own, such as a file's name (strictest_distinctive) */
#define NAME_BYTES_MAX    253
#define PACKED_DEPTH_MAX  3

enum sign { DIGIT = 1, DOT = 2, COLON = 4, DASH = 8, BLANK = 16, BRACKET = 32, ESCAPE = 64, PERCENT = 128, HIGH = 256 };

static const uint16_t signs[256] = {
    [0] = ESCAPE,    [1 ... ' '] = BLANK, ['0' ... '9'] = DIGIT, ['.'] = DOT,           [':'] = COLON,
    ['-'] = DASH,    ['['] = BRACKET,     [']'] = BRACKET,       ['('] = BRACKET,       ['{'] = BRACKET,
    ['\\'] = ESCAPE, ['&'] = ESCAPE,      ['%'] = PERCENT,       [0x80 ... 0xff] = HIGH};

static unsigned signs_of(struct bytes text) {
    unsigned has = 0;
    for (size_t i = 0; i < text.size; i++) has |= signs[text.data[i]];
    return has;
}

static bool among(uint8_t byte, const char *marks) { return byte && strchr(marks, byte); }

enum err naming_end(struct naming *naming) {
    const bool failed = naming->failed || naming->plain.failed;
    arena_free(&naming->texts);
    arena_free(&naming->values);
    buf_free(&naming->plain);
    return failed ? ERR_MEMORY : OK;
}

/* --- values --- */

/* Only the first few are compared, or the work would grow with the square. */
static bool is_besides(const struct naming *naming, struct bytes value) {
    for (size_t i = 0; naming->besides && i < naming->besides->observable_count && i < 4; i++)
        if (bytes_equal(naming->besides->observables[i].value, value)) return true;
    return false;
}

static void value_tell(const struct naming *naming, struct observable value) {
    if (!is_besides(naming, value.value)) naming->visit(naming->context, value);
}

static void value_read(struct naming *naming, struct bytes text) {
    struct observable value;
    const char *why;
    if (text.size > ITEM_VALUE_BYTES_MAX || is_besides(naming, text)) return;
    arena_reset(&naming->values);
    const enum err err = observable_of_list(&value, text, &naming->values, &why);
    if (err == OK) value_tell(naming, value);
    naming->failed |= err == ERR_MEMORY;
}

static void name_read(struct naming *naming, struct bytes text) {
    uint8_t lower[NAME_BYTES_MAX];
    if (text.size > sizeof lower || (signs_of(text) & HIGH)) {
        value_read(naming, text);
        return;
    }
    for (size_t i = 0; i < text.size; i++) lower[i] = text.data[i] | (text.data[i] >= 'A' && text.data[i] <= 'Z' ? 0x20 : 0);
    value_tell(naming, (struct observable){OBSERVABLE_DOMAIN, bytes_of(lower, text.size)});
}

/* In "evil.example-Server" the name ends at the hyphen. */
static void compound_read(struct naming *naming, struct bytes text) {
    size_t end = text.size;
    for (size_t at = text.size; at-- > 0 && text.data[at] != '.';)
        if (text.data[at] == '-') end = at;
    name_read(naming, text);
    if (end < text.size) name_read(naming, bytes_of(text.data, end));
}

static struct bytes unpunctuated(struct bytes word) {
    while (word.size > 0 && among(word.data[0], "([{<'\"")) word = bytes_of(word.data + 1, word.size - 1);
    while (word.size > 0 && among(word.data[word.size - 1], ".,;:!?)]}>'\"")) word.size--;
    return word;
}

struct scanning {
    struct naming *naming;
    const uint8_t *end;
};

/* An address with the length of a prefix behind it. */
static void network_read(const struct scanning *scanning, struct bytes address) {
    const uint8_t *slash = address.data + address.size, *end = slash;
    if (slash == scanning->end || *slash != '/') return;
    while (++end < scanning->end && isdigit(*end)) continue;
    if (end > slash + 1) value_read(scanning->naming, bytes_of(address.data, (size_t)(end - address.data)));
}

static void on_token(void *context, const struct valuescan_token *token) {
    const struct scanning *scanning = context;
    struct naming *naming = scanning->naming;
    if (token->value.kind != 0) value_tell(naming, token->value);
    if (token->kind == VALUESCAN_ADDRESS) network_read(scanning, token->text);
    if (token->kind == VALUESCAN_NAME) compound_read(naming, token->text);
    if (token->kind == VALUESCAN_EMAIL || token->kind == VALUESCAN_URL) value_read(naming, token->text);
    if (token->kind == VALUESCAN_URL && unpunctuated(token->text).size < token->text.size)
        value_read(naming, unpunctuated(token->text));
}

/* --- words --- */

static bool is_of_id(uint8_t letter) { return letter == '-' || isdigit(letter) || (letter >= 'a' && letter <= 'z'); }

static void ids_read(const struct naming *naming, struct bytes word) {
    for (size_t at = 0, end; at < word.size; at = end + 1) {
        for (end = at; end < word.size && is_of_id(word.data[end]);) end++;
        const struct bytes id = bytes_of(word.data + at, end - at);
        if (id.size > UUID_CHARS && references_is_id(id)) naming->visit(naming->context, (struct observable){.value = id});
    }
}

/* A plain word, such as "malicious-activity", is everybody's. */
static void word_read(const struct naming *naming, struct bytes word, unsigned has) {
    if (word.size > UUID_CHARS && (has & DASH)) ids_read(naming, word);
    word = unpunctuated(word);
    if (word.size >= WORD_BYTES_LEAST && word.size <= ITEM_VALUE_BYTES_MAX && (signs_of(word) & (DIGIT | DOT | ESCAPE)))
        value_tell(naming, (struct observable){OBSERVABLE_TEXT, word});
}

static void words_read(struct naming *naming, struct bytes text) {
    for (size_t at = 0, end; at < text.size; at = end + 1) {
        unsigned has = 0;
        for (end = at; end < text.size && text.data[end] > ' '; end++) has |= signs[text.data[end]];
        const struct bytes word = bytes_of(text.data + at, end - at);
        if (word.size >= VALUE_BYTES_LEAST && ((has & (DOT | COLON)) || word.size >= 32))
            valuescan_text(word, on_token, &(struct scanning){naming, text.data + end});
        if (word.size >= WORD_BYTES_LEAST) word_read(naming, word, has);
    }
}

/* --- texts --- */

/* A quick test for what observable_refang undoes within a name. */
static bool is_defanged(struct bytes text) {
    for (size_t i = 0; i + 1 < text.size; i++) {
        if (!(signs[text.data[i]] & (BRACKET | ESCAPE))) continue;
        const uint8_t next = text.data[i + 1] | 0x20, *rest = text.data + i + 2;
        if (text.data[i] == ']' ? i > 0 && text.data[i - 1] == '.' : among(text.data[i + 1], ".:@/")) return true;
        if (i + 3 < text.size && ((next == 'd' && (rest[1] | 0x20) == 't') || (next == 'a' && among(rest[1], "])")))) return true;
    }
    return false;
}

/* `escaped`: its backslashes are those of JSON. */
static void line_read(struct naming *naming, struct bytes text, bool escaped) {
    const unsigned has = signs_of(text);
    if (text.size < VALUE_BYTES_LEAST || has == 0 || (text.size < WORD_BYTES_LEAST && !(has & ~(DIGIT | DASH | BLANK)))) {
        if (text.size >= 32) words_read(naming, text); /* a hash may have no digit */
        return;
    }
    if ((has & ESCAPE) && unescape_line(&naming->plain, text, escaped)) text = bytes_of_buf(&naming->plain);
    if (has & (HIGH | ESCAPE | BRACKET)) arena_reset(&naming->texts);
    if (has & (HIGH | ESCAPE)) text = reading_plain(text, &naming->texts);
    words_read(naming, text);
    if ((has & (BRACKET | ESCAPE)) && is_defanged(text)) words_read(naming, observable_refang(text, &naming->texts));
    if (!(has & PERCENT)) return;
    SCOPED struct buf parameter = {0};
    while (unescape_parameter(&parameter, &text)) words_read(naming, bytes_of_buf(&parameter));
    naming->failed |= parameter.failed;
}

void named_in_text(struct naming *naming, struct bytes text) {
    for (size_t at = 0, size; at < text.size; at += size + 1) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size = end ? (size_t)(end - text.data) - at : text.size - at;
        const struct bytes line = bytes_of(text.data + at, size);
        line_read(naming, line, false);
        if (memchr(line.data, '\\', line.size)) line_read(naming, line, true);
    }
}

static void on_extracted(void *naming, const struct extract_value *found) {
    if (found->value.kind == OBSERVABLE_TEXT && found->print == TLSPRINT_NONE) return; /* a CVE number is everybody's */
    value_tell(naming, found->value);
    if (found->value.kind == OBSERVABLE_URL || found->value.kind == OBSERVABLE_EMAIL) words_read(naming, found->value.value);
}

void named_in_prose(struct naming *naming, struct bytes text) {
    named_in_text(naming, text);
    naming->failed |= text.size > 0 && extract_text(text, on_extracted, naming) != OK;
}

/* --- JSON --- */

static bool is_moment(struct bytes text) {
    const uint8_t *at = text.data;
    if (text.size < 20 || text.size > 30 || at[4] != '-' || at[10] != 'T' || at[13] != ':' || at[text.size - 1] != 'Z')
        return false;
    return isdigit(at[0]) && at[16] == ':' && isdigit(at[text.size - 2]);
}

/* By its shape alone, for a report lists thousands. Without a dot, a colon, an escape or a blank, it can hide no name. */
static bool is_id(struct bytes text) {
    if (text.size <= UUID_CHARS + 2 || text.size >= UUID_CHARS + 32) return false;
    const uint8_t *uuid = text.data + text.size - UUID_CHARS;
    return uuid[-2] == '-' && uuid[-1] == '-' && uuid[8] == '-' && uuid[23] == '-' && !(signs_of(text) & ~(DIGIT | DASH));
}

static void content_read(struct naming *naming, struct bytes base64) {
    size_t size = 0;
    uint8_t *content = malloc(base64.size);
    naming->failed |= !content;
    if (content && sodium_base642bin(content, base64.size, (const char *)base64.data, base64.size, "\\", &size, NULL,
                                     sodium_base64_VARIANT_ORIGINAL) == 0)
        named_in_text(naming, bytes_of(content, size));
    else
        line_read(naming, base64, true);
    free(content);
}

/* Only the constants of a STIX pattern: "hashes.MD5" is no name. */
static void pattern_read(struct naming *naming, struct bytes pattern) {
    const uint8_t *const end = pattern.data + pattern.size;
    for (const uint8_t *at = pattern.data; (at = memchr(at, '\'', (size_t)(end - at))) != NULL && ++at < end;) {
        const uint8_t *start = at;
        while (at < end && (*at != '\'' || (at[-1] == '\\' && (at - start < 4 || memcmp(at - 4, "\\\\\\\\", 4) != 0)))) at++;
        line_read(naming, bytes_of(start, (size_t)(at - start)), true);
        at += at < end;
    }
}

static const uint8_t *string_end(const uint8_t *start, const uint8_t *end) {
    for (const uint8_t *at = start; (at = memchr(at, '"', (size_t)(end - at))) != NULL; at++) {
        const uint8_t *escapes = at;
        while (escapes > start && escapes[-1] == '\\') escapes--;
        if ((at - escapes) % 2 == 0) return at;
    }
    return end;
}

void named_in_json(struct naming *naming, struct bytes json) {
    struct bytes before = {0};
    for (size_t at = 0; at < json.size; at++) {
        if (json.data[at] != '"') continue;
        const uint8_t *start = json.data + at + 1;
        const struct bytes text = bytes_of(start, (size_t)(string_end(start, json.data + json.size) - start));
        const struct bytes key = at > 0 && json.data[at - 1] == ':' ? before : bytes_of(NULL, 0);
        at += text.size + 1;
        before = text;
        if (text.size < VALUE_BYTES_LEAST || is_moment(text) || is_id(text)) continue;
        if (text.data[0] == '[' && bytes_equal_text(key, "pattern") && memchr(text.data, '\'', text.size))
            pattern_read(naming, text);
        else if (key.size > 0 && key.data[0] == 'p' && bytes_equal_text(key, "payload_bin"))
            content_read(naming, text);
        else
            line_read(naming, text, true);
    }
}

/* --- MessagePack --- */

static void strings_visit(struct bytes packed, unsigned depth, packed_visit *visit, void *context) {
    struct pack_reader reader = pack_reader_of(packed);
    while (reader.cursor.left > 0 && !pack_failed(&reader)) {
        const uint8_t first = packed.data[packed.size - reader.cursor.left];
        if ((first >= 0xa0 && first <= 0xbf) || (first >= 0xd9 && first <= 0xdb)) {
            visit(context, pack_read_str(&reader));
        } else if (first >= 0xc4 && first <= 0xc6) {
            const struct bytes inner = pack_read_bin(&reader);
            if (pack_utf8_valid(inner))
                visit(context, inner);
            else if (depth < PACKED_DEPTH_MAX)
                strings_visit(inner, depth + 1, visit, context);
        } else if ((first >= 0x90 && first <= 0x9f) || first == 0xdc || first == 0xdd) {
            (void)pack_read_array(&reader);
        } else if ((first >= 0x80 && first <= 0x8f) || first == 0xde || first == 0xdf) {
            (void)pack_read_map(&reader);
        } else if (first == 0xc2 || first == 0xc3) {
            (void)pack_read_bool(&reader);
        } else if (!pack_skip_nil(&reader)) {
            (void)pack_read_uint(&reader);
        }
    }
}

void packed_strings(struct bytes packed, packed_visit *visit, void *context) { strings_visit(packed, 0, visit, context); }
