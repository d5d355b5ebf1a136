#include "node/apps/console/web/console_dossiers.h"

#include "node/apps/console/requests.h"
#include "node/apps/console/dossier/dossier.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/pasted.h"

#include <string.h>

#define NO_DOSSIER                                                                                                                 \
    "{\"cut\":false,\"heads\":[],\"id\":\"\",\"missing\":0,\"parts\":[],\"relationships\":[],\"title\":\"\",\"type\":\"\"}"

struct asking {
    struct console_ask *ask;
    struct buf *out;
};

static bool engine_ask(void *context, const struct link_question *question) {
    const struct asking *asking = context;
    return console_engine(asking->ask, question, NULL, asking->out);
}

void console_dossier(struct console_ask *ask, struct buf *out) {
    struct dossier dossier = {0};
    const enum err err = dossier_gather(&dossier, console_text(ask, "id"), engine_ask, &(struct asking){ask, out});
    if (err == OK) dossier_json(out, &dossier);
    if (err == ERR_NOT_FOUND) buf_put_text(out, NO_DOSSIER);
    if (err == ERR_MEMORY) console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, err, err_text(err));
    dossier_free(&dossier);
}

void console_subjects(struct console_ask *ask, struct buf *out) {
    console_document(ask,
                     QUESTION(DOSSIER, ask_subjects, console_text(ask, "words"), console_text(ask, "class"),
                              console_number(ask, "hours", 0), console_number(ask, "before", 0), console_number(ask, "limit", 0)),
                     out);
}

void console_value(struct console_ask *ask, struct buf *out) {
    console_document(ask, QUESTION(DOSSIER, ask_named, asked_text("value"), console_text(ask, "value")), out);
}

void console_values(struct console_ask *ask, struct buf *out) {
    const struct bytes text = console_text(ask, "values");
    SCOPED struct buf list = {0};
    uint32_t count = 0;
    for (size_t at = 0, size; at < text.size && count <= DOSSIER_ASKED_MAX; at += size + 1, count++) {
        const uint8_t *end = memchr(text.data + at, '\n', text.size - at);
        size = end ? (size_t)(end - text.data) - at : text.size - at;
        pack_write_str(&list, bytes_of(text.data + at, size));
    }
    if (list.failed)
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
    else
        console_documents(ask, QUESTION(DOSSIER, ask_texts, {count, bytes_of_buf(&list)}), out);
}

static void line_put(void *json, struct bytes line, bool valued) { json_out_map(json, KEY("text", line), KEY("valued", valued)); }

static void pasted_json(struct buf *out, const struct pasted *pasted, struct bytes text) {
    struct json_out json = json_out_of(out);
    const char *value = (const char *)pasted->values.data;
    json_out_object(&json);
    json_out_key(&json, "values");
    json_out_array(&json);
    for (size_t i = 0; i < pasted->count; i++, value += strlen(value) + 1) json_out_text(&json, value);
    json_out_array_end(&json);
    json_out_key(&json, "lines");
    json_out_array(&json);
    out->failed |= pasted_other_lines(text, line_put, &json) != OK;
    json_out_array_end(&json);
    json_out_keys(&json, KEY("words", pasted->words));
    json_out_object_end(&json);
}

void console_pasted(struct console_ask *ask, struct buf *out) {
    struct pasted pasted = {0};
    /* Parsing pasted text needs no request to the engine, so an empty one is sent to check that the session is valid. */
    if (!console_engine(ask, QUESTION(DOSSIER, ask_texts, {0}), NULL, out)) return;
    if (pasted_read(&pasted, console_text(ask, "text")) != OK)
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
    else if (pasted.count > CONSOLE_PASTED_MAX)
        console_refuse_as(ask, out, MHD_HTTP_CONTENT_TOO_LARGE, ERR_TOO_BIG, "values.pasted-too-many");
    else
        pasted_json(out, &pasted, console_text(ask, "text"));
    buf_free(&pasted.values);
}
