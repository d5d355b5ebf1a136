/* web_lists: stored values for firewalls, resolvers and sensors that pull: GET /lists/KIND.FORMAT, where KIND is ipv4, domain,
   url, ... or all. FORMAT is txt for the values to block, jsonl for the changes to them, or the name of an export format that
   carries values. Supports ETag, so that a client with the current list gets no body, and gzip for clients that accept it.
   A parameter that a list cannot obey is refused: a firewall with little room must not get everything instead. */
#include "node/formats/text/suggestion.h"
#include "node/web/web_blocklist.h"
#include "node/web/web_list_make.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#define ZLIB_CONST
#include <zlib.h>

#define LIMIT_DIGITS_MAX 9
#define SEND_BYTES       ((size_t)64 * 1024)

/* --- the answer --- */

/* Replaces the body. If that fails, the body has failed. */
static void gzip(struct spool *body) {
    z_stream stream = {0};
    struct spool packed = {0};
    uint8_t room[SPOOL_BLOCK_BYTES];
    int result = deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, 15 + 16, 8, Z_DEFAULT_STRATEGY);
    for (bool end = false; result == Z_OK;) {
        if (stream.avail_in == 0 && !end) {
            const struct bytes block = spool_next(body);
            stream.next_in = block.data;
            stream.avail_in = (uInt)block.size;
            end = block.size == 0;
        }
        stream.next_out = room;
        stream.avail_out = sizeof room;
        result = deflate(&stream, end ? Z_FINISH : Z_NO_FLUSH);
        spool_put(&packed, bytes_of(room, sizeof room - stream.avail_out));
    }
    deflateEnd(&stream);
    packed.failed |= body->failed || result != Z_STREAM_END;
    spool_free(body);
    *body = packed;
}

struct sending {
    struct spool body;
    struct bytes rest; /* of its block */
};

static ssize_t sending_read(void *context, uint64_t position, char *out, size_t room) {
    struct sending *sending = context;
    (void)position;
    if (sending->rest.size == 0) sending->rest = spool_next(&sending->body);
    const size_t size = sending->rest.size < room ? sending->rest.size : room;
    if (size == 0) return MHD_CONTENT_READER_END_WITH_ERROR;
    memcpy(out, sending->rest.data, size);
    sending->rest = bytes_of(sending->rest.data + size, sending->rest.size - size);
    return (ssize_t)size;
}

static void sending_free(void *context) {
    spool_free(&((struct sending *)context)->body);
    free(context);
}

enum MHD_Result web_answer_spool(struct web_request *request, struct web_answer *answer, struct spool *body) {
    struct sending *sending = body->size > 0 && !body->failed ? calloc(1, sizeof *sending) : NULL;
    struct MHD_Response *response =
        sending ? MHD_create_response_from_callback(body->size, SEND_BYTES, sending_read, sending, sending_free) : NULL;
    if (response) {
        sending->body = *body;
        web_answer_count(request, body->size);
        return web_respond(request, answer, response);
    }
    const bool empty = body->size == 0 && !body->failed;
    free(sending);
    spool_free(body);
    return empty ? web_answer(request, answer) : MHD_NO;
}

static size_t header_add(struct web_answer *answer, size_t at, const char *name, const char *value) {
    if (!value[0]) return at;
    answer->headers[at] = name;
    answer->headers[at + 1] = value;
    return at + 2;
}

/* Takes the body over. */
static enum MHD_Result list_send(struct web_request *request, struct web_list_made *made, const char *type) {
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = type};
    const char *held = web_header(request, "If-None-Match"), *encodings = web_header(request, "Accept-Encoding");
    size_t at = header_add(&answer, 0, "ETag", made->etag);
    at = header_add(&answer, at, "Vary", "Authorization, Accept-Encoding");
    at = header_add(&answer, at, "X-Comity-Limit", made->headers.limit);
    at = header_add(&answer, at, "X-Comity-Left-Out", made->headers.left_out);
    if (made->etag[0] && held && (strstr(held, made->etag) || strcmp(held, "*") == 0)) {
        answer.status = MHD_HTTP_NOT_MODIFIED;
        spool_free(&made->body);
        atomic_fetch_add(&request->web->lists_same, 1);
    } else if (encodings && strstr(encodings, "gzip") && made->body.size > 0) {
        gzip(&made->body);
        header_add(&answer, at, "Content-Encoding", "gzip");
    }
    if (answer.status == MHD_HTTP_OK) atomic_fetch_add(&request->web->lists_sent, 1);
    return web_answer_spool(request, &answer, &made->body);
}

static enum MHD_Result list_failed(struct web_request *request, struct web_list_made *made, enum err err) {
    spool_free(&made->body);
    if (err == ERR_DENIED)
        return web_error(request, MHD_HTTP_FORBIDDEN, "This list is not permitted. A list cannot select by the field `private`");
    return web_error(request, MHD_HTTP_SERVICE_UNAVAILABLE, "The list cannot be made at this moment: %s",
                     web_refused(err_text(err)));
}

/* --- the request --- */

static const char *argument(const struct web_request *request, const char *name) {
    const char *value = MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, name);
    return value && *value ? value : NULL;
}

/* KIND.FORMAT, and /FILE behind a format that has several. */
static bool name_read(const char *name, struct web_list_wish *wish, bool *changes) {
    const char *dot = strchr(name, '.'), *slash = dot ? strchr(dot, '/') : NULL;
    char format[32];
    const struct bytes kinds = bytes_of(name, dot ? (size_t)(dot - name) : 0);
    if (!dot || (!bytes_equal_text(kinds, "all") && !filter_kinds_read(&wish->kinds, kinds))) return false;
    snprintf(format, sizeof format, "%.*s", (int)strcspn(dot + 1, "/"), dot + 1);
    *changes = strcmp(format, "jsonl") == 0;
    wish->format = *changes || strcmp(format, "txt") == 0 ? &export_list : export_format_find(format);
    wish->file = slash ? slash + 1 : "";
    return wish->format && wish->format->row && (!slash || wish->format->folder);
}

static enum MHD_Result name_refuse(struct web_request *request, const char *name) {
    char formats[200] = "txt, jsonl";
    for (const struct export_format *const *format = export_formats; *format; format++)
        if ((*format)->row && *format != &export_list)
            snprintf(formats + strlen(formats), sizeof formats - strlen(formats), ", %s", (*format)->name);
    return web_error(
        request, MHD_HTTP_NOT_FOUND,
        "There is no list %.60s; write KIND.FORMAT. Kinds: all, ip, hash, ipv4, ipv6, domain, url, email, md5, sha1, sha256, "
        "sha512, text. Formats: %s. Whole objects are at /taxii2/, /feed.jsonl and /misp/",
        name, formats);
}

static bool count_read(const char *text, size_t *out) {
    const bool good = text && strlen(text) <= LIMIT_DIGITS_MAX && !text[strspn(text, "0123456789")];
    *out = good ? strtoul(text, NULL, 10) : 0;
    return good;
}

/* The other formats name the source and label of each value. */
static bool is_plain(const struct export_format *format) {
    return format == &export_list || format == &export_pfsense || format == &export_nftables || format == &export_rpz;
}

/* Reads `offset` and `merge`. Returns what the list cannot obey; null: nothing. */
static const char *parts_read(const struct web_request *request, struct web_list_wish *wish, bool changes) {
    static const char *const others[] = {"page", "per_page", "page_size", "part",   "start",
                                         "skip", "from",     "next",      "cursor", "after"};
    const char *offset = argument(request, "offset"), *merge = argument(request, "merge");
    for (size_t i = 0; i < sizeof others / sizeof *others - changes; i++)
        if (argument(request, others[i]))
            return "A list is cut into parts by limit and offset only, such as ?limit=1000&offset=2000";
    if (offset && !count_read(offset, &wish->offset)) return "offset: give the number of entries to pass over, from 0 to 999999999";
    if (wish->offset > 0 && wish->limit == 0) return "offset: give limit too, the size of each part";
    wish->merges = merge && (strcmp(merge, "yes") == 0 || strcmp(merge, "1") == 0 || strcmp(merge, "true") == 0);
    if (merge && !wish->merges && strcmp(merge, "no") != 0 && strcmp(merge, "0") != 0 && strcmp(merge, "false") != 0)
        return "merge: write merge=yes or merge=no";
    return wish->merges && (changes || !is_plain(wish->format)) ? "merge: only txt, pfsense, nftables and rpz have merged networks"
                                                                : NULL;
}

/* Reads `limit` and `zone`, too. */
static const char *wish_read(const struct web_request *request, struct web_list_wish *wish, bool changes) {
    const char *limit = argument(request, "limit");
    wish->zone = argument(request, "zone");
    (void)count_read(limit, &wish->limit);
    if (changes && (limit || argument(request, "filter") || argument(request, "subscription")))
        return "The changes of a list take no filter, subscription or limit: use KIND.txt, or /feed.jsonl";
    if (limit && wish->limit == 0) return "limit: give the number of values, from 1 to 999999999";
    if (limit && !wish->format->unique) return "limit: a table has a row for each report of a value: select with filter";
    if (wish->zone && wish->format != &export_rpz) return "zone: only the format rpz has one";
    if (wish->zone && !export_zone_valid(wish->zone)) return "zone: write a name such as rpz.example, without a dot at its end";
    if (export_kinds(wish->format, wish->kinds) == 0 && wish->format != &export_list)
        return "This format does not carry this kind of value: use KIND.txt";
    return parts_read(request, wish, changes);
}

/* Firewalls add parameters of their own, as against caches, so only one that is nearly ours is taken for a mistake. */
static enum MHD_Result on_parameter(void *context, enum MHD_ValueKind kind, const char *name, const char *value) {
    static const char *const ours[] = {"filter", "subscription", "limit", "offset", "merge", "zone", "after"};
    struct suggestion *near = context;
    (void)kind, (void)value;
    *near = (struct suggestion){.typed = bytes_of_text(name + (strncmp(name, "amp;", 4) == 0 ? 4 : 0))};
    for (size_t i = 0; i < sizeof ours / sizeof *ours; i++) suggestion_offer(near, "", ours[i]);
    if (near->best && strcmp(near->best, name) == 0) near->best = NULL;
    near->typed = bytes_of_text(name);
    return near->best ? MHD_NO : MHD_YES;
}

static enum MHD_Result changes_send(struct web_request *request, const struct web_list_wish *wish) {
    struct web_blocklist reply = {0};
    struct web_list_made made = {0};
    uint8_t position[8] = {0};
    const char *after = MHD_lookup_connection_value(request->connection, MHD_GET_ARGUMENT_KIND, "after");
    if (after && (strlen(after) != 2 * sizeof position || !hex_decode(position, sizeof position, bytes_of_text(after))))
        return web_error(request, MHD_HTTP_BAD_REQUEST, "after: give the position from the last line of the previous answer");
    enum err err = web_blocklist_ask(&reply, request, export_kinds(wish->format, wish->kinds), get_be64(position));
    if (err == OK) err = web_blocklist_lines(&reply, &made.body);
    web_blocklist_free(&reply);
    return err == OK ? list_send(request, &made, "application/x-ndjson") : list_failed(request, &made, err);
}

static enum MHD_Result list_answer(struct web_request *request, const char *name, struct web_list_wish *wish) {
    struct web_list_made made = {0};
    enum MHD_Result result;
    bool changes;
    if (!name_read(name, wish, &changes)) return name_refuse(request, name);
    struct suggestion near = {0};
    MHD_get_connection_values(request->connection, MHD_GET_ARGUMENT_KIND, on_parameter, &near);
    if (near.best)
        return web_error(request, MHD_HTTP_BAD_REQUEST, "A list has no parameter %.*s%s", (int)near.typed.size,
                         (const char *)near.typed.data, near.text);
    const char *refusal = wish_read(request, wish, changes);
    if (refusal) return web_error(request, MHD_HTTP_BAD_REQUEST, "%s", refusal);
    const bool selects = wish->limit > 0 || wish->merges || argument(request, "filter") || argument(request, "subscription");
    if (wish->values && (changes || selects || !is_plain(wish->format)))
        return web_error(request, MHD_HTTP_BAD_REQUEST, "A guest's lists come whole, as txt, pfsense, nftables or rpz");
    if (changes) return changes_send(request, wish);
    if (!wish->values && !web_selection_read(request, &wish->taking, &result)) return result;
    const enum err err = web_list_make(request, wish, &made);
    if (err == ERR_NOT_FOUND)
        return web_error(request, MHD_HTTP_NOT_FOUND, "This format has several files: add /comity.rules, or a file that it names");
    if (err != OK) return list_failed(request, &made, err);
    return list_send(request, &made, wish->format == &export_csv ? "text/csv; charset=utf-8" : "text/plain; charset=utf-8");
}

enum MHD_Result web_list(struct web_request *request, const char *file) { return web_list_of(request, file, NULL); }

enum MHD_Result web_list_of(struct web_request *request, const char *file, web_list_values *values) {
    struct web_list_wish *wish = calloc(1, sizeof *wish);
    if (wish) wish->values = values;
    const enum MHD_Result result = wish ? list_answer(request, file, wish) : MHD_NO;
    free(wish);
    return result;
}
