#include "node/identity/card_text.h"
#include "node/formats/json/document_map.h"

#include "node/base/log.h"
#include "node/base/moment.h"

#include <stdio.h>
#include <string.h>

/* The node's newest prekey in the card; false when there is none that can be read. */
static bool node_prekey(const struct card *card, const struct agency_node *node, struct prekey *out) {
    for (size_t i = 0; i < card->prekey_count; i++)
        if (memcmp(card->prekey_entries[i].node_id, node->id, NODE_ID_BYTES) == 0)
            return prekey_read(out, card->prekey_entries[i].body) == OK;
    return false;
}

const char *card_node_problem(const struct card *card, const struct agency_node *node, uint64_t now_ms) {
    struct prekey prekey;
    if (node->revoked) return "it was revoked";
    if (!agency_node_valid(node, now_ms))
        return now_ms < node->not_before_ms ? "its certificate is not valid yet" : "its certificate has expired";
    if (!node_prekey(card, node, &prekey)) return "the card has no key for it";
    return prekey_sealable(&prekey, now_ms) ? NULL : "its key is too old; ask for a fresh card";
}

bool card_usable(const struct card *card, uint64_t now_ms) {
    for (size_t i = 0; i < card->agency.node_count; i++)
        if (!card_node_problem(card, &card->agency.nodes[i], now_ms)) return true;
    return false;
}

static void put_safe(struct buf *out, const char *text) {
    char safe[AGENCY_ENDPOINT_BYTES_MAX * 4 + 1];
    log_escape(safe, sizeof safe, bytes_of_text(text));
    buf_put_text(out, safe);
}

static void put_date(struct buf *out, uint64_t time_ms) {
    char text[MOMENT_TEXT_BYTES];
    moment_text(text, time_ms);
    buf_put_format(out, "%.10s", text);
}

static void node_text(struct buf *out, const struct card *card, const struct agency_node *node, uint64_t now_ms, bool prekeys) {
    char id[2 * NODE_ID_BYTES + 1];
    struct prekey prekey;
    const char *problem = card_node_problem(card, node, now_ms);
    const struct agency_term term = agency_node_term(node, now_ms);
    hex_encode(id, bytes_of(node->id, NODE_ID_BYTES));
    buf_put_format(out, "Node         %s\n  valid      ", id);
    put_date(out, term.not_before_ms);
    buf_put_text(out, " to ");
    put_date(out, term.not_after_ms);
    buf_put_text(out, "\n  endpoints  ");
    for (size_t i = 0; i < node->endpoint_count; i++) {
        if (i > 0) buf_put_text(out, ", ");
        put_safe(out, node->endpoints[i].text);
    }
    if (node->endpoint_count == 0) buf_put_text(out, "none: it only dials out");
    if (prekeys && node_prekey(card, node, &prekey)) {
        buf_put_format(out, "\n  prekey     number %u, made ", (unsigned)prekey.id);
        put_date(out, prekey.created_ms);
        buf_put_text(out, ", used until ");
        put_date(out, prekey.created_ms + PREKEY_SEAL_MS);
    } else if (prekeys) {
        buf_put_text(out, "\n  prekey     none");
    }
    buf_put_format(out, "\n  today      %s%s\n", problem ? "not usable: " : "usable", problem ? problem : "");
}

void card_text(struct buf *out, const struct card *card, uint64_t now_ms, bool prekeys) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    agency_fingerprint(fingerprint, card->agency.id);
    buf_put_text(out, "Agency       ");
    put_safe(out, card->agency.name);
    buf_put_format(out, "\nFingerprint  %s\n", fingerprint);
    for (size_t i = 0; i < card->agency.node_count; i++) node_text(out, card, &card->agency.nodes[i], now_ms, prekeys);
    if (card->agency.node_count == 0) buf_put_text(out, "It names no node.\n");
}

static void node_json(struct json_out *json, const struct card *card, const struct agency_node *node, uint64_t now_ms) {
    struct prekey prekey;
    const char *problem = card_node_problem(card, node, now_ms);
    const struct agency_term term = agency_node_term(node, now_ms);
    json_out_object(json);
    json_out_keys(json, KEY_HEX("node_id", node->id, NODE_ID_BYTES), KEY_MOMENT("valid_from", term.not_before_ms),
                  KEY_MOMENT("valid_until", term.not_after_ms), KEY("revoked", node->revoked));
    json_out_key(json, "endpoints");
    json_out_array(json);
    for (size_t i = 0; i < node->endpoint_count; i++) json_out_text(json, node->endpoints[i].text);
    json_out_array_end(json);
    json_out_key(json, "prekey");
    if (node_prekey(card, node, &prekey)) {
        json_out_map(json, KEY("id", prekey.id), KEY_MOMENT("created", prekey.created_ms),
                     KEY_MOMENT("used_until", prekey.created_ms + PREKEY_SEAL_MS));
    } else {
        json_out_null(json);
    }
    json_out_keys(json, KEY("usable", (bool)(!problem)), problem ? KEY("problem", problem) : KEY_NIL("problem"));
    json_out_object_end(json);
}

void card_json(struct json_out *json, const struct card *card, uint64_t now_ms) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    agency_fingerprint(fingerprint, card->agency.id);
    json_out_keys(json, KEY("agency", card->agency.name), KEY_HEX("agency_id", card->agency.id, AGENCY_ID_BYTES),
                  KEY("fingerprint", fingerprint), KEY("generation", card->agency.generation),
                  KEY("usable", card_usable(card, now_ms)));
    json_out_key(json, "nodes");
    json_out_array(json);
    for (size_t i = 0; i < card->agency.node_count; i++) node_json(json, card, &card->agency.nodes[i], now_ms);
    json_out_array_end(json);
}
