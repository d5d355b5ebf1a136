/* person_answers: what each of the core's kinds of rows, shared settings and facts, and each of its files in the node's directory,
   has of personal data (ledger/person_data.h). Put a new one into the first answer that is true of it:

   1. A text or value that people typed or sent: write a finder. If it is signed, hashed or not this agency's to change, name a gap.
   2. The id of an object, or a hash of a value: "hashes". An id is often computed from the value.
   3. Only what the search's own steps read, and an erasure takes: "objects and own records".
   4. Otherwise "nothing".

   "Not searched" lists the gaps in this order. tests/rules/person_answers.py checks what the compiler cannot. */

#define ROW_KIND     ROW_ANSWERED
#define APP_ROW_KIND ROW_DECLARE
#include "node/store/keys.h"

#include "node/access/access_files.h"
#include "node/base/apps.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/holdings/recall/withdrawals/footprints.h"
#include "node/engine/serving/matters/acknowledgements.h"
#include "node/engine/base/memory/fact_kinds.h"
#include "node/engine/modules.h"
#include "node/engine/serving/query/subscriptions.h"
#include "node/engine/sharing/siblings/shared_neverblock.h"
#include "node/engine/serving/tools/post_store.h"

#include <threads.h>

/* clang-format off */
static const struct person_answer answers[] = {
    /* --- searched --- */
    {"objects and own records",
     ANSWER_ROWS(ROW_CASE_ROW, ROW_TAG, ROW_INQUIRY, ROW_HOLD_COPY, ROW_OBSERVED_SEEN),
     ANSWER_FILES("store")},
    {"the never-block list", shared_neverblock_person,
     ANSWER_ROWS(ROW_ACCESS), ANSWER_SETTINGS(ACCESS_NEVER_BLOCK),
     ANSWER_FILES("never-block.txt", "never-block.shared", "never-block.made", "never-block.told")},
    {"notes on matters", acknowledgements_person,
     ANSWER_ROWS(ROW_MATTER, ROW_ACCESS), ANSWER_SETTINGS(ACCESS_MATTER)},
    {"subscriptions", subscriptions_person,
     ANSWER_ROWS(ROW_SUBSCRIPTION), ANSWER_SETTINGS(ACCESS_SUBSCRIPTION, ACCESS_TAKER)},

    /* --- not searched, or only in part --- */
    {"files", .gap = "letter.missed.files",
     ANSWER_ROWS(ROW_FILE_READ, ROW_FILE_TEXT, ROW_FILE_WORDS)},
    {"what waits to be sent", .gap = "letter.missed.outbox",
     ANSWER_ROWS(ROW_OUTBOX, ROW_STATEMENT, ROW_LINK_STATEMENT)},
    {"acts that wait", .gap = "letter.missed.waiting",
     ANSWER_ROWS(ROW_PENDING_ACT, ROW_ERASURE)},
    {"titles", .gap = "letter.missed.titles",
     ANSWER_ROWS(ROW_CASE_ROW, ROW_GROUP, ROW_GROUP_MORE, ROW_HANDOVER, ROW_PLACE_REFUSED, ROW_AGREEMENT),
     ANSWER_SETTINGS(ACCESS_AGREEMENT, ACCESS_GROUP, ACCESS_GROUP_LINK, ACCESS_CASE_LABEL)},
    {"reasons", .gap = "letter.missed.reasons",
     ANSWER_ROWS(ROW_PERMISSION, ROW_RECALLED, ROW_RECALL_NOTICE, ROW_RECALL_ORDER, ROW_WHOLE_RECALL, ROW_ENDING,
                 ROW_AWAITED_RECALL, ROW_LOST_RECALL, ROW_RECALL_JOB),
     ANSWER_FACTS(FACT_RECALL, FACT_RECALLED_OBJECT, FACT_ENDED_ITEM, FACT_PACK)},
    {"legal holds", .gap = "letter.missed.holds",
     ANSWER_ROWS(ROW_HOLD), ANSWER_SETTINGS(ACCESS_HOLD), ANSWER_FACTS(FACT_STANDING_HOLD)},
    {"status reports of posts", post_store_person, "letter.missed.posts",
     ANSWER_ROWS(ROW_POST_STATUS)},
    {"staff", .gap = "letter.missed.staff",
     ANSWER_ROWS(ROW_SESSION, ROW_TOKEN_USE, ROW_ACCESS, ROW_ORIGIN, ROW_LOST_GRANT, ROW_EVENT_SENT),
     ANSWER_PREFIXES(META_LEDGER_DETAILS),
     ANSWER_SETTINGS(ACCESS_TOKENS, ACCESS_CLIENTS, ACCESS_USERS, ACCESS_RIGHTS, ACCESS_CONSTITUENTS, ACCESS_FACTOR, ACCESS_DEED,
                     ACCESS_SUSPENDED),
     ANSWER_FACTS(FACT_PUBLICATION),
     ANSWER_FILES("web.tokens", "web.constituents", "web.users", "web.rights", "live.clients", "changed-by")},
    {"agencies", .gap = "letter.missed.agencies",
     ANSWER_ROWS(ROW_CHAIN, ROW_RIVAL_CHAIN, ROW_OWN_RECORDS, ROW_INTRODUCTION, ROW_PIN, ROW_PROFILE, ROW_PARTNER_ADDRESSES),
     ANSWER_SETTINGS(ACCESS_PIN, ACCESS_LIMIT, ACCESS_STANDING, ACCESS_PROFILE, ACCESS_GUESTS),
     ANSWER_FILES("card", "trust", "guests")},
    {"settings", .gap = "letter.missed.settings",
     ANSWER_ROWS(ROW_ACCESS, ROW_FETCHED_LIST, ROW_QUARANTINE, ROW_LEFT_OUT),
     ANSWER_SETTINGS(ACCESS_POLICY, ACCESS_HELD, ACCESS_FOLLOW),
     ANSWER_FACTS(FACT_LIST),
     ANSWER_FILES("comity.yaml", "policy.yaml", "hooks.yaml", "sso.yaml", "markings.yaml", "layouts", "popular-names.txt",
                  "never-block.skipped", "joined")},
    {"logs and caches", .gap = "letter.missed.logs",
     ANSWER_FILES("node.log", "stopped", "fetched", "never-block.fetched", "never-block.offered")},
    {"footprints of withdrawn objects", footprints_person, ANSWER_ROWS(ROW_FOOTPRINT)},
    {"hashes", .gap = "letter.missed.hashes",
     ANSWER_ROWS(ROW_API_KEY, ROW_EVENT_PUBLISHED, ROW_EVENT_SENT, ROW_KEPT_CHANGE, ROW_ALIAS, ROW_RECEIPT_OWED, ROW_NARROWED,
                 ROW_END, ROW_WHOLE_KEPT, ROW_RECALLED_VERSION, ROW_LOST_RECALLED, ROW_TOMBSTONES, ROW_CONSUMER,
                 ROW_QUARANTINE_LISTS, ROW_OWN_WORD, ROW_LEFT_WEAK, ROW_DERIVED, ROW_SHARE,
                 ROW_SIGHTING, ROW_ALERT, ROW_ALERT_RECEIPT, ROW_UNLINKED, ROW_ADDITION, ROW_CORRECTION),
     ANSWER_FACTS(MEMORY_END, MEMORY_END_OF_ONE, FACT_OVERRULED, FACT_SOURCE_ENDED, FACT_ATTACHED, FACT_PUBLICATION_PARTS,
                  FACT_RULE, FACT_RESTRICTED, FACT_EVENT),
     ANSWER_FILES("misp-feed-*", "misp-events")},
    {"copies", .gap = "letter.missed.exports",
     ANSWER_FILES("backup", "backups", ".restoring", "store.damaged", "*.tmp-*")},
    {"partners", .gap = "letter.missed.partners"},
    {"the ledger's rows of what was sent", .gap = "letter.missed.gone", .gap_for_names = true,
     ANSWER_PREFIXES(META_LEDGER_DETAILS)},

    /* --- counters, times, flags, keys, and the ids of nodes, agencies and blocks --- */
    {"nothing",
     ANSWER_ROWS(ROW_IDENTITY, ROW_CONVERTED, ROW_OWN_NODE, ROW_BLOCKS_READ, ROW_CLOCK_CHECK, ROW_LEDGER_WITNESS, ROW_REPLAY,
                 ROW_FORK, ROW_ALLOWANCES, ROW_FEATURES, ROW_UNREAD,
                 /* carriers */
                 ROW_LEVEL, ROW_CARRIERS_NEW, ROW_HANDED, ROW_HANDING, ROW_CUSTODY, ROW_CUSTODY_TICKET,
                 /* keys and epochs */
                 ROW_PREKEY, ROW_PREKEY_TIME, ROW_PREKEY_GONE, ROW_KEM_KEY, ROW_PAIR_SECRET, ROW_PAIR_TEXT, ROW_PAIR_ASKED,
                 ROW_PRESHARED, ROW_PRESHARED_PROOF, ROW_EPOCH, ROW_AUDIENCE, ROW_STRENGTH, ROW_LATE_OWED, ROW_LATE_ASK,
                 ROW_LATE_GIVEN, ROW_HEIR, ROW_UNFETCHED, ROW_ABSENT, ROW_GAPS, ROW_LOST_EPOCHS, ROW_LOST_EPOCHS_ASK,
                 /* publishing */
                 ROW_OWED, ROW_MADE_UP, ROW_REVIEWED, ROW_WITHHELD, ROW_FORKED, ROW_LEAF_KEY, ROW_COUNTS,
                 /* recalls and holds */
                 ROW_RECALL, ROW_RECALL_MEANT, ROW_RECALL_ENDED, ROW_RECALL_CARRIER, ROW_COPIES_UNTOLD, ROW_RECALLS_SHARED,
                 ROW_RECALL_SECRECY, ROW_RECEIPT, ROW_RELAYED_RECEIPT, ROW_PASSED_ON, ROW_PASSED_ON_DOUBT,
                 ROW_GUEST_FETCHED, ROW_GUEST_STORED, ROW_SECONDHAND,
                 ROW_SECONDHAND_SOUGHT, ROW_LEFT, ROW_ENDING_SEARCH, ROW_RECALLED_IMPORTED, ROW_LOST_UNHELD, ROW_LOST_PAGES,
                 ROW_RETENTION, ROW_POLICE_SEEN, ROW_HOLD_AT, ROW_HOLDS_KNOWN, ROW_HOLD_REMOVAL, ROW_HOLD_OF_ITEM,
                 ROW_HOLDS_OF_BLOCK,
                 /* consumers and exports */
                 ROW_TOMBSTONE_RANGE, ROW_FENCES, ROW_VISIBILITY, ROW_AWAITED, ROW_REVOKED_CUT, ROW_SUSPENDED_CUT,
                 ROW_SUBSCRIPTION_AT, ROW_PLAIN_PAGES, ROW_QUARANTINE_LAST, ROW_VOLUME, ROW_VOLUME_SEEDED,
                 ROW_QUARANTINE_TERMS, ROW_OVERRULED_AT, ROW_LIFTED, ROW_KEPT_LABELS, ROW_PARTNER_LIST,
                 /* groups and exchanges */
                 ROW_GROUP_TOLD, ROW_HISTORY_FLOOR, ROW_GROUP_NAME, ROW_LAPSE_SINCE, ROW_DERIVED_AT, ROW_RENEWAL,
                 /* siblings */
                 ROW_LEDGER_LABELS, ROW_TWO_PERSONS, ROW_POLICY_HASH, ROW_EARLIER_TOOLS, ROW_SHOWN, ROW_SISTER_BLOCK,
                 ROW_COMPLETENESS),
     ANSWER_PREFIXES(META_IDENTITY, META_CONVERTED, META_COUNTS, META_USAGE, META_INDEX_MARK, META_BUCKET_PAGES, META_BUCKET_KEY,
                     META_LEDGER_ROW, META_LEDGER_END, META_LEDGER_REACHED, META_DECISION, META_FACT_PLACE,
                     META_FACT /* each kind of fact answers for itself */),
     ANSWER_SETTINGS(ACCESS_HISTORY, ACCESS_STOLEN),
     ANSWER_FACTS(MEMORY_END_KEY, FACT_EPOCH, FACT_AUDIENCE, FACT_HEIR, FACT_RECEIPT, FACT_WITNESS, FACT_ADDRESS, FACT_COPIED,
                  FACT_COPY, FACT_QUEUED, FACT_REFUSED,
                  FACT_GUESTS, FACT_LIST_BLOCK, FACT_PUBLICATION_RECALLED, FACT_PUBLICATION_COMMENTS,
                  FACT_PUBLICATION_HANDED, FACT_RESTRICTED_TOLD),
     ANSWER_FILES("node.key", "node.key.next", "signing.key", "root.key", "root-next.key", "ops.key", "former.key", "agency.secret",
                  "web.key", "web.crt", "live.key", "joined", "restored", "held-back", "in-place-of",
                  "stolen", "backed-up", "restored-since", "checked", "copied-to", "settings-source", "init-unfinished", "lock",
                  "access.lock", "control.sock")},
    {},
};
/* clang-format on */

static struct person_answer all[64];

static void all_join(void) {
    struct joined joined = JOINED(all);
    for (const struct person_answer *row = answers; row->name; row++) joined_add(&joined, row);
    EACH_APP_ROW (row, person, name) joined_insert(&joined, row->behind ? joined_behind(&joined, row->behind) : joined.count, row);
}

enum err person_answers_load(struct engine *engine) {
    static once_flag once = ONCE_FLAG_INIT;
    call_once(&once, all_join);
    person_data_of(engine)->answers = all;
    return OK;
}
