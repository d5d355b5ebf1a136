/* live_links: the live process's requests to the engine: one request at a time on each connection, without blocking for the
   reply. */
#include "node/control/requests_objects.h"
#include "node/formats/json/document.h"
#include "node/live/live_state.h"

#define RETRY_MS 1000

/* --- questions --- */

static void ask(struct live *live, struct live_link *link, enum live_job job, const struct link_question *question) {
    struct link *connection = &live->links.links[link - live->asks];
    /* The engine looks by itself what the client of this key may see; without one this process asks for its publisher. */
    connection->as = link->session ? bytes_of(link->session->origin.key, CURVE_KEY_BYTES) : bytes_of(NULL, 0);
    link->job = job;
    link->end = (struct link_end){0};
    link->cut = false;
    buf_clear(&link->page);
    enum err err = link_send(connection, question);
    if (err != OK) link_pool_break(&live->links, err_text(err));
}

void live_ask_place(struct live *live, struct live_link *link) {
    ask(live, link, LIVE_JOB_PLACE, QUESTION(SUBSCRIPTION, ask_named, asked_text("show"), asked_text(link->session->subscription)));
}

void live_ask_page(struct live *live, struct live_link *link) {
    const struct live_session *session = link->session;
    /* Which subscriptions it may follow says what it may hold, also when it follows another one today. */
    const struct fetch_question question = {.subscription = bytes_of_text(session->subscription),
                                            .exit = POLICY_LIVE,
                                            .who = bytes_of_text(session->name),
                                            .labels = session->labels,
                                            .limit = session->credit < LIVE_PAGE_MAX ? session->credit : LIVE_PAGE_MAX,
                                            .stored = session->stored && !session->paged,
                                            .at = session->position,
                                            .scope.any = true,
                                            .kind = FETCH_KIND_CLIENT,
                                            .keeps = session->mirror,
                                            .terms = bytes_of(session->terms, sizeof session->terms)};
    ask(live, link, LIVE_JOB_PAGE, QUESTION_OF(TAKE, fetch_question, &question));
}

void live_ask_acknowledge(struct live *live, struct live_link *link) {
    struct live_session *session = link->session;
    const uint64_t delivered = session->delivered - session->delivered_taken;
    session->taken = session->acknowledged;
    session->delivered_taken = session->delivered;
    ask(live, link, LIVE_JOB_ACKNOWLEDGE,
        QUESTION(TAKEN, acknowledge_question, bytes_of_text(session->subscription), session->acknowledged, delivered));
}

void live_ask_published(struct live *live, struct live_link *link) {
    const struct ask_page question = {.after = live->pub.position,
                                      .labels = rights_labels(live->settings.pub_label_max),
                                      .versions = CONTROL_VERSION_LAST,
                                      .limit = LIVE_PAGE_MAX,
                                      .exit = POLICY_LIVE,
                                      .who = bytes_of_text("live.pub")};
    live->pub.asking = true;
    ask(live, link, LIVE_JOB_PUBLISH, QUESTION_OF(PAGE, ask_page, &question));
}

/* --- answers --- */

/* The subscription's facts, and with them the welcome. */
static enum err place_take(struct live *live, struct live_link *link) {
    struct live_session *session = link->session;
    const struct bytes told = bytes_of_buf(&link->page);
    struct fetch_position stands;
    (void)live;
    if (!document_uint(&stands.cursor, told, "cursor") || !document_uint(&stands.gone, told, "gone")) return ERR_FORMAT;
    if (session && session->ending == LIVE_GOES_ON) live_session_welcome(session, session->stored ? stands : session->position);
    return OK;
}

static enum err page_take(struct live *live, struct live_link *link) {
    struct fetch_end end;
    if (!mirror_end_read(&end, link->end.done) && !fetch_end_read(&end, link->end.done)) return ERR_FORMAT;
    if (!link->session || link->session->ending != LIVE_GOES_ON) return OK;
    link->session->paged = true;
    return live_page_queue(live, link, &end);
}

static enum err published_take(struct live *live, struct live_link *link) {
    struct told_page_end end;
    live->pub.asking = false;
    return told_page_end_read(&end, link->end.done) ? live_pub_page(live, link, &end) : ERR_FORMAT;
}

static const struct {
    enum frame_type part;                                        /* answers before the last one, which are gathered */
    enum err (*take)(struct live *live, struct live_link *link); /* all of them; null: there is nothing to take */
} jobs[] = {[LIVE_JOB_PLACE] = {FRAME_ANSWER_DOCUMENT, place_take},
            [LIVE_JOB_PAGE] = {FRAME_ANSWER_PAGE, page_take},
            [LIVE_JOB_ACKNOWLEDGE] = {0, NULL},
            [LIVE_JOB_PUBLISH] = {FRAME_ANSWER_PAGE, published_take}};

static enum err gather(void *context, const struct frame *frame) {
    struct live_link *link = context;
    if (frame->type != jobs[link->job].part) return ERR_FORMAT;
    /* Withdrawals come first, and those of a page are never so many. */
    if (link->page.size >= LIVE_QUEUE_BYTES_MAX) link->cut = true;
    if (!link->cut) buf_put(&link->page, frame->body);
    return OK;
}

static void refused(struct live *live, struct live_link *link, uint64_t now_ms) {
    struct live_session *session = link->session;
    if (link->job == LIVE_JOB_PUBLISH) {
        live->pub.retry_ms = now_ms + RETRY_MS;
        live->pub.asking = false;
        log_debug("the publisher's page: %s", link->end.why);
    } else if (session && link->end.err == ERR_BUSY) {
        session->retry_ms = now_ms + RETRY_MS;
        if (link->job == LIVE_JOB_ACKNOWLEDGE) session->taken = (struct fetch_position){0};
    } else if (session && link->end.err == ERR_NOT_FOUND) {
        live_session_end(session, "subscription", "there is no such subscription here; ask the node's operator for its name",
                         now_ms);
    } else if (session) {
        live_session_end(session, "engine", link->end.why, now_ms);
    }
}

void live_link_read(struct live *live, struct live_link *link, uint64_t now_ms) {
    const struct link_question heard = {.part = gather, .context = link};
    enum err err = link_answer(&live->links.links[link - live->asks], &heard, &link->end, 0);
    if (err == ERR_TIMEOUT) return; /* it is not complete */
    if (err == OK && link->end.err != OK)
        refused(live, link, now_ms);
    else if (err == OK && jobs[link->job].take)
        err = jobs[link->job].take(live, link);
    if (err != OK) link_pool_break(&live->links, err_text(err));
    if (link->session) link->session->asking = false;
    link->session = NULL;
    link->job = LIVE_JOB_NONE;
    if (link->page.capacity > LIVE_QUEUE_BYTES_MAX) buf_free(&link->page);
}
