/* console_agreement: makes the text that "agreement propose" takes of an agreement's file, as the command does. The field `text`
   has the file, in which a party is "self" or an agency's id. Response: {"hex": the text}. It stores and signs nothing. */
#include "node/apps/console/web/console.h"

#include "node/base/clock.h"
#include "node/control/requests_sharing.h"
#include "node/engine/base/policy/agreement_file.h"
#include "node/formats/json/document_map.h"

#include <sodium.h>
#include <string.h>

static bool party_resolve(void *settings, const char *name, uint8_t agency_id[static AGENCY_ID_BYTES]) {
    memcpy(agency_id, ((const struct web_settings *)settings)->agency_id, AGENCY_ID_BYTES);
    return strcmp(name, "self") == 0 || hex_decode(agency_id, AGENCY_ID_BYTES, bytes_of_text(name));
}

void console_agreement(struct console_ask *ask, struct buf *out) {
    char message[AGREEMENT_FILE_TEXT_MAX] = "";
    uint8_t salt[AGREEMENT_SALT_BYTES];
    SCOPED struct buf text = {0};
    /* Only for a user who may read agreements is a file parsed. */
    console_document(ask, QUESTION(AGREEMENT, ask_verb, asked_text("list")), out);
    if (ask->status != 0) return;
    buf_clear(out);
    randombytes_buf(salt, sizeof salt);
    const enum err err = agreement_file_read(&text, console_text(ask, "text"), "the form", salt, clock_wall_ms(), party_resolve,
                                             &ask->web->settings, message);
    struct json_out json = json_out_of(out);
    if (err == OK)
        json_out_map(&json, KEY_HEX("hex", text.data, text.size));
    else
        console_refuse(ask, out, MHD_HTTP_BAD_REQUEST, err, message[0] ? message : err_text(err));
}
