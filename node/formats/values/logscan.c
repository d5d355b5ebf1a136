#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/logscan.h"

#include "crypto/units.h"
#include "node/base/texts.h"
#include "node/formats/text/unescape.h"
#include "node/formats/values/address.h"
#include "node/formats/values/logurl.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/logpersons.h"

#include <strings.h>

static const struct {
    const char *name, *text;
} doubts[] = {
    [LOGSCAN_SURE] = {"none", "none"},
    [LOGSCAN_NO_QUERY] = {"no-query", "the log has no query"},
    [LOGSCAN_OTHER_QUERY] = {"other-query", "the query differs"},
    [LOGSCAN_NO_PATH] = {"no-path", "the log has only the host"},
    [LOGSCAN_AMBIGUOUS] = {"ambiguous", "the line can be read in two ways"},
    [LOGSCAN_REVERSE] = {"reverse", "its name was looked up in DNS"},
    [LOGSCAN_NO_COUNTRY] = {"no-country", "the line or the record does not name the country"},
    [LOGSCAN_SIMILAR_NAME] = {"similar-name", "the same date of birth, and a name with the same consonants"},
};

const char *logscan_doubt_name(enum logscan_doubt doubt) { return doubts[doubt].name; }
const char *logscan_doubt_text(enum logscan_doubt doubt) { return doubts[doubt].text; }

void logline_tell(const struct logline *line, struct observable held, enum logscan_doubt doubt) {
    line->scan->found(line->scan->context, line->written, held, line->guessed && doubt == LOGSCAN_SURE ? LOGSCAN_AMBIGUOUS : doubt);
}

bool logline_sought(const struct logline *line, struct observable value, enum logscan_doubt doubt) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (!valueset_has(line->scan->set, value.kind, value.value)) value = search_key_of(value, room);
    if (!valueset_has(line->scan->set, value.kind, value.value)) return false;
    logline_tell(line, value, doubt);
    return true;
}

/* Passes a value of a log line to the caller's `met` callback, which gets every value, whether or not it is an indicator. Does
   nothing while the line is scanned a second time with doubtful escapes undone, because its values would then be counted twice. */
static void meet(const struct logline *line, struct observable value) {
    if (line->scan->met && !line->guessed) line->scan->met(line->scan->context, value);
}

static bool normal(const struct logline *line, struct observable *out, enum observable_kind kind, struct bytes text) {
    const char *reason;
    arena_reset(&line->scan->arena);
    return observable_normalise(out, kind, text, &line->scan->arena, &reason) == OK && out->kind == kind;
}

/* --- names --- */

/* Passes a word of the log line to the callback for observed values if the word looks like a domain name rather than a file name or
   a version number: its last label has only letters, or is internationalised. */
static void name_meet(const struct logline *line, struct bytes name) {
    uint8_t lowered[DOMAIN_BYTES_MAX];
    const uint8_t *dot = memrchr(name.data, '.', name.size);
    if (!dot || name.size > sizeof lowered) return;
    struct bytes last = bytes_of(dot + 1, (size_t)(name.data + name.size - dot) - 1);
    bool international = last.size > 4 && strncasecmp((const char *)last.data, "xn--", 4) == 0;
    for (size_t i = 0; i < name.size; i++) {
        lowered[i] = ascii_lower(name.data[i]);
        bool letter = lowered[i] >= 'a' && lowered[i] <= 'z';
        if (name.data + i > dot && !letter && !international) return;
        if (lowered[i] == '.' && i > 0 && lowered[i - 1] == '.') return;
    }
    if (last.size > 1) meet(line, (struct observable){OBSERVABLE_DOMAIN, bytes_of(lowered, name.size)});
}

/* Looks up each parent domain, shortest first, and then the name itself. The hash is extended label by label, so this takes one
   pass. */
static void names_look(const struct logline *line, struct bytes name) {
    const struct valueset *set = line->scan->set;
    struct observable held;
    uint64_t hash = valueset_begin(set);
    size_t dots = 0;
    for (size_t i = name.size; i-- > 0 && name.size - i <= DOMAIN_BYTES_MAX;) {
        hash = valueset_byte(hash, ascii_lower(name.data[i]));
        dots += name.data[i] == '.';
        if (dots > 0 && (i == 0 || name.data[i - 1] == '.') && valueset_has_hash(set, valueset_end(hash, OBSERVABLE_DOMAIN)) &&
            normal(line, &held, OBSERVABLE_DOMAIN, bytes_of(name.data + i, name.size - i)))
            logline_tell(line, held, LOGSCAN_SURE);
    }
}

/* Looks up the IP address that a reverse DNS name spells backwards: "9.113.0.203.in-addr.arpa", or 32 digits before "ip6.arpa" (RFC
   1035 3.5, RFC 3596 2.5). */
static void reverse_look(const struct logline *line, struct bytes name) {
    uint8_t bytes[ADDRESS_IPV6_BYTES] = {0}, digits[32];
    const char *end = (const char *)name.data + name.size;
    struct observable address = {OBSERVABLE_IPV4, bytes_of(bytes, ADDRESS_IPV4_BYTES)};
    if (name.size == 72 && strncasecmp(end - 9, ".ip6.arpa", 9) == 0) {
        for (size_t i = 0; i < sizeof digits; i++) digits[i] = name.data[62 - 2 * i];
        if (!hex_decode(bytes, 16, bytes_of(digits, sizeof digits))) return;
        bytes[16] = 128;
        address = (struct observable){OBSERVABLE_IPV6, bytes_of(bytes, sizeof bytes)};
    } else {
        if (name.size < 20 || strncasecmp(end - 13, ".in-addr.arpa", 13) != 0) return;
        if (!address_ipv4(bytes, bytes_of(name.data, name.size - 13))) return;
        put_be32(bytes, __builtin_bswap32(get_be32(bytes)));
    }
    if (valueset_has_address(line->scan->set, address)) logline_tell(line, address, LOGSCAN_REVERSE);
}

static void ascii_name_look(const struct logline *line, struct bytes name) {
    if (line->scan->met) name_meet(line, name);
    if (line->scan->set->kinds[OBSERVABLE_DOMAIN]) names_look(line, name);
    if (ascii_lower(name.data[name.size - 1]) == 'a') reverse_look(line, name);
}

/* Looks for a name with non-ASCII characters in Punycode, the form in which the set has it. False: it is no valid name. */
static bool international_name_look(const struct logline *line, struct bytes name) {
    uint8_t ascii[ITEM_VALUE_BYTES_MAX];
    struct observable value;
    if (!normal(line, &value, OBSERVABLE_DOMAIN, name)) return false;
    memcpy(ascii, value.value.data, value.value.size);
    ascii_name_look(line, bytes_of(ascii, value.value.size));
    return true;
}

static void name_look(struct logline *line, struct bytes name) {
    uint8_t all = 0;
    for (size_t i = 0; i < name.size; i++) all |= name.data[i];
    if (all < 0x80)
        ascii_name_look(line, name);
    else if (!international_name_look(line, name))
        return;
    logurl_host(line, name);
}

/* --- all kinds --- */

/* True if this apparent IP address is a version number. If it begins a decoded URL parameter, the product name is looked for in the
   undecoded text around that parameter: "Chrome/128.0.0.0%20Safari". */
static bool is_version(const struct logline *line, const struct valuescan_token *token) {
    if (token->text.data != line->text.data || line->outer.size == 0) return valuescan_version(line->text, token);
    struct valuescan_token written = *token;
    written.text.data = memmem(line->outer.data, line->outer.size - 1, token->text.data, token->text.size);
    return written.text.data && written.text.data[token->text.size] == '%' && valuescan_version(line->outer, &written);
}

static void address_look(struct logline *line, const struct valuescan_token *token) {
    /* skip the alternative reading of an IPv6 address (last group as a port) if its first reading already matched */
    if (token->unsure && line->address_held && token->value.kind == OBSERVABLE_IPV6) return;
    line->address_held = valueset_has_address(line->scan->set, token->value);
    if ((line->address_held || line->scan->met) && is_version(line, token)) return;
    if (!token->unsure) meet(line, token->value);
    if (line->address_held) logline_tell(line, token->value, token->unsure ? LOGSCAN_AMBIGUOUS : LOGSCAN_SURE);
    logurl_host(line, token->text);
}

/* Looks up a hash from a log line among the indicators. An MD5 is also looked up as text, because a JA3 fingerprint looks the same
   and is indexed as text. */
static void hash_look(const struct logline *line, struct observable hash) {
    char digits[2 * VALUESCAN_HASH_BYTES + 1];
    meet(line, hash);
    if (valueset_has(line->scan->set, hash.kind, hash.value)) logline_tell(line, hash, LOGSCAN_SURE);
    if (hash.kind != OBSERVABLE_MD5 || !line->scan->set->kinds[OBSERVABLE_TEXT]) return;
    hex_encode(digits, hash.value);
    (void)logline_sought(line, (struct observable){OBSERVABLE_TEXT, bytes_of_text(digits)}, LOGSCAN_SURE);
}

static void token_look(void *context, const struct valuescan_token *token) {
    struct logline *line = context;
    const struct valueset *set = line->scan->set;
    struct observable value;
    switch (token->kind) {
    case VALUESCAN_ADDRESS: address_look(line, token); break;
    case VALUESCAN_NAME: name_look(line, token->text); break;
    case VALUESCAN_URL: logurl_whole(line, token); break;
    case VALUESCAN_PATH: line->path = true; break;
    case VALUESCAN_HASH: hash_look(line, token->value); break;
    case VALUESCAN_FINGERPRINT: (void)logline_sought(line, token->value, LOGSCAN_SURE); break;
    case VALUESCAN_EMAIL:
        if (!(line->scan->met || set->kinds[OBSERVABLE_EMAIL]) || !normal(line, &value, OBSERVABLE_EMAIL, token->text)) break;
        meet(line, value);
        (void)logline_sought(line, value, LOGSCAN_SURE);
        break;
    }
}

/* --- lines --- */

static void layer_look(struct logline line, size_t depth);

static void inner_look(struct logline line, size_t depth, bool guessed, struct bytes outer) {
    const struct buf *inner = &line.scan->layers[depth];
    line.scan->failed |= inner->failed;
    layer_look((struct logline){.scan = line.scan,
                                .written = line.written,
                                .text = bytes_of_buf(inner),
                                .outer = outer,
                                .guessed = line.guessed || guessed},
               depth + 1);
}

/* Scans a log line, and recurses for each further layer of escaping. Escapes that are certain are undone before anything is looked
   for. Two things are scanned both decoded and as they are: a URL's parameters, because its escapes are part of the URL, and
   backslashes that may belong to a Windows path. */
static void layer_look(struct logline line, size_t depth) {
    struct buf *inner = depth < LOGSCAN_LAYERS ? &line.scan->layers[depth] : NULL;
    const enum unescape_backslashes backslashes = unescape_backslashes(line.text, depth > 0);
    if (inner && unescape_line(inner, line.text, backslashes == UNESCAPE_SURE)) {
        inner_look(line, depth, false, line.outer);
        return;
    }
    valuescan_text(line.text, token_look, &line);
    logurl_parts(&line);
    if (line.scan->set->terms != 0) logpersons_look(&line);
    for (struct bytes rest = line.text, from = rest; inner && unescape_parameter(inner, &rest); from = rest)
        inner_look(line, depth, false, bytes_of(from.data, from.size - rest.size));
    if (inner && backslashes == UNESCAPE_GUESS && !line.guessed && unescape_line(inner, line.text, true))
        inner_look(line, depth, true, line.outer);
}

/* Returns the end of the text before a line, of which `scanned` is the part in this call. */
static struct bytes before_of(const struct logscan *scan, uint8_t room[static 2 * LOGSCAN_BEFORE_BYTES], struct bytes scanned) {
    const size_t size = scan->before.size < LOGSCAN_BEFORE_BYTES ? scan->before.size : LOGSCAN_BEFORE_BYTES;
    if (size == 0 || scanned.size >= LOGSCAN_BEFORE_BYTES) return scanned;
    memcpy(room, scan->before.data + scan->before.size - size, size);
    memcpy(room + size, scanned.data, scanned.size);
    return bytes_of(room, size + scanned.size);
}

void logscan_lines(struct logscan *scan, struct bytes lines) {
    uint8_t room[2 * LOGSCAN_BEFORE_BYTES];
    const uint8_t *at = lines.data, *end = at + lines.size;
    while (at < end) {
        const uint8_t *stop = memchr(at, '\n', (size_t)(end - at));
        struct bytes line = bytes_of(at, (size_t)((stop ? stop : end) - at));
        if (line.size > 0 && line.data[line.size - 1] == '\r') line.size--;
        const struct logline whole = {.scan = scan, .written = line, .text = line};
        layer_look(whole, 0);
        if (scan->set->terms != 0) logpersons_zone(&whole, before_of(scan, room, bytes_of(lines.data, (size_t)(at - lines.data))));
        scan->lines++;
        at = stop ? stop + 1 : end;
    }
}

void logscan_free(struct logscan *scan) {
    arena_free(&scan->arena);
    for (size_t i = 0; i < LOGSCAN_LAYERS; i++) buf_free(&scan->layers[i]);
}
