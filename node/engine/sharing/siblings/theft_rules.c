#include "node/engine/sharing/siblings/theft_rules.h"

#include "node/access/access_files.h"
#include "node/engine/holdings/blocking/quarantine_row.h"
#include "node/engine/holdings/blocking/rule_gate.h"
#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/sharing/siblings/common_records.h"
#include "node/engine/sharing/siblings/shared_neverblock.h"

#pragma GCC diagnostic error "-Wswitch-enum"

#define HARMLESS                         ((struct theft_rule){.fate = THEFT_HARMLESS})
#define GRANT                            ((struct theft_rule){.fate = THEFT_GRANT})
#define REVIEW(kind, command)            ((struct theft_rule){THEFT_REVIEW, kind, command, NULL, false})
#define REVIEW_EACH(kind, command)       ((struct theft_rule){THEFT_REVIEW, kind, command, NULL, true})
#define SUSPENDS(kind, command, suspend) ((struct theft_rule){THEFT_SUSPENDS, kind, command, suspend, false})
#define UNKNOWN                          REVIEW("unknown", "comity peers")

struct theft_rule theft_rule_of_fact(unsigned kind) {
    switch ((enum fact_kind)kind) {
    case FACT_RULE: return SUSPENDS("rule", "comity rule list", rule_gate_suspend);
    case MEMORY_END:
    case MEMORY_END_OF_ONE: return REVIEW("end", "comity recall status");
    case FACT_PUBLICATION_RECALLED: return REVIEW("recalled-publication", "comity publication list");
    case FACT_PUBLICATION: return REVIEW("publication", "comity publication list");
    case FACT_STANDING_HOLD: return REVIEW("standing-hold", "comity evidence list");
    case FACT_LIST: return REVIEW("list", "comity publication list");
    case FACT_COPIED: return REVIEW("later-copy", "comity publication list");
    case FACT_GUESTS: return REVIEW("guest-address", "comity guest list");
    case FACT_EVENT: return REVIEW("misp-event", "comity publication list");
    case FACT_PUBLICATION_HANDED:   /* the recall itself is listed */
    case FACT_PUBLICATION_COMMENTS: /* the publication itself is listed */
    case FACT_PACK:                 /* each member counts by its own kind */
    case FACT_NEWS_READ:            /* the answers and comments themselves stay */
    /* What follows from an end, or only keeps an old input out. */
    case MEMORY_END_KEY:
    case FACT_OVERRULED:
    case FACT_RECALL:
    case FACT_RECALLED_OBJECT:
    case FACT_ENDED_ITEM:
    case FACT_RECEIPT:
    case FACT_SOURCE_ENDED:
    case FACT_RESTRICTED:
    case FACT_RESTRICTED_TOLD:
    /* What was published, and to whom. Recalls need it, and each copy that it leads to passes the policy. */
    case FACT_EPOCH:
    case FACT_AUDIENCE:
    case FACT_HEIR:
    case FACT_WITNESS:
    case FACT_ATTACHED:
    case FACT_ADDRESS:
    case FACT_COPY:
    case FACT_QUEUED:
    case FACT_REFUSED:
    case FACT_LIST_BLOCK:
    case FACT_PUBLICATION_PARTS: return HARMLESS;
    }
    return UNKNOWN;
}

/* The value is the state, and its time (node/engine/serving/query/held_share.c). */
static bool held_suspend(struct buf *out, struct bytes value) {
    if (value.size == 0 || value.data[0] == QUARANTINE_REFUSED) return false;
    buf_put_u8(out, QUARANTINE_WAITS);
    buf_put_raw(out, value.data + 1, value.size - 1);
    return true;
}

static bool never_block_suspend(struct buf *out, struct bytes value) {
    if (value.size == 0) return false;
    buf_put_u8(out, SHARED_NEVERBLOCK_SUSPENDED);
    buf_put_raw(out, value.data + 1, value.size - 1);
    return true;
}

struct theft_rule theft_rule_of_setting(unsigned kind) {
    switch ((enum access_file)kind) {
    case ACCESS_HELD: return SUSPENDS("quarantine", "comity held list", held_suspend);
    case ACCESS_NEVER_BLOCK:
        return (struct theft_rule){THEFT_SUSPENDS, "never-block", "comity never-block show", never_block_suspend, true};
    case ACCESS_SUBSCRIPTION: return REVIEW_EACH("subscription", "comity subscription list");
    case ACCESS_HOLD: return REVIEW_EACH("hold", "comity evidence list");
    case ACCESS_FACTOR: return REVIEW("one-time-codes", "comity user list");
    case ACCESS_TOKENS:
    case ACCESS_CONSTITUENTS:
    case ACCESS_GUESTS:
    case ACCESS_CLIENTS:
    case ACCESS_USERS:
    case ACCESS_RIGHTS:
    case ACCESS_DEED:
    case ACCESS_LISTING:
    case ACCESS_CASE_LABEL:
    case ACCESS_AGREEMENT:
    case ACCESS_GROUP:
    case ACCESS_GROUP_LINK:
    case ACCESS_PROFILE:
    case ACCESS_PIN:
    case ACCESS_POLICY:
    case ACCESS_LIMIT:
    case ACCESS_STANDING:
    case ACCESS_FOLLOW:
    case ACCESS_ROUTES:
    case ACCESS_CONSTITUENT:
    case ACCESS_OFFER:
    case ACCESS_MATTER:
    case ACCESS_SUSPENDED:
    case ACCESS_STOLEN: return GRANT;
    /* Which node does a job, and since when it has objects. */
    case ACCESS_TAKER:
    case ACCESS_HISTORY:
    case ACCESS_MAILER:
    case ACCESS_ANSWERER: return HARMLESS;
    case ACCESS_FILE_END:
    case ACCESS_PLAIN_END: break;
    }
    return UNKNOWN;
}

struct theft_rule theft_rule_of_work(unsigned kind) {
    switch ((enum sibling_work)kind) {
    case WORK_CASE: return REVIEW("case", "comity case list");
    case WORK_OBJECT: return REVIEW("object", "comity feed");
    case WORK_INTRODUCTION: return REVIEW("introduction", "comity trust list");
    case WORK_ALERT_SEEN: return REVIEW("seen-alert", "comity alert list");
    case WORK_UNFOLLOWED: return REVIEW("unfollowed-group", "comity group list");
    case WORK_UNROUTED: return REVIEW("removed-routes", "comity notify routes GROUP");
    case WORK_TAG: return REVIEW("tag", "comity tag");
    case WORK_UNCLAIMED: return REVIEW("removed-constituents", "comity constituent list");
    case WORK_GUEST_GONE: return REVIEW("removed-guest", "comity guest list");
    case WORK_END: break;
    }
    return UNKNOWN;
}

struct theft_rule theft_rule_of_record(unsigned kind) {
    switch ((enum common_kind)kind) {
    case COMMON_AGREEMENT: return REVIEW("agreement", "comity agreement list");
    case COMMON_GROUP: return REVIEW("group", "comity group list");
    case COMMON_PERMISSION: return REVIEW("permission", "comity permission list");
    case COMMON_INQUIRY: return REVIEW("request", "comity request list");
    case COMMON_ORDER: return REVIEW("end", "comity recall status");
    case COMMON_PIN:
    case COMMON_ACCESS: return GRANT; /* by the rule of its setting */
    case COMMON_BLOCK:
    case COMMON_SIGHTING: return HARMLESS;
    }
    return UNKNOWN;
}
