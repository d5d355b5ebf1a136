#include "node/formats/misp/misp_internal.h"

#include "node/formats/json/jsontree_out.h"
#include "node/formats/markings/marklabel.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/text/input.h"

#include <stdio.h>

struct search {
    misp_part_find *find;
    void *context;
    bool internal;
};

enum part_role { ATTRIBUTE, HOLDER, REST };

static bool part_allows(struct search *search, const struct item *part, enum part_role role);

static uint32_t member(const struct jsontree *tree, uint32_t object, const char *key) {
    return object && jsontree_at(tree, object)->kind == JSONTREE_OBJECT ? jsontree_member(tree, object, bytes_of_text(key)) : 0;
}

static struct bytes scalar(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t node = member(tree, object, key);
    return node ? jsontree_at(tree, node)->text : bytes_of(NULL, 0);
}

static bool other_allows(struct search *search, const char *type, struct bytes name, enum part_role role) {
    char id[ITEM_ID_BYTES_MAX + 1];
    struct item part;
    const int size = name.size > 0 ? snprintf(id, sizeof id, "%s%.*s", type, (int)name.size, (const char *)name.data) : 0;
    return size > 0 && (size_t)size < sizeof id && search->find(search->context, bytes_of_text(id), &part) &&
           part_allows(search, &part, role);
}

static bool members_allow(struct search *search, const struct jsontree *tree, uint32_t extension, enum part_role role) {
    const uint32_t rest = member(tree, extension, "rest"), object = member(tree, extension, "object");
    const struct bytes distribution = scalar(tree, rest, "distribution");
    enum tlp tagged = TLP_NONE;
    search->internal |= bytes_equal_text(distribution, "0");
    JSONTREE_EACH (tag, tree, member(tree, rest, "Tag"))
        (void)!marklabel_read(scalar(tree, tag, "name"), &(struct marks){0}, &tagged);
    if (!rest || tagged > TLP_AMBER || bytes_equal_text(distribution, "4")) return false;
    JSONTREE_EACH (part, tree, role == REST ? 0 : member(tree, extension, "parts")) {
        const struct bytes id = jsontree_at(tree, part)->text;
        const bool closed = id.size > strlen(MISP_REST_TYPE) && memcmp(id.data, MISP_REST_TYPE, strlen(MISP_REST_TYPE)) == 0;
        if (closed && !other_allows(search, "", id, REST)) return false;
    }
    if (role != ATTRIBUTE) return true;
    return (!object || other_allows(search, "x-misp-object--", scalar(tree, object, "uuid"), HOLDER)) &&
           other_allows(search, MISP_HEAD_TYPE "--", scalar(tree, member(tree, extension, "event"), "uuid"), HOLDER);
}

static bool part_allows(struct search *search, const struct item *part, enum part_role role) {
    struct jsontree tree;
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    if (part->tlp > TLP_AMBER_STRICT || jsontree_init(&tree) != OK) return false;
    const bool allows = jsontree_add(&tree, part->text, &root, &fault) == OK &&
                        members_allow(search, &tree, member(&tree, member(&tree, root, "extensions"), MISP_EXTENSION), role);
    jsontree_free(&tree);
    return allows;
}

bool misp_internal(const struct item *attribute, misp_part_find *find, void *context) {
    struct search search = {find, context, false};
    return part_allows(&search, attribute, ATTRIBUTE) && search.internal;
}
