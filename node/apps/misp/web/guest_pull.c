/* What a guest fetches. Each answer is made whole before it is sent, so a slow guest holds no link to the engine. */
#include "node/apps/misp/web/guest_sync.h"

#include "node/apps/misp/requests.h"
#include "node/base/clock.h"
#include "node/export/export.h"
#include "node/formats/misp/misp_select.h"
#include "node/web/spool.h"
#include "node/web/value_sort.h"
#include "node/formats/misp/misp_query.h"
#include "node/base/texts.h"
#include "node/export/export_value.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define WAIT_MS     200   /* for the catalogue, in one turn at the engine */
#define WAIT_ALL_MS 60000 /* in all; the engine goes on making it afterwards */
#define RULES_MAX   256

/* --- reading the catalogue --- */

typedef enum err piece_take(void *context, struct bytes piece);

/* Reads all pieces of a file, as of a moment at which the catalogue was current. */
static enum err file_read(struct web_request *request, struct ask_misp_feed ask, piece_take *take, void *context,
                          uint64_t *stamp_s) {
    const uint64_t until_ms = clock_monotonic_ms() + WAIT_ALL_MS;
    struct told_misp_feed told = {.more = true};
    SCOPED struct buf piece = {};
    enum err err = OK;
    for (ask.wait_ms = WAIT_MS; err == OK && told.more; ask.after = told.after) {
        buf_clear(&piece);
        err = guest_call_ask(
            request,
            QUESTION_OF(MISP_FEED, ask_misp_feed, &ask, TOLD(told_misp_feed, &told), .part = link_bytes, .context = &piece),
            nullptr);
        if (err == OK && ask.wait_ms > 0 && !told.current) {
            told = (struct told_misp_feed){.more = true};
            err = clock_monotonic_ms() < until_ms ? OK : ERR_BUSY;
            continue;
        }
        if (ask.wait_ms > 0) *stamp_s = told.stamp_s;
        ask.wait_ms = 0;
        if (err == OK) err = piece.failed ? ERR_MEMORY : take(context, bytes_of_buf(&piece));
    }
    return err;
}

static void delivered_tell(struct web_request *request) {
    struct ask_guest_delivered ask;
    memcpy(&ask, request->guest->note, sizeof ask);
    /* If this fails, the deletions wait for the next fetch. */
    const enum err err = guest_call_ask(request, QUESTION_OF(MISP_GUEST, ask_guest_delivered, &ask), nullptr);
    if (err != OK) log_debug("the node was not told of a guest's fetch: %s", err_text(err));
}

static void delivery_expect(struct web_request *request, const struct ask_guest_delivered *ask) {
    static_assert(sizeof *ask <= sizeof request->guest->note);
    memcpy(request->guest->note, ask, sizeof *ask);
    if (strcmp(request->method, "GET") == 0) request->guest->delivered = delivered_tell;
}

/* --- the index --- */

struct index {
    struct buf tags, organisations; /* the guest's pull rules, packed */
    struct misp_select by_tags;
    uint64_t since_s;
    struct jsontree tree;
    uint64_t skip, take, count;
    struct spool body;
};

static bool has_rules(const struct index *index) { return index->tags.size + index->organisations.size > 0 || index->since_s > 0; }

/* A rule is a list, or one text with bars between its names. Returns their number. */
static uint32_t rule_read(struct buf *out, const struct guest_asked *asked, const char *key) {
    const uint32_t rule = guest_member(asked, asked->root, key);
    const bool list = rule != 0 && jsontree_at(&asked->tree, rule)->kind == JSONTREE_ARRAY;
    uint32_t count = 0;
    for (uint32_t at = list ? jsontree_at(&asked->tree, rule)->child : rule; at != 0;
         at = list ? jsontree_at(&asked->tree, at)->next : 0)
        for (struct bytes names = jsontree_at(&asked->tree, at)->text; names.size > 0; count++)
            pack_write_str(out, fields_split(&names, '|'));
    return count;
}

static bool is_same(struct bytes a, struct bytes b) {
    return a.size == b.size && a.size > 0 && strncasecmp((const char *)a.data, (const char *)b.data, a.size) == 0;
}

static bool creator_selected(const struct index *index, uint32_t creator) {
    bool wanted = false, found = false;
    for (struct pack_reader rules = pack_reader_of(bytes_of_buf(&index->organisations)); rules.cursor.left > 0;) {
        struct bytes name = pack_read_str(&rules);
        const bool bars = bytes_begins(name, "!");
        if (bars) name = bytes_of(name.data + 1, name.size - 1);
        const bool meant = is_same(name, jsontree_string(&index->tree, creator, "name")) ||
                           is_same(name, jsontree_string(&index->tree, creator, "uuid"));
        if (bars && meant) return false;
        wanted |= !bars;
        found |= meant;
    }
    return found || !wanted;
}

static enum err line_selected(struct index *index, struct bytes line, bool *out) {
    uint32_t event = 0;
    jsontree_clear(&index->tree);
    const enum err err = jsontree_add(&index->tree, line, &event, &(struct jsonwalk_fault){});
    const uint32_t creator = err == OK ? jsontree_member(&index->tree, event, bytes_of_text("Orgc")) : 0;
    *out = creator == 0 ||
           (creator_selected(index, creator) && misp_select_number(&index->tree, event, "timestamp") >= index->since_s &&
            misp_select_tags(index->by_tags.tags, &index->tree, event) == MISP_SELECTED);
    return err;
}

static enum err lines_take(void *context, struct bytes lines) {
    struct index *index = context;
    enum err err = OK;
    while (err == OK && lines.size > 0) {
        const struct bytes line = fields_split(&lines, '\n');
        bool selected = true;
        if (has_rules(index)) err = line_selected(index, line, &selected);
        if (!selected || index->count++ < index->skip || index->count - index->skip > index->take) continue;
        if (index->body.size > 1) spool_put(&index->body, bytes_of_text(","));
        spool_put(&index->body, line);
    }
    return err;
}

/* Null, or what is wrong with the request. */
static const char *index_begin(struct index *index, const struct guest_asked *asked) {
    if (asked->root != 0 && jsontree_at(&asked->tree, asked->root)->kind != JSONTREE_OBJECT)
        return "Send the rules as an object of JSON";
    const uint64_t page = misp_select_number(&asked->tree, asked->root, "page"),
                   limit = misp_select_number(&asked->tree, asked->root, "limit");
    const uint32_t tags = rule_read(&index->tags, asked, "tag") + rule_read(&index->tags, asked, "tags");
    if (tags + rule_read(&index->organisations, asked, "org") > RULES_MAX)
        return "At most 256 tags and organisations in the pull rules";
    index->by_tags.tags = (struct schema_list){tags, bytes_of_buf(&index->tags)};
    const uint32_t since = guest_member(asked, asked->root, "timestamp");
    if (since != 0 && !misp_query_moment(&index->since_s, jsontree_at(&asked->tree, since)->text, clock_wall_ms() / 1000))
        return "timestamp: give seconds since 1970, or an age such as 30d";
    index->take = limit == 0 ? UINT64_MAX : limit;
    if (__builtin_mul_overflow(page > 0 ? page - 1 : 0, limit, &index->skip)) index->skip = UINT64_MAX;
    return nullptr;
}

enum MHD_Result guest_index(struct guest_asked *asked) {
    struct web_request *request = asked->request;
    struct index index = {};
    char count[24];
    const char *wrong = index_begin(&index, asked);
    enum err err = wrong ? ERR_FORMAT : index.tags.failed || index.organisations.failed ? ERR_MEMORY : OK;
    const bool filters = err == OK && has_rules(&index);
    if (filters) err = jsontree_init(&index.tree);
    spool_put(&index.body, bytes_of_text("["));
    const struct ask_misp_feed ask = {.file = MISP_FEED_INDEX, .api = filters ? MISP_API_METADATA : 0};
    if (err == OK) err = file_read(request, ask, lines_take, &index, &(uint64_t){0});
    spool_put(&index.body, bytes_of_text("]"));
    snprintf(count, sizeof count, "%" PRIu64, index.count);
    if (filters) jsontree_free(&index.tree);
    buf_free(&index.tags);
    buf_free(&index.organisations);
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = GUEST_JSON, .headers = {"X-Result-Count", count}};
    if (err == OK) return web_answer_spool(request, &answer, &index.body);
    spool_free(&index.body);
    return wrong ? web_error(request, MHD_HTTP_BAD_REQUEST, "%s", wrong) : guest_failed(request, err);
}

/* --- an event --- */

static enum err text_take(void *spool, const struct frame *frame) {
    struct told_bytes told;
    if (!told_bytes_read(&told, frame->body)) return ERR_FORMAT;
    spool_put(spool, told.bytes);
    return spool_result(spool);
}

enum MHD_Result guest_view(struct guest_asked *asked) {
    struct web_request *request = asked->request;
    struct ask_misp_feed ask = {.file = MISP_FEED_EVENT, .wait_ms = WAIT_MS};
    struct told_misp_feed told = {};
    struct spool body = {};
    enum err err = uuid_parse(ask.uuid, bytes_of(asked->rest, strcspn(asked->rest, "/."))) ? OK : ERR_NOT_FOUND;
    if (err == OK)
        err = guest_call_ask(
            request, QUESTION_OF(MISP_FEED, ask_misp_feed, &ask, TOLD(told_misp_feed, &told), .part = text_take, .context = &body),
            nullptr);
    if (err != OK) spool_free(&body);
    if (err != OK)
        return err == ERR_NOT_FOUND ? web_error(request, MHD_HTTP_NOT_FOUND, "Invalid event") : guest_failed(request, err);
    struct ask_guest_delivered delivery = {.ways = MISP_WAY_EVENT, .stamp_s = told.stamp_s};
    memcpy(delivery.uuid, ask.uuid, UUID_BYTES);
    delivery_expect(request, &delivery);
    return web_answer_spool(request, &(struct web_answer){.status = MHD_HTTP_OK, .type = GUEST_JSON}, &body);
}

/* --- block lists --- */

static enum err values_take(void *values, struct bytes piece) {
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    struct blocklist_change change;
    for (struct pack_reader reader = pack_reader_of(piece); reader.cursor.left > 0;) {
        if (!schema_next(&change, blocklist_change_schema(), &reader)) return ERR_FORMAT;
        value_sort_add(values, export_value_sent(change.value, room));
    }
    return OK;
}

static enum err values_read(struct web_request *request, unsigned kinds, struct value_sort *out) {
    struct ask_guest_delivered delivery = {.ways = kinds & ~MISP_WAY_EVENT};
    const struct ask_misp_feed ask = {.file = MISP_FEED_VALUES, .kinds = delivery.ways};
    const enum err err = file_read(request, ask, values_take, out, &delivery.stamp_s);
    if (err == OK) delivery_expect(request, &delivery);
    return err;
}

enum MHD_Result guest_lists(struct guest_asked *asked) { return web_list_of(asked->request, asked->rest, values_read); }
