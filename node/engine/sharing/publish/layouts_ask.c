/* Serves DIR/layouts to the web process, which may not open files. */
#include "node/config/layout_folder.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"

enum err layouts_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    SCOPED struct buf packed = {0};
    layout_folder_pack(&packed, engine->settings.dir);
    return packed.failed ? ERR_MEMORY : server_bytes(client, FRAME_ANSWER_KEPT, frame->tag, bytes_of_buf(&packed));
}
