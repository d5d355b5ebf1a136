#include "node/control/verdict_told.h"

#include "gossip/codec/schema_table.h"
#include "node/base/log.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"

SCHEMA(told_verdict, UINT(count), UINT(verdict.reason, 0, VERDICT_REASON_END - 1), UINT(verdict.reasons), CHARS(verdict.detail),
       UINT(score, 0, 100), CHARS(verdict.lacking));

void verdict_json(struct json_out *json, enum verdict_reason reason) {
    if (reason == VERDICT_UNREPORTED) return;
    json_out_keys(json, KEY("verdict", verdict_word_name(verdict_word_of(reason))),
                  KEY("verdict_reason", verdict_reason_name(reason)));
}

void value_verdict_json(struct json_out *json, const struct value_verdict *verdict) {
    if (verdict->reason == VERDICT_UNREPORTED) return;
    verdict_json(json, verdict->reason);
    json_out_key(json, "verdict_reasons");
    json_out_array(json);
    for (int reason = VERDICT_REASON_END - 1; reason > VERDICT_UNREPORTED; reason--)
        if (verdict->reasons >> reason & 1) json_out_text(json, verdict_reason_name((enum verdict_reason)reason));
    json_out_array_end(json);
    if (verdict->detail[0]) json_out_keys(json, KEY("verdict_detail", bytes_of_text(verdict->detail)));
    if (verdict->lacking[0]) json_out_keys(json, KEY("verdict_lacking", bytes_of_text(verdict->lacking)));
}

void value_verdict_why(struct buf *out, const struct value_verdict *verdict) {
    char safe[4 * VERDICT_DETAIL_BYTES + 1];
    buf_put_text(out, verdict_reason_text(verdict->reason));
    if (!verdict->detail[0]) return;
    log_escape(safe, sizeof safe, bytes_of_text(verdict->detail));
    buf_put_format(out, verdict->reason == VERDICT_NEVER_BLOCK ? " %s" : " [%s]", safe);
}
