#include "tests/unit/support/fixture_agencies.h"

#include "node/base/clock.h"
#include "node/engine/modules.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/requests.h"
#include "node/identity/trust_files.h"
#include "tests/unit/support/fixture_engine.h"
#include "tests/unit/support/fixture_gossip.h"
#include "node/engine/sharing/publish/outbox.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

uint64_t fixture_wall_ms = NOW_MS, fixture_monotonic_ms = 1000;

static uint64_t wall_read(const struct clock *clock) {
    (void)clock;
    return fixture_wall_ms;
}
static uint64_t monotonic_read(const struct clock *clock) {
    (void)clock;
    return fixture_monotonic_ms * 1000000;
}
static const struct clock clock_here = {wall_read, monotonic_read};

struct fixture_agency fixture_agencies[AGENCIES_MAX];
struct told *fixture_told;
size_t fixture_told_count;
static size_t agency_count, heard;
static struct agency agencies[AGENCIES_MAX];
static struct buf answered;

const uint8_t *fixture_id_of(size_t which) { return agencies[which].id; }

static uint32_t number_of(size_t which) { return 100 * (uint32_t)(which + 1); }

/* --- agencies --- */

static void loaded(struct fixture_agency *one) {
    enum err err = modules_load(one->engine);
    say_free(one->engine); /* there are no links, so all statements go into the log */
    assert(err == OK);
}

static void names_set(struct engine *engine, size_t which) {
    engine->names = calloc(TRUST_FILES_MAX, sizeof *engine->names);
    for (size_t i = 0; i < agency_count; i++) {
        if (i == which) continue;
        struct name_of_agency *name = &engine->names[engine->name_count++];
        memcpy(name->agency_id, agencies[i].id, AGENCY_ID_BYTES);
        name->name[0] = (char)('a' + i);
    }
    engine->own_name[0] = (char)('a' + which);
}

static void core_open(struct engine *engine, size_t which) {
    struct gossip_options options = {.seed = {(uint8_t)which}, .own_chain = bytes_of_buf(&fixture_agencies[which].chain)};
    memcpy(options.node_id, agencies[which].nodes[0].id, NODE_ID_BYTES);
    enum err err = gossip_open(&engine->gossip, &options);
    assert(err == OK);
    for (size_t i = 0; i < agency_count; i++) {
        struct event event = {.kind = EVENT_TRUST, .trust = {.chain = bytes_of_buf(&fixture_agencies[i].chain)}};
        if (i != which) err = gossip_step(engine->gossip, &event, &engine->actions);
        assert(err == OK);
    }
}

/* There is no network, so the core's actions are ignored. */
static void act_none(struct engine *engine) { (void)engine; }

static void begin(size_t which) {
    struct fixture_agency *one = &fixture_agencies[which];
    const uint8_t seed[RANDOM_SEED_BYTES] = {(uint8_t)which, 1};
    int fds[2];
    struct engine *engine = one->engine = calloc(1, sizeof *engine);
    assert(engine != NULL);
    fixture_engine(engine);
    engine->store = one->store.store;
    engine->codec = one->store.codec;
    engine->modules = engine_modules();
    engine->clock = &clock_here;
    engine->act = act_none;
    snprintf(engine->settings.dir, sizeof engine->settings.dir, "%s", one->store.dir);
    memcpy(engine->agency_id, agencies[which].id, AGENCY_ID_BYTES);
    memcpy(engine->node_id, agencies[which].nodes[0].id, NODE_ID_BYTES);
    random_init_seed(&engine->random, seed);
    policy_settings_default(&engine->policy);
    names_set(engine, which);
    core_open(engine, which);
    int made = socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, fds);
    assert(made == 0);
    engine->clients[0].used = true;
    channel_init(&engine->clients[0].channel, fds[0]);
    channel_init(&one->reader, fds[1]);
    loaded(one);
}

static void end(size_t which) {
    struct engine *engine = fixture_agencies[which].engine;
    store_wait(engine->store);
    modules_free(engine);
    gossip_close(engine->gossip);
    actions_free(&engine->actions);
    channel_close(&engine->clients[0].channel);
    channel_close(&fixture_agencies[which].reader);
    random_wipe(&engine->random);
    free(engine->names);
    fixture_engine_end(engine);
    free(engine);
}

void fixture_agencies_open(size_t count) {
    agency_count = count;
    for (size_t i = 0; i < count; i++) {
        fixture_agencies[i] = (struct fixture_agency){.told = 1};
        fixture_agency(&fixture_agencies[i].chain, &agencies[i], number_of(i));
        fixture_setup(&fixture_agencies[i].store, 0);
        fixture_close(&fixture_agencies[i].store);
        fixture_agencies[i].store.options.sync = false; /* these tests do not simulate power loss */
        fixture_open(&fixture_agencies[i].store);
    }
    for (size_t i = 0; i < count; i++) begin(i);
}

void fixture_agencies_close(void) {
    for (size_t i = 0; i < agency_count; i++) {
        end(i);
        fixture_teardown(&fixture_agencies[i].store);
        buf_free(&fixture_agencies[i].chain);
    }
    for (size_t i = 0; i < fixture_told_count; i++) buf_free(&fixture_told[i].record);
    free(fixture_told);
    fixture_told = NULL;
    fixture_told_count = heard = 0;
    buf_free(&answered);
}

void fixture_agency_restart(size_t which) {
    end(which);
    fixture_close(&fixture_agencies[which].store);
    fixture_open(&fixture_agencies[which].store);
    begin(which);
}

/* --- messages --- */

/* Parses a queued statement (node/engine/base/ownlog/statement.c): u8 version, u8 label, u8 carriage, u8 0, u64 time, u16 count,
   ids, the disclosure basis, the item. */
static void record_take(size_t from, const struct buf *record) {
    static struct item item;
    fixture_told = realloc(fixture_told, (fixture_told_count + 1) * sizeof *fixture_told);
    assert(fixture_told != NULL);
    struct told *told = &fixture_told[fixture_told_count++];
    *told = (struct told){.from = from};
    buf_put(&told->record, bytes_of_buf(record));
    struct cursor cursor = cursor_of(bytes_of_buf(&told->record));
    struct ledger_basis basis;
    cursor_take(&cursor, 12);
    told->to = cursor_take(&cursor, (size_t)cursor_u16(&cursor) * AGENCY_ID_BYTES);
    ledger_basis_read(&basis, &cursor, true);
    told->item = bytes_of(cursor.at, cursor.left);
    enum err err = item_decode(&item, told->item);
    assert(err == OK && !cursor.failed);
    snprintf(told->id, sizeof told->id, "%.*s", (int)item.id.size, (const char *)item.id.data);
}

/* Collects the statements that the agency's engine has queued since the last call. */
static void messages_take(size_t which) {
    struct fixture_agency *one = &fixture_agencies[which];
    char name[40];
    store_wait(one->engine->store);
    for (; one->told < statements_of(one->engine)->next; one->told++) {
        struct buf record = {0};
        snprintf(name, sizeof name, "secret/statement/%016llx", (unsigned long long)one->told);
        if (store_meta(one->engine->store, name, &record) == OK) record_take(which, &record);
        buf_free(&record);
    }
}

static void item_hear(size_t at, size_t from, const struct item *item) {
    struct engine *engine = fixture_agencies[at].engine;
    struct statement_seen seen = {.agency_id = agencies[from].id,
                                  .node_id = agencies[from].nodes[0].id,
                                  .seq = 1,
                                  .arrived_ms = fixture_wall_ms,
                                  .item = item};
    struct store_batch *batch = store_batch_new(engine->store);
    assert(batch != NULL);
    statement_take(engine, batch, &seen);
    store_commit(engine->store, batch, 0);
    messages_take(at);
}

void fixture_hear(size_t at, size_t which) {
    static struct item item;
    struct buf copy = {0}; /* the list may be reallocated during this delivery */
    buf_put(&copy, fixture_told[which].item);
    enum err err = item_decode(&item, bytes_of_buf(&copy));
    assert(err == OK);
    item_hear(at, fixture_told[which].from, &item);
    buf_free(&copy);
}

void fixture_hear_text(size_t at, size_t from, const char *type, struct bytes text) {
    static struct item item;
    char id[ITEM_ID_BYTES_MAX + 1];
    snprintf(id, sizeof id, "%s--1", type);
    item = (struct item){.type = bytes_of_text(type), .id = bytes_of_text(id), .tlp = TLP_AMBER, .text = text};
    item_hear(at, from, &item);
}

bool fixture_meant(const struct told *told, size_t which) {
    bool meant = told->from == which;
    for (size_t at = 0; at < told->to.size; at += AGENCY_ID_BYTES)
        meant = meant || memcmp(told->to.data + at, agencies[which].id, AGENCY_ID_BYTES) == 0;
    return meant;
}

void fixture_hear_all(void) {
    for (; heard < fixture_told_count; heard++)
        for (size_t i = 0; i < agency_count; i++)
            if (fixture_meant(&fixture_told[heard], i)) fixture_hear(i, heard);
}

/* --- questions --- */

/* Receives one frame. Both ends of the socket are in this process, so a large frame is sent and read in alternation. */
static void frame_take(size_t which, struct frame *out) {
    struct channel *reader = &fixture_agencies[which].reader;
    enum err err;
    while ((err = channel_next(reader, out)) == ERR_NOT_FOUND) {
        enum err flushed = channel_flush(&fixture_agencies[which].engine->clients[0].channel), filled = channel_fill(reader);
        assert(flushed == OK && filled == OK);
    }
    assert(err == OK);
}

enum err fixture_ask(size_t which, enum frame_type type, const struct buf *body, struct bytes *answer) {
    struct engine *engine = fixture_agencies[which].engine;
    struct frame frame = {.type = type, .tag = 1, .body = bytes_of_buf(body)}, got;
    const struct request *request = request_find(requests_all(), &frame);
    enum err err = OK;
    assert(request != NULL && request_record(request, &frame));
    principal_of_login(&engine->clients[0].principal, 0);
    server_end(&engine->clients[0], frame.tag, request->answer(engine, &engine->clients[0], &frame));
    buf_clear(&answered);
    do {
        frame_take(which, &got);
        struct pack_reader reader = pack_reader_of(got.body);
        if (got.type == FRAME_ANSWER_ERROR) {
            const uint32_t fields = pack_read_array(&reader); /* a refusal's id and values may follow */
            assert(fields >= 2);
            err = (enum err)pack_read_uint(&reader);
            buf_put(&answered, pack_read_str(&reader));
        } else if (got.type == FRAME_ANSWER_DOCUMENT) {
            buf_put(&answered, got.body);
        }
    } while (got.type != FRAME_ANSWER_ERROR && got.type != FRAME_ANSWER_DONE);
    messages_take(which);
    *answer = bytes_of_buf(&answered);
    return err;
}

/* --- the store --- */

static bool row_add(void *context, const char *key, struct bytes value) {
    struct buf *out = context;
    buf_put_format(out, "%s ", key);
    for (size_t i = 0; i < value.size; i++) buf_put_format(out, "%02x", value.data[i]);
    buf_put_u8(out, '\n');
    return true;
}

void fixture_rows(struct buf *out, size_t which, const char *prefix) {
    store_wait(fixture_agencies[which].engine->store);
    enum err err = store_meta_each(fixture_agencies[which].engine->store, prefix, row_add, out);
    assert(err == OK);
}
