#include "node/identity/request.h"

#include "crypto/agency_charter.h"
#include "crypto/agency_choice.h"
#include "crypto/agency_record.h"
#include "crypto/units.h"
#include "gossip/codec/armour.h"
#include "gossip/codec/schema_table.h"
#include "node/base/log.h"
#include "node/identity/newnode.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define MAGIC           "CMTYRQST"
#define ARMOUR          "REQUEST"
#define SIGNATURE_BYTES sizeof(struct agency_signature)

void request_free(struct request *request) {
    buf_free(&request->chain);
    buf_free(&request->body);
    buf_free(&request->prekeys);
    *request = (struct request){0};
}

enum err request_open(struct request *out, struct bytes chain) {
    *out = (struct request){0};
    enum err err = agency_parse(&out->agency, chain, NULL);
    buf_put(&out->chain, chain);
    return err == OK ? buf_result(&out->chain) : err;
}

/* --- the file: with a hash of it at the end --- */

struct request_file {
    [[gnu::nonstring]] uint8_t magic[8];
    struct bytes chain, body, prekeys, signatures;
};
LAYOUT_OF(request_file, request_file, FIXED(magic), IS8(1), BIN32(chain), BIN16(body), BIN32(prekeys),
          IDS8(signatures, SIGNATURE_BYTES));

enum err request_write(struct buf *out, const struct request *request) {
    const struct request_file file = {.magic = MAGIC,
                                      .chain = bytes_of_buf(&request->chain),
                                      .body = bytes_of_buf(&request->body),
                                      .prekeys = bytes_of_buf(&request->prekeys),
                                      .signatures = bytes_of(request->signatures, request->signature_count * SIGNATURE_BYTES)};
    struct buf binary = {0};
    uint8_t sum[HASH_BYTES];
    enum err err = schema_write(&binary, request_file_schema(), &file);
    if (err == OK) {
        hash_of(sum, "comity-request", bytes_of_buf(&binary), bytes_of(NULL, 0));
        buf_put_raw(&binary, sum, sizeof sum);
        err = buf_result(&binary);
    }
    if (err == OK) err = armour_write(out, ARMOUR, bytes_of_buf(&binary));
    buf_free(&binary);
    return err;
}

static enum err body_read(struct agency_body *out, const struct request *request) {
    struct cursor cursor = cursor_of(bytes_of_buf(&request->body));
    enum err err = agency_record_read(out, &cursor);
    if (err == OK && cursor.left != 0) err = ERR_FORMAT;
    return err;
}

bool request_is_charter(const struct request *request) { return agency_is_charter(bytes_of_buf(&request->body)); }

static enum err charter_check(const struct request *request) {
    const struct agency *agency = &request->agency;
    struct agency_charter charter;
    struct cursor cursor = cursor_of(bytes_of_buf(&request->body));
    enum err err = agency_charter_read(&charter, &cursor);
    if (err != OK || cursor.left != 0) return err != OK ? err : ERR_FORMAT;
    bool follows = memcmp(charter.agency_id, agency->id, AGENCY_ID_BYTES) == 0 && charter.index + 1 == agency->record_count &&
                   memcmp(charter.hash, agency->head, HASH_BYTES) == 0 && charter.generation == agency->generation;
    return follows ? OK : ERR_CHAIN;
}

/* Only what a signer could be shown and the chain would take. */
static enum err body_check(const struct request *request) {
    struct agency_body body;
    if (request_is_charter(request)) return charter_check(request);
    enum err err = body_read(&body, request);
    if (err == OK && (body.index != request->agency.record_count || body.index == 0 ||
                      memcmp(body.agency_id, request->agency.id, AGENCY_ID_BYTES) != 0 ||
                      memcmp(body.prev, request->agency.head, HASH_BYTES) != 0))
        err = ERR_CHAIN;
    if (err == OK) err = agency_record_check(&request->agency, &body);
    return err;
}

static enum err binary_read(struct request *out, struct bytes binary) {
    const struct bytes text = bytes_of(binary.data, binary.size > HASH_BYTES ? binary.size - HASH_BYTES : 0);
    struct request_file file;
    uint8_t sum[HASH_BYTES];
    enum err err = schema_read(&file, request_file_schema(), text);
    if (err == OK && (memcmp(file.magic, MAGIC, sizeof file.magic) != 0 || file.signatures.size > sizeof out->signatures))
        err = ERR_FORMAT;
    if (err != OK) return err;
    hash_of(sum, "comity-request", text, bytes_of(NULL, 0));
    if (memcmp(sum, text.data + text.size, HASH_BYTES) != 0) return ERR_HASH;
    err = request_open(out, file.chain);
    if (err != OK) return err;
    out->signature_count = file.signatures.size / SIGNATURE_BYTES;
    if (file.signatures.size > 0) memcpy(out->signatures, file.signatures.data, file.signatures.size);
    buf_put(&out->body, file.body);
    buf_put(&out->prekeys, file.prekeys);
    err = buf_result(&out->body);
    if (err == OK) err = buf_result(&out->prekeys);
    return err == OK ? body_check(out) : err;
}

enum err request_read(struct request *out, struct bytes text) {
    struct buf binary = {0};
    *out = (struct request){0};
    if (text.size > 2 * REQUEST_BYTES_MAX) return ERR_TOO_BIG;
    enum err err = armour_read(&binary, ARMOUR, text);
    if (err == OK) err = binary_read(out, bytes_of_buf(&binary));
    buf_free(&binary);
    return err;
}

/* --- signatures --- */

static enum err signature_add(struct request *request, const struct agency_signature *signature) {
    size_t at = 0;
    while (at < request->signature_count &&
           memcmp(request->signatures[at].public_key, signature->public_key, SIGN_PUBLIC_BYTES) != 0)
        at++;
    if (at == AGENCY_KEYS_MAX) return ERR_LIMIT;
    request->signatures[at] = *signature;
    if (at == request->signature_count) request->signature_count++;
    return OK;
}

enum err request_sign(struct request *request, struct sign_key key) {
    struct agency_signature signature;
    enum err err = newnode_sign(&signature, bytes_of_buf(&request->body), key);
    return err == OK ? signature_add(request, &signature) : err;
}

enum err request_merge(struct request *request, const struct request *other) {
    enum err err = OK;
    if (!bytes_equal(bytes_of_buf(&request->body), bytes_of_buf(&other->body))) return ERR_CHAIN;
    for (size_t i = 0; err == OK && i < other->signature_count; i++) err = signature_add(request, &other->signatures[i]);
    return err;
}

static enum err charter_seal(struct request *request) {
    struct buf record = {0}, joined = {0};
    struct agency after;
    enum err err = agency_seal_record(&record, bytes_of_buf(&request->body), request->signatures, request->signature_count);
    if (err == OK) err = agency_with_charter(&joined, bytes_of_buf(&request->chain), bytes_of(record.data + 2, record.size - 2));
    if (err == OK) err = agency_parse(&after, bytes_of_buf(&joined), NULL);
    if (err == OK) {
        buf_clear(&request->chain);
        buf_put(&request->chain, bytes_of_buf(&joined));
        request->agency = after;
        err = buf_result(&request->chain);
    }
    buf_free(&record), buf_free(&joined);
    return err;
}

enum err request_seal(struct request *request) {
    struct agency after;
    if (request_is_charter(request)) return request->signature_count > 0 ? charter_seal(request) : ERR_SIGNATURE;
    const bool vouched = request_needs_root(request) && !request_is_root(request);
    enum err err = agency_seal_record(&request->chain, bytes_of_buf(&request->body), request->signatures, request->signature_count);
    if (err == ERR_LIMIT && request->signature_count == 0) err = ERR_SIGNATURE;
    if (err == OK) err = agency_parse(&after, bytes_of_buf(&request->chain), NULL);
    if (err == OK && vouched && after.vouched == request->agency.vouched) err = ERR_SIGNATURE;
    if (err == OK) request->agency = after;
    return err;
}

bool request_is_root(const struct request *request) {
    return request->body.size > 1 && !request_is_charter(request) && request->body.data[1] == AGENCY_ROOT;
}

bool request_needs_root(const struct request *request) {
    struct agency_body body;
    uint8_t id[NODE_ID_BYTES];
    if (request_is_root(request) || request_is_charter(request)) return true;
    if (!request->agency.chartered || body_read(&body, request) != OK) return false;
    if (body.kind == AGENCY_REVOKE) { /* an ops key suspends, and only a lower cut is news then */
        const struct agency_node *node = agency_node_find(&request->agency, body.revoke.node);
        return !node || (node->revoked && (!node->suspended || node->suspended_seq <= body.revoke.seq));
    }
    agency_node_id(id, request->agency.id, body.node.sign_public);
    const struct agency_node *known = agency_node_find(&request->agency, id);
    return !known || memcmp(known->curve_public, body.node.curve_public, CURVE_KEY_BYTES) != 0;
}

size_t request_threshold(const struct request *request) {
    return request_is_root(request) ? request->agency.next_threshold : request->agency.threshold;
}

/* --- for people --- */

static void root_text(struct buf *out, const struct request *request, const struct agency_body *body) {
    const struct agency_root_draft *root = &body->root;
    char hex[2 * NODE_ID_BYTES + 1];
    buf_put_format(out, "New root keys, generation %u: %u of %zu root keys sign, next time %u of %zu; %zu ops key%s.\n",
                   (unsigned)body->generation, (unsigned)root->threshold, root->root_count, (unsigned)root->next_threshold,
                   root->next_count, root->ops_count, root->ops_count == 1 ? "" : "s");
    for (size_t i = 0; i < request->agency.node_count; i++) {
        const struct agency_node *node = &request->agency.nodes[i];
        bool survives = false;
        for (size_t k = 0; k < root->surviving_count; k++) survives |= memcmp(root->surviving[k], node->id, NODE_ID_BYTES) == 0;
        if (node->revoked) continue;
        hex_encode(hex, bytes_of(node->id, NODE_ID_BYTES));
        buf_put_format(out, "  node %s %s\n", hex, survives ? "stays" : "REMOVED, with everything that it ever wrote");
    }
}

static void node_text(struct buf *out, const struct request *request, const struct agency_body *body) {
    uint8_t id[NODE_ID_BYTES];
    char hex[2 * NODE_ID_BYTES + 1], safe[AGENCY_ENDPOINT_BYTES_MAX * 4 + 1];
    agency_node_id(id, request->agency.id, body->node.sign_public);
    hex_encode(hex, bytes_of(id, NODE_ID_BYTES));
    buf_put_format(out, "%s node %s until %llu days after this record's date.\n",
                   agency_node_find(&request->agency, id) ? "Renews" : "Adds the NEW", hex,
                   (body->node.not_after_ms - body->time_ms) / DAY_MS);
    for (size_t i = 0; i < body->node.endpoint_count; i++) {
        log_escape(safe, sizeof safe, bytes_of_text(body->node.endpoints[i].text));
        buf_put_format(out, "  reached at %s\n", safe);
    }
}

static void charter_text(struct buf *out, const struct request *request) {
    struct agency_charter charter;
    struct cursor cursor = cursor_of(bytes_of_buf(&request->body));
    char hex[2 * NODE_ID_BYTES + 1], safe[AGENCY_NAME_BYTES_MAX * 4 + 1];
    if (agency_charter_read(&charter, &cursor) != OK) return;
    log_escape(safe, sizeof safe, bytes_of_text(request->agency.name));
    buf_put_format(out, "Charter of agency %s: these nodes are its own, and no others.\n", safe);
    for (size_t i = 0; i < charter.node_count; i++) {
        hex_encode(hex, bytes_of(charter.nodes[i].id, NODE_ID_BYTES));
        buf_put_format(out, "  node %s", hex);
        if (charter.nodes[i].revoked)
            buf_put_format(out, " is revoked: its entries up to number %" PRIu64 " stay", charter.nodes[i].revoked_seq);
        buf_put_text(out, "\n");
    }
}

static void signatures_text(struct buf *out, const struct request *request, const char *keys) {
    buf_put_format(out, "%zu signature%s so far; it needs %zu of the %s keys%s.\n", request->signature_count,
                   request->signature_count == 1 ? "" : "s", request_threshold(request), keys,
                   !request_needs_root(request) && request->agency.ops_count > 0 ? ", or one ops key" : "");
}

void request_text(struct buf *out, const struct request *request) {
    struct agency_body body;
    char safe[AGENCY_NAME_BYTES_MAX * 4 + 1], hex[2 * NODE_ID_BYTES + 1], fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    if (request_is_charter(request)) {
        charter_text(out, request);
        signatures_text(out, request, "root");
        return;
    }
    if (body_read(&body, request) != OK) return;
    log_escape(safe, sizeof safe, bytes_of_text(request->agency.name));
    agency_fingerprint(fingerprint, request->agency.id);
    buf_put_format(out, "Agency %s, %s, record %u.\n", safe, fingerprint, (unsigned)body.index);
    if (body.kind == AGENCY_ROOT) root_text(out, request, &body);
    if (body.kind == AGENCY_NODE) node_text(out, request, &body);
    if (body.kind == AGENCY_REVOKE) {
        hex_encode(hex, bytes_of(body.revoke.node, NODE_ID_BYTES));
        buf_put_format(out, "Revokes node %s: its entries up to number %" PRIu64 " stay, nothing after it counts%s.\n", hex,
                       body.revoke.seq, request->agency.chartered ? " once root keys signed this" : "");
    }
    signatures_text(out, request, body.kind == AGENCY_ROOT ? "committed next root" : "root");
}
