#include "node/engine/sharing/siblings/unapplied.h"

#include "crypto/units.h"
#include "node/control/matter.h"
#include "node/engine/base/policy/barred.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/access_room.h"
#include "node/engine/sharing/siblings/shared_access.h"

#define LOCKED_MS 5000 /* a command holds the lock on the access files for a moment */

static bool is_behind(const struct unapplied *state) {
    return state->file_err != OK || state->record_err != OK || state->policy != POLICY_APPLIED;
}

static void trouble_begin(struct engine *engine) {
    struct unapplied *state = unapplied_of(engine);
    if (is_behind(state)) return;
    state->since_ms = engine_wall_ms(engine);
    state->retry_ms = engine_monotonic_ms(engine) + MINUTE_MS;
}

/* --- the access files --- */

/* True: other lines are barred than before. */
static bool lines_bar(struct engine *engine, enum access_file file) {
    struct buf *barred = &barred_of(engine)->keys[file], keys = {0};
    struct access_line line;
    for (size_t i = 0; access_each(engine, file, &i, &line); i++) {
        if (!line.due) continue;
        buf_put(&keys, line.key);
        buf_put_u8(&keys, '\n');
    }
    const bool changed = keys.failed || barred->failed || !bytes_equal(bytes_of_buf(&keys), bytes_of_buf(barred));
    buf_free(barred);
    *barred = keys;
    return changed;
}

unsigned unapplied_files_note(struct engine *engine, enum err err) {
    struct unapplied *state = unapplied_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    unsigned changed = 0;
    bool some = false;
    state->locked_ms = err != ERR_BUSY ? 0 : state->locked_ms != 0 ? state->locked_ms : now_ms;
    if (state->file_err == OK && (err == OK || (err == ERR_BUSY && now_ms < state->locked_ms + LOCKED_MS))) return 0;
    for (enum access_file file = ACCESS_FILE_END; --file > 0;) {
        changed |= (unsigned)lines_bar(engine, file) << file;
        if (barred_of(engine)->keys[file].size == 0 && !barred_of(engine)->keys[file].failed) continue;
        state->file = file;
        some = true;
    }
    if (some) trouble_begin(engine);
    state->file_err = some ? err : OK;
    return changed;
}

/* --- the policy --- */

void unapplied_policy_note(struct engine *engine, enum policy_fate fate, enum err err) {
    struct unapplied *state = unapplied_of(engine);
    if (fate != POLICY_APPLIED) trouble_begin(engine);
    if (fate != state->policy) engine_wake_at(engine, 0);
    state->policy = fate;
    state->policy_err = err;
    barred_of(engine)->policy = fate == POLICY_UNCOMPARED || fate == POLICY_INVALID;
}

static void policy_matter(const struct unapplied *state, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true, .since_ms = state->since_ms};
    if (state->policy == POLICY_APPLIED) return;
    matter_id(&matter, MATTER_PROBLEM, "unapplied-policy");
    if (state->policy == POLICY_UNWRITTEN)
        matter_cause(&matter, "sibling.unapplied.policy-unwritten",
                     "the policy of another node of this agency is in force here, but cannot be written to policy.yaml (%s)",
                     err_text(state->policy_err));
    else if (state->policy == POLICY_UNCOMPARED)
        matter_cause(&matter, "sibling.unapplied.policy-unread",
                     "the policy was changed at another node of this agency, and policy.yaml cannot be read for comparison here "
                     "(%s). This node sends no objects until it can",
                     err_text(state->policy_err));
    else
        matter_cause(&matter, "sibling.unapplied.policy-invalid",
                     "the policy of another node of this agency is not valid here, so this node sends no objects. Upgrade this "
                     "node, or change policy.yaml at either node and reload it");
    matter_command(&matter, "comity check-config");
    visitor->visit(visitor->context, &matter);
}

/* --- records --- */

/* Any other error is the record's own: it is malformed, or is of a later release. */
static bool is_ours(enum err err) { return err == ERR_FULL || err == ERR_MEMORY || err == ERR_IO || err == ERR_CORRUPT; }

void unapplied_record_note(struct engine *engine, struct bytes record, const struct origin *origin, enum err err) {
    struct unapplied *state = unapplied_of(engine);
    if (err == OK || err == ERR_VERSION) return;
    engine_notice(engine, "a change from another node of this agency was rejected: %s", err_text(err));
    if (!is_ours(err)) return;
    trouble_begin(engine);
    const bool guards = common_record_guards(record);
    if (state->record.size == 0 || (guards && !barred_of(engine)->access)) {
        buf_clear(&state->record);
        buf_put(&state->record, record);
        state->origin = *origin;
        state->record_err = err;
    }
    state->asked = false;
    barred_of(engine)->access |= guards;
    if (err == ERR_MEMORY || state->record.failed) engine_fail(engine, "out of memory for a change from another node");
}

static bool record_taken(struct engine *engine) {
    const struct unapplied *state = unapplied_of(engine);
    if (state->record.size == 0) return !access_is_full(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    const bool taken = !is_ours(common_record_take(engine, batch, bytes_of_buf(&state->record), &state->origin));
    store_commit(engine->store, batch, 0);
    return taken;
}

/* Once the one record is taken, the siblings are asked for the others. All is well if none is refused by the next turn. */
static void record_retry(struct engine *engine) {
    struct unapplied *state = unapplied_of(engine);
    if (state->asked) {
        state->record_err = OK;
        state->asked = barred_of(engine)->access = false;
    } else if (record_taken(engine)) {
        buf_free(&state->record);
        state->asked = true;
        common_records_ask(engine);
    }
}

/* --- the module --- */

enum err unapplied_load(struct engine *engine) {
    if (!access_is_full(engine)) return OK;
    trouble_begin(engine);
    unapplied_of(engine)->record_err = ERR_FULL;
    barred_of(engine)->access = true;
    return OK;
}

void unapplied_free(struct engine *engine) { buf_free(&unapplied_of(engine)->record); }

void unapplied_work(struct engine *engine) {
    struct unapplied *state = unapplied_of(engine);
    if (!is_behind(state)) return;
    if (engine_monotonic_ms(engine) >= state->retry_ms) {
        state->retry_ms = engine_monotonic_ms(engine) + MINUTE_MS;
        if (state->file_err != OK) access_changed(engine);
        if (state->record_err != OK) record_retry(engine);
        if (state->policy != POLICY_APPLIED) policy_hear(engine);
        engine_wake_at(engine, 0);
    }
    engine_wake_at(engine, state->retry_ms);
}

void unapplied_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct unapplied *state = unapplied_of(engine);
    struct matter file = {.source = secrecy_of_agency(), .urgent = true, .since_ms = state->since_ms}, record = file;
    if (state->file_err != OK) {
        matter_id(&file, MATTER_PROBLEM, "unapplied-file");
        matter_cause(&file, "sibling.unapplied.file",
                     "a change from another node of this agency cannot be written to %s (%s). The tools and users that it concerns "
                     "are refused here until the file can be written",
                     access_kind(state->file)->name, err_text(state->file_err));
        matter_command(&file, "comity check-config");
        visitor->visit(visitor->context, &file);
    }
    policy_matter(state, visitor);
    if (state->record_err == OK) return;
    matter_id(&record, MATTER_PROBLEM, "unapplied-record");
    record.urgent = barred_of(engine)->access;
    if (record.urgent)
        matter_cause(&record, "sibling.unapplied.access",
                     "a change of access from another node of this agency cannot be stored (%s), so this node sends no objects. "
                     "Remove the grants that nobody needs, and revoke a node that may be stolen",
                     err_text(state->record_err));
    else
        matter_cause(&record, "sibling.unapplied.record",
                     "a change from another node of this agency cannot be stored (%s), so the nodes differ until this one has room",
                     err_text(state->record_err));
    matter_command(&record, record.urgent ? "comity grant list" : "comity status");
    visitor->visit(visitor->context, &record);
}
