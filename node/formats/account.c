#include "node/formats/account.h"

#include "node/formats/json/document_map.h"

#include <inttypes.h>

const char *account_reason_of(struct bytes rule) { return bytes_equal_text(rule, "expired") ? ACCOUNT_EXPIRED : NULL; }

bool account_refusal(struct account *account, const char *reason, bool edition) {
    if (!reason) return true;
    left_out_add(edition ? &account->left : &account->refused, reason, 1);
    return !edition;
}

void account_text(struct buf *out, const struct account *account) {
    struct left_out all = account->left;
    uint64_t refused = 0;
    for (size_t i = 0; i < account->refused.count; i++) {
        left_out_add(&all, account->refused.list[i].reason, account->refused.list[i].count);
        refused += account->refused.list[i].count;
    }
    left_out_text(out, &all);
    if (refused == 0) return;
    buf_put_format(out, "note: the refusals include %" PRIu64 " of those left out; an edition only leaves them out.\n", refused);
}

static void list_json(struct json_out *json, const char *key, const struct left_out *left) {
    json_out_key(json, key);
    json_out_array(json);
    for (size_t i = 0; i < left->count; i++)
        json_out_map(json, KEY("reason", left->list[i].reason), KEY("count", left->list[i].count));
    json_out_array_end(json);
}

void account_json(struct json_out *json, const struct account *account) {
    list_json(json, "left_out", &account->left);
    if (account->refused.count > 0) list_json(json, "left_out_and_refused", &account->refused);
}
