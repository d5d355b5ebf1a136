/* What the agency knows of a text beside the objects that have it: its cases, its requests and their answers, and corrections that
   took the value back. An officer who is about to answer "no record" must see all of it, and must be told what was not searched. */
#include "node/control/requests_wholes.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/case_keys.h"
#include "node/engine/holdings/own_records/case_subject.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/sharing/inquiries/police_hidden.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/stixid.h"

#include <stdlib.h>
#include <string.h>

/* One step ends after so many comparisons, or with so many bytes of rows. Only what the client may see counts. */
#define STEP_COMPARISONS 8192
#define STEP_BYTES       (256u * 1024)
#define VERSIONS_MAX     1024 /* the newest that had one value */

struct knowing {
    struct engine *engine;
    struct client *client;
    struct sought_text {
        struct case_sought sought;
        uint32_t place;
        bool found;
    } * texts;
    size_t count, compared;
    struct document_rows rows;
    uint64_t after;
};

/* A text that is blank or too long is no value of anything, and is passed over. */
static enum err begin(struct knowing *knowing, struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_known *ask = frame->record;
    struct pack_reader reader = pack_reader_of(ask->texts.values);
    *knowing = (struct knowing){engine, client, .after = ask->after};
    if (ask->texts.count > KNOWN_TEXTS_MAX)
        return server_refuse_as(client, ERR_RANGE, "texts.too-many", WITH(most, KNOWN_TEXTS_MAX));
    if (!(knowing->texts = calloc(ask->texts.count + 1, sizeof *knowing->texts))) return ERR_MEMORY;
    for (uint32_t i = 0; i < ask->texts.count; i++) {
        struct sought_text *text = &knowing->texts[knowing->count];
        text->place = i;
        if (case_sought_of(&text->sought, pack_read_str(&reader)))
            knowing->count++;
        else
            case_sought_free(&text->sought);
    }
    return OK;
}

static bool is_full(const struct knowing *knowing) {
    return knowing->compared >= STEP_COMPARISONS || knowing->rows.values.size >= STEP_BYTES;
}

/* The ledger records the texts for which something was shown. */
static enum err end(struct knowing *knowing, const struct frame *frame, const char *command, enum err err) {
    for (struct sought_text *text = knowing->texts; text < knowing->texts + knowing->count; text++) {
        const struct subject_meanings *meanings = &text->sought.meanings;
        if (text->found) ledger_access(knowing->engine, knowing->client, command);
        for (size_t i = 0; text->found && i < meanings->count; i++)
            ledger_access_asked(knowing->engine, knowing->client, (uint8_t)meanings->list[i].kind, meanings->list[i].value);
        case_sought_free(&text->sought);
    }
    ledger_client_of(knowing->client)->look.shown += knowing->rows.count;
    if (err == OK) err = reply(knowing->client, frame, KEY("after", knowing->after), KEY("rows", &knowing->rows));
    buf_free(&knowing->rows.values);
    free(knowing->texts);
    return err;
}

static bool sees(const struct knowing *knowing, struct secrecy secrecy) {
    return secrecy_shown(knowing->engine, &knowing->client->principal, &secrecy);
}

enum err known_ask_limits(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct principal *principal = &client->principal;
    const bool login = principal->role == BY_LOGIN;
    const char *cases = login                                               ? "yes"
                        : !(principal->rights & RIGHT_RECORDS)              ? "right"
                        : !engine->policy.exits[POLICY_CONSOLE].own_records ? "policy"
                                                                            : "yes";
    return reply(client, frame, KEY("cases", cases), KEY("police_hidden", police_hidden_from(engine, principal)),
                 KEY("requests", (bool)(principal->role & (BY_LOGIN | BY_ANALYSTS))));
}

/* --- cases --- */

static void files_search(struct knowing *knowing) {
    struct case_file file;
    for (size_t at = 0; knowing->rows.values.size < STEP_BYTES && case_next(knowing->engine, &at, &file);) {
        if (!sees(knowing, case_secrecy(&file))) continue;
        for (struct sought_text *text = knowing->texts; text < knowing->texts + knowing->count; text++) {
            const struct person_wanted *wanted = &text->sought.meanings.wanted;
            if (!bytes_equal(file.name, text->sought.value) && !person_mentioned(wanted, file.text)) continue;
            text->found = true;
            document_row(&knowing->rows, KEY("case", file.name), KEY("sought", text->place), KEY("title", file.text),
                         KEY("tlp", tlp_name(file.tlp)));
        }
    }
}

static void record_search(struct knowing *knowing, const struct own_record *record) {
    const struct item *item = &record->item;
    for (struct sought_text *text = knowing->texts; text < knowing->texts + knowing->count; text++) {
        const enum subject_match match = case_sought_in(&text->sought, item);
        struct document_rows roles = {0};
        if (match == SUBJECT_ABSENT) continue;
        text->found = true;
        roles_rows(&roles, roles_of(item->text));
        document_row(&knowing->rows, KEY("case", record->file.name), KEY("id", item->id),
                     KEY("match", match == SUBJECT_EXACT ? "exact" : "similar-name"), KEY("roles", &roles),
                     KEY("sought", text->place), KEY("title", TITLE_OF(item)), KEY("tlp", tlp_name(item->tlp)));
        buf_free(&roles.values);
    }
    knowing->compared += knowing->count;
}

enum err known_ask_cases(struct engine *engine, struct client *client, const struct frame *frame) {
    struct knowing knowing;
    struct own_record record;
    struct case_row row;
    const enum err err = begin(&knowing, engine, client, frame);
    if (err == OK && knowing.after == 0) files_search(&knowing);
    bool more = err == OK;
    struct case_search search = {.sought = more && knowing.count == 1 ? &knowing.texts->sought : NULL};
    while (more && (more = case_search_next(engine, &search, &knowing.after, &row))) {
        if (!own_record_of(engine, &row, &record) || !sees(&knowing, own_record_secrecy(engine, &record))) continue;
        record_search(&knowing, &record);
        if (is_full(&knowing)) break;
    }
    if (!more) knowing.after = 0;
    return end(&knowing, frame, "case records", err);
}

/* --- requests and their answers --- */

static bool keys_have(struct bytes document, const char *const *keys, const struct case_sought *sought) {
    for (; *keys; keys++) {
        const struct bytes text = document_string(document, *keys);
        if (bytes_equal(text, sought->value) || person_mentioned(&sought->meanings.wanted, text)) return true;
    }
    return false;
}

/* A long answer is a note. */
static void notes_put(struct knowing *knowing, const struct inquiry_row *row, struct buf *out) {
    struct pack_reader ids = pack_reader_of(row->objects.values);
    const uint8_t *author = row->head.of_us ? knowing->engine->agency_id : row->head.other;
    struct object_view view;
    for (uint32_t i = 0; i < row->objects.count; i++) {
        const struct bytes id = pack_read_str(&ids);
        if (!bytes_equal_text(stixid_type(id), "x-comity-note")) continue;
        knowing->compared += knowing->count;
        if (object_view_newest_for(knowing->engine, &view, id, author, &knowing->client->principal) != OK) continue;
        buf_put(out, view.item.text);
        buf_put_u8(out, '\n');
    }
}

static enum err request_search(struct knowing *knowing, const struct inquiry_row *row) {
    static const char *const asked[] = {"about", "text", "case", NULL}, *const answered[] = {"reason", "delay", NULL};
    SCOPED struct buf document = {0}, notes = {0}, found = {0};
    struct document_rows places = {0};
    bool answer = true;
    dialogue_inquiries.put(knowing->engine, &document, row);
    notes_put(knowing, row, &notes);
    enum err err = document.failed || notes.failed ? ERR_MEMORY : OK;
    for (struct sought_text *text = knowing->texts; err == OK && text < knowing->texts + knowing->count; text++) {
        const bool question = keys_have(bytes_of_buf(&document), asked, &text->sought);
        if (!question && !keys_have(bytes_of_buf(&document), answered, &text->sought) &&
            !person_mentioned(&text->sought.meanings.wanted, bytes_of_buf(&notes)))
            continue;
        text->found = true;
        answer &= !question;
        pack_write_uint(&places.values, text->place);
        places.count++;
    }
    if (places.count > 0) {
        document_map(&found, KEY("answer", answer), KEY("sought", &places));
        err = found.failed ? ERR_MEMORY : document_merge(&found, bytes_of_buf(&document));
        buf_put(&knowing->rows.values, bytes_of_buf(&found));
        knowing->rows.count++;
    }
    buf_free(&places.values);
    knowing->compared += knowing->count;
    return err;
}

enum err known_ask_requests(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct records *records = dialogue_records(engine, &dialogue_inquiries);
    struct knowing knowing;
    struct inquiry_row row;
    enum err err = begin(&knowing, engine, client, frame);
    size_t at = 0;
    while (at < records->count && records->rows[at].number < knowing.after) at++;
    for (; err == OK && at < records->count && !is_full(&knowing); at++)
        if (dialogue_at(engine, &dialogue_inquiries, at, &row) && dialogue_shown(engine, client, &dialogue_inquiries, &row))
            err = request_search(&knowing, &row);
    knowing.after = at < records->count ? records->rows[at].number : 0;
    return end(&knowing, frame, "search", err);
}

/* --- corrections --- */

/* Lists the object if its current version comes from a correction and lacks the value, which the version in `view` has. */
static void correction_put(struct knowing *knowing, const struct sight *sight, struct sought_text *text, struct observable value,
                           const struct object_view *view, struct buf *listed) {
    uint8_t room[CORRECTION_REASON_BYTES_MAX];
    struct object_view now;
    if (object_view_newest(knowing->engine, &now, view->item.id, view->author) != OK || query_item_has(&now.item, value)) return;
    const uint64_t made_ms = correction_made_ms(now.item.text);
    if (made_ms <= view->item.modified_ms || !sight_allows(sight, &now)) return;
    for (size_t at = 0; at < listed->size; at += 8)
        if (get_be64(listed->data + at) == now.cursor) return;
    buf_put_u64(listed, now.cursor);
    text->found = true;
    const struct bytes reason = correction_reason(now.item.text, room);
    document_row(&knowing->rows, KEY("at_ms", made_ms), KEY("author", AGENCY(knowing->engine, view->author)),
                 KEY("id", now.item.id), KEY_IF(reason.size > 0, KEY("reason", reason)), KEY("sought", text->place),
                 KEY("title", TITLE_OF(&now.item)));
}

static enum err corrections_search(struct knowing *knowing, struct sought_text *text) {
    const struct subject_meanings *meanings = &text->sought.meanings;
    struct object_view view;
    struct sight sight;
    SCOPED struct buf listed = {0};
    enum err err = OK;
    sight_of_person(&sight, knowing->engine, &knowing->client->principal);
    for (const struct observable *value = meanings->list; err == OK && value < meanings->list + meanings->count; value++) {
        struct walk walk = {.engine = knowing->engine, .depth = WALK_OBJECTS, .backwards = true, .items_max = VERSIONS_MAX};
        if (value->kind == 0) continue;
        walk_find(&walk, *value);
        while (knowing->rows.values.size < STEP_BYTES && walk_next(&walk, &view))
            if (query_item_has(&view.item, *value) && sight_allows(&sight, &view))
                correction_put(knowing, &sight, text, *value, &view, &listed);
        knowing->compared += 1 + walk.looked;
        err = walk_end(&walk);
    }
    return err;
}

enum err known_ask_corrections(struct engine *engine, struct client *client, const struct frame *frame) {
    struct knowing knowing;
    enum err err = begin(&knowing, engine, client, frame);
    size_t at = knowing.after;
    for (; err == OK && at < knowing.count && !is_full(&knowing); at++) err = corrections_search(&knowing, &knowing.texts[at]);
    knowing.after = at < knowing.count ? at : 0;
    return end(&knowing, frame, "search", err);
}
