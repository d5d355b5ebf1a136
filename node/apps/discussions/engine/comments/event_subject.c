#include "node/apps/discussions/engine/comments/event_subject.h"

#include "gossip/records/list_id.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/text/input.h"
#include "node/formats/text/excerpt.h"
#include "node/base/contains.h"
#include "node/base/texts.h"

#include <stdio.h>

#define COMPARED_MAX 64 /* attributes that could take a place; an event may have many thousands */

void event_subject_id(char out[static COMMENT_EVENT_BYTES], const struct item *item) {
    uint8_t room[UUID_CHARS];
    out[0] = 0;
    if (bytes_contain_text(item->text, MISP_EXTENSION) && property_event(item->text, room).size > 0)
        snprintf(out, COMMENT_EVENT_BYTES, REFERENCES_EVENT "%.*s", UUID_CHARS, (const char *)room);
}

enum err event_subject_take(struct comment_subject *subject, struct bytes event) {
    struct property_event_names names;
    event_subject_id(subject->event, &subject->item);
    if (!bytes_equal_text(event, subject->event)) return ERR_NOT_FOUND;
    property_event_names(&names, subject->item.text);
    if (names.title.size > 0) excerpt(subject->title.text, TITLE_BYTES_MAX, names.title);
    return OK;
}

static struct walk attributes_walk(struct engine *engine) {
    return (struct walk){.engine = engine, .depth = WALK_CURRENT, .backwards = true, .past_damage = true};
}

static bool attribute_next(struct walk *walk, struct object_view *view, struct bytes event, const uint8_t *author) {
    char id[COMMENT_EVENT_BYTES];
    while (walk_next(walk, view)) {
        if (author ? memcmp(view->author, author, AGENCY_ID_BYTES) != 0 : list_is_author(view->author)) continue;
        event_subject_id(id, &view->item);
        if (bytes_equal_text(event, id)) return true;
    }
    return false;
}

enum err event_subject_strictest(struct object_view *out, struct engine *engine, const struct client *client, struct bytes event,
                                 const uint8_t *author) {
    if (!bytes_begins(event, REFERENCES_EVENT) || object_view_newest(engine, out, event, author) != ERR_NOT_FOUND)
        return ERR_NOT_FOUND;
    struct walk walk = attributes_walk(engine);
    uint8_t first[AGENCY_ID_BYTES];
    uint64_t cursor = 0;
    enum tlp tlp = TLP_NONE;
    bool several = false;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, event});
    while (!several && attribute_next(&walk, out, event, author)) {
        if (!object_shown(engine, &client->principal, out)) continue;
        if (cursor == 0) memcpy(first, out->author, AGENCY_ID_BYTES);
        several = memcmp(first, out->author, AGENCY_ID_BYTES) != 0;
        if (cursor != 0 && out->item.tlp <= tlp) continue;
        cursor = out->cursor;
        tlp = out->item.tlp;
    }
    walk_leave(&walk);
    return several ? ERR_EXISTS : cursor == 0 ? ERR_NOT_FOUND : object_view_at(engine, out, cursor);
}

enum err event_subject_other(struct object_view *out, struct engine *engine, const struct said *said,
                             const uint8_t party[static AGENCY_ID_BYTES]) {
    const struct bytes event = bytes_of_text(said->comment.event);
    const bool ours = agency_is_own(engine, said->comment.author) && !agency_is_own(engine, party);
    struct walk walk = attributes_walk(engine);
    uint64_t cursor = 0, least = UINT64_MAX;
    size_t fitting = 0;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, event});
    while (fitting < COMPARED_MAX && attribute_next(&walk, out, event, said->comment.author)) {
        const bool lacks = ours && !holders_version_at(engine, stored_rivals(engine, out->item.id), party);
        const uint64_t burden = (uint64_t)lacks << 48 | (uint64_t)out->item.tlp << 32 | out->item.marks.size;
        fitting += !lacks && out->item.tlp <= said->item.tlp;
        if (burden >= least) continue;
        least = burden;
        cursor = out->cursor;
    }
    walk_leave(&walk);
    return cursor == 0 ? ERR_NOT_FOUND : object_view_at(engine, out, cursor);
}
