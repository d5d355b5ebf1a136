/* Judges a statement that has waited in the queue, when it is about to leave (exchange/leaving.h). */
#include "node/engine/sharing/exchange/leaving.h"

#include "node/engine/holdings/objects/recall_rows.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/sharing/inquiries/unsent.h"
#include "node/formats/stix/correction.h"

#include <string.h>

static bool was_excepted(const struct ledger_basis *cause) {
    for (size_t i = 0; i < LEDGER_RULES_MAX; i++)
        if (strcmp(cause->rules[i], POLICY_RULE_EXCEPTION) == 0) return true;
    return false;
}

/* A reader that does not get a correction, or a group's new version, loses the earlier ones. */
static enum err older_take_back(struct engine *engine, const struct leaving_question *leaving, const uint8_t *reader) {
    const struct item *item = leaving->item;
    if (!leaving->author || !(leaving->for_group || correction_is(item->text))) return OK;
    struct store_batch *batch = store_batch_new(engine->store);
    reshare_take_back(engine, batch, leaving->author, item->id, item->modified_ms, reader);
    store_commit(engine->store, batch, 0);
    return OK;
}

/* The notice has no id, so that those about one reader and rule are of one kind, of which the log takes only a few. */
static enum err drop(struct engine *engine, const struct item *statement, const uint8_t *reader, const char *why) {
    engine_notice(engine, "a message (%.*s) that waited is dropped, for it may no longer go to %s: %s", (int)statement->type.size,
                  (const char *)statement->type.data, engine_agency_name(engine, reader), why);
    return ERR_DENIED;
}

/* Puts the object in the place of its share. ERR_DENIED: its author has recalled it. ERR_BUSY: that cannot be read. */
static enum err share_open(struct engine *engine, struct leaving_question *leaving, struct share_facts *share,
                           struct item *object) {
    const struct read_mark reads = store_read_mark(engine->store);
    struct marks marks;
    if (share_read(share, object, leaving->item->text) != OK || marks_decode(&marks, object->marks) != OK) return ERR_DENIED;
    const bool recalled = reshare_was_recalled(engine, share->object.entry.node_id, share->object.entry.seq, share->item_index);
    leaving->item = object;
    leaving->author = share->object.entry.agency_id;
    leaving->arrived_ms = marks.group.size > 0 ? reshare_arrived_ms(engine, leaving->author, object) : 0;
    leaving->leaf = share->object.leaf;
    leaving->for_group = !share->permitted && marks.group.size > 0;
    if (store_read_since(engine->store, reads) != OK) return ERR_BUSY;
    return recalled ? ERR_DENIED : OK;
}

static bool is_left_out(struct engine *engine, const struct item *item, const uint8_t *reader) {
    struct verdict verdict;
    if (!level_leave_out(engine, reader, item, &verdict)) return false;
    omitted_basic(engine, reader);
    return true;
}

enum err leaving_judge(struct engine *engine, const struct item *statement, const uint8_t *reader,
                       const struct ledger_basis *queued, struct ledger_basis *cause) {
    struct leaving_question leaving = {.item = statement, .exception = was_excepted(queued)};
    struct share_facts share;
    struct item object;
    struct verdict verdict;
    struct inquiry_news answer;
    if (is_left_out(engine, statement, reader)) return ERR_DENIED;
    const bool answers = bytes_equal_text(statement->type, INQUIRY_STATE_TYPE) && inquiry_news_read(&answer, statement->text);
    const enum err left = answers ? unsent_objects_left(engine, &answer, reader) : OK;
    if (left != OK) return left == ERR_BUSY ? left : drop(engine, statement, reader, "one of its objects has not left");
    if (queued->rules[0][0] == '\0') return OK; /* it discloses nothing */
    if (!engine_agency(engine, reader)) return drop(engine, statement, reader, "not pinned");
    const enum err err = bytes_equal_text(statement->type, SHARE_TYPE) ? share_open(engine, &leaving, &share, &object) : OK;
    if (err == OK && is_left_out(engine, leaving.item, reader)) return ERR_DENIED;
    if (err != OK || leaving_allowed(engine, &leaving, reader, &verdict, cause)) return err;
    if (leaving_may_pass(&verdict) || older_take_back(engine, &leaving, reader) != OK) return ERR_BUSY;
    return drop(engine, statement, reader, verdict.rule);
}
