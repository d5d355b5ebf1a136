/* Handles FRAME_ASK_QUARANTINE: lists the quarantine's entries, each with examples of the objects that it holds back, and records a
   person's decisions on entries. */
#include "node/control/requests_node.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/observable.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/quarantine_census.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/records.h"

#include <stdio.h>
#include <string.h>

#define LIST_MAX     100 /* most quarantine entries in one reply; the client requests the rest */
#define EXAMPLES_MAX 3
#define LOOKED_MAX   2048 /* most items that are read to find example objects for one quarantine entry */
/* One reply lists values until it has about so many bytes, or has examined so many objects. */
#define VALUES_BYTES    (256 * 1024)
#define VALUES_EXAMINED 32768

/* --- reasons --- */

void quarantine_value_text(char *out, size_t size, const struct quarantine_entry *entry) {
    SCOPED struct buf text = {0};
    const struct observable value = {.kind = (enum observable_kind)entry->kind,
                                     .value = bytes_of(entry->value, entry->value_bytes)};
    if (entry->kind != 0) observable_text(&text, value);
    snprintf(out, size, "%.*s", (int)text.size, text.size > 0 ? (const char *)text.data : "");
}

void quarantine_why(const struct engine *engine, char out[static QUARANTINE_WHY_BYTES], const struct quarantine_verdict *verdict) {
    const struct quarantine_entry *entry = verdict->entry;
    char value[QUARANTINE_VALUE_BYTES_MAX + 1] = "";
    if (entry) quarantine_value_text(value, sizeof value, entry);
    switch (verdict->reason) {
    case QUARANTINE_JUMP:
        snprintf(out, QUARANTINE_WHY_BYTES, "%.64s published far more than ever before; a usual day has at most %u values",
                 entry ? engine_agency_name(engine, entry->agency_id) : "its source", entry ? (unsigned)entry->usual : 0);
        break;
    case QUARANTINE_FLAGGED:
        if (entry && value[0])
            snprintf(out, QUARANTINE_WHY_BYTES, "the list %.64s flags %.150s", entry->list, value);
        else
            snprintf(out, QUARANTINE_WHY_BYTES, "a list flags its value, which may be popular or harmless");
        break;
    case QUARANTINE_PROFILE:
        snprintf(out, QUARANTINE_WHY_BYTES, "blocking %.150s would cut off hosts of this agency's profile or constituents",
                 value[0] ? value : "its value");
        break;
    case QUARANTINE_WIDE:
        snprintf(out, QUARANTINE_WHY_BYTES, "%.150s is wider than /16, or /32 in IPv6", value[0] ? value : "its network");
        break;
    case QUARANTINE_SUSPENDED: snprintf(out, QUARANTINE_WHY_BYTES, "it arrived while its author was suspended"); break;
    case QUARANTINE_SOURCES:
        snprintf(out, QUARANTINE_WHY_BYTES, "fewer agencies assert the value than min_sources of the policy requires");
        break;
    case QUARANTINE_ERRORS:
        if (entry)
            quarantine_errors_why(engine, out, QUARANTINE_WHY_BYTES, entry);
        else
            snprintf(out, QUARANTINE_WHY_BYTES, "many reports of its source are false");
        break;
    default: out[0] = 0;
    }
}

/* --- examples --- */

struct examples {
    struct buf rows;
    uint32_t count;
};

/* Over the entry's range of cursors, from `first` on. */
static struct walk range_walk(struct engine *engine, const struct quarantine_entry *entry, uint64_t first, enum walk_depth depth) {
    return (struct walk){
        .engine = engine, .depth = depth, .after = first > 0 ? first - 1 : 0, .before = entry->last + 1, .past_damage = true};
}

static void example_put(struct examples *examples, const struct item *item) {
    SCOPED struct buf text = {0};
    if (item->observable_count > 0) observable_text(&text, item->observables[0]);
    document_map(&examples->rows, KEY("id", item->id), KEY("value", bytes_of_buf(&text)));
    examples->count++;
}

/* Collects the first objects in the quarantine entry's range of cursors, as examples to show with the entry. */
static void examples_range(struct engine *engine, const struct quarantine_entry *entry, struct examples *examples) {
    struct walk walk = range_walk(engine, entry, entry->first, WALK_STORED);
    struct object_view view;
    walk.items_max = LOOKED_MAX;
    while (examples->count < EXAMPLES_MAX && walk_next(&walk, &view)) {
        const struct quarantine_object object = {&view.head, view.author, view.cursor, &view.item};
        if (memcmp(view.author, entry->agency_id, AGENCY_ID_BYTES) != 0)
            walk_page_skip(&walk);
        else if (!statement_is(view.item.type) && view.item.observable_count > 0 && quarantine_range_has(entry, &object))
            example_put(examples, &view.item);
    }
    walk_leave(&walk);
}

static void examples_value(struct engine *engine, const struct quarantine_entry *entry, struct examples *examples) {
    struct walk walk = {.engine = engine, .depth = WALK_OBJECTS, .past_damage = true, .items_max = LOOKED_MAX};
    struct object_view view;
    walk_find(&walk, (struct observable){entry->kind, bytes_of(entry->value, entry->value_bytes)});
    while (examples->count < EXAMPLES_MAX && walk_next(&walk, &view))
        if (memcmp(view.author, entry->agency_id, AGENCY_ID_BYTES) == 0) example_put(examples, &view.item);
    walk_leave(&walk);
}

/* Collects the quarantine entry's first and last object as examples to show. Objects stored between those two may be from another
   agency, so they are not used. */
static void examples_ends(struct engine *engine, const struct quarantine_entry *entry, struct examples *examples) {
    struct object_view view;
    if (object_view_at(engine, &view, entry->first) == OK) example_put(examples, &view.item);
    if (entry->last != entry->first && object_view_at(engine, &view, entry->last) == OK) example_put(examples, &view.item);
}

/* --- documents --- */

static void entry_put(struct engine *engine, struct buf *out, const struct quarantine_entry *entry) {
    struct examples examples = {0};
    char why[QUARANTINE_WHY_BYTES], value[QUARANTINE_VALUE_BYTES_MAX + 1];
    const struct quarantine_verdict verdict = {entry->reason, entry};
    if (entry->state != QUARANTINE_ALWAYS && !quarantine_by_value(entry->reason) && entry->reason != QUARANTINE_SOURCES)
        examples_range(engine, entry, &examples);
    if (entry->state != QUARANTINE_ALWAYS && entry->reason == QUARANTINE_SOURCES) examples_ends(engine, entry, &examples);
    if (entry->state != QUARANTINE_ALWAYS && entry->kind != 0) examples_value(engine, entry, &examples);
    quarantine_why(engine, why, &verdict);
    quarantine_value_text(value, sizeof value, entry);
    document_map(out, KEY_HEX("agency_id", entry->agency_id, AGENCY_ID_BYTES), KEY("decided_ms", entry->decided_ms),
                 KEY("entry", entry->number), KEY("examples", ((struct schema_list){examples.count, bytes_of_buf(&examples.rows)})),
                 KEY("from", engine_agency_name(engine, entry->agency_id)), KEY("list", entry->list),
                 KEY("objects", entry->objects), KEY("reason", quarantine_reason_name(entry->reason)),
                 KEY("since_ms", entry->since_ms), KEY("state", quarantine_state_name(entry->state)), KEY("value", value),
                 KEY("why", why));
    buf_free(&examples.rows);
}

/* A console user gets neither examples nor the sentence on why, because they come from objects of all labels. */
static void entry_put_for(struct engine *engine, const struct client *client, struct buf *out, const struct quarantine_entry *entry,
                          struct quarantine_seen seen) {
    if (client->principal.role == BY_LOGIN) {
        entry_put(engine, out, entry);
        return;
    }
    char value[QUARANTINE_VALUE_BYTES_MAX + 1];
    quarantine_value_text(value, sizeof value, entry);
    document_map(out, KEY("counted", seen.counted), KEY("decided_ms", entry->decided_ms), KEY("entry", entry->number),
                 KEY("from", engine_agency_name(engine, entry->agency_id)),
                 KEY("list", entry->reason == QUARANTINE_FLAGGED ? entry->list : ""), KEY("objects", seen.objects),
                 KEY("reason", quarantine_reason_name(entry->reason)), KEY("since_ms", entry->since_ms),
                 KEY("state", quarantine_state_name(entry->state)), KEY("value", value));
}

/* Returns the quarantine entry with the lowest number above `after`; null: there is none. */
static struct quarantine_entry *entry_next(const struct quarantine *all, uint32_t after) {
    struct quarantine_entry *next = NULL;
    for (size_t i = 0; i < all->count; i++)
        for (size_t j = 0; j < all->sources[i]->count; j++) {
            struct quarantine_entry *entry = &all->sources[i]->entries[j];
            if (entry->number > after && (!next || entry->number < next->number)) next = entry;
        }
    return next;
}

enum err quarantine_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint64_t after = ((const struct ask_verb_number *)frame->record)->number;
    struct told_quarantine end = {.number = after};
    struct quarantine_entry *entry;
    SCOPED struct buf body = {0};
    size_t budget = QUARANTINE_CENSUS_ITEMS, sent = 0;
    accounts_look(engine, client, "held");
    for (uint32_t at = after > UINT32_MAX ? UINT32_MAX : (uint32_t)after;
         !end.more && (entry = entry_next(quarantine_of(engine), at));) {
        const struct quarantine_seen seen = quarantine_seen_by(engine, entry, &client->principal, &budget);
        at = entry->number;
        if (seen.objects == 0 && client->principal.role != BY_LOGIN) continue;
        buf_clear(&body);
        entry_put_for(engine, client, &body, entry, seen);
        server_answer(client, FRAME_ANSWER_DOCUMENT, frame->tag, bytes_of_buf(&body));
        end = (struct told_quarantine){at, ++sent == LIST_MAX};
    }
    server_record(client, FRAME_ANSWER_DONE, frame->tag, told_quarantine_schema(), &end);
    return OK;
}

/* Finds the entry that a client names. One of which the client may see nothing does not exist for it. */
static enum err entry_named(struct engine *engine, struct client *client, uint64_t number, struct quarantine_entry **out,
                            struct quarantine_seen *seen) {
    size_t budget = QUARANTINE_CENSUS_ITEMS;
    *out = number > 0 && number <= UINT32_MAX ? entry_next(quarantine_of(engine), (uint32_t)number - 1) : NULL;
    if (*out && (*out)->number == number) {
        *seen = quarantine_seen_by(engine, *out, &client->principal, &budget);
        if (seen->objects > 0 || client->principal.role == BY_LOGIN) return OK;
    }
    (void)server_refuse_as(client, ERR_NOT_FOUND, "held.unknown", WITH(entry, number));
    return ERR_NOT_FOUND;
}

/* --- every value --- */

static void object_put(struct engine *engine, const struct client *client, struct document_rows *rows,
                       const struct quarantine_entry *entry, const struct object_view *view) {
    struct document_rows values = {0};
    SCOPED struct buf text = {0};
    if (!object_shown(engine, &client->principal, view)) return;
    if (!quarantine_entry_holds(engine, entry, &(struct quarantine_object){&view->head, view->author, view->cursor, &view->item}))
        return;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable value = view->item.observables[i];
        if (entry->kind != 0 && !bytes_equal(value.value, bytes_of(entry->value, entry->value_bytes))) continue;
        buf_clear(&text);
        observable_text(&text, value);
        pack_write_str(&values.values, pack_utf8_valid(bytes_of_buf(&text)) ? bytes_of_buf(&text) : bytes_of_text("?"));
        values.count++;
    }
    document_row(rows, KEY("id", view->item.id), KEY("tlp", tlp_name(view->item.tlp)), KEY("values", &values));
    buf_free(&values.values);
}

enum err quarantine_ask_values(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_held_values *ask = frame->record;
    struct quarantine_entry *entry;
    struct quarantine_seen seen;
    struct document_rows rows = {0};
    struct object_view view;
    enum err err = entry_named(engine, client, ask->number, &entry, &seen);
    if (err != OK) return err;
    struct walk walk =
        range_walk(engine, entry, entry->kind != 0 || ask->after > entry->first ? ask->after : entry->first, WALK_OBJECTS);
    walk.items_max = VALUES_EXAMINED;
    if (entry->kind != 0) {
        walk.before = 0;
        walk_find(&walk, (struct observable){entry->kind, bytes_of(entry->value, entry->value_bytes)});
    }
    while (rows.values.size < VALUES_BYTES && walk_next(&walk, &view)) object_put(engine, client, &rows, entry, &view);
    walk_leave(&walk);
    ledger_access(engine, client, "held");
    ledger_client_of(client)->look.shown += rows.count;
    struct buf document = {0};
    document_map(&document, KEY("cursor", walk.done ? 0 : walk.after + 1), KEY("objects", &rows));
    buf_free(&rows.values);
    return server_document(client, frame->tag, &document);
}

/* --- decisions --- */

enum err quarantine_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    static const char *const verbs[] = {[QUARANTINE_RELEASE] = "release",
                                        [QUARANTINE_RELEASE_ALWAYS] = "always",
                                        [QUARANTINE_REFUSE] = "refuse",
                                        [QUARANTINE_UNDO] = "undo"};
    const struct ask_verb_number *ask = frame->record;
    enum quarantine_decision decision = QUARANTINE_RELEASE;
    struct quarantine_entry *named, entry;
    struct quarantine_seen seen;
    struct buf body = {0};
    while (decision < QUARANTINE_UNDO && !bytes_equal_text(ask->verb, verbs[decision])) decision++;
    enum err err = entry_named(engine, client, ask->number, &named, &seen);
    if (err != OK) return err;
    if (seen.hidden) return server_refuse_as(client, ERR_DENIED, "held.hidden");
    /* Such a refusal also takes the author's earlier and confirmed objects, which the console does not list with the entry. */
    if (named->reason == QUARANTINE_SOURCES && client->principal.role != BY_LOGIN &&
        (decision == QUARANTINE_REFUSE || named->state == QUARANTINE_REFUSED))
        return server_refuse_as(client, ERR_DENIED, "held.sources", WITH(entry, ask->number));
    if (!seen.counted) return server_refuse_as(client, ERR_BUSY, "held.counting");
    err = quarantine_decide(engine, client, named->number, decision, &entry);
    if (err == ERR_EXISTS) return server_refuse_as(client, err, "held.decided", WITH(entry, ask->number));
    if (err != OK) return server_refuse_as(client, err, "held.failed", WITH(why, err_text(err)));
    if (quarantine_of(engine)->decided) quarantine_of(engine)->decided(engine, &entry);
    entry_put_for(engine, client, &body, &entry, seen);
    return server_document(client, frame->tag, &body);
}
