/* list_id: names a list of an agency: one that is published in editions, or one that the agency keeps for its own nodes. Pure.
   gossip/AGENCY.md 6.7 */
#ifndef GOSSIP_LIST_ID_H
#define GOSSIP_LIST_ID_H

#include "crypto/agency.h"

#define LIST_ID_BYTES       16
#define LIST_NAME_BYTES_MAX 64
#define LIST_SELF           "self" /* as a recipient: this agency's own nodes alone */

/* Zeros: no list. */
struct list_id {
    uint8_t bytes[LIST_ID_BYTES];
};

/* 1 to LIST_NAME_BYTES_MAX letters, digits, '.', '_' and '-', of which the first is a letter or digit. */
bool list_name_valid(struct bytes name);
/* A kept list and a published list of the same name are two lists. */
struct list_id list_id_of(const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes name, bool kept);

static inline bool list_set(struct list_id list) { return list.bytes[0] != 0; }
static inline bool list_kept(struct list_id list) { return (list.bytes[0] & 1) != 0; }
bool list_same(struct list_id a, struct list_id b);

/* A kept list is the author of its objects. Its id as an author ends in 16 zeros, which no agency's id does. */
void list_author(uint8_t out[static AGENCY_ID_BYTES], struct list_id list);
bool list_is_author(const uint8_t author[static AGENCY_ID_BYTES]);

/* Turns the UUID of a plain value into its UUID in the list, and back. Version and variant stay. */
void list_uuid_turn(uint8_t uuid[static LIST_ID_BYTES], struct list_id list);

#endif
