/* Casework: the work on cases and incidents, their meetings with partners' objects, and their export. */
#include "node/apps/app.h"
#include "node/apps/casework/engine/cases/case_act.h"
#include "node/apps/casework/engine/cases/case_copies.h"
#include "node/apps/casework/engine/cases/filed.h"
#include "node/apps/casework/engine/cases/meetings.h"
#include "node/apps/casework/engine/export/case_export.h"
#include "node/apps/casework/engine/incidents/agenda.h"
#include "node/apps/casework/requests.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/refusals/refusal.h"

#define REQUEST_ROWS "node/apps/casework/requests.h"
#include "node/engine/request_table.h"

extern const struct refusal_row refusals_of_casework[];

static const struct module modules[] = {
    {.name = "copies in cases",
     .behind = "holds on own records",
     STATE(case_copies),
     .free = case_copies_free,
     .work = case_copies_work,
     .arrived = case_copies_arrived,
     .withdrawn = case_copies_withdrawn,
     .hidden = case_copies_withdrawn},
    {.name = "exports of cases",
     .behind = "changes of tags",
     CLIENT(case_export_asked),
     .left = case_export_left,
     .key_tag = KEY_TAG_EXPORT,
     .key_signed = case_export_signed},
    {.name = "ends of what is filed",
     .behind = "cases at all nodes",
     STATE(filed),
     .free = filed_free,
     .work = filed_work,
     .arrived = filed_arrived,
     .withdrawn = filed_withdrawn,
     .news = filed_news},
    {.name = "meetings",
     STATE(meetings),
     .free = meetings_free,
     .work = meetings_work,
     .busy = meetings_busy,
     .withdrawn = meetings_withdrawn,
     .matters = meetings_matters},
    {.name = "incidents", STATE(agenda), .free = agenda_free, .withdrawn = steps_withdrawn, .matters = agenda_matters},
    {},
};

extern const struct command cmd_case;
static const struct command *const commands[] = {&cmd_case, nullptr};

extern const struct api_subject api_cases, api_incidents;
static const struct api_subject *const api[] = {&api_incidents, &api_cases, nullptr};

/* All else that it keeps are rows of cases, which the core searches and erases. */
static const struct person_answer person_answers[] = {
    {"organisations of incidents", .gap = "letter.missed.titles"},
    {"deadlines", .gap = "letter.missed.settings", ANSWER_FILES("deadlines")},
    {},
};

/* clang-format off */
APP(casework,
    person = person_answers,
    grants = NONE("a case's lowered label is a grant of the core's table of own records"),
    backup = ((const char *const[]){DEADLINES_FOLDER "/", nullptr}),
    status = NONE("it reports by matters"),
    metrics = NONE("it has no figures of its own"),
    .modules = modules,
    .requests = request_rows,
    .refusals = refusals_of_casework,
    .commands = commands,
    .api = api);
/* clang-format on */
