#include "node/engine/law/privacy/erase_shown.h"

#include "node/base/ids.h"
#include "node/control/requests_privacy.h"
#include "node/engine/law/erasure/erase.h"
#include "node/engine/holdings/own_records/case_subject.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/law/privacy/privacy_find.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_open.h"
#include "node/formats/stix/mentions.h"
#include "node/formats/stix/title.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/formats/stix/value_kind.h"

#define ROWS_BYTES_MAX (FRAME_BODY_BYTES_MAX - 64 * 1024)

struct previewing {
    struct engine *engine;
    struct client *client;
    const struct ask_privacy *ask;
    struct case_sought sought;
    bool ordered;
    struct buf marks;         /* those of the order */
    struct buf seen;          /* those of the rows */
    struct buf request;       /* a struct ask_erase */
    struct schema_list looks; /* the ledger rows that lose the value */
    struct document_rows *rows;
    erasure_taken *taken; /* may be null */
    void *context;
    enum tlp label; /* the strictest of the rows */
    bool over;      /* more would go than can be listed */
};

struct case_names {
    const struct name_owners *names;
    uint64_t scope;
};

static bool is_other(const void *context, struct bytes word) {
    const struct case_names *known = context;
    return name_owners_other(known->names, known->scope, word);
}

void erase_shown_mentions(struct mentions *out, const struct engine *engine, const struct privacy_search *search,
                          const struct person_wanted *wanted, const struct item *item) {
    struct marks marks;
    SCOPED struct buf scratch = {0};
    uint8_t case_id[CASE_ID_BYTES];
    if (marks_decode(&marks, item->marks) != OK) marks = (struct marks){0};
    case_id_of(case_id, engine, marks.case_ref);
    const struct case_names names = {search ? &search->names : NULL, search ? privacy_case_scope(search, case_id) : 0};
    const struct mentions_known known = {search ? bytes_of_buf(&search->links) : bytes_of(NULL, 0),
                                         names.scope != 0 ? is_other : NULL, &names};
    mentions_of(out, wanted, known, item, ledger_words(item, &scratch));
}

void erase_shown_describe(struct buf *out, const struct engine *engine, struct client *client, const struct person_wanted *wanted,
                          const struct item *item) {
    struct mentions mentions;
    struct marks marks;
    if (marks_decode(&marks, item->marks) != OK) marks = (struct marks){0};
    erase_shown_mentions(&mentions, engine, privacy_asked_of(client)->search, wanted, item);
    const char *value_kind = value_kind_of_item(item);
    document_keys(out, KEY("case", marks.case_ref), KEY("held", hold_keeps(engine, item)), KEY("id", item->id),
                  KEY("label", tlp_name(item->tlp)), KEY("others", &mentions.others), KEY("particulars", &mentions.particulars),
                  KEY("text", bytes_of_buf(&mentions.text)), KEY("title", TITLE_OF(item)), KEY("type", item->type),
                  VALUE_KIND_KEY(value_kind));
    out->failed |= mentions.text.failed;
    mentions_free(&mentions);
}

/* --- one thing that would go --- */

static bool number_among(const struct schema_list *numbers, uint64_t number) {
    struct pack_reader reader = pack_reader_of(numbers->values);
    for (uint32_t i = 0; i < numbers->count; i++)
        if (pack_read_uint(&reader) == number) return true;
    return false;
}

static bool is_chosen(const struct previewing *previewing, const struct erasure_thing *thing) {
    return number_among(thing->row ? &previewing->ask->records : &previewing->ask->cursors, thing->number);
}

/* Reads the thing as the user would see it: a share as its object, an own record with its case's marks, a note as its case. */
static bool thing_read(const struct previewing *previewing, const struct erasure_thing *thing, struct item *out,
                       struct secrecy *secrecy, struct buf *scratch) {
    struct engine *engine = previewing->engine;
    struct own_record record;
    if (!thing->row) {
        *secrecy = secrecy_of_item(engine, thing->item, thing->author, NULL);
        secrecy->tlp = tlp_stricter(secrecy->tlp, versions_label(engine, thing->item, thing->author));
        return ledger_original(out, thing->item);
    }
    if (case_row_has_item(thing->row)) {
        if (!own_record_of(engine, thing->row, &record) || own_record_encode(scratch, &record) != OK) return false;
        *secrecy = own_record_secrecy(engine, &record);
        return item_decode(out, bytes_of_buf(scratch)) == OK;
    }
    if (!case_of_id(engine, thing->row->case_id, &record.file)) return false;
    *secrecy = case_secrecy(&record.file);
    *out = (struct item){.type = bytes_of_text("comity-hit-note"), .id = bytes_of_text(""), .tlp = record.file.tlp};
    if (marks_write(scratch, &(struct marks){.case_ref = record.file.name}) == OK) out->marks = bytes_of_buf(scratch);
    return true;
}

static void row_put(struct previewing *previewing, const struct erasure_thing *thing, const struct item *item,
                    const uint8_t mark[static ERASURE_MARK_BYTES]) {
    struct engine *engine = previewing->engine;
    struct document_rows *rows = previewing->rows;
    if (ids_have(bytes_of_buf(&previewing->seen), mark, ERASURE_MARK_BYTES)) return;
    previewing->over |= rows->count == PRIVACY_GOES_MAX || rows->values.size > ROWS_BYTES_MAX;
    if (previewing->over) return;
    buf_put_raw(&previewing->seen, mark, ERASURE_MARK_BYTES);
    previewing->label = tlp_stricter(previewing->label, item->tlp);
    rows->count++;
    const size_t map = document_open(&rows->values);
    document_keys(&rows->values, KEY("author", engine_agency_name(engine, thing->author)),
                  KEY("chosen", (bool)(thing->number != 0)),
                  KEY("earlier", (bool)(thing->row && thing->row->kind == CASE_ROW_EARLIER)),
                  KEY_HEX("mark", mark, ERASURE_MARK_BYTES), KEY("waits", thing->waits));
    erase_shown_describe(&rows->values, engine, previewing->client, &previewing->sought.meanings.wanted, item);
    document_close(&rows->values, map);
}

static bool thing_takes(void *context, const struct erasure_thing *thing) {
    struct previewing *previewing = context;
    struct secrecy secrecy;
    struct item item;
    SCOPED struct buf scratch = {0};
    uint8_t mark[ERASURE_MARK_BYTES];
    erasure_mark(mark, previewing->engine, thing);
    const bool takes = (!previewing->ordered || ids_have(bytes_of_buf(&previewing->marks), mark, sizeof mark)) &&
                       thing_read(previewing, thing, &item, &secrecy, &scratch) &&
                       secrecy_shown(previewing->engine, &previewing->client->principal, &secrecy) &&
                       (thing->number == 0 || is_chosen(previewing, thing));
    if (takes) row_put(previewing, thing, &item, mark);
    if (takes && previewing->taken) previewing->taken(previewing->context, thing);
    previewing->rows->values.failed |= scratch.failed;
    return takes;
}

/* --- the erasure's request --- */

static enum err request_make(struct previewing *previewing) {
    const struct ask_privacy *ask = previewing->ask;
    const struct subject_meanings *meanings = &previewing->sought.meanings;
    struct pack_reader marks = pack_reader_of(ask->marks.values);
    struct pack_reader chosen = pack_reader_of(ask->cursors.values);
    SCOPED struct buf values = {0}, cursors = {0};
    uint8_t mark[ERASURE_MARK_BYTES];
    for (uint32_t i = 0; i < ask->marks.count; i++)
        if (hex_decode(mark, sizeof mark, pack_read_str(&marks))) buf_put_raw(&previewing->marks, mark, sizeof mark);
    for (uint32_t i = 0; i < ask->cursors.count; i++) pack_write_uint(&cursors, pack_read_uint(&chosen) & ~CASE_CURSOR);
    chosen = pack_reader_of(ask->records.values);
    for (uint32_t i = 0; i < ask->records.count; i++) pack_write_uint(&cursors, pack_read_uint(&chosen) | CASE_CURSOR);
    const struct ask_erase erase = {.values = observables_list(&values, meanings->list, meanings->count),
                                    .rows = previewing->looks,
                                    .reason = ask->reason.size > 0 ? ask->reason : bytes_of_text("preview"),
                                    .cursors = {ask->cursors.count + ask->records.count, bytes_of_buf(&cursors)}};
    const bool failed = values.failed || cursors.failed || previewing->marks.failed;
    return failed ? ERR_MEMORY : ask_erase_write(&previewing->request, &erase);
}

static enum err preview_run(struct previewing *previewing) {
    struct client *client = previewing->client;
    const struct ask_privacy *ask = previewing->ask;
    if (!case_sought_of(&previewing->sought, ask->value)) return server_refuse_as(client, ERR_RANGE, "person.name");
    if (previewing->ordered && (ask->reason.size == 0 || ask->marks.count == 0))
        return server_refuse_as(client, ERR_RANGE, "erasure.incomplete");
    enum err err = request_make(previewing);
    if (err == OK) err = ledger_erase_try(previewing->engine, bytes_of_buf(&previewing->request), thing_takes, previewing);
    if (err == OK && (previewing->seen.failed || previewing->rows->values.failed)) err = ERR_MEMORY;
    if (err != OK) return server_refuse_as(client, err, "erasure.failed", WITH(why, err_text(err)));
    if (previewing->over) return server_refuse_as(client, ERR_RANGE, "erasure.too-much");
    if (previewing->ordered && previewing->rows->count != ask->marks.count)
        return server_refuse_as(client, ERR_EXISTS, "erasure.changed");
    return OK;
}

static void preview_free(struct previewing *previewing) {
    case_sought_free(&previewing->sought);
    buf_free(&previewing->marks);
    buf_free(&previewing->seen);
    buf_free(&previewing->request);
}

/* The ledger's row has no hash of the value, which would outlast the erasure. */
static enum err preview_show(struct previewing *previewing) {
    const enum err err = preview_run(previewing);
    ledger_access(previewing->engine, previewing->client, "erasure");
    if (err == OK) ledger_client_of(previewing->client)->look.shown += previewing->rows->count;
    preview_free(previewing);
    return err;
}

/* --- previews and orders --- */

enum err erase_shown_rows(struct engine *engine, struct client *client, const struct ask_privacy *ask, struct document_rows *rows) {
    return preview_show(&(struct previewing){.engine = engine, .client = client, .ask = ask, .ordered = true, .rows = rows});
}

enum err erase_shown_preview(struct engine *engine, struct client *client, const struct ask_privacy *ask) {
    struct document_rows rows = {0};
    struct previewing previewing = {.engine = engine, .client = client, .ask = ask, .rows = &rows};
    enum err err = preview_show(&previewing);
    if (err == OK)
        err = reply(client, &(struct frame){.tag = client->tag}, KEY("goes", &rows), KEY("label", (unsigned)previewing.label));
    buf_free(&rows.values);
    return err;
}

enum err erase_shown_try(struct engine *engine, struct client *client, const struct ask_privacy *ask, erasure_taken *taken,
                         void *context) {
    struct document_rows rows = {0};
    struct previewing previewing = {
        .engine = engine, .client = client, .ask = ask, .ordered = true, .rows = &rows, .taken = taken, .context = context};
    const enum err err = preview_run(&previewing);
    preview_free(&previewing);
    buf_free(&rows.values);
    return err;
}

enum err erase_shown_carry_out(struct engine *engine, struct client *client, const struct ask_privacy *ask,
                               struct schema_list looks) {
    struct document_rows rows = {0};
    struct previewing previewing = {.engine = engine, .client = client, .ask = ask, .ordered = true, .looks = looks, .rows = &rows};
    enum err err = preview_run(&previewing);
    if (err == OK)
        err = ledger_erase_marked(engine, client, client->tag, bytes_of_buf(&previewing.request), bytes_of_buf(&previewing.marks));
    preview_free(&previewing);
    buf_free(&rows.values);
    return err;
}
