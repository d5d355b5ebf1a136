#include "node/apps/victims/engine/notify/finding_states.h"

#include "gossip/codec/pack.h"
#include "node/apps/victims/requests.h"
#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"

#include <stdlib.h>
#include <sys/param.h>

#define ANSWER_PARTS 160 /* their marks fit into one statement */
/* A stored answer has the time at which it is dropped, its speaker, and the statement's text. */
#define HEAD_BYTES (8 + AGENCY_ID_BYTES)

struct placed {
    uint64_t key, at, count;
};

/* --- reading --- */

struct loading {
    struct engine *engine;
    struct finding_states *out;
};

static uint64_t speaker_mark(const struct engine *engine, const uint8_t *agency_id) {
    return store_id_mark(engine->store, bytes_of(agency_id, AGENCY_ID_BYTES));
}

static struct row_mark *marks_at(const struct finding_states *states, uint64_t at) {
    return (struct row_mark *)(void *)(states->marks.data + at);
}

static bool states_merge(struct finding_states *out, uint64_t mark, struct bytes states, uint64_t at_ms) {
    const size_t width = sizeof(struct row_mark);
    struct placed *part = hashtable_put(&out->parts, sizeof *part, mark);
    if (!part) return false;
    if (states.size > part->count) {
        const size_t count = MAX(states.size, MIN(2 * part->count, FINDINGS_ROWS_MAX));
        uint8_t *longer = buf_grow(&out->marks, count * width);
        if (!longer) return false;
        memset(longer, 0, count * width);
        memcpy(longer, out->marks.data + part->at, part->count * width);
        part->at = (uint64_t)(longer - out->marks.data);
        part->count = count;
    }
    for (size_t i = 0; i < states.size; i++)
        if (finding_state_name(states.data[i])) marks_at(out, part->at)[i] = row_mark_of(at_ms, states.data[i]);
    return true;
}

static enum err answer_load(void *context, const struct stored_row *row) {
    const struct loading *loading = context;
    struct finding_states *out = loading->out;
    struct findings_answer answer;
    struct findings_marked marked;
    const struct bytes value = row->value;
    if (value.size < HEAD_BYTES || !findings_answer_read(&answer, bytes_of(value.data + HEAD_BYTES, value.size - HEAD_BYTES)))
        return ERR_CORRUPT;
    const uint8_t *speaker = value.data + 8;
    struct placed *receipt = hashtable_put(&out->receipts, sizeof *receipt, speaker_mark(loading->engine, speaker));
    if (!receipt) return ERR_MEMORY;
    receipt->count = MAX(receipt->count, answer.received);
    if (agency_is_own(loading->engine, speaker)) out->own_ms = MAX(out->own_ms, answer.at_ms);
    struct pack_reader parts = pack_reader_of(answer.marked.values);
    for (uint32_t i = 0; i < answer.marked.count && schema_next(&marked, findings_marked_schema(), &parts); i++)
        if (!states_merge(out, part_mark(loading->engine, speaker, marked.part), marked.states, answer.at_ms)) return ERR_MEMORY;
    return OK;
}

enum err finding_states_load(struct finding_states *out, struct engine *engine, uint64_t key) {
    finding_states_free(out);
    return rows_load(engine->store, ROW_RANGE(ROW_FINDINGS_ANSWER, key), answer_load, &(struct loading){engine, out});
}

void finding_states_free(struct finding_states *states) {
    hashtable_free(&states->parts);
    hashtable_free(&states->receipts);
    buf_free(&states->marks);
    *states = (struct finding_states){0};
}

const struct row_mark *finding_states_of(const struct finding_states *states, uint64_t mark, size_t *count) {
    const struct placed *part = hashtable_find(&states->parts, mark);
    *count = part ? part->count : 0;
    return *count > 0 ? marks_at(states, part->at) : NULL;
}

uint64_t finding_states_received(const struct finding_states *states, const struct engine *engine, const uint8_t *agency_id) {
    const struct placed *receipt = hashtable_find(&states->receipts, speaker_mark(engine, agency_id));
    return receipt ? receipt->count : 0;
}

/* --- storing --- */

/* A receipt comes over the link, outside any quota, so it takes the place of one with the same count. */
static enum err answer_put(struct engine *engine, struct store_batch *batch, const uint8_t *speaker,
                           const struct findings_answer *answer, uint64_t until_ms) {
    const uint64_t key = notification_key(engine, answer->author, answer->notification);
    const uint64_t latest_ms = engine_wall_ms(engine) + NOTIFY_LONGEST_MS;
    const bool marks = answer->marked.count > 0;
    SCOPED struct buf value = {0};
    buf_put_u64(&value, until_ms != 0 && until_ms < latest_ms ? until_ms : latest_ms);
    buf_put_raw(&value, speaker, AGENCY_ID_BYTES);
    (void)findings_answer_write(&value, answer);
    const enum err err = buf_result(&value);
    if (err == OK) {
        /* Unkeyed, so that all nodes put two answers of one moment in the same order. */
        const uint64_t hash = fnv_add(FNV_START, bytes_of(value.data + 8, marks ? value.size - 8 : AGENCY_ID_BYTES));
        rows_put(batch, ROW_KEY(ROW_FINDINGS_ANSWER, key, marks ? answer->at_ms : answer->received, hash), bytes_of_buf(&value));
    }
    return err;
}

void finding_states_take(struct engine *engine, struct store_batch *batch, const uint8_t *speaker, const struct item *item) {
    struct findings_answer answer;
    if (!findings_answer_read(&answer, item->text)) return;
    if (!agency_is_own(engine, speaker) && !agency_is_own(engine, answer.author)) return;
    const uint64_t key = notification_key(engine, answer.author, answer.notification);
    const struct notification *known = hashtable_find(&notifications_of(engine)->table, key);
    if (answer.marked.count == 0 && (!known || answer.received > known->all.rows)) return;
    if (answer_put(engine, batch, speaker, &answer, item->valid_until_ms) != OK) engine_fail(engine, "out of memory for an answer");
    notification_touch(engine, key);
}

void finding_states_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    finding_states_take(engine, batch, seen->agency_id, seen->item);
}

/* --- answering --- */

static enum err finding_states_say(struct engine *engine, struct store_batch *batch, const struct notification *notification,
                                   uint64_t at_ms, struct schema_list marked) {
    struct findings_answer answer = {
        .notification = notification->number, .at_ms = at_ms, .received = notification->own.rows, .marked = marked};
    memcpy(answer.author, notification->author, AGENCY_ID_BYTES);
    const struct statement statement = {.type = FINDINGS_ANSWER_TYPE,
                                        .schema = findings_answer_schema(),
                                        .record = &answer,
                                        .agencies = answer.author,
                                        .agency_count = agency_is_own(engine, answer.author) ? 0 : 1,
                                        .tlp = tlp_stricter(notification->least.tlp, TLP_AMBER),
                                        .carriage = CARRIAGE_RELAY,
                                        .valid_until_ms = notification->until_ms,
                                        .over_link = marked.count == 0};
    const enum err err = statement_publish(engine, batch, &statement);
    return err == OK ? answer_put(engine, batch, engine->agency_id, &answer, notification->until_ms) : err;
}

void finding_states_receipt(struct engine *engine, const struct notification *notification) {
    struct store_batch *batch = store_batch_new(engine->store);
    if (finding_states_say(engine, batch, notification, engine_wall_ms(engine), (struct schema_list){0}) != OK)
        engine_notice(engine, "the receipt for findings cannot be sent to %s", engine_agency_name(engine, notification->author));
    store_commit(engine->store, batch, 0);
}

/* --- marking --- */

struct saying {
    uint64_t notification;
    struct row_answer answer;
};

static int saying_compare(const void *a, const void *b) {
    const struct saying *x = a, *y = b;
    const uint64_t left[] = {x->notification, x->answer.mark.at_ms, x->answer.cursor};
    const uint64_t right[] = {y->notification, y->answer.mark.at_ms, y->answer.cursor};
    for (size_t i = 0; i < 3; i++)
        if (left[i] != right[i]) return left[i] < right[i] ? -1 : 1;
    return 0;
}

static bool go_together(const struct saying *a, const struct saying *b) {
    return a->notification == b->notification && a->answer.mark.at_ms == b->answer.mark.at_ms;
}

/* The sender knows the rows of a recipient's rest (finding_rest.h) only as those of the original. */
static bool original_put(struct buf *marked, const struct item *rest, struct bytes states) {
    struct finding_reader reader = {};
    struct finding_earlier earlier = {};
    uint8_t there[FINDINGS_ROWS_MAX] = {FINDING_UNSAID};
    size_t size = 0;
    marked->failed |= finding_reader_open(&reader, rest) != OK;
    if (!marked->failed) finding_reader_earlier(&reader, &earlier);
    const struct finding_replaced *original = &earlier.list[earlier.count > 0 ? earlier.count - 1 : 0];
    for (size_t i = 0; earlier.count > 0 && i < states.size && i < reader.count; i++) {
        if (original->places[i] >= FINDINGS_ROWS_MAX) continue;
        there[original->places[i]] = states.data[i];
        size = MAX(size, original->places[i] + 1u);
    }
    if (size > 0) (void)findings_marked_write(marked, &(struct findings_marked){original->id, bytes_of(there, size)});
    finding_reader_free(&reader);
    return size > 0;
}

/* Makes one statement of the first answers, and moves *next behind them. */
static enum err statement_say(struct engine *engine, struct store_batch *batch, const struct saying **next,
                              const struct saying *end) {
    const struct saying *first = *next, *each = first;
    SCOPED struct buf marked = {0};
    uint32_t count = 0;
    while (each < end && go_together(each, first) && count < ANSWER_PARTS) {
        const uint64_t cursor = each->answer.cursor;
        uint8_t states[FINDINGS_ROWS_MAX] = {FINDING_UNSAID};
        size_t size = 0;
        struct object_view view;
        for (; each < end && go_together(each, first) && each->answer.cursor == cursor; each++) {
            states[each->answer.row] = (uint8_t)each->answer.mark.state;
            size = MAX(size, each->answer.row + 1);
        }
        if (object_view_at(engine, &view, cursor) != OK) continue;
        (void)findings_marked_write(&marked, &(struct findings_marked){view.item.id, bytes_of(states, size)});
        count++;
        if (agency_is_own(engine, view.author) && !agency_is_own(engine, finding_sender(engine, &view)))
            count += original_put(&marked, &view.item, bytes_of(states, size));
    }
    *next = each;
    struct notification *notification = hashtable_find(&notifications_of(engine)->table, first->notification);
    enum err err = buf_result(&marked);
    if (err == OK && notification && count > 0) {
        const uint64_t said_ms = first->answer.mark.at_ms;
        const uint64_t at_ms = said_ms != 0 ? said_ms : MAX(engine_wall_ms(engine), notification->own_ms + 1);
        notification->own_ms = MAX(notification->own_ms, at_ms);
        err = finding_states_say(engine, batch, notification, at_ms, (struct schema_list){count, bytes_of_buf(&marked)});
        notification_touch(engine, first->notification);
    }
    return err;
}

enum err finding_answers_say(struct engine *engine, struct store_batch *batch, const struct buf *answers) {
    const struct row_answer *list = (const struct row_answer *)(void *)answers->data;
    const size_t count = answers->size / sizeof *list;
    if (count == 0 || answers->failed) return buf_result(answers);
    struct saying *sayings = calloc(count, sizeof *sayings);
    enum err err = sayings ? OK : ERR_MEMORY;
    for (size_t i = 0; sayings && i < count; i++) {
        const struct indexed_part *part = finding_index_part(engine, list[i].cursor);
        sayings[i] = (struct saying){part ? part->notification : 0, list[i]};
    }
    if (sayings) qsort(sayings, count, sizeof *sayings, saying_compare);
    for (const struct saying *next = sayings; err == OK && next < sayings + count;)
        err = statement_say(engine, batch, &next, sayings + count);
    free(sayings);
    return err;
}
