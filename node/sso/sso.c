#include "node/sso/sso.h"

#include "crypto/secret.h"
#include "node/base/clock.h"
#include "node/client/link.h"
#include "node/control/requests_login.h"
#include "node/formats/json/jsontree.h"
#include "node/https/libcurl.h"
#include "node/process/proc.h"
#include "node/process/sandbox.h"
#include "node/sso/https.h"
#include "node/sso/rules/id_token.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DOCUMENT_BYTES_MAX (256 * 1024)
#define DISCOVER_MS        (15 * 60 * 1000)
#define RETRY_FIRST_MS     1000 /* after a failed discovery; doubles up to RETRY_LAST_MS */
#define RETRY_LAST_MS      30000
#define ENGINE_MS          60000
#define WHY_BYTES          (HTTPS_WHY_BYTES + 360)

struct sso {
    struct proc_child child;
    struct link jobs, reports; /* two connections to the engine, because a request on `jobs` waits for as long as there is no job */
    struct sso_file file;
    struct buf user,
        password; /* for HTTP Basic, encoded as RFC 6749, 2.3.1 asks, and ending in zero; empty: the client is public */
    char token_url[SSO_ENDPOINT_BYTES], keys_url[SSO_ENDPOINT_BYTES], userinfo_url[SSO_ENDPOINT_BYTES];
    struct jsontree tree;
    uint64_t discover_ms, retry_ms;
};

static const char *authorities_of(const struct sso *sso) {
    return sso->file.authorities[0] ? sso->file.authorities : libcurl_authorities();
}

/* Gets a JSON object from the provider, as text in `out` and as *root in sso->tree. The caller gives the request's url, and its
   form or bearer. A form is posted as the client. */
static bool fetch(struct sso *sso, struct https_request request, struct buf *out, uint32_t *root, char why[static WHY_BYTES]) {
    request.user = request.form ? (const char *)sso->user.data : NULL;
    request.password = (const char *)sso->password.data;
    request.authorities = authorities_of(sso);
    request.proxy = sso->file.proxy;
    request.bytes_max = DOCUMENT_BYTES_MAX;
    struct jsonwalk_fault fault;
    char problem[HTTPS_WHY_BYTES], error[48] = "", described[160] = "";
    const bool answered = https_ask(&request, out, problem);
    const bool object = out->size > 0 && jsontree_add(&sso->tree, bytes_of_buf(out), root, &fault) == OK &&
                        jsontree_at(&sso->tree, *root)->kind == JSONTREE_OBJECT;
    if (answered && object) return true;
    if (object) log_escape(error, sizeof error, jsontree_string(&sso->tree, *root, "error"));
    if (object) log_escape(described, sizeof described, jsontree_string(&sso->tree, *root, "error_description"));
    snprintf(why, WHY_BYTES, "%.120s: %s %s %s", request.url, answered ? "the response is no JSON object" : problem, error,
             described);
    return false;
}

static bool report(struct sso *sso, const struct link_question *question) {
    struct link_end end;
    struct link_question timed = *question;
    timed.timeout_ms = ENGINE_MS;
    return link_ask(&sso->reports, &timed, &end) == OK;
}

/* --- discovery (OpenID Connect Discovery 1.0, section 4) --- */

static bool endpoint_take(char out[static SSO_ENDPOINT_BYTES], const struct sso *sso, uint32_t root, const char *key) {
    const struct bytes text = jsontree_string(&sso->tree, root, key);
    if (text.size >= SSO_ENDPOINT_BYTES || !sso_address_good(text)) return false;
    snprintf(out, SSO_ENDPOINT_BYTES, "%.*s", (int)text.size, (const char *)text.data);
    return true;
}

/* Reads the provider's endpoints and tells the engine where browsers go. False: the engine is gone. */
static bool discover(struct sso *sso) {
    char url[SSO_TEXT_BYTES + 40], login_url[SSO_ENDPOINT_BYTES] = "", why[WHY_BYTES] = "";
    const char *issuer = sso->file.issuer;
    struct buf document = {0};
    uint32_t root;
    snprintf(url, sizeof url, "%s%s.well-known/openid-configuration", issuer, issuer[strlen(issuer) - 1] == '/' ? "" : "/");
    bool good = fetch(sso, (struct https_request){.url = url}, &document, &root, why);
    if (good && !bytes_equal_text(jsontree_string(&sso->tree, root, "issuer"), issuer))
        snprintf(why, sizeof why, "%.120s names another issuer than " SSO_FILE ": copy it letter by letter", url);
    else if (good &&
             !(endpoint_take(login_url, sso, root, "authorization_endpoint") &&
               endpoint_take(sso->token_url, sso, root, "token_endpoint") && endpoint_take(sso->keys_url, sso, root, "jwks_uri")))
        snprintf(why, sizeof why, "%.120s lacks an https:// address for authorization, tokens or keys", url);
    else if (good && sso->file.userinfo && !endpoint_take(sso->userinfo_url, sso, root, "userinfo_endpoint"))
        snprintf(why, sizeof why, "%.120s lacks an https:// address for the userinfo, which groups_from asks for", url);
    good = !why[0];
    buf_free(&document);
    jsontree_clear(&sso->tree);
    if (!good && sso->retry_ms < RETRY_LAST_MS) log_warn("single sign-on does not work: %s", why);
    sso->retry_ms = good                                ? 0
                    : sso->retry_ms == 0                ? RETRY_FIRST_MS
                    : 2 * sso->retry_ms < RETRY_LAST_MS ? 2 * sso->retry_ms
                                                        : RETRY_LAST_MS;
    sso->discover_ms = clock_monotonic_ms() + (good ? DISCOVER_MS : sso->retry_ms);
    return report(sso, QUESTION(SSO, ask_named, bytes_of_text("found"), bytes_of_text(good ? login_url : "")));
}

/* --- a login --- */

static void field_put(struct buf *form, const char *name, struct bytes value) {
    buf_put_format(form, "&%s=", name);
    fields_percent_put(form, value);
}

/* `response` is the root of the token endpoint's answer. */
static bool userinfo_fetch(struct sso *sso, uint32_t response, struct buf *out, char why[static WHY_BYTES]) {
    const struct bytes token = jsontree_string(&sso->tree, response, "access_token");
    SCOPED struct buf bearer = {0};
    uint32_t root;
    bool good = token.size > 0;
    for (size_t i = 0; i < token.size; i++) good &= token.data[i] > ' ' && token.data[i] <= '~';
    if (!good) snprintf(why, WHY_BYTES, "the provider gave no access token for its userinfo");
    buf_put(&bearer, token);
    buf_put_u8(&bearer, 0);
    good = good && !bearer.failed &&
           fetch(sso, (struct https_request){.url = sso->userinfo_url, .bearer = (const char *)bearer.data}, out, &root, why);
    if (bearer.data) secret_wipe(bearer.data, bearer.capacity);
    return good;
}

/* Exchanges a browser's code for a token (RFC 6749, 4.1.3; RFC 7636, 4.5). False: the engine is gone. */
static bool redeem(struct sso *sso, const struct told_sso_job *job) {
    SCOPED struct buf form = {0}, response = {0}, keys = {0}, userinfo = {0};
    struct ask_sso_token told = {.number = job->number};
    char why[WHY_BYTES] = "out of memory", safe[WHY_BYTES];
    uint32_t root, key_root;
    buf_put_text(&form, "grant_type=authorization_code");
    field_put(&form, "code", job->code);
    field_put(&form, "code_verifier", job->verifier);
    field_put(&form, "redirect_uri", bytes_of_text(sso->file.console));
    field_put(&form, "client_id", bytes_of_text(sso->file.client));
    buf_put_u8(&form, 0);
    if (!form.failed &&
        fetch(sso, (struct https_request){.url = sso->token_url, .form = (const char *)form.data}, &response, &root, why) &&
        fetch(sso, (struct https_request){.url = sso->keys_url}, &keys, &key_root, why) &&
        (!sso->file.userinfo || userinfo_fetch(sso, root, &userinfo, why))) {
        told.userinfo = bytes_of_buf(&userinfo);
        told.token = jsontree_string(&sso->tree, root, "id_token");
        told.keys = bytes_of_buf(&keys);
    } else {
        log_escape(safe, sizeof safe, bytes_of_text(why));
        told.problem = bytes_of_text(safe);
    }
    const bool heard = report(sso, QUESTION_OF(SSO, ask_sso_token, &told));
    if (response.data) secret_wipe(response.data, response.capacity);
    jsontree_clear(&sso->tree);
    return heard;
}

/* --- the process --- */

static bool told_to_stop(struct sso *sso) {
    struct frame frame;
    enum err err = channel_fill(&sso->child.parent);
    while (err == OK && (err = channel_next(&sso->child.parent, &frame)) == OK)
        if (frame.type == FRAME_STOP) return true;
    return err != ERR_NOT_FOUND;
}

static int loop(struct sso *sso) {
    const struct link_question next = {ASK(SSO, ask_verb, bytes_of_text("next"))};
    struct link_end end = {0};
    struct told_sso_job job;
    if (link_send(&sso->jobs, &next) != OK) return PROC_EXIT_FAILED;
    for (;;) {
        struct pollfd fds[] = {{.fd = sso->child.parent.fd, .events = POLLIN}, {.fd = sso->jobs.channel.fd, .events = POLLIN}};
        const uint64_t now_ms = clock_monotonic_ms();
        const enum err err = link_answer(&sso->jobs, &next, &end, 0);
        if (err == OK) {
            if (end.err != OK || !told_sso_job_read(&job, end.done) || !redeem(sso, &job)) return PROC_EXIT_FAILED;
            end = (struct link_end){0};
            if (link_send(&sso->jobs, &next) != OK) return PROC_EXIT_FAILED;
            continue;
        }
        poll(fds, 2, sso->discover_ms > now_ms ? (int)(sso->discover_ms - now_ms) : 0);
        if (fds[0].revents != 0 && told_to_stop(sso)) return 0;
        if (err != ERR_TIMEOUT || (clock_monotonic_ms() >= sso->discover_ms && !discover(sso))) return PROC_EXIT_FAILED;
    }
}

static bool start(struct sso *sso, char why[static YAML_TREE_ERROR_MAX]) {
    struct sso_settings settings;
    snprintf(why, YAML_TREE_ERROR_MAX, "its settings are damaged");
    if (!sso_settings_read(&settings, bytes_of(sso->child.settings, sso->child.settings_bytes))) return false;
    log_open("sso", settings.log_level);
    if (sso_file_parse(&sso->file, settings.file, why) != OK) return false;
    if (settings.secret.size > 0) {
        fields_percent_put(&sso->user, bytes_of_text(sso->file.client));
        fields_percent_put(&sso->password, settings.secret);
        buf_put_u8(&sso->user, 0);
        buf_put_u8(&sso->password, 0);
    }
    proc_child_settings_free(&sso->child);
    snprintf(why, YAML_TREE_ERROR_MAX, "%s", err_text(ERR_MEMORY));
    if (sso->user.failed || sso->password.failed || jsontree_init(&sso->tree) != OK) return false;
    if (proc_child_link(&sso->child, &sso->jobs.channel) != OK || proc_child_link(&sso->child, &sso->reports.channel) != OK)
        return false;
    if (!https_load(why)) return false;
    const char *const files[] = {authorities_of(sso), LIBCURL_NAME_FILES};
    return sandbox_enter_folders(ROLE_SSO, files, countof(files), why) == OK;
}

int sso_main(int parent_fd) {
    struct sso *sso = calloc(1, sizeof *sso);
    char why[YAML_TREE_ERROR_MAX];
    int code = PROC_EXIT_FAILED;
    if (!sso || proc_child_start(&sso->child, ROLE_SSO, parent_fd) != OK) {
        free(sso);
        return code;
    }
    sso->jobs.channel.fd = sso->reports.channel.fd = -1;
    if (!start(sso, why))
        code = proc_child_fatal(&sso->child, PROC_EXIT_REFUSED, "single sign-on cannot start: %s", why);
    else if (proc_child_ready(&sso->child) == OK)
        code = loop(sso);
    channel_close(&sso->jobs.channel);
    channel_close(&sso->reports.channel);
    jsontree_free(&sso->tree);
    buf_free(&sso->user);
    buf_free(&sso->password);
    proc_child_end(&sso->child);
    free(sso);
    return code;
}
