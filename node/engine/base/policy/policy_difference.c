#include "node/engine/base/policy/policy_difference.h"

#include "node/base/fields.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/policy_gain.h"
#include "node/formats/yaml/yaml_table.h"

#include <string.h>

#define DEPTH_MAX 4
#define INDENT    2

/* Appends one line for each setting of the policy file, prefixed with the keys of its enclosing sections: "exits: taxii: {...}".
   False: the file is invalid. */
static bool lines_put(struct buf *out, struct bytes file) {
    struct policy_settings *settings = policy_text_parse(file);
    struct bytes keys[DEPTH_MAX] = {0};
    SCOPED struct buf printed = {0};
    if (!settings) return false;
    yaml_table_print(&printed, policy_table(), settings);
    for (struct bytes rest = bytes_of_buf(&printed); rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        size_t blanks = 0;
        while (blanks < line.size && line.data[blanks] == ' ') blanks++;
        const size_t depth = blanks / INDENT < DEPTH_MAX ? blanks / INDENT : DEPTH_MAX - 1;
        if (blanks == line.size) continue;
        keys[depth] = bytes_of(line.data + blanks, line.size - blanks);
        if (line.data[line.size - 1] == ':') continue;
        for (size_t i = 0; i <= depth; i++) {
            buf_put(out, keys[i]);
            buf_put_u8(out, i < depth ? ' ' : '\n');
        }
    }
    const bool whole = !printed.failed && !out->failed;
    policy_text_free(settings);
    return whole;
}

static bool has_line(struct bytes lines, struct bytes line) {
    while (lines.size > 0)
        if (bytes_equal(fields_split(&lines, '\n'), line)) return true;
    return false;
}

static void lacking_put(struct buf *out, size_t start, char sign, struct bytes lines, struct bytes other) {
    while (lines.size > 0) {
        const struct bytes line = fields_split(&lines, '\n');
        if (has_line(other, line)) continue;
        buf_put_format(out, "%s%c ", out->size > start ? "; " : "", sign);
        buf_put(out, line);
    }
}

void policy_difference(struct buf *out, struct bytes before, struct bytes after) {
    const size_t start = out->size;
    SCOPED struct buf old = {0}, new = {0};
    if (lines_put(&old, before) && lines_put(&new, after)) {
        lacking_put(out, start, '+', bytes_of_buf(&new), bytes_of_buf(&old));
        lacking_put(out, start, '-', bytes_of_buf(&old), bytes_of_buf(&new));
    } else {
        buf_put_text(out, "the change cannot be shown: one of the two files is invalid");
    }
}
