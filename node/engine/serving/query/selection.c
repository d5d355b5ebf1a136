#include "node/engine/serving/query/selection.h"

#include "gossip/records/list_id.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/tags.h"
#include "node/engine/serving/query/selection_flaws.h"
#include "node/engine/serving/query/value_score.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/groups.h"

unsigned selection_labels(enum tlp tlp_max) {
    unsigned labels = 0;
    for (int tlp = TLP_CLEAR; tlp <= TLP_RED; tlp++)
        if (tlp_max == TLP_NONE || tlp <= (int)tlp_max) labels |= 1u << tlp;
    return labels;
}

/* The filter is parsed alone first, so that an error has its place in the user's own text. */
static enum err asked_read(struct filter **out, const struct engine *engine, const struct selector *selector, struct refusal *why) {
    SCOPED struct buf text = {0};
    uint8_t id[AGENCY_ID_BYTES];
    char digits[2 * AGENCY_ID_BYTES + 1];
    enum err err = selector->filter.size > 0 ? filter_read(out, selector->filter, why) : OK;
    if (err != OK || (selector->type.size == 0 && !selector->author.data)) return err;
    if (*out && !filter_empty(*out))
        buf_put_format(&text, "(%.*s\n)", (int)selector->filter.size, (const char *)selector->filter.data);
    if (selector->type.size > 0) filter_and(&text, "type", "=", selector->type);
    /* A filter ignores case, and two authors' names may differ in nothing else. */
    const bool known = selector->author.data && carried_author_of_name(engine, selector->author, id);
    if (known) hex_encode(digits, bytes_of(id, sizeof id));
    if (selector->author.data && bytes_equal_text(selector->author, LIST_AUTHOR_PREFIX)) /* without a name: all kept lists */
        filter_and(&text, "author", "~", bytes_of_text(LIST_AUTHOR_PREFIX "*"));
    else
        filter_and(&text, "author", "=", known ? bytes_of_text(digits) : selector->author);
    filter_free(*out);
    *out = NULL;
    err = text.failed ? ERR_MEMORY : filter_read(out, bytes_of_buf(&text), why);
    return err;
}

static enum err tags_allow(struct selection *selection, struct client *client, const struct selector *selector) {
    const struct principal *principal = selection->tagger = &client->principal;
    char who[PRINCIPAL_TEXT_BYTES];
    if (!selector->tags) return server_refuse_as(client, ERR_DENIED, "tag.filter");
    if (principal->rights & RIGHT_TAGS) return OK;
    principal_text(who, principal);
    return server_refuse_as(client, ERR_DENIED, "right.lacking", WITH(who, who), WITH(right, user_right_name(RIGHT_TAGS)),
                            WITH(user, principal->name));
}

enum err selection_read(struct selection *out, struct engine *engine, struct client *client, const struct selector *selector) {
    const struct subscription *subscription = selector->subscription;
    struct refusal why;
    *out = (struct selection){.labels = selection_labels(subscription ? subscription->tlp_max : TLP_NONE)};
    if (subscription) out->own_names = group_owner_subscription(subscription->number, subscription->created_ms);
    enum err err = subscription ? filter_read(&out->own, bytes_of_text(subscription->filter), &why) : OK;
    if (err == OK) err = asked_read(&out->asked, engine, selector, &why);
    if (err != OK && err != ERR_MEMORY) err = server_refuse_with(client, err, &why);
    if (err == OK && out->asked && filter_asks_private(out->asked)) err = tags_allow(out, client, selector);
    if (err == OK && out->asked && !(selector->continues && client->principal.role == BY_LOGIN))
        err = selection_flaws_check(engine, client, out->asked, selector->exit);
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
    const bool by_group =
        (selection->own && filter_asks_group(selection->own)) || (selection->asked && filter_asks_group(selection->asked));
    const struct group_known *known = by_group ? group_of(engine, subject.item) : NULL;
    SCOPED struct buf tags = {0};
    if (selection->tagger) tags_lines(&tags, engine, selection->tagger, view);
    subject.tags = bytes_of_buf(&tags);
    return !tags.failed && takes(engine, selection->own, &subject, selection->own_names, known) &&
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
