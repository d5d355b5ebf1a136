/* Whether a request has to wait for a second person. */
#include "node/control/requests_ledger.h"
#include "node/engine/operation/approval/approval.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/two_persons.h"

#include <string.h>

static enum err if_in_force(const struct engine *engine, struct bytes words, struct bytes *acts) {
    *acts = words.size > 0 && two_persons_in_force(engine, words) ? words : bytes_of(NULL, 0);
    return OK;
}

enum err when_signing(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    (void)client;
    (void)frame;
    return if_in_force(engine, bytes_of_text("sign"), acts);
}

/* The act is carried out with the second person's groups, so a console user's own are checked now. */
enum err when_closing(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    struct group_known *known;
    const enum err err = if_in_force(engine, bytes_of_text("close"), acts);
    if (acts->size == 0 || client->principal.role == BY_LOGIN) return err;
    return group_to_change(engine, client, ((const struct ask_named *)frame->record)->name, group_is_ours_to_change, &known);
}

enum err when_erasing(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    (void)client;
    (void)frame;
    return if_in_force(engine, bytes_of_text("erase"), acts);
}

enum err when_overwriting(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    (void)client;
    (void)frame;
    return if_in_force(engine, bytes_of(NULL, 0), acts);
}

/* If the rule is not in force for these acts, the request's own function refuses. */
enum err when_lifting(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    (void)client;
    return if_in_force(engine, ((const struct ask_named *)frame->record)->name, acts);
}

/* --- one confirmation for an erasure here and at the other nodes --- */

static void value_hash(uint8_t out[static HASH_BYTES], struct bytes value) {
    hash_of(out, "comity-second-person", value, bytes_of(NULL, 0));
}

enum err when_erasing_elsewhere(struct engine *engine, struct client *client, const struct frame *frame, struct bytes *acts) {
    uint8_t hash[HASH_BYTES];
    value_hash(hash, ((const struct ask_noted *)frame->record)->name);
    return if_in_force(engine, bytes_of_text(memcmp(hash, client->erases, sizeof hash) == 0 ? "" : "erase"), acts);
}

struct repeats {
    struct store_batch *batch;
    const struct waiting_act *confirmed;
};

/* An erasure that was asked for twice is done with the later request. The earlier one would keep the value for a week. */
static bool repeat_drop(void *context, const struct stored_row *row) {
    const struct repeats *repeats = context;
    struct waiting_act act;
    struct ask_erase done, asked;
    if (!waiting_act_read(&act, row->value) || act.type != repeats->confirmed->type || act.at_ms > repeats->confirmed->at_ms)
        return true;
    if (!ask_erase_read(&asked, act.body) || !ask_erase_read(&done, repeats->confirmed->body)) return true;
    if (bytes_equal(asked.values.values, done.values.values) && bytes_equal(asked.cursors.values, done.cursors.values))
        rows_drop(repeats->batch, row->key);
    return true;
}

void erasure_confirmed(struct engine *engine, struct store_batch *batch, struct client *client, const struct waiting_act *act) {
    struct act_shown erasure = {0};
    /* A repeat that cannot be read stays an open matter. */
    (void)rows_each(engine->store, ROW_RANGE(ROW_PENDING_ACT), repeat_drop, &(struct repeats){batch, act});
    if (erasure_read(&erasure, act->body)) value_hash(client->erases, erasure.value);
}
