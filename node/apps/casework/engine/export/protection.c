#include "node/apps/casework/engine/export/protection.h"

#include "node/base/hashtable.h"
#include "node/engine/law/files/file_texts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/mentions.h"
#include "node/formats/stix/particular_terms.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/roles.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/text/word_filter.h"

static_assert(NAME_OWNER_NONE == EXHIBIT_NONE && TELLTALES_NONE == EXHIBIT_NONE, "an owner is an exhibit");

#define OWNER_FOREIGN (EXHIBIT_NONE - 1) /* a protected person of another case */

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
    telltales_free(&protection->telltales);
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
    if (particular->kind != PARTICULAR_PERSON) return;
    name_owners_note(&protection->names, 0, particular->name, NAME_OWNER_NONE);
    telltales_birth(&protection->telltales, particular->born, TELLTALES_NONE);
    telltales_name(&protection->telltales, particular->name, false);
}

static void foreign_note(void *telltales, const struct particular *particular) {
    if (particular->kind == PARTICULAR_PERSON) telltales_name(telltales, particular->name, true);
}

/* Only those whom the user may see: what stays out would tell of the others. */
static void foreign_turn(struct protection *protection) {
    const struct exhibit_finding *finding = protection->finding;
    struct principal principal = finding->client->principal;
    struct own_record record;
    struct case_row row;
    principal.scope.withheld = 0;
    for (size_t work = 0; work < TURN_WORK; work += EXHIBIT_WORK / 16) {
        if (!case_row_next(finding->engine, NULL, CASE_ROW_RECORD, &protection->row, &row)) {
            protection->row = UINT64_MAX;
            return;
        }
        if (memcmp(row.case_id, finding->case_id, CASE_ID_BYTES) == 0 || item_decode(&record.item, row.body) != OK) continue;
        if (!person_record_type(record.item.type) || !jsonpick_exists(record.item.text, ROLES_KEY)) continue;
        if (roles_of(record.item.text) != 0 && own_record_read_by(finding->engine, &principal, &row, &record))
            list_of(protection)->failed |= !particulars_of_item(&record.item, foreign_note, &protection->telltales);
    }
}

static void value_note(void *context, const struct particular *particular) {
    const struct noting *noting = context;
    struct protection *protection = noting->protection;
    struct sought sought = {.owner = noting->owner};
    SCOPED struct buf text = {0};
    if (particular->kind == PARTICULAR_PERSON)
        buf_put(&text, particular->name);
    else
        particular_text(&text, particular);
    person_wanted_of(&sought.wanted, exhibits_keep(list_of(protection), bytes_of_buf(&text)));
    const bool stays =
        noting->kept && particular_match_of(&sought.wanted, noting->kept, noting->kept->text).closeness >= PERSON_SAME_WORDS;
    if (!stays && text.size > 0) buf_put_raw(&protection->values, &sought, sizeof sought);
    if (!stays && particular->kind == PARTICULAR_PERSON) name_owners_note(&protection->names, 0, particular->name, noting->owner);
    if (!stays && particular->kind == PARTICULAR_PERSON) telltales_birth(&protection->telltales, particular->born, noting->owner);
    list_of(protection)->failed |= text.failed || protection->values.failed;
}

static void item_note(struct protection *protection, const struct item *item, size_t owner) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct sought street = {.owner = owner};
    const struct bytes address = jsonpick_string(item->text, "street_address", room, sizeof room);
    if (address.size > 0) person_wanted_of(&street.wanted, exhibits_keep(list_of(protection), address));
    if (address.size > 0) buf_put_raw(&protection->values, &street, sizeof street);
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
    struct bytes filter; /* of the text under way, if it is a file's */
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
        if (!word_filter_may(looking->filter, &values[i].wanted)) continue;
        const enum person_closeness closeness = person_find(&values[i].wanted, text, bytes_of(NULL, 0)).closeness;
        if (closeness >= (record && values[i].wanted.named ? PERSON_SAME_WORDS : PERSON_ABSENT + 1))
            looking->owner = values[i].owner;
        looking->work += text.size;
    }
    if (record || looking->owner != EXHIBIT_NONE) return;
    looking->work += text.size;
    looking->owner = name_owners_find(&protection->names, 0, &(struct bytes){text.data, text.size});
    if (looking->owner == EXHIBIT_NONE) looking->owner = telltales_birth_in(&protection->telltales, text);
    if (looking->owner == EXHIBIT_NONE && telltales_name_in(&protection->telltales, text)) looking->owner = OWNER_FOREIGN;
}

/* Leaves `out` as it is if the exhibit is no file with content. */
static void content_read(const struct protection *protection, const struct exhibit *exhibit, bool text, struct file_text *out) {
    const struct stored_file stored = exhibit_file(protection->finding, exhibit);
    struct item item;
    if (exhibit->kind == EXHIBIT_EARLIER || !exhibit_item(exhibit, &item)) return;
    if (file_text_find(out, &stored, &item, exhibit->cursor) && text) file_text_load(out, &stored, &item);
}

static bool looks_for_anybody(const struct protection *protection) {
    return protects_anybody(protection) || protection->telltales.names.count > 0;
}

/* Stays at a file that is about to be read. */
static size_t waiting_pass(struct protection *protection, size_t place) {
    const uint64_t now_ms = engine_monotonic_ms(protection->finding->engine);
    struct file_text file = {};
    if (looks_for_anybody(protection)) content_read(protection, &list_of(protection)->list[place], false, &file);
    if (file.waits && protection->patience_ms == 0) protection->patience_ms = now_ms + FILE_TEXTS_PATIENCE_MS;
    const bool waits = file.waits && now_ms < protection->patience_ms;
    protection->wake_ms = waits ? now_ms + FILE_TEXTS_STEP_MS : 0;
    protection->at -= waits;
    file_text_free(&file);
    return waits ? TURN_WORK : 0;
}

static void content_look(struct looking *looking, struct exhibit *exhibit) {
    struct file_text file = {};
    content_read(looking->protection, exhibit, true, &file);
    looking->filter = bytes_of_buf(&file.filter);
    text_look(looking, bytes_of_buf(&file.text), false);
    exhibit->unread = (file.unread || file.opaque) && protects_anybody(looking->protection);
    file_text_free(&file);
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

/* Each record repeats its case's legal basis, such as "complaint of Anna Berg". It goes without that text, also if it is ticked. A
   signed original cannot be changed, and stays out instead. */
static void basis_look(struct protection *protection, size_t place) {
    const struct exhibit *exhibit = &list_of(protection)->list[place];
    struct looking looking = {.protection = protection, .owner = EXHIBIT_NONE};
    struct marks marks;
    struct item item;
    if (exhibit->cursor != 0 || !exhibit_item(exhibit, &item) || marks_decode(&marks, item.marks) != OK) return;
    text_look(&looking, marks.legal_basis, false);
    if (looking.owner != EXHIBIT_NONE) exhibits_basis_withhold(list_of(protection), place, &item, marks.legal_basis);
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
    struct looking looking = {.protection = protection, .owner = EXHIBIT_NONE};
    const bool marked = is_protected(protection, exhibit);
    if (!marked && looks_for_anybody(protection)) basis_look(protection, place);
    if (!marked && looks_for_anybody(protection)) exhibit_look(&looking, exhibit);
    exhibit->names = looking.owner == OWNER_FOREIGN ? EXHIBIT_NONE : looking.owner;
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
    struct file_text file = {};
    SCOPED struct buf prose = {0};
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
    if (number.size == 0) content_read(protection, exhibit, true, &file);
    if (file.text.size > 0) number = stray_numbers_find(&protection->numbers, bytes_of_buf(&file.text));
    exhibit->number = exhibits_keep(exhibits, number);
    exhibit->reason = number.size > 0 ? REASON_NUMBER : parent_goes(exhibits, exhibit) ? REASON_NONE : REASON_PARENT;
    protection->again |= exhibit->reason != REASON_NONE && has_item && may_explain(exhibits, place) && stray_numbers_any(&item);
    const size_t work = exhibit->text.size + 2 * file.text.size;
    exhibits->failed |= prose.failed;
    file_text_free(&file);
    return work;
}

bool protection_turn(struct protection *protection) {
    static size_t (*const passes[])(struct protection *, size_t) = {persons_pass, links_pass,      waiting_pass,
                                                                    reasons_pass, explaining_pass, numbers_pass};
    const unsigned count = countof(passes);
    if (protection->row != UINT64_MAX) foreign_turn(protection);
    for (size_t work = 0; protection->row == UINT64_MAX && work < TURN_WORK && protection->pass < count;) {
        if (protection->at < list_of(protection)->count) {
            work += EXHIBIT_WORK + passes[protection->pass](protection, protection->at++);
        } else {
            protection->pass = protection->again ? count - 2 : protection->pass + 1;
            protection->at = 0;
            if (protection->again) stray_numbers_free(&protection->numbers);
            protection->again = false;
        }
    }
    list_of(protection)->failed |= protection->names.failed || protection->numbers.failed || protection->telltales.failed;
    return protection->pass == count;
}
