#include "node/engine/serving/query/found_events.h"

#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/text/person.h"

bool found_events_take(struct found_events *events, const struct sight *sight, bool by_words, struct object_view *view) {
    struct object_view head;
    if (sight_folds(sight, view, false)) return false;
    /* Whoever looks up a name wants the person's record. */
    if (by_words && !person_record_type(view->item.type) && originals_head(sight->engine, view, &head) &&
        object_copy_at(sight->engine, &head, &events->head, head.cursor) == OK && sight_allows(sight, &head) &&
        object_copy_at(sight->engine, view, &events->head, head.cursor) != OK)
        return false;
    if (bytes_equal_text(view->item.type, MISP_HEAD_TYPE)) return hashtable_note(&events->listed, view->cursor) != ERR_EXISTS;
    return !bytes_equal_text(view->item.type, MISP_REST_TYPE);
}

void found_events_free(struct found_events *events) {
    hashtable_free(&events->listed);
    buf_free(&events->head);
}
