#include "node/engine/sharing/publish/listing.h"

#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/sharing/publish/keeping.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/own_list.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/policy/principals.h"

#include <stdio.h>

static bool names_self(const struct ask_publish *ask) {
    struct pack_reader names = pack_reader_of(ask->recipients.values);
    return ask->recipients.count == 1 && bytes_equal_text(pack_read_str(&names), LIST_SELF);
}

static struct bytes name_of(const struct ask_publish *ask) { return ask->list.size > 0 ? ask->list : bytes_of_text(OWN_LIST); }

/* A guest writes its own list and nothing else. It is held like a fetch process, and has no labels, so no verdict on what it pushes
   depends on other objects. */
static enum err guest_take(struct engine *engine, struct client *client, const struct ask_publish *ask) {
    struct publication *publication = &publishing_of(client)->publication;
    const struct guest_row *guest = principal_guest(engine, &client->principal);
    if (!guest || !guest->line.writes || !names_self(ask) || ask->list.size + ask->own_source.size + ask->valid_for_ms > 0)
        return server_refuse_as(client, ERR_DENIED, "guest.reads");
    publication->list = guest_list(guest->line.id);
    publication->user.fetches = true;
    publication->user.labels = publication->user.group_labels = 0;
    publication->user.replace_scope = (struct scope){.any = true};
    if (!list_row_find(engine, publication->list) && list_rows_of(engine)->count >= LIST_ROWS_MAX)
        return server_refuse_as(client, ERR_LIMIT, "edition.too-many", WITH(most, LIST_ROWS_MAX));
    return OK;
}

const char *listing_over_quota(struct engine *engine, const struct publication *publication) {
    const bool over = guest_list_is(publication->list) &&
                      guest_stored_bytes(engine, publication->list.bytes) >= engine->settings.allowance_disk_bytes;
    return over ? "this guest has used up its share of the node's disk" : NULL;
}

enum err listing_take(struct engine *engine, struct client *client, const struct ask_publish *ask) {
    struct publication *publication = &publishing_of(client)->publication;
    struct sender *user = &publication->user;
    uint8_t named[AGENCY_ID_BYTES];
    if (client->principal.role == BY_GUEST) return guest_take(engine, client, ask);
    publication->valid_for_ms = ask->valid_for_ms;
    user->fetches = client->principal.role == BY_FETCH;
    const char *why = user->fetches ? fetched_list_refuses(engine, client, ask) : NULL;
    if (why) return server_refuse_as(client, ERR_DENIED, "edition.fetch", WITH(why, why));
    const bool kept = names_self(ask), pinned = kept && engine_agency_of_name(engine, bytes_of_text(LIST_SELF), named);
    if (ask->list.size == 0 && (!kept || pinned)) return OK;
    if (ask->list.size > 0 && !list_name_valid(ask->list)) return server_refuse_as(client, ERR_FORMAT, "edition.name");
    const bool limited = client->principal.role & (BY_TOKEN | BY_ENTITLED);
    if (ask->list.size > 0 && limited) return server_refuse_as(client, ERR_DENIED, "edition.operator");
    if (pinned) return server_refuse_as(client, ERR_DENIED, "edition.self", WITH(name, LIST_SELF));
    publication->list = ask->list.size > 0 ? list_id_of(engine->agency_id, ask->list, kept) : own_list(engine->agency_id);
    if (ask->list.size > 0 && !list_row_find(engine, publication->list) && list_rows_of(engine)->count >= LIST_ROWS_MAX)
        return server_refuse_as(client, ERR_LIMIT, "edition.too-many", WITH(most, LIST_ROWS_MAX));
    keeping_open(engine, publication, ask->list);
    return OK;
}

void listing_open(struct engine *engine, const struct publication *publication, const struct ask_publish *ask) {
    if (!list_set(publication->list) || publication->lint) return;
    const struct list_row *known = list_row_find(engine, publication->list);
    if (known && (known->fetched || !publication->user.fetches)) return;
    struct list_row row = known ? *known : (struct list_row){.id = publication->list};
    row.fetched = publication->user.fetches;
    const struct bytes name = guest_list_is(row.id) ? bytes_of_text(publication->user.who) : name_of(ask);
    snprintf(row.name, sizeof row.name, "%.*s", (int)name.size, (const char *)name.data);
    list_row_put(engine, row);
}
