#include "node/engine/objects/twins.h"

#include "node/engine/objects/stored.h"
#include "node/engine/runtime/list_rows.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>

static bool is_archived(struct engine *engine, struct bytes id) {
    uint8_t author[AGENCY_ID_BYTES];
    list_author(author, own_list(engine->agency_id));
    return stored_current(stored_versions(engine, id), author) != NULL;
}

struct bytes twins_other_form(struct engine *engine, struct bytes id, char out[static ITEM_ID_BYTES_MAX + 1]) {
    const struct bytes type = stixid_type(id), uuid = stixid_uuid(id);
    const bool indicator = bytes_equal_text(type, "indicator");
    if ((!indicator && !bytes_equal_text(type, "observed-data")) || uuid.size == 0 || list_rows_of(engine)->count == 0)
        return bytes_of(NULL, 0);
    snprintf(out, ITEM_ID_BYTES_MAX + 1, "%s--%.36s", indicator ? "observed-data" : "indicator", (const char *)uuid.data);
    return is_archived(engine, id) || is_archived(engine, bytes_of_text(out)) ? bytes_of_text(out) : bytes_of(NULL, 0);
}

bool twins_published(struct engine *engine, const struct object_view *view) {
    return list_is_author(view->author) && stored_current(stored_rivals(engine, view->item.id), engine->agency_id) != NULL;
}

bool twins_is_later(struct engine *engine, const struct object_view *view) {
    if (list_rows_of(engine)->count == 0 || !author_is_ours(engine, view->author)) return false;
    const struct stored_versions stored = stored_rivals(engine, view->item.id);
    const struct stored_version *first = NULL;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && author_is_ours(engine, each->author) && (!first || each->cursor < first->cursor)) first = each;
    return first && list_is_author(first->author) != list_is_author(view->author);
}
