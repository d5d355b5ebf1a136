/* Who is due a mail, and its text. A constituent gets at most one a day: when a host is new or back, and weekly while one is open.
   Mail is not encrypted, so it names no host, problem or count.

   The day is recorded before the hook gets the text. So a crash or a refused address costs that day's mail, and never repeats it.
   One node of the agency mails: the first whose hook asks, until it is revoked or an operator names another. */
#include "node/access/access_files.h"
#include "node/apps/victims/requests.h"
#include "node/base/fields.h"
#include "node/apps/victims/engine/constituents/disowned.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/hook/settings/hook_file.h"

#define SETTING     bytes_of_text("node")
#define APART_MS    (20 * HOUR_MS) /* less than a day, so that a daily report's mail does not come later each day */
#define REMIND_DAYS 7
#define TURN_MS     10

/* --- the node that mails --- */

enum mailer constituent_mailer(const struct engine *engine) {
    struct access_line line;
    if (!access_said(engine, ACCESS_MAILER, SETTING, &line) || line.text.size != NODE_ID_BYTES) return MAILER_NONE;
    if (memcmp(line.text.data, engine->node_id, NODE_ID_BYTES) == 0) return MAILER_HERE;
    const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), line.text.data);
    return node && node->revoked ? MAILER_NONE : MAILER_ELSEWHERE;
}

/* A node that takes over cannot know whom its predecessor has mailed that day. */
static uint64_t mails_from_ms(const struct engine *engine) {
    struct access_line line;
    return access_said(engine, ACCESS_MAILER, SETTING, &line) && line.generation > 1 ? (line.changed_ms / DAY_MS + 1) * DAY_MS : 0;
}

static void mailer_take(struct engine *engine) {
    access_say(engine, ACCESS_MAILER, SETTING, bytes_of(engine->node_id, NODE_ID_BYTES), false);
}

/* A node whose page was turned off leaves the job to another. */
void constituent_mails_work(struct engine *engine) {
    struct constituent_links *links = constituent_links_of(engine);
    if (links->looked || engine->replaying) return;
    links->looked = true;
    if (!engine->settings.portal_url[0] && constituent_mailer(engine) == MAILER_HERE)
        access_say(engine, ACCESS_MAILER, SETTING, bytes_of(NULL, 0), false);
}

enum err constituents_ask_serve(struct engine *engine, struct client *client, const struct frame *frame) {
    if (!engine->settings.portal_url[0]) return server_refuse_as(client, ERR_DENIED, "constituent.no-page");
    mailer_take(engine);
    return reply(client, frame, KEY("from_ms", mails_from_ms(engine)));
}

/* --- the text --- */

static const struct wording {
    const char *language, *subject, *before, *after;
} WORDINGS[] = {
    {"en", "Security notice", "has been told of security problems in systems of",
     "Please open this link. It shows the systems and what to do, and you can answer there.\r\n"
     "It needs no password, so pass it on only to those who look after these systems.\r\nIt is valid for 14 days."},
    {"de", "Sicherheitshinweis", "hat von Sicherheitsproblemen in Systemen dieser Einrichtung erfahren:",
     "Bitte öffnen Sie diesen Link. Er zeigt die Systeme und was zu tun ist, und Sie können dort antworten.\r\n"
     "Er braucht kein Passwort. Geben Sie ihn deshalb nur an die weiter, die diese Systeme betreuen.\r\nEr gilt 14 Tage."},
};
#define WORDING_COUNT countof(WORDINGS)
static_assert(LINK_DAYS == 14, "the mail says it");

static bool is_wanted(const struct constituent *row, const struct wording *wording) {
    return row->language.size == 0 || bytes_equal_text(row->language, wording->language);
}

/* A whole message but for From and Date. Its first line names the one recipient. */
static void mail_put(struct buf *out, const struct engine *engine, const struct constituent *row, struct bytes to,
                     struct bytes url) {
    const char *between = "";
    buf_put_format(out, "To: %.*s\r\nSubject: ", (int)to.size, (const char *)to.data);
    for (const struct wording *wording = WORDINGS; wording < WORDINGS + WORDING_COUNT; wording++) {
        if (!is_wanted(row, wording)) continue;
        buf_put_format(out, "%s%s", between, wording->subject);
        between = " / ";
    }
    buf_put_text(out, "\r\nAuto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\n"
                      "Content-Transfer-Encoding: 8bit\r\n");
    for (const struct wording *wording = WORDINGS; wording < WORDINGS + WORDING_COUNT; wording++)
        if (is_wanted(row, wording))
            buf_put_format(out, "\r\n%s %s %.*s.\r\n\r\n%s\r\n\r\n%.*s&lang=%s\r\n", engine->own_name, wording->before,
                           (int)row->name.size, (const char *)row->name.data, wording->after, (int)url.size, (const char *)url.data,
                           wording->language);
}

/* --- who is due --- */

static void post_commit(struct engine *engine, const struct constituent_post *post) {
    struct store_batch *batch = store_batch_new(engine->store);
    constituent_post_put(batch, post);
    store_commit(engine->store, batch, 0);
}

static enum err due_judge(bool *due, struct engine *engine, const struct constituent *row) {
    static const struct constituent_post never = {.owed = 1};
    struct constituent_post *held = constituent_post_find(engine, row->id);
    const struct constituent_post *post = held ? held : &never;
    const uint64_t now_ms = engine_wall_ms(engine), today = now_ms / DAY_MS;
    struct constituent_sum sum;
    *due = false;
    if (post->mailed_ms > now_ms + DAY_MS) post = &never; /* the clock was ahead then */
    if (row->contact.size == 0 || post->mailed_ms / DAY_MS >= today || now_ms < post->mailed_ms + APART_MS) return OK;
    const enum err err = disowned_sum_without(engine, row->id, &sum);
    if (err != OK) return err;
    const bool open = sum.counts[HOST_OPEN] + sum.counts[HOST_BACK] > 0;
    *due = open && (post->owed || post->failed || sum.news_ms > post->mailed_ms || today >= post->mailed_ms / DAY_MS + REMIND_DAYS);
    if (open || !held || !held->failed || !constituent_hosts_complete(engine)) return OK;
    held->failed = 0;
    post_commit(engine, held);
    return OK;
}

static enum err mails_make(struct document_rows *out, struct engine *engine, struct client *client, const struct constituent *row) {
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf url = {0}, text = {0};
    char name[CONSTITUENT_NAME_BYTES_MAX + 1];
    struct constituent_post *post = constituent_link_make(&url, engine, batch, row);
    for (struct bytes rest = row->contact; post && rest.size > 0;) {
        buf_clear(&text);
        mail_put(&text, engine, row, fields_split(&rest, '\n'), bytes_of_buf(&url));
        document_row(out, KEY("text", bytes_of_buf(&text)));
        out->values.failed |= text.failed;
    }
    if (post) {
        post->mailed_ms = engine_wall_ms(engine);
        post->owed = post->failed = 0;
        constituent_post_put(batch, post);
        ledger_act(engine, batch, client, "constituent mail", constituent_name_text(name, row));
    }
    store_commit(engine->store, batch, 0);
    engine_settle(engine);
    return post ? OK : ERR_MEMORY;
}

static enum err hook_good(struct engine *engine, struct client *client) {
    const struct hook *hook = principals_hook(engine, bytes_of_text(client->principal.name));
    if (!hook || !hook->mails) return server_refuse_as(client, ERR_DENIED, "constituent.hook");
    return engine->settings.portal_url[0] ? OK : server_refuse_as(client, ERR_DENIED, "constituent.no-page");
}

enum err constituents_ask_mail(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct constituents *table = constituents_of(engine);
    const uint64_t end_ms = engine_monotonic_ms(engine) + TURN_MS;
    uint64_t after = ((const struct ask_verb_number *)frame->record)->number;
    struct document_rows mails = {0};
    bool due = false;
    size_t at = 0;
    enum err err = hook_good(engine, client);
    /* A new node does not know who mails until it has its agency's records. */
    if (err == OK && table->count > 0 && constituent_mailer(engine) == MAILER_NONE && !agreements_of(engine)->awaited)
        mailer_take(engine);
    if (constituent_mailer(engine) != MAILER_HERE || engine_wall_ms(engine) < mails_from_ms(engine)) at = table->count;
    while (at < table->count && table->rows[at].id <= after) at++;
    for (bool go = true; go && err == OK && at < table->count; at++) {
        after = table->rows[at].id;
        err = due_judge(&due, engine, &table->rows[at]);
        if (err == OK && due) err = mails_make(&mails, engine, client, &table->rows[at]);
        go = !due && engine_monotonic_ms(engine) < end_ms;
    }
    if (err == OK) err = reply(client, frame, KEY("last", after), KEY("more", (bool)(at < table->count)), KEY("mails", &mails));
    buf_free(&mails.values);
    return err;
}

enum err constituents_ask_mail_failed(struct engine *engine, struct client *client, const struct frame *frame) {
    const enum err err = hook_good(engine, client);
    if (err != OK) return err;
    struct constituent_post *post = constituent_post_find(engine, ((const struct ask_verb_number *)frame->record)->number);
    if (post) {
        post->failed = 1;
        post_commit(engine, post);
    }
    return server_counts(client, frame->tag, NULL, 0);
}

void constituent_mails_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct hashtable *posts = &constituent_links_of(engine)->posts;
    struct matter matter = {.source = secrecy_of_agency()};
    size_t count = 0;
    for (const struct constituent_post *post = NULL; (post = hashtable_each(posts, post));) {
        count += post->failed;
        if (post->failed && (matter.since_ms == 0 || post->mailed_ms < matter.since_ms)) matter.since_ms = post->mailed_ms;
    }
    if (count == 0 || constituent_mailer(engine) != MAILER_HERE) return;
    matter_id(&matter, MATTER_DELIVERY, "constituents-mail");
    matter_cause(&matter, "constituents.mail",
                 "the hook could not mail some constituents, and tries again tomorrow; check their contacts and the relay: %zu",
                 count);
    matter_command(&matter, "comity constituent list");
    matter_subject(&matter, ABOUT_CONSTITUENTS, bytes_of(NULL, 0), 0);
    visitor->visit(visitor->context, &matter);
}
