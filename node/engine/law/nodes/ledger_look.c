#include "node/engine/law/nodes/ledger_look.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/control/requests_ledger.h"

#include <stdlib.h>

#define ENTRIES_MAX 4096 /* most entries of this node's log that are checked against the ledger in one step */
#define ROWS_MAX    2048

void ledger_look_begin(const struct engine *engine, struct ledger_look *look) {
    ledger_check_init(&look->check, NULL);
    look->part = LEDGER_BLOCKS;
    look->next = 1;
    look->last = 0;
    look->last_entry = publisher_of(engine)->durable;
}

struct entries {
    struct ledger_look *look;
    unsigned seen;
};

static bool entry_visit(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct entries *entries = context;
    struct ledger_look *look = entries->look;
    struct entry entry;
    uint8_t said[HASH_BYTES];
    (void)verified;
    if (seq > look->last_entry) return false;
    if (entries->seen++ == ENTRIES_MAX) return false;
    look->next = seq + 1;
    if (entry_parse(&entry, bytes) != OK || !ledger_entry_read(said, &entry, look->part)) return true;
    if (look->part == LEDGER_BLOCKS)
        ledger_check_block(&look->check, seq, entry.node_id, said);
    else
        ledger_check_witness(&look->check, seq, said);
    return true;
}

static bool head_visit(void *context, const struct disclosure_head *head) {
    ledger_check_head(context, head);
    return true;
}

static bool row_visit(void *context, uint64_t number, const struct disclosure_record *record) {
    ledger_check_row(context, number, record);
    return true;
}

static void part_begin(struct ledger_look *look, enum ledger_part part) {
    look->part = part;
    look->next = 1;
}

static enum err entries_turn(struct engine *engine, struct ledger_look *look, enum ledger_part behind) {
    struct entries entries = {.look = look};
    enum err err = store_entries(engine->store, engine->node_id, look->next, entry_visit, &entries);
    if (entries.seen <= ENTRIES_MAX) part_begin(look, behind);
    return err;
}

static enum err rows_turn(struct engine *engine, struct ledger_look *look) {
    uint8_t hash[HASH_BYTES];
    if (look->last == 0) look->last = store_disclosure_last(engine->store, hash);
    uint64_t until = look->last - look->next >= ROWS_MAX ? look->next + ROWS_MAX - 1 : look->last;
    enum err err = look->next <= look->last ? store_disclosures(engine->store, look->next, until, row_visit, &look->check) : OK;
    look->next = until + 1;
    if (err != OK) return err;
    return look->next <= look->last ? ERR_BUSY : ledger_check_end(&look->check);
}

enum err ledger_look_turn(struct engine *engine, struct ledger_look *look) {
    enum err err = OK;
    /* fetch the pointer to this agency's record again in each step of the check, because it may become invalid between steps */
    look->check.agency = gossip_agency(engine->gossip, 0);
    store_wait(engine->store);
    switch (look->part) {
    case LEDGER_BLOCKS: err = entries_turn(engine, look, LEDGER_HEADS); break;
    case LEDGER_HEADS:
        err = store_disclosure_heads(engine->store, 0, head_visit, &look->check);
        part_begin(look, LEDGER_WITNESSES);
        break;
    case LEDGER_WITNESSES: err = entries_turn(engine, look, LEDGER_ROWS); break;
    case LEDGER_ROWS: return rows_turn(engine, look);
    }
    return err == OK ? ERR_BUSY : err;
}

void own_check_left(struct engine *engine, struct client *client) {
    struct own_check *own = own_check_of(client);
    (void)engine;
    if (own->look) ledger_check_free(&own->look->check);
    free(own->look);
    own->look = NULL;
}
