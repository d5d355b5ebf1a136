#include "node/apps/console/web/console.h"

#include "node/apps/console/web/console_once.h"
#include "node/client/freed.h"
#include "node/access/users.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/apps/console/web/console_act.h"
#include "node/apps/console/web/console_dossiers.h"
#include "node/apps/console/web/console_report.h"
#include "node/formats/text/encoding.h"
#include "node/refusals/refusal_rows.h"
#include "node/web/request_json.h"
#include "node/web/web_route.h"

#include <stdlib.h>

#define PREFIX "/console"
#define HELP   "/help/" /* behind PREFIX */
#define API    "/console/api/"
#define FILES  1 /* rate-limit class: files are counted separately from API requests */
/* rate limit for the console's files, per client IP address; high because a whole agency may open the console from one address in
   the morning */
#define FILES_A_SECOND 1000
#define ASK_A_SECOND   50 /* rate limit for API requests: per session, or per client IP address before login */

/* A browser that asks for the root is sent here too. */
static bool console_takes(const struct web_request *request) {
    const char *url = request->url, *accept = web_header(request, "Accept");
    const size_t size = sizeof PREFIX - 1;
    if (strcmp(url, "/") == 0) return strcmp(request->method, "GET") == 0 && accept && strstr(accept, "text/html");
    return strncmp(url, PREFIX, size) == 0 && (url[size] == 0 || url[size] == '/');
}

/* --- the engine --- */

unsigned console_status(enum err err) {
    switch (err) {
    case ERR_NOT_FOUND: return MHD_HTTP_NOT_FOUND;
    case ERR_FORMAT:
    case ERR_SYNTAX:
    case ERR_RANGE: return MHD_HTTP_BAD_REQUEST;
    case ERR_DENIED:
    case ERR_PASSPHRASE:
    case ERR_SIGNATURE:
    case ERR_UNCONFIRMED:
    case ERR_EXPIRED: return MHD_HTTP_FORBIDDEN;
    case ERR_EXISTS: return MHD_HTTP_CONFLICT;
    case ERR_LIMIT: return MHD_HTTP_TOO_MANY_REQUESTS;
    default: return MHD_HTTP_SERVICE_UNAVAILABLE;
    }
}

/* `text` is for a general refusal. */
static void refusal_put(struct buf *out, enum err err, const struct refusal *refusal, const char *text) {
    struct json_out json = json_out_of(out);
    char words[REFUSAL_WORDS_BYTES];
    refusal_words(words, refusal, REFUSAL_FOR_ANYBODY);
    buf_clear(out);
    json_out_object(&json);
    json_out_keys(&json, KEY("error", err_name(err)), KEY("id", refusal_id(refusal, err)), KEY("text", words[0] ? words : text));
    if (refusal->row) json_out_keys(&json, KEY("words", refusal_page_words(refusal->row)));
    json_out_key(&json, "values");
    refusal_values_json(&json, refusal);
    json_out_object_end(&json);
}

void console_refuse(struct console_ask *ask, struct buf *out, unsigned status, enum err err, const char *text) {
    ask->status = status;
    refusal_put(out, err, &(struct refusal){0}, text);
}

void console_refuse_as(struct console_ask *ask, struct buf *out, unsigned status, enum err err, const char *id) {
    struct refusal refusal;
    refusal_take(&refusal, bytes_of_text(id), bytes_of(NULL, 0));
    ask->status = status;
    refusal_put(out, err, &refusal, err_text(err));
}

void console_refused(struct console_ask *ask, struct buf *out, enum err err, const struct link_end *end) {
    ask->status = console_status(err);
    refusal_put(out, err, &end->refusal, end->why[0] ? end->why : err_text(err));
}

static enum err engine_ask(struct console_ask *ask, const struct web_proof *proof, const struct link_question *question,
                           struct buf *done, struct buf *out) {
    struct link_end end = {0};
    enum err err = web_ask(ask->web, proof, question, &end, done);
    if (err != OK) console_refused(ask, out, err, &end);
    return err;
}

/* Asks the engine whether the session is still valid. */
static bool session_lasts(struct console_ask *ask) {
    const struct link_question question = {ASK(USER, ask_verb, asked_text("self")), .part = link_document};
    return web_ask(ask->web, &ask->proof, &question, NULL, NULL) == OK;
}

void console_session_check(struct console_ask *ask, struct buf *out) {
    if (!session_lasts(ask)) console_refuse_as(ask, out, MHD_HTTP_UNAUTHORIZED, ERR_EXPIRED, "login.needed");
}

bool console_engine(struct console_ask *ask, const struct link_question *question, struct buf *done, struct buf *out) {
    enum err err = engine_ask(ask, &ask->proof, question, done, out);
    if (err == ERR_DENIED) console_session_check(ask, out);
    return err == OK;
}

bool console_engine_alone(struct console_ask *ask, const struct link_question *question, struct buf *done, struct buf *out) {
    return engine_ask(ask, NULL, question, done, out) == OK;
}

/* --- API requests --- */

static const struct {
    const char *name;
    console_answer *answer;
    bool stranger; /* this API route may be used without a login */
} questions[] = {
    /* clang-format off */
    {"login", console_login, true},
    {"welcome", console_welcome, true},
    {"passphrase", console_passphrase, true},
    {"front", console_front, true},
    {"sso-begin", console_sso_begin, true},
    {"sso-finish", console_sso_finish, true},
    {"own-passphrase", console_own_passphrase, false},
    {"enrol", console_enrol, false},
    {"qr", console_qr, false},
    {"logout", console_logout, false},
    {"self", console_self, true},
    {"mesh", console_mesh, false},
    {"ledger", console_ledger, false},

    {"today", console_today, false},
    {"matters", console_matters, false},
    {"unread", console_unread, false},
    {"glance", console_glance, false},
    {"search", console_search, false},
    {"newest", console_newest, false},
    {"pasted", console_pasted, false},
    {"dossier", console_dossier, false},
    {"subjects", console_subjects, false},
    {"export", console_export, false},
    {"value", console_value, false},
    {"values", console_values, false},
    {"photograph", console_photograph, false},

    {"readers", console_readers, false},
    {"why", console_why, false},
    {"work", console_work, false},
    {"agreement", console_agreement, false},
    {"do", console_do, false},
    {"share", console_share, false},
    {"objects", console_objects, false},
    {"records", console_records, false},
    {"bundle", console_bundle, false},
    {"file", console_file_attach, false},
    {"case-export", console_case_export, false},
    {"evidence", console_evidence, false},
    {"findings", console_findings, false},
    {"notify", console_notify, false},
    {"constituents", console_constituents_load, false},
    {"routes", console_routes_load, false},
    /* clang-format on */
};

static uint64_t key_of(const struct console_ask *ask) {
    return ask->logged_in ? get_be64(ask->proof.bytes + 1) : web_address_key(ask->request);
}

static void session_read(struct console_ask *ask) {
    uint8_t session[USERS_SECRET_BYTES];
    ask->logged_in = console_cookie_read(ask->request, CONSOLE_SESSION, session, sizeof session);
    if (!ask->logged_in) return;
    ask->proof.bytes[0] = TOKEN_PROOF_SESSION;
    user_session_hash(ask->proof.bytes + 1, session);
}

static bool from_user(struct web_request *request) {
    struct console_ask ask = {.request = request, .web = request->web};
    session_read(&ask);
    return ask.logged_in && web_client_take(ask.web, web_address_key(request), ASK_A_SECOND) && session_lasts(&ask);
}

static void console_body_take(struct web_request *request, struct bytes piece) {
    const size_t before = request->body.size, after = before + piece.size;
    const bool files =
        strcmp(request->url, API "file") == 0 || strcmp(request->url, API "share") == 0 || strcmp(request->url, API "notify") == 0;
    const size_t most = files ? CONSOLE_FILE_BODY_BYTES_MAX : WEB_BODY_BYTES_MAX;
    if (request->refused != 0) return;
    if (after > CONSOLE_BODY_BYTES_MAX) {
        if (after > most || (before <= CONSOLE_BODY_BYTES_MAX && !from_user(request)))
            request->refused = MHD_HTTP_CONTENT_TOO_LARGE;
        else if (atomic_load(&request->web->bodies_bytes) + piece.size > WEB_BODIES_BYTES_MAX)
            request->refused = MHD_HTTP_TOO_MANY_REQUESTS;
        if (request->refused != 0) return;
        request->body_bytes += piece.size;
        atomic_fetch_add(&request->web->bodies_bytes, piece.size);
    }
    buf_put(&request->body, piece);
}

/* The field "text" of any form may be a file's bytes, whose encoding the field "encoding" names. */
static void converted_answer(struct console_ask *ask, struct buf *out) {
    char name[ENCODING_NAME_BYTES];
    struct encoding encoding = {0};
    SCOPED struct buf freed = {0};
    struct console_field *text = ask->fields;
    while (text < ask->fields + ask->field_count && !bytes_equal_text(text->name, "text")) text++;
    if (!encoding_choose(&encoding, name, console_field(ask, "encoding"))) {
        console_refuse_as(ask, out, MHD_HTTP_BAD_REQUEST, ERR_FORMAT, "console.encoding");
        return;
    }
    if (encoding.name && text < ask->fields + ask->field_count) text->value = encoding_whole(&encoding, text->value);
    out->failed |= encoding.text.failed;
    freed_listen(&freed);
    if (!encoding.text.failed) ask->answer(ask, out);
    if (ask->status == 0) freed_add(out);
    freed_listen(NULL);
    encoding_free(&encoding);
}

/* Does the request change something? A form with a dry run does so in its last step. */
static bool acts(const struct console_ask *ask) {
    const struct bytes step = console_field(ask, "step");
    if (ask->answer == console_do) return request_json_changes(console_field(ask, "request"));
    return ask->answer == console_records || ask->answer == console_file_attach || bytes_equal_text(step, "send") ||
           bytes_equal_text(step, "load");
}

static enum MHD_Result question(struct web_request *request, const char *name) {
    struct console_ask ask = {.request = request, .web = request->web};
    struct buf out = {0};
    size_t at = 0, slot, count = countof(questions);
    while (at < count && strcmp(questions[at].name, name) != 0) at++;
    session_read(&ask);
    if (strcmp(request->method, "POST") != 0 || !web_header(request, "Comity-Console")) {
        console_refuse_as(&ask, &out, MHD_HTTP_METHOD_NOT_ALLOWED, ERR_FORMAT, "console.method");
    } else if (console_cross_site(request)) {
        console_refuse_as(&ask, &out, MHD_HTTP_FORBIDDEN, ERR_DENIED, "console.other-site");
    } else if (at == count) {
        console_refuse_as(&ask, &out, MHD_HTTP_NOT_FOUND, ERR_NOT_FOUND, "console.request-unknown");
    } else if (request->refused) {
        console_refuse_as(&ask, &out, request->refused, ERR_TOO_BIG, "console.request-long");
    } else if (!web_client_take(ask.web, key_of(&ask), ASK_A_SECOND) ||
               atomic_load(&ask.web->answers_bytes) > WEB_ANSWERS_BYTES_MAX) {
        console_refuse_as(&ask, &out, MHD_HTTP_TOO_MANY_REQUESTS, ERR_LIMIT, "console.too-many");
    } else if (!questions[at].stranger && !ask.logged_in) {
        console_refuse_as(&ask, &out, MHD_HTTP_UNAUTHORIZED, ERR_EXPIRED, "login.needed");
    } else if (!fair_slots_take(&ask.web->calls, key_of(&ask), WEB_CALL_WAIT_MS, &slot)) {
        console_refuse_as(&ask, &out, MHD_HTTP_TOO_MANY_REQUESTS, ERR_LIMIT, "console.too-many");
    } else {
        console_fields_read(&ask, &request->body);
        ask.answer = questions[at].answer;
        console_once(&ask, &out, converted_answer, acts(&ask));
        fair_slots_give(&ask.web->calls, slot);
        if (ask.logged_in && ask.status == 0) web_request_known(request, key_of(&ask));
    }
    return console_json_answer(&ask, &out);
}

static enum MHD_Result console_handle(struct web_request *request) {
    if (strcmp(request->url, "/") == 0) return console_redirect(request, "console/");
    const char *path = request->url + sizeof PREFIX - 1;
    if (strncmp(request->url, API, sizeof API - 1) == 0) return question(request, request->url + sizeof API - 1);
    if (*path == 0) return console_redirect(request, "console/");
    const struct console_file *file = console_file_find(path[1] ? path + 1 : "index.html");
    if (!web_client_take(request->web, web_address_key(request) ^ FILES, FILES_A_SECOND))
        return web_error(request, MHD_HTTP_TOO_MANY_REQUESTS, "Too many requests");
    if (strcmp(path, "/help") == 0) return console_redirect(request, "help/");
    if (strncmp(path, HELP, sizeof HELP - 1) == 0) return console_manual_answer(request, path + sizeof HELP - 1);
    if (!file) return web_error(request, MHD_HTTP_NOT_FOUND, "There is no %.200s; the console begins at /console/", request->url);
    return console_file_answer(request, file);
}

const struct web_route console_routes[] = {
    {.takes = console_takes, .handle = console_handle, .body_take = console_body_take, .prepare = console_manual_read},
    {},
};
