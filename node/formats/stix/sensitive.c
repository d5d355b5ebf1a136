#include "node/formats/stix/sensitive.h"

#include "gossip/records/marks.h"
#include "gossip/statements/alert.h"
#include "gossip/statements/inquiry.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/message.h"
#include "node/formats/stix/request_object.h"
#include "node/formats/stix/roles.h"
#include "node/formats/text/person.h"
#include "node/formats/values/stixid.h"

static bool is_a(const struct item *item, const char *type) { return bytes_equal_text(item->type, type); }

static bool marked_personal(const struct item *item) {
    if (item->marks.size == 0) return false;
    struct marks marks;
    return marks_decode(&marks, item->marks) != OK || marks.personal || marks.police;
}

bool personal_itself(const struct item *item) {
    if (marked_personal(item)) return true;
    if (is_a(item, "identity") && jsonpick_has(item->text, "identity_class", "individual")) return true;
    return about_person(item->type, item->text);
}

bool protected_itself(const struct item *item) {
    return (person_record_type(item->type) || personal_itself(item)) && jsonpick_exists(item->text, ROLES_KEY) &&
           roles_of(item->text) != 0;
}

unsigned sensitive_type(struct bytes type) {
    if (bytes_equal_text(type, TASK_TYPE)) return GETS_TASKS;
    if (bytes_equal_text(type, ALERT_TYPE)) return GETS_ALERTS;
    return bytes_equal_text(type, REQUEST_OBJECT_TYPE) || bytes_equal_text(type, INQUIRY_TYPE) ? GETS_REQUESTS : 0;
}

unsigned sensitive_itself(const struct item *item) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    unsigned kinds = sensitive_type(item->type);
    /* Most requests name a person, and whoever may answer them has to read them. */
    if (is_a(item, INQUIRY_TYPE)) return kinds;
    if (comment_is(item))
        kinds |=
            GETS_DISCUSSIONS | sensitive_type(stixid_type(jsonpick_string(item->text, COMMENT_KEY ".about", room, sizeof room)));
    if ((is_a(item, "file") || is_a(item, OWN_NOTE_TYPE)) && jsonpick_exists(item->text, REQUEST_ANSWERED_KEY))
        kinds |= GETS_REQUESTS;
    if (protected_itself(item)) return kinds | GETS_PERSONAL | GETS_PROTECTED;
    return personal_itself(item) ? kinds | GETS_PERSONAL : kinds;
}
