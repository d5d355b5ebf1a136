#include "node/sso/https.h"

#include "node/https/libcurl.h"

#include <stdio.h>
#include <string.h>

#define TIMEOUT_MS 8000L

bool https_load(char why[static HTTPS_WHY_BYTES]) {
    snprintf(why, HTTPS_WHY_BYTES, LIBCURL_MISSING);
    return libcurl_load();
}

struct body {
    struct buf *out;
    size_t left;
};

static size_t body_take(char *data, size_t size, size_t count, void *context) {
    struct body *body = context;
    if (size * count > body->left) return 0;
    body->left -= size * count;
    buf_put_raw(body->out, data, size * count);
    return body->out->failed ? 0 : size * count;
}

static bool options_set(CURL *handle, const struct https_request *request, struct body *body) {
    int failed = libcurl.set(handle, CURLOPT_URL, request->url) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_TIMEOUT_MS, TIMEOUT_MS) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_WRITEFUNCTION, body_take) != CURLE_OK;
    failed |= libcurl.set(handle, CURLOPT_WRITEDATA, body) != CURLE_OK;
    if (request->form) failed |= libcurl.set(handle, CURLOPT_POSTFIELDS, request->form) != CURLE_OK;
    if (request->user) failed |= libcurl.set(handle, CURLOPT_USERNAME, request->user) != CURLE_OK;
    if (request->user) failed |= libcurl.set(handle, CURLOPT_PASSWORD, request->password) != CURLE_OK;
    if (request->bearer) failed |= libcurl.set(handle, CURLOPT_HTTPAUTH, CURLAUTH_BEARER) != CURLE_OK;
    if (request->bearer) failed |= libcurl.set(handle, CURLOPT_XOAUTH2_BEARER, request->bearer) != CURLE_OK;
    return !failed;
}

bool https_ask(const struct https_request *request, struct buf *out, char why[static HTTPS_WHY_BYTES]) {
    static_assert(HTTPS_WHY_BYTES >= CURL_ERROR_SIZE, "libcurl's message fits");
    struct body body = {out, request->bytes_max};
    CURL *handle = libcurl_handle("https", request->authorities, request->proxy, why);
    long status = 0;
    why[0] = 0;
    CURLcode code = handle && options_set(handle, request, &body) ? libcurl.perform(handle) : CURLE_FAILED_INIT;
    if (code == CURLE_OK) code = libcurl.get(handle, CURLINFO_RESPONSE_CODE, &status);
    if (handle) libcurl.cleanup(handle);
    if (code == CURLE_WRITE_ERROR) snprintf(why, HTTPS_WHY_BYTES, "the response is longer than %zu bytes", request->bytes_max);
    if (code != CURLE_OK && !why[0]) snprintf(why, HTTPS_WHY_BYTES, "libcurl's error %d", (int)code);
    if (code == CURLE_OK && status != 200) snprintf(why, HTTPS_WHY_BYTES, "HTTP status %ld", status);
    return code == CURLE_OK && status == 200;
}
