#include "node/engine/sharing/inquiries/inquiry_row.h"

#include "crypto/units.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"

#include <sys/param.h>

#define STEP_MS HOUR_MS /* how exactly a limit of the policy is found, and the least that is worth a new issue */

uint64_t inquiry_retention_ms(struct bytes encoded) {
    struct marks marks;
    return marks_decode(&marks, encoded) == OK ? marks.retain_until_ms : 0;
}

/* --- preservation --- */

static bool row_of(const struct engine *engine, const uint8_t *id, struct inquiry_row *out) {
    struct inquiry_row wanted = {0};
    memcpy(wanted.inquiry.id, id, INQUIRY_ID_BYTES);
    return dialogue_find(engine, &dialogue_inquiries, &wanted, out) != SIZE_MAX;
}

bool inquiry_production_follows(const struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES], bool open) {
    struct inquiry_row preservation, row;
    const bool known = row_of(engine, id, &preservation);
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        if (row.inquiry.kind != INQUIRY_KIND_PRODUCTION) continue;
        if (!bytes_equal(row.inquiry.follows, bytes_of(id, INQUIRY_ID_BYTES))) continue;
        if (known && memcmp(row.head.other, preservation.head.other, AGENCY_ID_BYTES) != 0) continue;
        if (dialogue_open(&dialogue_inquiries, &row, engine_wall_ms(engine)) || (!open && row.head.state == INQUIRY_ANSWERED))
            return true;
    }
    return false;
}

bool inquiry_preservation_needed(const struct engine *engine, const uint8_t id[static INQUIRY_ID_BYTES]) {
    struct inquiry_row row;
    const uint64_t now_ms = engine_wall_ms(engine);
    const bool open = row_of(engine, id, &row) && dialogue_open(&dialogue_inquiries, &row, now_ms);
    return (open && (!inquiry_row_preserved(&row) || now_ms <= inquiry_row_due_ms(&row))) ||
           inquiry_production_follows(engine, id, true);
}

/* --- moving the retention --- */

static bool allowed_until(struct engine *engine, struct dialogue_said *said, uint64_t until_ms) {
    struct ledger_basis cause = {0};
    said->marks->retain_until_ms = until_ms;
    return dialogue_gate(engine, said, &cause) == OK;
}

/* The latest time up to `wanted_ms` that policy and agreements allow. Their periods count from now, so the request's age is added:
   otherwise each extension would begin them anew. */
static uint64_t retention_allowed(struct engine *engine, struct dialogue_said *said, const struct inquiry_row *row,
                                  uint64_t wanted_ms) {
    const uint64_t now_ms = engine_wall_ms(engine), age_ms = now_ms > row->inquiry.asked_ms ? now_ms - row->inquiry.asked_ms : 0;
    uint64_t good_ms = inquiry_retention_ms(row->marks);
    if (allowed_until(engine, said, wanted_ms + age_ms)) return wanted_ms;
    while (wanted_ms - good_ms > STEP_MS) {
        const uint64_t middle_ms = good_ms + (wanted_ms - good_ms) / 2;
        *(allowed_until(engine, said, middle_ms + age_ms) ? &good_ms : &wanted_ms) = middle_ms;
    }
    return good_ms;
}

static void retention_move(struct engine *engine, size_t index, struct inquiry_row *row) {
    const uint64_t kept_ms = inquiry_retention_ms(row->marks), now_ms = engine_wall_ms(engine);
    /* The other side names the deadline, and does not get to keep the request for ever by that. */
    const uint64_t wanted_ms = MIN(inquiry_row_due_ms(row), now_ms + 2 * INQUIRY_PERIOD_MS_MAX) + DIALOGUE_EXPIRED_MS;
    struct marks marks;
    struct dialogue_said said = {.type = INQUIRY_TYPE,
                                 .message = &row->inquiry,
                                 .to = row->head.other,
                                 .tlp = inquiry_row_tlp(row),
                                 .uuid = row->inquiry.id,
                                 .modified_ms = now_ms,
                                 .marks = &marks};
    if (kept_ms <= now_ms || wanted_ms < kept_ms + STEP_MS || marks_decode(&marks, row->marks) != OK) return;
    const uint64_t until_ms = retention_allowed(engine, &said, row, wanted_ms);
    if (until_ms >= kept_ms + STEP_MS) {
        struct store_batch *batch = store_batch_new(engine->store);
        marks.retain_until_ms = until_ms;
        enum err err = dialogue_say(engine, batch, &said);
        row->marks = bytes_of_buf(&said.encoded);
        if (err == OK) err = dialogue_keep(engine, batch, &dialogue_inquiries, index, engine->agency_id, row);
        if (dialogue_commit(engine, batch, err) != OK)
            engine_notice(engine, "the retention of a request cannot be moved: %s", err_text(err));
    }
    buf_free(&said.encoded);
}

void inquiry_keep_work(struct engine *engine) {
    struct inquiry_row row;
    if (inquiry_keeping_of(engine)->checked) return;
    inquiry_keeping_of(engine)->checked = true;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++)
        if (!row.head.of_us && row.inquiry.movable && row.until_ms != 0 &&
            dialogue_open(&dialogue_inquiries, &row, engine_wall_ms(engine)))
            retention_move(engine, i, &row);
}
