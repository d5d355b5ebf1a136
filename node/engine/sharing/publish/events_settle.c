/* After the commit: compares the events of a publication with the memory, recalls what they have ended, and remembers them. The
   memory is written last, so that the same input finds the same losses after a crash. */
#include "node/engine/sharing/publish/events.h"

#include "node/formats/values/own_list.h"
#include "node/engine/sharing/publish/kept_follow.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/publish/recall_ask.h"
#include "node/engine/sharing/publish/rechecks.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_put.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/sharing/publish/listing.h"

#include <stdlib.h>
#include <string.h>

#define REASON      "taken out of its MISP event or table"
#define SIBLINGS_MS 5000

struct settling {
    struct engine *engine;
    struct client *client;
    struct events *events;
    struct buf memory;  /* its changes */
    struct buf missed;  /* UUIDs of the attributes that have left their events */
    struct buf present; /* and of those that an event still has, as far as that matters */
    struct buf settled; /* UUIDs of the events whose rows are replaced or dropped, sorted */
    struct buf left;    /* UUIDs of the events that have left the feed */
    struct buf changed; /* UUIDs of the events that were known, and have another state now */
    struct buf risen;   /* struct event_sent: the last states of the events whose timestamps have risen */
    bool again, awaits; /* as in events_settle_again */
    bool full;          /* a guest is past its quota, so parts may have been refused */
    size_t feed_had;
    struct ending_wait wait;
};

/* --- what the client may recall --- */

enum power { POWER_ABSENT, POWER_RECALLS, POWER_BARRED, POWER_HIDDEN }; /* of several, the last counts */

static bool addresses_all(const struct settling *work, const struct holders *holders) {
    const struct engine *engine = work->engine;
    size_t named = 0;
    for (size_t i = 0; i < addressee_count(engine); i++) {
        const uint8_t *id = addressee_at(engine, i)->agency_id;
        named += holders_agency(holders, id) &&
                 principal_addresses(engine, &work->client->principal, bytes_of_text(addressee_name(engine, id)));
    }
    return holders->shown && !holders->unknown && !holders->stranger && named == holders->agencies.size / 8;
}

/* A token's recipients bind it in every version. What went to a group is bound by its groups instead, as its publications are. */
static bool token_reaches(const struct settling *work, struct bytes id) {
    const struct stored_versions stored = stored_versions(work->engine, id);
    bool reaches = stored.err == OK && stored_current(stored, work->engine->agency_id);
    for (const struct stored_version *each = stored.list; reaches && each < stored.list + stored.count; each++) {
        struct holders holders = {0};
        if (!each->shown || each->grouped || !holders_own(work->engine, each)) continue;
        holders_of(work->engine, stored, each->version.modified_ms, NULL, &holders);
        reaches = addresses_all(work, &holders);
        holders_free(&holders);
    }
    return reaches;
}

/* Was the object published with the state that is compared again, or since? Then that state does not speak for it. */
static bool is_later(const struct settling *work, struct bytes id) {
    const struct list_id list = publishing_of(work->client)->publication.list;
    uint8_t author[AGENCY_ID_BYTES];
    if (!work->again) return false;
    list_author(author, list);
    const struct stored_version *current =
        stored_current(stored_versions(work->engine, id), list_kept(list) ? author : work->engine->agency_id);
    const struct event_sent *sent = (const struct event_sent *)(void *)work->events->sent.data;
    return !current || current->version.modified_ms / 1000 >= sent->timestamp;
}

static enum power power_over(const struct settling *work, struct bytes id) {
    struct engine *engine = work->engine;
    const struct principal *principal = &work->client->principal;
    struct object_view view;
    if (!events_published(engine, work->client, id)) return POWER_ABSENT;
    if (is_later(work, id)) return POWER_HIDDEN;
    if (principal->role & (BY_LOGIN | BY_GUEST)) return POWER_RECALLS;
    const struct list_id list = publishing_of(work->client)->publication.list;
    uint8_t author[AGENCY_ID_BYTES];
    list_author(author, list);
    if (object_view_newest(engine, &view, id, list_kept(list) ? author : engine->agency_id) == OK &&
        !object_shown(engine, principal, &view))
        return POWER_HIDDEN;
    if (list_kept(list)) return POWER_RECALLS;
    if (principal->role != BY_API || principal_addresses(engine, principal, bytes_of_text(""))) return POWER_RECALLS;
    return token_reaches(work, id) ? POWER_RECALLS : POWER_BARRED;
}

static struct list_id list_of(const struct settling *work) { return publishing_of(work->client)->publication.list; }

/* The number of forms that a remembered UUID may have. */
static int forms_of(const struct settling *work) { return list_set(list_of(work)) ? MISP_REPORT + 1 : MISP_OTHER; }

/* The memory has the UUIDs of a list as that list turns them. */
static struct bytes id_of(char out[static MISP_ID_BYTES], const struct settling *work, int form,
                          const uint8_t remembered[static UUID_BYTES]) {
    uint8_t uuid[UUID_BYTES];
    char text[UUID_CHARS + 1];
    list_uuid_turn(memcpy(uuid, remembered, UUID_BYTES), list_of(work));
    uuid_text(text, uuid);
    misp_id(out, (enum misp_form)form, bytes_of_text(text));
    return bytes_of_text(out);
}

static enum power attribute_power(const struct settling *work, const uint8_t uuid[static UUID_BYTES]) {
    enum power power = POWER_ABSENT;
    char id[MISP_ID_BYTES];
    for (int form = 0; form < forms_of(work); form++) {
        const enum power one = power_over(work, id_of(id, work, form, uuid));
        if (one > power) power = one;
    }
    return power;
}

/* --- one event --- */

/* Appends the event's attributes that `has` lacks, and whose objects may yet come from a sibling. Nothing here can recall them. */
static void awaited_put(struct buf *out, const struct settling *work, const struct event_state *event, struct bytes has) {
    for (size_t at = 0; at < event->under_way.size; at += UUID_BYTES) {
        const uint8_t *uuid = event->under_way.data + at;
        if (!event_uuids_have(has, uuid) && event_uuids_have(event->attributes, uuid) &&
            attribute_power(work, uuid) == POWER_ABSENT)
            buf_put_raw(out, uuid, UUID_BYTES);
    }
}

static bool doubtful(const struct events *events, size_t had, size_t has) {
    if (events->certain || had <= has) return false;
    return has == 0 || (had - has > EVENTS_FEW && has < had / 2);
}

static void kept_note(struct events *events, const uint8_t uuid[static UUID_BYTES]) {
    if (events->kept_events++ == 0) memcpy(events->example, uuid, UUID_BYTES);
}

/* Makes *state the event as it was sent, with the attributes that stay although it lacks them. It then points into `room`. While
   any stay, so does the old timestamp, and the next state of the event finds them missing again. */
static void event_fold(struct settling *work, struct event_state *state, const struct event_sent *sent, struct buf *room) {
    struct events *events = work->events;
    const struct bytes had = state->attributes, has = bytes_of(sent->size ? events->attributes.data + sent->at : NULL, sent->size);
    const bool changed = work->again || events->certain || sent->timestamp > state->timestamp || sent->timestamp == 0;
    const bool limited = work->client->principal.role != BY_LOGIN && !work->again;
    struct buf next = {0};
    bool stay = work->full; /* the guest is to push this state again */
    awaited_put(&next, work, state, has);
    /* A guest's MISP pushes each event whole, and no person is there to overrule a doubt. */
    const bool doubt =
        changed && !guest_list_is(list_of(work)) && doubtful(events, (had.size - next.size) / UUID_BYTES, has.size / UUID_BYTES);
    for (size_t at = 0; at < has.size; at += UUID_BYTES)
        if (!work->full || attribute_power(work, has.data + at) != POWER_ABSENT) buf_put_raw(&next, has.data + at, UUID_BYTES);
    for (size_t at = 0; at < had.size; at += UUID_BYTES) {
        const uint8_t *uuid = had.data + at;
        const bool missing = !event_uuids_have(has, uuid);
        if (!missing && !(limited && changed && !stay)) continue;
        const enum power power = attribute_power(work, uuid);
        const bool told = missing && (power == POWER_RECALLS || power == POWER_BARRED);
        const bool stays = power > POWER_RECALLS || (missing && (doubt || !changed));
        stay |= stays;
        if (missing) buf_put_raw(stays ? &next : &work->missed, uuid, UUID_BYTES);
        events->kept += told && doubt;
        events->parts += told && !changed && sent->timestamp == state->timestamp;
        events->barred += told && changed && !doubt && power == POWER_BARRED;
    }
    if (doubt) kept_note(events, sent->uuid);
    if (!stay && !work->again) state->timestamp = sent->timestamp;
    if (events->source != 0) state->source = events->source;
    event_uuids_sort(&next, 0);
    buf_free(room);
    *room = next;
    state->attributes = bytes_of_buf(room);
}

/* Takes all states of one event that the input has. A draft of an event that was never published is not worth remembering. */
static enum err event_settle(struct settling *work, const struct event_sent *sent, size_t count) {
    struct event_state before, state;
    SCOPED struct buf stored = {0}, room = {0};
    bool found;
    enum err err = event_memory_get(work->engine, sent->uuid, &before, &stored, &found);
    bool known = found;
    state = before;
    if (sent[count - 1].timestamp > before.timestamp && !work->full) buf_put_raw(&work->risen, &sent[count - 1], sizeof *sent);
    if (work->again && (!found || before.timestamp > sent->timestamp)) {
        buf_clear(&work->events->gone);
        count = 0;
    }
    work->awaits = count > 0 && before.under_way.size > 0;
    for (size_t i = 0; err == OK && i < count; i++) {
        known |= !sent[i].draft;
        if (known) event_fold(work, &state, &sent[i], &room);
        err = buf_result(&room);
    }
    const bool same = found && state.timestamp == before.timestamp && state.source == before.source &&
                      bytes_equal(state.attributes, before.attributes);
    known &= found || !work->full || state.attributes.size > 0; /* or refused events would fill the disk */
    if (err == OK && known && !same) event_memory_put(&work->memory, &state);
    if (found && (!same || (work->events->certain && !work->again))) buf_put_raw(&work->changed, sent->uuid, UUID_BYTES);
    if (err == OK) buf_put(&work->present, state.attributes);
    buf_put_raw(&work->settled, sent->uuid, UUID_BYTES);
    return err;
}

static int sent_order(const void *one, const void *other) {
    const struct event_sent *a = one, *b = other;
    const int order = memcmp(a->uuid, b->uuid, UUID_BYTES);
    return order != 0 ? order : (a->number > b->number) - (a->number < b->number);
}

static enum err events_compare(struct settling *work) {
    struct event_sent *sent = (struct event_sent *)(void *)work->events->sent.data;
    const size_t count = work->events->sent.size / sizeof *sent;
    enum err err = OK;
    if (count > 1) qsort(sent, count, sizeof *sent, sent_order);
    for (size_t first = 0, end = 0; err == OK && first < count; first = end) {
        while (end < count && memcmp(sent[end].uuid, sent[first].uuid, UUID_BYTES) == 0) end++;
        err = event_settle(work, &sent[first], end - first);
    }
    return err;
}

/* --- a feed --- */

static void feed_look(void *context, const struct event_state *event) {
    struct settling *work = context;
    if (event->source != work->events->source || event_uuids_have(bytes_of_buf(&work->settled), event->uuid)) return;
    work->feed_had++;
    if (!event_uuids_have(bytes_of_buf(&work->events->listed), event->uuid)) buf_put_raw(&work->left, event->uuid, UUID_BYTES);
}

static void event_leave(struct settling *work, struct event_state *event) {
    SCOPED struct buf awaited = {0};
    awaited_put(&awaited, work, event, bytes_of(NULL, 0));
    buf_put(&work->missed, event->attributes);
    buf_put_raw(&work->settled, event->uuid, UUID_BYTES);
    work->events->events_gone += awaited.size == 0 || awaited.size < event->attributes.size;
    work->memory.failed |= awaited.failed;
    event->attributes = bytes_of_buf(&awaited);
    event->timestamp = 0;
    if (awaited.size > 0)
        event_memory_put(&work->memory, event);
    else
        event_memory_drop(&work->memory, event->uuid);
}

static enum err feed_compare(struct settling *work) {
    struct events *events = work->events;
    SCOPED struct buf room = {0};
    event_uuids_sort(&events->listed, 0);
    work->feed_had = work->settled.size / UUID_BYTES;
    enum err err = event_memory_each(work->engine, feed_look, work);
    const bool doubt = doubtful(events, work->feed_had, work->feed_had - work->left.size / UUID_BYTES);
    for (size_t at = 0; err == OK && at < work->left.size; at += UUID_BYTES) {
        struct event_state event;
        bool found;
        err = event_memory_get(work->engine, work->left.data + at, &event, &room, &found);
        if (doubt) {
            kept_note(events, event.uuid);
            for (size_t k = 0; k < event.attributes.size; k += UUID_BYTES)
                events->kept += attribute_power(work, event.attributes.data + k) != POWER_ABSENT;
            continue;
        }
        event_leave(work, &event);
    }
    event_uuids_sort(&work->settled, 0);
    return err;
}

/* --- attributes that have moved to another event stay --- */

static void present_look(void *context, const struct event_state *event) {
    struct settling *work = context;
    if (event_uuids_have(bytes_of_buf(&work->settled), event->uuid)) return;
    for (size_t at = 0; at < event->attributes.size; at += UUID_BYTES)
        if (event_uuids_have(bytes_of_buf(&work->missed), event->attributes.data + at))
            buf_put_raw(&work->present, event->attributes.data + at, UUID_BYTES);
}

static enum err missed_name(struct settling *work) {
    char id[MISP_ID_BYTES];
    if (work->missed.size == 0) return OK;
    event_uuids_sort(&work->missed, 0);
    const enum err err = event_memory_each(work->engine, present_look, work);
    event_uuids_sort(&work->present, 0);
    for (size_t at = 0; at < work->missed.size; at += UUID_BYTES) {
        const uint8_t *uuid = work->missed.data + at;
        for (int form = 0; form < forms_of(work) && !event_uuids_have(bytes_of_buf(&work->present), uuid); form++)
            pack_write_str(&work->events->gone, id_of(id, work, form, uuid));
    }
    return err;
}

/* --- the recall --- */

static enum err ids_recall(struct settling *work, struct schema_list ids) {
    const struct publication *publication = &publishing_of(work->client)->publication;
    const bool kept = list_kept(publication->list);
    const struct ask_recall ask = {.cause = RECALL_BY_AUTHOR | CONTROL_RECALL_BY_SOURCE,
                                   .reason = bytes_of_text(REASON),
                                   .dry_run = publication->lint,
                                   .ids = ids,
                                   .kept = bytes_of(publication->list.bytes, kept ? LIST_ID_BYTES : 0)};
    const enum err err = recall_begin(work->engine, work->client, &ask);
    if (err != OK) return err;
    const struct ending_wait wait = recall_asked_of(work->client)->wait;
    const bool begun = work->events->withdrawn > 0;
    work->wait = (struct ending_wait){begun ? work->wait.first : wait.first, wait.end, work->wait.own || wait.own};
    work->events->withdrawn += ids.count;
    for (struct pack_reader each = pack_reader_of(ids.values); publication->lint && each.cursor.left > 0;)
        rehearsal_ends(work->engine, work->client, pack_read_str(&each));
    return OK;
}

/* They go together, so that no block is sealed again more often than it must be. One that this node cannot recall refuses them all;
   then each is tried alone. */
static enum err chosen_recall(struct settling *work, struct schema_list ids) {
    enum err err = ids.count > 0 ? ids_recall(work, ids) : OK;
    if (err != ERR_NOT_FOUND && err != ERR_DENIED) return err;
    err = OK;
    for (struct pack_reader each = pack_reader_of(ids.values); err == OK && each.cursor.left > 0;) {
        const uint8_t *from = each.cursor.at;
        (void)pack_read_str(&each);
        err = ids_recall(work, (struct schema_list){1, bytes_of(from, (size_t)(each.cursor.at - from))});
        if (err == ERR_NOT_FOUND || err == ERR_DENIED) err = OK;
    }
    work->client->words[0] = 0;
    return err;
}

static enum err gone_recall(struct settling *work) {
    struct pack_reader gone = pack_reader_of(bytes_of_buf(&work->events->gone));
    struct hashtable seen = {0};
    SCOPED struct buf chosen = {0};
    enum err err = OK;
    while (err == OK && gone.cursor.left > 0) {
        uint32_t count = 0;
        buf_clear(&chosen);
        while (count < RECALL_IDS_MAX && gone.cursor.left > 0) {
            const struct bytes id = pack_read_str(&gone);
            const enum power power = hashtable_note(&seen, hashtable_hash(id)) == ERR_EXISTS ? POWER_ABSENT : power_over(work, id);
            work->events->barred += power == POWER_BARRED;
            count += power == POWER_RECALLS;
            if (power == POWER_RECALLS) pack_write_str(&chosen, id);
        }
        err = chosen.failed ? ERR_MEMORY : chosen_recall(work, (struct schema_list){count, bytes_of_buf(&chosen)});
    }
    hashtable_free(&seen);
    return err;
}

/* The operator's own archive also speaks for what was published from its files. */
static void copies_follow(struct settling *work, struct store_batch *batch) {
    struct kept_change change = {.here = true, .earlier_too = true};
    char head[MISP_ID_BYTES];
    list_author(change.author, list_of(work));
    if (work->client->principal.role != BY_LOGIN || !own_list_is(list_of(work), work->engine->agency_id)) return;
    for (size_t at = 0; at < work->changed.size; at += UUID_BYTES) {
        change.id = id_of(head, work, MISP_HEAD, work->changed.data + at);
        kept_follow_note(work->engine, batch, &change);
    }
}

/* --- for the next comparison --- */

static enum err state_note(const struct settling *work, struct store_batch *batch, const struct event_sent *sent) {
    const struct events *events = work->events;
    struct recheck state = {.timestamp = sent->timestamp, .draft = sent->draft, .certain = events->certain};
    SCOPED struct buf gone = {0};
    char text[MISP_ID_BYTES];
    memcpy(state.uuid, sent->uuid, UUID_BYTES);
    state.attributes = bytes_of(sent->size ? events->attributes.data + sent->at : NULL, sent->size);
    for (size_t at = 0; at < sent->size && events->unseen.count > 0; at += UUID_BYTES)
        for (int form = 0; form < forms_of(work); form++) {
            const struct bytes id = id_of(text, work, form, state.attributes.data + at);
            if (hashtable_find(&events->unseen, hashtable_hash(id))) pack_write_str(&gone, id);
        }
    state.gone = bytes_of_buf(&gone);
    return gone.failed ? ERR_MEMORY : rechecks_put(work->engine, batch, work->client, &state);
}

/* --- the request --- */

static enum err settle(struct settling *work) {
    const struct events *events = work->events;
    enum err err = events->sent.failed || events->attributes.failed || events->listed.failed ? ERR_MEMORY : events_compare(work);
    if (err == OK && events->swept) err = feed_compare(work);
    if (err == OK) err = missed_name(work);
    if (work->missed.failed || work->present.failed || work->settled.failed || work->left.failed || events->gone.failed)
        err = ERR_MEMORY;
    if (err == OK) err = gone_recall(work);
    return err == OK && (work->changed.failed || work->risen.failed) ? ERR_MEMORY : err;
}

static enum err answer(struct client *client) {
    struct events *events = &publishing_of(client)->events;
    struct buf document = {0};
    char example[UUID_CHARS + 1];
    uuid_text(example, events->example);
    document_map(&document, KEY("barred", events->barred), KEY("events_gone", events->events_gone), KEY("example", example),
                 KEY("kept", events->kept), KEY("kept_events", events->kept_events), KEY("parts", events->parts),
                 KEY("twins", client->principal.role == BY_LOGIN ? events->copies.recalled : 0),
                 KEY("withdrawn", events->withdrawn));
    events_free(events);
    return server_document(client, client->tag, &document);
}

static enum err go_on(struct engine *engine, struct client *client) {
    struct publishing *publishing = publishing_of(client);
    const enum err err = recall_ask_wait(engine, client);
    if (err != OK) return err == ERR_BUSY ? OK : err;
    const bool follows = list_kept(publishing->publication.list) && !publishing->publication.lint;
    if (follows && !kept_follow_wait(engine, &publishing->events.copies)) return OK;
    return answer(client);
}

static enum err memory_keep(struct settling *work) {
    struct engine *engine = work->engine;
    const struct event_sent *risen = (const struct event_sent *)(void *)work->risen.data;
    struct store_batch *batch = store_batch_new(engine->store);
    copies_follow(work, batch);
    enum err err = event_memory_write(engine, batch, &work->memory);
    for (size_t i = 0; err == OK && risen && !work->again && i < work->risen.size / sizeof *risen; i++)
        err = state_note(work, batch, &risen[i]);
    store_commit(engine->store, batch, 0);
    return err == OK ? store_durable(engine->store) : err;
}

static void settling_free(struct settling *work) {
    buf_free(&work->memory);
    buf_free(&work->missed);
    buf_free(&work->present);
    buf_free(&work->settled);
    buf_free(&work->left);
    buf_free(&work->changed);
    buf_free(&work->risen);
}

enum err events_settle_again(struct engine *engine, struct client *client, bool *awaits) {
    struct settling work = {.engine = engine, .client = client, .events = &publishing_of(client)->events, .again = true};
    enum err err = settle(&work);
    if (err == OK && work.memory.size > 0) err = memory_keep(&work);
    *awaits = work.awaits;
    settling_free(&work);
    return err;
}

/* A node that has just started, or got its link back, may not know yet what the events had. */
static enum err settle_go_on(struct engine *engine, struct client *client) {
    struct settling work = {.engine = engine, .client = client, .events = &publishing_of(client)->events};
    const bool compares = work.events->sent.size > 0 || work.events->swept;
    if (compares && engine_monotonic_ms(engine) < work.events->settle_ms && memory_lagging(engine, MEMORY_DIFFERS, NULL) > 0) {
        engine_wake_at(engine, work.events->settle_ms);
        return OK;
    }
    engine_settle(engine);
    work.full = listing_over_quota(engine, &publishing_of(client)->publication) != NULL;
    enum err err = settle(&work);
    if (err == OK && !publishing_of(client)->publication.lint) err = memory_keep(&work);
    settling_free(&work);
    if (err != OK) {
        events_free(work.events);
        return err;
    }
    recall_asked_of(client)->wait = work.wait;
    server_later(client, client->tag, go_on);
    return go_on(engine, client);
}

enum err events_ask_settle(struct engine *engine, struct client *client, const struct frame *frame) {
    const enum err err = publishing_open(client);
    if (err != OK) return err;
    publishing_of(client)->events.settle_ms = engine_monotonic_ms(engine) + SIBLINGS_MS;
    server_later(client, frame->tag, settle_go_on);
    return settle_go_on(engine, client);
}
