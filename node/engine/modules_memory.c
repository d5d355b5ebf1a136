/* The level "memory" (modules.c): whether this node was restored, and the facts that all nodes of the agency hold alike. */
#include "node/engine/modules.h"

#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/sharing/restoring/restored.h"
#include "node/engine/base/runtime/list_rows.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/memory/guest_address.h"

const struct module modules_memory[] = {
    {.name = "restored",
     STATE(restored),
     .load = restored_load,
     .free = restored_free,
     .work = restored_work,
     .matters = restored_matters},
    {.name = "readers of epochs", STATE(sent_epochs), .work = sent_work},
    {.name = "memory",
     STATE(memory),
     .load = learners_load,
     .free = memory_free,
     .work = memory_work,
     .busy = memory_busy,
     .stored = memory_stored},
    {.name = "memory at all nodes",
     STATE(memory_sync),
     .load = memory_sync_load,
     .work = memory_sync_work,
     .matters = memory_sync_matters},
    {.name = "lists", STATE(list_rows), .load = list_facts_load, .free = list_facts_free},
    {.name = "blocks of lists", STATE(list_blocks)},
    {.name = "guests", STATE(guest_rows), .load = principals_guests, .free = guest_rows_free},
    {.name = "guests of blocks", STATE(guest_blocks), .free = guest_blocks_free},
    {0},
};
