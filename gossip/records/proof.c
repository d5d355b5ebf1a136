#include "gossip/records/proof.h"

#include "gossip/records/fork.h"
#include "gossip/codec/schema_table.h"

#include <assert.h>
#include <string.h>

static_assert(BLOCK_ITEMS_MAX == 1 << PROOF_PATH_MAX && PROOF_PATH_MAX <= HASH_MERKLE_PATH_MAX, "the longest path");

static bool sound(const void *record) {
    const struct proof *proof = record;
    return proof->item_index < proof->item_count && proof->path.size % HASH_BYTES == 0;
}

SCHEMA_WITH(proof, 0, sound, IS(1), BIN(entries, 1, PROOF_ENTRIES_BYTES_MAX), UINT(item_count, 1, BLOCK_ITEMS_MAX),
            UINT(item_index), FIXED(salt), BIN(path, 0, PROOF_PATH_MAX *HASH_BYTES), BIN(item, 0, BLOCK_ITEM_BYTES_MAX));

/* The run of entries, the BLOCK entry's body, and the leaf under its root. */
static enum err parts_read(struct proof_facts *out, struct fork_run *run, const struct proof *proof) {
    enum err err = fork_run_read(run, proof->entries);
    if (err != OK) return err;
    out->entry = run->first;
    if (out->entry.type != ENTRY_BLOCK) return ERR_FORMAT;
    err = block_body_read(&out->body, out->entry.body);
    if (err != OK) return err;
    block_leaf_salted(out->leaf, proof->salt, proof->item);
    bool stands = hash_merkle_verify(out->body.seal.root, out->leaf, proof->item_index, proof->item_count, proof->path);
    return stands ? OK : ERR_HASH;
}

enum err proof_read(struct proof_facts *out, const struct proof *proof) {
    struct fork_run run;
    return parts_read(out, &run, proof);
}

enum err proof_verify(struct proof_facts *out, const struct proof *proof, const struct agency *agency) {
    struct fork_run run;
    enum err err = parts_read(out, &run, proof);
    if (err != OK) return err;
    if (memcmp(out->entry.agency_id, agency->id, AGENCY_ID_BYTES) != 0) return ERR_UNKNOWN_AUTHOR;
    const struct agency_node *node = agency_node_find(agency, out->entry.node_id);
    if (!node) return ERR_UNKNOWN_AUTHOR;
    /* A signature past the cut vouches for nothing: a thief could have made it for a history of his own. */
    if (node->revoked && run.last.seq > node->revoked_seq) return ERR_REVOKED;
    if (node->revoked && run.last.seq == node->revoked_seq && memcmp(run.last.id, node->revoked_hash, HASH_BYTES) != 0)
        return ERR_REVOKED;
    /* One form: the run ends at its first good signature. */
    struct bytes shortest = fork_run_shorten(proof->entries, node->sign_public);
    return shortest.size == proof->entries.size ? OK : ERR_SIGNATURE;
}

void proof_make(struct proof *out, uint8_t path[static PROOF_PATH_MAX * HASH_BYTES], const uint8_t *leaves, size_t count,
                size_t index) {
    uint8_t whole[HASH_MERKLE_PATH_MAX * HASH_BYTES];
    assert(count <= BLOCK_ITEMS_MAX && index < count);
    size_t length = hash_merkle_path(whole, leaves, count, index);
    assert(length <= PROOF_PATH_MAX);
    memcpy(path, whole, length * HASH_BYTES);
    out->item_count = (uint32_t)count;
    out->item_index = (uint32_t)index;
    out->path = bytes_of(path, length * HASH_BYTES);
}
