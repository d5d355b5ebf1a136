#include "node/engine/law/privacy/privacy_find.h"

#include "node/base/hashtable.h"
#include "node/control/requests_privacy.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/own_records/case_keys.h"
#include "node/engine/holdings/own_records/record_show.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/ledger/ledger_scan.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/nodes/questions.h"
#include "node/engine/law/nodes/subject_look.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "node/engine/base/ledger/ledger_told.h"
#include "node/engine/base/ledger/ledger.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TURN_RECORDS 2048
#define TURN_ROWS    1024
#define SEARCH_MS    (5 * MINUTE_MS)

static struct findings *current(struct privacy_search *search) {
    return search->link_at > 0 || search->step == PRIVACY_WORDS ? &search->linked : &search->person;
}

bool privacy_sees(const struct privacy_search *search, struct secrecy secrecy) {
    return search->scope == PRIVACY_UNLIMITED || secrecy_shown(search->engine, &search->client->principal, &secrecy);
}

bool privacy_sees_object(const struct privacy_search *search, const struct item *item,
                         const uint8_t author[static AGENCY_ID_BYTES]) {
    struct secrecy secrecy = secrecy_of_item(search->engine, item, author, NULL);
    secrecy.tlp = tlp_stricter(secrecy.tlp, versions_label(search->engine, item, author));
    return privacy_sees(search, secrecy);
}

/* --- objects --- */

static void block_take(void *context, const uint8_t *node_id, uint64_t seq, const struct secrecy *source) {
    if (!source || privacy_sees(context, *source)) findings_block(current(context), node_id, seq);
}

static void held_take(struct privacy_search *search, const struct frame *frame) {
    struct findings *findings = current(search);
    struct told_held told;
    struct item item;
    if (!told_held_read(&told, frame->body) || item_decode(&item, told.encoded) != OK) return;
    if (!privacy_sees_object(search, &item, told.agency_id)) return;
    const size_t before = findings->count;
    if (findings->at[0])
        findings_elsewhere(findings, &told, frame->type == FRAME_ANSWER_KEPT);
    else
        (frame->type == FRAME_ANSWER_KEPT ? findings_kept : findings_stored)(findings, &told);
    if (findings->count > before && subject_blocks_each(search->engine, &told, block_take, search) != OK) findings->more = true;
}

static void found_here(void *search, const struct subject_look *look, const struct frame *frame) {
    current(search)->scanning = look->part != SUBJECT_INDEX;
    held_take(search, frame);
}

/* The search's client, which has the user's rights, asks for the list as a command would. */
static enum err permissions_ask(struct privacy_search *search) {
    struct client *client = &search->look->client;
    const struct ask_number ask = {VERB_PERMISSION_LIST};
    struct frame frame = {.type = FRAME_ASK_PERMISSION, .record = &ask, .fd = -1};
    size_t used;
    enum err err = dialogue_list(search->engine, client, &frame);
    if (err == OK) err = frame_parse(bytes_of_buf(&client->channel.out), &frame, &used);
    if (err == OK && frame.type != FRAME_ANSWER_DOCUMENT) err = ERR_MEMORY;
    if (err == OK) buf_put(&search->permissions, frame.body);
    return err == OK ? buf_result(&search->permissions) : err;
}

static enum err here_turn(struct privacy_search *search) {
    if (!search->look)
        search->look = subject_look_new(search->engine, current(search)->value, bytes_of_text(""), found_here, search);
    if (!search->look) return ERR_MEMORY;
    if (search->scope != PRIVACY_UNLIMITED) search->look->client.principal = search->client->principal;
    enum err err = subject_look_turn(search->engine, search->look);
    if (err != ERR_BUSY) return err;
    if (search->look->part != SUBJECT_ROWS) return OK;
    search->person.more |= search->look->more;
    if (search->link_at == 0) search->texts_read = search->look->read;
    /* The ledger has this search already, and must not get the value a second time. */
    ledger_client_of(&search->look->client)->look.questions = 0;
    err = search->link_at == 0 && search->scope == PRIVACY_WHOLE && !search->login ? permissions_ask(search) : OK;
    subject_look_free(search->look);
    search->look = NULL;
    search->next = 0;
    search->step = PRIVACY_RECORDS;
    return err;
}

/* --- the ledger --- */

/* A row about data that are gone has lost their group, so only a user of all groups learns of it. */
static void row_take(struct privacy_search *search, struct findings *findings, const struct disclosure_record *record) {
    struct disclosure_row row;
    if (record->row_state != DISCLOSURE_GOOD || record->details_state != DISCLOSURE_GOOD) return;
    if (disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK) return;
    if (row.kind != DISCLOSURE_OUT) return;
    const struct secrecy secrecy = {.tlp = ledger_details_label(bytes_of_buf(&record->details)), .any_group = true};
    findings_readers(findings, record, findings_in_row(findings, &row, record) == SUBJECT_EXACT && privacy_sees(search, secrecy));
}

static void row_keep(struct privacy_search *search, uint64_t number, const struct disclosure_record *record) {
    struct disclosure_row row;
    SCOPED struct buf body = {0};
    if (record->row_state != DISCLOSURE_GOOD || record->details_state != DISCLOSURE_GOOD) return;
    if (disclosure_row_read(&row, bytes_of(record->row, sizeof record->row)) != OK) return;
    if (findings_in_row(&search->person, &row, record) == SUBJECT_ABSENT &&
        subject_in_reason(&search->person.meanings, bytes_of_buf(&record->details)) == SUBJECT_ABSENT)
        return;
    const struct told_ledger_row told = ledger_record_told(number, record);
    search->frames.failed |= told_ledger_row_write(&body, &told) != OK;
    privacy_keep(&search->frames, FRAME_ANSWER_LEDGER, bytes_of_buf(&body));
}

static bool row_here(void *context, uint64_t number, const struct disclosure_record *record) {
    struct privacy_search *search = context;
    row_take(search, &search->person, record);
    if (search->login) row_keep(search, number, record);
    return true;
}

static enum err rows_turn(struct privacy_search *search) {
    const uint64_t from = search->next, until = search->last - from >= TURN_ROWS ? from + TURN_ROWS - 1 : search->last;
    search->next = until + 1;
    if (search->next > search->last) search->step = PRIVACY_DONE;
    return store_disclosures(search->engine->store, from, until, row_here, search);
}

/* --- the agency's other nodes --- */

static void node_begin(struct privacy_search *search, struct bytes document) {
    const struct bytes node = document_string(document, "node");
    struct pack_reader known = pack_reader_of(bytes_of_buf(&search->silent.values));
    (void)snprintf(current(search)->at, sizeof search->person.at, "%.*s", (int)node.size, (const char *)node.data);
    search->siblings += search->link_at == 0 && !document_flag(document, "here");
    if (document_flag(document, "answered")) return;
    for (uint32_t i = 0; i < search->silent.count; i++)
        if (bytes_equal(pack_read_str(&known), node)) return;
    pack_write_str(&search->silent.values, node);
    search->silent.count++;
}

static void sibling_heard(struct client *client, const struct frame *frame) {
    struct privacy_search *search = privacy_asked_of(client)->search;
    struct told_ledger_row told;
    struct disclosure_record record = {0};
    if (!search) return;
    if (search->login && search->link_at == 0 && (frame->type == FRAME_ANSWER_DOCUMENT || frame->type == FRAME_ANSWER_LEDGER))
        privacy_keep(&search->frames_elsewhere, frame->type, frame->body);
    if (frame->type == FRAME_ANSWER_DONE) {
        current(search)->at[0] = 0;
        search->step = PRIVACY_NEXT;
        engine_wake_at(search->engine, 0);
    } else if (frame->type == FRAME_ANSWER_DOCUMENT) {
        search->person.more |= document_flag(frame->body, "more");
        if (document_string(frame->body, "node").size > 0) node_begin(search, frame->body);
    } else if (frame->type != FRAME_ANSWER_LEDGER) {
        held_take(search, frame);
    } else if (told_ledger_row_read(&told, frame->body)) {
        ledger_record_read(&record, &told);
        row_take(search, current(search), &record);
        buf_free(&record.details);
    }
}

static enum err siblings_ask(struct privacy_search *search) {
    const bool all_silent = search->link_at > 0 && search->silent.count == search->siblings;
    const bool asks = search->scope == PRIVACY_WHOLE && !all_silent;
    search->step = asks ? PRIVACY_SIBLINGS : PRIVACY_NEXT;
    if (!asks) return OK;
    const struct findings *findings = current(search);
    SCOPED struct buf known = {0};
    for (size_t i = 0; i < findings->count && i < QUESTION_KNOWN_MAX; i++) buf_put_u64(&known, findings->held[i].version);
    return nodes_subject_ask(search->engine, search->client, findings->value, bytes_of_buf(&known), sibling_heard);
}

/* --- own records, which are the same at all nodes --- */

static void record_take(struct privacy_search *search, const struct case_row *row, const struct own_record *record, bool exact) {
    SCOPED struct buf encoded = {0};
    search->person.memory_failed |= own_record_encode(&encoded, record) != OK;
    const struct told_own_record told = {search->next, own_record_since_ms(search->engine, row), exact, bytes_of_buf(&encoded),
                                         row->kind == CASE_ROW_EARLIER};
    findings_record(current(search), &told, search->engine->own_name);
}

static enum err records_turn(struct privacy_search *search) {
    struct engine *engine = search->engine;
    const struct case_sought sought = {current(search)->value, current(search)->meanings};
    struct case_search sieved = {.sought = &sought, .all = true};
    struct own_record record;
    struct case_row row;
    for (size_t i = 0; i < TURN_RECORDS; i++) {
        if (!case_search_next(engine, &sieved, &search->next, &row)) return siblings_ask(search);
        if (!own_record_of(engine, &row, &record)) continue;
        const enum subject_match match = case_sought_in(&sought, &record.item);
        if (match != SUBJECT_ABSENT && privacy_sees(search, own_record_secrecy(engine, &record)))
            record_take(search, &row, &record, match == SUBJECT_EXACT);
    }
    return OK;
}

static void holds_note(struct privacy_search *search) {
    struct item item;
    for (struct subject_object *held = search->person.held; held < search->person.held + search->person.count; held++)
        held->on_hold |= !person_entry_numbered(held->cursor) && item_decode(&item, bytes_of_buf(&held->encoded)) == OK &&
                         hold_keeps(search->engine, &item);
}

static enum err rows_begin(struct privacy_search *search) {
    holds_note(search);
    store_wait(search->engine->store);
    search->next = 1;
    search->last = store_disclosure_last(search->engine->store, (uint8_t[HASH_BYTES]){0});
    search->step = (search->scope == PRIVACY_WHOLE || search->login) && search->last > 0 ? PRIVACY_ROWS : PRIVACY_DONE;
    return search->erasing ? erase_order_foresee(search) : OK;
}

/* --- one word of the name, in the person's cases --- */

static uint64_t case_hash(const uint8_t *case_id) { return hashtable_hash(bytes_of(case_id, CASE_ID_BYTES)) | 1; }

uint64_t privacy_case_scope(const struct privacy_search *search, const uint8_t *case_id) {
    return multimap_next(&search->cases, case_hash(case_id), &(uint32_t){0}, &(uint64_t){0}) ? case_hash(case_id) : 0;
}

static void cases_note(struct privacy_search *search) {
    struct case_row row;
    struct item item;
    for (const struct subject_object *held = search->person.held; held < search->person.held + search->person.count; held++) {
        if (!held->own_record || !held->named || !held->match.own_name || held->earlier) continue;
        if (item_decode(&item, bytes_of_buf(&held->encoded)) != OK || !person_record_type(item.type)) continue;
        if (case_row_at(search->engine, held->cursor & ~CASE_CURSOR, &row))
            search->person.memory_failed |= !multimap_add(&search->cases, case_hash(row.case_id), held->cursor & ~CASE_CURSOR);
    }
}

struct name_noting {
    struct name_owners *names;
    uint64_t scope;
    size_t owner;
};

static void name_note(void *context, const struct particular *particular) {
    const struct name_noting *noting = context;
    if (particular->kind == PARTICULAR_PERSON) name_owners_note(noting->names, noting->scope, particular->name, noting->owner);
}

static void names_note(struct privacy_search *search, uint64_t scope, const struct item *item) {
    struct name_noting noting = {&search->names, scope, NAME_OWNER_NONE};
    uint64_t number;
    for (uint32_t at = 0; multimap_next(&search->cases, scope, &at, &number);)
        if (number == search->next) noting.owner = 0;
    search->person.memory_failed |= !particulars_of_item(item, name_note, &noting);
}

/* What has the whole name or a similar one is listed already, and may be a namesake's. */
static bool has_only_word(struct privacy_search *search, uint64_t scope, const struct item *item) {
    SCOPED struct buf scratch = {0};
    struct bytes words = ledger_words(item, &scratch);
    const bool has = name_owners_find(&search->names, scope, &words) != NAME_OWNER_NONE;
    search->person.memory_failed |= scratch.failed;
    return has && subject_in_kept(item, search->person.value) == SUBJECT_ABSENT;
}

static void words_look(struct privacy_search *search, const struct case_row *row) {
    const uint64_t scope = privacy_case_scope(search, row->case_id);
    struct own_record record;
    if (scope == 0 || !own_record_of(search->engine, row, &record) || bytes_equal_text(record.item.type, "artifact")) return;
    if (!privacy_sees(search, own_record_secrecy(search->engine, &record))) return;
    const bool person = person_record_type(record.item.type);
    if (!search->names_known && person && row->kind == CASE_ROW_RECORD) names_note(search, scope, &record.item);
    if (search->names_known && !person && has_only_word(search, scope, &record.item)) record_take(search, row, &record, true);
}

static enum err files_begin(struct privacy_search *search) {
    search->next = 0;
    search->step = PRIVACY_CASE_FILES;
    return OK;
}

static enum err words_end(struct privacy_search *search) {
    search->person.memory_failed |= search->names.failed;
    findings_linked(&search->person, &search->linked, &search->links);
    return files_begin(search);
}

static enum err words_turn(struct privacy_search *search) {
    struct case_row row;
    for (size_t i = 0; i < TURN_RECORDS; i++) {
        if (case_row_next_item(search->engine, NULL, &search->next, &row)) {
            words_look(search, &row);
        } else if (search->names_known) {
            return words_end(search);
        } else {
            search->names_known = true;
            search->next = 0;
        }
    }
    return OK;
}

/* --- the request --- */

/* Begins the search for the next link; after the last one, that for single words, or that in files. */
static enum err next_turn(struct privacy_search *search) {
    if (search->link_at == 0) {
        cases_note(search);
        findings_links(&search->person, &search->links);
    }
    if (search->link_at > 0) findings_linked(&search->person, &search->linked, &search->links);
    findings_free(&search->linked);
    while (search->link_at < search->links.size) {
        const struct bytes link = bytes_of_text((const char *)search->links.data + search->link_at);
        search->link_at += link.size + 1;
        search->step = PRIVACY_HERE;
        if (findings_begin(&search->linked, link, search->person.most)) return OK;
        findings_free(&search->linked);
    }
    if (search->cases.count == 0) return files_begin(search);
    search->next = 0;
    search->step = PRIVACY_WORDS;
    return findings_begin(&search->linked, search->person.value, search->person.most) ? OK : ERR_MEMORY;
}

void privacy_left(struct engine *engine, struct client *client) {
    struct privacy_search *search = privacy_asked_of(client)->search;
    (void)engine;
    if (!search) return;
    subject_look_free(search->look);
    findings_free(&search->person);
    findings_free(&search->linked);
    multimap_free(&search->cases);
    multimap_free(&search->filed);
    name_owners_free(&search->names);
    struct buf *const buffers[] = {&search->value,         &search->links,  &search->permissions,
                                   &search->silent.values, &search->frames, &search->frames_elsewhere,
                                   &search->unread};
    for (size_t i = 0; i < countof(buffers); i++) buf_free(buffers[i]);
    free(search);
    privacy_asked_of(client)->search = NULL;
}

enum err privacy_search_begin(struct engine *engine, struct client *client, struct bytes value, enum privacy_scope scope) {
    privacy_left(engine, client);
    struct privacy_search *search = privacy_asked_of(client)->search = calloc(1, sizeof *search);
    if (!search) return ERR_MEMORY;
    search->engine = engine;
    search->client = client;
    search->scope = scope;
    search->until_ms = engine_monotonic_ms(engine) + SEARCH_MS;
    buf_put(&search->value, value);
    if (!search->value.failed && findings_begin(&search->person, bytes_of_buf(&search->value), PRIVACY_FOUND_MAX)) return OK;
    privacy_left(engine, client);
    return server_refuse_as(client, ERR_RANGE, "person.name");
}

enum err privacy_search_turn(struct privacy_search *search) {
    static enum err (*const turns[])(struct privacy_search *) = {[PRIVACY_HERE] = here_turn,
                                                                 [PRIVACY_RECORDS] = records_turn,
                                                                 [PRIVACY_NEXT] = next_turn,
                                                                 [PRIVACY_WORDS] = words_turn,
                                                                 [PRIVACY_CASE_FILES] = privacy_case_files_turn,
                                                                 [PRIVACY_STORED_FILES] = privacy_stored_files_turn,
                                                                 [PRIVACY_ANSWERS] = privacy_answers_turn,
                                                                 [PRIVACY_FOUND] = rows_begin,
                                                                 [PRIVACY_ROWS] = rows_turn};
    if (search->step == PRIVACY_SIBLINGS || search->step == PRIVACY_DONE) return OK;
    return engine_monotonic_ms(search->engine) < search->until_ms ? turns[search->step](search) : ERR_TIMEOUT;
}

void privacy_shown(const struct privacy_search *search, uint64_t count) {
    const struct findings *findings = &search->person;
    struct case_row row;
    ledger_access(search->engine, search->client, "subject ended");
    ledger_client_of(search->client)->look.shown += count;
    for (const struct subject_object *held = findings->held; held < findings->held + findings->count; held++)
        if (held->own_record && case_row_at(search->engine, held->cursor & ~CASE_CURSOR, &row))
            own_record_seen(search->engine, search->client, &row);
}

static enum err find_go_on(struct engine *engine, struct client *client) {
    struct privacy_search *search = privacy_asked_of(client)->search;
    bool done = search->step == PRIVACY_DONE;
    if (search->step != PRIVACY_SIBLINGS && client_has_room(client)) engine_wake_at(engine, search->wake_ms);
    const enum err err = !done ? privacy_search_turn(search) : search->login ? privacy_hand(search, &done) : privacy_tell(search);
    if (done || err != OK) privacy_left(engine, client);
    return err == OK ? OK : server_refuse_as(client, err, "person.search-incomplete", WITH(why, err_text(err)));
}

enum err privacy_ask_find(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_privacy_find *ask = frame->record;
    const bool login = client->principal.role == BY_LOGIN;
    const enum err err = privacy_search_begin(engine, client, ask->name, login && ask->here ? PRIVACY_LOCAL : PRIVACY_WHOLE);
    if (err != OK) return err;
    struct privacy_search *search = privacy_asked_of(client)->search;
    const struct subject_meanings *meanings = &search->person.meanings;
    person_data_gaps(&search->person.gaps, engine, meanings->wanted.named);
    search->person.memory_failed |= search->person.gaps.failed;
    if (login) {
        search->login = true;
        search->erasing = ask->erasing;
        search->person.most = FINDINGS_MAX;
        search->until_ms = UINT64_MAX;
    }
    ledger_access(engine, client, "subject");
    for (size_t i = 0; i < meanings->count; i++)
        ledger_access_asked(engine, client, (uint8_t)meanings->list[i].kind, meanings->list[i].value);
    ledger_access_end(engine, client);
    server_later(client, frame->tag, find_go_on);
    return find_go_on(engine, client);
}
