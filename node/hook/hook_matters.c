/* hook_matters: formats open matters as input lines for a hook's command: {"matter": {...}}, as in `comity matter --json`. */
#include "node/control/requests_node.h"
#include "node/hook/hook_state.h"

#include "node/formats/json/document.h"

#include <stdio.h>
#include <string.h>

struct taking {
    bool urgent; /* pass only urgent matters on to the hook */
    const struct hook_matters *before;
    struct hook_matters *now;
    struct buf *lines;
};

static bool told(const struct hook_matters *before, const char *id) {
    for (size_t i = 0; i < before->count; i++)
        if (strcmp(before->ids[i], id) == 0) return true;
    return false;
}

static enum err matter_take(void *context, const struct frame *frame) {
    struct taking *taking = context;
    struct hook_matters *now = taking->now;
    struct bytes id = document_string(frame->body, "id");
    if (frame->type != FRAME_ANSWER_DOCUMENT) return ERR_FORMAT;
    /* skip the engine's summary of matter counts, which has no id, and matters that were acknowledged */
    if (id.size == 0 || document_number(frame->body, "acknowledged_ms") > 0) return OK;
    if (id.size >= MATTER_ID_BYTES || now->count == HOOK_MATTERS_MAX) return ERR_FORMAT;
    char *own = now->ids[now->count++];
    memcpy(own, id.data, id.size);
    own[id.size] = 0;
    if (told(taking->before, own) || (taking->urgent && !document_flag(frame->body, "urgent"))) return OK;
    struct json_out json = json_out_of(taking->lines);
    struct pack_reader reader = pack_reader_of(frame->body);
    json_out_object(&json);
    json_out_key(&json, "matter");
    enum err err = document_json(&json, &reader);
    json_out_object_end(&json);
    json_out_line(&json);
    return err;
}

enum err hook_matters(struct hook_work *work, const struct hook_matters *before, struct hook_matters *now, struct buf *lines,
                      char why[static HOOK_WHY_BYTES]) {
    struct taking taking = {work->hook->urgent, before, now, lines};
    now->count = 0;
    const struct ask_matters ask = {.limit = HOOK_MATTERS_MAX};
    return hook_ask(work, QUESTION_OF(MATTER, ask_matters, &ask, .part = matter_take, .context = &taking), why);
}
