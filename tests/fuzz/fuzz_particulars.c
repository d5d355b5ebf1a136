/* Fuzzes the readers of names and identifiers: in objects, in typed text, and in lines of logs. */
#include "node/formats/stix/comparison_keys.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/person_record.h"
#include "node/formats/text/identifier_scan.h"
#include "node/formats/values/logscan.h"

#include <assert.h>

static void on_key(void *context, const struct comparison_key *key) {
    ++*(size_t *)context;
    assert(key->key.size > 0 && key->key.size <= COMPARISON_KEY_BYTES && comparison_kind_name(key->kind));
}

static void on_particular(void *context, const struct particular *particular) {
    size_t count = 0;
    (void)context;
    assert((comparison_keys(particular, NULL, on_key, &count) == NULL) == (count > 0) && count <= COMPARISON_KEYS_MAX);
}

/* A normal form is its own normal form. */
static void on_identifier(void *context, const struct identifier_found *found) {
    struct identifier again;
    (void)context;
    assert(!identifier_read(&again, found->identifier.kind, bytes_of_text(found->identifier.value)));
    assert(strcmp(again.value, found->identifier.value) == 0);
}

static void on_term(void *context, struct bytes term) {
    assert(valueset_add_with_search_key(context, (struct observable){OBSERVABLE_TEXT, term}));
}

static void on_found(void *context, struct bytes line, struct observable held, enum logscan_doubt doubt) {
    (void)context;
    (void)line;
    assert(term_kind_of(held.value) != TERM_NONE && logscan_doubt_name(doubt));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct item item;
    const struct bytes text = bytes_of(data, size);
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    const struct bytes line = bytes_of(data, end ? (size_t)(end - data) : size);
    struct person_wanted wanted;
    struct person_record record;
    struct valueset set;
    struct jsontree tree;
    /* The first line is what a user typed, and the rest an object. */
    item.type = bytes_of_text("identity");
    item.text = end ? bytes_of(end + 1, size - line.size - 1) : text;
    (void)!particulars_of_text(line, on_particular, NULL);
    person_wanted_of(&wanted, line);
    (void)person_caveat(&wanted);
    assert(particular_match_of(&wanted, &item, item.text).closeness <= PERSON_EXACT);
    assert(particulars_of_item(&item, on_particular, NULL));
    identifier_scan(text, ~0u, on_identifier, NULL);
    assert(jsontree_init(&tree) == OK && valueset_init(&set, 1));
    if (person_record_read(&record, &item, &tree)) assert(record.count <= PERSON_RECORD_VALUES_MAX);
    assert(particular_terms(&item, on_term, &set));
    struct logscan scan = {.set = &set, .found = on_found};
    logscan_lines(&scan, text);
    logscan_free(&scan);
    valueset_free(&set);
    jsontree_free(&tree);
    return 0;
}
