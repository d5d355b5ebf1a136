/* Fuzzes all code that walks a partner's JSON object. Valid JSON must equal itself, and every reader must accept it. */
#include "node/formats/json/json_equal.h"
#include "node/formats/pattern/observed.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/restated.h"
#include "node/formats/stix/stixcheck.h"
#include "node/formats/json/jsonpick.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void on_reference(void *context, struct bytes id, enum reference_kind kind) {
    (void)context;
    (void)id;
    (void)kind;
}

/* Checks that jsonpick finds the same members as a lookup in the parsed tree. `root` is 0 if the text is not valid JSON. */
static void picks_compare(const struct jsontree *tree, uint32_t root, struct bytes text) {
    uint8_t room[64];
    const uint32_t event = jsontree_member(tree, root, bytes_of_text("event"));
    const struct bytes uuid = jsontree_string(tree, event, "uuid"), picked = jsonpick_string(text, "event.uuid", room, sizeof room);
    assert(jsonpick_exists(text, "event") == (event != 0));
    assert(jsonpick_true(text, "event") == (jsontree_at(tree, event)->kind == JSONTREE_TRUE));
    assert(uuid.size > sizeof room ? picked.size == 0 : bytes_equal(uuid, picked));
}

static void valid_json_read(struct bytes text) {
    static const char *const types[] = {"indicator", "report", "relationship", "file"};
    static struct item item;
    struct stixcheck *check = stixcheck_new();
    struct buf plain = {0};
    char reason[STIXCHECK_REASON_BYTES];
    assert(json_equal(text, text));
    assert(references_each(text, on_reference, NULL) == OK);
    restated_plain(&plain, text);
    item.text = text;
    for (size_t i = 0; i < countof(types); i++) {
        item.type = bytes_of_text(types[i]);
        if (!stixcheck_valid(check, &item, 0, reason)) assert(reason[0] != 0);
    }
    buf_free(&plain);
    stixcheck_free(check);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes text = bytes_of(data, size);
    struct observed observed;
    struct jsonwalk_fault fault;
    uint32_t root;
    assert(observed_init(&observed, 1) == OK);
    const bool valid = jsontree_add(&observed.tree, text, &root, &fault) == OK;
    picks_compare(&observed.tree, valid ? root : 0, text);
    assert(references_indexed(&(struct item){.text = text}, on_reference, NULL));
    if (valid) valid_json_read(text);
    if (observed_add(&observed, text, &fault) == OK) assert(observed_end(&observed) == OK);
    observed_free(&observed);
    return 0;
}
