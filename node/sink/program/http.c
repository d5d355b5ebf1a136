#include "node/sink/program/http.h"

#define ANSWER_BYTES_MAX (1024ull * 1024 * 1024)
#define CONNECT_SECONDS  5L
#define STALLED_SECONDS  120L

static size_t on_data(char *data, size_t size, size_t count, void *context) {
    struct buf *text = context;
    buf_put_raw(text, data, size * count);
    return text->failed ? 0 : size * count;
}

static int on_progress(void *context, curl_off_t to_get, curl_off_t got, curl_off_t to_send, curl_off_t sent) {
    const struct cluster *cluster = context;
    (void)to_get;
    (void)got;
    (void)to_send;
    (void)sent;
    return !cluster->waiting(cluster->context);
}

static struct curl_slist *headers_of(const char *type, const char *authorization) {
    const char *const lines[] = {type, "Expect:", authorization};
    struct curl_slist *list = NULL;
    for (size_t i = 0; i < countof(lines) && lines[i]; i++) {
        struct curl_slist *longer = curl_slist_append(list, lines[i]);
        if (!longer) curl_slist_free_all(list);
        if (!longer) return NULL;
        list = longer;
    }
    return list;
}

static bool text_set(struct http *http, CURLoption option, const char *text) {
    return !text[0] || curl_easy_setopt(http->curl, option, text) == CURLE_OK ||
           cluster_fail(http->cluster, "libcurl refuses a setting");
}

static bool login_set(struct http *http) {
    struct cluster *cluster = http->cluster;
    const struct cluster_settings *settings = cluster->settings;
    const char *path = settings->user[0] ? settings->password_file : settings->token_file;
    struct buf secret = {0}, header = {0};
    bool good = !settings->key_file[0] || sink_secret_read(&secret, settings->key_file, cluster->why);
    sink_secret_free(&secret);
    good = good && (!path[0] || sink_secret_read(&secret, path, cluster->why));
    if (good && path[0] && strcspn((const char *)secret.data, "\r\n") != secret.size)
        good = cluster_fail(cluster, "%s must have one line", path);
    if (good && settings->user[0])
        good = text_set(http, CURLOPT_USERNAME, settings->user) && text_set(http, CURLOPT_PASSWORD, (const char *)secret.data);
    if (good && settings->token_file[0]) {
        buf_put_format(&header, "Authorization: ApiKey %s", (const char *)secret.data);
        buf_put_u8(&header, 0);
    }
    http->json = header.failed ? NULL : headers_of("Content-Type: application/json", (const char *)header.data);
    http->lines = header.failed ? NULL : headers_of("Content-Type: application/x-ndjson", (const char *)header.data);
    sink_secret_free(&secret);
    sink_secret_free(&header);
    return good && ((http->json && http->lines) || cluster_fail(cluster, "%s", err_text(ERR_MEMORY)));
}

bool http_open(struct http *http, struct cluster *cluster) {
    const struct cluster_settings *settings = cluster->settings;
    *http = (struct http){.cluster = cluster, .curl = curl_easy_init()};
    buf_init(&http->text, ANSWER_BYTES_MAX);
    if (jsontree_init(&http->tree) != OK || !http->curl) return cluster_fail(cluster, "%s", err_text(ERR_MEMORY));
    CURL *curl = http->curl;
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, CONNECT_SECONDS);
    curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
    curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, STALLED_SECONDS);
    curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, http->error);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_data);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &http->text);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_progress);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, cluster);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    /* The named authority replaces the system's. */
    if (settings->ca_file[0]) curl_easy_setopt(curl, CURLOPT_CAPATH, NULL);
    return text_set(http, CURLOPT_CAINFO, settings->ca_file) && text_set(http, CURLOPT_SSLCERT, settings->certificate_file) &&
           text_set(http, CURLOPT_SSLKEY, settings->key_file) && login_set(http);
}

void http_close(struct http *http) {
    curl_easy_cleanup(http->curl);
    curl_slist_free_all(http->json);
    curl_slist_free_all(http->lines);
    buf_free(&http->url);
    buf_free(&http->text);
    jsontree_free(&http->tree);
}

static const char *server_of(const struct http *http) { return http->cluster->settings->servers[http->cluster->server]; }

static bool server_failed(struct http *http) {
    http->cluster->server = (http->cluster->server + 1) % http->cluster->settings->server_count;
    return false;
}

bool http_ask(struct http *http, const char *method, const char *name, const char *path, struct bytes body) {
    struct jsonwalk_fault fault;
    buf_clear(&http->url);
    buf_clear(&http->text);
    jsontree_clear(&http->tree);
    http->root = 0;
    http->status = 0;
    http->error[0] = 0;
    buf_put_format(&http->url, "%s%s%s%s", server_of(http), name ? "/" : "", name ? name : "", path);
    buf_put_u8(&http->url, 0);
    if (http->url.failed) return cluster_fail(http->cluster, "%s", err_text(ERR_MEMORY));
    curl_easy_setopt(http->curl, CURLOPT_URL, (const char *)http->url.data);
    curl_easy_setopt(http->curl, CURLOPT_HTTPGET, 1L);
    if (body.size > 0) {
        curl_easy_setopt(http->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)body.size);
        curl_easy_setopt(http->curl, CURLOPT_POSTFIELDS, (const char *)body.data);
    }
    curl_easy_setopt(http->curl, CURLOPT_CUSTOMREQUEST, method);
    curl_easy_setopt(http->curl, CURLOPT_HTTPHEADER, body.size > 0 && body.data[body.size - 1] == '\n' ? http->lines : http->json);
    const CURLcode code = curl_easy_perform(http->curl);
    if (code != CURLE_OK) {
        cluster_fail(http->cluster, "%s: %s", server_of(http), http->error[0] ? http->error : curl_easy_strerror(code));
        return server_failed(http);
    }
    curl_easy_getinfo(http->curl, CURLINFO_RESPONSE_CODE, &http->status);
    if (jsontree_add(&http->tree, bytes_of_buf(&http->text), &http->root, &fault) != OK) http->root = 0;
    return true;
}

bool http_good(struct http *http, const char *what) {
    if (http->status / 100 == 2 && http->root) return true;
    const struct bytes reason = cluster_text(&http->tree, http->root, "error.reason");
    const char *advice = http->status == 401   ? "; check user and password_file, or api_key_file"
                         : http->status == 403 ? "; comity-sink(8) lists the privileges that it needs"
                                               : "";
    cluster_fail(http->cluster, "%s: %s failed with status %ld%s%.*s%s", server_of(http), what, http->status,
                 reason.size > 0 ? ": " : "", (int)(reason.size < 500 ? reason.size : 500), (const char *)reason.data, advice);
    return server_failed(http);
}
