/* The level "cases" (modules.c): own records, private tags and the texts of files. */
#include "node/engine/modules.h"

#include "node/engine/holdings/own_records/case_holds.h"
#include "node/engine/holdings/own_records/case_rows.h"
#include "node/engine/holdings/own_records/case_sync.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/own_records/tags.h"
#include "node/engine/law/files/file_texts.h"
#include "node/engine/serving/query/tags_ask.h"
#include "node/engine/sharing/siblings/case_grants.h"
#include "node/engine/sharing/siblings/decisions.h"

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
    {.name = "tags", STATE(tags), .free = tags_free, .work = tags_work, .withdrawn = tags_withdrawn, .hidden = tags_withdrawn},
    {.name = "changes of tags", CLIENT(tags_asked), .left = tags_ask_left},
    {.name = "tags at all nodes", STATE(tag_sync)},
    {.name = "cases at all nodes",
     STATE(case_sync),
     .load = case_sync_load,
     .free = case_sync_free,
     .work = case_sync_work,
     .matters = case_sync_matters},
    {.name = "origins of changes to cases", STATE(case_grants), .load = case_grants_load, .work = case_grants_work},
    {.name = "siblings' work", STATE(sibling_counts), .arrived = decisions_arrived, .work = decisions_work},
    {0},
};
