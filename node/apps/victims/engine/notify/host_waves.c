#include "node/apps/victims/engine/notify/host_waves.h"

#include "node/apps/victims/requests.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/victims/engine/notify/host_tally.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/json/document_map.h"

#include <stdlib.h>
#include <sys/param.h>

#define PROBLEMS_SHOWN 50
#define PAGE_PAIRS     1000
#define WAIT_MS        15000 /* for an index that is behind */

struct waving {
    struct buf request;
    struct ask_notify_hosts ask; /* points into `request` */
    struct problem_name problem;
    uint64_t constituent;
    struct host_tally tally; /* a list of hosts uses only its survey */
    uint64_t wait_ms;        /* monotonic; 0: the survey has begun */
    bool complete;
    struct finding_reader reader;
};

void host_waves_left(struct engine *engine, struct client *client) {
    struct waving *waving = host_question_of(client)->waving;
    (void)engine;
    host_question_of(client)->waving = NULL;
    if (!waving) return;
    buf_free(&waving->request);
    host_tally_free(&waving->tally);
    finding_reader_free(&waving->reader);
    free(waving);
}

static enum err sight_take(struct finding_sight *out, struct engine *engine, struct client *client) {
    const enum err err = finding_sight_open(out, engine, client, true);
    out->vouched = true;
    return err;
}

static enum err begin(struct engine *engine, struct client *client, const struct frame *frame, const struct ask_notify_hosts *ask,
                      client_go_on *go_on) {
    struct finding_sight sight;
    const struct constituent *named = ask->constituent.size > 0 ? constituent_named(engine, ask->constituent) : NULL;
    enum err err = sight_take(&sight, engine, client);
    if (err != OK) return err;
    if (ask->constituent.size > 0 && !constituents_shown(&client->principal))
        return server_refuse_as(client, ERR_DENIED, "constituent.label");
    if (ask->constituent.size > 0 && !named) return server_refuse_as(client, ERR_NOT_FOUND, "notify.no-constituent");
    host_waves_left(engine, client);
    struct waving *waving = host_question_of(client)->waving = calloc(1, sizeof *waving);
    if (!waving) return ERR_MEMORY;
    waving->constituent = named ? named->id : 0;
    err = ask_notify_hosts_write(&waving->request, ask);
    if (err == OK && !ask_notify_hosts_read(&waving->ask, bytes_of_buf(&waving->request))) err = ERR_MEMORY;
    if (err == OK) err = finding_index_settle(engine);
    if (err != OK) return err;
    if (named)
        host_survey_of_constituent(&waving->tally.survey, engine, waving->constituent);
    else
        waving->problem = host_survey_of_problem(&waving->tally.survey, engine, ask->problem);
    waving->tally.survey.first = ask->after << 16;
    waving->wait_ms = engine_monotonic_ms(engine) + WAIT_MS;
    server_later(client, frame->tag, go_on);
    engine_wake_at(engine, 0);
    return OK;
}

static enum err turn_take(struct finding_sight *sight, struct engine *engine, struct client *client, bool counts) {
    struct waving *waving = host_question_of(client)->waving;
    enum err err = sight_take(sight, engine, client);
    if (err == OK && waving->wait_ms != 0) {
        waving->complete = finding_index_complete(engine);
        if (!waving->complete && finding_index_of(engine)->retry_ms == 0 && engine_monotonic_ms(engine) < waving->wait_ms)
            return OK;
        waving->wait_ms = 0;
        err = finding_index_settle(engine);
    }
    if (err != OK) return err;
    return counts ? host_tally_turn(&waving->tally, sight) : host_survey_turn(&waving->tally.survey, sight);
}

/* --- the wave --- */

#define LINE_KEYS(line)                                                                                                            \
    KEY("hosts", (line)->hosts), KEY("open", (line)->states[HOST_OPEN]), KEY("back_again", (line)->states[HOST_BACK]),             \
        KEY("fixed", (line)->states[HOST_FIXED]), KEY("no_longer_seen", (line)->states[HOST_GONE]),                                \
        KEY("not_ours", (line)->states[HOST_NOT_OURS]), KEY("last_scan", (line)->last_scan),                                       \
        KEY("earlier", (line)->states[HOST_OPEN] + (line)->states[HOST_BACK] - (line)->last_scan)
#define ORGANISATION_KEYS(shown, counts)                                                                                           \
    KEY_IF(shown,                                                                                                                  \
           KEY("organisations", (counts)[RANK_SCAN] + (counts)[RANK_EARLIER] + (counts)[RANK_GONE] + (counts)[RANK_FIXED])),       \
        KEY_IF(shown, KEY("organisations_last_scan", (counts)[RANK_SCAN])),                                                        \
        KEY_IF(shown, KEY("organisations_earlier", (counts)[RANK_EARLIER])),                                                       \
        KEY_IF(shown, KEY("organisations_no_longer_seen", (counts)[RANK_GONE])),                                                   \
        KEY_IF(shown, KEY("organisations_fixed", (counts)[RANK_FIXED]))

static int largest_first(const void *a, const void *b) {
    const struct tally_line *x = a, *y = b;
    return x->hosts != y->hosts ? (x->hosts < y->hosts) - (x->hosts > y->hosts) : (x->key > y->key) - (x->key < y->key);
}

/* Appends the table's rows, which begin with a line. */
static void lines_sort(struct buf *out, const struct hashtable *table) {
    for (const struct tally_line *line = NULL; (line = hashtable_each(table, line));) buf_put_raw(out, line, table->row_bytes);
    if (out->data && !out->failed) qsort(out->data, table->count, table->row_bytes, largest_first);
}

static void days_put(struct document_rows *rows, const struct waving *waving) {
    size_t count = SURVEY_DAYS;
    while (count > 0 && waving->tally.days[count - 1] == 0) count--;
    while (count-- > 0)
        document_row(rows, KEY("day_ms", (waving->tally.survey.today - count) * DAY_MS),
                     KEY_IF(waving->tally.days[count] > 0, KEY("hosts", waving->tally.days[count])));
}

static void sectors_put(struct document_rows *rows, const struct engine *engine, const struct waving *waving) {
    const struct sector_line *others = hashtable_find(&waving->tally.sectors, SECTOR_OF_NOBODY);
    SCOPED struct buf lines = {0};
    lines_sort(&lines, &waving->tally.sectors);
    for (size_t at = 0; at < lines.size; at += sizeof(struct sector_line)) {
        const struct sector_line *sector = (const struct sector_line *)(void *)(lines.data + at);
        const struct constituent *owner = constituent_find(engine, sector->owner);
        if (sector->owner != 0)
            document_row(rows, KEY("sector", owner ? owner->sector : bytes_of(NULL, 0)), KEY("constituents", (bool)true),
                         LINE_KEYS(&sector->line), ORGANISATION_KEYS(true, sector->organisations));
    }
    if (others) document_row(rows, KEY("sector", ""), KEY("constituents", (bool)false), LINE_KEYS(&others->line));
    rows->values.failed |= lines.failed;
}

static enum err problems_put(struct document_rows *rows, const struct finding_sight *sight, struct waving *waving) {
    SCOPED struct buf lines = {0};
    lines_sort(&lines, &waving->tally.problems);
    enum err err = buf_result(&lines);
    for (size_t at = 0; err == OK && at < lines.size && rows->count < PROBLEMS_SHOWN; at += sizeof(struct problem_line)) {
        const struct problem_line *problem = (const struct problem_line *)(void *)(lines.data + at);
        struct problem_name name;
        struct finding row;
        err = surveyed_read(&problem->sample, sight, &waving->reader, &row, &name);
        if (err == OK)
            document_row(rows, KEY("problem", (const char *)name.text), KEY("type", row.type->name),
                         KEY_IF(finding_problem_port(&row), KEY("port", row.port)), LINE_KEYS(&problem->line));
        if (err == ERR_NOT_FOUND) err = OK;
    }
    return err;
}

static enum err wave_tell(struct engine *engine, struct client *client, const struct finding_sight *sight, struct waving *waving) {
    struct document_rows days = {0}, sectors = {0}, problems = {0};
    struct buf document = {0};
    days_put(&days, waving);
    if (constituents_shown(&client->principal)) sectors_put(&sectors, engine, waving);
    const enum err err = problems_put(&problems, sight, waving);
    if (err == OK)
        document_map(&document, KEY("problem", (const char *)waving->problem.text), KEY("complete", waving->complete),
                     KEY("scan_ms", waving->tally.survey.scan_day * DAY_MS), LINE_KEYS(&waving->tally.all),
                     ORGANISATION_KEYS(constituents_shown(&client->principal), waving->tally.organisations), KEY("days", &days),
                     KEY("sectors", &sectors), KEY("problems", &problems),
                     KEY("more_problems", (bool)(waving->tally.problems.count > PROBLEMS_SHOWN)));
    buf_free(&days.values);
    buf_free(&sectors.values);
    buf_free(&problems.values);
    return err == OK ? server_document(client, client->tag, &document) : err;
}

static enum err wave_go_on(struct engine *engine, struct client *client) {
    struct waving *waving = host_question_of(client)->waving;
    struct finding_sight sight;
    enum err err = turn_take(&sight, engine, client, true);
    if (err == OK && !waving->tally.done) {
        engine_wake_at(engine, 0);
        return OK;
    }
    if (err == OK) err = wave_tell(engine, client, &sight, waving);
    host_waves_left(engine, client);
    return err;
}

enum err host_waves_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_wave *ask = frame->record;
    return begin(engine, client, frame, &(struct ask_notify_hosts){.problem = ask->problem}, wave_go_on);
}

/* --- the hosts. A page ends between two values of the highest 48 bits of their terms, so that JSON can carry its place --- */

static int host_order(const void *a, const void *b) {
    const struct surveyed *x = a, *y = b;
    return x->host != y->host ? (x->host > y->host) - (x->host < y->host) : (x->key > y->key) - (x->key < y->key);
}

static enum err host_put(struct document_rows *rows, struct client *client, const struct finding_sight *sight,
                         struct waving *waving, const struct surveyed *pair) {
    struct engine *engine = sight->sight.engine;
    const uint64_t *owners;
    struct problem_name name;
    struct finding row;
    SCOPED struct buf host = {0};
    char id[REGISTER_ID_CHARS + 1] = "";
    const enum err err = surveyed_read(pair, sight, &waving->reader, &row, &name);
    if (err != OK) return err == ERR_NOT_FOUND ? OK : err;
    if (!host_problem_fits(waving->ask.problem, &row, &name)) return OK;
    if (waving->constituent != 0 && !constituent_owns(engine, waving->constituent, &row)) return OK;
    const uint64_t first = constituents_of_row(engine, &row, &owners) > 0 ? owners[0] : 0;
    const uint64_t whose = waving->constituent != 0 ? waving->constituent : first;
    const struct constituent *owner = constituents_shown(sight->principal) ? constituent_find(engine, whose) : NULL;
    const struct notification *notification =
        hashtable_find(&notifications_of(engine)->table, finding_index_part(engine, pair->cursor)->notification);
    if (notification) register_id_text(id, notification->number);
    ledger_shown(engine, client, pair->cursor);
    finding_host_text(&host, &row);
    document_row(rows, KEY("host", bytes_of_buf(&host)), KEY_IF(finding_problem_port(&row), KEY("port", row.port)),
                 KEY("type", row.type->name), KEY("problem", (const char *)name.text), KEY("state", host_state_name(pair->state)),
                 KEY("since_ms", pair->news_ms), KEY("seen_ms", pair->seen_ms), KEY("notification", (const char *)id),
                 KEY("constituent", owner ? owner->name : bytes_of(NULL, 0)),
                 KEY("sector", owner ? owner->sector : bytes_of(NULL, 0)));
    rows->values.failed |= host.failed;
    return OK;
}

static enum err hosts_tell(struct engine *engine, struct client *client, const struct finding_sight *sight, struct waving *waving) {
    const struct host_survey *survey = &waving->tally.survey;
    const struct ask_notify_hosts *ask = &waving->ask;
    const size_t most = ask->limit != 0 ? MIN(ask->limit, PAGE_PAIRS) : PAGE_PAIRS;
    struct document_rows rows = {0};
    struct buf chosen = {0}, document = {0};
    for (size_t i = 0; i < survey->count; i++)
        if (ask->state.size == 0 || bytes_equal_text(ask->state, host_state_name(survey->pairs[i].state)))
            buf_put_raw(&chosen, &survey->pairs[i], sizeof *survey->pairs);
    const struct surveyed *pairs = (const struct surveyed *)(void *)chosen.data;
    const size_t count = chosen.size / sizeof *pairs;
    uint64_t next = survey->shrunk != 0 ? MAX(~survey->shrunk >> 16, ask->after + 1) : 0;
    enum err err = buf_result(&chosen);
    if (count > 1) qsort(chosen.data, count, sizeof *pairs, host_order);
    for (size_t i = 0; err == OK && i < count && (next == 0 || pairs[i].host >> 16 < next); i++) {
        if (i >= most && pairs[i].host >> 16 != pairs[i - 1].host >> 16)
            next = pairs[i].host >> 16;
        else
            err = host_put(&rows, client, sight, waving, &pairs[i]);
    }
    if (err == OK) {
        ledger_access(engine, client, "notify hosts");
        ledger_client_of(client)->look.shown += rows.count;
        document_map(&document, KEY("next", next), KEY("complete", waving->complete), KEY("hosts", &rows));
    }
    buf_free(&rows.values);
    buf_free(&chosen);
    return err == OK ? server_document(client, client->tag, &document) : err;
}

static enum err hosts_go_on(struct engine *engine, struct client *client) {
    struct waving *waving = host_question_of(client)->waving;
    struct finding_sight sight;
    enum err err = turn_take(&sight, engine, client, false);
    if (err == OK && !waving->tally.survey.passed) {
        engine_wake_at(engine, 0);
        return OK;
    }
    if (err == OK) err = hosts_tell(engine, client, &sight, waving);
    host_waves_left(engine, client);
    return err;
}

enum err host_waves_ask_hosts(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_hosts *ask = frame->record;
    size_t state = 0;
    while (host_state_name(state) && !bytes_equal_text(ask->state, host_state_name(state))) state++;
    if (ask->state.size > 0 && !host_state_name(state)) return server_refuse_as(client, ERR_FORMAT, "notify.host-state");
    return begin(engine, client, frame, ask, hosts_go_on);
}
