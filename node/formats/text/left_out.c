#include "node/formats/text/left_out.h"

#include <inttypes.h>
#include <stdio.h>

void left_out_add(struct left_out *left, const char *reason, uint64_t count) {
    size_t at = 0;
    if (count == 0) return;
    while (at < left->count && strcmp(left->list[at].reason, reason) != 0) at++;
    if (at == LEFT_OUT_REASONS_MAX) {
        at = LEFT_OUT_REASONS_MAX - 1;
        snprintf(left->list[at].reason, sizeof left->list[at].reason, "several other reasons");
    } else if (at == left->count) {
        snprintf(left->list[at].reason, sizeof left->list[at].reason, "%s", reason);
        left->list[left->count++].count = 0;
    }
    left->list[at].count += count;
}

void left_out_text(struct buf *out, const struct left_out *left) {
    for (size_t i = 0; i < left->count; i++)
        buf_put_format(out, "left out %" PRIu64 ": %s\n", left->list[i].count, left->list[i].reason);
}
