#define _GNU_SOURCE /* memrchr */
#include "node/formats/values/logscan.h"

#include "node/formats/values/address.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/sought.h"

#include <string.h>
#include <strings.h>

/* Byte classes. A word is a run of bytes of any of these classes; all other bytes separate values. */
enum class {
    DIGIT = 1,
    HEX = 2,
    LETTER = 4, /* g to z */
    DOT = 8,
    COLON = 16,
    AT = 32,
    OTHER = 64, /* in names and before an @: - _ + % */
    HIGH = 128, /* of UTF-8 */
};

static const uint8_t classes[256] = {
    ['0' ... '9'] = DIGIT,  ['a' ... 'f'] = HEX, ['A' ... 'F'] = HEX, ['g' ... 'z'] = LETTER, ['G' ... 'Z'] = LETTER, ['.'] = DOT,
    [':'] = COLON,          ['@'] = AT,          ['-'] = OTHER,       ['_'] = OTHER,          ['+'] = OTHER,          ['%'] = OTHER,
    [0x80 ... 0xff] = HIGH,
};

#define PLACES_MAX 8  /* hosts and paths of one line that may belong together */
#define PORTS_MAX  16 /* and numbers that may be the port */

struct line {
    struct logscan *scan;
    struct bytes text;
    struct bytes hosts[PLACES_MAX], paths[PLACES_MAX];
    bool with_port[PLACES_MAX]; /* a held URL at this host names one */
    size_t host_count, path_count;
};

static uint8_t lower(uint8_t byte) { return byte >= 'A' && byte <= 'Z' ? byte | 0x20 : byte; }

static void tell(const struct line *line, enum observable_kind kind, struct bytes value) {
    line->scan->found(line->scan->context, line->text, (struct observable){kind, value});
}

static void meet(const struct line *line, enum observable_kind kind, struct bytes value) {
    if (line->scan->met) line->scan->met(line->scan->context, (struct observable){kind, value});
}

/* Values of this kind are looked at. */
static bool wanted(const struct line *line, enum observable_kind kind) { return line->scan->met || line->scan->set->kinds[kind]; }

/* An e-mail address or a URL: as its author wrote it, else in the form that logs have. */
static bool sought_tell(const struct line *line, struct observable value) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (!valueset_has(line->scan->set, value.kind, value.value)) value = sought_form(value, room);
    if (!valueset_has(line->scan->set, value.kind, value.value)) return false;
    tell(line, value.kind, value.value);
    return true;
}

/* --- names --- */

static void name_tell(const struct line *line, struct bytes name) {
    struct observable held;
    const char *reason;
    arena_reset(&line->scan->arena);
    if (observable_normalise(&held, OBSERVABLE_DOMAIN, name, &line->scan->arena, &reason) == OK) tell(line, held.kind, held.value);
}

/* `hash`: of its name, begun. Does a held URL have it as host? */
static bool host_held(const struct valueset *set, unsigned kind, uint64_t hash) {
    return set->kinds[kind] && valueset_has_hash(set, valueset_end(hash, kind));
}

static void host_look(struct line *line, struct bytes text, uint64_t hash) {
    const struct valueset *set = line->scan->set;
    if (line->host_count == PLACES_MAX || !host_held(set, VALUESET_URL_HOST, hash)) return;
    line->with_port[line->host_count] = host_held(set, VALUESET_URL_PORT, hash);
    line->hosts[line->host_count++] = text;
}

/* Is it a name, and not a file or a version? Its last label has letters only, or is an international one. */
static void name_meet(const struct line *line, struct bytes name) {
    uint8_t lowered[253];
    const uint8_t *dot = memrchr(name.data, '.', name.size);
    if (!line->scan->met || !dot || name.size > sizeof lowered) return;
    struct bytes last = bytes_of(dot + 1, (size_t)(name.data + name.size - dot) - 1);
    bool international = last.size > 4 && strncasecmp((const char *)last.data, "xn--", 4) == 0;
    for (size_t i = 0; i < name.size; i++) {
        lowered[i] = lower(name.data[i]);
        bool letter = lowered[i] >= 'a' && lowered[i] <= 'z';
        if ((name.data + i > dot && !letter && !international) || strchr("+%", lowered[i])) return;
        if (lowered[i] == '.' && i > 0 && lowered[i - 1] == '.') return;
    }
    if (last.size > 1) meet(line, OBSERVABLE_DOMAIN, bytes_of(lowered, name.size));
}

/* The name, then each one above it, from the last label on: the hash goes on where the last dot left it. `written`: as the line has
   it. */
static void name_look(struct line *line, struct bytes name, struct bytes written) {
    const struct valueset *set = line->scan->set;
    uint64_t hash = valueset_begin(set);
    bool dotted = false;
    for (size_t i = name.size; i-- > 0;) {
        uint8_t byte = lower(name.data[i]);
        if (byte == '.' && dotted && set->kinds[OBSERVABLE_DOMAIN] && valueset_has_hash(set, valueset_end(hash, OBSERVABLE_DOMAIN)))
            name_tell(line, bytes_of(name.data + i + 1, name.size - i - 1));
        dotted = dotted || byte == '.';
        hash = valueset_byte(hash, byte);
    }
    if (set->kinds[OBSERVABLE_DOMAIN] && valueset_has_hash(set, valueset_end(hash, OBSERVABLE_DOMAIN))) name_tell(line, name);
    host_look(line, written, hash);
}

/* Other alphabets: the set has the name as DNS does. */
static void name_international(struct line *line, struct bytes name) {
    struct observable held;
    const char *reason;
    arena_reset(&line->scan->arena);
    if (observable_normalise(&held, OBSERVABLE_DOMAIN, name, &line->scan->arena, &reason) != OK || held.kind != OBSERVABLE_DOMAIN)
        return;
    uint8_t copy[ITEM_VALUE_BYTES_MAX];
    memcpy(copy, held.value.data, held.value.size);
    meet(line, OBSERVABLE_DOMAIN, bytes_of(copy, held.value.size));
    name_look(line, bytes_of(copy, held.value.size), name);
}

/* --- addresses --- */

static void address_look(struct line *line, enum observable_kind kind, struct bytes text, struct bytes value) {
    const struct valueset *set = line->scan->set;
    meet(line, kind, value);
    if (valueset_has_address(set, (struct observable){kind, value})) tell(line, kind, value);
    if (!set->kinds[VALUESET_URL_HOST]) return;
    uint64_t hash = valueset_begin(set);
    for (size_t i = text.size; i-- > 0;) hash = valueset_byte(hash, text.data[i]);
    host_look(line, text, hash);
}

/* tcpdump writes a port behind a fifth dot. */
static void ipv4_look(struct line *line, struct bytes text) {
    uint8_t value[ADDRESS_IPV4_BYTES];
    size_t dots = 0, end = text.size;
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] == '.' && ++dots == 4) end = i;
    if (dots == 3 || dots == 4) {
        text.size = end;
        if (address_ipv4(value, text)) address_look(line, OBSERVABLE_IPV4, text, bytes_of(value, sizeof value));
    }
}

static void ipv6_look(struct line *line, struct bytes text) {
    static const uint8_t mapped[12] = {[10] = 0xff, 0xff};
    uint8_t value[ADDRESS_IPV6_BYTES];
    const uint8_t *port = memrchr(text.data, '.', text.size); /* as tcpdump writes it */
    if (!address_ipv6(value, text) && (!port || !address_ipv6(value, bytes_of(text.data, (size_t)(port - text.data))))) return;
    if (memcmp(value, mapped, sizeof mapped) == 0) {
        uint8_t ipv4[ADDRESS_IPV4_BYTES] = {value[12], value[13], value[14], value[15], 32};
        address_look(line, OBSERVABLE_IPV4, text, bytes_of(ipv4, sizeof ipv4));
    } else {
        address_look(line, OBSERVABLE_IPV6, text, bytes_of(value, sizeof value));
    }
}

/* --- hashes and e-mail addresses --- */

static void digest_look(struct line *line, struct bytes text) {
    static const struct {
        size_t size;
        enum observable_kind kind;
    } known[] = {{32, OBSERVABLE_MD5}, {40, OBSERVABLE_SHA1}, {64, OBSERVABLE_SHA256}, {128, OBSERVABLE_SHA512}};
    uint8_t value[64];
    for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
        if (text.size != known[i].size || !wanted(line, known[i].kind)) continue;
        for (size_t k = 0; k < text.size / 2; k++) {
            uint8_t high = lower(text.data[2 * k]), low = lower(text.data[2 * k + 1]);
            value[k] = (uint8_t)((high <= '9' ? high - '0' : high - 'a' + 10) << 4 | (low <= '9' ? low - '0' : low - 'a' + 10));
        }
        meet(line, known[i].kind, bytes_of(value, text.size / 2));
        if (valueset_has(line->scan->set, known[i].kind, bytes_of(value, text.size / 2)))
            tell(line, known[i].kind, bytes_of(value, text.size / 2));
    }
}

static void email_look(struct line *line, struct bytes text) {
    struct observable value;
    const char *reason;
    if (!wanted(line, OBSERVABLE_EMAIL)) return;
    arena_reset(&line->scan->arena);
    if (observable_normalise(&value, OBSERVABLE_EMAIL, text, &line->scan->arena, &reason) != OK || value.kind != OBSERVABLE_EMAIL)
        return;
    meet(line, value.kind, value.value);
    (void)sought_tell(line, value);
}

/* --- words --- */

static struct bytes trim(struct bytes word) {
    while (word.size > 0 && (classes[*word.data] & (DOT | COLON | AT) || *word.data == '-')) {
        word.data++;
        word.size--;
    }
    while (word.size > 0 && (classes[word.data[word.size - 1]] & (DOT | COLON | AT) || word.data[word.size - 1] == '-'))
        word.size--;
    return word;
}

static void word_look(struct line *line, struct bytes word, unsigned has) {
    if (!(has & (DOT | COLON))) {
        if (word.size >= 32 && !(has & ~(DIGIT | HEX))) digest_look(line, word);
        return;
    }
    if ((has & COLON) && !(has & (LETTER | AT | HIGH))) ipv6_look(line, word);
    word = trim(word);
    if (has & AT) {
        const uint8_t *at = memrchr(word.data, '@', word.size);
        email_look(line, word);
        if (at) word = bytes_of(at + 1, (size_t)(word.data + word.size - at) - 1);
    }
    if (has & COLON) { /* a port behind it, or a word before it */
        const uint8_t *colon;
        while ((colon = memchr(word.data, ':', word.size)) != NULL) {
            struct bytes part = bytes_of(word.data, (size_t)(colon - word.data));
            unsigned part_has = 0;
            for (size_t i = 0; i < part.size; i++) part_has |= classes[part.data[i]];
            if (part_has & DOT) word_look(line, part, part_has);
            word = bytes_of(colon + 1, word.size - part.size - 1);
        }
        has = 0;
        for (size_t i = 0; i < word.size; i++) has |= classes[word.data[i]];
    }
    if (word.size >= 32 && !(has & ~(DIGIT | HEX))) digest_look(line, word);
    if (!(has & DOT) || word.size < 4) return;
    if (!(has & ~(DIGIT | DOT)))
        ipv4_look(line, word);
    else if (has & HIGH)
        name_international(line, word);
    else {
        name_meet(line, word);
        name_look(line, word, word);
    }
}

/* --- URLs --- */

static bool ends_url(uint8_t byte) {
    return byte <= ' ' || byte == '"' || byte == '\'' || byte == '<' || byte == '>' || byte == '`' || byte == 0x7f;
}

/* The ASCII character of an escape such as "\u0026" at the front of `text`; 0: there is none. */
static uint8_t escape(struct bytes text) {
    uint8_t code[2];
    bool good = text.size >= 6 && text.data[1] == 'u' && hex_decode(code, sizeof code, bytes_of(text.data + 2, 4));
    return good && code[0] == 0 && code[1] < 0x80 ? code[1] : 0;
}

/* JSON may write a solidus as "\/", and programs in Go write an ampersand as "\u0026". */
static struct bytes unescaped(struct bytes text, struct arena *arena) {
    if (!memchr(text.data, '\\', text.size)) return text;
    uint8_t *out = arena_take(arena, text.size);
    size_t size = 0;
    if (!out) return text;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t escaped = text.data[i] == '\\' ? escape(bytes_of(text.data + i, text.size - i)) : 0;
        if (escaped) i += 5;
        if (escaped || text.data[i] != '\\' || i + 1 == text.size || text.data[i + 1] != '/')
            out[size++] = escaped ? escaped : text.data[i];
    }
    return bytes_of(out, size);
}

static bool url_has(struct line *line, struct bytes text) {
    struct observable value;
    const char *reason;
    return observable_normalise(&value, OBSERVABLE_URL, text, &line->scan->arena, &reason) == OK && value.kind == OBSERVABLE_URL &&
           sought_tell(line, value);
}

static void url_meet(const struct line *line, struct bytes text) {
    struct observable value;
    const char *reason;
    while (text.size > 8 && strchr(".,;:!?)]}|", text.data[text.size - 1])) text.size--;
    if (line->scan->met && observable_normalise(&value, OBSERVABLE_URL, text, &line->scan->arena, &reason) == OK &&
        value.kind == OBSERVABLE_URL)
        meet(line, value.kind, value.value);
}

/* From its scheme on. Marks that end a sentence or a bracket around it may be part of it, or not. */
static void url_look(struct line *line, struct bytes text) {
    if (!wanted(line, OBSERVABLE_URL)) return;
    arena_reset(&line->scan->arena);
    text = unescaped(text, &line->scan->arena);
    url_meet(line, text);
    while (!url_has(line, text) && text.size > 8 && strchr(".,;:!?)]}|", text.data[text.size - 1])) text.size--;
}

/* Numbers of the line that may be a port. Returns how many. */
static size_t ports_find(struct bytes out[static PORTS_MAX], struct bytes text) {
    const uint8_t *at = text.data, *end = at + text.size;
    size_t count = 0;
    while (at < end && count < PORTS_MAX) {
        const uint8_t *start = at;
        while (at < end && classes[*at] == DIGIT) at++;
        size_t size = (size_t)(at - start), same = 0;
        bool whole = (start == text.data || !(classes[start[-1]] & ~COLON)) && (at == end || !classes[*at]);
        while (same < count && !bytes_equal(out[same], bytes_of(start, size))) same++;
        if (whole && size > 1 && size < 6 && *start != '0' && same == count) out[count++] = bytes_of(start, size);
        if (size == 0) at++;
    }
    return count;
}

/* With either scheme; an empty `port`: the usual one. */
static bool parts_look(struct line *line, struct bytes host, struct bytes port, struct bytes path) {
    static const char *const schemes[] = {"http://", "https://"};
    for (size_t s = 0; s < sizeof schemes / sizeof *schemes; s++) {
        arena_reset(&line->scan->arena);
        struct bytes written = unescaped(path, &line->scan->arena);
        size_t scheme = strlen(schemes[s]);
        bool ipv6 = memchr(host.data, ':', host.size) != NULL;
        size_t size = scheme + host.size + (port.size > 0) + port.size + written.size + 2u * ipv6;
        uint8_t *url = arena_take(&line->scan->arena, size), *at = url;
        if (!url) return false;
        at = mempcpy(at, schemes[s], scheme);
        if (ipv6) *at++ = '[';
        at = mempcpy(at, host.data, host.size);
        if (ipv6) *at++ = ']';
        if (port.size > 0) {
            *at++ = ':';
            at = mempcpy(at, port.data, port.size);
        }
        memcpy(at, written.data, written.size);
        if (url_has(line, bytes_of(url, size))) return true;
    }
    return false;
}

/* A host that some held URL has, and a path elsewhere in the line; the port may stand for itself, too. */
static void paths_look(struct line *line) {
    struct bytes ports[PORTS_MAX];
    for (size_t h = 0; h < line->host_count; h++) {
        struct bytes host = line->hosts[h];
        size_t port_count = line->with_port[h] ? ports_find(ports, line->text) : 0;
        for (size_t p = 0; p < line->path_count; p++) {
            if (parts_look(line, host, bytes_of(NULL, 0), line->paths[p])) return;
            for (size_t i = 0; i < port_count; i++)
                if (parts_look(line, host, ports[i], line->paths[p])) return;
        }
    }
}

/* --- lines --- */

static struct bytes until_end(const uint8_t *from, const uint8_t *end) {
    const uint8_t *at = from;
    while (at < end && !ends_url(*at)) at++;
    return bytes_of(from, (size_t)(at - from));
}

/* Does "//" or "\/\/" stand here? */
static bool slashes(const uint8_t *at, const uint8_t *end) {
    return (end - at >= 2 && at[0] == '/' && at[1] == '/') || (end - at >= 4 && memcmp(at, "\\/\\/", 4) == 0);
}

static void line_look(struct line *line) {
    const uint8_t *at = line->text.data, *end = at + line->text.size;
    const bool urls = wanted(line, OBSERVABLE_URL);
    while (at < end) {
        unsigned has = classes[*at];
        if (!has) {
            bool path = urls && (*at == '/' || (*at == '\\' && end - at > 1 && at[1] == '/'));
            if (path && line->path_count < PLACES_MAX && (at == line->text.data || ends_url(at[-1]) || at[-1] == '='))
                line->paths[line->path_count++] = until_end(at, end);
            at++;
            continue;
        }
        const uint8_t *start = at++;
        while (at < end && classes[*at]) has |= classes[*at++];
        if (at[-1] == ':' && urls && slashes(at, end)) {
            const uint8_t *scheme = at - 1;
            while (scheme > start && (classes[scheme[-1]] & (LETTER | HEX))) scheme--;
            url_look(line, until_end(scheme, end));
        }
        word_look(line, bytes_of(start, (size_t)(at - start)), has);
    }
    if (line->host_count > 0 && line->path_count > 0) paths_look(line);
}

void logscan_lines(struct logscan *scan, struct bytes lines) {
    const uint8_t *at = lines.data, *end = at + lines.size;
    while (at < end) {
        const uint8_t *stop = memchr(at, '\n', (size_t)(end - at));
        struct line line = {.scan = scan, .text = bytes_of(at, (size_t)((stop ? stop : end) - at))};
        if (line.text.size > 0 && line.text.data[line.text.size - 1] == '\r') line.text.size--;
        line_look(&line);
        scan->lines++;
        at = stop ? stop + 1 : end;
    }
}

void logscan_free(struct logscan *scan) { arena_free(&scan->arena); }
