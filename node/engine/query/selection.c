#include "node/engine/query/selection.h"

#include "gossip/records/list_id.h"
#include "node/engine/blocking/sight.h"
#include "node/engine/query/value_score.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/policy/groups.h"

unsigned selection_labels(enum tlp tlp_max) {
    unsigned labels = 0;
    for (int tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if (tlp_max == TLP_NONE || tlp <= (int)tlp_max) labels |= 1u << tlp;
    return labels;
}

static enum err filter_read(struct client *client, struct filter **out, struct bytes text) {
    struct filter_problem problem;
    enum err err = filter_parse(out, text, &problem);
    if (err == OK || err == ERR_MEMORY) return err;
    return server_refuse_as(client, err, "filter.invalid", WITH(line, problem.line), WITH(column, problem.column),
                            WITH(why, problem.text));
}

enum err selection_read(struct selection *out, struct client *client, const struct subscription *subscription, struct bytes text) {
    enum err err = OK;
    *out = (struct selection){.labels = selection_labels(subscription ? subscription->tlp_max : TLP_NONE)};
    if (subscription) out->own_names = group_owner_subscription(subscription->number, subscription->created_ms);
    if (subscription) err = filter_read(client, &out->own, bytes_of_text(subscription->filter));
    if (err == OK && text.size > 0) err = filter_read(client, &out->asked, text);
    if (err != OK) selection_free(out);
    return err;
}

void selection_free(struct selection *selection) {
    filter_free(selection->own);
    filter_free(selection->asked);
    selection->own = selection->asked = NULL;
}

static bool filters_take(const struct selection *selection, const struct filter_subject *subject) {
    return (!selection->own || filter_takes(selection->own, subject)) &&
           (!selection->asked || filter_takes(selection->asked, subject));
}

/* The group to which the item was published; null: no group that is known here. */
static const struct group_known *group_of(const struct engine *engine, const struct item *item) {
    struct marks marks;
    bool marked = item->marks.size > 0 && marks_decode(&marks, item->marks) == OK && marks.group.size == HASH_BYTES;
    return marked ? groups_find(engine, marks.group.data) : NULL;
}

/* Does the filter match the object? A filter's test of the group is compared with the name of the object's group. If that name
   belonged to a different group when the filter was made, the test is compared with the group's id instead, so that a reused name
   does not match. */
static bool takes(struct engine *engine, struct filter *filter, struct filter_subject *subject, group_owner owner,
                  const struct group_known *known) {
    char digits[2 * HASH_BYTES + 1];
    if (!filter) return true;
    subject->group = known ? bytes_of_text(group_name(known)) : bytes_of(NULL, 0);
    if (known && filter_asks_group(filter) && !group_meant(engine, owner, subject->group, known)) {
        hex_encode(digits, bytes_of(known->id, HASH_BYTES));
        subject->group = bytes_of_text(digits);
    }
    return filter_takes(filter, subject);
}

bool selection_asks_score(const struct selection *selection) {
    return (selection->own && filter_asks_score(selection->own)) || (selection->asked && filter_asks_score(selection->asked));
}

static unsigned on_score(void *sight, struct observable value) { return value_score(*(const struct sight **)sight, value); }

bool selection_matches(const struct selection *selection, const struct sight *sight, const struct object_view *view) {
    struct engine *engine = sight->engine;
    if (!selection->own && !selection->asked) return true;
    struct filter_subject subject = {.item = &view->item,
                                     .author = bytes_of_text(engine_agency_name(engine, view->author)),
                                     .author_id = view->author,
                                     .arrived_ms = view->head.arrived_ms,
                                     .now_ms = sight->facts.context.now_ms,
                                     .score = on_score,
                                     .context = &sight};
    const struct group_known *known = group_of(engine, subject.item);
    return takes(engine, selection->own, &subject, selection->own_names, known) &&
           takes(engine, selection->asked, &subject, selection->asked_names, known);
}

uint64_t selection_turn_ms(const struct selection *selection, const struct object_view *view, uint64_t now_ms) {
    const struct filter_subject subject = {.item = &view->item, .arrived_ms = view->head.arrived_ms, .now_ms = now_ms};
    const uint64_t own_ms = selection->own ? filter_turn_ms(selection->own, &subject) : 0;
    const uint64_t asked_ms = selection->asked ? filter_turn_ms(selection->asked, &subject) : 0;
    return own_ms == 0 || (asked_ms != 0 && asked_ms < own_ms) ? asked_ms : own_ms;
}

bool selection_may_match(struct engine *engine, const struct selection *selection, const struct tombstone_row *row,
                         uint64_t now_ms) {
    struct item item;
    /* If the author is no longer pinned, its former name is unknown, so a filter on the author's name must be assumed to match. */
    bool stranger = !engine_agency(engine, row->author) && !list_is_author(row->author);
    item = (struct item){.type = bytes_of_text(row->type), .id = bytes_of_text(row->id), .tlp = row->tlp};
    struct filter_subject subject = {.item = &item,
                                     .author = bytes_of_text(engine_agency_name(engine, row->author)),
                                     .author_id = row->author,
                                     .now_ms = now_ms,
                                     .partial = true,
                                     .nameless = stranger};
    return filters_take(selection, &subject);
}

enum err selection_subscription(struct engine *engine, struct client *client, struct bytes name, struct subscription **out) {
    *out = subscription_find(engine, name);
    if (*out) return OK;
    return server_refuse_as(client, ERR_NOT_FOUND, "subscription.unknown");
}
