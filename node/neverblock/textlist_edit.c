#include "node/neverblock/textlist_edit.h"

#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/values/observable.h"
#include "node/neverblock/textlist.h"

#include <string.h>

struct entry {
    struct observable value;
    bool tree; /* with all names below it */
};

/* One pass over the text. */
struct edit {
    struct entry wanted;
    bool adding;
    struct arena arena, scratch;
    struct buf out;
    size_t entries, exceptions; /* of the wanted value */
    struct bytes list;          /* the name in the last "# list:" line */
};

static enum err entry_read(struct entry *out, struct bytes text, struct arena *arena, const char **reason) {
    out->tree = text.size > 2 && text.data[0] == '*' && text.data[1] == '.';
    return textlist_value(&out->value, out->tree ? bytes_of(text.data + 2, text.size - 2) : text, arena, reason);
}

static bool is_wanted(struct edit *edit, struct bytes text) {
    struct entry entry;
    const char *reason;
    arena_reset(&edit->scratch);
    return text.size > 0 && entry_read(&entry, text, &edit->scratch, &reason) == OK && entry.tree == edit->wanted.tree &&
           entry.value.kind == edit->wanted.value.kind && bytes_equal(entry.value.value, edit->wanted.value.value);
}

/* Copies the line's values, without the wanted one when that is being removed. False: no value is left. */
static bool values_copy(struct edit *edit, struct bytes values) {
    const size_t start = edit->out.size;
    const struct bytes whole = values;
    size_t kept = 0, found = 0;
    for (bool first = true; values.size > 0; first = false) {
        const struct bytes field = fields_split(&values, ','), value = textlist_field(field, first && values.size > 0);
        const bool wanted = is_wanted(edit, value);
        found += wanted;
        if (wanted) continue;
        kept += value.size > 0;
        if (edit->out.size > start) buf_put_u8(&edit->out, ',');
        buf_put(&edit->out, field);
    }
    edit->entries += found;
    if (found > 0 && !edit->adding) return kept > 0;
    edit->out.size = start;
    buf_put(&edit->out, whole);
    return true;
}

/* `line` has its line end. A line that loses its last value goes with its comment. */
static void line_copy(struct edit *edit, struct bytes line) {
    const size_t start = edit->out.size;
    size_t size = 0;
    struct bytes rest;
    while (size < line.size && !strchr("#\r\n", line.data[size])) size++;
    const struct bytes values = bytes_of(line.data, size);
    bool stays = true;
    if (textlist_heading(line, &rest)) edit->list = rest;
    if (textlist_exception(values, &rest)) {
        stays = !edit->adding || !is_wanted(edit, rest);
        edit->exceptions += !stays;
        buf_put(&edit->out, values);
    } else {
        stays = values_copy(edit, values);
    }
    buf_put(&edit->out, bytes_of(line.data + size, line.size - size));
    if (!stays) edit->out.size = start;
}

static enum err edit_run(struct edit *edit, struct bytes text, struct bytes value, const char **reason) {
    *reason = "give one name, address or network";
    for (size_t i = 0; i < value.size; i++)
        if (value.data[i] <= ' ' || value.data[i] == '#' || value.data[i] == ',') return ERR_SYNTAX;
    const enum err err = value.size > 0 ? entry_read(&edit->wanted, value, &edit->arena, reason) : ERR_SYNTAX;
    if (err != OK) return err == ERR_MEMORY ? err : ERR_SYNTAX;
    *reason = "\"*.\" stands before a name, not before an address";
    if (edit->wanted.tree && edit->wanted.value.kind != OBSERVABLE_DOMAIN) return ERR_SYNTAX;
    const size_t mark = text.size >= 3 && memcmp(text.data, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    buf_put(&edit->out, bytes_of(text.data, mark));
    for (size_t at = mark, size; at < text.size; at += size) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size = end ? (size_t)(end - text.data) + 1 - at : text.size - at;
        line_copy(edit, bytes_of(text.data + at, size));
    }
    return OK;
}

static enum err edit_end(struct edit *edit, struct buf *text, enum err err) {
    if (err == OK) err = buf_result(&edit->out);
    buf_free(err == OK ? text : &edit->out);
    if (err == OK) *text = edit->out;
    arena_free(&edit->arena);
    arena_free(&edit->scratch);
    return err;
}

enum err textlist_add(struct buf *text, struct bytes value, const char *list, const char *note, const char **reason) {
    struct edit edit = {.adding = true};
    const char *line_end = text->size > 0 && memchr(text->data, '\r', text->size) ? "\r\n" : "\n";
    enum err err = edit_run(&edit, bytes_of_buf(text), value, reason);
    if (err == OK && edit.entries > 0 && edit.exceptions == 0) err = ERR_EXISTS;
    if (err != OK || edit.entries > 0) return edit_end(&edit, text, err);
    if (edit.out.size > 0 && edit.out.data[edit.out.size - 1] != '\n') buf_put_text(&edit.out, line_end);
    if (edit.list.size > 0 && !bytes_equal_text(edit.list, list))
        buf_put_format(&edit.out, "%s# list: %s%s", line_end, list, line_end);
    buf_put(&edit.out, value);
    buf_put_format(&edit.out, "%s%s%s", note[0] ? "  # " : "", note, line_end);
    return edit_end(&edit, text, OK);
}

enum err textlist_remove(struct buf *text, struct bytes value, const char **reason) {
    struct edit edit = {0};
    const enum err err = edit_run(&edit, bytes_of_buf(text), value, reason);
    return edit_end(&edit, text, err == OK && edit.entries == 0 ? ERR_NOT_FOUND : err);
}

enum err textlist_each(struct bytes text, textlist_visitor *each, void *context) {
    struct arena arena = {0};
    SCOPED struct buf spelled = {0};
    if (bytes_begins(text, "\xef\xbb\xbf")) text = bytes_of(text.data + 3, text.size - 3);
    while (text.size > 0 && !spelled.failed) {
        struct bytes note = fields_split(&text, '\n'), values = fields_split(&note, '#'), freed;
        if (textlist_exception(values, &freed)) continue;
        for (bool first = true; values.size > 0 && !spelled.failed; first = false) {
            const struct bytes field = fields_split(&values, ','), value = textlist_field(field, first && values.size > 0);
            struct entry entry;
            const char *reason;
            arena_reset(&arena);
            buf_clear(&spelled);
            const enum err err = value.size > 0 ? entry_read(&entry, value, &arena, &reason) : ERR_SYNTAX;
            spelled.failed |= err == ERR_MEMORY;
            if (err != OK || (entry.tree && entry.value.kind != OBSERVABLE_DOMAIN)) continue;
            buf_put_text(&spelled, entry.tree ? "*." : "");
            observable_text(&spelled, entry.value);
            if (!spelled.failed) each(context, bytes_of_buf(&spelled), bytes_trimmed(note));
        }
    }
    const enum err err = buf_result(&spelled);
    arena_free(&arena);
    return err;
}
