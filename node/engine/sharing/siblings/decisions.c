#include "node/engine/sharing/siblings/decisions.h"

#include "gossip/statements/findings_answer.h"
#include "gossip/statements/alert.h"
#include "gossip/statements/introduction.h"
#include "gossip/statements/share.h"
#include "gossip/statements/sighting.h"
#include "node/access/access_files.h"
#include "node/base/fields.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/grant_kinds.h"
#include "node/store/keys.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum table { FACTS = 'f', SETTINGS = 's', COUNTS = 'n', WORK_COUNTS = 'w' };

struct note_key {
    char text[sizeof META_DECISION + 3 + 16];
};

/* A setting's key may be an indicator, so the store's key has only a keyed hash of it. */
static struct note_key note_key(const struct engine *engine, enum table table, unsigned kind, struct bytes key) {
    struct note_key out;
    snprintf(out.text, sizeof out.text, META_DECISION "%c%02x%016" PRIx64, table, kind & 0xff, store_id_mark(engine->store, key));
    return out;
}

/* Fills `out` with zeros if there is no such note. */
static enum err note_get(const struct engine *engine, struct note_key key, uint8_t *out, size_t size) {
    SCOPED struct buf value = {0};
    const enum err err = unwritten_get(&memory_of(engine)->unwritten, engine->store, key.text, &value);
    memset(out, 0, size);
    if (err == OK && value.size == size) memcpy(out, value.data, size);
    return err == ERR_NOT_FOUND ? OK : err;
}

static enum err note_put(struct engine *engine, struct store_batch *batch, struct note_key key, const uint8_t *data, size_t size) {
    const struct bytes value = bytes_of(data, size);
    return unwritten_set(&memory_of(engine)->unwritten, batch, key.text, data ? &value : NULL) ? OK : ERR_MEMORY;
}

static bool is_suspended(const struct theft_rule *rule, struct bytes value) {
    SCOPED struct buf form = {0};
    return rule->suspend && rule->suspend(&form, value) && bytes_equal(bytes_of_buf(&form), value);
}

static bool only_restricts(const struct theft_rule *rule, struct bytes value) {
    SCOPED struct buf form = {0};
    const bool widens = rule->suspend && rule->suspend(&form, value);
    return !widens;
}

/* --- noting --- */

/* A suspended decision keeps its origin, whichever node has suspended it. */
static enum err origin_put(struct engine *engine, struct store_batch *batch, const struct theft_rule *rule, struct note_key key,
                           struct bytes value, const uint8_t *node_id) {
    return is_suspended(rule, value) ? OK : note_put(engine, batch, key, node_id, NODE_ID_BYTES);
}

static enum err count_add(struct engine *engine, enum table table, unsigned kind, const uint8_t *node_id, uint64_t more) {
    const struct note_key key = note_key(engine, table, kind, bytes_of(node_id, NODE_ID_BYTES));
    uint8_t count[8];
    if (note_get(engine, key, count, sizeof count) != OK) return OK; /* a damaged count must not keep an end out */
    put_be64(count, get_be64(count) + more);
    return note_put(engine, NULL, key, count, sizeof count);
}

void decision_work_came(struct engine *engine, enum sibling_work kind, size_t node_index) {
    sibling_counts_of(engine)->unstored[kind][node_index]++;
    sibling_counts_of(engine)->due = true;
}

/* WORK_END: nobody needs to review it. */
static enum sibling_work work_of(const struct item *item) {
    const struct bytes type = item->type;
    const bool tells = bytes_equal_text(type, SIGHTING_TYPE) || bytes_equal_text(type, FINDINGS_ANSWER_TYPE);
    if (!statement_is(type) || bytes_equal_text(type, SHARE_TYPE) || tells) return WORK_OBJECT;
    return bytes_equal_text(type, INTRODUCTION_TYPE) ? WORK_INTRODUCTION : WORK_END;
}

static void sibling_work_note(struct engine *engine, enum sibling_work kind, const uint8_t node_id[static NODE_ID_BYTES]) {
    if (memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return;
    const struct agency *own = gossip_agency(engine->gossip, 0);
    const struct agency_node *node = agency_node_find(own, node_id);
    if (node) decision_work_came(engine, kind, (size_t)(node - own->nodes));
}

void decisions_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (memcmp(object->head->agency_id, engine->agency_id, AGENCY_ID_BYTES) != 0) return;
    const enum sibling_work kind = work_of(object->item);
    if (kind != WORK_END) sibling_work_note(engine, kind, object->head->node_id);
}

void decisions_receipt_hear(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct alert_receipt receipt;
    if (memcmp(seen->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 && alert_receipt_read(&receipt, seen->item->text) &&
        receipt.seen_ms != 0)
        sibling_work_note(engine, WORK_ALERT_SEEN, seen->node_id);
    dialogue_hear(engine, batch, seen);
}

void decisions_work(struct engine *engine) {
    struct sibling_counts *counts = sibling_counts_of(engine);
    if (!counts->due) return;
    const struct agency *own = gossip_agency(engine->gossip, 0);
    for (unsigned kind = 0; kind < WORK_END; kind++)
        for (size_t i = 0; i < own->node_count; i++)
            if (counts->unstored[kind][i] > 0 &&
                count_add(engine, WORK_COUNTS, kind, own->nodes[i].id, counts->unstored[kind][i]) != OK)
                engine_fail(engine, "out of memory for the origins of decisions");
    *counts = (struct sibling_counts){0};
}

enum err decision_fact_came(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact,
                            const uint8_t *node_id) {
    const struct theft_rule rule = theft_rule_of_fact(fact->kind);
    if (rule.fate == THEFT_SUSPENDS)
        return origin_put(engine, batch, &rule, note_key(engine, FACTS, fact->kind, fact->key), fact->value, node_id);
    if (rule.fate != THEFT_REVIEW || !node_id || memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0) return OK;
    return count_add(engine, COUNTS, fact->kind, node_id, 1);
}

enum err decision_setting_came(struct engine *engine, struct store_batch *batch, struct bytes before,
                               const struct access_line *line, const uint8_t *node_id) {
    const struct theft_rule rule = theft_rule_of_setting((unsigned)line->file);
    if (line->file == ACCESS_FOLLOW && line->text.size == 0 && before.size > 0 && node_id)
        sibling_work_note(engine, WORK_UNFOLLOWED, node_id);
    const struct grant_kind *grant = grant_kind_of(line->file);
    if (node_id && grant->drops && grant->drops(before, line->text)) sibling_work_note(engine, grant->dropped, node_id);
    if (rule.fate != THEFT_SUSPENDS && rule.fate != THEFT_REVIEW) return OK;
    const struct note_key key = note_key(engine, SETTINGS, (unsigned)line->file, line->key);
    /* No suspension ends a refusal, so whoever ends one has decided. */
    if (before.size > 0 && only_restricts(&rule, before)) return note_put(engine, batch, key, node_id, NODE_ID_BYTES);
    return origin_put(engine, batch, &rule, key, line->text, node_id);
}

/* --- one node's decisions --- */

struct search {
    struct engine *engine;
    uint8_t node_id[NODE_ID_BYTES]; /* zeros: those without an origin */
    bool no_origin;
    decisions_visit *visit; /* null: they are suspended */
    void *context;
    struct theft_rule rule; /* of the kind at hand */
    uint64_t counts[2];     /* of that kind: in force, and suspended */
    uint64_t changed;
    enum err err;
};

/* A sibling also passes on what a third node has decided. So a release that came from it may be the thief's, and is listed among
   those without an origin. */
static bool is_hearsay(const struct search *search, const uint8_t origin[static NODE_ID_BYTES], struct bytes value) {
    return search->no_origin && memcmp(origin, search->engine->node_id, NODE_ID_BYTES) != 0 &&
           !only_restricts(&search->rule, value);
}

/* Counts the decision if it is one of those sought. True: it is to be replaced by `form`. */
static bool decision_look(struct search *search, struct note_key note, struct bytes key, struct bytes value, struct buf *form) {
    const struct theft_rule *rule = &search->rule;
    uint8_t origin[NODE_ID_BYTES];
    const enum err err = note_get(search->engine, note, origin, sizeof origin);
    if (err != OK) search->err = err;
    if (err != OK || (memcmp(origin, search->node_id, sizeof origin) != 0 && !is_hearsay(search, origin, value))) return false;
    const bool named = rule->named && fields_name_valid(key), suspended = is_suspended(rule, value);
    if (search->no_origin && (value.size == 0 || suspended || rule->named != named)) return false;
    if (search->visit && named) search->visit(search->context, &(struct decisions){*rule, suspended, 1, key});
    search->counts[suspended] += !named;
    const bool widens = !search->visit && !suspended && rule->suspend && rule->suspend(form, value);
    if (form->failed) search->err = ERR_MEMORY;
    search->changed += widens;
    return widens && !form->failed;
}

static bool fact_look(void *context, const struct memory_fact *fact) {
    struct search *search = context;
    SCOPED struct buf form = {0};
    if (decision_look(search, note_key(search->engine, FACTS, fact->kind, fact->key), fact->key, fact->value, &form)) {
        const struct memory_fact suspended = {fact->kind, fact->key, bytes_of_buf(&form), .until_ms = fact->until_ms};
        const enum err err = memory_put(search->engine, NULL, &suspended);
        if (err != OK) search->err = err;
    }
    return true;
}

static void setting_look(struct search *search, const struct access_line *line) {
    SCOPED struct buf form = {0}, key = {0};
    if (decision_look(search, note_key(search->engine, SETTINGS, (unsigned)line->file, line->key), line->key, line->text, &form)) {
        buf_put(&key, line->key);
        const enum err err =
            key.failed ? ERR_MEMORY : access_impose(search->engine, line->file, bytes_of_buf(&key), bytes_of_buf(&form), false);
        if (err != OK) search->err = err;
    }
}

static void kind_end(struct search *search) {
    for (int suspended = 1; suspended >= 0; suspended--) {
        if (search->visit && search->counts[suspended] > 0)
            search->visit(search->context, &(struct decisions){search->rule, suspended, .count = search->counts[suspended]});
        search->counts[suspended] = 0;
    }
}

static void facts_search(struct search *search) {
    for (unsigned kind = 0; kind <= UINT8_MAX; kind++) {
        uint8_t count[8] = {0};
        enum err err = OK;
        search->rule = theft_rule_of_fact(kind);
        if (search->rule.fate == THEFT_SUSPENDS)
            err = memory_each(search->engine, (uint8_t)kind, bytes_of(NULL, 0), fact_look, search);
        if (search->rule.fate == THEFT_REVIEW && search->visit && memory_count(search->engine, (uint8_t)kind) > 0)
            err = note_get(search->engine, note_key(search->engine, COUNTS, kind, bytes_of(search->node_id, NODE_ID_BYTES)), count,
                           sizeof count);
        if (err != OK) search->err = err;
        search->counts[0] += get_be64(count);
        kind_end(search);
    }
}

static void settings_search(struct search *search) {
    struct access_line line;
    for (unsigned kind = ACCESS_SUBSCRIPTION; kind < ACCESS_PLAIN_END; kind++) {
        search->rule = theft_rule_of_setting(kind);
        if (search->rule.fate != THEFT_SUSPENDS && (search->rule.fate != THEFT_REVIEW || !search->visit)) continue;
        for (size_t i = 0; access_each(search->engine, kind, &i, &line); i++) setting_look(search, &line);
        kind_end(search);
    }
}

static void work_search(struct search *search) {
    for (unsigned kind = 0; kind < WORK_END; kind++) {
        uint8_t count[8];
        const enum err err =
            note_get(search->engine, note_key(search->engine, WORK_COUNTS, kind, bytes_of(search->node_id, NODE_ID_BYTES)), count,
                     sizeof count);
        if (err != OK) search->err = err;
        search->rule = theft_rule_of_work(kind);
        search->counts[0] = get_be64(count);
        kind_end(search);
    }
}

static void record_count(void *counts, unsigned kind, struct bytes value, struct bytes essence) {
    (void)value;
    (void)essence;
    ((uint64_t *)counts)[kind & UINT8_MAX]++;
}

/* Records are merged from the parts that several nodes and partners have, so none has one origin. */
static void records_search(struct search *search) {
    uint64_t counts[UINT8_MAX + 1] = {0};
    common_records_each(search->engine, record_count, counts);
    for (unsigned kind = 0; kind <= UINT8_MAX; kind++) {
        search->rule = theft_rule_of_record(kind);
        search->counts[0] = search->rule.fate == THEFT_REVIEW ? counts[kind] : 0;
        kind_end(search);
    }
}

enum err decisions_each(struct engine *engine, const uint8_t *node_id, decisions_visit *visit, void *context) {
    struct search search = {engine, .no_origin = !node_id, .visit = visit, .context = context};
    if (node_id) memcpy(search.node_id, node_id, NODE_ID_BYTES);
    facts_search(&search);
    settings_search(&search);
    (node_id ? work_search : records_search)(&search);
    return search.err;
}

enum err decisions_suspend(struct engine *engine, const uint8_t stolen_id[static NODE_ID_BYTES]) {
    struct search search = {.engine = engine};
    char node[9], about[80];
    memcpy(search.node_id, stolen_id, NODE_ID_BYTES);
    facts_search(&search);
    settings_search(&search);
    hex_encode(node, bytes_of(stolen_id, 4));
    snprintf(about, sizeof about, "%" PRIu64 " decisions, from stolen node %s", search.changed, node);
    if (search.changed > 0) ledger_act(engine, NULL, NULL, "grant suspended", about);
    return search.err;
}
