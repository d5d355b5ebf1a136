/* Decides what a partner's word alone does not block: a value that a list flags, one of this agency's profile or
   constituents, a wide network, and all that a partner sends while it is suspended. */
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/base/policy/constituency.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export_value.h"
#include "node/formats/values/url_form.h"
#include "node/neverblock/suffixes.h"
#include "node/access/guests.h"

#include <stdio.h>

static bool is_wide(struct observable value) {
    if (value.kind != OBSERVABLE_IPV4 && value.kind != OBSERVABLE_IPV6) return false;
    return value.value.data[value.value.size - 1] < (value.kind == OBSERVABLE_IPV4 ? 16 : 32);
}

/* --- this agency's profile and constituents --- */

/* A national team's profile covers its country, whose attackers it must still block. So a public suffix and a wide network are left
   out. */
static void claim_put(struct lists_writer *writer, struct route_scope scope) {
    uint8_t room[ADDRESS_IPV6_BYTES];
    char name[256];
    if (scope.kind == ROUTE_DOMAIN) {
        snprintf(name, sizeof name, "%.*s", (int)scope.name.size, (const char *)scope.name.data);
        if (strchr(name, '.') && !(suffixes() && psl_is_public_suffix2(suffixes(), name, PSL_TYPE_ICANN)))
            lists_write_entry(writer, LISTS_TREE, (struct observable){OBSERVABLE_DOMAIN, scope.name});
    }
    for (bool more = scope.kind == ROUTE_IPV4 || scope.kind == ROUTE_IPV6; more;) {
        struct observable network = {.kind = scope.kind == ROUTE_IPV4 ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6};
        more = route_scope_cut(&scope, room, &network.value);
        if (!is_wide(network)) lists_write_entry(writer, LISTS_EXACT, network);
    }
}

void quarantine_profile_read(struct engine *engine) {
    const struct route_table *table = &constituency_of(engine)->table, *claims = &constituents_of(engine)->claims;
    struct quarantine *all = quarantine_of(engine);
    struct lists_writer writer = {0};
    lists_free(all->profile);
    all->profile = NULL;
    lists_write_list(&writer, &(struct lists_about){.name = "profile", .refuses = true});
    for (size_t i = 0; i < table->count; i++) claim_put(&writer, table->entries[i].scope);
    for (size_t i = 0; i < claims->count; i++) claim_put(&writer, claims->entries[i].scope);
    const bool any = writer.entries > 0;
    enum err err = lists_write_end(&writer);
    if (err == OK && any) err = lists_read(&all->profile, bytes_of_buf(&writer.out));
    if (err != OK) engine_fail(engine, "this agency's profile cannot be protected from blocking: %s", err_text(err));
    buf_free(&writer.out);
}

/* Would blocking the value cut off a host of the profile? Blocking one page of a hacked site does not. */
static bool hits_profile(const struct lists *profile, struct observable value) {
    struct url_comparable url;
    if (value.kind != OBSERVABLE_URL) return lists_judge(profile, value).word == LISTS_STOPPED;
    return url_comparable(&url, value.value) && (url.server || url.front) && lists_judge(profile, url.site).word == LISTS_STOPPED;
}

/* Has a person here chosen the values of this author, which is a list for self? */
static bool is_chosen_here(const struct engine *engine, const uint8_t *author) {
    struct list_id list;
    memcpy(list.bytes, author, LIST_ID_BYTES);
    const struct list_row *row = list_is_author(author) ? list_row_find(engine, list) : NULL;
    return row && !row->fetched;
}

/* --- values --- */

/* Nobody has to decide on what could not block anyway. An item without text comes from a summary, and was weighed already. */
static bool could_block(struct engine *engine, const struct item *item, struct observable value) {
    struct claim claim;
    if (export_value_judge(value) != EXPORT_FITS || neverblock_judge(engine, value).word == LISTS_STOPPED) return false;
    if (item->text.size == 0) return true;
    claim_read(&claim, item);
    return claim.text == VERDICT_REPORTED || claim.text == VERDICT_UNSOUND;
}

bool quarantine_doubts(struct engine *engine, const struct quarantine_object *object, struct observable value,
                       enum quarantine_reason reason) {
    const struct lists *profile = quarantine_of(engine)->profile;
    if (reason == QUARANTINE_FLAGGED)
        return lists_flags(neverblock_of(engine)->lists) && neverblock_judge(engine, value).word == LISTS_FLAGGED;
    const bool doubtful = reason == QUARANTINE_WIDE
                              ? is_wide(value) && (!list_is_author(object->author) || guest_is(object->author))
                              : profile && hits_profile(profile, value) && !is_chosen_here(engine, object->author);
    return doubtful && claim_possible(object->item) && could_block(engine, object->item, value);
}

/* --- suspended partners --- */

/* May the entry take a further object? The count of stored objects and the arrivals each fill entries of their own, in order. */
static bool is_open(const struct engine *engine, const struct quarantine_entry *entry, uint64_t cursor) {
    const struct quarantine_walk *walk = &quarantine_of(engine)->walk;
    return entry->state == QUARANTINE_WAITS && entry->last < cursor &&
           partner_suspended_at(engine, entry->agency_id, entry->since_ms + 1) &&
           (!walk->flags || (entry->last > walk->end) == (cursor > walk->end));
}

bool quarantine_suspended_note(struct engine *engine, const struct quarantine_object *object) {
    if (!claim_possible(object->item) || object->item->observable_count == 0) return false;
    if (!partner_suspended_at(engine, object->author, object->head->arrived_ms + 1)) return false;
    struct quarantine_source *source = quarantine_source(engine, object->author);
    struct quarantine_entry *newest = NULL;
    if (!source) return false;
    for (struct quarantine_entry *entry = source->entries; entry && entry < source->entries + source->count; entry++) {
        if (entry->reason != QUARANTINE_SUSPENDED) continue;
        if (entry->state == QUARANTINE_ALWAYS || quarantine_range_has(entry, object)) return false;
        if (entry->last < object->cursor && (!newest || entry->last > newest->last)) newest = entry;
    }
    if (!newest || !is_open(engine, newest, object->cursor))
        newest = quarantine_entry_new(engine, source, QUARANTINE_SUSPENDED, object->cursor);
    if (newest) quarantine_entry_grow(engine, source, newest, object->cursor, 1);
    return true;
}
