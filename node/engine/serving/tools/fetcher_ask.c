/* Requests about fetched lists, and their status, metrics and matters. */
#include "node/engine/serving/tools/fetcher.h"

#include "gossip/records/list_id.h"
#include "node/base/dir.h"
#include "node/base/texts.h"
#include "node/control/matter.h"
#include "node/control/metrics.h"
#include "node/engine/holdings/blocking/neverblock_edition.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/fetcher/event_cache.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/table/layouts.h"
#include "node/engine/sharing/sources/sources.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#define EVERY_MS_MIN    60000 /* of another machine */
#define RETRY_MS        10000 /* at least between two attempts, however often a user presses the button */
#define MATTER_FAILURES 3
#define STALE_S         (30 * 86400)

static struct fetched_list list; /* the row at hand; large, and only one thread runs here */

/* --- showing --- */

static bool is_running(const struct engine *engine) { return strcmp(fetched_lists_of(engine)->running, list.name) == 0; }

static uint64_t age_s(const struct engine *engine) {
    const uint64_t now_ms = engine_wall_ms(engine);
    return list.checked_ms != 0 && now_ms > list.checked_ms ? (now_ms - list.checked_ms) / 1000 : 0;
}

/* Since the content last changed, as far as the server tells or this node has seen. */
static uint64_t unchanged_s(const struct engine *engine) {
    const uint64_t dated_ms = list.seen.dated_ms, now_ms = engine_wall_ms(engine);
    const uint64_t since_ms = dated_ms != 0 && dated_ms < list.changed_ms ? dated_ms : list.changed_ms;
    return since_ms != 0 && now_ms > since_ms ? (now_ms - since_ms) / 1000 : 0;
}

static void remarks_put(struct document_rows rows[static 3], const struct fetcher_remarks *remarks) {
    for (const struct fetcher_remark *remark = remarks->list; remark < remarks->list + remarks->count; remark++)
        if (remark->kind == FETCHER_LEFT_OUT)
            document_row(&rows[remark->kind], KEY("count", remark->count), KEY("reason", remark->text));
        else
            document_row(&rows[remark->kind], KEY("text", remark->text));
}

static void omitted_put(const struct engine *engine, struct document_rows *notes) {
    struct omitted_note note;
    char text[sizeof note + FETCHER_REMARK_BYTES];
    for (size_t i = 0; i < omitted_of(engine)->rows.count; i++) {
        if (!omitted_open(engine, i, &note) || strcmp(note.list, list.name) != 0) continue;
        snprintf(text, sizeof text, "%s is left out [%s]: %s", engine_agency_name(engine, note.agency_id), note.rule, note.reason);
        document_row(notes, KEY("text", text));
    }
}

/* An address may hold a key, so only `whole` shows more than its origin. */
static void row_put(const struct engine *engine, struct document_rows *rows, bool whole, bool quotes) {
    static const char *const kinds[] = {"file", "misp-feed", "taxii", "misp-server", "report", "never-block", "csaf-folder"};
    static_assert(countof(kinds) == FETCHER_CSAF_FOLDER + 1);
    struct document_rows remarks[3] = {0};
    const char *state = is_running(engine) ? "fetching" : list.failures > 0 ? "failing" : list.checked_ms ? "current" : "new";
    char to[FETCHER_TEXT_BYTES];
    struct origin_url origin = {0};
    origin_url_read(&origin, list.wish.url);
    const bool cut = !whole && strlen(list.wish.url) > origin.path_at + 1;
    fetched_list_to(engine, &list, false, to);
    const char *error = list.error[0] && list.error_quotes && !quotes ? "its content was not accepted" : list.error;
    if (whole) omitted_put(engine, &remarks[FETCHER_NOTE]);
    if (whole) remarks_put(remarks, &list.downloading);
    if (whole) remarks_put(remarks, &list.reading);
    const struct bytes hosts = bytes_of(list.wish.hosts, strlen(list.wish.hosts) - (list.wish.hosts[0] != 0));
    document_row(
        rows, KEY("age_s", age_s(engine)), KEY_TIME("changed", list.changed_ms), KEY_TIME("checked", list.checked_ms),
        KEY("ended", list.ended), KEY("error", error), KEY("every_s", list.wish.every_ms / 1000), KEY("failures", list.failures),
        KEY("format", kinds[list.wish.kind]), KEY("label", tlp_name(list.wish.tlp)), KEY("left_out", &remarks[FETCHER_LEFT_OUT]),
        KEY("name", list.name), KEY("next_s", fetcher_wait_ms(engine, &list) / 1000), KEY("notes", &remarks[FETCHER_NOTE]),
        KEY("objects", list.objects), KEY("redirect_to", hosts), KEY("refusal", quotes ? list.refusal : ""),
        KEY("refusals", &remarks[FETCHER_REFUSAL]), KEY("refused", list.refused), KEY("runs", list.runs),
        KEY("stale", (bool)(unchanged_s(engine) > STALE_S)), KEY("state", state), KEY("to", to),
        KEY("unchanged_s", unchanged_s(engine)), KEY("url", whole ? list.wish.url : origin.text), KEY_IF(cut, KEY("url_cut", cut)));
    for (size_t i = 0; i < countof(remarks); i++) buf_free(&remarks[i].values);
}

static enum err rows_reply(struct client *client, const struct frame *frame, struct document_rows *rows) {
    const enum err err = reply(client, frame, KEY("lists", rows));
    buf_free(&rows->values);
    return err;
}

static enum err list_reply(struct engine *engine, struct client *client, const struct frame *frame, struct bytes name) {
    struct document_rows rows = {0};
    if (fetched_list_find(engine, name, &list) != SIZE_MAX) row_put(engine, &rows, true, true);
    return rows_reply(client, frame, &rows);
}

static enum err unknown(struct client *client) { return server_refuse_as(client, ERR_NOT_FOUND, "fetch.unknown"); }

enum err fetcher_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    return fetched_list_find(engine, ask->name, &list) == SIZE_MAX ? unknown(client) : list_reply(engine, client, frame, ask->name);
}

static bool is_shown(const struct principal *principal) {
    return (principal->labels >> list.wish.tlp & 1) && scope_takes(&principal->scope, list.group);
}

enum err fetcher_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct principal *principal = &client->principal;
    struct document_rows rows = {0};
    struct document_rows worth = {0};
    const unsigned level = sources_level_of_principal(engine, principal);
    for (size_t i = 0; i < fetched_lists_of(engine)->rows.count; i++) {
        uint8_t author[AGENCY_ID_BYTES];
        if (!fetched_list_at(engine, i, &list) || !is_shown(principal)) continue;
        row_put(engine, &rows, false, principal->role == BY_LOGIN);
        list_author(author, list_id_of(engine->agency_id, bytes_of_text(list.name), true));
        const struct source_record *record = sources_record(engine, author, level);
        if (record) document_row(&worth, KEY("name", list.name), SOURCE_WORTH_KEYS(record));
    }
    const enum err err = reply(client, frame, KEY("lists", &rows), KEY_IF(worth.count > 0, KEY("worth", &worth)));
    buf_free(&rows.values);
    buf_free(&worth.values);
    return err;
}

void fetcher_status(struct engine *engine, struct buf *document) {
    struct document_rows rows = {0};
    for (size_t i = 0; i < fetched_lists_of(engine)->rows.count; i++)
        if (fetched_list_at(engine, i, &list)) row_put(engine, &rows, false, true);
    document_keys(document, KEY("fetched", &rows));
    buf_free(&rows.values);
}

void fetcher_metrics(struct engine *engine, struct metrics *out) {
    static const char *const families[][2] = {
        {"comity_fetch_success_timestamp_seconds", "When the list was last found current, or published; 0: never."},
        {"comity_fetch_change_timestamp_seconds", "When the list's content last changed; 0: never."},
        {"comity_fetch_interval_seconds", "How often the list is fetched."},
        {"comity_fetch_failures", "Attempts to fetch the list that have failed in a row."},
        {"comity_fetch_objects", "Objects in the list's last edition."}};
    const size_t count = fetched_lists_of(engine)->rows.count;
    for (size_t family = 0; family < countof(families); family++) {
        metrics_family(out, METRIC_GAUGE, families[family][0], families[family][1]);
        for (size_t i = 0; i < count; i++) {
            if (!fetched_list_at(engine, i, &list)) continue;
            const uint64_t values[] = {list.checked_ms / 1000, list.changed_ms / 1000, list.wish.every_ms / 1000, list.failures,
                                       list.objects};
            metrics_put(out, "list", list.name, values[family]);
        }
    }
}

static void kept_tell(uint64_t number, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .once = true};
    char layout[LAYOUT_NAME_BYTES];
    layout_name_kept(layout, list.name);
    matter_id(&matter, MATTER_PROBLEM, "fetch-layout-%llu", (unsigned long long)number);
    matter_cause(&matter, "fetch.kept",
                 "the list %s does not say who is hostile. The layout %s blocks its columns as before: check it", list.name,
                 layout);
    matter_command(&matter, "comity fetch show %s", list.name);
    visitor->visit(visitor->context, &matter);
}

static void failing_tell(uint64_t number, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = list.checked_ms};
    matter_id(&matter, MATTER_PROBLEM, "fetch-%llu", (unsigned long long)number);
    matter_cause(&matter, "fetch.failing",
                 "the list %s could not be fetched (failures in a row: %llu): its values stay as they were", list.name,
                 (unsigned long long)list.failures);
    matter_command(&matter, "comity fetch show %s", list.name);
    visitor->visit(visitor->context, &matter);
}

void fetcher_warnings(struct engine *engine, const struct matter_visitor *visitor) {
    const struct records *rows = &fetched_lists_of(engine)->rows;
    for (size_t i = 0; i < rows->count; i++)
        if (fetched_list_at(engine, i, &list) && list.failures > 0) failing_tell(rows->rows[i].number, visitor);
}

void fetcher_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < fetched_lists_of(engine)->rows.count; i++) {
        if (!fetched_list_at(engine, i, &list)) continue;
        if (list.columns == FETCHED_KEPT) kept_tell(fetched_lists_of(engine)->rows.rows[i].number, visitor);
        const bool waits = list.wish.kind == FETCHER_NEVER_BLOCK && list.error_quotes;
        if (list.failures >= (waits ? 1 : MATTER_FAILURES)) failing_tell(fetched_lists_of(engine)->rows.rows[i].number, visitor);
    }
}

/* --- changing --- */

static const char *wish_problem(const struct fetcher_wish *wish, struct bytes to) {
    struct origin_url origin;
    const char *problem = origin_url_read(&origin, wish->url);
    if (problem) return problem;
    if (wish->credentials[0] && !origin.secure && !origin.loopback) return "credentials are sent only by https://";
    if (wish->certificate[0] && !origin.secure) return "a client certificate needs https://";
    if (wish->kind == FETCHER_MISP_SERVER && wish->organisations.count == 0 && !bytes_equal_text(to, LIST_SELF))
        return "partners get a MISP's events in this agency's name, so say with --org whose events those may be";
    if (wish->kind == FETCHER_REPORT && !bytes_begins(to, "group:") && !bytes_equal_text(to, LIST_SELF))
        return "--notify needs the group whose routing table chooses the recipients: --to group:NAME; or --to self";
    if (wish->kind == FETCHER_NEVER_BLOCK && !origin.secure && !origin.loopback) return "a never-block list needs https://";
    if (wish->every_ms < EVERY_MS_MIN && !origin.loopback) return "another machine is asked at most once a minute: raise --every";
    return wish->words.count > FETCHER_WORDS_MAX ? "it has too many options" : NULL;
}

static void cache_remove(const struct engine *engine, const char *name) {
    char file[DIR_PATH_MAX];
    snprintf(file, sizeof file, EVENT_CACHE_FOLDER "/%s.events", name);
    const enum err err = dir_remove(engine->settings.dir, file);
    if (err != OK && err != ERR_NOT_FOUND) log_warn("%s cannot be removed: %s", file, err_text(err));
}

static enum err list_keep(struct engine *engine, struct client *client, size_t index) {
    if (engine->unbriefed)
        return server_refuse_as(client, ERR_BUSY, "node.unbriefed", WITH(rest, "; nothing is fetched: `comity status`"));
    const enum err err = fetched_list_keep(engine, index, &list);
    if (err == ERR_FULL) return server_refuse_as(client, err, "fetch.too-many", WITH(most, FETCHED_LISTS_MAX));
    if (err != OK) return err;
    engine_settle(engine);
    fetcher_of(engine)->look_ms = 0;
    engine_wake_at(engine, 0);
    return OK;
}

static enum err kept_reply(struct engine *engine, struct client *client, const struct frame *frame, size_t index,
                           struct bytes name) {
    const enum err err = list_keep(engine, client, index);
    return err == OK ? list_reply(engine, client, frame, name) : err;
}

enum err fetcher_ask_add(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_fetch_add *ask = frame->record;
    const char *problem = wish_problem(&ask->wish, ask->to);
    SCOPED struct buf ids = {0};
    if (!list_name_valid(ask->name)) return server_refuse_as(client, ERR_FORMAT, "fetch.name");
    if (problem) return server_refuse_as(client, ERR_RANGE, "fetch.address", WITH(why, problem));
    const size_t index = fetched_list_find(engine, ask->name, &list);
    if (index != SIZE_MAX && !ask->replace) return server_refuse_as(client, ERR_EXISTS, "fetch.exists");
    if (index != SIZE_MAX && (list.agencies.size + list.group.size == 0) != bytes_equal_text(ask->to, LIST_SELF))
        return server_refuse_as(client, ERR_EXISTS, "fetch.other-readers");
    if (index != SIZE_MAX && (list.wish.kind == FETCHER_REPORT) != (ask->wish.kind == FETCHER_REPORT))
        return server_refuse_as(client, ERR_EXISTS, "fetch.other-notify");
    if (index != SIZE_MAX && (list.wish.kind == FETCHER_NEVER_BLOCK) != (ask->wish.kind == FETCHER_NEVER_BLOCK))
        return server_refuse_as(client, ERR_EXISTS, "fetch.other-never-block");
    /* The cache has the last values of events that are missing or unpublished now. */
    const bool cached = index != SIZE_MAX && list.wish.kind == ask->wish.kind && strcmp(list.wish.url, ask->wish.url) == 0;
    uint8_t key[FETCHER_KEY_BYTES];
    memcpy(key, list.key, sizeof key);
    if (!cached) randombytes_buf(key, sizeof key);
    list = (struct fetched_list){.wish = ask->wish, .columns = FETCHED_SETTLED};
    memcpy(list.name, ask->name.data, ask->name.size);
    memcpy(list.key, key, sizeof key);
    const struct bytes stranger = fetched_list_to_read(engine, ask->to, &ids, &list);
    enum err err = buf_result(&ids);
    if (stranger.size > 0) err = server_refuse_as(client, ERR_NOT_FOUND, "fetch.recipient", WITH(name, stranger));
    if (err == OK) {
        fetcher_stop(engine, list.name);
        if (!cached) cache_remove(engine, list.name);
        err = kept_reply(engine, client, frame, index, ask->name);
    }
    return err;
}

enum err fetcher_ask_now(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_fetch_now *ask = frame->record;
    const size_t index = fetched_list_find(engine, ask->name, &list);
    if (index == SIZE_MAX) return unknown(client);
    fetcher_of(engine)->again |= is_running(engine);
    list.pause_ms = 0;
    list.certain = ask->certain;
    return kept_reply(engine, client, frame, index, ask->name);
}

enum err fetcher_ask_retry(struct engine *engine, struct client *client, const struct frame *frame) {
    const size_t index = fetched_list_find(engine, ((const struct ask_named *)frame->record)->name, &list);
    if (index == SIZE_MAX || !is_shown(&client->principal) || list.failures == 0)
        return server_refuse_as(client, ERR_NOT_FOUND, "fetch.not-failing");
    if (list.pause_ms > RETRY_MS) list.pause_ms = RETRY_MS;
    const enum err err = list_keep(engine, client, index);
    return err == OK ? fetcher_ask_list(engine, client, frame) : err;
}

enum err fetcher_ask_allow(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    const size_t index = fetched_list_find(engine, ask->name, &list);
    char host[FETCHER_PATH_BYTES];
    if (index == SIZE_MAX) return unknown(client);
    snprintf(host, sizeof host, "%.*s", (int)ask->note.size, (const char *)ask->note.data);
    const char *problem = origin_url_hosts_add(list.wish.hosts, sizeof list.wish.hosts, host);
    if (problem) return server_refuse_as(client, ERR_RANGE, "fetch.host", WITH(why, problem));
    fetcher_of(engine)->again |= is_running(engine);
    list.pause_ms = 0;
    return kept_reply(engine, client, frame, index, ask->name);
}

enum err fetcher_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct document_rows rows = {0};
    const size_t index = fetched_list_find(engine, ask->name, &list);
    if (index == SIZE_MAX) return unknown(client);
    const enum err err = list.wish.kind == FETCHER_NEVER_BLOCK ? neverblock_fetched_remove(engine, list.name) : OK;
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    fetcher_stop(engine, list.name);
    cache_remove(engine, list.name);
    omitted_list_settle(engine, list.name, &(struct buf){0});
    row_put(engine, &rows, true, true);
    records_drop(&fetched_lists_of(engine)->rows, batch, index);
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return rows_reply(client, frame, &rows);
}
