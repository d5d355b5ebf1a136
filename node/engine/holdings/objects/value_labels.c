#include "node/engine/holdings/objects/value_labels.h"

#include "node/formats/values/search_key.h"
#include "node/formats/values/url_form.h"

#include <stdlib.h>
#include <string.h>

void value_labels_free(struct value_labels *held) {
    memset(held->ahead, 0, sizeof held->ahead);
    for (int tlp = 0; tlp <= TLP_RED; tlp++) {
        free(held->places[tlp]);
        held->places[tlp] = NULL;
    }
}

static uint32_t places_of(int tlp) { return tlp == TLP_GREEN ? VALUE_LABELS_PLACES_GREEN : VALUE_LABELS_PLACES; }

/* A fast hash, not a secure one: forced collisions only cause extra index look-ups. */
static uint64_t hash_of_value(const struct value_labels *held, struct observable observable) {
    const uint64_t odd = 0x9e3779b97f4a7c15u;
    uint64_t hash = (held->key ^ (uint64_t)observable.kind << 32 ^ observable.value.size) * odd, word = 0;
    const uint8_t *at = observable.value.data;
    size_t left = observable.value.size;
    for (; left >= sizeof word; at += sizeof word, left -= sizeof word) {
        memcpy(&word, at, sizeof word);
        hash = (hash ^ word) * odd;
        hash ^= hash >> 29;
    }
    word = 0;
    if (left > 0) memcpy(&word, at, left);
    hash = (hash ^ word) * odd;
    return hash ^ hash >> 32;
}

uint32_t value_labels_hash(const struct value_labels *held, struct observable observable) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    return (uint32_t)hash_of_value(held, search_key_for_identity(observable, room));
}

static void host_hashes(const struct value_labels *held, struct observable host, uint32_t out[static VALUE_LABELS_HOST_HASHES]) {
    const uint64_t hash = hash_of_value(held, (struct observable){OBSERVABLE_URL, host.value}); /* no URL is spelled so */
    out[0] = (uint32_t)hash;
    out[1] = (uint32_t)(hash >> 32);
}

bool value_labels_host_hashes(const struct value_labels *held, enum tlp tlp, struct observable value,
                              uint32_t out[static VALUE_LABELS_HOST_HASHES]) {
    struct url_comparable url;
    if (tlp < TLP_AMBER || value.kind != OBSERVABLE_URL || !url_comparable(&url, value.value)) return false;
    host_hashes(held, url.site, out);
    return true;
}

void value_labels_set(struct value_labels *held, enum tlp tlp, uint32_t hash) {
    if (held->blind >> tlp & 1) return;
    if (!held->places[tlp] && !(held->places[tlp] = calloc(places_of(tlp) / 64, sizeof(uint64_t)))) {
        held->blind |= 1u << tlp;
        return;
    }
    const uint32_t place = hash & (places_of(tlp) - 1);
    struct value_labels_place *ahead = &held->ahead[held->ahead_next++ % VALUE_LABELS_AHEAD];
    if (ahead->word) *ahead->word |= ahead->bit;
    *ahead = (struct value_labels_place){&held->places[tlp][place / 64], UINT64_C(1) << place % 64};
    __builtin_prefetch(ahead->word, 1);
}

void value_labels_note(struct value_labels *held, const struct item *item, bool foreign) {
    held->labels |= 1u << item->tlp;
    if (item->observable_count > 0) held->valued |= 1u << item->tlp;
    if (item->observable_count > 0 && foreign) held->foreign |= 1u << item->tlp;
    for (size_t i = 0; item->tlp > TLP_CLEAR && i < item->observable_count; i++) {
        uint32_t host[VALUE_LABELS_HOST_HASHES];
        value_labels_set(held, item->tlp, value_labels_hash(held, item->observables[i]));
        if (!foreign || !value_labels_host_hashes(held, item->tlp, item->observables[i], host)) continue;
        for (size_t k = 0; k < VALUE_LABELS_HOST_HASHES; k++) value_labels_set(held, item->tlp, host[k]);
    }
}

static void ahead_write(struct value_labels *held) {
    for (unsigned i = 0; i < VALUE_LABELS_AHEAD; i++) {
        if (held->ahead[i].word) *held->ahead[i].word |= held->ahead[i].bit;
        held->ahead[i].word = NULL;
    }
}

static unsigned labels_at(const struct value_labels *held, uint32_t hash) {
    unsigned labels = held->blind;
    for (int tlp = TLP_GREEN; tlp <= TLP_RED; tlp++) {
        uint32_t place = hash & (places_of(tlp) - 1);
        if (held->places[tlp] && held->places[tlp][place / 64] >> place % 64 & 1) labels |= 1u << tlp;
    }
    return labels;
}

unsigned value_labels_lookup(struct value_labels *held, struct observable observable) {
    ahead_write(held);
    return labels_at(held, value_labels_hash(held, observable));
}

unsigned value_labels_of_host(struct value_labels *held, struct observable host) {
    uint32_t hashes[VALUE_LABELS_HOST_HASHES];
    unsigned labels = held->foreign & ~((1u << TLP_AMBER) - 1);
    if (labels == 0) return 0;
    ahead_write(held);
    host_hashes(held, host, hashes);
    for (size_t k = 0; labels != 0 && k < VALUE_LABELS_HOST_HASHES; k++) labels &= labels_at(held, hashes[k]);
    return labels;
}
