#define _GNU_SOURCE /* memmem */
#include "node/engine/holdings/own_records/case_correct.h"

#include "node/control/requests_records.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/waiting_act.h"
#include "node/formats/markings/stixmarks.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/mending.h"
#include "node/formats/stix/restated.h"
#include "node/formats/stix/roles.h"

#include <stdio.h>

#define MATTER_BYTES (sizeof WAITING_ACT_PREFIX + 16)

static void extension_note(void *context, struct bytes name, struct bytes one, struct bytes other) {
    bool *differs = context;
    (void)one;
    (void)other;
    *differs |= !bytes_equal_text(name, STIXMARKS_EXTENSION);
}

static struct bytes or_empty(struct bytes object) { return object.size > 0 ? object : bytes_of_text("{}"); }

static void property_note(void *context, struct bytes name, struct bytes one, struct bytes other) {
    bool *differs = context;
    if (bytes_equal_text(name, "object_marking_refs")) return;
    if (!bytes_equal_text(name, "extensions") || !correction_changes(or_empty(one), or_empty(other), extension_note, differs))
        *differs = true;
}

/* A record leaves its case with the label and the conditions of use written into its text, so these do not count. */
static bool says_the_same(struct bytes record, struct bytes published) {
    bool differs = false;
    return restated_same(record, published, true) || (correction_changes(record, published, property_note, &differs) && !differs);
}

static void content_note(void *differs, struct bytes property, struct bytes one, struct bytes other) {
    static const char *const keys[] = {"modified", "x_comity_correction", "x_comity_corrected", "x_comity_changed",
                                       "x_comity_changed_earlier"};
    for (size_t i = 0; i < countof(keys); i++)
        if (bytes_equal_text(property, keys[i])) return;
    property_note(differs, property, one, other);
}

/* A record that was corrected before its published copy must take the correction's date. Otherwise it would next leave as an
   outdated version. */
static bool anticipates(struct bytes record, struct bytes correction) {
    bool differs = false;
    return correction_changes(record, correction, content_note, &differs) && !differs;
}

struct outdating {
    struct engine *engine;
    struct store_batch *batch;
    const uint8_t *case_id;
    enum err err;
};

/* The case's notes of hit/no-hit on the wrong data are about somebody else. */
static void notes_remove(void *context, const struct mending *mending) {
    struct outdating *outdating = context;
    const struct case_entry *entry;
    for (uint64_t after = 0; outdating->err == OK && (entry = case_entry_after(outdating->engine, after));) {
        const struct case_row row = entry->row;
        after = entry->number;
        if (row.kind >= NOTE_CHANGE && row.kind <= NOTE_SOURCE) continue;
        if (row.kind < CASE_ROW_NOTE || row.body.size == 0 || memcmp(row.case_id, outdating->case_id, CASE_ID_BYTES) != 0) continue;
        if (memmem(row.body.data, row.body.size, mending->wrong.data, mending->wrong.size))
            outdating->err = case_row_remove(outdating->engine, outdating->batch, row.case_id, row.kind, row.key);
    }
}

enum err own_record_revised(struct buf *out, const struct case_row *row, struct item right) {
    SCOPED struct buf encoded = {0};
    struct marks marks;
    struct item held;
    enum err err = item_decode(&held, row->body);
    if (err == OK) err = marks_decode(&marks, held.marks);
    if (err != OK) return err;
    if (held.tlp > right.tlp) right.tlp = held.tlp;
    marks.personal |= roles_of(right.text) != 0;
    if (!marks_empty(&marks)) err = marks_write(&encoded, &marks);
    right.marks = bytes_of_buf(&encoded);
    if (err == OK) err = item_encode(out, &right);
    return err;
}

enum err own_record_revise(struct engine *engine, struct store_batch *batch, const struct client *client, struct case_row row,
                           struct item right) {
    struct outdating outdating = {engine, batch, row.case_id, OK};
    SCOPED struct buf body = {0}, before = {0};
    struct item held;
    const struct case_row replaced = row;
    buf_put(&before, row.body);
    enum err err = own_record_revised(&body, &row, right);
    row.body = bytes_of_buf(&body);
    if (err == OK) err = item_decode(&held, bytes_of_buf(&before));
    if (err == OK) err = own_record_put(engine, batch, client, &row, &replaced);
    if (err == OK) err = mendings_of(&held, &right, notes_remove, &outdating) ? outdating.err : ERR_MEMORY;
    return err;
}

/* The correction itself has gone out, so it is not the running request that waits, but this write alone. */
static enum err revision_hold(struct engine *engine, const struct client *client, const struct own_record *record,
                              const struct item *right, char matter[static MATTER_BYTES]) {
    struct waiting_act act = {.name = "case revise", .at_ms = engine_wall_ms(engine), .type = FRAME_ASK_CASE};
    const struct secrecy secrecy = own_record_secrecy(engine, record);
    SCOPED struct buf encoded = {0}, items = {0}, body = {0};
    char number[17], row[REQUEST_ABOUT_BYTES + 64];
    acting_of(engine)->held = false;
    enum err err = item_encode(&encoded, right);
    pack_write_bin(&items, bytes_of_buf(&encoded));
    const struct ask_case_add ask = {.name = record->file.name, .items = {1, bytes_of_buf(&items)}};
    if (err == OK) err = items.failed ? ERR_MEMORY : schema_write(&body, ask_case_revise_schema(), &ask);
    act.body = bytes_of_buf(&body);
    principal_text(act.by, &client->principal);
    snprintf(act.about, sizeof act.about, "%.*s", (int)ask.name.size, (const char *)ask.name.data);
    snprintf(row, sizeof row, "%s %s", act.name, act.about);
    if (err == OK) err = waiting_act_keep(engine, &act, number);
    if (err == OK) snprintf(matter, MATTER_BYTES, WAITING_ACT_PREFIX "%s", number);
    if (err == OK) ledger_act_of(engine, NULL, client, "ask for a second person", row, secrecy);
    return err;
}

enum err own_records_correct(struct engine *engine, const struct client *client, struct bytes wrong, const struct item *right,
                             struct document_rows *rows) {
    struct store_batch *batch = NULL;
    struct own_record record;
    struct case_row row;
    SCOPED struct buf ids = {0};
    uint8_t key[CASE_KEY_BYTES];
    own_record_key(key, right->id);
    for (uint32_t at = 0; case_row_of_cases(engine, &at, &row);) buf_put_raw(&ids, row.case_id, CASE_ID_BYTES);
    enum err err = buf_result(&ids);
    for (size_t at = 0; at < ids.size && err == OK; at += CASE_ID_BYTES) {
        if (!case_row_find(engine, ids.data + at, CASE_ROW_RECORD, key, &row) || !own_record_of(engine, &row, &record)) continue;
        const struct secrecy secrecy = own_record_secrecy(engine, &record);
        if (!secrecy_shown(engine, &client->principal, &secrecy)) continue;
        const bool same = says_the_same(record.item.text, wrong) || anticipates(record.item.text, right->text);
        char matter[MATTER_BYTES] = "";
        err = same ? acting_destroys(engine) : OK;
        if (err == ERR_UNCONFIRMED) err = revision_hold(engine, client, &record, right, matter);
        const bool now = same && err == OK && !matter[0];
        document_row(rows, KEY("case", record.file.name), KEY("corrected", now), KEY_IF(matter[0], KEY("waits", matter)));
        if (now && !batch) batch = store_batch_new(engine->store);
        if (now) err = own_record_revise(engine, batch, client, row, *right);
    }
    if (batch) store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return err;
}
