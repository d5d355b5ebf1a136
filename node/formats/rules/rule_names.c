#include "node/formats/rules/rule_names.h"

#include "crypto/hash.h"

bool rule_names_take(struct rule_names *names, struct bytes name) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-rule-name", name, bytes_of(NULL, 0));
    const enum err err = hashtable_note(&names->hashes, get_be64(hash));
    names->failed |= err == ERR_MEMORY;
    return err == OK;
}

void rule_names_free(struct rule_names *names) {
    hashtable_free(&names->hashes);
    *names = (struct rule_names){0};
}
