#include "node/engine/notify/finding_rows.h"

#include "node/engine/exchange/exchange.h"
#include "node/engine/exchange/reply.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/notify/finding_filter.h"
#include "node/engine/notify/finding_sight.h"
#include "node/engine/notify/finding_states.h"
#include "node/engine/objects/register.h"
#include "node/engine/objects/walk.h"
#include "node/engine/runtime/commonplace.h"
#include "node/engine/runtime/request_answers.h"
#include "node/formats/affected/finding_part.h"

#include <stdlib.h>
#include <sys/param.h>

#define TURN_PARTS 160 /* their marks fit into one statement */
#define TURN_MS    8
#define PAGE_BYTES (512 * 1024)
#define PLACE_BITS 8 /* a place is a cursor, and the number of its part's rows that are done */

struct scan;
typedef bool row_visit(struct scan *scan, const struct finding *row, size_t index, const char *id, enum finding_state state);

/* One turn. */
struct scan {
    struct engine *engine;
    struct finding_sight sight;
    struct finding_filter filter;
    struct notification only; /* number 0: all */
    bool any_member;
    uint8_t to[AGENCY_ID_BYTES];
    uint64_t cursors[TURN_PARTS];
    size_t count;
    uint64_t next; /* the place at which the next turn begins; 0: none is needed */
    struct finding_states states;
    uint64_t states_key;
    struct finding_reader reader;
    struct object_view view;
    row_visit *visit; /* false: the row is left for the next turn */
    void (*part_done)(struct scan *scan);
    struct document_rows out;
    uint64_t limit, matched, marked;
    enum finding_state state;
    uint8_t changes[FINDINGS_ROWS_MAX];
    size_t change_count;
};

static void scan_free(struct scan *scan) {
    if (!scan) return;
    finding_filter_free(&scan->filter);
    finding_states_free(&scan->states);
    finding_reader_free(&scan->reader);
    buf_free(&scan->out.values);
    free(scan);
}

static enum err scan_open(struct scan **out, struct engine *engine, struct client *client, const struct ask_notify_rows *ask,
                          bool marks) {
    struct scan *scan = *out = calloc(1, sizeof *scan);
    if (!scan) return ERR_MEMORY;
    scan->engine = engine;
    scan->any_member = !marks && ask->id.size > 0 && ask->choice.to.size == 0;
    memcpy(scan->to, engine->agency_id, AGENCY_ID_BYTES);
    enum err err =
        finding_sight_open(&scan->sight, engine, client, marks || ask->id.size + ask->from.size + ask->choice.to.size > 0);
    if (err == OK) err = finding_filter_open(&scan->filter, client, &ask->choice);
    if (err == OK && scan->sight.about.size > 0) finding_filter_limit(&scan->filter, scan->sight.about);
    if (err == OK && ask->choice.to.size > 0 && !marks)
        err = exchange_named(engine, client, ask->choice.to, ERR_NOT_FOUND, scan->to);
    if (err == OK && ask->from.size > 0) err = exchange_named(engine, client, ask->from, ERR_NOT_FOUND, scan->only.author);
    if (err == OK) err = notifications_count(engine);
    if (err != OK || (ask->id.size == 0 && !marks)) return err;
    const struct notification *named = finding_sight_named(&scan->sight, client, ask->id, ask->from, &err);
    if (named) scan->only = *named;
    return err;
}

static bool part_choose(void *context, uint64_t cursor, const struct part_row *part) {
    static const uint8_t anybody[AGENCY_ID_BYTES];
    struct scan *scan = context;
    const uint8_t *author = scan->only.author;
    if (scan->only.number != 0 && part->number != scan->only.number) return true;
    if (memcmp(author, anybody, sizeof anybody) != 0 && memcmp(author, part->author, sizeof anybody) != 0) return true;
    if (!scan->any_member && memcmp(part->to, scan->to, AGENCY_ID_BYTES) != 0) return true;
    if (scan->count == TURN_PARTS) scan->next = cursor << PLACE_BITS;
    if (scan->count < TURN_PARTS) scan->cursors[scan->count++] = cursor;
    return scan->next == 0;
}

/* ERR_BUSY: the visitor has had enough. */
static enum err part_scan(struct scan *scan, size_t first) {
    struct engine *engine = scan->engine;
    struct finding_reader *reader = &scan->reader;
    const struct item *item = &scan->view.item;
    enum err err = finding_reader_open(reader, item);
    if (err != OK) return err;
    const uint64_t key = notification_key(engine, scan->view.author, reader->head.notification);
    if (key != scan->states_key) err = finding_states_load(&scan->states, engine, scan->states_key = key);
    const struct bytes states = finding_states_of(&scan->states, part_mark(engine, reader->head.to, item->id));
    for (size_t i = first; err == OK && i < reader->count; i++) {
        const enum finding_state state = i < states.size && states.data[i] != FINDING_UNSAID ? states.data[i] : FINDING_OPEN;
        char id[FINDING_ID_BYTES];
        struct finding row;
        if (!finding_reader_row(reader, i, &row)) return ERR_FORMAT;
        finding_id(id, item->id, i);
        if (!finding_filter_takes(&scan->filter, &row, id, state) || scan->visit(scan, &row, i, id, state)) continue;
        scan->next = scan->view.cursor << PLACE_BITS | i;
        return ERR_BUSY;
    }
    if (scan->part_done) scan->part_done(scan);
    return err;
}

static enum err scan_turn(struct scan *scan, uint64_t place) {
    const uint64_t cursor = place >> PLACE_BITS, last = scan->only.number != 0 ? scan->only.last : UINT64_MAX;
    enum err err = parts_each(scan->engine, MAX(cursor, scan->only.first), last, part_choose, scan);
    if (err != OK || scan->count == 0) return err;
    const struct found found = {scan->cursors, scan->count};
    struct walk walk = {.engine = scan->engine, .depth = WALK_CURRENT, .among = &found};
    const uint64_t end_ms = engine_monotonic_ms(scan->engine) + TURN_MS;
    while (err == OK && walk_next(&walk, &scan->view)) {
        if (!finding_sight_part(&scan->sight, &scan->view)) continue;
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
    if (row->address.size > 0) address_text(address, row->address);
    register_id_text(notification, head->notification);
    for (size_t i = 0; i < row->column_count; i++)
        document_row(&columns, KEY("name", row->columns[i].name), KEY("value", row->columns[i].value));
    document_row(&scan->out, KEY("id", id), KEY("notification", notification),
                 KEY_IF(!scan->filter.limited, KEY("agency", AGENCY(scan->engine, scan->view.author))),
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
        for (size_t i = 0; ask->after == 0 && i < sizeof asked / sizeof *asked; i++)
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
    if (state == scan->state) return true;
    while (scan->change_count < index) scan->changes[scan->change_count++] = FINDING_UNSAID;
    scan->changes[scan->change_count++] = (uint8_t)scan->state;
    scan->marked++;
    return true;
}

static void part_marked(struct scan *scan) {
    if (scan->change_count == 0) return;
    findings_marked_write(&scan->out.values,
                          &(struct findings_marked){scan->view.item.id, bytes_of(scan->changes, scan->change_count)});
    scan->out.count++;
    scan->change_count = 0;
}

static enum err marks_say(struct scan *scan) {
    struct engine *engine = scan->engine;
    if (scan->out.count == 0 || scan->out.values.failed) return buf_result(&scan->out.values);
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = finding_states_say(engine, batch, &scan->only, MAX(engine_wall_ms(engine), scan->states.own_ms + 1),
                                            (struct schema_list){scan->out.count, bytes_of_buf(&scan->out.values)});
    store_commit(engine->store, batch, 0);
    notification_touch(engine, scan->only.key);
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
        scan->part_done = part_marked;
        scan->state = ask.state;
        err = scan_turn(scan, marking->after);
    }
    if (err == OK) err = marks_say(scan);
    if (err == OK) {
        marking->after = scan->next;
        marking->marked += scan->marked;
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
    document_map(&document, KEY("marked", marking->marked), KEY("matched", marking->matched));
    return server_document(client, client->tag, &document);
}

enum err finding_rows_ask_mark(struct engine *engine, struct client *client, const struct frame *frame) {
    finding_rows_left(engine, client);
    buf_put(&finding_marking_of(client)->request, frame->body);
    server_later(client, frame->tag, mark_go_on);
    engine_wake_at(engine, 0);
    return OK;
}

void finding_rows_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&finding_marking_of(client)->request);
    *finding_marking_of(client) = (struct finding_marking){0};
}
