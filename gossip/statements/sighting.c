#include "gossip/statements/sighting.h"

#include "gossip/codec/schema_table.h"

const char *sighting_kind_name(enum sighting_kind kind) {
    static const char *const names[SIGHTING_KINDS] = {"seen", "false-positive", "expired"};
    return (unsigned)kind < SIGHTING_KINDS ? names[kind] : NULL;
}

const char *opinion_name(uint64_t opinion) {
    static const char *const names[] = {NULL, "strongly-disagree", "disagree", "neutral", "agree", "strongly-agree"};
    return opinion <= OPINION_STRONGLY_AGREE ? names[opinion] : NULL;
}

bool sighting_follows(const struct sighting *held, const struct sighting *later) {
    if (later->kind != SIGHTING_OPINION) return later->total > held->total;
    return later->last_ms != held->last_ms ? later->last_ms > held->last_ms : later->total > held->total;
}

static bool sighting_sound(const void *record) {
    const struct sighting *sighting = record;
    bool opinion = sighting->kind == SIGHTING_OPINION;
    return sighting->version == (opinion ? 2 : 1) && (!opinion || sighting->total <= OPINION_STRONGLY_AGREE) &&
           sighting->first_ms <= sighting->last_ms;
}

SCHEMA(sighting_told, IS(1), FIXED(agency_id), FIXED(node_id), PACKED(sighting, sighting));

SCHEMA_WITH(sighting, 0, sighting_sound, UINT(version, 1, 2), NAME(object_id, 1, ITEM_ID_BYTES_MAX), FIXED(author),
            UINT(kind, 0, SIGHTING_OPINION), UINT(total, 1, SIGHTING_COUNT_MAX), UINT(first_ms), UINT(last_ms));
