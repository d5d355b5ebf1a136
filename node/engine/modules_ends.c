/* The level "ends" (modules.c): recalls, holds and the other ends of objects, with the keys that seal a replacement. */
#include "node/engine/modules.h"

#include "node/engine/law/evidence/evidence.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/ownlog/pair_texts.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/ownlog/preshared.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/policy/preshared_keys.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/sharing/publish/recall_ask.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/holdings/recall/ends/secondhand.h"
#include "node/engine/holdings/recall/holds/holds.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/sharing/trust/preshared_ask.h"
#include "node/engine/sharing/trust/sealing_matters.h"

const struct module modules_ends[] = {
    {.name = "withdraw",
     STATE(recalls),
     .load = recall_due_load,
     .work = withdraw_pump,
     .stored = withdraw_stored,
     .free = recalls_free,
     CLIENT(recall_asked),
     .left = recall_ask_left},
    {.name = "index of holds", STATE(hold_index), .free = hold_index_free},
    {.name = "standing holds",
     STATE(standing_holds),
     .load = standing_holds_load,
     .free = standing_holds_free,
     .work = standing_holds_work,
     .busy = standing_holds_busy,
     .matters = hold_matters},
    {.name = "ends of objects", STATE(end_table), .load = ends_load, .free = ends_free, .work = ends_work},
    {.name = "held versions",
     STATE(stored_cache),
     .free = stored_cache_free,
     .work = stored_cache_age,
     .stored = stored_cache_committed},
    {.name = "recalls of lost nodes' objects", .load = lost_recall_load, .work = lost_recall_work, .found = lost_recall_found},
    {.name = "expiry", .work = expiry_pump},
    {.name = "ML-KEM keys", STATE(kem_keys)},
    {.name = "pairs", STATE(pairs), .free = pairs_free},
    {.name = "ML-KEM ciphertexts", STATE(pair_texts)},
    {.name = "proofs", STATE(proving)},
    {.name = "slots", STATE(slots), .matters = sealing_matters},
    {.name = "pre-shared keys", STATE(preshared), .free = preshared_free, .work = preshared_work, .matters = preshared_matters},
    {.name = "ending",
     STATE(ending),
     .load = ending_load,
     .free = ending_free,
     .work = ending_work,
     .arrived = ending_arrived,
     .found = ending_arrived},
    {.name = "second-hand", .arrived = secondhand_arrived, .found = secondhand_found, .recalled = secondhand_recalled},
    {.name = "objects that have left lists", STATE(left), .work = left_work, .free = left_free},
    {.name = "recalls of other nodes",
     STATE(awaited),
     .load = awaited_load,
     .free = awaited_free,
     .work = awaited_work,
     .recalled = awaited_recalled,
     .matters = awaited_matters},
    {0},
};
