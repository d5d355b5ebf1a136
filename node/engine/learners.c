/* learners: the modules that act on each kind of fact in the agency's memory. */
#include "node/base/apps.h"
#include "node/engine/modules.h"

#include "node/engine/operation/backups/backups.h"
#include "node/engine/sharing/delivery/makeup.h"
#include "node/engine/sharing/exchange/traces.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/base/memory/sent.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/serving/publications/whole_recall.h"
#include "node/engine/sharing/publish/rechecks.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/holdings/recall/holds/standing_holds.h"
#include "node/engine/sharing/siblings/decisions.h"
#include "node/engine/base/memory/guest_address.h"

#include <threads.h>

/* Who is told when a sibling's fact of a kind has changed the agency's memory. */
static const struct memory_kind fact_kinds[] = {
    {MEMORY_END, ending_learned},
    {MEMORY_END_KEY, ending_learned},
    {MEMORY_END_OF_ONE, ending_learned},
    {MEMORY_END, backups_learned},
    {MEMORY_END_KEY, backups_learned},
    {MEMORY_END_OF_ONE, backups_learned},
    {FACT_RECALL, recall_due_learned},
    {FACT_HEIR, recall_due_heir},
    {FACT_RECEIPT, receipt_learned},
    {FACT_EPOCH, makeup_learned},
    {FACT_AUDIENCE, makeup_learned},
    {FACT_ADDRESS, makeup_addressed},
    {FACT_GUESTS, guest_address_learned},
    {FACT_SOURCE_ENDED, traces_learned},
    {FACT_LIST, list_facts_learned},
    {FACT_LIST_BLOCK, list_facts_learned},
    {FACT_EVENT, rechecks_learned},
    {FACT_STANDING_HOLD, standing_holds_learned},
    {FACT_PUBLICATION, register_learned},
    {FACT_PUBLICATION_PARTS, register_learned},
    {FACT_PUBLICATION_RECALLED, register_learned},
    {FACT_PUBLICATION_RECALLED, whole_recalls_learned},
    {FACT_PUBLICATION_HANDED, whole_recalls_handed},
    {0},
};

static struct memory_kind all[64];

static void all_join(void) {
    struct joined joined = JOINED(all);
    for (const struct memory_kind *row = fact_kinds; row->learned; row++) joined_add(&joined, row);
    EACH_APP_ROW (row, learners, learned) joined_add(&joined, row);
}

enum err learners_load(struct engine *engine) {
    static once_flag once = ONCE_FLAG_INIT;
    call_once(&once, all_join);
    memory_of(engine)->kinds = all;
    memory_of(engine)->came_from = decision_fact_came;
    publisher_of(engine)->sibling_readers = sent_reader_ids;
    return OK;
}
