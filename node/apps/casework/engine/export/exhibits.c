#include "node/apps/casework/engine/export/exhibits.h"

#include "crypto/hash.h"
#include "node/base/fields.h"
#include "node/base/hashtable.h"
#include "node/formats/json/document.h"
#include "node/formats/markings/without_case.h"
#include "node/formats/json/document.h"
#include "node/formats/json/jsontree.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/amendment.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/text/person.h"

#include <stdlib.h>

#define KEY_BYTES        8
#define SHORT_TEXT_BYTES 16384

const char *exhibit_reason_name(enum exhibit_reason reason) {
    static const char *const names[REASON_END] = {"", "protected", "names", "parent", "earlier", "chosen", "unread", "number"};
    return names[reason];
}

void exhibits_free(struct exhibits *exhibits) {
    free(exhibits->list);
    multimap_free(&exhibits->places);
    arena_free(&exhibits->arena);
    buf_free(&exhibits->facts.values);
    buf_free(&exhibits->words);
    buf_free(&exhibits->order);
}

struct bytes exhibits_keep(struct exhibits *exhibits, struct bytes bytes) {
    const struct bytes kept = bytes.size > 0 ? arena_copy(&exhibits->arena, bytes) : bytes_of("", 0);
    exhibits->failed |= kept.size != bytes.size;
    return kept;
}

struct bytes exhibits_word(struct exhibits *exhibits, const char *list, struct bytes word) {
    SCOPED struct buf id = {0};
    buf_put_text(&id, list);
    buf_put(&id, word);
    const struct bytes kept = exhibits_keep(exhibits, bytes_of_buf(&id));
    exhibits->failed |= id.failed;
    return kept;
}

/* --- facts --- */

static void fact_add(struct exhibits *exhibits, struct bytes name, struct exhibit_fact fact) {
    if (!pack_utf8_valid(fact.value) || (fact.value.size == 0 && fact.word.size == 0 && fact.time_ms == 0)) return;
    document_row(&exhibits->facts, KEY("name", name), KEY_IF(fact.time_ms != 0, KEY("time_ms", fact.time_ms)),
                 KEY("value", fact.value), KEY_IF(fact.word.size > 0, KEY("word", fact.word)));
    if (!fact.typed) return;
    buf_put(&exhibits->words, fact.value);
    buf_put_u8(&exhibits->words, '\n');
}

static void facts_clear(struct exhibits *exhibits) {
    exhibits->failed |= exhibits->facts.values.failed || exhibits->words.failed;
    exhibits->facts.count = 0;
    buf_clear(&exhibits->facts.values);
    buf_clear(&exhibits->words);
}

void exhibits_fact(struct exhibits *exhibits, struct exhibit_fact fact) { fact_add(exhibits, bytes_of_text(fact.name), fact); }

void exhibits_deed(struct exhibits *exhibits, const char *name, struct bytes by, uint64_t time_ms) {
    const uint8_t *blank = by.size > 0 ? memchr(by.data, ' ', by.size) : NULL;
    const struct bytes role = bytes_of(by.data, blank ? (size_t)(blank - by.data) : 0);
    const bool worded = bytes_equal_text(role, "login") || bytes_equal_text(role, "token");
    struct exhibit_fact fact = {.name = name, .value = by, .time_ms = time_ms};
    if (blank && (worded || bytes_equal_text(role, "user"))) fact.value = bytes_of(blank + 1, by.size - role.size - 1);
    if (worded) fact.word = bytes_equal_text(by, "login 0") ? bytes_of_text("by.root") : exhibits_word(exhibits, "by.", role);
    exhibits_fact(exhibits, fact);
}

void exhibits_conditions(struct exhibits *exhibits, const struct marks *marks) {
    struct marks rest = *marks;
    SCOPED struct buf line = {0};
    for (size_t i = 0; i < marks->purposes.count; i++)
        FACT(exhibits, "case.purpose", .value = marks->purposes.names[i], .typed = true);
    FACT(exhibits, "case.basis", .value = marks->legal_basis, .typed = true);
    FACT(exhibits, "case.until", .time_ms = marks->retain_until_ms);
    if (marks->personal) FACT(exhibits, "conditions", .word = bytes_of_text("condition.personal"));
    if (marks->police) FACT(exhibits, "conditions", .word = bytes_of_text("condition.police"));
    for (unsigned code = 0; code < 4; code++) {
        const char word[] = {'H', (char)('0' + code)};
        if (marks->handling & MARKS_H0 << code)
            FACT(exhibits, "conditions", .word = exhibits_word(exhibits, "condition.", bytes_of(word, sizeof word)));
    }
    FACT(exhibits, "conditions", .value = marks->handling_text, .typed = true);
    rest.purposes.count = rest.retain_until_ms = rest.handling = 0;
    rest.legal_basis = rest.handling_text = bytes_of(NULL, 0);
    rest.personal = rest.police = false;
    conditions_line(&line, &rest);
    FACT(exhibits, "conditions", .value = bytes_of_buf(&line), .typed = true);
    exhibits->failed |= line.failed;
}

/* --- what an item says --- */

/* People read an identifier's kind as the heading. */
static void kind_split(struct exhibits *exhibits, struct exhibit *exhibit) {
    const struct bytes title = exhibit->title;
    const char *kind = value_kind_of_title(&exhibit->title);
    if (!kind[0]) return;
    if (exhibit->kind == EXHIBIT_RECORD || exhibit->kind == EXHIBIT_OBJECT)
        exhibit->heading = exhibits_word(exhibits, "kind.", bytes_of_text(kind));
    buf_put(&exhibits->words, title);
}

static void particulars_add(struct exhibits *exhibits, const struct exhibit *exhibit, const struct item *item) {
    struct document_rows fields = {0};
    SCOPED struct buf seen = {0};
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    amendment_fields(&fields, item);
    for (struct bytes rest = bytes_of_buf(&fields.values), row, last = {0}; (row = document_value(rest)).size > 0; last = row) {
        const struct bytes value = document_string(row, "value");
        rest = bytes_of(rest.data + row.size, rest.size - row.size);
        if (bytes_equal(row, last) || bytes_equal(value, exhibit->title)) continue;
        fact_add(exhibits, exhibits_word(exhibits, "person.field.", document_string(row, "field")),
                 (struct exhibit_fact){.value = value});
    }
    for (unsigned role = 1; role != 0 && role <= exhibit->roles; role <<= 1) {
        buf_clear(&seen);
        roles_text(&seen, exhibit->roles & role);
        if (seen.size > 0) FACT(exhibits, "person.roles", .word = exhibits_word(exhibits, "person.role.", bytes_of_buf(&seen)));
    }
    FACT(exhibits, "requests.about", .value = about_text(item, room), .typed = true);
    exhibits->failed |= fields.values.failed || seen.failed;
    buf_free(&fields.values);
}

static struct bytes text_of(struct exhibits *exhibits, const struct item *item) {
    struct jsonwalk_fault fault;
    struct jsontree tree;
    struct bytes text = {0};
    uint32_t root;
    enum err err = jsontree_init(&tree);
    if (err == OK) err = jsontree_add(&tree, item->text, &root, &fault);
    if (err == OK) text = jsontree_string(&tree, root, "description");
    if (err == OK && text.size == 0) text = jsontree_string(&tree, root, "content");
    text = exhibits_keep(exhibits, text);
    exhibits->failed |= err == ERR_MEMORY;
    jsontree_free(&tree);
    return text;
}

static struct bytes heading_of(struct exhibits *exhibits, const struct exhibit *exhibit, const struct item *item) {
    const char *kind = value_kind_of_item(item);
    const bool own = bytes_equal_text(item->type, "x-comity-note") ||
                     (exhibit->kind == EXHIBIT_RECORD &&
                      (bytes_equal_text(item->type, "identity") || bytes_equal_text(item->type, "indicator")));
    return kind[0] ? exhibits_word(exhibits, "kind.", bytes_of_text(kind))
                   : exhibits_word(exhibits, own ? "record.kind." : "type.", item->type);
}

/* The particulars come before the facts that the caller has given. */
static void item_read(struct exhibits *exhibits, struct exhibit *exhibit, const struct item *item) {
    struct document_rows later = exhibits->facts;
    const bool prose = bytes_equal_text(item->type, "x-comity-note") || about_is_notice(item->type);
    exhibits->facts = (struct document_rows){0};
    exhibit->id = item->id;
    exhibit->tlp = tlp_stricter(exhibit->tlp, item->tlp);
    exhibit->roles = roles_of(item->text);
    exhibit->text = text_of(exhibits, item);
    if (exhibit->heading.size == 0) exhibit->heading = heading_of(exhibits, exhibit, item);
    if (!prose) exhibit->title = exhibits_keep(exhibits, bytes_of_text(TITLE_OF(item)));
    kind_split(exhibits, exhibit);
    particulars_add(exhibits, exhibit, item);
    buf_put(&exhibits->facts.values, bytes_of_buf(&later.values));
    exhibits->facts.count += later.count;
    exhibits->failed |= later.values.failed;
    buf_free(&later.values);
}

/* --- the list --- */

bool exhibit_item(const struct exhibit *exhibit, struct item *out) {
    return exhibit->encoded.size > 0 && item_decode(out, exhibit->encoded) == OK;
}

bool exhibits_named(const struct exhibits *exhibits, struct bytes name, uint32_t *at, size_t *place) {
    for (uint64_t number; name.size > 0 && multimap_next(&exhibits->places, hashtable_hash(name), at, &number);) {
        *place = (size_t)number;
        if (bytes_equal(exhibits->list[number].key, name) || bytes_equal(exhibits->list[number].id, name)) return true;
    }
    return false;
}

static struct bytes key_of(struct exhibits *exhibits, const struct exhibit *exhibit) {
    uint8_t place[HASH_BYTES], hash[HASH_BYTES];
    char text[2 * KEY_BYTES + 1];
    if (exhibit->kind == EXHIBIT_RECORD) return exhibits_keep(exhibits, exhibit->key);
    hash_of(place, "comity-exhibit", bytes_of(&(uint8_t){(uint8_t)exhibit->kind}, 1),
            exhibit->parent == EXHIBIT_NONE ? bytes_of(NULL, 0) : exhibits->list[exhibit->parent].key);
    hash_of(hash, "comity-exhibit", bytes_of(place, sizeof place), exhibit->key);
    hex_encode(text, bytes_of(hash, KEY_BYTES));
    return exhibits_keep(exhibits, bytes_of_text(text));
}

static size_t append(struct exhibits *exhibits, struct exhibit *exhibit) {
    const size_t place = exhibits->count;
    struct exhibit *grown = array_room(exhibits->list, place, &exhibits->capacity, sizeof *grown);
    struct item item;
    exhibits->failed |= !grown;
    if (!grown) return EXHIBIT_NONE;
    exhibits->list = grown;
    exhibit->heading = exhibits_keep(exhibits, exhibit->heading);
    exhibit->title = exhibits_keep(exhibits, exhibit->title);
    exhibit->text = exhibits_keep(exhibits, exhibit->text);
    exhibit->encoded = exhibits_keep(exhibits, exhibit->encoded);
    if (exhibit_item(exhibit, &item))
        item_read(exhibits, exhibit, &item);
    else
        kind_split(exhibits, exhibit);
    exhibit->facts = (struct schema_list){exhibits->facts.count, exhibits_keep(exhibits, bytes_of_buf(&exhibits->facts.values))};
    exhibit->words = exhibits_keep(exhibits, bytes_of_buf(&exhibits->words));
    exhibit->child = exhibit->names = EXHIBIT_NONE;
    exhibit->next = exhibit->parent == EXHIBIT_NONE ? EXHIBIT_NONE : grown[exhibit->parent].child;
    if (exhibit->parent != EXHIBIT_NONE) grown[exhibit->parent].child = place;
    grown[exhibits->count++] = *exhibit;
    exhibits->failed |= !multimap_add(&exhibits->places, hashtable_hash(exhibit->key), place);
    if (exhibit->id.size > 0 && !bytes_equal(exhibit->id, exhibit->key))
        exhibits->failed |= !multimap_add(&exhibits->places, hashtable_hash(exhibit->id), place);
    return place;
}

size_t exhibits_add(struct exhibits *exhibits, struct exhibit exhibit) {
    bool listed = false;
    size_t place;
    exhibit.key = key_of(exhibits, &exhibit);
    for (uint32_t at = 0; !listed && exhibits_named(exhibits, exhibit.key, &at, &place);)
        listed = bytes_equal(exhibits->list[place].key, exhibit.key);
    place = listed ? EXHIBIT_NONE : append(exhibits, &exhibit);
    facts_clear(exhibits);
    return place;
}

void exhibits_facts_add(struct exhibits *exhibits, size_t place) {
    struct schema_list *facts = &exhibits->list[place].facts;
    buf_put(&exhibits->facts.values, facts->values);
    *facts =
        (struct schema_list){facts->count + exhibits->facts.count, exhibits_keep(exhibits, bytes_of_buf(&exhibits->facts.values))};
    facts_clear(exhibits);
}

void exhibits_basis_withhold(struct exhibits *exhibits, size_t place, const struct item *item, struct bytes basis) {
    struct exhibit *exhibit = &exhibits->list[place];
    struct bytes rest = exhibit->facts.values;
    SCOPED struct buf encoded = {0};
    for (uint32_t i = 0; i < exhibit->facts.count; i++) {
        const struct bytes fact = document_value(rest);
        rest = bytes_of(rest.data + fact.size, rest.size - fact.size);
        if (bytes_equal_text(document_string(fact, "name"), "case.basis")) {
            FACT(exhibits, "case.basis", .word = bytes_of_text("export.basis.withheld"));
        } else {
            buf_put(&exhibits->facts.values, fact);
            exhibits->facts.count++;
        }
    }
    for (rest = exhibit->words; rest.size > 0;) {
        const struct bytes line = fields_split(&rest, '\n');
        if (!bytes_equal(line, basis)) buf_put(&exhibits->words, line);
        buf_put_u8(&exhibits->words, '\n');
    }
    exhibits->failed |= without_case(&encoded, item, bytes_of_text(EXHIBIT_WITHHELD)) != OK;
    exhibit->encoded = exhibits_keep(exhibits, bytes_of_buf(&encoded));
    exhibit->facts = (struct schema_list){exhibits->facts.count, exhibits_keep(exhibits, bytes_of_buf(&exhibits->facts.values))};
    exhibit->words = exhibits_keep(exhibits, bytes_of_buf(&exhibits->words));
    exhibit->basis_withheld = true;
    facts_clear(exhibits);
}

size_t exhibit_root(const struct exhibits *exhibits, size_t place) {
    while (exhibits->list[place].parent != EXHIBIT_NONE) place = exhibits->list[place].parent;
    return place;
}

/* --- the order of reading --- */

struct ranked {
    enum exhibit_kind kind;
    uint64_t time_ms;
    size_t place;
};

static int ranked_compare(const void *one, const void *other) {
    const struct ranked *a = one, *b = other;
    if (a->kind != b->kind) return a->kind < b->kind ? -1 : 1;
    return a->time_ms != b->time_ms ? (a->time_ms < b->time_ms ? -1 : 1) : (a->place > b->place) - (a->place < b->place);
}

void exhibits_sort(struct exhibits *exhibits) {
    SCOPED struct buf roots = {0}, stack = {0};
    for (size_t place = 0; place < exhibits->count; place++) {
        const struct exhibit *exhibit = &exhibits->list[place];
        if (exhibit->parent == EXHIBIT_NONE)
            buf_put_raw(&roots, &(struct ranked){exhibit->kind, exhibit->time_ms, place}, sizeof(struct ranked));
    }
    const size_t count = roots.size / sizeof(struct ranked);
    if (count > 1) qsort(roots.data, count, sizeof(struct ranked), ranked_compare);
    for (size_t i = count; i-- > 0;) buf_put_u64(&stack, ((const struct ranked *)(const void *)roots.data)[i].place);
    while (stack.size > 0 && !stack.failed) {
        stack.size -= 8;
        const size_t place = (size_t)get_be64(stack.data + stack.size);
        if (exhibits->list[place].hidden) continue;
        buf_put_raw(&exhibits->order, &place, sizeof place);
        for (size_t child = exhibits->list[place].child; child != EXHIBIT_NONE; child = exhibits->list[child].next)
            buf_put_u64(&stack, child);
    }
    exhibits->failed |= roots.failed || stack.failed || exhibits->order.failed;
}

size_t exhibits_at(const struct exhibits *exhibits, size_t rank) {
    return ((const size_t *)(const void *)exhibits->order.data)[rank];
}

/* --- for clients --- */

void exhibit_put(struct buf *out, const struct exhibits *exhibits, size_t place, bool short_text) {
    static const char *const kinds[] = {"name", "about",   "record", "request", "publication", "group",  "end",
                                        "hit",  "earlier", "answer", "object",  "task",        "result", "match"};
    const struct exhibit *exhibit = &exhibits->list[place];
    const struct exhibit *named = exhibit->names == EXHIBIT_NONE ? NULL : &exhibits->list[exhibit->names];
    struct bytes text = exhibit->text;
    SCOPED struct buf roles = {0};
    struct document_rows listed = {0};
    unsigned depth = 0;
    for (size_t at = exhibit->parent; at != EXHIBIT_NONE; at = exhibits->list[at].parent) depth++;
    if (short_text && text.size > SHORT_TEXT_BYTES) text.size = SHORT_TEXT_BYTES;
    while (text.size < exhibit->text.size && (text.data[text.size] & 0xc0) == 0x80) text.size--;
    roles_text(&roles, exhibit->roles);
    roles_rows(&listed, exhibit->roles);
    document_map(out, KEY("depth", depth), KEY("facts", exhibit->facts), KEY_IF(exhibit->file.size > 0, KEY("file", exhibit->file)),
                 KEY("goes", (bool)(exhibit->reason == REASON_NONE)), KEY("heading", exhibit->heading), KEY("id", exhibit->id),
                 KEY("key", exhibit->key), KEY("kind", kinds[exhibit->kind]),
                 KEY("names", short_text && named && !named->hidden ? named->title : bytes_of(NULL, 0)),
                 KEY_IF(short_text && exhibit->number.size > 0, KEY("number", exhibit->number)),
                 KEY_IF(exhibit->proof.size > 0, KEY("proof", exhibit->proof)), KEY("reason", exhibit_reason_name(exhibit->reason)),
                 KEY("role", bytes_of_buf(&roles)), KEY("roles", &listed), KEY("text", text), KEY("title", exhibit->title),
                 KEY("tlp", exhibit->tlp == TLP_NONE ? "" : tlp_name(exhibit->tlp)), KEY("unread", exhibit->unread));
    out->failed |= roles.failed;
    buf_free(&listed.values);
}
