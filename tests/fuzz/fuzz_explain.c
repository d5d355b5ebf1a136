/* Any file given to `comity decode`: it is described, or the problem is named. */
#include "node/formats/explain/explain_file.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct buf out = {0};
    struct explain explain = {.out = &out, .start = data};
    if (!explain_file(&explain, NULL, bytes_of(data, size))) assert(explain.problem[0] != 0);
    buf_free(&out);
    return 0;
}
