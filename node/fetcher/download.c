#include "node/fetcher/download.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/base/dir.h"
#include "node/fetcher/origin_url.h"
#include "node/https/libcurl.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define REDIRECTS_MAX 5
#define CONNECT_MS    30000L
#define HEADERS_MAX   4
#define HEADER_BYTES  (FETCHER_VALIDATOR_BYTES + 32)
#define URL_BYTES     (4 * FETCHER_TEXT_BYTES)

struct download {
    const struct fetcher_wish *wish;
    CURL *handle;
    struct origin_url origin;
    uint64_t deadline_ms, bytes;
    char credentials[DOWNLOAD_CREDENTIALS_BYTES];
    bool header; /* the credentials are one */
    char *why, problem[CURL_ERROR_SIZE];
    /* of the request under way: */
    const struct download_request *request;
    struct download_answer *answer;
    char lines[HEADERS_MAX][HEADER_BYTES];
    struct curl_slist headers[HEADERS_MAX];
    char url[URL_BYTES];
};

#define FAIL(download, ...) (snprintf((download)->why, FETCHER_ERROR_BYTES, __VA_ARGS__), false)

/* --- settings --- */

bool download_credentials(char out[static DOWNLOAD_CREDENTIALS_BYTES], const char *path, char why[static FETCHER_ERROR_BYTES]) {
    struct buf file = {0};
    const enum err err = dir_read_path(&file, path, DOWNLOAD_CREDENTIALS_BYTES - 1);
    size_t size = 0;
    while (err == OK && size < file.size && file.data[size] >= ' ') size++;
    if (size > 0) memcpy(out, file.data, size);
    out[size] = 0;
    if (file.data) secret_wipe(file.data, file.capacity);
    buf_free(&file);
    if (strchr(out, ':')) return true;
    snprintf(why, FETCHER_ERROR_BYTES, "the credentials in %.200s: %s", path,
             err != OK ? err_text(err) : "write one line, USER:PASSWORD or a header such as \"Authorization: Bearer TOKEN\"");
    return false;
}

const char *download_authorities(const struct fetcher_wish *wish) {
    return wish->authorities[0] ? wish->authorities : LIBCURL_AUTHORITIES;
}

bool download_count(struct download *download, size_t bytes) {
    download->bytes += bytes;
    return download->bytes <= download->wish->bytes_max ||
           FAIL(download, "it has more than %llu bytes: raise --max-size if that is right",
                (unsigned long long)download->wish->bytes_max);
}

static size_t on_body(char *data, size_t size, size_t count, void *context) {
    struct download *download = context;
    const struct download_request *request = download->request;
    long status = 0;
    if (libcurl.get(download->handle, CURLINFO_RESPONSE_CODE, &status) != CURLE_OK || !download_count(download, size * count))
        return 0;
    return status != 200 || request->take(request->context, bytes_of(data, size * count)) ? size * count : 0;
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
    struct download_answer *answer = ((struct download *)context)->answer;
    const struct bytes line = bytes_of(data, size * count);
    header_keep(answer->etag, line, "ETag:");
    header_keep(answer->modified, line, "Last-Modified:");
    header_keep(answer->added_last, line, "X-TAXII-Date-Added-Last:");
    return line.size;
}

static bool handle_make(struct download *download) {
    const struct fetcher_wish *wish = download->wish;
    CURL *handle = download->handle = libcurl_handle("http,https", download_authorities(wish), wish->proxy, download->problem);
    if (!handle) return false;
    int failed = libcurl.set(handle, CURLOPT_CONNECTTIMEOUT_MS, CONNECT_MS) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_ACCEPT_ENCODING, "gzip") != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_WRITEFUNCTION, on_body) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_WRITEDATA, download) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_HEADERFUNCTION, on_header) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_HEADERDATA, download) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L) != CURLE_OK;
    if (download->credentials[0] && !download->header)
        failed |= libcurl.set(handle, CURLOPT_USERPWD, download->credentials) != CURLE_OK;
    return !failed;
}

static bool download_begin(struct download *download) {
    const struct fetcher_wish *wish = download->wish;
    const char *problem = origin_url_read(&download->origin, wish->url);
    if (problem) return FAIL(download, "the address: %s", problem);
    if (wish->credentials[0] && !download_credentials(download->credentials, wish->credentials, download->why)) return false;
    download->header = download->credentials[0] && strchr(download->credentials, ':')[1] == ' ';
    download->deadline_ms = clock_monotonic_ms() + wish->timeout_ms;
    if (!libcurl_load()) return FAIL(download, LIBCURL_MISSING);
    return handle_make(download) || FAIL(download, "libcurl refuses the settings");
}

struct download *download_open(const struct fetcher_wish *wish, char why[static FETCHER_ERROR_BYTES]) {
    struct download *download = calloc(1, sizeof *download);
    if (!download) {
        snprintf(why, FETCHER_ERROR_BYTES, "%s", err_text(ERR_MEMORY));
        return NULL;
    }
    download->wish = wish;
    download->why = why;
    if (download_begin(download)) return download;
    download_close(download);
    return NULL;
}

void download_close(struct download *download) {
    if (!download) return;
    if (download->handle) libcurl.cleanup(download->handle);
    secret_wipe(download, sizeof *download);
    free(download);
}

/* --- requests --- */

static struct curl_slist *headers_make(struct download *download) {
    const struct fetcher_seen *seen = download->request->seen;
    const char *const wanted[][2] = {{"Accept", download->request->accept},
                                     {"If-None-Match", seen ? seen->etag : NULL},
                                     {"If-Modified-Since", seen && !seen->etag[0] ? seen->modified : NULL}};
    struct curl_slist *first = NULL;
    for (size_t i = 0; i < sizeof wanted / sizeof *wanted; i++) {
        if (!wanted[i][1] || !wanted[i][1][0]) continue;
        snprintf(download->lines[i], HEADER_BYTES, "%s: %s", wanted[i][0], wanted[i][1]);
        download->headers[i] = (struct curl_slist){download->lines[i], first};
        first = &download->headers[i];
    }
    download->headers[HEADERS_MAX - 1] = (struct curl_slist){download->credentials, first};
    return download->header ? &download->headers[HEADERS_MAX - 1] : first;
}

/* One request to download->url. False: no whole answer came. */
static bool exchange(struct download *download) {
    CURL *handle = download->handle;
    const uint64_t now_ms = clock_monotonic_ms();
    curl_off_t wait_s = 0;
    *download->answer = (struct download_answer){0};
    download->problem[0] = download->why[0] = 0;
    CURLcode code = now_ms < download->deadline_ms ? libcurl.set(handle, CURLOPT_URL, download->url) : CURLE_OPERATION_TIMEDOUT;
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_TIMEOUT_MS, (long)(download->deadline_ms - now_ms));
    if (code == CURLE_OK) code = libcurl.set(handle, CURLOPT_HTTPHEADER, headers_make(download));
    if (code == CURLE_OK) code = libcurl.perform(handle);
    if (code == CURLE_OK) code = libcurl.get(handle, CURLINFO_RESPONSE_CODE, &download->answer->status);
    if (code == CURLE_OK && libcurl.get(handle, CURLINFO_RETRY_AFTER, &wait_s) == CURLE_OK && wait_s > 0 && wait_s < INT32_MAX)
        download->answer->wait_ms = 1000 * (uint64_t)wait_s;
    if (code == CURLE_OK || download->why[0]) return code == CURLE_OK;
    if (code == CURLE_OPERATION_TIMEDOUT && clock_monotonic_ms() + 100 >= download->deadline_ms)
        return FAIL(download, "it took more than %llu s: raise --timeout if that is right",
                    (unsigned long long)download->wish->timeout_ms / 1000);
    if (code == CURLE_PEER_FAILED_VERIFICATION)
        return FAIL(download, "%s; --authorities names other authorities", download->problem);
    return download->problem[0] ? FAIL(download, "%s", download->problem) : FAIL(download, "libcurl's error %d", (int)code);
}

static bool url_take(struct download *download, const char *url) {
    struct origin_url other;
    const size_t size = strcspn(url, "#");
    if (size >= sizeof download->url) return FAIL(download, "the server leads to an address that is too long");
    memmove(download->url, url, size);
    download->url[size] = 0;
    const char *problem = origin_url_read(&other, download->url);
    if (problem) return FAIL(download, "the server leads to an address that is not followed: %s", problem);
    return strcmp(other.text, download->origin.text) == 0 ||
           FAIL(download, "the server leads to another origin, %s: name the address there if you trust it", other.text);
}

static const char *status_hint(long status) {
    return status == 401 || status == 403   ? ": the server wants other credentials (--credentials)"
           : status == 404 || status == 410 ? ": there is nothing at this address"
           : status == 429                  ? ": the server wants fewer requests (--every)"
                                            : "";
}

bool download_get(struct download *download, const struct download_request *request, struct download_answer *out) {
    const bool conditional = request->seen && (request->seen->etag[0] || request->seen->modified[0]);
    const char *url = request->url;
    download->request = request;
    download->answer = out;
    for (int i = 0; i <= REDIRECTS_MAX; i++) {
        if (!url_take(download, url) || !exchange(download)) return false;
        if (out->status == 200 || (out->status == 304 && conditional)) return true;
        if (libcurl.get(download->handle, CURLINFO_REDIRECT_URL, &url) != CURLE_OK || !url)
            return FAIL(download, "HTTP status %ld%s", out->status, status_hint(out->status));
    }
    return FAIL(download, "the server redirects more than %d times", REDIRECTS_MAX);
}
