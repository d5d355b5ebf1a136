#include "node/engine/holdings/objects/old_warnings.h"

#include "gossip/records/marks.h"
#include "gossip/statements/alert.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/mentions.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/sensitive.h"
#include "node/formats/text/person.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

/* An address, a name in the DNS, a URL or a hash. */
static bool technical_value(struct bytes text) {
    struct arena arena = {0};
    struct observable value;
    const char *reason;
    const bool found = observable_of_list(&value, text, &arena, &reason) == OK && value.kind != OBSERVABLE_EMAIL;
    arena_free(&arena);
    return found;
}

/* The guess of release 0.7.0: the marks, the subject and a name in the text tell. */
static bool warns_of_no_person(const struct item *item) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct marks marks;
    if (!bytes_equal_text(item->type, ALERT_TYPE) || !jsonpick_has(item->text, "alert_kind", "warning")) return false;
    if (item->marks.size > 0 && (marks_decode(&marks, item->marks) != OK || marks.personal || marks.police)) return false;
    if (protected_itself(item) || mentions_anybody(item->text)) return false;
    if (!jsonpick_exists(item->text, "about")) return true;
    const struct bytes about = about_text(item, room);
    return references_is_id(about) ? !person_record_type(stixid_type(about)) : technical_value(about);
}

unsigned old_warning_spared(const struct engine *engine, const struct item *item, uint64_t cursor) {
    return cursor != 0 && cursor < old_warnings_of(engine)->before && warns_of_no_person(item) ? GETS_PERSONAL : 0;
}
