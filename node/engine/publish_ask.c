/* Clients' requests to publish: choose the recipients, send the items, and wait until all are durable. */
#include "node/base/texts.h"
#include "node/engine/sharing/publish/kept_follow.h"
#include "node/control/items_body.h"
#include "node/control/requests_publications.h"
#include "node/control/readers/item_remarks.h"
#include "node/engine/holdings/blocking/stale.h"
#include "node/formats/values/own_list.h"
#include "node/engine/holdings/blocking/neverblock.h"
#include "node/engine/sharing/editions/edition.h"
#include "node/engine/base/policy/follows.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/kept_parts.h"
#include "node/engine/sharing/publish/keeping.h"
#include "node/engine/sharing/publish/listing.h"
#include "node/engine/sharing/publish/marking_answers.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/serving/publications/raising.h"
#include "node/engine/sharing/publish/held_posts.h"
#include "node/engine/sharing/publish/items.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/derived.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/publish/route.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/sharing/publish/stricter.h"
#include "node/engine/sharing/sources/renewals.h"
#include "node/control/requests_publish.h"
#include "node/engine/sharing/publish/outdated.h"
#include "node/engine/sharing/publish/omitted.h"
#include "node/engine/publish_audience.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/stix/file_words.h"
#include "node/formats/values/observable.h"

#include <stdio.h>
#include <string.h>

#define STOPPED "publishing stopped: publish the rest again"

/* Ends an input that was not committed. Some of it may have been published, unless it was to go whole. */
static void input_break(struct engine *engine, struct client *client) {
    if (publishing_of(client)->route.whole) parts_forget(client);
    parts_close(engine, client);
}

static void input_forget(struct engine *engine, struct client *client) {
    publisher_drop(engine, &publishing_of(client)->publication);
    route_forget(client);
    buf_free(&publishing_of(client)->raising.weaker);
    publishing_of(client)->raising = (struct raising){0};
    publishing_of(client)->post[0] = 0;
    events_free(&publishing_of(client)->events);
    rehearsal_free(&publishing_of(client)->rehearsal);
}

enum err publish_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct publication *publication = &publishing_of(client)->publication;
    SCOPED struct buf rows = {0}, body = {0};
    input_break(engine, client);
    if (client->process == ROLE_WEB) parts_forget(client); /* the last publication was another user's */
    input_forget(engine, client);
    edition_left(engine, client);
    publishing_of(client)->over = NULL;
    enum err err = publish_audience_take(engine, client, frame, &rows);
    if (err == OK) {
        /* starts a background scan of all ids, which speeds up the check whether an item is already stored */
        versions_begin(engine);
        recipients_close(engine, publication);
        publication->open = publication->parts = true;
        publication->recipients_changes = engine->recipients_changes;
        publishing_of(client)->follows_changes = follows_changes(engine);
        route_open(engine, client);
        publishing_of(client)->route.whole = publishing_of(client)->post[0] != 0;
        listing_open(engine, publication, frame->record);
        omitted_suspended(engine, publication);
        pack_write_array(&body, (uint32_t)publication->rows);
        buf_put(&body, bytes_of_buf(&rows));
        server_answer(client, FRAME_ANSWER_AUDIENCE, frame->tag, bytes_of_buf(&body));
        (void)server_counts(client, frame->tag, NULL, 0);
    } else {
        publisher_drop(engine, publication);
    }
    return err;
}

/* Was the item refused only because the client had not read its whole input yet? The client then sends it again. */
static bool item_early(const struct item_verdict *verdict) {
    return verdict->err == ERR_DENIED && verdict->rule && strcmp(verdict->rule, CONTROL_RULE_EARLY) == 0;
}

static void item_counted(struct engine *engine, struct client *client, const struct item_verdict *verdict) {
    struct publication *publication = &publishing_of(client)->publication;
    if (publication->lint || item_early(verdict)) return;
    if (verdict->err == OK)
        engine->counters.published++;
    else if (verdict->err == ERR_EXISTS)
        engine->counters.known++;
    else
        counters_refused(&engine->counters, verdict->rule);
    if (verdict->err != OK && verdict->err != ERR_EXISTS && !publication->refused_rule[0])
        snprintf(publication->refused_rule, sizeof publication->refused_rule, "%s", verdict->rule ? verdict->rule : "");
}

/* Refuses an item that the user or the token's owner may not publish, even if the web process let it through. */
static bool item_barred(const struct engine *engine, const struct client *client, struct bytes encoded,
                        struct item_verdict *verdict) {
    struct item item;
    if (client->principal.role == BY_LOGIN || item_decode(&item, encoded) != OK) return false;
    const char *why = principal_sends(engine, client, false, NULL, 0, item.tlp);
    const bool user = (client->principal.role & BY_USERS) != 0;
    if (!why && (client->principal.role & BY_ENTITLED) && item.tlp != TLP_NONE && !principal_sees(&client->principal, &item))
        why = user ? "it is outside this user's labels and groups" : "it is outside this token's labels and groups";
    if (why && !principal_sees(&client->principal, &item)) why = kept_part_why(&item, why);
    if (why) *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = user ? "user" : "token", .reason = why};
    return why != NULL;
}

static void item_told(struct client *client, const struct item_verdict *verdict) {
    struct publishing *publishing = publishing_of(client);
    (void)told_item_write(&publishing->answer, &(struct told_item){publishing->item_index, verdict->err,
                                                                   bytes_of_text(verdict->rule), bytes_of_text(verdict->reason)});
    publishing->answer_count++;
    if (verdict->err == ERR_EXISTS && strcmp(verdict->rule, CONTROL_RULE_RECALLED) == 0) publishing->route.torn = true;
    if (verdict->err == ERR_EXISTS)
        publishing->frame_known += strcmp(verdict->rule, CONTROL_RULE_DRAFT) != 0;
    else if (verdict->err != OK && !item_early(verdict))
        publishing->frame_refused++;
}

/* --- aborting a publication before its client ends it --- */

/* Aborts the client's publication, and refuses further requests for it. The connection stays open, because a process such as the
   web server shares it among users. */
static void stop(struct engine *engine, struct client *client, const char *why) {
    struct publication *publication = &publishing_of(client)->publication;
    if (publication->open && !publication->lint) stricter_record(engine, NULL, client, &publication->user);
    input_break(engine, client);
    input_forget(engine, client);
    publishing_of(client)->stalled = false;
    publishing_of(client)->over = why;
}

static const char *stop_reason(enum err err) {
    return err == ERR_DENIED ? "a reader's keys changed, and no longer meet the policy file: see `comity matter`" : err_text(err);
}

/* Checks whether the recipients resolved at the start of the open publication are still valid, and lets them follow the rosters
   of followed groups. Returns null if the publication goes on, and otherwise the reason. */
static const char *outdated(const struct engine *engine, struct publishing *publishing) {
    const struct publication *publication = &publishing->publication;
    if (!publication->open) return NULL;
    if (publication->recipients_changes != engine->recipients_changes) return engine->recipients_changed;
    if (!under_way_follow(engine, publishing)) return "the group's roster changed while publishing: publish the rest again";
    if (audience_withdrawn(&publication->audience, engine->gossip) && !publisher_barred(engine))
        return "a recipient's node was revoked, or its agency frozen, while publishing: publish the rest again";
    return NULL;
}

/* Refuses the request unless a publication is open. */
static enum err publication_open(struct engine *engine, struct client *client) {
    struct publishing *publishing = publishing_of(client);
    const char *why = outdated(engine, publishing);
    char by[PRINCIPAL_TEXT_BYTES];
    principal_text(by, &client->principal);
    /* The web process shares its connections among users, and nobody continues another one's publication. */
    if (!why && publishing->publication.open && strcmp(by, publishing->publication.user.by) != 0) why = STOPPED;
    if (why) stop(engine, client, why);
    return publishing_open(client);
}

/* --- items --- */

static enum err not_kept(struct engine *engine, struct client *client, enum err err) {
    const char *full = "256 MiB of publications wait until a partner can be reached, and the queue is full: publish the rest when "
                       "`comity peers` shows a link";
    if (publishing_of(client)->route.whole && outbox_of(engine)->bytes < OUTBOX_BYTES_MAX / 2)
        full = "what goes whole may have 256 MiB, and nothing was published: publish so long a list without a title";
    stop(engine, client, STOPPED);
    return server_refuse_as(client, err, "publish.outbox", WITH(why, err == ERR_FULL ? full : err_text(err)));
}

static enum err items_done(struct engine *engine, struct client *client) {
    struct publishing *publishing = publishing_of(client);
    struct publication *publication = &publishing->publication;
    const enum err err = route_frame_end(engine, client);
    if (err != OK) return not_kept(engine, client, err);
    uint64_t counts[3] = {publishing->frame_accepted, publishing->frame_known, publishing->frame_refused};
    SCOPED struct buf body = {0};
    publication->accepted += counts[0];
    publication->known += counts[1];
    publication->refused += counts[2];
    pack_write_array(&body, publishing->answer_count);
    buf_put(&body, bytes_of_buf(&publishing->answer));
    server_answer(client, FRAME_ANSWER_ITEMS, publishing->frame.tag, bytes_of_buf(&body));
    (void)server_counts(client, publishing->frame.tag, counts, 3);
    publishing->stalled = false;
    return OK;
}

static enum err item_take(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                          struct item_verdict *verdict) {
    struct publication *publication = &publishing_of(client)->publication;
    const enum err waiting = route_item(engine, client, encoded);
    if (waiting == ERR_EXISTS) *verdict = ITEMS_KNOWN;
    if (waiting != OK) return waiting == ERR_EXISTS ? OK : waiting;
    if (publication->lint || publishing_of(client)->route.whole) return route_hold(engine, client, encoded, flags, verdict);
    return publication->boxed ? outbox_item(engine, publication, encoded, flags, verdict)
                              : items_publish(engine, publication, encoded, flags, verdict);
}

/* Takes the item as a part of the client's publication. */
static enum err part_take(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                          struct item_verdict *verdict) {
    struct item item;
    const bool good = item_decode(&item, encoded) == OK;
    if (good && parts_bar(engine, &publishing_of(client)->publication, &item, flags)) {
        *verdict = ITEMS_RECALLED;
        return OK;
    }
    struct publication *publication = &publishing_of(client)->publication;
    const enum err taken = file_words_take(&encoded, &publication->wordless, &publication->words);
    if (taken != OK)
        *verdict = (struct item_verdict){.err = taken, .rule = "item.form", .reason = "what its file names cannot be read"};
    const enum err err =
        taken == OK ? keeping_take(item_take, engine, client, encoded, flags & ~(unsigned)CONTROL_ITEM_FIRST, verdict) : OK;
    buf_clear(&publication->words);
    if (good && err == OK) parts_note(engine, client, &item, flags, verdict);
    if (good && err == OK) raising_note(engine, client, &item, flags, verdict);
    return err;
}

static bool was_erased(struct engine *engine, struct bytes id) {
    const struct ends ends = ends_of(engine, (struct object_name){engine->agency_id, id});
    for (size_t i = 0; i < ends.count; i++)
        if (ends.list[i].kind == END_ERASED && standing_in_force(ends, &ends.list[i])) return true;
    return ends.err != OK;
}

static void remark_tell(struct client *client, const char *remark, const char *text) {
    item_told(client, &(struct item_verdict){.rule = remark, .reason = text});
}

/* An entry that was passed over: its correction takes its place, under the entry's terms. */
static enum err stand_in_take(struct engine *engine, struct client *client, const struct item *item, struct bytes encoded,
                              unsigned flags, struct item_verdict *verdict) {
    const struct publishing *publishing = publishing_of(client);
    SCOPED struct buf carried = {0};
    struct item taken;
    enum err err = OK;
    if (outdated_carry(engine, &publishing->publication, item, flags, &carried)) {
        encoded = bytes_of_buf(&carried);
        err = part_take(engine, client, encoded, flags, verdict);
    }
    if (err == OK && publishing->recalled_too && verdict->err == ERR_EXISTS && strcmp(verdict->rule, CONTROL_RULE_RECALLED) == 0 &&
        !list_set(publishing->publication.list) && !was_erased(engine, item->id))
        err = part_take(engine, client, encoded, flags | CONTROL_ITEM_AGAIN, verdict);
    if (err == OK && verdict->err == OK && item_decode(&taken, encoded) == OK && taken.tlp != item->tlp)
        remark_tell(client, CONTROL_REMARK_LABEL, tlp_name(taken.tlp));
    return err;
}

static bool is_passed_over(const struct item_verdict *verdict) {
    return verdict->err == ERR_EXISTS && strcmp(verdict->rule, ITEMS_KNOWN.rule) != 0;
}

/* Takes an entry of the client's input. */
static enum err entry_take(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                           struct item_verdict *verdict) {
    const struct publication *publication = &publishing_of(client)->publication;
    const bool insists = flags & CONTROL_ITEM_AGAIN;
    struct item item;
    SCOPED struct buf right = {0}, anew = {0};
    enum err err = insists ? OK : part_take(engine, client, encoded, flags, verdict);
    if (!insists && (err != OK || !is_passed_over(verdict))) return err;
    const bool good = item_decode(&item, encoded) == OK;
    const bool corrected = good && outdated_value(engine, &publication->user, &item, flags, &right);
    if (corrected && outdated_anew(engine, publication, &item, flags, &anew)) {
        err = entry_take(engine, client, bytes_of_buf(&anew), flags, verdict);
    } else {
        if (insists) err = part_take(engine, client, encoded, flags, verdict);
        const bool passed_over = err == OK && good && is_passed_over(verdict);
        if (passed_over) err = stand_in_take(engine, client, &item, encoded, flags, verdict);
        buf_put_u8(&right, 0);
        if (passed_over && corrected && err == OK && !right.failed)
            remark_tell(client, CONTROL_REMARK_CORRECTED, (const char *)right.data);
    }
    return err;
}

static void content_stays(void *client, struct bytes encoded) { edition_note(client, encoded, &ITEMS_KNOWN); }

static enum err input_take(struct engine *engine, struct client *client, struct bytes encoded, unsigned flags,
                           struct item_verdict *verdict) {
    struct buf whole = {0};
    const bool kept = list_kept(publishing_of(client)->publication.list);
    if (kept && !(flags & CONTROL_ITEM_AGAIN)) encoded = kept_raised(engine, encoded);
    if (kept && !kept_part_takes(engine, encoded, flags, &whole, verdict)) return OK;
    const enum err err = entry_take(engine, client, whole.size > 0 ? bytes_of_buf(&whole) : encoded, flags, verdict);
    if (err == OK && whole.size > 0) kept_part_content(engine, bytes_of_buf(&whole), content_stays, client);
    buf_free(&whole);
    return err;
}

/* A draft's attribute goes to nobody. An edition keeps it if it was published before. */
static void draft_take(struct engine *engine, struct client *client, struct bytes encoded) {
    const struct item_verdict verdict = {.err = ERR_EXISTS, .rule = CONTROL_RULE_DRAFT, .reason = "its event is a draft"};
    if (events_draft_take(engine, client, encoded)) edition_note(client, encoded, &verdict);
    item_told(client, &verdict);
}

/* Tells the web process of an accepted indicator that no list will block. The command reads the never-block lists itself, which
   keeps that work of a long file off this thread. */
static bool unblocked_told(const struct engine *engine, struct client *client, struct bytes encoded) {
    struct item item;
    if (client->process != ROLE_WEB || item_decode(&item, encoded) != OK || !bytes_equal_text(item.type, "indicator")) return false;
    for (size_t i = 0; i < item.observable_count; i++) {
        const struct lists_verdict found = neverblock_explain(engine, item.observables[i]);
        struct buf text = {0};
        if (found.word != LISTS_STOPPED) continue;
        observable_text(&text, item.observables[i]);
        buf_put_format(&text, ": on the never-block list %s, so no blocking export will contain it%c", found.list, 0);
        item_told(client, &(struct item_verdict){.rule = CONTROL_RULE_UNBLOCKED, .reason = text.failed ? "" : (char *)text.data});
        buf_free(&text);
        return true;
    }
    return false;
}

static bool is_stale(const struct engine *engine, const struct publication *publication, struct bytes encoded) {
    struct item item;
    if (list_set(publication->list) && !own_list_is(publication->list, engine->agency_id)) return false; /* an edition */
    return item_decode(&item, encoded) == OK && stale_by_date(&engine->policy, &item, engine_wall_ms(engine));
}

static void accepted_tell(struct engine *engine, struct client *client, struct bytes encoded, const struct item_verdict *verdict) {
    struct publishing *publishing = publishing_of(client);
    if (is_stale(engine, &publishing->publication, encoded)) remark_tell(client, CONTROL_REMARK_STALE, "");
    if (verdict->raised != TLP_NONE) remark_tell(client, CONTROL_REMARK_KEPT, tlp_name(verdict->raised));
    marking_answers_boxed(engine, client);
    publishing->frame_accepted++;
    const bool freed = verdict->rule && strcmp(verdict->rule, DERIVED_OWN_SOURCE) == 0;
    if (freed) item_told(client, verdict);
    if (verdict->replaces)
        item_told(client, &(struct item_verdict){.err = OK, .rule = CONTROL_RULE_DISPLACES, .reason = verdict->replaces});
    else if (verdict->older)
        item_told(client, &ITEMS_OLDER);
    else if (!unblocked_told(engine, client, encoded) && publishing->publication.lint && verdict->rule && !freed)
        item_told(client, verdict);
}

static enum err items_go_on(struct engine *engine, struct client *client);

static enum err items_pause(struct client *client) {
    publishing_of(client)->stalled = true;
    server_later(client, publishing_of(client)->frame.tag, items_go_on);
    return OK;
}

/* Publishes items until the frame ends or too many log entries are in progress. In that case the client is paused, and its socket
   is not read. */
static enum err items_take(struct engine *engine, struct client *client) {
    struct publishing *publishing = publishing_of(client);
    struct publication *publication = &publishing->publication;
    const uint8_t *group_id = publication->group_set ? publication->group_id : NULL;
    if (!route_ready(engine, client)) return items_pause(client);
    while (publishing->items.left > 0) {
        struct cursor before = publishing->items;
        struct item_verdict verdict;
        struct items_row row;
        if (!items_body_next(&row, &publishing->items)) {
            client->closing = true;
            return server_refuse_as(client, ERR_FORMAT, "publish.items-malformed");
        }
        if (publication->user.fetches) row.flags &= (uint8_t)~CONTROL_ITEM_AGAIN; /* only a person lifts a recall */
        publication->references = row.references;
        publication->answers = row.answers;
        struct buf *marked = &groups_of(engine)->marked;
        const struct bytes encoded = list_kept(publication->list) ? kept_mark(publication->list, row.encoded, marked)
                                                                  : groups_mark(engine, group_id, row.encoded, marked);
        if (row.flags & CONTROL_ITEM_FIRST) parts_close(engine, client);
        if (publishing->events.draft != CONTROL_DRAFT_NONE) {
            draft_take(engine, client, encoded);
            publishing->item_index++;
            continue;
        }
        enum err err = raising_judge(engine, client, before, &verdict);
        const bool barred = err == ERR_DENIED || (err == OK && item_barred(engine, client, encoded, &verdict));
        if (barred || err == OK) err = barred ? OK : input_take(engine, client, encoded, row.flags, &verdict);
        const char *why = err == ERR_BUSY ? publisher_barred(engine) : NULL;
        if (err == ERR_BUSY && !why) {
            publishing->items = before;
            return items_pause(client);
        }
        if (err != OK) {
            stop(engine, client, STOPPED);
            return server_refuse_as(client, why ? ERR_DENIED : err, "publish.stopped", WITH(why, why ? why : stop_reason(err)));
        }
        if (verdict.repeats && !publishing->route.queued && !publication->lint) renewals_note(engine, publication);
        item_counted(engine, client, &verdict);
        edition_note(client, encoded, &verdict);
        if (publication->lint && !item_early(&verdict)) rehearsal_note(engine, client, encoded, row.flags, &verdict);
        if (verdict.err == OK)
            accepted_tell(engine, client, encoded, &verdict);
        else
            item_told(client, &verdict);
        publishing->item_index++;
    }
    return items_done(engine, client);
}

/* The ledger gets its rows at once, because an item in the outbox gets its block, and the block's row, only much later. */
static enum err items_go_on(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    const enum err err = items_take(engine, client);
    if (publication->open && !publication->lint) stricter_record(engine, NULL, client, &publication->user);
    return err;
}

enum err publish_items(struct engine *engine, struct client *client, const struct frame *frame) {
    struct publishing *publishing = publishing_of(client);
    enum err err = publication_open(engine, client);
    if (err != OK) return err;
    const char *why = room_barred(engine);
    if (why) {
        stop(engine, client, STOPPED);
        return server_refuse_as(client, ERR_FULL, "publish.stopped", WITH(why, why));
    }
    publishing->frame = *frame;
    publishing->items = cursor_of(frame->body);
    publishing->item_index = publishing->frame_accepted = publishing->frame_known = publishing->frame_refused = 0;
    publishing->answer_count = 0;
    buf_clear(&publishing->answer);
    route_frame(engine, client, frame->body.size);
    return items_go_on(engine, client);
}

void publish_left(struct engine *engine, struct client *client) {
    if (!engine->stopping) input_break(engine, client);
    input_forget(engine, client);
    buf_free(&publishing_of(client)->answer);
}

static enum err commit_go_on(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    enum err err = outbox_flush(engine, publication);
    const char *why = err == ERR_BUSY ? publisher_barred(engine) : NULL;
    if (err == ERR_BUSY && !why) return OK;
    if (err != OK)
        return server_refuse_as(client, why ? ERR_DENIED : err, "publish.stopped", WITH(why, why ? why : stop_reason(err)));
    if (!outbox_durable(engine, publication) || outbox_awaits(engine, publishing_of(client)->route.whole_end)) return OK;
    if (publication->last_seq > publisher_of(engine)->durable && publisher_of(engine)->count > 0) return OK;
    if (publication->last_seq > publisher_of(engine)->durable)
        return server_refuse_as(client, ERR_FORK, "publish.stopped", WITH(why, err_text(ERR_FORK)));
    if ((err = raising_finish(engine, client)) != OK) return err == ERR_BUSY ? OK : err;
    const uint64_t all = publication->accepted + publication->known + publication->refused;
    if (publication->refused > 0 && !publication->lint)
        log_event(LOG_POLICY_REFUSED,
                  LOG_FIELDS(LOG_NUMBER("refused", publication->refused), LOG_NUMBER("published", publication->accepted),
                             LOG_TEXT("rule", publication->refused_rule), LOG_NUMBER("uid", client->uid)),
                  "%llu of %llu objects of user %u were refused, the first by the rule %s",
                  (unsigned long long)publication->refused, (unsigned long long)all, (unsigned)client->uid,
                  publication->refused_rule);
    publication->refused_rule[0] = 0;
    uint64_t counts[4] = {publication->accepted, publication->known, publication->refused, last_cursor(engine)};
    (void)server_counts(client, client->tag, counts, 4);
    publication->accepted = publication->known = publication->refused = 0;
    return OK;
}

static void all_refuse(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    if (!publication->lint) engine->counters.published -= publication->accepted;
    publication->refused += publication->accepted;
    publication->accepted = publication->box_items = 0;
    buf_free(&publication->box);
    buf_free(&publishing_of(client)->raising.weaker);
    parts_forget(client);
    route_forget(client);
    events_free(&publishing_of(client)->events);
    publishing_of(client)->rehearsal.torn = true;
}

/* The file waits with its post. With the last one, the post and all its files are this publication. */
static enum err post_file_add(struct engine *engine, struct client *client) {
    struct publication *publication = &publishing_of(client)->publication;
    struct held_post *held = held_post_find(engine, publication, bytes_of_text(publishing_of(client)->post));
    const enum err err = held ? held_post_add(engine, held, publication) : ERR_DENIED;
    struct items_row row;
    struct item item;
    parts_forget(client);
    if (err != OK) return err;
    for (struct cursor rest = cursor_of(bytes_of_buf(&publication->box)); rest.left > 0 && items_body_next(&row, &rest);)
        if (item_decode(&item, row.encoded) == OK) parts_note(engine, client, &item, 0, &(struct item_verdict){.err = OK});
    return OK;
}

enum err publish_commit(struct engine *engine, struct client *client, const struct frame *frame) {
    enum err err = publication_open(engine, client);
    if (err != OK) return err;
    struct publication *publication = &publishing_of(client)->publication;
    const struct route *route = &publishing_of(client)->route;
    if (route->whole && (route->torn || publication->refused > 0)) all_refuse(engine, client);
    const bool posts = publishing_of(client)->post[0] && !publication->lint && publication->refused == 0 && !route->torn &&
                       publication->accepted > 0;
    if (posts && (err = post_file_add(engine, client)) == ERR_DENIED) {
        stop(engine, client, STOPPED);
        return server_refuse_as(client, err, "topic.post-gone");
    }
    /* A whole is in the register before it is in the outbox, so that a recall after a crash finds all of it. */
    if (err == OK && route->whole && outbox_fits(engine, publication)) {
        parts_close(engine, client);
        memory_work(engine);
    }
    if (err == OK) err = route_commit(engine, client);
    if (err != OK) return not_kept(engine, client, err);
    if (posts) publishing_of(client)->route.whole_end = outbox_of(engine)->urgent_end = outbox_of(engine)->next;
    publishing_of(client)->route.whole = publishing_of(client)->post[0] != 0;
    publishing_of(client)->raising.judged = false;
    renewals_send(engine);
    parts_close(engine, client);
    if (publication->accepted > 0 && !publication->lint) {
        char about[48];
        snprintf(about, sizeof about, "%llu object%s", (unsigned long long)publication->accepted,
                 publication->accepted == 1 ? "" : "s");
        ledger_act(engine, NULL, client, "publish", about);
    }
    server_later(client, frame->tag, commit_go_on);
    return commit_go_on(engine, client);
}

void publish_look(struct engine *engine, struct client *client) {
    const char *why = outdated(engine, publishing_of(client));
    const bool asked = client->go_on == items_go_on || client->go_on == commit_go_on;
    if (!why) return;
    /* The client's publication has been aborted. Send the error now if one of its requests is waiting for an answer, or if the
       client is a command-line user, whose next request may come only much later. */
    if (asked || client->process == 0)
        server_end(client, asked ? client->tag : 0, server_refuse_as(client, ERR_CLOSED, "publish.over", WITH(why, why)));
    stop(engine, client, why);
}

enum err publish_ask_left_out(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct buf *notes = &publishing_of(client)->publication.omitted;
    struct document_rows rows = {0};
    struct omitted_note note;
    for (size_t at = 0; at < notes->size; at += sizeof note) {
        memcpy(&note, notes->data + at, sizeof note);
        document_row(&rows, KEY("agency", AGENCY(engine, note.agency_id)), KEY("reason", note.reason), KEY("rule", note.rule));
    }
    const enum err err = reply(client, frame, KEY("left_out", &rows));
    buf_free(&rows.values);
    return err;
}
