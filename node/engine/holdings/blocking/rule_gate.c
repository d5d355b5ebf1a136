#include "node/engine/holdings/blocking/rule_gate.h"

#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/ends.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/rules/suricata_text.h"
#include "node/formats/values/observable.h"
#include "node/store/read_failures.h"

#include <ctype.h>
#include <string.h>

#define DECISION_BYTES  9
#define PROTECTED_BYTES 300

const char *rule_state_name(enum rule_state state) {
    static const char *const names[] = {"waits", "released", "refused", "suspended", "trusted", "own"};
    return names[state];
}

static struct bytes key_of(uint8_t out[static END_HASH_BYTES], const struct engine *engine, size_t key,
                           const struct object_view *view, const struct rule *rule) {
    uint8_t text[HASH_BYTES];
    hash_of(text, "comity-rule-text", bytes_of(&(uint8_t){(uint8_t)rule->language}, 1), rule->pattern);
    ends_hash(engine, key, (struct object_name){view->author, bytes_of(text, sizeof text)}, out);
    return bytes_of(out, END_HASH_BYTES);
}

/* The latest decision under any of the agency's keys; zeros: none. */
static enum err decision_get(uint8_t out[static DECISION_BYTES], struct engine *engine, const struct object_view *view,
                             const struct rule *rule) {
    uint8_t hash[END_HASH_BYTES];
    SCOPED struct buf value = {0};
    enum err err = OK;
    memset(out, 0, DECISION_BYTES);
    for (size_t key = 0; err == OK && key < end_table_of(engine)->key_count && memory_count(engine, FACT_RULE) > 0; key++) {
        buf_clear(&value);
        err = memory_get(engine, FACT_RULE, key_of(hash, engine, key, view, rule), &value);
        if (err == OK && value.size != DECISION_BYTES) err = ERR_CORRUPT; /* it may have displaced a refusal */
        if (err == OK && memcmp(value.data, out, DECISION_BYTES) > 0) memcpy(out, value.data, DECISION_BYTES);
        if (err == ERR_NOT_FOUND) err = OK;
    }
    return err;
}

/* May a server have put this own object into its list? */
static bool is_fetched(const struct engine *engine, const struct object_view *view) {
    const struct list_id list = list_of_block(engine, view->head.node_id, view->head.seq);
    const struct list_row *row = list_row_find(engine, list);
    return row ? row->fetched : list_set(list);
}

static bool author_trusted(const struct engine *engine, const struct object_view *view) {
    return memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) != 0 &&
           policy_names_has(&engine->policy.trust_rules, bytes_of_text(engine_agency_name(engine, view->author)));
}

static bool only_alerts(const struct rule *rule) { return rule->language != RULE_SURICATA || suricata_only_alerts(rule->pattern); }

enum rule_state rule_gate_state(struct engine *engine, const struct object_view *view, const struct rule *rule) {
    uint8_t decision[DECISION_BYTES];
    if (decision_get(decision, engine, view, rule) != OK) return RULE_REFUSED;
    if (decision[8] > RULE_RELEASED) return decision[8] == RULE_SUSPENDED ? RULE_SUSPENDED : RULE_REFUSED;
    const bool ours = memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (ours && !is_fetched(engine, view)) return RULE_OWN;
    if (decision[8] == RULE_RELEASED) return RULE_RELEASED;
    return author_trusted(engine, view) && only_alerts(rule) ? RULE_TRUSTED : RULE_WAITS;
}

/* Cuts the next word that may be an address, a network or a name off the text. */
static struct bytes word_take(struct bytes *text) {
    size_t begin = 0, end;
    while (begin < text->size && !isalnum(text->data[begin])) begin++;
    for (end = begin; end < text->size && (isalnum(text->data[end]) || (text->data[end] && strchr(".:/-_", text->data[end])));)
        end++;
    struct bytes word = bytes_of(text->data + begin, end - begin);
    *text = bytes_of(text->data + end, text->size - end);
    while (word.size > 0 && word.data[word.size - 1] == '.') word.size--;
    return word;
}

/* Reads a value. A range of addresses, FIRST-LAST, counts as the smallest network that has both. */
static bool word_read(struct observable *out, uint8_t network[static 17], struct bytes word, struct arena *arena) {
    const uint8_t *dash = word.size > 0 ? memchr(word.data, '-', word.size) : NULL;
    const size_t at = dash ? (size_t)(dash - word.data) : 0;
    struct observable first, last;
    const char *why;
    if (!dash || observable_of_list(&first, bytes_of(word.data, at), arena, &why) != OK || first.kind > OBSERVABLE_IPV6 ||
        observable_of_list(&last, bytes_of(dash + 1, word.size - at - 1), arena, &why) != OK || last.kind != first.kind)
        return observable_of_list(out, word, arena, &why) == OK;
    const size_t size = first.value.size - 1;
    memset(network, 0, size + 1);
    for (size_t bit = 0; bit < 8 * size; bit++, network[size]++) {
        const uint8_t mask = (uint8_t)(0x80 >> bit % 8);
        if ((first.value.data[bit / 8] ^ last.value.data[bit / 8]) & mask) break;
        network[bit / 8] |= first.value.data[bit / 8] & mask;
    }
    *out = (struct observable){first.kind, bytes_of(network, size + 1)};
    return true;
}

void rule_gate_protected(struct buf *out, const struct engine *engine, const struct rule *rule) {
    SCOPED struct buf spelled = {0};
    struct arena arena = {0};
    if (!only_alerts(rule)) suricata_spelled(&spelled, rule->pattern);
    for (struct bytes text = bytes_of_buf(&spelled); text.size > 0 && out->size < PROTECTED_BYTES; arena_reset(&arena)) {
        const struct bytes word = word_take(&text);
        struct observable value;
        uint8_t network[17];
        if (!word_read(&value, network, word, &arena) || neverblock_judge(engine, value).word != LISTS_STOPPED) continue;
        if (out->size > 0) buf_put_text(out, ", ");
        buf_put(out, word);
    }
    if (out->size >= PROTECTED_BYTES) buf_put_text(out, " ...");
    out->failed |= spelled.failed;
    arena_free(&arena);
}

bool rule_gate_passes(struct engine *engine, const struct object_view *view, enum rule_language language) {
    struct jsontree tree;
    struct rule rule;
    if (view->item.observable_count > 0) return false;
    if (jsontree_init(&tree) != OK) return store_read_note(engine->store, ERR_MEMORY) == OK;
    const bool passes = rule_of_item(&rule, &tree, &view->item) && rule.language == language &&
                        rule_state_passes(rule_gate_state(engine, view, &rule));
    jsontree_free(&tree);
    return passes;
}

enum err rule_gate_decide(struct engine *engine, struct store_batch *batch, const struct object_view *view, const struct rule *rule,
                          enum rule_state decision) {
    uint8_t hash[END_HASH_BYTES], value[DECISION_BYTES];
    const enum err err = decision_get(value, engine, view, rule);
    const uint64_t before_ms = get_be64(value), now_ms = engine_wall_ms(engine);
    if (err != OK) return err;
    put_be64(value, now_ms > before_ms ? now_ms : before_ms + 1);
    value[8] = (uint8_t)decision;
    const struct bytes key = key_of(hash, engine, ends_key(engine, batch), view, rule);
    return memory_put(engine, batch, &(struct memory_fact){.kind = FACT_RULE, .key = key, .value = bytes_of(value, sizeof value)});
}

/* It keeps the time, so all nodes make the same bytes, and whatever a person decides later wins. */
bool rule_gate_suspend(struct buf *out, struct bytes value) {
    if (value.size != DECISION_BYTES || (value.data[8] > RULE_RELEASED && value.data[8] != RULE_SUSPENDED)) return false;
    buf_put_raw(out, value.data, 8);
    buf_put_u8(out, RULE_SUSPENDED);
    return true;
}
