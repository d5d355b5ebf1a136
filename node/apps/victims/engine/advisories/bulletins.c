#include "node/apps/victims/engine/advisories/bulletins.h"

#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/apps/victims/engine/constituents/disowned.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/formats/affected/advice_objects.h"
#include "node/store/read_failures.h"

#include <stdlib.h>

#define TOLD_NUMBERS 5
#define SWEEP_MS     2000                    /* after an alert has ended, for its next version may be on its way to the disk */
#define SHOWN_MAX    50                      /* on one page */
#define MAILED       bytes_of_text("alerts") /* the shared setting with a hash of each mailed bulletin's id */

SCHEMA(bulletin_row, IS(1), CHARS(id), CHARS(audience), UINT(sent_ms), UINT(until_ms), BOOL(urgent), BOOL(planned),
       BOOL(elsewhere));

/* --- audiences --- */

bool readership_read(struct readership *out, struct bytes text) {
    const struct bytes kind = fields_split(&text, ':');
    *out = (struct readership){.kind = AUDIENCE_AFFECTED};
    if (bytes_equal_text(kind, "affected")) out->problem = problem_name_of(text);
    if (bytes_equal_text(kind, "serial")) *out = (struct readership){AUDIENCE_ONE, constituent_id_read(text), {}};
    if (bytes_equal_text(kind, "sector") && text.size > 0)
        *out = (struct readership){bytes_same_any_case(text, "all") ? AUDIENCE_ALL : AUDIENCE_SECTOR, constituent_id(text), {}};
    return out->number != 0 || out->problem.text[0];
}

static bool readership_names(const struct readership *audience, const struct constituent *row) {
    return audience->kind == AUDIENCE_ALL || (audience->kind == AUDIENCE_ONE && audience->number == row->serial) ||
           (audience->kind == AUDIENCE_SECTOR && audience->number == constituent_id(row->sector));
}

bool readership_mails(const struct readership *audience, const struct host_tally *tally, const struct constituent *row) {
    if (audience->kind != AUDIENCE_AFFECTED) return readership_names(audience, row);
    const struct tally_owner *owner = hashtable_find(&tally->owners, row->id);
    return owner && owner->rank <= RANK_EARLIER;
}

/* --- the table --- */

static uint64_t key_of(const struct engine *engine, struct bytes id) { return store_id_mark(engine->store, id) | 1; }

struct bulletin *bulletin_find(const struct engine *engine, struct bytes id) {
    return hashtable_find(&bulletins_of(engine)->table, key_of(engine, id));
}

static enum err bulletin_enter(struct engine *engine, const struct bulletin_row *row) {
    struct readership audience;
    if (!readership_read(&audience, bytes_of_text(row->audience))) return ERR_FORMAT;
    struct bulletin *bulletin =
        hashtable_put(&bulletins_of(engine)->table, sizeof *bulletin, key_of(engine, bytes_of_text(row->id)));
    if (!bulletin) return ERR_MEMORY;
    bulletin->row = *row;
    bulletin->audience = audience;
    return OK;
}

static void row_put(struct engine *engine, struct store_batch *batch, const struct bulletin_row *row) {
    if (rows_put_record(batch, ROW_KEY(ROW_BULLETIN, key_of(engine, bytes_of_text(row->id))), bulletin_row_schema(), row) != OK)
        engine_fail(engine, "out of memory for an alert to constituents");
}

static void told_take(struct bulletin *bulletin, struct bulletin_told *told, struct bulletin_told now) {
    bulletin->pending += (size_t)(now.pending != 0) - (told->pending != 0);
    bulletin->failed += (size_t)(now.failed != 0) - (told->failed != 0);
    *told = now;
}

void bulletin_told_set(struct store_batch *batch, struct bulletin *bulletin, struct bulletin_told *told, struct bulletin_told now) {
    const uint64_t numbers[TOLD_NUMBERS] = {now.contacts, now.pending, now.failed, now.mailed_ms, now.opened_ms};
    told_take(bulletin, told, now);
    rows_put_numbers(batch, ROW_KEY(ROW_BULLETIN_MAIL, bulletin->key, now.id), numbers, TOLD_NUMBERS);
}

static enum err row_load(void *engine, const struct stored_row *stored) {
    struct bulletin_row row;
    return bulletin_row_read(&row, stored->value) ? bulletin_enter(engine, &row) : ERR_CORRUPT;
}

static enum err told_load(void *engine, const struct stored_row *stored) {
    struct bulletin *bulletin = hashtable_find(&bulletins_of(engine)->table, stored->numbers[0]);
    uint64_t numbers[TOLD_NUMBERS];
    if (stored->value.size != sizeof numbers) return ERR_CORRUPT;
    if (!bulletin) return OK;
    for (size_t i = 0; i < TOLD_NUMBERS; i++) numbers[i] = get_be64(stored->value.data + 8 * i);
    struct bulletin_told *told = hashtable_put(&bulletin->told, sizeof *told, stored->numbers[1]);
    if (told)
        told_take(bulletin, told, (struct bulletin_told){told->id, numbers[0], numbers[1], numbers[2], numbers[3], numbers[4], 0});
    return told ? OK : ERR_MEMORY;
}

enum err bulletins_load(struct engine *engine) {
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_BULLETIN), row_load, engine);
    if (bulletins_of(engine)->table.count > 0) bulletins_of(engine)->sweep_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    return err == OK ? rows_load(engine->store, ROW_RANGE(ROW_BULLETIN_MAIL), told_load, engine) : err;
}

static void bulletin_free(struct bulletin *bulletin) {
    hashtable_free(&bulletin->told);
    buf_free(&bulletin->fresh);
}

void bulletins_free(struct engine *engine) {
    struct bulletins *state = bulletins_of(engine);
    for (struct bulletin *each = nullptr; (each = hashtable_each(&state->table, each));) bulletin_free(each);
    hashtable_free(&state->table);
    host_tally_free(&state->tally);
}

/* A sibling of an earlier release lets any file have an audience. */
void bulletins_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct item *item = object->item;
    if (!agency_is_own(engine, object->head->agency_id) || !bulletin_is(item) || bulletin_find(engine, item->id)) return;
    if (memcmp(object->head->node_id, engine->node_id, NODE_ID_BYTES) != 0 && node_is_basic(engine, object->head->node_id)) return;
    struct bulletin_row row = {
        .sent_ms = item->modified_ms, .until_ms = item->valid_until_ms, .urgent = jsonpick_true(item->text, "urgent")};
    text_cut_copy(row.id, sizeof row.id, item->id);
    text_cut_copy(row.audience, sizeof row.audience,
                  jsonpick_string(item->text, BULLETIN_AUDIENCE_KEY, (uint8_t[AUDIENCE_BYTES]){}, AUDIENCE_BYTES - 1));
    const enum err err = bulletin_enter(engine, &row);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for an alert to constituents");
    if (err == OK) row_put(engine, batch, &row);
    if (bulletins_of(engine)->sweep_ms != 0) bulletins_of(engine)->sweep_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    engine_wake_at(engine, 0);
}

void bulletins_withdrawn(struct engine *engine, struct store_batch *, const struct withdrawn *object) {
    if (!bytes_equal_text(object->item->type, ALERT_TYPE) || !bulletin_find(engine, object->item->id)) return;
    bulletins_of(engine)->sweep_ms = engine_monotonic_ms(engine) + SWEEP_MS;
    engine_wake_at(engine, 0);
}

enum err bulletin_read(struct bulletin_text *out, struct engine *engine, const struct bulletin *bulletin) {
    const struct read_mark mark = store_read_mark(engine->store);
    struct object_view view;
    if (bulletin->row.until_ms <= engine_wall_ms(engine)) return ERR_NOT_FOUND;
    if (object_view_newest(engine, &view, bytes_of_text(bulletin->row.id), engine->agency_id) != OK) {
        const enum err err = store_read_since(engine->store, mark);
        return err != OK ? err : ERR_NOT_FOUND;
    }
    if (view.via || view.item.revoked || view.item.tlp > TLP_AMBER || !bulletin_is(&view.item)) return ERR_NOT_FOUND;
    out->text = jsonpick_string(view.item.text, "description", out->room, sizeof out->room);
    out->tlp = view.item.tlp;
    out->modified_ms = view.item.modified_ms;
    out->secrecy = object_secrecy(engine, &view);
    return out->text.size > 0 ? OK : ERR_NOT_FOUND;
}

static void sweep(struct engine *engine) {
    struct hashtable *table = &bulletins_of(engine)->table;
    struct bulletin_text words;
    engine_settle(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    for (size_t slot = 0; slot < table->capacity; slot++)
        for (struct bulletin *each; (each = hashtable_at(table, slot)) && bulletin_read(&words, engine, each) == ERR_NOT_FOUND;) {
            for (const struct bulletin_told *told = nullptr; (told = hashtable_each(&each->told, told));)
                rows_drop(batch, ROW_KEY(ROW_BULLETIN_MAIL, each->key, told->id));
            rows_erase(batch, ROW_KEY(ROW_BULLETIN, each->key));
            bulletin_free(each);
            hashtable_remove(table, each);
        }
    store_commit(engine->store, batch, 0);
}

static bool can_be_planned(struct engine *engine, const struct bulletin *bulletin) {
    struct bulletin_text words;
    return !bulletin->row.planned && (bulletin->audience.kind != AUDIENCE_AFFECTED || finding_index_complete(engine)) &&
           bulletin_read(&words, engine, bulletin) == OK;
}

void bulletins_work(struct engine *engine) {
    struct bulletins *state = bulletins_of(engine);
    if (state->table.count == 0 || engine->replaying) return;
    if (state->sweep_ms != 0 && engine_monotonic_ms(engine) >= state->sweep_ms) {
        state->sweep_ms = 0;
        sweep(engine);
    }
    if (state->sweep_ms != 0) engine_wake_at(engine, state->sweep_ms);
    const char *hook = constituent_mail_hook(engine);
    if (!hook || constituent_mailer(engine) == MAILER_ELSEWHERE) return;
    for (struct bulletin *each = nullptr; (each = hashtable_each(&state->table, each));)
        if (!each->announced && can_be_planned(engine, each)) each->announced = hooks_run(engine, bytes_of_text(hook)) != 0;
}

static int newest_first(const void *a, const void *b) {
    const struct bulletin *one = *(const struct bulletin *const *)a, *other = *(const struct bulletin *const *)b;
    return one->row.sent_ms != other->row.sent_ms ? (one->row.sent_ms < other->row.sent_ms ? 1 : -1)
                                                  : strcmp(one->row.id, other->row.id);
}

void bulletins_sorted(struct buf *out, const struct engine *engine) {
    for (struct bulletin *each = nullptr; (each = hashtable_each(&bulletins_of(engine)->table, each));)
        buf_put_raw(out, (const void *)&each, sizeof(void *));
    if (out->size > 0) qsort(out->data, out->size / sizeof(void *), sizeof(void *), newest_first);
}

/* --- the page --- */

struct asking {
    const struct engine *engine;
    uint64_t constituent;
};

static bool host_waits(void *context, uint64_t host) {
    const struct asking *asking = context;
    return disowned_waits(asking->engine, asking->constituent, host);
}

static enum err opened_note(struct engine *engine, struct bulletin *bulletin, uint64_t id) {
    struct bulletin_told *told = hashtable_put(&bulletin->told, sizeof *told, id);
    if (!told || told->opened_ms != 0) return told ? OK : ERR_MEMORY;
    struct bulletin_told now = *told;
    struct store_batch *batch = store_batch_new(engine->store);
    now.opened_ms = engine_wall_ms(engine);
    bulletin_told_set(batch, bulletin, told, now);
    store_commit(engine->store, batch, 0);
    return OK;
}

enum err bulletins_show(struct engine *engine, const struct constituent *row, bool opens, bulletin_visit *visit, void *context) {
    struct hashtable problems = {};
    struct bulletin_text words;
    SCOPED struct buf sorted = {};
    bool surveyed = false;
    bulletins_sorted(&sorted, engine);
    enum err err = buf_result(&sorted);
    for (size_t at = 0, shown = 0; err == OK && at < sorted.size && shown < SHOWN_MAX; at += sizeof(void *)) {
        struct bulletin *each = *(struct bulletin **)(void *)(sorted.data + at);
        const bool affected = each->audience.kind == AUDIENCE_AFFECTED;
        if (affected && !surveyed)
            err = constituent_hosts_problems(engine, row->id, host_waits, &(struct asking){engine, row->id}, &problems);
        surveyed |= affected;
        const bool meant = affected
                               ? hashtable_find(&problems, hashtable_hash(bytes_of_text(each->audience.problem.text))) != nullptr
                               : readership_names(&each->audience, row);
        if (err != OK || !meant) continue;
        err = bulletin_read(&words, engine, each);
        if (err == OK) visit(context, each, &words);
        shown += err == OK;
        err = err == OK && opens ? opened_note(engine, each, row->id) : err == ERR_NOT_FOUND ? OK : err;
    }
    hashtable_free(&problems);
    return err;
}

/* --- mailing --- */

static uint64_t shared_hash(const struct bulletin *bulletin) { return fnv_add(FNV_START, bytes_of_text(bulletin->row.id)); }

static bool was_mailed(const struct engine *engine, const struct bulletin *bulletin) {
    struct access_line line;
    if (!access_said(engine, ACCESS_MAILER, MAILED, &line)) return false;
    for (size_t at = 0; at + 8 <= line.text.size; at += 8)
        if (get_be64(line.text.data + at) == shared_hash(bulletin)) return true;
    return false;
}

/* One that the relay has refused for most is left to a successor. */
void bulletins_mailed(struct engine *engine) {
    SCOPED struct buf hashes = {};
    bool news = false;
    for (struct bulletin *each = nullptr; (each = hashtable_each(&bulletins_of(engine)->table, each));) {
        for (struct bulletin_told *told = nullptr; each->pending > 0 && (told = hashtable_each(&each->told, told));)
            if (told->pending != 0 && !constituent_find(engine, told->id)) bulletin_told_follow(engine, each, told, nullptr);
        const bool known = was_mailed(engine, each), done = each->row.planned && 2 * each->pending <= each->told.count;
        if (known || done) buf_put_u64(&hashes, shared_hash(each));
        news |= done && !known;
    }
    if (news && !hashes.failed) access_say(engine, ACCESS_MAILER, MAILED, bytes_of_buf(&hashes), false);
}

static enum err plan_write(struct engine *engine, struct bulletin *bulletin, const struct host_tally *tally) {
    const struct constituents *table = constituents_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (size_t i = 0; err == OK && !bulletin->row.elsewhere && i < table->count; i++) {
        const struct constituent *row = &table->rows[i];
        if (!readership_mails(&bulletin->audience, tally, row)) continue;
        struct bulletin_told *told = hashtable_put(&bulletin->told, sizeof *told, row->id);
        buf_put_u64(&bulletin->fresh, row->id);
        err = told ? buf_result(&bulletin->fresh) : ERR_MEMORY;
        if (err == OK)
            bulletin_told_set(batch, bulletin, told,
                              (struct bulletin_told){.id = row->id,
                                                     .contacts = store_id_mark(engine->store, row->contact) | 1,
                                                     .pending = constituent_contact_bits(row),
                                                     .opened_ms = told->opened_ms});
    }
    bulletin->row.planned = err == OK;
    row_put(engine, batch, &bulletin->row);
    store_commit(engine->store, batch, 0);
    return err;
}

enum err bulletins_plan(struct engine *engine, bool *more) {
    struct bulletins *state = bulletins_of(engine);
    struct bulletin *next = state->counting != 0 ? hashtable_find(&state->table, state->counting) : nullptr;
    for (struct bulletin *each = nullptr; state->counting == 0 && (each = hashtable_each(&state->table, each));)
        if ((!next || each->row.urgent > next->row.urgent) && can_be_planned(engine, each)) next = each;
    *more = next || state->counting != 0;
    if (next) next->row.elsewhere = was_mailed(engine, next);
    const bool counts = next && next->audience.kind == AUDIENCE_AFFECTED && !next->row.elsewhere;
    if (counts && state->counting == 0) exposure_begin(&state->tally, engine, bytes_of_text(next->audience.problem.text));
    enum err err = counts ? exposure_turn(&state->tally, engine) : OK;
    state->counting = err == OK && counts && !state->tally.done ? next->key : 0;
    if (state->counting != 0) return OK;
    if (err == OK && next) err = plan_write(engine, next, &state->tally);
    host_tally_free(&state->tally);
    if (err == ERR_BUSY && next) next->announced = *more = false;
    return err == ERR_BUSY ? OK : err;
}

struct bulletin *bulletins_fresh(struct engine *engine, uint64_t *constituent) {
    struct bulletin *next = nullptr;
    for (struct bulletin *each = nullptr; (each = hashtable_each(&bulletins_of(engine)->table, each));)
        if (each->fresh.size >= 8 && (!next || each->row.urgent > next->row.urgent)) next = each;
    if (!next) return nullptr;
    next->fresh.size -= 8;
    *constituent = get_be64(next->fresh.data + next->fresh.size);
    return next;
}

void bulletin_told_follow(struct engine *engine, struct bulletin *bulletin, struct bulletin_told *told,
                          const struct constituent *row) {
    struct bulletin_told now = *told;
    now.contacts = row ? store_id_mark(engine->store, row->contact) | 1 : 0;
    if (row && now.contacts == told->contacts) return;
    now.pending = row && told->mailed_ms == 0 ? constituent_contact_bits(row) : 0;
    now.failed = 0;
    struct store_batch *batch = store_batch_new(engine->store);
    bulletin_told_set(batch, bulletin, told, now);
    store_commit(engine->store, batch, 0);
}
