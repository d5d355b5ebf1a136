/* web_status: the outcome of a POST, as the standard's status resource (TAXII 2.1, 4.3). */
#include "node/base/moment.h"
#include "node/control/post_status.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/web/web_state.h"

/* `away`: of a success, who gets it later. */
static void row_write(struct json_out *json, const struct post_row *row, struct bytes away) {
    json_out_object(json);
    json_out_keys(json, KEY("id", row->id), KEY("version", row->version));
    if (post_row_refused(row) || away.size > 0) {
        json_out_keys(json, KEY("message", post_row_refused(row) ? row->message : away));
    }
    json_out_object_end(json);
}

static void rows_write(struct json_out *json, const char *key, const struct post_status *status, bool refused) {
    struct pack_reader rows = pack_reader_of(status->rows.values);
    struct post_row row;
    json_out_key(json, key);
    json_out_array(json);
    while (schema_next(&row, post_row_schema(), &rows))
        if (post_row_refused(&row) == refused) row_write(json, &row, status->away);
    json_out_array_end(json);
}

static void count_write(struct json_out *json, const char *key, uint64_t count) { json_out_keys(json, KEY(key, count)); }

void web_status_write(struct buf *out, const char *id, const struct post_status *status) {
    struct json_out json = json_out_of(out);
    char asked[MOMENT_TEXT_BYTES];
    moment_text_us(asked, status->asked_ms * 1000); /* TAXII's timestamps have six decimal places */
    json_out_object(&json);
    json_out_keys(&json, KEY("id", id), KEY("status", status->complete ? "complete" : "pending"), KEY("request_timestamp", asked));
    count_write(&json, "total_count", status->total);
    count_write(&json, "success_count", status->successes);
    count_write(&json, "failure_count", status->failures);
    if (status->complete) {
        rows_write(&json, "failures", status, true);
        rows_write(&json, "successes", status, false);
    }
    count_write(&json, "pending_count", status->complete ? 0 : status->total);
    json_out_object_end(&json);
}
