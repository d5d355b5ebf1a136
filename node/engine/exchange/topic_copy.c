/* The nodes of this agency send each other copies of their rows of each topic (an exchange with other agencies, such as requests
   for information). This file handles those copies. */
#include "node/engine/runtime/runtime.h"
#include "node/engine/exchange/traces.h"

void topic_copies(const struct engine *engine, const struct topic *topic, topic_copy_visit *visit, void *context) {
    const struct records *records = topic_records(engine, topic);
    union topic_any row;
    struct buf essence = {0};
    for (size_t i = 0; (i = topic_next(engine, topic, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        /* leave the time of the last state change out of the comparison, because it differs between nodes */
        if (topic->states) row.head.at_ms = 0;
        if (topic->plain && !topic->plain(&row)) continue;
        buf_clear(&essence);
        if (schema_write(&essence, topic->row(), &row) == OK) visit(context, records_at(records, i), bytes_of_buf(&essence));
    }
    buf_free(&essence);
}

/* In this topic (a kind of exchange between agencies), can an exchange get from state `from` to the different state `to`, in one or
   more steps? */
static bool leads(const struct topic *topic, unsigned from, unsigned to) {
    /* count the topic's states from index 1, because in some topics state 0 has no name and would look like the table's end */
    unsigned reached = TOPIC_AFTER(from), before = 0, states = 1;
    while (states < 16 && topic->states[states].name) states++;
    while (reached != before) {
        before = reached;
        for (unsigned i = 0; i < states; i++)
            if (topic->states[i].after & before & ~TOPIC_NEW) reached |= TOPIC_AFTER(i);
    }
    return from != to && (reached & TOPIC_AFTER(to)) != 0;
}

/* Is the received state `said` later than the stored state `held`? If each can follow the other, the later message wins. */
static bool goes_on(const struct topic *topic, const struct topic_head *held, const struct topic_head *said) {
    bool back = leads(topic, said->state, held->state);
    return leads(topic, held->state, said->state) && (!back || said->at_ms > held->at_ms);
}

enum err topic_copy_take(struct engine *engine, struct store_batch *batch, const struct topic *topic, struct bytes value) {
    union topic_any row, held;
    enum err err = schema_read(&row, topic->row(), value);
    if (err != OK || !traces_row_lives(engine, topic, &row)) return err;
    size_t at = topic_find(engine, topic, &row, &held);
    if (at != SIZE_MAX && !topic->states && !topic->newer(&held, &row)) return OK;
    if (at != SIZE_MAX && topic->states && !goes_on(topic, &held.head, &row.head)) return OK;
    if (topic->copied && !topic->copied(engine, batch, at == SIZE_MAX ? NULL : &held, &row)) return OK;
    if (!topic->copied && topic->plain) (void)topic->plain(&row);
    engine->facts_changes++;
    return topic_keep(engine, batch, topic, at, topic->states && row.head.of_us ? row.head.other : engine->agency_id, &row);
}
