/* Two worlds that differ only in data above a principal's label or outside its groups give that principal the same answer to every
   request. The questions are made from the table of requests and the tables of their fields, so a new request is tested as soon as
   it has a row. deploy/manual/console/users.md lists the exceptions; askers.h says which parts of an answer are not compared. */
#include "node/apps/casework/requests.h"
#include "node/control/items_body.h"
#include "node/control/requests.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/requests.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/helpers/uncompared.h"
#include "tests/world/helpers/usual.h"
#include "tests/world/parts.h"
#include "node/base/dir.h"
#include "node/base/moment.h"
#include "node/engine/base/runtime/runtime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (countof(array))
#define ID(digit)    "indicator--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b600" #digit

#define ALERT(digit) "x-comity-alert--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b600" #digit

#define EVERY_RIGHT "act,records,cases,evidence,groups,pin,join,accounts,confirm,privacy,policy,case-export,tags"

/* Roles that no TLP label limits: a local login, another node of the agency, a fetch process, which reads no objects, the web
   and hook processes, which serve all their users, and the portal, which a link limits. */
#define UNLIMITED (BY_LOGIN | BY_NODE | BY_WEB | BY_HOOKS | BY_SSO | BY_FETCH | BY_PORTAL | BY_GUEST)

/* --- the scenario; all requests go to agency a --- */

struct story {
    struct world *world;
    const char *ceiling, *above; /* the highest label that the tested users may see, and a stricter one */
    bool secrets;
    uint64_t period;
};

/* Advances to the start of a later period, so that both simulations begin each step of the scenario at the same time. */
static void next_period(struct story *story, uint64_t periods) {
    struct world *world = story->world;
    world_run(world, 20 * SECOND);
    story->period += periods;
    const uint64_t begin_ms = world->start_ms + story->period * ASKER_PERIOD_MS + MINUTE;
    assert_true(world_now_ms(world) + 2 * MINUTE < begin_ms);
    world_sleep(world, begin_ms - world_now_ms(world));
}

/* Appends an indicator that the tested users may see. Its id and dates are fixed, so that it is the same in both simulations. */
static void indicator_put(struct buf *out, const char *id, const char *value, uint64_t created_ms, uint64_t modified_ms) {
    char created[MOMENT_TEXT_BYTES], modified[MOMENT_TEXT_BYTES];
    moment_text(created, created_ms);
    moment_text(modified, modified_ms);
    buf_put_format(out,
                   "{\"type\":\"indicator\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"%s\",\"modified\":\"%s\","
                   "\"valid_from\":\"%s\",\"pattern_type\":\"stix\",\"pattern\":\"[domain-name:value = '%s']\"}",
                   id, created, modified, created, value);
}

static void text_publish(struct world *world, size_t node, struct buf *text, const char *how, const char *seen) {
    buf_put_u8(text, 0);
    assert_false(text->failed);
    world_must(world, node, "publish %s %s --own-source 'our own sensors saw %s'",
               world_file(world, "objects.json", (const char *)text->data), how, seen);
    buf_free(text);
}

static void record_add(struct world *world, const char *id, const char *value, const char *label) {
    struct buf text = {0};
    indicator_put(&text, id, value, world->start_ms - HOUR, world->start_ms - HOUR);
    buf_put_u8(&text, 0);
    assert_false(text.failed);
    world_must(world, A, "case add open-case %s --tlp %s", world_file(world, "record.json", (const char *)text.data), label);
    buf_free(&text);
}

static void publish(struct world *world, size_t node, const char *id, const char *value, unsigned version, const char *how) {
    struct buf text = {0};
    indicator_put(&text, id, value, world->start_ms - HOUR, world->start_ms - HOUR + version * SECOND);
    text_publish(world, node, &text, how, value);
}

/* Publishes a report that lists the indicator which all may see, and has the words of its value in its name. */
static void report_publish(struct world *world, size_t node, char digit, const char *name, const char *how) {
    struct buf text = {0};
    buf_put_format(
        &text,
        "{\"type\":\"report\",\"spec_version\":\"2.1\",\"id\":\"report--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b620%c\",\"created\":"
        "\"2026-01-01T00:00:00Z\",\"modified\":\"2026-01-01T00:00:00Z\",\"published\":\"2026-01-01T00:00:00Z\","
        "\"name\":\"%s common.example\",\"object_refs\":[\"" ID(1) "\"]}",
        digit, name);
    text_publish(world, node, &text, how, "common.example");
}

static void alert_send(struct world *world, const char *id, const char *label) {
    struct buf text = {0};
    buf_put_format(&text,
                   "{\"type\":\"x-comity-alert\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2020-01-01T00:00:00.000Z\","
                   "\"modified\":\"2020-01-01T00:00:00.000Z\",\"alert_kind\":\"warning\",\"description\":\"At dawn\"}",
                   id);
    text_publish(world, B, &text, label, "it");
}

/* The ids of a request for information that the tested users may see, and of a secret one. */
static char open_request[33], secret_request[33];

static void request_send(struct world *world, char id[static 33], const char *about, const char *label) {
    const char *sent =
        world_must(world, B, "request send --to a --kind context --about %s --text 'Known?' --tlp %s --json", about, label);
    assert_int_equal(sscanf(strstr(sent, "\"id\":\""), "\"id\":\"%32s", id), 1);
}

/* c has published five objects a day so far, and now so many that they go into a's quarantine. */
static void flood(struct world *world) {
    for (unsigned part = 0; part < 2; part++) {
        struct buf text = {0};
        buf_put_text(&text, "{\"type\":\"bundle\",\"id\":\"bundle--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b6000\",\"objects\":[");
        for (unsigned i = 0; i < (part ? 250 : 50); i++) {
            const uint64_t made_ms = world->start_ms - (part ? 0 : (14 - i / 5) * DAY);
            char id[64], value[32];
            snprintf(id, sizeof id, "indicator--3f1c9a52-7b0e-4d68-9c41-5e2a8d7%u%04u", part, i);
            snprintf(value, sizeof value, "flood-%u-%u.example", part, i);
            buf_put_text(&text, i > 0 ? "," : "");
            indicator_put(&text, id, value, made_ms, made_ms);
        }
        buf_put_text(&text, "]}");
        text_publish(world, C, &text, "--tlp green --to a", "them");
    }
}

static const char *list_of(struct world *world, const char *stem, unsigned count) {
    char text[32 * 50];
    size_t size = 0;
    for (unsigned i = 0; i < count; i++) size += (size_t)snprintf(text + size, sizeof text - size, "%s-%u.example\n", stem, i);
    return world_file(world, "list.txt", text);
}

static void open_before(const struct story *story) {
    struct world *world = story->world;
    world_must(world, A, "case open open-case --tlp green");
    world_must(world, A, "case open open-incident --tlp green --constituent Clinic");
    world_must(world, A, "case add open-case --value asked.example");
    record_add(world, ID(1), "common.example", "green");
    world_must(world, A, "group create daylight");
    world_must(world, A, "group add daylight b");
    world_must(world, A, "observed start --purpose 'find break-ins' --days 30");
    (void)world_ask(world, A, "match --remember %s", world_file(world, "log", "GET covert.example\nGET common.example\n"));
    world_must(world, A, "subscription add tap --filter '' --exit live --from start");
    world_run(world, 5 * SECOND);
    publish(world, B, ID(1), "common.example", 1, "--tlp green --to a");
    world_run(world, 5 * SECOND);
    report_publish(world, B, '0', "Daybreak at", "--tlp green --to a");
    world_run(world, 5 * SECOND);
    publish(world, A, ID(2), "ours.example", 1, "--tlp green --to b");
    publish(world, B, ID(0), "day.example", 1, "--tlp green --to group:daylight");
    world_run(world, 5 * SECOND); /* the order of arrival is the same in both worlds */
    request_send(world, open_request, "asked.example", "green");
    memset(secret_request, '0', sizeof secret_request - 1);
    alert_send(world, ALERT(1), "--tlp green --to a");
    world_run(world, 5 * SECOND);
    flood(world);
    world_run(world, 5 * SECOND);
    world_must(world, B, "permission ask " ID(2) " --to c");
}

/* Publishes objects that `label` and `group` (null: none) hide from the tested users, and creates everything that is derived from
   them. */
static void secret_objects(struct world *world, const char *label, const char *group, const char *const ids[static 4]) {
    char to_a[80], from_a[80];
    snprintf(to_a, sizeof to_a, "--tlp %s --to %s", label, group ? group : "a");
    snprintf(from_a, sizeof from_a, "--tlp %s --to %s", label, group ? group : "b,d");
    publish(world, B, ids[0], "covert.example", 1, to_a);
    publish(world, C, ids[1], "common.example", 1, to_a);
    report_publish(world, B, group ? '1' : '2', "Raid on", to_a);
    publish(world, A, ids[2], "raid.example", 1, from_a);
    publish(world, A, ids[3], "kept.example", 1, from_a);
    world_must(world, B, "publish %s %s", list_of(world, group ? "wrong" : "false", 30), to_a);
    world_must(world, C, "publish %s %s", list_of(world, group ? "deluge" : "torrent", 20), to_a);
    world_run(world, 5 * SECOND);
    world_must(world, B, "sighting %s --seen", ids[3]);
    world_must(world, B, "permission ask %s --to c --reason 'for the raid'", ids[3]);
    world_must(world, B, "sighting %s --opinion disagree", ids[3]);
    world_must(world, B, "comment propose %s --value further.example --text 'Raid it too'", ids[3]);
    world_must(world, A, "recall %s --reason 'our informant runs it'", ids[2]);
    for (unsigned i = 0; i < 30; i++) {
        char value[32];
        snprintf(value, sizeof value, "%s-%u.example", group ? "wrong" : "false", i);
        world_must(world, B, "recall %s --reason mistaken", world_id(world, B, value));
    }
}

static void secrets(const struct story *story) {
    struct world *world = story->world;
    world_must(world, A, "group create nightfall");
    world_must(world, A, "group add nightfall b");
    world_must(world, A, "group add nightfall c");
    world_must(world, A, "group add nightfall d");
    world_run(world, 5 * SECOND);
    secret_objects(world, story->above, NULL, (const char *const[]){ID(3), ID(4), ID(5), ID(6)});
    secret_objects(world, "green", "group:nightfall", (const char *const[]){ID(7), ID(8), ID(9), ID(a)});
    world_must(world, A, "case open covert-case --tlp %s", story->above);
    world_must(world, A, "case open covert-incident --tlp %s --constituent Clinic --deadlines nis2 --abroad DE", story->above);
    world_must(world, A, "case add covert-case --value common.example --value asked.example");
    record_add(world, ID(3), "day.example", story->above);
    world_must(world, B, "correct " ID(7) " --set name=wrong --reason 'the name' --own-source 'we saw covert.example'");
    world_must(world, A, "correct " ID(6) " --set name=wrong --reason 'the name' --own-source sensor");
    world_must(world, B, "topic start daylight --title Raid --text 'At dawn' --tlp %s", story->above);
    world_must(world, B, "topic start nightfall --title Raid --text 'At dusk' --tlp green");
    char how[40];
    snprintf(how, sizeof how, "--tlp %s --to a", story->above);
    request_send(world, secret_request, "suspect.example", story->above);
    alert_send(world, ALERT(2), how);
}

/* Publishes visible objects after the secret ones, one of them as the second version of a secret object. */
static void open_after(const struct story *story) {
    struct world *world = story->world;
    publish(world, B, ID(3), "released.example", 2, "--tlp green --to a");
    world_run(world, 5 * SECOND);
    publish(world, B, ID(c), "common.example", 1, "--tlp green --to a"); /* a filter on scores examines only the newest objects */
    world_run(world, 5 * SECOND);
    publish(world, A, ID(b), "mistake.example", 1, "--tlp green --to b");
    world_run(world, 5 * SECOND);
    world_must(world, A, "recall " ID(b) " --reason 'a typing error'");
    world_must(world, B, "correct " ID(1) " --set name=common --reason 'it had no name' --own-source sensor");
}

/* --- generating requests --- */

static const char *const words[] = {"",
                                    ID(1),
                                    ID(2),
                                    ID(3),
                                    ID(4),
                                    ID(5),
                                    ID(6),
                                    ID(7),
                                    ID(9),
                                    ID(a),
                                    ID(b),
                                    "common.example",
                                    "covert.example",
                                    "kept.example",
                                    "nightfall",
                                    "daylight",
                                    "group:nightfall",
                                    "group:daylight",
                                    "tap",
                                    "open-case",
                                    "covert-case",
                                    "open-incident",
                                    "covert-incident",
                                    "2026-Q1",
                                    "request-1",
                                    "held",
                                    "b",
                                    "c",
                                    "score >= 50",
                                    "score > 50",
                                    ALERT(1),
                                    ALERT(2),
                                    open_request,
                                    secret_request};
static const uint64_t numbers[] = {1, 2, 8, 130, 168};

/* True if the field is a cursor. The same cursor points at different objects in the two simulations. */
static bool position(const struct schema_field *field) {
    return field_named(field, "after") || field_named(field, "before") || field_named(field, "at.cursor") ||
           field_named(field, "at.gone") || field_named(field, "upto");
}

/* Builds a request's default body, with one field changed as `variant` selects. False: the result is not a valid body. */
static bool body_make(struct buf *body, const struct request *request, const struct principal *principal, size_t varied,
                      size_t variant) {
    static struct usual usual;
    const struct schema *table = request->table();
    const struct schema_field *field = &table->fields[varied];
    uint8_t *record = usual_record(&usual, request, principal, world_here->nodes[A].engine);
    if (strcmp(request->name, "case record") == 0) ((struct ask_noted *)(void *)record)->name = bytes_of_text("open-case");
    bool good = varied == table->count && variant == 0;
    if (varied < table->count && !(varied == 0 && request->verb)) {
        const bool number = field->kind == SCHEMA_UINT && !field->many && field->rows == 0 && !position(field);
        good = field_takes_text(field) || (number && variant < COUNT(numbers)) || (field->kind == SCHEMA_BOOL && variant == 0);
        /* These ids differ between the two worlds, so they go only where they are meant. */
        if (words[variant] == open_request || words[variant] == secret_request) good = good && field_named(field, "id");
        if (good && field_takes_text(field)) field_text_set(record + field->at, field, words[variant], &usual.lists[varied]);
        if (good && !field_takes_text(field)) field_number_set(record + field->at, field, numbers[variant]);
    }
    buf_clear(body);
    good = good && schema_write(body, table, record) == OK;
    return good;
}

/* Builds an indicator with a new id, for the value in `words` that `variant` selects. */
static void items_make(struct buf *body, size_t variant) {
    char id[64], text[200];
    snprintf(id, sizeof id, "indicator--3f1c9a52-7b0e-4d68-9c41-5e2a8d7b61%02zx", variant);
    snprintf(text, sizeof text, "{\"type\":\"indicator\",\"id\":\"%s\"}", id);
    struct item item = {.type = bytes_of_text("indicator"), .id = bytes_of_text(id), .tlp = TLP_GREEN, .text = bytes_of_text(text)};
    if (strstr(words[variant], ".example"))
        item.observables[item.observable_count++] = (struct observable){OBSERVABLE_DOMAIN, bytes_of_text(words[variant])};
    buf_clear(body);
    assert_int_equal(items_body_put(body, 0, &item, bytes_of(NULL, 0), bytes_of(NULL, 0)), OK);
}

static bool is(const struct request *request, const char *name) { return strcmp(request->name, name) == 0; }

/* True for the requests whose replies are not compared; the reasons are given below. */
static bool excepted(const struct request *request, const struct principal *principal) {
    /* Officers audit the whole ledger. */
    if (is(request, "ledger newest") || is(request, "ledger sign") || is(request, "ledger part") || is(request, "nodes verify"))
        return (principal->role & BY_OFFICERS) != 0;
    if (is(request, "node overview")) return principal->role == BY_OPERATOR; /* it has the disk of the machine that tests */
    if (is(request, "user logout")) return principal->rights != 0;           /* this user's session has to last */
    if (is(request, "factor offer") || is(request, "invite"))
        return (principal->role & BY_USERS) != 0; /* the reply is a random secret */
    /* With these requests the live process waits for new objects or reports on its clients; they never end, or have no reply. */
    return (is(request, "watch") || is(request, "held") || is(request, "live clients")) && principal->role == BY_LIVE;
}

/* A user may not decide on a quarantine entry that also holds secret objects, as the first one does in one of the two worlds. */
static bool decides_first_entry(const struct request *request, struct bytes body) {
    struct ask_verb_number ask;
    return request->type == FRAME_ASK_QUARANTINE && request_acts(request) && ask_verb_number_read(&ask, body) && ask.number == 1;
}

/* Opens a dry run for b, which the requests from "publication whole" to "publication settle" need. */
static void dry_run_open(struct asker *asker) {
    static const uint8_t to_b[] = {0xa1, 'b'};
    const struct ask_publish ask = {.tlp = TLP_GREEN,
                                    .recipients = {1, bytes_of(to_b, sizeof to_b)},
                                    .exit = asker->principal.role == BY_API ? POLICY_TAXII : POLICY_CONSOLE,
                                    .scope.any = true};
    (void)asker_text(asker, FRAME_ASK_LINT, ask_publish_schema(), &ask);
}

/* Sends the request in all variants, and appends a line for each reply. Returns the number of replies that were not errors. */
static size_t request_ask(struct asker *asker, const struct request *request, struct buf *out) {
    const bool lacks_right = (asker->principal.role & BY_USERS) != 0 && !request_entitled(request, asker->principal.rights);
    const bool permitted = (request->roles & asker->principal.role) != 0 && !lacks_right;
    const size_t fields = permitted && request->table ? request->table()->count : 0;
    struct buf body = {0};
    size_t answered = 0;
    if (permitted && is(request, "publication whole")) dry_run_open(asker);
    for (size_t field = 0; field <= fields; field++)
        for (size_t variant = 0; variant < COUNT(words); variant++) {
            if (permitted && is(request, "publish items"))
                items_make(&body, variant);
            else if (request->table
                         ? !body_make(&body, request, &asker->principal, permitted ? field : request->table()->count, variant)
                         : variant > 0)
                continue;
            if (decides_first_entry(request, bytes_of_buf(&body))) continue;
            buf_put_format(out, "'%s' by %s, field %zu, variant %zu: ", request->name, asker->principal.name, field, variant);
            answered += asker_ask(asker, request->type, bytes_of_buf(&body), out);
            buf_put_text(out, "\n");
        }
    buf_free(&body);
    return answered;
}

static size_t askers_open(const struct story *story, struct asker *out) {
    static const char *const users[] = {"reader", "analyst", "officer", "operator"};
    struct world *world = story->world;
    size_t count = 0;
    enum tlp ceiling;
    assert_true(tlp_parse(&ceiling, bytes_of_text(story->ceiling)));
    for (size_t i = 0; i < COUNT(users); i++) {
        world_must(world, A, "user add %s --role %s --max-label %s --groups daylight --may %s", users[i], users[i], story->ceiling,
                   i == COUNT(users) - 1 ? EVERY_RIGHT : "none");
        asker_of_user(&out[count++], world, A, users[i]);
    }
    world_must(world, A,
               "token add tool --max-label %s --collections all,group:daylight --read --write --publish-to b "
               "--may query,act",
               story->ceiling);
    const struct principal others[] = {{.role = BY_HOOK, .name = "hook", .exits = 1u << POLICY_HOOK | 1u << POLICY_BLOCKING},
                                       {.role = BY_CLIENT, .name = "client", .exits = 1u << POLICY_LIVE},
                                       {.role = BY_LIVE, .name = "live", .exits = 1u << POLICY_LIVE}};
    for (size_t i = 0; i < COUNT(others); i++) {
        struct principal principal = others[i];
        principal.labels = principal.group_labels = (2u << ceiling) - 2;
        asker_of_principal(&out[count++], world, A, &principal);
    }
    asker_of_token(&out[count++], world, A, "tool"); /* the token comes last, because its requests publish objects */
    asker_of_api(&out[count++], world, A, "tool");
    return count;
}

/* The table's order, but MISP's requests come before those that publish: the UUID of a generated event is a hash of its
   block's number (run_name in node/apps/misp/engine/offer.c). Like a cursor, that also counts what the reader may not see. */
static void turns_make(const struct request **turns) {
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        for (const struct request *other = request; is(request, "status") && other->type != 0; other++)
            if (strncmp(other->name, "misp ", 5) == 0) *turns++ = other;
        if (strncmp(request->name, "misp ", 5) != 0) *turns++ = request;
    }
}

static void everything_ask(const struct story *story, struct buf *out) {
    const struct request *turns[512] = {};
    turns_make(turns);
    struct asker askers[16];
    const size_t count = askers_open(story, askers);
    unsigned roles = UNLIMITED;
    for (size_t i = 0; i < count; i++) roles |= askers[i].principal.role;
    /* The matters are also asked for first, because some of them close when their subject is shown. */
    for (const struct request *request = requests_all(); request->type != 0; request++)
        for (size_t i = 0; is(request, "matter list") && i < count; i++) (void)request_ask(&askers[i], request, out);
    for (size_t turn = 0; turns[turn]; turn++) {
        const struct request *request = turns[turn];
        size_t answered = 0, askers_permitted = 0;
        if (request->roles & ~roles) fail_msg("'%s' is open to a role that this test does not have", request->name);
        /* a name that `words` has; "token remove" would have removed it if it were added earlier */
        if (is(request, "token reach")) world_must(story->world, A, "token add b --max-label %s --collections all", story->ceiling);
        /* The first request for a permission is answered by now. */
        if (is(request, "whole show")) world_must(story->world, B, "permission ask " ID(2) " --to d");
        if (is(request, "whole show")) world_run(story->world, 5 * SECOND);
        for (struct asker *asker = askers; asker < askers + count; asker++) {
            if (excepted(request, &asker->principal) || is(request, "case notice")) continue; /* a draft has a random id */
            /* The right is for reading incidents here: opening a case tells whether its name is taken. */
            if (request_acts(request) && (request_right(request) & asker->principal.rights & RIGHT_CASES)) continue;
            askers_permitted += (request->roles & asker->principal.role) != 0;
            answered += request_ask(asker, request, out);
        }
        if (askers_permitted > 0 && answered == 0 && !refused_here(request))
            fail_msg("'%s' was always refused: give helpers/usual.c or `words` what it needs", request->name);
    }
    for (size_t i = 0; i < count; i++) asker_close(&askers[i]);
    buf_put_u8(out, 0);
}

/* --- the comparison --- */

static size_t differences(const char *one, const char *other) {
    size_t count = 0;
    while (*one && *other) {
        const size_t size = strcspn(one, "\n") + 1, other_size = strcspn(other, "\n") + 1;
        size_t same = 0;
        while (same < size && one[same] == other[same]) same++;
        const size_t from = same > 150 ? same - 150 : 0;
        if (same < size && count++ < 5)
            print_error("%.*s\n  without the secrets: %.*s\n  with them:           %.*s\n", (int)strcspn(one, ":"), one,
                        (int)(size - 1 - from < 300 ? size - 1 - from : 300), one + from,
                        (int)(other_size - 1 - from < 300 ? other_size - 1 - from : 300), other + from);
        one += size;
        other += other_size;
    }
    return count + (*one != *other);
}

/* Appends what the node's own user is shown of everything that the tested users may not see. */
static void secrets_read(struct world *world, struct buf *out) {
    static const char *const lines[] = {"get " ID(4), "get " ID(6),    "get " ID(7),          "get " ID(8),
                                        "get " ID(a), "get " ALERT(2), "group show nightfall"};
    for (size_t i = 0; i < COUNT(lines); i++) {
        const char *text = world_must(world, A, "%s --json", lines[i]);
        buf_put_format(out, "%s: ", lines[i]);
        /* The members' directory says how long ago each was heard, which changes by itself. */
        const char *directory = strstr(text, "\"directory\":[");
        if (directory) {
            buf_put_raw(out, text, (size_t)(directory - text));
            text = strstr(directory, "}],");
            assert_non_null(text);
        }
        buf_put_format(out, "%s\n", text);
    }
    /* Showing a case would mark its meetings as seen, so its rows are read directly. */
    const struct engine *engine = world->nodes[A].engine;
    uint8_t covert[CASE_ID_BYTES];
    case_id_of(covert, engine, bytes_of_text("covert-case"));
    for (const struct case_entry *entry = case_entry_after(engine, 0); entry; entry = case_entry_after(engine, entry->number))
        if (memcmp(entry->row.case_id, covert, sizeof covert) == 0)
            buf_put_format(out, "row: %llx\n", (unsigned long long)entry->digest);
    buf_put_u8(out, 0);
}

/* The requests that write are among those asked, and none changes a secret. */
static void everything_try(const struct story *story, struct buf *answers) {
    struct buf before = {0}, after = {0};
    if (story->secrets) secrets_read(story->world, &before);
    everything_ask(story, answers);
    if (!story->secrets) return;
    secrets_read(story->world, &after);
    assert_int_equal(differences((const char *)before.data, (const char *)after.data), 0);
    buf_free(&before);
    buf_free(&after);
}

static void story_run(struct story story, struct buf *answers) {
    struct world *world = story.world = world_open(4, 31);
    const char *const policy = "version: 1\nexits:\n  console: {own_records: yes}\n  hook: {own_records: yes}\n";
    assert_int_equal(dir_write(world_dir(world, A), "policy.yaml", bytes_of_text(policy), 0600), OK);
    world_must(world, A, "reload");
    open_before(&story);
    next_period(&story, 1);
    world_stop(world, D); /* d is stopped, so that it never confirms a recall */
    if (story.secrets) secrets(&story);
    next_period(&story, 1);
    open_after(&story);
    next_period(&story, 25 * HOUR / ASKER_PERIOD_MS);
    world_run(world, 30 * SECOND);
    assert_int_equal(strstr(world_must(world, A, "matter --json"), "problem-recalls") != NULL, story.secrets);
    everything_try(&story, answers);
    /* Each world has a temporary directory of its own, which the matter about root keys names. */
    const char *dir = world_dir(world, A);
    for (char *at = (char *)answers->data; (at = strstr(at, dir));) memset(at, '_', strlen(dir));
    world_close(world);
}

static void compare(const char *ceiling, const char *above) {
    static const char *const shown[] = {"asked.example", "a typing error",   "id=permission-", "id=held-",       "id=seen-",
                                        "day.example",   "released.example", "id=case-",       "it had no name", "Daybreak at"};
    struct buf plain = {0}, secret = {0};
    story_run((struct story){.ceiling = ceiling, .above = above}, &plain);
    story_run((struct story){.ceiling = ceiling, .above = above, .secrets = true}, &secret);
    assert_false(plain.failed || secret.failed);
    assert_int_equal(differences((const char *)plain.data, (const char *)secret.data), 0);
    for (size_t i = 0; i < COUNT(shown); i++)
        if (!strstr((const char *)secret.data, shown[i])) fail_msg("nobody was shown '%s', which all may see", shown[i]);
    const char *take = strstr((const char *)secret.data, "'take' by tool, field 4, variant 1:"); /* limited to two objects */
    assert_true(take && strstr(take, ID(1)) && strstr(take, ID(1)) < strchr(take, '\n'));
    buf_free(&plain);
    buf_free(&secret);
}

/* The policy lets TLP:AMBER out through every channel, so only the users' own TLP:GREEN limit withholds it. */
static void test_green_sees_no_amber(void **state) {
    (void)state;
    compare("green", "amber");
}

/* Users cleared for TLP:AMBER+STRICT also see the agency's internal data, but nothing of TLP:RED. */
static void test_strict_sees_no_red(void **state) {
    (void)state;
    compare("amber+strict", "red");
}

/* Runs a throwaway simulation first. A process draws some random numbers only once, so its first simulation gets other keys than
   later ones with the same seed. */
static int first_world(void **state) {
    (void)state;
    world_close(world_open(2, 1));
    return 0;
}

int main(int count, char **arguments) {
    const struct CMUnitTest tests[] = {world_test(test_green_sees_no_amber), world_test(test_strict_sees_no_red)};
    if (count > 1) cmocka_set_test_filter(arguments[1]);
    return cmocka_run_group_tests(tests, first_world, NULL);
}
