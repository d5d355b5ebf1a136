#include "node/apps/hits/engine/alarm.h"

#include "gossip/statements/offer.h"
#include "node/apps/hits/engine/alarm_rows.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/filters.h"
#include "node/apps/hits/engine/hit_budgets.h"
#include "node/apps/hits/engine/offer_ask.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/observable.h"

#include <stdlib.h>
#include <sys/param.h>

#define SILENCE_MS     (3 * HOUR_MS + 10 * MINUTE_MS) /* news come hourly, and two may be lost */
#define FIRST_PAUSE_MS 15000
#define AGAIN_MS       (5 * MINUTE_MS)

struct answer_kept {
    uint64_t hash;
    uint8_t tag[HIT_TAG_BYTES];
    bool hit;
};

static const struct alarm_value *values_of(const struct alarm *alarm, size_t *count) {
    *count = alarm->values.size / sizeof(struct alarm_value);
    return (const void *)alarm->values.data;
}

/* --- peers --- */

static struct alarm_peer *peer_find(const struct alarm *alarm, const uint8_t *agency_id) {
    for (size_t i = 0; i < alarm->peer_count; i++)
        if (memcmp(alarm->peers[i].address.agency_id, agency_id, AGENCY_ID_BYTES) == 0) return &alarm->peers[i];
    return nullptr;
}

struct alarm_peer *alarm_peer_of(const struct engine *engine, const struct alarm *alarm,
                                 const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct alarm_peer *peer = peer_find(alarm, agency_id);
    return peer && !peer->ended && engine_monotonic_ms(engine) < peer->heard_ms + SILENCE_MS ? peer : nullptr;
}

static void peer_clear(struct alarm_peer *peer) {
    for (size_t kind = 0; kind < COMPARISON_KIND_COUNT; kind++) hashtable_free(&peer->kinds[kind].tags);
}

void alarm_free(struct alarm *alarm) {
    for (size_t i = 0; i < alarm->peer_count; i++) peer_clear(&alarm->peers[i]);
    free(alarm->peers);
    buf_free(&alarm->values);
    buf_free(&alarm->texts);
    *alarm = (struct alarm){};
}

/* Under one key a filter only grows. */
static void head_take(struct alarm_peer *peer, const struct hit_address *from, const struct hit_filter *head) {
    struct alarm_kind *kind = &peer->kinds[head->kind];
    const bool same = memcmp(kind->head.public_key, head->public_key, VOPRF_POINT_BYTES) == 0;
    if (same && head->tag_count <= kind->head.tag_count) return;
    if (!same) {
        hashtable_free(&kind->tags);
        kind->complete = false;
    }
    kind->head = *head;
    peer->address = *from;
    peer->look_ms = 0;
}

bool alarm_news(struct engine *engine, struct alarm *alarm, const struct hit_address *from, struct schema_list heads) {
    const bool known = alarm_peer_of(engine, alarm, from->agency_id) != nullptr;
    struct alarm_peer *peer = peer_find(alarm, from->agency_id);
    struct hit_filter head;
    bool greets = heads.count > 0;
    if (!peer) {
        struct alarm_peer *grown = array_room(alarm->peers, alarm->peer_count, &alarm->peer_capacity, sizeof *grown);
        if (!grown) return !greets;
        alarm->peers = grown;
        peer = &grown[alarm->peer_count++];
        *peer = (struct alarm_peer){.address = *from, .look_ms = UINT64_MAX, .tlp = TLP_AMBER};
    }
    for (struct pack_reader each = pack_reader_of(heads.values); schema_next(&head, hit_filter_schema(), &each);) {
        if (head.tag_count == 0 || head.kind >= COMPARISON_KIND_COUNT || member_budget(head.kind) == 0) continue;
        head_take(peer, from, &head);
        /* It is there, so what its silence or refusal has put off may be tried. */
        peer->kinds[head.kind].ask_ms = 0;
        greets = false;
    }
    peer->heard_ms = engine_monotonic_ms(engine);
    peer->ended = heads.count == 0;
    peer->owed |= greets || !known;
    if (peer->ended || !known) peer->look_ms = 0;
    engine_wake_at(engine, 0);
    return !greets;
}

/* --- the own values --- */

void alarm_doubt(struct alarm *alarm) {
    buf_free(&alarm->values);
    buf_free(&alarm->texts);
    alarm->after = 0;
    alarm->whole = false;
}

static void value_add(void *context, const struct case_row *row, struct observable observable) {
    struct alarm *alarm = context;
    struct alarm_value value = {.text_at = alarm->texts.size};
    SCOPED struct buf keys = {};
    struct bytes key;
    tag_keys_add(&keys, &(struct particular){.kind = PARTICULAR_OBSERVABLE, .observable = observable}, nullptr, false);
    struct bytes rest = bytes_of_buf(&keys);
    if (keys.failed || !tag_keys_next(&rest, &value.kind, &key)) return;
    observable_text(&alarm->texts, observable);
    memcpy(value.case_id, row->case_id, CASE_ID_BYTES);
    memcpy(value.record, row->key, CASE_KEY_BYTES);
    value.hash = hashtable_hash(key);
    value.text_size = alarm->texts.size - value.text_at;
    buf_put_raw(&alarm->values, &value, sizeof value);
}

static void values_read(struct engine *engine, struct alarm *alarm, struct offered *offered) {
    const size_t before = alarm->values.size;
    const enum err err = offered_incidents(engine, offered, &alarm->after, &alarm->whole, value_add, alarm);
    if (alarm->values.failed || alarm->texts.failed) engine_fail(engine, "out of memory for the values of incidents");
    alarm->whole &= err == OK;
    if (!alarm->whole) engine_wake_at(engine, err == OK ? 0 : engine_monotonic_ms(engine) + SECOND_MS);
    for (size_t i = 0; alarm->values.size != before && i < alarm->peer_count; i++) {
        alarm->peers[i].look_ms = 0;
        for (size_t kind = 0; kind < COMPARISON_KIND_COUNT; kind++) alarm->peers[i].kinds[kind].complete = false;
    }
}

/* --- asking --- */

/* How many values may be asked now. A quarter of the member's daily budget stays for people. */
static size_t room_of(struct engine *engine, const struct alarm *alarm, const struct alarm_peer *peer,
                      enum comparison_kind number) {
    const struct alarm_kind *kind = &peer->kinds[number];
    const uint32_t budget = member_budget(number), left = kind->left_day == engine_wall_ms(engine) / DAY_MS ? kind->left : budget;
    if (kind->complete || kind->asking || kind->head.tag_count == 0 || left <= budget / 4) return 0;
    if (!alarm_peer_of(engine, alarm, peer->address.agency_id)) return 0;
    if (engine_monotonic_ms(engine) >= kind->ask_ms) return MIN(left - budget / 4, HIT_POINTS_MAX);
    engine_wake_at(engine, kind->ask_ms);
    return 0;
}

struct question {
    enum comparison_kind kind;
    const struct alarm_value *values[HIT_POINTS_MAX];
    size_t count;
};

/* The newest come first: after a change of keys, the budget may not cover all in one day. */
static void lacking_collect(struct question *question, const struct alarm *alarm, const struct hashtable *tags, size_t most) {
    size_t count;
    const struct alarm_value *values = values_of(alarm, &count);
    for (size_t i = count; i-- > 0 && question->count < most;) {
        bool known = values[i].kind != question->kind || hashtable_find(tags, values[i].hash);
        for (size_t k = 0; !known && k < question->count; k++) known = question->values[k]->hash == values[i].hash;
        if (!known) question->values[question->count++] = &values[i];
    }
}

static bool lacks_all(const struct question *question, const struct hashtable *tags) {
    for (size_t i = 0; i < question->count; i++)
        if (hashtable_find(tags, question->values[i]->hash)) return false;
    return true;
}

/* A subject's key is the value's hash under this process's secret. So a value has one row a day, and its answer finds it. */
static void subjects_make(struct hit_values *out, struct engine *engine, const struct alarm *alarm, struct question *question) {
    for (size_t i = 0; i < question->count && !out->failed; i++) {
        const struct alarm_value *value = question->values[i];
        struct hit_values one = {};
        (void)hit_values_typed(&one, bytes_of(alarm->texts.data + value->text_at, value->text_size), nullptr, &engine->random);
        if (one.count == 1 && one.list->kind == question->kind && one.list->key_count == 1) {
            put_be64(one.list->subject, value->hash);
            put_be64(one.list->subject + 8, hashtable_hash(bytes_of(one.list->subject, 8)));
            hit_values_move(out, one.list);
        }
        out->failed |= one.failed;
        hit_values_cut(&one, 0);
    }
}

static void pause_set(const struct engine *engine, struct alarm_kind *kind) {
    kind->pause_ms = MIN(MAX(2 * kind->pause_ms, FIRST_PAUSE_MS), HOUR_MS);
    kind->ask_ms = engine_monotonic_ms(engine) + kind->pause_ms;
    kind->asking = false;
}

/* All peers that lack the same values get the same question. It lies with the day's case, as those of people do. */
static void question_send(struct engine *engine, struct alarm *alarm, const struct offered *offered, struct question *question) {
    uint8_t case_id[CASE_ID_BYTES];
    struct question_plan plan = {.case_id = case_id, .asked = {.use = HIT_QUESTIONS, .group = bytes_of(offered->id, HASH_BYTES)}};
    struct hit_values values = {};
    SCOPED struct buf partners = {};
    random_bytes(&engine->random, plan.asked.id, HIT_GROUP_BYTES);
    subjects_make(&values, engine, alarm, question);
    for (struct alarm_peer *peer = alarm->peers; peer < alarm->peers + alarm->peer_count; peer++) {
        struct alarm_kind *kind = &peer->kinds[question->kind];
        if (room_of(engine, alarm, peer, question->kind) < question->count || !lacks_all(question, &kind->tags)) continue;
        buf_put_raw(&partners, peer->address.agency_id, AGENCY_ID_BYTES);
        memcpy(kind->question, plan.asked.id, HIT_ID_BYTES);
        kind->asking = true;
    }
    plan.asked.partners = bytes_of_buf(&partners);
    plan.values = values.list;
    plan.value_count = values.count;
    enum err err = partners.failed || values.failed ? ERR_MEMORY : values.count == 0 ? ERR_FORMAT : day_case_open(engine, case_id);
    if (err == OK) {
        struct store_batch *batch = store_batch_new(engine->store);
        err = asking_send(engine, batch, &plan);
        store_commit(engine->store, batch, 0);
    }
    for (struct alarm_peer *peer = alarm->peers; err != OK && peer < alarm->peers + alarm->peer_count; peer++)
        if (memcmp(peer->kinds[question->kind].question, plan.asked.id, HIT_ID_BYTES) == 0)
            pause_set(engine, &peer->kinds[question->kind]);
    if (err != OK) engine_notice(engine, "the members cannot be asked about the values of incidents: %s", err_text(err));
    hit_values_cut(&values, 0);
}

/* True: it has sent one. */
static bool peer_ask(struct engine *engine, struct alarm *alarm, const struct offered *offered, struct alarm_peer *peer) {
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
        struct question question = {.kind = kind};
        const size_t room = room_of(engine, alarm, peer, kind);
        if (room == 0) continue;
        lacking_collect(&question, alarm, &peer->kinds[kind].tags, room);
        peer->kinds[kind].complete = question.count == 0;
        if (question.count == 0) continue;
        question_send(engine, alarm, offered, &question);
        return true;
    }
    return false;
}

/* --- answers --- */

/* The peer that this question awaits. */
static struct alarm_peer *peer_asked(const struct engine *engine, const struct flight *flight, const uint8_t *agency_id) {
    const struct offer *offer = flight->member ? offer_to(engine, flight->group_id) : nullptr;
    struct alarm_peer *peer = offer ? peer_find(&offer->alarm, agency_id) : nullptr;
    const struct alarm_kind *kind = peer ? &peer->kinds[flight->kind] : nullptr;
    return kind && kind->asking && memcmp(kind->question, flight->id, HIT_ID_BYTES) == 0 ? peer : nullptr;
}

void alarm_answered(struct engine *engine, const struct flight *flight, const struct hit_address *from,
                    const struct offer_answer *answer, const struct hit_points *points, const uint8_t *tags) {
    struct alarm_peer *peer = peer_asked(engine, flight, from->agency_id);
    if (!peer) return;
    struct alarm_kind *kind = &peer->kinds[flight->kind];
    if (answer->answer.budget > 0) {
        kind->left = answer->answer.budget_left;
        kind->left_day = engine_wall_ms(engine) / DAY_MS;
    }
    if (!tags) {
        pause_set(engine, kind);
        return;
    }
    head_take(peer, from, &answer->answer.filter);
    for (size_t i = 0; i < points->real; i++) {
        if (points->points[i].erased) continue;
        struct answer_kept *kept = hashtable_put(&kind->tags, sizeof *kept, get_be64(points->points[i].subject_key));
        if (kept) memcpy(kept->tag, tags + i * HIT_TAG_BYTES, HIT_TAG_BYTES);
    }
    kind->asking = false;
    kind->pause_ms = 0;
    peer->tlp = answer->tlp != TLP_NONE ? answer->tlp : TLP_AMBER;
    peer->look_ms = 0;
}

void alarm_asked(struct engine *engine, const struct flight *flight) {
    for (size_t i = 0; i < flight->partner_count; i++) {
        struct alarm_peer *peer = peer_asked(engine, flight, flight->partners[i].result.agency_id);
        if (peer) pause_set(engine, &peer->kinds[flight->kind]);
    }
}

/* --- looking the answers up --- */

static enum hit_outcome kind_look_up(struct engine *engine, const struct offered *offered, const struct alarm_peer *peer,
                                     const struct alarm_kind *kind) {
    for (struct answer_kept *next = hashtable_each(&kind->tags, nullptr); next;) {
        struct answer_kept *kept[HIT_POINTS_MAX];
        uint8_t tags[HIT_POINTS_MAX * HIT_TAG_BYTES] = {};
        uint64_t found = 0;
        size_t count = 0;
        for (; next && count < HIT_POINTS_MAX; next = hashtable_each(&kind->tags, next)) {
            memcpy(tags + count * HIT_TAG_BYTES, next->tag, HIT_TAG_BYTES);
            kept[count++] = next;
        }
        const enum hit_outcome outcome =
            filters_find(engine, &peer->address, offered->id, &kind->head, bytes_of(tags, count * HIT_TAG_BYTES), &found);
        if (outcome != HIT_ANSWERED) return outcome;
        for (size_t i = 0; i < count; i++) kept[i]->hit = found >> i & 1;
    }
    return HIT_ANSWERED;
}

/* A record stays as it was while one of its values has no answer. */
static void results_note(struct engine *engine, const struct alarm *alarm, const struct offered *offered,
                         const struct alarm_peer *peer) {
    struct store_batch *batch = nullptr;
    enum err err = OK;
    size_t count;
    const struct alarm_value *values = values_of(alarm, &count);
    for (size_t first = 0, at = 0; err == OK && first < count; first = at) {
        struct alarm_result result = {
            values[first].case_id, values[first].record, offered->id, peer->address.agency_id, peer->tlp, false};
        bool open = false;
        for (; at < count && memcmp(&values[first], &values[at], offsetof(struct alarm_value, kind)) == 0; at++) {
            const struct answer_kept *kept = hashtable_find(&peer->kinds[values[at].kind].tags, values[at].hash);
            result.hit |= kept && kept->hit && !peer->ended;
            open |= !kept && !peer->ended;
        }
        if (result.hit || !open) err = alarm_row_note(engine, &batch, &result);
    }
    if (batch) store_commit(engine->store, batch, 0);
    if (err != OK) engine_notice(engine, "an alarm of an incident cannot be stored: %s", err_text(err));
}

/* True: it has done so. */
static bool peer_look_up(struct engine *engine, struct alarm *alarm, const struct offered *offered, struct alarm_peer *peer) {
    enum hit_outcome outcome = HIT_ANSWERED;
    if (peer->look_ms == UINT64_MAX || (!peer->ended && !alarm_peer_of(engine, alarm, peer->address.agency_id))) return false;
    if (engine_monotonic_ms(engine) < peer->look_ms) {
        engine_wake_at(engine, peer->look_ms);
        return false;
    }
    for (size_t kind = 1; !peer->ended && outcome == HIT_ANSWERED && kind < COMPARISON_KIND_COUNT; kind++)
        outcome = kind_look_up(engine, offered, peer, &peer->kinds[kind]);
    if (outcome == HIT_WAITING) return false;
    peer->look_ms = outcome == HIT_ANSWERED ? UINT64_MAX : engine_monotonic_ms(engine) + AGAIN_MS;
    if (outcome == HIT_ANSWERED) results_note(engine, alarm, offered, peer);
    return true;
}

void alarm_work(struct engine *engine, struct alarm *alarm, struct offered *offered) {
    bool busy = false;
    values_read(engine, alarm, offered);
    if (!alarm->whole || engine->unbriefed) return;
    /* Most places stay free for people's questions. */
    for (size_t i = 0; !busy && i < alarm->peer_count; i++)
        busy = peer_look_up(engine, alarm, offered, &alarm->peers[i]) ||
               (asking_of(engine)->flight_count < FLIGHTS_MAX / 4 && peer_ask(engine, alarm, offered, &alarm->peers[i]));
    if (busy) engine_wake_at(engine, 0);
}

/* --- ends that nobody tells --- */

/* After a start the peers are unknown until their next news. */
static bool is_watched(const struct engine *engine, const uint8_t list[static CASE_KEY_BYTES], const uint8_t *agency_id) {
    const struct offers *offers = offers_of(engine);
    const bool fresh = engine_monotonic_ms(engine) < alarm_rows_of(engine)->answers_ms + SILENCE_MS;
    for (size_t i = 0; i < offers->count; i++)
        if (memcmp(offers->list[i]->offered.id, list, CASE_KEY_BYTES) == 0)
            return fresh || alarm_peer_of(engine, &offers->list[i]->alarm, agency_id);
    return false;
}

void alarms_lapse(struct engine *engine) {
    struct alarm_rows *rows = alarm_rows_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!answerer_is_here(engine) || engine->unbriefed) {
        rows->answers_ms = 0;
    } else if (rows->answers_ms == 0) {
        rows->answers_ms = now_ms;
    } else if (now_ms >= rows->lapse_ms) {
        rows->lapse_ms = now_ms + MINUTE_MS;
        alarm_rows_lapse(engine, is_watched);
    }
}
