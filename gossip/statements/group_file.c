#include "gossip/statements/group_file.h"

#include "gossip/codec/schema_table.h"
#include "gossip/records/card.h"

SCHEMA(group_file, IS(1), BIN(first, 1), BINS(cards, 1));

enum err group_file_open(struct group_file *out, struct roster *first, uint8_t group_id[static HASH_BYTES], struct bytes binary) {
    if (!group_file_read(out, binary) || out->cards.count == 0 || out->cards.count > LIMIT_GROUP_ADMINS) return ERR_FORMAT;
    if (roster_decode(first, out->first) != OK || first->version != 1) return ERR_FORMAT;
    if (first->hidden) return ERR_DENIED;
    roster_hash(group_id, out->first);
    struct pack_reader cards = pack_reader_of(out->cards.values);
    for (uint32_t i = 0; i < out->cards.count; i++) {
        struct card card;
        const enum err err = card_read(&card, pack_read_bin(&cards));
        if (err != OK) return err;
        if (roster_admin(first, card.agency.id) < 0) return ERR_DENIED;
    }
    return OK;
}
