#include "node/engine/operation/migrations/kept_labels.h"

#include "node/access/tokens.h"
#include "node/base/dir.h"
#include "node/base/texts.h"
#include "node/control/items_body.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/operation/migrations/left_weak.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/old_warnings.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/sharing/publish/kept_follow.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/derived.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/stixid.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#define TURN_ITEMS   512
#define TURN_ROWS    4096
#define RETRY_MS     250
#define TOKENS_NAMED 8
#define NUMBERS      (sizeof(struct kept_progress) / sizeof(uint64_t))

static void progress_put(struct store_batch *batch, const struct kept_progress *progress) {
    uint64_t numbers[NUMBERS];
    memcpy(numbers, progress, sizeof numbers);
    rows_put_numbers(batch, ROW_KEY(ROW_KEPT_LABELS), numbers, NUMBERS);
}

/* A store that was rebuilt may lack the row too. Its warnings do not count as old ones, since that could show tools more. */
static enum err progress_begin(struct engine *engine, struct kept_progress *progress) {
    bool converted;
    const enum err err = rows_get(engine->store, ROW_KEY(ROW_CONVERTED), NULL, &converted);
    if (err != OK) return err;
    const uint64_t next = store_cursor_next(engine->store);
    struct store_batch *batch = store_batch_new(engine->store);
    progress->before = next > 1 ? next : 0;
    progress->old_end = converted ? next : 0;
    progress_put(batch, progress);
    store_commit(engine->store, batch, 0);
    return OK;
}

enum err kept_labels_load(struct engine *engine) {
    struct kept_progress *progress = &kept_labels_of(engine)->progress;
    uint64_t numbers[NUMBERS] = {0};
    bool found;
    enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_KEPT_LABELS), numbers, NUMBERS, &found);
    memcpy(progress, numbers, sizeof numbers);
    if (err == OK && !found) err = progress_begin(engine, progress);
    old_warnings_of(engine)->before = progress->old_end;
    return err;
}

void kept_labels_free(struct engine *engine) { hashtable_free(&kept_labels_of(engine)->spared); }

/* --- the ledger --- */

static uint64_t spared_key(const uint8_t node_id[static NODE_ID_BYTES], uint64_t seq) {
    uint8_t name[NODE_ID_BYTES + 8];
    memcpy(name, node_id, NODE_ID_BYTES);
    put_be64(name + NODE_ID_BYTES, seq);
    return hashtable_hash(bytes_of(name, sizeof name));
}

static bool is_spared(const struct engine *engine, const struct page_head *head) {
    return hashtable_find(&kept_labels_of(engine)->spared, spared_key(head->node_id, head->seq)) != NULL;
}

/* These are the words that release 0.7.0 put in the place of a source. */
static bool is_real(struct bytes source) {
    return !bytes_begins(source, "the list ") && !bytes_equal_text(source, "a list of this agency");
}

/* A block from the outbox does not name its source. But that has a row of its own, which comes before the block's. */
static bool block_sourced(struct kept_labels *labels, struct bytes details) {
    static const char prefix[] = "own source: ";
    struct pack_reader answers;
    bool sourced = labels->source_named;
    labels->source_named = false;
    for (uint32_t left = ledger_details_find(details, "answers", &answers) ? pack_read_array(&answers) : 0; left > 0; left--) {
        const struct bytes answer = pack_read_str(&answers);
        if (bytes_begins(answer, prefix))
            sourced = is_real(bytes_of(answer.data + sizeof prefix - 1, answer.size - (sizeof prefix - 1)));
    }
    return sourced;
}

static bool row_read(void *context, uint64_t number, const struct disclosure_record *record) {
    struct engine *engine = context;
    struct kept_labels *labels = kept_labels_of(engine);
    struct disclosure_row row;
    const struct bytes details = bytes_of_buf(&record->details);
    (void)number;
    if (record->details_state != DISCLOSURE_GOOD ||
        disclosure_row_read(&row, bytes_of(record->written, sizeof record->written)) != OK)
        return true;
    if (row.kind == DISCLOSURE_ACT && bytes_equal_text(ledger_details_str(details, "act"), "own source"))
        labels->source_named = is_real(ledger_details_str(details, "about"));
    if (row.kind != DISCLOSURE_OUT) return true;
    const struct bytes by = ledger_details_str(details, "by"), node_id = ledger_details_bin(details, "node");
    if (by.size == 0 || node_id.size != NODE_ID_BYTES || bytes_begins(by, principal_role_name(BY_FETCH))) return true;
    if ((block_sourced(labels, details) || !bytes_begins(by, principal_role_name(BY_LOGIN))) &&
        hashtable_note(&labels->spared, spared_key(node_id.data, ledger_details_uint(details, "seq"))) == ERR_MEMORY)
        engine_fail(engine, "out of memory for the labels of kept objects");
    return true;
}

/* A row that cannot be read spares nothing. */
static void ledger_turn(struct engine *engine, struct kept_labels *labels) {
    const uint64_t last = store_disclosure_last(engine->store, (uint8_t[HASH_BYTES]){0});
    const uint64_t until = MIN(last, labels->ledger_at + TURN_ROWS);
    if (store_disclosures(engine->store, labels->ledger_at + 1, until, row_read, engine) != OK) labels->source_named = false;
    labels->ledger_at = until;
    labels->ledger_read = until == last;
}

/* --- one object --- */

struct turn {
    struct engine *engine;
    struct store_batch *batch;
    struct kept_progress progress;
    struct sender node;
};

/* Sets *out to the label of the partner's object that stands against these readers' having the item, or leaves it. */
static enum err partners_ask(struct turn *turn, const struct item *item, struct bytes readers, enum tlp *out) {
    const struct stricter_question question = {
        .user = &turn->node, .item = item, .readers = readers, .flags = CONTROL_ITEM_UNLISTED, .own_free = true, .unsourced = true};
    struct stricter_answer answer;
    stricter_judge(turn->engine, &question, &answer);
    if (answer.err == ERR_DENIED && (answer.needs != TLP_NONE || strcmp(answer.rule, DERIVED_HELD) == 0))
        *out = tlp_stricter(answer.needs, item->tlp);
    return answer.err == ERR_BUSY ? ERR_BUSY : OK;
}

/* The label that the kept item needs for its values. */
static enum err values_label(struct turn *turn, struct item item, enum tlp *out) {
    enum err err;
    *out = item.tlp;
    do {
        item.tlp = *out;
        err = partners_ask(turn, &item, bytes_of(turn->engine->agency_id, AGENCY_ID_BYTES), out);
    } while (err == OK && *out > item.tlp);
    return err;
}

/* Notes the published object if it has gone where it may not. `least`: the label of its event, if it is the kept one's copy. */
static enum err published_judge(struct turn *turn, const struct object_view *view, enum tlp least) {
    struct engine *engine = turn->engine;
    struct holders holders = {0};
    SCOPED struct buf readers = {0};
    enum tlp needs = least > view->item.tlp ? least : TLP_NONE;
    holders_of(engine, stored_versions(engine, view->item.id), view->item.modified_ms, NULL, &holders);
    for (size_t i = 0; i < engine->name_count; i++)
        if (holders_agency(&holders, engine->names[i].agency_id))
            buf_put_raw(&readers, engine->names[i].agency_id, AGENCY_ID_BYTES);
    const bool asks = needs == TLP_NONE && readers.size > 0 && !is_spared(engine, &view->head);
    const enum err err = readers.failed ? ERR_BUSY : asks ? partners_ask(turn, &view->item, bytes_of_buf(&readers), &needs) : OK;
    if (err == OK && needs != TLP_NONE) left_weak_add(engine, turn->batch, view, needs, bytes_of_buf(&readers));
    holders_free(&holders);
    return err;
}

/* Finds the kept object's copy, and whatever else it has served as a source. */
static enum err published_find(struct turn *turn, const struct object_view *kept, enum tlp event_tlp) {
    struct walk walk = {.engine = turn->engine, .depth = WALK_CURRENT, .past_damage = true};
    struct object_view view;
    enum err err = OK;
    walk_find(&walk, found_id(kept->item.id));
    for (size_t i = 0; i < kept->item.observable_count; i++) walk_find(&walk, kept->item.observables[i]);
    while (err == OK && walk_next(&walk, &view)) {
        const bool copy = bytes_equal(stixid_uuid(view.item.id), stixid_uuid(kept->item.id));
        if (agency_is_own(turn->engine, view.author)) err = published_judge(turn, &view, copy ? event_tlp : TLP_NONE);
    }
    walk_leave(&walk);
    return err;
}

static void change_note(struct turn *turn, const uint8_t *author, struct bytes id, enum tlp least) {
    struct kept_change change = {.id = id, .least = least, .here = true, .spares = true};
    memcpy(change.author, author, AGENCY_ID_BYTES);
    kept_follow_note(turn->engine, turn->batch, &change);
}

/* The label of the part's event. A person may have raised the part itself: then all that belongs to it follows. */
static enum tlp event_follow(struct turn *turn, const struct object_view *part) {
    char id[sizeof REFERENCES_EVENT + UUID_CHARS];
    struct object_view head;
    const struct bytes uuid = property_event(part->item.text, (uint8_t[UUID_CHARS]){0});
    if (uuid.size == 0 || !misp_archive_has(&part->item)) return TLP_NONE;
    snprintf(id, sizeof id, REFERENCES_EVENT "%.*s", (int)uuid.size, (const char *)uuid.data);
    if (object_view_newest(turn->engine, &head, bytes_of_text(id), part->author) != OK) return TLP_NONE;
    if (correction_made_ms(part->item.text) != 0) change_note(turn, part->author, bytes_of_text(id), TLP_NONE);
    return head.item.tlp;
}

static bool answers_for(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct agency *agency = gossip_agency(engine->gossip, 0);
    for (size_t i = 0; i < agency->node_count; i++)
        if (memcmp(agency->nodes[i].id, node_id, NODE_ID_BYTES) == 0 && !agency->nodes[i].revoked)
            return memcmp(node_id, engine->node_id, NODE_ID_BYTES) == 0;
    return true;
}

static enum err kept_judge(struct turn *turn, const struct object_view *view) {
    const enum tlp event_tlp = event_follow(turn, view), was = view->item.tlp;
    enum tlp needs = was;
    enum err err = is_spared(turn->engine, &view->head) ? OK : values_label(turn, view->item, &needs);
    needs = tlp_stricter(needs, event_tlp);
    if (err == OK && needs > was) err = published_find(turn, view, event_tlp > was ? event_tlp : TLP_NONE);
    if (err != OK || needs == was) return err;
    change_note(turn, view->author, view->item.id, needs);
    turn->progress.raised++;
    for (enum tlp tlp = was; tlp < needs; tlp++) turn->progress.lost[tlp] += view->item.observable_count;
    return OK;
}

/* --- the pass --- */

static void result_tell(struct engine *engine, const struct kept_progress *progress) {
    struct tokens tokens = {0};
    SCOPED struct buf file = {0}, text = {0};
    size_t losers = 0, line;
    /* The web process may not have been given its tokens yet. */
    enum err err = dir_read(&file, engine->settings.dir, DIR_TOKENS, TOKENS_FILE_BYTES_MAX);
    if (err == OK) err = tokens_parse(&tokens, bytes_of_buf(&file), &line);
    for (size_t i = 0; err == OK && i < tokens.count; i++) {
        const struct token *token = &tokens.items[i];
        const uint64_t lost = token->label_max < TLP_RED && token->about.size == 0 ? progress->lost[token->label_max] : 0;
        if (token->read && lost > 0 && losers++ < TOKENS_NAMED)
            buf_put_format(&text, "%s%" PRIu64 " from %.*s", losers > 1 ? ", " : ". This takes values from tokens: ", lost,
                           (int)token->name.size, (const char *)token->name.data);
    }
    if (losers > TOKENS_NAMED) buf_put_format(&text, ", and from %zu more", losers - TOKENS_NAMED);
    engine_notice(engine,
                  "with this upgrade, %" PRIu64 " kept objects get the stricter label of their event or of a partner's value%.*s",
                  progress->raised, (int)text.size, text.data ? (const char *)text.data : "");
    tokens_free(&tokens);
}

static void objects_turn(struct engine *engine, struct kept_labels *labels) {
    struct turn turn = {.engine = engine, .progress = labels->progress};
    struct walk walk = {.engine = engine,
                        .depth = WALK_CURRENT,
                        .after = turn.progress.after,
                        .before = turn.progress.before,
                        .past_damage = true,
                        .items_max = TURN_ITEMS};
    struct object_view view;
    enum err err = OK;
    if (!sender_take(&turn.node, &(struct ask_publish){0})) return;
    turn.batch = store_batch_new(engine->store);
    while (err == OK && walk_next(&walk, &view)) {
        if (!agency_is_own(engine, view.author) && !list_is_author(view.author)) walk_page_skip(&walk);
        if (list_is_author(view.author) && answers_for(engine, view.head.node_id)) err = kept_judge(&turn, &view);
    }
    if (err != OK) walk_back(&walk);
    walk_leave(&walk);
    const bool done = err == OK && walk.done;
    turn.progress.after = walk.after;
    if (done) turn.progress.before = 0;
    labels->progress = turn.progress;
    progress_put(turn.batch, &turn.progress);
    store_commit(engine->store, turn.batch, 0);
    if (err != OK) labels->retry_ms = engine_monotonic_ms(engine) + RETRY_MS;
    if (done && turn.progress.raised > 0) result_tell(engine, &turn.progress);
    if (done) kept_labels_free(engine);
}

void kept_labels_work(struct engine *engine) {
    struct kept_labels *labels = kept_labels_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (labels->progress.before == 0) return;
    if (engine->replaying || !store_terms_ready(engine->store)) labels->retry_ms = now_ms + RETRY_MS;
    if (now_ms >= labels->retry_ms) (labels->ledger_read ? objects_turn : ledger_turn)(engine, labels);
    engine_wake_at(engine, labels->retry_ms);
}
