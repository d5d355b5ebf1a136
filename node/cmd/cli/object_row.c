#include "node/cmd/cli/object_row.h"

#include "node/cmd/cli/print.h"
#include "node/cmd/cli/terminal.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"
#include "node/formats/values/stixid.h"

#define ID_DIGITS 8

struct bytes object_row_id(struct bytes id) {
    const struct bytes type = stixid_type(id);
    return type.size > 0 ? bytes_of(id.data + type.size + strlen("--"), ID_DIGITS) : id;
}

static void note_put(struct buf *notes, const char *words, struct bytes text) {
    if (text.size == 0) return;
    buf_put_format(notes, "%s%s", notes->size > 0 ? "; " : "", words);
    print_safe(notes, text);
}

void object_row_notes(struct buf *out, const struct answer *answer) {
    SCOPED struct buf notes = {}, conditions = {}, roles = {};
    answer_conditions(&conditions, answer);
    if (answer->item.marks.size > 0) roles_text(&roles, roles_of(answer->item.text));
    note_put(&notes, "BEWARE: ", bytes_of_text(answer->problem ? answer->problem : ""));
    note_put(&notes, "", bytes_of_text(answer->item.revoked ? "revoked by its author" : ""));
    note_put(&notes, "its author is ", answer->standing);
    note_put(&notes, "ROLE: ", bytes_of_buf(&roles));
    note_put(&notes, "via ", answer->via);
    note_put(&notes, "came by the one-way link ", answer->link);
    if (conditions.size > 0 && notes.size > 0) buf_put_text(&notes, "; ");
    buf_put(&notes, bytes_of_buf(&conditions));
    buf_put(out, bytes_of_buf(&notes));
    out->failed |= notes.failed || conditions.failed || roles.failed;
}

void object_row_put(struct buf *out, const struct answer *answer) {
    SCOPED struct buf notes = {};
    print_when(out, answer->arrived_ms);
    buf_put_u8(out, '\t');
    print_safe(out, answer->author);
    buf_put_format(out, "\t%s\t", tlp_name(answer->tlp));
    print_safe(out, object_row_id(answer->item.id));
    buf_put_u8(out, '\t');
    if (!bytes_equal_text(answer->item.type, "indicator")) {
        print_safe(out, bytes_of_text(title_of_type(&(struct title){""}, answer->item.type)));
        buf_put_text(out, ": ");
    }
    print_safe(out, bytes_of_text(TITLE_OF(&answer->item)));
    object_row_notes(&notes, answer);
    if (notes.size > 0) buf_put_format(out, "\n  %.*s", (int)notes.size, (const char *)notes.data);
    buf_put_u8(out, '\n');
    out->failed |= notes.failed;
}

void object_block_put(struct buf *out, const struct answer *answer) {
    const size_t start = out->size;
    (terminal_present() ? answer_facts : answer_block)(out, answer);
    terminal_foreign(out, start);
    if (terminal_present()) buf_put_u8(out, '\n');
}
