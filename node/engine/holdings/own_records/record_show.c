#include "node/engine/holdings/own_records/record_show.h"

#include "node/base/fields.h"
#include "node/engine/holdings/own_records/case_keys.h"
#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/holdings/own_records/case_subject.h"
#include "node/engine/holdings/own_records/person_status.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/date.h"

#include <stdlib.h>

#define TURN_RECORDS      4096
#define TURN_BYTES        (2u << 20)
#define TEXT_BYTES_MAX    (64 * 1024) /* a longer object's text is left out of its document */
#define HITS_MAX          1024
#define PARTICULARS_BYTES 80

static bool sees(const struct engine *engine, const struct client *client, struct secrecy secrecy) {
    return secrecy_shown(engine, &client->principal, &secrecy);
}

bool own_record_shown(struct engine *engine, const struct client *client, const struct case_row *row, struct own_record *out) {
    if (!own_record_of(engine, row, out)) return false;
    return client->principal.role == BY_LOGIN || sees(engine, client, own_record_secrecy(engine, out));
}

bool own_record_listed(const struct item *item) { return !bytes_equal_text(item->type, "artifact") || item->observable_count > 0; }

static const char *match_name(enum subject_match match) { return match == SUBJECT_EXACT ? "exact" : "similar-name"; }

void status_show(struct status_shown *out, const struct sight *sight, const struct item *item, const uint8_t *author) {
    struct person_status status = {0};
    status_of(&status, sight, item, author);
    status_rows(&out->alerts, status_list(&status), true);
    status_words(&out->words, "", status_list(&status));
    out->alerts.values.failed |= status.rows.failed || out->words.failed;
    buf_free(&status.rows);
}

void status_shown_free(struct status_shown *shown) {
    buf_free(&shown->alerts.values);
    buf_free(&shown->words);
}

/* A person's date of birth and first identifiers, which tell namesakes apart. */
struct particulars {
    char born[DATE_BIRTH_BYTES];
    struct buf identifiers;
};

/* The date comes last, and a record may have an identifier in two places. */
static void particular_add(void *context, const struct particular *particular) {
    struct particulars *found = context;
    if (particular->kind == PARTICULAR_PERSON && particular->born != 0 && !found->born[0])
        (void)date_birth_text(found->born, particular->born);
    if (particular->kind != PARTICULAR_IDENTIFIER || found->identifiers.size > PARTICULARS_BYTES) return;
    for (struct bytes rest = bytes_of_buf(&found->identifiers); rest.size > 0;)
        if (bytes_equal_text(blanks_off(fields_split(&rest, ',')), particular->identifier.value)) return;
    buf_put_format(&found->identifiers, "%s%s", found->identifiers.size > 0 ? ", " : "", particular->identifier.value);
}

static void particulars_put(struct buf *out, const struct item *item) {
    struct particulars found = {0};
    out->failed |= !particulars_of_item(item, particular_add, &found) || found.identifiers.failed;
    buf_put_format(out, "%s%s", found.born, found.born[0] && found.identifiers.size > 0 ? ", " : "");
    buf_put(out, bytes_of_buf(&found.identifiers));
    buf_free(&found.identifiers);
}

void own_record_row_put(struct buf *out, const struct sight *sight, const struct case_row *row, const struct own_record *record,
                        enum subject_match match, bool whole) {
    SCOPED struct buf summary = {0}, conditions = {0}, role = {0}, particulars = {0};
    struct document_rows roles = {0};
    struct status_shown status = {0};
    const struct item *item = &record->item;
    status_show(&status, sight, item, sight->engine->agency_id);
    item_summary(&summary, item);
    conditions_line(&conditions, &record->marks);
    const unsigned role_bits = roles_of(item->text);
    roles_text(&role, role_bits);
    roles_rows(&roles, role_bits);
    const char *value_kind = value_kind_of_item(item);
    if (!whole && bytes_equal_text(item->type, "identity")) particulars_put(&particulars, item);
    document_map(
        out, STATUS_KEYS(&status), KEY("case", record->file.name), KEY("changed_ms", row->changed_ms),
        KEY("conditions", bytes_of_buf(&conditions)), KEY("id", item->id),
        KEY_IF(match != SUBJECT_ABSENT, KEY("match", match_name(match))),
        KEY_IF(particulars.size > 0, KEY("particulars", bytes_of_buf(&particulars))),
        KEY_IF(role.size > 0, KEY("role", bytes_of_buf(&role))), KEY("roles", &roles), KEY("summary", bytes_of_buf(&summary)),
        KEY_IF(whole && item->text.size <= TEXT_BYTES_MAX && pack_utf8_valid(item->text), KEY("text", item->text)),
        KEY("title", TITLE_OF(item)), KEY("tlp", tlp_name(item->tlp)), KEY("type", item->type), VALUE_KIND_KEY(value_kind));
    out->failed |= summary.failed || conditions.failed || particulars.failed;
    buf_free(&roles.values);
    status_shown_free(&status);
}

/* --- the list of cases --- */

struct listed {
    struct case_file file;
    uint64_t records;
};

static int listed_compare(const void *a, const void *b) { return memcmp(a, b, CASE_ID_BYTES); }

static int listed_by_name(const void *a, const void *b) {
    return bytes_compare(((const struct listed *)a)->file.name, ((const struct listed *)b)->file.name);
}

const char *case_state_name(const struct case_file *file) { return file->state == CASE_OPEN ? "open" : "closed"; }

enum err case_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct listed *list = NULL, one = {0};
    struct document_rows rows = {0};
    struct buf document = {0};
    struct own_record record;
    struct case_row row;
    size_t count = 0, capacity = 0;
    for (size_t at = 0; !document.failed && case_next(engine, &at, &one.file);) {
        if (!sees(engine, client, case_file_secrecy(&one.file))) continue;
        struct listed *grown = array_room(list, count, &capacity, sizeof *grown);
        document.failed = !grown;
        if (grown) (list = grown)[count++] = one;
    }
    if (count > 1) qsort(list, count, sizeof *list, listed_compare);
    for (uint64_t after = 0; count > 0 && case_row_next(engine, NULL, CASE_ROW_RECORD, &after, &row);) {
        struct listed *listed = bsearch(row.case_id, list, count, sizeof *list, listed_compare);
        if (listed) listed->records += own_record_shown(engine, client, &row, &record) && own_record_listed(&record.item);
    }
    if (count > 1) qsort(list, count, sizeof *list, listed_by_name);
    for (size_t i = 0; i < count; i++)
        document_row(&rows, KEY("name", list[i].file.name), KEY("owner", case_owner(engine, &list[i].file)),
                     KEY("records", list[i].records), KEY("retain_until_ms", list[i].file.retain_until_ms),
                     KEY("state", case_state_name(&list[i].file)), KEY("tlp", tlp_name(list[i].file.tlp)));
    document_map(&document, KEY("cases", &rows));
    free(list);
    buf_free(&rows.values);
    return server_document(client, frame->tag, &document);
}

void case_look_note(struct engine *engine, struct client *client, struct bytes name, uint64_t shown) {
    ledger_access(engine, client, "case show");
    ledger_access_asked(engine, client, OBSERVABLE_TEXT, name);
    ledger_client_of(client)->look.shown += shown;
}

/* Finds the row of this kind that has the key of the record, or of the record whose earlier text `row` is. */
static const struct case_entry *record_entry(const struct engine *engine, const struct case_row *row, uint64_t kind) {
    const bool earlier = row->kind == CASE_ROW_EARLIER && row->about.size == CASE_KEY_BYTES;
    if (!earlier && row->kind != CASE_ROW_RECORD) return NULL;
    const struct case_entry *entry = case_entry_find(engine, row->case_id, kind, earlier ? row->about.data : row->key);
    return entry && entry->row.body.size > 0 ? entry : NULL;
}

uint64_t own_record_since_ms(const struct engine *engine, const struct case_row *row) {
    const struct case_entry *entry = record_entry(engine, row, NOTE_ENTERED);
    struct case_person entered;
    return entry && case_person_read(&entered, entry->row.body) ? entered.at_ms : row->changed_ms;
}

/* A corrected record gets a new number, and the note of who entered it does not. */
uint64_t own_record_place(const struct engine *engine, const struct case_row *row) {
    const struct case_entry *entry = record_entry(engine, row, NOTE_ENTERED);
    if (!entry) entry = record_entry(engine, row, CASE_ROW_RECORD);
    return entry ? CASE_CURSOR | entry->number : 0;
}

void own_record_seen(struct engine *engine, struct client *client, const struct case_row *row) {
    const uint64_t place = own_record_place(engine, row);
    if (place != 0) ledger_shown(engine, client, place);
}

enum err own_record_asked(struct engine *engine, struct client *client, struct bytes name, struct bytes id, struct case_row *row,
                          struct own_record *out) {
    struct case_file file;
    uint8_t key[CASE_KEY_BYTES];
    const enum err err = case_file_asked(engine, client, name, &file);
    if (err != OK) return err;
    own_record_key(key, id);
    if (case_row_find(engine, file.id, CASE_ROW_RECORD, key, row) && own_record_shown(engine, client, row, out)) return OK;
    (void)server_refuse_as(client, ERR_NOT_FOUND, "record.unknown");
    return ERR_NOT_FOUND;
}

bool walk_one(struct walk *walk, struct engine *engine, uint64_t cursor, struct object_view *out) {
    *walk = (struct walk){.engine = engine, .depth = WALK_OBJECTS, .after = cursor - 1, .before = cursor + 1};
    return walk_next(walk, out);
}

/* --- walking over records --- */

static enum err record_send(const struct sight *sight, struct client *client, const struct frame *frame, uint64_t number,
                            const struct case_row *row, const struct own_record *record, enum subject_match match) {
    const bool encoded = ((const struct ask_case_records *)frame->record)->encoded;
    SCOPED struct buf body = {0};
    enum err err = encoded ? own_record_encode(&body, record) : OK;
    if (!encoded) own_record_row_put(&body, sight, row, record, match, true);
    if (err == OK) err = buf_result(&body);
    const struct told_own_record told = {number, row->changed_ms, match != SUBJECT_SIMILAR_NAME, bytes_of_buf(&body),
                                         row->kind == CASE_ROW_EARLIER};
    if (err == OK && encoded) server_record(client, FRAME_ANSWER_HELD, frame->tag, told_own_record_schema(), &told);
    if (err == OK && !encoded) server_answer(client, FRAME_ANSWER_DOCUMENT, frame->tag, bytes_of_buf(&body));
    return err;
}

static void look_note(struct engine *engine, struct client *client, const struct case_sought *sought, uint64_t shown) {
    ledger_access(engine, client, "case records");
    for (size_t i = 0; i < sought->meanings.count; i++)
        ledger_access_asked(engine, client, (uint8_t)sought->meanings.list[i].kind, sought->meanings.list[i].value);
    ledger_client_of(client)->look.shown += shown;
}

enum err case_ask_records(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_case_records *ask = frame->record;
    struct case_sought sought = {0};
    struct own_record record;
    struct case_file file;
    struct case_row row;
    uint64_t after = ask->after, shown = 0, bytes = 0;
    bool more = true;
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    enum err err = ask->name.size > 0 ? case_file_asked(engine, client, ask->name, &file) : OK;
    if (err == OK && ask->value.size > 0 && !case_sought_of(&sought, ask->value))
        err = server_refuse_as(client, ERR_FORMAT, "value.long", WITH(most, ITEM_VALUE_BYTES_MAX));
    struct case_search search = {.sought = ask->value.size > 0 ? &sought : NULL, .case_id = ask->name.size > 0 ? file.id : NULL};
    /* Only the records that the client may see count towards the limit of one request; otherwise a short reply would reveal that
       hidden records exist. */
    for (size_t looked = 0; err == OK && looked < (ask->one ? 1 : TURN_RECORDS) && bytes < TURN_BYTES;) {
        more = case_search_next(engine, &search, &after, &row);
        if (!more) break;
        if (!own_record_shown(engine, client, &row, &record)) continue;
        const enum subject_match match = ask->value.size > 0 ? case_sought_in(&sought, &record.item) : SUBJECT_ABSENT;
        looked++;
        bytes += row.body.size;
        if (ask->value.size > 0 && match == SUBJECT_ABSENT) continue;
        err = record_send(&sight, client, frame, after, &row, &record, match);
        own_record_seen(engine, client, &row);
        shown++;
    }
    if (shown > 0) look_note(engine, client, &sought, shown);
    case_sought_free(&sought);
    return err == OK ? server_counts(client, frame->tag, (uint64_t[]){shown, more ? after : 0}, 2) : err;
}

/* --- what the agency holds on the subject of a request --- */

/* A person reads the list, so it also has similar names, and telephone numbers without their country. */
static bool has_value(const struct item *item, struct observable value) {
    return ledger_asked_tells(item, value) || (value.kind == OBSERVABLE_TEXT && particular_terms_include(item, value.value, NULL));
}

static void stored_put(struct engine *engine, struct client *client, struct document_rows *rows, struct observable value,
                       struct buf *listed) {
    static uint64_t cursors[HITS_MAX];
    struct object_view view;
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    for (size_t i = ledger_asked_find(engine->store, value, cursors, HITS_MAX); i-- > 0 && rows->count < RECORDS_SHOWN_MAX;) {
        struct status_shown status = {0};
        struct buf summary = {0};
        struct walk walk;
        bool again = false;
        for (size_t at = 0; at < listed->size; at += 8) again |= get_be64(listed->data + at) == cursors[i];
        if (again) continue;
        if (walk_one(&walk, engine, cursors[i], &view) && has_value(&view.item, value) && sight_shows(&sight, &view)) {
            item_summary(&summary, &view.item);
            status_show(&status, &sight, &view.item, view.author);
            document_row(rows, STATUS_KEYS(&status), KEY("author", engine_agency_name(engine, view.author)),
                         KEY("id", view.item.id), KEY("summary", bytes_of_buf(&summary)), KEY("title", TITLE_OF(&view.item)),
                         KEY("tlp", tlp_name(view.item.tlp)), KEY("type", view.item.type));
            buf_put_u64(listed, cursors[i]);
        }
        walk_leave(&walk);
        status_shown_free(&status);
        buf_free(&summary);
    }
}

struct holdings {
    struct engine *engine;
    struct client *client;
    struct document_rows *stored;
    struct buf *listed;
};

static void term_look_up(void *context, struct bytes term) {
    const struct holdings *holdings = context;
    stored_put(holdings->engine, holdings->client, holdings->stored, (struct observable){OBSERVABLE_TEXT, term}, holdings->listed);
}

/* The index knows a person only by name and full date of birth. */
static void person_look_up(void *context, const struct particular *particular) {
    struct name name;
    if (particular->kind == PARTICULAR_PERSON && particular->born % 10000 != 0 && name_read(&name, particular->name))
        term_persons(&name, particular->born, term_look_up, context);
}

/* Looks up a name by its sound, and a telephone number without a country among those of all countries. */
static void similar_look_up(struct holdings *holdings, struct bytes subject) {
    struct identifier guesses[IDENTIFIER_GUESSES_MAX];
    char room[IDENTIFIER_TERM_BYTES];
    (void)!particulars_of_text(subject, person_look_up, holdings);
    for (size_t i = identifier_guess(guesses, subject); i-- > 0;)
        if (identifier_national(&guesses[i])) term_look_up(holdings, identifier_national_term(&guesses[i], room));
}

void case_holdings_put(struct engine *engine, struct client *client, struct buf *out, struct bytes subject) {
    struct document_rows records = {0}, stored = {0};
    SCOPED struct buf listed = {0};
    struct case_sought sought;
    struct own_record record;
    struct case_row row;
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    const bool good = case_sought_of(&sought, subject);
    struct case_search search = {.sought = &sought};
    for (uint64_t after = 0; good && records.count < RECORDS_SHOWN_MAX && case_search_next(engine, &search, &after, &row);) {
        const enum subject_match match =
            own_record_shown(engine, client, &row, &record) ? case_sought_in(&sought, &record.item) : SUBJECT_ABSENT;
        if (match == SUBJECT_ABSENT) continue;
        own_record_row_put(&records.values, &sight, &row, &record, match, false);
        own_record_seen(engine, client, &row);
        records.count++;
    }
    for (size_t i = 0; i < sought.meanings.count; i++) stored_put(engine, client, &stored, sought.meanings.list[i], &listed);
    if (good) similar_look_up(&(struct holdings){engine, client, &stored, &listed}, subject);
    if (records.count + stored.count > 0) look_note(engine, client, &sought, records.count + stored.count);
    document_map(out, KEY("own_records", &records), KEY("stored", &stored));
    case_sought_free(&sought);
    buf_free(&records.values);
    buf_free(&stored.values);
}
