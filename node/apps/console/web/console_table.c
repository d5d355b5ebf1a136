#include "node/apps/console/web/console_table.h"

#include "node/base/fields.h"
#include "node/formats/json/document_map.h"

const char *console_table_choose(struct column_choices *choices, const struct console_ask *ask) {
    const struct bytes wanted = console_text(ask, "layout");
    for (struct bytes rest = console_text(ask, "columns"); rest.size > 0; choices->count++) {
        if (choices->count == COLUMN_CHOICES_MAX) return "at most 64 columns can be corrected";
        if (!column_choice_read(&choices->list[choices->count], fields_split(&rest, ',')))
            return "columns: give NUMBER=KIND, such as 2=domain";
    }
    choices->rows = console_text(ask, "rows");
    const struct table_layout *layout = wanted.size > 0 ? layouts_find(choices->layouts, wanted) : NULL;
    if (layout) layout_choose(choices, layout);
    return layout || wanted.size == 0 ? NULL : "the node has no layout of this name";
}

void console_table_free(struct console_table *table) { buf_free(&table->json); }

void console_table_note(struct console_table *table, const struct column_choices *choices, const struct table *read) {
    struct json_out json = json_out_of(&table->json);
    struct buf file = {0};
    if (table->tables++ > 0) return;
    buf_clear(&table->json);
    if (!read->refused) layout_print(&file, read, choices);
    json_out_object(&json);
    json_out_keys(&json, KEY("named", (bool)(read->names_line > 0)), KEY("refused", read->refused),
                  KEY("layout", read->layout ? read->layout->name : ""), KEY("file", bytes_of_buf(&file)));
    buf_free(&file);
    json_out_key(&json, "columns");
    json_out_array(&json);
    for (const struct table_column *column = read->columns; column < read->columns + read->count; column++) {
        char word[COLUMN_WORD_BYTES];
        json_out_map(&json, KEY("name", column->name), KEY("kind", column_word(word, column->column)),
                     KEY("filled", column->filled));
    }
    json_out_array_end(&json);
    json_out_key(&json, "layouts");
    json_out_array(&json);
    for (size_t i = 0; i < choices->layouts->count; i++) json_out_text(&json, choices->layouts->list[i].name);
    json_out_array_end(&json);
    json_out_key(&json, "kinds");
    json_out_array(&json);
    for (size_t i = 0; column_word_at(i); i++) json_out_text(&json, column_word_at(i));
    json_out_array_end(&json);
    json_out_object_end(&json);
}

void console_table_put(struct json_out *json, const struct console_table *table) {
    if (table->tables != 1 || table->json.failed) return;
    json_out_key(json, "table");
    json_out_raw(json, bytes_of_buf(&table->json));
}
