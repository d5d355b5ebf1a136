#include "node/engine/recall/parts.h"

#include "gossip/statements/inquiry.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/request_object.h"

static uint64_t mark_of(const struct parts *parts, struct object_name name) {
    uint8_t both[16];
    put_be64(both, inflight_mark_of(&parts->names, bytes_of(name.author, AGENCY_ID_BYTES)));
    put_be64(both + 8, inflight_mark_of(&parts->names, name.id));
    return inflight_mark_of(&parts->names, bytes_of(both, sizeof both));
}

void parts_add(struct parts *parts, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], const struct item *whole) {
    struct buf content = {0};
    struct inquiry request;
    uint32_t count = file_object_parts(&content, whole);
    if (bytes_equal_text(whole->type, INQUIRY_TYPE) && inquiry_read(&request, whole->text)) {
        buf_put(&content, request.attached.values);
        pack_write_str(&content, request_object_id((char[REQUEST_OBJECT_ID_BYTES]){0}, whole->id));
        count = request.attached.count + 1;
    }
    if (parts->count == 0 && count > 0) random_bytes(&engine->random, parts->names.key, sizeof parts->names.key);
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&content));
    for (uint32_t i = 0; i < count; i++) {
        const struct object_name name = {author, pack_read_str(&ids)};
        if (name.id.size == 0 || name.id.size > ITEM_ID_BYTES_MAX || !inflight_add(&parts->names, mark_of(parts, name))) continue;
        pack_write_str(&parts->ids, name.id);
        parts->ids.failed |= !inflight_has(&parts->names, mark_of(parts, name));
        parts->count++;
    }
    parts->ids.failed |= content.failed;
    buf_free(&content);
}

bool parts_have(const struct parts *parts, struct object_name name) {
    return parts->count > 0 && inflight_has(&parts->names, mark_of(parts, name));
}

void parts_free(struct parts *parts) {
    buf_free(&parts->ids);
    inflight_free(&parts->names);
}
