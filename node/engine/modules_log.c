/* The level "log" (modules.c): what this node writes to its log, and what it lacks of other logs. */
#include "node/engine/modules.h"

#include "node/engine/sharing/carriers/carrier_choice.h"
#include "node/engine/sharing/carriers/carriers_tell.h"
#include "node/engine/sharing/carriers/custody.h"
#include "node/engine/sharing/carriers/handing.h"
#include "node/engine/sharing/delivery/delivery.h"
#include "node/engine/sharing/ingest/reader.h"
#include "node/engine/base/ownlog/prekeys.h"
#include "node/engine/base/ownlog/say.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/restoring/briefing.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/sharing/restoring/lost_epochs.h"
#include "node/engine/sharing/restoring/recovery.h"
#include "node/engine/sharing/restoring/unfetched.h"
#include "node/engine/sharing/restoring/copies.h"

const struct module modules_log[] = {
    {.name = "delivery", STATE(delivery), .free = delivery_free, .trust_changed = owed_again},
    {.name = "outbox", STATE(outbox), .load = outbox_load, .free = outbox_free, .due_ms = outbox_due_ms, .stored = outbox_stored},
    {.name = "statements", STATE(statements), .load = statement_load, .free = statement_free, .arrived = statement_arrived},
    {.name = "statements over links", LATE_STATE(says), .load = say_load, .free = say_free, .work = say_work, .stored = say_stored},
    {.name = "carriers",
     STATE(carrier_choice),
     .load = carrier_choice_load,
     .work = carrier_choice_work,
     .matters = carriers_matters},
    {.name = "handing to carriers", STATE(handing), .load = handing_load, .free = handing_free, .work = handing_work},
    {.name = "custody", STATE(custody), .work = custody_work},
    {.name = "prekeys", STATE(prekeys), .load = prekeys_load},
    {.name = "late epochs",
     STATE(late_epochs),
     .load = late_epochs_load,
     .work = late_epochs_work,
     .epoch_known = late_epochs_tried},
    {.name = "reading again", .work = reader_reread},
    {.name = "heirs of lost nodes", .load = heirs_load, .work = heirs_work},
    {.name = "gaps", STATE(gaps), .load = gaps_load, .free = gaps_free, .work = gaps_work, .matters = gaps_matters},
    {.name = "unfetched", STATE(unfetched), .load = unfetched_load, .free = unfetched_free, .work = unfetched_work},
    {.name = "copies", STATE(copies)},
    {.name = "recovery", STATE(recovery)},
    {.name = "briefing", STATE(briefing), .matters = briefing_matters},
    {.name = "lost epochs", .load = lost_epochs_load, .work = lost_epochs_work, .matters = lost_epochs_matters},
    {0},
};
