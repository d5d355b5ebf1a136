#include "node/engine/sharing/exchange/whole.h"

#include "gossip/records/proof.h"
#include "node/control/requests_records.h"
#include "node/control/requests_wholes.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/stixid.h"

#include <stdlib.h>
#include <string.h>

#define WANTED_MAX     (4 * WHOLE_OBJECTS_MAX) /* ids that are looked for, with those that are missing */
#define LEFT_NAMED_MAX 200

/* --- what leads to a part --- */

static bool is_event(struct bytes id) {
    return id.size == strlen(REFERENCES_EVENT) + UUID_CHARS && memcmp(id.data, REFERENCES_EVENT, strlen(REFERENCES_EVENT)) == 0;
}

bool whole_lists(struct bytes id) {
    return is_event(id) || bytes_equal_text(stixid_type(id), "report") || bytes_equal_text(stixid_type(id), "grouping");
}

struct leading {
    whole_visit *visit;
    void *context;
};

static void reference_lead(void *context, struct bytes id, enum reference_kind kind) {
    const struct leading *leading = context;
    if (kind == REFERENCE_PROPERTY && id.size <= ITEM_ID_BYTES_MAX) leading->visit(leading->context, id, false);
}

enum err whole_leads(const struct item *item, bool head, whole_visit *visit, void *context) {
    SCOPED struct buf ids = {0};
    const uint32_t count = file_object_parts(&ids, item);
    enum err err = buf_result(&ids);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids));
    for (uint32_t i = 0; err == OK && i < count; i++) visit(context, pack_read_str(&reader), true);
    const bool leads = bytes_equal_text(item->type, "observed-data") ||
                       (head ? whole_lists(item->id) : bytes_equal_text(item->type, "relationship"));
    /* A partner may have signed a text that is no JSON. */
    if (leads && references_each(item->text, reference_lead, &(struct leading){visit, context}) == ERR_MEMORY) err = ERR_MEMORY;
    return err;
}

bool whole_copy_shown(struct engine *engine, const struct principal *principal, const struct evidence_copy *copy,
                      struct item *item) {
    struct proof proof = {.item = copy->item};
    if ((copy->proof.size > 0 && proof_decode(&proof, copy->proof) != OK) || item_decode(item, proof.item) != OK) return false;
    const struct secrecy secrecy = secrecy_of_item(engine, item, copy->agency_id, NULL);
    return !principal || secrecy_shown(engine, principal, &secrecy);
}

/* --- finding --- */

struct finding {
    struct whole *whole;
    struct engine *engine;
    const struct principal *principal;
    struct sight sight;
    const uint8_t *author; /* of the head; null: any */
    struct buf wanted;     /* struct whole_part, with an id only */
    struct inflight named; /* their ids */
    struct bytes event;    /* the UUID of the MISP event that is wanted; may be empty */
    /* The object that is being read. */
    struct whole_part now;
    bool head, found;
    enum err err;
};

static struct whole_part part_named(struct bytes id, bool content) {
    struct whole_part part = {.content = content};
    memcpy(part.id, id.data, id.size);
    return part;
}

static void want(void *context, struct bytes id, bool content) {
    struct finding *finding = context;
    if (id.size == 0 || id.size > ITEM_ID_BYTES_MAX || finding->err != OK) return;
    if (!inflight_add(&finding->named, inflight_mark_of(&finding->named, id))) return;
    const struct whole_part part = part_named(id, content);
    buf_put_raw(&finding->wanted, &part, sizeof part);
    finding->err = finding->wanted.size > WANTED_MAX * sizeof part ? ERR_LIMIT : buf_result(&finding->wanted);
}

static void lead_on(struct finding *finding, const struct item *item) {
    const enum err err = whole_leads(item, finding->head, want, finding);
    if (finding->err == OK) finding->err = err;
}

static void part_add(struct finding *finding, const uint8_t *author, uint64_t cursor) {
    struct whole *whole = finding->whole;
    struct whole_part *grown =
        whole->count < WHOLE_OBJECTS_MAX ? array_room(whole->parts, whole->count, &whole->capacity, sizeof *grown) : NULL;
    finding->found = true;
    if (!grown) {
        finding->err = whole->count < WHOLE_OBJECTS_MAX ? ERR_MEMORY : ERR_LIMIT;
        return;
    }
    whole->parts = grown;
    grown[whole->count] = finding->now;
    grown[whole->count].cursor = cursor;
    memcpy(grown[whole->count++].author, author, AGENCY_ID_BYTES);
}

static bool is_by(const uint8_t *wanted, const uint8_t *author) { return !wanted || memcmp(wanted, author, AGENCY_ID_BYTES) == 0; }

static bool is_of_event(const struct finding *finding, const struct item *item) {
    uint8_t room[UUID_CHARS];
    return bytes_equal(property_event(item->text, room), finding->event);
}

static void stored_take(struct finding *finding, const uint8_t *author) {
    struct walk walk = {.engine = finding->engine, .depth = WALK_OBJECTS};
    const struct bytes id = bytes_of_text(finding->now.id);
    struct object_view view;
    walk_find(&walk, found_id(id));
    while (finding->err == OK && walk_next(&walk, &view)) {
        if (!bytes_equal(view.item.id, id) || !is_by(author, view.author) || !sight_shows(&finding->sight, &view)) continue;
        part_add(finding, view.author, view.cursor);
        lead_on(finding, &view.item);
    }
    const enum err err = walk_end(&walk);
    if (finding->err == OK) finding->err = err;
}

static bool copy_shown(const struct finding *finding, uint64_t cursor, const struct evidence_copy *copy, struct item *item) {
    return !(cursor & CASE_CURSOR) && whole_copy_shown(finding->engine, finding->principal, copy, item);
}

static void copy_take(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                      enum tombstone_cause cause) {
    struct finding *finding = context;
    struct item item;
    (void)gone_ms;
    (void)cause;
    if (!copy_shown(finding, cursor, copy, &item) || (finding->head && !is_by(finding->author, copy->agency_id))) return;
    if (!finding->found) part_add(finding, copy->agency_id, 0);
    lead_on(finding, &item);
}

static void object_take(struct finding *finding, struct whole_part wanted, bool head) {
    uint8_t author[AGENCY_ID_BYTES];
    struct hold hold;
    uint64_t number;
    const struct whole *whole = finding->whole;
    const uint8_t *first = whole->count > 0 ? memcpy(author, whole->parts[0].author, sizeof author) : finding->author;
    finding->now = wanted;
    finding->head = head;
    finding->found = false;
    stored_take(finding, first);
    if (!finding->found && !head && first) stored_take(finding, NULL);
    if (finding->err == OK && whole->kept && hold_find(finding->engine, bytes_of_text(wanted.id), &hold, &number)) {
        const enum err err = hold_copies(finding->engine, number, copy_take, finding);
        if (finding->err == OK) finding->err = err;
    }
}

static void attribute_copy_want(void *context, uint64_t cursor, const struct evidence_copy *copy, uint64_t gone_ms,
                                enum tombstone_cause cause) {
    struct finding *finding = context;
    struct item item;
    (void)gone_ms;
    (void)cause;
    if (is_by(finding->author, copy->agency_id) && copy_shown(finding, cursor, copy, &item) && is_of_event(finding, &item))
        want(finding, item.id, false);
}

static void attributes_take(struct finding *finding, struct bytes id) {
    struct walk walk = {.engine = finding->engine, .depth = WALK_OBJECTS};
    struct whole *whole = finding->whole;
    struct object_view view;
    finding->event = bytes_of(id.data + strlen(REFERENCES_EVENT), UUID_CHARS);
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, id});
    while (finding->err == OK && walk_next(&walk, &view)) {
        if (!is_by(finding->author, view.author) || !is_of_event(finding, &view.item) || !sight_shows(&finding->sight, &view))
            continue;
        whole->authors |= whole->count > 0 && !is_by(whole->parts[0].author, view.author);
        finding->now = part_named(view.item.id, false);
        part_add(finding, view.author, view.cursor);
        (void)inflight_add(&finding->named, inflight_mark_of(&finding->named, view.item.id));
    }
    const enum err err = walk_end(&walk);
    if (finding->err == OK) finding->err = err;
    /* Only now is it known which ids the attributes have themselves. */
    for (size_t i = 0; finding->err == OK && i < whole->count; i++)
        if ((finding->err = object_view_at(finding->engine, &view, whole->parts[i].cursor)) == OK) lead_on(finding, &view.item);
    const struct records *holds = &recalls_of(finding->engine)->holds;
    for (size_t i = 0; whole->kept && finding->err == OK && i < holds->count; i++) {
        const enum err read = hold_copies(finding->engine, holds->rows[i].number, attribute_copy_want, finding);
        if (finding->err == OK) finding->err = read;
    }
}

static void wanted_take(struct finding *finding, bool content) {
    for (size_t at = 0; finding->err == OK && at < finding->wanted.size; at += sizeof(struct whole_part)) {
        struct whole_part wanted;
        memcpy(&wanted, finding->wanted.data + at, sizeof wanted);
        if (wanted.content != content) continue;
        object_take(finding, wanted, false);
        finding->whole->missing += !finding->found;
    }
}

enum err whole_find(struct whole *whole, struct engine *engine, const struct principal *principal, struct bytes id,
                    const uint8_t *author) {
    struct finding finding = {.whole = whole, .engine = engine, .principal = principal, .author = author};
    if (id.size == 0 || id.size > ITEM_ID_BYTES_MAX || memchr(id.data, 0, id.size)) return ERR_NOT_FOUND;
    if (principal)
        sight_of_person(&finding.sight, engine, principal);
    else
        sight_open(&finding.sight, engine, POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    random_bytes(&engine->random, finding.named.key, sizeof finding.named.key);
    (void)inflight_add(&finding.named, inflight_mark_of(&finding.named, id));
    if (is_event(id)) {
        attributes_take(&finding, id);
    } else {
        object_take(&finding, part_named(id, false), true);
        whole->heads = whole->count;
        whole->authors = whole->heads > 1;
    }
    wanted_take(&finding, false);
    wanted_take(&finding, true);
    buf_free(&finding.wanted);
    inflight_free(&finding.named);
    return finding.err == OK && whole->count == 0 ? ERR_NOT_FOUND : finding.err;
}

void whole_free(struct whole *whole) {
    free(whole->parts);
    *whole = (struct whole){0};
}

size_t whole_objects(const struct whole *whole) {
    size_t count = 0;
    for (size_t i = 0; i < whole->count; i++) count += !whole->parts[i].content;
    return count;
}

/* --- sets of ids --- */

static int id_compare(const void *one, const void *other) {
    return bytes_compare(*(const struct bytes *)one, *(const struct bytes *)other);
}

void whole_ids_add(struct whole_ids *ids, struct bytes id) { buf_put_raw(&ids->list, &id, sizeof id); }

void whole_ids_read(struct whole_ids *ids, struct schema_list list) {
    struct pack_reader reader = pack_reader_of(list.values);
    for (uint32_t i = 0; i < list.count; i++) whole_ids_add(ids, pack_read_str(&reader));
}

enum err whole_ids_sort(struct whole_ids *ids) {
    if (ids->list.size > 0) qsort(ids->list.data, ids->list.size / sizeof(struct bytes), sizeof(struct bytes), id_compare);
    return buf_result(&ids->list);
}

bool whole_ids_has(const struct whole_ids *ids, struct bytes id) {
    return ids->list.size > 0 && bsearch(&id, ids->list.data, ids->list.size / sizeof id, sizeof id, id_compare);
}

/* --- requests --- */

/* A part that has come since the user looked is not acted on. */
static enum err seen_keep(struct whole *whole, struct schema_list seen) {
    struct whole_ids ids = {0};
    size_t count = 0, heads = 0;
    whole_ids_read(&ids, seen);
    const enum err err = whole_ids_sort(&ids);
    for (size_t i = 0; i < whole->count; i++) {
        if (!whole_ids_has(&ids, bytes_of_text(whole->parts[i].id))) continue;
        heads += i < whole->heads;
        whole->parts[count++] = whole->parts[i];
    }
    whole->count = count;
    whole->heads = heads;
    buf_free(&ids.list);
    return err == OK && count == 0 ? ERR_NOT_FOUND : err;
}

enum err whole_asked(struct whole *whole, struct engine *engine, struct client *client, const struct ask_whole *ask,
                     struct bytes author) {
    uint8_t author_id[AGENCY_ID_BYTES];
    enum err err = author.size > 0 ? exchange_author(engine, client, author, author_id) : OK;
    if (err != OK) return err;
    err = whole_find(whole, engine, &client->principal, ask->id, author.size > 0 ? author_id : NULL);
    if (err == OK && ask->objects.count > 0) err = seen_keep(whole, ask->objects);
    if (err == ERR_NOT_FOUND) return server_refuse_as(client, err, "object.unknown", WITH(id, ask->id));
    if (err == ERR_LIMIT) return server_refuse_as(client, ERR_DENIED, "whole.too-large", WITH(most, WHOLE_OBJECTS_MAX));
    return err == OK ? OK : server_refuse_as(client, err, "whole.unreadable", WITH(why, err_text(err)));
}

const char *whole_act_name(const char *name, const struct frame *frame) {
    static const char *const alone[][2] = {{"whole share", "share"},
                                           {"whole ask", "permission ask"},
                                           {"whole grant", "permission grant"},
                                           {"whole deny", "permission deny"},
                                           {"whole withdraw", "permission withdraw"},
                                           {"whole hold", "evidence hold"},
                                           {"whole release", "evidence release"},
                                           {"whole export", "evidence export"}};
    for (size_t i = 0; i < countof(alone); i++)
        if (strcmp(name, alone[i][0]) == 0 && !whole_lists(((const struct ask_whole *)frame->record)->id)) return alone[i][1];
    return name;
}

void whole_leave(struct whole_account *account, struct engine *engine, const struct whole_part *part, const uint8_t *agency_id,
                 const char *reason) {
    struct object_view view;
    struct title title = {""};
    if (account->left_count++ >= LEFT_NAMED_MAX) return;
    if (part->cursor != 0 && object_view_at(engine, &view, part->cursor) == OK) (void)title_of(&title, &view.item);
    document_row(&account->left, KEY("agency", agency_id ? AGENCY(engine, agency_id) : ""), KEY("id", part->id),
                 KEY("reason", reason), KEY("title", title.text));
}
