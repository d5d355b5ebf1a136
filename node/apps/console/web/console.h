/* console: the web page for analysts and officers, served by the web process under /console/. Its files are built into the program.
   The data that they show is requested from the engine, as the user of the session in the browser's cookie; this process makes no
   access decisions.

   A request is a POST to /console/api/NAME with form-encoded fields ("value=evil.example&limit=20"), so that search terms appear in
   no proxy's log. The request must have the header "Comity-Console", which no other site's page can send. The response is JSON. */
#ifndef NODE_CONSOLE_H
#define NODE_CONSOLE_H

#include "node/web/web_state.h"

#define CONSOLE_FIELDS_MAX          40
#define CONSOLE_BODY_BYTES_MAX      (64 * 1024)        /* without a valid session; with one, WEB_BODY_BYTES_MAX */
#define CONSOLE_FILE_BODY_BYTES_MAX (43 * 1024 * 1024) /* of a request with files: the largest file, in base64 */

struct console_file {
    const char *name, *type;
    struct bytes content;
    bool gzipped;
    char etag[24]; /* the HTTP ETag, including its quotes */
};
/* assets.c: finds an embedded file; null if there is none with this name. */
const struct console_file *console_file_find(const char *name);
const char *console_file_type(const char *name);       /* null: the console serves no such files */
void console_file_describe(struct console_file *file); /* sets type and ETag from name and content */
/* console_manual.c. The first is called before the sandbox is entered. */
void console_manual_read(void);
enum MHD_Result console_manual_answer(struct web_request *request, const char *name);

enum console_cookie { CONSOLE_SESSION, CONSOLE_DEVICE, CONSOLE_SSO, CONSOLE_COOKIES };

/* An API request in progress. */
struct console_ask {
    struct web_request *request;
    struct web *web;
    struct console_field {
        struct bytes name, value;
    } fields[CONSOLE_FIELDS_MAX];
    size_t field_count;
    bool logged_in; /* the browser sent a session cookie */
    struct web_proof proof;
    char cookies[CONSOLE_COOKIES][224]; /* the cookies to set in the response; "": this slot is unused */
    const char *type;                   /* of the response; null: JSON */
    unsigned status;                    /* HTTP error status; 0: success */
    uint64_t act;                       /* the number of the act that this is (console_once.h); 0: it is none */
    void (*answer)(struct console_ask *ask, struct buf *out); /* the route's handler */
};
/* console_fields.c: decodes the body in place; the fields point into it. Fields past CONSOLE_FIELDS_MAX are ignored. */
void console_fields_read(struct console_ask *ask, struct buf *body);
/* Returns a form field; empty if it was not sent. */
struct bytes console_field(const struct console_ask *ask, const char *name);
/* Like console_field, for a field that goes to the engine: empty if it is not valid UTF-8. */
struct bytes console_text(const struct console_ask *ask, const char *name);
uint64_t console_number(const struct console_ask *ask, const char *name, uint64_t otherwise);

/* Sends a request to the engine as the session's user; `done` (may be null) receives the final reply frame's body. If the engine
   refuses, so does the response (console_refuse), and false is returned. */
bool console_engine(struct console_ask *ask, const struct link_question *question, struct buf *done, struct buf *out);
/* Sends a request to the engine like console_engine, but on behalf of the web process itself, not of a logged-in user. */
bool console_engine_alone(struct console_ask *ask, const struct link_question *question, struct buf *done, struct buf *out);
/* Sends a request like console_engine, and responds with the one document that the engine returns, or with an array of all. */
void console_document(struct console_ask *ask, const struct link_question *question, struct buf *out);
void console_documents(struct console_ask *ask, const struct link_question *question, struct buf *out);
/* After a refusal: if the reason is that the session has ended, the response becomes "log in first". */
void console_session_check(struct console_ask *ask, struct buf *out);
unsigned console_status(enum err err); /* the HTTP status for an error of the engine */
/* These make the response a refusal: {"error": the code, "id", "text": in English, "values"} (node/refusals/refusal.h). The first
   gives a general id, the second takes an id that has no values, and the third passes on the engine's refusal. */
void console_refuse(struct console_ask *ask, struct buf *out, unsigned status, enum err err, const char *text);
void console_refuse_as(struct console_ask *ask, struct buf *out, unsigned status, enum err err, const char *id);
void console_refused(struct console_ask *ask, struct buf *out, enum err err, const struct link_end *end);

/* An API handler. It writes its response to `out`. */
typedef void console_answer(struct console_ask *ask, struct buf *out);
console_answer console_case_export; /* console_case.c */
/* --- console_login.c --- */
console_answer console_front, console_login, console_welcome, console_passphrase, console_logout, console_enrol,
    console_own_passphrase, console_qr, console_sso_begin, console_sso_finish;
/* Sets the cookies from the engine's reply to a login, and wipes the reply. */
void console_session_set(struct console_ask *ask, struct buf *done, struct buf *out);

console_answer console_self, console_today, console_matters, console_readers, console_why, console_work, console_mesh,
    console_ledger;                            /* these API handlers are in console_pages.c */
console_answer console_search, console_newest; /* the API handlers in console_objects.c */
console_answer console_unread;                 /* console_pages.c */
console_answer console_glance;                 /* console_glance.c */
console_answer console_photograph;             /* console_photograph.c */
console_answer console_records;                /* console_records.c */
console_answer console_bundle;                 /* console_bundle.c */
console_answer console_file_attach;            /* console_file.c */
console_answer console_agreement;              /* console_agreement.c */

/* --- console_http.c --- */
/* Reads a cookie that this agency's console has set. A cookie's name ends with the agency, because browsers share cookies between
   the ports of one host. */
bool console_cookie_read(const struct web_request *request, enum console_cookie which, uint8_t *out, size_t size);
void console_cookie_write(struct console_ask *ask, enum console_cookie which, struct bytes value, uint64_t seconds);
enum MHD_Result console_file_answer(struct web_request *request, const struct console_file *file);
enum MHD_Result console_json_answer(struct console_ask *ask, struct buf *body);
enum MHD_Result console_redirect(struct web_request *request, const char *to);
/* True if the browser says that the request comes from a page of another origin. */
bool console_cross_site(const struct web_request *request);
#define CONSOLE_ADDRESS_BYTES 46
void console_address(const struct web_request *request, char out[static CONSOLE_ADDRESS_BYTES]);

#endif
