/* The requests about a community's totals (totals.h): all members' figures, and publishing this agency's. */
#include "node/apps/victims/engine/advisories/totals.h"
#include "node/apps/victims/engine/constituents/table.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"

#define GROUPS_SHOWN 16

#define FIGURE_KEY(said, name, count) KEY_IF(said, KEY(name "_least", (count).least)), KEY_IF(said, KEY(name "_most", (count).most))
#define FIGURE_KEYS(said, figures)                                                                                                 \
    FIGURE_KEY(said, "organisations", (figures)[FIGURE_ORGANISATIONS]), FIGURE_KEY(said, "earlier", (figures)[FIGURE_EARLIER]),    \
        FIGURE_KEY(said, "fixed", (figures)[FIGURE_FIXED]), FIGURE_KEY(said, "hosts", (figures)[FIGURE_HOSTS])

/* --- all members --- */

/* Returns how many members' totals the reader sees. A group in which it sees none is left out. */
static uint32_t group_put(struct document_rows *groups, const struct sight *sight, const struct group_known *known,
                          const struct problem_name *problem) {
    struct engine *engine = sight->engine;
    const struct roster *roster = &known->group->roster;
    struct totals_count sum[FIGURE_COUNT] = {};
    struct document_rows members = {};
    enum tlp tlp = TLP_NONE;
    uint32_t silent = 0;
    for (const struct roster_member *member = roster->members; member < roster->members + roster->member_count; member++) {
        const uint8_t *agency_id = member->agency_id;
        struct wave_totals totals = {};
        struct object_view view;
        char id[TOTALS_ID_BYTES];
        if (group_place(known->group, agency_id) != ROSTER_MEMBER) continue;
        const bool said = totals_find(&totals, &view, engine, agency_id, known->id, problem) && sight_allows(sight, &view);
        silent += !said;
        if (said) tlp = tlp_stricter(tlp, view.item.tlp);
        for (size_t i = 0; said && i < FIGURE_COUNT; i++)
            sum[i] = (struct totals_count){sum[i].least + totals.figures[i].least, sum[i].most + totals.figures[i].most};
        wave_totals_id(id, agency_id, known->id, problem);
        document_row(&members, KEY("agency", AGENCY(engine, agency_id)), KEY("own", agency_is_own(engine, agency_id)),
                     KEY("figures", said), FIGURE_KEYS(said, totals.figures), KEY_IF(said, KEY("id", (const char *)id)),
                     KEY_IF(said, KEY("scan_ms", totals.scan_ms)), KEY_IF(said, KEY("counted_ms", view.item.modified_ms)));
    }
    if (silent < members.count)
        document_row(groups, KEY("group", GROUP_WORD(engine, known)), KEY("tlp", tlp_name(tlp)), KEY("silent", silent),
                     FIGURE_KEYS(true, sum), KEY("members", &members));
    buf_free(&members.values);
    return members.count - silent;
}

enum err totals_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct problem_name problem = problem_name_of(((const struct ask_notify_totals *)frame->record)->problem);
    const struct records *rows = &totals_of(engine)->rows;
    struct document_rows groups = {};
    struct hashtable done = {};
    struct totals_row row;
    struct sight sight;
    uint64_t shown = 0;
    enum err err = OK;
    sight_of_person(&sight, engine, &client->principal);
    for (size_t i = 0; err != ERR_MEMORY && i < rows->count && groups.count < GROUPS_SHOWN; i++) {
        if (!totals_row_read(&row, records_at(rows, i)) || strcmp(row.problem, problem.text) != 0) continue;
        const struct group_known *known = groups_find(engine, row.group_id);
        if (!known || !known->group || group_hidden(known) || !group_has_us(engine, known)) continue;
        err = hashtable_note(&done, get_be64(row.group_id));
        if (err == OK) shown += group_put(&groups, &sight, known, &problem);
    }
    if (shown > 0) {
        ledger_access(engine, client, "notify totals");
        ledger_client_of(client)->look.shown += shown;
    }
    if (err != ERR_MEMORY) err = reply(client, frame, KEY("problem", (const char *)problem.text), KEY("groups", &groups));
    hashtable_free(&done);
    buf_free(&groups.values);
    return err;
}

/* --- this agency's --- */

static enum err tell_check(struct engine *engine, struct client *client, const struct ask_notify_tell *ask,
                           struct group_known **known) {
    struct finding_sight sight;
    enum err err = finding_sight_open(&sight, engine, client, true);
    if (err == OK) err = constituents_allowed(client);
    if (err == OK) err = group_to_act_on(engine, client, ask->group, group_has_us, known);
    if (err != OK) return err;
    if (group_hidden(*known)) return server_refuse_as(client, ERR_DENIED, "totals.hidden-group");
    if (!problem_name_of(ask->problem).text[0]) return server_refuse_as(client, ERR_FORMAT, "totals.problem");
    return constituents_of(engine)->count > 0 ? OK : server_refuse_as(client, ERR_DENIED, "totals.no-table");
}

/* An agency that has not looked has no figures, and zeros would say that it has. */
static enum err counted_tell(struct engine *engine, struct client *client, struct bytes body, const struct host_tally *tally) {
    struct ask_notify_tell ask;
    struct group_known *known = nullptr;
    struct buf document = {};
    char id[TOTALS_ID_BYTES];
    enum err err = ask_notify_tell_read(&ask, body) ? tell_check(engine, client, &ask, &known) : ERR_FORMAT;
    if (err != OK) return err;
    const struct problem_name problem = problem_name_of(ask.problem);
    const struct wave_totals totals = totals_counted(tally, &problem);
    const enum tlp tlp = ask.tlp != TLP_NONE ? ask.tlp : TLP_AMBER;
    const bool sends = bytes_equal_text(ask.verb, "tell");
    if (totals.scan_ms == 0)
        return server_refuse_as(client, ERR_DENIED, "totals.no-scan", WITH(problem, (const char *)problem.text));
    if (sends && (err = totals_publish(engine, client, known, &totals, tlp)) != OK) return err;
    wave_totals_id(id, engine->agency_id, known->id, &problem);
    document_map(&document, KEY("id", (const char *)id), KEY("group", GROUP_WORD(engine, known)),
                 KEY("problem", (const char *)problem.text), KEY("tlp", tlp_name(tlp)), KEY("scan_ms", totals.scan_ms),
                 KEY("sent", sends), FIGURE_KEYS(true, totals.figures));
    return sends ? draft_answer(engine, client, client->tag, &document) : server_document(client, client->tag, &document);
}

enum err totals_ask_tell(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_tell *ask = frame->record;
    struct group_known *known;
    enum err err = tell_check(engine, client, ask, &known);
    if (err == OK) err = exposure_later(engine, client, frame, ask->problem, counted_tell);
    if (err == OK) exposure_question_of(client)->tally.survey.as_of_scan = true;
    return err;
}
