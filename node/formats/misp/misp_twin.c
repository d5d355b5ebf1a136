#include "node/formats/misp/misp_twin.h"

#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree_out.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/misp/misp.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_distribution.h"
#include "node/formats/misp/misp_put.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <strings.h>

#define EXTENSION "extensions." MISP_EXTENSION

struct making {
    const struct misp_twin *twin;
    struct jsontree tree; /* of the event, and then of one part after the other */
    struct buf *out;
    bool owner_goes; /* the part to which the next file or sighting belongs */
    uint64_t texts, files;
};

static uint32_t member(const struct making *work, uint32_t object, const char *key) {
    const bool is_object = object && jsontree_at(&work->tree, object)->kind == JSONTREE_OBJECT;
    return is_object ? jsontree_member(&work->tree, object, bytes_of_text(key)) : 0;
}

static struct bytes scalar(const struct making *work, uint32_t object, const char *key) {
    const uint32_t node = member(work, object, key);
    return node ? jsontree_at(&work->tree, node)->text : bytes_of(NULL, 0);
}

static void child_remove(struct making *work, uint32_t parent, uint32_t child) {
    uint32_t *link = &work->tree.nodes[parent].child;
    while (*link && *link != child) link = &work->tree.nodes[*link].next;
    if (*link) *link = work->tree.nodes[child].next;
}

static bool is_only(const struct making *work, struct bytes uuid) {
    const struct bytes only = work->twin->only;
    return uuid.size == only.size && only.size > 0 && strncasecmp((const char *)uuid.data, (const char *)only.data, only.size) == 0;
}

/* --- what MISP restricts --- */

static bool is_asked(const struct making *work, uint32_t thing, enum misp_form form) {
    bool asked = work->twin->only.size == 0 ? form != MISP_REPORT || work->twin->texts
                                            : form == MISP_HEAD || is_only(work, scalar(work, thing, "uuid"));
    JSONTREE_EACH (attribute, &work->tree, member(work, thing, "Attribute"))
        asked = asked || is_only(work, scalar(work, attribute, "uuid"));
    return asked;
}

/* A sharing group that the recipients stand for counts as a community: TLP:AMBER at least. */
static bool may_go(struct making *work, uint32_t thing, enum misp_form form) {
    const struct misp_twin *twin = work->twin;
    const struct bytes distribution = scalar(work, thing, "distribution");
    const uint32_t published = form == MISP_HEAD ? member(work, thing, "published") : 0;
    const bool draft = published && (jsontree_at(&work->tree, published)->kind == JSONTREE_FALSE ||
                                     bytes_equal_text(jsontree_at(&work->tree, published)->text, "0"));
    enum tlp least = TLP_NONE;
    char id[MISP_ID_BYTES];
    bool closed = misp_distribution_bar(distribution, &least) != NULL;
    if (bytes_equal_text(distribution, "4") &&
        twin->mapped(twin->context, scalar(work, member(work, thing, "SharingGroup"), "uuid"))) {
        work->tree.nodes[member(work, thing, "distribution")].text = bytes_of_text("1");
        closed = false;
    }
    if (!closed && !draft) return true;
    misp_id(id, form, scalar(work, thing, "uuid"));
    if (closed && is_asked(work, thing, form)) twin->restricted(twin->context, id, "distribution=1");
    if (draft) twin->restricted(twin->context, id, "published=true");
    return false;
}

static void list_sift(struct making *work, uint32_t holder, const char *key, enum misp_form form) {
    const uint32_t list = member(work, holder, key);
    if (!list) return;
    for (uint32_t *link = &work->tree.nodes[list].child; *link;) {
        const uint32_t thing = *link, to_ids = member(work, thing, "to_ids");
        if (!may_go(work, thing, form)) {
            *link = work->tree.nodes[thing].next;
            continue;
        }
        if (to_ids && work->twin->stale(work->twin->context, scalar(work, thing, "uuid")))
            work->tree.nodes[to_ids].kind = JSONTREE_FALSE;
        link = &work->tree.nodes[thing].next;
    }
}

/* False: nothing of the event may go. */
static bool event_sift(struct making *work, uint32_t event) {
    if (!event || !may_go(work, event, MISP_HEAD)) return false;
    list_sift(work, event, "Attribute", MISP_OTHER);
    list_sift(work, event, "EventReport", MISP_REPORT);
    list_sift(work, event, "Object", MISP_OBJECT);
    JSONTREE_EACH (object, &work->tree, member(work, event, "Object")) list_sift(work, object, "Attribute", MISP_OTHER);
    return true;
}

/* --- the parts that go --- */

static bool part_goes(struct making *work, const struct item *item) {
    const struct misp_twin *twin = work->twin;
    const bool attribute = bytes_equal_text(item->type, "x-misp-attribute");
    if (bytes_equal_text(item->type, "file") || bytes_equal_text(item->type, "artifact")) {
        work->files += work->owner_goes && !twin->files && bytes_equal_text(item->type, "file");
        return work->owner_goes && twin->files;
    }
    if (bytes_equal_text(item->type, "sighting") || bytes_equal_text(item->type, "opinion")) return false;
    work->owner_goes = !bytes_equal_text(item->type, MISP_REST_TYPE) && !bytes_equal_text(item->type, "x-misp-object");
    if (twin->only.size > 0) work->owner_goes &= is_only(work, stixid_uuid(item->id));
    if (!work->owner_goes || twin->only.size > 0 || (!attribute && !bytes_equal_text(item->type, "x-misp-report")))
        return work->owner_goes;
    if (jsonpick_has(item->text, EXTENSION ".attribute.type", "link")) return true;
    if (jsonpick_has(item->text, EXTENSION ".attribute.type", "attachment")) return twin->files;
    work->texts += !twin->texts;
    return work->owner_goes = twin->texts;
}

/* Of `parts`, the files stay, so that they end with their attribute. A report's text becomes its description. */
static void archive_strip(struct making *work, uint32_t root) {
    const uint32_t extension = member(work, member(work, root, "extensions"), MISP_EXTENSION);
    const uint32_t rest = member(work, extension, "rest"), parts = member(work, extension, "parts");
    const uint32_t content = member(work, rest, "content");
    struct jsontree_node *nodes = work->tree.nodes;
    JSONTREE_EACH (part, &work->tree, parts)
        if (!work->twin->files || !bytes_begins(nodes[part].text, "file--")) child_remove(work, parts, part);
    if (parts && !nodes[parts].child) child_remove(work, extension, parts);
    if (rest) child_remove(work, extension, rest);
    if (!content || nodes[content].text.size == 0 || !bytes_equal_text(scalar(work, root, "type"), "x-misp-report")) return;
    nodes[content].key = bytes_of_text("description");
    nodes[content].next = nodes[nodes[root].child].next;
    nodes[nodes[root].child].next = content;
}

static enum err on_item(void *context, const struct item *item, const struct intake_place *place) {
    struct making *work = context;
    struct jsonwalk_fault fault;
    struct json_out json = json_out_of(work->out);
    const size_t start = work->out->size;
    uint32_t root = 0;
    (void)place;
    if (!part_goes(work, item)) return OK;
    jsontree_clear(&work->tree);
    const enum err err = jsontree_add(&work->tree, item->text, &root, &fault);
    if (err != OK) return err;
    archive_strip(work, root);
    jsontree_out(&json, &work->tree, root);
    conditions_put(work->out, start, item->marks);
    buf_put_u8(work->out, '\n');
    return buf_result(work->out);
}

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    const struct misp_twin *twin = ((const struct making *)context)->twin;
    (void)place;
    if (twin->only.size == 0) twin->left_out(twin->context, reason, count);
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    const struct misp_twin *twin = ((const struct making *)context)->twin;
    (void)place;
    (void)id;
    twin->left_out(twin->context, reason, 1);
}

static enum err convert(struct making *work, struct bytes event) {
    struct intake_options options = {.format = INTAKE_MISP,
                                     .now_ms = work->twin->now_ms,
                                     .list = own_list(work->twin->agency_id),
                                     .context = work,
                                     .accept = on_item,
                                     .refuse = on_refuse,
                                     .leave_out = on_leave_out};
    memcpy(options.agency_id, work->twin->agency_id, sizeof options.agency_id);
    struct misp *misp = misp_new(&options, 0);
    enum err err = misp ? misp_feed(misp, event) : ERR_MEMORY;
    if (err == OK) err = misp_finish(misp);
    misp_free(misp);
    if (work->texts > 0) work->twin->left_out(work->twin->context, "texts and reports, which go with --texts", work->texts);
    if (work->files > 0) work->twin->left_out(work->twin->context, "files, which go with --files", work->files);
    return err;
}

enum err misp_twin_write(struct buf *out, const struct misp_twin *twin, struct bytes exported) {
    struct making work = {.twin = twin, .out = out};
    struct jsonwalk_fault fault;
    struct buf event = {0};
    struct json_out json = json_out_of(&event);
    uint32_t root = 0;
    enum err err = jsontree_init(&work.tree);
    if (err != OK) return err;
    err = jsontree_add(&work.tree, exported, &root, &fault);
    const uint32_t list = err == OK ? member(&work, root, "response") : 0, whole = list ? jsontree_at(&work.tree, list)->child : 0;
    if (event_sift(&work, member(&work, whole, "Event"))) {
        jsontree_out(&json, &work.tree, whole);
        err = event.failed ? ERR_MEMORY : convert(&work, bytes_of_buf(&event));
    }
    buf_free(&event);
    jsontree_free(&work.tree);
    return err;
}
