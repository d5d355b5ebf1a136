#include "node/engine/sharing/ingest/concerns.h"

#include "node/engine/base/policy/constituency.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export_value.h"
#include "node/formats/values/address.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/url_form.h"
#include "node/formats/values/valueset.h"
#include "node/engine/holdings/blocking/neverblock.h"

#include <stdio.h>
#include <stdlib.h>

void concerns_free(struct concerns *concerns) {
    free(concerns->rows);
    *concerns = (struct concerns){0};
}

/* --- does a value belong to this agency? --- */

uint64_t concerns_stamp(const struct engine *engine) { return neverblock_of(engine)->stamp + constituency_stamp(engine); }

static const char *own_list(const struct engine *engine, struct observable host) {
    const char *list = lists_own(neverblock_of(engine)->lists, host);
    return !list && constituency_has(engine, host) ? "constituency" : list;
}

static bool below(struct bytes name, const char *above) {
    size_t size = strlen(above);
    return name.size >= size && memcmp(name.data + name.size - size, above, size) == 0 &&
           (name.size == size || name.data[name.size - size - 1] == '.');
}

/* Returns the name of the list of this agency's own names and networks that contains the host (a name or an address), or null. */
static const char *host_list(const struct engine *engine, struct bytes host) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    if (host.size == 0) return NULL;
    bool four = host.data[host.size - 1] >= '0' && host.data[host.size - 1] <= '9' && address_ipv4(address, host);
    if (four) return own_list(engine, (struct observable){OBSERVABLE_IPV4, bytes_of(address, ADDRESS_IPV4_BYTES)});
    if (memchr(host.data, ':', host.size))
        return address_ipv6(address, host)
                   ? own_list(engine, (struct observable){OBSERVABLE_IPV6, bytes_of(address, sizeof address)})
                   : NULL;
    /* the agency's own name often is its domain: then that domain and the hosts below it count as this agency's */
    bool own = strchr(engine->own_name, '.') && below(host, engine->own_name);
    return own ? "this-node" : own_list(engine, (struct observable){OBSERVABLE_DOMAIN, host});
}

/* The host that a browser would reach counts, however the URL spells it. */
static const char *url_list(const struct engine *engine, struct bytes text) {
    struct url_comparable url;
    if (!url_comparable(&url, text)) return host_list(engine, valueset_url_host(text));
    return url.site.kind == OBSERVABLE_DOMAIN ? host_list(engine, url.site.value) : own_list(engine, url.site);
}

/* Returns the name of the list that marks the value as one of this agency's own names or networks, or null. Addresses that
   everybody uses, such as 127.0.0.1, never count as this agency's. */
static const char *value_list(const struct engine *engine, struct observable value) {
    const uint8_t *at;
    switch (value.kind) {
    case OBSERVABLE_IPV4:
    case OBSERVABLE_IPV6: {
        const char *list = own_list(engine, value);
        return list && export_value_judge(value) == EXPORT_FITS ? list : NULL;
    }
    case OBSERVABLE_DOMAIN: return host_list(engine, value.value);
    case OBSERVABLE_URL: return url_list(engine, value.value);
    case OBSERVABLE_EMAIL:
        at = memchr(value.value.data, '@', value.value.size);
        return at ? host_list(engine, bytes_of(at + 1, (size_t)(value.value.data + value.value.size - at - 1))) : NULL;
    default: return NULL;
    }
}

/* --- rows --- */

/* Picks the row in which to record an object in the list of objects that mention this agency: the row of its previous version, a
   free row, or the oldest row. If the object's author already has the most rows allowed, picks that author's oldest row. */
static struct concern *place_for(struct concerns *concerns, uint64_t mark, uint16_t author) {
    struct concern *own = NULL, *oldest = NULL;
    size_t count = 0;
    for (size_t i = 0; i < concerns->count; i++) {
        struct concern *row = &concerns->rows[i];
        if (row->mark == mark && row->tally.author == author) return row;
        if (!oldest || row->cursor < oldest->cursor) oldest = row;
        if (row->tally.author != author) continue;
        if (!own || row->cursor < own->cursor) own = row;
        count++;
    }
    if (count >= CONCERNS_EACH_MAX) return own;
    return concerns->count < CONCERNS_MAX ? &concerns->rows[concerns->count++] : oldest;
}

static void row_fill(struct concern *row, struct observable value, const struct item *item, const char *list) {
    SCOPED struct buf text = {0};
    observable_text(&text, value);
    size_t size = text.size < sizeof row->value ? text.size : sizeof row->value - 1;
    while (size > 0 && size < text.size && (text.data[size] & 0xc0) == 0x80) size--; /* do not cut inside a character */
    if (size > 0) memcpy(row->value, text.data, size);
    row->value[size] = 0;
    snprintf(row->id, sizeof row->id, "%.*s", (int)item->id.size, (const char *)item->id.data);
    snprintf(row->list, sizeof row->list, "%s", list);
}

const struct observable *concerns_names_us(const struct engine *engine, const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (value_list(engine, item->observables[i])) return &item->observables[i];
    return NULL;
}

void concerns_note(struct engine *engine, struct concerns *concerns, const struct tally *tally, uint64_t cursor, uint64_t at_ms,
                   const struct item *item) {
    const char *list = NULL;
    size_t at = 0;
    for (; at < item->observable_count && !list; at++) list = value_list(engine, item->observables[at]);
    if (!list) return;
    if (!concerns->rows) concerns->rows = calloc(CONCERNS_MAX, sizeof *concerns->rows);
    if (!concerns->rows) return; /* out of memory: the object is left out of the list of objects that mention this agency */
    uint64_t mark = store_id_mark(engine->store, item->id);
    struct concern *row = place_for(concerns, mark, tally->author);
    /* keep the listed version if it is the newer one: the scan of stored objects can reach an old version after a newer one has
       arrived */
    if (row->cursor > cursor) return;
    row->cursor = cursor;
    row->at_ms = at_ms;
    row->mark = mark;
    row->tally = *tally;
    row_fill(row, item->observables[at - 1], item, list);
}

void concerns_withdrawn(struct concerns *concerns, uint64_t cursor) {
    for (size_t i = 0; i < concerns->count; i++)
        if (concerns->rows[i].cursor == cursor) {
            concerns->rows[i] = concerns->rows[--concerns->count];
            return;
        }
}
