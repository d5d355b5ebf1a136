#include "node/engine/holdings/objects/originals.h"

#include "gossip/codec/pack.h"
#include "node/control/protocol.h"
#include "node/engine/base/ownlog/novelty.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/holdings/objects/later.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <sys/param.h>

static bool is_own_list(const struct engine *engine, const uint8_t *author) {
    uint8_t own[AGENCY_ID_BYTES];
    list_author(own, own_list(engine->agency_id));
    return memcmp(author, own, AGENCY_ID_BYTES) == 0;
}

bool originals_names(const struct engine *engine, const struct item *copy, const uint8_t author[static AGENCY_ID_BYTES]) {
    return !guest_is(author) || jsonpick_has(copy->text, ORIGINALS_SOURCE_PROPERTY, engine_agency_name(engine, author));
}

/* Of the current versions, is this a kept one that may be an original? */
static bool may_be_original(struct engine *engine, struct stored_versions stored, const struct stored_version *kept) {
    const struct stored_version *own = stored_current(stored, engine->agency_id);
    struct page_head head;
    struct item copy;
    struct bytes encoded;
    if (!kept->current || !list_is_author(kept->author)) return false;
    if (!own || !guest_is(kept->author)) return true;
    return store_item(engine->store, own->cursor, &head, &copy, &encoded) == OK && originals_names(engine, &copy, kept->author);
}

/* The list `own` comes first. */
static bool kept_view(struct engine *engine, struct bytes id, struct object_view *out) {
    const struct stored_versions stored = versions_none(engine, id) ? (struct stored_versions){0} : stored_versions(engine, id);
    const struct stored_version *kept = NULL;
    for (size_t i = 0; i < stored.count; i++)
        if (may_be_original(engine, stored, &stored.list[i]) &&
            (!kept || guest_is(kept->author) || is_own_list(engine, stored.list[i].author)))
            kept = &stored.list[i];
    return kept && object_view_at(engine, out, kept->cursor) == OK;
}

static bool is_archived(struct engine *engine, struct bytes id) {
    struct object_view view;
    return kept_view(engine, id, &view) && misp_archive_has(&view.item);
}

struct bytes originals_other_form(struct engine *engine, struct bytes id, char out[static ITEM_ID_BYTES_MAX + 1]) {
    const bool indicator = bytes_equal_text(stixid_type(id), "indicator");
    if ((!indicator && !bytes_equal_text(stixid_type(id), "observed-data")) || list_rows_of(engine)->count == 0)
        return bytes_of(NULL, 0);
    misp_id(out, indicator ? MISP_OBSERVED : MISP_INDICATOR, stixid_uuid(id));
    return is_archived(engine, id) || is_archived(engine, bytes_of_text(out)) ? bytes_of_text(out) : bytes_of(NULL, 0);
}

bool originals_list(struct engine *engine, struct bytes id, uint8_t out[static AGENCY_ID_BYTES]) {
    const struct stored_versions stored = stored_versions(engine, id);
    size_t lists = 0;
    bool own = false;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (each->current && !author_is_ours(engine, each->author)) return false;
        if (own || !may_be_original(engine, stored, each)) continue;
        memcpy(out, each->author, AGENCY_ID_BYTES);
        own = is_own_list(engine, each->author);
        lists++;
    }
    return own || lists == 1;
}

bool originals_find(struct engine *engine, struct bytes id, struct object_view *out) {
    char room[ITEM_ID_BYTES_MAX + 1];
    if (list_rows_of(engine)->count == 0) return false;
    if (kept_view(engine, id, out)) return true;
    const struct bytes other = originals_other_form(engine, id, room);
    return other.size > 0 && kept_view(engine, other, out);
}

bool originals_copy(struct engine *engine, struct bytes id, struct object_view *out) {
    char room[ITEM_ID_BYTES_MAX + 1];
    if (!versions_none(engine, id) && object_view_newest(engine, out, id, engine->agency_id) == OK) return true;
    const struct bytes other = originals_other_form(engine, id, room);
    return other.size > 0 && object_view_newest(engine, out, other, engine->agency_id) == OK;
}

uint64_t originals_since_ms(struct engine *engine, struct bytes id, const uint8_t author[static AGENCY_ID_BYTES]) {
    const struct stored_versions stored = stored_versions(engine, id);
    uint64_t since_ms = UINT64_MAX;
    for (size_t i = 0; i < stored.count; i++)
        if (memcmp(stored.list[i].author, author, AGENCY_ID_BYTES) == 0)
            since_ms = MIN(since_ms, stored.list[i].version.written_ms);
    return since_ms;
}

/* A MISP part is dated with its event, so its own timestamp counts. That has whole seconds, and a correction rounds it up. */
bool originals_outdated(const struct item *original, const struct item *copy) {
    uint64_t changed_ms = 0;
    if (!novelty_entry_ms(copy, CONTROL_ITEM_CONVERTED, &changed_ms) || changed_ms == 0) changed_ms = copy->modified_ms;
    return original->modified_ms + 1000 < changed_ms;
}

bool originals_of(struct engine *engine, const struct object_view *copy, struct object_view *out) {
    char id[ITEM_ID_BYTES_MAX + 1];
    uint8_t list[AGENCY_ID_BYTES];
    if (!agency_is_own(engine, copy->author) || !originals_find(engine, copy->item.id, out)) return false;
    if (!originals_names(engine, &copy->item, out->author)) return false;
    snprintf(id, sizeof id, "%.*s", (int)out->item.id.size, (const char *)out->item.id.data);
    struct item original = out->item;
    original.tlp = copy->item.tlp;
    if (originals_outdated(&original, &copy->item) || later_restricts(&copy->item, &original)) return false;
    memcpy(list, out->author, sizeof list);
    return is_own_list(engine, list) ||
           (originals_since_ms(engine, bytes_of_text(id), list) <= originals_since_ms(engine, copy->item.id, engine->agency_id) &&
            kept_view(engine, bytes_of_text(id), out));
}

bool originals_head(struct engine *engine, const struct object_view *part, struct object_view *out) {
    char id[MISP_ID_BYTES];
    if (!list_is_author(part->author) || !misp_archive_has(&part->item)) return false;
    misp_id(id, MISP_HEAD, property_event(part->item.text, (uint8_t[UUID_CHARS]){0}));
    return !bytes_equal_text(part->item.id, id) && object_view_newest(engine, out, bytes_of_text(id), part->author) == OK;
}

static bool lists(const struct item *owner, struct bytes id) {
    SCOPED struct buf ids = {0};
    bool found = false;
    (void)(misp_archive_parts(&ids, owner) + file_object_parts(&ids, owner));
    for (struct pack_reader each = pack_reader_of(bytes_of_buf(&ids)); !ids.failed && !found && each.cursor.left > 0;)
        found = bytes_equal(pack_read_str(&each), id);
    return found;
}

/* The index has no ids that an indicator names. But a file is called as its attribute's value is, which for a sample is
   NAME|MD5. */
uint64_t originals_owner(struct engine *engine, const struct object_view *content, bool ever) {
    struct walk walk = {.engine = engine, .depth = ever ? WALK_OBJECTS : WALK_CURRENT};
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    struct object_view view;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    uint64_t owner = 0;
    const struct bytes name = jsonpick_string(content->item.text, "name", room, sizeof room);
    size_t from = name.size;
    while (from > 0 && room[from - 1] != '|') from--;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, content->item.id});
    for (size_t i = from > 0 ? observable_guess(values, bytes_of(room + from, name.size - from), &arena) : 0; i-- > 0;)
        walk_find(&walk, values[i]);
    while (owner == 0 && walk_next(&walk, &view))
        if (memcmp(view.author, content->author, AGENCY_ID_BYTES) == 0 && lists(&view.item, content->item.id)) owner = view.cursor;
    walk_leave(&walk);
    arena_free(&arena);
    return owner;
}

bool originals_shared(struct engine *engine, const struct object_view *view) {
    return list_is_author(view->author) && stored_current(stored_rivals(engine, view->item.id), engine->agency_id) != NULL;
}

bool originals_second(struct engine *engine, const struct object_view *view) {
    if (originals_repeated(engine, view)) return true;
    if (list_rows_of(engine)->count == 0 || !author_is_ours(engine, view->author)) return false;
    const struct stored_versions stored = stored_rivals(engine, view->item.id);
    const struct stored_version *first = NULL;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && author_is_ours(engine, each->author) &&
            (!guest_is(each->author) || may_be_original(engine, stored, each)) && (!first || each->cursor < first->cursor))
            first = each;
    return first && list_is_author(first->author) != list_is_author(view->author);
}

bool originals_repeated(struct engine *engine, const struct object_view *view) {
    if (!guest_is(view->author)) return false;
    const struct stored_versions stored = stored_rivals(engine, view->item.id);
    const struct stored_version *first = NULL;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && (!first || each->cursor < first->cursor)) first = each;
    return first && memcmp(first->author, view->author, AGENCY_ID_BYTES) != 0;
}

static bool has_current(struct engine *engine, const uint8_t *author, struct bytes id) {
    return !versions_none(engine, id) && stored_current(stored_versions(engine, id), author);
}

static bool has_any_form(struct engine *engine, const uint8_t *author, struct bytes id) {
    char other[MISP_ID_BYTES];
    bool has = has_current(engine, author, id);
    for (enum misp_form form = MISP_INDICATOR; !has && form <= MISP_REPORT; form++) {
        misp_id(other, form, stixid_uuid(id));
        has = has_current(engine, author, bytes_of_text(other));
    }
    return has;
}

/* The guest's other parts need its own head and its own files. */
bool originals_echo(struct engine *engine, struct list_id guest, struct bytes id) {
    uint8_t author[AGENCY_ID_BYTES], archive[AGENCY_ID_BYTES];
    if (!stixid_named(id) || stixid_observable(stixid_type(id)) || bytes_equal_text(stixid_type(id), MISP_HEAD_TYPE)) return false;
    list_author(author, guest);
    list_author(archive, own_list(engine->agency_id));
    return (has_any_form(engine, engine->agency_id, id) || has_any_form(engine, archive, id)) && !has_any_form(engine, author, id);
}
