/* The job that keeps the index of findings (finding_index.h) in step with the parts, their marks and the constituents. */
#include "node/apps/victims/engine/notify/disowned.h"
#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/engine/notify/finding_states.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/store/store_charge.h"

#include <stdlib.h>
#include <sys/param.h>

#define TURN_ROWS    1200 /* a part costs as much as PART_ROWS more */
#define PART_ROWS    10
#define SETTLE_TURNS 4
#define RETRY_MS     30000
#define KEPT_BYTES   (1u << 20)
#define REST_MS      1000

/* A ROW_INDEXED_TERMS has the node that is charged for the postings, their bytes (8), and for each its kind (1) and term (8). */
#define TERMS_HEAD_BYTES (NODE_ID_BYTES + 8)
#define KEY_BYTES        50 /* what a posting costs beside its entries */

/* An entry under one of its terms. */
struct filed {
    uint64_t term;
    uint32_t order;
    uint8_t problem, width; /* `problem`: it goes to ROW_FINDINGS_OF */
    bool stored;            /* the part has a posting under this term already; set in one of its entries */
    uint8_t entry[ENTRY_BYTES];
};

struct pair {
    uint64_t key;
    struct host_history history;
};

struct turn {
    struct engine *engine;
    struct store_batch *batch;
    struct finding_reader reader;
    struct finding_earlier earlier;
    struct buf filed, value, terms, claims;
    struct hashtable pairs, essences; /* of this turn's rows, which the store does not have yet */
    struct disowning disowning;
    struct buf answers; /* struct row_answer */
    struct problem_name names[ROW_PROBLEMS_MAX];
    /* of the part at hand */
    const struct object_view *view;
    struct indexed_part *part;
    struct part_stamp stamp;
    uint64_t replaced[FINDING_EARLIER_MAX]; /* the marks of the parts in whose place it stands */
    uint64_t kept_host;                     /* whose earlier postings `kept` has; 0: nobody's */
    struct buf kept;                        /* a struct posting and its entries, in turn */
};

/* --- writing and dropping postings --- */

static void file(struct turn *turn, uint64_t term, bool problem, size_t width, const struct finding_entry *entry) {
    struct filed filed = {term, (uint32_t)(turn->filed.size / sizeof filed), problem, (uint8_t)width, false, {0}};
    finding_entry_write(filed.entry, entry);
    buf_put_raw(&turn->filed, &filed, sizeof filed);
}

static int filed_compare(const void *a, const void *b) {
    const struct filed *x = a, *y = b;
    return x->term != y->term ? (x->term > y->term) - (x->term < y->term) : (x->order > y->order) - (x->order < y->order);
}

static struct row_key posting_key(bool problem, uint64_t term, uint64_t cursor) {
    return problem ? ROW_KEY(ROW_FINDINGS_OF, term, cursor) : ROW_KEY(ROW_FINDINGS_BY, term, cursor);
}

static int term_compare(const void *term, const void *filed) {
    const uint64_t one = *(const uint64_t *)term, other = ((const struct filed *)filed)->term;
    return (one > other) - (one < other);
}

/* Drops those that are not among `filed`, which is sorted. */
static enum err postings_drop(struct turn *turn, const struct indexed_part *part, struct filed *filed, size_t count) {
    buf_clear(&turn->terms);
    if (part->stamp.kind == 0) return OK;
    const enum err err = rows_get(turn->engine->store, ROW_KEY(ROW_INDEXED_TERMS, part->cursor), &turn->terms, NULL);
    if (err != OK) return err;
    if (turn->terms.size >= TERMS_HEAD_BYTES)
        store_batch_charge(turn->batch, turn->terms.data, -(int64_t)get_be64(turn->terms.data + NODE_ID_BYTES));
    for (size_t at = TERMS_HEAD_BYTES; at + 9 <= turn->terms.size; at += 9) {
        const uint64_t term = get_be64(turn->terms.data + at + 1);
        struct filed *stays = count > 0 ? bsearch(&term, filed, count, sizeof *filed, term_compare) : nullptr;
        if (stays)
            stays->stored = true;
        else
            rows_drop(turn->batch, posting_key(turn->terms.data[at], term, part->cursor));
    }
    rows_drop(turn->batch, ROW_KEY(ROW_INDEXED_TERMS, part->cursor));
    return OK;
}

/* An entry that has only its place does not depend on the constituents. */
static enum err postings_put(struct turn *turn) {
    struct filed *filed = (struct filed *)(void *)turn->filed.data;
    const size_t count = turn->filed.size / sizeof *filed;
    if (turn->filed.failed) return ERR_MEMORY;
    if (count > 0) qsort(filed, count, sizeof *filed, filed_compare);
    const enum err err = postings_drop(turn, turn->part, filed, count);
    if (err != OK || count == 0) return err;
    uint64_t bytes = 0;
    buf_clear(&turn->terms);
    buf_put_raw(&turn->terms, turn->view->head.node_id, NODE_ID_BYTES);
    buf_put_u64(&turn->terms, 0);
    for (size_t i = 0; i < count;) {
        const struct filed *first = &filed[i];
        buf_clear(&turn->value);
        buf_put_u8(&turn->value, first->width);
        bool stored = false;
        for (; i < count && filed[i].term == first->term; i++) {
            buf_put_raw(&turn->value, filed[i].entry, first->width);
            stored |= filed[i].stored;
        }
        turn->terms.failed |= turn->value.failed;
        if (!stored || first->width != ENTRY_PLACE_BYTES)
            rows_put(turn->batch, posting_key(first->problem, first->term, turn->part->cursor), bytes_of_buf(&turn->value));
        buf_put_u8(&turn->terms, first->problem);
        buf_put_u64(&turn->terms, first->term);
        bytes += KEY_BYTES + turn->value.size;
    }
    if (turn->terms.failed) return ERR_MEMORY;
    put_be64(turn->terms.data + NODE_ID_BYTES, bytes);
    store_batch_charge(turn->batch, turn->view->head.node_id, (int64_t)bytes);
    rows_put(turn->batch, ROW_KEY(ROW_INDEXED_TERMS, turn->part->cursor), bytes_of_buf(&turn->terms));
    return OK;
}

/* --- what a row means after the earlier ones --- */

struct looking {
    struct turn *turn;
    const struct finding_entry *entry;
    struct host_history history;
    bool repeat;
    bool of_owner; /* only the rows of the entry's constituent count */
};

/* Only parts of the same kind count, or a matter's number would betray rows that its reader may not see. */
static bool earlier_note(void *context, struct posting posting) {
    struct looking *looking = context;
    const struct turn *turn = looking->turn;
    struct finding_entry entry;
    bool counts = posting.part->stamp.kind == turn->stamp.kind;
    if (posting.part->cursor >= turn->part->cursor) return false;
    for (size_t i = 0; i < turn->earlier.count; i++) counts &= posting.part->mark != turn->replaced[i];
    while (posting_next(&posting, &entry)) {
        looking->repeat |= entry.essence == looking->entry->essence;
        if (counts && entry.problem == looking->entry->problem && (!looking->of_owner || entry.owner == looking->entry->owner))
            host_history_add(&looking->history, entry.seen_ms, posting.part->arrived_ms, indexed_mark(posting.part, entry.row));
    }
    return true;
}

static bool posting_keep(void *context, struct posting posting) {
    struct turn *turn = context;
    if (posting.part->cursor >= turn->part->cursor) return false;
    buf_put_raw(&turn->kept, &posting, sizeof posting);
    buf_put(&turn->kept, posting.entries);
    return turn->kept.size < KEPT_BYTES;
}

/* A row may have many problems, and a sinkhole has many rows of a host together. They share one reading of the store. */
static enum err earlier_look(struct looking *looking) {
    struct turn *turn = looking->turn;
    const uint64_t host = looking->entry->host;
    if (turn->kept_host != host) {
        turn->kept_host = 0;
        buf_clear(&turn->kept);
        const enum err err = postings_each(turn->engine, ROW_FINDINGS_BY, host, 0, posting_keep, turn);
        if (err != OK || turn->kept.failed) return err != OK ? err : ERR_MEMORY;
        turn->kept_host = host;
    }
    if (turn->kept.size >= KEPT_BYTES) return postings_each(turn->engine, ROW_FINDINGS_BY, host, 0, earlier_note, looking);
    struct posting posting;
    for (size_t at = 0; at < turn->kept.size; at += sizeof posting + posting.entries.size) {
        memcpy(&posting, turn->kept.data + at, sizeof posting);
        posting.entries.data = turn->kept.data + at + sizeof posting;
        (void)earlier_note(looking, posting);
    }
    return OK;
}

/* Clears *answered unless somebody has said "fixed" of this host and problem. */
static enum err news_note(struct turn *turn, const struct finding_entry *entry, bool *answered) {
    const uint64_t arrived_ms = turn->part->arrived_ms;
    struct looking looking = {.turn = turn, .entry = entry};
    struct pair *pair = hashtable_put(&turn->pairs, sizeof *pair, entry->host ^ entry->problem ^ turn->stamp.kind);
    const enum err err = pair ? earlier_look(&looking) : ERR_MEMORY;
    if (err != OK) return err;
    if (pair->history.arrived_ms == 0 || turn->earlier.count > 0) pair->history = looking.history;
    *answered &= host_history_fixed(&looking.history);
    const enum host_news news = host_news_of(&pair->history, entry->seen_ms, arrived_ms);
    host_history_add(&pair->history, entry->seen_ms, arrived_ms, indexed_mark(turn->part, entry->row));
    turn->stamp.returned += news == HOST_RETURNED && !row_set_has(&turn->stamp.news, entry->row);
    if (news != HOST_KNOWN) row_set_add(&turn->stamp.news, entry->row);
    if (looking.repeat) row_set_add(&turn->stamp.repeats, entry->row);
    return OK;
}

static void answer_add(struct turn *turn, size_t row, struct row_mark mark) {
    const struct row_answer answer = {turn->part->cursor, row, mark};
    if (mark.state != FINDING_UNSAID && indexed_mark(turn->part, row).state == FINDING_UNSAID)
        buf_put_raw(&turn->answers, &answer, sizeof answer);
}

/* A report may come days after its scan. A row that was seen before each of its constituents said "fixed" of each of its problems
   is handled, as of that answer. */
static enum err late_note(struct turn *turn, const struct finding *row, struct finding_entry entry, size_t name_count) {
    const uint64_t *owners;
    const size_t owner_count = constituents_of_row(turn->engine, row, &owners);
    uint64_t fixed_ms = UINT64_MAX;
    for (size_t i = 0; i < name_count * MAX(owner_count, 1); i++) {
        struct looking looking = {.turn = turn, .entry = &entry, .of_owner = owner_count > 0};
        entry.problem = finding_problem_key(turn->engine, row, &turn->names[i % name_count]);
        entry.owner = owner_count > 0 ? owners[i / name_count] : 0;
        const enum err err = earlier_look(&looking);
        if (err != OK || !host_history_fixed(&looking.history) || looking.history.fixed_ms < row->seen_ms) return err;
        fixed_ms = MIN(fixed_ms, looking.history.fixed_ms);
    }
    answer_add(turn, entry.row, row_mark_of(fixed_ms, FINDING_HANDLED));
    return OK;
}

/* A row that is indexed for the first time. If this agency has disowned its host, the sender hears that again. */
static enum err first_note(struct turn *turn, const struct finding_entry *entry) {
    struct row_mark said;
    const enum err known = hashtable_note(&turn->essences, entry->host ^ entry->essence);
    if (known == ERR_MEMORY) return known;
    if (known == ERR_EXISTS) row_set_add(&turn->stamp.repeats, entry->row);
    const uint64_t key = disowned_key(turn->engine, finding_sender(turn->engine, turn->view), turn->engine->agency_id, entry->host);
    const enum err err = disowning_get(&turn->disowning, turn->engine, key, &said);
    if (err == OK && said.state == FINDING_NOT_OURS) answer_add(turn, entry->row, said);
    return err;
}

/* The rows that an erasure has left keep their marks. */
static enum err marks_inherit(struct turn *turn) {
    struct finding_states states = {0};
    const enum err err = turn->earlier.count > 0 ? finding_states_load(&states, turn->engine, turn->part->notification) : OK;
    for (size_t i = 0; err == OK && i < turn->earlier.count; i++) {
        size_t count;
        const struct row_mark *marks = finding_states_of(&states, turn->replaced[i], &count);
        for (size_t row = 0; row < turn->reader.count; row++)
            if (turn->earlier.list[i].places[row] < count) answer_add(turn, row, marks[turn->earlier.list[i].places[row]]);
    }
    finding_states_free(&states);
    return err;
}

/* --- one part --- */

static enum err row_file(struct turn *turn, size_t index, const struct finding *row, uint64_t host) {
    struct engine *engine = turn->engine;
    const uint64_t *owners;
    uint64_t scopes[ROW_SCOPES_MAX];
    const bool first = turn->part->stamp.kind == 0;
    const size_t owner_count = constituents_of_row(engine, row, &owners), name_count = finding_problems(turn->names, row);
    struct finding_entry entry = {.row = index,
                                  .span = finding_reader_span(&turn->reader, &turn->view->item, index),
                                  .host = host,
                                  .owner = owner_count > 0 ? owners[0] : 0,
                                  .seen_ms = row->seen_ms,
                                  .essence = finding_essence_key(engine, finding_sender(turn->engine, turn->view), row)};
    const size_t answers = turn->answers.size;
    enum err err = first ? first_note(turn, &entry) : OK;
    bool answered = first && turn->answers.size == answers && turn->earlier.count == 0;
    turn->stamp.newest_ms = MAX(turn->stamp.newest_ms, row->seen_ms);
    for (size_t i = 0; i < owner_count; i++) turn->stamp.owners += finding_term_owner(engine, owners[i]) * (2 * index + 1) + i;
    for (size_t i = finding_terms_of_row(scopes, engine, row); i-- > 0;) file(turn, scopes[i], false, ENTRY_PLACE_BYTES, &entry);
    for (const struct problem_name *name = turn->names; err == OK && name < turn->names + name_count; name++) {
        entry.problem = finding_problem_key(engine, row, name);
        for (size_t i = 0; i < MAX(owner_count, 1); i++) {
            entry.owner = owner_count > 0 ? owners[i] : 0;
            file(turn, host, false, ENTRY_BYTES, &entry);
            if (entry.owner != 0) file(turn, finding_term_owner(engine, entry.owner), false, ENTRY_BYTES, &entry);
            file(turn, finding_term_type(engine, row->type), true, ENTRY_BYTES, &entry);
            if (name->text[0]) file(turn, finding_term_name(engine, name), true, ENTRY_BYTES, &entry);
        }
        if (first) err = news_note(turn, &entry, &answered);
    }
    return err == OK && answered ? late_note(turn, row, entry, name_count) : err;
}

static uint64_t kind_of(const struct engine *engine, const struct object_view *view) {
    uint8_t facts[AGENCY_ID_BYTES + 9] = {(uint8_t)view->item.tlp};
    put_be64(facts + 1, view->item.marks.size > 0 ? store_id_mark(engine->store, view->item.marks) : 0);
    memcpy(facts + 9, finding_sender(engine, view), AGENCY_ID_BYTES);
    return store_id_mark(engine->store, bytes_of(facts, sizeof facts)) | 1;
}

static void stamp_begin(struct turn *turn) {
    const struct finding_span columns = finding_reader_span(&turn->reader, &turn->view->item, FINDING_SPAN_COLUMNS);
    turn->stamp.kind = kind_of(turn->engine, turn->view);
    turn->stamp.generation = finding_index_of(turn->engine)->refiling.filing;
    turn->stamp.owners = turn->kept_host = 0;
    turn->stamp.columns = (uint64_t)columns.at << 32 | columns.size;
    finding_reader_earlier(&turn->reader, &turn->earlier);
    for (size_t i = 0; i < turn->earlier.count; i++)
        turn->replaced[i] = part_mark(turn->engine, turn->engine->agency_id, turn->earlier.list[i].id);
    buf_clear(&turn->filed);
}

static enum err claim_note(struct turn *turn, size_t row, uint64_t host) {
    const struct row_mark mark = indexed_mark(turn->part, row);
    const uint64_t key = disowned_key(turn->engine, finding_sender(turn->engine, turn->view), turn->reader.head.to, host);
    uint8_t entry[ENTRY_BYTES];
    if (turn->part->ours && (mark.state == FINDING_NOT_OURS || mark.state == FINDING_OPEN)) {
        if (turn->claims.size == 0) buf_put_u8(&turn->claims, ENTRY_BYTES);
        finding_entry_write(entry, &(struct finding_entry){.row = row, .host = host});
        buf_put_raw(&turn->claims, entry, sizeof entry);
    }
    return turn->claims.failed ? ERR_MEMORY : disowning_note(&turn->disowning, turn->engine, key, mark);
}

static void claims_put(struct turn *turn, const struct indexed_part *part) {
    const struct row_key key = posting_key(false, FINDING_TERM_CLAIMS, part->cursor);
    if (turn->claims.size > 0)
        rows_put(turn->batch, key, bytes_of_buf(&turn->claims));
    else if (part->stamp.disowning != 0)
        rows_drop(turn->batch, key);
}

static enum err part_index(struct turn *turn) {
    struct engine *engine = turn->engine;
    struct indexed_part *part = turn->part;
    const bool files = part->ours && !indexed_is_current(engine, part, true), first = files && part->stamp.kind == 0;
    const bool follows = part->disowning != part->stamp.disowning;
    enum err err = finding_reader_open(&turn->reader, &turn->view->item);
    turn->stamp = part->stamp;
    turn->stamp.disowning = part->disowning;
    if (err == OK && files) stamp_begin(turn);
    if (err == OK && first) err = marks_inherit(turn);
    for (size_t i = 0; err == OK && i < turn->reader.count; i++) {
        struct finding row;
        if (!finding_reader_row(&turn->reader, i, &row)) return ERR_FORMAT;
        const uint64_t host = finding_term_host(engine, finding_host(&row));
        if (follows) err = claim_note(turn, i, host);
        if (err == OK && files) err = row_file(turn, i, &row, host);
    }
    if (err == OK && files && (first || turn->stamp.owners != part->stamp.owners)) err = postings_put(turn);
    if (err != OK) return err;
    if (follows) claims_put(turn, part);
    part->stamp = turn->stamp;
    finding_stamp_put(turn->batch, part);
    part->stamped = true;
    if (first) notification_touch(engine, part->notification);
    return OK;
}

static enum err part_forget(struct turn *turn, struct indexed_part *part) {
    const enum err err = postings_drop(turn, part, nullptr, 0);
    claims_put(turn, part);
    if (err == OK && part->stamped) rows_drop(turn->batch, ROW_KEY(ROW_INDEXED, part->cursor));
    part->stamped &= err != OK;
    return err;
}

static enum err part_follow(struct turn *turn, struct indexed_part *part) {
    const struct found one = {&part->cursor, 1};
    struct walk walk = {.engine = turn->engine, .depth = WALK_STORED, .among = &one};
    struct object_view view;
    buf_clear(&turn->claims);
    if (part->gone) return part_forget(turn, part);
    turn->part = part;
    turn->view = &view;
    const enum err err = walk_next(&walk, &view) ? part_index(turn) : ERR_NOT_FOUND;
    turn->view = NULL;
    const enum err read = walk_end(&walk);
    if (read != OK || err != ERR_NOT_FOUND) return read != OK ? read : err;
    finding_index_drop(turn->engine, part->cursor); /* a repair has lost its page */
    return part_forget(turn, part);
}

/* --- the turn --- */

static bool needs_work(const struct engine *engine, const struct indexed_part *part) {
    return part->gone || (part->ours && !indexed_is_current(engine, part, true)) || part->disowning != part->stamp.disowning;
}

/* Returns the next part that needs work and is on disk; null: there is none. */
static struct indexed_part *work_find(struct engine *engine) {
    struct finding_index *index = finding_index_of(engine);
    const bool again = index->retry_ms != 0 && engine_monotonic_ms(engine) >= index->retry_ms;
    if (again) index->next = index->retry_ms = 0;
    if (index->next == UINT64_MAX) return NULL;
    struct indexed_part *part = finding_index_from(engine, index->next), *end = finding_index_end(engine);
    while (part < end && !needs_work(engine, part)) part++;
    index->next = part < end ? part->cursor : UINT64_MAX;
    return index->next < store_cursor_end(engine->store) ? part : NULL;
}

static void gone_forget(struct finding_index *index) {
    size_t kept = 0;
    for (size_t i = 0; i < index->count; i++)
        if (!index->parts[i].gone || index->parts[i].stamped) index->parts[kept++] = index->parts[i];
    index->count = kept;
}

static void turn_end(struct turn *turn) {
    disowning_end(&turn->disowning, turn->batch);
    if (finding_answers_say(turn->engine, turn->batch, &turn->answers) != OK)
        engine_notice(turn->engine, "earlier answers about findings cannot be repeated to their sender");
    store_commit(turn->engine->store, turn->batch, 0);
    finding_reader_free(&turn->reader);
    hashtable_free(&turn->pairs);
    hashtable_free(&turn->essences);
    buf_free(&turn->filed);
    buf_free(&turn->value);
    buf_free(&turn->terms);
    buf_free(&turn->claims);
    buf_free(&turn->kept);
    buf_free(&turn->answers);
    free(turn);
}

/* False: there was nothing to do. A part that cannot be read is passed over for a while, which leaves the index incomplete. */
static bool turn_run(struct engine *engine) {
    struct finding_index *index = finding_index_of(engine);
    if (finding_refile_turn(engine)) return true;
    struct indexed_part *part = work_find(engine);
    struct turn *turn = part ? calloc(1, sizeof *turn) : NULL;
    bool dropped = false;
    if (!turn) return false;
    finding_index_wait(engine);
    index->written = true;
    index->rest_ms = engine_monotonic_ms(engine) + REST_MS;
    turn->engine = engine;
    turn->batch = store_batch_new(engine->store);
    for (size_t rows = 0; part && rows < TURN_ROWS; part = work_find(engine)) {
        const enum err err = part_follow(turn, part);
        if (err == ERR_MEMORY) engine_fail(engine, "out of memory for the index of findings");
        if (err != OK) index->retry_ms = engine_monotonic_ms(engine) + RETRY_MS;
        rows += part->gone && part->stamp.kind == 0 ? 0 : PART_ROWS + part->count;
        dropped |= part->gone;
        index->next = part->cursor + 1;
    }
    if (dropped) gone_forget(index);
    turn_end(turn);
    return true;
}

/* Parts are large and have few terms in the store's own index, so it would keep those of half a million rows only in memory. */
static void store_rest(struct engine *engine) {
    struct finding_index *index = finding_index_of(engine);
    if (engine_monotonic_ms(engine) < index->rest_ms) {
        engine_wake_at(engine, index->rest_ms);
        return;
    }
    index->rest_ms = 0;
    if (store_index_file(engine->store) != OK) engine_fail(engine, "the store failed: %s", store_why(engine->store));
}

void finding_index_work(struct engine *engine) {
    const struct finding_index *index = finding_index_of(engine);
    if (engine->replaying || !notifications_of(engine)->counted) return;
    if (turn_run(engine)) engine_wake_at(engine, 0);
    if (index->retry_ms != 0) engine_wake_at(engine, index->retry_ms);
    if (index->rest_ms != 0) store_rest(engine);
}

/* A job that is far behind would make every question wait, and gain nothing. */
static bool is_near(struct engine *engine) {
    size_t rows = 0;
    const struct indexed_part *end = finding_index_end(engine);
    for (const struct indexed_part *part = work_find(engine); part && part < end && rows <= SETTLE_TURNS * TURN_ROWS; part++)
        if (needs_work(engine, part)) rows += PART_ROWS + part->count;
    return rows <= SETTLE_TURNS * TURN_ROWS;
}

enum err finding_index_settle(struct engine *engine) {
    const enum err err = notifications_count(engine);
    size_t turns = 0;
    if (err != OK || engine->replaying) return err;
    for (size_t i = 0; i < SETTLE_TURNS && finding_refile_turn(engine);) i++;
    const bool near = is_near(engine);
    while (near && turns < SETTLE_TURNS && turn_run(engine)) turns++;
    finding_index_wait(engine);
    return turns > 0 ? notifications_count(engine) : OK;
}
