#include "node/engine/base/policy/barred.h"

#include "node/base/fields.h"

#include <string.h>

static bool is_among(struct bytes keys, struct bytes key) {
    while (keys.size > 0)
        if (bytes_equal(fields_split(&keys, '\n'), key)) return true;
    return false;
}

void barred_lines_drop(const struct engine *engine, enum access_file file, struct buf *text) {
    const struct buf *keys = &barred_of(engine)->keys[file];
    size_t kept = 0;
    if (keys->size == 0 && !keys->failed) return;
    for (struct bytes rest = bytes_of_buf(text); !keys->failed && rest.size > 0;) {
        const struct bytes from = rest, line = fields_split(&rest, '\n');
        if (is_among(bytes_of_buf(keys), access_key(line, access_kind(file)->key_fields))) continue;
        memmove(text->data + kept, from.data, from.size - rest.size);
        kept += from.size - rest.size;
    }
    text->size = kept;
}

const char *barred_sending(const struct engine *engine) {
    if (barred_of(engine)->access) return "this node has no room for a change of access from another node of this agency";
    return barred_of(engine)->policy ? "this node cannot apply the policy of another node of this agency" : NULL;
}

void barred_free(struct engine *engine) {
    for (size_t file = 0; file < ACCESS_FILE_END; file++) buf_free(&barred_of(engine)->keys[file]);
}
