#include "node/engine/holdings/blocking/sight.h"

#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/principal.h"
#include "node/formats/stix/correction.h"
#include "node/engine/holdings/objects/guest_objects.h"

void sight_open(struct sight *out, struct engine *engine, enum policy_exit exit, unsigned labels, const struct scope *scope) {
    out->engine = engine;
    out->labels = labels;
    out->group_labels = 0;
    out->findings = false;
    out->folds = false;
    out->scope = scope;
    policy_context_fill(&out->facts, engine, exit, NULL);
}

void sight_of_person(struct sight *out, struct engine *engine, const struct principal *principal) {
    if (principal->role == BY_LOGIN) {
        sight_open(out, engine, POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
        return;
    }
    sight_open(out, engine, principal_exit(principal), principal->labels, &principal->scope);
    out->group_labels = principal->group_labels;
}

static bool label_allowed(const struct sight *sight, const struct item *item) {
    struct marks marks;
    if (sight->labels >> item->tlp & 1) return true;
    return (sight->group_labels >> item->tlp & 1) && item->marks.size > 0 && marks_decode(&marks, item->marks) == OK &&
           marks.group.size > 0;
}

bool sight_allows(const struct sight *sight, const struct object_view *view) {
    struct egress leaving = egress_of(view, sight->scope);
    leaving.findings = sight->findings;
    return label_allowed(sight, &view->item) && egress_allowed(sight->engine, &sight->facts, &leaving);
}

bool sight_superseded(const struct sight *sight, const struct object_view *view) {
    const uint8_t *guest = scope_guest(sight->scope);
    return guest ? guest_superseded(sight->engine, guest, view) : versions_superseded(sight->engine, view);
}

bool sight_shows(const struct sight *sight, const struct object_view *view) {
    return sight_allows(sight, view) && !sight_superseded(sight, view);
}

bool sight_folds(const struct sight *sight, const struct object_view *view, bool by_id) {
    struct object_view original;
    SCOPED struct buf copy = {0};
    const bool folds = sight->folds && originals_of(sight->engine, view, &original) &&
                       (!by_id || bytes_equal(original.item.id, view->item.id)) &&
                       object_copy_at(sight->engine, &original, &copy, original.cursor) == OK && sight_allows(sight, &original);
    return folds;
}

static bool version_allowed(const struct sight *sight, const struct object_view *view, bool corrected_too) {
    struct object_view current;
    SCOPED struct buf copy = {0};
    if (!sight_allows(sight, view)) return false;
    if (!versions_superseded(sight->engine, view)) return true;
    const struct stored_version *counting = stored_current(stored_versions(sight->engine, view->item.id), view->author);
    return counting && object_copy_at(sight->engine, &current, &copy, counting->cursor) == OK && sight_allows(sight, &current) &&
           (corrected_too || !correction_may_be(current.item.text) || !correction_is(current.item.text));
}

bool sight_shows_version(const struct sight *sight, const struct object_view *view) {
    return sight_exit(sight) == POLICY_LOCAL ? sight_allows(sight, view) : version_allowed(sight, view, true);
}

bool sight_gives_version(const struct sight *sight, const struct object_view *view) { return version_allowed(sight, view, false); }
