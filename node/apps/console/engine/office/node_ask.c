/* The console's page "This node": what an operator reads there besides matters, backups, fetched lists and tokens. */
#include "node/apps/console/requests.h"
#include "node/base/dir.h"
#include "node/base/version.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/operation/health/warnings.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/serving/tools/hooks.h"

#define DISK_STEP_PERCENT 5 /* the disk fills with objects of every label, so no single one may show in the figure */

/* The share of the store's file system that is in use, rounded up to a step. False: it is unknown. */
static bool disk_read(const struct engine *engine, uint64_t *size_bytes, uint64_t *percent) {
    uint64_t free_bytes;
    if (!store_disk(engine->store, &free_bytes, size_bytes) || *size_bytes == 0 || free_bytes > *size_bytes) return false;
    *percent = 100 - free_bytes * (100 / DISK_STEP_PERCENT) / *size_bytes * DISK_STEP_PERCENT;
    return true;
}

/* How many objects a guest holds is left out, since it counts those of every label. */
static void guests_put(struct engine *engine, struct document_rows *rows) {
    for (size_t i = 0; i < guest_rows_of(engine)->count; i++) {
        const struct guest_line *guest = &guest_rows_of(engine)->rows[i].line;
        const struct guest_note *note = guest_note_of(engine, guest->id);
        document_row(rows, KEY_TIME("came", note ? note->came_ms : 0), KEY("label", tlp_name(guest->label_max)),
                     KEY("name", (const char *)guest->name), KEY("suspended", partner_suspended(engine, guest->id)));
    }
}

enum err office_ask_node(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct secrecy internal = secrecy_of_agency();
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    const struct users *users = accounts_users(engine);
    const struct tokens *tokens = principals_token_list(engine);
    const uint64_t now_ms = engine_wall_ms(engine), running_ms = engine_monotonic_ms(engine) - engine->started_monotonic_ms;
    uint64_t disk_bytes = 0, disk_percent = 0;
    const bool disk = disk_read(engine, &disk_bytes, &disk_percent);
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    agency_fingerprint(fingerprint, engine->agency_id);
    struct document_rows warnings = {0}, guests = {0};
    const bool shown = secrecy_shown(engine, &client->principal, &internal);
    if (shown) guests_put(engine, &guests);
    warnings_put(engine, &client->principal, &warnings);
    const enum err err = reply(client, frame, KEY_TIME("certificate_ends", self ? agency_node_term(self, now_ms).not_after_ms : 0),
                               KEY_IF(disk, KEY("disk_bytes", disk_bytes)), KEY_IF(disk, KEY("disk_percent", disk_percent)),
                               KEY("fingerprint", fingerprint), KEY("guests", &guests), KEY("hooks", hook_desk_of(engine)->count),
                               KEY("hooks_failing", hook_desk_of(engine)->failing), KEY("matters_shown", shown),
                               KEY_HEX("node", engine->node_id, 4), KEY("partners", gossip_agency_count(engine->gossip) - 1),
                               KEY("shows_cases", engine->policy.exits[POLICY_CONSOLE].own_records),
                               KEY_TIME("started", now_ms - running_ms), KEY("tokens", tokens ? tokens->count : 0),
                               KEY("users", users ? users->count : 0), KEY("version", COMITY_VERSION), KEY("warnings", &warnings));
    buf_free(&warnings.values);
    buf_free(&guests.values);
    return err;
}

enum err office_ask_policy(struct engine *engine, struct client *client, const struct frame *frame) {
    SCOPED struct buf file = {0};
    enum err err = policy_here(&file, engine);
    if (err == OK && !pack_utf8_valid(bytes_of_buf(&file))) err = ERR_FORMAT;
    accounts_look(engine, client, "policy");
    if (err == OK)
        err = reply(client, frame, KEY("changed", ledger_policy_changed(engine)), KEY("text", bytes_of_buf(&file)));
    else
        err = server_refuse_as(client, err, "policy.unreadable", WITH(why, err_text(err)));
    return err;
}
