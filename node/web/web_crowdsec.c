#include "node/web/web_crowdsec.h"

#include "crypto/units.h"
#include "node/base/clock.h"
#include "node/control/verdict_told.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/values/observable.h"
#include "node/web/web_blocklist.h"

#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define BASE            "/v1/decisions"
#define METRICS         "/v1/usage-metrics"
#define TERM_HOURS      4
#define SETTLED_MS      120000 /* the longest that a bouncer may take to apply an answer */
#define BOUNCERS_MAX    64
#define DECISIONS_MAX   500000           /* the most decisions (blocked addresses and networks) for one CrowdSec bouncer */
#define REMEMBERED_MAX  2000000          /* of all bouncers together */
#define FORGET_MS       (4 * 3600000ull) /* without a request: the bouncer's decisions have ended by then */
#define VALUE_BYTES_MAX 17               /* size of the longest blocked value: an IPv6 address (16 bytes) and a prefix length (1) */

struct decision {
    uint64_t key; /* identifies the blocked value; the same number as in struct blocklist_change */
    uint8_t kind, size, value[VALUE_BYTES_MAX];
};

struct decisions {
    struct decision *list; /* the CrowdSec decisions (blocked addresses and networks), sorted by their `key` */
    size_t count, room;
};

static struct bouncer {
    uint64_t key; /* identifies the bouncer: a hash of its token and address; 0: this element of the table is free */
    uint64_t position, asked_ms, round;
    struct decisions held;
} bouncers[BOUNCERS_MAX];
static pthread_mutex_t bouncers_lock = PTHREAD_MUTEX_INITIALIZER;

struct crowdsec_term web_crowdsec_term(uint64_t now_ms) {
    const uint64_t into_ms = now_ms % HOUR_MS;
    return (struct crowdsec_term){.round = 2 * (now_ms / HOUR_MS) + (into_ms >= SETTLED_MS),
                                  .seconds = (unsigned)(((uint64_t)TERM_HOURS * HOUR_MS - into_ms) / 1000)};
}

/* --- what a bouncer holds --- */

/* Removes the bouncer from the table while its request is answered, and returns it. An unknown bouncer is returned with all fields
   zero except `key`. */
static struct bouncer bouncer_take(uint64_t key) {
    struct bouncer found = {.key = key};
    pthread_mutex_lock(&bouncers_lock);
    for (size_t i = 0; i < BOUNCERS_MAX && found.asked_ms == 0; i++) {
        if (bouncers[i].key != key) continue;
        found = bouncers[i];
        bouncers[i] = (struct bouncer){0};
    }
    pthread_mutex_unlock(&bouncers_lock);
    return found;
}

static void bouncer_forget(struct bouncer *bouncer) {
    free(bouncer->held.list);
    *bouncer = (struct bouncer){0};
}

/* False: there is no room for a new bouncer. One that still asks is never forgotten, for it would miss removals. */
static bool bouncer_keep(const struct bouncer *bouncer, bool known) {
    struct bouncer *vacant = NULL;
    size_t remembered = bouncer->held.count;
    pthread_mutex_lock(&bouncers_lock);
    for (struct bouncer *each = bouncers; each < bouncers + BOUNCERS_MAX; each++) {
        if (each->key == bouncer->key || each->asked_ms + FORGET_MS < bouncer->asked_ms) bouncer_forget(each);
        if (!each->key) vacant = each;
        remembered += each->held.count;
    }
    const bool room = vacant && (known || remembered <= REMEMBERED_MAX);
    if (room) *vacant = *bouncer;
    pthread_mutex_unlock(&bouncers_lock);
    return room;
}

/* Bouncers differ by token and by their whole address. */
static uint64_t bouncer_key(const struct web_request *request) {
    const union MHD_ConnectionInfo *info = MHD_get_connection_info(request->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    const void *from = info ? info->client_addr : NULL;
    struct bytes address = {0};
    uint8_t hash[HASH_BYTES];
    if (from && info->client_addr->sa_family == AF_INET) address = bytes_of(&((const struct sockaddr_in *)from)->sin_addr, 4);
    if (from && info->client_addr->sa_family == AF_INET6) address = bytes_of(&((const struct sockaddr_in6 *)from)->sin6_addr, 16);
    hash_of(hash, "comity-web-bouncer", bytes_of(request->user.token.hash, HASH_BYTES), address);
    return get_be64(hash) | 1;
}

void web_crowdsec_free(void) {
    for (size_t i = 0; i < BOUNCERS_MAX; i++) bouncer_forget(&bouncers[i]);
}

static int key_order(const void *one, const void *other) {
    const uint64_t a = ((const struct decision *)one)->key, b = ((const struct decision *)other)->key;
    return a < b ? -1 : a > b;
}

static bool decision_add(struct decisions *decisions, const struct decision *decision) {
    struct decision *list = array_room(decisions->list, decisions->count, &decisions->room, sizeof *list);
    if (!list) return false;
    decisions->list = list;
    list[decisions->count++] = *decision;
    return true;
}

/* Decodes the engine's changes to the block list into `out`, sorted by `key`. A change with an empty value is a removal. */
static enum err changes_read(struct decisions *out, struct web_blocklist *list) {
    struct blocklist_change change;
    while (web_blocklist_next(list, &change)) {
        if (change.value.value.size > VALUE_BYTES_MAX) return ERR_FORMAT;
        struct decision decision = {change.key, (uint8_t)change.value.kind, (uint8_t)change.value.value.size, {0}};
        if (decision.size > 0) memcpy(decision.value, change.value.value.data, decision.size);
        if (!decision_add(out, &decision)) return ERR_MEMORY;
    }
    if (out->count > 1) qsort(out->list, out->count, sizeof *out->list, key_order);
    return list->err;
}

/* --- decisions as JSON --- */

struct writing {
    bool addresses, ranges; /* whether the bouncer asks for single addresses, and for address ranges */
    unsigned seconds;       /* for which a new decision lasts */
    struct buf added, deleted, value;
};

static void decision_write(struct writing *writing, struct buf *out, uint64_t key, struct observable value) {
    const unsigned seconds = writing->seconds;
    struct json_out json = json_out_of(out);
    char duration[32] = "0s";
    /* As Go prints a duration. */
    if (out == &writing->added) snprintf(duration, sizeof duration, "%uh%um%us", seconds / 3600, seconds / 60 % 60, seconds % 60);
    buf_clear(&writing->value);
    observable_text(&writing->value, value);
    out->failed |= writing->value.failed;
    const bool range = writing->value.size > 0 && memchr(writing->value.data, '/', writing->value.size);
    if (range ? !writing->ranges : !writing->addresses) return;
    json.comma = out->size > 0;
    json_out_map(&json, KEY("id", key >> 11), /* 53 bits, so that a JavaScript number holds the id exactly */
                 KEY("origin", "comity"), KEY("scenario", "comity/indicator"), KEY("scope", range ? "Range" : "Ip"),
                 KEY("type", "ban"), KEY("value", bytes_of_buf(&writing->value)), KEY("duration", duration));
}

static void held_write(struct writing *writing, struct buf *out, const struct decision *decision) {
    const struct observable value = {(enum observable_kind)decision->kind, bytes_of(decision->value, decision->size)};
    decision_write(writing, out, decision->key, value);
}

/* Merges the changes into the decisions that the bouncer holds, and writes the difference. `whole`: `changes` is the complete list.
   `renew`: every decision is sent again. */
static enum err changes_apply(struct writing *writing, struct bouncer *bouncer, const struct decisions *changes, bool whole,
                              bool renew) {
    const struct decisions *held = &bouncer->held;
    struct decisions next = {0};
    bool good = true;
    for (size_t in_held = 0, in_changes = 0; good && (in_held < held->count || in_changes < changes->count);) {
        const int order = in_held == held->count         ? 1
                          : in_changes == changes->count ? -1
                                                         : key_order(&held->list[in_held], &changes->list[in_changes]);
        const struct decision *before = order <= 0 ? &held->list[in_held++] : NULL;
        const struct decision *after = order >= 0 ? &changes->list[in_changes++] : whole ? NULL : before;
        if (after && after->size == 0) after = NULL;
        if (before && !after) held_write(writing, &writing->deleted, before);
        if (!after) continue;
        if (renew || !before) held_write(writing, &writing->added, after);
        good = decision_add(&next, after);
    }
    free(bouncer->held.list);
    bouncer->held = next;
    return good ? OK : ERR_MEMORY;
}

/* --- routes --- */

static const char *argument(const struct web_request *request, const char *name) {
    return MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, name);
}

static bool listed(const char *list, const char *word) {
    for (struct bytes rest = bytes_of_text(list); rest.size > 0;) {
        const struct bytes each = fields_split(&rest, ',');
        if (each.size == strlen(word) && strncasecmp((const char *)each.data, word, each.size) == 0) return true;
    }
    return false;
}

/* Does a word of the comma-separated list occur in "comity/indicator", the CrowdSec scenario name of all decisions of this node? */
static bool scenario_has(const char *list) {
    for (struct bytes rest = bytes_of_text(list); rest.size > 0;) {
        const struct bytes each = fields_split(&rest, ',');
        for (const char *at = "comity/indicator"; each.size > 0 && *at; at++)
            if (strncasecmp(at, (const char *)each.data, each.size) == 0) return true;
    }
    return false;
}

static struct writing writing_of(const struct web_request *request) {
    const char *scopes = argument(request, "scopes"), *origins = argument(request, "origins"), *type = argument(request, "type");
    const char *with = argument(request, "scenarios_containing"), *without = argument(request, "scenarios_not_containing");
    bool any = (!origins || !*origins || listed(origins, "comity")) && (!type || !*type || listed(type, "ban"));
    any = any && (!with || !*with || scenario_has(with)) && (!without || !scenario_has(without));
    if (!scopes || !*scopes) scopes = "ip,range";
    return (struct writing){
        .addresses = any && listed(scopes, "ip"), .ranges = any && listed(scopes, "range"), .seconds = TERM_HOURS * 3600};
}

static void list_put(struct buf *out, const struct buf *decisions) {
    buf_put_text(out, decisions->size > 0 ? "[" : "null");
    buf_put(out, bytes_of_buf(decisions));
    if (decisions->size > 0) buf_put_text(out, "]");
    out->failed |= decisions->failed;
}

static enum MHD_Result writing_send(struct web_request *request, struct writing *writing, enum err err, bool stream) {
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = "application/json; charset=utf-8"};
    if (err == OK && stream) {
        buf_put_text(&answer.body, "{\"deleted\":");
        list_put(&answer.body, &writing->deleted);
        buf_put_text(&answer.body, ",\"new\":");
    }
    if (err == OK) list_put(&answer.body, &writing->added);
    if (err == OK && stream) buf_put_text(&answer.body, "}");
    buf_free(&writing->added);
    buf_free(&writing->deleted);
    buf_free(&writing->value);
    if (err == ERR_LIMIT)
        return web_error(request, MHD_HTTP_INTERNAL_SERVER_ERROR,
                         "This token has more than %d addresses to block: give it a lower label, or use /lists/", DECISIONS_MAX);
    if (err == ERR_FULL)
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The node serves at most %d bouncers, with %d addresses together",
                         BOUNCERS_MAX, REMEMBERED_MAX);
    if (err != OK)
        return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "No answer at this moment: %s", web_refused(err_text(err)));
    return web_answer(request, &answer);
}

static enum MHD_Result stream_answer(struct web_request *request) {
    const char *startup = argument(request, "startup");
    const bool starts = startup && strcmp(startup, "true") == 0;
    const uint64_t now_ms = clock_monotonic_ms() + 1;
    struct writing writing = writing_of(request);
    struct web_blocklist list = {0};
    struct decisions changes = {0};
    struct bouncer bouncer = bouncer_take(bouncer_key(request));
    const bool known = bouncer.asked_ms != 0;
    /* Each bouncer's hours begin at another moment, so that their renewals do not come at once. */
    const struct crowdsec_term term = web_crowdsec_term(clock_wall_ms() + bouncer.key % HOUR_MS);
    writing.seconds = term.seconds;
    enum err err = web_blocklist_ask(&list, request, EXPORT_KIND(OBSERVABLE_IPV4) | EXPORT_KIND(OBSERVABLE_IPV6), bouncer.position);
    if (err == OK && (list.told.reset ? 0 : bouncer.held.count) + list.told.count > 2 * DECISIONS_MAX) err = ERR_LIMIT;
    if (err == OK && list.told.reset && list.told.count > DECISIONS_MAX) err = ERR_LIMIT;
    if (err == OK) err = changes_read(&changes, &list);
    if (err == OK) {
        const bool renew = starts || term.round != bouncer.round;
        if (renew || list.told.reset || changes.count > 0)
            err = changes_apply(&writing, &bouncer, &changes, list.told.reset, renew);
        bouncer.round = term.round;
        /* Remember the position in the block list that the bouncer has reached. After an error the bouncer is forgotten instead, so
           that the next answer sends it all decisions again. */
        bouncer.position = err == OK ? list.told.position : 0;
        bouncer.asked_ms = err == OK ? now_ms : 0;
    }
    const bool kept = bouncer.asked_ms != 0 && bouncer_keep(&bouncer, known);
    if (!kept) bouncer_forget(&bouncer);
    if (!kept && err == OK) err = ERR_FULL;
    free(changes.list);
    web_blocklist_free(&list);
    return writing_send(request, &writing, err, true);
}

/* Answers a CrowdSec bouncer's question whether one address is blocked. Bouncers in live mode ask this for each of their
   clients. */
static enum MHD_Result address_answer(struct web_request *request) {
    const char *text = argument(request, "ip"), *reason;
    struct writing writing = writing_of(request);
    struct told_verdict told = {0};
    struct observable value = {0};
    struct arena arena = {0};
    struct buf values = {0};
    const bool address = text && observable_of_list(&value, bytes_of_text(text), &arena, &reason) == OK &&
                         (value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6);
    const struct ask_values ask = {observables_list(&values, &value, address ? 1 : 0)};
    enum err err = buf_result(&values);
    if (err == OK && address)
        err = web_ask(request->web, &request->user.proof, QUESTION_OF(VERDICT, ask_values, &ask, TOLD(told_verdict, &told)), NULL,
                      NULL);
    if (err == OK && verdict_word_of(told.verdict.reason) == VERDICT_BLOCK) decision_write(&writing, &writing.added, 0, value);
    arena_free(&arena);
    buf_free(&values);
    if (!address) return web_error(request, MHD_HTTP_BAD_REQUEST, "Ask for one address with ?ip=, or for all at " BASE "/stream");
    return writing_send(request, &writing, err, false);
}

bool web_crowdsec_takes(const char *url) { return strncmp(url, BASE, strlen(BASE)) == 0 || strcmp(url, METRICS) == 0; }

enum MHD_Result web_crowdsec(struct web_request *request) {
    const char *rest = request->url + strlen(BASE);
    /* Bouncers post their own statistics, of which the node keeps nothing; and some ask with HEAD whether it is there. */
    const bool metrics = strcmp(request->url, METRICS) == 0;
    if (strcmp(request->method, metrics ? "POST" : "HEAD") == 0)
        return web_answer(request,
                          &(struct web_answer){.status = metrics ? MHD_HTTP_CREATED : MHD_HTTP_OK, .type = "application/json"});
    if (strcmp(request->method, "GET") != 0) return web_error(request, MHD_HTTP_METHOD_NOT_ALLOWED, "Only GET is allowed here");
    if (strcmp(rest, "/stream") == 0) return stream_answer(request);
    if (rest[0] == 0) return address_answer(request);
    return web_error(request, MHD_HTTP_NOT_FOUND, "There is no %.200s; bouncers ask " BASE "/stream", request->url);
}
