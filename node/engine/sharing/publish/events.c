/* What a client says of its events while it reads them. events_settle.c acts on it. */
#include "node/engine/sharing/publish/events.h"

#include "node/control/requests_publications.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/correction.h"
#include "node/formats/values/own_list.h"
#include "node/access/guests.h"

#include <string.h>

#define SAID_BYTES_MAX (256u << 20) /* of all that is kept for one publication: 16 million attributes */

struct latest {
    uint64_t key, timestamp;
};

void events_free(struct events *events) {
    buf_free(&events->sent);
    buf_free(&events->attributes);
    buf_free(&events->gone);
    buf_free(&events->listed);
    hashtable_free(&events->latest);
    hashtable_free(&events->unseen);
    *events = (struct events){0};
}

/* Refuses the request unless the client has a publication open, and room for more. */
static enum err events_open(struct client *client, struct events **out) {
    const struct events *events = *out = &publishing_of(client)->events;
    const enum err err = publishing_open(client);
    const size_t ids = events->gone.size + events->unseen.count * UUID_BYTES;
    if (err != OK || events->sent.size + events->attributes.size + ids + events->listed.size <= SAID_BYTES_MAX) return err;
    return server_refuse_as(client, ERR_LIMIT, "publish.events-large");
}

static enum err terms_take(const struct engine *engine, struct events *events, struct client *client, const struct ask_event *ask) {
    const struct list_id list = publishing_of(client)->publication.list;
    if (ask->uuids.size % UUID_BYTES != 0) return ERR_FORMAT;
    if (list_set(list) && (!(own_list_is(list, engine->agency_id) || guest_list_is(list)) || ask->source != 0)) return ERR_FORMAT;
    if (client->principal.role != BY_LOGIN && (ask->certain || ask->source != 0))
        return server_refuse_as(client, ERR_DENIED, "publish.events-operator");
    events->certain = ask->certain;
    events->source = ask->source;
    return OK;
}

/* --- events --- */

/* The timestamp with which the event was published last, in this input or before. */
static enum err timestamp_before(struct engine *engine, const struct events *events, const uint8_t uuid[static UUID_BYTES],
                                 uint64_t *out, bool *found) {
    const struct latest *latest = hashtable_find(&events->latest, hashtable_hash(bytes_of(uuid, UUID_BYTES)));
    struct event_state before = {.timestamp = latest ? latest->timestamp : 0};
    SCOPED struct buf room = {0};
    *found = latest != NULL;
    const enum err err = latest ? OK : event_memory_get(engine, uuid, &before, &room, found);
    *out = before.timestamp;
    return err;
}

static enum err event_add(struct events *events, const struct ask_event *ask) {
    struct event_sent sent = {
        .timestamp = ask->timestamp, .at = events->attributes.size, .number = events->sent.size / sizeof sent, .draft = ask->draft};
    struct latest *latest = hashtable_put(&events->latest, sizeof *latest, hashtable_hash(bytes_of(ask->uuid, UUID_BYTES)));
    if (!latest) return ERR_MEMORY;
    latest->timestamp = ask->timestamp;
    memcpy(sent.uuid, ask->uuid, UUID_BYTES);
    buf_put_raw(&events->sent, &sent, sizeof sent);
    return buf_result(&events->sent);
}

static enum err attributes_add(struct events *events, struct bytes uuids) {
    if (events->sent.size == 0) return ERR_FORMAT;
    struct event_sent *last = (struct event_sent *)(void *)(events->sent.data + events->sent.size - sizeof *last);
    buf_put(&events->attributes, uuids);
    event_uuids_sort(&events->attributes, last->at);
    last->size = events->attributes.size - last->at;
    return buf_result(&events->attributes);
}

enum err events_ask_event(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_event *ask = frame->record;
    struct events *events;
    uint64_t before = 0;
    bool found = false;
    enum err err = events_open(client, &events);
    if (err == OK) err = terms_take(engine, events, client, ask);
    if (err == OK && !ask->continued) err = timestamp_before(engine, events, ask->uuid, &before, &found);
    const bool repeated = found && !ask->certain && ask->timestamp != 0 && ask->timestamp <= before;
    /* An export from a wrong clock must not bar all later ones. */
    const bool outdated = repeated && ask->timestamp < before && before <= engine_wall_ms(engine) / 1000;
    if (err == OK && !outdated && !ask->continued) err = event_add(events, ask);
    if (err == OK && !outdated) err = attributes_add(events, ask->uuids);
    return err == OK ? server_counts(client, frame->tag, (uint64_t[]){outdated, repeated}, 2) : err;
}

enum err events_ask_listed(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_event *ask = frame->record;
    struct events *events;
    enum err err = events_open(client, &events);
    if (err == OK) err = ask->source != 0 ? terms_take(engine, events, client, ask) : ERR_FORMAT;
    if (err != OK) return err;
    events->swept = true;
    buf_put(&events->listed, ask->uuids);
    return events->listed.failed ? ERR_MEMORY : server_counts(client, frame->tag, NULL, 0);
}

/* --- ids --- */

bool events_published(struct engine *engine, const struct client *client, struct bytes id) {
    const struct list_id list = publishing_of(client)->publication.list;
    uint8_t author[AGENCY_ID_BYTES];
    memcpy(author, engine->agency_id, AGENCY_ID_BYTES);
    if (list_kept(list)) list_author(author, list);
    if (outbox_has(engine, id)) return true;
    if (versions_none(engine, id)) return false;
    const struct stored_versions stored = stored_versions(engine, id);
    return stored.err != OK || stored_current(stored, author);
}

/* Appends those of the request's ids that are published, and returns their number. `others` may be null. */
static uint32_t published_put(struct engine *engine, const struct client *client, const struct ask_ids *ask, struct buf *out,
                              struct hashtable *others) {
    struct pack_reader ids = pack_reader_of(ask->ids.values);
    uint32_t count = 0;
    engine_settle(engine);
    for (uint32_t i = 0; i < ask->ids.count; i++) {
        const struct bytes id = pack_read_str(&ids);
        const bool published = events_published(engine, client, id);
        if (published) pack_write_str(out, id);
        if (!published && others) out->failed |= hashtable_note(others, hashtable_hash(id)) == ERR_MEMORY;
        count += published;
    }
    return count;
}

enum err events_ask_gone(struct engine *engine, struct client *client, const struct frame *frame) {
    struct events *events;
    const enum err err = events_open(client, &events);
    if (err != OK) return err;
    (void)published_put(engine, client, frame->record, &events->gone, &events->unseen);
    return events->gone.failed ? ERR_MEMORY : server_counts(client, frame->tag, NULL, 0);
}

enum err events_ask_published(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf ids = {0}, document = {0};
    const uint32_t count = published_put(engine, client, frame->record, &ids, NULL);
    document_map(&document, KEY("ids", ((struct schema_list){count, bytes_of_buf(&ids)})));
    document.failed |= ids.failed;
    buf_free(&ids);
    return server_document(client, frame->tag, &document);
}

/* --- drafts --- */

enum err events_ask_draft(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint64_t draft = ((const struct ask_verb_number *)frame->record)->number;
    struct events *events;
    (void)engine;
    const enum err err = draft > CONTROL_DRAFT_REPEATED ? ERR_FORMAT : events_open(client, &events);
    if (err != OK) return err;
    events->draft = (unsigned)draft;
    return server_counts(client, frame->tag, NULL, 0);
}

bool events_draft_take(struct engine *engine, struct client *client, struct bytes encoded) {
    struct publishing *publishing = publishing_of(client);
    struct object_view view;
    struct item item;
    if (item_decode(&item, encoded) != OK) return false;
    if (versions_none(engine, item.id) || object_view_newest(engine, &view, item.id, engine->agency_id) != OK)
        return outbox_has(engine, item.id);
    /* A correction is meant to differ from what MISP has. */
    if (correction_made_ms(view.item.text) != 0) view.item.observable_count = 0;
    if (publishing->events.draft == CONTROL_DRAFT_REPEATED || !later_restricts(&view.item, &item)) return true;
    /* An edition ends by itself what it does not have. */
    if (!list_set(publishing->publication.list)) pack_write_str(&publishing->events.gone, item.id);
    return false;
}
