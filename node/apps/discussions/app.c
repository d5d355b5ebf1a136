/* Discussions: comments, topics, objections, and the news in each inbox. */
#define ANSWERS_FOR_discussions ITS_ROWS

#include "node/apps/app.h"
#include "node/apps/discussions/engine/comments/comment_news.h"
#include "node/apps/discussions/engine/comments/onward.h"
#include "node/apps/discussions/engine/comments/remarks.h"
#include "node/apps/discussions/engine/news/happenings.h"
#include "node/apps/discussions/engine/news/just_ended.h"
#include "node/apps/discussions/engine/news/news.h"
#include "node/apps/discussions/engine/news/stakes.h"
#include "node/apps/discussions/engine/objections/objection_matters.h"
#include "node/apps/discussions/engine/objections/own_objections.h"
#include "node/apps/discussions/requests.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/operation/migrations/passes.h"
#include "node/hook/hook_state.h"
#include "node/refusals/refusal.h"
#include "node/store/keys.h"

#define REQUEST_ROWS "node/apps/discussions/requests.h"
#include "node/engine/request_table.h"

extern const struct hook_part hooks_of_news[];
extern const struct search_part search_objections;
extern const struct refusal_row refusals_of_discussions[];

static const struct person_answer person_answers[] = {
    {"who has read which news", .gap = "letter.missed.staff", ANSWER_FACTS(FACT_NEWS_READ)},
    {"hashes of comments and happenings", .gap = "letter.missed.hashes", ANSWER_ROWS(ROW_HAPPENING, ROW_REMARK)},
    {"the pass over old comments", ANSWER_ROWS(ROW_REMARKS_UNLISTED)},
    {},
};

static const struct module modules[] = {
    {.name = "own objections", .behind = "never-block edition", STATE(own_objections), .work = own_objections_work},
    {.name = "stakes", .behind = "cases at all nodes", STATE(stakes), .free = stakes_free},
    {.name = "happenings",
     STATE(happenings),
     .load = happenings_load,
     .free = happenings_free,
     .work = happenings_work,
     .arrived = happenings_arrived,
     .withdrawn = happenings_withdrawn,
     .news = happenings_news},
    {.name = "just ended",
     .behind = "ends of what is filed",
     STATE(just_ended),
     .free = just_ended_free,
     .withdrawn = just_ended_note,
     .hidden = just_ended_note},
    {.name = "news of exchanges", .news = exchange_news},
    {.name = "objections",
     .behind = "additions",
     STATE(open_objections),
     .free = open_objections_free,
     .arrived = open_objections_arrived,
     .withdrawn = open_objections_withdrawn,
     .hidden = open_objections_withdrawn,
     .matters = objection_matters},
    {.name = "remarks",
     STATE(remarks),
     .load = remarks_load,
     .free = remarks_free,
     .work = remarks_work,
     .arrived = remarks_arrived,
     .withdrawn = remarks_withdrawn,
     .hidden = remarks_withdrawn,
     .news = remarks_news,
     .pass = &(const struct pass){ROW_REMARKS_UNLISTED, 1, remarks_take_up}},
    {},
};

static const struct message_type messages[] = {
    {COMMENT_FATE_TYPE, onward_fate_take, false, GOES_TO_FULL},
    {},
};

extern const struct command cmd_comment, cmd_topic, cmd_objection, cmd_news, cmd_sighting;
static const struct command *const commands[] = {&cmd_comment, &cmd_topic, &cmd_objection, &cmd_news, &cmd_sighting, nullptr};

extern const struct api_subject api_comments, api_topics, api_news;
static const struct api_subject *const api[] = {&api_comments, &api_topics, &api_news, nullptr};

/* clang-format off */
APP(discussions,
    person = person_answers,
    grants = NONE("it gives nobody access"),
    backup = NONE("all that it keeps is in the store"),
    status = NONE("it reports by matters"),
    metrics = NONE("it has no figures of its own"),
    .modules = modules,
    .requests = request_rows,
    .messages = messages,
    .refusals = refusals_of_discussions,
    .commands = commands,
    .search = &search_objections,
    .api = api,
    .hooks = hooks_of_news);
/* clang-format on */
