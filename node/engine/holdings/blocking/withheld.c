#include "node/engine/holdings/blocking/withheld.h"

#include "node/engine/holdings/objects/old_warnings.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/comment.h"
#include "node/formats/stix/file_object.h"

#include <string.h>

#define OF_POSTS (GETS_DISCUSSIONS | GETS_REQUESTS)

/* Is `id` a part of this file, or a file of this post? */
static bool holds(const struct item *holder, struct bytes id) {
    SCOPED struct buf ids = {0};
    const uint32_t count = file_object_parts(&ids, holder) + comment_files(&ids, holder);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids));
    bool found = ids.failed;
    for (uint32_t i = 0; i < count && !found; i++) found = bytes_equal(pack_read_str(&reader), id);
    return found;
}

/* The kinds that a file has from its post, and a part from its file. Only its own author can attach it. */
static unsigned kinds_of_holders(struct engine *engine, const struct item *item, const uint8_t *author) {
    const bool part = bytes_equal_text(item->type, "artifact");
    if (!part && !(bytes_equal_text(item->type, "file") && jsonpick_exists(item->text, FILE_OBJECT_PARTS_KEY))) return 0;
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view holder;
    unsigned kinds = 0;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, item->id});
    while (walk_next(&walk, &holder))
        if (memcmp(holder.author, author, AGENCY_ID_BYTES) == 0 && holds(&holder.item, item->id))
            kinds |= sensitive_itself(&holder.item) | (part ? kinds_of_holders(engine, &holder.item, author) : 0);
    return walk_end(&walk) == OK ? kinds & OF_POSTS : OF_POSTS;
}

static bool belongs_to_withheld(struct engine *engine, const struct egress *leaving, unsigned withheld) {
    const struct item *item = leaving->item;
    /* A note of another tool often names an organisation that this node does not have. */
    const enum personal_doubt doubt = comment_has_type(item->type) ? UNKNOWN_IS_NOBODY : UNKNOWN_IS_PERSON;
    if (leaving->head->arrived_ms + WITHHELD_PART_MS > engine_wall_ms(engine) && personal_part_alone(engine, item)) return true;
    if ((withheld & OF_POSTS) && (kinds_of_holders(engine, item, leaving->author) & withheld)) return true;
    if (withheld & GETS_PERSONAL) return personal_belongs(engine, item, doubt);
    return (withheld & GETS_PROTECTED) && protected_belongs(engine, item);
}

bool withheld_from(struct engine *engine, const struct egress *leaving, const struct marks *marks, bool blocks) {
    const struct scope *scope = leaving->scope;
    /* Findings have a right of their own. */
    if (!scope || scope->withheld == 0 || leaving->findings || (blocks && scope->earlier)) return false;
    const unsigned kinds = sensitive_itself(leaving->item) & ~old_warning_spared(engine, leaving->item, leaving->cursor);
    if (scope->withheld & (kinds | secrecy_group_kinds(engine, marks->group))) return true;
    if (!(scope->withheld & WITHHELD_OF_FILES) || !personal_may_belong(leaving->item->type)) return false;
    store_read_aside(engine->store, true);
    const bool belongs = belongs_to_withheld(engine, leaving, scope->withheld);
    store_read_aside(engine->store, false);
    return belongs;
}
