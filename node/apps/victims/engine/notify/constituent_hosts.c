#include "node/apps/victims/engine/notify/constituent_hosts.h"

#include "node/apps/victims/engine/notify/finding_states.h"
#include "node/apps/victims/engine/notify/host_survey.h"
#include "node/apps/victims/engine/notify/owner_marks.h"
#include "node/formats/affected/finding_shown.h"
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
        for (size_t i = 0; err == OK && i < survey.count; i++) visit(context, &survey.pairs[i]);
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

/* --- the problems --- */

struct sampling {
    struct summing sum;
    struct hashtable samples; /* one pair for each problem */
    bool failed;
};

static void pair_sample(void *context, const struct surveyed *pair) {
    struct sampling *sampling = context;
    if (pair->state == HOST_NOT_OURS || sampling->sum.skips(sampling->sum.context, pair->host)) return;
    const uint64_t key = hashtable_hash(bytes_of((const uint8_t *)&pair->problem, sizeof pair->problem));
    struct surveyed *sample = hashtable_put(&sampling->samples, sizeof *sample, key);
    sampling->failed |= !sample;
    if (!sample || sample->cursor > pair->cursor) return;
    *sample = *pair;
    sample->key = key;
}

enum err constituent_hosts_problems(struct engine *engine, uint64_t constituent, constituent_host_skips *skips, void *context,
                                    struct hashtable *out) {
    struct finding_sight sight;
    struct finding_reader reader = {};
    struct sampling sampling = {.sum = {skips, context, nullptr}};
    enum err err = pairs_each(engine, &sight, constituent, pair_sample, &sampling);
    for (const struct surveyed *pair = nullptr; err == OK && (pair = hashtable_each(&sampling.samples, pair));) {
        struct problem_name name;
        struct finding row;
        err = surveyed_read(pair, &sight, &reader, &row, &name);
        if (err == OK && row.account.size == 0 && constituent_owns(engine, constituent, &row)) {
            const char *const words[] = {name.text, row.type->name, row.type->class_name};
            for (size_t i = 0; i < countof(words); i++)
                sampling.failed |= hashtable_note(out, hashtable_hash(bytes_of_text(words[i]))) == ERR_MEMORY;
        }
        if (err == ERR_NOT_FOUND) err = OK;
    }
    finding_reader_free(&reader);
    hashtable_free(&sampling.samples);
    return err == OK && sampling.failed ? ERR_MEMORY : err;
}

/* --- a host's rows --- */

struct host_rows {
    struct engine *engine;
    struct finding_sight sight;
    struct finding_reader reader;
    uint64_t constituent;
};

/* The row itself says whose it is: the index may still be following a changed table. False: no constituent sees it. */
static bool row_read(struct host_rows *rows, const struct indexed_part *part, const struct finding_entry *entry,
                     struct finding *row) {
    struct object_view view;
    return object_view_at(rows->engine, &view, part->cursor) == OK && finding_sight_part(&rows->sight, &view) &&
           finding_entry_read(&rows->reader, &view.item, part, entry->span, row) == OK && row->account.size == 0;
}

#define URLS_MAX      20
#define URL_ROWS_READ 200 /* of one host and problem, the newest */

struct placed_entry {
    const struct indexed_part *part;
    struct finding_entry entry;
};

struct seeking {
    const struct surveyed *pair;
    struct placed_entry ring[URL_ROWS_READ];
    size_t count;
};

static bool posting_seek(void *context, struct posting posting) {
    struct seeking *seeking = context;
    for (struct finding_entry entry; posting_next(&posting, &entry);)
        if (entry.problem == seeking->pair->problem && entry.owner == seeking->pair->owner)
            seeking->ring[seeking->count++ % URL_ROWS_READ] = (struct placed_entry){posting.part, entry};
    return true;
}

/* One host may have several false pages, and each is a row. */
static enum err urls_put(struct buf *out, struct host_rows *rows, const struct surveyed *pair) {
    struct seeking seeking = {.pair = pair};
    struct hashtable had = {};
    const enum err err = postings_each(rows->engine, ROW_FINDINGS_BY, pair->host, 0, posting_seek, &seeking);
    for (size_t i = 1; err == OK && i <= MIN(seeking.count, URL_ROWS_READ) && had.count < URLS_MAX; i++) {
        const struct placed_entry *each = &seeking.ring[(seeking.count - i) % URL_ROWS_READ];
        struct finding row;
        if (!row_read(rows, each->part, &each->entry, &row) || !constituent_owns(rows->engine, rows->constituent, &row)) continue;
        const struct bytes url = finding_shown_url(&row);
        if (url.size == 0 || hashtable_note(&had, hashtable_hash(url)) != OK) continue;
        buf_put(out, url);
        buf_put_u8(out, '\n');
    }
    hashtable_free(&had);
    return err == OK ? buf_result(out) : err;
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
    struct host_rows rows = {.engine = engine, .constituent = constituent};
    SCOPED struct buf text = {0}, urls = {0};
    finding_sight_public(&rows.sight, engine);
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
        buf_clear(&urls);
        if (err == OK && finding_shown_url(&row).size > 0) err = urls_put(&urls, &rows, pair);
        if (err == OK &&
            !visit(context, &(struct constituent_host){pair->host, pair->problem, pair->state, pair->news_ms, bytes_of_buf(&text),
                                                       finding_shown_problem(&name), &row, bytes_of_buf(&urls)}))
            break;
    }
    *total = listing.total;
    finding_reader_free(&reader);
    finding_reader_free(&rows.reader);
    buf_free(&listing.pairs);
    return err;
}

/* --- marking --- */

struct marking {
    struct host_rows rows;
    const struct host_problem *chosen;
    enum finding_state state;
    /* Of the chosen host: */
    bool found;
    bool shared;      /* a row waits for another constituent's answer */
    uint64_t seen_ms; /* the latest time of such a row */
    struct buf answers;
};

/* Has each other constituent of the row disowned the host or, if this answer is "fixed", fixed the problem since? */
static bool others_agree(const struct marking *marking, const struct finding *row, const struct finding_entry *entry) {
    const struct engine *engine = marking->rows.engine;
    const uint64_t *owners;
    for (size_t i = constituents_of_row(engine, row, &owners); i-- > 0;) {
        const bool fixed = marking->state == FINDING_HANDLED &&
                           owner_mark_ms(engine, (struct owned){owners[i], entry->host, entry->problem}) >= row->seen_ms;
        if (owners[i] != marking->rows.constituent && !fixed &&
            owner_mark_ms(engine, (struct owned){owners[i], entry->host, OWNER_DISOWNS}) == 0)
            return false;
    }
    return true;
}

/* A person's "not ours" here is not overwritten. That mark stops the whole host, so it also waits for rows that are only another
   constituent's. */
static bool posting_mark(void *context, struct posting posting) {
    struct marking *marking = context;
    const bool disowns = marking->state == FINDING_NOT_OURS;
    struct finding_entry entry;
    struct finding row;
    while (posting_next(&posting, &entry)) {
        const struct row_mark mark = indexed_mark(posting.part, entry.row);
        const bool stays = mark.state == marking->state || (mark.state == FINDING_NOT_OURS && !disowns);
        const struct row_answer answer = {posting.part->cursor, entry.row, row_mark_of(0, (uint8_t)marking->state)};
        if (!disowns && entry.problem != marking->chosen->problem) continue;
        if ((stays && marking->found) || !row_read(&marking->rows, posting.part, &entry, &row)) continue;
        const bool theirs = constituent_owns(marking->rows.engine, marking->rows.constituent, &row);
        marking->found |= theirs;
        if (stays || (!theirs && !disowns)) continue;
        if (!others_agree(marking, &row, &entry)) {
            marking->shared = true;
            marking->seen_ms = MAX(marking->seen_ms, row.seen_ms);
        } else if (theirs) {
            buf_put_raw(&marking->answers, &answer, sizeof answer);
        }
    }
    return true;
}

static enum err host_mark(struct marking *marking, struct store_batch *batch) {
    struct engine *engine = marking->rows.engine;
    const bool disowns = marking->state == FINDING_NOT_OURS;
    const size_t before = marking->answers.size;
    marking->found = marking->shared = false;
    marking->seen_ms = engine_wall_ms(engine);
    const enum err err = postings_each(engine, ROW_FINDINGS_BY, marking->chosen->host, 0, posting_mark, marking);
    if (err != OK || !marking->found || !marking->shared) return err;
    if (disowns) marking->answers.size = before;
    const struct owned owned = {marking->rows.constituent, marking->chosen->host,
                                disowns ? OWNER_DISOWNS : marking->chosen->problem};
    return owner_mark_put(engine, batch, owned,
                          disowns ? engine_wall_ms(engine) : MIN(marking->seen_ms, engine_wall_ms(engine) + DAY_MS));
}

enum err constituent_hosts_mark(struct engine *engine, uint64_t constituent, const struct host_problem *chosen, size_t count,
                                enum finding_state state, size_t *marked) {
    struct marking marking = {.rows = {.engine = engine, .constituent = constituent}, .state = state};
    enum err err = finding_index_settle(engine);
    const struct read_mark mark = store_read_mark(engine->store);
    struct store_batch *batch = store_batch_new(engine->store);
    finding_sight_public(&marking.rows.sight, engine);
    *marked = 0;
    for (size_t i = 0; err == OK && i < count; i++) {
        marking.chosen = &chosen[i];
        err = host_mark(&marking, batch);
        *marked += marking.found;
    }
    if (err == OK) err = store_read_since(engine->store, mark);
    if (err == OK) err = finding_answers_say(engine, batch, &marking.answers);
    store_commit(engine->store, batch, 0);
    if (err == OK) err = notifications_count(engine);
    finding_reader_free(&marking.rows.reader);
    buf_free(&marking.answers);
    return err;
}
