/* console_glance: what an open page asks by itself. The session stays idle.

   Fields: since (the `mark` of the last response; 0: none). Response: the keys of "user self" and of "news ended". */
#include "node/apps/console/web/console.h"

#include "node/apps/discussions/requests.h"
#include "node/formats/json/document.h"

void console_glance(struct console_ask *ask, struct buf *out) {
    SCOPED struct buf user = {0}, ended = {0};
    const struct link_question self = {ASK(USER, ask_verb, asked_text("self")), .part = link_document, .context = &user};
    const struct link_question since = {ASK(NEWS, ask_verb_number, asked_text("ended"), console_number(ask, "since", 0)),
                                        .part = link_document, .context = &ended};
    ask->proof.bytes[0] = TOKEN_PROOF_GLANCE;
    if (console_engine(ask, &self, NULL, out) && console_engine(ask, &since, NULL, out)) {
        struct json_out json = json_out_of(out);
        out->failed |= document_merge(&user, bytes_of_buf(&ended)) != OK;
        struct pack_reader reader = pack_reader_of(bytes_of_buf(&user));
        out->failed |= document_json(&json, &reader) != OK;
    }
}
