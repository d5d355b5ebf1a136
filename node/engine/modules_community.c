/* The level "community" (modules.c): what people say about objects, new partners, and the tools that the node drives. */
#include "node/engine/modules.h"

#include "node/engine/comments/comment_news.h"
#include "node/engine/comments/draft.h"
#include "node/engine/comments/remarks.h"
#include "node/engine/community/following.h"
#include "node/engine/community/group_returns.h"
#include "node/engine/community/handovers.h"
#include "node/engine/community/told.h"
#include "node/engine/constituents/disowned.h"
#include "node/engine/constituents/links.h"
#include "node/engine/exchange/sharing_matters.h"
#include "node/engine/inquiries/inquiries.h"
#include "node/engine/inquiries/inquiry_row.h"
#include "node/engine/inquiries/lapses.h"
#include "node/engine/inquiries/police_hidden.h"
#include "node/engine/inquiries/sighting_published.h"
#include "node/engine/inquiries/unsent.h"
#include "node/engine/ledger/person_data.h"
#include "node/engine/nodes/ledger_look.h"
#include "node/engine/nodes/questions.h"
#include "node/engine/notify/finding_index.h"
#include "node/engine/notify/finding_rows.h"
#include "node/engine/notify/host_index.h"
#include "node/engine/notify/host_waves.h"
#include "node/engine/notify/notifications.h"
#include "node/engine/publish/restrictions.h"
#include "node/engine/siblings/bonds.h"
#include "node/engine/notify/notified.h"
#include "node/engine/notify/notify_run.h"
#include "node/engine/objections/objection_matters.h"
#include "node/engine/objects/personal.h"
#include "node/engine/policy/constituency.h"
#include "node/engine/policy/fetched_lists.h"
#include "node/engine/policy/profile_rows.h"
#include "node/engine/privacy/erase_order.h"
#include "node/engine/privacy/privacy_find.h"
#include "node/engine/publications/additions.h"
#include "node/engine/publish/omitted.h"
#include "node/engine/routing/routing.h"
#include "node/engine/tools/fetcher.h"
#include "node/engine/tools/hooks.h"
#include "node/engine/trust/dials.h"
#include "node/engine/trust/foreign_records.h"
#include "node/engine/trust/introductions.h"
#include "node/engine/trust/invitations.h"
#include "node/engine/trust/joining.h"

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
    {.name = "objections",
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
     CLIENT(draft_reply),
     .left = draft_left},
    {.name = "constituents", STATE(constituents), .free = constituents_free},
    {.name = "table of constituents",
     STATE(constituents_watch),
     .load = constituents_read,
     .work = constituents_work,
     CLIENT(constituents_upload),
     .left = constituents_upload_left},
    {.name = "notifications",
     STATE(notifications),
     .load = notifications_load,
     .free = notifications_free,
     .work = notifications_work,
     .arrived = notifications_arrived,
     .withdrawn = notifications_withdrawn,
     .hidden = notifications_withdrawn,
     CLIENT(notifying),
     .left = notify_left,
     .matters = notifications_matters},
    {.name = "index of findings",
     STATE(finding_index),
     .load = finding_index_load,
     .free = finding_index_free,
     .work = finding_index_work,
     CLIENT(host_question),
     .left = host_waves_left},
    {.name = "constituents' links",
     STATE(constituent_links),
     .load = constituent_links_load,
     .free = constituent_links_free,
     .work = constituent_links_work},
    {.name = "constituents' mails", .work = constituent_mails_work, .matters = constituent_mails_matters},
    {.name = "constituents' answers",
     STATE(disowned_answers),
     .load = disowned_answers_load,
     .free = disowned_answers_free,
     .work = disowned_answers_work,
     .matters = disowned_answers_matters},
    {.name = "bonds", STATE(bonds), .arrived = bonds_arrived, .work = bonds_work},
    {.name = "restrictions", .withdrawn = restrictions_withdrawn, .hidden = restrictions_withdrawn},
    {.name = "notified hosts",
     STATE(notified_hosts),
     .load = host_index_load,
     .work = host_index_work,
     .arrived = host_index_arrived,
     .withdrawn = host_index_withdrawn},
    {.name = "findings", STATE(notified_sweeping), .work = notified_sweep, CLIENT(finding_marking), .left = finding_rows_left},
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
    {.name = "routing",
     STATE(routing),
     .free = routing_free,
     .work = routing_work,
     .arrived = routing_arrived,
     CLIENT(routing_upload),
     .left = routing_upload_left,
     .matters = routing_matters},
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
