#include "gossip/statements/agreement.h"

#include "gossip/codec/schema_table.h"

#include <string.h>

static bool clause_sound(const void *record) {
    const struct agreement_clause *clause = record;
    return clause->from != clause->to || clause->from == AGREEMENT_ANY;
}

static bool sound(const void *record) {
    const struct agreement *agreement = record;
    for (size_t i = 0; i < agreement->clause_count; i++) {
        const struct agreement_clause *clause = &agreement->clauses[i];
        if (clause->from >= agreement->party_count && clause->from != AGREEMENT_ANY) return false;
        if (clause->to >= agreement->party_count && clause->to != AGREEMENT_ANY) return false;
    }
    return agreement->party_count >= 2 && (!agreement->until_ms || agreement->until_ms > agreement->from_ms);
}

const struct schema *agreement_clause_schema(void);
SCHEMA_WITH(agreement_clause, 0, clause_sound, UINT(from), UINT(to), UINT(label_max, TLP_CLEAR, TLP_RED),
            LINES_SORTED(kinds, kind_count, 1, ITEM_TYPE_BYTES_MAX), LINES_SORTED(purposes, purpose_count, 1, ITEM_TYPE_BYTES_MAX),
            UINT(retention_ms), UINT(reshare, AGREEMENT_RESHARE_NO, AGREEMENT_RESHARE_YES));
SCHEMA_WITH(agreement, 0, sound, IS(1), FIXED(salt), UINT(made_ms), LINE(title, 1, LIMIT_GROUP_TEXT_BYTES),
            FIXED_SORTED(parties, party_count), UINT(from_ms), UINT(until_ms), RECORD_ROWS(clauses, clause_count, agreement_clause),
            RECORD_ROWS(levels, level_count, agreement_level));

void agreement_id(uint8_t out[static HASH_BYTES], struct bytes encoded) {
    hash_of(out, "comity-agreement", encoded, bytes_of(NULL, 0));
}

int agreement_party(const struct agreement *agreement, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < agreement->party_count; i++)
        if (memcmp(agreement->parties[i], agency_id, AGENCY_ID_BYTES) == 0) return (int)i;
    return -1;
}

/* --- what the parties say --- */

enum err agreement_take(struct agreement_state *state, const struct agreement *agreement, enum agreement_word word,
                        const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t time_ms) {
    const int party = agreement_party(agreement, agency_id);
    if (party < 0) return ERR_DENIED;
    if (time_ms == 0) time_ms = 1;
    const bool ended = state->ended_ms && (state->ended_ms < time_ms || (state->ended_ms == time_ms && state->ended_by <= party));
    if (word == AGREEMENT_SIGN ? state->signed_ms[party] != 0 : ended) return ERR_EXISTS;
    if (word == AGREEMENT_SIGN)
        state->signed_ms[party] = time_ms;
    else
        state->ended_ms = time_ms, state->ended_by = (uint8_t)party;
    return OK;
}

enum agreement_phase agreement_phase(const struct agreement_state *state, const struct agreement *agreement, uint64_t now_ms) {
    if (state->ended_ms) return AGREEMENT_ENDED;
    if (agreement->until_ms && now_ms >= agreement->until_ms) return AGREEMENT_OVER;
    for (size_t i = 0; i < agreement->party_count; i++)
        if (!state->signed_ms[i]) return AGREEMENT_PROPOSED;
    return now_ms < agreement->from_ms ? AGREEMENT_BEFORE : AGREEMENT_IN_FORCE;
}

const char *agreement_phase_name(enum agreement_phase phase) {
    static const char *const names[] = {"proposed", "not-yet", "in-force", "over", "ended"};
    return (unsigned)phase < sizeof names / sizeof *names ? names[phase] : "unknown";
}

const char *agreement_reshare_name(enum agreement_reshare reshare) {
    static const char *const names[] = {"no", "with-permission", "yes"};
    return (unsigned)reshare < sizeof names / sizeof *names ? names[reshare] : "unknown";
}

bool agreement_clause_meets(const struct agreement_clause *clause, int from, int to) {
    return (clause->from == AGREEMENT_ANY || clause->from == from) && (clause->to == AGREEMENT_ANY || clause->to == to);
}

SCHEMA(agreement_level, LINE(authority, 1, AGREEMENT_LEVEL_BYTES), LINE(level, 1, AGREEMENT_LEVEL_BYTES),
       LINE(other_authority, 1, AGREEMENT_LEVEL_BYTES), LINE(other_level, 1, AGREEMENT_LEVEL_BYTES));
SCHEMA(agreement_said, IS(1), UINT(word, AGREEMENT_SIGN, AGREEMENT_END), BIN(text), UINT(time_ms));
