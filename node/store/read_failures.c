#include "node/store/read_failures.h"

#include "node/store/store_private.h"

#include <assert.h>

struct read_mark store_read_mark(const struct store *store) {
    return (struct read_mark){store->read_failures};
}

enum err store_read_since(const struct store *store, struct read_mark mark) {
    assert(mark.failures <= store->read_failures);
    return store->read_failures == mark.failures ? OK : store->read_failure;
}

void store_read_excuse(struct store *store, struct read_mark mark) {
    assert(mark.failures <= store->read_failures);
    store->read_failures = mark.failures;
}

enum err store_read_note(struct store *store, enum err result) {
    if (result == OK || result == ERR_NOT_FOUND) return result;
    store->read_failures++;
    store->read_failure = result == ERR_IO || result == ERR_MEMORY ? result : ERR_CORRUPT;
    return result;
}
