/* The state of the links, for `comity parcel status`, `comity status`, metrics, matters and the console. */
#include "node/apps/oneway/engine/oneway.h"

#include "crypto/units.h"
#include "node/base/moment.h"
#include "node/control/metrics.h"
#include "node/apps/oneway/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/oneway/engine/inward.h"
#include "node/apps/oneway/engine/outward.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_open.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#define SILENT_BEATS    3
#define SILENT_FIRST_MS HOUR_MS /* before a parcel has told its heartbeat */
#define NUMBERS_BYTES   96
#define NUMBER_ROOM     48 /* for one more range, and "..." */

/* The parcels that have not arrived since the link last lacked nothing. */
struct gap {
    uint64_t count;
    char numbers[NUMBERS_BYTES]; /* "7, 9-11" */
};

static struct gap gap_of(const struct inward_link *link) {
    struct gap gap = {0};
    uint64_t at = link->row.settled + 1;
    for (size_t i = 0, used = 0; i < link->seen.count; i++) {
        const struct span seen = link->seen.list[i];
        if (seen.from > at && used < NUMBERS_BYTES - NUMBER_ROOM) {
            used += (size_t)snprintf(gap.numbers + used, NUMBERS_BYTES - used, "%s%" PRIu64, used > 0 ? ", " : "", at);
            if (seen.from > at + 1) used += (size_t)snprintf(gap.numbers + used, NUMBERS_BYTES - used, "-%" PRIu64, seen.from - 1);
        } else if (seen.from > at) {
            snprintf(gap.numbers + used, NUMBERS_BYTES - used, " ...");
        }
        gap.count += seen.from > at ? seen.from - at : 0;
        at = MAX(at, seen.until);
    }
    return gap;
}

/* An old parcel that is read today says nothing of today's recalls. */
static uint64_t informed_ms(const struct inward_row *row) {
    return row->series ? MIN(row->heard_ms, row->written_ms) : row->heard_ms;
}

/* Objects may be here that the outer node no longer allows. */
static bool is_stale(const struct inward_link *link) { return link->row.damaged || link->former.total + inward_leaving(link) > 0; }

static bool is_silent(const struct engine *engine, const struct inward_link *link) {
    const struct inward_row *row = &link->row;
    const uint64_t usual_ms = row->heartbeat_ms ? MAX(SILENT_BEATS * row->heartbeat_ms, MINUTE_MS) : SILENT_FIRST_MS;
    const uint64_t now_ms = engine_wall_ms(engine);
    return now_ms > informed_ms(row) && now_ms - informed_ms(row) > (row->silent_ms ? row->silent_ms : usual_ms);
}

static const char *state_of_link(const struct engine *engine, const struct inward_link *link) {
    if (link->row.removed) return "removing";
    if (is_silent(engine, link)) return "silent";
    if (link->row.series == 0) return "waiting";
    return inward_lacking(link) > 0 ? "lacking" : is_stale(link) ? "stale" : "complete";
}

static void inward_row_put(struct document_rows *rows, const struct engine *engine, const struct inward_link *link) {
    const struct inward_row *row = &link->row;
    const struct gap gap = gap_of(link);
    char mark[LINK_KEY_MARK_BYTES];
    link_key_mark(mark, &row->key);
    document_row(rows, KEY("agency", row->key.agency), KEY("former", link->former.total),
                 KEY_TIME("heard", row->series ? row->heard_ms : 0), KEY("key", mark), KEY("lacking", inward_lacking(link)),
                 KEY("link", row->key.name), KEY("missed", row->number - link->seen.total), KEY("missing", gap.count),
                 KEY("missing_numbers", gap.numbers), KEY("objects", link->inventory.total), KEY("parcel", row->number),
                 KEY("series", row->series), KEY("state", state_of_link(engine, link)), KEY_TIME("written", row->written_ms));
}

static void outward_row_put(struct document_rows *rows, const struct engine *engine, const struct outward_link *link) {
    const struct outward_row *row = &link->row;
    char mark[LINK_KEY_MARK_BYTES];
    link_key_mark(mark, &row->key);
    document_row(rows, KEY("key", mark), KEY("link", row->key.name), KEY("objects", row->named), KEY("parcel", row->number),
                 KEY("personal_withheld", link->stock.withheld.total), KEY("removals_unconfirmed", row->unconfirmed),
                 KEY("series", row->series),
                 KEY("state", engine->policy.exits[POLICY_ONEWAY].closed ? "closed"
                              : row->number == 0                         ? "waiting"
                                                                         : "open"),
                 KEY_TIME("written", row->written_ms));
}

void oneway_status(const struct engine *engine, struct buf *document) {
    struct document_rows in = {0}, out = {0};
    for (size_t i = 0; i < inward_of(engine)->count; i++) inward_row_put(&in, engine, &inward_of(engine)->links[i]);
    for (size_t i = 0; i < outward_of(engine)->count; i++) outward_row_put(&out, engine, &outward_of(engine)->links[i]);
    document_keys(document, KEY("oneway_in", &in), KEY("oneway_out", &out));
    buf_free(&in.values);
    buf_free(&out.values);
}

void oneway_metrics(const struct engine *engine, struct metrics *out) {
    static const char *const families[][2] = {
        {"comity_oneway_objects", "Objects that the link's newest parcel names."},
        {"comity_oneway_lacking_objects", "Of those, the objects that have not arrived."},
        {"comity_oneway_missing_parcels", "Parcels that have not arrived since the link last lacked nothing."},
        {"comity_oneway_heard_timestamp_seconds", "When the link's newest parcel was read; 0: never."},
        {"comity_oneway_silent", "1 if the link's next parcel is overdue."},
        {"comity_oneway_stale", "1 if recalled objects may still be here: a store is damaged, or a new series is not whole."}};
    const struct inward *inward = inward_of(engine);
    const struct outward *outward = outward_of(engine);
    for (size_t family = 0; family < countof(families); family++) {
        metrics_family(out, METRIC_GAUGE, families[family][0], families[family][1]);
        for (const struct inward_link *link = inward->links; link < inward->links + inward->count; link++) {
            const uint64_t values[] = {link->inventory.total,   inward_lacking(link),
                                       gap_of(link).count,      link->row.series ? link->row.heard_ms / 1000 : 0,
                                       is_silent(engine, link), is_stale(link)};
            metrics_put(out, "link", link->row.key.name, values[family]);
        }
    }
    metrics_one(out, METRIC_COUNTER, "comity_oneway_refused_files_total", "Files that were no parcel of a trusted link.",
                inward->refused);
    metrics_family(out, METRIC_GAUGE, "comity_oneway_written_timestamp_seconds",
                   "When the last parcel was made for the link; 0: never.");
    for (const struct outward_link *link = outward->links; link < outward->links + outward->count; link++)
        metrics_put(out, "link", link->row.key.name, link->row.written_ms / 1000);
}

/* --- matters --- */

static struct matter matter_of(const char *what, const struct link_key *key, uint64_t since_ms) {
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = since_ms};
    matter_id(&matter, MATTER_PROBLEM, "oneway-%s-%08" PRIx32, what, get_be32(key->link));
    matter_command(&matter, "comity parcel status");
    return matter;
}

static void gap_matter(const struct inward_link *link, const struct matter_visitor *visitor) {
    const struct gap gap = gap_of(link);
    const unsigned long long lacking = inward_lacking(link);
    struct matter matter = matter_of("gap", &link->row.key, 0);
    if (gap.count > 0)
        matter_cause(&matter, "oneway.gap",
                     "the one-way link %s misses the parcels %s; objects lacking: %llu. They come again by rotation, or at once "
                     "after `comity hook run` at the outer node",
                     link->row.key.name, gap.numbers, lacking);
    else
        matter_cause(&matter, "oneway.lacking", "the one-way link %s has announced objects whose parcels have yet to come: %llu",
                     link->row.key.name, lacking);
    visitor->visit(visitor->context, &matter);
}

static void inward_matters(const struct engine *engine, const struct inward_link *link, const struct matter_visitor *visitor) {
    const struct inward_row *row = &link->row;
    if (inward_lacking(link) > 0) gap_matter(link, visitor);
    if (is_silent(engine, link)) {
        struct matter matter = matter_of("silent", &row->key, informed_ms(row));
        char since[MOMENT_TEXT_BYTES];
        moment_text(since, informed_ms(row));
        matter_cause(
            &matter, "oneway.silent",
            "the one-way link %s has brought no new parcel written after %.16s UTC, so no later recall either: check the outer "
            "node's hook, the transfer, both clocks, and that both ends show the same key",
            row->key.name, since);
        visitor->visit(visitor->context, &matter);
    }
    if (row->damaged) {
        struct matter matter = matter_of("damage", &row->key, 0);
        matter_cause(&matter, "oneway.damage",
                     "the outer node of the one-way link %s cannot read some of its objects. Until its store is repaired, they do "
                     "not come, and those that are here stay, even if they were recalled",
                     row->key.name);
        visitor->visit(visitor->context, &matter);
    }
    if (link->former.count == 0) return;
    struct matter matter = matter_of("series", &row->key, 0);
    matter_cause(&matter, "oneway.series",
                 "the one-way link %s begins again, after a restore or with a new key. Until all objects have come, the earlier "
                 "ones stay, even if they were recalled",
                 row->key.name);
    visitor->visit(visitor->context, &matter);
}

void oneway_matters(struct engine *engine, const struct matter_visitor *visitor) {
    for (size_t i = 0; i < inward_of(engine)->count; i++)
        if (!inward_of(engine)->links[i].row.removed) inward_matters(engine, &inward_of(engine)->links[i], visitor);
}

/* --- requests --- */

enum err oneway_ask_status(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf document = {0};
    const size_t map = document_open(&document);
    oneway_status(engine, &document);
    document_keys(&document, KEY("refused_files", inward_of(engine)->refused));
    document_close(&document, map);
    return server_document(client, frame->tag, &document);
}

enum err oneway_ask_left(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct carried_left left;
    const enum err err = carried_left_get(engine, ask->name, &left);
    if (err == ERR_NOT_FOUND) return server_refuse_as(client, err, "oneway.not-withdrawn");
    if (err != OK) return err;
    return reply(client, frame, KEY("id", ask->name), KEY("link", left.link), KEY("state", CARRIED_UNCONFIRMED),
                 KEY_TIME("withdrawn", left.withdrawn_ms));
}

enum err oneway_ask_remove(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct inward_link *in = inward_find(engine, ask->name);
    struct outward_link *out = outward_find(engine, ask->name);
    if (!in && !out) return server_refuse_as(client, ERR_NOT_FOUND, "oneway.unknown");
    /* Its last parcel is to name nothing, or the inner node would keep everything for ever. */
    if (!in && out->row.named + out->unread > 0) return server_refuse_as(client, ERR_DENIED, "oneway.still-held");
    const uint64_t objects = in ? in->placed.total + in->former.total : 0;
    const enum err err = in ? inward_remove(engine, in) : outward_remove(engine, out);
    return err != OK ? err : reply(client, frame, KEY("link", ask->name), KEY("objects", objects));
}
