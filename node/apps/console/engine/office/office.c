#include "node/apps/console/requests.h"
#include "node/control/requests_users.h"
#include "node/apps/console/engine/office/office.h"

#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/store/keys.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/receipts/receipts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RECALLS_MAX  50
#define RECEIPTS_MAX 200 /* most receipts listed for one recall */

/* --- groups --- */

static uint64_t members_of(const struct group_known *known) {
    uint64_t count = 0;
    for (size_t i = 0; known->group && i < known->group->roster.member_count; i++)
        count += group_place(known->group, known->group->roster.members[i].agency_id) == ROSTER_MEMBER;
    return count;
}

/* Lists the active groups whose objects the requesting user may see. */
static void groups_put(const struct engine *engine, const struct principal *principal, struct buf *out) {
    SCOPED struct buf rows = {0};
    uint32_t count = 0;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER ||
            !scope_takes(&principal->scope, bytes_of(known->id, HASH_BYTES)))
            continue;
        document_map(&rows, KEY("ends_ms", known->group ? known->group->roster.ends_ms : known->membership.standing.ends_ms),
                     KEY("label", tlp_name(group_ceiling(known))), KEY("members", members_of(known)),
                     KEY("name", group_name(known)));
        count++;
    }
    document_put_list(out, "groups", count, bytes_of_buf(&rows));
}

/* --- recalls --- */

/* One recalled block. The versions of an object may be in several blocks, recalled with the same reason at the same time. */
struct recalled_block {
    struct own_block block;
    uint64_t time_ms;
    char reason[400];
};
struct recalls_found {
    struct engine *engine;
    const struct principal *principal;
    struct recalled_block rows[RECALLS_MAX];
    size_t count;
};

static bool recalled_take(void *context, struct own_block block, const struct own_recall *fact) {
    struct recalls_found *found = context;
    struct recalled_block recalled = {.block = block, .time_ms = fact->time_ms};
    struct bytes reason = fact->reason;
    if (!fact->named) return true;
    if (reason.size >= sizeof recalled.reason) reason.size = sizeof recalled.reason - 1;
    while (reason.size > 0 && !pack_utf8_valid(reason)) reason.size--; /* truncate at a character boundary */
    if (reason.size > 0) memcpy(recalled.reason, reason.data, reason.size);
    size_t at = found->count;
    while (at > 0 && found->rows[at - 1].time_ms < recalled.time_ms) at--;
    if (at == RECALLS_MAX || !secrecy_shown(found->engine, found->principal, &fact->source)) return true;
    if (found->count < RECALLS_MAX) found->count++;
    memmove(&found->rows[at + 1], &found->rows[at], (found->count - at - 1) * sizeof recalled);
    found->rows[at] = recalled;
    return true;
}

struct receipts {
    struct buf rows;
    uint32_t count;
    uint64_t waiting;
};

static void receipt_put(void *context, const struct recall_reader *reader) {
    struct receipts *receipts = context;
    if (reader->maker) return;
    receipts->waiting += reader->outlook == OUTLOOK_AWAITED;
    if (receipts->count == RECEIPTS_MAX) return;
    receipts->count++;
    document_map(&receipts->rows, KEY("agency", reader->agency ? reader->agency : CONTROL_NAMELESS),
                 KEY("erased_ms", reader->receipt.erased_ms), KEY("state", reader->state),
                 KEY("withdrawn_ms", reader->receipt.withdrawn_ms));
}

static void recalls_put(struct engine *engine, const struct principal *principal, struct buf *out) {
    struct recalls_found *found = calloc(1, sizeof *found);
    if (found) *found = (struct recalls_found){.engine = engine, .principal = principal};
    pack_write_str(out, bytes_of_text("recalls"));
    if (found && recalled_each(engine, recalled_take, found) != OK) found->count = 0;
    pack_write_array(out, (uint32_t)(found ? found->count : 0));
    for (size_t i = 0; found && i < found->count; i++) {
        const struct recalled_block *recalled = &found->rows[i];
        struct receipts receipts = {0};
        if (recall_readers(engine, recalled->block, receipt_put, &receipts) != OK) receipts.waiting++;
        document_map(out, KEY("reason", recalled->reason),
                     KEY("receipts", ((struct schema_list){receipts.count, bytes_of_buf(&receipts.rows)})),
                     KEY("since_ms", recalled->time_ms), KEY("waiting", receipts.waiting));
        buf_free(&receipts.rows);
    }
    free(found);
}

enum err office_ask_work(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    accounts_look(engine, client, "work");
    const size_t map = document_open(&body);
    groups_put(engine, &client->principal, &body);
    recalls_put(engine, &client->principal, &body);
    document_close(&body, map);
    return server_document(client, frame->tag, &body);
}
