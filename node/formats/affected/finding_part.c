#include "node/formats/affected/finding_part.h"

#include "node/base/moment.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree_out.h"

static bool head_take(struct finding_head *out, struct bytes notification, struct bytes to) {
    uint8_t number[8];
    if (!hex_decode(number, sizeof number, notification) || !hex_decode(out->to, AGENCY_ID_BYTES, to)) return false;
    out->notification = get_be64(number);
    return out->notification != 0;
}

bool finding_head_pick(struct finding_head *out, const struct item *item) {
    uint8_t room[2][2 * AGENCY_ID_BYTES];
    *out = (struct finding_head){0};
    return finding_part_is(item) && head_take(out, jsonpick_string(item->text, "notification", room[0], sizeof room[0]),
                                              jsonpick_string(item->text, "recipient", room[1], sizeof room[1]));
}

struct bytes finding_words_pick(const struct item *item, uint8_t room[static FINDING_TEXT_BYTES_MAX]) {
    return jsonpick_string(item->text, "description", room, FINDING_TEXT_BYTES_MAX);
}

/* --- writing --- */

void finding_draft_free(struct finding_draft *draft) {
    buf_free(&draft->rows);
    buf_free(&draft->names);
    *draft = (struct finding_draft){0};
}

/* Puts the row's values at the places of their columns, and returns the number of places up to the last value. The rows of one
   table have their columns in one order, so each search begins behind the last find. SIZE_MAX: the part has no room. */
static size_t cells_place(struct finding_draft *draft, const struct finding *row, struct bytes cells[static FINDING_COLUMNS_MAX]) {
    struct bytes names[FINDING_COLUMNS_MAX];
    struct cursor rest = cursor_of(bytes_of_buf(&draft->names));
    size_t count = draft->name_count, used = 0, at = 0;
    for (size_t i = 0; i < count; i++) names[i] = cursor_take(&rest, cursor_u32(&rest));
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++) {
        size_t tried = 0;
        while (tried < count && !bytes_equal(names[(at + tried) % count], column->name)) tried++;
        if (tried == FINDING_COLUMNS_MAX) return SIZE_MAX;
        at = tried < count ? (at + tried) % count : count++;
        names[at] = column->name;
        while (used <= at) cells[used++] = bytes_of(NULL, 0);
        cells[at++] = column->value;
    }
    for (; draft->name_count < count; draft->name_count++) {
        buf_put_u32(&draft->names, (uint32_t)names[draft->name_count].size);
        buf_put(&draft->names, names[draft->name_count]);
    }
    return used;
}

bool finding_draft_add(struct finding_draft *draft, const struct finding *row) {
    struct bytes cells[FINDING_COLUMNS_MAX];
    char address[ADDRESS_TEXT_BYTES] = "";
    if (draft->count == FINDINGS_ROWS_MAX || draft->rows.size + draft->names.size >= FINDING_PART_FULL_BYTES) return false;
    const size_t used = cells_place(draft, row, cells);
    if (used == SIZE_MAX) return false;
    if (row->address.size > 0) address_text(address, row->address);
    struct json_out json = json_out_of(&draft->rows);
    json.comma = draft->count++ > 0;
    json_out_object(&json);
    json_out_keys(&json, KEY_MOMENT("seen", row->seen_ms), KEY("class", row->type->class_name), KEY("type", row->type->name),
                  KEY_IF(address[0], KEY("address", address)), KEY_IF(row->port, KEY("port", row->port)),
                  KEY_IF(row->name.size > 0, KEY("name", row->name)), KEY_IF(row->account.size > 0, KEY("account", row->account)),
                  KEY_IF(row->asn, KEY("asn", row->asn)), KEY_IF(row->country[0], KEY("country", row->country)));
    if (used > 0) {
        json_out_key(&json, "cells");
        json_out_array(&json);
        for (size_t i = 0; i < used; i++) json_out_string(&json, cells[i]);
        json_out_array_end(&json);
    }
    json_out_object_end(&json);
    return true;
}

void finding_head_write(struct buf *out, const struct finding_head *head, const char *id, uint64_t now_ms, uint64_t until_ms) {
    struct json_out json = json_out_of(out);
    uint8_t number[8];
    put_be64(number, head->notification);
    json_out_map(&json, KEY("type", FINDING_PART_TYPE), KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", now_ms),
                 KEY_MOMENT("modified", now_ms), KEY_MOMENT("valid_until", until_ms),
                 KEY_HEX("notification", number, sizeof number), KEY_HEX("recipient", head->to, AGENCY_ID_BYTES),
                 KEY_IF(head->text.size > 0, KEY("description", head->text)));
}

void finding_draft_finish(struct finding_draft *draft, struct bytes head, struct buf *out) {
    struct json_out json = json_out_of(out);
    struct cursor rest = cursor_of(bytes_of_buf(&draft->names));
    buf_put_raw(out, head.data, head.size - 1);
    json.comma = true;
    if (draft->name_count > 0) {
        json_out_key(&json, "columns");
        json_out_array(&json);
        for (size_t i = 0; i < draft->name_count; i++) json_out_string(&json, cursor_take(&rest, cursor_u32(&rest)));
        json_out_array_end(&json);
    }
    buf_put_text(out, ",\"rows\":[");
    buf_put(out, bytes_of_buf(&draft->rows));
    buf_put_text(out, "]}");
    out->failed |= draft->rows.failed || draft->names.failed;
    buf_clear(&draft->rows);
    buf_clear(&draft->names);
    draft->count = draft->name_count = 0;
}

/* --- reading --- */

void finding_reader_free(struct finding_reader *reader) {
    if (reader->ready) jsontree_free(&reader->tree);
    reader->ready = false;
}

/* The first value of the object's array with this key; 0: there is none. */
static uint32_t first_of(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t array = jsontree_member(tree, object, bytes_of_text(key));
    return array != 0 && jsontree_at(tree, array)->kind == JSONTREE_ARRAY ? jsontree_at(tree, array)->child : 0;
}

static enum err tree_clear(struct finding_reader *reader) {
    reader->count = 0;
    reader->head.text = bytes_of(NULL, 0);
    reader->ready = reader->ready || jsontree_init(&reader->tree) == OK;
    if (!reader->ready) return ERR_MEMORY;
    reader->tree.spans = true;
    jsontree_clear(&reader->tree);
    return OK;
}

static enum err tree_add(struct finding_reader *reader, struct bytes text, uint32_t *root) {
    struct jsonwalk_fault fault;
    const enum err err = jsontree_add(&reader->tree, text, root, &fault);
    return err == OK || err == ERR_MEMORY ? err : ERR_FORMAT;
}

enum err finding_reader_open(struct finding_reader *reader, const struct item *item) {
    const struct jsontree *tree = &reader->tree;
    enum err err = tree_clear(reader);
    if (err == OK) err = finding_part_is(item) ? tree_add(reader, item->text, &reader->root) : ERR_FORMAT;
    if (err != OK) return err;
    const uint32_t root = reader->root;
    if (!head_take(&reader->head, jsontree_string(tree, root, "notification"), jsontree_string(tree, root, "recipient")))
        return ERR_FORMAT;
    reader->head.text = jsontree_string(tree, root, "description");
    if (reader->head.text.size > FINDING_TEXT_BYTES_MAX) return ERR_FORMAT;
    reader->names = first_of(tree, root, "columns");
    for (uint32_t row = first_of(tree, root, "rows"); row != 0; row = jsontree_at(tree, row)->next) {
        if (reader->count == FINDINGS_ROWS_MAX || jsontree_at(tree, row)->kind != JSONTREE_OBJECT) return ERR_FORMAT;
        reader->rows[reader->count++] = row;
    }
    return reader->count > 0 ? OK : ERR_FORMAT;
}

/* 0: it is absent, or no whole number up to `most`. */
static uint64_t number_of(const struct jsontree *tree, uint32_t object, const char *key, uint64_t most) {
    const uint32_t member = jsontree_member(tree, object, bytes_of_text(key));
    uint64_t number = 0;
    if (member == 0 || jsontree_at(tree, member)->kind != JSONTREE_NUMBER) return 0;
    const struct bytes digits = jsontree_at(tree, member)->text;
    for (size_t i = 0; i < digits.size; i++) {
        number = 10 * number + (uint8_t)(digits.data[i] - '0');
        if (digits.data[i] < '0' || digits.data[i] > '9' || number > most) return 0;
    }
    return number;
}

static bool columns_read(struct finding_reader *reader, uint32_t row, struct finding *out) {
    const struct jsontree *tree = &reader->tree;
    uint32_t name = reader->names;
    for (uint32_t cell = first_of(tree, row, "cells"); cell != 0; cell = jsontree_at(tree, cell)->next) {
        if (name == 0 || out->column_count == FINDING_COLUMNS_MAX) return false;
        const struct jsontree_node *key = jsontree_at(tree, name), *value = jsontree_at(tree, cell);
        if (key->kind != JSONTREE_STRING || value->kind != JSONTREE_STRING) return false;
        if (value->text.size > 0) reader->columns[out->column_count++] = (struct finding_column){key->text, value->text};
        name = key->next;
    }
    return true;
}

bool finding_reader_row(struct finding_reader *reader, size_t index, struct finding *out) {
    const struct jsontree *tree = &reader->tree;
    const uint32_t row = reader->rows[index];
    const struct bytes address = jsontree_string(tree, row, "address"), country = jsontree_string(tree, row, "country");
    *out = (struct finding){.name = jsontree_string(tree, row, "name"),
                            .account = jsontree_string(tree, row, "account"),
                            .asn = (uint32_t)number_of(tree, row, "asn", UINT32_MAX),
                            .port = (uint16_t)number_of(tree, row, "port", UINT16_MAX),
                            .type = finding_type_named(jsontree_string(tree, row, "type")),
                            .columns = reader->columns};
    if (!out->type) out->type = finding_type_undetermined(); /* of a later taxonomy */
    finding_place(out, reader->address, address, country);
    return moment_parse(&out->seen_ms, jsontree_string(tree, row, "seen")) && columns_read(reader, row, out) && finding_valid(out);
}

struct finding_span finding_reader_span(const struct finding_reader *reader, const struct item *item, size_t index) {
    const struct jsontree *tree = &reader->tree;
    if (index == FINDING_SPAN_COLUMNS && reader->names == 0) return (struct finding_span){0};
    const uint32_t node =
        index == FINDING_SPAN_COLUMNS ? jsontree_member(tree, reader->root, bytes_of_text("columns")) : reader->rows[index];
    const struct bytes text = jsontree_at(tree, node)->text;
    return (struct finding_span){(uint32_t)(text.data - item->text.data), (uint32_t)text.size};
}

static enum err span_add(struct finding_reader *reader, const struct item *item, struct finding_span span, uint32_t *root) {
    if (span.at > item->text.size || span.size > item->text.size - span.at) return ERR_FORMAT;
    return tree_add(reader, bytes_of(item->text.data + span.at, span.size), root);
}

enum err finding_reader_pick(struct finding_reader *reader, const struct item *item, struct finding_span columns,
                             struct finding_span row, struct finding *out) {
    uint32_t names = 0;
    enum err err = tree_clear(reader);
    if (err == OK && columns.size > 0) err = span_add(reader, item, columns, &names);
    if (err == OK) err = span_add(reader, item, row, &reader->rows[0]);
    if (err != OK) return err;
    reader->names = names != 0 ? jsontree_at(&reader->tree, names)->child : 0;
    return finding_reader_row(reader, 0, out) ? OK : ERR_FORMAT;
}

/* --- the rest of a part --- */

void finding_reader_earlier(const struct finding_reader *reader, struct finding_earlier *out) {
    const struct jsontree *tree = &reader->tree;
    out->count = 0;
    for (uint32_t node = first_of(tree, reader->root, "replaces"); node != 0 && out->count < FINDING_EARLIER_MAX;
         node = jsontree_at(tree, node)->next) {
        struct finding_replaced *replaced = &out->list[out->count];
        replaced->id = jsontree_string(tree, node, "part");
        out->count += replaced->id.size > 0 && replaced->id.size <= ITEM_ID_BYTES_MAX &&
                      hex_decode(replaced->places, reader->count, jsontree_string(tree, node, "places"));
    }
}

bool finding_reader_origin(const struct finding_reader *reader, struct finding_origin *out) {
    const struct jsontree *tree = &reader->tree;
    const uint32_t origin = jsontree_member(tree, reader->root, bytes_of_text("origin"));
    if (origin == 0 || jsontree_at(tree, origin)->kind != JSONTREE_OBJECT) return false;
    out->block = number_of(tree, origin, "block", UINT64_MAX >> 8);
    out->index = number_of(tree, origin, "index", UINT32_MAX);
    return hex_decode(out->agency_id, AGENCY_ID_BYTES, jsontree_string(tree, origin, "agency")) &&
           hex_decode(out->node_id, NODE_ID_BYTES, jsontree_string(tree, origin, "node"));
}

static void earlier_write(struct json_out *json, const struct finding_reader *reader, struct bytes id, struct bytes places) {
    struct finding_earlier earlier;
    uint8_t there[FINDINGS_ROWS_MAX];
    finding_reader_earlier(reader, &earlier);
    json_out_key(json, "replaces");
    json_out_array(json);
    json_out_map(json, KEY("part", id), KEY_HEX("places", places.data, places.size));
    for (size_t i = 0; i < earlier.count; i++) {
        if (earlier.count == FINDING_EARLIER_MAX && i + 2 == earlier.count) continue; /* the first of all stays */
        for (size_t row = 0; row < places.size; row++) there[row] = earlier.list[i].places[places.data[row]];
        json_out_map(json, KEY("part", earlier.list[i].id), KEY_HEX("places", there, places.size));
    }
    json_out_array_end(json);
}

void finding_rest_write(struct buf *out, const struct finding_reader *reader, const struct item *item, const char *id,
                        struct bytes places, bool words, const struct finding_origin *origin) {
    const struct jsontree *tree = &reader->tree;
    struct json_out json = json_out_of(out);
    json_out_object(&json);
    if (origin) {
        json_out_key(&json, "origin");
        json_out_map(&json, KEY_HEX("agency", origin->agency_id, AGENCY_ID_BYTES), KEY_HEX("node", origin->node_id, NODE_ID_BYTES),
                     KEY("block", origin->block), KEY("index", origin->index));
    }
    for (uint32_t node = jsontree_at(tree, reader->root)->child; node != 0; node = jsontree_at(tree, node)->next) {
        const struct bytes key = jsontree_at(tree, node)->key;
        if (origin && bytes_equal_text(key, "origin")) continue;
        if (bytes_equal_text(key, "id")) json_out_keys(&json, KEY("id", id));
        if (bytes_equal_text(key, "id") || bytes_equal_text(key, "rows") || bytes_equal_text(key, "replaces")) continue;
        if (words || !bytes_equal_text(key, "description")) jsontree_member_out(&json, tree, node);
    }
    earlier_write(&json, reader, item->id, places);
    buf_put_text(out, ",\"rows\":[");
    for (size_t i = 0; i < places.size; i++) {
        if (i > 0) buf_put_u8(out, ',');
        buf_put(out, jsontree_at(tree, reader->rows[places.data[i]])->text);
    }
    buf_put_text(out, "]}");
}
