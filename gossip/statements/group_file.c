#include "gossip/statements/group_file.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/card.h"
#include "gossip/statements/handover.h"

SCHEMA_SHORT(group_file, 3, NULL, IS(1), BIN(first, 1), BINS(cards, 1), BINS(handovers, 1));

/* Moves `roster` from the first one to that of the last hand-over. */
static enum err handovers_verify(const struct group_file *file, struct roster *roster) {
    struct pack_reader handovers = pack_reader_of(file->handovers.values);
    SCOPED_FACTS struct handover_facts facts = {0};
    struct handover handover;
    for (uint32_t i = 0; i < file->handovers.count; i++) {
        if (!handover_read(&handover, pack_read_bin(&handovers)) || !bytes_equal(handover.first, file->first)) return ERR_FORMAT;
        const enum err err = handover_verify(&facts, &handover, roster, NULL);
        if (err != OK) return err;
        roster_set(roster, &facts.roster);
    }
    return OK;
}

enum err group_file_open(struct group_file *out, struct roster *first, uint8_t group_id[static HASH_BYTES], struct bytes binary) {
    if (!group_file_read(out, binary) || out->cards.count == 0 || out->cards.count > LIMIT_GROUP_ADMINS) return ERR_FORMAT;
    if (roster_decode(first, out->first) != OK || first->version != 1) return ERR_FORMAT;
    if (first->hidden) return ERR_DENIED;
    roster_hash(group_id, out->first);
    SCOPED_ROSTER struct roster last = roster_copy(first);
    const enum err verified = handovers_verify(out, &last);
    if (verified != OK) return verified;
    struct pack_reader cards = pack_reader_of(out->cards.values);
    for (uint32_t i = 0; i < out->cards.count; i++) {
        struct card card;
        const enum err err = card_read(&card, pack_read_bin(&cards));
        if (err != OK) return err;
        if (roster_admin(&last, card.agency.id) < 0) return ERR_DENIED;
    }
    return OK;
}
