#include "gossip/core/core.h"

#include "crypto/agency_choice.h"

#include <stdlib.h>
#include <string.h>

/* PROTOCOL.md 6.2: one sum says whether both trust the same; TAGS follow where it does not. */
enum err recv_trust(struct gossip *gossip, struct link *link, struct message *message) {
    if (message->trust.generation == 0) return ERR_FORMAT;
    if (!bucket_take(&link->announcements, gossip->monotonic_ms, LIMIT_COST_TAGS, LIMIT_RATE_ANNOUNCE_PER_S,
                     LIMIT_RATE_ANNOUNCE_BURST))
        return ERR_LIMIT;
    if (message->trust.generation < link->trust_heard) return OK; /* what came late says nothing of now */
    link->trust_heard = message->trust.generation;
    memcpy(link->trust_sum, message->trust.sum, WIRE_DIGEST_BYTES);
    tell_trust_compare(gossip, link);
    if (link->same) gossip->paths_dirty = true;
    if (link->same && link->generation_told) tell_digest(gossip, link, true);
    return OK;
}

/* PROTOCOL.md 6.2: which agencies both trust, without telling those that only one does. Unknown tags are ignored and counted. */
enum err recv_tags(struct gossip *gossip, struct link *link, struct message *message) {
    struct wire_pairs pairs = message->tags.agencies;
    if (pairs.count > LIMIT_AGENCIES || message->tags.generation == 0) return ERR_FORMAT;
    if (!bucket_take(&link->announcements, gossip->monotonic_ms, LIMIT_COST_TAGS, LIMIT_RATE_ANNOUNCE_PER_S,
                     LIMIT_RATE_ANNOUNCE_BURST))
        return ERR_LIMIT;
    if (message->tags.generation < link->trust_heard || message->tags.generation < link->generation_heard) return OK;
    struct wire_pair *told = calloc(pairs.count + 1, sizeof *told);
    if (!told) return ERR_MEMORY;
    size_t count = 0;
    while (wire_pair_next(&pairs, told[count].tag, &told[count].number)) count++;
    free(link->peer_agencies);
    link->peer_agencies = told;
    link->peer_agency_count = count;
    link->generation_heard = message->tags.generation;
    link->same = false;
    if (!link_tables(link, &gossip->peers)) return ERR_MEMORY;
    gossip->paths_dirty = true;

    size_t known = 0;
    for (size_t i = 0; i < gossip->peers.member_count; i++)
        known += link_peer_agency(link, gossip->peers.members[i]->agency->id) != NULL;
    link->ignored_tags += count - (known < count ? known : count);
    tell_tags_heard(gossip, link);
    tell_chains(gossip, link);
    if (link->generation_told) tell_digest(gossip, link, true);
    return OK;
}

/* Ours counts for the peer, although its number in TAGS is higher: numbers do not say which of two charters is newer. It cannot know that we
   have more to say, so what it sent is answered. Without charters two nodes may hold different chains for good, and none answers. */
static bool chain_says_more(const struct member *member, struct bytes theirs) {
    struct buf taken = {0};
    enum agency_choice choice;
    const bool more = agency_choose(&taken, &choice, theirs, member->chain) == OK && taken.size > 0;
    buf_free(&taken);
    return more;
}

#define ANSWER_PAUSE_MS 10000

/* Release 0.3.0 may choose the other of two chains, and then answers each answer. */
static void chain_answer(struct gossip *gossip, struct link *link, const struct member *member, const struct chain_judged *judged) {
    if (link->chain_answered == get_be64(judged->key) && gossip->monotonic_ms < link->chain_answered_ms + ANSWER_PAUSE_MS) return;
    link->chain_answered = get_be64(judged->key);
    link->chain_answered_ms = gossip->monotonic_ms;
    if (tell_charters(gossip, link) && tell_chain(gossip, link, member->agency->id, member->chain)) link->chains_told = true;
}

static const struct chain_judged *judged_find(const struct member *member, const uint8_t key[static HASH_BYTES]) {
    for (size_t i = 0; i < member->judged_count && i < MEMBER_JUDGED_MAX; i++)
        if (memcmp(member->judged[i].key, key, HASH_BYTES) == 0) return &member->judged[i];
    return NULL;
}

/* Verifies a chain and acts on it. `judged` gets the verdict for a chain that changes nothing. */
static enum err chain_judge(struct gossip *gossip, struct member *member, struct bytes chain, struct chain_judged *judged,
                            bool *changed) {
    /* Only what begins as ours does is this agency's: a chain of another one would be pinned here. */
    if (agency_common(member->chain, chain) == 0) return split_take(gossip, chain, changed);
    enum err err = peers_trust(&gossip->peers, chain, changed);
    if (!*changed && (err == OK || err == ERR_CHAIN)) judged->answered = chain_says_more(member, chain);
    /* No root key says which of the two counts; or root keys say both, which freezes the agency. */
    if (err == ERR_CHAIN && !*changed) return split_take(gossip, chain, changed);
    if (!*changed) return err;
    /* Taken, even if it names more nodes than there is room for: what it revokes counts. */
    struct action *action = emit(gossip, ACTION_CHAIN);
    action->chain.agency_id = member->agency->id;
    action->chain.chain = member->chain;
    tell_trust_changed(gossip);
    return err;
}

/* An agency's chain that says more than ours: any node may bring it in. PROTOCOL.md 3, 9.1 */
enum err recv_chain(struct gossip *gossip, struct link *link, struct message *message) {
    struct member *member = peers_member_find(&gossip->peers, message->chain.agency_id);
    struct peer *sender = overlay_peer(gossip, link);
    if (!member || !sender) return OK; /* trust sets differ: no fault of the peer's */
    struct bytes chain = message->chain.chain;
    if (member->rival || agency_contains(member->chain, chain)) return OK;
    /* At most so many signatures are checked. Without the budget for it a new link tells it again: nobody is punished. */
    struct chain_work work = {.signatures = 1 + chain.size / (SIGN_PUBLIC_BYTES + SIGN_BYTES)};
    uint64_t cost = work.signatures < LIMIT_RATE_SIGNATURES_BURST ? work.signatures : LIMIT_RATE_SIGNATURES_BURST;
    if (!bucket_take(&link->signatures, gossip->monotonic_ms, cost, LIMIT_RATE_SIGNATURES_PER_S, LIMIT_RATE_SIGNATURES_BURST))
        return ERR_BUSY;
    struct chain_judged judged = {0};
    hash_of(judged.key, "comity-chain-judged", bytes_of(member->held->key, HASH_BYTES), chain);
    const struct chain_judged *known = judged_find(member, judged.key);
    if (known && known->answered) chain_answer(gossip, link, member, &judged);
    if (known) return OK;
    if (!account_takes_chain(gossip, sender)) return ERR_BUSY;
    const uint32_t records = member->agency->record_count;
    enum err err = chain_judge(gossip, member, chain, &judged, &work.changed);
    work.longer = member->agency->record_count > records;
    account_chain(gossip, sender, member, &work);
    if (work.changed) return err;
    if (judged.answered) chain_answer(gossip, link, member, &judged);
    if (err == OK) member->judged[member->judged_count++ % MEMBER_JUDGED_MAX] = judged;
    return err;
}
