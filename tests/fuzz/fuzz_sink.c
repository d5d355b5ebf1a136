/* comity-sink's settings, and the documents that it makes of any object: an index's copy of one is read back as the same text. */
#include "node/sink/cluster.h"

#include <assert.h>

static void document_try(struct bytes text) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    struct buf document = {0}, again = {0};
    const struct mirror_put put = {.type = bytes_of_text("indicator"), .label = bytes_of_text("TLP:GREEN"), .text = text};
    struct sink_object object = {.put = &put, .key = "00", .tree = &tree};
    uint32_t source;
    if (jsontree_init(&tree) == OK && jsontree_add(&tree, text, &object.root, &fault) == OK) {
        document_ecs_again(&again, &tree, object.root);
        buf_clear(&again);
        if (jsontree_at(&tree, object.root)->kind == JSONTREE_OBJECT) document_ecs(&document, &object);
    }
    if (document.size > 0 && !document.failed) {
        assert(!memchr(document.data, '\n', document.size));
        assert(jsontree_add(&tree, bytes_of_buf(&document), &source, &fault) == OK);
        document_ecs_again(&again, &tree, source);
        assert(bytes_equal(bytes_of_buf(&again), bytes_of_buf(&document)));
    }
    buf_free(&document);
    buf_free(&again);
    jsontree_free(&tree);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct sink_settings settings;
    char message[YAML_TREE_ERROR_MAX] = "";
    const enum err err = sink_settings_parse(&settings, bytes_of(data, size), "fuzz", message);
    assert(err != ERR_SYNTAX || message[0]);
    assert(err != OK ||
           (settings.node_count > 0 && settings.cluster.server_count > 0 && settings.opensearch != settings.jetstream));
    document_try(bytes_of(data, size));
    return 0;
}
