#include "node/formats/values/route_table.h"

#include "crypto/bisect.h"
#include "node/base/fields.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>

/* The numbers from `first` up to the next stretch have one answer. */
struct route_stretch {
    struct route_point first;
    struct route_answer answer;
};

void route_table_free(struct route_table *table) {
    for (size_t kind = 0; kind < ROUTE_DOMAIN; kind++) free(table->stretches[kind]);
    if (table->registry) route_table_free(table->registry);
    free(table->registry);
    free(table->entries);
    arena_free(&table->names);
    *table = (struct route_table){0};
}

struct route_table *route_table_registry(struct route_table *table) {
    if (!table->registry) table->registry = calloc(1, sizeof *table);
    return table->registry;
}

enum err route_table_add(struct route_table *table, const struct route_scope *scope, uint32_t member) {
    struct route_entry entry = {*scope, member};
    struct route_entry *entries = table ? array_room(table->entries, table->count, &table->capacity, sizeof entry) : NULL;
    if (!entries) return ERR_MEMORY;
    table->entries = entries;
    if (scope->name.size > 0) entry.scope.name = arena_copy(&table->names, scope->name);
    if (entry.scope.name.size != scope->name.size) return ERR_MEMORY;
    entries[table->count++] = entry;
    return OK;
}

enum err route_table_add_lines(struct route_table *table, struct bytes lines, uint32_t member) {
    struct arena arena = {0};
    struct route_scope scope;
    enum err err = OK;
    while (err == OK && lines.size > 0)
        if (route_scope_read(&scope, fields_split(&lines, '\n'), &arena)) err = route_table_add(table, &scope, member);
    arena_free(&arena);
    return err;
}

/* --- finishing --- */

#define INSERTED_MAX 64

/* A large table is finished again after each small change, and is then nearly in order. */
static void sort(void *list, size_t count, size_t size, int (*order)(const void *, const void *)) {
    uint8_t *const first = list, moved[sizeof(struct route_entry)];
    size_t inserted = 0;
    assert(size <= sizeof moved);
    for (size_t at = 1; at < count && inserted <= INSERTED_MAX; at++) {
        uint8_t *const each = first + at * size;
        if (order(each - size, each) <= 0 || inserted++ == INSERTED_MAX) continue;
        uint8_t *const place = first + BISECT(i, 0, at, order(first + i * size, each) <= 0) * size;
        memcpy(moved, each, size);
        memmove(place + size, place, (size_t)(each - place));
        memcpy(place, moved, size);
    }
    if (inserted > INSERTED_MAX) qsort(list, count, size, order);
}

static int entries_order(const void *a, const void *b) {
    const struct route_entry *one = a, *other = b;
    const int order = route_scope_compare(&one->scope, &other->scope);
    return order != 0 ? order : (one->member > other->member) - (one->member < other->member);
}

static int widths_order(const struct route_entry *one, const struct route_entry *other) {
    return route_point_compare(route_scope_width(&one->scope), route_scope_width(&other->scope));
}

static int narrowest_first(const void *a, const void *b) {
    const struct route_entry *one = *(const struct route_entry *const *)a, *other = *(const struct route_entry *const *)b;
    const int order = widths_order(one, other);
    if (order != 0) return order;
    return one->member != other->member ? (one->member < other->member ? -1 : 1) : entries_order(one, other);
}

static int stretches_order(const void *a, const void *b) {
    return route_point_compare(((const struct route_stretch *)a)->first, ((const struct route_stretch *)b)->first);
}

/* The number of stretches that begin at or before the point. */
static size_t stretches_upto(const struct route_stretch *list, size_t count, struct route_point point) {
    return BISECT(i, 0, count, route_point_compare(list[i].first, point) <= 0);
}

/* The first stretch from `at` on whose answer may still change. `skip` leads over the others. */
static size_t next_open(size_t *skip, size_t at) {
    while (skip[at] != at) at = skip[at] = skip[skip[at]];
    return at;
}

/* Each entry, the narrowest first, takes the stretches that are still free. A stretch is visited twice at most: its second visitor
   is wider or a rival, because an entry leaves out what the one before it has taken for the same member at the same width. */
static void stretches_answer(struct route_stretch *list, size_t count, const struct route_entry **order, size_t entries,
                             size_t *skip) {
    size_t end = 0;
    for (size_t i = 0; i <= count; i++) skip[i] = i;
    for (size_t i = 0; i < entries; i++) {
        const struct route_entry *entry = order[i];
        size_t at = stretches_upto(list, count, entry->scope.first) - 1;
        if (i > 0 && order[i - 1]->member == entry->member && widths_order(order[i - 1], entry) == 0 && end > at) at = end;
        end = stretches_upto(list, count, entry->scope.last);
        for (at = next_open(skip, at); at < end; at = next_open(skip, at + 1)) {
            struct route_answer *answer = &list[at].answer;
            if (answer->entry) skip[at] = at + 1;
            if (!answer->entry)
                answer->entry = entry;
            else if (widths_order(answer->entry, entry) == 0)
                answer->rival = entry;
        }
    }
}

static enum err stretches_make(struct route_table *table, enum route_kind kind, const struct route_entry *entries, size_t count) {
    struct route_stretch *list = calloc(2 * count + 1, sizeof *list);
    const struct route_entry **order = calloc(count + 1, sizeof(const struct route_entry *));
    size_t *skip = calloc(2 * count + 1, sizeof *skip), distinct = 0;
    const enum err err = list && order && skip ? OK : ERR_MEMORY;
    if (err == OK) {
        for (size_t i = 0; i < count; i++) {
            order[i] = &entries[i];
            list[2 * i].first = entries[i].scope.first;
            list[2 * i + 1].first = route_point_next(entries[i].scope.last);
        }
        sort(list, 2 * count, sizeof *list, stretches_order);
        for (size_t i = 0; i < 2 * count; i++)
            if (distinct == 0 || stretches_order(&list[distinct - 1], &list[i]) != 0) list[distinct++] = list[i];
        qsort((void *)order, count, sizeof(const struct route_entry *), narrowest_first);
        stretches_answer(list, distinct, order, count, skip);
    }
    free(table->stretches[kind]);
    table->stretches[kind] = list;
    table->stretch_count[kind] = distinct;
    free((void *)order);
    free(skip);
    return err;
}

enum err route_table_finish(struct route_table *table) {
    size_t distinct = 0;
    enum err err = table->registry ? route_table_finish(table->registry) : OK;
    if (table->count == 0) return err;
    sort(table->entries, table->count, sizeof *table->entries, entries_order);
    for (size_t i = 0; i < table->count; i++)
        if (distinct == 0 || entries_order(&table->entries[distinct - 1], &table->entries[i]) != 0)
            table->entries[distinct++] = table->entries[i];
    table->count = distinct;
    size_t from = 0, until = 0;
    for (enum route_kind kind = ROUTE_IPV4; err == OK && kind < ROUTE_DOMAIN; kind++, from = until) {
        while (until < table->count && table->entries[until].scope.kind == kind) until++;
        err = stretches_make(table, kind, table->entries + from, until - from);
    }
    return err;
}

/* --- looking up --- */

static struct route_answer name_find(const struct route_table *table, const struct route_scope *name) {
    struct route_answer answer = {0};
    const size_t low = BISECT(i, 0, table->count, route_scope_compare(&table->entries[i].scope, name) < 0);
    if (low < table->count && route_scope_compare(&table->entries[low].scope, name) == 0) answer.entry = &table->entries[low];
    if (low + 1 < table->count && route_scope_compare(&table->entries[low + 1].scope, name) == 0)
        answer.rival = &table->entries[low + 1];
    return answer;
}

bool route_table_has(const struct route_table *table, enum route_kind kind) {
    const size_t first = BISECT(i, 0, table->count, table->entries[i].scope.kind < kind);
    return first < table->count && table->entries[first].scope.kind == kind;
}

struct route_answer route_table_at(const struct route_table *table, const struct route_scope *scope) {
    struct route_answer answer = {0};
    if (!route_kind_named(scope->kind)) {
        const size_t upto = stretches_upto(table->stretches[scope->kind], table->stretch_count[scope->kind], scope->first);
        return upto > 0 ? table->stretches[scope->kind][upto - 1].answer : answer;
    }
    for (struct route_scope zone = *scope; zone.name.size > 0 && !answer.entry;) {
        answer = name_find(table, &zone);
        const uint8_t *dot = memchr(zone.name.data, '.', zone.name.size);
        zone.name = dot ? bytes_of(dot + 1, zone.name.size - (size_t)(dot + 1 - zone.name.data)) : bytes_of(NULL, 0);
    }
    return answer;
}

/* `network` may be null. Only its first address counts. */
static struct route_answer host_find(const struct route_table *table, const struct route_host *host,
                                     const struct route_scope *network) {
    struct route_answer answer = network ? route_table_at(table, network) : (struct route_answer){0};
    if (!answer.entry && host->asn != 0)
        answer = route_table_at(table, &(struct route_scope){.kind = ROUTE_AS, .first.low = host->asn});
    if (!answer.entry) answer = route_table_at(table, &(struct route_scope){.kind = ROUTE_DOMAIN, .name = host->domain});
    if (!answer.entry && table->registry) {
        answer = host_find(table->registry, host, network);
        answer.delegated = answer.entry != NULL;
    }
    if (!answer.entry && host->country.size == 2) {
        const uint8_t code[2] = {(uint8_t)toupper(host->country.data[0]), (uint8_t)toupper(host->country.data[1])};
        answer = route_table_at(table, &(struct route_scope){.kind = ROUTE_COUNTRY, .name = bytes_of(code, 2)});
    }
    return answer;
}

struct route_answer route_table_find(const struct route_table *table, const struct route_host *host) {
    struct route_scope network;
    return host_find(table, host, route_scope_of_network(&network, host->address) ? &network : NULL);
}

/* Moves the network's first address to where the answer may change next. False: it does not within the network. */
static bool part_next(const struct route_table *table, struct route_scope *network) {
    struct route_point next = network->last;
    bool found = false;
    for (; table && route_point_compare(network->first, network->last) < 0; table = table->registry) {
        const struct route_stretch *list = table->stretches[network->kind];
        const size_t count = table->stretch_count[network->kind], at = stretches_upto(list, count, network->first);
        if (at == count || route_point_compare(list[at].first, next) > 0) continue;
        next = list[at].first;
        found = true;
    }
    network->first = next;
    return found;
}

struct route_answer route_table_members(const struct route_table *table, const struct route_host *host, uint32_t *members,
                                        size_t *count) {
    struct route_scope network;
    struct route_answer answer;
    const bool addressed = route_scope_of_network(&network, host->address);
    *count = 0;
    do {
        answer = host_find(table, host, addressed ? &network : NULL);
        if (!answer.entry || answer.rival) break;
        size_t at = 0;
        while (at < *count && members[at] != answer.entry->member) at++;
        if (at == *count) members[(*count)++] = answer.entry->member;
    } while (addressed && part_next(table, &network));
    return answer;
}
