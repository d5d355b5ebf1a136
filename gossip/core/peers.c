#include "gossip/core/peers.h"

#include "crypto/agency_choice.h"
#include "gossip/records/limits.h"

#include <stdlib.h>
#include <string.h>

/* Something changed. A start with a thousand agencies is one change to everybody else, and small numbers are short on the wire. */
static void generation_rise(struct peers *peers) {
    if (peers->generation == peers->generation_told) peers->generation++;
}

static struct agencies *agencies_of(struct peers *peers) { return peers->shared ? peers->shared : &peers->agencies; }

static void member_free(struct peers *peers, struct member *member) {
    if (!member) return;
    agencies_release(agencies_of(peers), member->rival);
    agencies_release(agencies_of(peers), member->held);
    free(member);
}

/* Takes the member's share into the sums, or out of them. */
static void sum_toggle(struct peers *peers, const struct member *member) {
    for (size_t i = 0; i < HASH_BYTES; i++) {
        peers->sum[i] ^= member->part[i];
        peers->sum_released[i] ^= member->part_released[i];
    }
}

static void part_make(uint8_t out[static HASH_BYTES], const struct agency *agency, const uint8_t tip[static HASH_BYTES]) {
    uint8_t records[4 + HASH_BYTES];
    put_be32(records, agency->record_count);
    memcpy(records + 4, tip, HASH_BYTES);
    hash_of(out, "comity-trust", bytes_of(agency->id, AGENCY_ID_BYTES), bytes_of(records, sizeof records));
}

static void member_set(struct peers *peers, struct member *member, struct agency_held *held) {
    const struct agency *agency = &held->agency;
    if (member->held) sum_toggle(peers, member);
    agencies_release(agencies_of(peers), member->held);
    member->held = held;
    member->agency = agency;
    member->chain = bytes_of_buf(&held->chain);
    memcpy(member->tip, agency->head, HASH_BYTES);
    if (agency->chartered)
        hash_of(member->tip, "comity-charter", bytes_of(agency->head, HASH_BYTES), bytes_of(agency->charter, HASH_BYTES));
    part_make(member->part, agency, member->tip);
    part_make(member->part_released, agency, agency->head);
    sum_toggle(peers, member);
}

static void peer_free(struct peer *peer) {
    if (!peer) return;
    log_free(&peer->log);
    free(peer->dropped);
    free(peer);
}

void peers_free(struct peers *peers) {
    for (size_t i = 0; i < peers->member_count; i++) member_free(peers, peers->members[i]);
    for (size_t i = 0; i < peers->count; i++) peer_free(peers->list[i]);
    free(peers->members);
    free(peers->list);
    free(peers->table);
    agencies_free(&peers->agencies);
    *peers = (struct peers){0};
}

struct member *peers_member_find(const struct peers *peers, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    for (size_t i = 0; i < peers->member_count; i++)
        if (memcmp(peers->members[i]->agency->id, agency_id, AGENCY_ID_BYTES) == 0) return peers->members[i];
    return NULL;
}

struct peer *peers_find(const struct peers *peers, const uint8_t node_id[static NODE_ID_BYTES]) {
    /* Node ids are hashes already. */
    for (size_t at = get_be32(node_id); peers->table_size > 0; at++) {
        uint32_t row = peers->table[at & (peers->table_size - 1)];
        if (row == 0) break;
        if (memcmp(peers->list[row - 1]->node->id, node_id, NODE_ID_BYTES) == 0) return peers->list[row - 1];
    }
    return NULL;
}

static void table_put(struct peers *peers, const struct peer *peer) {
    size_t at = get_be32(peer->node->id);
    while (peers->table[at & (peers->table_size - 1)] != 0) at++;
    peers->table[at & (peers->table_size - 1)] = peer->index + 1;
}

/* Numbers the list anew and fills the table with it. */
static void table_fill(struct peers *peers) {
    memset(peers->table, 0, peers->table_size * sizeof *peers->table);
    for (size_t i = 0; i < peers->count; i++) {
        peers->list[i]->index = (uint32_t)i;
        table_put(peers, peers->list[i]);
    }
}

/* Room for one more peer; false without memory (the old table then stays). */
static bool table_room(struct peers *peers) {
    size_t size = peers->table_size ? peers->table_size : 16;
    while (size < 2 * (peers->count + 1)) size *= 2;
    if (size == peers->table_size) return true;
    uint32_t *table = calloc(size, sizeof *table);
    if (!table) return false;
    free(peers->table);
    peers->table = table, peers->table_size = size;
    table_fill(peers);
    return true;
}

struct peer *peers_find_curve(const struct peers *peers, const uint8_t curve_public[static CURVE_KEY_BYTES]) {
    for (size_t i = 0; i < peers->count; i++)
        if (memcmp(peers->list[i]->node->curve_public, curve_public, CURVE_KEY_BYTES) == 0) return peers->list[i];
    return NULL;
}

size_t peers_index(const struct peers *peers, const struct peer *peer) {
    return peer->index < peers->count && peers->list[peer->index] == peer ? peer->index : peers->count;
}

static enum err peer_new(struct peers *peers, size_t member_index, const struct agency_node *node) {
    if (peers->count >= LIMIT_LOGS) return ERR_LIMIT;
    struct peer **list = array_room(peers->list, peers->count, &peers->capacity, sizeof *list);
    if (!list) return ERR_MEMORY;
    peers->list = list;
    if (!table_room(peers)) return ERR_MEMORY;
    struct peer *peer = calloc(1, sizeof *peer);
    if (!peer) return ERR_MEMORY;
    peer->member = (uint32_t)member_index;
    peer->slot = -1;
    peer->node = node;
    peer->index = (uint32_t)peers->count;
    peers->list[peers->count++] = peer;
    table_put(peers, peer);
    return OK;
}

/* The nodes of a member's chain: known ones take over the new dates and endpoints (all of them, before anything can fail), new ones
   get an empty log. */
static enum err nodes_update(struct peers *peers, size_t member_index) {
    const struct agency *agency = peers->members[member_index]->agency;
    enum err err = OK;
    for (size_t i = 0; i < agency->node_count; i++) {
        struct peer *peer = peers_find(peers, agency->nodes[i].id);
        if (!peer) continue;
        peer->node = &agency->nodes[i];
        free(peer->dropped);
        peer->dropped = NULL;
    }
    for (size_t i = 0; i < agency->node_count && err == OK; i++)
        if (!peers_find(peers, agency->nodes[i].id)) err = peer_new(peers, member_index, &agency->nodes[i]);
    return err;
}

static enum err member_new(struct peers *peers, struct agency_held *held) {
    if (peers->member_count >= LIMIT_AGENCIES) return ERR_LIMIT;
    struct member **members = array_room(peers->members, peers->member_count, &peers->member_capacity, sizeof *members);
    if (!members) return ERR_MEMORY;
    peers->members = members;
    struct member *member = calloc(1, sizeof *member);
    if (!member) return ERR_MEMORY;
    agencies_again(held);
    member_set(peers, member, held);
    peers->members[peers->member_count++] = member;
    enum err err = nodes_update(peers, peers->member_count - 1);
    if (err != OK) peers_distrust(peers, held->agency.id); /* all of it or nothing */
    return err;
}

/* Nodes that the new chain does not name count as revoked, with all that they wrote. ERR_MEMORY: nothing is changed. */
static enum err nodes_drop(struct peers *peers, size_t member_index, const struct agency *agency) {
    static const uint8_t nothing[HASH_BYTES] = {0};
    for (size_t i = 0; i < peers->count; i++) {
        struct peer *peer = peers->list[i];
        if (peer->member != member_index || peer->dropped || agency_node_find(agency, peer->node->id)) continue;
        peer->dropped = malloc(sizeof *peer->dropped);
        if (!peer->dropped) return ERR_MEMORY;
        *peer->dropped = *peer->node;
        peer->dropped->revoked = true;
        peer->dropped->revoked_seq = 0;
        memcpy(peer->dropped->revoked_hash, nothing, HASH_BYTES);
    }
    for (size_t i = 0; i < peers->count; i++)
        if (peers->list[i]->member == member_index && peers->list[i]->dropped) peers->list[i]->node = peers->list[i]->dropped;
    return OK;
}

/* Another chain takes the place of the held one. */
static enum err member_replace(struct peers *peers, struct member *member, struct agency_held *held) {
    struct agency_held *before = member->held;
    size_t index = 0;
    while (peers->members[index] != member) index++;
    enum err err = nodes_drop(peers, index, &held->agency);
    if (err != OK) return err;
    agencies_again(before); /* its peers point into it until they are updated */
    agencies_again(held);
    const uint32_t common = agency_common(member->chain, bytes_of_buf(&held->chain));
    if (member->pinned_records > common) member->pinned_records = common;
    member_set(peers, member, held);
    generation_rise(peers);
    err = nodes_update(peers, index);
    agencies_release(agencies_of(peers), before);
    return err;
}

/* What another chain says beyond the held one. */
static enum err member_extend(struct peers *peers, struct member *member, struct agency_held *other, bool *changed) {
    const struct bytes chain = bytes_of_buf(&other->chain);
    struct agency_held *held = NULL;
    struct buf chosen = {0};
    enum agency_choice choice = AGENCY_GROWS;
    enum err err = OK;
    if (agency_contains(member->chain, chain)) return OK;
    if (member->rival) return ERR_CHAIN;
    if (agency_contains(chain, member->chain))
        agencies_again(held = other);
    else
        err = agency_choose(&chosen, &choice, member->chain, chain);
    const bool overruled = choice == AGENCY_SAME && agency_common(member->chain, chain) < agency_common(chain, chain);
    if (err == OK && (overruled || choice == AGENCY_PARTED || choice == AGENCY_SPLIT)) err = ERR_CHAIN;
    if (err == OK && !held && choice != AGENCY_SAME) err = agencies_hold(agencies_of(peers), bytes_of_buf(&chosen), &held);
    if (err == OK && held) {
        err = member_replace(peers, member, held);
        *changed = member->held == held;
    }
    agencies_release(agencies_of(peers), held);
    buf_free(&chosen);
    return err;
}

enum err peers_trust(struct peers *peers, struct bytes chain, bool *changed) {
    struct agency_held *held = NULL;
    *changed = false;
    enum err err = agencies_hold(agencies_of(peers), chain, &held);
    if (err != OK) return err;
    struct member *member = peers_member_find(peers, held->agency.id);
    if (member)
        err = member_extend(peers, member, held, changed);
    else if ((err = member_new(peers, held)) == OK)
        *changed = true, generation_rise(peers);
    agencies_release(agencies_of(peers), held);
    return err;
}

/* --- chains that contradict each other --- */

static void nodes_confirm(struct peers *peers, const struct agency *agency) {
    for (size_t i = 0; i < agency->node_count; i++) {
        struct peer *peer = peers_find(peers, agency->nodes[i].id);
        if (peer) peer->confirmed = true;
    }
}

void peers_pinned(struct peers *peers, struct bytes chain) {
    const uint32_t records = agency_common(chain, chain);
    for (size_t i = 0; i < peers->member_count && records > 0; i++) {
        struct member *member = peers->members[i];
        if (agency_common(member->chain, chain) != records) continue;
        if (member->pinned_records < records) member->pinned_records = records;
        /* What the mesh brought since then is no operator's word. */
        struct agency pinned;
        if (records == agency_common(member->chain, member->chain))
            nodes_confirm(peers, member->agency);
        else if (agency_parse(&pinned, chain, NULL) == OK)
            nodes_confirm(peers, &pinned);
    }
}

static void freeze(struct peers *peers, struct member *member, struct agency_held *rival) {
    static const uint8_t frozen[4] = {0xff, 0xff, 0xff, 0xff};
    agencies_again(rival);
    member->rival = rival;
    /* All who know of it agree again, whichever of the two chains they hold. */
    sum_toggle(peers, member);
    hash_of(member->part, "comity-trust", bytes_of(member->agency->id, AGENCY_ID_BYTES), bytes_of(frozen, sizeof frozen));
    memcpy(member->part_released, member->part, HASH_BYTES);
    sum_toggle(peers, member);
    for (size_t i = 0; i < peers->count; i++)
        if (peers->members[peers->list[i]->member] == member) peers->list[i]->split = true;
    generation_rise(peers);
}

enum err peers_rival(struct peers *peers, struct bytes chain, struct member **frozen) {
    struct agency_held *held = NULL;
    enum agency_choice choice = AGENCY_SAME;
    struct buf chosen = {0};
    *frozen = NULL;
    enum err err = agencies_hold(agencies_of(peers), chain, &held);
    if (err != OK) return err;
    struct member *member = peers_member_find(peers, held->agency.id);
    if (member && !member->rival) err = agency_choose(&chosen, &choice, member->chain, chain);
    if (err == OK && choice == AGENCY_SPLIT && agency_common(member->chain, chain) >= member->pinned_records) {
        freeze(peers, member, held);
        *frozen = member;
    }
    agencies_release(agencies_of(peers), held);
    buf_free(&chosen);
    return err;
}

void peers_prekey_learn(struct peer *peer, const struct prekey *prekey) {
    if (peer->prekey_known && prekey->id <= peer->prekey.id) return;
    peer->prekey = *prekey;
    peer->prekey_known = true;
}

enum err peers_prekeys(struct peers *peers, struct bytes prekeys) {
    while (prekeys.size > 0) {
        struct entry entry;
        struct prekey prekey;
        enum err err = entry_parse(&entry, prekeys);
        if (err != OK) return err;
        if (entry.type != ENTRY_PREKEY) return ERR_FORMAT;
        struct peer *peer = peers_find(peers, entry.node_id);
        if (!peer) return ERR_UNKNOWN_AUTHOR;
        err = entry_verify(&entry, peer->node->sign_public);
        if (err == OK) err = prekey_read(&prekey, entry.body);
        if (err != OK) return err;
        peers_prekey_learn(peer, &prekey);
        prekeys = bytes_of(prekeys.data + entry.size, prekeys.size - entry.size);
    }
    return OK;
}

bool peers_distrust(struct peers *peers, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    size_t index = 1;
    while (index < peers->member_count && memcmp(peers->members[index]->agency->id, agency_id, AGENCY_ID_BYTES) != 0) index++;
    if (index >= peers->member_count) return false;
    size_t kept = 0;
    for (size_t i = 0; i < peers->count; i++) {
        struct peer *peer = peers->list[i];
        if (peer->member == index) {
            peer_free(peer);
            continue;
        }
        if (peer->member > index) peer->member--;
        peers->list[kept++] = peer;
    }
    peers->count = kept;
    table_fill(peers);
    sum_toggle(peers, peers->members[index]);
    member_free(peers, peers->members[index]);
    memmove(peers->members + index, peers->members + index + 1, (peers->member_count - index - 1) * sizeof *peers->members);
    peers->member_count--;
    generation_rise(peers);
    return true;
}

bool peer_vouched(const struct peer *peer, uint64_t monotonic_ms) {
    return (!peer->node->revoked || peer->node->suspended) && !peer->split && monotonic_ms >= peer->refused_until_ms;
}

bool peer_welcome(const struct peer *peer, uint64_t now_ms, uint64_t monotonic_ms) {
    return peer_vouched(peer, monotonic_ms) && !peer->node->revoked && agency_node_valid(peer->node, now_ms);
}
