/* The level "cases" (modules.c): cases, what happens to the objects in them, and hit/no-hit. */
#include "node/engine/modules.h"

#include "node/engine/case_export/case_export.h"
#include "node/engine/cases/case_copies.h"
#include "node/engine/cases/case_holds.h"
#include "node/engine/cases/case_rows.h"
#include "node/engine/cases/case_sync.h"
#include "node/engine/cases/cases.h"
#include "node/engine/cases/meetings.h"
#include "node/engine/cases/tags.h"
#include "node/engine/files/file_texts.h"
#include "node/engine/hits/answerer.h"
#include "node/engine/hits/answering.h"
#include "node/engine/hits/asking.h"
#include "node/engine/hits/deconflict.h"
#include "node/engine/hits/filters.h"
#include "node/engine/hits/finds.h"
#include "node/engine/hits/hit_ask.h"
#include "node/engine/hits/hit_lists.h"
#include "node/engine/hits/keyless.h"
#include "node/engine/hits/listings.h"
#include "node/engine/hits/offer_ask.h"
#include "node/engine/news/filed.h"
#include "node/engine/news/happenings.h"
#include "node/engine/news/just_ended.h"
#include "node/engine/news/news.h"
#include "node/engine/news/stakes.h"
#include "node/engine/query/tags_ask.h"
#include "node/engine/siblings/case_grants.h"
#include "node/engine/siblings/decisions.h"

const struct module modules_cases[] = {
    {.name = "retention of cases", STATE(case_expiry), .work = cases_expire, .matters = cases_expiry_matters},
    {.name = "rows of tags", STATE(tag_rows)},
    {.name = "cases", STATE(case_rows), .load = case_rows_load, .free = case_rows_free, .work = case_rows_work},
    {.name = "texts of files",
     STATE(file_texts),
     .load = file_texts_load,
     .free = file_texts_free,
     .work = file_texts_work,
     .arrived = file_texts_arrived,
     .withdrawn = file_texts_withdrawn,
     .hidden = file_texts_withdrawn},
    {.name = "holds on own records", .work = case_holds_work, .busy = case_holds_busy},
    {.name = "copies in cases",
     STATE(case_copies),
     .free = case_copies_free,
     .work = case_copies_work,
     .arrived = case_copies_arrived,
     .withdrawn = case_copies_withdrawn,
     .hidden = case_copies_withdrawn},
    {.name = "tags", STATE(tags), .free = tags_free, .work = tags_work, .withdrawn = tags_withdrawn, .hidden = tags_withdrawn},
    {.name = "changes of tags", CLIENT(tags_asked), .left = tags_ask_left},
    {.name = "exports of cases", CLIENT(case_export_asked), .left = case_export_left},
    {.name = "tags at all nodes", STATE(tag_sync)},
    {.name = "cases at all nodes",
     STATE(case_sync),
     .load = case_sync_load,
     .free = case_sync_free,
     .work = case_sync_work,
     .matters = case_sync_matters},
    {.name = "stakes", STATE(stakes), .free = stakes_free},
    {.name = "happenings",
     STATE(happenings),
     .load = happenings_load,
     .free = happenings_free,
     .work = happenings_work,
     .arrived = happenings_arrived,
     .withdrawn = happenings_withdrawn,
     .news = happenings_news},
    {.name = "ends of what is filed",
     STATE(filed),
     .free = filed_free,
     .work = filed_work,
     .arrived = filed_arrived,
     .withdrawn = filed_withdrawn,
     .news = filed_news},
    {.name = "just ended", STATE(just_ended), .free = just_ended_free, .withdrawn = just_ended_note, .hidden = just_ended_note},
    {.name = "news of exchanges", .news = exchange_news},
    {.name = "meetings",
     STATE(meetings),
     .free = meetings_free,
     .work = meetings_work,
     .busy = meetings_busy,
     .withdrawn = meetings_withdrawn,
     .matters = meetings_matters},
    {.name = "origins of changes to cases", STATE(case_grants), .load = case_grants_load, .work = case_grants_work},
    {.name = "siblings' work", STATE(sibling_counts), .arrived = decisions_arrived, .work = decisions_work},
    {.name = "node that answers hit/no-hit", STATE(answerer), .load = answerer_load, .work = answerer_work},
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
    {.name = "tags of hit/no-hit", STATE(tag_lists), .work = tag_lists_work},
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
    {0},
};
