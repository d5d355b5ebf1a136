/* The level "community" (modules.c): what people say about objects, new partners, and the tools that the node drives. */
#include "node/engine/base/policy/constituents.h"
#include "node/engine/modules.h"

#include "node/engine/sharing/exchange/draft.h"
#include "node/engine/sharing/community/following.h"
#include "node/engine/sharing/community/group_returns.h"
#include "node/engine/sharing/community/handovers.h"
#include "node/engine/sharing/community/told.h"
#include "node/engine/sharing/exchange/sharing_matters.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/sharing/inquiries/lapses.h"
#include "node/engine/sharing/inquiries/police_hidden.h"
#include "node/engine/sharing/inquiries/sighting_published.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/law/nodes/ledger_look.h"
#include "node/engine/law/nodes/questions.h"
#include "node/engine/sharing/publish/notified_hosts.h"
#include "node/engine/sharing/publish/restrictions.h"
#include "node/engine/sharing/siblings/bonds.h"
#include "node/engine/holdings/objects/personal.h"
#include "node/engine/base/policy/constituency.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/base/policy/profile_rows.h"
#include "node/engine/law/privacy/erase_order.h"
#include "node/engine/law/privacy/privacy_find.h"
#include "node/engine/serving/publications/additions.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/serving/tools/fetcher.h"
#include "node/engine/serving/tools/hooks.h"
#include "node/engine/sharing/trust/dials.h"
#include "node/engine/sharing/trust/foreign_records.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/engine/sharing/trust/invitations.h"
#include "node/engine/sharing/trust/joining.h"

const struct module modules_community[] = {
    {.name = "personal data", .withdrawn = personal_withdrawn},
    {.name = "published sightings", .arrived = sighting_published_arrived, .withdrawn = sighting_published_withdrawn},
    {.name = "alerts", .arrived = alert_arrived, .withdrawn = alert_withdrawn, .matters = alert_matters},
    {.name = "lapses",
     STATE(lapses),
     .free = lapses_free,
     .work = lapses_work,
     .arrived = lapses_arrived,
     .withdrawn = lapses_withdrawn,
     .matters = lapses_matters},
    {.name = "hidden police data",
     STATE(police_seen),
     .load = police_seen_load,
     .arrived = police_seen_arrived,
     .matters = police_hidden_matters},
    {.name = "additions", .arrived = additions_arrived, .withdrawn = additions_withdrawn},
    {.name = "drafts", CLIENT(draft_reply), .left = draft_left},
    {.name = "constituents", STATE(constituents), .free = constituents_free},
    {.name = "bonds", STATE(bonds), .arrived = bonds_arrived, .work = bonds_work},
    {.name = "restrictions", .withdrawn = restrictions_withdrawn, .hidden = restrictions_withdrawn},
    {.name = "notified hosts", STATE(notified_hosts)},
    {.name = "retention of requests", STATE(inquiry_keeping), .work = inquiry_keep_work},
    {.name = "unsent messages about requests", STATE(unsent), .free = unsent_free, .work = unsent_work},
    {.name = "words about requests", .work = inquiry_words_pump},
    {.name = "trust", STATE(foreign_records), .load = foreign_records_load, .free = foreign_records_free, .matters = trust_matters},
    {.name = "introductions",
     LATE_STATE(introductions),
     .load = introductions_load,
     .free = introductions_free,
     .work = introductions_work,
     .matters = introductions_matters},
    {.name = "profiles", STATE(profile_rows), .load = profiles_load, .free = profiles_free},
    {.name = "constituency", STATE(constituency), .load = constituency_read, .free = constituency_free},
    {.name = "what members were told", STATE(told_rows), .load = told_load, .free = told_free},
    {.name = "hand-overs",
     STATE(handovers),
     .load = handovers_load,
     .free = handovers_free,
     .work = handovers_work,
     .arrived = handovers_arrived},
    {.name = "groups after a theft", STATE(group_returns), .work = group_returns_work},
    {.name = "following", STATE(following), .free = following_free, .work = following_work, .matters = community_matters},
    {.name = "members left out",
     STATE(omitted),
     .load = omitted_load,
     .free = omitted_free,
     .work = omitted_work,
     .matters = omitted_matters},
    {.name = "invitation", LATE_STATE(invitation), .work = invitation_work, .free = invitation_free, .matters = invitation_matters},
    {.name = "dials", STATE(dials), .work = dials_work, .free = dials_free},
    {.name = "joining", STATE(joining), .work = joining_work, .free = joining_free},
    {.name = "questions to other nodes",
     LATE_STATE(questions),
     .load = questions_load,
     .free = questions_free,
     .work = questions_work,
     .due_ms = questions_due_ms,
     .matters = questions_matters},
    {.name = "answers on personal data", STATE(person_data), .load = person_answers_load},
    {.name = "erasures of the console", CLIENT(erase_ordered), .left = erase_order_left},
    {.name = "search for a person", CLIENT(privacy_asked), .left = privacy_left},
    {.name = "ledger check for the console", CLIENT(own_check), .left = own_check_left},
    {.name = "fetched lists", STATE(fetched_lists), .load = fetched_lists_load, .free = fetched_lists_free},
    {.name = "fetcher", STATE(fetcher), .work = fetcher_work, .left = fetcher_left, .matters = fetcher_matters},
    {.name = "hooks", STATE(hook_desk), CLIENT(hook_client), .left = hooks_leave},
    {0},
};
