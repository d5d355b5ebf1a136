#include "node/client/freed.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/json/json_out.h"

#define LINES_BYTES_MAX 16384
#define MORE            "further values\n"

static thread_local struct buf *heard;

void freed_listen(struct buf *lines) { heard = lines; }

struct bytes freed_lines(void) {
    return heard ? bytes_of_buf(heard) : bytes_of(NULL, 0);
}

static bool is_known(struct bytes line) {
    for (struct bytes rest = freed_lines(); rest.size > 0;)
        if (bytes_equal(fields_split(&rest, '\n'), line)) return true;
    return false;
}

void freed_note(struct bytes lines) {
    while (heard && lines.size > 0 && heard->size < LINES_BYTES_MAX) {
        const struct bytes line = fields_split(&lines, '\n');
        if (is_known(line)) continue;
        buf_put_format(heard, "%.*s\n", (int)line.size, (const char *)line.data);
        if (heard->size >= LINES_BYTES_MAX) buf_put_text(heard, MORE);
    }
}

void freed_add(struct buf *object) {
    if (freed_lines().size == 0 || !bytes_ends(bytes_of_buf(object), "}")) return;
    object->size--;
    struct json_out json = {object, !bytes_ends(bytes_of_buf(object), "{")};
    json_out_key(&json, "freed");
    json_out_array(&json);
    for (struct bytes rest = freed_lines(); rest.size > 0;) json_out_string(&json, fields_split(&rest, '\n'));
    json_out_array_end(&json);
    json_out_object_end(&json);
}
