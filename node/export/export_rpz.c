/* DNS response policy zone (draft-vixie-dnsop-dns-rpz, as BIND, Unbound and Knot load it): names with all below them, and addresses in
   answers, get NXDOMAIN. */
#include "node/export/export.h"

#include "crypto/units.h"
#include "node/base/fields.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct names {
    struct bytes *list; /* views of the rows */
    size_t count, room;
};

struct zone {
    struct names written; /* in the order of bytes_compare, as rows come */
    struct names between;
};

static void name_keep(struct export *work, struct names *names, struct bytes name) {
    struct bytes *list = array_room(names->list, names->count, &names->room, sizeof *list);
    export_out(work)->failed |= !list;
    if (!list) return;
    names->list = list;
    list[names->count++] = name;
}

static int name_order(const void *one, const void *other) {
    return bytes_compare(*(const struct bytes *)one, *(const struct bytes *)other);
}

static void name_put(struct buf *out, struct bytes name) {
    buf_put(out, name);
    buf_put_text(out, " CNAME .\n*.");
    buf_put(out, name);
    buf_put_text(out, " CNAME .\n");
}

static void rpz_head(struct export *work) {
    /* Seconds since 1970 as the serial number: it grows from export to export. */
    uint64_t serial = export_options_of(work)->now_ms / 1000;
    buf_put_format(export_out(work),
                   "$ORIGIN %s.\n$TTL 300\n@ IN SOA localhost. root.localhost. %" PRIu64
                   " 3600 900 2592000 300\n@ IN NS localhost.\n",
                   export_options_of(work)->zone, serial & 0xffffffff);
}

static void rpz_ipv4(struct buf *out, const uint8_t *value) {
    buf_put_format(out, "%u.%u.%u.%u.%u.rpz-ip CNAME .\n", value[4], value[3], value[2], value[1], value[0]);
}

/* prefix.w8.w7...w1.rpz-ip, the longest run of zero words written once as "zz". */
static void rpz_ipv6(struct buf *out, const uint8_t *value) {
    unsigned words[8], best = 8, best_length = 1;
    for (unsigned i = 0; i < 8; i++) words[i] = (unsigned)value[2 * i] << 8 | value[2 * i + 1];
    for (unsigned i = 0; i < 8; i++) {
        unsigned length = 0;
        while (i + length < 8 && words[i + length] == 0) length++;
        if (length > best_length) best = i, best_length = length;
    }
    buf_put_format(out, "%u", value[16]);
    for (unsigned i = 8; i-- > 0;) {
        if (best < 8 && i == best + best_length - 1) {
            buf_put_text(out, ".zz");
            i = best;
        } else {
            buf_put_format(out, ".%x", words[i]);
        }
    }
    buf_put_text(out, ".rpz-ip CNAME .\n");
}

static void rpz_row(struct export *work, const struct export_row *row) {
    struct buf *out = export_out(work);
    struct bytes name = row->value.value;
    if (row->value.kind == OBSERVABLE_IPV4) {
        rpz_ipv4(out, name.data);
    } else if (row->value.kind == OBSERVABLE_IPV6) {
        rpz_ipv6(out, name.data);
    } else if (2 + name.size + 1 + strlen(export_options_of(work)->zone) > DOMAIN_BYTES_MAX) {
        export_leave_out(work, EXPORT_NAME, row->id); /* no room for the zone's own name behind it */
    } else {
        struct zone *zone = export_state(work, sizeof *zone);
        if (zone) name_keep(work, &zone->written, name);
        name_put(out, name);
    }
}

/* Keeps the names between this one and the nearest written name above it, if there is such a one. */
static void between_keep(struct export *work, struct zone *zone, struct bytes name) {
    const size_t before = zone->between.count;
    for (fields_split(&name, '.'); name.size > 0 && memchr(name.data, '.', name.size); fields_split(&name, '.')) {
        if (bsearch(&name, zone->written.list, zone->written.count, sizeof name, name_order)) return;
        name_keep(work, &zone->between, name);
    }
    zone->between.count = before;
}

/* With a.b.evil.example in the zone, b.evil.example exists without records, and *.evil.example covers neither it nor what is below
   it (RFC 4592, 2.2). So such names get records of their own. */
static void rpz_tail(struct export *work) {
    struct zone *zone = export_state(work, sizeof *zone);
    if (!zone) return;
    const struct names *between = &zone->between;
    for (size_t i = 0; i < zone->written.count; i++) between_keep(work, zone, zone->written.list[i]);
    if (between->count > 1) qsort(between->list, between->count, sizeof *between->list, name_order);
    for (size_t i = 0; i < between->count; i++)
        if (i == 0 || !bytes_equal(between->list[i], between->list[i - 1])) name_put(export_out(work), between->list[i]);
}

static void rpz_release(void *state) {
    struct zone *zone = state;
    free(zone->written.list);
    free(zone->between.list);
}

const struct export_format export_rpz = {
    .name = "rpz",
    .dated = true,
    .summary = "DNS response policy zone for BIND, Unbound and Knot Resolver",
    .kinds = EXPORT_ADDRESSES | EXPORT_KIND(OBSERVABLE_DOMAIN),
    .blocking = true,
    .unique = true,
    .below = true,
    .remark = "; ",
    .head = rpz_head,
    .row = rpz_row,
    .tail = rpz_tail,
    .release = rpz_release,
};
