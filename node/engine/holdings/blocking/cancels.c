#include "node/engine/holdings/blocking/cancels.h"

#include "node/engine/base/runtime/runtime.h"
#include "node/formats/values/search_key.h"

#include <stdlib.h>
#include <string.h>

struct cancel_slot {
    uint64_t key;
    uint64_t serial; /* of the asker for which `found` is the answer */
    uint32_t first, found;
};

static bool is_address(struct observable value) { return value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6; }

static uint64_t chain_key(const struct engine *engine, struct observable value, const uint8_t *author, enum verdict_reason kind) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    /* All spellings of a value share a chain. */
    return claim_key(engine, search_key_of(value, room)) ^ (store_id_mark(engine->store, bytes_of(author, AGENCY_ID_BYTES)) + kind);
}

/* Puts the last indicator of the list at the head of the key's chain. */
static bool link_add(struct cancels *all, uint64_t key) {
    struct cancel_link *links = array_room(all->links, all->link_count, &all->link_room, sizeof *links);
    if (!links) return false;
    all->links = links;
    struct cancel_slot *slot = all->link_count < UINT32_MAX ? hashtable_put(&all->slots, sizeof *slot, key) : NULL;
    if (!slot) return false;
    const uint64_t modified_ms = all->list[all->count - 1].modified_ms;
    const uint64_t before_ms = slot->first ? links[slot->first - 1].latest_ms : 0;
    links[all->link_count++] =
        (struct cancel_link){(uint32_t)all->count, slot->first, modified_ms > before_ms ? modified_ms : before_ms};
    slot->first = (uint32_t)all->link_count;
    slot->serial = 0;
    return true;
}

static bool cancel_add(struct cancels *all, const struct object_view *view, const struct claim *claim, enum verdict_reason kind) {
    struct cancel *list = array_room(all->list, all->count, &all->room, sizeof *list);
    if (!list) return false;
    all->list = list;
    /* The period of a revoked indicator is that of the report, not of the revocation. */
    list[all->count++] = (struct cancel){.cursor = view->cursor,
                                         .modified_ms = view->item.modified_ms,
                                         .from_ms = kind == VERDICT_BENIGN ? claim->from_ms : 0,
                                         .until_ms = kind == VERDICT_BENIGN ? claim->until_ms : 0};
    return true;
}

struct cancel *cancels_add(struct cancels *all, struct engine *engine, const struct object_view *view, const struct claim *claim,
                           const uint8_t author[static AGENCY_ID_BYTES]) {
    const bool own = memcmp(author, engine->agency_id, AGENCY_ID_BYTES) == 0;
    bool added = false;
    for (size_t i = 0; i < view->item.observable_count; i++) {
        const struct observable value = view->item.observables[i];
        if (!claim_overrules(claim, i, own)) continue;
        added = added || cancel_add(all, view, claim, claim_says(claim, i));
        if (!added || !link_add(all, chain_key(engine, value, author, claim_says(claim, i)))) {
            engine_fail(engine, "out of memory for the values that are called benign");
            return NULL;
        }
        if (is_address(value)) all->prefixes[value.kind == OBSERVABLE_IPV6][value.value.data[value.value.size - 1]] = true;
    }
    return added ? &all->list[all->count - 1] : NULL;
}

static bool cancel_stands(struct cancel *cancel, const struct cancel_question *question) {
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): where there is a link, there is a list */
    if (verdict_in_time(VERDICT_BENIGN, cancel->from_ms, cancel->until_ms, question->now_ms) != VERDICT_BENIGN) return false;
    if (cancel->serial != question->serial) cancel->stands = question->stands(question->context, cancel->cursor);
    cancel->serial = question->serial;
    return cancel->stands;
}

static const struct cancel *chain_newest(struct cancels *all, uint64_t key, const struct cancel_question *question) {
    struct cancel_slot *slot = hashtable_find(&all->slots, key);
    if (!slot) return NULL;
    if (slot->serial != question->serial) {
        uint64_t found_ms = 0;
        slot->serial = question->serial;
        slot->found = 0;
        for (uint32_t at = slot->first; at != 0; at = all->links[at - 1].next) {
            const struct cancel_link *link = &all->links[at - 1];
            struct cancel *cancel = &all->list[link->cancel - 1];
            if (slot->found && found_ms >= link->latest_ms) break;
            if ((slot->found && found_ms >= cancel->modified_ms) || !cancel_stands(cancel, question)) continue;
            slot->found = link->cancel;
            found_ms = cancel->modified_ms;
        }
    }
    return slot->found ? &all->list[slot->found - 1] : NULL;
}

const struct cancel *cancels_newest(struct cancels *all, const struct engine *engine, const struct cancel_question *question) {
    const struct observable value = question->value;
    const struct cancel *best = NULL;
    uint8_t network[17];
    if (all->link_count == 0) return NULL;
    if (!is_address(value)) return chain_newest(all, chain_key(engine, value, question->author, question->kind), question);
    const size_t size = value.value.size;
    memcpy(network, value.value.data, size);
    for (unsigned bits = network[size - 1];; bits--) {
        network[size - 1] = (uint8_t)bits;
        const struct observable around = {value.kind, bytes_of(network, size)};
        if (all->prefixes[value.kind == OBSERVABLE_IPV6][bits]) {
            const struct cancel *found = chain_newest(all, chain_key(engine, around, question->author, question->kind), question);
            if (found && (!best || found->modified_ms > best->modified_ms)) best = found;
        }
        if (bits == 0) return best;
        network[(bits - 1) / 8] &= (uint8_t) ~(0x80u >> (bits - 1) % 8);
    }
}

uint64_t *cancels_note(struct cancels *all, const struct engine *engine, struct observable value, bool make) {
    const uint64_t key = claim_key(engine, value);
    struct cancel_slot *slot = make ? hashtable_put(&all->slots, sizeof *slot, key) : hashtable_find(&all->slots, key);
    return slot ? &slot->serial : NULL;
}

void cancels_free(struct cancels *all) {
    free(all->list);
    free(all->links);
    hashtable_free(&all->slots);
}
