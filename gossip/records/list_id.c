#include "gossip/records/list_id.h"

#include "crypto/hash.h"

#include <string.h>

static bool is_alphanumeric(uint8_t c) { return (c >= '0' && c <= '9') || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z'); }

bool list_name_valid(struct bytes name) {
    if (name.size == 0 || name.size > LIST_NAME_BYTES_MAX || !is_alphanumeric(name.data[0])) return false;
    for (size_t i = 0; i < name.size; i++)
        if (!is_alphanumeric(name.data[i]) && name.data[i] != '.' && name.data[i] != '_' && name.data[i] != '-') return false;
    return true;
}

struct list_id list_id_of(const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes name, bool kept) {
    uint8_t hash[HASH_BYTES];
    struct list_id list;
    hash_of(hash, "comity-list", bytes_of(agency_id, AGENCY_ID_BYTES), name);
    memcpy(list.bytes, hash, LIST_ID_BYTES);
    list.bytes[0] = (uint8_t)(0x80 | (list.bytes[0] & 0x7e) | kept);
    return list;
}

bool list_same(struct list_id a, struct list_id b) { return memcmp(a.bytes, b.bytes, LIST_ID_BYTES) == 0; }

void list_author(uint8_t out[static AGENCY_ID_BYTES], struct list_id list) {
    memset(out, 0, AGENCY_ID_BYTES);
    memcpy(out, list.bytes, LIST_ID_BYTES);
}

bool list_is_author(const uint8_t author[static AGENCY_ID_BYTES]) {
    static const uint8_t zeros[AGENCY_ID_BYTES - LIST_ID_BYTES];
    return (author[0] & 0x81) == 0x81 && memcmp(author + LIST_ID_BYTES, zeros, sizeof zeros) == 0;
}

void list_uuid_turn(uint8_t uuid[static LIST_ID_BYTES], struct list_id list) {
    list.bytes[6] &= 0x0f;
    list.bytes[8] &= 0x3f;
    for (size_t i = 0; i < LIST_ID_BYTES; i++) uuid[i] ^= list.bytes[i];
}
