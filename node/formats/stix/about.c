#include "node/formats/stix/about.h"

#include "gossip/codec/pack.h"
#include "gossip/statements/alert.h"
#include "gossip/statements/inquiry.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/stix/task.h"
#include "node/formats/text/person.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <string.h>

bool about_is_notice(struct bytes type) { return bytes_equal_text(type, ALERT_TYPE) || bytes_equal_text(type, TASK_TYPE); }

struct bytes about_text(const struct item *item, uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    struct inquiry inquiry;
    if (about_is_notice(item->type)) return jsonpick_string(item->text, "about", room, ITEM_VALUE_BYTES_MAX);
    if (bytes_equal_text(item->type, "file")) return jsonpick_string(item->text, "x_comity_about", room, ITEM_VALUE_BYTES_MAX);
    const bool request = bytes_equal_text(item->type, INQUIRY_TYPE) && inquiry_read(&inquiry, item->text);
    return request ? inquiry.about_text : bytes_of(NULL, 0);
}

struct bytes about_request(const struct item *item, uint8_t room[static ITEM_VALUE_BYTES_MAX]) {
    if (bytes_equal_text(item->type, REQUEST_OBJECT_TYPE)) return jsonpick_string(item->text, "about", room, ITEM_VALUE_BYTES_MAX);
    return bytes_equal_text(item->type, INQUIRY_TYPE) ? about_text(item, room) : bytes_of(NULL, 0);
}

struct choosing {
    particular_visit *visit;
    void *context;
};

/* Any few words read as a name, so only the date shows that a person is meant. */
static void particular_choose(void *context, const struct particular *particular) {
    const struct choosing *choosing = context;
    if (particular->kind == PARTICULAR_IDENTIFIER || (particular->kind == PARTICULAR_PERSON && particular->born != 0))
        choosing->visit(choosing->context, particular);
}

void about_particulars(const struct item *item, particular_visit *visit, void *context) {
    if (!about_is_notice(item->type)) return;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    const struct bytes about = about_text(item, room);
    if (about.size > 0 && !references_is_id(about))
        (void)!particulars_of_text(about, particular_choose, &(struct choosing){visit, context});
}

/* --- persons --- */

bool about_alert_of_person(const struct item *item) {
    static const char *const kinds[] = {"wanted", "missing", "identify", "unidentified-remains", "warning"};
    uint8_t room[32];
    for (size_t i = 0; bytes_equal_text(item->type, ALERT_TYPE) && i < countof(kinds); i++)
        if (bytes_equal_text(jsonpick_string(item->text, "alert_kind", room, sizeof room), kinds[i])) return true;
    return false;
}

static void born_note(void *found, const struct particular *particular) {
    *(bool *)found |= particular->kind == PARTICULAR_PERSON && particular->born != 0;
}

/* The kind "warning" serves for dangerous persons and for waves of attacks alike. */
static bool is_warning(const struct item *item) { return jsonpick_has(item->text, "alert_kind", "warning"); }

bool about_alert_says_person(const struct item *item) {
    bool born = false;
    if (!about_alert_of_person(item)) return false;
    if (!is_warning(item) || jsonpick_true(item->text, ABOUT_PERSON_KEY)) return true;
    about_particulars(item, born_note, &born);
    return born;
}

/* A warning that does not say counts as one about a person, and so does one whose subject is a person's record. */
static bool may_mean_person(const struct item *item) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (!about_alert_of_person(item)) return false;
    if (!jsonpick_exists(item->text, ABOUT_PERSON_KEY) || about_alert_says_person(item)) return true;
    const struct bytes about = about_text(item, room);
    return references_is_id(about) && person_record_type(stixid_type(about));
}

static void any_note(void *found, const struct particular *particular) {
    (void)particular;
    *(bool *)found = true;
}

bool about_matches_nobody(const struct item *item) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    bool found = false;
    if (!may_mean_person(item)) return false;
    const struct bytes about = about_text(item, room);
    about_particulars(item, any_note, &found);
    return !found && about.size > 0 && memchr(about.data, ' ', about.size);
}

struct listing {
    struct buf *ids;
    uint32_t count;
};

static void file_list(void *context, struct bytes id, enum reference_kind kind) {
    struct listing *listing = context;
    if (kind != REFERENCE_PROPERTY || !bytes_equal_text(stixid_type(id), "file")) return;
    pack_write_str(listing->ids, id);
    listing->count++;
}

uint32_t about_alert_files(struct buf *ids, const struct item *item) {
    struct listing listing = {ids, 0};
    if (bytes_equal_text(item->type, ALERT_TYPE) && jsonpick_exists(item->text, "file_refs"))
        ids->failed |= references_each(item->text, file_list, &listing) == ERR_MEMORY;
    return listing.count;
}

bool about_type_may_be_person(struct bytes type) { return about_is_notice(type) || person_record_type(type); }

bool about_person(struct bytes type, struct bytes text) {
    if (!about_type_may_be_person(type)) return false;
    const struct item item = {.type = type, .text = text};
    bool found = may_mean_person(&item);
    about_particulars(&item, born_note, &found);
    /* Without the memory to read it, it counts as one. */
    return (person_record_type(type) && !particulars_of_item(&item, born_note, &found)) || found;
}

/* --- terms --- */

static struct bytes term_of(char room[static ABOUT_TERM_BYTES], const char *kind, struct bytes text) {
    (void)snprintf(room, ABOUT_TERM_BYTES, "about:%s:%.*s", kind, (int)text.size, (const char *)text.data);
    return bytes_of_text(room);
}

struct bytes about_id_term(char room[static ABOUT_TERM_BYTES], struct bytes id) {
    return term_of(room, "id", id);
}

struct visiting {
    term_visit *visit;
    void *context;
};

static void key_visit(void *context, const char *key) {
    const struct visiting *visiting = context;
    char room[ABOUT_TERM_BYTES];
    visiting->visit(visiting->context, term_of(room, "name", bytes_of_text(key)));
}

static void particular_terms_visit(void *context, const struct particular *particular) {
    const struct visiting *visiting = context;
    char room[ABOUT_TERM_BYTES], value[IDENTIFIER_TERM_BYTES];
    struct name name;
    if (particular->kind == PARTICULAR_IDENTIFIER)
        visiting->visit(visiting->context, term_of(room, "value", identifier_term(&particular->identifier, value)));
    if (particular->kind == PARTICULAR_PERSON && name_read(&name, particular->name)) name_keys(&name, key_visit, context);
}

void about_particular_terms(const struct particular *particular, term_visit *visit, void *context) {
    particular_terms_visit(&(struct visiting){visit, context}, particular);
}

void about_terms(const struct item *item, term_visit *visit, void *context) {
    const bool notice = about_is_notice(item->type);
    uint8_t text[ITEM_VALUE_BYTES_MAX];
    char room[ABOUT_TERM_BYTES];
    struct task task;
    if (notice && task_read(&task, item) && (task.due_ms != 0 || task.of[0])) {
        visit(context, bytes_of_text(ABOUT_TERM_DUE));
        if (task.of[0]) visit(context, about_id_term(room, bytes_of_text(task.of)));
    }
    const struct bytes about = (notice ? about_text : about_request)(item, text);
    if (about.size == 0) return;
    if (notice) visit(context, bytes_of_text(ABOUT_TERM_ANY));
    if (!references_is_id(about)) {
        if (notice) (void)!particulars_of_text(about, particular_terms_visit, &(struct visiting){visit, context});
        return;
    }
    visit(context, about_id_term(room, about));
    if (bytes_equal_text(item->type, ALERT_TYPE) && person_record_type(stixid_type(about)))
        visit(context, bytes_of_text(ABOUT_TERM_RECORDS));
}
