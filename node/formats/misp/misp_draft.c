#include "node/formats/misp/misp_draft.h"

#include "node/formats/json/jsontree_out.h"
#include "node/formats/markings/scheme.h"
#include "node/formats/misp/misp_event.h"
#include "node/formats/misp/misp_select.h"

#include <stdlib.h>

/* An attribute of the draft. */
struct drafted {
    struct bytes uuid;
    uint32_t node, object; /* 0: it stands in the event itself */
};

struct applying {
    const struct jsontree *tree;
    struct json_out json;
    struct drafted *attributes; /* by uuid */
    size_t count, capacity;
    bool stricter; /* a marking or distribution of the draft was taken */
    bool failed;
};

#define EACH(node, first) for (uint32_t node = (first); node; (node) = jsontree_at(work->tree, node)->next)

static uint32_t member(const struct applying *work, uint32_t object, const char *key) {
    return object ? jsontree_member(work->tree, object, bytes_of_text(key)) : 0;
}

static uint32_t first_of(const struct applying *work, uint32_t object, const char *key) {
    const uint32_t list = member(work, object, key);
    return list ? jsontree_at(work->tree, list)->child : 0;
}

static struct bytes text_of(const struct applying *work, uint32_t object, const char *key) {
    const uint32_t node = member(work, object, key);
    return node ? jsontree_at(work->tree, node)->text : bytes_of(NULL, 0);
}

bool misp_draft_is(const struct misp_event *event) {
    if (!bytes_equal_text(event->published, "false") && !bytes_equal_text(event->published, "0")) return false;
    return event->creator_number.size > 0 || !misp_select_from_mesh(event->creator, event->creator_id);
}

/* --- the draft's attributes --- */

static int uuid_order(const void *a, const void *b) {
    return bytes_compare(((const struct drafted *)a)->uuid, ((const struct drafted *)b)->uuid);
}

static void drafted_add(struct applying *work, uint32_t holder, uint32_t object) {
    EACH(node, first_of(work, holder, "Attribute")) {
        struct drafted *all = array_room(work->attributes, work->count, &work->capacity, sizeof *all);
        work->failed |= !all;
        if (!all) return;
        work->attributes = all;
        if (!misp_select_number(work->tree, node, "deleted") && !misp_select_number(work->tree, object, "deleted"))
            all[work->count++] = (struct drafted){text_of(work, node, "uuid"), node, object};
    }
}

/* The draft's form of this attribute; null: the draft takes it back. */
static const struct drafted *drafted_find(const struct applying *work, uint32_t taken) {
    const struct drafted wanted = {.uuid = text_of(work, taken, "uuid")};
    const struct drafted *found =
        work->count > 0 ? bsearch(&wanted, work->attributes, work->count, sizeof wanted, uuid_order) : NULL;
    if (!found || !bytes_equal(text_of(work, taken, "value"), text_of(work, found->node, "value"))) return NULL;
    return misp_select_number(work->tree, taken, "to_ids") > misp_select_number(work->tree, found->node, "to_ids") ? NULL : found;
}

/* --- writing --- */

/* Opens an object, and writes those of its members that are not among `own`. */
static void members_put(struct applying *work, uint32_t object, const char *const *own) {
    json_out_object(&work->json);
    EACH(child, jsontree_at(work->tree, object)->child) {
        const char *const *key = own;
        while (*key && !bytes_equal_text(jsontree_at(work->tree, child)->key, *key)) key++;
        if (*key) continue;
        jsontree_member_out(&work->json, work->tree, child);
    }
}

/* The higher, the more readers. A number that is not known counts as the narrowest. */
static size_t reach_of(struct bytes distribution) {
    static const char order[] = "041235";
    const char *at = distribution.size == 1 && distribution.data[0] ? strchr(order, distribution.data[0]) : NULL;
    return distribution.size == 0 ? strlen(order) : at ? (size_t)(at - order) + 1 : 0;
}

static bool has_tag(const struct applying *work, uint32_t holder, struct bytes name) {
    EACH(tag, first_of(work, holder, "Tag")) {
        if (bytes_equal(text_of(work, tag, "name"), name)) return true;
    }
    return false;
}

/* Writes the members Tag and distribution: those of `taken`, with what restricts further in the draft's `form` of it and in the
   object around that. */
static void restrictions_put(struct applying *work, uint32_t taken, uint32_t form, uint32_t around) {
    const uint32_t drafts[] = {form, around};
    struct bytes distribution = text_of(work, taken, "distribution");
    json_out_key(&work->json, "Tag");
    json_out_array(&work->json);
    EACH(tag, first_of(work, taken, "Tag")) jsontree_out(&work->json, work->tree, tag);
    for (size_t i = 0; i < countof(drafts); i++) {
        EACH(tag, first_of(work, drafts[i], "Tag")) {
            const struct bytes name = text_of(work, tag, "name");
            struct marks marks = {0};
            enum tlp tlp = TLP_NONE;
            if (scheme_tag(name, &marks, &tlp) == SCHEME_OTHER || has_tag(work, taken, name)) continue;
            jsontree_out(&work->json, work->tree, tag);
            work->stricter = true;
        }
        if (reach_of(text_of(work, drafts[i], "distribution")) >= reach_of(distribution)) continue;
        distribution = text_of(work, drafts[i], "distribution");
        work->stricter = true;
    }
    json_out_array_end(&work->json);
    if (distribution.size == 0) return;
    json_out_key(&work->json, "distribution");
    json_out_string(&work->json, distribution);
}

static void attributes_put(struct applying *work, uint32_t holder, uint32_t object) {
    static const char *const own[] = {"Tag", "distribution", NULL};
    json_out_key(&work->json, "Attribute");
    json_out_array(&work->json);
    EACH(attribute, first_of(work, holder, "Attribute")) {
        const struct drafted *drafted = drafted_find(work, attribute);
        if (!drafted) continue;
        const bool as_before = !member(work, drafted->object, "Tag") &&
                               bytes_equal(text_of(work, drafted->object, "distribution"), text_of(work, object, "distribution"));
        members_put(work, attribute, own);
        restrictions_put(work, attribute, drafted->node, as_before ? 0 : drafted->object);
        json_out_object_end(&work->json);
    }
    json_out_array_end(&work->json);
}

enum err misp_draft_apply(struct buf *out, const struct jsontree *tree, uint32_t taken, uint32_t draft) {
    static const char *const of_event[] = {"Tag", "distribution", "Attribute", "Object", "timestamp", NULL};
    static const char *const of_object[] = {"Attribute", NULL};
    struct applying applying = {.tree = tree, .json = json_out_of(out)}, *work = &applying;
    drafted_add(work, draft, 0);
    EACH(object, first_of(work, draft, "Object")) drafted_add(work, object, object);
    if (work->count > 1) qsort(work->attributes, work->count, sizeof *work->attributes, uuid_order);
    json_out_object(&work->json);
    json_out_key(&work->json, "Event");
    members_put(work, taken, of_event);
    restrictions_put(work, taken, draft, 0);
    attributes_put(work, taken, 0);
    json_out_key(&work->json, "Object");
    json_out_array(&work->json);
    EACH(object, first_of(work, taken, "Object")) {
        members_put(work, object, of_object);
        attributes_put(work, object, object);
        json_out_object_end(&work->json);
    }
    json_out_array_end(&work->json);
    /* A stricter label makes new versions, which need a later time. */
    json_out_key(&work->json, "timestamp");
    json_out_digits(&work->json, misp_select_number(tree, work->stricter ? draft : taken, "timestamp"));
    json_out_object_end(&work->json);
    json_out_object_end(&work->json);
    free(work->attributes);
    return work->failed ? ERR_MEMORY : buf_result(out);
}
