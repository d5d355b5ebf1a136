#include "node/apps/victims/engine/advisories/totals.h"

#include "crypto/bisect.h"
#include "gossip/codec/schema_table.h"
#include "node/base/moment.h"
#include "node/store/read_failures.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/completeness.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/news_lead.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/store/keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define QUIET_DAYS 30
#define RENEW_MS   (23 * HOUR_MS)
#define TURN_ROWS  50

SCHEMA(totals_row, IS(1), FIXED(group_id), CHARS(problem), UINT(first_ms));

enum err totals_load(struct engine *engine) {
    totals_of(engine)->look_ms = engine_monotonic_ms(engine) + MINUTE_MS;
    return records_load(&totals_of(engine)->rows, engine->store, ROW_TOTALS, engine->agency_id);
}

void totals_free(struct engine *engine) {
    records_free(&totals_of(engine)->rows);
    host_tally_free(&totals_of(engine)->tally);
}

/* Totals count only under the id of their author, group and problem. */
static bool totals_take(struct wave_totals *out, struct bytes *group, const struct item *item, const uint8_t *author) {
    char id[TOTALS_ID_BYTES];
    struct marks marks;
    if (!wave_totals_read(out, item) || marks_decode(&marks, item->marks) != OK || marks.group.size != HASH_BYTES) return false;
    wave_totals_id(id, author, marks.group.data, &out->problem);
    *group = marks.group;
    return bytes_equal_text(item->id, id);
}

bool totals_find(struct wave_totals *out, struct object_view *view, struct engine *engine,
                 const uint8_t agency_id[static AGENCY_ID_BYTES], const uint8_t group_id[static HASH_BYTES],
                 const struct problem_name *problem) {
    char id[TOTALS_ID_BYTES];
    struct bytes group;
    wave_totals_id(id, agency_id, group_id, problem);
    return object_view_newest(engine, view, bytes_of_text(id), agency_id) == OK &&
           !lifetime_over(&view->item, engine_wall_ms(engine)) && totals_take(out, &group, &view->item, agency_id) &&
           finding_doubt_of(engine, agency_id, group) != FINDINGS_SHUNNED;
}

void totals_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct records *rows = &totals_of(engine)->rows;
    const uint8_t *author = object->head->agency_id;
    struct totals_row row = {.first_ms = object->head->arrived_ms}, held;
    struct wave_totals totals;
    struct bytes group;
    if (!totals_are(object->item) || !totals_take(&totals, &group, object->item, author)) return;
    memcpy(row.group_id, group.data, HASH_BYTES);
    memcpy(row.problem, totals.problem.text, sizeof row.problem);
    for (size_t i = 0; i < rows->count; i++)
        if (memcmp(rows->rows[i].agency_id, author, AGENCY_ID_BYTES) == 0 && totals_row_read(&held, records_at(rows, i)) &&
            memcmp(held.group_id, row.group_id, HASH_BYTES) == 0 && strcmp(held.problem, row.problem) == 0)
            return;
    if (records_keep(rows, batch, SIZE_MAX, totals_row_schema(), &row,
                     &(struct records_cause){author, records_any_may_go, nullptr}) != OK)
        engine_notice(engine, "the totals of %s cannot be noted", engine_agency_name(engine, author));
}

void totals_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view) {
    totals_arrived(engine, batch, &(struct arrived){&view->head, view->cursor, &view->item});
}

/* --- publishing --- */

struct wave_totals totals_counted(const struct host_tally *tally, const struct problem_name *problem) {
    return (struct wave_totals){*problem,
                                tally->survey.scan_day * DAY_MS,
                                {[FIGURE_ORGANISATIONS] = totals_blurred(tally->organisations[RANK_SCAN]),
                                 [FIGURE_EARLIER] = totals_blurred(tally->organisations[RANK_EARLIER]),
                                 [FIGURE_FIXED] = totals_blurred(tally->organisations[RANK_FIXED]),
                                 [FIGURE_HOSTS] = totals_blurred(tally->all.last_scan)}};
}

/* A member that the policy excludes is left out. */
static enum err publication_open(struct engine *engine, struct client *client, struct publication *publication,
                                 const struct group_known *known, enum tlp tlp) {
    char text[sizeof "group:" + 2 * HASH_BYTES] = "group:";
    struct refusal refusal;
    hex_encode(text + strlen(text), bytes_of(known->id, HASH_BYTES));
    const struct bytes group = bytes_of_text(text);
    if (client && principal_sends(engine, client, false, &group, 1, tlp))
        return tlp > client->principal.write_max ? server_refuse_as(client, ERR_DENIED, "notify.label")
                                                 : server_refuse_as(client, ERR_DENIED, "api.recipient");
    enum err err = client ? sender_of_client(&publication->user, client, bytes_of(nullptr, 0)) : OK;
    if (err == OK) err = recipients_add(engine, publication, 0, nullptr);
    if (err != OK) return err;
    publication->user.notifies = publication->named = true;
    err = recipients_resolve(engine, publication, &group, 1, nullptr, &refusal);
    if (err != OK) return client ? server_refuse_with(client, err, &refusal) : err;
    recipients_close(engine, publication);
    publication->open = publication->parts = true;
    return OK;
}

static enum err renewal_put(struct engine *engine, struct publication *publication, struct bytes encoded) {
    struct item_verdict verdict = {};
    room_look(engine);
    if (room_barred(engine) || publisher_barred(engine) || completeness_barred(engine)) return ERR_BUSY;
    enum err err = outbox_item(engine, publication, encoded, 0, &verdict);
    if (err == OK) err = verdict.err != OK ? verdict.err : outbox_put(engine, publication);
    outbox_wake_at(engine, engine_monotonic_ms(engine));
    return err;
}

enum err totals_publish(struct engine *engine, struct client *client, const struct group_known *known,
                        const struct wave_totals *totals, enum tlp tlp) {
    const struct group_terms usual = group_terms(engine, known);
    struct draft_terms terms = {tlp,
                                {.group = bytes_of(known->id, HASH_BYTES),
                                 .case_ref = bytes_of_text(known->case_ref),
                                 .retain_until_ms = usual.retain_until_ms}};
    SCOPED struct buf text = {}, encoded = {};
    char id[TOTALS_ID_BYTES], refusal[INTAKE_REASON_BYTES] = "";
    uint8_t room[MOMENT_TEXT_BYTES];
    struct object_view view;
    uint64_t created_ms = engine_wall_ms(engine), modified_ms = created_ms;
    wave_totals_id(id, engine->agency_id, known->id, &totals->problem);
    if (object_view_newest(engine, &view, bytes_of_text(id), engine->agency_id) == OK) {
        modified_ms = MAX(modified_ms, view.item.modified_ms + 1);
        if (!moment_parse(&created_ms, jsonpick_string(view.item.text, "created", room, sizeof room))) created_ms = modified_ms;
    }
    wave_totals_write(&text, totals, id, created_ms, modified_ms);
    struct publication *publication = calloc(1, sizeof *publication);
    enum err err = publication ? buf_result(&text) : ERR_MEMORY;
    if (err == OK && usual.purpose.size > 0) err = marks_names_add(&terms.marks.purposes, usual.purpose);
    if (err == OK) err = draft_encode(engine, INTAKE_STIX, bytes_of_buf(&text), &terms, &encoded, refusal);
    if (err == ERR_DENIED && client) err = server_refuse_as(client, err, "draft.invalid", WITH(why, refusal));
    if (err == OK) err = publication_open(engine, client, publication, known, tlp);
    if (err == OK)
        err = client ? draft_add(engine, client, publication, bytes_of_buf(&encoded), 0)
                     : renewal_put(engine, publication, bytes_of_buf(&encoded));
    if (err == OK && client) err = draft_commit(engine, client, publication);
    if (publication) publisher_drop(engine, publication);
    free(publication);
    return err;
}

/* --- the job --- */

struct looked {
    struct totals_row row;
    struct problem_name problem;
    struct wave_totals totals;
    struct object_view view;
};

static bool row_look(struct looked *out, struct engine *engine, size_t index) {
    const struct records *rows = &totals_of(engine)->rows;
    if (!totals_row_read(&out->row, records_at(rows, index))) return false;
    out->problem = problem_name_of(bytes_of_text(out->row.problem));
    return totals_find(&out->totals, &out->view, engine, rows->rows[index].agency_id, out->row.group_id, &out->problem);
}

/* Null: they are not this node's to renew now. */
static const struct group_known *renewed_in(struct engine *engine, const struct looked *looked) {
    const struct group_known *known = groups_find(engine, looked->row.group_id);
    const enum mailer mailer = constituent_mailer(engine);
    const bool here =
        mailer == MAILER_NONE ? memcmp(looked->view.head.node_id, engine->node_id, NODE_ID_BYTES) == 0 : mailer == MAILER_HERE;
    const bool due =
        agency_is_own(engine, looked->view.author) && looked->view.item.modified_ms + RENEW_MS <= engine_wall_ms(engine);
    return due && here && known && group_has_us(engine, known) && constituents_of(engine)->count > 0 &&
                   !outbox_has(engine, looked->view.item.id)
               ? known
               : nullptr;
}

static void count_go_on(struct engine *engine, size_t index) {
    struct totals *state = totals_of(engine);
    struct looked looked;
    enum err err = exposure_turn(&state->tally, engine);
    if (err == OK && !state->tally.done) return;
    const bool same = index < state->rows.count && state->rows.rows[index].number + 1 == state->looked;
    const struct group_known *known = err == OK && same && row_look(&looked, engine, index) ? renewed_in(engine, &looked) : nullptr;
    if (known && state->tally.survey.scan_day + QUIET_DAYS > state->tally.survey.today) {
        const struct wave_totals totals = totals_counted(&state->tally, &looked.problem);
        err = totals_publish(engine, nullptr, known, &totals, looked.view.item.tlp);
    }
    if (known && err != OK && err != ERR_BUSY)
        engine_notice(engine, "the totals of a wave cannot be renewed: %s. `comity notify wave PROBLEM --to group:NAME` says why",
                      err_text(err));
    state->counting = false;
    host_tally_free(&state->tally);
}

void totals_work(struct engine *engine) {
    struct totals *state = totals_of(engine);
    struct records *rows = &state->rows;
    if (rows->count == 0 || engine->replaying) return;
    engine_wake_at(engine, state->look_ms);
    if (engine_monotonic_ms(engine) < state->look_ms) return;
    struct looked looked = {};
    size_t at = BISECT(i, 0, rows->count, rows->rows[i].number + state->counting < state->looked);
    if (state->counting) {
        count_go_on(engine, at);
        return;
    }
    for (size_t turn = 0; at < rows->count && turn < TURN_ROWS && !state->counting; turn++) {
        const struct read_mark mark = store_read_mark(engine->store);
        const bool found = row_look(&looked, engine, at);
        state->looked = rows->rows[at].number + 1;
        state->counting = found && renewed_in(engine, &looked);
        if (state->counting) exposure_begin(&state->tally, engine, bytes_of_text(looked.problem.text));
        state->tally.survey.as_of_scan = true;
        /* A young row's object may still be on its way to the disk. */
        if (found || store_read_since(engine->store, mark) != OK || looked.row.first_ms + HOUR_MS > engine_wall_ms(engine)) {
            at++;
            continue;
        }
        struct store_batch *batch = store_batch_new(engine->store);
        records_drop(rows, batch, at);
        store_commit(engine->store, batch, 0);
    }
    if (at < rows->count || state->counting) return;
    state->looked = 0;
    state->look_ms = engine_monotonic_ms(engine) + HOUR_MS;
}

/* --- news --- */

static void totals_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    struct looked looked;
    struct wave_totals own;
    char text[200 + GROUP_WORD_BYTES] = "";
    if (!row_look(&looked, engine, lead->index)) return;
    const struct group_known *known = groups_find(engine, looked.row.group_id);
    if (!known) return;
    news->secrecy = object_secrecy(engine, &looked.view);
    if (!totals_find(&own, &looked.view, engine, engine->agency_id, known->id, &looked.problem))
        snprintf(text, sizeof text, "To add this agency's totals: comity notify wave %s --to group:%s", looked.problem.text,
                 GROUP_WORD(engine, known));
    news->agency = engine_agency_name(engine, lead->agency_id);
    news->value = bytes_of_text(looked.problem.text);
    news->group = bytes_of_text(group_name(known));
    news->text = bytes_of_text(text);
    desk->show(desk, news);
}

void totals_news(struct news_desk *desk) {
    const struct records *rows = &totals_of(desk->engine)->rows;
    struct totals_row row;
    for (size_t i = 0; i < rows->count; i++) {
        const uint8_t *author = rows->rows[i].agency_id;
        if (agency_is_own(desk->engine, author) || !totals_row_read(&row, records_at(rows, i))) continue;
        news_offer(desk, news_lead_of("totals", author, bytes_of_text(row.problem), get_be64(row.group_id)), totals_tell, i,
                   row.first_ms);
    }
}
