#include "node/engine/sharing/inquiries/police_hidden.h"

#include "node/control/matter.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/policy_file.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#define GROUPED 8

/* The bit of data that only police may read; 0 for any other. */
static uint64_t bit_of(enum tlp tlp, struct bytes encoded) {
    struct marks marks;
    if (encoded.size == 0 || marks_decode(&marks, encoded) != OK || (!marks.police && !(marks.handling & MARKS_H0))) return 0;
    return 1ull << (tlp + (marks.group.size > 0 ? GROUPED : 0));
}

enum err police_seen_load(struct engine *engine) {
    return rows_get_numbers(engine->store, ROW_KEY(ROW_POLICE_SEEN), &police_seen_of(engine)->labels, 1, NULL);
}

static uint64_t bit_of_share(const struct item *share) {
    struct object_view view = {.item = *share};
    return walk_unwrap(&view) ? bit_of(view.item.tlp, view.item.marks) : 0;
}

void police_seen_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct police_seen *seen = police_seen_of(engine);
    if (engine->policy.own.police) return;
    const struct item *item = object->item;
    const uint64_t bit = bytes_equal_text(item->type, SHARE_TYPE) ? bit_of_share(item) : bit_of(item->tlp, item->marks);
    if ((bit & ~seen->labels) == 0) return;
    seen->labels |= bit;
    rows_put_numbers(batch, ROW_KEY(ROW_POLICE_SEEN), &seen->labels, 1);
}

/* The labels of the requests that are police data, and of those that wait for this agency's answer. They may be older than the
   note of what was seen, or not sent yet. */
static uint64_t requests_labels(const struct engine *engine, uint64_t *waiting) {
    struct inquiry_row row;
    uint64_t labels = 0;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        const uint64_t bit = bit_of(inquiry_row_tlp(&row), row.marks);
        labels |= bit;
        if (row.head.of_us && dialogue_open(&dialogue_inquiries, &row, engine_wall_ms(engine))) *waiting |= bit;
    }
    return labels;
}

/* Only those hear of it whose label and groups would show them some of the data. TLP_NONE: the visitor's do not. */
static struct secrecy least_secret(const struct matter_visitor *visitor, uint64_t labels) {
    for (unsigned bit = 0; bit < 2 * GROUPED; bit++) {
        const struct secrecy secrecy = {.tlp = (enum tlp)(bit % GROUPED), .any_group = bit >= GROUPED};
        if ((labels >> bit & 1) && matter_sees(visitor, secrecy)) return secrecy;
    }
    return (struct secrecy){0};
}

void police_hidden_matters(struct engine *engine, const struct matter_visitor *visitor) {
    uint64_t waiting = 0;
    if (engine->policy.own.police) return;
    const uint64_t labels = police_seen_of(engine)->labels | requests_labels(engine, &waiting);
    struct matter matter = {.source = least_secret(visitor, waiting)};
    matter.urgent = matter.source.tlp != TLP_NONE;
    if (!matter.urgent) matter.source = least_secret(visitor, labels);
    if (matter.source.tlp == TLP_NONE) return;
    matter_id(&matter, MATTER_PROBLEM, "police");
    if (matter.urgent)
        matter_cause(
            &matter, "police.hidden.request",
            "a request waits for an answer, but it is police data, which the policy hides from all users of the console. If "
            "this agency is police, its operator adds `own: {police: yes}` to policy.yaml");
    else
        matter_cause(&matter, "police.hidden",
                     "this agency has sent or received police data, which the policy hides from all users of the console. If this "
                     "agency is police, its operator adds `own: {police: yes}` to policy.yaml");
    matter_command(&matter, "comity policy show");
    visitor->visit(visitor->context, &matter);
}

struct asker_of {
    const struct engine *engine;
    const struct principal *principal;
};

static bool asker_sees(void *context, const struct secrecy *source) {
    const struct asker_of *asker = context;
    return secrecy_shown(asker->engine, asker->principal, source);
}

bool police_hidden_from(struct engine *engine, const struct principal *principal) {
    const struct matter_visitor visitor = {.context = &(struct asker_of){engine, principal}, .sees = asker_sees};
    uint64_t waiting = 0;
    if (engine->policy.own.police || principal->role == BY_LOGIN) return false;
    return policy_names_police(&engine->policy) ||
           least_secret(&visitor, police_seen_of(engine)->labels | requests_labels(engine, &waiting)).tlp != TLP_NONE;
}
