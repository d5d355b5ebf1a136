#include "node/assess/verdict.h"

#include "node/formats/stix/blockable.h"

#include <stdio.h>

static const struct {
    enum verdict_word word;
    const char *name, *text;
} reasons[VERDICT_REASON_END] = {
    [VERDICT_UNREPORTED] = {VERDICT_NONE, "unreported", "no object has it"},
    [VERDICT_MENTIONED] = {VERDICT_CONTEXT, "mentioned", "no indicator lists it"},
    [VERDICT_UNSOUND] = {VERDICT_CONTEXT, "unsound", "its indicator is not valid STIX"},
    [VERDICT_EXPIRED] = {VERDICT_CONTEXT, "expired", "its indicator has expired"},
    [VERDICT_REVOKED] = {VERDICT_CONTEXT, "revoked", "its indicator was revoked"},
    [VERDICT_NOT_YET_VALID] = {VERDICT_CONTEXT, "not-yet-valid", "its indicator is not valid yet"},
    [VERDICT_TO_IDS] = {VERDICT_CONTEXT, "to-ids", "its author reports it, but not for alerting (to_ids)"},
    [VERDICT_SPECIAL] = {VERDICT_CONTEXT, "special", "it would hit far more than an attacker, or is a partner's inner address"},
    [VERDICT_NEVER_BLOCK] = {VERDICT_CONTEXT, "never-block", "it is on the never-block list"},
    [VERDICT_OWN_REVOKED] = {VERDICT_CONTEXT, "own-revoked", "this agency revoked its indicator after others had reported it"},
    [VERDICT_BENIGN] = {VERDICT_HARMLESS, "benign", "its author reports it as benign"},
    [VERDICT_OWN_BENIGN] = {VERDICT_HARMLESS, "own-benign", "this agency reports it as benign"},
    [VERDICT_PATTERN] = {VERDICT_DETECT, "pattern", "the pattern names no single value"},
    [VERDICT_CONJUNCTION] = {VERDICT_DETECT, "conjunction", "it is an indicator only in combination with other values"},
    [VERDICT_UNBLOCKABLE] = {VERDICT_DETECT, "unblockable", "it is an inner address, or no blocking format can carry it"},
    [VERDICT_POLICY] = {VERDICT_DETECT, "policy", "the policy keeps it out of blocking exports"},
    [VERDICT_HANDLING] = {VERDICT_DETECT, "handling", "its conditions of use forbid blocking"},
    [VERDICT_PAP] = {VERDICT_DETECT, "pap", "its PAP label forbids actions that the adversary can see"},
    [VERDICT_QUARANTINE] = {VERDICT_DETECT, "quarantine", "it waits in the quarantine (`comity held`)"},
    [VERDICT_REPORTED] = {VERDICT_BLOCK, "reported", "an indicator in force lists it"},
};
static_assert(VERDICT_REASON_END <= 32, "value_verdict.reasons has a bit for each");

enum verdict_word verdict_word_of(enum verdict_reason reason) { return reasons[reason].word; }
const char *verdict_reason_name(enum verdict_reason reason) { return reasons[reason].name; }
const char *verdict_reason_text(enum verdict_reason reason) { return reasons[reason].text; }

const char *verdict_word_name(enum verdict_word word) {
    static const char *const names[] = {"none", "context", "harmless", "detect", "block"};
    return names[word];
}

const char *verdict_word_text(enum verdict_word word) {
    static const char *const texts[] = {"none", "context only", "harmless", "detect only", "block"};
    return texts[word];
}

void verdict_add(struct value_verdict *verdict, enum verdict_reason reason, const char *detail) {
    if (reason == VERDICT_UNREPORTED) return;
    verdict->reasons |= 1u << reason;
    if (reason <= verdict->reason) return;
    verdict->reason = reason;
    snprintf(verdict->detail, sizeof verdict->detail, "%s", detail ? detail : "");
}

enum verdict_reason verdict_of_text(const struct blockable *blockable) {
    switch (blockable->answer) {
    case BLOCKABLE_VALUES: return VERDICT_REPORTED;
    case BLOCKABLE_REVOKED: return VERDICT_REVOKED;
    case BLOCKABLE_BENIGN: return VERDICT_BENIGN;
    case BLOCKABLE_TOLD: return VERDICT_TO_IDS;
    case BLOCKABLE_JOINED: return VERDICT_CONJUNCTION;
    case BLOCKABLE_FORM: return VERDICT_PATTERN;
    case BLOCKABLE_BROKEN: return VERDICT_UNSOUND;
    case BLOCKABLE_NOTHING: break;
    }
    return VERDICT_MENTIONED;
}

enum verdict_reason verdict_in_time(enum verdict_reason said, uint64_t from_ms, uint64_t until_ms, uint64_t now_ms) {
    if (!verdict_alarms(said) && said != VERDICT_BENIGN) return said;
    if (now_ms < from_ms) return VERDICT_NOT_YET_VALID;
    return until_ms != 0 && now_ms >= until_ms ? VERDICT_EXPIRED : said;
}

bool verdict_covers(struct observable held, struct observable asked) {
    if (held.kind != asked.kind || held.value.size != asked.value.size) return false;
    if (held.kind != OBSERVABLE_IPV4 && held.kind != OBSERVABLE_IPV6) return bytes_equal(held.value, asked.value);
    const size_t bytes = held.value.size - 1;
    unsigned bits = held.value.data[bytes];
    if (asked.value.data[bytes] < bits) return false;
    for (size_t i = 0; i < bytes && bits > 0; i++) {
        const unsigned take = bits < 8 ? bits : 8;
        if ((held.value.data[i] ^ asked.value.data[i]) & (uint8_t)(0xff << (8 - take))) return false;
        bits -= take;
    }
    return true;
}
