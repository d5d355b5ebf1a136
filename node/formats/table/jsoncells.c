#include "node/formats/table/jsoncells.h"

#include "node/base/texts.h"
#include "node/formats/markings/markline.h"
#include "node/formats/table/affected_layouts.h"
#include "node/formats/text/fold.h"

/* Stands before each packed cell's path and value. */
struct head {
    size_t value_size;
    uint16_t path_size, key_at;
    uint8_t scheme;
    bool nested;
    bool record; /* it is no cell, and the record's cells stand in the place of its value */
};

#define FORMAT_CELLS 2000 /* in which a known format has to show */
#define SPLIT_TIMES  64   /* the rows of an object may be so many times its size, and */
#define SPLIT_BYTES  (4u << 20)

void jsoncells_clear(struct jsoncells *cells) {
    buf_clear(&cells->packed);
    cells->depth = cells->levels[0].arrays = 0;
}

enum scheme_name jsoncells_scheme(struct bytes key, enum scheme_name above) {
    char words[64];
    const enum scheme_name own = textlabel_possible(key) && markline_of(key).size > 0 ? SCHEME_NAME_NONE : scheme_name_of(key);
    /* A marking's object also has ids, types and texts, and tools classify many things. So these may be free text. */
    if (own == SCHEME_NAME_NONE && bytes_equal_text(key, "tlp_version")) return own;
    if (own == SCHEME_NAME_NONE) return above == SCHEME_NAME_LEVEL ? SCHEME_NAME_LABEL : above;
    const bool vague = own == SCHEME_NAME_LEVEL && fold(words, sizeof words, key, false) && strcmp(words, "classification") == 0;
    if (above == SCHEME_NAME_PAP && own != SCHEME_NAME_TLP) return above;
    return vague ? SCHEME_NAME_LABEL : own;
}

void jsoncells_pair_key(struct jsoncells_pair *pair, struct bytes key) { pair->at_value = bytes_same_any_case(key, "value"); }

struct bytes jsoncells_pair_text(struct jsoncells_pair *pair, struct bytes text) {
    const bool tlp = bytes_same_any_case(text, "tlp");
    if (pair->at_value) {
        pair->size = (uint8_t)(text.size < sizeof pair->value ? text.size : sizeof pair->value);
        if (pair->size > 0) memcpy(pair->value, text.data, pair->size);
        return pair->scheme != SCHEME_NAME_NONE ? text : bytes_of(NULL, 0);
    }
    if (!tlp && !bytes_same_any_case(text, "pap")) return bytes_of(NULL, 0);
    pair->scheme = tlp ? SCHEME_NAME_TLP : SCHEME_NAME_PAP;
    return bytes_of(pair->value, pair->size);
}

static void cell_put(struct jsoncells *cells, struct bytes value, enum scheme_name scheme) {
    const struct jsoncells_level *level = &cells->levels[cells->depth];
    const struct head head = {value.size, (uint16_t)level->end, (uint16_t)level->key_at, (uint8_t)scheme, cells->depth > 1, false};
    buf_put_raw(&cells->packed, &head, sizeof head);
    buf_put_raw(&cells->packed, cells->path, level->end);
    buf_put(&cells->packed, value);
}

static void on_open(void *context, bool object) {
    struct jsoncells *cells = context;
    struct jsoncells_level *level = &cells->levels[cells->depth];
    level->arrays += !object;
    if (!object) return;
    if (cells->depth > 0 && level->arrays > 0) {
        level->record_at = cells->packed.size;
        cell_put(cells, bytes_of(NULL, 0), SCHEME_NAME_NONE);
    }
    if (cells->depth == 1)
        level->scheme = jsoncells_scheme(bytes_of(cells->path, level->end), SCHEME_NAME_NONE); /* flat rows are spared this */
    cells->levels[++cells->depth] = (struct jsoncells_level){0};
}

static void on_close(void *context, bool object) {
    struct jsoncells *cells = context;
    struct jsoncells_level *level = &cells->levels[cells->depth -= object];
    struct head head;
    level->arrays -= !object;
    if (!object || cells->depth == 0 || level->arrays == 0 || cells->packed.failed) return;
    memcpy(&head, cells->packed.data + level->record_at, sizeof head);
    head.record = true;
    head.value_size = cells->packed.size - level->record_at - sizeof head - head.path_size;
    memcpy(cells->packed.data + level->record_at, &head, sizeof head);
}

static void on_key(void *context, struct bytes key) {
    struct jsoncells *cells = context;
    struct jsoncells_level *level = &cells->levels[cells->depth];
    const struct jsoncells_level *above = level - 1;
    jsoncells_pair_key(&level->pair, key);
    level->key_at = above->end;
    if (cells->depth > 1 && level->key_at < sizeof cells->path) cells->path[level->key_at++] = '.';
    size_t size = key.size < sizeof cells->path - level->key_at ? key.size : sizeof cells->path - level->key_at;
    while (size > 0 && size < key.size && (key.data[size] & 0xc0) == 0x80) size--;
    if (size > 0) memcpy(cells->path + level->key_at, key.data, size);
    level->end = level->key_at + size;
    level->scheme = cells->depth > 1 ? jsoncells_scheme(key, above->scheme) : SCHEME_NAME_NONE;
    /* {"tags": {"tlp:red": true}} has its marking as a key. */
    if (cells->depth == 1)
        cell_put(cells, bytes_of(NULL, 0), SCHEME_NAME_NONE);
    else if (textlabel_possible(key) && markline_of(key).size > 0)
        cell_put(cells, key, SCHEME_NAME_NONE);
}

static void on_string(void *context, struct bytes value) {
    struct jsoncells *cells = context;
    struct jsoncells_level *level = &cells->levels[cells->depth];
    if (cells->depth == 0 || value.size == 0) return;
    cell_put(cells, value, level->scheme);
    const struct bytes marking = cells->depth > 1 ? jsoncells_pair_text(&level->pair, value) : bytes_of(NULL, 0);
    if (marking.size > 0) cell_put(cells, marking, level->pair.scheme);
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct jsoncells *cells = context;
    if (scalar == JSONWALK_NUMBER) on_string(cells, number);
    if (scalar != JSONWALK_TRUE && scalar != JSONWALK_FALSE) return;
    const enum scheme_name scheme = cells->levels[cells->depth].scheme;
    /* "has_marking": false is no marking. */
    if (cells->depth > 0)
        cell_put(cells, bytes_of_text(scalar == JSONWALK_TRUE ? "true" : "false"),
                 scheme == SCHEME_NAME_LEVEL ? SCHEME_NAME_NONE : scheme);
}

const struct jsonwalk_events jsoncells_events = {on_open, on_close, on_key, on_string, on_scalar};

void jsoncells_put(struct buf *packed, struct bytes name, struct bytes value) {
    if (name.size > JSONCELLS_PATH_BYTES) name.size = JSONCELLS_PATH_BYTES;
    buf_put_raw(packed, &(struct head){.value_size = value.size, .path_size = (uint16_t)name.size}, sizeof(struct head));
    buf_put(packed, name);
    buf_put(packed, value);
}

/* Takes the next cell or record off packed ones, which are not empty. True for a record. */
static bool step(struct bytes *packed, struct jsoncell *out) {
    struct head head;
    memcpy(&head, packed->data, sizeof head);
    const uint8_t *path = packed->data + sizeof head;
    const size_t size = sizeof head + head.path_size + head.value_size;
    *out = (struct jsoncell){bytes_of(path, head.path_size), bytes_of(path + head.key_at, (size_t)(head.path_size - head.key_at)),
                             bytes_of(path + head.path_size, head.value_size), (enum scheme_name)head.scheme, head.nested};
    *packed = bytes_of(packed->data + size, packed->size - size);
    return head.record;
}

bool jsoncells_next(struct bytes *packed, struct jsoncell *out) {
    while (packed->size > 0) {
        if (!step(packed, out)) return true;
        *packed = bytes_of(out->value.data, out->value.size + packed->size);
    }
    return false;
}

const struct known *jsoncells_format(struct bytes packed) {
    struct affected_header header;
    struct jsoncell cell;
    header.count = 0;
    for (size_t count = 0; count < FORMAT_CELLS && jsoncells_next(&packed, &cell); count++) known_header_add(&header, cell.path);
    return affected_format(&header, NULL);
}

struct splitting {
    const struct jsoncells_split *split;
    struct buf row;
    size_t left; /* bytes that rows may still have */
};

static bool record_bears(const struct jsoncells_split *split, struct bytes cells) {
    struct jsoncell cell;
    while (jsoncells_next(&cells, &cell))
        if (cell.value.size > 0 && split->bears(split->context, &cell)) return true;
    return false;
}

static enum err split_within(struct splitting *splitting, struct bytes cells, struct bytes list) {
    const struct jsoncells_split *split = splitting->split;
    const size_t before = splitting->row.size;
    struct jsoncell cell;
    enum err err = OK;
    bool records = false;
    for (struct bytes rest = cells, from = rest; rest.size > 0; from = rest) {
        const bool record = step(&rest, &cell), bears = record && record_bears(split, cell.value);
        records |= bears;
        if (!record || (!bears && split->asides)) buf_put_raw(&splitting->row, from.data, from.size - rest.size);
    }
    if (splitting->row.failed) return ERR_MEMORY;
    if (!records && splitting->row.size > splitting->left) return ERR_LIMIT;
    if (!records) splitting->left -= splitting->row.size;
    if (!records) err = split->row(split->context, bytes_of_buf(&splitting->row), list);
    for (struct bytes rest = cells; records && err == OK && rest.size > 0;)
        if (step(&rest, &cell) && record_bears(split, cell.value)) err = split_within(splitting, cell.value, cell.path);
    splitting->row.size = before;
    return err;
}

enum err jsoncells_split(struct bytes packed, const struct jsoncells_split *split) {
    struct splitting splitting = {.split = split, .left = SPLIT_TIMES * packed.size + SPLIT_BYTES};
    struct jsoncell cell;
    bool records = false;
    for (struct bytes rest = packed; rest.size > 0 && !records;) records = step(&rest, &cell);
    const enum err err =
        records ? split_within(&splitting, packed, bytes_of(NULL, 0)) : split->row(split->context, packed, bytes_of(NULL, 0));
    buf_free(&splitting.row);
    return err;
}
