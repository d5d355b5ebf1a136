#include "node/sso/https.h"

#include <curl/curl.h>
#include <dlfcn.h>
#include <stdio.h>
#include <string.h>

#define LIBRARY    "libcurl-gnutls.so.4"
#define TIMEOUT_MS 8000L

/* From the C library's nss.h, which a header of the same name from Mozilla's NSS may hide. */
int names_configure(const char *database, const char *sources) __asm__("__nss_configure_lookup");

static struct {
    CURLcode (*global_init)(long flags);
    CURL *(*init)(void);
    CURLcode (*set)(CURL *handle, CURLoption option, ...);
    CURLcode (*perform)(CURL *handle);
    CURLcode (*get)(CURL *handle, CURLINFO info, ...);
    void (*cleanup)(CURL *handle);
} curl;

static bool find(void *function, void *library, const char *name) {
    void *address = dlsym(library, name);
    memcpy(function, &address, sizeof address);
    return address != NULL;
}

bool https_load(char why[static HTTPS_WHY_BYTES]) {
    void *library = dlopen(LIBRARY, RTLD_NOW | RTLD_LOCAL);
    const bool found = library && find(&curl.global_init, library, "curl_global_init") &&
                       find(&curl.init, library, "curl_easy_init") && find(&curl.set, library, "curl_easy_setopt") &&
                       find(&curl.perform, library, "curl_easy_perform") && find(&curl.get, library, "curl_easy_getinfo") &&
                       find(&curl.cleanup, library, "curl_easy_cleanup");
    /* These two sources of names are part of the C library. Any other would be loaded as code, which the sandbox forbids. */
    if (found && names_configure("hosts", "files dns") == 0 && curl.global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK) return true;
    snprintf(why, HTTPS_WHY_BYTES, LIBRARY " cannot be loaded: install libcurl3-gnutls");
    return false;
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

static bool options_set(CURL *handle, const struct https_request *request, struct body *body, char *why) {
    int failed = curl.set(handle, CURLOPT_URL, request->url) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_PROTOCOLS_STR, "https") != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_CAINFO, request->authorities) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_CAPATH, (const char *)NULL) != CURLE_OK;
    /* Empty texts, so that no variable of the environment adds a proxy or exempts a host. */
    failed |= curl.set(handle, CURLOPT_PROXY, request->proxy) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_NOPROXY, "") != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_TIMEOUT_MS, TIMEOUT_MS) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_NOSIGNAL, 1L) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_USERAGENT, "Comity") != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_WRITEFUNCTION, body_take) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_WRITEDATA, body) != CURLE_OK;
    failed |= curl.set(handle, CURLOPT_ERRORBUFFER, why) != CURLE_OK;
    if (request->form) failed |= curl.set(handle, CURLOPT_POSTFIELDS, request->form) != CURLE_OK;
    if (request->user) failed |= curl.set(handle, CURLOPT_USERNAME, request->user) != CURLE_OK;
    if (request->user) failed |= curl.set(handle, CURLOPT_PASSWORD, request->password) != CURLE_OK;
    if (request->bearer) failed |= curl.set(handle, CURLOPT_HTTPAUTH, CURLAUTH_BEARER) != CURLE_OK;
    if (request->bearer) failed |= curl.set(handle, CURLOPT_XOAUTH2_BEARER, request->bearer) != CURLE_OK;
    return !failed;
}

bool https_ask(const struct https_request *request, struct buf *out, char why[static HTTPS_WHY_BYTES]) {
    _Static_assert(HTTPS_WHY_BYTES >= CURL_ERROR_SIZE, "libcurl's message fits");
    struct body body = {out, request->bytes_max};
    CURL *handle = curl.init();
    long status = 0;
    why[0] = 0;
    CURLcode code = handle && options_set(handle, request, &body, why) ? curl.perform(handle) : CURLE_FAILED_INIT;
    if (code == CURLE_OK) code = curl.get(handle, CURLINFO_RESPONSE_CODE, &status);
    if (handle) curl.cleanup(handle);
    if (code == CURLE_WRITE_ERROR) snprintf(why, HTTPS_WHY_BYTES, "the response is longer than %zu bytes", request->bytes_max);
    if (code != CURLE_OK && !why[0]) snprintf(why, HTTPS_WHY_BYTES, "libcurl's error %d", (int)code);
    if (code == CURLE_OK && status != 200) snprintf(why, HTTPS_WHY_BYTES, "HTTP status %ld", status);
    return code == CURLE_OK && status == 200;
}
