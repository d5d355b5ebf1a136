#include "node/engine/blocking/cancels.h"

#include "node/engine/runtime/runtime.h"
#include "node/formats/values/search_key.h"

#include <stdlib.h>
#include <string.h>

static bool is_address(struct observable value) { return value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6; }

static uint64_t chain_key(const struct engine *engine, struct observable value, const uint8_t *author, enum verdict_reason kind) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    /* All spellings of a value share a chain. */
    const uint64_t key =
        claim_key(engine, search_key_of(value, room)) ^ (store_id_mark(engine->store, bytes_of(author, AGENCY_ID_BYTES)) + kind);
    return key != 0 ? key : 1;
}

/* The key's slot, or the free one that it would take. */
static struct cancel_slot *slot_of(const struct cancels *all, uint64_t key) {
    size_t at = key & (all->slot_room - 1);
    while (all->slots[at].key != 0 && all->slots[at].key != key) at = (at + 1) & (all->slot_room - 1);
    return &all->slots[at];
}

static struct cancel_slot *slot_make(struct cancels *all, uint64_t key) {
    if (2 * all->slot_count >= all->slot_room) {
        struct cancel_slot *old = all->slots;
        const size_t old_room = all->slot_room, room = old_room ? 2 * old_room : 64;
        struct cancel_slot *slots = calloc(room, sizeof *slots);
        if (!slots) return NULL;
        all->slots = slots;
        all->slot_room = room;
        for (size_t i = 0; i < old_room; i++)
            if (old[i].key != 0) *slot_of(all, old[i].key) = old[i];
        free(old);
    }
    struct cancel_slot *slot = slot_of(all, key);
    all->slot_count += slot->key == 0;
    slot->key = key;
    return slot;
}

/* Puts the last indicator of the list at the head of the key's chain. */
static bool link_add(struct cancels *all, uint64_t key) {
    struct cancel_link *links = array_room(all->links, all->link_count, &all->link_room, sizeof *links);
    if (!links) return false;
    all->links = links;
    struct cancel_slot *slot = all->link_count < UINT32_MAX ? slot_make(all, key) : NULL;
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
    if (verdict_in_time(VERDICT_BENIGN, cancel->from_ms, cancel->until_ms, question->now_ms) != VERDICT_BENIGN) return false;
    if (cancel->serial != question->serial) cancel->stands = question->stands(question->context, cancel->cursor);
    cancel->serial = question->serial;
    return cancel->stands;
}

static const struct cancel *chain_newest(struct cancels *all, uint64_t key, const struct cancel_question *question) {
    struct cancel_slot *slot = slot_of(all, key);
    if (slot->key == 0) return NULL;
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
    struct cancel_slot *slot = make ? slot_make(all, key) : all->slots ? slot_of(all, key) : NULL;
    return slot && slot->key != 0 ? &slot->serial : NULL;
}

void cancels_free(struct cancels *all) {
    free(all->list);
    free(all->links);
    free(all->slots);
}
