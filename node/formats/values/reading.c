#define _GNU_SOURCE /* makes the C library declare memmem and memrchr */
#include "node/formats/values/reading.h"

#include "crypto/units.h"
#include "node/base/texts.h"
#include "node/formats/values/address.h"
#include "node/formats/values/prose.h"
#include "node/formats/values/valuescan.h"

#include <ctype.h>
#include <libpsl.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define LABEL_BYTES_MAX 32 /* size limit of a hash's label, such as "Certificate SHA-1 thumbprint:" */

static bool has(struct bytes text, char c) { return text.size > 0 && memchr(text.data, c, text.size) != NULL; }
static bool digit(uint8_t c) { return c >= '0' && c <= '9'; }

static enum err refuse(const char **reason, const char *why) {
    *reason = why;
    return ERR_SYNTAX;
}

/* --- names --- */

/* Names that resolve outside the public DNS, or are kept for examples (RFC 6761, RFC 7686, RFC 8375, RFC 9476, and alternative
   roots), which malware and notes about it use. */
static bool top_special(const char *top) {
    static const char *const names[] = {"example", "test", "invalid", "localhost", "local",   "internal", "onion", "alt",
                                        "i2p",     "bit",  "bazar",   "coin",      "emc",     "lib",      "eth",   "crypto",
                                        "home",    "corp", "lan",     "intranet",  "private", "zil",      "libre", "geek",
                                        "o",       "chan", "pirate",  "dyn",       "gopher",  "indy",     "oss",   "null",
                                        "parody",  "neo",  "bbs",     "cyb",       "ku"};
    for (size_t i = 0; i < countof(names); i++)
        if (strcmp(top, names[i]) == 0) return true;
    return false;
}

/* True if the name ends in a top-level domain that exists. The public suffix list has some of them, such as za, only with a second
   label (co.za). */
bool reading_top_known(struct bytes name) {
    char text[DOMAIN_BYTES_MAX + 1];
    if (name.size > DOMAIN_BYTES_MAX) return false;
    for (size_t i = 0; i < name.size; i++) text[i] = (char)tolower(name.data[i]);
    text[name.size] = 0;
    const char *dot = strrchr(text, '.'), *top = dot ? dot + 1 : text;
    /* Fast path for the most common top-level domains. */
    if (strcmp(top, "com") == 0 || strcmp(top, "net") == 0 || strcmp(top, "org") == 0) return true;
    const psl_ctx_t *known = psl_builtin();
    if (!known || top_special(top)) return true;
    for (size_t i = name.size; i-- > 0;)
        if ((i == 0 || text[i - 1] == '.') && psl_is_public_suffix2(known, text + i, PSL_TYPE_ICANN | PSL_TYPE_NO_STAR_RULE))
            return true;
    return false;
}

/* --- hashes, ports --- */

struct bytes reading_labelled(struct bytes text, enum tlsprint *print) {
    *print = TLSPRINT_NONE;
    const uint8_t *mark = text.size > 32 ? memchr(text.data, ':', LABEL_BYTES_MAX) : NULL;
    const uint8_t *equals = text.size > 32 ? memchr(text.data, '=', LABEL_BYTES_MAX) : NULL;
    if (equals && (!mark || equals < mark)) mark = equals;
    if (!mark) return text;
    struct bytes label = bytes_of(text.data, (size_t)(mark - text.data)), rest = bytes_of(mark + 1, text.size - label.size - 1);
    if (label.size > 5 && strncasecmp((const char *)mark - 5, " hash", 5) == 0) label.size -= 5;
    while (label.size > 0 && label.data[label.size - 1] == ' ') label.size--;
    while (rest.size > 0 && rest.data[0] <= ' ') rest = bytes_of(rest.data + 1, rest.size - 1);
    size_t size = 0;
    while (size < rest.size && rest.data[size] > ' ') size++;
    uint8_t hash[VALUESCAN_HASH_BYTES];
    const struct bytes word = bytes_of(rest.data, size);
    const enum observable_kind kind = valuescan_hash(hash, word).kind;
    if (kind == OBSERVABLE_TEXT && tlsprint_by_form(word) == TLSPRINT_NONE) return text;
    if (kind != OBSERVABLE_TEXT && kind == observable_kind_of_hash(label)) return rest;
    if (!memchr(label.data, '.', label.size)) *print = prose_fingerprint(label);
    /* OpenSSL prints a certificate's as "SHA1 Fingerprint=4F:09:...". */
    if (*print == TLSPRINT_OTHER && mark == equals && has(word, ':') && memmem(label.data, label.size, " Fingerprint", 12))
        *print = TLSPRINT_CERTIFICATE;
    return *print != TLSPRINT_NONE ? rest : text;
}

/* Splits the port off "name:443", "name|443" or "[2001:db8::1]:443" into `port`, and returns the host without brackets. */
static struct bytes port_take(struct bytes text, struct bytes *port) {
    size_t end = text.size;
    while (end > 0 && digit(text.data[end - 1])) end--;
    bool behind = end > 1 && end < text.size && text.size - end <= 5 && (text.data[end - 1] == ':' || text.data[end - 1] == '|');
    struct bytes digits = behind ? bytes_of(text.data + end, text.size - end) : bytes_of(NULL, 0);
    if (text.size > 2 && text.data[0] == '[') {
        size_t close = behind ? end - 2 : text.size - 1;
        if (text.data[close] != ']') return text;
        *port = digits;
        return bytes_of(text.data + 1, close - 1);
    }
    if (!behind || memchr(text.data, ':', end - 1) != NULL) return text;
    *port = digits;
    return bytes_of(text.data, end - 1);
}

static bool port_valid(struct bytes digits) {
    uint16_t port = 0;
    for (size_t i = 0; i < digits.size; i++)
        if (ckd_mul(&port, port, 10) || ckd_add(&port, port, digits.data[i] - '0')) return false;
    return true;
}

/* --- all kinds --- */

/* No top-level domain is a number, so a name that ends in a number is a mistyped address. */
static bool ends_in_number(struct bytes text) {
    size_t digits = 0;
    while (digits < text.size && digit(text.data[text.size - 1 - digits])) digits++;
    return digits > 0 && (digits == text.size || text.data[text.size - 1 - digits] == '.');
}

struct look {
    enum observable_kind kind; /* the kind that the input declares */
    enum reading_purpose purpose;
    struct arena *arena;
    const char **reason;
};

static enum err take(struct reading *out, const struct look *look, enum observable_kind kind, struct bytes text) {
    enum err err = observable_written(&out->written, kind, text, look->arena, look->reason);
    if (err != OK) return err;
    out->value = out->written;
    err = observable_renew(&out->value, look->arena);
    if (err != OK) *look->reason = "out of memory";
    return err;
}

/* Parses an IP address or network. For publishing, refuses a network with host bits set: "192.0.2.7/24" could mean one machine with
   its netmask, or all 256 addresses. */
static enum err network_take(struct reading *out, const struct look *look, enum observable_kind kind, struct bytes text) {
    uint8_t whole[ADDRESS_IPV6_BYTES];
    enum err err = take(out, look, kind, text);
    const uint8_t *slash = err == OK && look->purpose == READING_PUBLISH ? memchr(text.data, '/', text.size) : NULL;
    if (!slash) return err;
    struct bytes address = bytes_of(text.data, (size_t)(slash - text.data));
    bool read = kind == OBSERVABLE_IPV4 ? address_ipv4(whole, address) : address_ipv6(whole, address);
    size_t size = out->written.value.size - 1;
    if (read && memcmp(whole, out->written.value.data, size) == 0) return OK;
    char network[ADDRESS_TEXT_BYTES], why[200];
    address_text(network, out->written.value);
    int length =
        snprintf(why, sizeof why, "host bits are set after the network part: write %s for the network, or %.*s for the address",
                 network, (int)address.size, (const char *)address.data);
    struct bytes kept = arena_copy(look->arena, bytes_of((const uint8_t *)why, (size_t)length + 1));
    return refuse(look->reason, kept.size > 0 ? (const char *)kept.data : "host bits are set after the network part");
}

static enum err url_take(struct reading *out, const struct look *look, struct bytes text) {
    static const char scheme[] = "http://";
    uint8_t *url = arena_take(look->arena, text.size + sizeof scheme - 1);
    if (!url) return refuse(look->reason, "out of memory");
    memcpy(url, scheme, sizeof scheme - 1);
    memcpy(url + sizeof scheme - 1, text.data, text.size);
    return take(out, look, OBSERVABLE_URL, bytes_of(url, text.size + sizeof scheme - 1));
}

static enum err name_take(struct reading *out, const struct look *look, struct bytes text) {
    if (!has(text, '.') && look->kind != OBSERVABLE_DOMAIN)
        return refuse(look->reason, "no address, domain, URL, e-mail address or hash");
    enum err err = take(out, look, OBSERVABLE_DOMAIN, text);
    if (err != OK || look->purpose != READING_PUBLISH || look->kind == OBSERVABLE_DOMAIN || reading_top_known(out->value.value))
        return err;
    return refuse(look->reason,
                  "there is no such top-level domain: it looks like a file's name; if it is a domain, say so in a table with "
                  "the columns value and type");
}

static enum err email_take(struct reading *out, const struct look *look, struct bytes text) {
    const bool several =
        memchr(text.data, '@', text.size) != memrchr(text.data, '@', text.size) && !memmem(text.data, text.size, "\"@", 2);
    if (look->purpose == READING_PUBLISH && several) return refuse(look->reason, "the e-mail address has more than one '@'");
    const enum err err = take(out, look, OBSERVABLE_EMAIL, text);
    if (err != OK || look->purpose != READING_PUBLISH || look->kind == OBSERVABLE_EMAIL) return err;
    const struct bytes address = out->value.value;
    const uint8_t *at = memrchr(address.data, '@', address.size);
    const struct bytes domain = at ? bytes_of(at + 1, (size_t)(address.data + address.size - at) - 1) : address;
    if (has(domain, '[') || (has(domain, '.') && reading_top_known(domain))) return OK;
    return refuse(look->reason, "the e-mail address does not end in a top-level domain that exists; if it is whole, say so in a "
                                "table with the columns value and type");
}

/* Parses an IP address, a network or a domain name, with or without a port. If a path follows, the text is parsed as a URL. */
static enum err host_take(struct reading *out, const struct look *look, struct bytes text) {
    struct bytes host = port_take(text, &out->port), front = host;
    const uint8_t *slash = has(host, '/') ? memchr(host.data, '/', host.size) : NULL;
    uint8_t address[ADDRESS_IPV6_BYTES];
    if (out->port.size > 0 && !port_valid(out->port)) return refuse(look->reason, "the port is higher than 65535");
    if (has(host, ':') && address_ipv6(address, host)) return network_take(out, look, OBSERVABLE_IPV6, host);
    if (slash) front.size = (size_t)(slash - host.data);
    bool number = ends_in_number(front), digits = slash != NULL;
    for (size_t i = front.size + 1; i < host.size; i++) digits = digits && digit(host.data[i]);
    /* Treat "192.0.2.0/24x" as a mistyped network, not as a URL with the path "/24x". */
    digits = digits || (slash && host.size - front.size <= 4 && digit(slash[1]));
    /* Do not take a list of networks such as "192.0.2.0/24,198.51.100.0/24" for a URL with a path. */
    const size_t behind = host.size - front.size, length = behind > 2 && digit(slash[2]) ? 2 : 1;
    digits = digits || (behind > length + 2 && digit(slash[1]) && slash[1 + length] != 0 && strchr(",;|", slash[1 + length]));
    /* Nor is "192.0.2.0/255.255.255.0", which reading_networks reads. */
    digits = digits || (slash && address_ipv4(address, bytes_of(slash + 1, behind - 1)) && (address[0] == 255 || address[0] == 0));
    if (number && (!slash || digits)) return network_take(out, look, OBSERVABLE_IPV4, host);
    if (slash && !(digits && has(front, ':'))) {
        struct reading alone = {0};
        out->port = bytes_of(NULL, 0);
        const struct look of_host = {OBSERVABLE_TEXT, look->purpose, look->arena, look->reason};
        enum err err = slash == host.data ? refuse(look->reason, "a path without a host") : host_take(&alone, &of_host, front);
        return err == OK ? url_take(out, look, text) : err;
    }
    if (has(host, ':'))
        return refuse(look->reason, memchr(host.data, ':', host.size) != memrchr(host.data, ':', host.size)
                                        ? "no valid IPv6 address or network"
                                        : "no valid address, name or URL");
    return name_take(out, look, host);
}

/* The hash of a Markdown link, "[HASH](https://...)". Any other text of a link may be the name of a source. */
static struct bytes unlinked(struct bytes text) {
    uint8_t room[VALUESCAN_HASH_BYTES];
    const bool bracketed = text.size > 32 && text.data[0] == '[' && text.data[text.size - 1] == ')';
    const uint8_t *joint = bracketed ? memmem(text.data, text.size, "](", 2) : NULL;
    if (!joint || has(text, ' ') || joint != (const uint8_t *)memrchr(text.data, ']', text.size)) return text;
    struct bytes shown = bytes_of(text.data + 1, (size_t)(joint - text.data) - 1);
    if (shown.size > 2 && shown.data[0] == '`' && joint[-1] == '`') shown = bytes_of(shown.data + 1, shown.size - 2);
    return valuescan_hash(room, shown).kind != OBSERVABLE_TEXT ? shown : text;
}

/* Strips a hash's link, quotes, angle brackets, the stars of bold type, and a trailing comma or semicolon. */
static struct bytes unquoted(struct bytes text) {
    while (text.size > 1 && (text.data[text.size - 1] == ',' || text.data[text.size - 1] == ';')) text.size--;
    if (text.size > 4 && memcmp(text.data, "**", 2) == 0 && memcmp(text.data + text.size - 2, "**", 2) == 0)
        text = bytes_of(text.data + 2, text.size - 4);
    text = unlinked(text);
    if (text.size < 3) return text;
    uint8_t first = text.data[0], last = text.data[text.size - 1];
    bool pair = (first == '"' && last == '"') || (first == '\'' && last == '\'') || (first == '<' && last == '>') ||
                (first == '`' && last == '`');
    return pair ? bytes_of(text.data + 1, text.size - 2) : text;
}

/* Strips the prefix of "*.name", and of squid's ".name": a listed name covers its subdomains anyway. */
static struct bytes below_bared(struct bytes text) {
    size_t front = text.size > 2 && text.data[0] == '*' ? 1 : 0;
    bool below = text.size > front + 1 && text.data[front] == '.' && text.data[front + 1] != '.' && !has(text, '/');
    return below ? bytes_of(text.data + front + 1, text.size - front - 1) : text;
}

static enum err fingerprint_take(struct reading *out, const struct look *look, enum tlsprint print, struct bytes text) {
    uint8_t room[VALUESCAN_HASH_BYTES];
    char digits[2 * VALUESCAN_HASH_BYTES + 1];
    struct observable value = valuescan_hash(room, text);
    if (tlsprint_by_form(text) != TLSPRINT_NONE) print = tlsprint_by_form(text);
    if (print == TLSPRINT_OTHER && look->purpose == READING_SEARCH) return take(out, look, value.kind, text);
    if (print == TLSPRINT_OTHER)
        return refuse(look->reason, "this is neither a file's hash nor a JA3, JA3S, JA4 or certificate fingerprint; publish it as "
                                    "STIX, or in a MISP event");
    if (!tlsprint_fits(print, value)) return refuse(look->reason, "the value does not have the form of such a fingerprint");
    if (value.kind != OBSERVABLE_TEXT && print != TLSPRINT_CERTIFICATE) {
        hex_encode(digits, value.value);
        value = (struct observable){OBSERVABLE_TEXT, bytes_of_text(digits)};
    }
    out->value = out->written = (struct observable){value.kind, arena_copy(look->arena, value.value)};
    out->print = print;
    return out->value.value.size > 0 ? OK : refuse(look->reason, "out of memory");
}

enum err reading_fingerprint(struct reading *out, enum tlsprint print, struct bytes text, struct arena *arena,
                             const char **reason) {
    enum tlsprint labelled;
    *out = (struct reading){0};
    text = reading_labelled(unquoted(reading_plain(text, arena)), &labelled);
    return fingerprint_take(out, &(struct look){OBSERVABLE_TEXT, READING_PUBLISH, arena, reason}, labelled ? labelled : print,
                            text);
}

enum err reading_value(struct reading *out, enum observable_kind kind, enum reading_purpose purpose, struct bytes text,
                       struct arena *arena, const char **reason) {
    const struct look look = {kind, purpose, arena, reason};
    uint8_t room[VALUESCAN_HASH_BYTES];
    enum tlsprint print;
    *out = (struct reading){0};
    text = observable_refang(reading_labelled(unquoted(reading_plain(text, arena)), &print), arena);
    const enum observable_kind hash = valuescan_hash(room, text).kind;
    /* A hash written with colons, such as "4f:09:...", is taken for a certificate's fingerprint, because file hashes are not
       written that way. */
    if (print == TLSPRINT_NONE && hash != OBSERVABLE_TEXT && has(text, ':')) print = TLSPRINT_CERTIFICATE;
    if (print != TLSPRINT_NONE || tlsprint_by_form(text) != TLSPRINT_NONE) return fingerprint_take(out, &look, print, text);
    if (text.size == 0 || text.size > OBSERVABLE_TEXT_BYTES_MAX) return take(out, &look, OBSERVABLE_TEXT, text);
    if (kind > OBSERVABLE_EMAIL && kind != OBSERVABLE_TEXT) return take(out, &look, kind, text);
    if (memmem(text.data, text.size, "://", 3) != NULL) return take(out, &look, OBSERVABLE_URL, text);
    if (kind == OBSERVABLE_EMAIL || (has(text, '@') && !has(text, '/'))) return email_take(out, &look, text);
    if (hash != OBSERVABLE_TEXT && kind == OBSERVABLE_TEXT) return take(out, &look, hash, text);
    if (hash != OBSERVABLE_TEXT) return refuse(reason, "the value is a hash, and its type says something else");
    if (purpose == READING_PUBLISH && (kind == OBSERVABLE_TEXT || kind == OBSERVABLE_DOMAIN)) text = below_bared(text);
    if (kind != OBSERVABLE_URL) return host_take(out, &look, text);
    struct reading host = {0};
    enum err err = host_take(&host, &look, text);
    if (err == OK && host.value.kind != OBSERVABLE_URL) return url_take(out, &look, text);
    *out = host;
    return err;
}

/* --- blanks --- */

/* Returns the size of a non-ASCII space at the start of `text`; 0: there is none. *wide is false for a zero-width space. */
static size_t odd_blank(struct bytes text, bool *wide) {
    const uint8_t *at = text.data;
    *wide = false;
    if (text.size >= 2 && at[0] == 0xc2 &&
        /* the UTF-8 encodings of U+00A0 (no-break space), U+00AD (soft hyphen) and U+0085 (next line) */
        (at[1] == 0xa0 || at[1] == 0xad || at[1] == 0x85)) {
        *wide = at[1] != 0xad;
        return 2;
    }
    if (text.size < 3) return 0;
    unsigned character = (at[0] & 0x0fu) << 12 | (at[1] & 0x3fu) << 6 | (at[2] & 0x3fu);
    if (at[0] < 0xe1 || at[0] > 0xef) return 0;
    *wide = character == 0x1680 || (character >= 0x2000 && character <= 0x200a) || character == 0x2028 || character == 0x2029 ||
            character == 0x202f || character == 0x205f || character == 0x3000;
    bool none = (character >= 0x200b && character <= 0x200f) || (character >= 0x202a && character <= 0x202e) ||
                (character >= 0x2060 && character <= 0x2064) || character == 0xfeff;
    return *wide || none ? 3 : 0;
}

struct bytes reading_plain(struct bytes text, struct arena *arena) {
    size_t i = 0;
    while (i < text.size && text.data[i] < 0x80) i++;
    if (i < text.size) {
        uint8_t *out = arena_take(arena, text.size);
        size_t size = 0;
        for (i = 0; out && i < text.size;) {
            bool wide;
            size_t odd = text.data[i] < 0x80 ? 0 : odd_blank(bytes_of(text.data + i, text.size - i), &wide);
            if (odd == 0) out[size++] = text.data[i++];
            if (odd > 0 && wide) out[size++] = ' ';
            i += odd;
        }
        if (out) text = bytes_of(out, size);
    }
    text = bytes_trimmed(text);
    return text;
}
