/* "topic list". A *topic* is a thread of a group that is about no object. Its opening post is a comment on itself, with a title,
   and each reply is a comment on that. Every post is an object that its writer publishes to the whole group (topic_post.c), so
   history, recall, retention and expulsion need no rule of their own. "comment list" gives a topic's posts. PROTOCOL.md 5.11 */
#include "node/apps/discussions/requests.h"
#include "node/apps/discussions/engine/comments/threads.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"

#include <stdlib.h>

#define SHOWN_MAX 500

struct listed {
    struct thread thread;
    const struct group_known *group;
    size_t opening; /* the index of its row */
    size_t posts, unread;
    uint64_t last_ms;
};

static bool is_of(const struct engine *engine, const struct remark *row, const struct group_known *known) {
    return row->in_topic && bytes_equal(secrecy_group(&row->least), bytes_of(known->id, HASH_BYTES)) &&
           group_place(known->group, row->agency_id) != ROSTER_NEVER &&
           !groups_shut_out(engine, secrecy_group(&row->least), row->agency_id, row->at_ms);
}

/* Reads no page. False: it is no topic of this group. */
static bool listed_of(struct listed *out, const struct engine *engine, const struct group_known *known, struct thread thread) {
    struct remark row;
    *out = (struct listed){.thread = thread, .group = known, .opening = SIZE_MAX};
    for (const struct thread_entry *each = thread.entries; each < thread.entries + thread.count; each++) {
        if (!remarks_at(engine, each->index, &row) || !is_of(engine, &row, known)) continue;
        if (out->posts++ == 0) out->last_ms = each->at_ms;
        if (bytes_equal(row.id, row.about) && memcmp(row.agency_id, row.about_author, AGENCY_ID_BYTES) == 0)
            out->opening = each->index;
    }
    return out->opening != SIZE_MAX;
}

/* The group of a thread, for a list of all groups' topics; null if it can have none. */
static const struct group_known *group_of(const struct engine *engine, struct thread thread) {
    struct remark row;
    for (const struct thread_entry *each = thread.entries; each < thread.entries + thread.count; each++) {
        if (!remarks_at(engine, each->index, &row) || !row.in_topic || !bytes_equal(row.id, row.about)) continue;
        const struct group_known *known = secrecy_group(&row.least).size > 0 ? groups_find(engine, row.least.group_id) : NULL;
        if (known && known->group && !group_hidden(known)) return known;
    }
    return NULL;
}

static int unread_first(const void *one, const void *other) {
    const struct listed *a = one, *b = other;
    if ((a->unread > 0) != (b->unread > 0)) return a->unread > 0 ? -1 : 1;
    if (a->last_ms != b->last_ms) return a->last_ms > b->last_ms ? -1 : 1;
    return a->opening > b->opening ? -1 : a->opening < b->opening;
}

static enum err topics_answer(struct engine *engine, struct client *client, const struct frame *frame, struct buf *found,
                              struct said *said) {
    struct listed *list = (void *)found->data;
    const size_t count = found->size / sizeof *list;
    const bool all = ((const struct ask_topics *)frame->record)->group.size == 0;
    struct document_rows rows = {0};
    struct remark row;
    size_t at = 0;
    if (count > 1) qsort(list, count, sizeof *list, unread_first);
    for (; at < count && rows.count < SHOWN_MAX; at++) {
        if (!remarks_at(engine, list[at].opening, &row) || !said_shown(said, engine, client, &row)) continue;
        document_row(&rows, KEY("agency", AGENCY(engine, row.agency_id)), KEY_IF(all, KEY("group", group_name(list[at].group))),
                     KEY("id", row.id), KEY("last_ms", list[at].last_ms), KEY("own", agency_is_own(engine, row.agency_id)),
                     KEY("replies", list[at].posts - 1), KEY("time_ms", row.at_ms), KEY("title", said->subject.title.text),
                     KEY("tlp", tlp_name(said->item.tlp)), KEY("unread", list[at].unread));
    }
    if (rows.count > 0) {
        ledger_access(engine, client, "topic");
        ledger_client_of(client)->look.shown += rows.count;
    }
    const enum err err = reply(client, frame, KEY("more", (bool)(at < count)), KEY("topics", &rows));
    buf_free(&rows.values);
    return err;
}

enum err topics_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct bytes name = ((const struct ask_topics *)frame->record)->group;
    struct group_known *known = NULL;
    struct threads threads;
    SCOPED struct buf found = {0};
    enum err err = name.size > 0 ? group_named(engine, client, name, &known) : OK;
    if (err != OK) return err;
    if (known && group_hidden(known)) return server_refuse_as(client, ERR_DENIED, "topic.hidden-group");
    struct said *said = said_new();
    err = threads_find(&threads, engine, client);
    if (!said) err = ERR_MEMORY;
    for (struct thread thread = {0}; err == OK && threads_next(&threads, &thread);) {
        const struct thread_entry *newest;
        struct listed listed;
        const struct group_known *group = known ? known : group_of(engine, thread);
        if (!group || !listed_of(&listed, engine, group, thread)) continue;
        listed.unread = threads_unread(&threads, thread, engine, client, said, &newest);
        buf_put_raw(&found, &listed, sizeof listed);
    }
    if (err == OK) err = found.failed ? ERR_MEMORY : topics_answer(engine, client, frame, &found, said);
    threads_free(&threads);
    said_free(said);
    return err;
}
