/* The level "blocking" (modules.c): who reads, and what a reader may block: quarantine, verdicts, sources. */
#include "node/engine/modules.h"

#include "node/engine/operation/accounts/sso_logins.h"
#include "node/engine/holdings/blocking/blocklists.h"
#include "node/engine/holdings/blocking/lifted.h"
#include "node/engine/holdings/blocking/neverblock_edition.h"
#include "node/engine/holdings/blocking/overrules.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/engine/holdings/blocking/quarantine.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/engine/sharing/ingest/tallies.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/holdings/objects/list_note.h"
#include "node/engine/sharing/passing/corrections.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/siblings/shared_neverblock.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/group_names.h"
#include "node/engine/serving/query/consumers.h"
#include "node/engine/serving/query/fetch.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/engine/sharing/sources/seen_here.h"
#include "node/engine/sharing/sources/sources.h"

const struct module modules_blocking[] = {
    {.name = "accounts", LATE_STATE(accounts), .load = accounts_load, .free = accounts_free},
    {.name = "single sign-on", STATE(sso_logins)},
    {.name = "subscriptions", STATE(subscriptions), .load = subscriptions_load, .free = subscriptions_free},
    {.name = "group names", .load = group_names_load},
    {.name = "group names in filters", .load = subscriptions_groups_load},
    {.name = "consumers", STATE(consumers), .load = consumers_load, .free = consumers_free, .stored = acknowledge_stored},
    {.name = "quarantine",
     STATE(quarantine),
     .load = quarantine_load,
     .free = quarantine_free,
     .work = quarantine_pump,
     .arrived = quarantine_arrived,
     .page_arrived = quarantine_stored,
     .withdrawn = quarantine_withdrawn,
     .matters = quarantine_matters},
    {.name = "benign verdicts and revocations",
     STATE(overrules),
     .load = overrules_load,
     .free = overrules_free,
     .work = overrules_work,
     .withdrawn = overrules_withdrawn,
     .hidden = overrules_withdrawn},
    {.name = "shared never-block entries", STATE(shared_neverblock), .work = shared_neverblock_work},
    {.name = "never-block edition", STATE(neverblock_edition), .free = neverblock_edition_drop},
    {.name = "own word",
     STATE(own_word),
     .load = own_word_load,
     .free = own_word_free,
     .work = own_word_work,
     .arrived = own_word_arrived,
     .withdrawn = own_word_withdrawn,
     .hidden = own_word_withdrawn},
    {.name = "partners' lists", STATE(partner_lists), .load = partner_lists_load, .free = partner_lists_free},
    {.name = "stale reports", STATE(stale), .work = stale_work},
    {.name = "lifted blocks", STATE(lifted), .load = lifted_load, .free = lifted_free, .work = lifted_work},
    {.name = "blocklists", STATE(blocklists), .free = blocklists_free, .work = blocklists_work, .stored = blocklists_stored},
    {.name = "tallies",
     LATE_STATE(tallies),
     .load = tallies_load,
     .free = tallies_free,
     .work = tallies_work,
     .busy = tallies_busy,
     .withdrawn = tallies_withdrawn},
    {.name = "corrections",
     STATE(corrections),
     .load = corrections_load,
     .free = corrections_free,
     .work = corrections_work,
     .arrived = corrections_arrived,
     .withdrawn = corrections_withdrawn,
     .matters = corrections_matters,
     CLIENT(correcting),
     .left = correcting_left},
    {.name = "re-shares", .work = reshare_pump, .withdrawn = reshare_withdrawn},
    {.name = "sightings", .work = sightings_pump},
    {.name = "sources",
     LATE_STATE(sources),
     .load = sources_load,
     .free = sources_free,
     .work = sources_work,
     .withdrawn = sources_withdrawn},
    {.name = "renewals", LATE_STATE(renewals), .load = renewals_load, .free = renewals_free, .work = renewals_work},
    {.name = "seen here", STATE(seen_here)},
    {0},
};
