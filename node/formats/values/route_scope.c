#define _GNU_SOURCE /* memmem */
#include "node/formats/values/route_scope.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/country.h"
#include "node/formats/values/observable.h"

#include <ctype.h>
#include <stdio.h>

#define SCOPE_TEXT_BYTES_MAX 1024 /* a name of 253 characters, also before IDNA has encoded it */

static unsigned kind_bits(enum route_kind kind) { return kind == ROUTE_IPV6 ? 128 : 32; }

/* The point with its lowest `bits` bits set. */
static struct route_point point_filled(struct route_point point, unsigned bits) {
    point.low |= bits >= 64 ? UINT64_MAX : ((uint64_t)1 << bits) - 1;
    if (bits > 64) point.high |= UINT64_MAX >> (128 - bits);
    return point;
}

static bool point_aligned(struct route_point point, unsigned bits) {
    const struct route_point mask = point_filled((struct route_point){0}, bits);
    return ((point.high & mask.high) | (point.low & mask.low)) == 0;
}

static struct bytes point_network(uint8_t value[static ADDRESS_IPV6_BYTES], enum route_kind kind, struct route_point point,
                                  unsigned host_bits) {
    const size_t size = kind_bits(kind) / 8;
    put_be64(value, point.high);
    put_be64(value + 8, point.low);
    if (kind == ROUTE_IPV4) put_be32(value, (uint32_t)point.low);
    value[size] = (uint8_t)(kind_bits(kind) - host_bits);
    return bytes_of(value, size + 1);
}

bool route_scope_of_network(struct route_scope *out, struct bytes value) {
    if (value.size != ADDRESS_IPV4_BYTES && value.size != ADDRESS_IPV6_BYTES) return false;
    *out = (struct route_scope){.kind = value.size == ADDRESS_IPV4_BYTES ? ROUTE_IPV4 : ROUTE_IPV6};
    if (value.data[value.size - 1] > kind_bits(out->kind)) return false;
    const unsigned host_bits = kind_bits(out->kind) - value.data[value.size - 1];
    if (out->kind == ROUTE_IPV4)
        out->first.low = get_be32(value.data);
    else
        out->first = (struct route_point){get_be64(value.data), get_be64(value.data + 8)};
    if (out->first.high == 0 && out->first.low >> 32 == 0xffff && host_bits <= 32) {
        out->kind = ROUTE_IPV4;
        out->first.low &= UINT32_MAX;
    }
    out->last = point_filled(out->first, host_bits);
    return point_aligned(out->first, host_bits);
}

uint32_t route_as_read(struct bytes text) {
    uint64_t number = 0;
    const size_t first = text.size > 2 && toupper(text.data[0]) == 'A' && toupper(text.data[1]) == 'S' ? 2 : 0;
    for (size_t i = first; i < text.size; i++) {
        if (!isdigit(text.data[i]) || number > UINT32_MAX) return 0;
        number = 10 * number + (uint64_t)(text.data[i] - '0');
    }
    return number <= UINT32_MAX ? (uint32_t)number : 0;
}

/* "64,496". Larger ones could be two numbers, and "3.100" is also how AS 196708 was once written. */
static bool thousands_read(uint32_t *out, struct bytes text, size_t digits) {
    uint64_t high, low;
    if (digits > 3 || text.size < digits + 4 || !fields_number(&high, bytes_of(text.data, digits), 999) ||
        !fields_number(&low, bytes_of(text.data + text.size - 3, 3), 999))
        return false;
    const struct bytes sign = bytes_of(text.data + digits, text.size - digits - 3);
    const bool lists = bytes_equal_text(sign, ",") || bytes_equal_text(sign, " ");
    const bool groups = bytes_equal_text(sign, "'") || bytes_equal_text(sign, "\u00a0") || bytes_equal_text(sign, "\u202f");
    if (!groups && !(lists && digits < 3) && !(bytes_equal_text(sign, ".") && high > 6)) return false;
    *out = (uint32_t)(1000 * high + low);
    return true;
}

bool route_as_written(uint32_t *out, struct bytes text) {
    const size_t prefix = bytes_begins_any_case(text, "asn") ? 3 : bytes_begins_any_case(text, "as") ? 2 : 0;
    uint64_t number;
    size_t digits = 0;
    if (text.size == 0) return false;
    text = bytes_trimmed_of(bytes_of(text.data + prefix, text.size - prefix), prefix > 0 ? " :-" : " ");
    while (digits < text.size && isdigit(text.data[digits])) digits++;
    if (thousands_read(out, text, digits)) return true;
    const struct bytes rest = bytes_of(text.data + digits, text.size - digits), name = bytes_trimmed_of(rest, " ,;:|/-(");
    const bool second =
        name.size > 0 &&
        (isdigit(name.data[0]) || (name.size > 2 && bytes_begins_any_case(name, "as") && strchr("0123456789 N", name.data[2])));
    /* "3 Austria" is a name. */
    const bool named = name.size > 0 && strchr(" ,;:|", rest.data[0]) && !second && (prefix > 0 || digits >= 4);
    if (rest.size > 0 && !named && !bytes_equal_text(rest, ".0") && !bytes_equal_text(rest, ".00") &&
        !bytes_equal_text(rest, ",0") && !bytes_equal_text(rest, ",00"))
        return false;
    if (!fields_number(&number, bytes_of(text.data, digits), UINT32_MAX)) return false;
    *out = (uint32_t)number;
    return true;
}

bool route_country_read(char out[static 3], struct bytes text) {
    char code[4] = "";
    if (text.size != 2 && text.size != 3) return false;
    for (size_t i = 0; i < text.size; i++) {
        if (!isalpha(text.data[i])) return false;
        code[i] = (char)toupper(text.data[i]);
    }
    const struct country *country = text.size == 3 ? country_of(code) : NULL;
    if (text.size == 3 && !country) return false;
    memcpy(out, country ? country->two : strcmp(code, "UK") == 0 ? "GB" : strcmp(code, "EL") == 0 ? "GR" : code, 3);
    return true;
}

/* A top-level domain is no observable, so a name below it is read. */
bool route_scope_domain(struct route_scope *out, struct bytes text, struct arena *arena) {
    struct observable value;
    const char *why;
    while (text.size > 1 && (text.data[0] == '*' || text.data[0] == '.')) text = bytes_of(text.data + 1, text.size - 1);
    uint8_t *below = text.size > 0 && text.size <= SCOPE_TEXT_BYTES_MAX ? arena_take(arena, text.size + 2) : NULL;
    if (!below) return false;
    below[0] = 'a';
    below[1] = '.';
    memcpy(below + 2, text.data, text.size);
    if (observable_normalise(&value, OBSERVABLE_DOMAIN, bytes_of(below, text.size + 2), arena, &why) != OK) return false;
    if (value.kind != OBSERVABLE_DOMAIN || value.value.size < 3) return false;
    *out = (struct route_scope){.kind = ROUTE_DOMAIN, .name = bytes_of(value.value.data + 2, value.value.size - 2)};
    return !isdigit(out->name.data[out->name.size - 1]);
}

/* "192.0.2.*", "10.1.x.x" and "10.1.*". */
static bool wildcard_read(uint8_t value[static ADDRESS_IPV6_BYTES], struct bytes text) {
    char network[sizeof "255.255.255.0/24"];
    size_t open = 0, given = 1;
    for (; bytes_ends(text, ".*") || bytes_ends(text, ".x") || bytes_ends(text, ".X"); open++) text.size -= 2;
    if (open == 0 || text.size > strlen("255.255.255")) return false;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] != '.' && !isdigit(text.data[i])) return false;
        given += text.data[i] == '.';
    }
    return given + open <= 4 &&
           snprintf(network, sizeof network, "%.*s%.*s/%zu", (int)text.size, (const char *)text.data, (int)(8 - 2 * given),
                    ".0.0.0", 8 * given) < (int)sizeof network &&
           address_ipv4(value, bytes_of_text(network));
}

/* Empty: the text has none. */
static struct bytes dash_find(struct bytes text) {
    static const char *const dashes[] = {"-", "\u2013", "\u2014", "\u2011", "\u2212"};
    for (size_t i = 0; i < countof(dashes); i++) {
        const uint8_t *at = memmem(text.data, text.size, dashes[i], strlen(dashes[i]));
        if (at) return bytes_of(at, strlen(dashes[i]));
    }
    return (struct bytes){};
}

/* An address, a network or an AS number. */
static bool numbers_read(struct route_scope *out, struct bytes text) {
    uint8_t value[ADDRESS_IPV6_BYTES];
    while (text.size > 0 && text.data[text.size - 1] == ' ') text.size--;
    while (text.size > 0 && text.data[0] == ' ') text = bytes_of(text.data + 1, text.size - 1);
    if (text.size == 0) return false;
    if (address_ipv4(value, text) || wildcard_read(value, text))
        return route_scope_of_network(out, bytes_of(value, ADDRESS_IPV4_BYTES));
    if (address_ipv6(value, text)) return route_scope_of_network(out, bytes_of(value, ADDRESS_IPV6_BYTES));
    const uint32_t number = route_as_read(text);
    *out = (struct route_scope){.kind = ROUTE_AS, .first.low = number, .last.low = number};
    return number != 0;
}

bool route_scope_read(struct route_scope *out, struct bytes text, struct arena *arena) {
    struct route_scope end;
    if (text.size == 0) return false;
    if (numbers_read(out, text)) return true;
    const struct bytes dash = dash_find(text);
    const size_t before = dash.size > 0 ? (size_t)(dash.data - text.data) : 0;
    if (dash.size > 0 && numbers_read(out, bytes_of(text.data, before)) &&
        numbers_read(&end, bytes_of(dash.data + dash.size, text.size - before - dash.size))) {
        out->last = end.last;
        return end.kind == out->kind && route_point_compare(out->first, end.first) <= 0;
    }
    char code[3];
    if (text.size == 2 && route_country_read(code, text)) {
        *out = (struct route_scope){.kind = ROUTE_COUNTRY, .name = arena_copy(arena, bytes_of(code, 2))};
        return out->name.size == 2;
    }
    return memchr(text.data, '.', text.size) && route_scope_domain(out, text, arena);
}

bool route_scope_cut(struct route_scope *range, uint8_t value[static ADDRESS_IPV6_BYTES], struct bytes *network) {
    unsigned bits = 0;
    while (bits < kind_bits(range->kind) && point_aligned(range->first, bits + 1) &&
           route_point_compare(point_filled(range->first, bits + 1), range->last) <= 0)
        bits++;
    const struct route_point last = point_filled(range->first, bits);
    *network = point_network(value, range->kind, range->first, bits);
    range->first = route_point_next(last);
    return route_point_compare(last, range->last) < 0;
}

void route_scope_text(struct buf *out, const struct route_scope *scope) {
    uint8_t value[ADDRESS_IPV6_BYTES];
    char text[ADDRESS_TEXT_BYTES];
    struct route_scope rest = *scope;
    struct bytes network;
    if (route_kind_named(scope->kind)) {
        if (scope->kind == ROUTE_DOMAIN && !memchr(scope->name.data, '.', scope->name.size)) buf_put_u8(out, '.');
        buf_put(out, scope->name);
    } else if (scope->kind == ROUTE_AS) {
        buf_put_format(out, "AS%u", (unsigned)scope->first.low);
        if (scope->last.low != scope->first.low) buf_put_format(out, "-AS%u", (unsigned)scope->last.low);
    } else if (!route_scope_cut(&rest, value, &network)) {
        address_text(text, network);
        buf_put_text(out, text);
    } else {
        address_text(text, point_network(value, scope->kind, scope->first, 0));
        buf_put_format(out, "%s-", text);
        address_text(text, point_network(value, scope->kind, scope->last, 0));
        buf_put_text(out, text);
    }
}

struct route_point route_scope_width(const struct route_scope *scope) {
    return (struct route_point){scope->last.high - scope->first.high - (scope->last.low < scope->first.low),
                                scope->last.low - scope->first.low};
}

bool route_scope_holds(const struct route_scope *outer, const struct route_scope *inner) {
    if (outer->kind != inner->kind) return false;
    if (!route_kind_named(outer->kind))
        return route_point_compare(outer->first, inner->first) <= 0 && route_point_compare(inner->last, outer->last) <= 0;
    if (inner->name.size < outer->name.size) return false;
    const size_t more = inner->name.size - outer->name.size;
    return memcmp(inner->name.data + more, outer->name.data, outer->name.size) == 0 &&
           (more == 0 || inner->name.data[more - 1] == '.');
}

int route_scope_compare(const struct route_scope *a, const struct route_scope *b) {
    if (a->kind != b->kind) return a->kind < b->kind ? -1 : 1;
    if (!route_kind_named(a->kind)) {
        const int order = route_point_compare(a->first, b->first);
        return order != 0 ? order : route_point_compare(b->last, a->last);
    }
    /* Names are compared from their end, and a dot stands before every letter. */
    for (size_t i = 1; i <= a->name.size && i <= b->name.size; i++) {
        const int one = a->name.data[a->name.size - i], other = b->name.data[b->name.size - i];
        if (one != other) return (one == '.' ? 0 : one) - (other == '.' ? 0 : other);
    }
    return (a->name.size > b->name.size) - (a->name.size < b->name.size);
}
