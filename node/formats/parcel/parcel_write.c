#include "node/formats/parcel/parcel.h"

#include "gossip/codec/schema_table.h"
#include "node/formats/json/document_map.h"

SCHEMA(parcel_name, FIXED(id), CHARS(name), BOOL(group), UINT(ceiling, 0, TLP_RED), UINT(starts_ms), UINT(ends_ms));

static void count_put(struct buf *out, uint64_t count, bool skips) {
    static const char letters[] = PARCEL_LETTERS;
    if (count >= PARCEL_LETTER_BASE) buf_put_decimal(out, count / PARCEL_LETTER_BASE);
    buf_put_u8(out, (uint8_t)letters[count % PARCEL_LETTER_BASE + (skips ? PARCEL_LETTER_BASE : 0)]);
}

void parcel_cursors_write(struct buf *out, const struct spans *cursors) {
    uint64_t at = 0;
    for (size_t i = 0; i < cursors->count; i++) {
        if (cursors->list[i].from - at != 1) count_put(out, cursors->list[i].from - at, true);
        count_put(out, cursors->list[i].until - cursors->list[i].from, false);
        at = cursors->list[i].until;
    }
}

static void cursors_put(struct json_out *json, const char *key, const struct spans *cursors) {
    json_out_key(json, key);
    json_out_raw(json, bytes_of_text("\""));
    parcel_cursors_write(json->out, cursors);
    buf_put_u8(json->out, '"');
}

static void line_end(struct json_out *json) {
    json_out_object_end(json);
    buf_put_u8(json->out, '\n');
}

void parcel_head_write(struct buf *out, const struct parcel_head *head) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("comity_parcel", 1u), KEY_HEX("link", head->link, PARCEL_LINK_BYTES), KEY("series", head->series),
                  KEY("number", head->number), KEY("written_ms", head->written_ms), KEY("heartbeat_ms", head->heartbeat_ms));
    json_out_key(&json, "names");
    json_out_array(&json);
    for (size_t i = 0; i < head->name_count; i++) {
        const struct parcel_name *name = &head->names[i];
        json_out_map(&json, KEY_HEX("id", name->id, sizeof name->id), KEY("name", name->name),
                     KEY_IF(name->group, KEY("ceiling", tlp_name(name->ceiling))),
                     KEY_IF(name->group, KEY("starts_ms", name->starts_ms)), KEY_IF(name->group, KEY("ends_ms", name->ends_ms)));
    }
    json_out_array_end(&json);
    cursors_put(&json, "inventory", &head->inventory);
    cursors_put(&json, "unread", &head->unread);
    cursors_put(&json, "erased", &head->erased);
    cursors_put(&json, "expired", &head->expired);
    line_end(&json);
}

bool parcel_value_is_text(enum observable_kind kind) {
    return kind == OBSERVABLE_DOMAIN || kind == OBSERVABLE_URL || kind == OBSERVABLE_EMAIL || kind == OBSERVABLE_TEXT;
}

static void on_nesting(void *context, bool object) {
    (void)context;
    (void)object;
}

static void on_text(void *context, struct bytes text) {
    (void)context;
    (void)text;
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    (void)scalar;
    on_text(context, number);
}

struct jsonwalk *parcel_checker_new(void) {
    static const struct jsonwalk_events events = {on_nesting, on_nesting, on_text, on_text, on_scalar};
    return jsonwalk_new(&events);
}

void parcel_object_write(struct buf *out, struct jsonwalk *checker, const struct parcel_object *object, const struct item *item) {
    struct jsonwalk_fault fault;
    struct json_out json = json_out_of(out);
    const struct bytes text = item->text;
    const bool line = !memchr(text.data, '\n', text.size) && jsonwalk_run(checker, text, NULL, &fault) == OK;
    json_out_object(&json);
    json_out_keys(&json, KEY("cursor", object->cursor), KEY("author", object->author), KEY("arrived_ms", object->arrived_ms),
                  KEY_IF(object->renewed_ms != 0, KEY("renewed_ms", object->renewed_ms)), KEY("type", item->type),
                  KEY("id", item->id), KEY("label", tlp_name(item->tlp)), KEY("modified_ms", item->modified_ms),
                  KEY_IF(item->valid_until_ms != 0, KEY("valid_until_ms", item->valid_until_ms)),
                  KEY_IF(item->revoked, KEY("revoked", item->revoked)),
                  KEY_IF(item->marks.size > 0, KEY_HEX("marks", item->marks.data, item->marks.size)),
                  KEY_IF(!line, KEY_HEX("text", text.data, text.size)));
    json_out_key(&json, "values");
    json_out_array(&json);
    for (const struct observable *each = item->observables; each < item->observables + item->observable_count; each++) {
        json_out_text(&json, observable_kind_name(each->kind));
        (parcel_value_is_text(each->kind) ? json_out_string : json_out_hex)(&json, each->value);
    }
    json_out_array_end(&json);
    line_end(&json);
    if (!line) return;
    buf_put(out, text);
    buf_put_u8(out, '\n');
}

void parcel_renewal_write(struct buf *out, const struct parcel_renewal *renewal) {
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("renewed_ms", renewal->renewed_ms));
    cursors_put(&json, "cursors", &renewal->cursors);
    line_end(&json);
}
