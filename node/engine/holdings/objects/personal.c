#include "node/engine/holdings/objects/personal.h"

#include "node/engine/holdings/objects/walk.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/person.h"
#include "node/formats/values/stixid.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

/* A comment, on the content, of a file, with a link, to a person. Notes can name each other in a circle. */
#define STEPS_MAX 3

static bool is_a(const struct item *item, const char *type) { return bytes_equal_text(item->type, type); }

bool personal_may_belong(struct bytes type) {
    return comment_has_type(type) || bytes_equal_text(type, "file") || bytes_equal_text(type, "artifact") ||
           bytes_equal_text(type, "relationship");
}

/* A relationship that ties a file to something, in either direction. To an identity, any type does: other tools say "depicts". */
struct link {
    struct bytes file, other;
    uint8_t room[2][ITEM_ID_BYTES_MAX];
};

static bool link_read(struct link *out, const struct item *item) {
    if (!is_a(item, "relationship")) return false;
    const struct bytes source = jsonpick_string(item->text, "source_ref", out->room[0], ITEM_ID_BYTES_MAX);
    const struct bytes target = jsonpick_string(item->text, "target_ref", out->room[1], ITEM_ID_BYTES_MAX);
    const bool from_file = bytes_equal_text(stixid_type(source), "file");
    out->file = from_file ? source : target;
    out->other = from_file ? target : source;
    if (!bytes_equal_text(stixid_type(out->file), "file") || !references_is_id(out->other)) return false;
    return bytes_equal_text(stixid_type(out->other), "identity") || jsonpick_has(item->text, "relationship_type", "related-to");
}

bool personal_link_is(const struct item *item) {
    struct link link;
    return link_read(&link, item);
}

static void referrers_find(struct walk *walk, struct engine *engine, struct bytes id) {
    *walk = (struct walk){.engine = engine, .depth = WALK_CURRENT};
    walk_find(walk, (struct observable){OBSERVABLE_TEXT, id});
}

/* --- a file whose link was erased --- */

#define UNLINKED(engine, file) ROW_KEY(ROW_UNLINKED, store_id_mark((engine)->store, file))

static bool was_unlinked(struct engine *engine, struct bytes file) {
    bool found;
    return rows_get(engine->store, UNLINKED(engine, file), NULL, &found) != OK || found;
}

static bool is_erased(struct engine *engine, const uint8_t *author, struct bytes id) {
    const struct ends ends = ends_of(engine, (struct object_name){author, id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == END_ERASED) return true;
    return false;
}

void personal_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct link link;
    if (is_a(object->item, "file") && was_unlinked(engine, object->item->id)) rows_drop(batch, UNLINKED(engine, object->item->id));
    if (link_read(&link, object->item) && person_record_type(stixid_type(link.other)) &&
        is_erased(engine, object->author, object->item->id) && !is_erased(engine, object->author, link.file))
        rows_put(batch, UNLINKED(engine, link.file), bytes_of(NULL, 0));
}

/* --- from an object to its person --- */

struct search {
    struct engine *engine;
    enum personal_doubt doubt;
    unsigned steps; /* that may still be taken from one belonging to the next */
    bool found;
    bool (*is)(const struct item *item); /* personal_itself or protected_itself */
};

static bool belongs(struct search search, const struct item *item);

static bool leads_to_person(struct search search, struct bytes id) {
    struct walk walk = {.engine = search.engine, .depth = WALK_CURRENT};
    struct object_view view;
    bool stored = false, found = false;
    walk_find(&walk, found_id(id));
    while (!found && walk_next(&walk, &view)) {
        if (!bytes_equal(view.item.id, id)) continue;
        stored = true;
        found = search.is(&view.item) || belongs(search, &view.item);
    }
    if (walk_end(&walk) != OK) return true;
    return stored ? found : search.doubt == UNKNOWN_IS_PERSON && person_record_type(stixid_type(id));
}

static bool link_belongs(struct search search, const struct link *link) {
    search.steps = 0;
    return leads_to_person(search, link->other);
}

/* A file belongs by its links, and content by its file. */
static bool referrers_belong(struct search search, const struct item *item) {
    struct walk walk;
    struct object_view view;
    struct link link;
    bool found = false;
    referrers_find(&walk, search.engine, item->id);
    while (!found && walk_next(&walk, &view))
        if (is_a(item, "file"))
            found = link_read(&link, &view.item) && bytes_equal(link.file, item->id) && link_belongs(search, &link);
        else if (is_a(&view.item, "file") && references_include(&view.item, item->id))
            found = search.is(&view.item) || belongs(search, &view.item);
    return walk_end(&walk) != OK || found;
}

static void on_subject(void *context, struct bytes id, enum reference_kind kind) {
    struct search *search = context;
    if (kind == REFERENCE_PROPERTY && id.size <= ITEM_ID_BYTES_MAX && !search->found) search->found = leads_to_person(*search, id);
}

static bool belongs(struct search search, const struct item *item) {
    struct link link;
    if (search.steps == 0) return false;
    search.steps--;
    if (is_a(item, "file") && search.is == personal_itself &&
        (jsonpick_exists(item->text, "x_comity_about") || was_unlinked(search.engine, item->id)))
        return true;
    if (is_a(item, "file") || is_a(item, "artifact")) return referrers_belong(search, item);
    if (link_read(&link, item)) return link_belongs(search, &link);
    if (!comment_has_type(item->type)) return false;
    /* A note from another tool may name thousands of objects, among them other notes. */
    if (!comment_is(item)) search.steps = 0;
    return references_each(item->text, on_subject, &search) == ERR_MEMORY || search.found;
}

bool personal_belongs(struct engine *engine, const struct item *item, enum personal_doubt doubt) {
    return belongs((struct search){engine, doubt, STEPS_MAX, false, personal_itself}, item);
}

bool protected_belongs(struct engine *engine, const struct item *item) {
    return belongs((struct search){engine, UNKNOWN_IS_NOBODY, STEPS_MAX, false, protected_itself}, item);
}

bool personal_part_alone(struct engine *engine, const struct item *item) {
    struct walk walk;
    struct object_view view;
    bool listed = false;
    if (!is_a(item, "artifact") || jsonpick_exists(item->text, "mime_type") || jsonpick_exists(item->text, "hashes")) return false;
    referrers_find(&walk, engine, item->id);
    while (!listed && walk_next(&walk, &view)) listed = references_include(&view.item, item->id);
    walk_leave(&walk);
    return !listed;
}

/* --- from an object to its belongings --- */

struct spread {
    struct engine *engine;
    personal_visit *visit;
    void *context;
};

static void named_visit(const struct spread *spread, struct bytes id, void (*further)(const struct spread *, const struct item *)) {
    struct walk walk = {.engine = spread->engine, .depth = WALK_CURRENT};
    struct object_view view;
    walk_find(&walk, found_id(id));
    while (walk_next(&walk, &view)) {
        if (!bytes_equal(view.item.id, id)) continue;
        spread->visit(spread->context, &view);
        if (further) further(spread, &view.item);
    }
    walk_leave(&walk);
}

static void subject_spread(const struct spread *spread, const struct item *subject);

static void file_spread(const struct spread *spread, const struct item *file) {
    SCOPED struct buf parts = {0};
    const uint32_t count = file_object_parts(&parts, file);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&parts));
    for (uint32_t i = 0; i < count && !parts.failed; i++) named_visit(spread, pack_read_str(&ids), NULL);
    subject_spread(spread, file);
}

static void subject_spread(const struct spread *spread, const struct item *subject) {
    struct walk walk;
    struct object_view view;
    struct link link;
    referrers_find(&walk, spread->engine, subject->id);
    while (walk_next(&walk, &view)) {
        const bool linked = !is_a(subject, "file") && link_read(&link, &view.item) && bytes_equal(link.other, subject->id);
        if (linked || comment_has_type(view.item.type)) spread->visit(spread->context, &view);
        if (linked) named_visit(spread, link.file, file_spread);
    }
    walk_leave(&walk);
}

void personal_affected(struct engine *engine, const struct item *item, personal_visit *visit, void *context) {
    const struct spread spread = {engine, visit, context};
    struct link link;
    if (is_a(item, "file"))
        file_spread(&spread, item);
    else if (link_read(&link, item))
        named_visit(&spread, link.file, file_spread);
    else if (person_record_type(item->type) || personal_itself(item))
        subject_spread(&spread, item);
}

/* --- for the policy --- */

static bool always(struct bytes type, struct bytes text) {
    (void)type;
    (void)text;
    return true;
}

void personal_facts(struct policy_facts *facts, struct engine *engine, const struct item *item) {
    const bool matters = (facts->reader.standing & STANDING_THIRD_COUNTRY) || facts->reader.guest_max != TLP_NONE;
    if (matters && personal_belongs(engine, item, UNKNOWN_IS_NOBODY)) facts->context.about_person = always;
}
