/* console_act: the console's requests that change something. This process only puts them into the engine's form: the engine checks
   session, right and second factor (node/engine/server.c). */
#ifndef NODE_CONSOLE_ACT_H
#define NODE_CONSOLE_ACT_H

#include "node/apps/console/web/console.h"

/* "do": makes any request of node/control/requests.h. The fields are `request` (its name), `body` (JSON: see
   node/web/request_json.h) and, where the policy wants one, `reason`. Responds with {"documents": [...], "done":
   ...}. */
console_answer console_do;

/* "share": see console_share.c. */
console_answer console_share;
/* "evidence": exports the object `id`, with a `reason` where the policy wants one. Responds with {"file": its text, "versions":
   their number, "unproved": how many of them have no proof}. */
console_answer console_evidence;
/* "findings": see console_findings.c. */
console_answer console_findings;
/* "notify": see console_notify.c. */
console_answer console_notify;
/* "constituents" and "routes": see console_tables.c. */
console_answer console_constituents_load, console_routes_load;

/* Sends a request on a connection that the caller took from the pool for the session. A refusal becomes the response, as in
   console_engine; call console_link_give afterwards. */
bool console_link_ask(struct console_ask *ask, struct link *link, const struct link_question *question, struct link_end *end,
                      struct buf *out);
/* Like console_link_ask, but first sends the form's reason, if it has one. */
bool console_reasoned_ask(struct console_ask *ask, struct link *link, const struct link_question *question, struct link_end *end,
                          struct buf *out);
/* Gives the connection back, and turns a refusal into "log in first" if the session has ended. */
void console_link_give(struct console_ask *ask, struct link *link, struct buf *out);

/* Decodes a file in base64url without padding into the empty `out`. */
bool console_content(struct buf *out, struct bytes text) MUST_USE;

/* console_file.c: passes the files of the field "files" to options->accept, under the label and marks of the options. Each line of
   the field has a random UUID, the content and the name, with a blank between them. In a dry run the content may be empty. Each
   file is linked to the object that the field "linked" names. ERR_FORMAT: `out` has the refusal. */
struct intake_options;
enum err console_files_read(struct console_ask *ask, const struct intake_options *options, bool dry, struct buf *out);

#endif
