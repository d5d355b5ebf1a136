#include "node/live/live_message.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/json/oneline.h"
#include "node/live/live.h"

bool live_position_within(struct fetch_position a, struct fetch_position b) { return a.cursor <= b.cursor && a.gone <= b.gone; }

/* --- reading --- */

SCHEMA_OF(live_ack, live_ask, WORD("ack"), UINT(position.cursor), UINT(position.gone), UINT(credit, 0, LIVE_CREDIT_MAX));
SCHEMA_OF(live_alive, live_ask, WORD("still"));
SCHEMA_OF(live_bye, live_ask, WORD("bye"));
/* Where the subscription itself stands, or at a position. */
SCHEMA_OF(live_hello, live_ask, WORD("hello"), IS(LIVE_VERSION), STR(subscription), NIL, UINT(credit, 0, LIVE_CREDIT_MAX));
SCHEMA_OF(fetch_position, fetch_position, UINT(cursor), UINT(gone));
SCHEMA_OF(live_hello_at, live_ask, WORD("hello"), IS(LIVE_VERSION), STR(subscription), RECORD(position, fetch_position),
          UINT(credit, 0, LIVE_CREDIT_MAX));

SCHEMA_OF(live_hello_mirror, live_ask, WORD("mirror"), IS(LIVE_VERSION), STR(subscription), UINT(credit, 0, LIVE_CREDIT_MAX));

/* Of another version it may have any form. */
static enum err hello_read(struct live_ask *out, struct bytes message) {
    struct pack_reader reader = pack_reader_of(message);
    if (pack_read_array(&reader) < 2) return ERR_FORMAT;
    const struct bytes word = pack_read_str(&reader);
    const bool mirror = bytes_equal_text(word, "mirror");
    if (!mirror && !bytes_equal_text(word, "hello")) return ERR_FORMAT;
    if (pack_read_uint(&reader) != LIVE_VERSION && !pack_failed(&reader)) return ERR_VERSION;
    const bool stored = schema_read(out, live_hello_schema(), message) == OK;
    if (!stored && schema_read(out, mirror ? live_hello_mirror_schema() : live_hello_at_schema(), message) != OK) return ERR_FORMAT;
    out->kind = LIVE_HELLO, out->stored = stored, out->mirror = mirror;
    /* Without a subscription there is no stored position. */
    const bool named = out->subscription.size > 0 ? fields_name_valid(out->subscription) : !stored;
    return named ? OK : ERR_FORMAT;
}

enum err live_ask_read(struct live_ask *out, struct bytes message) {
    static const struct schema *(*const forms[])(void) = {
        [LIVE_ACK] = live_ack_schema, [LIVE_STILL] = live_alive_schema, [LIVE_BYE] = live_bye_schema};
    if (message.size > LIVE_ASK_BYTES_MAX) return ERR_FORMAT;
    for (int kind = LIVE_ACK; kind <= LIVE_BYE; kind++) {
        if (schema_read(out, forms[kind](), message) != OK) continue;
        out->kind = (enum live_ask_kind)kind;
        return OK;
    }
    return hello_read(out, message);
}

/* --- writing --- */

SCHEMA_OF(live_welcome, fetch_position, WORD("welcome"), UINT(cursor), UINT(gone), IS(LIVE_VERSION), IS(LIVE_ALIVE_MS),
          IS(LIVE_DEAD_MS));
SCHEMA_OF(live_reset, fetch_position, WORD("reset"), UINT(cursor), UINT(gone));
SCHEMA_OF(live_still, fetch_position, WORD("still"), UINT(cursor), UINT(gone));
SCHEMA_NAMED(live_object, live_object, SCHEMA_SHORT, 10, NULL, WORD("object"), UINT(position.cursor), UINT(position.gone),
             UINT(added_us), STR(label), STR(author), STR(id), STR(type), UINT(versions), STR(text), STR(verdict), STR(reason));
SCHEMA(live_withdrawn, WORD("withdrawn"), UINT(position.cursor), UINT(position.gone), UINT(moment_us), STR(label), STR(author),
       STR(id), STR(type), UINT(cursor), STR(cause));

void live_write_object(struct buf *out, const struct live_object *object) {
    struct buf text = {0};
    struct live_object written = *object;
    buf_put(&text, object->text);
    oneline(&text, 0);
    written.text = bytes_of_buf(&text);
    out->failed |= text.failed;
    (void)schema_write(out, live_object_schema(), &written);
    buf_free(&text);
}

void live_write_error(struct buf *out, const char *code, const char *text) {
    pack_write_array(out, 3);
    pack_write_str(out, bytes_of_text("error"));
    pack_write_str(out, bytes_of_text(code));
    pack_write_str(out, bytes_of_text(text));
}
