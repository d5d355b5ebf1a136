#include "node/engine/base/runtime/request.h"

#include "gossip/codec/pack.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#define RECORD_BYTES_MAX 32768 /* upper limit on the size of any request's decoded struct */

bool request_record(const struct request *request, struct frame *frame) {
    static alignas(max_align_t) uint8_t record[RECORD_BYTES_MAX];
    static const uint8_t empty = 0x90;
    struct bytes body = frame->body.size > 0 ? frame->body : bytes_of(&empty, 1);
    if (!request->table) return true;
    assert(request->table()->bytes <= sizeof record);
    frame->record = record;
    return schema_read(record, request->table(), body) == OK;
}

/* --- looking up a request in the table --- */

static bool is_text(const struct pack_reader *reader) {
    uint8_t first = reader->cursor.left > 0 ? *reader->cursor.at : 0;
    return (first >= 0xa0 && first <= 0xbf) || (first >= 0xd9 && first <= 0xdb);
}

const struct request *request_find(const struct request *table, const struct frame *frame) {
    struct pack_reader reader = pack_reader_of(frame->body);
    char number[24] = "";
    struct bytes verb = bytes_of_text(number);
    while (table->type != 0 && table->type != frame->type) table++;
    if (table->type != 0 && table->verb && pack_read_array(&reader) > 0) {
        if (is_text(&reader))
            verb = pack_read_str(&reader);
        else {
            snprintf(number, sizeof number, "%llu", (unsigned long long)pack_read_uint(&reader));
            verb = bytes_of_text(number);
        }
    }
    for (; table->type != 0; table++)
        if (table->type == frame->type && (!table->verb || bytes_equal_text(verb, table->verb))) return table;
    return NULL;
}

/* Appends as much of a name as fits, whole characters only. */
static void about_add(char out[static REQUEST_ABOUT_BYTES], struct bytes text) {
    size_t at = strlen(out), room = REQUEST_ABOUT_BYTES - at;
    if (text.size == 0 || room < 2) return;
    if (at > 0) {
        out[at++] = ' ';
        room--;
    }
    if (text.size >= room) {
        text.size = room - 1;
        while (text.size > 0 && (text.data[text.size] & 0xc0) == 0x80) text.size--;
    }
    memcpy(out + at, text.data, text.size);
    out[at + text.size] = 0;
}

void request_about(char out[static REQUEST_ABOUT_BYTES], const struct request *request, struct bytes body) {
    struct pack_reader reader = pack_reader_of(body);
    uint32_t fields = pack_read_array(&reader),
             names = request->flags & REQUEST_NAMES ? fields : (request->flags & REQUEST_NAME) != 0;
    out[0] = 0;
    if (request->verb && fields-- > 0) {
        if (is_text(&reader))
            (void)pack_read_str(&reader);
        else
            (void)pack_read_uint(&reader);
    }
    for (uint32_t i = 0; i < fields && i < names && is_text(&reader); i++) about_add(out, pack_read_str(&reader));
}
