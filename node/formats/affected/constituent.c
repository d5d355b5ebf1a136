#include "node/formats/affected/constituent.h"

#include "crypto/hash.h"
#include "gossip/codec/pack.h"
#include "gossip/codec/schema_table.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/values/netmask.h"
#include "node/formats/values/route_widths.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#define SPACES     " \t\r\n"
#define SEPARATORS SPACES ",;|"

SCHEMA(constituent, IS(1), LINE(name, 1, CONSTITUENT_NAME_BYTES_MAX), LINE(sector, 0, CONSTITUENT_NAME_BYTES_MAX), STR(contact),
       STR(language, 0, 2), STR(claims, 0, CONSTITUENT_CLAIMS_BYTES_MAX), UINT(unlinked), UINT(serial));

/* --- names and ids --- */

static bool name_good(struct bytes name) {
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] < 0x20 || name.data[i] == 0x7f) return false;
    return name.size <= CONSTITUENT_NAME_BYTES_MAX && pack_utf8_valid(name);
}

uint64_t constituent_id(struct bytes name) {
    uint8_t lower[CONSTITUENT_NAME_BYTES_MAX + 1], hash[HASH_BYTES];
    const size_t size = MIN(name.size, sizeof lower);
    for (size_t i = 0; i < size; i++) lower[i] = (uint8_t)tolower(name.data[i]);
    hash_of(hash, "comity-constituent", bytes_of(lower, size), bytes_of(NULL, 0));
    return get_be64(hash) | 1;
}

void constituent_id_text(char out[static CONSTITUENT_ID_BYTES], uint64_t id) {
    snprintf(out, CONSTITUENT_ID_BYTES, "%016" PRIx64, id);
}

uint64_t constituent_id_read(struct bytes text) {
    uint8_t id[8];
    return text.size == 2 * sizeof id && hex_decode(id, sizeof id, text) ? get_be64(id) : 0;
}

/* The name loses its commas, which would make a list of it. */
void constituent_about_put(struct buf *out, const struct constituent *row) {
    buf_put_format(out, "@%016" PRIx64 " ", row->serial);
    for (struct bytes rest = row->name; rest.size > 0;) buf_put(out, fields_split(&rest, ','));
}

uint64_t constituent_of_about(struct bytes about) {
    const struct bytes word = fields_split(&about, ' ');
    return bytes_begins(word, "@") && name_good(about) ? constituent_id_read(bytes_of(word.data + 1, word.size - 1)) : 0;
}

struct bytes constituent_about_name(struct bytes about) {
    if (constituent_of_about(about) == 0) return bytes_of(NULL, 0);
    (void)fields_split(&about, ' ');
    return about;
}

/* --- fields --- */

static bool is_one_of(uint8_t byte, const char *set) { return byte != 0 && strchr(set, byte); }

static bool has_only(struct bytes text, const char *others) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] >= 0x80 || (!isalnum(text.data[i]) && !is_one_of(text.data[i], others))) return false;
    return text.size > 0 && isalnum(text.data[0]);
}

/* An address becomes a mail's header and a program's argument, so it has only the usual characters. */
static bool address_good(struct bytes address) {
    struct bytes domain = address;
    const struct bytes user = fields_split(&domain, '@');
    return address.size <= CONSTITUENT_CONTACT_BYTES_MAX && has_only(user, "._+-'=") && has_only(domain, ".-") &&
           memchr(domain.data, '.', domain.size) && domain.data[domain.size - 1] != '.';
}

bool constituent_decode(struct constituent *out, struct bytes encoded) {
    size_t count = 0;
    if (!constituent_read(out, encoded) || !name_good(out->name) || !name_good(out->sector)) return false;
    for (struct bytes rest = out->contact; rest.size > 0;)
        if (!address_good(fields_split(&rest, '\n')) || ++count > CONSTITUENT_CONTACTS_MAX) return false;
    out->id = constituent_id(out->name);
    return true;
}

/* The bytes of a separator at this place; 0: there is none. A no-break space is one, unless it groups a number's thousands. */
static size_t separator_at(struct bytes text, size_t at, const char *separators) {
    const struct bytes rest = bytes_of(text.data + at, text.size - at);
    const size_t size = bytes_begins(rest, "\u00a0") ? 2 : bytes_begins(rest, "\u202f") ? 3 : 0;
    if (size == 0) return is_one_of(text.data[at], separators);
    const struct bytes after = bytes_of(rest.data + size, rest.size - size);
    const bool three = after.size >= 3 && fields_number(&(uint64_t){}, bytes_of(after.data, 3), 999) &&
                       (after.size == 3 || (!isdigit(after.data[3]) && after.data[3] != '.'));
    return three && at > 0 && isdigit(text.data[at - 1]) ? 0 : size;
}

/* Empty at the end. */
static struct bytes word_next(struct bytes *rest, const char *separators) {
    size_t from = 0;
    for (size_t size; from < rest->size && (size = separator_at(*rest, from, separators)) > 0;) from += size;
    size_t to = from;
    while (to < rest->size && separator_at(*rest, to, separators) == 0) to++;
    if (to == from) return *rest = bytes_of(NULL, 0);
    const struct bytes word = bytes_of(rest->data + from, to - from);
    *rest = bytes_of(rest->data + to, rest->size - to);
    return word;
}

static bool is_word(struct bytes text, const char *word) {
    return text.size == strlen(word) && strncasecmp((const char *)text.data, word, text.size) == 0;
}

static bool language_read(struct bytes *out, struct bytes text) {
    const bool english = is_word(text, "en") || is_word(text, "english") || is_word(text, "englisch");
    const bool german = is_word(text, "de") || is_word(text, "german") || is_word(text, "deutsch");
    *out = bytes_of_text(english ? "en" : german ? "de" : "");
    return english || german || text.size == 0;
}

static bool has_line(struct bytes lines, struct bytes line) {
    while (lines.size > 0)
        if (bytes_equal(fields_split(&lines, '\n'), line)) return true;
    return false;
}

/* Of "Anna Muster <anna@clinic.example>" only the address is kept. */
static enum constituent_fault contact_read(struct buf *out, struct bytes text, struct bytes *culprit) {
    const bool named = text.size > 0 && memchr(text.data, '<', text.size) && memchr(text.data, '@', text.size);
    uint8_t lower[CONSTITUENT_CONTACT_BYTES_MAX];
    size_t count = 0;
    while ((*culprit = word_next(&text, SEPARATORS "<>")).size > 0) {
        if (named && !memchr(culprit->data, '@', culprit->size)) continue;
        if (bytes_begins_any_case(*culprit, "mailto:")) *culprit = bytes_of(culprit->data + 7, culprit->size - 7);
        if (!address_good(*culprit)) return CONSTITUENT_BAD_CONTACT;
        for (size_t i = 0; i < culprit->size; i++) lower[i] = (uint8_t)tolower(culprit->data[i]);
        if (has_line(bytes_of_buf(out), bytes_of(lower, culprit->size))) continue;
        if (++count > CONSTITUENT_CONTACTS_MAX) return CONSTITUENT_TOO_MANY;
        buf_put_raw(out, lower, culprit->size);
        buf_put_u8(out, '\n');
    }
    return CONSTITUENT_GOOD;
}

/* --- claims --- */

struct claiming {
    struct route_table table;
    struct arena *arena;
    struct bytes *culprit;
};

/* A spreadsheet writes AS64496 as "64,496", which is not the two numbers 64 and 496. */
static bool has_thousands(struct bytes word, struct bytes rest) {
    uint64_t number;
    return word.size <= 3 && fields_number(&number, word, 999) && rest.size >= 4 && rest.data[0] == ',' &&
           fields_number(&number, bytes_of(rest.data + 1, 3), 999) && (rest.size == 4 || !isdigit(rest.data[4]));
}

static bool is_dash(struct bytes word) {
    return bytes_equal_text(word, "-") || bytes_equal_text(word, "–") || bytes_equal_text(word, "—") || is_word(word, "to") ||
           is_word(word, "bis");
}

/* Joins "192.0.2.10 - 192.0.2.99" and "192.0.2.0 255.255.255.192", whose halves would each be an entry, and "AS 64496". */
static struct bytes entry_next(struct claiming *claiming, struct bytes *rest) {
    const struct bytes first = word_next(rest, SEPARATORS);
    struct bytes ahead = *rest, mask = first;
    const struct bytes second = word_next(&ahead, SEPARATORS), address = fields_split(&mask, '/');
    const bool ranges = is_dash(second),
               numbered = is_word(first, "AS") && second.size > 0 && isdigit(second.data[0]) && !has_thousands(second, ahead);
    const struct bytes last = ranges ? word_next(&ahead, SEPARATORS) : second;
    const int length = netmask_length(address.size < first.size ? mask : second, false);
    SCOPED struct buf joined = {};
    if (first.size == 0 || (ranges ? last.size == 0 : !numbered && length < 0)) return first;
    buf_put(&joined, ranges ? first : address);
    if (ranges) buf_put_u8(&joined, '-');
    if (ranges || numbered)
        buf_put(&joined, last);
    else
        buf_put_format(&joined, "/%d", length);
    const struct bytes copy = joined.failed ? bytes_of(nullptr, 0) : arena_copy(claiming->arena, bytes_of_buf(&joined));
    if (copy.size > 0 && (ranges || address.size == first.size)) *rest = ahead;
    return copy.size > 0 ? copy : first;
}

/* "10.1.2.0/16" is a slip of the finger, and would take other people's hosts. */
static bool network_read(struct route_scope *out, struct bytes word, struct arena *arena) {
    struct route_scope address;
    if (!route_scope_read(out, word, arena) || out->kind >= ROUTE_AS) return false;
    return route_scope_read(&address, fields_split(&word, '/'), arena) && route_point_compare(address.first, out->first) == 0;
}

static bool claim_read(struct route_scope *out, enum route_kind kind, struct bytes word, struct arena *arena) {
    uint32_t number = 0;
    if (kind == ROUTE_DOMAIN) return route_scope_domain(out, word, arena);
    /* One column may have both, where a number says that it is an AS. */
    if (network_read(out, word, arena)) return true;
    if (route_scope_read(out, word, arena) && out->kind == ROUTE_AS) return kind == ROUTE_AS || bytes_begins_any_case(word, "as");
    if (kind != ROUTE_AS) return false;
    const bool good = route_as_written(&number, word) && number != 0;
    *out = (struct route_scope){.kind = ROUTE_AS, .first.low = number, .last.low = number};
    return good;
}

static enum constituent_fault claims_add(struct claiming *claiming, enum route_kind kind, struct bytes text) {
    const enum constituent_fault bad = kind == ROUTE_DOMAIN ? CONSTITUENT_BAD_DOMAIN
                                       : kind == ROUTE_AS   ? CONSTITUENT_BAD_NUMBER
                                                            : CONSTITUENT_BAD_NETWORK;
    struct route_scope scope;
    for (struct bytes word; (word = *claiming->culprit = entry_next(claiming, &text)).size > 0;) {
        if (kind == ROUTE_AS && is_word(word, "AS")) continue;
        if (kind == ROUTE_AS && has_thousands(word, text)) {
            claiming->culprit->size += 4;
            return bad;
        }
        if (!claim_read(&scope, kind, word, claiming->arena)) return bad;
        if (route_table_add(&claiming->table, &scope, 0) != OK) return CONSTITUENT_NO_MEMORY;
    }
    return CONSTITUENT_GOOD;
}

static enum constituent_fault claims_write(struct buf *out, struct claiming *claiming) {
    if (route_table_finish(&claiming->table) != OK) return CONSTITUENT_NO_MEMORY;
    const struct route_widths widths = route_widths_of(&claiming->table);
    for (size_t i = 0; i < claiming->table.count; i++) {
        const size_t from = out->size;
        route_scope_text(out, &claiming->table.entries[i].scope);
        const bool wide = route_too_wide(&widths, &claiming->table.entries[i].scope);
        if (out->failed) return CONSTITUENT_NO_MEMORY;
        if (wide || out->size >= CONSTITUENT_CLAIMS_BYTES_MAX) {
            *claiming->culprit = arena_copy(claiming->arena, bytes_of(out->data + from, out->size - from));
            return wide ? CONSTITUENT_TOO_WIDE : CONSTITUENT_TOO_MANY;
        }
        buf_put_u8(out, '\n');
    }
    return CONSTITUENT_GOOD;
}

static bool text_keep(struct bytes *out, struct arena *arena, struct bytes text) {
    *out = text.size > 0 ? arena_copy(arena, text) : bytes_of_text("");
    return out->size == text.size;
}

enum constituent_fault constituent_make(struct constituent *out, const struct constituent_typed *typed, struct arena *arena,
                                        struct bytes *culprit) {
    const struct bytes name = bytes_trimmed_of(typed->name, SPACES), sector = bytes_trimmed_of(typed->sector, SPACES);
    struct claiming claiming = {.arena = arena, .culprit = culprit};
    SCOPED struct buf contact = {0}, claims = {0};
    *out = (struct constituent){.id = constituent_id(name)};
    if (!name_good(*culprit = name) || name.size == 0) return CONSTITUENT_BAD_NAME;
    if (!name_good(*culprit = sector)) return CONSTITUENT_BAD_SECTOR;
    if (!language_read(&out->language, *culprit = bytes_trimmed_of(typed->language, SPACES))) return CONSTITUENT_BAD_LANGUAGE;
    enum constituent_fault fault = contact_read(&contact, typed->contact, culprit);
    if (fault == CONSTITUENT_GOOD) fault = claims_add(&claiming, ROUTE_IPV4, typed->networks);
    if (fault == CONSTITUENT_GOOD) fault = claims_add(&claiming, ROUTE_AS, typed->asns);
    if (fault == CONSTITUENT_GOOD) fault = claims_add(&claiming, ROUTE_DOMAIN, typed->domains);
    if (fault == CONSTITUENT_GOOD) fault = claims_write(&claims, &claiming);
    const bool kept = !contact.failed && !claims.failed && text_keep(&out->name, arena, name) &&
                      text_keep(&out->sector, arena, sector) && text_keep(&out->contact, arena, bytes_of_buf(&contact)) &&
                      (fault != CONSTITUENT_GOOD || text_keep(&out->claims, arena, bytes_of_buf(&claims)));
    route_table_free(&claiming.table);
    return fault == CONSTITUENT_GOOD && !kept ? CONSTITUENT_NO_MEMORY : fault;
}

/* --- as text --- */

static void listed_put(struct buf *out, size_t start, struct bytes part) {
    if (out->size > start) buf_put_text(out, ", ");
    buf_put(out, part);
}

void constituent_claims_text(struct buf *out, struct bytes claims, enum route_kind first, enum route_kind last) {
    const size_t start = out->size;
    struct arena arena = {0};
    struct route_scope scope;
    while (claims.size > 0) {
        const struct bytes line = fields_split(&claims, '\n');
        if (route_scope_read(&scope, line, &arena) && scope.kind >= first && scope.kind <= last) listed_put(out, start, line);
    }
    arena_free(&arena);
}

void constituent_contact_text(struct buf *out, struct bytes contact) {
    for (const size_t start = out->size; contact.size > 0;) listed_put(out, start, fields_split(&contact, '\n'));
}

uint64_t constituent_contact_bits(const struct constituent *row) {
    uint64_t bits = 0;
    for (struct bytes rest = row->contact; rest.size > 0; (void)fields_split(&rest, '\n')) bits = bits << 1 | 1;
    return bits;
}
