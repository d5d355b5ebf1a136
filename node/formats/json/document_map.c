#include "node/formats/json/document_map.h"

#include "node/base/moment.h"

static void hex_write(struct buf *out, struct bytes bytes) {
    SCOPED struct buf digits = {0};
    char *text = (char *)buf_grow(&digits, 2 * bytes.size + 1);
    if (text) hex_encode(text, bytes);
    pack_write_str(out, bytes_of(text, text ? 2 * bytes.size : 0));
    out->failed = out->failed || !text;
}

static void value_write(struct buf *out, const struct document_key *key) {
    char text[MOMENT_TEXT_BYTES];
    switch (key->kind) {
    case DOCUMENT_TEXT: pack_write_str(out, key->text); return;
    case DOCUMENT_UINT: pack_write_uint(out, key->number); return;
    case DOCUMENT_BOOL: pack_write_bool(out, key->number); return;
    case DOCUMENT_ROWS:
        pack_write_array(out, (uint32_t)key->number);
        buf_put(out, key->text);
        return;
    /* memory ran out while the rows of this key's array were written, so mark the whole output as failed */
    case DOCUMENT_FAILED: out->failed = out->memory_failed = true; return;
    case DOCUMENT_HEX: hex_write(out, key->text); return;
    default:
        if (key->number == 0 && key->kind == DOCUMENT_TIME) {
            pack_write_nil(out);
            return;
        }
        moment_text(text, key->number);
    }
    pack_write_str(out, bytes_of_text(text));
}

void document_map_write(struct buf *out, const struct document_key *keys) {
    uint32_t count = 0;
    for (const struct document_key *key = keys; key->name; key++) count += key->kind != DOCUMENT_LEFT_OUT;
    pack_write_map(out, count);
    document_keys_write(out, keys);
}

void document_keys_write(struct buf *out, const struct document_key *keys) {
    for (const struct document_key *key = keys; key->name; key++) {
        if (key->kind == DOCUMENT_LEFT_OUT) continue;
        pack_write_str(out, bytes_of_text(key->name));
        value_write(out, key);
    }
}

void json_out_keys_write(struct json_out *json, const struct document_key *keys) {
    for (const struct document_key *key = keys; key->name; key++) {
        if (key->kind == DOCUMENT_LEFT_OUT) continue;
        json_out_key(json, key->name);
        switch (key->kind) {
        case DOCUMENT_TEXT: json_out_string(json, key->text); break;
        case DOCUMENT_UINT: json_out_uint(json, key->number); break;
        case DOCUMENT_BOOL: json_out_bool(json, key->number); break;
        case DOCUMENT_HEX: json_out_hex(json, key->text); break;
        default:
            if (key->number > 0 || key->kind == DOCUMENT_MOMENT)
                json_out_time(json, key->number);
            else
                json_out_null(json);
        }
    }
}
