#include "node/export/misp_kept.h"

#include "node/base/texts.h"
#include "node/export/misp_write.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/correction.h"

#include <stdlib.h>

/* The attachments of an archive may be larger than memory. Only where no disk has room do they stay there. */
static bool text_spool(struct export *work, struct misp_kept *kept, struct bytes text) {
    const char *folder = export_options_of(work)->spool;
    if (folder && !kept->spooling) {
        const int fd = tempfile_make(folder);
        tempfile_open(&kept->spool, fd >= 0 ? fd : tempfile_make("/tmp"));
        kept->spooling = true;
    }
    return kept->spooling && tempfile_put(&kept->spool, text);
}

void misp_kept_add(struct export *work, struct misp_kept *kept, const struct answer *answer, struct bytes event) {
    const struct item *item = &answer->item;
    struct misp_held *list = array_room(kept->list, kept->count, &kept->room, sizeof *list);
    export_out(work)->failed |= !list;
    if (!list) return;
    kept->list = list;
    const uint64_t at = kept->spool.size;
    const bool spooled = bytes_equal_text(item->type, "artifact") && text_spool(work, kept, item->text);
    list[kept->count] =
        (struct misp_held){.author = export_keep(work, answer->author),
                           .event = export_keep(work, bytes_lowered((uint8_t[UUID_CHARS]){0}, event)),
                           .type = export_keep(work, item->type),
                           .id = export_keep(work, item->id),
                           .text = spooled ? (struct bytes){.size = item->text.size} : export_keep(work, item->text),
                           .spooled_at = at,
                           .marks = export_keep(work, item->marks),
                           .tlp = answer->tlp,
                           .number = kept->count};
    export_out(work)->failed |= list[kept->count++].text.size != item->text.size;
}

static void item_set(struct item *item, const struct misp_held *held) {
    item->type = held->type;
    item->id = held->id;
    item->text = held->text;
    item->marks = held->marks;
    item->tlp = held->tlp;
}

static bool held_find(void *context, struct bytes id, struct item *out) {
    struct misp_kept *kept = context;
    size_t index;
    for (const void *at = NULL; hashtable_index_next(&kept->ids, hashtable_hash(id), &at, &index);) {
        if (!bytes_equal(kept->list[index].id, id) || !bytes_equal(kept->list[index].author, kept->author)) continue;
        item_set(out, &kept->list[index]);
        if (out->text.data) return true;
        buf_clear(&kept->piece);
        if (!tempfile_get(&kept->spool, kept->list[index].spooled_at, out->text.size, &kept->piece)) return false;
        out->text = bytes_of_buf(&kept->piece);
        return true;
    }
    return false;
}

static int rank_of(const struct misp_held *held) {
    return bytes_equal_text(held->type, MISP_HEAD_TYPE) ? 0 : bytes_equal_text(held->type, "x-misp-object") ? 1 : 2;
}

static int held_order(const void *one, const void *other) {
    const struct misp_held *a = one, *b = other;
    int order = bytes_compare(a->author, b->author);
    if (order == 0) order = bytes_compare(a->event, b->event);
    if (order == 0) order = rank_of(a) - rank_of(b);
    return order ? order : (a->number > b->number) - (a->number < b->number);
}

bool misp_kept_close(struct misp_kept *kept) {
    kept->stored = (struct misp_stored){.find = held_find, .context = kept};
    bool good = jsontree_init(&kept->stored.tree) == OK;
    if (kept->count > 1) qsort(kept->list, kept->count, sizeof *kept->list, held_order);
    for (size_t i = 0; good && i < kept->count; i++) good = hashtable_index_add(&kept->ids, hashtable_hash(kept->list[i].id), i);
    return good;
}

void misp_kept_free(struct misp_kept *kept) {
    if (kept->stored.tree.walk) jsontree_free(&kept->stored.tree);
    if (kept->spooling) tempfile_close(&kept->spool);
    buf_free(&kept->piece);
    free(kept->list);
    hashtable_free(&kept->ids);
    hashtable_free(&kept->tagged);
}

struct bytes misp_kept_file(struct export *work, struct misp_kept *kept, struct bytes id, struct file_content *file) {
    if (id.size == 0) return id;
    if (misp_stored_file(held_find, kept, id, file)) return bytes_of_buf(&file->content);
    export_out(work)->failed |= file->content.failed;
    if (file->count > 0) export_leave_out(work, EXPORT_UNSOUND, id); /* otherwise it was recalled, or not asked for */
    return bytes_of(NULL, 0);
}

/* --- members --- */

static uint64_t tag_hash(const struct jsontree *tree, uint32_t tag) {
    uint8_t room[256];
    const struct bytes name = misp_scalar(tree, tag, "name");
    return hashtable_hash(name.size <= sizeof room ? bytes_lowered(room, name) : name);
}

static bool is_label(const struct jsontree *tree, uint32_t tag) { return misp_tag_tlp(misp_scalar(tree, tag, "name")) != TLP_NONE; }

/* The tags that came in. A correction's label stands among the open ones and replaces the others, unless it only repeats the
   head's. */
static void tags_given(struct misp_kept *kept, const struct misp_held *part, const struct misp_thing *thing, struct json_out *json,
                       struct hashtable *known) {
    const struct jsontree *tree = &kept->stored.tree;
    const uint32_t lists[] = {misp_member(tree, thing->closed, "Tag"), misp_member(tree, thing->open, "Tag")};
    const bool follows = known != &kept->tagged && lists[1] && correction_may_be(part->text);
    for (size_t i = 0; i < 2; i++)
        JSONTREE_EACH (tag, tree, lists[i]) {
            if (is_label(tree, tag) && (i == 0 ? lists[1] != 0 : follows && hashtable_find(&kept->tagged, tag_hash(tree, tag))))
                continue;
            jsontree_out(json, tree, tag);
            json->out->failed |= hashtable_note(known, tag_hash(tree, tag)) == ERR_MEMORY;
        }
}

/* Those, and one for each condition of use that no tag states. The stored label is the node's own affair, unless no
   head says one. */
static void tags_put(struct misp_kept *kept, const struct misp_held *part, const struct misp_thing *thing, struct json_out *out) {
    const struct jsontree *tree = &kept->stored.tree;
    SCOPED struct buf text = {0}, list = {0};
    struct json_out terms = json_out_of(&text), json = json_out_of(&list);
    struct hashtable own = {0}, *known = bytes_equal_text(part->type, MISP_HEAD_TYPE) ? &kept->tagged : &own;
    struct item item;
    tags_given(kept, part, thing, &json, known);
    item_set(&item, part);
    json_out_object(&terms);
    misp_tags(&terms, &item, part->tlp, &(struct misp_own_tags){0});
    json_out_object_end(&terms);
    const uint32_t stated = misp_member(tree, misp_stored_parse(&kept->stored, bytes_of_buf(&text)), "Tag");
    JSONTREE_EACH (tag, tree, stated) {
        if (!kept->headless && misp_tag_labels(misp_scalar(tree, tag, "name"), "tlp:")) continue;
        const uint64_t hash = tag_hash(tree, tag);
        if (!hashtable_find(&kept->tagged, hash) && hashtable_note(known, hash) == OK) jsontree_out(&json, tree, tag);
    }
    if (list.size > 0 || misp_member(tree, thing->open, "Tag") || misp_member(tree, thing->closed, "Tag")) {
        json_out_key(out, "Tag");
        json_out_array(out);
        buf_put(out->out, bytes_of_buf(&list));
        json_out_array_end(out);
    }
    out->out->failed |= list.failed || text.failed;
    hashtable_free(&own);
}

struct bytes misp_kept_members(struct export *work, struct misp_kept *kept, const struct misp_held *part, struct json_out *json) {
    const struct jsontree *tree = &kept->stored.tree;
    struct misp_thing thing = misp_stored_part(&kept->stored, part->text);
    struct file_content file = {0};
    misp_stored_closed(&kept->stored, &thing);
    const uint32_t said = misp_member(tree, thing.extension, "attribute"), lists[] = {thing.open, thing.closed};
    const struct bytes content = misp_kept_file(work, kept, thing.file, &file);
    const struct bytes value = misp_member(tree, thing.closed, "value") ? bytes_of(NULL, 0) : misp_scalar(tree, said, "value");
    struct bytes comment = misp_scalar(tree, said, "comment");
    if (said && comment.size == 0) comment = misp_scalar(tree, thing.root, "description");
    for (size_t i = 0; i < 2; i++)
        JSONTREE_EACH (node, tree, lists[i]) {
            const struct bytes key = jsontree_at(tree, node)->key;
            const bool follows = (comment.size > 0 && bytes_equal_text(key, "comment")) ||
                                 (value.size > 0 && bytes_equal_text(key, "value")) ||
                                 (content.size > 0 && bytes_equal_text(key, "data"));
            if (!follows && !bytes_equal_text(key, "Tag")) jsontree_member_out(json, tree, node);
        }
    json_out_keys(json, KEY_IF(value.size > 0, KEY("value", value)), KEY_IF(comment.size > 0, KEY("comment", comment)));
    if (said) misp_write_data(json, content);
    if (!said && content.size > 0 && !misp_member(tree, thing.open, "content")) json_out_keys(json, KEY("content", content));
    const bool tagged = misp_member(tree, thing.open, "Tag") || misp_member(tree, thing.closed, "Tag");
    if (said || tagged || bytes_equal_text(part->type, MISP_HEAD_TYPE)) tags_put(kept, part, &thing, json);
    file_content_free(&file);
    json->out->failed |= kept->stored.failed;
    return misp_scalar(tree, rank_of(part) == 1 ? thing.open : misp_member(tree, thing.extension, "object"), "uuid");
}

void misp_kept_head(struct export *work, struct misp_kept *kept, const struct misp_held *first, struct json_out *json) {
    const struct jsontree *tree = &kept->stored.tree;
    jsontree_clear(&kept->stored.tree);
    hashtable_clear(&kept->tagged);
    kept->author = first->author;
    kept->headless = rank_of(first) != 0;
    if (!kept->headless) {
        (void)misp_kept_members(work, kept, first, json);
        return;
    }
    /* Nothing says who else may have the event. */
    const uint32_t said = misp_member(tree, misp_stored_part(&kept->stored, first->text).extension, "event");
    json_out_keys(json, KEY("uuid", first->event), KEY("info", misp_scalar(tree, said, "info")), KEY("distribution", "0"));
}
