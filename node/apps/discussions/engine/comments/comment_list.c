/* "comment list": the comments on an object and its parts, as far as the client sees both the comment and its subject. */
#include "node/apps/discussions/requests.h"
#include "node/apps/discussions/engine/comments/hearers.h"
#include "node/apps/discussions/engine/comments/onward.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/value_kind.h"

#include <stdlib.h>

#define SHOWN_MAX       300
#define SHOWN_BYTES_MAX (512 * 1024)

struct listing {
    struct engine *engine;
    struct inflight wanted; /* the marks of the subjects */
    struct buf rows;        /* newest first, each followed by its size (8 bytes) */
    uint32_t count;
    bool cut;
    const char *group, *passing;
    /* Of a topic; otherwise empty. */
    char topic[ITEM_ID_BYTES_MAX + 1];
    struct title title;
    enum tlp tlp;
};

static void part_want(void *context, struct bytes id, enum reference_kind kind) {
    struct listing *listing = context;
    if (kind == REFERENCE_PROPERTY) (void)inflight_add(&listing->wanted, remarks_mark(listing->engine, id));
}

static const char *readers_word(const struct engine *engine, const struct remark *row) {
    const bool by_author = memcmp(row->agency_id, row->about_author, AGENCY_ID_BYTES) == 0;
    const bool heard = !agency_is_own(engine, row->agency_id) && !agency_is_own(engine, row->about_author);
    if (row->in_topic) return onward_fate_name(COMMENT_PASSED);
    return row->for_readers ? onward_fate_name(by_author || heard ? COMMENT_PASSED : row->fate) : "";
}

static void row_put(struct listing *listing, const struct said *said, const struct remark *row) {
    struct engine *engine = listing->engine;
    const struct comment *comment = &said->comment;
    const bool own = agency_is_own(engine, said->agency_id), accepted = said_accepted(said, engine);
    const bool proposes = said->value.kind != 0 && !said->subject.request[0];
    /* The title is that of the present version, which this comment does not dispute. */
    const bool earlier = comment->disputes && !accepted && correction_made_ms(said->subject.item.text) > said->item.modified_ms;
    const size_t before = listing->rows.size;
    SCOPED struct buf ids = {0};
    for (size_t i = 0; i < comment->file_count; i++) pack_write_str(&ids, comment->files[i]);
    const struct schema_list files = {ids.failed ? 0 : (uint32_t)comment->file_count, bytes_of_buf(&ids)};
    document_map(&listing->rows, KEY("about", comment_subject_id(&said->subject)), KEY("accepted", accepted),
                 KEY("agency", AGENCY(engine, said->agency_id)), KEY("by", own ? said_cut(comment->by, 200) : bytes_of(NULL, 0)),
                 KEY("earlier", earlier), KEY("files", files), KEY("id", said->item.id), KEY("kind", said_kind(said)),
                 KEY("may_accept", (bool)(proposes && !accepted && agency_is_own(engine, said->subject.author))), KEY("own", own),
                 KEY("readers", readers_word(engine, row)), KEY("replies_to", comment->replies_to),
                 KEY("text", said_cut(comment->text, COMMENT_TEXT_BYTES_MAX)), KEY("time_ms", row->at_ms),
                 KEY("title", said->subject.title.text), KEY("tlp", tlp_name(said->item.tlp)),
                 KEY("to", row->inside ? "" : AGENCY(engine, own || row->for_readers ? comment->to : engine->agency_id)),
                 KEY("value", bytes_of_buf(&said->value_text)), VALUE_KIND_KEY(value_kind_of(said->value)));
    buf_put_u64(&listing->rows, listing->rows.size - before);
    listing->count++;
}

struct dated {
    uint64_t at_ms;
    size_t index;
};

static int latest_first(const void *one, const void *other) {
    const struct dated *a = one, *b = other;
    if (a->at_ms != b->at_ms) return a->at_ms > b->at_ms ? -1 : 1;
    return a->index > b->index ? -1 : a->index < b->index;
}

static void rows_find(struct listing *listing, struct client *client, struct said *said) {
    struct engine *engine = listing->engine;
    const struct records *rows = &remarks_of(engine)->rows;
    SCOPED struct buf found = {0};
    struct remark row;
    for (size_t i = 0; i < rows->count; i++)
        if (inflight_has(&listing->wanted, rows->rows[i].mark) && remarks_at(engine, i, &row) && row.kind == REMARK_COMMENT)
            buf_put_raw(&found, &(struct dated){row.at_ms, i}, sizeof(struct dated));
    struct dated *list = (void *)found.data;
    const size_t count = found.failed ? 0 : found.size / sizeof *list;
    if (count > 1) qsort(list, count, sizeof *list, latest_first);
    for (size_t i = 0; i < count && !listing->cut; i++) {
        if (!remarks_at(engine, list[i].index, &row) || !said_shown(said, engine, client, &row)) continue;
        listing->cut = listing->count == SHOWN_MAX || listing->rows.size > SHOWN_BYTES_MAX;
        if (!listing->cut) row_put(listing, said, &row);
    }
    listing->rows.failed |= found.failed;
}

static enum err rows_answer(const struct listing *listing, struct client *client, const struct frame *frame) {
    struct document_rows rows = {.count = listing->count};
    for (size_t end = listing->rows.failed ? 0 : listing->rows.size; end > 0;) {
        const size_t size = (size_t)get_be64(listing->rows.data + end - 8);
        end -= 8 + size;
        buf_put_raw(&rows.values, listing->rows.data + end, size);
    }
    rows.values.failed |= listing->rows.failed;
    const enum err err = reply(client, frame, KEY("comments", &rows), KEY("group", listing->group), KEY("more", listing->cut),
                               KEY("passing", listing->passing), KEY_IF(listing->topic[0], KEY("title", listing->title.text)),
                               KEY_IF(listing->topic[0], KEY("tlp", tlp_name(listing->tlp))),
                               KEY_IF(listing->topic[0], KEY("topic", listing->topic)));
    buf_free(&rows.values);
    return err;
}

static void topic_note(struct listing *listing, const struct comment_subject *subject) {
    memcpy(listing->topic, subject->item.id.data, subject->item.id.size);
    listing->title = subject->title;
    listing->tlp = subject->item.tlp;
    listing->passing = "";
}

enum err comments_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_comments *ask = frame->record;
    struct pack_reader parts = pack_reader_of(ask->parts.values);
    struct listing listing = {.engine = engine};
    struct said *said = said_new();
    bool is_comment;
    enum err err = said ? said_named(said, engine, client, ask->id, ask->author, &is_comment) : ERR_MEMORY;
    if (err == OK) {
        const struct item *subject = &said->subject.item;
        const struct group_known *known = hearers_group(engine, subject);
        listing.group = known ? group_name(known) : "";
        listing.passing =
            known && agency_is_own(engine, said->subject.author) ? onward_fate_name(onward_setting(engine, &said->subject)) : "";
        if (comment_opens_topic(subject)) topic_note(&listing, &said->subject);
        part_want(&listing, comment_subject_id(&said->subject), REFERENCE_PROPERTY);
        for (uint32_t i = 0; i < ask->parts.count; i++) part_want(&listing, pack_read_str(&parts), REFERENCE_PROPERTY);
        if (bytes_equal_text(subject->type, "report") && references_each(subject->text, part_want, &listing) == ERR_MEMORY)
            err = ERR_MEMORY;
    }
    if (err == OK) rows_find(&listing, client, said);
    if (err == OK && listing.count > 0) {
        ledger_access(engine, client, "comment");
        ledger_access_asked(engine, client, 0, ask->id);
        ledger_client_of(client)->look.shown += listing.count;
    }
    if (err == OK) err = rows_answer(&listing, client, frame);
    inflight_free(&listing.wanted);
    buf_free(&listing.rows);
    said_free(said);
    return err;
}
