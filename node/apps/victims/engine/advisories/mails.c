#include "node/apps/victims/engine/advisories/mails.h"

#include "crypto/bisect.h"
#include "node/apps/victims/engine/advisories/bulletins.h"
#include "node/apps/victims/engine/constituents/disowned.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/base/fields.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/hook/settings/hook_file.h"

#include <sys/param.h>

#define APART_MS    (20 * HOUR_MS) /* less than a day, so that a daily report's mail does not come later each day */
#define REMIND_DAYS 7
#define TURN_MS     10

/* The hook gets it with a mail, and gives it back. */
struct ticket {
    uint64_t constituent, bulletin /* its key; 0: the mail is about hosts */;
    uint64_t contacts, bit;   /* a keyed hash of all its contacts, and the bit of this one */
    uint8_t link[HASH_BYTES]; /* zeros: the mail has none */
};

/* --- making mails --- */

/* Each mail has a link of its own, so that a refused one takes its link with it. */
static enum err mails_make(struct document_rows *out, struct engine *engine, struct constituent_mail mail, uint64_t bulletin,
                           uint64_t pending) {
    const struct constituent *row = mail.constituent;
    struct ticket ticket = {row->id, bulletin, store_id_mark(engine->store, row->contact), 1, {}};
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf url = {}, text = {};
    mail.agency = engine->own_name;
    for (struct bytes rest = row->contact; !out->values.failed && rest.size > 0; ticket.bit <<= 1) {
        mail.to = fields_split(&rest, '\n');
        if (!(pending & ticket.bit)) continue;
        buf_clear(&url);
        buf_clear(&text);
        out->values.failed |= mail.kind != MAIL_WITH_TEXT && !constituent_link_make(&url, ticket.link, engine, batch, row);
        mail.url = bytes_of_buf(&url);
        if (!out->values.failed) constituent_mail_put(&text, &mail);
        document_row(out, KEY("text", bytes_of_buf(&text)), KEY_HEX("ticket", (const uint8_t *)&ticket, sizeof ticket));
        out->values.failed |= text.failed;
    }
    store_commit(engine->store, batch, 0);
    if (mail.kind != MAIL_WITH_TEXT) engine_settle(engine);
    return buf_result(&out->values);
}

static enum err alert_mail(struct document_rows *out, struct engine *engine, struct bulletin *bulletin, uint64_t id) {
    struct bulletin_told *told = hashtable_find(&bulletin->told, id);
    const struct constituent *row = constituent_find(engine, id);
    struct bulletin_text words = {};
    if (!told || told->pending == 0 || told->pass == constituent_links_of(engine)->pass) return OK;
    told->pass = constituent_links_of(engine)->pass;
    bulletin_told_follow(engine, bulletin, told, row);
    enum err err = told->pending != 0 ? bulletin_read(&words, engine, bulletin) : ERR_NOT_FOUND;
    const struct constituent_mail mail = {.kind =
                                              bulletin_mails_text(&bulletin->audience, words.tlp) ? MAIL_WITH_TEXT : MAIL_OF_ALERT,
                                          .constituent = row,
                                          .text = words.text,
                                          .tlp = words.tlp,
                                          .urgent = bulletin->row.urgent};
    if (err == OK) err = mails_make(out, engine, mail, bulletin->key, told->pending);
    return err == ERR_NOT_FOUND ? OK : err;
}

static void post_commit(struct engine *engine, const struct constituent_post *post) {
    struct store_batch *batch = store_batch_new(engine->store);
    constituent_post_put(batch, post);
    store_commit(engine->store, batch, 0);
}

static enum err hosts_mail(struct document_rows *out, struct engine *engine, const struct constituent *row) {
    static const struct constituent_post never = {.owed = 1};
    struct constituent_post *held = constituent_post_find(engine, row->id);
    const uint64_t now_ms = engine_wall_ms(engine), today = now_ms / DAY_MS;
    const bool ahead = held && MAX(held->due_ms, held->mailed_ms) > now_ms + DAY_MS; /* the clock was, then */
    const struct constituent_post post = held && !ahead ? *held : never;
    const uint64_t last_ms = MAX(post.due_ms, post.mailed_ms);
    const bool rested = last_ms / DAY_MS < today && now_ms >= last_ms + APART_MS;
    struct constituent_sum sum;
    if (row->contact.size == 0 || (!rested && post.pending == 0)) return OK;
    enum err err = disowned_sum_without(engine, row->id, &sum);
    if (err != OK) return err;
    if (sum.counts[HOST_OPEN] + sum.counts[HOST_BACK] == 0) {
        if (!held || (held->failed | held->pending) == 0 || !constituent_hosts_complete(engine)) return OK;
        held->failed = held->pending = 0;
        post_commit(engine, held);
        return OK;
    }
    const bool due = rested && (post.owed || sum.news_ms > post.due_ms || today >= last_ms / DAY_MS + REMIND_DAYS);
    const uint64_t pending = due ? constituent_contact_bits(row) : post.pending;
    if (pending == 0) return OK;
    err = mails_make(out, engine, (struct constituent_mail){.kind = MAIL_OF_HOSTS, .constituent = row}, 0, pending);
    held = constituent_post_find(engine, row->id);
    if (err != OK || !due || !held) return err;
    held->pending = pending;
    held->due_ms = now_ms;
    held->owed = 0;
    if (ahead) held->mailed_ms = 0;
    post_commit(engine, held);
    return OK;
}

/* --- the hook's requests --- */

static enum err hook_good(struct engine *engine, struct client *client) {
    const struct hook *hook = principals_hook(engine, bytes_of_text(client->principal.name));
    if (!hook || !hook->mails) return server_refuse_as(client, ERR_DENIED, "constituent.hook");
    return engine->settings.portal_url[0] ? OK : server_refuse_as(client, ERR_DENIED, "constituent.no-page");
}

/* What the run owes one constituent: alerts that were refused or cut off, and the mail about its hosts. ERR_BUSY: there may be
   more than `out` has. */
static enum err constituent_mails(struct document_rows *out, struct engine *engine, const struct constituent *row) {
    enum err err = OK;
    for (struct bulletin *each = nullptr; err == OK && (each = hashtable_each(&bulletins_of(engine)->table, each));) {
        if (each->pending > 0) err = alert_mail(out, engine, each, row->id);
        if (out->count > 0) return err == OK ? ERR_BUSY : err;
    }
    return err == OK && engine_wall_ms(engine) >= constituent_mails_from_ms(engine) ? hosts_mail(out, engine, row) : err;
}

/* New alerts go first, wherever the run is. *after: the constituent that it has served last. */
static enum err run_go_on(struct document_rows *out, struct engine *engine, uint64_t *after, bool *more) {
    const struct constituents *table = constituents_of(engine);
    const uint64_t end_ms = engine_monotonic_ms(engine) + TURN_MS;
    struct bulletin *fresh;
    uint64_t id;
    enum err err = bulletins_plan(engine, more);
    while (err == OK && out->count == 0 && (fresh = bulletins_fresh(engine, &id))) err = alert_mail(out, engine, fresh, id);
    *more |= out->count > 0;
    if (err != OK || *more) return err;
    size_t at = BISECT(i, 0, table->count, table->rows[i].id <= *after);
    for (bool go = true; go && err == OK && at < table->count; at++) {
        err = constituent_mails(out, engine, &table->rows[at]);
        if (err == OK) *after = table->rows[at].id;
        go = out->count == 0 && engine_monotonic_ms(engine) < end_ms;
    }
    *more = at < table->count || out->count > 0;
    if (err == OK && !*more) bulletins_mailed(engine);
    return err == ERR_BUSY && out->count > 0 ? OK : err;
}

enum err constituents_ask_mail(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t after = ((const struct ask_verb_number *)frame->record)->number;
    struct document_rows mails = {};
    bool more = false;
    enum err err = hook_good(engine, client);
    /* A new node does not know who mails until it has its agency's records. */
    if (err == OK && constituents_of(engine)->count > 0 && constituent_mailer(engine) == MAILER_NONE &&
        !agreements_of(engine)->awaited)
        constituent_mailer_take(engine);
    constituent_links_of(engine)->pass += after == 0;
    if (err == OK && constituent_mailer(engine) == MAILER_HERE) err = run_go_on(&mails, engine, &after, &more);
    if (err == OK) err = reply(client, frame, KEY("last", MAX(after, 1)), KEY("more", more), KEY("mails", &mails));
    buf_free(&mails.values);
    return err;
}

static void outcome_note(struct engine *engine, struct store_batch *batch, const struct ticket *ticket, bool taken) {
    struct bulletin *bulletin = ticket->bulletin != 0 ? hashtable_find(&bulletins_of(engine)->table, ticket->bulletin) : nullptr;
    struct bulletin_told *told = bulletin ? hashtable_find(&bulletin->told, ticket->constituent) : nullptr;
    struct constituent_post *post = ticket->bulletin == 0 ? constituent_post_find(engine, ticket->constituent) : nullptr;
    if (told) {
        struct bulletin_told now = *told;
        now.failed = taken ? now.failed & ~ticket->bit : now.failed | ticket->bit;
        now.pending &= taken ? ~ticket->bit : UINT64_MAX;
        if (taken) now.mailed_ms = engine_wall_ms(engine);
        bulletin_told_set(batch, bulletin, told, now);
    }
    if (post) {
        post->failed = taken ? post->failed & ~ticket->bit : post->failed | ticket->bit;
        post->pending &= taken ? ~ticket->bit : UINT64_MAX;
        if (taken) post->mailed_ms = engine_wall_ms(engine);
        constituent_post_put(batch, post);
    }
}

enum err constituents_ask_mail_done(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_mail_done *ask = frame->record;
    char name[CONSTITUENT_NAME_BYTES_MAX + 1];
    struct ticket ticket;
    const enum err err = hook_good(engine, client);
    if (err != OK) return err;
    if (!hex_decode((uint8_t *)&ticket, sizeof ticket, ask->ticket)) return ERR_FORMAT;
    const struct constituent *row = constituent_find(engine, ticket.constituent);
    (void)constituent_post_find(engine, ticket.constituent); /* it may commit */
    struct store_batch *batch = store_batch_new(engine->store);
    if (!ask->taken) rows_drop(batch, ROW_KEY(ROW_CONSTITUENT_LINK, ticket.link));
    if (row && store_id_mark(engine->store, row->contact) == ticket.contacts) outcome_note(engine, batch, &ticket, ask->taken);
    if (row && ask->taken) ledger_act(engine, batch, client, "constituent mail", constituent_name_text(name, row));
    store_commit(engine->store, batch, 0);
    return server_counts(client, frame->tag, NULL, 0);
}

void constituent_mails_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .since_ms = UINT64_MAX};
    size_t count = 0, of_alerts = 0;
    for (const struct constituent_post *post = nullptr; (post = hashtable_each(&constituent_links_of(engine)->posts, post));) {
        count += post->failed != 0;
        if (post->failed) matter.since_ms = MIN(matter.since_ms, post->due_ms);
    }
    for (const struct bulletin *each = nullptr; (each = hashtable_each(&bulletins_of(engine)->table, each));) {
        of_alerts += each->failed;
        if (each->failed > 0) matter.since_ms = MIN(matter.since_ms, each->row.sent_ms);
    }
    if (count + of_alerts == 0 || constituent_mailer(engine) != MAILER_HERE) return;
    matter_id(&matter, MATTER_DELIVERY, "constituents-mail");
    matter_cause(&matter, "constituents.mail",
                 "the hook could not mail some constituents, and tries again in each run; check their contacts and the relay: %zu",
                 count + of_alerts);
    matter_command(&matter, "%s", count > 0 ? "comity constituent list" : "comity alert status");
    matter_subject(&matter, ABOUT_CONSTITUENTS, bytes_of(NULL, 0), 0);
    visitor->visit(visitor->context, &matter);
}
