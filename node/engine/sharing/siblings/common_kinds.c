/* The kinds of common records (common_records.h), and the module that gives and takes each. */
#include "node/engine/sharing/siblings/common_records.h"

#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/holdings/recall/ends/orders.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/access_room.h"
#include "node/engine/sharing/siblings/bonds.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/exchange/dialogue.h"

#include <string.h>

struct each {
    common_record_visit *visit;
    void *context;
    unsigned kind;
};
static void each_visit(void *context, struct bytes value, struct bytes essence) {
    const struct each *each = context;
    each->visit(each->context, each->kind, value, essence);
}

/* Visits all records that this agency's nodes share. With `news`, which selects what is sent to the sibling nodes unasked, omits
   sightings, because those nodes receive sightings directly, and the settings that have not changed, for they may be very many. */
static void records_each(struct engine *engine, bool news, common_record_visit *visit, void *context) {
    struct each each = {visit, context, COMMON_GROUP};
    const struct copy_visitor visitor = {each_visit, &each};
    struct buf value = {0};
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        /* The agreement's field `introducer` differs between this agency's nodes, but their shared record must be identical. So
           overwrite that field in a shallow copy. */
        struct agreement_known agreement = *agreements_of(engine)->list[i];
        memcpy(agreement.introducer, agreement.agreement.parties[0], AGENCY_ID_BYTES);
        buf_clear(&value);
        if (agreement_kept_write(&value, &agreement) == OK)
            visit(context, COMMON_AGREEMENT, bytes_of_buf(&value), bytes_of_buf(&value));
    }
    buf_free(&value);
    group_copies(engine, &visitor);
    each.kind = COMMON_PERMISSION;
    dialogue_copies(engine, &dialogue_permissions, each_visit, &each);
    each.kind = COMMON_INQUIRY;
    dialogue_copies(engine, &dialogue_inquiries, each_visit, &each);
    if (!news) {
        each.kind = COMMON_SIGHTING;
        dialogue_copies(engine, &dialogue_sightings, each_visit, &each);
    }
    each.kind = COMMON_ORDER;
    orders_each(engine, each_visit, &each);
    each.kind = COMMON_BLOCK;
    sister_blocks_each(engine, &visitor);
    each.kind = COMMON_PIN;
    dialogue_copies(engine, &dialogue_pins, each_visit, &each);
    each.kind = COMMON_ACCESS;
    if (news)
        access_news_each(engine, visit, context);
    else
        dialogue_copies(engine, &dialogue_access, each_visit, &each);
}

void common_records_each(struct engine *engine, common_record_visit *visit, void *context) {
    records_each(engine, false, visit, context);
}

void common_news_each(struct engine *engine, common_record_visit *visit, void *context) {
    records_each(engine, true, visit, context);
}

struct common_row {
    uint64_t kind;
    struct bytes value;
};
SCHEMA_FOR(common_row);
SCHEMA(common_row, UINT(kind), BIN(value));

void common_record_write(struct buf *out, unsigned kind, struct bytes value) {
    (void)common_row_write(out, &(struct common_row){kind, value});
}

enum err common_record_take(struct engine *engine, struct store_batch *batch, struct bytes record, const struct origin *origin) {
    struct common_row row;
    if (!common_row_read(&row, record)) return ERR_FORMAT;
    switch (row.kind) {
    case COMMON_AGREEMENT: return bonds_agreement_take(engine, batch, row.value, origin);
    case COMMON_GROUP: return bonds_group_take(engine, batch, row.value, origin);
    case COMMON_PERMISSION: return dialogue_copy_take(engine, batch, &dialogue_permissions, row.value);
    case COMMON_INQUIRY: return dialogue_copy_take(engine, batch, &dialogue_inquiries, row.value);
    case COMMON_SIGHTING: return dialogue_copy_take(engine, batch, &dialogue_sightings, row.value);
    case COMMON_PIN: return pin_take(engine, batch, row.value, origin);
    case COMMON_ORDER: return order_take(engine, batch, row.value);
    case COMMON_BLOCK: return sister_block_take(engine, batch, row.value);
    case COMMON_ACCESS: return access_take(engine, batch, row.value, origin);
    default: return ERR_VERSION;
    }
}

bool common_record_guards(struct bytes record) {
    struct common_row row;
    struct access_line line;
    return common_row_read(&row, record) && row.kind == COMMON_ACCESS && access_line_read(&line, row.value) &&
           access_guards(line.file);
}

const struct dialogue *common_derived_dialogue(uint64_t kind) {
    return kind == COMMON_PERMISSION ? &dialogue_permissions : kind == COMMON_INQUIRY ? &dialogue_inquiries : NULL;
}

void common_record_derived(struct bytes record, common_derived_visit *visit, void *context) {
    struct common_row row;
    if (common_row_read(&row, record) && common_derived_dialogue(row.kind))
        visit(context, common_derived_dialogue(row.kind), row.value);
}
