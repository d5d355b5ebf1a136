#include "node/formats/explain/explain_file.h"

#include "gossip/records/card.h"
#include "gossip/statements/introduction.h"
#include "gossip/statements/preshared.h"
#include "gossip/statements/inquiry.h"
#include "gossip/statements/invitation.h"
#include "gossip/statements/permit.h"
#include "gossip/records/proof.h"
#include "gossip/records/recall.h"
#include "gossip/statements/renewal.h"
#include "gossip/statements/sighting.h"
#include "gossip/records/wire.h"
#include "node/formats/explain/explain_tables.h"

#include <stdio.h>
#include <string.h>

#define PAYLOAD_NONCE 24
#define PAYLOAD_TAG   16

static bool ends(struct explain *explain, struct bytes rest) {
    return rest.size == 0 || explain_wrong(explain, rest.data, "end", "%zu bytes follow the last field", rest.size);
}

/* --- agencies --- */

static bool ids(struct explain *explain, const char *name, struct bytes *text, size_t count, size_t size) {
    for (size_t i = 0; i < count; i++) {
        struct buf value = {0};
        char one[64];
        snprintf(one, sizeof one, "%s[%zu]", name, i);
        if (text->size < size) return explain_wrong(explain, text->data, one, "the file ends inside it");
        explain_bytes(&value, bytes_of(text->data, size));
        explain_line(explain, text->data, one, "%.*s", (int)value.size, (const char *)value.data);
        buf_free(&value);
        *text = bytes_of(text->data + size, text->size - size);
    }
    return true;
}

static bool text_taken(struct explain *explain, const char *name, struct bytes *text, size_t size) {
    if (text->size < size) return explain_wrong(explain, text->data, name, "the file ends inside it");
    explain_line(explain, text->data, name, "\"%.*s\"", (int)size, (const char *)text->data);
    *text = bytes_of(text->data + size, text->size - size);
    return true;
}

static bool root_lists(struct explain *explain, const uint8_t *counts, struct bytes *text) {
    return ids(explain, "root_key", text, counts[5], 32) && ids(explain, "next_hash", text, counts[7], 32) &&
           ids(explain, "ops_key", text, counts[8], 32) && ids(explain, "surviving_node", text, counts[9], NODE_ID_BYTES) &&
           text_taken(explain, "name", text, counts[10]);
}

static bool endpoints(struct explain *explain, unsigned count, struct bytes *text) {
    for (unsigned i = 0; i < count; i++) {
        if (text->size == 0) return explain_wrong(explain, text->data, "endpoint", "the file ends before it");
        size_t size = text->data[0];
        *text = bytes_of(text->data + 1, text->size - 1);
        if (!text_taken(explain, "endpoint", text, size)) return false;
    }
    return true;
}

/* Describes one record of an agency's chain with its signatures, or an unsigned draft of such a record. */
static bool record(struct explain *explain, const char *name, struct bytes text, bool is_signed) {
    static const struct schema *const kinds[] = {&explain_root, &explain_root, &explain_node, &explain_revoke};
    const uint8_t *start = text.data;
    size_t length = explain_enter(explain, name);
    bool good = explain_record(explain, "", &explain_record_head, &text);
    const uint8_t *body = text.data;
    good = good && explain_record(explain, kinds[start[1]]->name, kinds[start[1]], &text);
    if (good && start[1] == 1) good = root_lists(explain, body, &text);
    if (good && start[1] == 2) good = endpoints(explain, body[80], &text);
    if (good && is_signed) {
        if (text.size == 0) {
            good = explain_wrong(explain, text.data, "signatures", "the record ends before them");
        } else {
            size_t count = text.data[0];
            text = bytes_of(text.data + 1, text.size - 1);
            good = ids(explain, "signature", &text, count, SIGN_PUBLIC_BYTES + SIGN_BYTES);
        }
    }
    good = good && ends(explain, text);
    explain_leave(explain, length);
    return good;
}

static bool chain(struct explain *explain, struct bytes text) {
    struct agency agency;
    const struct bytes whole = text;
    char name[32];
    for (unsigned i = 0; text.size > 0; i++) {
        size_t size = text.size < 2 ? 0 : get_be16(text.data);
        snprintf(name, sizeof name, "record[%u]", i);
        if (size + 2 > text.size) return explain_wrong(explain, text.data, name, "its length goes beyond the end");
        if (!record(explain, name, bytes_of(text.data + 2, size), true)) return false;
        text = bytes_of(text.data + 2 + size, text.size - 2 - size);
    }
    enum err err = agency_parse(&agency, whole, NULL);
    return err == OK ||
           explain_wrong(explain, whole.data, "chain", "each field can be read, and the whole is refused: %s", err_text(err));
}

/* --- logs --- */

static bool entries(struct explain *explain, struct bytes text) {
    char name[32];
    for (unsigned i = 0; text.size > 0; i++) {
        const struct bytes whole = text;
        struct entry entry;
        snprintf(name, sizeof name, "entry[%u]", i);
        if (!explain_record(explain, name, &explain_entry_head, &text)) return false;
        const struct schema *schema = explain_entry_body(whole.data[1]);
        struct bytes body = bytes_of(whole.data + ENTRY_HEADER_BYTES, get_be32(whole.data + ENTRY_HEADER_BYTES - 4));
        size_t length = explain_enter(explain, name);
        bool good = !schema || (explain_record(explain, schema->name, schema, &body) && ends(explain, body));
        explain_leave(explain, length);
        if (!good) return false;
        enum err err = entry_parse(&entry, whole);
        if (err != OK)
            return explain_wrong(explain, whole.data, name, "each field can be read, and the whole is refused: %s", err_text(err));
    }
    return true;
}

/* --- files that begin with a magic number --- */

static struct bytes sized(const uint8_t *at, size_t width) {
    return bytes_of(at + width, width == 2 ? get_be16(at) : get_be32(at));
}

static bool card(struct explain *explain, struct bytes file) {
    struct card whole;
    struct bytes text = file;
    if (!explain_record(explain, "card", &explain_card_head, &text) || !ends(explain, text)) return false;
    const struct bytes records = sized(file.data + 9, 4), prekeys = sized(records.data + records.size, 4);
    if (!chain(explain, records) || !entries(explain, prekeys)) return false;
    enum err err = card_read(&whole, file);
    return err == OK ||
           explain_wrong(explain, file.data, "card", "each field can be read, and the whole is refused: %s", err_text(err));
}

static bool request(struct explain *explain, struct bytes file) {
    struct bytes text = file;
    if (!explain_record(explain, "request", &explain_request_head, &text)) return false;
    const struct bytes records = sized(file.data + 9, 4), body = sized(records.data + records.size, 2),
                       prekeys = sized(body.data + body.size, 4);
    const unsigned signatures = prekeys.data[prekeys.size];
    return chain(explain, records) && record(explain, "draft", body, false) && entries(explain, prekeys) &&
           ids(explain, "signature", &text, signatures, SIGN_PUBLIC_BYTES + SIGN_BYTES) &&
           ids(explain, "sum", &text, 1, HASH_BYTES) && ends(explain, text);
}

static bool one(struct explain *explain, const struct schema *schema, struct bytes file) {
    return explain_record(explain, schema->name, schema, &file) && ends(explain, file);
}

static bool message(struct explain *explain, struct bytes file) {
    struct pack_reader reader = pack_reader_of(file);
    struct message whole;
    pack_read_array(&reader);
    uint64_t number = pack_read_uint(&reader);
    const struct schema *schema = wire_schema(number);
    if (pack_failed(&reader))
        return explain_wrong(explain, file.data, "message",
                             "it is not a MessagePack array that begins with a number in its shortest form");
    if (!schema)
        return explain_wrong(explain, file.data, "message", "%llu is not a message type of this version",
                             (unsigned long long)number);
    if (!one(explain, schema, file)) return false;
    enum err err = wire_decode(&whole, file);
    return err == OK ||
           explain_wrong(explain, file.data, schema->name, "each field can be read, and the whole is refused: %s", err_text(err));
}

static bool payload(struct explain *explain, struct bytes file) {
    struct buf value = {0};
    if (file.size <= PAYLOAD_NONCE + PAYLOAD_TAG || block_size_class(file.size) != file.size)
        return explain_wrong(explain, file.data, "payload", "no payload has %zu bytes: payloads have fixed size classes",
                             file.size);
    explain_bytes(&value, bytes_of(file.data, PAYLOAD_NONCE));
    explain_line(explain, file.data, "nonce", "%.*s", (int)value.size, (const char *)value.data);
    buf_free(&value);
    explain_line(explain, file.data + PAYLOAD_NONCE, "sealed", "%zu bytes, for the readers of its epoch",
                 file.size - PAYLOAD_NONCE - PAYLOAD_TAG);
    return true;
}

static bool item(struct explain *explain, struct bytes file) {
    struct item whole;
    enum err err = item_decode(&whole, file);
    if (err != OK) return explain_wrong(explain, file.data, "item", "%s", err_text(err));
    explain_line(explain, file.data, "type", "%.*s", (int)whole.type.size, (const char *)whole.type.data);
    explain_line(explain, file.data, "id", "%.*s", (int)whole.id.size, (const char *)whole.id.data);
    explain_line(explain, file.data, "label", "%s", tlp_name(whole.tlp));
    explain_line(explain, file.data, "text", "%.*s", (int)(whole.text.size < 900 ? whole.text.size : 900),
                 (const char *)whole.text.data);
    return true;
}

/* For each type of statement, the table that describes its fields. */
static const struct {
    const char *type;
    const struct schema *(*schema)(void);
} statements[] = {
    {INTRODUCTION_TYPE, introduction_schema},
    {INQUIRY_TYPE, inquiry_schema},
    {INQUIRY_STATE_TYPE, inquiry_news_schema},
    {INQUIRY_CANCEL_TYPE, inquiry_cancel_schema},
    {PERMIT_ASK_TYPE, permit_ask_schema},
    {PERMIT_GRANT_TYPE, permit_grant_schema},
    {PERMIT_DENY_TYPE, permit_denial_schema},
    {PERMIT_WITHDRAW_TYPE, permit_withdrawal_schema},
    {SIGHTING_TYPE, sighting_schema},
    {SIGHTING_TOLD_TYPE, sighting_told_schema},
    {PRESHARED_TYPE, preshared_word_schema},
    {PRESHARED_OWN_TYPE, preshared_word_schema},
    {RENEWAL_TYPE, renewal_schema},
    {"invitation", invitation_message_schema},
};

/* --- detecting the kind of file --- */

static bool proof(struct explain *explain, struct bytes file) { return one(explain, proof_schema(), file); }
static bool offer(struct explain *explain, struct bytes file) { return one(explain, &explain_offer, file); }
static bool key(struct explain *explain, struct bytes file) { return one(explain, &explain_keyfile, file); }

static const struct {
    const char *kind, *magic;
    bool (*explain)(struct explain *explain, struct bytes file);
} kinds[] = {{"card", "CMTYCARD", card}, {"request", "CMTYRQST", request}, {"offer", "CMTYOFFR", offer},
             {"key", "comity-k", key},   {"chain", NULL, chain},           {"entries", NULL, entries},
             {"message", NULL, message}, {"payload", NULL, payload},       {"proof", NULL, proof},
             {"item", NULL, item}};

/* Guesses the kind of a file without a magic number: an entry starts with its version and type, a message with a short array. */
static const char *kind_guess(struct bytes file) {
    for (size_t i = 0; i < countof(kinds); i++)
        if (kinds[i].magic && file.size >= 8 && memcmp(file.data, kinds[i].magic, 8) == 0) return kinds[i].kind;
    if (file.size >= 2 && file.data[0] >= 0x91 && file.data[0] <= 0x96 && wire_schema(file.data[1])) return "message";
    if (file.size > ENTRY_HEADER_BYTES && file.data[0] == 1 && file.data[1] >= 1 && file.data[1] <= ENTRY_TYPE_LAST &&
        file.data[2] == 1)
        return "entries";
    if (file.size > 4 && file.data[2] == 1 && file.data[3] == 1 && file.data[4] == 1) return "chain";
    return NULL;
}

bool explain_file(struct explain *explain, const char *kind, struct bytes file) {
    explain->start = file.data;
    if (!kind) kind = kind_guess(file);
    for (size_t i = 0; kind && i < countof(kinds); i++)
        if (strcmp(kinds[i].kind, kind) == 0) return kinds[i].explain(explain, file);
    for (size_t i = 0; kind && i < countof(statements); i++)
        if (strcmp(statements[i].type, kind) == 0) return one(explain, statements[i].schema(), file);
    return explain_wrong(explain, file.data, "file", "%s; --as says what it is: " EXPLAIN_KINDS,
                         kind ? "there is no such kind" : "it does not begin like any Comity file");
}
