/* Happenings as news. */
#include "node/engine/holdings/own_records/cases.h"
#include "node/apps/discussions/engine/comments/comment_news.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/ingest/concerns.h"
#include "node/apps/discussions/engine/news/happenings.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/task.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#define RECALL_MS       (10 * SECOND_MS) /* the blocks of one recall have the same reason, and about the same time */
#define JOIN_ROWS       32               /* so many rows on either side are searched for the same recall */
#define TASK_TEXT_BYTES 8192

static bool of_case(const struct happening *row) { return row->stake == STAKE_FILED || row->stake == STAKE_MATCHED; }

/* Joins the secrecy of the row's case, and names it. False: it is closed or erased. */
static bool case_take(const struct engine *engine, const struct happening *row, struct bytes *name, struct secrecy *secrecy) {
    struct case_file file;
    if (!of_case(row)) return true;
    if (!case_of_id(engine, row->case_id, &file) || file.state != CASE_OPEN) return false;
    secrecy_join(secrecy, case_secrecy(&file));
    *name = file.name;
    return true;
}

/* Reads the lead's row, and fills in what all kinds have. */
static bool row_take(struct news_desk *desk, const struct news_lead *lead, struct news *news, struct happening *row) {
    if (!happenings_at(desk->engine, lead->index, row)) return false;
    news->secrecy = row->least;
    return case_take(desk->engine, row, &news->case_name, &news->secrecy);
}

/* --- what is stored --- */

static void version_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct happening row;
    if (!row_take(desk, lead, news, &row) || !news_subject_take(desk, news, row.id, row.author)) return;
    news->agency = AGENCY(desk->engine, row.author);
    desk->show(desk, news);
}

/* The indicators of one block are one piece of news. */
static void reported_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    const struct records *rows = &happenings_of(desk->engine)->rows;
    struct happening row, other;
    SCOPED struct buf text = {0};
    if (!row_take(desk, lead, news, &row) || !news_subject_take(desk, news, row.id, row.author)) return;
    const struct observable *value = concerns_names_us(desk->engine, &desk->said->subject.item);
    if (!value) return;
    observable_text(&text, *value);
    for (size_t i = 0; i < rows->count; i++)
        news->further += i != lead->index && memcmp(rows->rows[i].agency_id, lead->agency_id, AGENCY_ID_BYTES) == 0 &&
                         happenings_at(desk->engine, i, &other) && other.kind == row.kind && other.block == row.block &&
                         secrecy_equal(&other.least, &row.least);
    news->value = bytes_of_buf(&text);
    news->agency = AGENCY(desk->engine, row.author);
    desk->show(desk, news);
}

static struct bytes task_text(const struct news_desk *desk, uint8_t room[static TASK_TEXT_BYTES]) {
    return jsonpick_string(desk->said->subject.item.text, "description", room, TASK_TEXT_BYTES);
}

/* Shows news about the task that is loaded. */
static void task_show(struct news_desk *desk, struct news *news, const uint8_t *agency_id) {
    const struct group_known *group = groups_find(desk->engine, desk->said->subject.secrecy.group_id);
    uint8_t room[TASK_TEXT_BYTES];
    if (!group) return;
    const struct bytes text = task_text(desk, room);
    if (text.size > 0) news->title = text;
    news->group = bytes_of_text(GROUP_WORD(desk->engine, group));
    news->agency = group_conceals(desk->engine, group, agency_id) ? GROUP_MEMBER_NAMELESS : AGENCY(desk->engine, agency_id);
    desk->show(desk, news);
}

static void overdue_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct happening row;
    struct task task;
    if (!row_take(desk, lead, news, &row) || !news_subject_take(desk, news, row.id, row.author)) return;
    if (!task_read(&task, &desk->said->subject.item)) return;
    news->kind = task.assigned && agency_is_own(desk->engine, task.for_id) ? "task-owed" : "task-overdue";
    task_show(desk, news, task.assigned ? task.for_id : row.author);
}

/* It is news to the agency that has set the task. */
static void done_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    const uint8_t *own_id = desk->engine->agency_id;
    uint8_t room[TASK_TEXT_BYTES];
    struct happening row;
    struct task task;
    if (!row_take(desk, lead, news, &row) || !news_subject_take(desk, news, row.id, row.author)) return;
    news->text = task_text(desk, room);
    if (!news_subject_take(desk, news, row.task, own_id) || !task_read(&task, &desk->said->subject.item)) return;
    if (task_settled_by(&task, own_id, row.author)) task_show(desk, news, row.author);
}

/* --- what has ended --- */

/* Gets the notice of a recall that a person has made. */
static bool recall_find(const struct engine *engine, const struct happening *row, struct object_notice *out) {
    return notices_find(engine, row->id, out) && memcmp(out->agency_id, row->author, AGENCY_ID_BYTES) == 0 &&
           recall_ground_of(out->reason) == GROUND_OTHER;
}

static struct news_lead recall_lead(const struct object_notice *notice) {
    const char *kind = notice->cause == RECALL_BY_ERASURE ? "erased" : "recalled";
    return news_lead_of(kind, notice->agency_id, notice->reason, notice->time_ms / RECALL_MS);
}

static bool erased_here(struct engine *engine, const struct happening *row) {
    const struct ends ends = ends_of(engine, (struct object_name){row->author, row->id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == END_ERASED) return true;
    return ends.err != OK;
}

/* One recall may take objects from several blocks, and for several stakes. A report speaks for them all. */
static void ends_join(const struct engine *engine, const struct news_lead *lead, const struct happening *row, struct news *news) {
    const struct records *rows = &happenings_of(engine)->rows;
    struct object_notice notice, own;
    struct happening other;
    if (row->stake == STAKE_OBJECTED || !recall_find(engine, row, &own)) return;
    for (size_t i = lead->index > JOIN_ROWS ? lead->index - JOIN_ROWS : 0; i < rows->count && i < lead->index + JOIN_ROWS; i++) {
        if (i == lead->index || !happenings_at(engine, i, &other) || other.kind != HAPPENING_ENDED) continue;
        if (other.stake == STAKE_OBJECTED) continue; /* that is news of its own */
        if (memcmp(other.case_id, row->case_id, CASE_ID_BYTES) != 0 || !secrecy_equal(&other.least, &row->least)) continue;
        if (!recall_find(engine, &other, &notice) || recall_lead(&notice).key != recall_lead(&own).key) continue;
        news->further += other.further + 1;
        if (!bytes_equal_text(stixid_type(other.id), "report")) continue;
        news->type = stixid_type(other.id);
        news->about = news->about.size > 0 ? other.id : news->about;
    }
}

static void end_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    struct object_notice notice;
    struct object_view view;
    struct happening row;
    /* If a version is left, an older one has made way for it. */
    if (!row_take(desk, lead, news, &row) || object_view_newest(engine, &view, row.id, row.author) != ERR_NOT_FOUND) return;
    const bool recalled = recall_find(engine, &row, &notice);
    /* An id can be made from a value, so that of an erased object is not shown either. */
    if (!(recalled && notice.cause == RECALL_BY_ERASURE) && !erased_here(engine, &row)) {
        news->about = row.id;
        news->text = recalled ? notice.reason : news->text;
    }
    /* Without a notice, only the agency that delivered the object is known to have had a hand in it. */
    news->agency = AGENCY(engine, recalled ? row.author : lead->agency_id);
    news->type = stixid_type(row.id);
    news->further = row.further;
    ends_join(engine, lead, &row, news);
    desk->show(desk, news);
}

/* --- leads --- */

/* Gives the leads of one event the same key, whatever the stake. False: it is no news. */
static bool lead_make(const struct news_desk *desk, const struct happening *row, const uint8_t *sender_id, struct news_lead *out) {
    const struct engine *engine = desk->engine;
    struct object_notice notice;
    switch (row->kind) {
    case HAPPENING_ARRIVED:
        *out = row->stake == STAKE_REPORTED ? news_lead_of("reported", row->author, bytes_of(NULL, 0), row->block + row->least.tlp)
                                            : news_lead_of("report", row->author, row->id, 0);
        return true;
    case HAPPENING_CHANGED: /* a report that a tool renews every hour is news once a day */
        *out = news_lead_of("changed", row->author, row->id, row->stake == STAKE_SENT ? row->version_ms / DAY_MS : row->version_ms);
        return true;
    case HAPPENING_TASK:
        *out = news_lead_of("task-overdue", row->author, row->id, row->at_ms);
        return row->at_ms <= engine_wall_ms(engine);
    case HAPPENING_TASK_DONE:
        *out = news_lead_of("task-done", row->author, row->task, 0);
        return !agency_is_own(engine, row->author);
    case HAPPENING_ENDED: break;
    }
    if (recall_find(engine, row, &notice)) {
        const bool heeded = row->stake == STAKE_OBJECTED && notice.cause != RECALL_BY_ERASURE;
        *out = heeded ? news_lead_of("heeded", row->author, row->id, row->version_ms) : recall_lead(&notice);
        return true;
    }
    *out = news_lead_of("ended", row->author, row->id, row->version_ms);
    const bool closed = notices_find(engine, row->id, &notice) && recall_ground_of(notice.reason) == GROUND_GROUP_OVER;
    return !stake_is_slight(row->stake) || (!closed && memcmp(sender_id, row->author, AGENCY_ID_BYTES) != 0);
}

/* A user who is told of an event under its case is not told again without the case. `told` has the keys of those events. */
static void row_offer(struct news_desk *desk, size_t index, const struct happening *row, struct inflight *told) {
    static news_tell *const tells[] = {[HAPPENING_ARRIVED] = version_tell,
                                       [HAPPENING_CHANGED] = version_tell,
                                       [HAPPENING_ENDED] = end_tell,
                                       [HAPPENING_TASK] = overdue_tell,
                                       [HAPPENING_TASK_DONE] = done_tell};
    const uint8_t *sender_id = happenings_of(desk->engine)->rows.rows[index].agency_id;
    struct news_lead lead;
    struct bytes name;
    if (!lead_make(desk, row, sender_id, &lead)) return;
    memcpy(lead.agency_id, sender_id, AGENCY_ID_BYTES);
    lead.least = row->least;
    if (!case_take(desk->engine, row, &name, &lead.least) || !secrecy_shown(desk->engine, &desk->client->principal, &lead.least))
        return;
    if (of_case(row)) {
        (void)inflight_add(told, lead.key);
        lead.key ^= get_be64(row->case_id);
        if (row->kind == HAPPENING_ENDED && row->stake == STAKE_MATCHED) lead.kind = "match-ended";
    } else if (inflight_has(told, lead.key)) {
        return;
    }
    const bool reports = row->kind == HAPPENING_ARRIVED && row->stake == STAKE_REPORTED;
    news_offer(desk, lead, reports ? reported_tell : tells[row->kind], index, row->at_ms);
}

void happenings_news(struct news_desk *desk) {
    struct inflight told = {0};
    struct happening row;
    for (int cases = 1; cases >= 0; cases--)
        for (size_t i = 0; i < happenings_of(desk->engine)->rows.count; i++)
            if (happenings_at(desk->engine, i, &row) && of_case(&row) == (cases == 1)) row_offer(desk, i, &row, &told);
    inflight_free(&told);
}
