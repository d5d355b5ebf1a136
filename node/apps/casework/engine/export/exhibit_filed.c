/* The exhibits of what is filed under a case: requests with their answers, publications, and the tasks of groups. */
#include "gossip/statements/alert.h"
#include "node/base/moment.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/apps/casework/engine/export/exhibit_finding.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/apps/casework/engine/cases/filed.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/task.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <stdlib.h>

#define TURN_PARTS 256
#define TURN_ITEMS 4096

size_t exhibit_object_add(struct exhibit_finding *finding, const struct object_view *view, struct exhibit exhibit) {
    struct exhibits *exhibits = finding->exhibits;
    SCOPED struct buf key = {0}, encoded = {0};
    struct marks marks;
    FACT(exhibits, "source", .value = bytes_of_text(AGENCY(finding->engine, view->author)), .time_ms = view->head.arrived_ms);
    if (marks_decode(&marks, view->item.marks) == OK) exhibits_conditions(exhibits, &marks);
    buf_put_raw(&key, view->author, AGENCY_ID_BYTES);
    buf_put(&key, view->item.id);
    exhibits->failed |= item_encode(&encoded, &view->item) != OK || key.failed;
    memcpy(exhibit.author, view->author, AGENCY_ID_BYTES);
    exhibit.key = bytes_of_buf(&key);
    exhibit.encoded = bytes_of_buf(&encoded);
    exhibit.cursor = view->cursor;
    return exhibits_add(exhibits, exhibit);
}

/* --- what is gone --- */

void exhibit_end_add(struct exhibit_finding *finding, struct bytes key, struct bytes document) {
    struct exhibits *exhibits = finding->exhibits;
    const uint64_t time_ms = document_number(document, "entered_ms");
    FACT(exhibits, "case.event.end", .value = document_string(document, "agency"), .time_ms = time_ms,
         .typed = bytes_equal_text(document_string(document, "ended"), "group"),
         .word = exhibits_word(exhibits, "case.end.", document_string(document, "cause")));
    exhibits_add(exhibits, (struct exhibit){EXHIBIT_END, EXHIBIT_NONE, .key = key,
                                            .heading = exhibits_word(exhibits, "case.ended.", document_string(document, "ended")),
                                            .text = document_string(document, "reason"), .time_ms = time_ms});
}

/* Nothing is missing in silence: if the case has no line about the end, this is one. */
static void gone_add(struct exhibit_finding *finding, const struct case_row *row, const struct case_tie *tie) {
    struct exhibits *exhibits = finding->exhibits;
    if (filed_end_noted(finding->engine, finding->client, row, tie)) return;
    exhibits_deed(exhibits, "export.filed.by", tie->by, tie->at_ms);
    const struct bytes heading = exhibits_word(exhibits, "case.ended.", bytes_of_text(case_tie_kind_name(tie->kind)));
    exhibits_add(exhibits, (struct exhibit){EXHIBIT_END, EXHIBIT_NONE, .key = tie->id, .heading = heading, .time_ms = tie->at_ms});
}

/* --- requests --- */

/* A null `author` is any: an answer may name a third agency's object. */
static void objects_add(struct exhibit_finding *finding, size_t parent, struct schema_list ids, const uint8_t *author) {
    struct pack_reader reader = pack_reader_of(ids.values);
    struct object_view view;
    struct sight sight;
    sight_of_person(&sight, finding->engine, &finding->client->principal);
    for (uint32_t i = 0; parent != EXHIBIT_NONE && i < ids.count; i++) {
        const struct bytes id = pack_read_str(&reader);
        if (bytes_equal_text(stixid_type(id), "artifact")) continue;
        if (object_view_newest_for(finding->engine, &view, id, author, &finding->client->principal) == OK ||
            object_view_newest_for(finding->engine, &view, id, NULL, &finding->client->principal) == OK)
            exhibit_object_add(finding, &view, (struct exhibit){EXHIBIT_OBJECT, .parent = parent});
        else
            exhibits_add(finding->exhibits,
                         (struct exhibit){EXHIBIT_END, parent, .key = id, .heading = bytes_of_text("export.object.absent")});
    }
}

/* The newest signed message of this type about the request. Of an answer it is the one with the words that the row has, for the
   earlier ones are no exhibits. 0: there is none. */
static uint64_t message_cursor(struct exhibit_finding *finding, const struct inquiry_row *row, const char *type) {
    const struct bytes reason = exhibits_keep(finding->exhibits, row->reason);
    char id[ITEM_ID_BYTES_MAX + 1], uuid[UUID_CHARS + 1];
    struct walk walk = {.engine = finding->engine, .depth = WALK_STORED};
    struct inquiry_news news;
    struct object_view view;
    uint64_t cursor = 0;
    const bool question = strcmp(type, INQUIRY_TYPE) == 0;
    const uint8_t *author = row->head.of_us == question ? row->head.other : finding->engine->agency_id;
    uuid_text(uuid, row->inquiry.id);
    snprintf(id, sizeof id, "%s--%s", type, uuid);
    walk_find(&walk, found_id(bytes_of_text(id)));
    while (walk_next(&walk, &view)) {
        if (!bytes_equal_text(view.item.id, id) || memcmp(view.head.agency_id, author, AGENCY_ID_BYTES) != 0) continue;
        if (question || (inquiry_news_read(&news, view.item.text) && bytes_equal(news.reason, reason))) cursor = view.cursor;
    }
    walk_leave(&walk);
    return cursor;
}

static void answer_add(struct exhibit_finding *finding, size_t request, const struct inquiry_row *row, const uint8_t *asked) {
    const bool cancelled = row->head.state >= INQUIRY_CANCEL_SENT;
    if (row->reason.size > 0) {
        FACT(finding->exhibits, "time", .time_ms = row->head.at_ms);
        const char *heading = cancelled                            ? "export.cancelled"
                              : row->head.state == INQUIRY_REFUSED ? "case.event.refusal"
                                                                   : "case.event.answer";
        exhibits_add(finding->exhibits,
                     (struct exhibit){EXHIBIT_ANSWER, request, .heading = bytes_of_text(heading), .text = row->reason,
                                      .cursor = cancelled ? 0 : message_cursor(finding, row, INQUIRY_STATE_TYPE),
                                      .tlp = inquiry_row_tlp(row)});
    }
    objects_add(finding, request, row->objects, asked);
}

/* False: it is not stored. */
static bool request_add(struct exhibit_finding *finding, const struct case_tie *tie) {
    struct engine *engine = finding->engine;
    struct exhibits *exhibits = finding->exhibits;
    struct inquiry_row wanted = {0}, row;
    SCOPED struct buf shown = {0};
    struct marks marks;
    if (!hex_decode(wanted.inquiry.id, INQUIRY_ID_BYTES, tie->id)) return false;
    if (dialogue_find(engine, &dialogue_inquiries, &wanted, &row) == SIZE_MAX) return false;
    if (!dialogue_shown(engine, finding->client, &dialogue_inquiries, &row)) return true;
    const uint8_t *asker = row.head.of_us ? row.head.other : engine->agency_id;
    const uint8_t *asked = row.head.of_us ? engine->agency_id : row.head.other;
    dialogue_inquiries.put(engine, &shown, &row);
    (void)unsent_apply(engine, &row);
    FACT(exhibits, "kind", .word = exhibits_word(exhibits, "request.kind.", document_string(bytes_of_buf(&shown), "kind")),
         .value = document_string(bytes_of_buf(&shown), "kind"));
    FACT(exhibits, "export.asked.by", .value = bytes_of_text(AGENCY(engine, asker)), .time_ms = row.inquiry.asked_ms);
    FACT(exhibits, "export.asked.of", .value = bytes_of_text(AGENCY(engine, asked)));
    FACT(exhibits, "state", .word = exhibits_word(exhibits, "request.state.", document_string(bytes_of_buf(&shown), "state")));
    if (marks_decode(&marks, row.marks) != OK) marks = (struct marks){0};
    if (row.inquiry.purpose.size > 0) marks.purposes = (struct marks_names){{row.inquiry.purpose}, 1};
    if (row.inquiry.legal_basis.size > 0) marks.legal_basis = row.inquiry.legal_basis;
    exhibits_conditions(exhibits, &marks);
    const size_t place =
        exhibits_add(exhibits, (struct exhibit){EXHIBIT_REQUEST, EXHIBIT_NONE, .key = tie->id,
                                                .heading = bytes_of_text("case.event.request"), .title = row.inquiry.about_text,
                                                .text = row.inquiry.text, .cursor = message_cursor(finding, &row, INQUIRY_TYPE),
                                                .time_ms = row.inquiry.asked_ms, .tlp = inquiry_row_tlp(&row)});
    objects_add(finding, place, row.inquiry.attached, asker);
    if (place != EXHIBIT_NONE) answer_add(finding, place, &row, asked);
    exhibits->failed |= shown.failed;
    return true;
}

/* --- publications --- */

static void recipients_add(struct exhibit_finding *finding, const struct row *row) {
    struct engine *engine = finding->engine;
    struct publication_head head;
    SCOPED struct buf readers = {0};
    if (finding->sorting->own && sorting_head(engine, row, &head, &readers)) {
        const struct group_known *group = publication_grouped(&head) ? groups_find(engine, head.group_id) : NULL;
        if (group) FACT(finding->exhibits, "export.sent.to", .value = bytes_of_text(group_name(group)), .typed = true);
        if (head.everybody) FACT(finding->exhibits, "export.sent.to", .word = bytes_of_text("sending.all"));
        for (size_t i = 0; !group && !head.everybody && i < engine->name_count; i++)
            if (publication_reaches(&head, engine->names[i].agency_id, NULL) == REACH_NAMED)
                FACT(finding->exhibits, "export.sent.to", .value = bytes_of_text(engine->names[i].name));
    }
}

static void parts_turn(struct exhibit_finding *finding) {
    const struct member *members = (const void *)finding->sorting->members.data;
    const size_t count = finding->sorting->members.size / sizeof *members;
    struct object_view view;
    for (size_t i = 0; i < TURN_PARTS && finding->at < count; i++)
        if (object_view_at(finding->engine, &view, members[finding->at++].cursor) == OK &&
            !bytes_equal_text(view.item.type, "artifact"))
            exhibit_object_add(finding, &view, (struct exhibit){EXHIBIT_OBJECT, .parent = finding->parent});
    if (finding->at >= count) finding->tie = 0;
}

static enum err publication_turn(struct exhibit_finding *finding, const struct case_row *tied, const struct case_tie *tie) {
    struct engine *engine = finding->engine;
    if (!finding->sorting) {
        finding->sorting = calloc(1, sizeof *finding->sorting);
        return finding->sorting ? sorting_one(finding->sorting, engine, finding->client, tie->id, tie->author) : ERR_MEMORY;
    }
    const enum err err = register_open(engine);
    if (err != OK) return err;
    if (!finding->sorting->done) return sorting_turn(finding->sorting, engine, &finding->client->principal);
    if (finding->parent != EXHIBIT_NONE) {
        parts_turn(finding);
        return OK;
    }
    const struct row *row = sorting_found(finding->sorting, engine, &finding->client->principal);
    if (row && row->parts > 0) {
        exhibits_deed(finding->exhibits, "export.filed.by", tie->by, tie->at_ms);
        recipients_add(finding, row);
        finding->parent = exhibits_add(finding->exhibits,
                                       (struct exhibit){EXHIBIT_PUBLICATION, EXHIBIT_NONE, .key = tie->id,
                                                        .heading = bytes_of_text("case.event.publication"), .time_ms = tie->at_ms});
    } else {
        gone_add(finding, tied, tie);
    }
    if (finding->parent == EXHIBIT_NONE) finding->tie = 0;
    return OK;
}

/* --- groups --- */

static void task_add(struct exhibit_finding *finding, const struct object_view *view, const struct task *task) {
    struct exhibits *exhibits = finding->exhibits;
    uint8_t room[256];
    uint64_t action_ms = 0;
    const bool common = moment_parse(&action_ms, jsonpick_string(view->item.text, "action_at", room, sizeof room));
    if (task->assigned && engine_agency(finding->engine, task->for_id))
        FACT(exhibits, "task.for", .value = bytes_of_text(engine_agency_name(finding->engine, task->for_id)));
    else if (task->assigned)
        FACT(exhibits, "task.for", .value = jsonpick_string(view->item.text, "for", room, sizeof room), .typed = true);
    else if (!common)
        FACT(exhibits, "task.for", .word = bytes_of_text("task.for.any"));
    FACT(exhibits, "task.action", .time_ms = common ? action_ms : 0);
    FACT(exhibits, "task.due", .time_ms = task->due_ms);
    exhibit_object_add(finding, view, (struct exhibit){EXHIBIT_TASK, finding->parent, .heading = bytes_of_text("case.event.task")});
}

/* A result stands under its task, if that is listed. */
static void result_add(struct exhibit_finding *finding, const struct object_view *view, const struct task *result) {
    struct exhibits *exhibits = finding->exhibits;
    size_t parent = finding->parent, place;
    struct item item;
    struct task task;
    for (uint32_t at = 0; exhibits_named(exhibits, bytes_of_text(result->of), &at, &place);) {
        struct exhibit *exhibit = &exhibits->list[place];
        if (exhibit->parent != finding->parent || !exhibit_item(exhibit, &item) || !task_read(&task, &item)) continue;
        exhibit->done |= task_settled_by(&task, exhibit->author, view->author);
        parent = place;
    }
    exhibit_object_add(finding, view, (struct exhibit){EXHIBIT_RESULT, parent, .heading = bytes_of_text("export.result")});
}

static void states_add(struct exhibit_finding *finding) {
    struct exhibits *exhibits = finding->exhibits;
    for (size_t place = exhibits->list[finding->parent].child; place != EXHIBIT_NONE; place = exhibits->list[place].next) {
        if (exhibits->list[place].kind != EXHIBIT_TASK) continue;
        FACT(exhibits, "state", .word = bytes_of_text(exhibits->list[place].done ? "task.state.done" : "task.state.open"));
        exhibits_facts_add(exhibits, place);
    }
}

static enum err tasks_turn(struct exhibit_finding *finding, const uint8_t group_id[static HASH_BYTES]) {
    char types[1][ITEM_TYPE_BYTES_MAX + 1] = {TASK_TYPE};
    struct walk walk = {.engine = finding->engine, .depth = WALK_CURRENT, .after = finding->at, .items_max = TURN_ITEMS};
    struct plan plan = {.types = types, .type_count = 1};
    struct object_view view;
    struct sight sight;
    struct marks marks;
    struct task task;
    sight_of_person(&sight, finding->engine, &finding->client->principal);
    plan_walk(&plan, &walk);
    while (walk_next(&walk, &view)) {
        if (!task_read(&task, &view.item) || (task.of[0] != 0) != finding->results || !sight_allows(&sight, &view)) continue;
        if (marks_decode(&marks, view.item.marks) != OK || !bytes_equal(marks.group, bytes_of(group_id, HASH_BYTES))) continue;
        if (!jsonpick_true(view.item.text, "revoked")) (finding->results ? result_add : task_add)(finding, &view, &task);
    }
    const enum err err = walk_end(&walk);
    plan_free(&plan);
    finding->at = walk.done ? 0 : walk.after;
    if (walk.done && finding->results) {
        states_add(finding);
        finding->tie = 0;
    }
    finding->results |= walk.done;
    return err;
}

static enum err group_turn(struct exhibit_finding *finding, const struct case_row *tied, const struct case_tie *tie) {
    uint8_t id[HASH_BYTES];
    SCOPED struct buf document = {0};
    const struct group_known *known = hex_decode(id, sizeof id, tie->id) ? groups_find(finding->engine, id) : NULL;
    if (known && finding->parent != EXHIBIT_NONE) return tasks_turn(finding, id);
    if (!known) {
        gone_add(finding, tied, tie);
    } else if (filed_group_end_put(&document, finding->engine, tie)) {
        exhibit_end_add(finding, tie->id, bytes_of_buf(&document));
    } else {
        exhibits_deed(finding->exhibits, "export.filed.by", tie->by, tie->at_ms);
        finding->parent =
            exhibits_add(finding->exhibits,
                         (struct exhibit){EXHIBIT_GROUP, EXHIBIT_NONE, .key = tie->id, .heading = bytes_of_text("case.event.group"),
                                          .title = bytes_of_text(group_name(known)), .time_ms = tie->at_ms});
    }
    if (!known || finding->parent == EXHIBIT_NONE) finding->tie = 0;
    finding->exhibits->failed |= document.failed;
    return OK;
}

/* --- one tie --- */

enum err exhibit_filed_turn(struct exhibit_finding *finding) {
    struct case_tie tie;
    struct case_row row;
    enum err err = OK;
    const bool shown =
        case_row_at(finding->engine, finding->tie, &row) && case_tie_shown(finding->engine, finding->client, &row, &tie);
    if (shown && tie.kind == CASE_TIE_PUBLICATION) {
        err = publication_turn(finding, &row, &tie);
    } else if (shown && tie.kind == CASE_TIE_GROUP) {
        err = group_turn(finding, &row, &tie);
    } else {
        if (shown && !request_add(finding, &tie)) gone_add(finding, &row, &tie);
        finding->tie = 0;
    }
    if (finding->tie != 0) return err;
    if (finding->sorting) sorting_free(finding->sorting);
    free(finding->sorting);
    finding->sorting = NULL;
    finding->at = 0;
    finding->results = false;
    return err;
}
