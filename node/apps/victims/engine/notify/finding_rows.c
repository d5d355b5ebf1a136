#include "node/apps/victims/engine/notify/finding_rows.h"

#include "node/apps/victims/requests.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/apps/victims/engine/notify/finding_plan.h"
#include "node/apps/victims/engine/notify/finding_sight.h"
#include "node/apps/victims/engine/notify/finding_states.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/formats/affected/finding_part.h"

#include <stdlib.h>
#include <sys/param.h>

#define TURN_PARTS 160
#define TURN_MS    8
#define PAGE_BYTES (512 * 1024)
#define PLACE_BITS 8 /* a place is a cursor, and the number of its part's rows that are done */

struct scan;
typedef bool row_visit(struct scan *scan, const struct finding *row, size_t index, const char *id, enum finding_state state);

/* One turn. */
struct scan {
    struct engine *engine;
    struct client *client;
    struct finding_sight sight;
    struct finding_filter filter;
    struct notification only; /* number 0: all */
    bool any_member;
    uint8_t to[AGENCY_ID_BYTES];
    uint64_t cursors[TURN_PARTS];
    size_t count;
    uint64_t next; /* the place at which the next turn begins; 0: none is needed */
    struct finding_plan plan;
    struct hashtable verdicts;
    struct finding_reader reader;
    struct object_view view;
    row_visit *visit; /* false: the row is left for the next turn */
    struct document_rows out;
    uint64_t limit, matched;
    enum finding_state state;
    struct buf answers; /* struct row_answer */
};

static void scan_free(struct scan *scan) {
    if (!scan) return;
    finding_filter_free(&scan->filter);
    buf_free(&scan->plan.rows);
    hashtable_free(&scan->verdicts);
    buf_free(&scan->answers);
    finding_reader_free(&scan->reader);
    buf_free(&scan->out.values);
    free(scan);
}

static enum err scan_open(struct scan **out, struct engine *engine, struct client *client, const struct ask_notify_rows *ask,
                          bool marks) {
    struct scan *scan = *out = calloc(1, sizeof *scan);
    if (!scan) return ERR_MEMORY;
    scan->engine = engine;
    scan->client = client;
    scan->any_member = !marks && ask->id.size > 0 && ask->choice.to.size == 0;
    memcpy(scan->to, engine->agency_id, AGENCY_ID_BYTES);
    enum err err =
        finding_sight_open(&scan->sight, engine, client, marks || ask->id.size + ask->from.size + ask->choice.to.size > 0);
    if (err == OK) err = finding_filter_open(&scan->filter, client, &ask->choice);
    if (err == OK && scan->sight.about.size > 0) finding_filter_limit(&scan->filter, engine, scan->sight.about);
    if (err == OK && ask->choice.to.size > 0 && !marks)
        err = exchange_named(engine, client, ask->choice.to, ERR_NOT_FOUND, scan->to);
    if (err == OK && ask->from.size > 0) err = exchange_named(engine, client, ask->from, ERR_NOT_FOUND, scan->only.author);
    if (err == OK) err = finding_index_settle(engine);
    if (err != OK || (ask->id.size == 0 && !marks)) return err;
    const struct notification *named = finding_sight_named(&scan->sight, client, ask->id, ask->from, &err);
    if (named) scan->only = *named;
    return err;
}

/* --- the parts of a turn --- */

static bool is_of_sender(const struct scan *scan, const uint8_t *author) {
    static const uint8_t anybody[AGENCY_ID_BYTES];
    return memcmp(scan->only.author, anybody, sizeof anybody) == 0 || memcmp(scan->only.author, author, sizeof anybody) == 0;
}

static bool cursor_add(struct scan *scan, uint64_t cursor) {
    if (scan->count < TURN_PARTS) {
        scan->cursors[scan->count++] = cursor;
        return true;
    }
    scan->next = cursor << PLACE_BITS;
    return false;
}

static bool part_choose(void *context, uint64_t cursor, const struct part_row *part) {
    struct scan *scan = context;
    const struct indexed_part *indexed = finding_index_part(scan->engine, cursor);
    if (scan->only.number != 0 && part->number != scan->only.number) return true;
    if (!is_of_sender(scan, part->author) || !finding_filter_may_take(&scan->filter, part->types)) return true;
    if (!scan->any_member && memcmp(part->to, scan->to, AGENCY_ID_BYTES) != 0) return true;
    if (indexed && indexed->stamp.kind != 0 && indexed->stamp.newest_ms < scan->filter.choice->since_ms) return true;
    return cursor_add(scan, cursor);
}

static const struct planned_row *plan_end(const struct scan *scan) {
    return scan->plan.rows.size > 0 ? (const struct planned_row *)(void *)(scan->plan.rows.data + scan->plan.rows.size) : NULL;
}

static const struct planned_row *plan_first(const struct scan *scan) {
    return scan->plan.rows.size > 0 ? (const struct planned_row *)(void *)scan->plan.rows.data : NULL;
}

static enum err parts_choose(struct scan *scan, uint64_t cursor) {
    const uint64_t last = scan->only.number != 0 ? scan->only.last : UINT64_MAX;
    const bool ours = scan->any_member ? scan->only.own.rows == scan->only.all.rows : agency_is_own(scan->engine, scan->to);
    const enum err err = ours ? finding_plan_make(&scan->plan, scan->engine, &scan->filter, cursor) : ERR_NOT_FOUND;
    if (err != OK) return err == ERR_NOT_FOUND ? parts_each(scan->engine, cursor, last, part_choose, scan) : err;
    scan->next = scan->plan.end <= last ? scan->plan.end << PLACE_BITS : 0;
    for (const struct planned_row *row = plan_first(scan); row < plan_end(scan); row++) {
        const struct indexed_part *part = finding_index_part(scan->engine, row->cursor);
        if (scan->count > 0 && scan->cursors[scan->count - 1] == row->cursor) continue;
        if (part && (scan->only.number == 0 || part->notification == scan->only.key) && !cursor_add(scan, row->cursor)) break;
    }
    return OK;
}

/* --- repeats. A sender's second node does not know what the first has sent. Each notification keeps its rows and gets its
   answers, but among all rows a repeat is left out while the reader sees the earlier one --- */

struct twin_search {
    struct scan *scan;
    size_t row;
    uint32_t essence;
    bool found;
};

static bool twin_note(void *context, struct posting posting) {
    struct twin_search *search = context;
    struct scan *scan = search->scan;
    struct finding_entry entry;
    while (!search->found && posting.part->cursor <= scan->view.cursor && posting_next(&posting, &entry))
        search->found = entry.essence == search->essence && (posting.part->cursor < scan->view.cursor || entry.row < search->row) &&
                        finding_sight_indexed(&scan->sight, &scan->verdicts, posting.part);
    return !search->found && posting.part->cursor < scan->view.cursor;
}

/* ERR_EXISTS: it is a repeat. */
static enum err repeat_check(struct scan *scan, const struct indexed_part *part, size_t index, const struct finding *row) {
    if (scan->only.number != 0 || !part->ours || (part->stamp.kind != 0 && !row_set_has(&part->stamp.repeats, index))) return OK;
    struct twin_search search = {scan, index, finding_essence_key(scan->engine, finding_sender(scan->engine, &scan->view), row),
                                 false};
    const uint64_t host = finding_term_host(scan->engine, finding_host(row));
    const enum err err = postings_each(scan->engine, ROW_FINDINGS_BY, host, 0, twin_note, &search);
    return err == OK && search.found ? ERR_EXISTS : err;
}

/* --- the rows of a turn. ERR_BUSY: the visitor has had enough --- */

static enum err row_scan(struct scan *scan, const struct indexed_part *part, size_t index, const struct finding *row) {
    const struct row_mark mark = indexed_mark(part, index);
    const enum finding_state state = mark.state != FINDING_UNSAID ? (enum finding_state)mark.state : FINDING_OPEN;
    char id[FINDING_ID_BYTES];
    finding_id(id, scan->view.item.id, index);
    if (!finding_filter_takes(&scan->filter, row, id, state)) return OK;
    const enum err err = repeat_check(scan, part, index, row);
    if (err != OK || scan->visit(scan, row, index, id, state)) return err == ERR_EXISTS ? OK : err;
    scan->next = scan->view.cursor << PLACE_BITS | index;
    return ERR_BUSY;
}

static enum err whole_scan(struct scan *scan, const struct indexed_part *part, size_t first) {
    struct finding row;
    enum err err = finding_reader_open(&scan->reader, &scan->view.item);
    for (size_t i = first; err == OK && i < scan->reader.count; i++)
        err = finding_reader_row(&scan->reader, i, &row) ? row_scan(scan, part, i, &row) : ERR_FORMAT;
    return err;
}

static enum err part_scan(struct scan *scan, size_t first) {
    const struct indexed_part *part = finding_index_part(scan->engine, scan->view.cursor);
    const struct notification *whole = part ? hashtable_find(&notifications_of(scan->engine)->table, part->notification) : NULL;
    const struct planned_row *planned = plan_first(scan), *end = plan_end(scan);
    enum err err = OK;
    if (!whole || !is_of_sender(scan, finding_sender(scan->engine, &scan->view)) || !finding_sight_part(&scan->sight, &scan->view))
        return OK;
    while (planned < end && planned->cursor < part->cursor) planned++;
    if (planned == end || planned->span.size == 0) return whole_scan(scan, part, first);
    scan->reader.head.notification = whole->number;
    memcpy(scan->reader.head.to, scan->engine->agency_id, AGENCY_ID_BYTES);
    for (; err == OK && planned < end && planned->cursor == part->cursor; planned++) {
        struct finding row;
        if (planned->row < first) continue;
        err = finding_entry_read(&scan->reader, &scan->view.item, part, planned->span, &row);
        if (err == OK) err = row_scan(scan, part, planned->row, &row);
    }
    return err;
}

static enum err scan_turn(struct scan *scan, uint64_t place) {
    const uint64_t cursor = place >> PLACE_BITS;
    enum err err = parts_choose(scan, MAX(cursor, scan->only.first));
    if (err != OK || scan->count == 0) return err;
    const struct found found = {scan->cursors, scan->count};
    struct walk walk = {.engine = scan->engine, .depth = WALK_CURRENT, .among = &found};
    const uint64_t end_ms = engine_monotonic_ms(scan->engine) + TURN_MS;
    while (err == OK && walk_next(&walk, &scan->view)) {
        err = part_scan(scan, scan->view.cursor == cursor ? place & ((1u << PLACE_BITS) - 1) : 0);
        if (err != OK || scan->view.cursor == scan->cursors[scan->count - 1] || engine_monotonic_ms(scan->engine) < end_ms)
            continue;
        scan->next = (scan->view.cursor + 1) << PLACE_BITS;
        break;
    }
    const enum err walked = walk_end(&walk);
    return err == OK || err == ERR_BUSY ? walked : err;
}

/* --- reading --- */

static bool row_put(struct scan *scan, const struct finding *row, size_t index, const char *id, enum finding_state state) {
    const struct finding_head *head = &scan->reader.head;
    struct document_rows columns = {0};
    char address[ADDRESS_TEXT_BYTES] = "", notification[REGISTER_ID_CHARS + 1];
    (void)index;
    if (scan->out.count == scan->limit || scan->out.values.size > PAGE_BYTES) return false;
    ledger_shown(scan->engine, scan->client, scan->view.cursor);
    if (row->address.size > 0) address_text(address, row->address);
    register_id_text(notification, head->notification);
    for (size_t i = 0; i < row->column_count; i++)
        document_row(&columns, KEY("name", row->columns[i].name), KEY("value", row->columns[i].value));
    document_row(&scan->out, KEY("id", id), KEY("notification", notification),
                 KEY_IF(!scan->filter.limited, KEY("agency", AGENCY(scan->engine, finding_sender(scan->engine, &scan->view)))),
                 KEY("to", AGENCY(scan->engine, head->to)), KEY("tlp", tlp_name(scan->view.item.tlp)),
                 KEY("state", finding_state_name(state)), KEY("received_ms", scan->view.head.arrived_ms),
                 KEY("seen_ms", row->seen_ms), KEY("class", row->type->class_name), KEY("type", row->type->name),
                 KEY_IF(address[0], KEY("address", address)), KEY_IF(row->port, KEY("port", row->port)),
                 KEY_IF(row->name.size > 0, KEY("name", row->name)), KEY_IF(row->account.size > 0, KEY("account", row->account)),
                 KEY_IF(row->asn, KEY("asn", row->asn)), KEY_IF(row->country[0], KEY("country", row->country)),
                 KEY("columns", &columns));
    buf_free(&columns.values);
    return true;
}

enum err finding_rows_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_rows *ask = frame->record;
    struct scan *scan;
    enum err err = scan_open(&scan, engine, client, ask, false);
    if (err == OK) {
        scan->visit = row_put;
        scan->limit = ask->limit != 0 ? ask->limit : NOTIFY_PAGE_MAX;
        err = scan_turn(scan, ask->after);
    }
    if (err == OK) {
        const struct bytes asked[] = {ask->id, ask->choice.about, ask->choice.words};
        ledger_access(engine, client, "notify rows");
        for (size_t i = 0; ask->after == 0 && i < countof(asked); i++)
            if (asked[i].size > 0) ledger_access_asked(engine, client, 0, asked[i]);
        ledger_client_of(client)->look.shown += scan->out.count;
        err = reply(client, frame, KEY("next", scan->next), KEY("rows", &scan->out));
    }
    scan_free(scan);
    return err;
}

/* --- marking --- */

static bool row_mark(struct scan *scan, const struct finding *row, size_t index, const char *id, enum finding_state state) {
    (void)row;
    (void)id;
    scan->matched++;
    const struct row_answer answer = {scan->view.cursor, index, row_mark_of(0, (uint8_t)scan->state)};
    if (state != scan->state) buf_put_raw(&scan->answers, &answer, sizeof answer);
    return true;
}

static enum err marks_say(struct scan *scan) {
    struct engine *engine = scan->engine;
    if (scan->answers.size == 0) return buf_result(&scan->answers);
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = finding_answers_say(engine, batch, &scan->answers);
    store_commit(engine->store, batch, 0);
    return err;
}

static enum err mark_turn(struct engine *engine, struct client *client, struct finding_marking *marking) {
    struct ask_notify_mark ask;
    struct scan *scan;
    if (!ask_notify_mark_read(&ask, bytes_of_buf(&marking->request))) return ERR_MEMORY;
    enum err err = scan_open(&scan, engine, client, &(struct ask_notify_rows){ask.id, ask.from, ask.choice, 0, 0}, true);
    if (err == OK && scan->only.own.rows == 0) err = server_refuse_as(client, ERR_DENIED, "notify.others");
    if (err == OK) {
        scan->visit = row_mark;
        scan->state = ask.state;
        err = scan_turn(scan, marking->after);
    }
    if (err == OK && !marking->counts) err = marks_say(scan);
    if (err == OK) {
        marking->after = scan->next;
        marking->marked += scan->answers.size / sizeof(struct row_answer);
        marking->matched += scan->matched;
    }
    scan_free(scan);
    return err;
}

static enum err mark_go_on(struct engine *engine, struct client *client) {
    struct finding_marking *marking = finding_marking_of(client);
    struct buf document = {0};
    enum err err = mark_turn(engine, client, marking);
    if (err == OK && marking->after != 0) {
        engine_wake_at(engine, 0);
        return OK;
    }
    buf_free(&marking->request);
    if (err == OK) err = notifications_count(engine); /* the matter follows at once */
    if (err != OK) return err;
    document_map(&document, KEY_IF(!marking->counts, KEY("marked", marking->marked)), KEY("matched", marking->matched));
    return server_document(client, client->tag, &document);
}

enum err finding_rows_ask_mark(struct engine *engine, struct client *client, const struct frame *frame) {
    finding_rows_left(engine, client);
    buf_put(&finding_marking_of(client)->request, frame->body);
    server_later(client, frame->tag, mark_go_on);
    engine_wake_at(engine, 0);
    return OK;
}

enum err finding_rows_ask_count(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_count *ask = frame->record;
    struct finding_marking *marking = finding_marking_of(client);
    finding_rows_left(engine, client);
    marking->counts = true;
    const enum err err =
        ask_notify_mark_write(&marking->request, &(struct ask_notify_mark){ask->id, ask->from, ask->choice, FINDING_OPEN});
    if (err == OK) server_later(client, frame->tag, mark_go_on);
    engine_wake_at(engine, 0);
    return err;
}

void finding_rows_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&finding_marking_of(client)->request);
    *finding_marking_of(client) = (struct finding_marking){0};
}
