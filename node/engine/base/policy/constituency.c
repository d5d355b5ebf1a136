#include "node/engine/base/policy/constituency.h"

#include "node/base/hashtable.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/profile_rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

enum err constituency_add(struct route_table *out, const struct profile *profile) {
    struct arena arena = {0};
    struct route_scope scope;
    enum err err = OK;
    struct pack_reader reader = pack_reader_of(profile->networks.values);
    for (uint32_t i = 0; err == OK && i < profile->networks.count; i++)
        if (route_scope_of_network(&scope, pack_read_bin(&reader))) err = route_table_add(out, &scope, 0);
    reader = pack_reader_of(profile->asns.values);
    for (uint32_t i = 0; err == OK && i < profile->asns.count; i++) {
        const struct route_point number = {0, pack_read_uint(&reader)};
        err = route_table_add(out, &(struct route_scope){.kind = ROUTE_AS, .first = number, .last = number}, 0);
    }
    reader = pack_reader_of(profile->domains.values);
    for (uint32_t i = 0; err == OK && i < profile->domains.count; i++)
        if (route_scope_domain(&scope, pack_read_str(&reader), &arena)) err = route_table_add(out, &scope, 0);
    arena_free(&arena);
    return err;
}

void constituency_free(struct engine *engine) {
    route_table_free(&constituency_of(engine)->table);
    *constituency_of(engine) = (struct constituency){0};
}

enum err constituency_read(struct engine *engine) {
    struct constituency *own = constituency_of(engine);
    const struct records *rows = profile_rows_of(engine);
    struct profile profile;
    enum err err = OK;
    constituency_free(engine);
    for (size_t i = 0; err == OK && i < rows->count; i++) {
        if (memcmp(rows->rows[i].agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0 || !profile_at(engine, i, &profile)) continue;
        own->stamp += fnv_add(fnv_add(FNV_START, profile.networks.values), profile.domains.values);
        err = constituency_add(&own->table, &profile);
    }
    if (err == OK) err = route_table_finish(&own->table);
    if (err != OK) constituency_free(engine);
    return err;
}

uint64_t constituency_stamp(const struct engine *engine) {
    return constituency_of(engine)->stamp + constituents_of(engine)->settled;
}

bool constituency_has(const struct engine *engine, struct observable host) {
    const struct route_table *table = &constituency_of(engine)->table, *claims = &constituents_of(engine)->claims;
    struct route_host asked = {0};
    *(host.kind == OBSERVABLE_DOMAIN ? &asked.domain : &asked.address) = host.value;
    return (table->count > 0 && route_table_find(table, &asked).entry) ||
           (claims->count > 0 && route_table_find(claims, &asked).entry);
}
