#include "node/engine/base/policy/agreements.h"

#include "node/base/clock.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/policy/ended_agreements.h"
#include "node/engine/base/policy/hit_terms.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/records.h"

#include <stdlib.h>
#include <string.h>

static void known_free(struct agreement_known *known) {
    buf_free(&known->encoded);
    free(known);
}

/* Returns `err`. If that is an error, first frees the agreement and sets *known to null. */
static enum err known_end(struct agreement_known **known, enum err err) {
    if (err != OK) {
        known_free(*known);
        *known = NULL;
    }
    return err;
}

void agreements_free(struct engine *engine) {
    for (size_t i = 0; i < agreements_of(engine)->count; i++) known_free(agreements_of(engine)->list[i]);
    free(agreements_of(engine)->list);
    agreements_of(engine)->list = NULL;
    agreements_of(engine)->count = agreements_of(engine)->capacity = 0;
}

bool agreement_takes_place(const struct engine *engine, const struct agreement_known *known) {
    const enum agreement_phase phase = agreement_phase(&known->state, &known->agreement, engine_wall_ms(engine));
    return phase != AGREEMENT_OVER && phase != AGREEMENT_ENDED;
}

enum err agreements_named(const struct engine *engine, struct bytes digits, struct agreement_known **out) {
    size_t count = 0;
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        if (!meta_id_begins(agreements_of(engine)->list[i]->id, digits)) continue;
        *out = agreements_of(engine)->list[i];
        count++;
    }
    return count == 0 ? ERR_NOT_FOUND : count == 1 ? OK : ERR_EXISTS;
}

/* --- storage --- */

SCHEMA_NAMED(agreement_kept, agreement_known, SCHEMA_EITHER, 6, NULL, IS(1), FIXED(introducer), BIN(text),
             UINT_ROWS(state.signed_ms, agreement.party_count), UINT(state.ended_ms), UINT(state.ended_by),
             UINT_ROWS(budgets, budget_count));

/* Copies the agreement's text, which was borrowed until now, into memory that `known` owns. */
static enum err text_take(struct agreement_known *known) {
    buf_put(&known->encoded, known->text);
    known->text = bytes_of_buf(&known->encoded);
    agreement_id(known->id, known->text);
    enum err err = buf_result(&known->encoded);
    return err == OK ? agreement_decode(&known->agreement, known->text) : err;
}

static enum err list_add(struct engine *engine, struct agreement_known *known) {
    struct agreements *agreements = agreements_of(engine);
    struct agreement_known **list =
        array_room(agreements->list, agreements->count, &agreements->capacity, sizeof(struct agreement_known *));
    if (!list) return ERR_MEMORY;
    agreements->list = list;
    agreements->list[agreements->count++] = known;
    return OK;
}

static enum err agreement_keep(struct store_batch *batch, const struct agreement_known *known) {
    SCOPED struct buf value = {0};
    enum err err = agreement_kept_write(&value, known);
    if (err == OK) rows_put(batch, ROW_KEY(ROW_AGREEMENT, known->id), bytes_of_buf(&value));
    return err;
}

static enum err kept_read(struct agreement_known **out, struct bytes value) {
    struct agreement_known *known = *out = calloc(1, sizeof *known);
    if (!known) return ERR_MEMORY;
    enum err err = agreement_kept_read(known, value) ? OK : ERR_FORMAT;
    const size_t parties = known->agreement.party_count;
    if (err == OK) err = text_take(known);
    if (err == OK && (parties != known->agreement.party_count || known->state.ended_by >= parties)) err = ERR_FORMAT;
    return known_end(out, err);
}

static enum err agreement_load(void *context, const struct stored_row *row) {
    struct agreement_known *known = NULL;
    enum err err = kept_read(&known, row->value);
    return err == OK ? known_end(&known, list_add(context, known)) : err;
}

/* Loads the stored agreements. An unreadable one keeps the node from starting, because ignoring it would allow sharing that it
   forbids. */
enum err agreements_load(struct engine *engine) {
    return rows_load(engine->store, ROW_RANGE(ROW_AGREEMENT), agreement_load, engine);
}

/* --- signatures and terminations by the parties --- */

struct agreement_known *agreements_find(const struct engine *engine, const uint8_t id[static HASH_BYTES]) {
    for (size_t i = 0; i < agreements_of(engine)->count; i++)
        if (memcmp(agreements_of(engine)->list[i]->id, id, HASH_BYTES) == 0) return agreements_of(engine)->list[i];
    return NULL;
}

static bool fits(struct engine *engine, struct store_batch *batch, const struct agreement_known *known) {
    const bool runs = agreement_takes_place(engine, known);
    if (memcmp(known->introducer, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return places_allow(engine, ROOM_AGREEMENT, known->introducer, runs);
    return places_admit(engine, batch, ROOM_AGREEMENT, known->id, known->introducer, runs);
}

/* `copied`: another node of this agency has the agreement, so no limit applies. */
static enum err agreement_begin(struct engine *engine, struct store_batch *batch, const uint8_t *author,
                                const struct agreement_said *said, bool copied, struct agreement_known **out) {
    struct agreement_known *known = *out = calloc(1, sizeof *known);
    if (!known) return ERR_MEMORY;
    known->text = said->text;
    known->heard_ms = copied ? 0 : engine_wall_ms(engine);
    memcpy(known->introducer, author, AGENCY_ID_BYTES);
    enum err err = text_take(known);
    if (err == OK && agreement_party(&known->agreement, engine->agency_id) < 0) err = ERR_DENIED;
    if (err == OK) err = agreement_take(&known->state, &known->agreement, said->word, author, said->time_ms);
    if (err == OK && !copied && !fits(engine, batch, known)) err = ERR_LIMIT;
    if (err == OK) err = list_add(engine, known);
    return known_end(out, err);
}

static enum err word_take(struct engine *engine, struct store_batch *batch, const uint8_t *author,
                          const struct agreement_said *said, bool copied, struct agreement_known **out) {
    uint8_t id[HASH_BYTES];
    agreement_id(id, said->text);
    *out = agreements_find(engine, id);
    enum err err = *out ? agreement_take(&(*out)->state, &(*out)->agreement, said->word, author, said->time_ms)
                        : agreement_begin(engine, batch, author, said, copied, out);
    if (err == OK) err = agreement_keep(batch, *out);
    /* Changing this counter invalidates cached policy decisions. */
    if (err == OK) engine->facts_changes++;
    return err;
}

enum err agreements_take(struct engine *engine, struct store_batch *batch, const uint8_t author[static AGENCY_ID_BYTES],
                         const struct agreement_said *said, struct agreement_known **out) {
    return word_take(engine, batch, author, said, false, out);
}

enum err agreements_budget(struct engine *engine, struct store_batch *batch, struct agreement_known *known,
                           const uint32_t budgets[static POLICY_HIT_KINDS]) {
    bool changed = false;
    for (size_t i = 0; i < POLICY_HIT_KINDS; i++) {
        if (known->budget_count > 0 && known->budgets[i] <= budgets[i]) continue;
        known->budgets[i] = budgets[i];
        changed = true;
    }
    known->budget_count = POLICY_HIT_KINDS;
    engine->facts_changes += changed;
    return changed ? agreement_keep(batch, known) : OK;
}

enum err agreements_merge(struct engine *engine, struct store_batch *batch, struct bytes value) {
    struct agreement_known *told = NULL, *known;
    enum err err = kept_read(&told, value);
    if (err != OK) return err;
    const uint8_t(*parties)[AGENCY_ID_BYTES] = told->agreement.parties;
    const struct agreement_state *state = &told->state;
    struct agreement_said said = {.word = AGREEMENT_SIGN, .text = told->text};
    for (size_t i = 0; i < told->agreement.party_count && (err == OK || err == ERR_EXISTS); i++)
        if ((said.time_ms = state->signed_ms[i])) err = word_take(engine, batch, parties[i], &said, true, &known);
    said.word = AGREEMENT_END;
    said.time_ms = state->ended_ms;
    if (state->ended_ms && (err == OK || err == ERR_EXISTS))
        err = word_take(engine, batch, parties[state->ended_by], &said, true, &known);
    if (told->budget_count > 0 && (err == OK || err == ERR_EXISTS) && (known = agreements_find(engine, told->id)))
        err = agreements_budget(engine, batch, known, told->budgets);
    known_free(told);
    return err == ERR_EXISTS ? OK : err;
}

/* False: the agreement is not between this agency and that one. */
static bool fact_of(struct policy_agreement *out, const struct engine *engine, const struct agreement_known *known,
                    const uint8_t *agency_id) {
    const int own = agreement_party(&known->agreement, engine->agency_id), other = agreement_party(&known->agreement, agency_id);
    if (own < 0 || other < 0 || own == other) return false;
    *out = (struct policy_agreement){.signed_by_all = true, .text = &known->agreement, .own = own, .other = other};
    out->suspended = bond_suspended(engine, known->id);
    hex_encode(out->id, bytes_of(known->id, 4));
    return true;
}

size_t agreements_facts(struct engine *engine, unsigned slot, const uint8_t agency_id[static AGENCY_ID_BYTES],
                        const struct policy_agreement **out) {
    static struct policy_agreement slots[2][AGREEMENTS_OF_PAIR_MAX];
    struct policy_agreement *facts = slots[slot & 1];
    uint64_t now_ms = engine_wall_ms(engine);
    size_t count = 0;
    /* Collect this agency's agreements with the other agency that are in force; only if there is none, collect the expired and
       suspended ones, which block the sharing that they covered. */
    for (int over = 0; over <= 1 && count == 0; over++)
        for (size_t i = 0; i < agreements_of(engine)->count && count < AGREEMENTS_OF_PAIR_MAX; i++) {
            const struct agreement_known *known = agreements_of(engine)->list[i];
            if (!fact_of(&facts[count], engine, known, agency_id)) continue;
            const enum agreement_phase phase = agreement_phase(&known->state, &known->agreement, now_ms);
            if (facts[count].suspended)
                count += over && phase != AGREEMENT_PROPOSED && phase != AGREEMENT_BEFORE;
            else
                count += over ? ended_agreements_has(engine, known, now_ms) : phase == AGREEMENT_IN_FORCE;
        }
    *out = facts;
    return count;
}

size_t agreements_hit_facts(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                            const struct policy_agreement **out) {
    static struct policy_agreement facts[PLACES_MAX];
    size_t count = 0;
    for (size_t i = 0; i < agreements_of(engine)->count && count < PLACES_MAX; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        if (!fact_of(&facts[count], engine, known, agency_id) || facts[count].suspended) continue;
        const enum agreement_phase phase = agreement_phase(&known->state, &known->agreement, engine_wall_ms(engine));
        count += (phase == AGREEMENT_BEFORE || phase == AGREEMENT_IN_FORCE) && hit_terms_of(&known->agreement).kinds != 0;
    }
    *out = facts;
    return count;
}
