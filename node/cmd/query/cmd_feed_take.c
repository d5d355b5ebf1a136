/* comity feed --subscription NAME: what a subscription has not been given yet, once; and --withdrawn: a feed that tells what is gone, too. */
#include "node/control/requests_processes.h"
#include "node/cmd/query/cmd_feed.h"
#include "node/cmd/cli/client.h"
#include "node/control/answer.h"
#include "node/control/fetch_wire.h"
#include "node/formats/filter/filter.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/base/moment.h"
#include "node/base/clock.h"
#include "node/cmd/cli/terminal.h"
#include "node/cmd/query/since_option.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#define PAGE_LINES   1000
#define ACK_EVERY_MS 10000 /* while nothing is for this subscription */
#define LOOK_MS      500   /* how long a signal may wait */

/* The first signal lets the page under way be handed on and acknowledged; the second one ends the program at once. */
static volatile sig_atomic_t stopped;

static void on_signal(int number) {
    (void)number;
    stopped = 1;
}

static void signals_take(void) {
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART | (int)SA_RESETHAND};
    sigemptyset(&action.sa_mask);
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
}

struct feeding {
    const struct invocation *invocation;
    struct client client, watch;
    struct item gone;          /* the last withdrawal */
    struct fetch_question ask; /* for the next page */
    struct fetch_end end;      /* of the last one */
    struct buf out, filter;
    uint64_t left; /* lines that may still be printed */
    uint64_t acknowledged_ms;
    struct fetch_position acknowledged;
    struct told_newest newest;
};

/* --- lines --- */

static void tombstone_json(struct buf *out, const struct page_record *record, const struct item *item) {
    struct json_out json = json_out_of(out);
    char time[MOMENT_TEXT_BYTES];
    moment_text(time, item->modified_ms);
    json_out_object(&json);
    json_out_keys(&json, KEY("withdrawn", item->id), KEY("type", item->type), KEY("author", record->author),
                  KEY("tlp", tlp_name(record->tlp)), KEY("cause", fetch_cause_read(item->text)));
    if (page_record_asserted(record->versions)) {
        json_out_key(&json, "asserted_by_others");
        json_out_raw(&json, bytes_of_text(page_record_asserted(record->versions)));
    }
    json_out_keys(&json, KEY("time", time), KEY("cursor", record->cursor));
    if (record->added_us > 0) {
        json_out_keys(&json, KEY("gone", record->added_us));
    }
    json_out_object_end(&json);
    json_out_line(&json);
}

static enum err tombstone_put(void *context, const struct page_record *record) {
    struct feeding *feeding = context;
    struct item *item = &feeding->gone;
    if (!page_record_gone(record) || item_decode(item, record->encoded) != OK) return ERR_FORMAT;
    if (feeding->invocation->json) {
        tombstone_json(&feeding->out, record, item);
        return OK;
    }
    buf_put_format(&feeding->out, "%llu\t", (unsigned long long)record->cursor);
    buf_put(&feeding->out, record->author);
    buf_put_format(&feeding->out, "\t%s\twithdrawn ", tlp_name(record->tlp));
    buf_put(&feeding->out, item->id);
    buf_put_text(&feeding->out, " (");
    buf_put(&feeding->out, fetch_cause_read(item->text));
    buf_put_text(&feeding->out, ")\n");
    return OK;
}

static enum err object_put(void *context, const struct answer *answer) {
    struct feeding *feeding = context;
    (feeding->invocation->json ? answer_json : answer_line_marked)(&feeding->out, answer);
    return OK;
}

/* Objects come one by one, withdrawals as records. */
static enum err part_take(void *context, const struct frame *frame) {
    struct feeding *feeding = context;
    return frame->type == FRAME_ANSWER_PAGE ? link_page(&(struct link_records){tombstone_put, feeding}, frame)
                                            : client_answer(&(struct client_answers){&feeding->client, object_put, feeding}, frame);
}

/* --- the request --- */

/* The options of a plain feed, as a filter. */
static enum outcome filter_make(struct feeding *feeding) {
    const struct invocation *invocation = feeding->invocation;
    const char *tlp_max = command_value(invocation, "tlp-max");
    struct bytes asked;
    enum outcome outcome = since_filter(invocation, &asked);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    if (asked.size > 0) buf_put_format(&feeding->filter, "(%.*s\n)", (int)asked.size, (const char *)asked.data);
    filter_and(&feeding->filter, "type", "=", asked_text(command_value(invocation, "type")));
    filter_and(&feeding->filter, "tlp", "<=", asked_text(tlp_max));
    filter_and(&feeding->filter, "author", "=", asked_text(command_value(invocation, "from")));
    buf_put_u8(&feeding->filter, 0);
    if (feeding->filter.failed) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    feeding->ask.filter = bytes_of_text((const char *)feeding->filter.data);
    return feed_filter(invocation, (const char *)feeding->filter.data);
}

/* "CURSOR" or "CURSOR.GONE". */
static bool position_read(struct fetch_position *position, const char *text) {
    char cursor[32] = "";
    const char *dot = strchr(text, '.');
    size_t size = dot ? (size_t)(dot - text) : strlen(text);
    if (size >= sizeof cursor) return false;
    memcpy(cursor, text, size);
    return feed_number(cursor, &position->cursor) && (!dot || feed_number(dot + 1, &position->gone));
}

static enum outcome options_read(struct feeding *feeding) {
    static const char *const others[] = {"after", "type", "tlp-max", "from", "filter", "since"};
    const struct invocation *invocation = feeding->invocation;
    const char *name = command_value(invocation, "subscription"), *limit = command_value(invocation, "limit");
    const char *after = command_value(invocation, "after");
    feeding->left = UINT64_MAX;
    if (limit && (!feed_number(limit, &feeding->left) || feeding->left == 0))
        return command_usage(invocation, "--limit %s: give a number from 1", limit);
    feeding->ask = (struct fetch_question){.subscription = bytes_of_text(name ? name : ""),
                                           .exit = name ? (enum policy_exit)0 : POLICY_LOCAL,
                                           .who = bytes_of_text(name ? name : "feed"),
                                           .labels = FETCH_LABELS_ALL,
                                           .stored = name != NULL,
                                           .as_objects = true,
                                           .scope.any = true};
    if (name && !pack_utf8_valid(bytes_of_text(name))) return command_usage(invocation, "--subscription: invalid name");
    for (size_t i = 0; name && i < sizeof others / sizeof *others; i++)
        if (command_has(invocation, others[i]))
            return command_usage(
                invocation, "--%s: the subscription sets the filter and the position; `comity subscription` changes it", others[i]);
    if (after && !position_read(&feeding->end.at, after))
        return command_usage(invocation, "--after %s: invalid position; give a cursor, or CURSOR.GONE", after);
    return name ? OUTCOME_SUCCESS : filter_make(feeding);
}

/* --- pages --- */

/* The subscription's own position moves to where the last page ended; `delivered` more were handed on. */
static enum outcome acknowledge(struct feeding *feeding, uint64_t delivered, bool now) {
    const struct acknowledge_question taken = {feeding->ask.subscription, feeding->end.at, delivered};
    bool moved = memcmp(&taken.at, &feeding->acknowledged, sizeof taken.at) != 0;
    if (taken.subscription.size == 0 || (!moved && delivered == 0)) return OUTCOME_SUCCESS;
    if (!now && delivered == 0 && clock_monotonic_ms() - feeding->acknowledged_ms < ACK_EVERY_MS) return OUTCOME_SUCCESS;
    feeding->acknowledged_ms = clock_monotonic_ms();
    feeding->acknowledged = taken.at;
    return client_exchange(&feeding->client, QUESTION_OF(TAKEN, acknowledge_question, &taken), NULL, NULL, NULL);
}

/* The consumer has to drop all its objects: its position is older than the node's list of withdrawals. */
static void reset_tell(struct feeding *feeding) {
    if (feeding->invocation->json)
        buf_put_text(&feeding->out, "{\"reset\":true}\n");
    else
        command_fail(feeding->invocation, OUTCOME_SUCCESS,
                     "the position is older than the withdrawals that this node remembers, or of another store: discard your copy; "
                     "all current objects follow");
}

static enum outcome page(struct feeding *feeding, bool follow) {
    terminal_data();
    struct fetch_end *end = &feeding->end;
    feeding->ask.limit = feeding->left < PAGE_LINES ? feeding->left : PAGE_LINES;
    feeding->ask.at = end->at;
    enum outcome outcome = client_exchange(&feeding->client, QUESTION_OF(TAKE, fetch_question, &feeding->ask, TOLD(fetch_end, end)),
                                           part_take, feeding, NULL);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    feeding->ask.stored = false;
    if (end->reset) reset_tell(feeding);
    command_print_buf(&feeding->out);
    command_flush();
    if (feeding->left != UINT64_MAX) feeding->left -= end->count;
    bool last = stopped || feeding->left == 0 || (!end->more && !follow);
    return acknowledge(feeding, end->count, last || end->reset);
}

static enum err newest_take(void *context, const struct frame *frame) {
    struct feeding *feeding = context;
    return frame->type == FRAME_ANSWER_WATCH && told_newest_read(&feeding->newest, frame->body) ? OK : ERR_FORMAT;
}

/* Until something is new, or a signal comes. */
static enum outcome wait_news(struct feeding *feeding) {
    const struct fetch_position *at = &feeding->end.at;
    enum outcome outcome = OUTCOME_SUCCESS;
    while (outcome == OUTCOME_SUCCESS && !stopped && feeding->newest.cursor <= at->cursor && feeding->newest.gone <= at->gone) {
        enum err err = link_receive(&feeding->watch.link, newest_take, feeding, LOOK_MS);
        if (err == ERR_TIMEOUT)
            outcome = acknowledge(feeding, 0, false);
        else if (err != OK)
            outcome = client_lost(&feeding->watch, err);
    }
    return outcome;
}

static enum outcome watch_open(struct feeding *feeding) {
    enum outcome outcome = client_open(&feeding->watch, feeding->invocation);
    if (outcome != OUTCOME_SUCCESS) return outcome;
    enum err err = link_send(&feeding->watch.link, QUESTION(WATCH, ask_watch));
    return err == OK ? OUTCOME_SUCCESS : client_lost(&feeding->watch, err);
}

static enum outcome feed(struct feeding *feeding) {
    bool follow = command_has(feeding->invocation, "follow");
    enum outcome outcome = client_open(&feeding->client, feeding->invocation);
    if (outcome == OUTCOME_SUCCESS && follow) outcome = watch_open(feeding);
    if (outcome == OUTCOME_SUCCESS) signals_take();
    bool going = true;
    while (outcome == OUTCOME_SUCCESS && going) {
        outcome = page(feeding, follow);
        going = !stopped && feeding->left > 0 && (feeding->end.more || follow);
        if (outcome == OUTCOME_SUCCESS && going && !feeding->end.more) outcome = wait_news(feeding);
        if (stopped) going = false;
    }
    if (outcome == OUTCOME_SUCCESS) outcome = acknowledge(feeding, 0, true);
    return outcome;
}

enum outcome feed_take(const struct invocation *invocation) {
    struct feeding *feeding = calloc(1, sizeof *feeding);
    if (!feeding) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    feeding->invocation = invocation;
    feeding->client.link.channel.fd = feeding->watch.link.channel.fd = -1;
    terminal_table(TERMINAL_OBJECTS);
    enum outcome outcome = options_read(feeding);
    if (outcome == OUTCOME_SUCCESS) outcome = feed(feeding);
    client_close(&feeding->client);
    client_close(&feeding->watch);
    buf_free(&feeding->out);
    buf_free(&feeding->filter);
    free(feeding);
    return outcome;
}
