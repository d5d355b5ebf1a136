/* The two requests of the portal process (node/apps/victims/portal/), which faces the Internet. Each names a link, and the link
   alone decides whose hosts are meant. So that process learns nothing but what a visitor's link opens. */
#include "node/apps/victims/engine/advisories/bulletins.h"
#include "node/base/fields.h"
#include "node/apps/victims/engine/constituents/disowned.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <sys/param.h>

#define URLS_MAX 1000 /* of one page */

struct listing {
    struct engine *engine;
    struct client *client;
    uint64_t tag, constituent;
    uint64_t shown, most, urls;
    struct buf line;
};

/* Of the sender's row only time, port, type and what formats/affected/finding_shown.h admits are shown. */
static bool line_send(void *context, const struct constituent_host *host) {
    struct listing *listing = context;
    const struct finding *row = host->row;
    if (host->state == HOST_NOT_OURS || disowned_waits(listing->engine, listing->constituent, host->host)) return true;
    struct document_rows urls = {};
    for (struct bytes rest = host->urls; rest.size > 0 && listing->urls < URLS_MAX; listing->urls++)
        document_row(&urls, KEY("url", fields_split(&rest, '\n')));
    buf_clear(&listing->line);
    document_map(&listing->line, KEY("host_key", host->host), KEY("problem_key", host->problem), KEY("host", host->text),
                 KEY("port", row->port), KEY("seen_ms", row->seen_ms), KEY("class", row->type->class_name),
                 KEY("type", row->type->name), KEY("problem", host->name), KEY("state", host_state_name(host->state)),
                 KEY("urls", &urls));
    buf_free(&urls.values);
    if (listing->line.failed) return false;
    server_answer(listing->client, FRAME_ANSWER_DOCUMENT, listing->tag, bytes_of_buf(&listing->line));
    return ++listing->shown < listing->most;
}

static void alert_send(void *context, const struct bulletin *bulletin, const struct bulletin_text *words) {
    struct listing *listing = context;
    buf_clear(&listing->line);
    document_map(&listing->line, KEY("alert", words->text), KEY("tlp", tlp_name(words->tlp)), KEY("urgent", bulletin->row.urgent),
                 KEY("sent_ms", words->modified_ms));
    if (!listing->line.failed) server_answer(listing->client, FRAME_ANSWER_DOCUMENT, listing->tag, bytes_of_buf(&listing->line));
}

/* Once an hour, so that a link cannot fill the ledger. */
static void visit_record(struct engine *engine, const struct client *client, const struct constituent *row) {
    struct constituent_post *post = constituent_post_find(engine, row->id);
    char name[CONSTITUENT_NAME_BYTES_MAX + 1];
    if (post->seen_ms != 0 && engine_wall_ms(engine) - post->seen_ms < HOUR_MS) return;
    post->seen_ms = engine_wall_ms(engine);
    ledger_act(engine, NULL, client, "constituent page", constituent_name_text(name, row));
}

static uint64_t sum_of(const struct constituent_sum *sum) {
    uint64_t count = 0;
    for (size_t i = 0; i < HOST_STATE_COUNT; i++) count += i != HOST_NOT_OURS ? sum->counts[i] : 0;
    return count;
}

enum err portal_ask_page(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_portal_page *ask = frame->record;
    const struct constituent *row = NULL;
    struct constituent_sum all = {0}, shown = {0};
    size_t total;
    bool by_team = false;
    enum err err = constituent_link_open(&row, &by_team, engine, ask->link);
    if (err != OK) return err;
    struct listing listing = {engine, client, frame->tag, row->id, .most = ask->most != 0 ? ask->most : PORTAL_PAGE_MAX};
    visit_record(engine, client, row);
    err = disowned_sum_without(engine, row->id, &shown);
    all = shown;
    if (err == OK && disowned_answers_of(engine)->waiting.count > 0) err = constituent_hosts_sum(engine, row->id, NULL, NULL, &all);
    const uint64_t hidden = sum_of(&all) - MIN(sum_of(&all), sum_of(&shown));
    if (err == OK) err = constituent_hosts_each(engine, row->id, listing.most + hidden, line_send, &listing, &total);
    /* A script that pulls the table has read no alert. */
    if (err == OK && listing.most <= PORTAL_PAGE_MAX) err = bulletins_show(engine, row, !by_team, alert_send, &listing);
    if (err == OK) err = buf_result(&listing.line);
    buf_free(&listing.line);
    if (err != OK) return err;
    return reply(client, frame, KEY("agency", (const char *)engine->own_name), KEY("name", row->name),
                 KEY("language", row->language), KEY("report", engine->settings.portal_report),
                 KEY("total", MAX(sum_of(&shown), listing.shown)), KEY("complete", constituent_hosts_complete(engine)),
                 KEY("disowned", hidden));
}

enum err portal_ask_answer(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_portal_answer *ask = frame->record;
    struct pack_reader keys = pack_reader_of(ask->keys.values);
    struct host_problem chosen[PORTAL_PAGE_MAX];
    const struct constituent *row = NULL;
    const size_t count = ask->keys.count / 2;
    size_t answered = 0;
    enum err err = constituent_link_open(&row, &(bool){}, engine, ask->link);
    if (err != OK) return err;
    if ((count == 0) != ask->undoes || count > PORTAL_PAGE_MAX || ask->keys.count % 2 != 0) return ERR_RANGE;
    for (size_t i = 0; i < count; i++) {
        chosen[i].host = pack_read_uint(&keys);
        chosen[i].problem = (uint32_t)pack_read_uint(&keys);
    }
    struct constituent_post *post = constituent_post_find(engine, row->id);
    const uint64_t hour = engine_wall_ms(engine) / HOUR_MS;
    post->answers = post->answers_hour == hour ? post->answers + 1 : 1;
    post->answers_hour = hour;
    if (post->answers > PORTAL_ANSWERS_MAX) return ERR_LIMIT;
    if (!constituent_hosts_complete(engine)) return ERR_BUSY;
    if (ask->undoes)
        answered = disowned_undo(engine, row->id);
    else
        err = ask->disowns ? disowned_note(engine, row->id, chosen, count, &answered)
                           : constituent_hosts_mark(engine, row->id, chosen, count, FINDING_HANDLED, &answered);
    if (answered > 0) {
        char about[CONSTITUENT_NAME_BYTES_MAX + 48];
        snprintf(about, sizeof about, "%.*s: %zu %s", (int)row->name.size, (const char *)row->name.data, answered,
                 ask->undoes    ? "ours after all"
                 : ask->disowns ? "not ours"
                                : "fixed");
        ledger_act(engine, NULL, client, "constituent answer", about);
        engine_settle(engine);
    }
    return err == OK ? reply(client, frame, KEY("answered", answered)) : err;
}
