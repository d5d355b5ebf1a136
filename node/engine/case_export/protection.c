#include "node/engine/case_export/protection.h"

#include "node/base/hashtable.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/mentions.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/value_kind.h"

static_assert(NAME_OWNER_NONE == EXHIBIT_NONE, "a name's owner is an exhibit");

#define TURN_WORK    (4u << 20) /* bytes that are compared with one value */
#define EXHIBIT_WORK 8192       /* of parsing one */

struct sought {
    struct person_wanted wanted;
    size_t owner;
};

void protection_free(struct protection *protection) {
    buf_free(&protection->with.list);
    buf_free(&protection->without.list);
    buf_free(&protection->values);
    multimap_free(&protection->ids);
    name_owners_free(&protection->names);
    stray_numbers_free(&protection->numbers);
}

static struct exhibits *list_of(const struct protection *protection) { return protection->finding->exhibits; }

static bool is_ticked(const struct protection *protection, const struct exhibit *exhibit) {
    return !exhibit->hidden && whole_ids_has(&protection->with, exhibit->key) && !whole_ids_has(&protection->without, exhibit->key);
}

/* A published copy of a record goes by that record's tick. */
static bool is_protected(const struct protection *protection, const struct exhibit *exhibit) {
    const bool copy =
        exhibit->cursor != 0 && whole_ids_has(&protection->with, exhibit->id) && !whole_ids_has(&protection->without, exhibit->id);
    return exhibit->roles != 0 && !copy && !is_ticked(protection, exhibit);
}

static bool protects_anybody(const struct protection *protection) { return protection->ids.count + protection->values.size > 0; }

static size_t owner_of(const struct multimap *map, uint64_t hash) {
    uint64_t owner;
    return multimap_next(map, hash, &(uint32_t){0}, &owner) ? (size_t)owner : EXHIBIT_NONE;
}

static void owner_note(struct protection *protection, struct multimap *map, uint64_t hash, size_t owner) {
    if (owner_of(map, hash) == EXHIBIT_NONE) list_of(protection)->failed |= !multimap_add(map, hash, owner);
}

/* --- what is looked for --- */

struct noting {
    struct protection *protection;
    size_t owner;
    const struct item *kept; /* the record, if its earlier text is noted and it goes itself: its own values protect nobody */
};

static void sharing_note(void *context, const struct particular *particular) {
    struct protection *protection = context;
    if (particular->kind == PARTICULAR_PERSON) name_owners_note(&protection->names, 0, particular->name, NAME_OWNER_NONE);
}

static void value_note(void *context, const struct particular *particular) {
    const struct noting *noting = context;
    struct protection *protection = noting->protection;
    struct sought sought = {.owner = noting->owner};
    struct buf text = {0};
    if (particular->kind == PARTICULAR_PERSON)
        buf_put(&text, particular->name);
    else
        particular_text(&text, particular);
    person_wanted_of(&sought.wanted, exhibits_keep(list_of(protection), bytes_of_buf(&text)));
    const bool stays =
        noting->kept && particular_match_of(&sought.wanted, noting->kept, noting->kept->text).closeness >= PERSON_SAME_WORDS;
    if (!stays && text.size > 0) buf_put_raw(&protection->values, &sought, sizeof sought);
    if (!stays && particular->kind == PARTICULAR_PERSON) name_owners_note(&protection->names, 0, particular->name, noting->owner);
    list_of(protection)->failed |= text.failed || protection->values.failed;
    buf_free(&text);
}

static void item_note(struct protection *protection, const struct item *item, size_t owner) {
    owner_note(protection, &protection->ids, hashtable_hash(item->id), owner);
    list_of(protection)->failed |= !particular_persons(item, value_note, &(struct noting){protection, owner, NULL});
}

/* An earlier text has its record's id, and may be about another person. */
static void earlier_note(struct protection *protection, size_t place, const struct item *item) {
    const struct exhibit *exhibit = &list_of(protection)->list[place], *record = &list_of(protection)->list[exhibit->parent];
    const bool hers = is_protected(protection, record);
    struct item kept;
    if (is_ticked(protection, exhibit) || (!hers && exhibit->roles == 0) || !exhibit_item(record, &kept)) return;
    struct noting noting = {protection, hers ? exhibit->parent : place, &kept};
    list_of(protection)->failed |= !particular_persons(item, value_note, &noting);
}

static size_t persons_pass(struct protection *protection, size_t place) {
    const struct exhibit *exhibit = &list_of(protection)->list[place];
    struct item item;
    if (!exhibit_item(exhibit, &item)) return 0;
    if (exhibit->kind == EXHIBIT_EARLIER)
        earlier_note(protection, place, &item);
    else if (is_protected(protection, exhibit))
        item_note(protection, &item, place);
    else if (exhibit->kind == EXHIBIT_RECORD && person_record_type(item.type))
        list_of(protection)->failed |= !particulars_of_item(&item, sharing_note, protection);
    return 0;
}

/* A file, an account or a telephone that a relationship links to a protected person is that person's. */
static void end_note(struct protection *protection, struct bytes person, struct bytes other) {
    struct exhibits *exhibits = list_of(protection);
    const size_t owner = owner_of(&protection->ids, hashtable_hash(person));
    struct item item;
    size_t place;
    if (owner == EXHIBIT_NONE || !bytes_equal(exhibits->list[owner].id, person)) return;
    for (uint32_t at = 0; exhibits_named(exhibits, other, &at, &place);) {
        if (is_ticked(protection, &exhibits->list[place]) || !exhibit_item(&exhibits->list[place], &item)) continue;
        if (bytes_equal_text(item.type, "file") || bytes_equal_text(item.type, "user-account") ||
            bytes_equal_text(item.type, "email-addr") || bytes_equal_text(item.type, "location") || value_kind_of_item(&item)[0])
            item_note(protection, &item, owner);
    }
}

static size_t links_pass(struct protection *protection, size_t place) {
    uint8_t rooms[2][ITEM_ID_BYTES_MAX];
    struct item item;
    if (!exhibit_item(&list_of(protection)->list[place], &item) || !bytes_equal_text(item.type, "relationship")) return 0;
    const struct bytes source = jsonpick_string(item.text, "source_ref", rooms[0], sizeof rooms[0]);
    const struct bytes target = jsonpick_string(item.text, "target_ref", rooms[1], sizeof rooms[1]);
    end_note(protection, source, target);
    end_note(protection, target, source);
    return 0;
}

/* --- looking --- */

struct looking {
    const struct protection *protection;
    size_t owner; /* of what was found first */
    size_t work;
};

static void id_look(void *context, struct bytes id, enum reference_kind kind) {
    struct looking *looking = context;
    (void)kind;
    if (looking->owner == EXHIBIT_NONE) looking->owner = owner_of(&looking->protection->ids, hashtable_hash(id));
}

/* `record`: the text is another person's record. A name that is merely like the protected one is that person's own. */
static void text_look(struct looking *looking, struct bytes text, bool record) {
    const struct protection *protection = looking->protection;
    const struct sought *values = (const void *)protection->values.data;
    for (size_t i = 0; text.size > 0 && looking->owner == EXHIBIT_NONE && i < protection->values.size / sizeof *values; i++) {
        const enum person_closeness closeness = person_find(&values[i].wanted, text, bytes_of(NULL, 0)).closeness;
        if (closeness >= (record && values[i].wanted.named ? PERSON_SAME_WORDS : PERSON_ABSENT + 1))
            looking->owner = values[i].owner;
        looking->work += text.size;
    }
    if (!record && looking->owner == EXHIBIT_NONE) looking->owner = name_owners_find(&protection->names, 0, &text);
}

/* ERR_NOT_FOUND: the exhibit is no file with content. */
static enum err content_read(const struct protection *protection, const struct exhibit *exhibit, struct file_content *out) {
    const struct stored_file stored = exhibit_file(protection->finding, exhibit);
    struct item item;
    if (exhibit->kind == EXHIBIT_EARLIER || !exhibit_item(exhibit, &item)) return ERR_NOT_FOUND;
    const enum err err = stored_file_text(&stored, &item, out);
    list_of(protection)->failed |= err == ERR_MEMORY;
    return err;
}

static void content_look(struct looking *looking, struct exhibit *exhibit) {
    struct file_content file = {0};
    const enum err err = content_read(looking->protection, exhibit, &file);
    if (err == OK) text_look(looking, bytes_of_buf(&file.content), false);
    exhibit->unread = err != OK && err != ERR_NOT_FOUND;
    looking->work += file.content.size;
    file_content_free(&file);
}

static void exhibit_look(struct looking *looking, struct exhibit *exhibit) {
    struct item item;
    const bool has_item = exhibit_item(exhibit, &item), record = has_item && person_record_type(item.type);
    id_look(looking, exhibit->title, REFERENCE_OTHER);
    if (has_item && references_each(item.text, id_look, looking) == ERR_MEMORY) list_of(looking->protection)->failed = true;
    text_look(looking, exhibit->title, record);
    text_look(looking, exhibit->text, false);
    text_look(looking, exhibit->words, false);
    if (has_item) text_look(looking, item.text, record);
    if (looking->owner == EXHIBIT_NONE) content_look(looking, exhibit);
}

/* The parts of a publication and the tasks of a group stand for themselves. */
static bool parent_goes(const struct exhibits *exhibits, const struct exhibit *exhibit) {
    const struct exhibit *parent = exhibit->parent == EXHIBIT_NONE ? NULL : &exhibits->list[exhibit->parent];
    if (!parent || parent->reason == REASON_NONE) return true;
    return parent->reason != REASON_CHOSEN && (parent->kind == EXHIBIT_PUBLICATION || parent->kind == EXHIBIT_GROUP);
}

static size_t reasons_pass(struct protection *protection, size_t place) {
    struct exhibits *exhibits = list_of(protection);
    struct exhibit *exhibit = &exhibits->list[place];
    struct looking looking = {protection, EXHIBIT_NONE, 0};
    const bool marked = is_protected(protection, exhibit);
    if (!marked && protects_anybody(protection)) exhibit_look(&looking, exhibit);
    exhibit->names = looking.owner;
    /* The first that holds decides. */
    exhibit->reason = is_ticked(protection, exhibit)                             ? REASON_NONE
                      : marked                                                   ? REASON_PROTECTED
                      : looking.owner != EXHIBIT_NONE                            ? REASON_NAMES
                      : exhibit->kind == EXHIBIT_EARLIER && !protection->earlier ? REASON_EARLIER
                      : whole_ids_has(&protection->without, exhibit->key)        ? REASON_CHOSEN
                      : !parent_goes(exhibits, exhibit)                          ? REASON_PARENT
                      : exhibit->unread                                          ? REASON_UNREAD
                                                                                 : REASON_NONE;
    return looking.work;
}

/* --- numbers that nothing explains --- */

/* An answer explains nothing: it may repeat the number that was asked about. */
static bool may_explain(const struct exhibits *exhibits, size_t place) {
    const enum exhibit_kind root = exhibits->list[exhibit_root(exhibits, place)].kind;
    return root == EXHIBIT_RECORD || root == EXHIBIT_PUBLICATION;
}

static size_t explaining_pass(struct protection *protection, size_t place) {
    const struct exhibit *exhibit = &list_of(protection)->list[place];
    struct item item;
    if (exhibit->reason != REASON_NONE || !protects_anybody(protection) || !exhibit_item(exhibit, &item)) return 0;
    if (may_explain(list_of(protection), place)) stray_numbers_explain(&protection->numbers, &item);
    return 0;
}

/* The title of a case is a file number, and a file's name may have a long date. */
static size_t numbers_pass(struct protection *protection, size_t place) {
    struct exhibits *exhibits = list_of(protection);
    struct exhibit *exhibit = &exhibits->list[place];
    struct file_content file = {0};
    struct buf prose = {0};
    struct item item = {0};
    if (exhibit->reason != REASON_NONE || !protects_anybody(protection) || is_ticked(protection, exhibit)) return 0;
    const bool has_item = exhibit_item(exhibit, &item);
    if (has_item) mentions_prose(&prose, item.text);
    struct bytes number = stray_numbers_find(&protection->numbers, exhibit->text);
    if (number.size == 0 && !bytes_equal(bytes_of_buf(&prose), exhibit->text))
        number = stray_numbers_find(&protection->numbers, bytes_of_buf(&prose));
    if (number.size == 0 && exhibit->kind != EXHIBIT_NAME &&
        !(exhibit->kind == EXHIBIT_RECORD && bytes_equal_text(item.type, "file")))
        number = stray_numbers_find(&protection->numbers, exhibit->title);
    if (number.size == 0 && content_read(protection, exhibit, &file) == OK)
        number = stray_numbers_find(&protection->numbers, bytes_of_buf(&file.content));
    exhibit->number = exhibits_keep(exhibits, number);
    exhibit->reason = number.size > 0 ? REASON_NUMBER : parent_goes(exhibits, exhibit) ? REASON_NONE : REASON_PARENT;
    protection->again |= exhibit->reason != REASON_NONE && has_item && may_explain(exhibits, place) && stray_numbers_any(&item);
    const size_t work = exhibit->text.size + 2 * file.content.size;
    exhibits->failed |= prose.failed;
    file_content_free(&file);
    buf_free(&prose);
    return work;
}

bool protection_turn(struct protection *protection) {
    static size_t (*const passes[])(struct protection *, size_t) = {persons_pass, links_pass, reasons_pass, explaining_pass,
                                                                    numbers_pass};
    const size_t count = sizeof passes / sizeof *passes;
    for (size_t work = 0; work < TURN_WORK && protection->pass < count;) {
        if (protection->at < list_of(protection)->count) {
            work += EXHIBIT_WORK + passes[protection->pass](protection, protection->at++);
        } else {
            protection->pass = protection->again ? count - 2 : protection->pass + 1;
            protection->at = 0;
            if (protection->again) stray_numbers_free(&protection->numbers);
            protection->again = false;
        }
    }
    list_of(protection)->failed |= protection->names.failed || protection->numbers.failed;
    return protection->pass == count;
}
