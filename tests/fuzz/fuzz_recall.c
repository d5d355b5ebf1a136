/* RECALL bodies: one that was read is written back to the same bytes. */
#include "gossip/records/recall.h"

#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct bytes input = bytes_of(data, size);
    struct recall recall;
    struct buf out = {0};
    if (recall_read(&recall, INT64_MAX, input) == OK) {
        recall_write(&out, &recall);
        if (!bytes_equal(bytes_of_buf(&out), input) || recall_count(&recall) == 0) abort();
    }
    buf_free(&out);
    return 0;
}
