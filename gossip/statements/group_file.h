/* group_file: the file with which an agency joins a group of which it knows nobody. The group's id is the hash of its first roster,
   and that roster names the admins by their ids. So one fingerprint, the group's, vouches for the whole file. PROTOCOL.md 5.20 */
#ifndef GOSSIP_GROUP_FILE_H
#define GOSSIP_GROUP_FILE_H

#include "gossip/statements/roster.h"

#define GROUP_FILE_ARMOUR    "GROUP"
#define GROUP_FILE_BYTES_MAX (1024 * 1024)

struct group_file {
    struct bytes first;           /* the group's first roster */
    struct schema_list cards;     /* of its admins */
    struct schema_list handovers; /* bins, the oldest first. A file without any has no such field, and every release reads it */
};
SCHEMA_FOR(group_file);

/* Reads and checks the file's content. ERR_FORMAT; ERR_DENIED: the group is hidden, or a card is not that of an admin after the
   last hand-over; the errors of card_read and handover_verify. */
enum err group_file_open(struct group_file *out, struct roster *first, uint8_t group_id[static HASH_BYTES], struct bytes binary);

#endif
