#include "node/fetcher/download.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/fetcher/origin_url.h"
#include "node/formats/text/decompress.h"
#include "node/https/libcurl.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define REDIRECTS_MAX 5
#define CONNECT_MS    30000L
#define HEADERS_MAX   6
#define PAUSE_MS_MAX  60000  /* a longer rate limit is waited out between two attempts */
#define PAUSES_MS_MAX 600000 /* other lists wait meanwhile */
#define PAUSES_IN_ROW 4
#define PIECE_BYTES   (64 * 1024)
#define HEADER_BYTES  (FETCHER_VALIDATOR_BYTES + 32)
#define URL_BYTES     (4 * FETCHER_TEXT_BYTES)

struct download {
    const struct fetcher_wish *wish;
    const char *name;
    CURL *home, *away; /* for the origin, with the secrets; for other hosts and all that they lead to, without */
    struct origin_url origin;
    uint64_t deadline_ms, paused_ms, bytes, answers;
    char credentials[DOWNLOAD_CREDENTIALS_BYTES];
    bool header; /* the credentials are one */
    char *why, problem[CURL_ERROR_SIZE];
    /* of the request under way: */
    CURL *handle;
    const struct download_request *request;
    struct download_answer *answer;
    char coding[FETCHER_VALIDATOR_BYTES], framing[FETCHER_VALIDATOR_BYTES];
    struct decompress *packed; /* libcurl would not notice that gzip ends early */
    char lines[HEADERS_MAX][HEADER_BYTES];
    struct curl_slist headers[HEADERS_MAX];
    char url[URL_BYTES];
};

#define FAIL(download, ...) (snprintf((download)->why, FETCHER_ERROR_BYTES, __VA_ARGS__), false)

/* --- settings --- */

bool download_credentials(char out[static DOWNLOAD_CREDENTIALS_BYTES], const struct fetcher_wish *wish,
                          char why[static FETCHER_ERROR_BYTES]) {
    static const char header[] = "Authorization: ";
    const char *path = wish->credentials;
    struct buf file = {0};
    const enum err err = dir_read_path(&file, path, DOWNLOAD_CREDENTIALS_BYTES - sizeof header);
    size_t size = 0;
    while (err == OK && size < file.size && file.data[size] >= ' ') size++;
    if (size > 0) memcpy(out, file.data, size);
    out[size] = 0;
    if (file.data) secret_wipe(file.data, file.capacity);
    buf_free(&file);
    if (wish->kind == FETCHER_MISP_SERVER && size > 0 && !strchr(out, ':')) {
        memmove(out + strlen(header), out, size + 1);
        memcpy(out, header, strlen(header));
    }
    if (strchr(out, ':')) return true;
    snprintf(why, FETCHER_ERROR_BYTES, "the credentials in %.200s: %s", path,
             err != OK ? err_text(err) : "write one line, USER:PASSWORD or a header such as \"Authorization: Bearer TOKEN\"");
    return false;
}

/* "NAME: VALUE", or without the blank if the name is a header's that no user has. */
static bool is_header(const char *line) {
    static const char *const names[] = {
        "authorization:", "auth-key:", "x-api-key:", "x-apikey:", "x-otx-api-key:", "x-auth-token:"};
    for (size_t i = 0; i < countof(names); i++)
        if (strncasecmp(line, names[i], strlen(names[i])) == 0) return true;
    return line[0] && strchr(line, ':')[1] == ' ';
}

const char *download_authorities(const struct fetcher_wish *wish) {
    return wish->authorities[0] ? wish->authorities : libcurl_authorities();
}

bool download_count(struct download *download, size_t bytes) {
    download->bytes += bytes;
    if (download->bytes <= download->wish->bytes_max) return true;
    if (download->answer) download->answer->spent = true;
    return FAIL(download, "it has more than %llu bytes: raise --max-size if that is right",
                (unsigned long long)download->wish->bytes_max);
}

static bool piece_take(struct download *download, struct bytes piece) {
    return download_count(download, piece.size) && download->request->take(download->request->context, piece);
}

static bool packed_take(struct download *download, struct bytes packed) {
    uint8_t piece[PIECE_BYTES];
    if (strcasecmp(download->coding, "gzip") != 0 && strcasecmp(download->coding, "x-gzip") != 0)
        return FAIL(download, "the server has packed it as %.40s, and only gzip was asked for", download->coding);
    if (!download->packed && !(download->packed = decompress_new(bytes_of("\x1f\x8b", 2))))
        return FAIL(download, "%s", err_text(ERR_MEMORY));
    for (size_t size = sizeof piece; packed.size > 0 || size == sizeof piece;) {
        if (decompress_step(download->packed, &packed, piece, sizeof piece, &size) != OK)
            return FAIL(download, "its gzip data is damaged");
        if (!piece_take(download, bytes_of(piece, size))) return false;
    }
    return true;
}

static size_t on_body(char *data, size_t size, size_t count, void *context) {
    struct download *download = context;
    const struct bytes piece = bytes_of(data, size * count);
    const bool plain = !download->coding[0] || strcasecmp(download->coding, "identity") == 0;
    long status = 0;
    if (libcurl.get(download->handle, CURLINFO_RESPONSE_CODE, &status) != CURLE_OK) return 0;
    if (status != 200) return download_count(download, piece.size) ? piece.size : 0;
    return (plain ? piece_take : packed_take)(download, piece) ? piece.size : 0;
}

/* A value that is too long, or not plain text, is none: it would be sent back. */
static void header_keep(char out[static FETCHER_VALIDATOR_BYTES], struct bytes line, const char *name) {
    size_t at = strlen(name), end = line.size;
    if (line.size < at || strncasecmp((const char *)line.data, name, at) != 0) return;
    while (at < end && line.data[at] <= ' ') at++;
    while (at < end && line.data[end - 1] <= ' ') end--;
    out[0] = 0;
    for (size_t i = at; i < end; i++)
        if (line.data[i] < ' ' || line.data[i] > '~') return;
    if (end - at < FETCHER_VALIDATOR_BYTES)
        snprintf(out, FETCHER_VALIDATOR_BYTES, "%.*s", (int)(end - at), (const char *)line.data + at);
}

static size_t on_header(char *data, size_t size, size_t count, void *context) {
    struct download *download = context;
    struct download_answer *answer = download->answer;
    const struct bytes line = bytes_of(data, size * count);
    header_keep(answer->etag, line, "ETag:");
    header_keep(answer->modified, line, "Last-Modified:");
    header_keep(answer->type, line, "Content-Type:");
    header_keep(answer->added_last, line, "X-TAXII-Date-Added-Last:");
    header_keep(answer->result_count, line, "X-Result-Count:");
    header_keep(download->coding, line, "Content-Encoding:");
    header_keep(download->framing, line, "Content-Length:");
    header_keep(download->framing, line, "Transfer-Encoding:");
    return line.size;
}

static bool handle_make(struct download *download, CURL **out) {
    const struct fetcher_wish *wish = download->wish;
    CURL *handle = *out = libcurl_handle("http,https", download_authorities(wish), wish->proxy, download->problem);
    if (!handle) return false;
    int failed = libcurl.set(handle, CURLOPT_CONNECTTIMEOUT_MS, CONNECT_MS) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_HTTP_CONTENT_DECODING, 0L) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_FILETIME, 1L) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_WRITEFUNCTION, on_body) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_WRITEDATA, download) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_HEADERFUNCTION, on_header) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_HEADERDATA, download) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L) != CURLE_OK;
    if (handle != download->home) return !failed;
    if (wish->certificate[0]) failed |= libcurl.set(handle, CURLOPT_SSLCERT, wish->certificate) != CURLE_OK;
    if (wish->key[0]) failed |= libcurl.set(handle, CURLOPT_SSLKEY, wish->key) != CURLE_OK;
    if (download->credentials[0] && !download->header)
        failed |= libcurl.set(handle, CURLOPT_USERPWD, download->credentials) != CURLE_OK;
    return !failed;
}

static bool download_begin(struct download *download) {
    const struct fetcher_wish *wish = download->wish;
    const char *problem = origin_url_read(&download->origin, wish->url);
    if (problem) return FAIL(download, "the address: %s", problem);
    if (wish->credentials[0] && !download_credentials(download->credentials, wish, download->why)) return false;
    download->header = is_header(download->credentials);
    download->deadline_ms = clock_monotonic_ms() + wish->timeout_ms;
    if (!libcurl_load()) return FAIL(download, LIBCURL_MISSING);
    return (handle_make(download, &download->home) && handle_make(download, &download->away)) ||
           FAIL(download, "libcurl refuses the settings");
}

struct download *download_open(const struct fetcher_job *job, char why[static FETCHER_ERROR_BYTES]) {
    struct download *download = calloc(1, sizeof *download);
    if (!download) {
        snprintf(why, FETCHER_ERROR_BYTES, "%s", err_text(ERR_MEMORY));
        return NULL;
    }
    download->wish = &job->wish;
    download->name = job->name;
    download->why = why;
    if (download_begin(download)) return download;
    download_close(download);
    return NULL;
}

void download_close(struct download *download) {
    if (!download) return;
    if (download->home) libcurl.cleanup(download->home);
    if (download->away) libcurl.cleanup(download->away);
    secret_wipe(download, sizeof *download);
    free(download);
}

/* --- requests --- */

static struct curl_slist *headers_make(struct download *download) {
    const struct fetcher_seen *seen = download->request->seen;
    const char *const wanted[][2] = {{"Accept", download->request->accept},
                                     {"Accept-Encoding", "gzip"},
                                     {"Content-Type", download->request->json ? "application/json" : NULL},
                                     {"If-None-Match", seen ? seen->etag : NULL},
                                     {"If-Modified-Since", seen && !seen->etag[0] ? seen->modified : NULL}};
    struct curl_slist *first = NULL;
    for (size_t i = 0; i < countof(wanted); i++) {
        if (!wanted[i][1] || !wanted[i][1][0]) continue;
        snprintf(download->lines[i], HEADER_BYTES, "%s: %s", wanted[i][0], wanted[i][1]);
        download->headers[i] = (struct curl_slist){download->lines[i], first};
        first = &download->headers[i];
    }
    download->headers[HEADERS_MAX - 1] = (struct curl_slist){download->credentials, first};
    return download->header && download->handle == download->home ? &download->headers[HEADERS_MAX - 1] : first;
}

/* What libcurl knows of an answer that has come. */
static void answer_complete(struct download *download) {
    struct download_answer *answer = download->answer;
    curl_off_t seconds = 0;
    long version = 0;
    if (libcurl.get(download->handle, CURLINFO_RETRY_AFTER, &seconds) == CURLE_OK && seconds > 0 && seconds < INT32_MAX)
        answer->wait_ms = 1000 * (uint64_t)seconds;
    if (libcurl.get(download->handle, CURLINFO_FILETIME_T, &seconds) == CURLE_OK && seconds > 0 &&
        (uint64_t)seconds <= clock_wall_ms() / 1000)
        answer->modified_ms = 1000 * (uint64_t)seconds;
    answer->limited = answer->status == 429 || (answer->status == 503 && answer->wait_ms > 0);
    answer->unframed = !download->framing[0] && !download->packed &&
                       libcurl.get(download->handle, CURLINFO_HTTP_VERSION, &version) == CURLE_OK &&
                       version < CURL_HTTP_VERSION_2_0;
}

/* One request to download->url. False: no whole answer came. */
static bool exchange(struct download *download) {
    CURL *handle = download->handle;
    const char *json = download->request->json;
    const uint64_t now_ms = clock_monotonic_ms();
    *download->answer = (struct download_answer){0};
    download->problem[0] = download->why[0] = download->coding[0] = download->framing[0] = 0;
    CURLcode code = now_ms < download->deadline_ms ? libcurl.set(handle, CURLOPT_URL, download->url) : CURLE_OPERATION_TIMEDOUT;
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_TIMEOUT_MS, (long)(download->deadline_ms - now_ms));
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_HTTPHEADER, headers_make(download));
    if (code == CURLE_OK) code = json ? libcurl.set(handle, CURLOPT_POSTFIELDS, json) : libcurl.set(handle, CURLOPT_HTTPGET, 1L);
    if (code == CURLE_OK) code = libcurl.perform(handle);
    if (code == CURLE_OK) code = libcurl.get(handle, CURLINFO_RESPONSE_CODE, &download->answer->status);
    if (code == CURLE_OK) answer_complete(download);
    const bool cut = download->packed && !decompress_whole(download->packed);
    decompress_free(download->packed);
    download->packed = NULL;
    if (download->why[0]) return false;
    if (code == CURLE_OK) return !cut || FAIL(download, "its gzip data ends early");
    if (code == CURLE_OPERATION_TIMEDOUT && clock_monotonic_ms() + 100 >= download->deadline_ms) {
        download->answer->spent = true;
        return FAIL(download, "it took more than %llu s: raise --timeout if that is right",
                    (unsigned long long)download->wish->timeout_ms / 1000);
    }
    if (code == CURLE_PEER_FAILED_VERIFICATION)
        return FAIL(download, "%s; --authorities names other authorities", download->problem);
    return download->problem[0] ? FAIL(download, "%s", download->problem) : FAIL(download, "libcurl's error %d", (int)code);
}

/* A rate limit slows the requests down. One that meets the very first request and names no end is the last fetch's doing. */
static bool exchange_patiently(struct download *download) {
    for (unsigned pauses = 0; exchange(download); pauses++) {
        const struct download_answer *answer = download->answer;
        const uint64_t pause_ms = answer->wait_ms > 0 ? answer->wait_ms : UINT64_C(2000) << pauses;
        download->answers += !answer->limited;
        if (!answer->limited || (download->answers == 0 && answer->wait_ms == 0) || pauses == PAUSES_IN_ROW) return true;
        if (pause_ms > PAUSE_MS_MAX || download->paused_ms + pause_ms > PAUSES_MS_MAX) return true;
        (void)poll(NULL, 0, (int)pause_ms);
        download->paused_ms += pause_ms;
        download->deadline_ms += pause_ms;
    }
    return false;
}

/* `secure`: the address that leads here was; it becomes this one's. */
static bool url_take(struct download *download, const char *url, bool *secure) {
    struct origin_url other;
    const size_t size = strcspn(url, "#");
    if (size >= sizeof download->url) return FAIL(download, "the server leads to an address that is too long");
    memmove(download->url, url, size);
    download->url[size] = 0;
    const char *problem = origin_url_read(&other, download->url);
    if (!problem && *secure && !other.secure) problem = "it leads from HTTPS to HTTP";
    if (problem) return FAIL(download, "the server leads to an address that is not followed: %s", problem);
    *secure = other.secure;
    const bool at_origin = strcmp(other.text, download->origin.text) == 0;
    /* Another host that leads back would choose what is read with the secrets. */
    if (!at_origin) download->handle = download->away;
    if (at_origin || origin_url_among(&other, download->wish->hosts)) return true;
    return FAIL(download, "the server leads to another origin, %.120s. If you trust it: `comity fetch allow %.64s %.120s`",
                other.text, download->name, origin_url_host(&other));
}

static const char *status_hint(long status, bool away) {
    const bool denied = status == 401 || status == 403;
    return denied && away                   ? ": no credentials are sent after a redirect to another host"
           : denied                         ? ": the server wants other credentials (--credentials, --certificate)"
           : status == 404 || status == 410 ? ": there is nothing at this address"
           : status == 429                  ? ": the server wants fewer requests (--every)"
                                            : "";
}

bool download_get(struct download *download, const struct download_request *request, struct download_answer *out) {
    const bool conditional = request->seen && (request->seen->etag[0] || request->seen->modified[0]);
    const char *url = request->url;
    bool secure = false;
    *out = (struct download_answer){0};
    download->request = request;
    download->answer = out;
    download->handle = download->home;
    for (int i = 0; i <= REDIRECTS_MAX; i++) {
        if (!url_take(download, url, &secure) || !exchange_patiently(download)) return false;
        if (out->status == 200 || (out->status == 304 && conditional)) return true;
        if (libcurl.get(download->handle, CURLINFO_REDIRECT_URL, &url) != CURLE_OK || !url)
            return FAIL(download, "HTTP status %ld%s", out->status, status_hint(out->status, download->handle == download->away));
    }
    return FAIL(download, "the server redirects more than %d times", REDIRECTS_MAX);
}
