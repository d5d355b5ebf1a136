/* console_photograph: the content of a published file, if it is a picture. The engine is asked for the file and for each part as
   for any object, so the user's rights apply and the ledger records it. A partner chose these bytes: they are never served as a
   document of their own, but as text within JSON, and the page paints them.

   Fields: id; author (empty: any). Response: {state: "shown", author, tlp, type, content: base64}, or only a state that says why
   not: "absent", "other", "large", "incomplete", "damaged". */
#include "node/apps/console/web/console.h"

#include "node/control/answer.h"
#include "node/formats/json/document_map.h"
#include "node/formats/picture.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/values/stixid.h"
#include "node/identity/trust_files.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

#define BYTES_MAX  (8u * 1024 * 1024)
#define PIXELS_MAX 64000000 /* a small file can declare a picture that fills the browser's memory */

struct photograph {
    struct answer_reader reader;
    struct file_content file;
    struct bytes id; /* of the object that is asked for */
    bool found;
    char author[TRUST_NAME_BYTES_MAX + 1]; /* the parts must be those of the file's author */
    enum tlp tlp;                          /* the strictest label of all these objects */
    enum err err;
};

static enum err object_take(void *context, const struct frame *frame) {
    struct photograph *photograph = context;
    const struct answer *answer = &photograph->reader.answer;
    const enum err err = frame->type == FRAME_ANSWER_OBJECT ? answer_read(&photograph->reader, frame->body) : ERR_FORMAT;
    if (err != OK || photograph->found || !bytes_equal(answer->item.id, photograph->id)) return err;
    if (photograph->author[0] && !bytes_equal_text(answer->author, photograph->author)) return OK;
    photograph->found = true;
    snprintf(photograph->author, sizeof photograph->author, "%.*s", (int)answer->author.size, (const char *)answer->author.data);
    if (answer->tlp > photograph->tlp) photograph->tlp = answer->tlp;
    photograph->err = file_content_take(&photograph->file, &answer->item);
    return OK;
}

/* False: it is not there, or the response is a refusal. */
static bool object_ask(struct console_ask *ask, struct photograph *photograph, struct bytes id, struct buf *out) {
    SCOPED struct buf list = {0};
    const struct ask_look look = {bytes_of_text("value"), observables_list(&list, &(struct observable){.value = id}, 1)};
    photograph->id = id;
    photograph->found = false;
    const bool asked =
        console_engine(ask, QUESTION_OF(LOOK, ask_look, &look, .part = object_take, .context = photograph), NULL, out);
    if (asked && photograph->err != OK)
        console_refuse(ask, out, console_status(photograph->err), photograph->err, err_text(photograph->err));
    return ask->status == 0 && photograph->found;
}

/* Returns null, or why the file is not shown. Of a file that is no picture, only the first part is read. */
static const char *gather(struct console_ask *ask, struct photograph *photograph, struct buf *out) {
    const struct file_content *file = &photograph->file;
    const struct bytes id = console_text(ask, "id");
    if (!bytes_equal_text(stixid_type(id), "file") || !object_ask(ask, photograph, id, out) || file->count == 0) return "absent";
    struct pack_reader ids = pack_reader_of(bytes_of_buf(&file->ids));
    for (uint32_t i = 0; i < file->count; i++) {
        if (!object_ask(ask, photograph, pack_read_str(&ids), out)) return "incomplete";
        if (file->damaged) return "damaged";
        if (!picture_type(bytes_of_buf(&file->content))) return "other";
        if (file->count > BYTES_MAX / FILE_PART_BYTES || file->content.size > BYTES_MAX) return "large";
    }
    const uint64_t pixels = picture_pixels(bytes_of_buf(&file->content));
    return !file_content_whole(file) || pixels == 0 ? "damaged" : pixels > PIXELS_MAX ? "large" : NULL;
}

static void shown_put(const struct photograph *photograph, struct buf *out) {
    const struct bytes content = bytes_of_buf(&photograph->file.content);
    const size_t room = sodium_base64_ENCODED_LEN(content.size, sodium_base64_VARIANT_ORIGINAL);
    struct json_out json = json_out_of(out);
    char *text = malloc(room);
    out->failed |= !text;
    if (!text) return;
    sodium_bin2base64(text, room, content.data, content.size, sodium_base64_VARIANT_ORIGINAL);
    json_out_map(&json, KEY("state", "shown"), KEY("author", photograph->author), KEY("tlp", tlp_name(photograph->tlp)),
                 KEY("type", picture_type(content)), KEY("content", text));
    free(text);
}

void console_photograph(struct console_ask *ask, struct buf *out) {
    struct photograph *photograph = calloc(1, sizeof *photograph);
    const struct bytes author = console_text(ask, "author");
    if (!photograph || answer_reader_init(&photograph->reader) != OK) {
        console_refuse(ask, out, MHD_HTTP_SERVICE_UNAVAILABLE, ERR_MEMORY, err_text(ERR_MEMORY));
        free(photograph);
        return;
    }
    if (author.size > 0)
        snprintf(photograph->author, sizeof photograph->author, "%.*s", (int)author.size, (const char *)author.data);
    const char *hindrance = gather(ask, photograph, out);
    struct json_out json = json_out_of(out);
    if (ask->status == 0 && hindrance) json_out_map(&json, KEY("state", hindrance));
    if (!hindrance) shown_put(photograph, out);
    answer_reader_free(&photograph->reader);
    file_content_free(&photograph->file);
    free(photograph);
}
