#include "node/identity/newnode.h"

#include "crypto/units.h"
#include "node/base/fields.h"

#include <sodium.h>
#include <string.h>

void newnode_draw(struct keyfile *out, const uint8_t agency_id[static AGENCY_ID_BYTES], uint64_t now_ms, struct random *random) {
    *out = (struct keyfile){.kind = KEYFILE_NODE, .prekey_next_id = 1};
    memcpy(out->agency_id, agency_id, AGENCY_ID_BYTES);
    random_bytes(random, out->sign_seed, sizeof out->sign_seed);
    random_bytes(random, out->curve_secret, sizeof out->curve_secret);
    random_bytes(random, out->store_key, sizeof out->store_key);
    keyfile_prekey_draw(out, now_ms, random);
}

void newnode_dates(struct agency_node *node, uint64_t now_ms) {
    node->not_before_ms = now_ms > NEWNODE_EARLY_MS ? now_ms - NEWNODE_EARLY_MS : 0;
    node->not_after_ms = now_ms + AGENCY_NODE_DAYS * DAY_MS;
}

struct sign_key newnode_signing(struct keyfile *keys, const struct sign_key *elsewhere) {
    if (!elsewhere) return sign_key_of_seed(keys->sign_seed);
    sodium_memzero(keys->sign_seed, sizeof keys->sign_seed);
    return *elsewhere;
}

enum err newnode_certificate(struct agency_node *out, const struct keyfile *keys, const struct sign_key *signing,
                             const char *advertise, uint64_t now_ms) {
    *out = (struct agency_node){0};
    newnode_dates(out, now_ms);
    memcpy(out->sign_public, signing->public_key, SIGN_PUBLIC_BYTES);
    agency_node_id(out->id, keys->agency_id, out->sign_public);
    if (crypto_scalarmult_base(out->curve_public, keys->curve_secret) != 0) return ERR_KEY;
    return newnode_endpoints(out, advertise);
}

enum err newnode_endpoints(struct agency_node *node, const char *advertise) {
    memset(node->endpoints, 0, sizeof node->endpoints);
    node->endpoint_count = 0;
    for (struct bytes rest = bytes_of_text(advertise ? advertise : ""); rest.size > 0; node->endpoint_count++) {
        const struct bytes one = fields_split(&rest, ',');
        if (node->endpoint_count == AGENCY_ENDPOINTS_MAX || one.size > AGENCY_ENDPOINT_BYTES_MAX) return ERR_TOO_BIG;
        memcpy(node->endpoints[node->endpoint_count].text, one.data, one.size);
    }
    return OK;
}

enum err newnode_prekey_entry(struct buf *out, const struct keyfile *keys, const struct sign_key *signing, uint64_t now_ms) {
    uint8_t body[PREKEY_BODY_BYTES] = {0}, signature[SIGN_BYTES];
    struct entry draft = {.type = ENTRY_PREKEY, .seq = 1, .time_ms = now_ms, .body = bytes_of(body, sizeof body)};
    struct sign_subject subject;
    struct entry entry;
    size_t start = out->size;
    prekey_write(body, &keys->prekeys[0].public_half);
    memcpy(draft.agency_id, keys->agency_id, AGENCY_ID_BYTES);
    agency_node_id(draft.node_id, keys->agency_id, signing->public_key);
    enum err err = entry_write(out, &draft);
    if (err == OK) err = entry_parse_draft(&entry, bytes_of(out->data + start, out->size - start));
    if (err != OK) return err;
    entry_subject(&subject, &entry);
    err = sign_key_make(signature, &subject, signing);
    if (err != OK) return err;
    buf_put_raw(out, signature, sizeof signature);
    return buf_result(out);
}

enum err newnode_sign(struct agency_signature *out, struct bytes body, struct sign_key key) {
    struct sign_subject subject;
    agency_subject(&subject, body);
    memcpy(out->public_key, key.public_key, SIGN_PUBLIC_BYTES);
    return sign_key_make(out->signature, &subject, &key);
}
