#include "node/control/requests_sharing.h"

#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/hit_terms.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/runtime/id_choice.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/siblings/origins.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Requests of local clients to propose, sign, show and end agreements. */

static const char *state_of(const struct engine *engine, const struct agreement_known *known) {
    if (bond_suspended(engine, known->id)) return "suspended";
    return agreement_phase_name(agreement_phase(&known->state, &known->agreement, engine_wall_ms(engine)));
}

static struct document_key party_key(const struct engine *engine, const char *key, const struct agreement *agreement, uint8_t party,
                                     char *hex) {
    return KEY(key, party == AGREEMENT_ANY ? "any" : reply_agency(engine, agreement->parties[party], hex));
}
#define PARTY(key, party) party_key(engine, key, agreement, party, (char[2 * AGENCY_ID_BYTES + 1]){0})

static struct bytes words_join(struct buf *out, const struct bytes *words, size_t count) {
    for (size_t i = 0; i < count; i++) {
        if (i > 0) buf_put_text(out, ", ");
        buf_put(out, words[i]);
    }
    return count == 0 || out->failed ? bytes_of_text("all") : bytes_of_buf(out);
}

static void clause_put(const struct engine *engine, struct document_rows *clauses, const struct agreement *agreement) {
    const struct agreement_clause *clause = &agreement->clauses[clauses->count];
    SCOPED struct buf kinds = {0}, purposes = {0};
    char retention[40] = "";
    uint64_t hours = clause->retention_ms / (3600 * 1000);
    if (hours > 0)
        snprintf(retention, sizeof retention, "%" PRIu64 " %s", hours % 24 ? hours : hours / 24, hours % 24 ? "hours" : "days");
    document_row(clauses, KEY("clause", clauses->count), PARTY("from", clause->from),
                 KEY("kinds", words_join(&kinds, clause->kinds, clause->kind_count)), KEY("label_max", tlp_name(clause->label_max)),
                 KEY("purposes", words_join(&purposes, clause->purposes, clause->purpose_count)),
                 KEY("reshare", agreement_reshare_name(clause->reshare)), KEY("retention", retention),
                 KEY("retention_hours", hours), PARTY("to", clause->to));
}

/* For each kind that the agreement lists: what this agency's signature has set, or else what a signature is offered; and the
   parties for which the policy file says otherwise. */
static void budgets_put(const struct engine *engine, struct document_rows *rows, const struct agreement_known *known) {
    const struct agreement *agreement = &known->agreement;
    for (enum comparison_kind kind = 1; kind < COMPARISON_KIND_COUNT; kind++) {
        struct document_rows fixed = {0};
        if ((hit_terms_of(agreement).kinds >> kind & 1) == 0) continue;
        for (size_t i = 0; i < agreement->party_count; i++) {
            const struct policy_agency *party =
                policy_settings_agency(&engine->policy, engine_agency_name(engine, agreement->parties[i]));
            if (party && hit_budget_fixed(&party->hits, kind))
                document_row(&fixed, KEY("agency", party->name), KEY("budget", party->hits.budgets[kind]));
        }
        document_row(rows, KEY("budget", known->budget_count > 0 ? known->budgets[kind] : hit_budget_offered(kind)),
                     KEY("kind", comparison_kind_name(kind)), KEY("policy", &fixed));
        buf_free(&fixed.values);
    }
}

static enum err known_send(struct engine *engine, struct client *client, const struct frame *frame,
                           const struct agreement_known *known) {
    const struct agreement *agreement = &known->agreement;
    const struct agreement_state *state = &known->state;
    struct document_rows clauses = {0}, levels = {0}, parties = {0}, budgets = {0};
    const bool set = known->budget_count > 0, told = set || client->principal.role != BY_LOGIN;
    SCOPED struct buf hits = {0};
    budgets_put(engine, &budgets, known);
    for (size_t i = 0; i < agreement->clause_count; i++) clause_put(engine, &clauses, agreement);
    for (const struct agreement_level *level = agreement->levels; level < agreement->levels + agreement->level_count; level++)
        if (!bytes_equal_text(level->authority, AGREEMENT_HIT_NO_HIT))
            document_row(&levels, KEY("authority", level->authority), KEY("counts_as_authority", level->other_authority),
                         KEY("counts_as_level", level->other_level), KEY("level", level->level));
    for (size_t i = 0; i < agreement->party_count; i++) {
        const char *unreachable = recipients_unreachable(engine, agreement->parties[i]);
        document_row(&parties, PARTY("agency", (uint8_t)i), KEY_TIME("signed", state->signed_ms[i]),
                     KEY("unreachable", unreachable ? unreachable : ""));
    }
    hit_terms_text(&hits, hit_terms_of(agreement));
    (void)reply(client, frame, KEY_IF(told, KEY("budgets", &budgets)), KEY_IF(told, KEY("budgets_set", set)),
                KEY("clauses", &clauses), KEY_TIME("ended", state->ended_ms),
                state->ended_ms ? PARTY("ended_by", state->ended_by) : KEY("ended_by", ""), KEY("equivalences", &levels),
                KEY_TIME("from", agreement->from_ms), KEY("hit_no_hit", bytes_of_buf(&hits)), KEY_HEX("id", known->id, HASH_BYTES),
                KEY("parties", &parties), KEY("state", state_of(engine, known)), KEY("title", agreement->title),
                KEY_TIME("until", agreement->until_ms));
    buf_free(&budgets.values);
    buf_free(&clauses.values);
    buf_free(&levels.values);
    buf_free(&parties.values);
    return OK;
}

enum err agreement_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows agreements = {0};
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        size_t count = 0;
        for (size_t k = 0; k < known->agreement.party_count; k++) count += known->state.signed_ms[k] != 0;
        document_row(&agreements, KEY_HEX("id", known->id, HASH_BYTES), KEY("parties", known->agreement.party_count),
                     KEY("signed", count), KEY("state", state_of(engine, known)), KEY("title", known->agreement.title));
    }
    (void)reply(client, frame, KEY("agreements", &agreements));
    buf_free(&agreements.values);
    return OK;
}

/* Finds the agreement that the client names by the first digits of its id. */
static enum err named(struct engine *engine, struct client *client, struct bytes digits, struct agreement_known **out) {
    enum err err = agreements_named(engine, digits, out);
    if (err == OK) return OK;
    struct id_choice choice = {.typed = digits};
    for (size_t i = 0; i < agreements_of(engine)->count; i++)
        id_choice_offer(&choice, bytes_of(agreements_of(engine)->list[i]->id, HASH_BYTES));
    if (err == ERR_EXISTS) return id_choice_refuse(&choice, client, "agreements");
    return server_refuse_as(client, ERR_NOT_FOUND, "agreement.unknown",
                            WITH(digits, bytes_of(digits.data, digits.size < 64 ? digits.size : 64)));
}

enum err agreement_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    struct agreement_known *known;
    enum err err = named(engine, client, ((const struct ask_named *)frame->record)->name, &known);
    return err == OK ? known_send(engine, client, frame, known) : err;
}

/* --- what the end of an agreement opens --- */

/* Asks the policy about an object of this label and type that has no marks. */
static struct verdict probe(const struct policy_facts *facts, enum tlp tlp, const char *type) {
    struct verdict verdict;
    policy_decide(&verdict, &(struct policy_object){.tlp = tlp, .type = bytes_of_text(type)}, &facts->reader, &facts->context);
    return verdict;
}

/* Adds a row for each label of which the partner could get more without the agreement. While another one binds, it gets less. */
static void openings_put(struct engine *engine, struct document_rows *rows, const struct agreement_known *known,
                         const uint8_t *partner) {
    struct policy_facts now;
    policy_context_fill(&now, engine, POLICY_PUBLISH, partner);
    if (now.reader.agreement_count != 1 || now.reader.agreements->text != &known->agreement) return;
    now.reader.strength = now.reader.strength_there = STRENGTH_ALL;
    struct policy_facts then = now;
    then.reader.agreement_count = 0;
    for (enum tlp tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++) {
        /* No clause lists the first type, and every clause covers the second, which is a message's. */
        if (!probe(&then, tlp, "").allow || probe(&now, tlp, "").allow) continue;
        const struct verdict message = probe(&now, tlp, "comity-request");
        const bool some =
            message.allow || strcmp(message.rule, "agreement.purpose") == 0 || strcmp(message.rule, "agreement.retention") == 0;
        document_row(rows, KEY("agency", AGENCY(engine, partner)), KEY("label", tlp_name(tlp)),
                     KEY("objects", some ? "also of other kinds, purposes and retention" : "all"));
    }
}

/* Does the agreement limit what this agency passes on of another party's objects? */
static bool limits_passing_on(const struct agreement *agreement, int own) {
    for (size_t i = 0; i < agreement->clause_count; i++)
        for (int other = 0; other < (int)agreement->party_count; other++)
            if (other != own && agreement_clause_meets(&agreement->clauses[i], other, own) &&
                agreement->clauses[i].reshare != AGREEMENT_RESHARE_YES)
                return true;
    return false;
}

enum err agreement_ask_outlook(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows opens = {0}, parties = {0};
    struct agreement_known *known;
    enum err err = named(engine, client, ((const struct ask_named *)frame->record)->name, &known);
    if (err != OK) return err;
    const struct agreement *agreement = &known->agreement;
    const int own = agreement_party(agreement, engine->agency_id);
    const enum agreement_phase phase = agreement_phase(&known->state, agreement, engine_wall_ms(engine));
    for (size_t i = 0; i < agreement->party_count; i++) {
        if ((int)i == own) continue;
        document_row(&parties, PARTY("agency", (uint8_t)i));
        if (engine_agency(engine, agreement->parties[i])) openings_put(engine, &opens, known, agreement->parties[i]);
    }
    const bool binds = phase == AGREEMENT_IN_FORCE || opens.count > 0;
    err = reply(client, frame, KEY("ends_for", &parties), KEY("lifts_reshare", (bool)(binds && limits_passing_on(agreement, own))),
                KEY("opens", &opens));
    buf_free(&opens.values);
    buf_free(&parties.values);
    return err;
}

/* --- signing and ending --- */

/* A node of an earlier release would not take the agreement's record from this one. */
static enum err budgets_read(struct engine *engine, struct client *client, uint32_t out[static POLICY_HIT_KINDS], struct bytes text,
                             struct bytes budgets) {
    struct agreement agreement;
    if (agreement_decode(&agreement, text) != OK || !hit_budgets_parse(out, budgets, hit_terms_of(&agreement).kinds))
        return server_refuse_as(client, ERR_RANGE, "agreement.budgets");
    return agency_told_level_0(engine, engine->agency_id) ? server_refuse_as(client, ERR_DENIED, "agreement.budgets-early") : OK;
}

static enum err say(struct engine *engine, struct client *client, const struct frame *frame, enum agreement_word word,
                    struct bytes text, struct bytes budgets) {
    uint32_t daily[POLICY_HIT_KINDS] = {0};
    const struct agreement_said said = {.word = word, .text = text, .time_ms = engine_wall_ms(engine)};
    struct agreement_known *known = NULL;
    /* A new node normally may not publish until it has received the records that its agency's nodes share. It may sign agreements
       all the same: if the agency has lost its other nodes, the new node has to sign again the agreements that partners send it. */
    const char *why = agreements_of(engine)->awaited ? NULL : publisher_barred(engine);
    if (why) return server_refuse_as(client, ERR_DENIED, "agreement.refused", WITH(why, why));
    enum err err = budgets.size > 0 ? budgets_read(engine, client, daily, text, budgets) : OK;
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    err = agreements_take(engine, batch, engine->agency_id, &said, &known);
    if (err == OK && budgets.size > 0) err = agreements_budget(engine, batch, known, daily);
    if (err == OK) err = agreements_say(engine, batch, known, said.word, said.time_ms, NULL);
    err = dialogue_commit(engine, batch, err);
    if (err == OK && known) return known_send(engine, client, frame, known);
    if (err == ERR_DENIED) return server_refuse_as(client, err, "agreement.no-party");
    if (err == ERR_EXISTS) return server_refuse_as(client, ERR_DENIED, "agreement.done");
    if (err == ERR_LIMIT && !places_allow(engine, ROOM_AGREEMENT, engine->agency_id, true))
        return server_refuse_as(client, err, "agreement.too-many", WITH(most, PLACES_MAX));
    return server_refuse_as(client, err, "agreement.unaccepted", WITH(why, err_text(err)));
}

enum err agreement_ask_propose(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_agreement_propose *ask = frame->record;
    return say(engine, client, frame, AGREEMENT_SIGN, ask->text, ask->budgets);
}

enum err agreement_ask_sign(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_agreement_sign *ask = frame->record;
    struct agreement_known *known;
    const enum err err = named(engine, client, ask->name, &known);
    return err == OK ? say(engine, client, frame, AGREEMENT_SIGN, known->text, ask->budgets) : err;
}

enum err agreement_ask_terminate(struct engine *engine, struct client *client, const struct frame *frame) {
    struct agreement_known *known;
    const enum err err = named(engine, client, ((const struct ask_named *)frame->record)->name, &known);
    return err == OK ? say(engine, client, frame, AGREEMENT_END, known->text, (struct bytes){}) : err;
}

/* This section sends and handles the statements that the parties of an agreement exchange, such as their signatures. */

enum err agreements_say(struct engine *engine, struct store_batch *batch, const struct agreement_known *known,
                        enum agreement_word word, uint64_t time_ms, const uint8_t *only) {
    const struct agreement_said said = {word, known->text, time_ms};
    return recipients_tell(engine, batch, AGREEMENTS_TYPE, agreement_said_schema(), &said,
                           only ? only : known->agreement.parties[0], only ? 1 : known->agreement.party_count);
}

enum err agreement_repeat(struct engine *engine, struct store_batch *batch, const struct agreement_known *known,
                          const uint8_t *agency_id) {
    const int own = agreement_party(&known->agreement, engine->agency_id);
    enum err err = OK;
    if (own < 0 || agreement_party(&known->agreement, agency_id) < 0) return OK;
    if (known->state.signed_ms[own])
        err = agreements_say(engine, batch, known, AGREEMENT_SIGN, known->state.signed_ms[own], agency_id);
    if (err == OK && known->state.ended_ms && known->state.ended_by == own)
        err = agreements_say(engine, batch, known, AGREEMENT_END, known->state.ended_ms, agency_id);
    return err;
}

enum err agreements_repeat(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id) {
    const struct agreements *agreements = agreements_of(engine);
    enum err err = OK;
    for (size_t i = 0; i < agreements->count && err == OK; i++)
        err = agreement_repeat(engine, batch, agreements->list[i], agency_id);
    return err;
}

static void notice(struct engine *engine, const struct statement_seen *seen, const struct agreement_known *known,
                   enum agreement_word word) {
    char hex[9];
    hex_encode(hex, bytes_of(known->id, 4));
    enum agreement_phase phase = agreement_phase(&known->state, &known->agreement, engine_wall_ms(engine));
    engine_notice(engine, "agreement %s: %s %s it; it is %s", hex, engine_agency_name(engine, seen->agency_id),
                  word == AGREEMENT_SIGN ? "signed" : "ended", agreement_phase_name(phase));
}

void agreements_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct agreement_said said;
    struct agreement_known *known = NULL;
    bool good = agreement_said_read(&said, seen->item->text),
         own = memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    enum err err = good ? agreements_take(engine, batch, seen->agency_id, &said, &known) : ERR_FORMAT;
    if (err == OK && !own)
        notice(engine, seen, known, said.word);
    else if (err != OK && err != ERR_EXISTS)
        engine_notice(engine, "a statement of %s about an agreement was rejected: %s", engine_agency_name(engine, seen->agency_id),
                      err_text(err));
}
