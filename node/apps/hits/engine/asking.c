#include "node/apps/hits/engine/asking.h"

#include "crypto/secret.h"
#include "crypto/units.h"
#include "crypto/verify.h"
#include "gossip/codec/schema_table.h"
#include "gossip/statements/offer.h"
#include "node/apps/hits/engine/filters.h"
#include "node/apps/hits/engine/finds.h"
#include "node/apps/hits/engine/offers.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

/* most partners' answers that are looked up in one round of the loop; each look-up reads a whole filter */
#define LOOK_UPS_A_ROUND 4
#define DIALLING_MS      5000  /* after this time without a link, a member counts as offline */
#define LINKED_MS        20000 /* a large mesh closes surplus links, but not while a member may answer */

SCHEMA_EITHER(hit_trace, 5, NULL, IS(1), FIXED(case_id), FIXED(digest), UINT(asked_ms), STR(by, 0, PRINCIPAL_TEXT_BYTES),
              BOOL(member));

static struct flight *flight_find(const struct asking *asking, const uint8_t *id) {
    for (size_t i = 0; i < asking->flight_count; i++)
        if (memcmp(asking->flights[i]->id, id, HIT_ID_BYTES) == 0) return asking->flights[i];
    return NULL;
}

const struct flight *asking_flight(const struct engine *engine, const uint8_t id[static HIT_ID_BYTES]) {
    return flight_find(asking_of(engine), id);
}

static void flight_free(struct flight *flight) {
    secret_wipe(flight->blinds, sizeof flight->blinds);
    free(flight->answers);
    free(flight);
}

/* Reads a hit/no-hit question that is under way, and its points, from the rows of its case. False: the case was erased. */
static bool flight_points(struct hit_points *out, struct hit_asked *asked, const struct engine *engine,
                          const struct flight *flight) {
    struct case_row row;
    if (!case_row_find(engine, flight->case_id, NOTE_QUESTION, flight->id, &row) || !hit_asked_read(asked, row.body)) return false;
    hit_points_read(out, engine, flight->case_id, asked);
    return out->real == flight->real;
}

/* Begins the text of a ledger row. A case is named by its id, because its name may be a person's. */
static void about_begin(struct buf *out, const struct flight *flight) {
    char id[2 * HIT_ID_BYTES + 1], case_id[2 * CASE_ID_BYTES + 1];
    hex_encode(id, bytes_of(flight->id, HIT_ID_BYTES));
    hex_encode(case_id, bytes_of(flight->case_id, CASE_ID_BYTES));
    buf_put_format(out, "question %s of case %s, %zu points of the kind %s:", id, case_id, flight->count,
                   comparison_kind_name(flight->kind));
}

static void about_end(struct engine *engine, struct store_batch *batch, const struct client *client, const char *act,
                      struct buf *about) {
    buf_put_u8(about, 0);
    ledger_act(engine, batch, client, act, about->failed ? "" : (const char *)about->data);
    buf_free(about);
}

/* --- sending --- */

static enum err subject_keep(struct engine *engine, struct store_batch *batch, const struct question_plan *plan,
                             const struct hit_value *value) {
    uint8_t seed[VOPRF_SEED_BYTES];
    struct hit_subject subject;
    struct case_row row;
    const struct schema_list keys = {(uint32_t)value->key_count, bytes_of_buf(&value->keys)};
    if (case_row_find(engine, plan->case_id, NOTE_SUBJECT, value->subject, &row) && hit_subject_read(&subject, row.body) &&
        subject.made_ms <= plan->asked.asked_ms && bytes_equal(subject.keys.values, keys.values))
        return OK;
    random_bytes(&engine->random, seed, sizeof seed);
    subject = (struct hit_subject){bytes_of_buf(&value->text), plan->asked.asked_ms, seed, keys};
    const struct bytes about = bytes_of(value->record, value->typed ? 0 : CASE_KEY_BYTES);
    enum err err = hit_note_put(
        engine, batch, &(struct hit_note){plan->case_id, value->subject, NOTE_SUBJECT, about, hit_subject_schema(), &subject});
    secret_wipe(seed, sizeof seed);
    return err;
}

static enum err points_make(struct engine *engine, struct flight *flight, struct hit_asked *asked) {
    struct hit_points points;
    enum err err = OK;
    hit_points_read(&points, engine, flight->case_id, asked);
    flight->count = points.count;
    flight->real = points.real;
    for (size_t i = 0; err == OK && i < points.count; i++)
        err = points.points[i].erased
                  ? ERR_INTERNAL
                  : hit_point_make(flight->points + i * VOPRF_POINT_BYTES, flight->blinds[i], &points, asked, i);
    hit_points_digest(asked->digest, bytes_of(flight->points, flight->count * VOPRF_POINT_BYTES));
    return err;
}

static enum err question_keep(struct engine *engine, struct store_batch *batch, struct question_plan *plan, struct flight *flight) {
    struct hit_asked *asked = &plan->asked;
    SCOPED struct buf references = {0};
    char by[PRINCIPAL_TEXT_BYTES] = "";
    enum err err = OK;
    if (plan->client) principal_text(by, &plan->client->principal);
    memcpy(asked->node_id, engine->node_id, NODE_ID_BYTES);
    random_bytes(&engine->random, asked->seed, sizeof asked->seed);
    asked->kind = flight->kind;
    /* Padding hides the shape of a name, and the country of a number. For a value of the network it would only spend the budget. */
    asked->unpadded = flight->member || flight->kind >= COMPARISON_DOMAIN;
    asked->asked_ms = engine_wall_ms(engine);
    asked->by = bytes_of_text(by);
    for (size_t i = 0; err == OK && i < plan->value_count; i++) {
        err = subject_keep(engine, batch, plan, &plan->values[i]);
        buf_put_raw(&references, plan->values[i].subject, CASE_KEY_BYTES);
        buf_put_u8(&references, (uint8_t)plan->values[i].key_count);
    }
    asked->subjects = bytes_of_buf(&references);
    if (err == OK) err = buf_result(&references);
    if (err == OK) err = points_make(engine, flight, asked);
    if (err == OK)
        err = hit_note_put(engine, batch,
                           &(struct hit_note){plan->case_id, asked->id, NOTE_QUESTION, {0}, hit_asked_schema(), asked});
    struct hit_trace trace = {.asked_ms = asked->asked_ms, .by = asked->by, .member = flight->member};
    memcpy(trace.case_id, plan->case_id, CASE_ID_BYTES);
    memcpy(trace.digest, asked->digest, HASH_BYTES);
    if (err == OK) err = rows_put_record(batch, ROW_KEY(ROW_HIT_ASKED, asked->id), hit_trace_schema(), &trace);
    asked->by = asked->subjects = bytes_of(NULL, 0);
    return err;
}

static enum hit_outcome partner_ask(struct engine *engine, struct store_batch *batch, const struct flight *flight,
                                    const uint8_t *agency_id) {
    const struct hit_address to = hit_address_of(agency_id, NULL);
    struct hit_question question = {.kind = (uint8_t)flight->kind,
                                    .keys_version = COMPARISON_VERSION,
                                    .points = {flight->points, flight->count * VOPRF_POINT_BYTES}};
    /* An automatic question may be allowed as deconfliction or as covert; which of these applies to each partner was checked when
       it was planned. */
    const uint32_t uses = flight->regular ? 1u << HIT_DECONFLICTION | 1u << HIT_COVERT : 1u << HIT_QUESTIONS;
    enum hit_outcome why = HIT_NOT_TRUSTED;
    if (flight->member ? !community_shares(engine, flight->group_id, agency_id)
                       : !(hit_kinds_agreed(engine, agency_id, uses, &why) >> flight->kind & 1))
        return why;
    why = hit_reach(engine, agency_id);
    if (why != HIT_ANSWERED && why != HIT_OFFLINE) return why;
    if (flight->member) hit_links_keep(engine, agency_id, LINKED_MS);
    memcpy(question.id, flight->id, HIT_ID_BYTES);
    struct offer_question wrapped = {.question = question};
    memcpy(wrapped.group_id, flight->group_id, HASH_BYTES);
    const enum err err = flight->member ? hit_send(engine, batch, &to, OFFER_QUESTION_TYPE, offer_question_schema(), &wrapped)
                                        : hit_send(engine, batch, &to, HIT_QUESTION_TYPE, hit_question_schema(), &question);
    return err == OK ? HIT_WAITING : HIT_SILENT;
}

enum err asking_send(struct engine *engine, struct store_batch *batch, struct question_plan *plan) {
    struct asking *asking = asking_of(engine);
    const size_t partner_count = plan->asked.partners.size / AGENCY_ID_BYTES;
    struct buf about = {0};
    if (asking->flight_count == FLIGHTS_MAX) return ERR_LIMIT;
    struct flight *flight = calloc(1, sizeof *flight + partner_count * sizeof *flight->partners);
    if (!flight) return ERR_MEMORY;
    memcpy(flight->id, plan->asked.id, HIT_ID_BYTES);
    memcpy(flight->case_id, plan->case_id, CASE_ID_BYTES);
    flight->kind = plan->values[0].kind;
    flight->regular = plan->asked.use != HIT_QUESTIONS;
    flight->until_ms = engine_monotonic_ms(engine) + HIT_PATIENCE_MS;
    flight->partner_count = partner_count;
    flight->member = plan->asked.group.size > 0;
    if (flight->member) memcpy(flight->group_id, plan->asked.group.data, HASH_BYTES);
    if (flight->member) flight->linked_ms = engine_monotonic_ms(engine) + DIALLING_MS;
    enum err err = question_keep(engine, batch, plan, flight);
    if (err != OK) {
        flight_free(flight);
        return err;
    }
    about_begin(&about, flight);
    size_t sent = 0;
    for (size_t i = 0; i < partner_count; i++) {
        struct hit_result *result = &flight->partners[i].result;
        memcpy(result->agency_id, plan->asked.partners.data + i * AGENCY_ID_BYTES, AGENCY_ID_BYTES);
        result->outcome = partner_ask(engine, batch, flight, result->agency_id);
        if (result->outcome == HIT_WAITING)
            buf_put_format(&about, "%s %s", sent++ ? "," : LEDGER_HIT_TO, engine_agency_name(engine, result->agency_id));
    }
    if (sent == 0) buf_put_text(&about, LEDGER_UNSENT);
    about_end(engine, batch, plan->client, "hit asked", &about);
    asking->flights[asking->flight_count++] = flight;
    engine_wake_at(engine, 0);
    return OK;
}

/* --- answers --- */

static struct budget_told *budget_find(const struct asking *asking, const uint8_t *agency_id, enum comparison_kind kind) {
    for (size_t i = 0; i < asking->budget_count; i++)
        if (asking->budgets[i].kind == kind && memcmp(asking->budgets[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            return &asking->budgets[i];
    return NULL;
}

const struct budget_told *asking_budget(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                                        enum comparison_kind kind) {
    return budget_find(asking_of(engine), agency_id, kind);
}

static void budget_note(struct engine *engine, const uint8_t *agency_id, enum comparison_kind kind,
                        const struct hit_answer *answer) {
    struct asking *asking = asking_of(engine);
    struct budget_told *told = budget_find(asking, agency_id, kind);
    if (!told) {
        struct budget_told *grown = array_room(asking->budgets, asking->budget_count, &asking->budget_capacity, sizeof *grown);
        if (!grown) return;
        asking->budgets = grown;
        told = &grown[asking->budget_count++];
    }
    *told = (struct budget_told){{0}, kind, answer->budget, answer->budget_left, engine_wall_ms(engine) / DAY_MS};
    memcpy(told->agency_id, agency_id, AGENCY_ID_BYTES);
}

static bool answer_proved(const struct engine *engine, const struct flight *flight, const struct hit_address *from,
                          const struct hit_answer *answer) {
    const struct agency *agency = engine_agency(engine, from->agency_id);
    const struct agency_node *node = agency ? agency_node_find(agency, from->node_id) : NULL;
    struct sign_subject subject;
    hit_filter_subject(&subject, &answer->filter, from->agency_id);
    return node && !node->revoked && answer->filter.kind == flight->kind && answer->filter.tag_count > 0 &&
           verify_signature(answer->filter.signature, &subject, node->sign_public) == OK &&
           voprf_verify(answer->filter.public_key, bytes_of(flight->points, flight->count * VOPRF_POINT_BYTES), answer->points,
                        answer->proof) == OK;
}

/* Removes the blinding from a proved answer. A value that was erased meanwhile gets a random tag, which hits nothing. */
static enum hit_outcome answer_keep(struct engine *engine, struct flight *flight, size_t partner, const struct hit_address *from,
                                    const struct offer_answer *wrapped) {
    const struct hit_answer *answer = &wrapped->answer;
    struct hit_points points;
    struct hit_asked asked;
    struct flight_answer *grown = array_room(flight->answers, flight->answer_count, &flight->answer_capacity, sizeof *grown);
    if (grown) flight->answers = grown;
    if (!grown || !flight_points(&points, &asked, engine, flight)) return HIT_INTERRUPTED;
    struct flight_answer *kept = &grown[flight->answer_count];
    *kept = (struct flight_answer){.partner = partner, .list = answer->list, .filter = answer->filter};
    for (size_t i = 0; i < points.real; i++) {
        uint8_t output[VOPRF_OUTPUT_BYTES];
        if (points.points[i].erased)
            random_bytes(&engine->random, output, HIT_TAG_BYTES);
        else if (voprf_finalize(output, points.points[i].input, flight->blinds[i], answer->points.data + i * VOPRF_POINT_BYTES) !=
                 OK)
            return HIT_INVALID;
        memcpy(kept->tags + i * HIT_TAG_BYTES, output, HIT_TAG_BYTES);
    }
    flight->answer_count++;
    alarm_answered(engine, flight, from, wrapped, &points, kept->tags);
    return HIT_WAITING;
}

/* Finds the question that the message answers; null: none is under way. */
static struct flight *answer_read(const struct engine *engine, struct offer_answer *out, struct bytes text, bool member) {
    *out = (struct offer_answer){0};
    if (member ? !offer_answer_read(out, text) : !hit_answer_read(&out->answer, text)) return NULL;
    struct flight *flight = flight_find(asking_of(engine), out->answer.id);
    return flight && flight->member == member && memcmp(flight->group_id, out->group_id, HASH_BYTES) == 0 ? flight : NULL;
}

static enum hit_outcome refusal_outcome(enum hit_refusal refusal, bool member) {
    if (member && refusal == HIT_NO_LIST) return HIT_NO_OFFER;
    return member && refusal == HIT_NOT_ALLOWED ? HIT_NOT_ADMITTED : (enum hit_outcome)refusal;
}

static void answer_take(struct engine *engine, const struct hit_letter *letter, bool member) {
    struct offer_answer wrapped;
    struct flight *flight = answer_read(engine, &wrapped, bytes_of_buf(&letter->text), member);
    const struct hit_answer answer = wrapped.answer;
    for (size_t i = 0; flight && i < flight->partner_count; i++) {
        struct flight_partner *partner = &flight->partners[i];
        if (partner->result.outcome != HIT_WAITING ||
            memcmp(partner->result.agency_id, letter->from.agency_id, AGENCY_ID_BYTES) != 0)
            continue;
        if (partner->list_count == 0) {
            memcpy(partner->node_id, letter->from.node_id, NODE_ID_BYTES);
            partner->list_count = answer.list_count;
            partner->result.tlp = wrapped.tlp;
            if (!member) budget_note(engine, letter->from.agency_id, flight->kind, &answer);
        }
        if (memcmp(partner->node_id, letter->from.node_id, NODE_ID_BYTES) != 0 || (partner->lists_heard >> answer.list & 1)) return;
        partner->lists_heard |= 1u << answer.list;
        if (answer.refusal != HIT_NOT_REFUSED)
            partner->result.outcome = refusal_outcome(answer.refusal, member);
        else if (answer.list_count != partner->list_count || !answer_proved(engine, flight, &letter->from, &answer))
            partner->result.outcome = HIT_INVALID;
        else
            partner->result.outcome = answer_keep(engine, flight, i, &letter->from, &wrapped);
        if (answer.refusal != HIT_NOT_REFUSED) alarm_answered(engine, flight, &letter->from, &wrapped, nullptr, nullptr);
    }
}

void asking_answer(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    (void)batch;
    if (hit_from_partner(engine, seen) && answer_read(engine, &(struct offer_answer){0}, seen->item->text, false))
        hit_inbox_add(&asking_of(engine)->answers, engine, seen);
}

void asking_member_answer(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    (void)batch;
    if (hit_from_partner(engine, seen) && answer_read(engine, &(struct offer_answer){0}, seen->item->text, true))
        hit_inbox_add(&asking_of(engine)->members_answers, engine, seen);
}

/* A question to a community does not wait a minute for each member that is switched off. */
static void absent_note(struct engine *engine, struct flight *flight) {
    if (flight->linked_ms == 0) return;
    engine_wake_at(engine, flight->linked_ms);
    if (engine_monotonic_ms(engine) < flight->linked_ms) return;
    flight->linked_ms = 0;
    for (struct flight_partner *partner = flight->partners; partner < flight->partners + flight->partner_count; partner++) {
        if (partner->result.outcome != HIT_WAITING) continue;
        const enum hit_outcome reach = hit_reach(engine, partner->result.agency_id);
        if (reach != HIT_ANSWERED && hit_called(engine, partner->result.agency_id))
            flight->linked_ms = engine_monotonic_ms(engine) + DIALLING_MS / 5;
        else if (reach != HIT_ANSWERED)
            partner->result.outcome = reach;
    }
}

/* Looks for hits: checks each partner's answer against that partner's filter, if the filter has been fetched. *look_ups is the
   number of checks that this round still allows. */
static void answers_look_up(struct engine *engine, struct flight *flight, size_t *look_ups) {
    for (size_t i = flight->answer_count; i-- > 0 && *look_ups > 0;) {
        const struct flight_answer *answer = &flight->answers[i];
        struct flight_partner *partner = &flight->partners[answer->partner];
        const struct hit_address holder = hit_address_of(partner->result.agency_id, partner->node_id);
        uint64_t found = 0;
        const enum hit_outcome outcome = filters_find(engine, &holder, flight->group_id, &answer->filter,
                                                      bytes_of(answer->tags, flight->real * HIT_TAG_BYTES), &found);
        if (outcome == HIT_WAITING) continue;
        partner->result.hits |= found;
        partner->lists_done |= 1u << answer->list;
        const bool last = __builtin_popcount(partner->lists_done) == partner->list_count;
        if (partner->result.outcome == HIT_WAITING && (last || outcome != HIT_ANSWERED)) partner->result.outcome = outcome;
        flight->answers[i] = flight->answers[--flight->answer_count];
        --*look_ups;
        engine_wake_at(engine, 0);
    }
}

/* --- the end of a question --- */

static void flight_end(struct engine *engine, struct flight *flight) {
    struct store_batch *batch = store_batch_new(engine->store);
    struct buf encoded = {0}, about = {0};
    struct hit_points points;
    struct hit_asked asked;
    enum err err = OK;
    about_begin(&about, flight);
    for (size_t i = 0; i < flight->partner_count; i++) {
        struct hit_result *result = &flight->partners[i].result;
        if (result->outcome == HIT_WAITING) result->outcome = HIT_SILENT;
        (void)hit_result_write(&encoded, result);
        const char *word = result->hits ? "hit" : result->outcome == HIT_ANSWERED ? "no hit" : "not answered";
        buf_put_format(&about, "%s %s %s", i ? "," : "", engine_agency_name(engine, result->agency_id), word);
    }
    about_end(engine, batch, NULL, "hit result", &about);
    if (flight_points(&points, &asked, engine, flight)) {
        const struct hit_results results = {{(uint32_t)flight->partner_count, bytes_of_buf(&encoded)}};
        err = buf_result(&encoded);
        for (size_t i = 0; err == OK && !flight->member && i < flight->partner_count; i++)
            err = finds_note(engine, batch, flight->case_id, &asked, &points, &flight->partners[i].result);
        if (err == OK)
            err = hit_note_put(engine, batch,
                               &(struct hit_note){flight->case_id, flight->id, NOTE_RESULTS, {0}, hit_results_schema(), &results});
    }
    store_commit(engine->store, batch, 0);
    if (err != OK) engine_notice(engine, "the results of a hit/no-hit question cannot be stored: %s", err_text(err));
    buf_free(&encoded);
}

static bool flight_waits(const struct flight *flight) {
    for (size_t i = 0; i < flight->partner_count; i++)
        if (flight->partners[i].result.outcome == HIT_WAITING) return true;
    return false;
}

static void answers_work(struct engine *engine, struct hit_inbox *answers, bool member) {
    if (answers->count == 0) return;
    answer_take(engine, &answers->letters[0], member);
    hit_inbox_drop(answers, 0);
    engine_wake_at(engine, 0);
}

void asking_work(struct engine *engine) {
    struct asking *asking = asking_of(engine);
    size_t look_ups[] = {LOOK_UPS_A_ROUND, LOOK_UPS_A_ROUND};
    answers_work(engine, &asking->answers, false);
    answers_work(engine, &asking->members_answers, true);
    for (size_t i = asking->flight_count; i-- > 0;) {
        struct flight *flight = asking->flights[i];
        answers_look_up(engine, flight, &look_ups[flight->member]);
        absent_note(engine, flight);
        if (flight_waits(flight) && engine_monotonic_ms(engine) < flight->until_ms) {
            engine_wake_at(engine, flight->until_ms);
            continue;
        }
        flight_end(engine, flight);
        alarm_asked(engine, flight);
        flight_free(flight);
        asking->flights[i] = asking->flights[--asking->flight_count];
        engine_wake_at(engine, 0);
    }
}

void asking_free(struct engine *engine) {
    struct asking *asking = asking_of(engine);
    while (asking->flight_count > 0) flight_free(asking->flights[--asking->flight_count]);
    hit_inbox_free(&asking->answers);
    hit_inbox_free(&asking->members_answers);
    free(asking->budgets);
    asking->budgets = NULL;
}
