#include "node/apps/victims/engine/notify/notify_run.h"

#include "node/apps/victims/engine/notify/host_index.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/memory/siblings.h"
#include "node/apps/victims/engine/notify/disowned.h"
#include "node/apps/victims/engine/notify/finding_sight.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/affected/finding_parties.h"
#include "node/base/dir.h"
#include "node/engine/base/policy/completeness.h"

#include <stdio.h>
#include <stdlib.h>

#define IDLE_MS  60000 /* after this silence, another client's input ends this one */
#define TABLE_MS 10000 /* a long input reads the table again, so that a withdrawn claim stops */

/* What it has published stays, as one notification. */
void notify_left(struct engine *engine, struct client *client) {
    struct notify_run *run = notifying_of(client)->run;
    buf_free(&notifying_of(client)->reply);
    notifying_of(client)->run = NULL;
    if (!run) return;
    if (notifications_of(engine)->sender == client) notifications_of(engine)->sender = NULL;
    for (size_t i = 0; i < run->member_count; i++) finding_draft_free(&run->members[i].draft);
    free(run->members);
    geo_close(&run->geo);
    routes_free(&run->routes);
    notified_set_free(&run->had);
    buf_free(&run->request);
    free(run);
}

/* --- the table --- */

/* SIZE_MAX: out of memory. */
static size_t member_find(struct notify_run *run, const uint8_t *agency_id) {
    for (size_t i = run->member_count; i-- > 0;)
        if (memcmp(run->members[i].id, agency_id, AGENCY_ID_BYTES) == 0) return i;
    struct notify_member *members = array_room(run->members, run->member_count, &run->member_capacity, sizeof *members);
    if (!members) return SIZE_MAX;
    run->members = members;
    members[run->member_count] = (struct notify_member){0};
    memcpy(members[run->member_count].id, agency_id, AGENCY_ID_BYTES);
    return run->member_count++;
}

/* The hosts of this agency's constituents stay here, as if the table had a route to this agency for each claim. */
static enum err constituents_join(struct routes *routes, const struct engine *engine) {
    size_t own = 0;
    if (constituents_of(engine)->claims.count == 0) return OK;
    while (own < routes->member_count && !agency_is_own(engine, routes->members[own].id)) own++;
    if (own == LIMIT_GROUP_MEMBERS) return OK;
    if (own == routes->member_count) memcpy(routes->members[routes->member_count++].id, engine->agency_id, AGENCY_ID_BYTES);
    const enum err err = constituents_route(&routes->table, engine, (uint32_t)own);
    return err == OK ? route_table_finish(&routes->table) : err;
}

static enum err table_read(struct engine *engine, struct notify_run *run) {
    const struct group_known *known = groups_find(engine, run->group_id);
    routes_free(&run->routes);
    run->routes_ms = engine_monotonic_ms(engine);
    run->routes.member_count = 0;
    enum err err = run->ask.group.size == 0 ? OK : known ? routes_read(&run->routes, engine, known) : ERR_NOT_FOUND;
    if (err == OK) err = constituents_join(&run->routes, engine);
    for (size_t i = 0; err == OK && i < run->routes.member_count; i++)
        if ((run->places[i] = member_find(run, run->routes.members[i].id)) == SIZE_MAX) err = ERR_MEMORY;
    return err;
}

/* --- "notify begin" --- */

/* The group is judged as for a publication to all its members. */
static enum err group_choose(struct engine *engine, struct client *client, struct notify_run *run) {
    struct publication *publication = calloc(1, sizeof *publication);
    SCOPED struct buf expression = {0}, rows = {0};
    struct refusal refusal;
    if (!publication) return ERR_MEMORY;
    publication->user = run->user;
    buf_put_text(&expression, "group:");
    buf_put(&expression, run->ask.group);
    const struct bytes to = bytes_of_buf(&expression);
    enum err err = recipients_resolve(engine, publication, &to, 1, &rows, &refusal);
    if (err != OK) err = server_refuse_with(client, err, &refusal);
    if (err == OK && (publication->withheld.size > 0 || publication->by_name.size > 0 || memchr(to.data + 6, ':', to.size - 6)))
        err = server_refuse_as(client, ERR_DENIED, "notify.group");
    if (err == OK && group_hidden(groups_find(engine, publication->group_id)))
        err = server_refuse_as(client, ERR_DENIED, "notify.hidden-group");
    if (err == OK && principal_sends(engine, client, false, &to, 1, run->terms.tlp))
        err = run->terms.tlp > client->principal.write_max ? server_refuse_as(client, ERR_DENIED, "notify.label")
                                                           : server_refuse_as(client, ERR_DENIED, "api.recipient");
    memcpy(run->group_id, publication->group_id, HASH_BYTES);
    run->terms.marks.group = bytes_of(run->group_id, HASH_BYTES);
    publisher_drop(engine, publication);
    free(publication);
    return err;
}

/* Without a group, the rows stay in this agency. A token needs the right to keep the table, in the place of a recipient. */
static enum err self_choose(struct client *client, const struct notify_run *run) {
    const struct principal *principal = &client->principal;
    if (!(principal->role & BY_ENTITLED)) return OK;
    if (principal->role == BY_API && !(principal->rights & RIGHT_CONSTITUENTS))
        return server_refuse_as(client, ERR_DENIED, "api.recipient");
    return run->terms.tlp > principal->write_max ? server_refuse_as(client, ERR_DENIED, "notify.label") : OK;
}

static enum err terms_take(struct engine *engine, struct client *client, struct notify_run *run) {
    const struct ask_notify_begin *ask = &run->ask;
    const uint64_t now_ms = engine_wall_ms(engine);
    struct marks *marks = &run->terms.marks;
    run->terms.tlp = ask->tlp != TLP_NONE ? ask->tlp : TLP_AMBER;
    run->until_ms = ask->until_ms != 0 ? ask->until_ms : now_ms + NOTIFY_USUAL_MS;
    run->exception = acting_of(engine)->exception;
    run->had.forgets = ask->again;
    if (marks_decode(marks, ask->marks) != OK || marks->kept.size > 0) return ERR_FORMAT;
    if (ask->text.size > FINDING_TEXT_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "notify.text", WITH(most, FINDING_TEXT_BYTES_MAX));
    if (marks->retain_until_ms != 0 && marks->retain_until_ms < run->until_ms) run->until_ms = marks->retain_until_ms;
    if (run->until_ms <= now_ms || run->until_ms > now_ms + NOTIFY_LONGEST_MS)
        return server_refuse_as(client, ERR_RANGE, "notify.end");
    if (marks->personal || marks->police) marks->retain_until_ms = run->until_ms;
    const enum err err = sender_of_client(&run->user, client, ask->own_source);
    run->user.notifies = true;
    return err;
}

static enum err turn_take(struct engine *engine, struct client *client) {
    struct notifications *state = notifications_of(engine);
    room_look(engine);
    const char *why = room_barred(engine) ? room_barred(engine) : publisher_barred(engine);
    if (!why) why = completeness_barred(engine);
    if (why) return server_refuse_as(client, ERR_DENIED, "publish.barred", WITH(why, why));
    if (state->sender && engine_monotonic_ms(engine) < state->sender_ms + IDLE_MS)
        return server_refuse_as(client, ERR_BUSY, "notify.busy");
    state->sender = client;
    state->sender_ms = engine_monotonic_ms(engine);
    return OK;
}

static bool fetch_may(const struct engine *engine, const struct client *client, const struct ask_notify_begin *ask) {
    return fetched_list_notifies(engine, client, ask->group, ask->source, ask->tlp) && ask->own_source.size == 0 && !ask->again &&
           !ask->dry_run;
}

enum err notify_ask_begin(struct engine *engine, struct client *client, const struct frame *frame) {
    struct finding_sight sight;
    notify_left(engine, client);
    struct notify_run *run = notifying_of(client)->run = calloc(1, sizeof *run);
    if (!run) return ERR_MEMORY;
    buf_put(&run->request, frame->body);
    enum err err = ask_notify_begin_read(&run->ask, bytes_of_buf(&run->request)) ? OK : ERR_MEMORY;
    if (err == OK) err = finding_sight_open(&sight, engine, client, true);
    if (err == OK && client->principal.role == BY_FETCH && !fetch_may(engine, client, &run->ask))
        err = server_refuse_as(client, ERR_DENIED, "notify.fetch");
    if (err == OK) err = terms_take(engine, client, run);
    if (err == OK) err = run->ask.group.size > 0 ? group_choose(engine, client, run) : self_choose(client, run);
    if (err == OK && !run->ask.dry_run) err = turn_take(engine, client);
    if (err == OK) err = table_read(engine, run);
    if (err == OK && run->member_count == 0)
        err = run->ask.group.size > 0 ? server_refuse_as(client, ERR_DENIED, "notify.no-table", WITH(group, run->ask.group))
                                      : server_refuse_as(client, ERR_DENIED, "constituent.none");
    if (err == OK) engine_settle(engine);              /* the hashes of the last input */
    if (err == OK) err = finding_index_settle(engine); /* the last "not ours" */
    if (err == OK) err = notify_number_choose(engine, run);
    if (err != OK) {
        notify_left(engine, client);
        return err;
    }
    versions_begin(engine);
    return reply(client, frame, KEY("tlp", tlp_name(run->terms.tlp)));
}

/* --- "notify send" --- */

static enum err run_resume(struct engine *engine, struct client *client, struct notify_run **out) {
    struct notify_run *run = *out = notifying_of(client)->run;
    struct notifications *state = notifications_of(engine);
    char by[PRINCIPAL_TEXT_BYTES];
    principal_text(by, &client->principal);
    /* The web process shares its connections among users. */
    if (!run || strcmp(by, run->user.by) != 0 || (!run->ask.dry_run && state->sender != client))
        return server_refuse_as(client, ERR_DENIED, "notify.stopped", WITH(why, "another notification has begun"));
    if (!run->ask.dry_run) state->sender_ms = engine_monotonic_ms(engine);
    room_look(engine);
    return engine_monotonic_ms(engine) > run->routes_ms + TABLE_MS ? table_read(engine, run) : OK;
}

/* ERR_DENIED: they may not go with the row whose affected hosts are in `run->probe`. */
static enum err words_judge(struct engine *engine, struct notify_run *run, const struct notify_member *member, struct bytes words) {
    struct stricter_answer answer;
    const struct stricter_question question = {.user = &run->user,
                                               .item = &run->probe,
                                               .readers = bytes_of(member->id, AGENCY_ID_BYTES),
                                               .words = words,
                                               .affected = true};
    stricter_judge(engine, &question, &answer);
    if (answer.err == ERR_DENIED && !run->stricter[0]) snprintf(run->stricter, sizeof run->stricter, "%s", answer.reason);
    return answer.err;
}

/* Leaves those cells in the row that may go to the member. They then lie in `room`. */
static enum err cells_judge(struct engine *engine, struct notify_run *run, const struct notify_member *member, struct finding *row,
                            struct finding_column room[static FINDING_COLUMNS_MAX]) {
    size_t kept = 0;
    run->probe.type = bytes_of_text(STRICTER_WORDS_TYPE);
    run->probe.tlp = run->terms.tlp;
    run->probe.observable_count = finding_values(run->probe.observables, row);
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++) {
        enum err err = words_judge(engine, run, member, column->value);
        if (err == OK) err = words_judge(engine, run, member, column->name);
        if (err == OK) room[kept++] = *column;
        if (err != OK && err != ERR_DENIED) return err;
    }
    row->columns = room;
    row->column_count = kept;
    return OK;
}

static enum err member_give(struct engine *engine, struct client *client, struct notify_run *run, struct notify_member *member,
                            const struct finding *whole, enum finding_fate *fate) {
    const unsigned labels = run->user.labels | run->user.group_labels | ((2u << run->terms.tlp) - 1);
    struct finding_column room[FINDING_COLUMNS_MAX];
    struct finding row = *whole;
    enum err err = member->judged ? OK : notify_member_judge(engine, client, run, member);
    *fate = member->stricter ? FATE_STRICTER : FATE_REFUSED;
    member->refused += member->why[0] != 0;
    if (err != OK || member->why[0]) return err;
    struct notified notified = notified_of(engine, member->id, whole);
    err = notified_set_lacks(&run->had, engine, notified, labels);
    if (err == OK && !run->ask.again && (err = disowned_lacks(engine, member->id, whole)) == ERR_EXISTS) {
        *fate = FATE_DISOWNED;
        return OK;
    }
    if (err == OK) err = cells_judge(engine, run, member, &row, room);
    if (err == ERR_BUSY) return server_refuse_as(client, err, "node.starting");
    if (err == OK && row.column_count < whole->column_count) {
        notified = notified_of(engine, member->id, &row);
        err = notified_set_lacks(&run->had, engine, notified, labels);
    }
    notified = notified_under(notified, run->terms.tlp);
    if (err == OK) err = hashtable_note(&run->had.hashes, notified.hash);
    *fate = err == OK ? FATE_SENT : FATE_REPEATED;
    ++*(err == OK ? &member->sent : &member->repeated);
    if (err != OK) return err == ERR_EXISTS ? OK : err;
    run->cells_left_out += whole->column_count - row.column_count;
    return run->ask.dry_run ? OK : notify_member_add(engine, client, run, member, &row, notified);
}

/* A row that has neither AS number nor country gets both from the operator's files, if there are any. */
static enum err row_locate(struct engine *engine, struct client *client, struct notify_run *run, struct finding *row) {
    char scratch[DIR_PATH_MAX], why[GEO_WHY_BYTES] = "";
    if (row->address.size == 0 || row->asn != 0 || row->country[0]) return OK;
    enum err err = run->geo.opened ? OK : dir_path(scratch, engine->settings.dir, DIR_OBSERVED);
    if (err == OK && !run->geo.opened) err = geo_open(&run->geo, engine->settings.dir, scratch, why);
    struct geo_place place = {0};
    if (err == OK) err = geo_find(&place, &run->geo, bytes_of(row->address.data, row->address.size - 1), why);
    if (err != OK) return server_refuse_as(client, ERR_DENIED, "notify.geo", WITH(why, why[0] ? why : err_text(err)));
    row->asn = place.asn;
    memcpy(row->country, place.country, sizeof row->country);
    return OK;
}

static enum err row_route(struct engine *engine, struct client *client, struct notify_run *run, const struct finding *row,
                          enum finding_fate *fate) {
    uint32_t members[LIMIT_GROUP_MEMBERS];
    struct finding_parties parties = {.members = members};
    enum err err = OK;
    if (row->account.size > 0 && row->address.size > 0) return ERR_FORMAT; /* each goes in a finding of its own */
    if (row->seen_ms > engine_wall_ms(engine) + DAY_MS) {
        *fate = FATE_FUTURE;
        return OK;
    }
    finding_parties_find(&parties, &run->routes.table, row);
    const bool personal = row->account.size > 0 && !run->terms.marks.personal;
    /* If one of the parties does not get the row, the sender hears of that. */
    *fate = parties.unread       ? FATE_UNREAD
            : parties.tied       ? FATE_TIED
            : parties.count == 0 ? FATE_UNROUTED
            : personal           ? FATE_PERSONAL
                                 : FATE_REPEATED;
    for (size_t i = 0; err == OK && !personal && i < parties.count; i++) {
        enum finding_fate own;
        err = member_give(engine, client, run, &run->members[run->places[members[i]]], row, &own);
        if (*fate < FATE_UNROUTED && own != FATE_REPEATED) *fate = own;
    }
    return err;
}

/* Makes the ledger follow what was published, also if the input ends here with an error. */
static enum err request_end(struct engine *engine, struct client *client, enum err err) {
    struct notify_run *run = notifying_of(client)->run;
    if (run && !run->ask.dry_run) stricter_record(engine, NULL, client, &run->user);
    if (err != OK) notify_left(engine, client);
    return err;
}

static enum err send_go_on(struct engine *engine, struct client *client) {
    if (notifications_of(engine)->sender == client) notifications_of(engine)->sender_ms = engine_monotonic_ms(engine);
    return outbox_crowded(engine) ? OK : server_document(client, client->tag, &notifying_of(client)->reply);
}

enum err notify_ask_send(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_send *ask = frame->record;
    struct pack_reader rows = pack_reader_of(ask->rows.values);
    struct finding_column columns[FINDING_COLUMNS_MAX];
    struct notify_run *run;
    SCOPED struct buf fates = {0};
    enum err err = run_resume(engine, client, &run);
    for (uint32_t i = 0; err == OK && i < ask->rows.count; i++) {
        struct finding row;
        enum finding_fate fate = FATE_REFUSED;
        err = asked_finding_next(&row, columns, &rows) ? row_locate(engine, client, run, &row) : ERR_FORMAT;
        if (err == OK) err = row_route(engine, client, run, &row, &fate);
        run->fates[fate]++;
        buf_put_u8(&fates, (uint8_t)('0' + fate));
    }
    err = request_end(engine, client, err == OK ? buf_result(&fates) : err);
    if (err == OK) document_map(&notifying_of(client)->reply, KEY("fates", bytes_of_buf(&fates)));
    if (err != OK) return err;
    if (run->ask.dry_run || !outbox_crowded(engine)) return server_document(client, frame->tag, &notifying_of(client)->reply);
    server_later(client, frame->tag, send_go_on);
    return OK;
}

/* --- "notify end" --- */

static void summary_put(struct buf *out, struct engine *engine, const struct notify_run *run) {
    struct document_rows members = {0};
    char id[REGISTER_ID_CHARS + 1] = "";
    uint64_t rows = 0;
    if (run->part_count > 0) register_id_text(id, run->number);
    for (const struct notify_member *member = run->members; member < run->members + run->member_count; member++)
        document_row(&members, KEY("agency", AGENCY(engine, member->id)), KEY("sent", member->sent),
                     KEY("repeated", member->repeated), KEY("refused", member->refused), KEY("why", member->why),
                     KEY("earlier_release", agency_is_basic(engine, member->id)));
    for (size_t i = 0; i < FATE_COUNT; i++) rows += run->fates[i];
#define FATE(name) KEY(finding_fate_name(FATE_##name), run->fates[FATE_##name])
    document_map(out, KEY("id", id), KEY("dry_run", run->ask.dry_run), KEY("group", run->ask.group),
                 KEY("tlp", tlp_name(run->terms.tlp)), KEY("until_ms", run->until_ms), KEY("rows", rows), FATE(SENT),
                 FATE(REPEATED), FATE(UNROUTED), FATE(TIED), FATE(PERSONAL), FATE(STRICTER), FATE(REFUSED), FATE(UNREAD),
                 FATE(DISOWNED), FATE(FUTURE), KEY("stricter_why", run->stricter), KEY("cells_left_out", run->cells_left_out),
                 KEY("claims_waiting", run->routes.waiting), KEY("members", &members));
    buf_free(&members.values);
}

enum err notify_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    struct notify_run *run;
    struct buf document = {0};
    enum err err = run_resume(engine, client, &run);
    for (size_t i = 0; err == OK && i < run->member_count; i++) err = notify_member_flush(engine, client, run, &run->members[i]);
    err = request_end(engine, client, err);
    if (err != OK) return err;
    const bool sent = run->part_count > 0;
    summary_put(&document, engine, run);
    notify_left(engine, client);
    if (!sent) return server_document(client, frame->tag, &document);
    engine_settle(engine);
    return draft_answer(engine, client, frame->tag, &document);
}
