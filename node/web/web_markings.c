#include "node/web/web_markings.h"

#include "node/formats/markings/answers_file.h"
#include "node/web/web_state.h"

#include <stdio.h>

#define SHOWN_BYTES 100

void web_markings_open(struct web_markings *markings, struct web *web) {
    struct buf file = {0};
    char message[ANSWERS_ERROR_BYTES] = "";
    *markings = (struct web_markings){0};
    enum err err = web_kept_markings(web, &file);
    if (err == OK && file.size > 0) err = answers_file_read(&markings->answers, bytes_of_buf(&file), message);
    if (err != OK) log_warn("the web process cannot load the meanings of markings: %s", message[0] ? message : err_text(err));
    buf_free(&file);
}

void web_markings_close(struct web_markings *markings) {
    answers_free(&markings->answers);
    buf_free(&markings->used);
}

void web_markings_answered(struct web_markings *markings, const struct answer *answer) {
    buf_put_format(&markings->used, "%s%.*s = %.*s", markings->used.size > 0 ? "\n" : "", (int)answer->name.size,
                   (const char *)answer->name.data, (int)answer->meaning.size, (const char *)answer->meaning.data);
}

void web_markings_reason(char *out, size_t room, const struct intake_unsure *unsure) {
    struct bytes name = unsure->name, source = unsure->source;
    if (name.size > SHOWN_BYTES) name.size = SHOWN_BYTES;
    if (source.size > SHOWN_BYTES) source.size = SHOWN_BYTES;
    snprintf(out, room,
             "the marking \"%.*s\" is not understood: the node's operator can say in " ANSWERS_FILE
             " what it means when it comes from \"%.*s\" "
             "[marking.unknown]",
             (int)name.size, (const char *)name.data, (int)source.size, source.size > 0 ? (const char *)source.data : "");
}
