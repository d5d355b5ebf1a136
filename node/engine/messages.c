/* messages: the core's messages between nodes. */
#include "node/engine/modules.h"

#include "gossip/statements/alert.h"
#include "gossip/statements/group_reply.h"
#include "gossip/statements/left.h"
#include "node/engine/holdings/own_records/case_sync.h"
#include "node/engine/sharing/delivery/no_room.h"
#include "node/engine/holdings/objects/queued.h"
#include "node/engine/holdings/recall/ends/left.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/sharing/restoring/heirs.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/law/nodes/questions.h"
#include "node/engine/holdings/recall/lost_recall.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/decisions.h"
#include "node/engine/sharing/groups/group_change.h"
#include "gossip/statements/renewal.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/engine/sharing/restoring/gaps.h"
#include "node/engine/sharing/restoring/late_epochs.h"
#include "node/engine/base/ownlog/preshared.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/sharing/community/handovers.h"
#include "node/engine/sharing/community/profiles.h"
#include "node/engine/sharing/siblings/origins.h"

/* The handler of each type of message between nodes. If a type appears twice, the first row is used. */
const struct message_type engine_messages[] = {
    {GROUPS_TYPE, group_hear, false, GOES_TO_ALL},
    {GROUP_REPLY_TYPE, group_reply_take, false, GOES_TO_ALL},
    {GROUP_LINK_TYPE, group_link_take, false, GOES_TO_ALL},
    {HANDOVER_TYPE, handover_hear, false, GOES_TO_FULL},
    {PROFILE_TYPE, profile_take, false, GOES_TO_FULL},
    {AGREEMENTS_TYPE, agreements_hear, false, GOES_TO_ALL},
    {ROOM_TYPE, no_room_hear, false, GOES_TO_FULL},
    {COMMON_ASK_TYPE, common_hear_ask, false, GOES_TO_FULL},
    {COMMON_RECORDS_TYPE, common_hear_records, false, GOES_TO_FULL},
    {ORIGIN_TYPE, origin_hear, false, GOES_TO_FULL},
    {PERMIT_ASK_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {PERMIT_GRANT_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {PERMIT_DENY_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {PERMIT_WITHDRAW_TYPE, dialogue_hear, false, GOES_TO_ALL},
    {SHARE_TYPE, reshare_take, false, GOES_TO_ALL},
    {SIGHTING_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {SIGHTING_TOLD_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {QUEUED_TYPE, NULL, false, GOES_TO_FULL},
    {LEFT_TYPE, left_take, false, GOES_TO_FULL},
    {RENEWAL_TYPE, renewal_take, false, GOES_TO_FULL},
    {INQUIRY_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {INQUIRY_STATE_TYPE, dialogue_hear, true, GOES_TO_FULL},
    {INQUIRY_CANCEL_TYPE, dialogue_hear, true, GOES_TO_ALL},
    {INQUIRY_TERM_TYPE, dialogue_hear, true, GOES_TO_FULL},
    {INQUIRY_LONGER_TYPE, dialogue_hear, false, GOES_TO_FULL},
    {ALERT_RECEIPT_TYPE, decisions_receipt_hear, true, GOES_TO_FULL},
    {RECALL_RECEIPT_TYPE, recall_receipt_take, true, GOES_TO_ALL},
    {RECALL_RECEIPT_ASK_TYPE, recall_receipt_asked, true, GOES_TO_ALL},
    {LOST_RECALL_TYPE, lost_recall_take, false, GOES_TO_ALL},
    {INTRODUCTION_TYPE, introduction_take, false, GOES_TO_FULL},
    {PRESHARED_TYPE, preshared_take, false, GOES_TO_ALL},
    {PRESHARED_OWN_TYPE, preshared_take, false, GOES_TO_FULL},
    {LATE_ASK_TYPE, late_epochs_asked, true, GOES_TO_ALL},
    {LATE_GIVEN_TYPE, late_epochs_taken, true, GOES_TO_ALL},
    {HEIR_TYPE, heirs_take, true, GOES_TO_ALL},
    {GAPS_TYPE, gaps_take, true, GOES_TO_ALL},
    {LOST_ASK_TYPE, lost_epochs_asked, true, GOES_TO_ALL},
    {LOST_GIVEN_TYPE, lost_epochs_given, true, GOES_TO_ALL},
    {QUESTION_TYPE, node_question_take, true, GOES_TO_ALL},
    {CASE_SUMS_TYPE, case_sums_take, true, GOES_TO_FULL},
    {CASE_ROWS_TYPE, case_part_take, true, GOES_TO_FULL},
    {TAG_SUMS_TYPE, case_sums_take, true, GOES_TO_FULL},
    {TAG_ROWS_TYPE, case_part_take, true, GOES_TO_FULL},
    {MEMORY_NEWS_TYPE, memory_news_take, true, GOES_TO_FULL},
    {MEMORY_FETCH_TYPE, memory_fetch_take, true, GOES_TO_FULL},
    {MEMORY_FACTS_TYPE, memory_facts_take, true, GOES_TO_FULL},
    {ANSWER_TYPE, node_answer_take, true, GOES_TO_FULL},
    {0},
};
