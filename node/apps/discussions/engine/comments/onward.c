#include "node/apps/discussions/engine/comments/onward.h"

#include "node/base/ids.h"
#include "node/apps/discussions/requests.h"
#include "node/apps/discussions/engine/comments/hearers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/memory/address.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"

#include <string.h>

#define AGAIN_MS   10000
#define HURRY_MS   HOUR_MS           /* for so long a comment that has to wait is tried again that soon */
#define SIBLING_MS (5 * MINUTE_MS)   /* the node that published the object has so long; then any other does it */
#define SHARES_MAX (RECORDS_MAX / 2) /* the other half stays free for what people pass on */

const char *onward_fate_name(enum fate_of_comment fate) {
    static const char *const names[] = {"waits", "passed", "closed", "earlier", "held"};
    return names[fate];
}

/* --- what the author has said --- */

/* Appends the ids of the standing publications that have the subject and went to its group. */
static enum err publications_find(struct engine *engine, const struct comment_subject *subject, struct buf *ids) {
    const struct group_known *known = hearers_group(engine, &subject->item);
    const enum err err = register_open(engine);
    for (size_t i = 0; err == OK && known && i < register_of_object(engine, subject->item.id).count; i++) {
        const uint64_t id = register_of_object(engine, subject->item.id).list[i].id;
        struct publication_head head;
        const struct registered *row = register_find(engine, id, &head);
        if (row && row->recalled_ms == 0 && memcmp(head.group_id, known->id, HASH_BYTES) == 0) buf_put_u64(ids, id);
    }
    return err != OK ? err : buf_result(ids);
}

enum fate_of_comment onward_setting(struct engine *engine, const struct comment_subject *subject) {
    SCOPED struct buf ids = {0};
    enum comments_to most = COMMENTS_UNSAID, each;
    enum err err = publications_find(engine, subject, &ids);
    for (size_t at = 0; err == OK && at < ids.size; at += 8)
        if ((err = register_comments(engine, get_be64(ids.data + at), &each)) == OK && each > most) most = each;
    if (err != OK) return COMMENT_WAITS;
    return most == COMMENTS_TO_READERS ? COMMENT_PASSED : most == COMMENTS_TO_AUTHOR ? COMMENT_CLOSED : COMMENT_EARLIER;
}

enum err onward_ask_close(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_named *ask = frame->record;
    struct said *said = said_new();
    SCOPED struct buf ids = {0};
    bool is_comment;
    engine_settle(engine);
    enum err err = said ? said_named(said, engine, client, ask->name, bytes_of_text(engine->own_name), &is_comment) : ERR_MEMORY;
    if (err == OK && agency_is_own(engine, said->subject.author)) err = publications_find(engine, &said->subject, &ids);
    if (err == OK && ids.size == 0) err = server_refuse_as(client, ERR_DENIED, "comment.not-closable");
    for (size_t at = 0; err == OK && at < ids.size; at += 8)
        err = register_comments_put(engine, get_be64(ids.data + at), COMMENTS_TO_AUTHOR);
    if (err == OK) err = reply(client, frame, KEY("closed", said->subject.item.id));
    said_free(said);
    return err;
}

/* --- passing on --- */

/* Sends the comment to those of the readers that its writer has named and the policy allows. ERR_DENIED: there is none. */
static enum err comment_pass(struct engine *engine, struct store_batch *batch, const struct said *said, struct bytes readers) {
    struct sharing sharing = {0};
    struct object_view view;
    SCOPED struct buf passed = {0};
    enum err err = object_view_newest(engine, &view, said->item.id, said->agency_id);
    if (err == OK) err = sharing_open(&sharing, engine, &view);
    sharing.leaving.for_group = true;
    for (const uint8_t *id = readers.data; err == OK && id < readers.data + readers.size; id += AGENCY_ID_BYTES)
        if (memcmp(id, said->agency_id, AGENCY_ID_BYTES) != 0 && comment_is_for(&said->comment, id) &&
            leaving_allowed(engine, &sharing.leaving, id, &sharing.verdict, &sharing.cause))
            buf_put_raw(&passed, id, AGENCY_ID_BYTES);
    if (err == OK) err = passed.failed ? ERR_MEMORY : passed.size == 0 ? ERR_DENIED : OK;
    if (err == OK)
        err = sharing_say(&sharing, engine, batch, bytes_of(NULL, 0), passed.data, passed.size / AGENCY_ID_BYTES,
                          policy_carriage(said->item.tlp));
    sharing_free(&sharing);
    return err;
}

/* Has it at least its subject's label, and its group? Its writer's node may have yet to hear of a stricter version. */
static bool fits_subject(const struct engine *engine, const struct said *said) {
    const struct group_known *known = hearers_group(engine, &said->item);
    return known && known == hearers_group(engine, &said->subject.item) && said->item.tlp >= said->subject.item.tlp &&
           group_place(known->group, said->agency_id) == ROSTER_MEMBER && !partner_suspended(engine, said->agency_id);
}

/* COMMENT_WAITS: try again. */
static enum fate_of_comment fate_make(struct engine *engine, struct store_batch *batch, const struct said *said) {
    const enum fate_of_comment setting = onward_setting(engine, &said->subject);
    if (setting != COMMENT_PASSED) return setting;
    if (!fits_subject(engine, said) || share_rows_of(engine)->count >= SHARES_MAX) return COMMENT_HELD;
    SCOPED struct buf readers = {0};
    enum err err = hearers_of_own(engine, &said->subject, &readers);
    if (err == OK) err = ids_have_agency(bytes_of_buf(&readers), said->agency_id) ? OK : ERR_DENIED;
    if (err == OK) err = comment_pass(engine, batch, said, bytes_of_buf(&readers));
    return err == OK ? COMMENT_PASSED : err == ERR_DENIED || err == ERR_TOO_BIG ? COMMENT_HELD : COMMENT_WAITS;
}

/* The time from which this node acts. */
static uint64_t turn_ms(struct engine *engine, const struct said *said, const struct remark *row) {
    const struct stored_version *current = stored_current(stored_versions(engine, said->subject.item.id), engine->agency_id);
    const bool first =
        !current || memcmp(current->node_id, engine->node_id, NODE_ID_BYTES) == 0 || address_retired(engine, current->node_id);
    return first ? 0 : row->at_ms + SIBLING_MS;
}

bool onward_look(struct engine *engine, struct store_batch *batch, const struct said *said, struct remark *row) {
    if (!row->for_readers || row->fate != COMMENT_WAITS) return false;
    if (agency_is_own(engine, row->agency_id) || !agency_is_own(engine, row->about_author) || !said_entitled(said, engine))
        return false;
    const uint64_t now_ms = engine_wall_ms(engine), from_ms = turn_ms(engine, said, row);
    struct comment_fate word = {.id = row->id, .fate = now_ms < from_ms ? COMMENT_WAITS : fate_make(engine, batch, said)};
    if (word.fate == COMMENT_WAITS) {
        /* After that, the pass over all rows tries. */
        if (now_ms < row->at_ms + HURRY_MS) remarks_touch(engine, row->id, now_ms < from_ms ? from_ms - now_ms : AGAIN_MS);
        return false;
    }
    memcpy(word.writer, row->agency_id, AGENCY_ID_BYTES);
    const enum err err = recipients_tell(engine, batch, COMMENT_FATE_TYPE, comment_fate_schema(), &word, word.writer, 1);
    if (err != OK)
        engine_notice(engine, "%s cannot be told what became of its comment: %s", AGENCY(engine, word.writer), err_text(err));
    row->fate = word.fate;
    return true;
}

/* The author's other nodes read it too, and so leave the comment alone. */
void onward_fate_take(struct engine *engine, struct store_batch *batch, const struct statement_seen *seen) {
    struct comment_fate word;
    struct remark row;
    if (!comment_fate_read(&word, seen->item->text)) return;
    const size_t at = remarks_find(engine, word.id, word.writer, &row);
    if (at == SIZE_MAX || memcmp(row.about_author, seen->agency_id, AGENCY_ID_BYTES) != 0) return;
    if (row.fate == COMMENT_PASSED || row.fate == word.fate) return;
    row.fate = word.fate;
    exchange_kept(engine, engine->agency_id, records_keep(&remarks_of(engine)->rows, batch, at, remark_schema(), &row, NULL));
}
