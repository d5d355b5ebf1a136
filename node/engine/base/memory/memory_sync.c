#include "node/engine/base/memory/memory_sync.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>
#include <sys/param.h>

#define SUMS_BYTES   (8ul * MEMORY_FAN)
#define QUEUED_MAX   256   /* messages for one node; it fetches the facts that do not fit */
#define FEW_FACTS    32    /* a shelf with no more is sent whole, which costs less than comparing its buckets */
#define REST_MS      500   /* facts that are under way may explain a difference for this long */
#define PART_MS      2000  /* a fetch whose next part takes longer has stalled */
#define PAUSE_MS     10000 /* a message without an answer is repeated */
#define PAUSE_MS_MAX 3600000
#define EXPIRY_MS    600000  /* of a queued message, so that no hint waits on disk for long */
#define REACH_MS     15000   /* after its start, a restored node waits this long for a link to a sibling */
#define SILENT_MS    300000  /* and this long for a linked one that sends nothing, for lack of a required key for instance */
#define BEHIND_MS    3600000 /* a difference that lasts this long is an open matter */

SCHEMA(memory_news, IS(1), BOOL(asks), UINT(mark), UINT(sum), UINT(heard), BIN(facts, 0, MEMORY_PART_BYTES));
SCHEMA(memory_fetch, IS(1), UINT(number), BIN(from, 1, MEMORY_PLACE_BYTES_MAX), BIN(shelves, SUMS_BYTES, SUMS_BYTES),
       BIN(buckets, SUMS_BYTES, SUMS_BYTES));
SCHEMA(memory_facts, IS(1), UINT(number), BIN(next, 0, MEMORY_PLACE_BYTES_MAX), BIN(facts, 0, MEMORY_PART_BYTES));

/* --- what is known of the siblings --- */

uint64_t memory_mark(const struct engine *engine) { return memory_sync_of(engine)->first_mark + memory_of(engine)->changes; }

bool memory_confirmed(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES], uint64_t mark) {
    const size_t index = sibling_index(engine, node_id);
    return index != SIZE_MAX && memory_sync_of(engine)->siblings[index].confirmed >= mark;
}

bool memory_heard(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const size_t index = sibling_index(engine, node_id);
    return index != SIZE_MAX && memory_sync_of(engine)->siblings[index].heard != 0;
}

static unsigned lags_of(const struct engine *engine, const uint8_t *node_id) {
    unsigned lags = node_was_met(engine, node_id) ? 0 : MEMORY_UNMET;
    if (!memory_heard(engine, node_id)) lags |= MEMORY_UNHEARD;
    if (!memory_confirmed(engine, node_id, memory_mark(engine))) lags |= MEMORY_UNCONFIRMED;
    if (!sibling_linked(engine, node_id)) return lags | MEMORY_UNLINKED;
    const struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[sibling_index(engine, node_id)];
    if (sibling->fetching != 0 || (lags & MEMORY_UNHEARD)) return lags | MEMORY_ARRIVING | MEMORY_DIFFERS;
    return sibling->told != 0 || !sibling->greeted ? lags | MEMORY_DIFFERS : lags;
}

size_t memory_lagging(const struct engine *engine, unsigned lags, uint8_t nodes[][NODE_ID_BYTES]) {
    size_t count = 0;
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        if (!node_id || (lags_of(engine, node_id) & lags) == 0) continue;
        if (nodes) memcpy(nodes[count], node_id, NODE_ID_BYTES);
        count++;
    }
    return count;
}

uint64_t memory_next_part_ms(const struct engine *engine) {
    uint64_t due_ms = 0;
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[i];
        if (sibling->fetching != 0) due_ms = MAX(due_ms, sibling->moved_ms + PART_MS);
    }
    return due_ms > engine_monotonic_ms(engine) ? due_ms : 0;
}

static bool is_over_limit(const struct engine *engine, const struct memory_sibling *sibling) {
    return sibling->day_bytes >= MEMORY_DAY_BYTES && engine_monotonic_ms(engine) < sibling->day_ms;
}

bool memory_awaited(const struct engine *engine) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        const unsigned lags = node_id ? lags_of(engine, node_id) : 0;
        const bool lost = node_id && memcmp(node_id, memory_sync_of(engine)->former, NODE_ID_BYTES) == 0;
        const uint64_t until_ms = lags & MEMORY_UNLINKED ? engine->started_monotonic_ms + (lost ? 0 : REACH_MS)
                                                         : memory_sync_of(engine)->siblings[i].moved_ms + SILENT_MS;
        if ((lags & MEMORY_UNHEARD) && engine_monotonic_ms(engine) < until_ms) return true;
    }
    return false;
}

bool memory_outdated(const struct engine *engine) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; memory_sync_of(engine)->absent && i < own->node_count; i++)
        if (own->nodes[i].revoked) return true;
    return false;
}

/* A running node makes a prekey every day, so the age of its last one tells how long it was off. */
static void absence_note(struct engine *engine) {
    struct memory_sync *sync = memory_sync_of(engine);
    const struct prekey *prekey = gossip_prekey(engine->gossip, engine->node_id);
    if (!sync->absent && (!prekey || publisher_fetchable(engine, prekey->created_ms + PUBLISHER_EXPIRE_MS))) return;
    bool absent = memory_lagging(engine, MEMORY_UNHEARD, NULL) > 0;
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) absent &= !sibling_at(engine, i) || sync->siblings[i].heard == 0;
    if (absent == sync->absent) return;
    struct store_batch *batch = store_batch_new(engine->store);
    sync->absent = absent;
    rows_put_numbers(batch, ROW_KEY(ROW_ABSENT), &(uint64_t){absent}, 1);
    store_commit(engine->store, batch, 0);
}

/* --- sending --- */

static void sibling_tell(struct engine *engine, struct store_batch *batch, size_t index, const char *type,
                         const struct schema *schema, const void *record) {
    const struct statement statement = {
        .type = type, .schema = schema, .record = record, .valid_until_ms = engine_wall_ms(engine) + EXPIRY_MS};
    const uint8_t *node_id = sibling_at(engine, index);
    /* What is not sent is repeated or fetched. */
    if (say_queued(engine, node_id) < QUEUED_MAX) (void)sibling_say(engine, batch, node_id, statement);
}

static void news_say(struct engine *engine, struct store_batch *batch, size_t index, bool asks, struct bytes facts) {
    struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[index];
    const struct memory_news news = {asks, memory_mark(engine), memory_of(engine)->sum, sibling->heard, facts};
    sibling_tell(engine, batch, index, MEMORY_NEWS_TYPE, memory_news_schema(), &news);
    if (!asks) return;
    sibling->pause_ms = MIN(MAX(2 * sibling->pause_ms, PAUSE_MS), PAUSE_MS_MAX);
    sibling->news_ms = engine_monotonic_ms(engine) + sibling->pause_ms;
}

static void fresh_say(struct engine *engine, size_t index, struct bytes fresh) {
    struct store_batch *batch = store_batch_new(engine->store);
    struct pack_reader reader = pack_reader_of(fresh);
    struct memory_fact fact;
    size_t begin = 0, end = 0;
    while (reader.cursor.left > 0 && schema_next(&fact, memory_fact_schema(), &reader)) {
        if (fresh.size - reader.cursor.left - begin > MEMORY_PART_BYTES) {
            const struct memory_news part = {.facts = bytes_of(fresh.data + begin, end - begin)};
            sibling_tell(engine, batch, index, MEMORY_NEWS_TYPE, memory_news_schema(), &part);
            begin = end;
        }
        end = fresh.size - reader.cursor.left;
    }
    news_say(engine, batch, index, true, bytes_of(fresh.data + begin, end - begin));
    store_commit(engine->store, batch, 0);
}

static void fetch_say(struct engine *engine, struct store_batch *batch, size_t index) {
    const struct memory *memory = memory_of(engine);
    struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[index];
    uint8_t shelves[SUMS_BYTES], buckets[SUMS_BYTES];
    for (size_t i = 0; i < MEMORY_FAN; i++) {
        put_be64(shelves + 8 * i, memory->shelves[i].sum);
        put_be64(buckets + 8 * i, memory->shelves[sibling->from[0]].buckets[i]);
    }
    const struct memory_fetch fetch = {sibling->number, bytes_of(sibling->from, sibling->from_size), bytes_of(shelves, SUMS_BYTES),
                                       bytes_of(buckets, SUMS_BYTES)};
    sibling_tell(engine, batch, index, MEMORY_FETCH_TYPE, memory_fetch_schema(), &fetch);
    sibling->fetch_ms = engine_monotonic_ms(engine) + PAUSE_MS;
}

static bool is_due(struct engine *engine, uint64_t due_ms) {
    if (engine_monotonic_ms(engine) >= due_ms) return true;
    engine_wake_at(engine, due_ms);
    return false;
}

static void fetch_work(struct engine *engine, struct memory_sibling *sibling, size_t index) {
    if (sibling->told == 0 && sibling->fetching == 0) return;
    if (engine->room.full || is_over_limit(engine, sibling) || !is_due(engine, sibling->fetch_ms)) return;
    if (sibling->fetching == 0) {
        sibling->fetching = sibling->told;
        sibling->told = 0;
        sibling->number = random_u64(&engine->random);
        sibling->from[0] = 0;
        sibling->from_size = 1;
    }
    fetch_say(engine, NULL, index);
}

static void sibling_work(struct engine *engine, size_t index, const uint8_t *node_id, struct bytes fresh) {
    struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[index];
    const uint64_t now_ms = engine_monotonic_ms(engine);
    const bool linked = sibling_linked(engine, node_id), lacks = sibling->confirmed < memory_mark(engine);
    const bool behind = (lacks && memory_of(engine)->count > 0) || sibling->told != 0 || sibling->fetching != 0;
    sibling->behind_ms = !behind ? 0 : sibling->behind_ms != 0 ? sibling->behind_ms : now_ms + 1;
    if (linked && !sibling->linked) { /* it may have restarted, with another disk */
        sibling->greeted = false;
        sibling->pause_ms = sibling->fetch_ms = 0;
        sibling->news_ms = sibling->moved_ms = now_ms;
    }
    sibling->linked = linked;
    if (!linked) {
        if (behind || engine->unbriefed || memory_outdated(engine)) sibling_dial(engine, node_id, &sibling->dial_ms);
        return;
    }
    if (fresh.size > 0) fresh_say(engine, index, fresh);
    fetch_work(engine, sibling, index);
    if (!lacks && sibling->greeted)
        sibling->news_ms = sibling->pause_ms = 0;
    else if (sibling->news_ms == 0)
        sibling->news_ms = now_ms + REST_MS;
    if (sibling->news_ms != 0 && is_due(engine, sibling->news_ms)) news_say(engine, NULL, index, true, bytes_of(NULL, 0));
}

/* Runs after memory_work, so no message leaves before the facts that it speaks of are on disk. */
void memory_sync_work(struct engine *engine) {
    struct buf fresh = memory_of(engine)->fresh;
    memory_of(engine)->fresh = (struct buf){0};
    absence_note(engine);
    for (size_t i = 0; i < gossip_agency(engine->gossip, 0)->node_count; i++) {
        const uint8_t *node_id = sibling_at(engine, i);
        if (node_id) sibling_work(engine, i, node_id, fresh.failed ? bytes_of(NULL, 0) : bytes_of_buf(&fresh));
    }
    buf_free(&fresh);
}

/* --- answering a fetch --- */

struct answer {
    struct buf facts, next;
};

static bool answer_visit(void *context, struct bytes place, const struct memory_fact *fact) {
    struct answer *answer = context;
    const size_t before = answer->facts.size;
    (void)memory_fact_write(&answer->facts, fact);
    if (answer->facts.size <= MEMORY_PART_BYTES) return true;
    answer->facts.size = before;
    buf_put(&answer->next, place);
    return false;
}

static enum err shelf_answer(const struct engine *engine, const struct memory_fetch *fetch, uint8_t number, struct answer *answer) {
    const struct memory_shelf *shelf = &memory_of(engine)->shelves[number];
    const uint64_t their_sum = get_be64(fetch->shelves.data + 8ul * number);
    enum err err = OK;
    if (shelf->count == 0 || shelf->sum == their_sum) return OK;
    if (their_sum == 0 || shelf->count <= FEW_FACTS)
        return memory_places(engine, bytes_of(&number, 1), fetch->from, answer_visit, answer);
    if (number != fetch->from.data[0]) { /* the next fetch brings the sums of its buckets */
        buf_put_u8(&answer->next, number);
        return buf_result(&answer->next);
    }
    for (size_t i = fetch->from.size > 1 ? fetch->from.data[1] : 0; err == OK && i < MEMORY_FAN && answer->next.size == 0; i++) {
        const uint8_t bucket[2] = {number, (uint8_t)i};
        if (shelf->buckets[i] != 0 && shelf->buckets[i] != get_be64(fetch->buckets.data + 8 * i))
            err = memory_places(engine, bytes_of(bucket, sizeof bucket), fetch->from, answer_visit, answer);
    }
    return err;
}

void memory_fetch_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const size_t index = sibling_of_message(engine, seen);
    struct memory_fetch fetch;
    struct answer answer = {0};
    enum err err = OK;
    if (index == SIZE_MAX || !memory_fetch_read(&fetch, seen->item->text)) return;
    for (size_t i = fetch.from.data[0]; err == OK && i < MEMORY_FAN && answer.next.size == 0; i++)
        err = shelf_answer(engine, &fetch, (uint8_t)i, &answer);
    if (err == OK && (answer.facts.failed || answer.next.failed)) err = ERR_MEMORY;
    const struct memory_facts facts = {fetch.number, bytes_of_buf(&answer.next), bytes_of_buf(&answer.facts)};
    if (err == OK)
        sibling_tell(engine, batch, index, MEMORY_FACTS_TYPE, memory_facts_schema(), &facts);
    else
        engine_notice(engine, "the agency's memory cannot be read for another node: %s", err_text(err));
    buf_free(&answer.facts);
    buf_free(&answer.next);
}

/* --- receiving --- */

/* False: some fact was not taken. */
static bool facts_take(struct engine *engine, struct store_batch *batch, size_t index, struct bytes facts) {
    struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[index];
    struct pack_reader reader = pack_reader_of(facts);
    if (engine_monotonic_ms(engine) >= sibling->day_ms) {
        sibling->day_ms = engine_monotonic_ms(engine) + DAY_MS;
        sibling->day_bytes = 0;
    }
    while (reader.cursor.left > 0) {
        struct memory_fact fact;
        bool changed;
        const uint64_t cost = memory_of(engine)->cost;
        if (engine->room.full || is_over_limit(engine, sibling)) return false;
        const enum err err = schema_next(&fact, memory_fact_schema(), &reader)
                                 ? memory_learn(engine, batch, &fact, sibling_at(engine, index), &changed)
                                 : ERR_FORMAT;
        if (err != OK) {
            engine_notice(engine, "facts from another node of this agency were rejected: %s", err_text(err));
            return false;
        }
        sibling->day_bytes += memory_of(engine)->cost - cost;
    }
    return true;
}

void memory_news_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const size_t index = sibling_of_message(engine, seen);
    struct memory_news news;
    if (index == SIZE_MAX || !memory_news_read(&news, seen->item->text)) return;
    struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[index];
    (void)facts_take(engine, batch, index, news.facts); /* the sums show what is missing */
    if (news.mark == 0) return;
    sibling->greeted = true;
    if (news.heard >= memory_sync_of(engine)->first_mark && news.heard <= memory_mark(engine) && news.heard > sibling->confirmed) {
        sibling->confirmed = news.heard;
        sibling->news_ms = sibling->pause_ms = 0;
    }
    if (news.sum == memory_of(engine)->sum) {
        sibling->confirmed = memory_mark(engine);
        sibling->heard = news.mark;
        sibling->told = sibling->fetching = 0;
    } else if (news.mark != sibling->heard && news.mark != sibling->fetching) {
        if (sibling->told == 0 && sibling->fetching == 0) sibling->fetch_ms = engine_monotonic_ms(engine) + REST_MS;
        sibling->told = news.mark;
    }
    if (news.asks) news_say(engine, batch, index, false, bytes_of(NULL, 0));
}

void memory_facts_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    const size_t index = sibling_of_message(engine, seen);
    struct memory_facts facts;
    if (index == SIZE_MAX || !memory_facts_read(&facts, seen->item->text)) return;
    struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[index];
    if (sibling->fetching == 0 || facts.number != sibling->number || !facts_take(engine, batch, index, facts.facts)) return;
    if (facts.next.size == 0) {
        sibling->heard = sibling->fetching;
        sibling->fetching = 0;
        sibling->fetch_ms = engine_monotonic_ms(engine) + REST_MS;
        news_say(engine, batch, index, false, bytes_of(NULL, 0));
    } else if (bytes_compare(facts.next, bytes_of(sibling->from, sibling->from_size)) > 0) {
        memcpy(sibling->from, facts.next.data, facts.next.size);
        sibling->from_size = facts.next.size;
        sibling->number++;
        sibling->moved_ms = engine_monotonic_ms(engine);
        fetch_say(engine, batch, index);
    }
}

/* --- the module --- */

enum err memory_sync_load(struct engine *engine) {
    uint8_t clocks[16], hash[HASH_BYTES];
    put_be64(clocks, engine_wall_ms(engine));
    put_be64(clocks + 8, engine_monotonic_ns(engine));
    hash_of(hash, "comity-memory-mark", bytes_of(clocks, sizeof clocks), bytes_of(engine->node_id, NODE_ID_BYTES));
    memory_sync_of(engine)->first_mark = 1 + (get_be64(hash) >> 2);
    uint64_t absent = 0;
    memory_sync_of(engine)->absent = rows_get_numbers(engine->store, ROW_KEY(ROW_ABSENT), &absent, 1, NULL) != OK || absent != 0;
    return OK;
}

void memory_sync_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < AGENCY_NODES_MAX; i++) {
        const struct memory_sibling *sibling = &memory_sync_of(engine)->siblings[i];
        const uint8_t *node_id = sibling_at(engine, i);
        struct matter matter = {.source = secrecy_of_agency()};
        char hex[9];
        if (!node_id || node_is_basic(engine, node_id)) continue;
        const bool over = is_over_limit(engine, sibling);
        if (!over && (sibling->behind_ms == 0 || engine_monotonic_ms(engine) < sibling->behind_ms + BEHIND_MS)) continue;
        hex_encode(hex, bytes_of(node_id, 4));
        matter_id(&matter, MATTER_DELIVERY, "memory-%s", hex);
        if (over)
            matter_cause(&matter, "sibling.flood",
                         "this agency's node %s has sent more facts than a day allows; revoke it if it may be stolen", hex);
        else
            matter_cause(&matter, "sibling.memory.unlinked",
                         "this agency's node %s may not know what the others sent or recalled: that needs a direct link to it",
                         hex);
        matter_command(&matter, "comity peers");
        visitor->visit(visitor->context, &matter);
    }
}
