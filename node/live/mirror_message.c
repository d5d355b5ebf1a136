#include "node/live/mirror_message.h"

#include "crypto/agency.h"
#include "gossip/codec/schema_table.h"
#include "gossip/records/marks.h"
#include "node/formats/json/oneline.h"
#include "node/formats/values/observable.h"

SCHEMA(mirror_value, STR(kind), STR(value), STR(verdict), STR(reason));
SCHEMA(mirror_put, WORD("put"), UINT(position.cursor), UINT(position.gone), BIN(agency, AGENCY_ID_BYTES, AGENCY_ID_BYTES), STR(id),
       STR(author), STR(label), STR(type), STR(text), BOOL(personal), STR(verdict), STR(reason), UINT(from_ms), UINT(until_ms),
       RECORDS(values, mirror_value));
SCHEMA(mirror_drop, WORD("drop"), UINT(position.cursor), UINT(position.gone), BIN(agency, AGENCY_ID_BYTES, AGENCY_ID_BYTES),
       STR(id), STR(cause), UINT(version));
SCHEMA(mirror_page, WORD("page"), UINT(position.cursor), UINT(position.gone), BOOL(more), UINT(terms), UINT(review_ms),
       BOOL(partial));

static struct bytes verdict_name(enum verdict_reason reason) { return bytes_of_text(verdict_word_name(verdict_word_of(reason))); }

static uint32_t values_write(struct buf *out, struct bytes reasons, const struct item *item, const struct blockable *blockable) {
    SCOPED struct buf text = {0};
    uint32_t count = 0;
    for (size_t i = 0; i < reasons.size && i < item->observable_count; i++) {
        const enum verdict_reason reason = (enum verdict_reason)reasons.data[i];
        const enum tlsprint print = (enum tlsprint)blockable->prints[i];
        if (reason == VERDICT_MENTIONED || reason >= VERDICT_REASON_END || observable_doubles(item, i)) continue;
        buf_clear(&text);
        observable_text(&text, item->observables[i]);
        out->failed |= text.failed;
        if (!pack_utf8_valid(bytes_of_buf(&text))) continue;
        const char *kind = print != TLSPRINT_NONE ? tlsprint_label(print) : observable_kind_name(item->observables[i].kind);
        (void)mirror_value_write(out, &(struct mirror_value){bytes_of_text(kind), bytes_of_buf(&text), verdict_name(reason),
                                                             bytes_of_text(verdict_reason_name(reason))});
        count++;
    }
    return count;
}

void mirror_object_write(struct buf *out, const struct live_object *object, const struct page_record *record,
                         const struct item *item, const struct blockable *blockable) {
    struct marks marks;
    SCOPED struct buf values = {0}, text = {0};
    const enum verdict_reason reason = record->verdict.own;
    buf_put(&text, object->text);
    oneline(&text, 0);
    struct mirror_put put = {
        .position = object->position,
        .agency = record->agency,
        .id = object->id,
        .author = object->author,
        .label = object->label,
        .type = object->type,
        .text = bytes_of_buf(&text),
        .personal = (record->versions & PAGE_RECORD_OF_PERSON) ||
                    (item->marks.size > 0 && (marks_decode(&marks, item->marks) != OK || marks.personal || marks.police))};
    if (reason != VERDICT_UNREPORTED) {
        put.verdict = verdict_name(reason);
        put.reason = bytes_of_text(verdict_reason_name(reason));
        put.from_ms = blockable->from_ms;
        put.until_ms = blockable->until_ms;
        put.values.count = values_write(&values, record->reasons, item, blockable);
        put.values.values = bytes_of_buf(&values);
    }
    out->failed |= values.failed || text.failed;
    (void)mirror_put_write(out, &put);
}
