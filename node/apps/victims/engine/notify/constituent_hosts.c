#include "node/apps/victims/engine/notify/constituent_hosts.h"

#include "node/apps/victims/engine/notify/finding_states.h"
#include "node/apps/victims/engine/notify/host_survey.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/read_failures.h"

#include <stdlib.h>
#include <sys/param.h>

/* Visits the constituent's pairs. */
typedef void pair_visit(void *context, const struct surveyed *pair);
static enum err pairs_each(struct engine *engine, struct finding_sight *sight, uint64_t constituent, pair_visit *visit,
                           void *context) {
    struct host_survey survey = {0};
    enum err err = finding_index_settle(engine);
    finding_sight_public(sight, engine);
    host_survey_of_constituent(&survey, engine, constituent);
    do {
        while (err == OK && !survey.passed) err = host_survey_turn(&survey, sight);
        for (const struct surveyed *pair = NULL; err == OK && (pair = hashtable_each(&survey.pairs, pair));) visit(context, pair);
    } while (err == OK && host_survey_again(&survey));
    host_survey_free(&survey);
    return err;
}

bool constituent_hosts_complete(const struct engine *engine) { return finding_index_complete(engine); }

/* --- the sum --- */

struct summing {
    constituent_host_skips *skips;
    void *context;
    struct constituent_sum *out;
};

static void pair_sum(void *context, const struct surveyed *pair) {
    const struct summing *summing = context;
    if (summing->skips && summing->skips(summing->context, pair->host)) return;
    summing->out->counts[pair->state]++;
    if (pair->state <= HOST_OPEN) summing->out->news_ms = MAX(summing->out->news_ms, pair->news_ms);
}

enum err constituent_hosts_sum(struct engine *engine, uint64_t constituent, constituent_host_skips *skips, void *context,
                               struct constituent_sum *out) {
    struct finding_sight sight;
    *out = (struct constituent_sum){0};
    return pairs_each(engine, &sight, constituent, pair_sum, &(struct summing){skips, context, out});
}

/* --- the list --- */

struct listing {
    struct buf pairs;
    size_t most, total;
};

static int pressing_first(const void *a, const void *b) {
    const struct surveyed *x = a, *y = b;
    if (x->state != y->state) return x->state < y->state ? -1 : 1;
    return x->cursor != y->cursor ? (x->cursor < y->cursor) - (x->cursor > y->cursor) : (x->key > y->key) - (x->key < y->key);
}

static void listing_cut(struct listing *listing) {
    const size_t count = listing->pairs.size / sizeof(struct surveyed);
    if (count > 1) qsort(listing->pairs.data, count, sizeof(struct surveyed), pressing_first);
    listing->pairs.size = MIN(count, listing->most) * sizeof(struct surveyed);
}

static void pair_list(void *context, const struct surveyed *pair) {
    struct listing *listing = context;
    buf_put_raw(&listing->pairs, pair, sizeof *pair);
    listing->total++;
    if (listing->pairs.size / sizeof *pair / 2 > listing->most) listing_cut(listing);
}

enum err constituent_hosts_each(struct engine *engine, uint64_t constituent, size_t most, constituent_host_visit *visit,
                                void *context, size_t *total) {
    struct finding_sight sight;
    struct listing listing = {.most = most};
    struct finding_reader reader = {0};
    SCOPED struct buf text = {0};
    enum err err = pairs_each(engine, &sight, constituent, pair_list, &listing);
    listing_cut(&listing);
    if (err == OK) err = buf_result(&listing.pairs);
    for (size_t at = 0; err == OK && at < listing.pairs.size; at += sizeof(struct surveyed)) {
        const struct surveyed *pair = (const struct surveyed *)(void *)(listing.pairs.data + at);
        struct problem_name name;
        struct finding row;
        err = surveyed_read(pair, &sight, &reader, &row, &name);
        if (err == ERR_NOT_FOUND || (err == OK && (row.account.size > 0 || !constituent_owns(engine, constituent, &row)))) {
            listing.total--;
            err = OK;
            continue;
        }
        buf_clear(&text);
        if (err == OK) finding_host_text(&text, &row);
        if (err == OK) err = buf_result(&text);
        if (err == OK && !visit(context, &(struct constituent_host){pair->host, pair->problem, pair->state, pair->news_ms,
                                                                    bytes_of_buf(&text), bytes_of_text(name.text), &row}))
            break;
    }
    *total = listing.total;
    finding_reader_free(&reader);
    buf_free(&listing.pairs);
    return err;
}

/* --- marking --- */

struct marking {
    struct engine *engine;
    struct finding_sight sight;
    struct finding_reader reader;
    uint64_t constituent;
    const struct host_problem *chosen;
    enum finding_state state;
    bool found;
    struct buf answers;
};

/* The row itself says whose it is: the index may still be following a changed table. */
static bool is_theirs(struct marking *marking, const struct indexed_part *part, const struct finding_entry *entry) {
    struct object_view view;
    struct finding row;
    return object_view_at(marking->engine, &view, part->cursor) == OK && finding_sight_part(&marking->sight, &view) &&
           finding_entry_read(&marking->reader, &view.item, part, entry->span, &row) == OK && row.account.size == 0 &&
           constituent_owns(marking->engine, marking->constituent, &row);
}

/* A person's "not ours" here is not overwritten. */
static bool posting_mark(void *context, struct posting posting) {
    struct marking *marking = context;
    struct finding_entry entry;
    while (posting_next(&posting, &entry)) {
        const struct row_mark mark = indexed_mark(posting.part, entry.row);
        const bool stays = mark.state == marking->state || (mark.state == FINDING_NOT_OURS && marking->state == FINDING_HANDLED);
        const struct row_answer answer = {posting.part->cursor, entry.row, row_mark_of(0, (uint8_t)marking->state)};
        if (marking->state != FINDING_NOT_OURS && entry.problem != marking->chosen->problem) continue;
        if ((stays && marking->found) || !is_theirs(marking, posting.part, &entry)) continue;
        marking->found = true;
        if (!stays) buf_put_raw(&marking->answers, &answer, sizeof answer);
    }
    return true;
}

enum err constituent_hosts_mark(struct engine *engine, uint64_t constituent, const struct host_problem *chosen, size_t count,
                                enum finding_state state, size_t *marked) {
    struct marking marking = {.engine = engine, .constituent = constituent, .state = state};
    enum err err = finding_index_settle(engine);
    const struct read_mark mark = store_read_mark(engine->store);
    finding_sight_public(&marking.sight, engine);
    *marked = 0;
    for (size_t i = 0; err == OK && i < count; i++) {
        marking.chosen = &chosen[i];
        marking.found = false;
        err = postings_each(engine, ROW_FINDINGS_BY, chosen[i].host, 0, posting_mark, &marking);
        *marked += marking.found;
    }
    if (err == OK) err = store_read_since(engine->store, mark);
    if (err == OK && (marking.answers.size > 0 || marking.answers.failed)) {
        struct store_batch *batch = store_batch_new(engine->store);
        err = finding_answers_say(engine, batch, &marking.answers);
        store_commit(engine->store, batch, 0);
    }
    if (err == OK) err = notifications_count(engine);
    finding_reader_free(&marking.reader);
    buf_free(&marking.answers);
    return err;
}
