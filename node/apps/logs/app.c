/* Logs: finds indicators in this agency's own logs, and remembers the values seen there. */
#define ANSWERS_FOR_logs ITS_ROWS

#include "node/apps/app.h"
#include "node/apps/logs/engine/retro.h"
#include "node/apps/logs/requests.h"
#include "node/base/dir.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/module.h"
#include "node/refusals/refusal.h"
#include "node/store/keys.h"

#define REQUEST_ROWS "node/apps/logs/requests.h"
#include "node/engine/request_table.h"

extern const struct refusal_row refusals_of_logs[];

static const struct person_answer person_answers[] = {
    {"values seen in logs", retro_person, .behind = "subscriptions", ANSWER_FILES("observed")},
    {"the purpose of remembering logs", .gap = "letter.missed.settings", ANSWER_ROWS(ROW_OBSERVED_SETTINGS)},
    {"keys of days, and places in logs", ANSWER_ROWS(ROW_OBSERVED_DAY, ROW_OBSERVED_PLACE, ROW_OBSERVED_AT)},
    {},
};

static const struct module modules[] = {
    {.name = "observed values",
     .behind = "renewals",
     LATE_STATE(retro),
     .load = retro_load,
     .free = retro_free,
     .work = retro_work,
     .withdrawn = retro_withdrawn,
     .matters = retro_matters},
    {},
};

extern const struct command cmd_match, cmd_observed;
static const struct command *const commands[] = {&cmd_match, &cmd_observed, nullptr};

/* clang-format off */
APP(logs,
    person = person_answers,
    grants = NONE("it gives nobody access"),
    backup = ((const char *const[]){DIR_OBSERVED "/", nullptr}),
    status = NONE("it reports by matters"),
    metrics = retro_metrics,
    .modules = modules,
    .requests = request_rows,
    .refusals = refusals_of_logs,
    .commands = commands);
/* clang-format on */
