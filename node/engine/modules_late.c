/* The level "late" (modules.c): the review of new pages, and what all other modules use. */
#include "node/engine/modules.h"

#include "node/engine/serving/publications/counts.h"
#include "node/engine/sharing/passing/kept_share.h"
#include "node/engine/holdings/blocking/weak_labels.h"
#include "node/engine/sharing/publish/kept_follow.h"
#include "node/engine/operation/api/idempotency.h"
#include "node/engine/sharing/delivery/makeup.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/objects/value_labels.h"
#include "node/engine/holdings/objects/valueids.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/ownlog/epochs.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/edited_policy.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/token_uses.h"
#include "node/engine/serving/query/turns.h"
#include "node/engine/serving/tools/reload.h"
#include "node/engine/holdings/recall/ends/narrow.h"
#include "node/engine/sharing/restoring/completing.h"
#include "node/engine/serving/tools/faded.h"
#include "node/engine/holdings/objects/guest_objects.h"
#include "node/engine/operation/accounts/guests_ask.h"

const struct module modules_late[] = {
    {.name = "turns", STATE(turns), .busy = turns_busy},
    {.name = "token uses", STATE(token_uses), .load = token_uses_load},
    {.name = "faded values", STATE(faded)},
    {.name = "idempotency", STATE(idempotency), .work = idempotency_work},
    {.name = "edited policy", STATE(edited_policy), .free = edited_policy_free, .work = reload_work},
    {.name = "principals", LATE_STATE(principals), .free = principals_free},
    {.name = "versions",
     STATE(value_labels),
     .prepare = versions_init,
     .free = versions_free,
     .busy = versions_busy,
     .arrived = versions_arrived},
    {.name = "counts of publications", /* after the versions, which tell it whether an id is new */
     STATE(counts),
     .load = counts_load,
     .work = counts_work,
     .arrived = counts_arrived,
     .withdrawn = counts_withdrawn,
     .hidden = counts_withdrawn},
    {.name = "weak labels", STATE(weak_labels)},
    {.name = "kept changes", /* after the versions, which tell it whether an id is new */
     STATE(kept_follow),
     .load = kept_follow_load,
     .free = kept_follow_free,
     .work = kept_follow_work,
     .arrived = kept_follow_arrived,
     .withdrawn = kept_follow_withdrawn},
    {.name = "kept shares", CLIENT(kept_sharing), .left = kept_sharing_left},
    {.name = "objects of guests",
     STATE(guest_shares),
     .free = guest_shares_free,
     .arrived = guest_objects_arrived,
     .withdrawn = guest_objects_withdrawn,
     CLIENT(guest_removal)},
    {.name = "addresses", STATE(addresses), .load = narrow_load, .free = addresses_free},
    {.name = "make-up",
     STATE(makeup),
     .load = makeup_load,
     .free = makeup_free,
     .work = makeup_work,
     .arrived = makeup_arrived,
     .recalled = makeup_recalled,
     .matters = makeup_matters},
    {.name = "completeness",
     STATE(completeness),
     .load = completing_load,
     .free = completing_free,
     .work = completing_work,
     .matters = completing_matters},
    {.name = "ids of values", STATE(valueids)},
    {.name = "publisher", STATE(publisher), .prepare = publisher_init, .free = publisher_free},
    {.name = "levels of nodes", STATE(node_levels), .free = node_levels_free},
    {.name = "epochs", STATE(epochs), .prepare = epochs_init, .free = epochs_free},
    {0},
};
