/* A consumer's terms: the inputs that affect all objects alike. The fences of node/engine/holdings/recall/withdrawals/visibility.h
   signal when fewer objects may be shown, across restarts and for all consumers. A consumer that keeps a complete view must also
   learn when more objects may be shown, or the same objects under another name. */
#include "node/engine/serving/query/fetch.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/carried.h"

static void text_put(struct buf *out, const char *text) {
    buf_put_text(out, text);
    buf_put_u8(out, 0);
}

static void names_put(const struct engine *engine, struct buf *out) {
    text_put(out, engine->own_name);
    for (size_t i = 0; i < engine->name_count; i++) {
        buf_put_raw(out, engine->names[i].agency_id, AGENCY_ID_BYTES);
        text_put(out, engine->names[i].name);
    }
    for (size_t i = 0; i < carried_of(engine)->author_count; i++) text_put(out, carried_of(engine)->authors[i].name);
}

LAYOUT_OF(fetch_group, policy_group, U8(label_max), U64(starts_ms), U64(ends_ms), FLAG(closed), FLAG(member));

static void groups_put(const struct engine *engine, struct buf *out, const struct policy_facts *facts, const struct scope *scope) {
    for (size_t i = 0; i < facts->reader.group_count; i++) {
        const struct policy_group *group = &facts->reader.groups[i];
        if (!scope_takes(scope, bytes_of(group->id, MARKS_GROUP_BYTES))) continue;
        const struct group_known *known = groups_find(engine, group->id);
        buf_put_raw(out, group->id, MARKS_GROUP_BYTES);
        text_put(out, group->name);
        (void)schema_write(out, fetch_group_schema(), group);
        for (size_t j = 0; known && known->group && j < known->group->roster.member_count; j++) {
            const struct roster_member *row = &known->group->roster.members[j];
            buf_put_raw(out, row->agency_id, AGENCY_ID_BYTES);
            buf_put_u64(out, group_removed_ms(known->group, row->agency_id));
        }
    }
}

uint64_t fetch_terms(struct engine *engine, const struct fetch_state *take, const struct subscription *subscription) {
    struct policy_facts facts;
    struct buf text = {0};
    uint8_t rest[HASH_BYTES], hash[HASH_BYTES];
    policy_context_fill(&facts, engine, take->exit, NULL);
    visibility_rest(rest, &engine->policy);
    buf_put_raw(&text, rest, HASH_BYTES);
    (void)schema_write(&text, visibility_exit_schema(), &engine->policy.exits[take->exit]);
    buf_put_u32(&text, take->selection.labels);
    buf_put_u32(&text, take->scope.withheld);
    for (int label = 0; label <= TLP_RED; label++) buf_put_u64(&text, engine->policy.labels[label].retention_max_ms);
    if (subscription) text_put(&text, subscription->filter);
    names_put(engine, &text);
    groups_put(engine, &text, &facts, &take->scope);
    hash_of(hash, "comity-take-terms", bytes_of_buf(&text), bytes_of(NULL, 0));
    uint64_t terms = text.failed ? 0 : get_be64(hash);
    buf_free(&text);
    return terms;
}

static void earlier(uint64_t *until_ms, uint64_t moment_ms, uint64_t now_ms) {
    if (moment_ms > now_ms && (*until_ms == 0 || moment_ms < *until_ms)) *until_ms = moment_ms;
}

uint64_t fetch_until(const struct selection *selection, const struct policy_facts *facts, const struct scope *scope) {
    uint64_t until_ms = 0, now_ms = facts->context.now_ms;
    if ((selection->own && filter_asks_age(selection->own)) || (selection->asked && filter_asks_age(selection->asked))) return 1;
    for (size_t i = 0; i < facts->reader.group_count; i++) {
        if (!scope_takes(scope, bytes_of(facts->reader.groups[i].id, MARKS_GROUP_BYTES))) continue;
        earlier(&until_ms, facts->reader.groups[i].starts_ms, now_ms);
        earlier(&until_ms, facts->reader.groups[i].ends_ms, now_ms);
    }
    return until_ms;
}

/* An object that expires by valid_until or retain_until is removed and reported as withdrawn. */
void fetch_until_object(uint64_t *until_ms, const struct item *item, uint64_t now_ms) {
    struct marks marks;
    if (item->marks.size == 0 || marks_decode(&marks, item->marks) != OK) return;
    earlier(until_ms, marks.iep.start_ms, now_ms);
    earlier(until_ms, marks.iep.end_ms, now_ms);
}
