/* hook_links: a hook's requests to the engine. */
#include "node/hook/hook_state.h"

#include <stdio.h>

#define PAGE_OBJECTS 10000 /* of a file's hook, asked for at once: others use the connection in between */

enum err hook_ask(struct hook_work *work, const struct link_question *question, char why[static HOOK_WHY_BYTES]) {
    struct link_end end;
    enum err err = link_pool_ask(&work->hooks->links, bytes_of_text(work->hook->name), question, &end, NULL);
    if (end.why[0]) snprintf(why, HOOK_WHY_BYTES, "the engine refuses: %.280s", end.why);
    return err;
}

enum err hook_fetch(struct hook_work *work, link_visit *visit, void *context, struct fetch_end *taken,
                    char why[static HOOK_WHY_BYTES]) {
    const struct hook *hook = work->hook;
    const struct bytes filter = bytes_of_text(hook->filter ? hook->filter : "");
    uint8_t terms[FETCH_TERMS_BYTES];
    hash_of(terms, "comity-hook-terms", filter, bytes_of(NULL, 0));
    struct fetch_question ask = {.subscription = bytes_of_text(work->place),
                                 .exit = hook_exit(hook),
                                 .who = bytes_of_text(hook->name),
                                 .labels = hook->labels,
                                 .limit = hook->batch,
                                 .stored = true,
                                 .filter = filter,
                                 .scope.any = true,
                                 .kind = FETCH_KIND_HOOK,
                                 .terms = bytes_of(terms, sizeof terms)};
    if (hook->file) {
        ask.subscription = bytes_of_text(hook->subscription ? hook->subscription : "");
        ask.limit = PAGE_OBJECTS;
        ask.stored = false;
        ask.at = taken->at;
        ask.keeps = hook->format->row != NULL;
    }
    return hook_ask(work,
                    QUESTION_OF(TAKE, fetch_question, &ask, .part = link_page, .context = &(struct link_records){visit, context},
                                TOLD(fetch_end, taken)),
                    why);
}
