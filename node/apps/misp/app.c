/* MISP: the feed and the API through which MISP servers and their clients read this node. */
#define ANSWERS_FOR_misp ITS_ROWS

#include "node/apps/app.h"
#include "node/apps/misp/engine/catalogue.h"
#include "node/apps/misp/engine/catch_up.h"
#include "node/apps/misp/engine/feed_ask.h"
#include "node/apps/misp/engine/unindexed.h"
#include "node/apps/misp/requests.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/module.h"
#include "node/export/export_maker.h"
#include "node/refusals/refusal.h"
#include "node/store/keys.h"
#include "node/web/web_route.h"

#define REQUEST_ROWS "node/apps/misp/requests.h"
#include "node/engine/request_table.h"

extern const struct web_route misp_routes[];
extern const struct export_maker misp_exports[];
extern const struct refusal_row refusals_of_misp[];

static const struct person_answer person_answers[] = {
    {"hashes of what MISP servers got", .gap = "letter.missed.hashes",
     ANSWER_ROWS(ROW_MISP_CATALOGUE, ROW_MISP_EVENT, ROW_MISP_ROWS)},
    {"the beginning of the MISP feed", ANSWER_ROWS(ROW_MISP_SINCE)},
    {},
};

static const struct module modules[] = {
    {.name = "MISP texts", .behind = "replies with the rows of lists", STATE(unindexed), .free = unindexed_free},
    {.name = "MISP feed",
     STATE(misp_catalogues),
     .load = catalogues_load,
     .free = catalogues_free,
     .work = catch_up_work,
     CLIENT(misp_asking),
     .left = misp_feed_left},
    {},
};

/* clang-format off */
APP(misp,
    person = person_answers,
    grants = NONE("its readers come by the core's tokens"),
    backup = NONE("all that it keeps is in the store"),
    status = NONE("its readers are tokens and hooks, which the core reports"),
    metrics = NONE("it has no figures of its own"),
    .modules = modules,
    .requests = request_rows,
    .refusals = refusals_of_misp,
    .exports = misp_exports,
    .routes = misp_routes);
/* clang-format on */
