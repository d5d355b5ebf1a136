/* Each exit, asked as its reader asks it. */
#define _GNU_SOURCE /* memmem */
#include "node/control/fetch_wire.h"
#include "node/control/requests_objects.h"
#include "tests/world/exits/exits.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/fetching.h"
#include "tests/world/helpers/members.h"
#include "tests/world/helpers/police.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define SETTLE (10 * SECOND)

/* --- to partners: d is the recipient before the ending, and e after it --- */

static bool arrives(struct scene *scene, size_t node, const char *command, const char *value) {
    (void)world_ask(scene->world, node, "%s %s", command, scene->ended ? "e" : "d");
    world_run(scene->world, SETTLE);
    return world_holds(scene->world, scene->ended ? E : D, value);
}

/* Each node sends what it has published, and what revoked nodes have. */
bool copy_sent(struct scene *scene) { return arrives(scene, scene->ended ? B : scene->our_writer, "publish --again-to", OURS); }
bool passed_on(struct scene *scene) { return arrives(scene, B, "share " PARTNERS_ID " --to", PARTNERS); }
bool record_hits(struct scene *scene) { return world_ask(scene->world, F, "hit ask asking " RECORD " --to b") == 0; }

/* --- commands --- */

bool local_shows(struct scene *scene) { return members_says(scene->world, B, "feed --json", PARTNERS); }
bool stix_shows(struct scene *scene) { return members_says(scene->world, B, "export stix", PARTNERS); }
bool csv_shows(struct scene *scene) { return members_says(scene->world, B, "export csv", PARTNERS); }
bool blocklist_shows(struct scene *scene) { return members_says(scene->world, B, "export list", PARTNERS); }
bool evidence_shows(struct scene *scene) { return members_says(scene->world, B, "evidence export " PARTNERS_ID, PARTNERS); }
/* It comes after passed_on. */
bool ledger_lists(struct scene *scene) { return members_says(scene->world, B, "ledger show --objects --json", PARTNERS_ID); }
bool profile_shown(struct scene *scene) { return members_says(scene->world, B, "who 198.51.100.7", PROFILE); }
bool sibling_holds(struct scene *scene) { return members_says(scene->world, scene->sibling, "case export wren", RECORD); }

static const char *path_of(const struct scene *scene, const char *name) {
    static char path[WORLD_DIR_BYTES + 32];
    snprintf(path, sizeof path, "%s/%s-%d", scene->world->dir, name, scene->ended);
    return path;
}

bool ledger_export_shows(struct scene *scene) {
    world_must(scene->world, B, "ledger export %s", path_of(scene, "audit"));
    const char *text = police_read(path_of(scene, "audit"));
    return strstr(text, PARTNERS) || strstr(text, OURS) || strstr(text, RECORD);
}

/* The letter repeats the value that was asked for, so only a second mention counts. */
bool letter_shows(struct scene *scene) {
    (void)world_ask(scene->world, B, "ledger subject " PARTNERS " --answer %s", path_of(scene, "letter"));
    const char *asked = strstr(police_read(path_of(scene, "letter")), PARTNERS);
    return asked && strstr(asked + 1, PARTNERS);
}

/* The restored node hears from nobody, so it has only what the backup had. */
bool backup_holds(struct scene *scene) {
    struct world *world = scene->world;
    const size_t node = world_add(world, path_of(scene, "restored"));
    world_must(world, B, "backup %s", path_of(scene, "backup"));
    world_must(world, node, "restore %s --listen tcp://192.0.2.99:7000 --advertise tcp://192.0.2.99:7000",
               path_of(scene, "backup"));
    for (size_t other = 0; other < node; other++) world_cut(world, node, other);
    world_start(world, node);
    const bool holds = world_holds(world, node, PARTNERS);
    world_stop(world, node);
    return holds;
}

bool inner_node_blocks(struct scene *scene) {
    diode_pass(&scene->diode, false);
    return members_says(scene->world, scene->diode.inner, "export list", PARTNERS);
}

bool list_fetched(struct scene *scene) {
    if (fetching_runs(scene->world, B)) fetching_end(scene->world, B, "no answer");
    (void)world_ask(scene->world, B, "fetch now " LIST " --no-wait");
    world_run(scene->world, SETTLE);
    return fetching_runs(scene->world, B);
}

/* --- tools and users --- */

/* Only a removed right may have the whole request refused. */
static bool answer_has(const struct scene *scene, const struct asker *asker, const char *answer, const char *text) {
    if (asker->err != OK && !(scene->ended && scene->ending == RIGHT)) fail_msg("refused: %s", answer);
    return strstr(answer, text) != NULL;
}

static bool taxii_has(struct scene *scene, const char *text) {
    const struct ask_page asked = {
        .labels = FETCH_LABELS_ALL, .versions = CONTROL_VERSION_LAST, .limit = 100, .exit = POLICY_TAXII, .scope.any = true};
    asker_prove(&scene->token);
    return answer_has(scene, &scene->token, asker_text(&scene->token, FRAME_ASK_PAGE, ask_page_schema(), &asked), text);
}

bool taxii_shows(struct scene *scene) { return taxii_has(scene, PARTNERS); }

struct sought {
    const char *text;
    bool shown;
};

static enum err record_look(void *context, const struct page_record *record) {
    struct sought *sought = context;
    sought->shown |= memmem(record->encoded.data, record->encoded.size, sought->text, strlen(sought->text)) != NULL;
    return OK;
}

static bool stream_shows(struct scene *scene, enum principal_role role, enum policy_exit exit, const char *text) {
    struct asker asker;
    struct fetch_end end = {.more = true};
    struct fetch_question asked = {.exit = exit, .labels = FETCH_LABELS_ALL, .scope.any = true, .fresh = true};
    struct sought sought = {text, false};
    asker_of_principal(
        &asker, scene->world, B,
        &(struct principal){.role = role, .name = "reader", .labels = FETCH_LABELS_ALL, .exits = 1u << exit, .scope.any = true});
    for (; end.more; asked.at = end.at, asked.fresh = false)
        asker_exchange(&asker, QUESTION_OF(TAKE, fetch_question, &asked, TOLD(fetch_end, &end), .part = link_page,
                                           .context = &(struct link_records){record_look, &sought}));
    asker_close(&asker);
    return sought.shown;
}

static bool request_shows(const struct scene *scene, struct asker *asker, const char *request, const char *text) {
    asker_prove(asker);
    (void)asker_do(asker, request, "{\"limit\":100}");
    return answer_has(scene, asker, asker_said(), text);
}

bool search_shows(struct scene *scene) { return stream_shows(scene, BY_LOGIN, POLICY_SEARCH, PARTNERS); }
bool feed_shows(struct scene *scene) { return stream_shows(scene, BY_LOGIN, POLICY_FEED, PARTNERS); }
bool live_shows(struct scene *scene) { return stream_shows(scene, BY_CLIENT, POLICY_LIVE, PARTNERS); }
bool hook_shows(struct scene *scene) { return stream_shows(scene, BY_HOOK, POLICY_HOOK, PARTNERS); }
bool console_shows(struct scene *scene) { return request_shows(scene, &scene->user, "look newest", PARTNERS); }
bool api_shows(struct scene *scene) { return request_shows(scene, &scene->api, "look newest", PARTNERS); }

bool finding_shown(struct scene *scene) { return members_says(scene->world, B, "notify export", AFFECTED); }
bool finding_in_console(struct scene *scene) { return request_shows(scene, &scene->user, "notify rows", AFFECTED); }
bool finding_at_constituent(struct scene *scene) { return request_shows(scene, &scene->constituent, "notify rows", AFFECTED); }

/* It comes after inner_node_blocks, which has passed a parcel. */
bool finding_at_tools(struct scene *scene) {
    asker_prove(&scene->api);
    return asker_do(&scene->api, "notify rows", "{}") == OK || taxii_has(scene, AFFECTED) ||
           request_shows(scene, &scene->api, "look newest", "x-comity-findings") ||
           stream_shows(scene, BY_CLIENT, POLICY_LIVE, AFFECTED) || stream_shows(scene, BY_HOOK, POLICY_HOOK, AFFECTED) ||
           members_says(scene->world, B, "export stix", AFFECTED) || members_says(scene->world, B, "export list", AFFECTED) ||
           world_holds(scene->world, scene->diode.inner, AFFECTED);
}

bool metrics_show(struct scene *scene) {
    struct asker web;
    asker_of_principal(&web, scene->world, B, &(struct principal){.role = BY_WEB});
    assert_int_equal(asker_do(&web, "figures", "{}"), OK);
    asker_close(&web);
    return strstr(asker_said(), "-find") != NULL;
}
