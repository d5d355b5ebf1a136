#include "node/engine/serving/query/values.h"

#include "gossip/statements/alert.h"
#include "node/control/requests_objects.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/formats/values/tlsprint.h"
#include "node/engine/holdings/blocking/blocklists.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/values/search_key.h"

/* how many stored items one request for values scans if it wants only the values of indicators, which are quick to read from stored
   summaries */
#define TURN_CLAIMS (2ull * VALUES_CURSORS_MIN)
/* the collected values are sent in frames of this size, which is well below the limit */
#define FRAME_BYTES (128 * 1024)

static void value_put(struct buf *out, struct observable value) {
    buf_put_u8(out, (uint8_t)value.kind);
    buf_put_u16(out, (uint16_t)value.value.size);
    buf_put(out, value.value);
}

static void term_put(void *context, struct bytes term) { value_put(context, (struct observable){OBSERVABLE_TEXT, term}); }

/* Appends the identifiers and persons of the objects after the cursor `after`, up to `last`. Unless `all`, only indicators, alerts
   and the records of persons count. */
static void terms_put(struct engine *engine, bool all, uint64_t after, uint64_t last, struct buf *out) {
    struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED, .after = after, .before = last + 1, .past_damage = true};
    char room[PARTICULAR_SPAN_BYTES];
    struct object_view view;
    if (after >= last) return;
    for (uint64_t span = (after + 1) / PARTICULAR_SPAN; span <= last / PARTICULAR_SPAN; span++)
        walk_find(&walk, particular_span_term(span * PARTICULAR_SPAN, room));
    while (walk_next(&walk, &view))
        if (all || claim_possible(&view.item) || person_record_type(view.item.type) || bytes_equal_text(view.item.type, ALERT_TYPE))
            out->failed |= !particular_terms(&view.item, term_put, out);
    walk_leave(&walk);
}

static void item_put(struct buf *out, const struct item *item) {
    for (size_t i = 0; i < item->observable_count; i++) {
        const struct observable *value = &item->observables[i];
        uint8_t room[ITEM_VALUE_BYTES_MAX];
        struct observable implied;
        if (search_key_implied(&implied, *value, room)) value_put(out, implied);
        /* Of plain text values, list only fingerprints. Identifiers come as terms; other texts are too ambiguous. */
        if (value->kind == OBSERVABLE_TEXT && !tlsprint_is_text(*value)) continue;
        value_put(out, *value);
    }
}

/* Both append the values of one turn from *after on, and advance it. False: no more are stored. */
static bool objects_put(struct engine *engine, uint64_t *after, struct buf *out) {
    struct walk walk = {.engine = engine, .depth = WALK_UNVERIFIED, .after = *after, .past_damage = true};
    struct object_view view;
    const uint64_t end = *after + VALUES_CURSORS_MIN;
    while (walk.after < end && walk_next(&walk, &view)) item_put(out, &view.item);
    walk_leave(&walk);
    *after = walk.after;
    return !walk.done;
}

static bool indicators_put(struct engine *engine, uint64_t *after, struct buf *out) {
    struct claims *claims = &blocklists_of(engine)->claims;
    for (const uint64_t end = *after + TURN_CLAIMS; *after < end && *after < claims_end(engine); *after = claims->last) {
        if (claims_after(claims, engine, *after) == ERR_MEMORY) out->failed = true;
        while (claims_next(claims)) item_put(out, &claims->view.item);
    }
    return *after < claims_end(engine);
}

/* Sends the collected values in frames of limited size. A value may be split across two frames, because the client concatenates
   them. */
static void values_send(struct client *client, uint64_t tag, struct buf *out) {
    for (size_t at = 0; at < out->size; at += FRAME_BYTES)
        server_answer(client, FRAME_ANSWER_VALUES, tag,
                      bytes_of(out->data + at, out->size - at < FRAME_BYTES ? out->size - at : FRAME_BYTES));
    buf_clear(out);
}

enum err query_values(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_held *ask = frame->record;
    uint64_t told[2] = {ask->after};
    struct buf *out = &engine->scratch;
    buf_clear(out);
    if (ask->after == 0) ledger_access(engine, client, "match");
    told[1] = ask->after < claims_end(engine) && (ask->all ? objects_put : indicators_put)(engine, &told[0], out);
    terms_put(engine, ask->all, ask->after, told[0], out);
    if (out->failed) return ERR_MEMORY;
    values_send(client, frame->tag, out);
    return server_counts(client, frame->tag, told, 2);
}
