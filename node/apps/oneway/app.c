/* One-way links: both ends of a link through a data diode or over an air gap. */
#define ANSWERS_FOR_oneway ITS_ROWS

#include "node/apps/app.h"
#include "node/apps/oneway/engine/inward.h"
#include "node/apps/oneway/engine/oneway.h"
#include "node/apps/oneway/engine/outward.h"
#include "node/apps/oneway/requests.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/module.h"
#include "node/hook/hook_state.h"
#include "node/refusals/refusal.h"
#include "node/store/keys.h"

#define REQUEST_ROWS "node/apps/oneway/requests.h"
#include "node/engine/request_table.h"

extern const struct hook_part hooks_of_parcels[];
extern const struct refusal_row refusals_of_oneway[];

static const struct person_answer person_answers[] = {
    {"settings of one-way links", .gap = "letter.missed.settings", ANSWER_ROWS(ROW_OUTWARD, ROW_INWARD)},
    {"hashes of what went by one-way links", .gap = "letter.missed.hashes", ANSWER_ROWS(ROW_OUTWARD_LEFT, ROW_INWARD_SETS)},
    {"counters of one-way links", ANSWER_ROWS(ROW_OUTWARD_SETS, ROW_INWARD_REPAIRED)},
    {},
};

static const struct module modules[] = {
    {.name = "links that lead in",
     .behind = "carried names",
     STATE(inward),
     .load = inward_load,
     .free = inward_free,
     .work = inward_work,
     .matters = oneway_matters,
     CLIENT(inward_client),
     .left = inward_left},
    {.name = "links that lead out",
     STATE(outward),
     .load = outward_load,
     .free = outward_free,
     .work = outward_work,
     .withdrawn = outward_withdrawn,
     .recalled = outward_recalled},
    {},
};

extern const struct command cmd_parcel;
static const struct command *const commands[] = {&cmd_parcel, nullptr};

/* clang-format off */
APP(oneway,
    person = person_answers,
    grants = NONE("a link belongs to one node, and ends with it"),
    backup = NONE("all that it keeps is in the store"),
    status = oneway_status,
    metrics = oneway_metrics,
    .modules = modules,
    .requests = request_rows,
    .refusals = refusals_of_oneway,
    .commands = commands,
    .hooks = hooks_of_parcels);
/* clang-format on */
