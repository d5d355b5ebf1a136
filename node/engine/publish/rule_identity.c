#include "node/engine/publish/rule_identity.h"

#include "node/engine/memory/list_facts.h"
#include "node/engine/objects/stored.h"
#include "node/engine/policy/kept.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/rules/rule_kinship.h"
#include "node/formats/text/excerpt.h"

#include <stdio.h>

#define SHOWN_BYTES 80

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

void rule_identity_judge(struct engine *engine, const struct publication *publication, const struct item *item, unsigned flags,
                         struct item_verdict *verdict) {
    struct jsontree trees[2] = {0};
    struct rule earlier, later;
    struct page_head head;
    struct item held;
    struct bytes encoded;
    uint8_t author[AGENCY_ID_BYTES];
    if (!(flags & CONTROL_ITEM_CONVERTED) || (flags & CONTROL_ITEM_AGAIN) || item->observable_count > 0) return;
    if (publisher_of(engine)->hit_count == 0) return;
    kept_author(author, engine, item);
    const struct stored_version *current = stored_current(stored_versions(engine, item->id), author);
    if (!current ||
        (list_set(publication->list) && list_same(list_of_block(engine, current->node_id, current->seq), publication->list)))
        return;
    if (store_item(engine->store, current->cursor, &head, &held, &encoded) != OK) return;
    /* A MISP attribute has a UUID of its own. */
    if (jsontree_init(&trees[0]) == OK && jsontree_init(&trees[1]) == OK && rule_of_item(&earlier, &trees[0], &held) &&
        rule_of_item(&later, &trees[1], item) && earlier.language == later.language &&
        !jsonpick_exists(item->text, "extensions." MISP_EXTENSION))
        kinship_judge(&earlier, &later, verdict);
    jsontree_free(&trees[0]);
    jsontree_free(&trees[1]);
}
