#include "node/control/fetch_wire.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/filter/filter.h"

#include <string.h>

/* --- the request --- */

static bool sound(const void *record) {
    const struct fetch_question *question = record;
    return !question->stored || (question->subscription.size > 0 && !question->fresh);
}

SCHEMA_WITH(fetch_question, 8, sound, STR(subscription), UINT(exit, 0, POLICY_METRICS), STR(who), UINT(labels), UINT(limit),
            BOOL(stored), UINT(at.cursor), UINT(at.gone), STR(filter, 0, FILTER_BYTES_MAX), BOOL(as_objects), BOOL(scope.only),
            OWN(scope, scope), BOOL(fresh), UINT(kind, 0, FETCH_KIND_SUBSCRIPTION - 1), BIN(terms, 0, FETCH_TERMS_BYTES),
            BOOL(keeps));

bool fetch_question_read(struct fetch_question *out, struct bytes body) {
    struct pack_reader reader = pack_reader_of(body);
    bool good = schema_read(out, fetch_question_schema(), body) == OK && out->subscription.size <= SUBSCRIPTION_NAME_BYTES_MAX &&
                out->who.size <= TOKENS_NAME_BYTES_MAX;
    if (pack_read_array(&reader) <= 10) out->scope.any = true;
    return good;
}

/* --- the last reply --- */

SCHEMA_EITHER(fetch_end, 5, NULL, UINT(count), UINT(at.cursor), UINT(at.gone), BOOL(more), BOOL(reset), UINT(terms),
              UINT(until_ms));
SCHEMA_OF(mirror_end, fetch_end, UINT(count), UINT(at.cursor), UINT(at.gone), BOOL(more), BOOL(reset), UINT(terms), UINT(until_ms),
          BOOL(partial));
SCHEMA_SHORT(feed_end, 3, NULL, UINT(count), UINT(after), UINT(withheld), RECORD_ROWS(stops.rows, stops.count, stops_row));
SCHEMA(acknowledge_question, STR(subscription), UINT(at.cursor), UINT(at.gone), UINT(delivered));

/* --- causes --- */

static const char cause_before[] = "{\"cause\":\"", cause_after[] = "\"}";

void fetch_cause_write(struct buf *out, const char *cause) { buf_put_format(out, "%s%s%s", cause_before, cause, cause_after); }

struct bytes fetch_cause_read(struct bytes text) {
    const size_t before = sizeof cause_before - 1, around = before + sizeof cause_after - 1;
    if (text.size < around || memcmp(text.data, cause_before, before) != 0) return bytes_of(NULL, 0);
    return bytes_of(text.data + before, text.size - around);
}
