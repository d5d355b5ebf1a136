/* The nodes of this agency send each other copies of their rows of each dialogue (an exchange with other agencies, such as requests
   for information). This file handles those copies. */
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/traces.h"

void dialogue_copies(const struct engine *engine, const struct dialogue *dialogue, dialogue_copy_visit *visit, void *context) {
    const struct records *records = dialogue_records(engine, dialogue);
    union dialogue_any row;
    SCOPED struct buf essence = {0};
    for (size_t i = 0; (i = dialogue_next(engine, dialogue, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        /* leave the time of the last state change out of the comparison, because it differs between nodes */
        if (dialogue->states) row.head.at_ms = 0;
        if (dialogue->plain && !dialogue->plain(&row)) continue;
        buf_clear(&essence);
        if (schema_write(&essence, dialogue->row(), &row) == OK) visit(context, records_at(records, i), bytes_of_buf(&essence));
    }
}

/* In this dialogue (a kind of exchange between agencies), can an exchange get from state `from` to the different state `to`, in one
   or more steps? */
static bool leads(const struct dialogue *dialogue, unsigned from, unsigned to) {
    /* count the dialogue's states from index 1, because in some dialogues state 0 has no name and would look like the table's
       end */
    unsigned reached = DIALOGUE_AFTER(from), before = 0, states = 1;
    while (states < 16 && dialogue->states[states].name) states++;
    while (reached != before) {
        before = reached;
        for (unsigned i = 0; i < states; i++)
            if (dialogue->states[i].after & before & ~DIALOGUE_NEW) reached |= DIALOGUE_AFTER(i);
    }
    return from != to && (reached & DIALOGUE_AFTER(to)) != 0;
}

/* Is the received state `said` later than the stored state `held`? If each can follow the other, the later message wins. */
static bool goes_on(const struct dialogue *dialogue, const struct dialogue_head *held, const struct dialogue_head *said) {
    bool back = leads(dialogue, said->state, held->state);
    return leads(dialogue, held->state, said->state) && (!back || said->at_ms > held->at_ms);
}

enum err dialogue_copy_take(struct engine *engine, struct store_batch *batch, const struct dialogue *dialogue, struct bytes value) {
    union dialogue_any row, held;
    enum err err = schema_read(&row, dialogue->row(), value);
    if (err != OK || !traces_row_lives(engine, dialogue, &row)) return err;
    size_t at = dialogue_find(engine, dialogue, &row, &held);
    if (at != SIZE_MAX && !dialogue->states && !dialogue->newer(&held, &row)) return OK;
    if (at != SIZE_MAX && dialogue->states && !goes_on(dialogue, &held.head, &row.head)) return OK;
    if (dialogue->copied && !dialogue->copied(engine, batch, at == SIZE_MAX ? NULL : &held, &row)) return OK;
    if (!dialogue->copied && dialogue->plain) (void)dialogue->plain(&row);
    engine->facts_changes++;
    return dialogue_keep(engine, batch, dialogue, at, dialogue->states && row.head.of_us ? row.head.other : engine->agency_id,
                         &row);
}
