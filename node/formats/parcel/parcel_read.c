#include "node/formats/parcel/parcel.h"

#include "crypto/block.h"

#include <stdckdint.h>
#include <stdlib.h>

/* Of one line, whose tree takes far more memory than its text. An item is smaller, even if its values are all commas. */
#define LINE_VALUES_MAX BLOCK_ITEM_BYTES_MAX

/* --- members --- */

/* Takes the digits off the front of *text. */
static bool digits_take(uint64_t *out, struct bytes *text) {
    size_t at = 0;
    for (*out = 0; at < text->size && text->data[at] >= '0' && text->data[at] <= '9'; at++)
        if (ckd_mul(out, *out, 10) || ckd_add(out, *out, text->data[at] - '0')) return false;
    if (at > 0) *text = bytes_of(text->data + at, text->size - at);
    return at > 0;
}

/* Takes a count off the front of *text, if it is of this kind. */
static bool count_take(uint64_t *out, struct bytes *text, bool skips) {
    static const char all[] = PARCEL_LETTERS;
    const char *letters = all + (skips ? PARCEL_LETTER_BASE : 0);
    struct bytes rest = *text;
    uint64_t twenties;
    (void)digits_take(&twenties, &rest); /* too many stay in front, where no letter is then */
    const char *letter = rest.size > 0 ? memchr(letters, rest.data[0], PARCEL_LETTER_BASE) : NULL;
    if (!letter || twenties > PARCEL_CURSOR_MAX / PARCEL_LETTER_BASE) return false;
    *out = twenties * PARCEL_LETTER_BASE + (uint64_t)(letter - letters);
    *text = bytes_of(rest.data + 1, rest.size - 1);
    return true;
}

enum err parcel_cursors_read(struct spans *out, struct bytes text) {
    enum err err = OK;
    for (uint64_t at = 0, skip, take; err == OK && text.size > 0; at += skip + take) {
        if (!count_take(&skip, &text, true)) skip = 1;
        if (!count_take(&take, &text, false)) return ERR_FORMAT;
        if (skip == 0 || take == 0 || skip > PARCEL_CURSOR_MAX - at || take > PARCEL_CURSOR_MAX - at - skip) return ERR_FORMAT;
        err = spans_add(out, at + skip, at + skip + take);
    }
    return err;
}

static bool number_of(uint64_t *out, const struct jsontree_node *node) {
    struct bytes text = node->text;
    return node->kind == JSONTREE_NUMBER && digits_take(out, &text) && text.size == 0;
}

bool parcel_number(uint64_t *out, const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t member = jsontree_member(tree, object, bytes_of_text(key));
    *out = 0;
    return member == 0 || (number_of(out, jsontree_at(tree, member)) && *out <= PARCEL_CURSOR_MAX);
}

/* The set must be there: an inventory that is taken for empty would remove everything. */
static enum err cursors_get(struct spans *out, const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t member = jsontree_member(tree, object, bytes_of_text(key));
    if (member == 0 || jsontree_at(tree, member)->kind != JSONTREE_STRING) return ERR_FORMAT;
    return parcel_cursors_read(out, jsontree_at(tree, member)->text);
}

/* --- lines --- */

static bool line_take(struct parcel *parcel, struct bytes *line) {
    const struct bytes rest = parcel->rest;
    const uint8_t *end = rest.size > 0 ? memchr(rest.data, '\n', rest.size) : NULL;
    if (!end) return false;
    *line = bytes_of(rest.data, (size_t)(end - rest.data));
    parcel->rest = bytes_of(end + 1, rest.size - line->size - 1);
    return true;
}

static enum err line_parse(struct parcel *parcel, struct bytes *line, uint32_t *root) {
    struct jsonwalk_fault fault;
    size_t values = 0;
    if (!line_take(parcel, line)) return ERR_FORMAT;
    for (size_t i = 0; line->size > LINE_VALUES_MAX && i < line->size; i++) values += line->data[i] == ',' || line->data[i] == '[';
    if (values > LINE_VALUES_MAX) return ERR_FORMAT;
    jsontree_clear(&parcel->tree);
    const enum err err = jsontree_add(&parcel->tree, *line, root, &fault);
    if (err != OK) return err == ERR_MEMORY ? err : ERR_FORMAT;
    return jsontree_at(&parcel->tree, *root)->kind == JSONTREE_OBJECT ? OK : ERR_FORMAT;
}

/* --- the head --- */

static bool name_read(struct parcel_name *out, const struct jsontree *tree, uint32_t node) {
    if (jsontree_at(tree, node)->kind != JSONTREE_OBJECT) return false;
    const struct bytes name = jsontree_string(tree, node, "name"), ceiling = jsontree_string(tree, node, "ceiling");
    if (name.size == 0 || name.size >= sizeof out->name) return false;
    for (size_t i = 0; i < name.size; i++)
        if (name.data[i] < ' ' || name.data[i] == 0x7f) return false;
    memcpy(out->name, name.data, name.size);
    out->group = ceiling.size > 0;
    return hex_decode(out->id, sizeof out->id, jsontree_string(tree, node, "id")) &&
           (!out->group || bytes_equal_text(ceiling, tlp_name(TLP_NONE)) || tlp_parse(&out->ceiling, ceiling)) &&
           parcel_number(&out->starts_ms, tree, node, "starts_ms") && parcel_number(&out->ends_ms, tree, node, "ends_ms");
}

static enum err names_read(struct parcel_head *head, const struct jsontree *tree, uint32_t list) {
    size_t count = 0;
    if (list == 0 || jsontree_at(tree, list)->kind != JSONTREE_ARRAY) return ERR_FORMAT;
    for (uint32_t node = jsontree_at(tree, list)->child; node != 0; node = jsontree_at(tree, node)->next) count++;
    if (count > PARCEL_NAMES_MAX) return ERR_FORMAT;
    head->names = calloc(count + 1, sizeof *head->names);
    if (!head->names) return ERR_MEMORY;
    for (uint32_t node = jsontree_at(tree, list)->child; node != 0; node = jsontree_at(tree, node)->next)
        if (!name_read(&head->names[head->name_count++], tree, node)) return ERR_FORMAT;
    return OK;
}

enum err parcel_head_read(struct parcel *out, struct bytes text) {
    struct parcel_head *head = &out->head;
    const struct jsontree *tree = &out->tree;
    struct bytes line;
    uint64_t version;
    uint32_t root;
    *out = (struct parcel){.rest = text};
    enum err err = jsontree_init(&out->tree);
    if (err == OK) err = line_parse(out, &line, &root);
    if (err != OK) return err;
    if (!parcel_number(&version, tree, root, "comity_parcel") || version == 0) return ERR_FORMAT;
    if (version > 1) return ERR_VERSION;
    const bool good = hex_decode(head->link, sizeof head->link, jsontree_string(tree, root, "link")) &&
                      parcel_number(&head->series, tree, root, "series") && parcel_number(&head->number, tree, root, "number") &&
                      parcel_number(&head->written_ms, tree, root, "written_ms") &&
                      parcel_number(&head->heartbeat_ms, tree, root, "heartbeat_ms");
    if (!good || head->series == 0 || head->number == 0 || head->number == PARCEL_CURSOR_MAX || head->written_ms == 0)
        return ERR_FORMAT;
    err = names_read(head, tree, jsontree_member(tree, root, bytes_of_text("names")));
    if (err == OK) err = cursors_get(&head->inventory, tree, root, "inventory");
    if (err == OK) err = cursors_get(&head->unread, tree, root, "unread");
    if (err == OK) err = cursors_get(&head->erased, tree, root, "erased");
    return err == OK ? cursors_get(&head->expired, tree, root, "expired") : err;
}

/* --- objects and renewals --- */

/* The scratch buffer has room for the whole line, so it does not move. */
static bool unhex(struct bytes *out, struct buf *scratch, const struct jsontree_node *node) {
    uint8_t *room = node->kind == JSONTREE_STRING && node->text.size >= 2 ? buf_grow(scratch, node->text.size / 2) : NULL;
    *out = bytes_of(room, room ? node->text.size / 2 : 0);
    return room && hex_decode(room, out->size, node->text);
}

static bool values_read(struct item *item, struct parcel *parcel, const struct jsontree_node *list) {
    if (list->kind != JSONTREE_ARRAY) return false;
    for (uint32_t at = list->child; at != 0;) {
        const struct jsontree_node *name = jsontree_at(&parcel->tree, at);
        if (name->next == 0 || item->observable_count == ITEM_OBSERVABLES_MAX) return false;
        const struct jsontree_node *value = jsontree_at(&parcel->tree, name->next);
        struct observable each = {OBSERVABLE_IPV4, value->text};
        at = value->next;
        if (name->kind != JSONTREE_STRING || value->kind != JSONTREE_STRING) return false;
        while (each.kind < OBSERVABLE_KIND_COUNT && !bytes_equal_text(name->text, observable_kind_name(each.kind))) each.kind++;
        if (each.kind == OBSERVABLE_KIND_COUNT) continue; /* a later release knows it */
        if (!parcel_value_is_text(each.kind) && !unhex(&each.value, &parcel->scratch, value)) return false;
        item->observables[item->observable_count++] = each;
    }
    return true;
}

static bool member_read(struct parcel_object *object, struct item *item, struct parcel *parcel, const struct jsontree_node *node) {
    const struct bytes key = node->key, text = node->kind == JSONTREE_STRING ? node->text : bytes_of(NULL, 0);
    if (bytes_equal_text(key, "cursor")) return number_of(&object->cursor, node);
    if (bytes_equal_text(key, "author")) return number_of(&object->author, node);
    if (bytes_equal_text(key, "arrived_ms")) return number_of(&object->arrived_ms, node);
    if (bytes_equal_text(key, "renewed_ms")) return number_of(&object->renewed_ms, node);
    if (bytes_equal_text(key, "modified_ms")) return number_of(&item->modified_ms, node);
    if (bytes_equal_text(key, "valid_until_ms")) return number_of(&item->valid_until_ms, node);
    if (bytes_equal_text(key, "label")) return tlp_parse(&item->tlp, text);
    if (bytes_equal_text(key, "values")) return values_read(item, parcel, node);
    if (bytes_equal_text(key, "marks")) return unhex(&item->marks, &parcel->scratch, node);
    if (bytes_equal_text(key, "text")) return unhex(&item->text, &parcel->scratch, node);
    if (bytes_equal_text(key, "type")) item->type = text;
    if (bytes_equal_text(key, "id")) item->id = text;
    if (bytes_equal_text(key, "revoked")) item->revoked = node->kind != JSONTREE_FALSE;
    return true;
}

static enum err object_read(struct parcel *parcel, uint32_t root, size_t line_bytes) {
    struct parcel_object object = {.author = UINT64_MAX, .at = parcel->items.size};
    struct item item; /* not zeroed as a whole: its list of values is large */
    item.type = item.id = item.text = item.marks = bytes_of(NULL, 0);
    item.modified_ms = item.valid_until_ms = item.observable_count = item.observables_unknown = 0;
    item.tlp = TLP_NONE;
    item.revoked = false;
    buf_clear(&parcel->scratch);
    if (!buf_reserve(&parcel->scratch, line_bytes)) return ERR_MEMORY;
    for (uint32_t at = jsontree_at(&parcel->tree, root)->child; at != 0; at = jsontree_at(&parcel->tree, at)->next)
        if (!member_read(&object, &item, parcel, jsontree_at(&parcel->tree, at))) return ERR_FORMAT;
    if (item.text.size == 0 && !line_take(parcel, &item.text)) return ERR_FORMAT;
    const uint64_t before = parcel->object_count > 0 ? parcel->objects[parcel->object_count - 1].cursor : 0;
    if (object.cursor <= before || object.cursor >= PARCEL_CURSOR_MAX || object.author >= parcel->head.name_count ||
        parcel->head.names[object.author].group || object.arrived_ms == 0 || item.tlp == TLP_NONE ||
        parcel->object_count == PARCEL_OBJECTS_MAX)
        return ERR_FORMAT;
    const enum err err = item_encode(&parcel->items, &item);
    object.size = parcel->items.size - object.at;
    if (err != OK || object.size > BLOCK_ITEM_BYTES_MAX) return err == ERR_MEMORY ? err : ERR_FORMAT;
    struct parcel_object *grown = array_room(parcel->objects, parcel->object_count, &parcel->object_capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    parcel->objects = grown;
    grown[parcel->object_count++] = object;
    return OK;
}

static enum err renewal_read(struct parcel *parcel, uint32_t root) {
    if (parcel->renewal_count == PARCEL_RENEWALS_MAX) return ERR_FORMAT;
    struct parcel_renewal *grown = array_room(parcel->renewals, parcel->renewal_count, &parcel->renewal_capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    parcel->renewals = grown;
    struct parcel_renewal *renewal = &grown[parcel->renewal_count++];
    *renewal = (struct parcel_renewal){0};
    if (!parcel_number(&renewal->renewed_ms, &parcel->tree, root, "renewed_ms")) return ERR_FORMAT;
    return cursors_get(&renewal->cursors, &parcel->tree, root, "cursors");
}

enum err parcel_rest_read(struct parcel *parcel) {
    enum err err = OK;
    while (err == OK && parcel->rest.size > 0) {
        struct bytes line;
        uint32_t root;
        err = line_parse(parcel, &line, &root);
        if (err != OK) break;
        const bool object = jsontree_member(&parcel->tree, root, bytes_of_text("cursor")) != 0;
        err = object ? object_read(parcel, root, line.size) : renewal_read(parcel, root);
    }
    return err;
}

void parcel_free(struct parcel *parcel) {
    free(parcel->head.names);
    spans_free(&parcel->head.inventory);
    spans_free(&parcel->head.unread);
    spans_free(&parcel->head.erased);
    spans_free(&parcel->head.expired);
    for (size_t i = 0; i < parcel->renewal_count; i++) spans_free(&parcel->renewals[i].cursors);
    free(parcel->renewals);
    free(parcel->objects);
    buf_free(&parcel->items);
    buf_free(&parcel->scratch);
    jsontree_free(&parcel->tree);
}
