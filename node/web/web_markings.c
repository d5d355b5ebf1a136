#include "node/web/web_markings.h"

#include "node/formats/markings/answers_file.h"
#include "node/web/web_state.h"

void web_markings_load(struct answers *answers, struct web *web) {
    SCOPED struct buf file = {0};
    char message[ANSWERS_ERROR_BYTES] = "";
    enum err err = web_kept_markings(web, &file);
    if (err == OK && file.size > 0) err = answers_file_read(answers, bytes_of_buf(&file), message);
    if (err != OK) log_warn("the web process cannot load the meanings of markings: %s", message[0] ? message : err_text(err));
}
