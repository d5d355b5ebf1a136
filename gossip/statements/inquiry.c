#include "gossip/statements/inquiry.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"

/* Numbers count from 1, and never change. */
static const char *const KIND_NAMES[] = {[1] = "sample",
                                         "context",
                                         "historical-information",
                                         "related-samples",
                                         "complementary-validation",
                                         "target-information",
                                         "detection-signature",
                                         "abuse-contact",
                                         "more-information",
                                         "subscriber",
                                         "record-check",
                                         "vehicle",
                                         "document",
                                         "location",
                                         "wanted",
                                         "missing",
                                         "preservation",
                                         "production",
                                         "referral"};
static const char *const URGENCY_NAMES[] = {
    [INQUIRY_NORMAL] = "normal", [INQUIRY_URGENT] = "urgent", [INQUIRY_IMMEDIATE] = "immediate"};

const char *inquiry_kind_name(uint64_t kind) { return kind <= INQUIRY_KIND_LAST ? KIND_NAMES[kind] : NULL; }
const char *inquiry_urgency_name(uint64_t urgency) { return urgency <= INQUIRY_IMMEDIATE ? URGENCY_NAMES[urgency] : NULL; }

uint64_t inquiry_due_ms(const struct inquiry *inquiry, uint64_t received_ms) {
    uint64_t given_ms = inquiry->deadline_ms - inquiry->asked_ms, means_ms = INQUIRY_SPAN_MS(inquiry->urgency);
    /* Clients of the released version and their nodes read their clocks one after the other. */
    bool span = given_ms <= means_ms && means_ms - given_ms < MINUTE_MS;
    return span && received_ms != 0 ? received_ms + means_ms : inquiry->deadline_ms;
}

static bool inquiry_sound(const void *record) {
    const struct inquiry *inquiry = record;
    if (inquiry->attached.count > INQUIRY_ATTACHED_MAX || inquiry->follows.size % INQUIRY_ID_BYTES != 0) return false;
    return inquiry->deadline_ms > inquiry->asked_ms && (inquiry->about == INQUIRY_ABOUT_NOTHING) == (inquiry->about_text.size == 0);
}

static bool news_sound(const void *record) {
    const struct inquiry_news *news = record;
    bool reason_needed = news->state == INQUIRY_REFUSED || news->until_ms != 0;
    return news->objects.count <= INQUIRY_OBJECTS_MAX && (!reason_needed || news->reason.size > 0);
}

SCHEMA_WITH(inquiry_news, 0, news_sound, IS(1), FIXED(id), UINT(state, INQUIRY_ACKNOWLEDGED, INQUIRY_REFUSED), UINT(at_ms, 1),
            STR(reason, 0, INQUIRY_WORD_BYTES_MAX), NAMES(objects, 1, ITEM_ID_BYTES_MAX));
SCHEMA_OF(inquiry_cancel, inquiry_news, IS(1), FIXED(id), UINT(state, INQUIRY_CANCEL_SENT, INQUIRY_CANCELLED), UINT(at_ms, 1),
          STR(reason, 0, INQUIRY_WORD_BYTES_MAX));

SCHEMA_TABLE(inquiry_term, inquiry_news, SCHEMA_ARRAY, 0, news_sound, IS(1), FIXED(id), UINT(at_ms, 1), UINT(seen_ms),
             UINT(until_ms), STR(reason, 0, INQUIRY_WORD_BYTES_MAX));

SCHEMA_SHORT(inquiry, 12, inquiry_sound, IS(1), FIXED(id), UINT(kind, 1, INQUIRY_KIND_LAST),
             UINT(urgency, INQUIRY_NORMAL, INQUIRY_IMMEDIATE), UINT(asked_ms, 1), UINT(deadline_ms),
             UINT(about, 0, INQUIRY_ABOUT_VALUE), STR(about_text, 0, ITEM_VALUE_BYTES_MAX),
             STR(legal_basis, 0, INQUIRY_WORD_BYTES_MAX), STR(purpose, 0, INQUIRY_WORD_BYTES_MAX),
             STR(text, 0, INQUIRY_TEXT_BYTES_MAX), FIXED(asked), BOOL(movable), UINT(period_ms, 0, INQUIRY_PERIOD_MS_MAX),
             BIN(follows, 0, INQUIRY_ID_BYTES), NAMES(attached, 1, ITEM_ID_BYTES_MAX));
