#include "node/engine/sharing/publish/rule_identity.h"

#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/rules/rule_kinship.h"
#include "node/formats/text/excerpt.h"

#include <stdio.h>

#define SHOWN_BYTES 80
#define WAITING_MAX 1000 /* the outbox is read through for each rule that waits in it, so a larger one is not */

struct waiting {
    struct bytes id;
    struct list_id list;
    struct buf text; /* of the last version */
    bool same_list;
};

static void kinship_judge(const struct rule *earlier, const struct rule *later, struct item_verdict *verdict) {
    static char reason[2 * EXCERPT_BYTES(SHOWN_BYTES) + 200];
    char shown[EXCERPT_BYTES(SHOWN_BYTES)];
    const enum rule_kinship kinship = rule_kinship_of(earlier, later);
    const struct bytes subject = rule_kinship_subject(earlier);
    const char *key = later->language == RULE_SURICATA ? "sid" : later->language == RULE_YARA ? "name" : "id";
    if (kinship == RULE_REVISED) return;
    (void)excerpt(shown, SHOWN_BYTES, subject.size > 0 ? subject : earlier->name);
    if (kinship == RULE_DOUBTFUL) {
        snprintf(reason, sizeof reason, "it replaces the rule \"%s\", which has the same %s but looks for something else", shown,
                 key);
        verdict->replaces = reason;
        return;
    }
    snprintf(
        reason, sizeof reason,
        "the published rule \"%s\" has the same %s, and seems unrelated: give this one another %s, or replace it with --again ID",
        shown, key, key);
    *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = "rule.unrelated", .reason = reason};
}

static bool waiting_see(void *context, const struct item *item, const struct outbox_record *record) {
    struct waiting *waiting = context;
    const bool kept = list_kept(record->list) || list_kept(waiting->list);
    if (!bytes_equal(item->id, waiting->id) || (kept && !list_same(record->list, waiting->list))) return false;
    buf_clear(&waiting->text);
    buf_put(&waiting->text, item->text);
    waiting->same_list = list_set(waiting->list) && list_same(record->list, waiting->list);
    return false;
}

/* Finds the version that the item would replace. A list may replace its own as it likes. */
static bool earlier_find(struct engine *engine, const struct item *item, struct waiting *waiting, struct item *held) {
    const uint64_t waits = outbox_of(engine)->items;
    struct page_head head;
    struct bytes encoded;
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t dropped = 0;
    if (waits > 0 && waits <= WAITING_MAX && outbox_has(engine, item->id) &&
        outbox_take_back(engine, NULL, waiting_see, waiting, &dropped) == OK && waiting->text.size > 0) {
        *held = *item;
        held->text = bytes_of_buf(&waiting->text);
        return !waiting->same_list;
    }
    if (publisher_of(engine)->hit_count == 0) return false;
    kept_author(author, engine, item);
    const struct stored_version *current = stored_current(stored_versions(engine, item->id), author);
    if (!current || (list_set(waiting->list) && list_same(list_of_block(engine, current->node_id, current->seq), waiting->list)))
        return false;
    return store_item(engine->store, current->cursor, &head, held, &encoded) == OK;
}

void rule_identity_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                         struct item_verdict *verdict) {
    struct waiting waiting = {.id = item->id, .list = publication->list};
    struct jsontree trees[2] = {0};
    struct rule earlier, later;
    struct item held;
    if (!(flags & CONTROL_ITEM_CONVERTED) || (flags & CONTROL_ITEM_AGAIN) || item->observable_count > 0) return;
    /* A MISP attribute has a UUID of its own. */
    if (earlier_find(engine, item, &waiting, &held) && jsontree_init(&trees[0]) == OK && jsontree_init(&trees[1]) == OK &&
        rule_of_item(&earlier, &trees[0], &held) && rule_of_item(&later, &trees[1], item) && earlier.language == later.language &&
        !jsonpick_exists(item->text, "extensions." MISP_EXTENSION))
        kinship_judge(&earlier, &later, verdict);
    buf_free(&waiting.text);
    jsontree_free(&trees[0]);
    jsontree_free(&trees[1]);
}
