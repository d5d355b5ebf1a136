/* The console: pages for analysts and officers, and the dossiers that they read. */
#include "node/apps/app.h"
#include "node/apps/console/engine/dossiers/shelves.h"
#include "node/apps/console/requests.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/runtime/module.h"
#include "node/refusals/refusal.h"
#include "node/web/web_route.h"

#define REQUEST_ROWS "node/apps/console/requests.h"
#include "node/engine/request_table.h"

extern const struct search_part search_facts;
extern const struct web_route console_routes[];
extern const struct refusal_row refusals_of_console[];

static const struct module modules[] = {
    {.name = "shelves",
     .behind = "index of texts",
     STATE(shelves),
     .work = shelves_work,
     .busy = shelves_busy,
     .withdrawn = shelves_withdrawn,
     .free = shelves_free},
    {},
};

extern const struct command cmd_show, cmd_inbox;
static const struct command *const commands[] = {&cmd_show, &cmd_inbox, nullptr};

extern const struct api_subject api_lookups, api_dossiers;
static const struct api_subject *const api[] = {&api_lookups, &api_dossiers, nullptr};

/* clang-format off */
APP(console,
    person = NONE("it keeps nothing on disk"),
    grants = NONE("users and their rights are the core's"),
    backup = NONE("it keeps nothing on disk"),
    status = NONE("its sessions are the core's"),
    metrics = NONE("it has no figures of its own"),
    .modules = modules,
    .requests = request_rows,
    .refusals = refusals_of_console,
    .commands = commands,
    .search = &search_facts,
    .api = api,
    .routes = console_routes);
/* clang-format on */
