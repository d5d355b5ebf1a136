#include "node/cmd/cli/print_lines.h"

#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/base/texts.h"

#include <stdlib.h>

void print_lines(struct buf *out, int indent, struct bytes text) {
    const size_t room = 4 * text.size + 1;
    char *safe = malloc(room);
    out->failed |= !safe;
    for (int blanks = 0; safe && text.size > 0; blanks = indent) {
        const size_t size = log_escape(safe, room, bytes_trimmed_of(fields_split(&text, '\n'), "\r"));
        buf_put_format(out, "%*s", size > 0 ? blanks : 0, "");
        buf_put_raw(out, safe, size);
        buf_put_u8(out, '\n');
    }
    free(safe);
}
