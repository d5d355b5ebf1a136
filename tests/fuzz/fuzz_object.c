/* A partner's JSON object in the readers that follow its structure. Valid JSON equals itself, and is valid for all of them. */
#include "node/formats/json/meaning.h"
#include "node/formats/pattern/observed.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/restated.h"
#include "node/formats/stix/stixcheck.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static void on_reference(void *context, struct bytes id, bool creator) {
    (void)context;
    (void)id;
    (void)creator;
}

static void valid_json_read(struct bytes text) {
    static const char *const types[] = {"indicator", "report", "relationship", "file"};
    static struct item item;
    struct references *references = references_new();
    struct stixcheck *check = stixcheck_new();
    struct buf plain = {0};
    char reason[STIXCHECK_REASON_BYTES];
    assert(meaning_same(text, text));
    assert(references_each(references, text, on_reference, NULL) == OK);
    restated_plain(&plain, text);
    item.text = text;
    for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
        item.type = bytes_of_text(types[i]);
        if (!stixcheck_valid(check, &item, 0, reason)) assert(reason[0] != 0);
    }
    buf_free(&plain);
    stixcheck_free(check);
    references_free(references);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes text = bytes_of(data, size);
    struct observed observed;
    struct jsonwalk_fault fault;
    uint32_t root;
    assert(observed_init(&observed, 1) == OK);
    if (jsontree_add(&observed.tree, text, &root, &fault) == OK) valid_json_read(text);
    if (observed_add(&observed, text, &fault) == OK) assert(observed_end(&observed) == OK);
    observed_free(&observed);
    return 0;
}
