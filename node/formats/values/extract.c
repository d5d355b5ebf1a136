#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/extract.h"

#include "node/base/texts.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/judgement.h"
#include "node/formats/text/link.h"
#include "node/formats/text/unescape.h"
#include "node/formats/values/address.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/reading.h"
#include "node/formats/values/unwrap.h"
#include "node/formats/values/valuescan.h"
#include "node/formats/values/valueset.h"
#include "node/formats/values/wrapped_links.h"
#include "node/formats/values/url_form.h"
#include "node/formats/values/cve.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define NEAR_BYTES (4 * ITEM_VALUE_BYTES_MAX) /* size limit of a word in which values are looked for, before refanging */
#define CELL_BYTES 32                         /* size limit of a cell that names a kind of value */
/* the most bytes of punctuation or blanks that are skipped next to a value when looking at its context */
#define GAP_BYTES 8

static bool is_blank(uint8_t byte) { return byte <= ' '; }

/* --- sentences --- */

/* True if a sentence ends before `at`: at punctuation followed by a space, at an empty line, or at a list's next item. */
static bool ends_before(struct bytes text, size_t at) {
    if (at == 0 || at >= text.size) return true;
    if (text.data[at - 1] == UNWRAP_END) return true;
    if (text.data[at - 1] != '\n')
        return at > 1 && is_blank(text.data[at]) && strchr(".!?", text.data[at - 1]) && text.data[at - 1] != 0;
    while (at < text.size && (text.data[at] == ' ' || text.data[at] == '\t')) at++;
    /* the sentence ends at the line break if the next line is empty or begins with a bullet; any non-ASCII byte is taken for the
       start of a bullet character */
    return at == text.size || strchr("\n\r*-", text.data[at]) || text.data[at] >= 0x80;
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
    size_t begun = 0; /* trim a leading bullet, and partial UTF-8 characters at both ends */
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

/* --- where a URL ends --- */

static const uint8_t *end_of(struct bytes text) { return text.data + text.size; }
static bool among(uint8_t byte, const char *marks) { return byte && strchr(marks, byte); }

static bool scheme_follows(struct bytes url, size_t at) {
    return memmem(url.data + at, url.size - at < 9 ? url.size - at : 9, "://", 3) != NULL;
}

/* Is the comma or semicolon at `at` followed by a cell that names the URL's kind (",url,")? */
static bool kind_follows(struct bytes url, size_t at) {
    const size_t end = at + 4;
    return end <= url.size && strncasecmp((const char *)url.data + at + 1, "url", 3) == 0 &&
           (end == url.size || url.data[end] == url.data[at]);
}

/* Trims a URL found in prose or code. It ends at its row's `delimiter` (0: none), a bracket that it did not open, a footnote mark,
   the next URL, or text in a script without spaces, and before a sentence's final punctuation. */
static struct bytes url_cut(const struct valuescan_token *token, uint8_t delimiter) {
    struct bytes url = token->text;
    size_t open = 0, opened = 0, at = (size_t)(end_of(token->host) - url.data);
    bool path = false, native = false;
    at += at < url.size && url.data[at] == ']' && token->host.data > url.data && token->host.data[-1] == '[';
    for (; at < url.size && at <= ITEM_VALUE_BYTES_MAX; at++) {
        const uint8_t c = url.data[at];
        if (valuescan_unspaced(bytes_of(url.data + at, url.size - at))) {
            native = native || among(url.data[at - 1], "/=");
            if (!native) break;
        }
        if (c == '|' || (among(c, ")]}") && open == 0) || (among(c, "([{") && !path)) break;
        if (among(c, ",;") && (!path || c == delimiter || scheme_follows(url, at) || kind_follows(url, at))) break;
        if (c == '[' && at + 2 < url.size && isdigit(url.data[at + 1]) &&
            !memchr(url.data + at, '=', url.size - at < 8 ? url.size - at : 8))
            break;
        if (open == 0) opened = at;
        open = open + among(c, "([{") - among(c, ")]}");
        path = path || c == '/' || c == '?';
    }
    url.size = open > 0 && among(url.data[opened], "[{") ? opened : at; /* "?id=[the reader's address]" */
    while (among(url.data[url.size - 1], ".,;:!?*([{")) url.size--;
    return url;
}

/* --- values --- */

/* The first occurrence of a value in the report. */
struct first {
    enum observable_kind kind;
    enum extract_aside aside;
    size_t value_at, value_size; /* the value's offset and size in the buffer `values` */
    size_t start, end;           /* the value's position in the report's text */
};

/* Flags for a value found in a report: it was seen; it was defanged; it stood alone on a line (LISTED); it appears at least once
   outside the report's references and code snippets (FIRM); the report calls it harmless. */
enum mark { SEEN, DEFANGED, LISTED, FIRM, HARMLESS, MARK_COUNT };

/* Whether the current line of the report is under a heading such as "JA3 fingerprints": no; yes, before the first fingerprint; yes,
   within their list. */
enum fingerprints { FINGERPRINTS_NONE, FINGERPRINTS_ANNOUNCED, FINGERPRINTS_LISTED };

struct extracting {
    struct bytes text;
    struct bytes word, plain; /* the current word of the report: as written, and with its defanging undone */
    struct buf bare;          /* the current word without backslashes */
    struct buf unescaped;
    const uint8_t *covered; /* end of the last value found in the current word; nothing inside that value is reported separately */
    bool alone;             /* the word is alone on its line, apart from a bullet */
    bool leads;             /* the word is the first of its line, apart from a bullet */
    bool hashed;            /* the current line begins with a hash value, such as an MD5 */
    struct bytes line;
    struct bytes path; /* the last path beginning with a slash that was found in the current word */
    uint8_t delimiter; /* the delimiter of the table that the current line belongs to; 0: the line is in no table */
    enum fingerprints fingerprints;
    enum tlsprint announced; /* the kind of fingerprint that the last heading, such as "JA3 fingerprints", announced */
    /* the values that the report calls TLS fingerprints anywhere in its text; in this set, each value's kind encodes its type of
       fingerprint (enum tlsprint) */
    struct valueset prints;
    enum prose_heading section;
    unsigned depth; /* for prose_heading_within */
    bool enclosed;  /* see EXTRACT_ENCLOSED_BEGIN */
    bool struck;    /* the current word stands between "~~" and "~~" */
    struct valueset marks[MARK_COUNT];
    /* for each group of kinds (kind_group): the report defangs at least one value of that group */
    bool defangs[OBSERVABLE_KIND_COUNT];
    struct buf firsts, values;
    struct arena words, arena; /* temporary memory: `words` for the current word, `arena` for one value */
    bool failed;
};

/* Groups the kinds of value that authors defang alike. Authors who defang domain names do the same to URLs and e-mail addresses,
   but often not to IP addresses. */
static enum observable_kind kind_group(enum observable_kind kind) {
    return kind == OBSERVABLE_URL || kind == OBSERVABLE_EMAIL ? OBSERVABLE_DOMAIN : kind;
}

/* True if the value was defanged in the text. Only its own characters count, not the code around it; a backslash, as in a regular
   expression, does not count. */
static bool is_defanged(struct extracting *extracting, struct bytes text) {
    if (!bytes_equal(observable_refang(text, &extracting->arena), text)) return true;
    if (bytes_equal(extracting->word, extracting->plain)) return false;
    const size_t at = (size_t)(text.data - extracting->plain.data), size = extracting->bare.size;
    const size_t from = at > NEAR_BYTES && at < size ? at - NEAR_BYTES : 0,
                 reach = size - from < 3 * NEAR_BYTES ? size - from : 3 * NEAR_BYTES;
    /* search the original word only for the value's part before any '&', because the report may have written that as "&amp;" */
    const uint8_t *query = memchr(text.data, '&', text.size);
    return !memmem(extracting->bare.data + from, reach, text.data, query ? (size_t)(query - text.data) : text.size);
}

/* True if this apparent domain name is more likely code or a file name: "WScript.Shell", "os.open(", "C:\x\a.zip", "$env.name",
   "setup.py". */
static bool like_code(const struct extracting *extracting, struct bytes name) {
    const uint8_t before = name.data > extracting->plain.data ? name.data[-1] : 0;
    const uint8_t behind = end_of(name) < end_of(extracting->plain) ? *end_of(name) : 0;
    const uint8_t *dot = memrchr(name.data, '.', name.size);
    const bool capital = dot && end_of(name) - dot > 2 && isupper(dot[1]) && islower(dot[2]);
    const bool share = before == '\\' && name.data - extracting->plain.data >= 2 && name.data[-2] == '\\';
    const bool path = among(before, "/\\") && !share && !(name.data - extracting->plain.data >= 2 && name.data[-2] == '/');
    return capital || path || before == '$' || among(behind, "(=") || prose_file_name(name) || extracting->section == PROSE_FILES;
}

/* Returns the byte at distance `offset` from `at`, which points into the current word. Outside the word, the byte is taken from the
   line; outside the line, the result is 0. */
static uint8_t byte_near(const struct extracting *extracting, const uint8_t *at, ptrdiff_t offset) {
    const struct bytes plain = extracting->plain, word = extracting->word, line = extracting->line;
    ptrdiff_t index = at - plain.data + offset;
    if (index >= 0 && index < (ptrdiff_t)plain.size) return plain.data[index];
    index += word.data - line.data + (index < 0 ? 0 : (ptrdiff_t)word.size - (ptrdiff_t)plain.size);
    return index >= 0 && index < (ptrdiff_t)line.size ? line.data[index] : 0;
}

/* Skips bytes that are among `marks`, at most GAP_BYTES of them, starting at `offset` from `at` and moving in the direction `step`.
   Returns the offset at which it stopped. */
static ptrdiff_t marks_skip(const struct extracting *extracting, const uint8_t *at, ptrdiff_t offset, int step, const char *marks) {
    for (int i = 0; i < GAP_BYTES && among(byte_near(extracting, at, offset), marks); i++) offset += step;
    return offset;
}

/* True if a string literal ends next to `at`, in the direction `step`, and is concatenated with another literal, as in the script
   code "w.tr"&"av". */
static bool joint_beside(const struct extracting *extracting, const uint8_t *at, int step) {
    ptrdiff_t offset = marks_skip(extracting, at, step, step, ".-_:?");
    if (!among(byte_near(extracting, at, offset), "\"'")) return false;
    offset = marks_skip(extracting, at, offset + step, step, " ()");
    if (!among(byte_near(extracting, at, offset), "&+")) return false;
    return among(byte_near(extracting, at, marks_skip(extracting, at, offset + step, step, " ()")), "\"'");
}

/* True if this apparent value is only a fragment of a longer string that script code in the report builds by concatenation, as in
   "w.tr"&"av". */
static bool is_piece(const struct extracting *extracting, struct bytes text, bool scheme) {
    const bool begins = scheme && strncasecmp((const char *)text.data, "http", 4) == 0;
    return (!begins && joint_beside(extracting, text.data, -1)) || joint_beside(extracting, end_of(text) - 1, 1);
}

/* True if this apparent IP address is a version number that names a folder: C:\app\1.0.0.0\x.exe, /opt/app/1.0.0.0/x. False for a
   server in a network path, which has more backslashes before it than after it, or follows a prefix such as UNC. */
static bool is_folder(const struct extracting *extracting, struct bytes address) {
    char key[VALUESCAN_KEY_BYTES];
    const ptrdiff_t before = -1 - marks_skip(extracting, address.data, -1, -1, "\\"),
                    behind = marks_skip(extracting, end_of(address), 0, 1, "\\");
    const bool in_path = address.data > extracting->path.data && address.data < end_of(extracting->path) && address.data[-1] == '/';
    const ptrdiff_t separator = in_path ? 1 : before;
    if (separator == 0 || separator > (behind > 1 ? behind : 1) || address.data - extracting->plain.data <= separator) return false;
    const uint8_t parent = address.data[-separator - 1];
    if (!isalnum(parent) && !among(parent, separator == 1 ? ":%)}" : "%)}")) return false;
    (void)valuescan_key(key, extracting->plain, address.data - separator);
    return !key[0] || !fold_find("unc mup lanmanredirector webdavredirector tcp udp ip4", key);
}

/* True if the text is the target of a Markdown link: "[here](text)", "[1]: text". A link that displays its own target is treated as
   a link only inside a sentence. At the start of a line it is a listed indicator that an editor program turned into a link. */
static bool is_link(const struct extracting *extracting, struct bytes text) {
    const size_t front = (size_t)(text.data - extracting->plain.data), back = (size_t)(end_of(extracting->plain) - end_of(text));
    if (back > 2 && memcmp(end_of(text), "](", 2) == 0) {
        const uint8_t *target = end_of(text) + 2;
        const size_t reach = back - 2 < text.size + strlen("https://") ? back - 2 : text.size + strlen("https://");
        return !extracting->leads && memmem(target, reach, text.data, text.size);
    }
    const ptrdiff_t opening = marks_skip(extracting, text.data, -1, -1, " <");
    if (byte_near(extracting, text.data, opening - 1) != ']') return false;
    if (byte_near(extracting, text.data, opening) == ':')
        return extracting->line.data[0] == '[' && among(extracting->line.data[1], "^0123456789");
    const bool shown = front >= text.size + 2 && memcmp(text.data - 2 - text.size, text.data, text.size) == 0;
    return byte_near(extracting, text.data, opening) == '(' && !(shown && extracting->leads);
}

/* True for the "To:" of a mail that was pasted or quoted. */
static bool lists_recipients(struct bytes line) {
    char key[8];
    const uint8_t *colon = memchr(line.data, ':', line.size < 16 ? line.size : 16);
    return colon && fold(key, sizeof key, bytes_of(line.data, (size_t)(colon - line.data)), false) && key[0] && !strchr(key, ' ') &&
           fold_find("to cc bcc an à para aan", key);
}

/* Returns which kind of fingerprint this hash is, according to the label before it, the cell after it or the heading above it.
   TLSPRINT_NONE if none of them names a fingerprint. */
static enum tlsprint fingerprint_of(const struct extracting *extracting, struct bytes hash) {
    uint8_t label[2 * CELL_BYTES];
    size_t size = 0;
    while (size < sizeof label && byte_near(extracting, hash.data, -1 - (ptrdiff_t)size)) size++;
    for (size_t i = 0; i < size; i++) label[i] = byte_near(extracting, hash.data, (ptrdiff_t)i - (ptrdiff_t)size);
    const enum tlsprint labelled = prose_fingerprint(bytes_of(label, size));
    if (labelled != TLSPRINT_NONE) return labelled;
    if (extracting->leads && extracting->fingerprints != FINGERPRINTS_NONE) return extracting->announced;
    ptrdiff_t at = marks_skip(extracting, end_of(hash), 0, 1, " \"`");
    if (!among(byte_near(extracting, end_of(hash), at++), ",;|\t(")) return TLSPRINT_NONE;
    for (size = 0; size < CELL_BYTES; size++) {
        label[size] = byte_near(extracting, end_of(hash), at++);
        if (label[size] == 0 || among(label[size], ",;|\t)")) break;
    }
    /* If another hash follows the next cell, as in "HASH, JA3, HASH", a label in that cell belongs to the second hash and not to
       this one. So count the hexadecimal digits there. */
    size_t digits = 0;
    at = marks_skip(extracting, end_of(hash), at, 1, " \"`");
    while (digits < GAP_BYTES && isxdigit(byte_near(extracting, end_of(hash), at++))) digits++;
    return size < CELL_BYTES && digits < GAP_BYTES ? prose_fingerprint(bytes_of(label, size)) : TLSPRINT_NONE;
}

/* Returns the character that ends this URL, if the URL is a cell in a row: the comma or semicolon that precedes the URL; else the
   delimiter of the current table; else a comma, if the URL begins the line and a comma joins it to a description. 0: there is
   none. */
static uint8_t delimiter_of(const struct extracting *extracting, struct bytes url) {
    const uint8_t before = byte_near(extracting, url.data, -1);
    if (among(before, ",;")) return before;
    if (among(before, "\"'")) return 0;
    if (extracting->delimiter) return extracting->delimiter;
    if (before != 0) return 0;
    const uint8_t *word = end_of(url);
    while (word > url.data && isalnum(word[-1])) word--;
    const bool described = word < end_of(url) && isalpha(*word) && byte_near(extracting, end_of(url), 0) == ' ' &&
                           isalnum(byte_near(extracting, end_of(url), 1));
    return described && word > url.data && word[-1] == ',' ? ',' : 0;
}

static void mark(struct extracting *extracting, enum mark which, struct observable value) {
    extracting->failed |= !valueset_add(&extracting->marks[which], value);
}

static bool marked(const struct extracting *extracting, enum mark which, struct observable value) {
    return valueset_has(&extracting->marks[which], value.kind, value.value);
}

static void value_note(struct extracting *extracting, struct observable value, bool defanged, enum extract_aside aside,
                       struct bytes text) {
    if (!marked(extracting, SEEN, value)) {
        /* The value's offset in the report. It is slightly off if defanging was undone in this word, but good enough to find the
           sentence around the value. */
        const size_t start = (size_t)(extracting->word.data - extracting->text.data) + (size_t)(text.data - extracting->plain.data);
        const struct first first = {value.kind, aside, extracting->values.size, value.value.size, start, start + text.size};
        buf_put_raw(&extracting->firsts, &first, sizeof first);
        buf_put(&extracting->values, value.value);
        mark(extracting, SEEN, value);
    }
    /* People mask their own e-mail addresses against harvesters, so a masked one says nothing about the other values. */
    extracting->defangs[kind_group(value.kind)] |= defanged && !extracting->enclosed && value.kind != OBSERVABLE_EMAIL;
    const struct bytes remark = bytes_of(end_of(extracting->word), (size_t)(end_of(extracting->line) - end_of(extracting->word)));
    if (extracting->struck || (extracting->leads && (extracting->section == PROSE_HARMLESS || judgement_harmless(remark))))
        mark(extracting, HARMLESS, value);
    if (aside == EXTRACT_INDICATOR && extracting->enclosed) mark(extracting, LISTED, value);
    if (defanged) mark(extracting, DEFANGED, value);
    if (aside == EXTRACT_INDICATOR) mark(extracting, FIRM, value);
    if (aside == EXTRACT_INDICATOR && extracting->alone && value.kind != OBSERVABLE_URL) mark(extracting, LISTED, value);
}

static void fingerprint_note(struct extracting *extracting, const struct reading *reading, enum tlsprint print) {
    if (!tlsprint_fits(print, reading->value)) print = reading->print != TLSPRINT_NONE ? reading->print : TLSPRINT_OTHER;
    /* A valueset stores pairs of kind and value, so encode the fingerprint's type as a kind. The offset OBSERVABLE_EMAIL keeps it
       clear of the kinds of addresses and URLs, which a valueset handles specially. */
    const struct observable entry = {(enum observable_kind)(OBSERVABLE_EMAIL + (unsigned)print), reading->value.value};
    extracting->failed |= !valueset_add(&extracting->prints, entry);
}

static enum tlsprint fingerprint_noted(const struct extracting *extracting, struct observable value) {
    for (unsigned print = TLSPRINT_JA3; value.kind >= OBSERVABLE_MD5 && print < TLSPRINT_COUNT; print++)
        if (valueset_has(&extracting->prints, OBSERVABLE_EMAIL + print, value.value)) return (enum tlsprint)print;
    return TLSPRINT_NONE;
}

/* Returns the part of the scanned text to parse as the token's value: a URL is trimmed, and an IPv6 network gets its prefix
   length. */
static struct bytes token_text(const struct extracting *extracting, const struct valuescan_token *token) {
    struct bytes text = token->text;
    const uint8_t *end = end_of(text), *limit = end_of(extracting->plain);
    if (token->kind == VALUESCAN_URL) return url_cut(token, delimiter_of(extracting, text));
    if (token->kind != VALUESCAN_ADDRESS || token->value.kind != OBSERVABLE_IPV6 || end == limit || *end != '/') return text;
    uint8_t network[ADDRESS_IPV6_BYTES];
    while (++end < limit && isdigit(*end)) continue;
    const struct bytes with_length = bytes_of(text.data, (size_t)(end - text.data));
    return address_ipv6(network, with_length) && memcmp(network, token->value.value.data, 16) == 0 ? with_length : text;
}

/* True if a valid address or other observable that the text has not defanged is probably meant as one, and is not a version number
   or a piece of code. */
static bool plausible(const struct extracting *extracting, const struct valuescan_token *token) {
    if (token->unsure) return false;
    if (token->kind != VALUESCAN_ADDRESS) return true;
    /* only addresses in 2000::/3 (global unicast) are plausible; this rules out code such as "add::face" */
    if (token->value.kind == OBSERVABLE_IPV6) return token->value.value.data[0] >> 5 == 1;
    struct valuescan_token in_text = *token;
    if (token->text.data != extracting->plain.data) return !valuescan_version(extracting->plain, token);
    in_text.text.data = extracting->word.data;
    return !valuescan_version(extracting->text, &in_text);
}

/* Is the host one number, as in http://3325256711/? Small numbers are no public address. */
static bool hides_address(struct bytes host) {
    uint8_t address[ADDRESS_IPV4_BYTES];
    return url_numeric_host(address, host) && address[0] != 0;
}

static void token_take(void *context, const struct valuescan_token *token) {
    struct extracting *extracting = context;
    struct reading reading;
    const char *reason;
    if (token->kind == VALUESCAN_PATH) extracting->path = token->text;
    if (token->kind == VALUESCAN_PATH || token->text.data < extracting->covered) return;
    const struct bytes text = token_text(extracting, token);
    const bool url = token->kind == VALUESCAN_URL, scheme = url && token->host.data != text.data;
    const uint8_t *at = token->kind == VALUESCAN_EMAIL ? memrchr(text.data, '@', text.size) : NULL;
    const struct bytes host = at ? bytes_of(at + 1, (size_t)(end_of(text) - at) - 1) : url ? token->host : text;
    /* no known domain follows the @, so this is not an e-mail address; an example is "name.example (at) noon" */
    if (at && !(memchr(host.data, '.', host.size) && reading_top_known(host))) {
        if (memchr(extracting->word.data, ' ', extracting->word.size))
            valuescan_text(bytes_of(text.data, (size_t)(at - text.data)), token_take, context);
        return;
    }
    /* the host of a URL with a scheme is never reported separately, even if the URL turns out to be invalid */
    if (scheme) extracting->covered = end_of(text);
    if (scheme && !memchr(host.data, '.', host.size) && !memchr(host.data, ':', host.size) && !hides_address(host)) return;
    arena_reset(&extracting->arena);
    if (reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, text, &extracting->arena, &reason) != OK) return;
    const enum observable_kind kind = reading.value.kind;
    const bool defanged = token->kind != VALUESCAN_HASH && is_defanged(extracting, text);
    if ((kind == OBSERVABLE_TEXT && reading.print == TLSPRINT_NONE) || (!defanged && !plausible(extracting, token))) return;
    const bool name = kind == OBSERVABLE_DOMAIN || (kind == OBSERVABLE_URL && !scheme && !isdigit(host.data[host.size - 1]));
    enum extract_aside aside = EXTRACT_INDICATOR;
    if (!defanged && name && like_code(extracting, host)) aside = EXTRACT_CODE;
    if (!defanged && kind_group(kind) == OBSERVABLE_DOMAIN &&
        (prose_cites(extracting->section) || is_link(extracting, text) || (at && lists_recipients(extracting->line))))
        aside = EXTRACT_CITED;
    if (kind == OBSERVABLE_URL && scheme && extracting->section == PROSE_REFERENCES) aside = EXTRACT_CITED;
    const struct bytes front = bytes_of(extracting->line.data, extracting->line.size > 5 ? 5 : 0);
    if (bytes_equal_text(front, LINK_BEHIND_TEXT)) aside = EXTRACT_LINKED;
    if (bytes_begins(extracting->line, EXTRACT_FORWARDER_SIGN)) aside = EXTRACT_FORWARDER;
    if (aside != EXTRACT_CODE) extracting->covered = end_of(text);
    const bool numeric = kind == OBSERVABLE_IPV4 || (url && !scheme && !name);
    if (!defanged && (is_piece(extracting, text, scheme) || (numeric && is_folder(extracting, host)))) {
        aside = EXTRACT_CODE;
        extracting->covered = end_of(text);
    }
    const enum tlsprint print = token->kind == VALUESCAN_HASH ? fingerprint_of(extracting, text) : TLSPRINT_NONE;
    if (print != TLSPRINT_NONE || reading.print != TLSPRINT_NONE) fingerprint_note(extracting, &reading, print);
    extracting->hashed |= token->kind == VALUESCAN_HASH && extracting->leads;
    value_note(extracting, reading.value, defanged, aside, text);
}

/* In a sentence, such a word is more likely a prompt or a package: "root@host", "lib@1.2". */
static void broken_email_look(struct extracting *extracting) {
    struct reading reading;
    const char *reason;
    const struct bytes text = extracting->plain;
    if (!extracting->alone || !memchr(text.data, '@', text.size)) return;
    if (reading_value(&reading, OBSERVABLE_TEXT, READING_PUBLISH, text, &extracting->words, &reason) == OK) return;
    if (extracting->covered == text.data &&
        reading_value(&reading, OBSERVABLE_TEXT, READING_SEARCH, text, &extracting->words, &reason) == OK &&
        reading.value.kind == OBSERVABLE_EMAIL)
        value_note(extracting, reading.value, false, EXTRACT_BROKEN, text);
}

/* A number in a link is part of that address. */
static void cves_look(struct extracting *extracting) {
    uint8_t room[CVE_BYTES_MAX];
    struct bytes rest = extracting->plain;
    const uint8_t *link = memmem(rest.data, rest.size, "://", 3);
    const enum extract_aside aside = prose_cites(extracting->section) ? EXTRACT_CITED : EXTRACT_INDICATOR;
    if (link) rest.size = (size_t)(link - rest.data);
    for (struct bytes number; (number = cve_next(room, &rest)).size > 0;)
        value_note(extracting, (struct observable){OBSERVABLE_TEXT, number}, false, aside,
                   bytes_of(rest.data - number.size, number.size));
}

static void word_look(struct extracting *extracting, struct bytes word) {
    if (word.size < 4) return;
    arena_reset(&extracting->words);
    struct bytes plain = observable_refang(word, &extracting->words);
    if (unescape_line(&extracting->unescaped, plain, unescape_backslashes(plain, true) == UNESCAPE_SURE))
        plain = bytes_of_buf(&extracting->unescaped);
    buf_clear(&extracting->bare);
    for (size_t i = 0; i < word.size && plain.data != word.data; i++)
        if (word.data[i] != '\\') buf_put_u8(&extracting->bare, word.data[i]);
    extracting->failed |= extracting->bare.failed || extracting->unescaped.failed;
    extracting->word = word;
    extracting->plain = plain;
    extracting->covered = plain.data;
    extracting->path = bytes_of(plain.data, 0);
    if (!extracting->failed) cves_look(extracting);
    if (!extracting->failed) valuescan_text(plain, token_take, extracting);
    if (!extracting->failed) broken_email_look(extracting);
}

/* Carries the context of the line just read over to the next lines: whether they are in a table or in a list of fingerprints. A
   table ends at an empty line, and such a list at the first line that is not a fingerprint. */
static void line_remember(struct extracting *extracting) {
    const struct bytes line = extracting->line;
    bool worded = false;
    for (size_t i = 0; i < line.size && !worded; i++) worded = isalnum(line.data[i]);
    if (line.size == 0 || !extracting->delimiter) extracting->delimiter = prose_table_header(line);
    if (extracting->hashed) {
        if (extracting->fingerprints == FINGERPRINTS_ANNOUNCED) extracting->fingerprints = FINGERPRINTS_LISTED;
    } else if (worded || extracting->fingerprints == FINGERPRINTS_LISTED) {
        const bool heading = worded && (line.size <= CELL_BYTES || line.data[line.size - 1] == ':') && !extracting->delimiter;
        extracting->announced = heading ? prose_fingerprint(line) : TLSPRINT_NONE;
        extracting->fingerprints = extracting->announced != TLSPRINT_NONE ? FINGERPRINTS_ANNOUNCED : FINGERPRINTS_NONE;
    }
}

static void line_look(struct extracting *extracting, struct bytes line) {
    const enum prose_heading heading = prose_heading_within(line, &extracting->depth);
    bool first = true;
    size_t struck_end = 0;
    if (line.size >= 4 &&
        (memmem(line.data, line.size, EXTRACT_ENCLOSED_BEGIN, 4) || memmem(line.data, line.size, EXTRACT_ENCLOSED_END, 4))) {
        extracting->enclosed = memmem(line.data, line.size, EXTRACT_ENCLOSED_BEGIN, 4) != NULL;
        extracting->section = PROSE_NO_HEADING;
    }
    extracting->section = prose_section_after(extracting->section, line);
    if (heading != PROSE_NO_HEADING && !extracting->enclosed) extracting->section = heading;
    while (line.size > 0 && is_blank(line.data[line.size - 1])) line.size--;
    extracting->line = line;
    extracting->hashed = false;
    for (size_t at = 0; at < line.size;) {
        while (is_blank(line.data[at])) at++;
        const size_t start = at;
        for (size_t size = 1; at < line.size && size > 0; at += size)
            size = is_blank(line.data[at]) ? observable_spaced_fang_size(bytes_of(line.data + at, line.size - at)) : 1;
        const struct bytes word = bytes_of(line.data + start, at - start);
        extracting->alone = first && at == line.size && isalnum(word.data[0]) && isalnum(line.data[at - 1]);
        if ((word.data[0] == '~' || word.data[0] == '<') && start >= struck_end && !extracting->enclosed) {
            const size_t size =
                prose_struck_size(bytes_of(word.data, line.size - start < NEAR_BYTES ? line.size - start : NEAR_BYTES));
            struck_end = size > 0 ? start + size : struck_end;
        }
        extracting->struck = start < struck_end;
        extracting->leads = first;
        first = first && word.size < 4 && !isalpha(word.data[0]);
        word_look(extracting, word);
    }
    line_remember(extracting);
}

static void values_tell(const struct extracting *extracting, extract_found *found, void *context) {
    uint8_t sentence[EXTRACT_SENTENCE_BYTES];
    for (size_t at = 0; at < extracting->firsts.size; at += sizeof(struct first)) {
        struct first first;
        memcpy(&first, extracting->firsts.data + at, sizeof first);
        struct extract_value told = {.value = {first.kind, bytes_of(extracting->values.data + first.value_at, first.value_size)}};
        told.defanged = marked(extracting, DEFANGED, told.value);
        told.print = fingerprint_noted(extracting, told.value);
        if (marked(extracting, HARMLESS, told.value))
            told.aside = EXTRACT_HARMLESS;
        else if (told.print != TLSPRINT_NONE)
            told.aside = EXTRACT_FINGERPRINT;
        else if (!marked(extracting, FIRM, told.value))
            told.aside = first.aside;
        else if (!told.defanged && first.kind != OBSERVABLE_TEXT && extracting->defangs[kind_group(first.kind)] &&
                 !marked(extracting, LISTED, told.value))
            told.aside = EXTRACT_PLAIN;
        const size_t end = first.end < extracting->text.size ? first.end : extracting->text.size;
        told.sentence = sentence_of(extracting->text, first.start < end ? first.start : end, end, sentence);
        found(context, &told);
    }
}

enum err extract_text(struct bytes text, extract_found *found, void *context) {
    struct extracting extracting = {0};
    struct buf plain = {0}, joined = {0};
    wrapped_links_undo(&plain, reading_plain(text, &extracting.words));
    if (!plain.failed) unwrap_text(&joined, plain.data, plain.size);
    extracting.failed = plain.failed || joined.failed;
    buf_free(&plain);
    for (size_t i = 0; i < MARK_COUNT; i++) extracting.failed |= !valueset_init(&extracting.marks[i], 1);
    extracting.failed |= !valueset_init(&extracting.prints, 1);
    text = extracting.text = bytes_of_buf(&joined);
    for (size_t at = 0, size; at < text.size && !extracting.failed; at += size + 1) {
        const uint8_t *newline = memchr(text.data + at, '\n', text.size - at);
        size = newline ? (size_t)(newline - text.data) - at : text.size - at;
        line_look(&extracting, bytes_of(text.data + at, size));
    }
    const bool failed = extracting.failed || extracting.firsts.failed || extracting.values.failed;
    if (!failed) values_tell(&extracting, found, context);
    for (size_t i = 0; i < MARK_COUNT; i++) valueset_free(&extracting.marks[i]);
    valueset_free(&extracting.prints);
    buf_free(&joined);
    buf_free(&extracting.bare);
    buf_free(&extracting.unescaped);
    buf_free(&extracting.firsts);
    buf_free(&extracting.values);
    arena_free(&extracting.words);
    arena_free(&extracting.arena);
    return failed ? ERR_MEMORY : OK;
}
