#include "node/engine/base/policy/fetched_lists.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/list_id.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define GROUP_PREFIX "group:"

SCHEMA_WITH(fetched_list, 19, NULL, CHARS(name), RECORD(wish, fetcher_wish), BIN(agencies), BIN(group, 0, HASH_BYTES), FIXED(key),
            RECORD(seen, fetcher_seen), UINT(tried_ms), UINT(checked_ms), UINT(changed_ms), UINT(published_ms), UINT(pause_ms),
            UINT(runs), UINT(failures), BOOL(certain), CHARS(error), BOOL(error_quotes), UINT(objects), UINT(refused),
            CHARS(refusal), UINT(ended), RECORD(downloading, fetcher_remarks), RECORD(reading, fetcher_remarks),
            UINT(columns, 0, FETCHED_SETTLED));

enum err fetched_lists_load(struct engine *engine) {
    struct records *rows = &fetched_lists_of(engine)->rows;
    *rows = (struct records){.max = FETCHED_LISTS_MAX};
    return records_load(rows, engine->store, ROW_FETCHED_LIST, engine->agency_id);
}

void fetched_lists_free(struct engine *engine) { records_free(&fetched_lists_of(engine)->rows); }

/* --- rows --- */

bool fetched_list_at(const struct engine *engine, size_t index, struct fetched_list *out) {
    return fetched_list_read(out, records_at(&fetched_lists_of(engine)->rows, index));
}

size_t fetched_list_find(const struct engine *engine, struct bytes name, struct fetched_list *out) {
    for (size_t i = 0; i < fetched_lists_of(engine)->rows.count; i++)
        if (fetched_list_at(engine, i, out) && bytes_equal_text(name, out->name)) return i;
    return SIZE_MAX;
}

bool fetched_list_is_misp(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]) {
    static struct fetched_list list;
    uint8_t id[AGENCY_ID_BYTES];
    for (size_t i = 0; list_is_author(author) && i < fetched_lists_of(engine)->rows.count; i++) {
        if (!fetched_list_at(engine, i, &list) || list.wish.kind != FETCHER_MISP_SERVER) continue;
        list_author(id, list_id_of(engine->agency_id, bytes_of_text(list.name), true));
        if (memcmp(id, author, sizeof id) == 0) return true;
    }
    return false;
}

enum err fetched_list_keep(struct engine *engine, size_t index, const struct fetched_list *list) {
    const struct records_cause cause = {.agency_id = engine->agency_id};
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = records_keep(&fetched_lists_of(engine)->rows, batch, index, fetched_list_schema(), list, &cause);
    store_commit(engine->store, batch, 0);
    return err;
}

/* --- recipients --- */

struct bytes fetched_list_to_read(const struct engine *engine, struct bytes to, struct buf *ids, struct fetched_list *list) {
    const size_t prefix = strlen(GROUP_PREFIX);
    struct group_known *group;
    list->agencies = list->group = bytes_of(NULL, 0);
    if (bytes_equal_text(to, LIST_SELF)) return list->group;
    if (to.size > prefix && memcmp(to.data, GROUP_PREFIX, prefix) == 0) {
        if (groups_named(engine, bytes_of(to.data + prefix, to.size - prefix), &group) != OK) return to;
        buf_put_raw(ids, group->id, HASH_BYTES);
        list->group = bytes_of_buf(ids);
        return list->agencies;
    }
    do {
        uint8_t id[AGENCY_ID_BYTES];
        const struct bytes name = fields_split(&to, ',');
        if (!addressee_of_name(engine, name, id)) return name.size > 0 ? name : bytes_of_text("''");
        buf_put_raw(ids, id, sizeof id);
    } while (to.size > 0);
    list->agencies = bytes_of_buf(ids);
    return list->group;
}

void fetched_list_to(const struct engine *engine, const struct fetched_list *list, bool exact,
                     char out[static FETCHER_TEXT_BYTES]) {
    snprintf(out, FETCHER_TEXT_BYTES, "%s", list->agencies.size == 0 ? LIST_SELF : "");
    if (list->group.size == HASH_BYTES) {
        const struct group_known *group = exact ? NULL : groups_find(engine, list->group.data);
        char digits[2 * HASH_BYTES + 1];
        hex_encode(digits, list->group);
        snprintf(out, FETCHER_TEXT_BYTES, GROUP_PREFIX "%s", group ? group_name(group) : digits);
    }
    for (size_t at = 0; at + AGENCY_ID_BYTES <= list->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *id = list->agencies.data + at;
        const size_t size = strlen(out);
        /* A name that is cut short might be another agency's. */
        const bool known = engine_agency(engine, id) || guest_find(engine, id);
        if (!known || size + 1 + strlen(addressee_name(engine, id)) >= FETCHER_TEXT_BYTES) continue;
        snprintf(out + size, FETCHER_TEXT_BYTES - size, "%s%s", size > 0 ? "," : "", addressee_name(engine, id));
    }
}

/* --- the process's rights --- */

void fetched_list_principal(struct engine *engine, struct client *client, struct bytes ticket) {
    struct fetched_lists *all = fetched_lists_of(engine);
    if (!all->running[0] || ticket.size != FETCHER_KEY_BYTES || sodium_memcmp(ticket.data, all->ticket, ticket.size) != 0) return;
    all->client = client->number;
    client->principal = (struct principal){.role = BY_FETCH, .exits = 1u << POLICY_LOCAL, .write_max = TLP_RED, .scope.any = true};
    /* It has no labels, so no verdict on an item depends on what the node holds of others. */
    snprintf(client->principal.name, sizeof client->principal.name, "%s", all->running);
}

/* The list of the job that this connection does, and its recipients. Null: that job is over. */
static const struct fetched_list *list_of_client(const struct engine *engine, const struct client *client,
                                                 char to[static FETCHER_TEXT_BYTES]) {
    static struct fetched_list list;
    const struct fetched_lists *all = fetched_lists_of(engine);
    if (all->client != client->number || fetched_list_find(engine, bytes_of_text(all->running), &list) == SIZE_MAX) return NULL;
    fetched_list_to(engine, &list, true, to);
    return &list;
}

bool fetched_list_notifies(const struct engine *engine, const struct client *client, struct bytes group, struct bytes source,
                           enum tlp tlp) {
    char to[FETCHER_TEXT_BYTES];
    const struct fetched_list *list = list_of_client(engine, client, to);
    if (!list || list->wish.kind != FETCHER_REPORT || list->agencies.size > 0) return false;
    return bytes_equal_text(group, list->group.size > 0 ? to + strlen(GROUP_PREFIX) : "") && bytes_equal_text(source, list->name) &&
           tlp >= list->wish.tlp;
}

const char *fetched_list_refuses(const struct engine *engine, const struct client *client, const struct ask_publish *ask) {
    struct pack_reader recipients = pack_reader_of(ask->recipients.values);
    char to[FETCHER_TEXT_BYTES];
    const struct fetched_list *list = list_of_client(engine, client, to);
    if (!list) return "this fetch is over";
    if (list->wish.kind == FETCHER_REPORT) return "a fetched report names victims, and is never published";
    if (list->wish.kind == FETCHER_NEVER_BLOCK) return "a fetched never-block list is never published";
    const bool granted = !ask->to_all && ask->recipients.count == 1 && bytes_equal_text(pack_read_str(&recipients), to) &&
                         ask->tlp == list->wish.tlp && ask->own_source.size == 0 && bytes_equal_text(ask->list, list->name);
    return granted ? NULL : "a fetch may publish only its own list, to the recipients and under the label that the operator named";
}
