/* wish_options: the options of `comity fetch add`, as the wish that the engine keeps. */
#ifndef NODE_CMD_WISH_OPTIONS_H
#define NODE_CMD_WISH_OPTIONS_H

#include "node/cmd/cli/command.h"
#include "node/control/requests_fetcher.h"

/* What a wish's lists point into. Zero-initialise it. */
struct wish_texts {
    struct buf words, tags, organisations;
};
void wish_texts_free(struct wish_texts *texts);

/* `to`: the list's recipients. Says what is wrong, and returns the exit code. */
enum outcome wish_options(const struct invocation *invocation, const char *to, struct fetcher_wish *wish,
                          struct wish_texts *texts) MUST_USE;

#endif
