#include "node/formats/explain/explain_tables.h"

#include "gossip/records/entry.h"
#include "gossip/records/wire.h"

/* Defines a table of fields that is used only to describe a file. Each field is decoded and printed on its own, so all fields can
   be decoded into the same struct member. */
#define LAYOUT(title, ...)                                                                                                         \
    {                                                                                                                              \
        title, SCHEMA_LAYOUT, 8192, 0, NULL, (const struct schema_field[]){__VA_ARGS__},                                           \
            sizeof((const struct schema_field[]){__VA_ARGS__}) / sizeof(struct schema_field)                                       \
    }
#define VALUE(is, ...)                                                                                                             \
    { .kind = is, __VA_ARGS__ }

#define ID(title, bytes)     VALUE(SCHEMA_FIXED, .size = (bytes), .name = (title))
#define N(bytes, title, ...) VALUE(SCHEMA_UINT, .size = 8, .width = bytes, .name = title, .limits = {__VA_ARGS__})
#define ZERO(bytes)          VALUE(SCHEMA_IS, .width = (bytes), .name = "zero")
#define TEXT(wide, title, ...)                                                                                                     \
    VALUE(SCHEMA_BIN, .size = sizeof(struct bytes), .width = wide, .name = title, .limits = {__VA_ARGS__})

const struct schema explain_entry_head =
    LAYOUT("entry", N(1, "version", 1, 1), N(1, "type", 1, ENTRY_TYPE_LAST), N(1, "suite", 1, 1), ZERO(1), ID("agency_id", 32),
           ID("node_id", 16), N(8, "number", 1, INT64_MAX), ID("previous", 32), N(8, "time_ms"),
           TEXT(4, "body", 0, ENTRY_BODY_BYTES_MAX), ID("signature", 64));

static const struct schema bodies[] = {
    [ENTRY_PREKEY] = LAYOUT("PREKEY", N(4, "id"), ID("public_key", 32), N(8, "created_ms")),
    [ENTRY_EPOCH] = LAYOUT("EPOCH", N(1, "version", 1, 1), N(1, "suite", 1, 1), N(1, "log2_of_slots", 4, 10), ZERO(1),
                           ID("commitment", 32), ID("ephemeral_key", 32), TEXT(0, "slots")),
    [ENTRY_BLOCK] = LAYOUT("BLOCK", N(8, "epoch_entry", 1, INT64_MAX), N(4, "index"), ID("payload_hash", 32),
                           N(4, "payload_bytes", 1, BLOCK_PAYLOAD_BYTES_MAX), N(1, "plain_class", 12, 22), N(1, "carriage", 1, 2),
                           ID("merkle_root", 32), N(8, "expires_ms", 1), ID("zeros", 12)),
    [ENTRY_RECALL] = LAYOUT("RECALL", N(1, "version", 1, 1), ZERO(1), N(8, "recalled_entry", 1, INT64_MAX), N(8, "replaced_by"),
                            TEXT(2, "map", 1, 512)),
    [ENTRY_KEM_KEY] = LAYOUT("KEM_KEY", N(4, "prekey"), ID("encapsulation_key", 1568)),
    [ENTRY_KEM_TEXTS] = LAYOUT("KEM_TEXTS", N(1, "version", 1, 1), N(1, "suite", 1, 1), N(1, "ciphertexts", 1, 36), ZERO(1),
                               ID("ephemeral_key", 32), TEXT(0, "hints_and_ciphertexts")),
    [ENTRY_LEVEL] = LAYOUT("LEVEL", N(4, "features"), TEXT(0, "level")),
};

const struct schema *explain_entry_body(unsigned type) {
    return type < countof(bodies) && bodies[type].name ? &bodies[type] : NULL;
}

const struct schema explain_card_head = LAYOUT("card", ID("CMTYCARD", 8), N(1, "version", 1, 1),
                                               TEXT(4, "chain", 0, AGENCY_CHAIN_BYTES_MAX), TEXT(4, "prekeys"), ID("sum", 32));
const struct schema explain_request_head =
    LAYOUT("request", ID("CMTYRQST", 8), N(1, "version", 1, 1), TEXT(4, "chain", 0, AGENCY_CHAIN_BYTES_MAX), TEXT(2, "body"),
           TEXT(4, "prekeys"), N(1, "signatures", 0, AGENCY_KEYS_MAX));
const struct schema explain_offer = LAYOUT("offer", ID("CMTYOFFR", 8), N(1, "version", 1, 1), ID("agency_id", 32),
                                           ID("next_root_key", 32), ID("hash_of_the_key_after", 32), ID("sum", 32));
const struct schema explain_record_head =
    LAYOUT("record", N(1, "version", 1, 1), N(1, "kind", 1, 3), N(1, "suite", 1, 1), ZERO(1), ID("agency_id", 32),
           N(4, "index", 0, AGENCY_RECORDS_MAX - 1), ID("previous", 32), N(8, "time_ms"));
const struct schema explain_root =
    LAYOUT("ROOT", N(4, "generation"), N(1, "threshold", 1, 8), N(1, "root_keys", 1, 8), N(1, "next_threshold", 1, 8),
           N(1, "next_hashes", 1, 8), N(1, "ops_keys", 0, 8), N(1, "surviving_nodes", 0, 16), N(1, "name_bytes", 1, 64), ZERO(1));
const struct schema explain_node = LAYOUT("NODE", ID("signing_key", 32), ID("curve_key", 32), N(8, "not_before_ms"),
                                          N(8, "not_after_ms"), N(1, "endpoints", 0, 4), ZERO(3));
const struct schema explain_revoke = LAYOUT("REVOKE", ID("node_id", 16), N(8, "last_good_entry"), ID("hash", 32));
const struct schema explain_keyfile = LAYOUT("key file", ID("comity-k", 8), N(1, "version", 1, 1), N(1, "kind", 1, 3),
                                             N(1, "lock", 0, 2), ZERO(1), N(4, "passes", 0, 3), N(4, "memory_kib", 0, 262144),
                                             ZERO(4), ID("salt", 16), ID("nonce", 24), ID("sealed", 776), ID("tag", 16));
