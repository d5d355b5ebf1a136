/* live_page: from the records of the engine's pages to the messages of one client. They are gathered until the page's end tells how far
   the withdrawals among them reach, so that every message says where the client then stands. */
#include "gossip/codec/pack.h"
#include "node/control/page_record.h"
#include "node/formats/markings/markrefs.h"
#include "node/live/live_state.h"
#include "node/live/mirror_message.h"

#include <string.h>

static void object_put(struct live *live, struct live_session *session, const struct live_object *object,
                       const struct page_record *record, const struct web_facts *facts) {
    size_t start = live_send_begin(session);
    if (session->mirror)
        mirror_object_write(&session->queue, object, record, live->item, &facts->blockable);
    else
        live_write_object(&session->queue, object);
    live_send_done(session, start);
    live->counts[CONTROL_LIVE_OBJECTS]++;
}

/* LIVE.md promises that what is no JSON itself can be put into JSON as it is: no quotes, backslashes, control characters. */
static bool plain(struct bytes text) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] < 0x20 || text.data[i] == 0x7f || text.data[i] == '"' || text.data[i] == '\\') return false;
    return pack_utf8_valid(text);
}

static struct bytes cause_of(struct bytes text) {
    struct bytes cause = fetch_cause_read(text);
    return cause.size > 0 ? cause : bytes_of_text("unknown");
}

static void withdrawn_put(struct live *live, struct live_session *session, const struct item *item,
                          const struct page_record *record) {
    const struct live_withdrawn withdrawn = {.position = session->position,
                                             .moment_us = item->modified_ms * 1000,
                                             .label = bytes_of_text(tlp_name(item->tlp)),
                                             .author = record->author,
                                             .id = item->id,
                                             .type = item->type,
                                             .cursor = record->cursor,
                                             .cause = cause_of(item->text)};
    size_t start = live_send_begin(session);
    const struct mirror_drop drop = {session->position, record->agency, item->id, withdrawn.cause,
                                     record->versions & CONTROL_VERSION_HELD ? record->cursor : 0};
    if (session->mirror)
        (void)mirror_drop_write(&session->queue, &drop);
    else
        (void)live_withdrawn_write(&session->queue, &withdrawn);
    live_send_done(session, start);
    live->counts[CONTROL_LIVE_WITHDRAWALS]++;
}

static void record_queue(struct live *live, struct live_link *link, const struct page_record *record, const struct fetch_end *end) {
    struct live_session *session = link->session;
    const struct item *item = live->item;
    struct web_facts facts;
    bool shown = plain(record->author) && plain(item->id) && plain(item->type);
    /* The engine was asked for these labels only: a second lock. */
    shown = shown && (session->labels >> record->tlp & 1) != 0;
    bool gone = page_record_gone(record);
    /* A withdrawal's row has a number, but for those that stand among the objects: a newer version is not for this client. */
    session->position.gone = gone && record->added_us > 0 ? record->added_us : end->at.gone;
    if (gone && shown) {
        withdrawn_put(live, session, item, record);
    } else if (!gone) {
        session->position.cursor = record->cursor;
        /* The text is untrusted. It is not sent unless it is a JSON object and matches its author's index data. */
        if (!shown || web_facts_read(live->facts, item, &facts) != OK) return;
        struct buf text = {0};
        markrefs_put_at(&text, item->text, markrefs_label_of(item, record->tlp), &facts.places, NULL);
        session->queue.failed |= text.failed;
        const enum verdict_reason reason = record->verdict.value;
        const struct live_object object = {.position = session->position,
                                           .added_us = record->added_us,
                                           .label = bytes_of_text(tlp_name(record->tlp)),
                                           .author = record->author,
                                           .id = item->id,
                                           .type = item->type,
                                           .versions = record->versions,
                                           .text = bytes_of_buf(&text),
                                           .verdict = bytes_of_text(reason ? verdict_word_name(verdict_word_of(reason)) : ""),
                                           .reason = bytes_of_text(reason ? verdict_reason_name(reason) : "")};
        object_put(live, session, &object, record, &facts);
        buf_free(&text);
    } else {
        return;
    }
    session->credit--;
    session->queued++;
}

static void reset_put(struct live *live, struct live_session *session, struct fetch_position position) {
    /* The client's data is no longer valid: the client starts again, and so does the subscription's stored position. */
    session->position = session->acknowledged = position;
    session->taken = (struct fetch_position){0};
    size_t start = live_send_begin(session);
    (void)schema_write(&session->queue, live_reset_schema(), &position);
    live_send_done(session, start);
    live->counts[CONTROL_LIVE_RESETS]++;
}

static void page_end_put(struct live_session *session, const struct fetch_end *end) {
    const struct mirror_page page = {session->position, session->ahead, end->terms, end->until_ms > 1 ? end->until_ms : 0,
                                     end->partial};
    size_t start = live_send_begin(session);
    (void)mirror_page_write(&session->queue, &page);
    live_send_done(session, start);
}

enum err live_page_queue(struct live *live, struct live_link *link, const struct fetch_end *end) {
    struct live_session *session = link->session;
    struct cursor in = cursor_of(bytes_of_buf(&link->page));
    struct page_record record;
    if (end->reset) reset_put(live, session, end->at);
    while (in.left > 0 && session->credit > 0) {
        if (!page_record_next(&record, &in) || item_decode(live->item, record.encoded) != OK) return ERR_FORMAT;
        record_queue(live, link, &record, end);
    }
    session->ahead = link->cut || in.left > 0 || end->more;
    if (!link->cut && in.left == 0) session->position = end->at;
    if (session->mirror && !end->reset) page_end_put(session, end);
    if (end->at.cursor > live->newest.cursor) live->newest.cursor = end->at.cursor;
    if (end->at.gone > live->newest.gone) live->newest.gone = end->at.gone;
    return session->queue.failed || link->page.failed ? ERR_MEMORY : OK;
}
