#include "node/engine/sharing/publish/kept_out.h"

#include "node/base/texts.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/properties.h"

void kept_out_open(struct kept_out *out, struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES]) {
    *out = (struct kept_out){.engine = engine};
    memcpy(out->author, author, AGENCY_ID_BYTES);
}

void kept_out_close(struct kept_out *out) {
    misp_out_free(out->misp);
    buf_free(&out->group);
    buf_free(&out->found);
}

static bool on_find(void *context, struct bytes id, struct item *item) {
    struct kept_out *out = context;
    struct object_view view;
    if (object_view_newest(out->engine, &view, id, out->author) != OK) return false;
    buf_clear(&out->found);
    buf_put(&out->found, view.encoded);
    return !out->found.failed && item_decode(item, bytes_of_buf(&out->found)) == OK;
}

static bool on_mapped(void *context, struct bytes uuid) {
    const struct kept_out *out = context;
    const struct policy_settings *policy = &out->engine->policy;
    for (size_t i = 0; uuid.size == UUID_CHARS && i < policy->sharing_groups.count; i++)
        if (bytes_begins_any_case(uuid, policy->sharing_groups.names[i]))
            return bytes_equal_text(bytes_of_buf(&out->group), policy->sharing_names.names[i]);
    return false;
}

static bool on_stale(void *context, const struct item *part) {
    const struct engine *engine = ((const struct kept_out *)context)->engine;
    const uint64_t dated_ms = misp_archive_date_ms(part); /* stale_by_date passes over a draft's attribute, an observation */
    for (size_t i = 0; dated_ms != 0 && i < part->observable_count; i++) {
        const unsigned days = stale_days(&engine->policy, part->observables[i].kind);
        if (days != 0 && dated_ms / DAY_MS + days < engine_wall_ms(engine) / DAY_MS) return true;
    }
    return false;
}

static enum err begin(struct kept_out *out, struct misp_wanted wanted, struct bytes group, bool ages) {
    misp_out_free(out->misp);
    buf_clear(&out->group);
    buf_put(&out->group, group);
    out->misp = misp_out_new(&(struct misp_out_ask){.wanted = wanted,
                                                    .now_ms = engine_wall_ms(out->engine),
                                                    .context = out,
                                                    .find = on_find,
                                                    .mapped = on_mapped,
                                                    .stale = ages ? on_stale : NULL});
    return out->misp ? buf_result(&out->group) : ERR_MEMORY;
}

enum err kept_out_begin(struct kept_out *out, struct misp_wanted wanted, struct bytes group) {
    return begin(out, wanted, group, true);
}

static enum err judge(struct kept_out *out, const struct item *part, const struct item *copy, bool drafts,
                      struct misp_outgoing *result) {
    const struct misp_wanted all = {.context = true, .texts = true, .files = true, .persons = true, .drafts = drafts};
    struct marks marks;
    const bool grouped = marks_decode(&marks, copy->marks) == OK && marks.group.size == HASH_BYTES;
    const struct group_known *known = grouped ? groups_find(out->engine, marks.group.data) : NULL;
    const struct bytes group = bytes_of_text(known ? group_name(known) : "");
    const enum err err = out->misp && bytes_equal(group, bytes_of_buf(&out->group)) ? OK : begin(out, all, group, false);
    return err == OK ? misp_out_judge(out->misp, part, result) : err;
}

enum err kept_out_judge(struct kept_out *out, const struct item *part, const struct item *copy, struct misp_outgoing *result) {
    return judge(out, part, copy, true, result);
}

bool kept_out_releases(struct engine *engine, uint64_t cursor, const struct item *item) {
    struct object_view kept;
    SCOPED struct buf room = {0};
    struct misp_outgoing now = {.stay = MISP_NO_PART};
    struct kept_out out;
    bool closed = false;
    for (unsigned step = 0; step < 3; step++) { /* from an artifact to its file, and from that to its part */
        closed = cursor != 0 && object_copy_at(engine, &kept, &room, cursor) == OK && list_is_author(kept.author) &&
                 kept.item.tlp == TLP_AMBER_STRICT;
        if (!closed || !kept_out_is_content(&kept.item)) break;
        cursor = originals_owner(engine, &kept, false);
    }
    if (closed) {
        kept_out_open(&out, engine, kept.author);
        closed = judge(&out, &kept.item, item, false, &now) == OK;
        kept_out_close(&out);
    }
    return closed && now.stay == MISP_GOES && now.tlp != TLP_NONE && now.tlp <= item->tlp;
}

bool kept_out_within(const struct item *item, struct bytes head) {
    char id[MISP_ID_BYTES];
    misp_id(id, MISP_HEAD, property_event(item->text, (uint8_t[UUID_CHARS]){0}));
    return bytes_equal_text(head, id);
}

bool kept_out_object(const struct item *attribute, char out[static MISP_ID_BYTES]) {
    uint8_t room[UUID_CHARS];
    const struct bytes uuid = jsonpick_string(attribute->text, "extensions." MISP_EXTENSION ".object.uuid", room, sizeof room);
    misp_id(out, MISP_OBJECT, uuid);
    return uuid.size > 0;
}
