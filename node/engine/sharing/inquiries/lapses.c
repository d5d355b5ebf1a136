#include "node/engine/sharing/inquiries/lapses.h"

#include "gossip/statements/alert.h"
#include "gossip/statements/share.h"
#include "node/engine/holdings/own_records/person_status.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/task.h"
#include "node/formats/text/person.h"
#include "node/engine/base/policy/group_word.h"

#include <stdio.h>

#define LOOKED_MAX 8192 /* the newest tasks, and the newest alerts, that are read */
#define PAUSE_MS   2000

struct lapse {
    uint64_t mark;   /* the same at all nodes */
    uint64_t due_ms; /* of a task; 0: this is an alert */
    uint64_t since_ms;
    bool ours;                          /* it is for this agency to do */
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the other side of a task; zeros: any member */
    struct secrecy secrecy;
    char id[ITEM_ID_BYTES_MAX + 1];
};

void lapses_free(struct engine *engine) { buf_free(&lapses_of(engine)->list); }

static void change_note(struct engine *engine, const struct item *item) {
    struct lapses *lapses = lapses_of(engine);
    struct share_facts facts;
    struct item original;
    if (!lapses->fresh) return;
    if (bytes_equal_text(item->type, SHARE_TYPE) && share_read(&facts, &original, item->text) == OK) item = &original;
    lapses->fresh = !about_is_notice(item->type) && !(lapses->alerts && person_record_type(item->type));
}

void lapses_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    change_note(engine, object->item);
}

void lapses_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    (void)batch;
    change_note(engine, object->item);
}

/* --- the list --- */

static bool task_waits(struct engine *engine, const struct object_view *view, const struct task *task, struct lapse *out) {
    out->due_ms = task->due_ms;
    out->ours = task->assigned && agency_is_own(engine, task->for_id);
    if (task->assigned) memcpy(out->agency_id, out->ours ? view->author : task->for_id, AGENCY_ID_BYTES);
    return task->due_ms != 0 && (out->ours || agency_is_own(engine, view->author)) && !status_task_done(engine, view);
}

/* Adds the agencies that hold a version of this agency's object. False: they are not all known here. */
static bool holders_add(struct engine *engine, struct bytes id, struct buf *agencies) {
    const struct stored_versions stored = stored_versions(engine, id);
    struct holders holders = {};
    bool known = stored_current(stored, engine->agency_id) != nullptr;
    for (const struct stored_version *each = stored.list; known && each < stored.list + stored.count; each++) {
        if (!each->shown || !holders_own(engine, each)) continue;
        holders_of(engine, stored, each->version.modified_ms, nullptr, &holders);
        buf_put(agencies, bytes_of_buf(&holders.agencies));
        known = !holders.unknown;
    }
    holders_free(&holders);
    return known && !agencies->failed;
}

/* An alert goes to B with its record. A later version of the record goes to C alone, and so ends at B (recall/ends/narrow.h). */
static bool recipient_lacks(struct engine *engine, struct bytes alert, struct bytes record) {
    SCOPED struct buf alerted = {};
    struct holders informed = {};
    bool lacks = false;
    if (holders_add(engine, alert, &alerted) && holders_add(engine, record, &informed.agencies))
        for (size_t at = 0; at < alerted.size; at += 8) lacks |= !holders_agency(&informed, alerted.data + at);
    holders_free(&informed);
    return lacks;
}

static bool record_lacks(struct engine *engine, const struct object_view *view) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    if (!bytes_equal_text(view->item.type, ALERT_TYPE) || !agency_is_own(engine, view->author)) return false;
    lapses_of(engine)->alerts = true;
    const struct bytes record = about_text(&view->item, room);
    const struct stored_versions stored = stored_versions(engine, record);
    for (size_t i = 0; i < stored.count; i++)
        if (stored.list[i].current) return recipient_lacks(engine, view->item.id, record);
    return stored.err == OK;
}

static enum err list_add(struct engine *engine, const char *term) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .backwards = true, .past_damage = true, .items_max = LOOKED_MAX};
    struct object_view view;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, bytes_of_text(term)});
    while (walk_next(&walk, &view)) {
        struct lapse lapse = {.since_ms = view.head.arrived_ms};
        uint8_t hash[HASH_BYTES];
        struct task task;
        if (view.item.revoked) continue;
        if (!(task_read(&task, &view.item) ? task_waits(engine, &view, &task, &lapse) : record_lacks(engine, &view))) continue;
        hash_of(hash, "comity-lapse", view.item.id, bytes_of(view.author, AGENCY_ID_BYTES));
        lapse.mark = get_be64(hash) + lapse.due_ms;
        lapse.secrecy = object_secrecy(engine, &view);
        if (matter_word_good(view.item.id))
            (void)snprintf(lapse.id, sizeof lapse.id, "%.*s", (int)view.item.id.size, (const char *)view.item.id.data);
        buf_put_raw(&lapses_of(engine)->list, &lapse, sizeof lapse);
    }
    return walk_end(&walk);
}

void lapses_work(struct engine *engine) {
    struct lapses *lapses = lapses_of(engine);
    if (lapses->fresh || recalls_of(engine)->writing) return;
    if (engine_monotonic_ms(engine) < lapses->due_ms) {
        engine_wake_at(engine, lapses->due_ms);
        return;
    }
    engine_settle(engine);
    buf_free(&lapses->list);
    lapses->alerts = false;
    const enum err tasks = list_add(engine, ABOUT_TERM_DUE), alerts = list_add(engine, ABOUT_TERM_RECORDS);
    lapses->fresh = tasks == OK && alerts == OK && !lapses->list.failed;
    lapses->due_ms = engine_monotonic_ms(engine) + (lapses->fresh ? PAUSE_MS : 30 * PAUSE_MS);
}

/* --- matters --- */

static void task_words(struct engine *engine, struct matter *matter, const struct lapse *lapse) {
    static const uint8_t anybody[AGENCY_ID_BYTES];
    const struct group_known *group = groups_find(engine, lapse->secrecy.group_id);
    const char *name = group ? group_name(group) : "?", *other = engine_agency_name(engine, lapse->agency_id);
    matter->since_ms = matter->deadline_ms = lapse->due_ms;
    if (lapse->ours)
        matter_cause(matter, "task.overdue.own",
                     "the task that %s gave this agency in the group %s is overdue: report it with `comity group done`", other,
                     name);
    else if (memcmp(lapse->agency_id, anybody, AGENCY_ID_BYTES) != 0)
        matter_cause(matter, "task.overdue",
                     "the task for %s in the group %s is overdue: it waits for their `comity group done`, or its recall", other,
                     name);
    else
        matter_cause(matter, "task.overdue.any",
                     "a task in the group %s is overdue: it waits for a member's `comity group done`, or its recall", name);
    if (group)
        matter_command(matter, "comity group plan %s", GROUP_WORD(engine, group));
    else
        matter_command(matter, "comity group list");
    matter_subject(matter, ABOUT_TASKS, bytes_of_text(group ? GROUP_WORD(engine, group) : ""), 0);
}

void lapses_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct buf *list = &lapses_of(engine)->list;
    for (size_t at = 0; at < list->size; at += sizeof(struct lapse)) {
        struct lapse lapse;
        memcpy(&lapse, list->data + at, sizeof lapse);
        if (lapse.due_ms >= visitor->now_ms) continue;
        struct matter matter = {.source = lapse.secrecy, .since_ms = lapse.since_ms};
        memcpy(matter.agency_id, lapse.agency_id, AGENCY_ID_BYTES);
        matter_id(&matter, lapse.due_ms != 0 ? MATTER_TASK : MATTER_ALERT, "%016llx", (unsigned long long)lapse.mark);
        if (lapse.due_ms != 0) {
            task_words(engine, &matter, &lapse);
        } else {
            matter_cause(&matter, "alert.without-record",
                         "an alert of this agency names a person's record that is not published, or has ended, for one of its "
                         "recipients, so no check there finds it: publish the record to all of them, or recall the alert");
            matter_command(&matter, "comity alert %s %s", lapse.id[0] ? "show" : "list", lapse.id);
            matter_subject(&matter, ABOUT_ALERT, bytes_of_text(lapse.id), 0);
        }
        visitor->visit(visitor->context, &matter);
    }
}
