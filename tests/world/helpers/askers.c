#include "tests/world/helpers/askers.h"

#include "gossip/records/proof.h"
#include "node/access/token_file.h"
#include "node/apps/misp/requests.h"
#include "node/base/dir.h"
#include "node/base/moment.h"
#include "node/control/page_record.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/web/request_json.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"
#include "node/control/requests_objects.h"

#include <ctype.h>
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define TAG 7

/* --- connections --- */

static struct client *connected(struct asker *out, struct world *world, size_t node) {
    struct engine *engine = world->nodes[node].engine;
    struct client *newest = engine->clients;
    *out = (struct asker){.world = world};
    assert_int_equal(control_connect(&out->channel, world_dir(world, node)), OK);
    world->nodes[node].awake = true;
    world_run(world, 10);
    for (struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++)
        if (client->number > newest->number) newest = client;
    assert_true(newest->used && !newest->naming);
    return newest;
}

static void proof_show(struct asker *out, struct world *world, size_t node, const uint8_t proof[static TOKEN_PROOF_BYTES]) {
    struct client *client = connected(out, world, node);
    client->process = ROLE_WEB;
    memcpy(out->proof, proof, TOKEN_PROOF_BYTES);
    principal_ask(world->nodes[node].engine, client, &(struct frame){.body = bytes_of(proof, TOKEN_PROOF_BYTES)});
    out->principal = client->principal;
    assert_int_not_equal(out->principal.role, 0);
}

void asker_of_user(struct asker *out, struct world *world, size_t node, const char *name) {
    struct engine *engine = world->nodes[node].engine;
    struct user *user = users_of_name(accounts_users(engine), bytes_of_text(name));
    uint8_t secret[USERS_SECRET_BYTES], proof[TOKEN_PROOF_BYTES] = {TOKEN_PROOF_SESSION};
    assert_non_null(user);
    user->keyed = true; /* as if the user had chosen a passphrase */
    accounts_factor_shown(engine, accounts_session_begin(engine, user, bytes_of_text("192.0.2.1"), secret), engine_wall_ms(engine));
    user_session_hash(proof + 1, secret);
    proof_show(out, world, node, proof);
}

static void token_show(struct asker *out, struct world *world, size_t node, const char *name, uint8_t kind) {
    uint8_t proof[TOKEN_PROOF_BYTES] = {kind};
    char why[TOKEN_FILE_WHY_BYTES];
    struct buf told = {0};
    struct tokens tokens = {0};
    principals_tokens(world->nodes[node].engine, &told);
    assert_int_equal(token_file_read(&tokens, NULL, world_dir(world, node), why), OK);
    for (size_t i = 0; i < tokens.count; i++)
        if (bytes_equal_text(tokens.items[i].name, name)) memcpy(proof + 1, tokens.items[i].hash, HASH_BYTES);
    tokens_free(&tokens);
    buf_free(&told);
    proof_show(out, world, node, proof);
}

void asker_of_token(struct asker *out, struct world *world, size_t node, const char *name) {
    token_show(out, world, node, name, TOKEN_PROOF_HASH);
}

void asker_of_api(struct asker *out, struct world *world, size_t node, const char *name) {
    token_show(out, world, node, name, TOKEN_PROOF_API_HASH);
}

void asker_of_guest(struct asker *out, struct world *world, size_t node, const char *name) {
    uint8_t proof[TOKEN_PROOF_BYTES] = {TOKEN_PROOF_GUEST};
    const struct guest_rows *guests = guest_rows_of(world->nodes[node].engine);
    for (size_t i = 0; i < guests->count; i++)
        if (strcmp(guests->rows[i].line.name, name) == 0) memcpy(proof + 1, guests->rows[i].line.key_hash, HASH_BYTES);
    proof_show(out, world, node, proof);
    assert_int_equal(out->principal.role, BY_GUEST);
}

void asker_of_principal(struct asker *out, struct world *world, size_t node, const struct principal *principal) {
    connected(out, world, node)->principal = *principal;
    out->principal = *principal;
}

void asker_prove(struct asker *asker) {
    assert_int_equal(channel_send(&asker->channel, FRAME_ASK_AS, 0, bytes_of(asker->proof, TOKEN_PROOF_BYTES)), OK);
}

void asker_close(struct asker *asker) { channel_close(&asker->channel); }

/* --- answers as text --- */

static void number_put(const struct world *world, struct buf *out, uint64_t number) {
    const bool time = number >= world->start_ms && number < world->start_ms + 30 * DAY;
    if (time) number = (number - world->start_ms) / ASKER_PERIOD_MS;
    buf_put_format(out, "%s%" PRIu64, time ? "period " : "", number);
}

/* Strips the trailing serial number, which differs between runs, from texts such as "held-12" and "comity held release 12". */
static struct bytes without_number(struct bytes text) {
    size_t size = text.size;
    while (size > 0 && text.data[size - 1] >= '0' && text.data[size - 1] <= '9') size--;
    const bool numbered = size > 0 && text.size - size <= 4 && (text.data[size - 1] == '-' || text.data[size - 1] == ' ');
    return numbered ? bytes_of(text.data, size) : text;
}

/* Leaves out runs of 16 and more hexadecimal digits, which are random ids. */
static void text_put(struct buf *out, struct bytes text) {
    for (size_t at = 0, end; at < text.size; at = end) {
        for (end = at; end < text.size && isxdigit(text.data[end]);) end++;
        if (end == at) end++;
        if (end - at < 16) buf_put_raw(out, text.data + at, end - at);
    }
}

static bool among(struct bytes key, const char *const *keys) {
    while (*keys && !bytes_equal_text(key, *keys)) keys++;
    return *keys != NULL;
}

static void item_put(const struct world *world, struct buf *out, const struct item *item) {
    buf_put_format(out, "<%.*s %s ", (int)item->id.size, (const char *)item->id.data, tlp_name(item->tlp));
    number_put(world, out, item->modified_ms);
    buf_put_format(out, " %.*s>", (int)item->text.size, (const char *)item->text.data);
}

static char last_place[64];
const char *asker_place(void) { return last_place; }

/* Appends one MessagePack value as text; `key` is its map key. If it is an array, `skipped` has a bit for each element to leave
   out. */
static void value_put(const struct world *world, struct buf *out, struct pack_reader *in, struct bytes key, unsigned skipped) {
    static const char *const varying[] = {"cursor", "gone", "quiet_s", "rtt_ms", "since_s", "upto", NULL};
    static const char *const places[] = {"cursors", "records", NULL};
    static const char *const numbered[] = {"id", "command", NULL};
    const uint8_t first = in->cursor.left > 0 ? *in->cursor.at : 0xc1;
    if ((first & 0xf0) == 0x80 || first == 0xde || first == 0xdf) {
        buf_put_text(out, "{");
        for (uint32_t count = pack_read_map(in); count > 0; count--) {
            const struct bytes name = pack_read_str(in);
            buf_put_format(out, "%.*s=", (int)name.size, (const char *)name.data);
            value_put(world, out, in, name, 0);
        }
        buf_put_text(out, "}");
    } else if ((first & 0xf0) == 0x90 || first == 0xdc || first == 0xdd) {
        buf_put_text(out, "[");
        for (uint32_t i = 0, count = pack_read_array(in); i < count; i++)
            value_put(world, out, in, bytes_of_text(among(key, places) || (i < 32 && (skipped >> i & 1)) ? "cursor" : ""), 0);
        buf_put_text(out, "]");
    } else if ((first & 0xe0) == 0xa0 || (first >= 0xd9 && first <= 0xdb)) {
        const struct bytes text = pack_read_str(in);
        uint64_t moment_ms;
        if (bytes_equal_text(key, "place"))
            snprintf(last_place, sizeof last_place, "%.*s", (int)text.size, (const char *)text.data);
        if (text.size == sizeof "2026-01-01T00:00:00.000Z" - 1 && moment_parse(&moment_ms, text))
            number_put(world, out, moment_ms);
        else
            text_put(out, among(key, numbered) ? without_number(text) : text);
    } else if (first >= 0xc4 && first <= 0xc6) {
        struct bytes bytes = pack_read_bin(in);
        struct proof proof;
        struct item item;
        /* A proof has the number of its log entry. */
        if (bytes_equal_text(key, "proof") && proof_decode(&proof, bytes) == OK) bytes = proof.item;
        const bool decoded = item_decode(&item, bytes) == OK, id = bytes.size == HASH_BYTES;
        if (decoded) item_put(world, out, &item);
        for (size_t i = 0; !decoded && !id && i < bytes.size; i++) buf_put_format(out, "%02x", bytes.data[i]);
    } else if (first == 0xc2 || first == 0xc3) {
        buf_put_text(out, pack_read_bool(in) ? "true" : "false");
    } else if (!pack_skip_nil(in)) {
        const uint64_t number = pack_read_uint(in);
        if (!among(key, varying)) number_put(world, out, number);
    }
    assert_false(pack_failed(in));
    buf_put_text(out, ",");
}

static void page_put(const struct world *world, struct buf *out, struct bytes body) {
    for (struct cursor in = cursor_of(body); in.left > 0;) {
        struct page_record record;
        struct item item;
        assert_true(page_record_next(&record, &in));
        assert_int_equal(item_decode(&item, record.encoded), OK);
        buf_put_format(out, "%.*s %u %s ", (int)record.author.size, (const char *)record.author.data, record.versions,
                       verdict_reason_name(record.verdict.value));
        item_put(world, out, &item);
    }
}

static void changes_put(struct buf *out, struct bytes body) {
    struct blocklist_change change;
    for (struct pack_reader in = pack_reader_of(body); in.cursor.left > 0;) {
        assert_true(schema_next(&change, blocklist_change_schema(), &in));
        buf_put_format(out, "%" PRIx64 " ", change.key);
        text_put(out, change.value.value);
    }
}

/* Returns a bit for each element of a request's final reply (DONE) that is a cursor or a difference of cursors. These differ
   between runs. */
static unsigned cursors_of(const struct asker *asker, enum frame_type type, const struct frame *done) {
    switch ((unsigned)type) {
    case FRAME_ASK_MATTER:
    case FRAME_ASK_PAGE: return 1u << 1;
    /* Element 5 is a hash over the asker's groups, whose ids are random. */
    case FRAME_ASK_TAKE: return 1u << 1 | 1u << 2 | (asker->principal.scope.count > 0 ? 1u << 5 : 0);
    case FRAME_ASK_LISTED: return 1u << 0; /* a hash of cursors, among others */
    case FRAME_ASK_MISP_SEARCH: return 1u << 2;
    case FRAME_ASK_COMMIT: return 1u << 3;
    /* the reply to `newest` is an array of two cursors */
    case FRAME_ASK_LOOK: return done->body.size > 0 && done->body.data[0] == 0x92 ? 1u << 0 | 1u << 1 : 0;
    default: return 0;
    }
}

/* A refusal's values are a map inside a bin. They may repeat a random id from the request. */
static void error_put(const struct world *world, struct buf *out, struct bytes body) {
    struct told_error told;
    assert_true(told_error_read(&told, body));
    struct pack_reader values = pack_reader_of(told.values);
    buf_put_format(out, "[%u,", (unsigned)told.err);
    text_put(out, told.text);
    buf_put_format(out, ",%.*s%s", (int)told.id.size, (const char *)told.id.data, told.id.size > 0 ? "," : "");
    if (told.values.size > 0) value_put(world, out, &values, bytes_of(NULL, 0), 0);
    buf_put_text(out, "],");
}

bool asker_ask(struct asker *asker, enum frame_type type, struct bytes body, struct buf *out) {
    struct frame frame;
    assert_int_equal(channel_send(&asker->channel, type, TAG, body), OK);
    do {
        assert_int_equal(channel_wait(&asker->channel, &frame, MINUTE), OK);
        struct pack_reader in = pack_reader_of(frame.body);
        const unsigned skipped =
            frame.type == FRAME_ANSWER_DONE ? cursors_of(asker, type, &frame) : frame.type == FRAME_ANSWER_OBJECT;
        if (frame.type == FRAME_ANSWER_PAGE)
            page_put(asker->world, out, frame.body);
        else if (frame.type == FRAME_ANSWER_ERROR)
            error_put(asker->world, out, frame.body);
        else if (type == FRAME_ASK_BLOCKLIST && frame.type == FRAME_ANSWER_VALUES)
            changes_put(out, frame.body);
        else if (type == FRAME_ASK_LISTED && frame.type == FRAME_ANSWER_VALUES)
            while (in.cursor.left > 0) value_put(asker->world, out, &in, bytes_of(NULL, 0), 0);
        else
            value_put(asker->world, out, &in, bytes_of(NULL, 0), skipped);
    } while (frame.tag != TAG || (frame.type != FRAME_ANSWER_DONE && frame.type != FRAME_ANSWER_ERROR));
    struct told_error told = {0};
    if (frame.type == FRAME_ANSWER_ERROR) assert_true(told_error_read(&told, frame.body));
    asker->err = told.err;
    return frame.type == FRAME_ANSWER_DONE;
}

const char *asker_text(struct asker *asker, enum frame_type type, const struct schema *schema, const void *record) {
    static struct buf text;
    struct buf body = {0};
    assert_int_equal(schema_write(&body, schema, record), OK);
    buf_clear(&text);
    (void)asker_ask(asker, type, bytes_of_buf(&body), &text);
    buf_put_u8(&text, 0);
    buf_free(&body);
    return (const char *)text.data;
}

static struct buf said;

enum err asker_do(struct asker *asker, const char *request, const char *json, ...) {
    char text[4096];
    struct request_json made;
    va_list arguments;
    va_start(arguments, json);
    vsnprintf(text, sizeof text, json, arguments);
    va_end(arguments);
    if (request_json_read(&made, bytes_of_text(request), bytes_of_text(text)) != OK) fail_msg("%s", made.problem);
    buf_clear(&said);
    (void)asker_ask(asker, made.type, bytes_of_buf(&made.body), &said);
    buf_put_u8(&said, 0);
    buf_free(&made.body);
    return asker->err;
}

struct bytes asker_document(struct asker *asker, const char *request, const char *json) {
    static struct buf document;
    struct request_json made;
    struct frame frame;
    assert_int_equal(request_json_read(&made, bytes_of_text(request), bytes_of_text(json)), OK);
    assert_int_equal(channel_send(&asker->channel, made.type, 1, bytes_of_buf(&made.body)), OK);
    buf_free(&made.body);
    while (channel_wait(&asker->channel, &frame, MINUTE) == OK && frame.type == FRAME_ANSWER_DOCUMENT) {
        buf_clear(&document);
        buf_put(&document, frame.body);
    }
    assert_int_equal(frame.type, FRAME_ANSWER_DONE);
    return bytes_of_buf(&document);
}

const char *asker_said(void) { return (const char *)said.data; }
