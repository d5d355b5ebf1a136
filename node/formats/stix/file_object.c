#include "node/formats/stix/file_object.h"

#include "gossip/codec/pack.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/values/stixid.h"

uint32_t file_object_parts(struct buf *ids, const struct item *item) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root, list = 0, count = 0;
    if (!bytes_equal_text(item->type, "file")) return 0;
    if (jsontree_init(&tree) != OK) {
        ids->failed = ids->memory_failed = true;
        return 0;
    }
    if (jsontree_add(&tree, item->text, &root, &fault) == OK)
        list = jsontree_member(&tree, root, bytes_of_text(FILE_OBJECT_PARTS_KEY));
    for (uint32_t at = list ? jsontree_at(&tree, list)->child : 0; at && count < FILE_OBJECT_PARTS_MAX;) {
        const struct jsontree_node *part = jsontree_at(&tree, at);
        at = part->next;
        if (part->kind != JSONTREE_STRING || !bytes_equal_text(stixid_type(part->text), "artifact")) continue;
        pack_write_str(ids, part->text);
        count++;
    }
    jsontree_free(&tree);
    return count;
}
