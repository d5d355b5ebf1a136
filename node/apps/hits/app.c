/* Hit/no-hit: blind questions to a partner or a community, and deconfliction. */
#define ANSWERS_FOR_hits ITS_ROWS

#include "gossip/statements/offer.h"
#include "node/access/access_files.h"
#include "node/apps/app.h"
#include "node/apps/hits/engine/alarm_rows.h"
#include "node/apps/hits/engine/answerer.h"
#include "node/apps/hits/engine/answering.h"
#include "node/apps/hits/engine/asking.h"
#include "node/apps/hits/engine/deconflict.h"
#include "node/apps/hits/engine/filters.h"
#include "node/apps/hits/engine/finds.h"
#include "node/apps/hits/engine/hit_ask.h"
#include "node/apps/hits/engine/hit_budgets.h"
#include "node/apps/hits/engine/hit_lists.h"
#include "node/apps/hits/engine/keyless.h"
#include "node/apps/hits/engine/listings.h"
#include "node/apps/hits/engine/offer_ask.h"
#include "node/apps/hits/engine/offer_grants.h"
#include "node/apps/hits/engine/offers.h"
#include "node/apps/hits/engine/tag_lists.h"
#include "node/apps/hits/requests.h"
#include "node/cmd/cli/command.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/case_grants.h"
#include "node/engine/sharing/siblings/grant_kinds.h"
#include "node/refusals/refusal.h"
#include "node/store/keys.h"

#define REQUEST_ROWS "node/apps/hits/requests.h"
#include "node/engine/request_table.h"

extern const struct search_part search_in_community;
extern const struct refusal_row refusals_of_hits[];

static const struct person_answer person_answers[] = {
    {"blind questions", offers_person, "letter.missed.hits", .behind = "legal holds",
     ANSWER_ROWS(ROW_CASE_ROW, ROW_HIT_HEARD, ROW_HIT_ASKED)},
    {"titles of listed cases", .gap = "letter.missed.titles", ANSWER_SETTINGS(ACCESS_LISTING)},
    {"offers to communities", .gap = "letter.missed.settings", ANSWER_SETTINGS(ACCESS_OFFER)},
    {"budgets, and the node that answers", ANSWER_ROWS(ROW_HIT_ANSWERER, ROW_HIT_SPENT, ROW_OFFER_SPENT),
     ANSWER_SETTINGS(ACCESS_ANSWERER)},
    {},
};

static const struct module modules[] = {
    {.name = "node that answers hit/no-hit",
     .behind = "siblings' work",
     STATE(answerer),
     .load = answerer_load,
     .work = answerer_work},
    {.name = "listed cases", STATE(listings), .free = listings_free, .work = listings_work, .matters = listings_matters},
    {.name = "values without keys",
     STATE(keyless),
     .free = keyless_free,
     .work = keyless_work,
     .busy = keyless_busy,
     .matters = keyless_matters},
    {.name = "lists of hit/no-hit", STATE(hit_lists), .free = hit_lists_free, .work = hit_lists_work},
    {.name = "offers to communities",
     STATE(offers),
     .free = offers_free,
     .work = offers_work,
     .arrived = offers_arrived,
     .withdrawn = offers_withdrawn,
     .hidden = offers_withdrawn,
     CLIENT(offer_count),
     .left = offer_ask_left},
    {.name = "tags of hit/no-hit",
     STATE(tag_lists),
     .work = tag_lists_work,
     .key_tag = KEY_TAG_FILTER,
     .key_signed = tag_lists_signed},
    {.name = "budgets of hit/no-hit",
     STATE(hit_budgets),
     .load = hit_budgets_load,
     .free = hit_budgets_free,
     .work = hit_budgets_work,
     .matters = hit_budgets_matters},
    {.name = "answers of hit/no-hit", STATE(answering), .free = answering_free, .work = answering_work},
    {.name = "partners' filters", STATE(filters), .free = filters_free, .work = filters_work},
    {.name = "blind questions",
     STATE(asking),
     .free = asking_free,
     .work = asking_work,
     .due_ms = hit_ask_due_ms,
     CLIENT(hit_waiting)},
    {.name = "deconfliction", STATE(deconflict), .free = deconflict_free, .work = deconflict_work},
    {.name = "hits", STATE(finds), .free = finds_free, .work = finds_work, .matters = finds_matters},
    {.name = "alarms of incidents",
     STATE(alarm_rows),
     .free = alarm_rows_free,
     .work = alarm_rows_work,
     .matters = alarm_rows_matters},
    {},
};

static const struct message_type messages[] = {
    {HIT_QUESTION_TYPE, answering_question, true, GOES_TO_FULL},
    {HIT_ANSWER_TYPE, asking_answer, true, GOES_TO_FULL},
    {HIT_FETCH_TYPE, answering_fetch, true, GOES_TO_FULL},
    {HIT_TAGS_TYPE, filters_part, true, GOES_TO_FULL},
    {HIT_NEWS_TYPE, deconflict_news, true, GOES_TO_FULL},
    {OFFER_QUESTION_TYPE, answering_member_question, true, GOES_TO_FULL},
    {OFFER_ANSWER_TYPE, asking_member_answer, true, GOES_TO_FULL},
    {OFFER_FETCH_TYPE, answering_member_fetch, true, GOES_TO_FULL},
    {OFFER_NEWS_TYPE, offers_news, true, GOES_TO_FULL},
    {},
};

static bool offer_good(struct bytes key, struct bytes) { return key.size == HASH_BYTES; }

static const struct grant_kind grants[] = {
    {ACCESS_OFFER, "offer", HASH_BYTES, offer_grant_name, grant_whole_back, .describe = offer_grant_describe,
     .well_formed = offer_good},
    {ACCESS_LISTING, "listing", sizeof(struct case_grant_key), listing_grant_name, grant_whole_back, listing_grant_state,
     listing_grant_impose, listing_grant_describe},
    {},
};

extern const struct command cmd_hit;
static const struct command *const commands[] = {&cmd_hit, nullptr};

/* clang-format off */
APP(hits,
    person = person_answers,
    grants = grants,
    backup = NONE("all that it keeps is in the store"),
    status = NONE("it reports by matters"),
    metrics = NONE("it has no figures of its own"),
    .modules = modules,
    .requests = request_rows,
    .messages = messages,
    .refusals = refusals_of_hits,
    .commands = commands,
    .search = &search_in_community);
/* clang-format on */
