/* The level "service" (modules.c): requests of local clients, the ledger, reading new entries, and the node's health. */
#include "node/engine/operation/migrations/event_import.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/modules.h"

#include "node/engine/operation/accounts/tool_losses.h"
#include "node/engine/operation/backups/backups.h"
#include "node/engine/base/policy/earlier_tools.h"
#include "node/engine/sharing/editions/edition.h"
#include "node/engine/law/erasure/erase.h"
#include "node/engine/operation/health/allowances.h"
#include "node/engine/operation/health/node_matters.h"
#include "node/engine/operation/health/root_keys.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/serving/publications/asking.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/serving/publications/whole_recall.h"
#include "node/engine/sharing/publish/held_posts.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/publish/recall_job.h"
#include "node/engine/sharing/publish/rechecks.h"
#include "node/engine/serving/query/arrival.h"
#include "node/engine/serving/query/blocklist_ask.h"
#include "node/engine/serving/query/fetch.h"
#include "node/engine/serving/query/listed.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/search.h"
#include "node/engine/serving/query/selection_flaws.h"
#include "node/engine/serving/query/text_index_make.h"
#include "node/engine/serving/query/watch.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/operation/repair/consistency.h"
#include "node/engine/operation/repair/losses.h"
#include "node/engine/operation/repair/scrub.h"
#include "node/engine/base/runtime/health.h"
#include "node/engine/second_person.h"
#include "node/engine/sharing/trust/courier.h"

const struct module modules_service[] = {
    {.name = "publications", .load = event_import, CLIENT(publishing), .left = publish_left},
    {.name = "rechecks of events", STATE(rechecks), .work = rechecks_work},
    {.name = "register of publications",
     STATE(registry),
     .free = register_free,
     .work = register_work,
     CLIENT(parts),
     .left = parts_left},
    {.name = "posts that wait for their files", STATE(held_posts), .work = held_posts_work, .free = held_posts_free},
    {.name = "recalls of publications",
     STATE(whole_recalls),
     .load = whole_recalls_load,
     .work = whole_recalls_work,
     .busy = publication_asking_busy,
     CLIENT(publication_asking),
     .left = publication_asking_end},
    {.name = "large recalls", STATE(recall_jobs), .load = recall_jobs_load, .work = recall_jobs_work},
    {.name = "editions",
     STATE(editions_open),
     .free = editions_free,
     .matters = edition_matters,
     CLIENT(edition),
     .left = edition_left},
    {.name = "erasures", CLIENT(erasure_asked), .left = ledger_erase_left},
    {.name = "consistency", CLIENT(verifying), .left = consistency_end},
    {.name = "queries", CLIENT(query_client), .left = query_left},
    {.name = "flaws of filters", STATE(selection_flaws), .matters = selection_flaws_matters},
    {.name = "searches", CLIENT(search_reply), .left = search_left},
    {.name = "fetches", CLIENT(fetch_client), .left = fetch_left},
    {.name = "replies with blocklists", CLIENT(blocklist_reply), .left = blocklist_ask_left, .due_ms = blocklist_ask_due_ms},
    {.name = "replies with the rows of lists", CLIENT(listed_reply), .left = listed_left},
    {.name = "index of texts", STATE(text_indexer), .work = text_indexer_work, .free = text_indexer_free},
    {.name = "watchers", CLIENT(watching), .work = watch_work},
    {.name = "ledger",
     STATE(ledger),
     .load = ledger_open,
     .due_ms = ledger_due_ms,
     .stored = ledger_stored,
     .free = ledger_shown_free,
     CLIENT(ledger_client),
     .left = ledger_left},
    {.name = "ledger witness", .work = witness_work},
    {.name = "retention", .load = retention_load},
    {.name = "reader",
     STATE(reader),
     .prepare = reader_init,
     .free = reader_free,
     .work = reader_work,
     .epoch_known = reader_released},
    {.name = "node", .matters = node_matters},
    {.name = "earlier tools",
     STATE(earlier_tools),
     .load = earlier_tools_load,
     .free = earlier_tools_free,
     .matters = tool_losses_matters},
    {.name = "second person", .matters = second_person_matters},
    {.name = "partners' health", STATE(health_watch), .work = health_work, CLIENT(reach_asking)},
    {.name = "scrub",
     STATE(scrub),
     .load = scrub_load,
     .free = scrub_free,
     .work = scrub_work,
     .matters = scrub_matters,
     CLIENT(scrub_asking)},
    {.name = "backups",
     STATE(backups),
     .load = backups_load,
     .free = backups_free,
     .work = backups_work,
     .matters = backups_matters,
     CLIENT(backups_asking)},
    {.name = "losses",
     STATE(losses),
     .load = losses_load,
     .free = losses_free,
     .work = losses_work,
     .arrived = losses_arrived,
     .matters = losses_matters},
    {.name = "courier",
     STATE(courier),
     .load = courier_load,
     .free = courier_free,
     .work = courier_work,
     .matters = courier_matters},
    {.name = "root keys", STATE(root_keys), .matters = root_keys_matters},
    {.name = "allowances", STATE(allowances), .load = allowances_load, .work = allowances_work, .matters = allowances_matters},
    {0},
};
