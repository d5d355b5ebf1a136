#include "node/formats/text/identifier_scan.h"

#include "node/formats/text/latin.h"
#include "node/formats/text/wallet.h"

#include <strings.h>

#define GROUPS_MAX       10 /* most groups of characters in one identifier; an IBAN has nine at most */
#define SHORT_GROUPS_MAX 4  /* most groups of characters in a licence plate or a document's number */
#define GAP_MAX          3  /* signs between two groups of a telephone number: ") (" */

struct scan {
    const uint8_t *begin, *end;
    unsigned kinds;
    identifier_visit *visit;
    void *context;
};

/* Letters and digits that stand together. */
struct group {
    const uint8_t *at, *end;
    size_t size, digits; /* in characters */
};

enum sign { SIGN_DIGIT, SIGN_LETTER, SIGN_BLANK, SIGN_PHONE, SIGN_OTHER };

/* Takes one character. Letters of scripts without blanks end a group, as punctuation does. */
static enum sign sign_next(const struct scan *scan, const uint8_t **at) {
    uint32_t letter = **at;
    if (letter < 0x80 && letter != '\\') {
        ++*at;
    } else {
        struct bytes rest = bytes_of(*at, (size_t)(scan->end - *at));
        const bool line_end = letter == '\\' && rest.size > 1 && rest.data[1] != 'u';
        letter = latin_next(&rest);
        *at = rest.data;
        if (line_end) return SIGN_OTHER;
    }
    if (letter >= '0' && letter <= '9') return SIGN_DIGIT;
    if (((letter | 0x20) >= 'a' && (letter | 0x20) <= 'z') || (letter >= 0xc0 && letter < 0x500)) return SIGN_LETTER;
    if (letter == ' ' || letter == '-' || letter == 0xa0 || letter == 0x202f || (letter >= 0x2009 && letter <= 0x2015))
        return SIGN_BLANK;
    if ((letter >= 0x660 && letter <= 0x669) || (letter >= 0x6f0 && letter <= 0x6f9)) return SIGN_DIGIT; /* Arabic, Persian */
    return letter == '.' || letter == '/' || letter == '(' || letter == ')' ? SIGN_PHONE : SIGN_OTHER;
}

static bool ascii_alphanumeric(uint8_t byte) { return (uint8_t)(byte - '0') < 10 || (uint8_t)((byte | 0x20) - 'a') < 26; }

static struct group group_at(const struct scan *scan, const uint8_t *at) {
    struct group group = {.at = at};
    for (; at < scan->end && ascii_alphanumeric(*at); at++) group.digits += *at <= '9';
    group.size = (size_t)(at - group.at);
    group.end = at;
    if (at == scan->end || (*at < 0x80 && *at != '\\')) return group;
    for (enum sign sign; at < scan->end && (sign = sign_next(scan, &at)) <= SIGN_LETTER; group.end = at) {
        group.size++;
        group.digits += sign == SIGN_DIGIT;
    }
    return group;
}

/* Returns the next group of letters and digits after `before`, if at most `most` separators lie between them and none is of a class
   above `widest`. Otherwise the result is empty. */
static struct group group_after(const struct scan *scan, struct group before, enum sign widest, size_t most) {
    const uint8_t *at = before.end;
    for (size_t i = 0; i < most && at < scan->end && sign_next(scan, &at) <= widest; i++) {
        const struct group group = group_at(scan, at);
        if (group.size > 0) return group;
    }
    return (struct group){0};
}

static bool tell(const struct scan *scan, struct identifier_found *found, enum identifier_kind kind, const uint8_t *at,
                 const uint8_t *end) {
    found->text = bytes_of(at, (size_t)(end - at));
    found->guessed = false;
    if (!(scan->kinds & IDENTIFIER_BIT(kind)) || identifier_read(&found->identifier, kind, found->text)) return false;
    scan->visit(scan->context, found);
    return true;
}

static void phone_tell(const struct scan *scan, const uint8_t *at, const uint8_t *end, bool cut) {
    struct identifier_found found = {.cut = cut};
    char international[1 + IDENTIFIER_BYTES] = "+";
    if (!tell(scan, &found, IDENTIFIER_PHONE, at, end) || found.identifier.value[0] < '1') return;
    memcpy(international + 1, found.identifier.value, IDENTIFIER_BYTES);
    found.guessed = true;
    if (!identifier_read(&found.identifier, IDENTIFIER_PHONE, bytes_of_text(international))) scan->visit(scan->context, &found);
}

/* Reports the telephone numbers that begin with this group of digits. If they have a country code, returns the end of the first
   certain one, so that the caller does not take its last groups for another, national number; otherwise null. */
static const uint8_t *phones_look(const struct scan *scan, struct group group) {
    const bool plus = group.at > scan->begin && group.at[-1] == '+';
    const bool international = plus || (group.size >= 2 && group.at[0] == '0' && group.at[1] == '0');
    const uint8_t *at = group.at - plus, *ends[GROUPS_MAX];
    const size_t most = plus ? 16 : international ? 18 : 13; /* most digits in the number, counting a leading "00" and a "(0)" */
    const bool alone = group.size >= 9;
    size_t count = 0, digits = 0;
    for (; count < GROUPS_MAX && group.size > 0 && group.digits == group.size;
         group = group_after(scan, group, SIGN_PHONE, GAP_MAX)) {
        const bool time = group.end + 1 < scan->end && group.end[0] == ':' && group.end[1] >= '0' && group.end[1] <= '9';
        const bool listed = count > 0 && digits >= 9 && group.at - ends[count - 1] > 1 &&
                            memchr(ends[count - 1], '/', (size_t)(group.at - ends[count - 1]));
        if (time || listed || (digits += group.size) > most) break;
        if (digits >= 7) ends[count++] = group.end;
    }
    const bool whole = digits <= most;
    for (size_t i = 0; i < count; i++) phone_tell(scan, at, ends[i], !(whole && i + 1 == count) && !(i == 0 && alone));
    return international && count > 0 ? ends[whole ? count - 1 : 0] : NULL;
}

static bool iban_begins(const uint8_t *at) { return at[0] > '9' && at[1] > '9' && at[2] <= '9' && at[3] <= '9'; }

/* Statements write a field's tag onto its IBAN: "?31DE89..." in MT940, "IBANDE89...". */
static void tagged_iban_look(const struct scan *scan, struct group group) {
    struct identifier_found found = {.cut = false};
    const uint8_t *const at = group.at;
    if (group.size < 17) return;
    const bool numbered = at - scan->begin > 0 && at[-1] == '?' && at[0] <= '9' && at[1] <= '9';
    const size_t tag = numbered ? 2 : strncasecmp((const char *)at, "iban", 4) == 0 ? 4 : 0;
    if (tag > 0 && iban_begins(at + tag)) (void)tell(scan, &found, IDENTIFIER_IBAN, at + tag, group.end);
}

/* Reports the identifiers other than telephone numbers that begin with this group of characters. */
static void codes_look(const struct scan *scan, struct group group) {
    struct identifier_found found;
    found.cut = false;
    const uint8_t *at = group.at;
    const bool iban = (scan->kinds & IDENTIFIER_BIT(IDENTIFIER_IBAN)) && group.size >= 4 && iban_begins(at);
    const bool brief = scan->kinds & (IDENTIFIER_BIT(IDENTIFIER_PLATE) | IDENTIFIER_BIT(IDENTIFIER_DOCUMENT));
    const size_t most = iban ? GROUPS_MAX : brief ? SHORT_GROUPS_MAX : 0;
    if (group.size >= WALLET_BYTES_MIN) (void)tell(scan, &found, IDENTIFIER_WALLET, at, group.end);
    if (group.size == 17 && group.digits > 0) (void)tell(scan, &found, IDENTIFIER_VIN, at, group.end);
    if (!iban && (scan->kinds & IDENTIFIER_BIT(IDENTIFIER_IBAN))) tagged_iban_look(scan, group);
    for (size_t count = 0, size = 0, digits = 0; count < most && group.size > 0; count++) {
        size += group.size;
        digits += group.digits;
        if (size > 34 || (iban && size >= 15 && tell(scan, &found, IDENTIFIER_IBAN, at, group.end))) return;
        if (count < SHORT_GROUPS_MAX && digits > 0 && size >= 4 && size <= 24) {
            if (size <= 12) (void)tell(scan, &found, IDENTIFIER_PLATE, at, group.end);
            (void)tell(scan, &found, IDENTIFIER_DOCUMENT, at, group.end);
        }
        group = group_after(scan, group, SIGN_BLANK, 1);
    }
}

/* Every identifier has a digit, or is as long as a wallet's address. A character beyond ASCII, or an escape, may be a digit. */
static bool identifier_possible(struct bytes text) {
    for (size_t i = 0, letters = 0; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        letters = ascii_alphanumeric(byte) ? letters + 1 : 0;
        if ((uint8_t)(byte - '0') < 10 || byte >= 0x80 || byte == '\\' || letters >= WALLET_BYTES_MIN) return true;
    }
    return false;
}

void identifier_scan(struct bytes text, unsigned kinds, identifier_visit *visit, void *context) {
    if (!identifier_possible(text)) return;
    const struct scan scan = {text.data, text.data + text.size, kinds, visit, context};
    const uint8_t *phone_end = scan.begin;
    for (const uint8_t *at = scan.begin; at < scan.end;) {
        const struct group group = group_at(&scan, at);
        if (group.size == 0) {
            (void)sign_next(&scan, &at);
            continue;
        }
        if ((kinds & IDENTIFIER_BIT(IDENTIFIER_PHONE)) && group.digits == group.size && at >= phone_end) {
            const uint8_t *end = phones_look(&scan, group);
            if (end) phone_end = end;
        }
        codes_look(&scan, group);
        at = group.end;
    }
}

/* --- endings --- */

/* Masks for an identifier's ending, by which texts are quickly ruled out: its last six letters and digits, one byte each, or the
   last four if it has fewer than six. */
#define ENDING_LONG  0xffffffffffffull
#define ENDING_SHORT 0xffffffffull

static size_t ending_bit(uint64_t ending, size_t words) { return (ending * 0x9e3779b97f4a7c15ull >> 32) & (64 * words - 1); }

static bool ending_known(const uint64_t *bits, size_t words, uint64_t last) {
    const size_t a = ending_bit(last & ENDING_LONG, words), b = ending_bit(last & ENDING_SHORT, words);
    return (bits[a / 64] >> a % 64 | bits[b / 64] >> b % 64) & 1;
}

void identifier_endings_add(uint64_t *bits, size_t words, struct bytes normal_form) {
    uint64_t last = 0;
    for (size_t i = 0; i < normal_form.size; i++) last = last << 8 | normal_form.data[i] | 0x20;
    const size_t bit = ending_bit(last & (normal_form.size >= 6 ? ENDING_LONG : ENDING_SHORT), words);
    bits[bit / 64] |= 1ull << bit % 64;
}

bool identifier_endings_in(const uint64_t *bits, size_t words, struct bytes text) {
    if (text.size == 0) return false;
    const struct scan scan = {.begin = text.data, .end = text.data + text.size};
    uint64_t last = 0;
    for (const uint8_t *at = scan.begin; at < scan.end;) {
        const uint8_t *const first = at;
        for (; at < scan.end && ascii_alphanumeric(*at); at++) last = last << 8 | *at | 0x20;
        if (at > first && ending_known(bits, words, last)) return true;
        if (at == scan.end || (*at < 0x80 && *at != '\\')) {
            at += at < scan.end;
            continue;
        }
        struct bytes rest = bytes_of(at, (size_t)(scan.end - at));
        if (sign_next(&scan, &at) > SIGN_LETTER) continue;
        const struct latin latin = latin_of(latin_next(&rest));
        /* a letter of another script may stand for a Latin look-alike, so only a full scan can rule the text out */
        if (latin.script != LATIN_PLAIN) return true;
        for (const char *letter = latin.text; *letter; letter++) last = last << 8 | (uint8_t)*letter;
        if (ending_known(bits, words, last)) return true;
    }
    return false;
}
