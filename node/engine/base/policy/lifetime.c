#include "node/engine/base/policy/lifetime.h"

#include "gossip/statements/share.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/records.h"

#include <string.h>

uint64_t lifetime_end_ms(const struct item *item) {
    struct marks marks;
    uint64_t end_ms = item->valid_until_ms;
    if (item->marks.size == 0 || marks_decode(&marks, item->marks) != OK || marks.retain_until_ms == 0) return end_ms;
    return end_ms == 0 || marks.retain_until_ms < end_ms ? marks.retain_until_ms : end_ms;
}

bool lifetime_over(const struct item *item, uint64_t now_ms) {
    uint64_t end_ms = lifetime_end_ms(item);
    return end_ms != 0 && end_ms <= now_ms;
}

/* Returns when an item that arrived at `arrived_ms` reaches the policy's retention limit for its label; 0: never. The limit does
   not apply to statements, which are kept as long as they are needed, except for statements that carry a re-shared object. */
uint64_t lifetime_label_end_ms(const struct engine *engine, uint64_t arrived_ms, const struct item *item) {
    uint64_t most_ms = item->tlp <= TLP_RED ? engine->policy.labels[item->tlp].retention_max_ms : 0;
    if (most_ms == 0 || (statement_is(item->type) && !bytes_equal_text(item->type, SHARE_TYPE))) return 0;
    return arrived_ms + most_ms;
}

uint64_t lifetime_end_here_ms(const struct engine *engine, const struct page_head *head, const struct item *item) {
    uint64_t end_ms = lifetime_end_ms(item);
    uint64_t label_ms = author_is_ours(engine, head->agency_id) ? 0 : lifetime_label_end_ms(engine, head->arrived_ms, item);
    return label_ms != 0 && (end_ms == 0 || label_ms < end_ms) ? label_ms : end_ms;
}

bool lifetime_over_here(const struct engine *engine, const struct page_head *head, const struct item *item, uint64_t now_ms) {
    uint64_t end_ms = lifetime_end_here_ms(engine, head, item);
    return end_ms != 0 && end_ms <= now_ms;
}
