#include "node/cmd/cli/print_lines.h"

#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/base/texts.h"
#include "node/cmd/cli/terminal.h"

#include <stdlib.h>

void print_lines(struct buf *out, int indent, struct bytes text) {
    const size_t room = 4 * text.size + 1;
    const size_t start = out->size;
    char *safe = malloc(room);
    out->failed |= !safe;
    for (int blanks = 0; safe && text.size > 0; blanks = indent) {
        const size_t size = log_escape(safe, room, bytes_trimmed_of(fields_split(&text, '\n'), "\r"));
        buf_put_format(out, "%*s", size > 0 ? blanks : 0, "");
        buf_put_raw(out, safe, size);
        buf_put_u8(out, '\n');
    }
    terminal_foreign(out, start);
    free(safe);
}

size_t print_escape(char *out, size_t room, struct bytes text) {
    SCOPED struct buf line = {};
    if (!terminal_present()) return log_escape(out, room, text);
    for (size_t i = 0; i < text.size && line.size < room; i++) {
        const bool gap = text.data[i] == '\n' || text.data[i] == '\r' || text.data[i] == '\t';
        if (!gap || (line.size > 0 && line.data[line.size - 1] != ' ')) buf_put_u8(&line, gap ? ' ' : text.data[i]);
    }
    return log_escape(out, room, line.failed ? text : bytes_of_buf(&line));
}
