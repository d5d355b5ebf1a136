#include "node/apps/discussions/engine/comments/following.h"

#include "node/engine/sharing/exchange/draft.h"
#include "node/apps/discussions/engine/comments/onward.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/json_out.h"
#include "node/formats/markings/marking.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/file_object.h"

#define AGAIN_MS 10000

static void look_again(struct engine *engine, const struct remark *row) { remarks_touch(engine, row->id, AGAIN_MS); }

/* --- the subject has ended --- */

static bool has_end(struct engine *engine, const struct comment *comment, enum end_kind kind) {
    const struct ends ends = ends_of(engine, (struct object_name){comment->author, comment->about});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == kind && standing_in_force(ends, &ends.list[i])) return true;
    return false;
}

static void one_end(struct engine *engine, struct store_batch *batch, struct object_name name, uint64_t modified_ms, bool erased) {
    const struct bytes reason = bytes_of_text("what it is about has ended");
    if (agency_is_own(engine, name.author)) {
        ending_add(engine, batch, name.id, modified_ms, erased ? RECALL_BY_ERASURE : RECALL_BY_AUTHOR, reason);
    } else {
        const struct end end = ending_upto(engine, name, erased ? END_ERASED : END_EXPIRED, modified_ms);
        ending_put(engine, batch, name, &end, (struct ending_reason){.text = reason});
    }
}

/* Ends a post's files and their parts. Only those count that went to its group under its label, for a post can name any. */
static void files_end(struct engine *engine, struct store_batch *batch, const struct said *said, bool erased) {
    for (size_t i = 0; i < said->comment.file_count; i++) {
        struct object_view view;
        struct buf parts = {0};
        if (object_view_newest(engine, &view, said->comment.files[i], said->agency_id) != OK) continue;
        if (view.item.tlp > said->item.tlp || said_group(engine, &view.item) != said_group(engine, &said->item)) continue;
        const uint32_t count = file_object_parts(&parts, &view.item);
        struct pack_reader ids = pack_reader_of(bytes_of_buf(&parts));
        for (uint32_t k = 0; k < count && !parts.failed; k++)
            one_end(engine, batch, (struct object_name){said->agency_id, pack_read_str(&ids)}, END_ALL, erased);
        one_end(engine, batch, (struct object_name){said->agency_id, said->comment.files[i]}, END_ALL, erased);
        if (parts.failed) engine_fail(engine, "out of memory for a file");
        buf_free(&parts);
    }
}

static void comment_end(struct engine *engine, struct store_batch *batch, const struct said *said, const struct remark *row) {
    const bool own = agency_is_own(engine, row->agency_id), erased = has_end(engine, &said->comment, END_ERASED);
    /* A partner's comment may have crossed the recall. */
    if (!row->met && (own || !(erased || has_end(engine, &said->comment, END_RECALLED)))) return;
    if (!erased && outbox_has(engine, said->comment.about)) { /* another publication has it, so it is sent again */
        look_again(engine, row);
    } else {
        files_end(engine, batch, said, erased);
        one_end(engine, batch, (struct object_name){row->agency_id, row->id}, said->item.modified_ms, erased);
    }
}

/* --- the subject has become more secret --- */

enum change { TERMS_SAME, TERMS_STRICTER, TERMS_CONTRADICT };

/* `out`: the terms that obey both the comment's and its subject's. Another retention or group alone is no change: the comment ends
   with its subject anyway, and is listed only for those who see both. */
static enum change terms_join(struct draft_terms *out, const struct said *said) {
    struct marks subject;
    SCOPED struct buf before = {0}, after = {0};
    out->tlp = tlp_stricter(said->item.tlp, said->subject.item.tlp);
    if (marks_decode(&out->marks, said->item.marks) != OK || marks_decode(&subject, said->subject.item.marks) != OK)
        return TERMS_SAME;
    const struct bytes group = subject.group;
    subject.group = bytes_of(NULL, 0);
    subject.retain_until_ms = 0;
    const bool written = marks_empty(&out->marks) || marks_write(&before, &out->marks) == OK;
    const bool joined = marking_derive(&out->marks, &subject);
    const bool restricted = written && joined && !marks_empty(&out->marks) && marks_write(&after, &out->marks) == OK &&
                            !bytes_equal(bytes_of_buf(&before), bytes_of_buf(&after));
    if (out->marks.group.size == 0) out->marks.group = group;
    return !joined ? TERMS_CONTRADICT : restricted || out->tlp > said->item.tlp ? TERMS_STRICTER : TERMS_SAME;
}

/* All nodes of the agency write the same text. */
static bool version_write(struct buf *out, const struct said *said) {
    struct comment inside = said->comment;
    char id[ITEM_ID_BYTES_MAX + 1] = "";
    SCOPED struct buf text = {0}, date = {0};
    struct json_out json = json_out_of(&date);
    memcpy(id, said->item.id.data, said->item.id.size);
    inside.addressed = false;
    inside.readers = bytes_of(NULL, 0);
    comment_write(&text, &inside, id, said->item.modified_ms + 1);
    json_out_string(&json, said->comment.created);
    return !text.failed && !date.failed && correction_member_set(out, bytes_of_buf(&text), "created", bytes_of_buf(&date));
}

/* Puts the internal comment's next version into the outbox. ERR_DENIED: it cannot have these terms. */
static enum err version_publish(struct engine *engine, const struct said *said, const struct draft_terms *terms) {
    SCOPED struct buf text = {0};
    return version_write(&text, said) ? draft_publish(engine, bytes_of_buf(&text), terms, bytes_of(NULL, 0)) : ERR_MEMORY;
}

static bool has_earlier(struct engine *engine, const struct said *said) {
    const struct stored_versions stored = stored_rivals(engine, said->item.id);
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++)
        if (each->shown && agency_is_own(engine, each->author) && each->version.modified_ms < said->item.modified_ms) return true;
    return false;
}

/* An earlier version ends only once the stricter one is stored, so that no failure loses the words. A dispute becomes
   internal, because it keeps its values from being blocked here. */
static void terms_follow(struct engine *engine, struct store_batch *batch, const struct said *said, const struct remark *row) {
    const struct bytes reason = bytes_of_text("what it is about has a stricter label or a further restriction now");
    struct draft_terms terms;
    const enum change change = terms_join(&terms, said);
    const bool inside = row->inside || said->comment.disputes;
    if (inside && !said->comment.addressed && has_earlier(engine, said))
        ending_add(engine, batch, row->id, said->item.modified_ms - 1, RECALL_BY_AUTHOR, reason);
    if (change == TERMS_SAME) return;
    const bool stays = inside && change == TERMS_STRICTER;
    const enum err err = !stays ? ERR_DENIED : outbox_has(engine, row->id) ? ERR_BUSY : version_publish(engine, said, &terms);
    if (err == ERR_DENIED)
        ending_add(engine, batch, row->id, said->item.modified_ms, RECALL_BY_AUTHOR, reason);
    else if (err != OK)
        look_again(engine, row);
}

/* --- both --- */

/* Behind a one-way link, the link's inventory alone says what is to be here. */
static bool is_carried(struct engine *engine, const struct remark *row) {
    const struct stored_version *current = stored_current(stored_versions(engine, row->id), row->agency_id);
    return current && store_carried(current->node_id);
}

/* In a row of release 0.5.0, a topic's post and an author's comment for all readers look like comments for one agency. Another
   writer's comment stays one, so that an upgrade passes nothing on. True: the row has changed. */
static bool row_complete(struct remark *row, const struct said *said) {
    const bool to_all = said->comment.readers.size > 0 && memcmp(row->agency_id, row->about_author, AGENCY_ID_BYTES) == 0;
    if (row->in_topic || row->for_readers || !(said->comment.in_topic || to_all)) return false;
    row->in_topic = said->comment.in_topic;
    row->for_readers = to_all;
    if (row->in_topic && said->item.modified_ms < row->at_ms) row->at_ms = said->item.modified_ms;
    return true;
}

bool following_look(struct engine *engine, struct store_batch *batch, struct said *said, struct remark *row) {
    const struct read_mark reads = store_read_mark(engine->store);
    const bool own = agency_is_own(engine, row->agency_id);
    if (said_load(said, engine, row) != OK) return false;
    const bool completed = row_complete(row, said);
    if (is_carried(engine, row)) return completed;
    struct object_view quoted;
    enum err err = said_subject_find(said, engine);
    if (err == OK && own && said->comment.quotes.size > 0)
        err = object_view_newest(engine, &quoted, said->comment.quotes, said->comment.quoted);
    const bool accepted = own && err == OK && row->accepted_ms == 0 && said_accepted(said, engine);
    if (store_read_since(engine->store, reads) != OK) return completed;
    if (err == ERR_NOT_FOUND) comment_end(engine, batch, said, row);
    if (err == OK && own) terms_follow(engine, batch, said, row);
    const bool passed = err == OK && onward_look(engine, batch, said, row);
    if (err != OK || (row->met && !accepted && !passed)) return completed;
    row->met = true;
    if (accepted) row->accepted_ms = engine_wall_ms(engine);
    return true;
}
