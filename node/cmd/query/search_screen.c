#include "node/cmd/query/search_screen.h"

#include "node/cmd/cli/object_row.h"
#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/stix/title.h"

#include <inttypes.h>

#define ROWS_MAX 20

bool search_screen_wanted(const struct invocation *invocation) {
    return terminal_present() && !command_has(invocation, "details") && !command_has(invocation, "explain");
}

bool search_screen_in_full(const struct answer *answer) {
    return answer->status.count > 0 || bytes_equal_text(answer->item.type, "identity");
}

void search_screen_add(struct search_screen *screen, const struct answer *answer, const char *value, struct bytes words) {
    SCOPED struct buf notes = {}, about = {};
    const char *title = TITLE_OF(&answer->item);
    if (search_screen_in_full(answer)) {
        object_block_put(&screen->blocks, answer);
        return;
    }
    if (screen->rows.count == ROWS_MAX) {
        screen->left_out++;
        return;
    }
    if (!bytes_equal_text(answer->item.type, "indicator"))
        buf_put_format(&about, "%s: %s", title_of_type(&(struct title){""}, answer->item.type), title);
    else if (strcmp(title, value) != 0)
        buf_put_text(&about, title);
    object_row_notes(&notes, answer);
    for (size_t i = 0; i < notes.size; i++)
        if (notes.data[i] == SCREEN_GLUE) notes.data[i] = ' ';
    const struct bytes said = bytes_equal_text(words, title) || strstr(title, value) ? bytes_of(nullptr, 0) : words;
    document_row(&screen->rows, KEY("from", answer->author), KEY("label", tlp_name(answer->tlp)),
                 KEY("reported_ms", answer->item.modified_ms ? answer->item.modified_ms : answer->arrived_ms),
                 KEY("id", object_row_id(answer->item.id)), KEY("object", bytes_of_buf(&about)), KEY("says", said),
                 KEY("note", bytes_of_buf(&notes)));
    screen->rows.values.failed |= notes.failed || about.failed;
}

void search_screen_put(struct buf *out, const struct search_screen *screen, const char *value, uint64_t count) {
    SCOPED struct buf table = {};
    if (!screen->headed) {
        print_safe(out, bytes_of_text(value));
        if (count == 0) buf_put_text(out, ": no object found\n");
        if (count > 0) buf_put_format(out, ": %" PRIu64 " object%s found\n", count, count == 1 ? "" : "s");
    }
    document_map(&table, KEY("rows", (struct document_rows *)(uintptr_t)&screen->rows));
    print_table(out, bytes_of_buf(&table), "rows", "from, label, reported: reported_ms, id, object, it says: says, note", nullptr);
    if (screen->left_out > 0) buf_put_format(out, "and %" PRIu64 " more: --details shows all\n", screen->left_out);
    if (screen->blocks.size > 0) buf_put_u8(out, '\n');
    buf_put(out, bytes_of_buf(&screen->blocks));
    out->failed |= table.failed || screen->blocks.failed;
}

void search_screen_free(struct search_screen *screen) {
    buf_free(&screen->rows.values);
    buf_free(&screen->blocks);
}
