#include "node/control/requests_node.h"
#include "node/engine/sharing/trust/introductions.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/sharing/trust/pins.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/identity/trust_origin.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/store/keys.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/identity/trust_admission.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

SCHEMA(introduction_row, IS(1), FIXED(agency_id), UINT(at_ms), BIN(said.card, 0, INTRODUCTION_CARD_MAX),
       STR(said.note, 0, INTRODUCTION_NOTE_BYTES));

void introductions_free(struct engine *engine) {
    if (introductions_of(engine)) records_free(&introductions_of(engine)->rows);
    if (introductions_of(engine)) buf_free(&introductions_of(engine)->named);
    free(introductions_of(engine));
    introductions_set(engine, NULL);
}

static bool row_at(const struct engine *engine, size_t index, struct introduction_row *out) {
    return schema_read(out, introduction_row_schema(), records_at(&introductions_of(engine)->rows, index)) == OK;
}

static const uint8_t *introducer_at(const struct engine *engine, size_t index) {
    return introductions_of(engine)->rows.rows[index].agency_id;
}

/* Was the row at `index` written by this agency itself? Such a row is no introduction: it records that the agency that it names is
   or was pinned here. */
static bool own_at(const struct engine *engine, size_t index) {
    return memcmp(introducer_at(engine, index), engine->agency_id, AGENCY_ID_BYTES) == 0;
}

/* A short lookup key for the rows about this agency: the first 8 bytes of its id. */
static uint64_t mark_of(const uint8_t agency_id[static AGENCY_ID_BYTES]) { return get_be64(agency_id); }

/* --- introductions from partners --- */

static bool may_go(const void *context, struct bytes value) {
    struct introduction_row row;
    return schema_read(&row, introduction_row_schema(), value) != OK || engine_agency(context, row.agency_id) != NULL;
}

/* Drops the introducer's rows of agencies that are pinned by now, until `bytes` less theirs are within its limit. */
static bool room_make(struct engine *engine, struct store_batch *batch, const uint8_t *introducer, size_t bytes) {
    struct records *rows = &introductions_of(engine)->rows;
    for (size_t i = 0; i < rows->count && bytes > INTRODUCTIONS_EACH_BYTES; i++) {
        rows->rows[i].gone =
            memcmp(introducer_at(engine, i), introducer, AGENCY_ID_BYTES) == 0 && may_go(engine, records_at(rows, i));
        if (rows->rows[i].gone) bytes -= rows->rows[i].value.size;
    }
    records_sweep(rows, batch);
    return bytes <= INTRODUCTIONS_EACH_BYTES;
}

void introduction_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct records *rows = &introductions_of(engine)->rows;
    struct introduction_row row = {.at_ms = seen->arrived_ms}, held;
    struct card card;
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    if (!introduction_read(&row.said, seen->item->text) || card_read(&card, row.said.card) != OK) {
        engine->counters.blocks_bad++;
        return;
    }
    memcpy(row.agency_id, card.agency.id, AGENCY_ID_BYTES);
    /* An agency cannot vouch for itself, and a pinned agency needs no introduction. */
    if (memcmp(card.agency.id, seen->agency_id, AGENCY_ID_BYTES) == 0 || engine_agency(engine, card.agency.id)) return;
    size_t at = SIZE_MAX, bytes = row.said.card.size;
    for (size_t i = 0; i < rows->count; i++) {
        if (memcmp(introducer_at(engine, i), seen->agency_id, AGENCY_ID_BYTES) != 0) continue;
        if (rows->rows[i].mark == mark_of(row.agency_id) && row_at(engine, i, &held) &&
            memcmp(held.agency_id, row.agency_id, AGENCY_ID_BYTES) == 0)
            at = i;
        else
            bytes += rows->rows[i].value.size;
    }
    const struct records_cause cause = {seen->agency_id, may_go, engine};
    const bool fits = bytes <= INTRODUCTIONS_EACH_BYTES || (at == SIZE_MAX && room_make(engine, batch, seen->agency_id, bytes));
    enum err err = fits ? records_keep(rows, batch, at, introduction_row_schema(), &row, &cause) : ERR_FULL;
    if (err == OK && at == SIZE_MAX) rows->rows[rows->count - 1].mark = mark_of(row.agency_id);
    exchange_kept(engine, seen->agency_id, err);
    introductions_of(engine)->due = true;
    introductions_of(engine)->taken++;
}

void introductions_pinned(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct records *rows = introductions_of(engine) ? &introductions_of(engine)->rows : NULL;
    struct introduction_row row = {.at_ms = engine_wall_ms(engine)};
    const struct records_cause cause = {engine->agency_id, NULL, NULL};
    for (size_t i = 0; rows && i < rows->count; i++)
        if (rows->rows[i].mark == mark_of(agency_id) && own_at(engine, i)) return;
    if (!rows) return;
    struct store_batch *batch = store_batch_new(engine->store);
    memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
    if (records_keep(rows, batch, SIZE_MAX, introduction_row_schema(), &row, &cause) == OK) {
        rows->rows[rows->count - 1].mark = mark_of(agency_id);
        store_commit(engine->store, batch, 0);
    } else {
        store_batch_free(batch);
    }
}

enum err introductions_load(struct engine *engine) {
    struct introductions *introductions = introductions_set(engine, calloc(1, sizeof *introductions));
    if (!introductions) return ERR_MEMORY;
    introductions->rows.each_max = INTRODUCTIONS_EACH_MAX;
    introductions->rows.max = INTRODUCTIONS_MAX;
    introductions->due = true;
    enum err err = records_load(&introductions->rows, engine->store, ROW_INTRODUCTION, engine->agency_id);
    struct introduction_row row;
    for (size_t i = 0; i < introductions->rows.count; i++)
        if (row_at(engine, i, &row)) introductions->rows.rows[i].mark = mark_of(row.agency_id);
    for (size_t i = 0; i < engine->name_count; i++) introductions_pinned(engine, engine->names[i].agency_id);
    return err;
}

/* --- agencies that wait to be accepted --- */

/* An agency that is introduced but not pinned, with all its introductions merged. */
struct newcomer {
    uint8_t agency_id[AGENCY_ID_BYTES];
    /* of the cards that the introducers sent for this agency, the one with the longest chain; released by newcomer_free */
    struct card_file file;
    char name[AGENCY_NAME_BYTES_MAX + 1]; /* the name that the agency's card gives */
    char names[TRUST_ORIGIN_BYTES];
    /* how many of the partners that introduced this agency are listed as introducers in the policy file and are not suspended */
    unsigned listed;
    bool removed; /* the agency was pinned once: only a person can pin it again */
    uint64_t since_ms;
    char note[INTRODUCTION_NOTE_BYTES + 1]; /* the first note that an introducer attached */
};

static void newcomer_free(struct newcomer *newcomer) { card_file_free(&newcomer->file); }

static void word_add(const struct engine *engine, struct newcomer *out, size_t index, const struct introduction_row *row) {
    const char *name = engine_agency_name(engine, introducer_at(engine, index));
    size_t size = strlen(out->names);
    snprintf(out->names + size, sizeof out->names - size, "%s%s", size ? ", " : "", name);
    if (!partner_suspended(engine, introducer_at(engine, index)))
        out->listed += policy_names_has(&engine->policy.introductions.by, bytes_of_text(name));
    if (out->since_ms == 0 || row->at_ms < out->since_ms) out->since_ms = row->at_ms;
    if (!out->note[0]) snprintf(out->note, sizeof out->note, "%.*s", (int)row->said.note.size, (const char *)row->said.note.data);
    /* Of the cards that the introductions of this agency contain, keep the longest, which is the newest. An introduction with an
       older card still counts, as it vouches for the same agency. */
    if (row->said.card.size <= out->file.binary.size) return;
    buf_clear(&out->file.binary);
    buf_put(&out->file.binary, row->said.card);
}

/* Collects all introductions of the agency that the row at `index` introduces. Returns false unless that row is the agency's first
   valid introduction, so that each agency is handled once. Ignores introductions by partners that are no longer pinned. Does not
   parse the card. */
static bool newcomer_words(const struct engine *engine, size_t index, struct newcomer *out) {
    const struct records *rows = &introductions_of(engine)->rows;
    struct introduction_row row;
    *out = (struct newcomer){0};
    if (own_at(engine, index) || !row_at(engine, index, &row) || engine_agency(engine, row.agency_id)) return false;
    memcpy(out->agency_id, row.agency_id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < rows->count; i++) {
        if (rows->rows[i].mark != rows->rows[index].mark) continue;
        if (!row_at(engine, i, &row) || memcmp(row.agency_id, out->agency_id, AGENCY_ID_BYTES) != 0) continue;
        out->removed = out->removed || own_at(engine, i);
        if (own_at(engine, i) || !engine_agency(engine, introducer_at(engine, i))) continue;
        if (i < index) {
            newcomer_free(out);
            return false;
        }
        word_add(engine, out, i, &row);
    }
    return true;
}

/* Parses and verifies the introduced agency's card. Only pinning needs this: each card was verified when it arrived. */
static bool newcomer_read(struct newcomer *newcomer) {
    const struct buf *binary = &newcomer->file.binary;
    return binary->size > 0 && !binary->failed && card_read(&newcomer->file.card, bytes_of_buf(binary)) == OK;
}

static bool newcomer_at(const struct engine *engine, size_t index, struct newcomer *out) {
    if (!newcomer_words(engine, index, out)) return false;
    bool read = !out->file.binary.failed && card_name(out->name, bytes_of_buf(&out->file.binary)) == OK;
    if (!read) newcomer_free(out);
    return read;
}

/* The name of the policy that the newcomer would have got; "": it waits for another reason. */
static const char *name_awaited(const struct engine *engine, const struct newcomer *newcomer) {
    const struct buf *named = &introductions_of(engine)->named;
    for (size_t at = 0; at + sizeof(struct named_newcomer) <= named->size; at += sizeof(struct named_newcomer)) {
        const struct named_newcomer *each = (const void *)(named->data + at);
        if (memcmp(each->agency_id, newcomer->agency_id, AGENCY_ID_BYTES) == 0) return each->name;
    }
    return "";
}

static bool newcomer_of(const struct engine *engine, const uint8_t *agency_id, struct newcomer *out) {
    const struct records *rows = &introductions_of(engine)->rows;
    for (size_t i = 0; i < rows->count; i++) {
        if (rows->rows[i].mark != mark_of(agency_id) || !newcomer_at(engine, i, out)) continue;
        if (memcmp(out->agency_id, agency_id, AGENCY_ID_BYTES) == 0) return true;
        newcomer_free(out);
    }
    return false;
}

bool introduced_card(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     char name[static AGENCY_NAME_BYTES_MAX + 1], struct buf *card) {
    struct newcomer newcomer;
    if (!newcomer_of(engine, agency_id, &newcomer)) return false;
    memcpy(name, newcomer.name, sizeof newcomer.name);
    if (card) buf_put(card, bytes_of_buf(&newcomer.file.binary));
    newcomer_free(&newcomer);
    return true;
}

uint64_t introductions_pinned_ms(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct records *rows = &introductions_of(engine)->rows;
    struct introduction_row row;
    for (size_t i = 0; i < rows->count; i++)
        if (rows->rows[i].mark == mark_of(agency_id) && own_at(engine, i) && row_at(engine, i, &row) &&
            memcmp(row.agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            return row.at_ms;
    return 0;
}

/* Does a roster of a followed group list it that still waits for signatures? That has a matter of its own. */
static bool is_proposed(const struct engine *engine, const uint8_t *agency_id) {
    SCOPED_ROSTER struct roster roster = {0};
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        for (size_t k = 0; known->group && follows_group(engine, known->id, NULL) && k < known->group->version_count; k++)
            if (group_version_waits(known->group, known->group->versions[k]) &&
                roster_decode(&roster, bytes_of_buf(&known->group->versions[k]->bytes)) == OK &&
                roster_place(&roster, agency_id) == ROSTER_MEMBER)
                return true;
    }
    return false;
}

/* A followed group's members and former members are pinned, wait or stay out by the rules of following. */
static bool is_followed(const struct engine *engine, const struct newcomer *newcomer) {
    const struct follow_tie tie = follows_tie(engine, newcomer->agency_id);
    return tie.label_max != TLP_NONE || tie.expelled || is_proposed(engine, newcomer->agency_id);
}

/* Has `by` signed a roster that lists the agency, and that is neither in force nor waits for signatures? */
static bool listed_in_vain(const struct engine *engine, const uint8_t *by, const uint8_t *agency_id) {
    SCOPED_ROSTER struct roster roster = {0};
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group *group = groups_of(engine)->list[i]->group;
        for (size_t k = 0; group && k < group->version_count && group_place(group, agency_id) != ROSTER_MEMBER; k++) {
            const struct group_version *version = group->versions[k];
            if (!version->in_force && !group_version_waits(group, version) && group_version_signed(version, by) &&
                roster_decode(&roster, bytes_of_buf(&version->bytes)) == OK && roster_place(&roster, agency_id) == ROSTER_MEMBER)
                return true;
        }
    }
    return false;
}

/* An expelled admin's node goes on to introduce the "members" of its own fork. Does anybody else vouch for the newcomer? */
static bool is_vouched_for(const struct engine *engine, const struct newcomer *newcomer) {
    const struct records *rows = &introductions_of(engine)->rows;
    for (size_t i = 0; i < rows->count; i++) {
        const uint8_t *by = introducer_at(engine, i);
        if (rows->rows[i].mark != mark_of(newcomer->agency_id) || own_at(engine, i) || !engine_agency(engine, by)) continue;
        if (!follows_tie(engine, by).expelled && !listed_in_vain(engine, by, newcomer->agency_id)) return true;
    }
    return false;
}

void introductions_matters(struct engine *engine, const struct matter_visitor *visitor) {
    char other[TRUST_NAME_BYTES_MAX + 1];
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    struct newcomer newcomer;
    for (size_t i = 0; i < introductions_of(engine)->rows.count; i++) {
        if (!newcomer_at(engine, i, &newcomer)) continue;
        struct matter matter = {.source = secrecy_of_agency(), .once = true, .since_ms = newcomer.since_ms};
        agency_fingerprint(fingerprint, newcomer.agency_id);
        memcpy(matter.agency_id, newcomer.agency_id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_TRUST, "introduced-%.9s", fingerprint);
        if (name_awaited(engine, &newcomer)[0])
            matter_cause(
                &matter, "trust.introduced.named",
                "%s would be trusted as %s, but the policy file mentions that name. Check its fingerprint: any agency chooses "
                "its own name",
                fingerprint, name_awaited(engine, &newcomer));
        else
            matter_cause(&matter, newcomer.note[0] ? "trust.introduced.note" : "trust.introduced", "%s %s %s%s%s", newcomer.names,
                         strchr(newcomer.names, ',') ? "introduce" : "introduces", newcomer.name, newcomer.note[0] ? ": " : "",
                         newcomer.note);
        const bool namesake = pin_namesake(engine, newcomer.agency_id, newcomer.name, other);
        if (namesake)
            matter_cause(
                &matter, "trust.introduced.namesake",
                "%s introduced %s with the fingerprint %s, and other keys have or had that name here. If it was founded anew, "
                "first `comity trust remove %s`",
                newcomer.names, newcomer.name, fingerprint, other);
        matter_command(&matter, "comity trust accept %s", fingerprint);
        /* Keys that a person has replaced by others are not offered again. */
        if (!is_followed(engine, &newcomer) && !(namesake && newcomer.removed) && is_vouched_for(engine, &newcomer))
            visitor->visit(visitor->context, &matter);
        newcomer_free(&newcomer);
    }
}

/* --- accepting --- */

/* The followed group that lists an agency which was founded anew, or which is back after its pin was removed. Null: it is neither.
   A person who accepts it only says that the roster may pin it, so the roster still limits and expels it. */
static const struct group_known *roster_returning(const struct engine *engine, const struct newcomer *newcomer) {
    char other[TRUST_NAME_BYTES_MAX + 1];
    if (!newcomer->removed && !trust_was_removed(engine->settings.dir, newcomer->agency_id) &&
        !pin_namesake(engine, newcomer->agency_id, newcomer->name, other))
        return NULL;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (!group_hidden(known) && follows_group(engine, known->id, NULL) &&
            group_place(known->group, newcomer->agency_id) == ROSTER_MEMBER)
            return known;
    }
    return NULL;
}

static enum err accept(struct engine *engine, const struct client *client, struct newcomer *newcomer, const char *wanted,
                       char name[static TRUST_NAME_BYTES_MAX + 1], char problem[static TRUST_PROBLEM_MAX]) {
    const struct group_known *known = client ? roster_returning(engine, newcomer) : NULL;
    const struct pinner pinner = {.client = client, .accepts = known != NULL};
    struct trust_origin origin = {.by_policy = !client || known};
    if (known)
        snprintf(origin.introducers, sizeof origin.introducers, TRUST_ORIGIN_GROUP "%s", group_name(known));
    else
        snprintf(origin.introducers, sizeof origin.introducers, "%s", newcomer->names);
    enum err err = trust_name_for(engine->settings.dir, &newcomer->file.card.agency, wanted, name);
    if (err == ERR_EXISTS) snprintf(problem, TRUST_PROBLEM_MAX, "another agency is trusted as %s", wanted);
    return err == OK ? pin_card(engine, pinner, name, &newcomer->file, &origin, problem) : err;
}

void introductions_work(struct engine *engine) {
    const struct policy_introductions *rule = &engine->policy.introductions;
    struct newcomer newcomer;
    char name[TRUST_NAME_BYTES_MAX + 1] = "", problem[TRUST_PROBLEM_MAX] = "";
    if (!introductions_of(engine) || !introductions_of(engine)->due) return;
    introductions_of(engine)->due = false;
    buf_clear(&introductions_of(engine)->named);
    for (size_t i = 0; rule->accept > 0 && i < introductions_of(engine)->rows.count; i++) {
        if (!newcomer_words(engine, i, &newcomer)) continue;
        if (newcomer.listed >= rule->accept && !newcomer.removed && !is_followed(engine, &newcomer) && newcomer_read(&newcomer) &&
            !pin_namesake(engine, newcomer.agency_id, newcomer.file.card.agency.name, name)) {
            enum err err = accept(engine, NULL, &newcomer, "", name, problem);
            if (err == ERR_UNCONFIRMED) {
                buf_put_raw(&introductions_of(engine)->named, newcomer.agency_id, AGENCY_ID_BYTES);
                buf_put_raw(&introductions_of(engine)->named, name, sizeof name);
            } else if (err == OK)
                engine_notice(engine, "%s was introduced by %s, and trusted by the policy file", name, newcomer.names);
            else
                engine_notice(engine, "an agency that the policy file accepts cannot be trusted: %s",
                              problem[0] ? problem : err_text(err));
        }
        newcomer_free(&newcomer);
    }
}

/* --- introducing --- */

enum err introduction_say(struct engine *engine, const char *name, const uint8_t *to, size_t count, struct bytes note) {
    struct card_file file;
    enum err err = trust_file_read(&file, engine->settings.dir, name);
    struct introduction introduction = {.card = bytes_of_buf(&file.binary), .note = note};
    if (err == OK && introduction.card.size > INTRODUCTION_CARD_MAX) err = ERR_TOO_BIG;
    struct statement statement = {.type = INTRODUCTION_TYPE,
                                  .schema = introduction_schema(),
                                  .record = &introduction,
                                  .agencies = to,
                                  .agency_count = count,
                                  .tlp = TLP_AMBER,
                                  .carriage = CARRIAGE_RELAY};
    if (err == OK) err = recipients_say(engine, NULL, &statement);
    card_file_free(&file);
    return err;
}

enum err introduce(struct engine *engine, const char *name, const uint8_t *to, size_t count, struct bytes note) {
    uint8_t id[AGENCY_ID_BYTES];
    if (!engine_agency_of_name(engine, bytes_of_text(name), id)) return ERR_NOT_FOUND;
    enum err err = introduction_say(engine, name, to, count, note);
    for (size_t i = 0; err == OK && i < count; i++)
        err = introduction_say(engine, engine_agency_name(engine, to + i * AGENCY_ID_BYTES), id, 1, bytes_of(NULL, 0));
    return err;
}

/* --- local clients --- */

static void name_copy(char out[static TRUST_NAME_BYTES_MAX + 1], struct bytes name) {
    snprintf(out, TRUST_NAME_BYTES_MAX + 1, "%.*s", (int)(name.size <= TRUST_NAME_BYTES_MAX ? name.size : 0),
             (const char *)name.data);
}

enum err introduction_ask_send(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_introduce *ask = frame->record;
    static uint8_t to[STATEMENT_AGENCIES_MAX][AGENCY_ID_BYTES];
    char name[TRUST_NAME_BYTES_MAX + 1];
    size_t count = 0;
    uint8_t id[AGENCY_ID_BYTES];
    name_copy(name, ask->agency);
    if (!engine_agency_of_name(engine, bytes_of_text(name), id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return server_refuse_as(client, ERR_NOT_FOUND, "introduction.stranger", WITH(name, name));
    enum err err = exchange_agencies(engine, client, &ask->readers, ERR_DENIED, to, STATEMENT_AGENCIES_MAX, &count);
    if (err != OK) return err;
    for (size_t i = 0; i < count; i++) {
        if (memcmp(to[i], id, AGENCY_ID_BYTES) != 0 && memcmp(to[i], engine->agency_id, AGENCY_ID_BYTES) != 0 &&
            engine_agency(engine, to[i]))
            continue;
        memmove(to[i], to[i + 1], (--count - i) * AGENCY_ID_BYTES);
        i--;
    }
    err = count > 0 ? introduce(engine, name, to[0], count, ask->note) : ERR_DENIED;
    const uint64_t told = count;
    if (err == OK) return server_counts(client, frame->tag, &told, 1);
    if (err == ERR_TOO_BIG)
        return server_refuse_as(client, err, "introduction.card-large", WITH(kibibytes, INTRODUCTION_CARD_MAX / 1024));
    if (count == 0) return server_refuse_as(client, err, "introduction.no-recipient", WITH(name, name));
    return server_refuse_as(client, err, "introduction.failed", WITH(name, name), WITH(why, err_text(err)));
}

static void newcomer_put(struct buf *out, const struct engine *engine, const struct newcomer *newcomer) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    char name[TRUST_NAME_BYTES_MAX + 1];
    SCOPED struct buf card = {0};
    trust_name_derive(name, newcomer->name);
    const bool named =
        follows_tie(engine, newcomer->agency_id).label_max != TLP_NONE && !newcomer->removed && pin_name_reserved(engine, name);
    agency_fingerprint(fingerprint, newcomer->agency_id);
    if (card_armour(&card, bytes_of_buf(&newcomer->file.binary)) != OK) buf_clear(&card);
    document_map(out, KEY("agency", newcomer->name), KEY("card", bytes_of_buf(&card)), KEY("fingerprint", fingerprint),
                 KEY("introduced_by", newcomer->names), KEY("note", newcomer->note),
                 KEY("policy_name", named ? name : name_awaited(engine, newcomer)), KEY_TIME("since", newcomer->since_ms));
}

enum err introduction_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows rows = {0};
    struct newcomer newcomer;
    for (size_t i = 0; i < introductions_of(engine)->rows.count && rows.values.size < FRAME_BODY_BYTES_MAX / 2; i++) {
        if (!newcomer_at(engine, i, &newcomer)) continue;
        newcomer_put(&rows.values, engine, &newcomer);
        rows.count++;
        newcomer_free(&newcomer);
    }
    (void)reply(client, frame, KEY("introductions", &rows));
    buf_free(&rows.values);
    return OK;
}

/* Is a namesake still pinned? Its name is then in `name`. */
static bool is_twin(const struct engine *engine, const struct newcomer *newcomer, char name[static TRUST_NAME_BYTES_MAX + 1]) {
    uint8_t id[AGENCY_ID_BYTES];
    return pin_namesake(engine, newcomer->agency_id, newcomer->name, name) &&
           engine_agency_of_name(engine, bytes_of_text(name), id);
}

/* Do the keys that are pinned as NAME make way? Only a roster has pinned them, and has removed them again. */
static bool is_succeeded(const struct engine *engine, const struct newcomer *newcomer, const char *name) {
    uint8_t id[AGENCY_ID_BYTES];
    return engine_agency_of_name(engine, bytes_of_text(name), id) && follows_tie(engine, id).expelled &&
           follows_tie(engine, id).by_roster && roster_returning(engine, newcomer);
}

enum err introduction_ask_take(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    char fingerprint[TRUST_NAME_BYTES_MAX + 1], wanted[TRUST_NAME_BYTES_MAX + 1], name[TRUST_NAME_BYTES_MAX + 1],
        problem[TRUST_PROBLEM_MAX] = "";
    struct newcomer newcomer;
    name_copy(fingerprint, ask->name);
    name_copy(wanted, ask->note);
    for (size_t i = 0; i < introductions_of(engine)->rows.count; i++) {
        if (!newcomer_at(engine, i, &newcomer)) continue;
        bool meant = agency_fingerprint_matches(fingerprint, newcomer.agency_id) && newcomer_read(&newcomer);
        const bool twin = meant && !wanted[0] && is_followed(engine, &newcomer) && is_twin(engine, &newcomer, name);
        const bool taken = twin && !is_succeeded(engine, &newcomer, name);
        enum err err = twin && !taken ? pin_remove(engine, client, name, problem) : OK;
        if (err == OK && meant && !taken) err = accept(engine, client, &newcomer, wanted, name, problem);
        newcomer_free(&newcomer);
        if (!meant) continue;
        if (taken) return server_refuse_as(client, ERR_DENIED, "introduction.name-taken", WITH(name, name));
        return err == OK ? server_counts(client, frame->tag, NULL, 0)
                         : server_refuse_as(client, err, "introduction.refused", WITH(why, problem));
    }
    return server_refuse_as(client, ERR_NOT_FOUND, "introduction.unknown");
}

bool introduced_name(const struct engine *engine, const uint8_t *agency_id, char *name) {
    return introduced_card(engine, agency_id, name, NULL);
}
