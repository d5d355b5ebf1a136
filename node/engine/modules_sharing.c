/* The level "sharing" (modules.c): groups, agreements, exchanges with partners, and the records that siblings share. */
#include "node/engine/modules.h"

#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/sharing/delivery/no_room.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/sharing_matters.h"
#include "node/engine/sharing/exchange/traces.h"
#include "node/engine/sharing/groups/group_errands.h"
#include "node/engine/operation/health/node_matters.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/serving/matters/matters.h"
#include "node/engine/base/memory/siblings.h"
#include "node/engine/operation/migrations/old_copies.h"
#include "node/engine/operation/migrations/kept_labels.h"
#include "node/engine/operation/migrations/left_weak.h"
#include "node/engine/operation/migrations/passes.h"
#include "node/engine/holdings/objects/old_warnings.h"
#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/holdings/objects/share_verdicts.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/passing/permission_carry.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/barred.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/policy/places.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/holdings/recall/withdrawals/visibility.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/sharing/siblings/access_room.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/sharing/siblings/two_persons.h"
#include "node/engine/sharing/siblings/unapplied.h"
#include "node/engine/serving/tools/post_store.h"

const struct module modules_sharing[] = {
    {.name = "groups",
     STATE(groups),
     .load = groups_load,
     .free = groups_free,
     .work = groups_pump,
     .arrived = groups_arrived,
     .matters = group_matters},
    {.name = "carried names", STATE(carried), .free = carried_free},
    {.name = "ends of groups", STATE(group_errands), .free = group_errands_free},
    {.name = "post status",
     STATE(post_store),
     .load = post_store_load,
     .free = post_store_free,
     .stored = post_store_stored,
     CLIENT(post_waiting)},
    {.name = "agreements", STATE(agreements), .load = agreements_load, .free = agreements_free, .matters = agreement_matters},
    {.name = "room", STATE(no_room), .load = places_load, .free = places_free, .work = no_room_work, .matters = no_room_matters},
    {.name = "common records", .load = common_records_load, .free = common_records_free},
    {.name = "owed", STATE(owed), .matters = delivery_matters},
    {.name = "copies of earlier releases", STATE(old_copies), .load = old_copies_load, .work = old_copies_work},
    {.name = "passes after an upgrade", STATE(passes), .load = passes_load, .work = passes_work},
    {.name = "warnings of earlier releases", STATE(old_warnings)},
    {.name = "labels of kept objects",
     STATE(kept_labels),
     .load = kept_labels_load,
     .free = kept_labels_free,
     .work = kept_labels_work},
    {.name = "objects that left under weak labels",
     STATE(left_weak),
     .load = left_weak_load,
     .free = left_weak_free,
     .work = left_weak_work,
     .withdrawn = left_weak_withdrawn,
     .hidden = left_weak_withdrawn,
     .matters = left_weak_matters},
    {.name = "revocation", .work = revocation_pump},
    {.name = "revoked nodes", STATE(node_cuts)},
    {.name = "visibility", STATE(tombstones), .work = visibility_pump, .free = tombstones_free},
    {.name = "never-block list",
     STATE(neverblock),
     .prepare = neverblock_load,
     .work = neverblock_pump,
     .matters = neverblock_matters,
     .free = neverblock_free},
    {.name = "permissions", STATE(permission_rows)},
    {.name = "shares", STATE(share_rows)},
    {.name = "verdicts on shares", STATE(share_verdicts), .free = share_verdicts_free},
    {.name = "sightings of objects", STATE(sighting_rows)},
    {.name = "requests for information", STATE(inquiry_rows)},
    {.name = "alerts told of", STATE(alert_rows)},
    {.name = "alerts noted", STATE(noted_alert_rows)},
    {.name = "pins", STATE(pin_rows)},
    {.name = "users of all nodes", STATE(access_rows)},
    {.name = "stored alerts", .load = alerts_load},
    {.name = "exchange",
     STATE(exchanges),
     .load = exchange_load,
     .free = exchange_free,
     .withdrawn = inquiry_withdrawn,
     .recalled = reshare_recalled,
     .matters = exchange_matters},
    {.name = "permissions after a recall",
     STATE(permission_carry),
     .free = permission_carry_free,
     .work = permission_carry_work,
     .recalled = permission_carry_recalled},
    {.name = "derived rows",
     STATE(traces),
     .load = traces_load,
     .free = traces_free,
     .work = traces_work,
     .arrived = traces_arrived,
     .withdrawn = traces_withdrawn,
     .pass = &(const struct pass){ROW_DERIVED_AT, 2, traces_take_up}},
    {.name = "origins of grants", STATE(origins), .load = origins_load, .free = origins_free, .work = origins_work},
    {.name = "room for shared settings", STATE(access_room), .work = access_room_work},
    {.name = "bars", STATE(barred), .free = barred_free},
    {.name = "unapplied changes",
     STATE(unapplied),
     .load = unapplied_load,
     .free = unapplied_free,
     .work = unapplied_work,
     .matters = unapplied_matters},
    {.name = "suspended partners", STATE(suspended_partners)},
    {.name = "followed groups", STATE(follows), .free = follows_free},
    {.name = "suspensions",
     STATE(suspensions),
     .load = suspensions_load,
     .free = suspensions_free,
     .work = suspensions_work,
     .due_ms = suspensions_due_ms,
     .matters = suspensions_matters},
    {.name = "nodes that could be readers", STATE(slots_all)},
    {.name = "releases of own nodes", .matters = siblings_matters},
    {.name = "the running request", STATE(acting), CLIENT(acting_client)},
    {.name = "undeclared effects", STATE(undeclared_effects)},
    {.name = "two persons", STATE(two_persons), .load = two_persons_load, .matters = two_persons_matters},
    {.name = "acknowledgements", STATE(forgetting), .work = matters_forget},
    {0},
};
