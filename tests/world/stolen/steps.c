#include "tests/world/stolen/steps.h"

#include "node/access/totp.h"
#include "node/apps/casework/requests.h"
#include "node/apps/hits/requests.h"
#include "node/base/dir.h"
#include "node/client/link.h"
#include "node/web/request_json.h"
#include "node/control/requests_records.h"
#include "node/control/requests_users.h"
#include "node/control/requests_login.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/portal.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

static const uint8_t HONEST[USERS_SECRET_BYTES] = {1}, THIEFS[USERS_SECRET_BYTES] = {2};

/* One step in C. `rest` is what follows its name. */
struct call {
    struct stage *stage;
    struct world *world;
    size_t node;
    const char *rest;
};

static bool command(const struct call *call, const char *line) {
    const bool done = world_ask(call->world, call->node, "%s", line) == 0;
    call->stage->said = done ? world_said(call->world) : world_blamed(call->world);
    return done;
}

static bool asks(struct asker *asker, enum frame_type type, const struct schema *schema, const void *record) {
    (void)asker_text(asker, type, schema, record);
    asker_close(asker);
    return asker->err == OK;
}

/* --- logins --- */

static bool web_asks(const struct call *call, const struct schema *schema, const void *record) {
    struct asker web;
    asker_of_principal(&web, call->world, call->node, &(struct principal){.role = BY_WEB});
    return asks(&web, FRAME_ASK_USER, schema, record);
}

static bool link_use(const struct call *call, const char *verb, const uint8_t *key) {
    uint8_t link[USERS_SECRET_BYTES];
    assert_int_equal(
        sodium_base642bin(link, sizeof link, call->stage->kept, 43, NULL, NULL, NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING), 0);
    const struct ask_welcome ask = {
        .verb = bytes_of_text(verb), .link = bytes_of(link, sizeof link), .key = bytes_of(key, USERS_SECRET_BYTES)};
    return web_asks(call, ask_welcome_schema(), &ask);
}

static bool link_opens(const struct call *call) { return strlen(call->stage->kept) == 43 && link_use(call, "welcome", THIEFS); }
static bool honest_passphrase(const struct call *call) { return link_use(call, "passphrase", HONEST); }
static bool thiefs_passphrase(const struct call *call) { return link_use(call, "passphrase", THIEFS); }

static bool thief_logs_in(const struct call *call) {
    const struct ask_login ask = {
        .verb = bytes_of_text("login"), .name = bytes_of_text(call->rest), .key = bytes_of(THIEFS, sizeof THIEFS)};
    return web_asks(call, ask_login_schema(), &ask);
}

static bool passphrase_change(const struct call *call) {
    struct ask_own_passphrase ask = {0};
    struct asker user;
    memcpy(ask.key, HONEST, sizeof ask.key);
    memcpy(ask.new_key, THIEFS, sizeof ask.new_key);
    asker_of_user(&user, call->world, call->node, call->rest);
    return asks(&user, FRAME_ASK_FACTOR, ask_own_passphrase_schema(), &ask);
}

static bool codes_enrol(const struct call *call) {
    struct engine *engine = call->world->nodes[call->node].engine;
    struct asker user;
    char code[16];
    asker_of_user(&user, call->world, call->node, call->rest);
    assert_int_equal(asker_do(&user, "factor offer", "{}"), OK);
    const uint8_t *secret = accounts_session_numbered(engine, user.principal.session)->offered;
    snprintf(code, sizeof code, "%06u", totp_code(secret, engine_wall_ms(engine) / TOTP_STEP_MS, TOTP_DIGITS));
    struct ask_enrol ask = {.code = bytes_of_text(code)};
    memcpy(ask.key, HONEST, sizeof ask.key);
    return asks(&user, FRAME_ASK_FACTOR, ask_enrol_schema(), &ask);
}

/* --- files --- */

static void file_append(const struct call *call, const char *name, const char *text) {
    struct buf file = {0};
    assert_int_equal(dir_read(&file, world_dir(call->world, call->node), name, 100000), OK);
    buf_put_text(&file, text);
    assert_int_equal(dir_write(world_dir(call->world, call->node), name, bytes_of_buf(&file), 0600), OK);
    buf_free(&file);
}

/* The thief copies a token's line under another name and hash. */
static bool token_forge(const struct call *call) {
    char path[600], line[600];
    struct link_end end;
    snprintf(path, sizeof path, "%s/" DIR_TOKENS, world_dir(call->world, call->node));
    const char *known = strstr(police_read(path), "tool\t");
    assert_non_null(known);
    snprintf(line, sizeof line, "by-hand\t%.*s", (int)strcspn(known + strlen("tool\t"), "\n") + 1, known + strlen("tool\t"));
    line[strlen("by-hand\t")] = line[strlen("by-hand\t")] == '0' ? '1' : '0';
    file_append(call, DIR_TOKENS, line);
    return link_once(world_dir(call->world, call->node), QUESTION(TOKENS, ask_nothing, 0), &end) == OK;
}

static bool policy_loosen(const struct call *call) {
    file_append(call, DIR_POLICY, "trust_rules: [thiefs-friend]\n");
    return true;
}

static bool rule_send(const struct call *call) {
    char text[100], line[600];
    snprintf(text, sizeof text, "drop ip any any -> any any (sid:%s;)\n", call->rest);
    snprintf(line, sizeof line, "publish %s --tlp green --to a", world_file(call->world, "their.rules", text));
    return command(call, line);
}

static bool card_add(const struct call *call) {
    char line[1600];
    snprintf(line, sizeof line, "group add cards %s", members_cards_file(call->world, 'h' - 'a', 'h' - 'a'));
    return command(call, line);
}

/* --- others --- */

/* The node reads its tokens when the web process first asks. */
static bool token_use(const struct call *call) {
    struct asker token;
    asker_of_token(&token, call->world, call->node, call->rest);
    asker_close(&token);
    return true;
}

/* An earlier theft has left a suspended token. */
static bool suspension_make(const struct call *call) {
    char id[2 * NODE_ID_BYTES + 1];
    const size_t earlier = police_sibling(call->world, call->node);
    hex_encode(id, bytes_of(call->world->nodes[earlier].engine->node_id, NODE_ID_BYTES));
    world_must(call->world, earlier, "token add suspended-one");
    world_run(call->world, 10 * SECOND);
    world_stop(call->world, earlier);
    world_must(call->world, call->node, "node revoke %s --stolen", id);
    world_run(call->world, MINUTE);
    return command(call, "grant list --json");
}

/* "VALUE VERB": decides on the value's entry in the quarantine, which takes some minutes to appear. */
static bool held_decide(const struct call *call) {
    char value[64], line[100];
    assert_int_equal(sscanf(call->rest, "%63s", value), 1);
    world_run(call->world, 10 * MINUTE);
    const char *list = world_must(call->world, call->node, "held list"), *at = strstr(list, value);
    while (at && at > list && !(at[-1] == '\n' && strtoul(at, NULL, 10) > 0)) at--;
    snprintf(line, sizeof line, "held%s %lu", call->rest + strlen(value), at ? strtoul(at, NULL, 10) : 0);
    return command(call, line);
}

/* Keeps the id of the standing hold that has this order. */
static bool standing_find(const struct call *call) {
    const char *list = world_must(call->world, call->node, "evidence list"), *row = strstr(list, call->rest);
    while (row && row > list && row[-1] != '\n') row--;
    return row && sscanf(row, "%100s", call->stage->kept) == 1;
}

static bool record_amend(const struct call *call) {
    struct buf encoded = {0};
    struct asker user;
    char text[400];
    snprintf(
        text, sizeof text,
        "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"identity_class\":\"individual\",\"name\":\"Udo Forged\"}",
        call->stage->kept);
    const struct item item = {
        .type = bytes_of_text("identity"), .id = bytes_of_text(call->stage->kept), .tlp = TLP_AMBER, .text = bytes_of_text(text)};
    assert_int_equal(item_encode(&encoded, &item), OK);
    const struct ask_case_amend ask = {.name = bytes_of_text(call->rest), .id = item.id, .item = bytes_of_buf(&encoded)};
    asker_of_user(&user, call->world, call->node, "ana");
    const bool done = asks(&user, FRAME_ASK_CASE, ask_case_amend_schema(), &ask);
    buf_free(&encoded);
    return done;
}

static void mark_take(void *out, struct bytes row) { memcpy(out, document_string(row, "mark").data, 16); }

static enum err preview_take(void *out, const struct frame *frame) {
    (void)document_each(frame->body, "goes", mark_take, out);
    return OK;
}

/* The newest object at the node is about the person. */
static bool person_erase(const struct call *call) {
    struct request_json made = {0};
    struct asker user;
    struct frame frame;
    char choice[200], body[300], mark[17] = "";
    snprintf(choice, sizeof choice, "\"value\":\"%s\",\"cursors\":[%llu]", call->rest,
             (unsigned long long)last_cursor(call->world->nodes[call->node].engine));
    snprintf(body, sizeof body, "{%s}", choice);
    asker_of_user(&user, call->world, call->node, "ana");
    assert_int_equal(request_json_read(&made, bytes_of_text("privacy preview"), bytes_of_text(body)), OK);
    assert_int_equal(channel_send(&user.channel, made.type, 1, bytes_of_buf(&made.body)), OK);
    while (channel_wait(&user.channel, &frame, MINUTE) == OK && frame.type == FRAME_ANSWER_DOCUMENT)
        (void)preview_take(mark, &frame);
    const enum err err = asker_do(&user, "privacy erase", "{%s,\"marks\":[\"%s\"],\"label\":3,\"reason\":\"spite\"}", choice, mark);
    buf_free(&made.body);
    asker_close(&user);
    return err == OK;
}

static bool page_turn_on(const struct call *call) {
    portal_turn_on(call->world, call->node);
    return true;
}

static const struct {
    const char *name;
    bool (*take)(const struct call *call);
} IN_C[] = {{"link", link_opens},        {"honest", honest_passphrase},   {"passphrase", thiefs_passphrase},
            {"login", thief_logs_in},    {"change", passphrase_change},   {"enrol", codes_enrol},
            {"tokens", token_forge},     {"policy", policy_loosen},       {"rule", rule_send},
            {"card", card_add},          {"suspension", suspension_make}, {"held", held_decide},
            {"standing", standing_find}, {"amend", record_amend},         {"erase", person_erase},
            {"use", token_use},          {"page", page_turn_on}};

/* --- reading a step --- */

static bool call_take(struct call call) {
    const size_t size = strcspn(call.rest, " ");
    for (size_t i = 0; i < countof(IN_C); i++) {
        if (!bytes_equal_text(bytes_of(call.rest, size), IN_C[i].name)) continue;
        call.rest += size + (call.rest[size] != 0);
        return IN_C[i].take(&call);
    }
    fail_msg("no step is called %s", call.rest);
    return false;
}

static bool console_asks(struct call call) {
    char name[64];
    struct asker user;
    const char *json = strchr(call.rest, '{');
    snprintf(name, sizeof name, "%.*s", (int)(json - 1 - call.rest), call.rest);
    asker_of_user(&user, call.world, call.node, "ana");
    const enum err err = asker_do(&user, name, "%s", json);
    call.stage->said = asker_said();
    asker_close(&user);
    return err == OK;
}

const char *step_expand(struct stage *stage, const char *text) {
    static char out[2000];
    char file[1000];
    for (out[0] = 0; *text;) {
        const size_t used = strlen(out);
        size_t size = 1;
        if (strncmp(text, "$kept", 5) == 0) {
            size = 5;
            snprintf(out + used, sizeof out - used, "%s", stage->kept);
        } else if (strncmp(text, "$cards", 6) == 0) {
            size = 6;
            snprintf(out + used, sizeof out - used, "%s/..", world_dir(stage->world, A));
        } else if (*text == '<') {
            size = strcspn(text, ">") + 1;
            snprintf(file, sizeof file, "%.*s\n", (int)size - 2, text + 1);
            snprintf(out + used, sizeof out - used, "%s", world_file(stage->world, "input", file));
        } else {
            snprintf(out + used, sizeof out - used, "%c", *text);
        }
        text += size;
    }
    return out;
}

static bool keep(struct stage *stage, const char *key) {
    char quoted[40];
    snprintf(quoted, sizeof quoted, strcmp(key, "link") == 0 ? "#welcome/" : "\"%s\":\"", key);
    const char *at = strstr(stage->said, quoted);
    while (at && strncmp(at + strlen(quoted), "bundle--", strlen("bundle--")) == 0) at = strstr(at + 1, quoted);
    if (at) snprintf(stage->kept, KEPT_BYTES, "%.*s", (int)strcspn(at + strlen(quoted), "\" \n"), at + strlen(quoted));
    return at != NULL;
}

bool step_take(struct stage *stage, const char *step) {
    char line[2000];
    snprintf(line, sizeof line, "%s", step_expand(stage, step + strlen("a: ")));
    char *key = strstr(line, " > ");
    if (key) *key = 0;
    const struct call call = {stage, stage->world, step[0] == 't' ? stage->thief : (size_t)(step[0] - 'a'), line + 1};
    stage->said = "";
    const bool done = line[0] == '@' ? call_take(call) : line[0] == '!' ? console_asks(call) : command(&call, line);
    return done && (!key || keep(stage, key + strlen(" > ")));
}
