#include "node/formats/stix/prescan.h"

#include "node/base/texts.h"

#include <string.h>

#define BLOCK 1024

/* --- labels that stand as words: "tlp:amber" among tags and in texts, {"x_tlp": "amber"}, "tlp_2_0", a colour alone, or hidden
   behind escapes --- */

/* A variant of the function for processors with wider vector registers is selected at startup. */
#if defined(__x86_64__) && defined(__gnu_linux__) && !defined(__SANITIZE_ADDRESS__)
#define WIDE __attribute__((target_clones("avx2", "default")))
#else
#define WIDE
#endif

/* True if one of these may begin in the BLOCK bytes at `at`: "tlp" in any case, a JSON string that starts with a TLP colour, or the
   escape "\u0". May give false positives. The function has no branches, so that the compiler vectorises it. It reads three bytes
   past the block. */
WIDE static bool words_begin(const uint8_t *at) {
    uint8_t found = 0;
    for (size_t i = 0; i < BLOCK; i++) {
        uint8_t a = at[i] | 0x20, b = at[i + 1] | 0x20, c = at[i + 2] | 0x20, d = at[i + 3] | 0x20;
        uint8_t word = (uint8_t)((a == 't') & (b == 'l') & (c == 'p'));
        uint8_t colour =
            (uint8_t)((a == '"') & (((b == 'a') & (c == 'm')) | ((b == 'r') & (c == 'e') & (d == 'd')) | ((b == 'g') & (c == 'r')) |
                                    ((b == 'w') & (c == 'h')) | ((b == 'c') & (c == 'l'))));
        uint8_t escape = (uint8_t)((a == ('\\' | 0x20)) & (b == 'u') & (c == '0'));
        found |= (uint8_t)(word | colour | escape);
    }
    return found != 0;
}

static bool letter(uint8_t c) { return (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || (c >= '0' && c <= '9'); }

/* Handles an occurrence of "tlp". Inside a longer word, such as a domain or a path, it is not a label. */
static void word_read(struct prescan *prescan, const uint8_t *first, const uint8_t *at, const uint8_t *end) {
    const uint8_t *stop = at + 3;
    enum tlp tlp;
    if (at > first && (letter(at[-1]) || strchr("/.-", at[-1]))) return;
    if (stop < end && (strchr("/.", *stop) || (letter(*stop) && ascii_lower(*stop) != 'v'))) return;
    if (stop < end && *stop == ':') stop++;
    while (stop < end && (letter(*stop) || *stop == '+')) stop++;
    if (stop - at > 4 && tlp_parse(&tlp, bytes_of(at, (size_t)(stop - at))))
        prescan->labels |= 1u << tlp;
    else
        prescan->unsure = true;
}

/* Checks for a JSON string that is only a TLP colour, such as "amber". Whether that is a label depends on its key, which this scan
   does not read, so the scan's result becomes "unsure". */
static void colour_read(struct prescan *prescan, const uint8_t *at, const uint8_t *end) {
    const uint8_t *stop = at + 1;
    enum tlp tlp;
    while (stop < end && (letter(*stop) || *stop == '+')) stop++;
    if (stop < end && *stop != '.' && *stop != '-' && tlp_parse(&tlp, bytes_of(at + 1, (size_t)(stop - at - 1))))
        prescan->unsure = true;
}

/* Checks a \u escape. An escaped ASCII letter could hide a word such as "tlp" from the scan. Other escapes ("\u003c", "\u00e9")
   cannot be part of a word that the scan looks for. */
static void escape_read(struct prescan *prescan, const uint8_t *at, const uint8_t *end) {
    if (end - at > 5 && at[3] == '0' && at[4] >= '4' && at[4] <= '7') prescan->unsure = true;
}

static void words_look(struct prescan *prescan, struct bytes window, size_t done) {
    const uint8_t *end = window.data + window.size;
    for (size_t from = prescan->seen; from < done && !prescan->unsure; from += BLOCK) {
        bool whole = from + BLOCK + 3 <= window.size;
        if (whole && !words_begin(window.data + from)) continue;
        for (const uint8_t *at = window.data + from; at < window.data + from + BLOCK && end - at > 3; at++) {
            if (ascii_lower(at[0]) == 't' && ascii_lower(at[1]) == 'l' && ascii_lower(at[2]) == 'p')
                word_read(prescan, window.data, at, end);
            if (at[0] == '"') colour_read(prescan, at, end);
            if (at[0] == '\\' && at[1] == 'u' && at[2] == '0') escape_read(prescan, at, end);
        }
    }
}

/* --- markings and references --- */

static void marking_read(struct prescan *prescan, struct bytes id) {
    if (id.size == prescan->last_size && memcmp(id.data, prescan->last, id.size) == 0) return;
    enum tlp tlp = tlp_of_marking(id);
    if (tlp == TLP_NONE)
        prescan->unsure = true; /* not the id of a well-known TLP marking, so the scan cannot tell which label it stands for */
    else
        prescan->labels |= 1u << tlp;
    prescan->last_size = id.size <= sizeof prescan->last ? id.size : 0;
    memcpy(prescan->last, id.data, prescan->last_size);
}

/* Reads the marking id, or the list of ids, after a key such as marking_ref or object_marking_refs. */
static void markings_read(struct prescan *prescan, const uint8_t *at, const uint8_t *end) {
    bool list = false;
    for (; at < end; at++) {
        if (*at == '[') list = true;
        if (*at == ']' || *at == '}') return;
        if (*at != '"') continue;
        const uint8_t *close = memchr(at + 1, '"', (size_t)(end - at - 1));
        if (!close) break;
        marking_read(prescan, bytes_of(at + 1, (size_t)(close - at - 1)));
        if (!list) return;
        at = close;
    }
    /* the list of marking ids does not end within the bytes that the scan may read ahead, so its labels are unknown */
    prescan->unsure = true;
}

static bool behind(const uint8_t *first, const uint8_t *at, const char *text) {
    size_t size = strlen(text);
    return (size_t)(at - first) >= size && memcmp(at - size, text, size) == 0;
}

/* Handles an underscore: checks whether it belongs to a key that ends in _ref or _refs. */
static void key_read(struct prescan *prescan, const uint8_t *first, const uint8_t *at, const uint8_t *end) {
    if (end - at < 6 || memcmp(at, "_ref", 4) != 0) return;
    const uint8_t *quote = at + 4 + (at[4] == 's');
    if (*quote != '"') return;
    if (behind(first, at, "marking")) markings_read(prescan, quote + 1, end);
    /* a key that ends in _by_ref only names a creator; any other _ref or _refs key refers to another object */
    else if (!behind(first, at, "_by") || at[4] == 's')
        prescan->refers = true;
}

size_t prescan_feed(struct prescan *prescan, struct bytes window, bool last) {
    if (!last && window.size <= PRESCAN_AHEAD + 2 * PRESCAN_BACK) return 0;
    size_t done = last ? window.size : window.size - PRESCAN_AHEAD;
    const uint8_t *end = window.data + window.size, *stop = window.data + done;
    words_look(prescan, window, done);
    for (const uint8_t *at = window.data + prescan->seen; at < stop && (at = memchr(at, '_', (size_t)(stop - at))); at++)
        key_read(prescan, window.data, at, end);
    prescan->seen = last ? 0 : PRESCAN_BACK;
    return done - prescan->seen;
}

void prescan_join(struct prescan *prescan, const struct prescan *other) {
    prescan->labels |= other->labels;
    prescan->refers = prescan->refers || other->refers;
    prescan->unsure = prescan->unsure || other->unsure;
}

bool prescan_mixed(const struct prescan *prescan, enum tlp least) {
    unsigned labels = prescan->labels;
    if (prescan->unsure) return true;
    if (least == TLP_NONE) return (labels & (labels - 1)) != 0;
    return labels >> (least + 1) != 0;
}
