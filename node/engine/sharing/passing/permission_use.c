/* At the author: would a permission be of any use? A request names one version at one place in the log, and both may be outdated
   when somebody comes to answer it. The matter, the list and `permission grant` all ask here. */
#include "node/engine/sharing/passing/permission_use.h"

#include "node/engine/holdings/objects/later.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/policy/facts.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/runtime/runtime.h"

#include <string.h>

#define ENDED "the version that was asked about has ended, or is not stored at this node"

static const char *item_useless(struct engine *engine, const struct page_head *head, uint64_t cursor, const struct item *item,
                                const uint8_t *grantee, const uint8_t *reader) {
    static struct verdict verdict;
    struct marks marks;
    if (object_ended(engine, head, cursor, item) || lifetime_over(item, engine_wall_ms(engine))) return ENDED;
    const struct later_versions later = later_versions_of(engine, item, engine_agency(engine, grantee));
    /* Who has got a group's version through an admin is not known here. */
    if (later.read != 0 ||
        (later.newest != 0 && !later.same_date && marks_decode(&marks, item->marks) == OK && marks.group.size > 0))
        return "that agency has a later version by now, and can pass on no other";
    policy_grantee_decide(&verdict, engine, item, grantee, reader);
    return verdict.allow ? NULL : verdict.reason;
}

const char *permission_useless(struct engine *engine, uint64_t cursor, const struct permit *grant) {
    struct page_head head;
    struct item item;
    struct bytes encoded;
    SCOPED struct buf copy = {0};
    if (cursor == 0 || store_item(engine->store, cursor, &head, &item, &encoded) != OK) return ENDED;
    buf_put(&copy, encoded); /* other pages are read */
    const bool good = item_decode(&item, bytes_of_buf(&copy)) == OK && bytes_equal(item.id, grant->object_id) &&
                      memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    const char *why = good ? item_useless(engine, &head, cursor, &item, grant->grantee, grant->reader) : ENDED;
    return why;
}

uint64_t permission_asked_cursor(struct engine *engine, const struct permit *request) {
    struct recall_place place;
    uint64_t seq = request->seq;
    uint32_t index = request->index, held;
    if (seq == 0 || !recall_item_follow(engine, request->node_id, &seq, &index)) return 0;
    if (!recall_place_find(engine, request->node_id, seq, &place) || !recall_place_of(&place, index, &held)) return 0;
    return place.cursor + held;
}

const char *permission_request_useless(struct engine *engine, const struct permission_row *row) {
    struct permit grant = row->permit;
    memcpy(grant.grantee, row->head.other, AGENCY_ID_BYTES);
    return permission_useless(engine, permission_asked_cursor(engine, &row->permit), &grant);
}
