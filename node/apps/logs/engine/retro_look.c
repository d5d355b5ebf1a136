/* Checks whether the values of indicators have appeared in this agency's own logs. New indicators are looked up in order of
   arrival, a few milliseconds at a time. Each match is stored, and is an open matter until somebody acknowledges it. */
#include "node/apps/logs/engine/retro.h"

#include "crypto/units.h"
#include "gossip/codec/schema_table.h"
#include "gossip/statements/share.h"
#include "node/base/moment.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/address.h"
#include "node/formats/values/observable.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/blocking/verdicts.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#define TURN_MS  3    /* time limit of one step of looking up new indicators among the values from this agency's logs */
#define PAUSE_MS 5    /* pause between two steps of looking up new indicators among the values from this agency's logs */
#define NOTE_MS  5000 /* interval at which the cursor of the last indicator that was looked up is saved to the store */

#define DORMANT_MS   1000 /* interval at which dormant indicators are looked at again */
#define DORMANT_STEP 8    /* and how many of them */
#define CLEARED_MAX  64   /* a network with more cleared addresses in the logs counts as seen */

/* --- one value --- */

enum err retro_look(const struct engine *engine, struct observable value, struct retro_sum *out) {
    const struct retro *retro = retro_of(engine);
    *out = (struct retro_sum){0};
    for (size_t d = 0; d < retro->day_count; d++) {
        const struct retro_day *day = &retro->days[d];
        struct fingerprint_range range;
        uint64_t times = 0;
        if (!fingerprint_range(&range, day->hash_key, value)) return ERR_RANGE;
        for (size_t i = 0; i < day->count; i++) {
            uint64_t more;
            enum err err = observed_file_find(day->parts[i].file, range.first, range.last, &more);
            if (err != OK) return err;
            times += more;
        }
        if (times == 0) continue;
        if (out->days++ == 0) out->first_day = day->day;
        out->last_day = day->day;
        out->times += times;
    }
    return OK;
}

static void seen_offer(struct person_query *query, struct observable value, const struct retro_sum *sum) {
    char first[MOMENT_TEXT_BYTES], last[MOMENT_TEXT_BYTES];
    SCOPED struct buf line = {};
    moment_text(first, sum->first_day * DAY_MS);
    moment_text(last, sum->last_day * DAY_MS);
    observable_text(&line, value);
    buf_put_format(&line, ": %.10s", first);
    if (sum->days > 1) buf_put_format(&line, " ... %.10s", last);
    if (line.failed) query->err = ERR_MEMORY;
    (void)person_entry_goes(query, &(struct person_entry){"x-comity-seen-here", TLP_AMBER_STRICT, bytes_of_buf(&line),
                                                          .remedy = "comity observed erase DAY"});
}

enum err retro_person(struct person_query *query) {
    for (const struct observable *value = query->asked.list; value < query->asked.list + query->asked.count; value++) {
        struct retro_sum sum;
        const enum err err = value->kind != 0 ? retro_look(query->engine, *value, &sum) : ERR_RANGE;
        if (err != OK && err != ERR_RANGE) return err;
        if (err == OK && sum.days > 0) seen_offer(query, *value, &sum);
    }
    return OK;
}

/* --- indicators that arrive --- */

struct looking {
    struct engine *engine;
    /* the store batch that records which new indicators have a value that appeared in this agency's logs; null: none was found
       yet */
    struct store_batch *batch;
};

static bool was_seen(const struct engine *engine, uint64_t mark, struct bytes id) {
    for (size_t i = 0; i < seen_here_of(engine)->rows.count; i++) {
        struct retro_seen seen;
        if (seen_here_of(engine)->rows.rows[i].mark == mark &&
            schema_read(&seen, retro_seen_schema(), records_at(&seen_here_of(engine)->rows, i)) == OK &&
            bytes_equal(seen.object_id, id))
            return true;
    }
    return false;
}

static void seen_add(struct looking *looking, const struct object_view *view, struct observable value,
                     const struct retro_sum *sum) {
    struct engine *engine = looking->engine;
    struct records *rows = &seen_here_of(engine)->rows;
    struct marks marks;
    SCOPED struct buf text = {0}, row = {0};
    char about[ITEM_ID_BYTES_MAX + 1];
    if (!looking->batch) looking->batch = store_batch_new(engine->store);
    observable_text(&text, value);
    struct retro_seen seen = {.object_id = view->item.id,
                              .value = bytes_of_buf(&text),
                              .tlp = view->item.tlp,
                              .cursor = view->cursor,
                              .at_ms = engine_wall_ms(engine),
                              .first_day = sum->first_day,
                              .last_day = sum->last_day,
                              .days = sum->days,
                              .times = sum->times,
                              .unmarked = view->item.marks.size == 0};
    memcpy(seen.author, view->author, AGENCY_ID_BYTES);
    if (view->item.marks.size > 0 && marks_decode(&marks, view->item.marks) == OK && marks.group.size == HASH_BYTES)
        memcpy(seen.group_id, marks.group.data, HASH_BYTES);
    enum err err = retro_seen_write(&row, &seen);
    if (err == OK) err = records_add(rows, looking->batch, view->author, bytes_of_buf(&row));
    if (err == ERR_FULL) {
        size_t oldest = 0;
        while (rows->count < rows->max && memcmp(rows->rows[oldest].agency_id, view->author, AGENCY_ID_BYTES) != 0) oldest++;
        records_drop(rows, looking->batch, oldest);
        err = records_add(rows, looking->batch, view->author, bytes_of_buf(&row));
    }
    if (err == OK) {
        rows->rows[rows->count - 1].mark = store_id_mark(engine->store, view->item.id);
        snprintf(about, sizeof about, "%.*s", (int)view->item.id.size, (const char *)view->item.id.data);
        ledger_act(engine, looking->batch, NULL, "observed seen", about);
        retro_of(engine)->seen_total++;
    }
}

/* Finds the lowest IPv4 address from `from` on that was seen in the network. False: there is none. */
static bool address_next(const struct engine *engine, struct bytes network, uint64_t from, uint8_t out[static ADDRESS_IPV4_BYTES]) {
    struct retro_sum sum;
    const uint64_t end = get_be32(network.data) + (UINT64_C(1) << (32 - network.data[4]));
    uint8_t shortest = network.data[4];
    while (from < end) {
        uint8_t bits = shortest;
        while (from % (UINT64_C(1) << (32 - bits)) != 0) bits++;
        put_be32(out, (uint32_t)from);
        out[4] = bits;
        const bool seen =
            retro_look(engine, (struct observable){OBSERVABLE_IPV4, bytes_of(out, ADDRESS_IPV4_BYTES)}, &sum) == OK && sum.days > 0;
        if (seen && bits == 32) return true;
        if (seen)
            shortest = bits + 1;
        else
            from += UINT64_C(1) << (32 - bits);
    }
    return false;
}

/* True for an IPv4 network of which only addresses were seen that deserve no alarm, such as those that this agency calls benign. */
static bool only_cleared_seen(struct engine *engine, struct observable network) {
    struct verdict_reader reader;
    uint8_t address[ADDRESS_IPV4_BYTES];
    if (network.kind != OBSERVABLE_IPV4 || network.value.data[4] == 32) return false;
    verdict_reader_at(&reader, engine, POLICY_LOCAL, ~0u, NULL);
    uint64_t from = get_be32(network.value.data);
    for (int i = 0; i < CLEARED_MAX; i++) {
        struct value_verdict verdict = {0};
        if (!address_next(engine, network.value, from, address)) return i > 0;
        verdict_of_value(&reader, (struct observable){OBSERVABLE_IPV4, bytes_of(address, sizeof address)}, &verdict);
        if (verdict_alarms(verdict.reason)) return false;
        from = (uint64_t)get_be32(address) + 1;
    }
    return false;
}

/* True for the reasons that can end while the indicator stays as it is. */
static bool may_end(enum verdict_reason reason) {
    return reason == VERDICT_NOT_YET_VALID || reason == VERDICT_NEVER_BLOCK || reason == VERDICT_OWN_REVOKED ||
           verdict_word_of(reason) == VERDICT_HARMLESS;
}

/* Finds the indicator's most frequently seen value among those that deserve an alarm. True: the indicator is dormant, because a
   value was seen that may deserve one later. */
static bool indicator_look(struct looking *looking, const struct object_view *view) {
    struct engine *engine = looking->engine;
    struct retro_sum best = {0}, sum;
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    size_t which = 0;
    /* whether the verdicts on the indicator's values are computed; that is done only once a value is found in this agency's logs,
       which is rare */
    bool weighed = false;
    bool dormant = false;
    if (!claim_possible(&view->item)) return false;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        if (retro_look(engine, view->item.observables[i], &sum) != OK || sum.times <= best.times) continue;
        if (!weighed && !verdict_weigh_here(engine, view, reasons)) return false;
        weighed = true;
        const enum verdict_reason reason = (enum verdict_reason)reasons[i];
        const bool cleared = verdict_alarms(reason) && only_cleared_seen(engine, view->item.observables[i]);
        dormant |= cleared || may_end(reason);
        if (cleared || !verdict_alarms(reason)) continue;
        best = sum;
        which = i;
    }
    if (best.days == 0) return dormant;
    if (!was_seen(engine, store_id_mark(engine->store, view->item.id), view->item.id))
        seen_add(looking, view, view->item.observables[which], &best);
    return false;
}

static void dormant_drop(struct retro *retro, size_t at) {
    memmove(&retro->dormant[at], &retro->dormant[at + 1], (--retro->dormant_count - at) * sizeof *retro->dormant);
}

static void dormant_add(struct retro *retro, uint64_t cursor) {
    for (size_t i = 0; i < retro->dormant_count; i++)
        if (retro->dormant[i] == cursor) return;
    if (retro->dormant_count == OBSERVED_DORMANT_MAX) dormant_drop(retro, 0);
    retro->dormant[retro->dormant_count++] = cursor;
}

/* Looks at the next few dormant indicators again. */
static void dormant_look(struct looking *looking, uint64_t now_ms) {
    struct retro *retro = retro_of(looking->engine);
    struct object_view view;
    SCOPED struct buf copy = {0};
    if (now_ms < retro->dormant_due_ms) return;
    retro->dormant_due_ms = now_ms + DORMANT_MS;
    if (retro->dormant_at >= retro->dormant_count) retro->dormant_at = 0;
    for (int i = 0; i < DORMANT_STEP && retro->dormant_at < retro->dormant_count; i++) {
        const struct read_mark mark = store_read_mark(looking->engine->store);
        const bool dormant = object_copy_at(looking->engine, &view, &copy, retro->dormant[retro->dormant_at]) == OK &&
                             indicator_look(looking, &view);
        if (dormant || store_read_since(looking->engine->store, mark) != OK)
            retro->dormant_at++;
        else
            dormant_drop(retro, retro->dormant_at);
    }
}

static void position_keep(struct looking *looking, uint64_t now_ms) {
    struct engine *engine = looking->engine;
    struct retro *retro = retro_of(engine);
    /* What was missed is looked up after a restart too. */
    const uint64_t at =
        retro->looked.err != OK && retro->looked.missed <= retro->looked.after ? retro->looked.missed - 1 : retro->looked.after;
    const bool due = at != retro->noted_at && now_ms >= retro->note_due_ms;
    if (due && !looking->batch) looking->batch = store_batch_new(engine->store);
    if (!looking->batch) return;
    rows_put_numbers(looking->batch, ROW_KEY(ROW_OBSERVED_AT), &at, 1);
    store_commit(engine->store, looking->batch, 0);
    retro->noted_at = at;
    retro->note_due_ms = now_ms + NOTE_MS;
}

void retro_look_work(struct engine *engine) {
    struct retro *retro = retro_of(engine);
    struct looking looking = {.engine = engine};
    uint64_t now_ms = engine_monotonic_ms(engine);
    struct object_view view;
    if (retro->window == 0 || engine->replaying) return;
    (void)follow_mended(engine, &retro->looked);
    if (now_ms >= retro->late_ms + OBSERVED_LATE_MS) {
        retro->late[1] = retro->late[0];
        retro->late[0] = retro->looked.after;
        retro->late_ms = now_ms;
    }
    if (now_ms < retro->look_due_ms) {
        engine_wake_at(engine, retro->look_due_ms);
        return;
    }
    dormant_look(&looking, now_ms);
    struct walk walk = follow_walk(engine, &retro->looked, WALK_OBJECTS);
    walk.end_ms = now_ms + TURN_MS;
    while (walk_next(&walk, &view))
        if (indicator_look(&looking, &view)) dormant_add(retro, view.cursor);
    follow_end(&retro->looked, &walk);
    position_keep(&looking, now_ms);
    if (!walk.done) {
        retro->look_due_ms = now_ms + TURN_MS + PAUSE_MS;
        engine_wake_at(engine, retro->look_due_ms);
    }
}

/* --- withdrawals and matters --- */

void retro_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *withdrawn) {
    if (seen_here_of(engine)->rows.count == 0) return;
    uint64_t mark = store_id_mark(engine->store, withdrawn->item->id);
    for (size_t i = seen_here_of(engine)->rows.count; i > 0; i--)
        if (seen_here_of(engine)->rows.rows[i - 1].mark == mark) records_drop(&seen_here_of(engine)->rows, batch, i - 1);
}

void retro_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct records *rows = &seen_here_of(engine)->rows;
    for (size_t i = 0; i < rows->count; i++) {
        struct retro_seen seen;
        if (schema_read(&seen, retro_seen_schema(), records_at(rows, i)) != OK) continue;
        struct matter matter = {.source = retro_secrecy(engine, &seen), .once = true, .since_ms = seen.at_ms};
        const struct retro_sum sum = {seen.first_day, seen.last_day, seen.days, seen.times};
        char when[120];
        memcpy(matter.agency_id, seen.author, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_SEEN, "%llu", (unsigned long long)rows->rows[i].number);
        retro_sum_text(when, sizeof when, &sum);
        matter_cause(&matter, sum.days == 1 ? "seen.day" : "seen.days", "%.*s, which %s reports, was seen here %s",
                     (int)seen.value.size, (const char *)seen.value.data, engine_agency_name(engine, seen.author), when);
        const uint64_t parts[] = {sum.first_day, sum.last_day, sum.days, observed_often(sum.times)};
        for (size_t at = 0; at < countof(parts); at++) matter_value(&matter, "%llu", (unsigned long long)parts[at]);
        if (matter_word_good(seen.value))
            matter_command(&matter, "comity search %.*s", (int)seen.value.size, (const char *)seen.value.data);
        else
            matter_command(&matter, "comity get %.*s", (int)seen.object_id.size, (const char *)seen.object_id.data);
        matter_subject(&matter, ABOUT_VALUE, seen.value, 0);
        if (!matter.subject_id[0]) matter_subject(&matter, ABOUT_OBJECT, seen.object_id, 0);
        visitor->visit(visitor->context, &matter);
    }
}
