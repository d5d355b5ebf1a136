#include "node/apps/casework/engine/export/case_export.h"

#include "node/apps/casework/engine/export/case_files.h"
#include "node/apps/casework/engine/export/protection.h"
#include "node/apps/casework/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define PREVIEW_MAX   1000 /* exhibits in one preview */
#define PREVIEW_BYTES (4u << 20)
#define PIECE_BYTES   (256 * 1024)
#define TURN_EXHIBITS 1024
#define SIGN_MS       (30 * SECOND_MS)
#define MARK_BYTES    16

struct case_export {
    struct engine *engine;
    struct client *client;
    struct buf body; /* into which `ask` points */
    struct ask_case_export ask;
    enum { FINDING, JUDGING, SUMMING, TELLING, WRITING, SIGNING, SENDING, ENDED } step;
    struct exhibits exhibits;
    struct exhibit_finding finding;
    struct protection protection;
    struct case_files files;

    size_t rank;       /* the step has seen so many exhibits */
    size_t sent, told; /* bytes: of `files.out`; of the preview */
    uint8_t mark[HASH_BYTES];
    uint64_t left_out;
    uint64_t alive_ms, until_ms; /* monotonic: of the next sign of life; of giving up the signature */
    uint64_t ticket;             /* of the question to the key process */
    enum err signing;            /* ERR_BUSY: the key process has not answered */
};

void case_export_left(struct engine *engine, struct client *client) {
    struct case_export *work = case_export_asked_of(client)->work;
    (void)engine;
    if (!work) return;
    case_files_free(&work->files);
    protection_free(&work->protection);
    exhibit_finding_free(&work->finding);
    exhibits_free(&work->exhibits);
    buf_free(&work->body);
    free(work);
    case_export_asked_of(client)->work = NULL;
}

/* --- the choice --- */

/* A mistyped key must not let out what the user meant to keep back. */
static enum err keys_check(struct case_export *work, struct schema_list keys) {
    struct pack_reader reader = pack_reader_of(keys.values);
    for (uint32_t i = 0; i < keys.count; i++) {
        const struct bytes key = pack_read_str(&reader);
        bool known = false;
        size_t place;
        for (uint32_t at = 0; !known && exhibits_named(&work->exhibits, key, &at, &place);)
            known = bytes_equal(work->exhibits.list[place].key, key) && !work->exhibits.list[place].hidden;
        if (!known) return server_refuse_as(work->client, ERR_NOT_FOUND, "export.item-unknown", WITH(key, key));
    }
    return OK;
}

static enum err finding_step(struct case_export *work) {
    enum err err = exhibit_finding_turn(&work->finding);
    if (err != OK || work->finding.step != FINDING_DONE) return err;
    exhibits_sort(&work->exhibits);
    work->step = JUDGING;
    err = keys_check(work, work->ask.records);
    return err == OK ? keys_check(work, work->ask.without) : err;
}

static enum err judging_step(struct case_export *work) {
    if (protection_turn(&work->protection)) work->step = SUMMING;
    return OK;
}

static void mark_add(struct case_export *work, const struct exhibit *exhibit) {
    const struct bytes parts[] = {exhibit->key, exhibit->title, exhibit->text, exhibit->words, exhibit->encoded};
    uint8_t before[HASH_BYTES];
    for (size_t i = 0; i < countof(parts); i++) {
        memcpy(before, work->mark, HASH_BYTES);
        hash_of(work->mark, "comity-exhibit", bytes_of(before, HASH_BYTES), parts[i]);
    }
}

static enum err summing_step(struct case_export *work) {
    const size_t count = exhibits_ordered(&work->exhibits);
    char mark[2 * MARK_BYTES + 1];
    for (size_t i = 0; i < TURN_EXHIBITS && work->rank < count; i++) {
        const struct exhibit *exhibit = &work->exhibits.list[exhibits_at(&work->exhibits, work->rank++)];
        work->left_out += exhibit->reason != REASON_NONE;
        if (exhibit->reason != REASON_NONE) continue;
        work->files.head.tlp = tlp_stricter(work->files.head.tlp, exhibit->tlp);
        mark_add(work, exhibit);
    }
    if (work->rank < count) return OK;
    hex_encode(mark, bytes_of(work->mark, MARK_BYTES));
    if (work->ask.mark.size > 0 && !bytes_equal_text(work->ask.mark, mark))
        return server_refuse_as(work->client, ERR_EXISTS, "export.changed");
    work->rank = work->ask.form == CASE_EXPORT_PREVIEW ? (size_t)MIN(work->ask.after, count) : 0;
    work->step = TELLING;
    return OK;
}

/* --- the reply --- */

static void exhibit_seen(const struct case_export *work, const struct exhibit *exhibit) {
    uint8_t case_id[CASE_ID_BYTES], key[CASE_KEY_BYTES];
    struct case_row row;
    if (exhibit->cursor != 0) ledger_access_asked(work->engine, work->client, 0, exhibit->id);
    case_id_of(case_id, work->engine, work->ask.name);
    own_record_key(key, exhibit->id);
    if (case_row_find(work->engine, case_id, CASE_ROW_RECORD, key, &row)) own_record_seen(work->engine, work->client, &row);
}

/* The ledger's row names the case, and each object that is shown or exported. */
static enum err telling_step(struct case_export *work) {
    struct client *client = work->client;
    const bool preview = work->ask.form == CASE_EXPORT_PREVIEW;
    const bool paged = preview && client->principal.role != BY_LOGIN; /* each page judges the whole case anew */
    const size_t count = exhibits_ordered(&work->exhibits);
    SCOPED struct buf row = {0};
    ledger_access(work->engine, client, preview ? "case show" : "case export");
    ledger_access_asked(work->engine, client, OBSERVABLE_TEXT, work->ask.name);
    bool full = false;
    for (size_t i = 0; i < TURN_EXHIBITS && work->rank < count && !full && !row.failed && client_has_room(client); i++) {
        const size_t place = exhibits_at(&work->exhibits, work->rank++);
        const struct exhibit *exhibit = &work->exhibits.list[place];
        const bool goes = exhibit->reason == REASON_NONE;
        if (work->ask.form == CASE_EXPORT_RECORDS && exhibit->kind != EXHIBIT_RECORD) continue;
        ledger_client_of(client)->look.shown += preview || goes;
        if ((preview || goes) && exhibit->id.size > 0) exhibit_seen(work, exhibit);
        if (!preview && goes) continue;
        buf_clear(&row);
        exhibit_put(&row, &work->exhibits, place, true);
        if (!row.failed) server_answer(client, FRAME_ANSWER_DOCUMENT, client->tag, bytes_of_buf(&row));
        work->told += row.size;
        full = paged && (work->rank - work->ask.after >= PREVIEW_MAX || work->told > PREVIEW_BYTES);
    }
    const enum err err = buf_result(&row);
    if (err != OK || (work->rank < count && !full)) return err;
    work->step = preview ? SENDING : WRITING;
    return preview ? OK : case_files_begin(&work->files, work->ask.language);
}

static enum err writing_step(struct case_export *work) {
    const enum err err = case_files_turn(&work->files);
    if (err == ERR_NOT_FOUND) return server_refuse_as(work->client, ERR_EXISTS, "export.changed");
    if (err == OK && work->files.step == FILES_DONE) work->step = SENDING;
    if (err != OK || work->files.step != FILES_SIGNING) return err;
    const struct sign_subject subject = case_files_subject(&work->files);
    work->step = SIGNING;
    work->signing = ERR_BUSY;
    work->until_ms = engine_monotonic_ms(work->engine) + SIGN_MS;
    work->ticket = ++work->engine->counters.sessions;
    engine_sign(work->engine, key_tag(KEY_TAG_EXPORT, work->ticket), &subject);
    return OK;
}

void case_export_signed(struct engine *engine, uint64_t ticket, const uint8_t *signature) {
    for (struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++) {
        struct case_export *work = client->used ? case_export_asked_of(client)->work : NULL;
        if (!work || work->ticket != ticket || work->signing != ERR_BUSY) continue;
        work->signing = signature ? case_files_sign(&work->files, signature) : ERR_SIGNATURE;
        engine_wake_at(engine, 0);
    }
}

static enum err signing_step(struct case_export *work) {
    if (work->signing == OK) work->step = SENDING;
    if (work->signing == OK || work->signing == ERR_MEMORY) return work->signing;
    if (work->signing == ERR_BUSY && engine_monotonic_ms(work->engine) < work->until_ms) return OK;
    return server_refuse_as(work->client, ERR_BUSY, "export.unsigned");
}

static enum err sending_step(struct case_export *work) {
    const size_t count = exhibits_ordered(&work->exhibits);
    char name[CASE_FILE_NAME_BYTES], file[CASE_FILE_NAME_BYTES + 8];
    case_files_name(name, &work->exhibits);
    snprintf(file, sizeof file, "%s.%s", name, work->ask.form == CASE_EXPORT_RECORDS ? "json" : "zip");
    work->step = ENDED;
    return reply(work->client, &(struct frame){.tag = work->client->tag}, KEY("after", work->rank < count ? work->rank : 0),
                 KEY("count", count), KEY("file", file), KEY("left_out", work->left_out), KEY_HEX("mark", work->mark, MARK_BYTES),
                 KEY("signs", work->files.head.proves),
                 KEY("tlp", work->files.head.tlp == TLP_NONE ? "" : tlp_name(work->files.head.tlp)));
}

/* True: all that was written is sent. */
static bool pieces_send(struct case_export *work) {
    struct buf *out = &work->files.out;
    while (work->sent < out->size && client_has_room(work->client)) {
        const struct told_bytes piece = {bytes_of(out->data + work->sent, MIN(PIECE_BYTES, out->size - work->sent))};
        server_record(work->client, FRAME_ANSWER_KEPT, work->client->tag, told_bytes_schema(), &piece);
        work->sent += MIN(PIECE_BYTES, out->size - work->sent);
    }
    if (work->sent < out->size) return false;
    out->size = work->sent = 0;
    return client_has_room(work->client);
}

static enum err export_go_on(struct engine *engine, struct client *client) {
    static enum err (*const steps[])(struct case_export *) = {finding_step, judging_step, summing_step, telling_step,
                                                              writing_step, signing_step, sending_step};
    struct case_export *work = case_export_asked_of(client)->work;
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!pieces_send(work)) return OK;
    if (now_ms >= work->alive_ms) {
        server_answer(client, FRAME_ANSWER_DOCUMENT, client->tag, bytes_of("\x80", 1)); /* an empty map */
        work->alive_ms = now_ms + SECOND_MS;
    }
    enum err err = server_missed(client);
    if (err == OK) err = steps[work->step](work);
    if (err == OK && work->exhibits.failed) err = ERR_MEMORY;
    engine_wake_at(engine, work->step == SIGNING ? work->alive_ms : work->protection.wake_ms);
    if (err != OK || work->step == ENDED) case_export_left(engine, client);
    return err;
}

/* --- the request --- */

static struct case_index_head head_of(struct case_export *work) {
    struct engine *engine = work->engine;
    const struct principal *principal = &work->client->principal;
    char by[PRINCIPAL_TEXT_BYTES];
    struct case_index_head head = {.agency = bytes_of_text(engine->own_name),
                                   .made_ms = engine_wall_ms(engine),
                                   .proves = principal->role == BY_LOGIN || (principal->rights & RIGHT_EVIDENCE) != 0};
    principal_text(by, principal);
    head.by = exhibits_keep(&work->exhibits, bytes_of_text(principal->role & BY_USERS ? principal->name : by));
    for (enum tlp tlp = TLP_CLEAR; principal->role != BY_LOGIN && tlp <= TLP_RED; tlp++)
        if (secrecy_shown(engine, principal, &(struct secrecy){.tlp = tlp})) head.limit = tlp;
    return head;
}

enum err case_ask_export(struct engine *engine, struct client *client, const struct frame *frame) {
    struct case_file file;
    enum err err = case_file_asked(engine, client, ((const struct ask_case_export *)frame->record)->name, &file);
    if (err != OK) return err;
    case_export_left(engine, client);
    struct case_export *work = case_export_asked_of(client)->work = calloc(1, sizeof *work);
    if (!work) return ERR_MEMORY;
    work->engine = engine;
    work->client = client;
    work->alive_ms = engine_monotonic_ms(engine) + SECOND_MS;
    buf_put(&work->body, frame->body);
    if (work->body.failed || !ask_case_export_read(&work->ask, bytes_of_buf(&work->body))) err = ERR_MEMORY;
    work->finding = (struct exhibit_finding){engine, client, .exhibits = &work->exhibits, .own = work->ask.own};
    memcpy(work->finding.case_id, file.id, CASE_ID_BYTES);
    work->protection = (struct protection){&work->finding, .earlier = work->ask.earlier};
    work->files = (struct case_files){&work->finding, head_of(work), .archive = work->ask.form == CASE_EXPORT_ARCHIVE};
    whole_ids_read(&work->protection.with, work->ask.records);
    whole_ids_read(&work->protection.without, work->ask.without);
    if (err == OK) err = whole_ids_sort(&work->protection.with);
    if (err == OK) err = whole_ids_sort(&work->protection.without);
    exhibit_finding_begin(&work->finding, &file);
    if (err != OK) case_export_left(engine, client);
    if (err != OK) return err;
    server_later(client, frame->tag, export_go_on);
    engine_wake_at(engine, 0);
    return OK;
}
