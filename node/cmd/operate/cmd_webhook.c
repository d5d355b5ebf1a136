/* comity webhook: a program for a command hook. It posts the hook's lines to a URL, signed as Standard Webhooks specifies. The hook
   retries what fails. But a post that the receiver refuses for its size or content would fail for ever, and hold up all later
   ones. So it is split, and a single line that is refused is set aside. It needs no node, and none would answer it in a hook's
   sandbox. */
#include "crypto/secret.h"
#include "gossip/records/item.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/base/log.h"
#include "node/cmd/cli/cmd.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/json/jsontree.h"
#include "node/https/libcurl.h"

#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define SECRET_PREFIX     "whsec_"
#define SECRET_BYTES_MIN  24
#define SECRET_BYTES_MAX  64
#define SECRET_FILE_BYTES 1024
#define INPUT_BYTES_MAX   ((size_t)256 << 20)
#define ID_BYTES          16
#define NAMED_MAX         10 /* lines that are set aside, and named in the log */
#define SPLITS_MAX        64 /* of every two splits, one at least halves the input */
#define TIMEOUT_MS        30000L
#define BASE64            sodium_base64_VARIANT_ORIGINAL

struct post {
    struct buf body;
    char id[sizeof "msg_" + (size_t)2 * ID_BYTES];
    uint64_t sent_s;
    struct buf signature; /* the whole header */
};

/* Takes the first line of `rest`, without its line end. */
static struct bytes line_take(struct bytes *rest) {
    const uint8_t *end = memchr(rest->data, '\n', rest->size);
    struct bytes line = bytes_of(rest->data, end ? (size_t)(end - rest->data) : rest->size);
    *rest = bytes_of(rest->data + line.size + (end != NULL), rest->size - line.size - (end != NULL));
    if (line.size > 0 && line.data[line.size - 1] == '\r') line.size--;
    return line;
}

/* --- the message --- */

static enum outcome lines_put(const struct invocation *invocation, struct json_out *json, struct bytes rest) {
    struct jsontree tree;
    enum outcome outcome = OUTCOME_SUCCESS;
    if (jsontree_init(&tree) != OK) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    json_out_array(json);
    for (size_t number = 1; outcome == OUTCOME_SUCCESS && rest.size > 0; number++) {
        const struct bytes line = line_take(&rest);
        struct jsonwalk_fault fault = {0};
        uint32_t root;
        if (line.size == 0) continue;
        jsontree_clear(&tree);
        /* A line nests deeper than its object, and so may be past our parser's limits. That must not stop the hook for ever. */
        if (jsontree_add(&tree, line, &root, &fault) == OK || !fault.malformed)
            json_out_raw(json, line);
        else
            outcome = command_fail(invocation, OUTCOME_REFUSED, "line %zu of the input is not JSON; nothing was posted", number);
    }
    json_out_array_end(json);
    jsontree_free(&tree);
    return outcome;
}

/* A retry has the time of the first attempt, so its body and id are the same. Lines that are sent anew, as after a reset, have a
   later time, so the receiver does not take them for a retry. */
static enum outcome message_make(const struct invocation *invocation, struct post *post, struct bytes lines) {
    const char *hook = getenv("COMITY_HOOK"), *first = getenv("COMITY_FIRST_ATTEMPT_MS");
    struct json_out json = json_out_of(&post->body);
    uint8_t hash[crypto_hash_sha256_BYTES];
    json_out_object(&json);
    json_out_keys(&json, KEY("type", "comity.changes"),
                  KEY_MOMENT("timestamp", first ? strtoull(first, NULL, 10) : clock_wall_ms()));
    json_out_key(&json, "data");
    json_out_object(&json);
    json_out_keys(&json, KEY("hook", hook ? hook : ""));
    json_out_key(&json, "changes");
    const enum outcome outcome = lines_put(invocation, &json, lines);
    json_out_object_end(&json);
    json_out_object_end(&json);
    crypto_hash_sha256(hash, post->body.data, post->body.size);
    snprintf(post->id, sizeof post->id, "msg_");
    hex_encode(post->id + strlen(post->id), bytes_of(hash, ID_BYTES));
    post->sent_s = clock_wall_ms() / 1000;
    return outcome;
}

/* --- signing --- */

/* Appends " v1,SIGNATURE". False: the line is no secret. */
static bool signature_add(struct post *post, struct bytes line) {
    uint8_t key[SECRET_BYTES_MAX], mac[crypto_auth_hmacsha256_BYTES];
    char head[sizeof post->id + 24], text[sodium_base64_ENCODED_LEN(sizeof mac, BASE64)];
    const size_t prefix = strlen(SECRET_PREFIX);
    crypto_auth_hmacsha256_state state;
    size_t size = 0;
    const bool good =
        line.size > prefix && memcmp(line.data, SECRET_PREFIX, prefix) == 0 &&
        sodium_base642bin(key, sizeof key, (const char *)line.data + prefix, line.size - prefix, NULL, &size, NULL, BASE64) == 0 &&
        size >= SECRET_BYTES_MIN;
    if (good) {
        snprintf(head, sizeof head, "%s.%" PRIu64 ".", post->id, post->sent_s);
        crypto_auth_hmacsha256_init(&state, key, size);
        crypto_auth_hmacsha256_update(&state, (const uint8_t *)head, strlen(head));
        crypto_auth_hmacsha256_update(&state, post->body.data, post->body.size);
        crypto_auth_hmacsha256_final(&state, mac);
        buf_put_format(&post->signature, " v1,%s", sodium_bin2base64(text, sizeof text, mac, sizeof mac, BASE64));
    }
    secret_wipe(key, sizeof key);
    secret_wipe(&state, sizeof state);
    return good;
}

/* One signature for each line of the file, so that a receiver can change to a new secret without a gap. */
static enum outcome sign(const struct invocation *invocation, struct post *post, const char *path) {
    struct buf file = {0};
    struct stat facts;
    size_t count = 0;
    bool good = true;
    if (stat(path, &facts) == 0 && (facts.st_mode & S_IROTH))
        return command_fail(invocation, OUTCOME_REFUSED, "every user of this machine can read %s: chmod 600 it", path);
    const enum err err = dir_read_path(&file, path, SECRET_FILE_BYTES);
    buf_put_text(&post->signature, "webhook-signature:");
    for (struct bytes rest = bytes_of_buf(&file); err == OK && good && rest.size > 0;) {
        const struct bytes line = line_take(&rest);
        good = line.size == 0 || signature_add(post, line);
        count += line.size > 0;
    }
    buf_put_u8(&post->signature, 0);
    if (file.data) secret_wipe(file.data, file.size);
    buf_free(&file);
    if (err != OK)
        return command_fail(invocation, OUTCOME_REFUSED, "%s cannot be read (%s); a hook must name it under reads:", path,
                            err_text(err));
    if (good && count > 0) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED,
                        "%s: write one secret a line, as " SECRET_PREFIX " and %d to %d bytes in base64", path, SECRET_BYTES_MIN,
                        SECRET_BYTES_MAX);
}

/* --- posting --- */

/* The answer's body is dropped: it may repeat the objects, and this program's output goes to the node's log. */
static size_t discard(const char *data, size_t size, size_t count, void *context) {
    (void)data;
    (void)context;
    return size * count;
}

/* Messages name the host only, for the rest of a URL may be a secret. */
static enum outcome status_judge(const struct invocation *invocation, const char *host, long status) {
    if (status >= 200 && status < 300) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "%s answered with status %ld%s", host, status,
                        status == 410       ? ": it wants no more posts, so remove the hook"
                        : status / 100 == 3 ? ": a redirect is not followed, so give the new address"
                                            : "");
}

static enum outcome post_send(const struct invocation *invocation, const struct post *post, const char *host, long *status) {
    const char *authorities = command_value(invocation, "ca");
    char why[CURL_ERROR_SIZE] = "", id[sizeof post->id + 16], sent[48], type[] = "Content-Type: application/json",
         expect[] = "Expect:";
    struct curl_slist headers[] = {
        {id, &headers[1]}, {sent, &headers[2]}, {(char *)post->signature.data, &headers[3]}, {type, &headers[4]}, {expect, NULL}};
    snprintf(id, sizeof id, "webhook-id: %s", post->id);
    snprintf(sent, sizeof sent, "webhook-timestamp: %" PRIu64, post->sent_s);
    if (!libcurl_load()) return command_fail(invocation, OUTCOME_INTERNAL, LIBCURL_MISSING);
    CURL *handle = libcurl_handle("http,https", authorities ? authorities : libcurl_authorities(), "", why);
    if (!handle) return command_fail(invocation, OUTCOME_INTERNAL, "libcurl cannot be set up");
    CURLcode code = libcurl.set(handle, CURLOPT_URL, invocation->arguments[0]);
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_HTTPHEADER, headers);
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)post->body.size);
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_POSTFIELDS, post->body.data);
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_WRITEFUNCTION, discard);
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_TIMEOUT_MS, TIMEOUT_MS);
    if (code == CURLE_OK) code = libcurl.perform(handle);
    if (code == CURLE_OK) code = libcurl.get(handle, CURLINFO_RESPONSE_CODE, status);
    libcurl.cleanup(handle);
    if (code == CURLE_OK) return OUTCOME_SUCCESS;
    return command_fail(invocation, OUTCOME_REFUSED, "the post to %s failed: %s%s", host, why,
                        code == CURLE_COULDNT_CONNECT || code == CURLE_COULDNT_RESOLVE_HOST ? " (a hook needs network: yes)" : "");
}

/* --- what is refused --- */

struct sending {
    const struct invocation *invocation;
    const char *host;
    bool takes_posts; /* the receiver has accepted one in this run */
    uint64_t set_aside;
};

/* Succeeds if the receiver has answered at all. */
static enum outcome lines_post(struct sending *sending, struct bytes lines, long *status) {
    const struct invocation *invocation = sending->invocation;
    struct post post = {0};
    *status = 0;
    enum outcome outcome = message_make(invocation, &post, lines);
    if (outcome == OUTCOME_SUCCESS) outcome = sign(invocation, &post, command_value(invocation, "secret"));
    if (outcome == OUTCOME_SUCCESS && (post.body.failed || post.signature.failed))
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(ERR_MEMORY));
    if (outcome == OUTCOME_SUCCESS) outcome = post_send(invocation, &post, sending->host, status);
    sending->takes_posts |= *status / 100 == 2;
    buf_free(&post.body);
    buf_free(&post.signature);
    return outcome;
}

/* The size of the lines' first half; 0: there is only one line. */
static size_t half_of(struct bytes lines) {
    size_t half = 0;
    for (size_t at = 0; at + 1 < lines.size && half < lines.size / 2; at++)
        if (lines.data[at] == '\n') half = at + 1;
    return half;
}

static void set_aside(struct sending *sending, struct bytes line, long status) {
    uint8_t room[ITEM_ID_BYTES_MAX];
    char id[2 * ITEM_ID_BYTES_MAX];
    struct bytes named = jsonpick_string(line, "object.id", room, sizeof room);
    if (named.size == 0) named = jsonpick_string(line, "withdrawn", room, sizeof room);
    log_escape(id, sizeof id, named);
    if (sending->set_aside++ < NAMED_MAX)
        (void)command_fail(sending->invocation, OUTCOME_SUCCESS,
                           "%s answered with status %ld to a line of %zu bytes%s%s: set aside", sending->host, status, line.size,
                           id[0] ? " on " : "", id);
}

/* Posts the lines in their order, in which withdrawals come first. A receiver that refuses even a post without lines has another
   fault, such as a wrong secret, and then nothing is set aside. */
static enum outcome lines_send(struct sending *sending, struct bytes lines) {
    size_t ends[SPLITS_MAX] = {lines.size}, depth = 1, at = 0; /* where the parts end that are yet to be sent, the next one last */
    while (depth > 0) {
        const struct bytes part = bytes_of(lines.size > 0 ? lines.data + at : NULL, ends[depth - 1] - at);
        long status, empty_status;
        enum outcome outcome = lines_post(sending, part, &status);
        const bool for_good = part.size > 0 && (status == 400 || status == 413 || status == 422);
        if (for_good && !sending->takes_posts) outcome = lines_post(sending, bytes_of(NULL, 0), &empty_status);
        if (outcome == OUTCOME_SUCCESS && !(for_good && sending->takes_posts))
            outcome = status_judge(sending->invocation, sending->host, status);
        if (outcome != OUTCOME_SUCCESS) return outcome;
        const size_t half = for_good && depth < SPLITS_MAX ? half_of(part) : 0;
        if (for_good && half == 0) set_aside(sending, part, status);
        if (half > 0)
            ends[depth++] = at + half;
        else
            at = ends[--depth];
    }
    return OUTCOME_SUCCESS;
}

static enum outcome run(const struct invocation *invocation) {
    const char *secret = command_value(invocation, "secret");
    struct origin_url origin;
    SCOPED struct buf input = {0};
    if (!secret) return command_usage(invocation, "give --secret FILE");
    const char *fault = origin_url_read(&origin, invocation->arguments[0]);
    if (fault)
        return command_usage(invocation, "the URL is not taken: %s", strchr(invocation->arguments[0], '@') ? "it has an @" : fault);
    if (!origin.secure && !origin.loopback)
        return command_usage(invocation, "the URL must begin with https://, unless it is on this machine's loopback");
    struct sending sending = {invocation, origin_url_host(&origin)};
    const enum err err = dir_read_given(&input, "-", INPUT_BYTES_MAX);
    const enum outcome outcome = err == OK ? lines_send(&sending, bytes_of_buf(&input))
                                           : command_fail(invocation, OUTCOME_REFUSED, "the input cannot be read (%s)%s",
                                                          err_text(err), err == ERR_TOO_BIG ? ": lower the hook's batch" : "");
    buf_clear(&input);
    if (outcome == OUTCOME_SUCCESS && sending.set_aside > 0)
        buf_put_format(&input, "{\"set_aside\":%" PRIu64 "}\n", sending.set_aside);
    command_print_buf(&input);
    return outcome;
}

static const struct command_option options[] = {
    {"secret", "FILE", "the signing secret: whsec_ and base64; with two lines, both secrets sign"},
    {"ca", "FILE", "trust the certificate authorities in this file, instead of the system's"},
    {NULL, NULL, NULL},
};

static const struct example examples[] = {
    {"Try a receiver with one line of JSON", "webhook https://soar.example/in --secret soar.secret <line.json"},
    {},
};

const struct command cmd_webhook = {
    .name = "webhook",
    .examples = examples,
    .forms = ONE_FORM("URL", "--secret FILE [--ca FILE]"),
    .summary = "post a hook's lines to a URL, signed as Standard Webhooks",
    .details = "Name it as the command of a hook that has network: yes; comity-hooks(5) has an example.\n"
               "It posts the JSON lines of its standard input as one message. If the receiver refuses that with 400, 413 or\n"
               "422, the message is split; a single line that it refuses is set aside, and counted as {\"set_aside\":N}.\n"
               "Exit 3: any other answer than 2xx.",
    .options = options,
    .run = run,
};
