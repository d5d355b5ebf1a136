#include "node/formats/misp/misp_stored.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/markings/marklabel.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/text/input.h"

uint32_t misp_member(const struct jsontree *tree, uint32_t object, const char *key) {
    return object && jsontree_at(tree, object)->kind == JSONTREE_OBJECT ? jsontree_member(tree, object, bytes_of_text(key)) : 0;
}

struct bytes misp_scalar(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t node = misp_member(tree, object, key);
    return node ? jsontree_at(tree, node)->text : bytes_of(NULL, 0);
}

enum tlp misp_tag_tlp(struct bytes name) {
    enum tlp tlp = TLP_NONE;
    if (bytes_begins_any_case(bytes_trimmed(name), "tlp:")) (void)!marklabel_read(name, &(struct marks){0}, &tlp);
    return tlp;
}

const char *misp_label_tag(enum tlp tlp) {
    static const char *const tags[] = {"tlp:unclear", "tlp:clear", "tlp:green", "tlp:amber", "tlp:amber+strict", "tlp:red"};
    return tags[tlp];
}

uint32_t misp_stored_parse(struct misp_stored *stored, struct bytes text) {
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    const enum err err = jsontree_add(&stored->tree, text, &root, &fault);
    stored->failed |= err == ERR_MEMORY;
    return err == OK ? root : 0;
}

/* The first of the thing's `parts` that begins so. */
static struct bytes listed(const struct jsontree *tree, const struct misp_thing *thing, const char *type) {
    JSONTREE_EACH (node, tree, misp_member(tree, thing->extension, "parts"))
        if (bytes_begins(jsontree_at(tree, node)->text, type)) return jsontree_at(tree, node)->text;
    return bytes_of(NULL, 0);
}

struct misp_thing misp_stored_part(struct misp_stored *stored, struct bytes text) {
    const struct jsontree *tree = &stored->tree;
    struct misp_thing thing = {.root = misp_stored_parse(stored, text)};
    thing.extension = misp_member(tree, misp_member(tree, thing.root, "extensions"), MISP_EXTENSION);
    thing.open = misp_member(tree, thing.extension, "rest");
    thing.file = listed(tree, &thing, "file--");
    return thing;
}

void misp_stored_closed(struct misp_stored *stored, struct misp_thing *thing) {
    const struct bytes id = listed(&stored->tree, thing, MISP_REST_TYPE "--");
    struct file_content file = {0};
    SCOPED struct buf text = {0};
    struct item item;
    if (id.size == 0) return;
    const struct misp_thing rest =
        stored->find(stored->context, id, &item) ? misp_stored_part(stored, item.text) : (struct misp_thing){0};
    thing->closed = rest.open;
    if (rest.file.size > 0 && misp_stored_file(stored->find, stored->context, rest.file, &file)) {
        buf_put_u8(&text, '{');
        buf_put(&text, bytes_of_buf(&file.content));
        buf_put_u8(&text, '}');
        thing->closed = misp_stored_parse(stored, bytes_of_buf(&text));
    }
    thing->lacking = !thing->closed;
    stored->failed |= text.failed || file.content.failed;
    file_content_free(&file);
}

bool misp_stored_file(misp_part_find *find, void *context, struct bytes id, struct file_content *file) {
    struct item item;
    bool whole = find(context, id, &item) && file_content_take(file, &item) == OK;
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&file->ids));
    for (uint32_t i = 0; whole && i < file->count; i++)
        whole = find(context, pack_read_str(&ids), &item) && file_content_take(file, &item) == OK;
    return whole && file_content_whole(file);
}
