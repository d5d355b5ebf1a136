#include "node/engine/sharing/publish/origin.h"

#include "gossip/records/list_id.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/misp/misp_uuid.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/properties.h"
#include "node/formats/text/input.h"
#include "node/formats/values/stixid.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/facts.h"
#include "node/formats/json/jsonpick.h"

#include <stdio.h>
#include <string.h>

#define HITS_MAX        64
#define VALUES_MAX      4 /* most values of an item that are looked up; a MISP attribute has one or two */
#define PERMISSIONS_MAX 256

/* --- does the object name this agency as its creator? --- */

/* Does `identities`, a list of STIX ids of the form "identity--UUID" from the policy file, contain an id with this UUID? */
static bool among(const struct policy_names *identities, struct bytes uuid) {
    for (size_t i = 0; uuid.size > 0 && i < identities->count; i++)
        if (bytes_equal(stixid_uuid(bytes_of_text(identities->names[i])), uuid)) return true;
    return false;
}

bool origin_catalogue(const struct engine *engine, const struct item *item) {
    uint8_t room[UUID_CHARS];
    const struct policy_names *catalogues = &engine->policy.catalogues;
    return catalogues->count > 0 &&
           (among(catalogues, stixid_uuid(item->id)) || among(catalogues, property_creator(item->text, room)));
}

bool origin_names_another(const struct engine *engine, const struct item *item) {
    static const char name[] = "extensions." MISP_EXTENSION ".event.orgc";
    uint8_t room[UUID_CHARS];
    const struct bytes creator = property_creator(item->text, room);
    if (among(&engine->policy.own_identities, creator) || jsonpick_has(item->text, name, engine->own_name)) return false;
    return creator.size > 0 || jsonpick_exists(item->text, name);
}

/* Has this agency published a STIX identity object with this UUID whose name is the agency's own name? */
static bool identity_published(struct engine *engine, struct bytes uuid) {
    struct object_view view;
    char id[sizeof "identity--" + UUID_CHARS];
    uint64_t cursors[HITS_MAX];
    snprintf(id, sizeof id, "identity--%.*s", (int)uuid.size, uuid.size > 0 ? (const char *)uuid.data : "");
    size_t count = uuid.size > 0 ? store_find_id(engine->store, bytes_of_text(id), cursors, HITS_MAX) : 0;
    for (size_t i = 0; i < count; i++)
        if (object_view_at(engine, &view, cursors[i]) == OK && bytes_equal_text(view.item.id, id) &&
            memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0 && jsonpick_has(view.item.text, "name", engine->own_name))
            return true;
    return false;
}

/* Does the object name this agency as its creator, by any of the identities that its tools use? */
static bool created_here(struct engine *engine, const struct item *item) {
    const struct policy_names *own = &engine->policy.own_identities;
    uint8_t room[UUID_CHARS];
    struct bytes creator = property_creator(item->text, room);
    if (bytes_equal_text(item->type, "identity") && jsonpick_has(item->text, "name", engine->own_name)) return true;
    return among(own, creator) || among(own, stixid_uuid(item->id)) || identity_published(engine, creator);
}

static bool nobodys(const struct item *item) {
    return bytes_equal_text(item->type, "marking-definition") || bytes_equal_text(item->type, "extension-definition") ||
           stixid_observable(item->type);
}

/* --- who published the stored versions of the object --- */

/* The result of the search for who published an object first: this agency's first stored version of the object, and the first
   stored version by another agency. */
struct texts {
    /* cursors of the first stored version of the object that this agency published (`own`), and of the first that another agency
       published (`other`); 0: none */
    uint64_t own, other;
    /* This agency's version of the object came from a sibling node, so the order of arrival does not show which agency published
       first. */
    bool replicated;
    /* the other agency that published a stored version of the object being checked; the fields `id`, `tlp` and `reads` describe
       that agency's version too */
    uint8_t author[AGENCY_ID_BYTES];
    char id[ITEM_ID_BYTES_MAX + 1];
    enum tlp tlp;
    bool reads; /* the user who is publishing may read the stored version of the same object that another agency published */
};

/* Are two objects with the same name-based UUID really the same object? Anybody can derive such an id, so their creators or their
   modification times must match too. */
static bool same_making(const struct item *item, const struct item *held) {
    uint8_t room[UUID_CHARS], held_room[UUID_CHARS];
    if (item->modified_ms != 0 && item->modified_ms == held->modified_ms) return true;
    struct bytes creator = property_creator(item->text, room);
    return creator.size > 0 && bytes_equal(creator, property_creator(held->text, held_room));
}

/* Records the stored object `view` in `texts` as a possible original of the item that is being published. `exact`: both have the
   same id. Otherwise the item's id was derived from the stored object's id, which cannot be a coincidence. */
static void text_add(struct engine *engine, const struct publication *publication, const struct item *item,
                     const struct object_view *view, bool exact, struct texts *texts) {
    if (memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0) {
        if (texts->own == 0) texts->own = view->cursor;
        if (memcmp(view->head.node_id, engine->node_id, NODE_ID_BYTES) != 0) texts->replicated = true;
        return;
    }
    if (texts->other != 0 || list_is_author(view->author)) return;
    bool named = stixid_named(view->item.id), reads = !publication->user.fetches && sender_reads(engine, &publication->user, view);
    if (named && exact && !same_making(item, &view->item)) return;
    /* A name-based id can be computed by anyone who guesses the object's value. So ignore a stored object with such an id if the
       user may not read it; otherwise a refusal to publish would reveal that the value is stored. */
    if (named && !reads) return;
    texts->other = view->cursor;
    texts->tlp = view->item.tlp;
    texts->reads = reads;
    snprintf(texts->id, sizeof texts->id, "%.*s", (int)view->item.id.size, (const char *)view->item.id.data);
    memcpy(texts->author, view->author, AGENCY_ID_BYTES);
}

static void texts_find(struct engine *engine, const struct publication *publication, const struct item *item, struct bytes id,
                       const uint64_t *cursors, size_t count, struct texts *texts) {
    struct object_view view;
    for (size_t i = 0; i < count; i++)
        if (object_view_at(engine, &view, cursors[i]) == OK && bytes_equal(view.item.id, id))
            text_add(engine, publication, item, &view, true, texts);
}

/* Looks up the item's UUID under the other STIX type. A MISP attribute is converted to an indicator or to observed-data, depending
   on a flag that may change, and has the same UUID in both cases. */
static void texts_of_attribute(struct engine *engine, const struct publication *publication, const struct item *item,
                               struct texts *texts) {
    uint64_t cursors[HITS_MAX];
    char id[ITEM_ID_BYTES_MAX + 1];
    struct bytes uuid = stixid_uuid(item->id);
    const char *type = bytes_equal_text(item->type, "indicator") ? "observed-data" : "indicator";
    snprintf(id, sizeof id, "%s--%.*s", type, (int)uuid.size, uuid.size > 0 ? (const char *)uuid.data : "");
    size_t count = store_find_id(engine->store, bytes_of_text(id), cursors, HITS_MAX);
    texts_find(engine, publication, item, bytes_of_text(id), cursors, count, texts);
}

/* Finds the stored object from which `comity export misp` made this item. The export derives a new UUID from the object's id and
   value, unless the object came from a MISP attribute, so the search goes by the item's values. */
static void texts_exported(struct engine *engine, const struct publication *publication, const struct item *item,
                           struct texts *texts) {
    struct object_view view;
    uint64_t cursors[HITS_MAX];
    struct bytes uuid = stixid_uuid(item->id);
    for (size_t i = 0; i < item->observable_count && i < VALUES_MAX; i++) {
        size_t count = store_find_value(engine->store, item->observables[i], cursors, HITS_MAX);
        for (size_t k = 0; k < count && texts->other == 0; k++)
            if (object_view_at(engine, &view, cursors[k]) == OK &&
                misp_made_from(uuid, view.item.id, item->observables[i], bytes_of_text(engine_agency_name(engine, view.author))))
                text_add(engine, publication, item, &view, false, texts);
    }
}

/* Finds the stored object that a row of an exported table came from, if it still contains the row's value. */
static void texts_of_row(struct engine *engine, const struct publication *publication, const struct item *item,
                         struct texts *texts) {
    struct object_view view;
    uint64_t cursors[HITS_MAX];
    struct pack_reader reader = pack_reader_of(publication->references);
    struct reference reference;
    if (pack_read_array(&reader) == 0 || !schema_next(&reference, reference_schema(), &reader)) return;
    size_t count = store_find_id(engine->store, reference.id, cursors, HITS_MAX);
    for (size_t i = 0; i < count; i++)
        if (object_view_at(engine, &view, cursors[i]) == OK && bytes_equal(view.item.id, reference.id) && !nobodys(&view.item) &&
            !origin_catalogue(engine, &view.item) && item->observable_count == 1 &&
            ledger_asked_tells(&view.item, item->observables[0]))
            text_add(engine, publication, item, &view, false, texts);
}

/* --- the rule against publishing another agency's object as our own --- */

bool origin_permits(const struct engine *engine, const uint8_t *author, struct bytes id, const uint8_t *reader) {
    static struct policy_permission permissions[PERMISSIONS_MAX];
    for (size_t i = permission_facts(engine, permissions, PERMISSIONS_MAX, NULL, author, reader); i-- > 0;)
        if (bytes_equal(permissions[i].object_id, id) &&
            (permissions[i].until_ms == 0 || permissions[i].until_ms >= engine_wall_ms(engine)))
            return true;
    return false;
}

/* Has the object's author permitted passing the object on to every recipient of the publication? Sending it to the author needs no
   permission. */
static bool permitted(const struct engine *engine, const struct publication *publication, const struct texts *texts) {
    for (size_t at = 0; at < publication->agencies.size; at += AGENCY_ID_BYTES) {
        const uint8_t *reader = publication->agencies.data + at;
        if (memcmp(reader, engine->agency_id, AGENCY_ID_BYTES) == 0 || memcmp(reader, texts->author, AGENCY_ID_BYTES) == 0)
            continue;
        if (!origin_permits(engine, texts->author, bytes_of_text(texts->id), reader)) return false;
    }
    return true;
}

static void texts_all(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                      const uint64_t *cursors, size_t count, struct texts *texts) {
    texts_find(engine, publication, item, item->id, cursors, count, texts);
    if (texts->own != 0 || texts->other != 0) return;
    if (flags & CONTROL_ITEM_CONVERTED) texts_of_attribute(engine, publication, item, texts);
    if (texts->own == 0 && texts->other == 0 && stixid_named(item->id)) texts_exported(engine, publication, item, texts);
}

bool origin_refuses(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                    const uint64_t *cursors, size_t count, char reason[static ORIGIN_REASON_BYTES]) {
    const char *hint = publication->user.exit == POLICY_LOCAL
                           ? "`comity share` passes it on as theirs; it cannot be published as yours"
                           : "pass it on as theirs; it cannot be published as yours";
    struct texts texts = {0};
    bool row = flags & CONTROL_ITEM_GENERATED;
    /* Fast path of the check whether the item being published is really another agency's object: for nearly all items, the store
       has no object from which the item could have been copied. */
    if (row ? publication->references.size == 0 : count == 0 && !(flags & CONTROL_ITEM_CONVERTED) && !stixid_named(item->id))
        return false;
    if (nobodys(item)) return false;
    if (row) {
        texts_find(engine, publication, item, item->id, cursors, count, &texts);
        texts_of_row(engine, publication, item, &texts);
    } else
        texts_all(engine, publication, item, flags, cursors, count, &texts);
    if (texts.other == 0 || (texts.own != 0 && (texts.replicated || texts.own < texts.other))) return false;
    const bool ours = !publication->user.fetches && created_here(engine, item); /* a server can name any creator */
    if (origin_catalogue(engine, item) || ours || permitted(engine, publication, &texts)) return false;
    if (texts.reads)
        snprintf(reason, ORIGIN_REASON_BYTES, "%s is its author, under %s: %s", engine_agency_name(engine, texts.author),
                 tlp_name(texts.tlp), hint);
    else
        snprintf(reason, ORIGIN_REASON_BYTES, "another agency is its author: %s", hint);
    return true;
}
