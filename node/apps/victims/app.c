/* Victims: tells each member and constituent of its affected hosts. */
#define ANSWERS_FOR_victims ITS_ROWS

#include "node/access/access_files.h"
#include "node/apps/app.h"
#include "node/apps/victims/engine/advisories/bulletins.h"
#include "node/apps/victims/engine/advisories/exploited.h"
#include "node/apps/victims/engine/advisories/mails.h"
#include "node/apps/victims/engine/advisories/totals.h"
#include "node/apps/victims/engine/constituents/constituent_grants.h"
#include "node/apps/victims/engine/constituents/contacts.h"
#include "node/apps/victims/engine/constituents/disowned.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/apps/victims/engine/constituents/table.h"
#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/engine/notify/finding_rest.h"
#include "node/apps/victims/engine/notify/finding_rows.h"
#include "node/apps/victims/engine/notify/finding_states.h"
#include "node/apps/victims/engine/notify/host_index.h"
#include "node/apps/victims/engine/notify/host_waves.h"
#include "node/apps/victims/engine/notify/notifications.h"
#include "node/apps/victims/engine/notify/notified.h"
#include "node/apps/victims/engine/notify/notify_run.h"
#include "node/apps/victims/engine/notify/owner_marks.h"
#include "node/apps/victims/engine/routing/route_grants.h"
#include "node/apps/victims/engine/routing/routing.h"
#include "node/apps/victims/requests.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/operation/migrations/passes.h"
#include "node/engine/sharing/siblings/grant_kinds.h"
#include "node/hook/hook_state.h"
#include "node/refusals/refusal.h"
#include "node/store/keys.h"

#define REQUEST_ROWS "node/apps/victims/requests.h"
#include "node/engine/request_table.h"

extern const struct app_process portal_process;
extern const struct alert_part alerts_to_constituents;
extern const struct hook_part hooks_of_mails[];
extern const struct refusal_row refusals_of_victims[];

static const struct person_answer person_answers[] = {
    {"constituents", constituents_person, .behind = "objects and own records", .rest = finding_rest,
     ANSWER_ROWS(ROW_ACCESS, ROW_ORIGIN, ROW_CONSTITUENT_LOAD), ANSWER_SETTINGS(ACCESS_CONSTITUENT)},
    {"routing tables", .gap = "letter.missed.settings", ANSWER_SETTINGS(ACCESS_ROUTES)},
    {"hashes of findings", .gap = "letter.missed.hashes",
     ANSWER_ROWS(ROW_FINDINGS, ROW_FINDINGS_ANSWER, ROW_DISOWNED_WAITS, ROW_DISOWNED, ROW_INDEXED, ROW_INDEXED_TERMS,
                 ROW_FINDINGS_BY, ROW_FINDINGS_OF, ROW_FINDINGS_NAME, ROW_NOTIFIED, ROW_OWNER_MARK)},
    {"times of mails, keys of links and of the page",
     ANSWER_ROWS(ROW_FINDINGS_UNLISTED, ROW_FINDINGS_UNNAMED, ROW_CONSTITUENT_MAIL, ROW_CONSTITUENT_LINK, ROW_FINDINGS_REST,
                 ROW_BULLETIN, ROW_BULLETIN_MAIL, ROW_EXPLOITED, ROW_TOTALS, ROW_TOTALS_UNLISTED, ROW_INDEXED_TABLE),
     ANSWER_SETTINGS(ACCESS_MAILER), ANSWER_FILES("constituents.key", "constituents.crt")},
    {},
};

static const struct module modules[] = {
    {.name = "table of constituents",
     .behind = "constituents",
     STATE(constituents_watch),
     .load = constituents_open,
     .free = constituents_close,
     .work = constituents_work,
     CLIENT(constituents_upload),
     .left = constituents_upload_left},
    {.name = "notifications",
     STATE(notifications),
     .load = notifications_load,
     .free = notifications_free,
     .work = notifications_work,
     .arrived = notifications_arrived,
     .withdrawn = notifications_withdrawn,
     .hidden = notifications_withdrawn,
     .recalled = finding_rest_recalled,
     CLIENT(notifying),
     .left = notify_left,
     .matters = notifications_matters,
     .pass = &(const struct pass){ROW_FINDINGS_UNLISTED, 1, notifications_take_up}},
    {.name = "index of findings",
     STATE(finding_index),
     .load = finding_index_load,
     .free = finding_index_free,
     .work = finding_index_work,
     CLIENT(host_question),
     .left = host_waves_left},
    {.name = "constituents' links",
     STATE(constituent_links),
     .load = constituent_links_load,
     .free = constituent_links_free,
     .work = constituent_links_work},
    {.name = "owners' marks", .load = owner_marks_load, .free = owner_marks_free, .work = owner_marks_work},
    {.name = "alerts to constituents",
     STATE(bulletins),
     .load = bulletins_load,
     .free = bulletins_free,
     .work = bulletins_work,
     .arrived = bulletins_arrived,
     .withdrawn = bulletins_withdrawn,
     .hidden = bulletins_withdrawn,
     CLIENT(exposure_question),
     .left = exposure_left},
    {.name = "exploited flaws",
     STATE(exploited),
     .load = exploited_load,
     .free = exploited_free,
     .work = exploited_work,
     .arrived = exploited_arrived,
     .withdrawn = exploited_withdrawn,
     .hidden = exploited_withdrawn,
     .news = exploited_news},
    {.name = "totals of waves",
     STATE(totals),
     .load = totals_load,
     .free = totals_free,
     .work = totals_work,
     .arrived = totals_arrived,
     .news = totals_news,
     .pass = &(const struct pass){ROW_TOTALS_UNLISTED, 2, totals_take_up}},
    {.name = "constituents' mails", .work = constituent_mailer_work, .matters = constituent_mails_matters},
    {.name = "constituents' answers",
     STATE(disowned_answers),
     .load = disowned_answers_load,
     .free = disowned_answers_free,
     .work = disowned_answers_work,
     .matters = disowned_answers_matters},
    {.name = "index of notified hosts",
     .behind = "notified hosts",
     .load = host_index_load,
     .work = host_index_work,
     .arrived = host_index_arrived,
     .withdrawn = host_index_withdrawn},
    {.name = "findings", STATE(notified_sweeping), .work = notified_sweep, CLIENT(finding_marking), .left = finding_rows_left},
    {.name = "routing",
     .behind = "following",
     STATE(routing),
     .free = routing_free,
     .work = routing_work,
     .arrived = routing_arrived,
     CLIENT(routing_upload),
     .left = routing_upload_left,
     .matters = routing_matters},
    {},
};

static const struct message_type messages[] = {
    {FINDINGS_ANSWER_TYPE, finding_states_hear, true, GOES_TO_FULL},
    {},
};

static const struct memory_kind learners[] = {
    {FACT_PUBLICATION_RECALLED, notifications_recalled},
    {},
};

static const struct grant_kind grants[] = {
    {ACCESS_ROUTES, "routes", sizeof(struct route_part_key), route_grant_name, route_grant_take_back,
     .describe = route_grant_describe, .well_formed = route_grant_good, .drops = route_grant_drops, .dropped = WORK_UNROUTED},
    {ACCESS_CONSTITUENT, "constituent", CONSTITUENT_KEY_BYTES, constituent_grant_name, constituent_grant_take_back,
     .describe = constituent_grant_describe, .well_formed = constituent_grant_good, .spends = true,
     .drops = constituent_grant_drops, .dropped = WORK_UNCLAIMED},
    {},
};

extern const struct command cmd_notify, cmd_constituent;
static const struct command *const commands[] = {&cmd_notify, &cmd_constituent, nullptr};

extern const struct api_subject api_findings, api_findings_csv, api_constituents, api_advisories;
static const struct api_subject *const api[] = {&api_findings, &api_findings_csv, &api_constituents, &api_advisories, nullptr};

static const char *const backed_up[] = {"constituents.crt", "constituents.key", nullptr};

/* clang-format off */
APP(victims,
    person = person_answers,
    grants = grants,
    backup = backed_up,
    status = NONE("it reports by matters"),
    metrics = NONE("it has no figures of its own"),
    .modules = modules,
    .requests = request_rows,
    .messages = messages,
    .learners = learners,
    .refusals = refusals_of_victims,
    .commands = commands,
    .alerts = &alerts_to_constituents,
    .api = api,
    .hooks = hooks_of_mails,
    .process = &portal_process);
/* clang-format on */
