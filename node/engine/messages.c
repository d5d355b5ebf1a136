#include "gossip/statements/offer.h"
#include "node/engine/modules.h"

#include "gossip/statements/alert.h"
#include "node/engine/notify/finding_states.h"
#include "gossip/statements/group_reply.h"
#include "gossip/statements/left.h"
#include "node/engine/cases/case_sync.h"
#include "node/engine/delivery/no_room.h"
#include "node/engine/hits/answering.h"
#include "node/engine/hits/asking.h"
#include "node/engine/hits/deconflict.h"
#include "node/engine/hits/filters.h"
#include "node/engine/hits/offers.h"
#include "node/engine/objects/queued.h"
#include "node/engine/recall/ends/left.h"
#include "node/engine/passing/passing.h"
#include "node/engine/exchange/dialogue.h"
#include "node/engine/restoring/heirs.h"
#include "node/engine/trust/introductions.h"
#include "node/engine/memory/memory_sync.h"
#include "node/engine/nodes/questions.h"
#include "node/engine/recall/lost_recall.h"
#include "node/engine/recall/receipts/receipts.h"
#include "node/engine/siblings/common_records.h"
#include "node/engine/siblings/decisions.h"
#include "node/engine/groups/group_change.h"
#include "gossip/statements/renewal.h"
#include "node/engine/sources/renewals.h"
#include "node/engine/restoring/gaps.h"
#include "node/engine/restoring/late_epochs.h"
#include "node/engine/ownlog/preshared.h"
#include "node/engine/policy/agreements.h"
#include "node/engine/policy/groups.h"
#include "node/engine/comments/onward.h"
#include "node/engine/community/handovers.h"
#include "node/engine/community/profiles.h"
#include "node/engine/siblings/origins.h"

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
    {COMMENT_FATE_TYPE, onward_fate_take, false, GOES_TO_FULL},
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
    {FINDINGS_ANSWER_TYPE, finding_states_hear, true, GOES_TO_FULL},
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
    {HIT_QUESTION_TYPE, answering_question, true, GOES_TO_FULL},
    {HIT_ANSWER_TYPE, asking_answer, true, GOES_TO_FULL},
    {HIT_FETCH_TYPE, answering_fetch, true, GOES_TO_FULL},
    {HIT_TAGS_TYPE, filters_part, true, GOES_TO_FULL},
    {HIT_NEWS_TYPE, deconflict_news, true, GOES_TO_FULL},
    {OFFER_QUESTION_TYPE, answering_member_question, true, GOES_TO_FULL},
    {OFFER_ANSWER_TYPE, asking_member_answer, true, GOES_TO_FULL},
    {OFFER_FETCH_TYPE, answering_member_fetch, true, GOES_TO_FULL},
    {OFFER_NEWS_TYPE, offers_news, true, GOES_TO_FULL},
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
