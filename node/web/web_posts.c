/* web_posts: TAXII status resources that survive restarts. This process may not open files, so the engine stores them. */
#include "node/control/requests_processes.h"
#include "node/web/web_state.h"

enum err web_kept_markings(struct web *web, struct buf *out) {
    const struct link_question question = {.type = FRAME_ASK_MARKINGS, .part = link_bytes, .context = out};
    enum err err = web_ask(web, NULL, &question, NULL, NULL);
    return err == OK ? buf_result(out) : err;
}

enum err web_kept_put(struct web *web, const char *user, const char *id, uint64_t asked_ms, struct bytes document) {
    return web_ask(web, NULL, QUESTION(KEEP, ask_keep, bytes_of_text(user), bytes_of_text(id), asked_ms, document), NULL, NULL);
}

enum err web_kept_get(struct web *web, const struct web_user *user, const char *id, struct buf *out) {
    if (!uuid_valid(bytes_of_text(id))) return ERR_NOT_FOUND; /* not a UUID: do not pass it to the engine */
    const struct link_question question = {ASK(KEPT, ask_kept, asked_text(user->name), asked_text(id)), .part = link_bytes,
                                           .context = out};
    enum err err = web_ask(web, &user->proof, &question, NULL, NULL);
    return err == OK ? buf_result(out) : err;
}
