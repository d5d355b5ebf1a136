#include "gossip/statements/handover.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/card.h"
#include "gossip/records/item.h"
#include "gossip/records/proof.h"

#include <string.h>

SCHEMA_SHORT(handover_vote, 2, NULL, BIN(proof, 1), BIN(card, 1), UINT(cut_at));
SCHEMA(handover, IS(1), BIN(first, 1), RECORDS(votes, handover_vote));

/* Reads a whole proof, and the roster that it signs. */
static bool proof_open(struct proof *proof, struct bytes *version, struct bytes whole) {
    struct group_said said;
    struct item item;
    if (proof_decode(proof, whole) != OK) return false;
    if (item_decode(&item, proof->item) != OK || !bytes_equal_text(item.type, GROUPS_TYPE)) return false;
    if (!group_said_read(&said, item.text) || said.kind != SAID_VERSION) return false;
    *version = said.text;
    return true;
}

enum err handover_vote_cut(struct buf *out, const struct handover_vote *whole, struct bytes version) {
    SCOPED struct buf rest = {0};
    struct bytes proven;
    struct proof proof;
    if (!proof_open(&proof, &proven, whole->proof) || !bytes_equal(proven, version)) return ERR_FORMAT;
    const size_t at = (size_t)(proven.data - whole->proof.data);
    buf_put_raw(&rest, whole->proof.data, at);
    buf_put_raw(&rest, proven.data + proven.size, whole->proof.size - at - proven.size);
    return rest.failed ? ERR_MEMORY : handover_vote_write(out, &(struct handover_vote){bytes_of_buf(&rest), whole->card, at});
}

enum err handover_open(struct handover_facts *out, const struct handover *handover) {
    struct pack_reader votes = pack_reader_of(handover->votes.values);
    struct handover_vote vote;
    struct proof proof;
    out->signer_count = 0;
    if (handover->votes.count == 0 || handover->votes.count > LIMIT_GROUP_ADMINS) return ERR_FORMAT;
    if (!schema_next(&vote, handover_vote_schema(), &votes) || vote.cut_at != 0) return ERR_FORMAT;
    return proof_open(&proof, &out->version, vote.proof) ? roster_decode(&out->roster, out->version) : ERR_FORMAT;
}

static enum err vote_verify(struct handover_facts *facts, struct pack_reader *votes, const struct roster *before,
                            const struct handover_pins *pins) {
    struct handover_vote vote;
    struct proof_facts proven;
    struct bytes version;
    struct proof proof;
    struct card card;
    SCOPED struct buf whole = {0};
    if (!schema_next(&vote, handover_vote_schema(), votes) || vote.cut_at > vote.proof.size) return ERR_FORMAT;
    buf_put_raw(&whole, vote.proof.data, vote.cut_at);
    if (vote.cut_at != 0) buf_put(&whole, facts->version);
    buf_put_raw(&whole, vote.proof.data + vote.cut_at, vote.proof.size - vote.cut_at);
    if (whole.failed) return ERR_MEMORY;
    if (!proof_open(&proof, &version, bytes_of_buf(&whole)) || !bytes_equal(version, facts->version)) return ERR_FORMAT;
    const enum err err = card_read(&card, vote.card);
    if (err != OK) return err;
    if (roster_admin(before, card.agency.id) < 0) return ERR_DENIED;
    for (size_t i = 0; i < facts->signer_count; i++)
        if (memcmp(facts->signers[i], card.agency.id, AGENCY_ID_BYTES) == 0) return ERR_DENIED;
    memcpy(facts->signers[facts->signer_count++], card.agency.id, AGENCY_ID_BYTES);
    const struct agency *pinned = pins ? pins->find(pins->context, card.agency.id) : NULL;
    const enum err signed_by = proof_verify(&proven, &proof, &card.agency);
    /* A pin may be too old to know the node, so only its revocations count. */
    return signed_by == OK && pinned && proof_verify(&proven, &proof, pinned) == ERR_REVOKED ? ERR_REVOKED : signed_by;
}

enum err handover_verify(struct handover_facts *out, const struct handover *handover, const struct roster *before,
                         const struct handover_pins *pins) {
    struct pack_reader votes = pack_reader_of(handover->votes.values);
    uint8_t group_id[HASH_BYTES];
    enum err err = handover_open(out, handover);
    if (err != OK) return err;
    roster_hash(group_id, handover->first);
    if (memcmp(out->roster.group_id, group_id, HASH_BYTES) != 0 || out->roster.version <= before->version) return ERR_CHAIN;
    if (before->hidden || handover->votes.count < before->threshold) return ERR_DENIED;
    err = roster_continues(before, &out->roster);
    for (uint32_t i = 0; err == OK && i < handover->votes.count; i++) err = vote_verify(out, &votes, before, pins);
    return err;
}

enum err handover_apply(struct group *group, const struct handover_facts *facts) {
    if (facts->roster.version <= group->roster.version) return OK;
    for (size_t i = 0; i <= facts->signer_count; i++) {
        const enum err err = group_take(group, i < facts->signer_count ? facts->signers[i] : group->id, facts->version);
        if (err != OK && err != ERR_EXISTS) return err;
    }
    return OK;
}

bool handover_lies_between(const struct roster *before, const struct roster *next) {
    return before->threshold != next->threshold || before->admin_count != next->admin_count || handover_decided(before, next);
}

bool handover_decided(const struct roster *before, const struct roster *next) {
    size_t staying = 0;
    for (size_t i = 0; i < before->admin_count; i++) {
        if (roster_place(next, before->admins[i]) != ROSTER_MEMBER) continue;
        if (roster_admin(next, before->admins[i]) != (int)staying++) return true;
    }
    return staying != next->admin_count || next->threshold != (before->threshold < staying ? before->threshold : staying);
}

bool handover_needed(const struct roster *first, const struct roster *now) {
    for (size_t i = 0; i < now->admin_count; i++)
        if (roster_admin(first, now->admins[i]) < 0) return true;
    return now->threshold < first->threshold;
}
