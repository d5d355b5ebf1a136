#define _GNU_SOURCE /* FNM_CASEFOLD */
#include "node/formats/table/layouts.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/json/json_out.h"
#include "node/formats/markings/scheme.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/yaml/yaml_table.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>

#define KEY_BYTES   160
#define VICTIMS     "victims"
#define ALWAYS      " always"
#define DAY_FIRST   "day-first"
#define MONTH_FIRST "month-first"

void layouts_free(struct layouts *layouts) {
    for (size_t i = 0; i < layouts->count; i++) free(layouts->list[i].columns);
    free(layouts->list);
    arena_free(&layouts->arena);
    *layouts = (struct layouts){0};
}

bool layout_name_good(struct bytes name) {
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] == 0 || !strchr("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_", name.data[i]))
            return false;
    return name.size > 0 && name.size < LAYOUT_NAME_BYTES && name.data[0] != '-';
}

void layout_name_kept(char out[static LAYOUT_NAME_BYTES], const char *list) {
    snprintf(out, LAYOUT_NAME_BYTES, "fetch-%.58s", list);
    for (char *dot = out; (dot = strchr(dot, '.'));) *dot = '_';
}

const struct table_layout *layouts_find(const struct layouts *layouts, struct bytes name) {
    for (size_t i = 0; i < layouts->count; i++)
        if (bytes_equal_text(name, layouts->list[i].name)) return &layouts->list[i];
    return NULL;
}

void layout_choose(struct column_choices *choices, const struct table_layout *layout) {
    choices->layout = layout;
    if (choices->rows.size == 0) choices->rows = layout->rows;
}

/* --- the file --- */

struct draft {
    struct layouts *layouts;
    struct table_layout layout;
    char files[256], rows[KEY_BYTES], dates[16], about[16];
    bool of_victims, of_attackers; /* a column has a word that only such a layout knows */
    bool failed;                   /* memory ran out */
};

static const char *kept(struct draft *draft, const char *text) {
    const struct bytes copy = arena_copy(&draft->layouts->arena, bytes_of(text, strlen(text) + 1));
    draft->failed |= copy.size == 0;
    return copy.size > 0 ? (const char *)copy.data : "";
}

static bool column_read(struct yaml_tree *tree, const struct yaml_node *node, struct draft *draft) {
    struct table_layout *layout = &draft->layout;
    struct layout_column column = {.always = text_ends(node->text, ALWAYS)};
    char key[KEY_BYTES];
    if (!yaml_tree_want(tree, node, YAML_VALUE)) return false;
    if (!fold_scripts(key, sizeof key, bytes_of_text(node->key), false) || !key[0])
        return yaml_tree_refuse_key(tree, node, "name this column by its number");
    for (size_t i = 0; i < layout->count && layout->columns[i].key; i++)
        if (strcmp(layout->columns[i].key, key) == 0) return yaml_tree_refuse_key(tree, node, "this column is named twice");
    const struct bytes word = bytes_of(node->text, strlen(node->text) - (column.always ? strlen(ALWAYS) : 0));
    const bool kind = column_of_word(word, &column.column);
    column.word = affected_word(word);
    draft->of_victims |= !kind;
    draft->of_attackers |= column.word == AFFECTED_NO_WORD;
    if (!kind && column.word == AFFECTED_NO_WORD)
        return yaml_tree_refuse(tree, node, "this is no kind of column; write one such as value, ip, url, description or none");
    column.key = kept(draft, key);
    layout->columns[layout->count++] = column;
    return true;
}

static bool columns_read(struct yaml_tree *tree, const struct yaml_node *map, void *record) {
    struct draft *draft = record;
    if (!yaml_tree_want(tree, map, YAML_MAP)) return false;
    if (map->count == 0 || map->count > CSV_COLUMNS_MAX) return yaml_tree_refuse(tree, map, "name 1 to 256 columns");
    draft->layout.columns = calloc(map->count, sizeof *draft->layout.columns);
    if (!draft->layout.columns) return yaml_tree_refuse(tree, map, "%s", err_text(ERR_MEMORY));
    for (const struct yaml_node *node = map->first; node; node = node->next)
        if (!column_read(tree, node, draft)) return false;
    return true;
}

static YAML_TABLE(layout_table, draft, "key of a layout", NULL,
                  {
                      VERSION_1,
                      TEXT("about", about, .words = {"attackers", VICTIMS}),
                      TEXT("files", files, .such = "vendor-*.csv"),
                      TEXT("rows", rows, .such = "data.items"),
                      TEXT("dates", dates, .words = {DAY_FIRST, MONTH_FIRST}),
                      SPREAD("columns", .read = columns_read, .any = true, .needed = "{\"Finding\": value}"),
                  });

bool layouts_add(struct layouts *layouts, const char *name, const char *path, struct bytes yaml) {
    char message[YAML_TREE_ERROR_MAX] = "";
    struct draft draft = {.layouts = layouts};
    struct table_layout *layout = &draft.layout, *list = NULL;
    if (yaml_table_parse(&draft, layout_table(), yaml, path, message) == OK)
        list = array_room(layouts->list, layouts->count, &layouts->capacity, sizeof *list);
    if (list) layouts->list = list;
    layout->name = kept(&draft, name);
    layout->files = draft.files[0] ? kept(&draft, draft.files) : NULL;
    layout->rows = bytes_of_text(kept(&draft, draft.rows));
    if (draft.dates[0]) layout->dates = strcmp(draft.dates, DAY_FIRST) == 0 ? DATE_DAY_FIRST : DATE_MONTH_FIRST;
    layout->victims = strcmp(draft.about, VICTIMS) == 0;
    if (list && (layout->victims ? draft.of_attackers : draft.of_victims))
        snprintf(message, sizeof message, "%.100s: %s", path,
                 layout->victims ? "the kinds of a layout about victims are " AFFECTED_WORDS
                                 : "a column has a kind that needs the line \"about: victims\"");
    if (list && !message[0] && !draft.failed && layout->count > 0) {
        list[layouts->count++] = *layout;
        return true;
    }
    free(layout->columns);
    if (!message[0])
        snprintf(message, sizeof message, "%s: %s", path, list && !draft.failed ? "it is empty" : err_text(ERR_MEMORY));
    if (!layouts->fault[0]) (void)excerpt(layouts->fault, sizeof layouts->fault - EXCERPT_BYTES(0), bytes_of_text(message));
    return false;
}

void layouts_pack(struct buf *out, const char *file, struct bytes yaml, enum err err) {
    static const char full[] = "there may be 1,000 layouts, with 1 MiB together; delete those that are not used";
    pack_write_bin(out, bytes_of_text(file));
    pack_write_bin(out, err == OK ? yaml : bytes_of(NULL, 0));
    pack_write_bin(out, bytes_of_text(err == OK ? "" : err == ERR_LIMIT ? full : err_text(err)));
}

void layouts_unpack(struct layouts *layouts, struct bytes packed) {
    struct pack_reader reader = pack_reader_of(packed);
    for (size_t count = 0; reader.cursor.left > 0 && count <= LAYOUTS_MAX; count++) {
        const struct bytes file = pack_read_bin(&reader), yaml = pack_read_bin(&reader), fault = pack_read_bin(&reader);
        char name[LAYOUT_NAME_BYTES], path[sizeof LAYOUTS_FOLDER + LAYOUT_NAME_BYTES + sizeof LAYOUT_ENDING];
        text_cut_copy(name, sizeof name,
                      bytes_of(file.data, file.size > strlen(LAYOUT_ENDING) ? file.size - strlen(LAYOUT_ENDING) : 0));
        snprintf(path, sizeof path, LAYOUTS_FOLDER "/%s%s", name, name[0] ? LAYOUT_ENDING : "");
        if (fault.size == 0)
            (void)layouts_add(layouts, name, path, yaml);
        else if (!layouts->fault[0])
            snprintf(layouts->fault, sizeof layouts->fault, "%s: %.*s", path, (int)fault.size, (const char *)fault.data);
    }
}

/* --- fitting --- */

/* The names of a table's columns as they are compared; "" for one that has no name of its own. */
struct header {
    char keys[CSV_COLUMNS_MAX][KEY_BYTES];
    size_t count;
};

static void header_add(struct header *header, struct bytes name) {
    char *key = header->keys[header->count];
    if (!fold_scripts(key, KEY_BYTES, name, false) || strspn(key, "0123456789") == strlen(key)) key[0] = 0;
    /* No file of YAML could name it: it has U+FFFE, U+FFFF or bytes of no letter. */
    if (!pack_utf8_valid(bytes_of_text(key)) || strstr(key, "\xef\xbf")) key[0] = 0;
    for (size_t i = 0; i < header->count && key[0]; i++)
        if (strcmp(header->keys[i], key) == 0) key[0] = 0;
    header->count++;
}

static bool numbered(const char *key) { return strspn(key, "0123456789") == strlen(key); }

/* The index of the column with this key; header->count if there is none. */
static size_t header_find(const struct header *header, const char *key) {
    const unsigned long number = numbered(key) ? strtoul(key, NULL, 10) : 0;
    if (numbered(key)) return number >= 1 && number <= header->count ? number - 1 : header->count;
    size_t at = 0;
    while (at < header->count && strcmp(header->keys[at], key) != 0) at++;
    return at;
}

static bool width_fits(const struct table_layout *layout, size_t width) {
    return 3 * width >= 2 * layout->count && 3 * width <= 4 * layout->count;
}

/* How many columns the two share, if those are all that one of them has; otherwise 0. Numbers alone say nothing about a table, so
   such a layout is used only by its name. Without any of the layout's columns of values, the table is another source's. */
static size_t shared_count(const struct table_layout *layout, const struct header *header) {
    size_t shared = 0;
    bool named = false, values = layout->victims;
    for (size_t i = 0; i < layout->count && width_fits(layout, header->count); i++) {
        const char *key = layout->columns[i].key;
        const size_t at = header_find(header, key);
        if (at == header->count || (numbered(key) && header->keys[at][0])) continue;
        shared++;
        named |= !numbered(key);
        values |= layout->columns[i].column.use == COLUMN_VALUE || layout->columns[i].column.use == COLUMN_PERSON;
    }
    return named && values && (shared == layout->count || shared == header->count) ? shared : 0;
}

bool layout_fits_row(const struct column_choices *choices, const struct csvrow *row) {
    struct header header;
    const struct table_layout *list = choices->layout ? choices->layout : choices->layouts ? choices->layouts->list : NULL;
    const size_t count = choices->layout ? 1 : list ? choices->layouts->count : 0;
    header.count = 0;
    for (size_t i = 0; i < count && row->fault == CSVROW_GOOD; i++) {
        if (!width_fits(&list[i], row->field_count)) continue;
        while (header.count < row->field_count) header_add(&header, csvrow_field(row, header.count));
        if (shared_count(&list[i], &header) > 0) return true;
    }
    return false;
}

/* 0: it does not fit. More shared columns count first, then the same width, then the file's name. */
static size_t rank_of(const struct table_layout *layout, const struct header *header, const char *file) {
    const size_t shared = shared_count(layout, header), rank = 6 * shared + (layout->count == header->count ? 3 : 0);
    if (shared == 0) return 0;
    if (!file || !layout->files) return rank + 1;
    const char *base = strrchr(file, '/') ? strrchr(file, '/') + 1 : file;
    return rank + (fnmatch(layout->files, base, FNM_CASEFOLD) == 0 ? 2 : 0);
}

/* Finds the layout about victims, or about attackers, that fits best. */
static bool best_find(const struct table_layout **best, bool victims, const struct header *header,
                      const struct column_choices *choices, char reason[static TABLE_REASON_BYTES]) {
    const struct layouts *layouts = choices->layouts;
    const struct table_layout *rival = NULL;
    size_t most = 0, rivals = 0;
    for (size_t i = 0; layouts && i < layouts->count; i++) {
        const size_t rank = layouts->list[i].victims == victims ? rank_of(&layouts->list[i], header, choices->file) : 0;
        if (rank > most) {
            *best = &layouts->list[i];
            rivals = 0;
            most = rank;
        } else if (rank == most && rank > 0 && rivals++ == 0) {
            rival = &layouts->list[i];
        }
    }
    if (layouts && layouts->fault[0])
        snprintf(reason, TABLE_REASON_BYTES, "no table is read while a layout is broken: %.210s", layouts->fault);
    else if (rivals > 0)
        snprintf(reason, TABLE_REASON_BYTES,
                 ADVISED("the layouts \"%.40s\" and \"%.40s\"%s fit this header, and the file's name does not decide",
                         ": name one with --layout, or give each a pattern under \"files\""),
                 (*best)->name, rival->name, rivals > 1 ? " and others" : "");
    else
        return true;
    *best = NULL;
    return false;
}

static bool lacks(char reason[static TABLE_REASON_BYTES], const struct table_layout *layout, const struct layout_column *said) {
    snprintf(reason, TABLE_REASON_BYTES,
             "the table has no column \"%.80s\", which the layout \"%s\" reads: correct the layout, or use another", said->key,
             layout->name);
    return false;
}

/* --- applying --- */

bool layout_apply(struct table *table, const struct column_choices *choices) {
    struct header header;
    if (!choices || (!choices->layout && !choices->layouts)) return true;
    for (header.count = 0; header.count < table->count;) header_add(&header, table->columns[header.count].name);
    table->layout = choices->layout;
    if (!table->layout && !best_find(&table->layout, false, &header, choices, table->reason)) return false;
    /* A layout about victims counts if it is closer. */
    const struct table_layout *rival = NULL;
    if (!choices->layout && !table->own_records && !best_find(&rival, true, &header, choices, table->reason)) return false;
    if (rival && (!table->layout || rank_of(rival, &header, choices->file) > rank_of(table->layout, &header, choices->file)))
        table->layout = rival;
    const struct table_layout *layout = table->layout;
    if (!layout) return true;
    for (struct table_column *column = table->columns; column < table->columns + table->count; column++) {
        if (column_restricts(column->column.use) && !column->nested) continue;
        column->column = (struct column){.use = COLUMN_LEFT_OUT};
        column->by = TABLE_BY_LAYOUT;
    }
    for (const struct layout_column *said = layout->columns; !layout->victims && said < layout->columns + layout->count; said++) {
        const size_t at = header_find(&header, said->key);
        /* JSON omits the members that no row has today. */
        if (at == header.count && (table->json || !choices->layout || said->column.use == COLUMN_LEFT_OUT)) continue;
        if (at == header.count) return lacks(table->reason, layout, said);
        const enum scheme_name scheme = table->columns[at].nested ? SCHEME_NAME_NONE : scheme_name_of(table->columns[at].name);
        if ((scheme == SCHEME_NAME_TLP || scheme == SCHEME_NAME_PAP) && said->column.use == COLUMN_LEFT_OUT && !said->always)
            continue;
        table->columns[at].column = said->column;
        table->columns[at].by = said->always ? TABLE_BY_OPERATOR : TABLE_BY_LAYOUT;
    }
    return true;
}

bool layout_words(const struct column_choices *choices, const struct bytes *names, size_t count, bool whole,
                  const struct table_layout **layout, size_t *words, char reason[static TABLE_REASON_BYTES]) {
    struct header header;
    *layout = choices ? choices->layout : NULL;
    for (size_t i = 0; i < count; i++) words[i] = AFFECTED_NO_WORD;
    if (!choices || (!choices->layout && !(choices->layouts && (choices->layouts->count > 0 || choices->layouts->fault[0]))))
        return true;
    for (header.count = 0; header.count < count;) header_add(&header, names[header.count]);
    if (!*layout && !best_find(layout, true, &header, choices, reason)) return false;
    for (size_t i = 0; *layout && (*layout)->victims && i < count; i++) words[i] = AFFECTED_NONE;
    for (size_t i = 0; *layout && i < (*layout)->count; i++) {
        const struct layout_column *said = &(*layout)->columns[i];
        const size_t at = header_find(&header, said->key);
        if (!(*layout)->victims && said->column.use != COLUMN_VALUE) continue;
        if (at < count) words[at] = said->word;
        if (at == count && whole && choices->layout && said->word < AFFECTED_PARTS) return lacks(reason, *layout, said);
    }
    return true;
}

/* --- writing --- */

/* YAML reads a JSON string in the same way. */
static void text_put(struct buf *out, const char *before, struct bytes text, const char *after) {
    struct json_out json = json_out_of(out);
    buf_put_text(out, before);
    json_out_string(&json, text);
    buf_put_text(out, after);
}

/* Has the name no control character or unusual blank, and a length that suits a key? */
static bool printable(struct bytes name) {
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] < ' ' || name.data[i] == 0x7f || name.data[i] == 0xc2 || name.data[i] == 0xe2) return false;
    return name.size < KEY_BYTES && pack_utf8_valid(name);
}

static void head_print(struct buf *out, const struct column_choices *choices, const struct table_layout *earlier, bool victims) {
    const enum date_order dates = choices->dates != DATE_ORDER_UNKNOWN ? choices->dates
                                  : earlier                            ? earlier->dates
                                                                       : DATE_ORDER_UNKNOWN;
    buf_put_text(out, victims ? "version: 1\nabout: " VICTIMS "\n" : "version: 1\n");
    if (earlier && earlier->files) text_put(out, "files: ", bytes_of_text(earlier->files), "\n");
    if (choices->rows.size > 0) text_put(out, "rows: ", choices->rows, "\n");
    if (dates != DATE_ORDER_UNKNOWN) buf_put_format(out, "dates: %s\n", dates == DATE_DAY_FIRST ? DAY_FIRST : MONTH_FIRST);
    buf_put_text(out, "columns:\n");
}

static void column_print(struct buf *out, struct header *header, struct bytes name, const char *word, bool always) {
    const char *key = header->keys[header->count];
    header_add(header, name);
    if (key[0])
        text_put(out, "  ", printable(name) ? name : bytes_of_text(key), ": ");
    else
        buf_put_format(out, "  %zu: ", header->count);
    buf_put_format(out, "%s%s\n", word, always ? ALWAYS : "");
}

void layout_words_print(struct buf *out, const struct column_choices *choices, const struct table_layout *earlier,
                        const struct bytes *names, const size_t *words, size_t count) {
    struct header header;
    header.count = 0;
    head_print(out, choices, earlier, true);
    for (size_t i = 0; i < count; i++) column_print(out, &header, names[i], affected_word_text(words[i]), false);
}

void layout_print(struct buf *out, const struct table *table, const struct column_choices *choices) {
    struct header header;
    char word[COLUMN_WORD_BYTES];
    header.count = 0;
    head_print(out, choices, table->layout, false);
    for (const struct table_column *column = table->columns; column < table->columns + table->count; column++)
        column_print(out, &header, column->name, column_word(word, column->meant), column->by == TABLE_BY_OPERATOR);
}
