/* preview: the first pass over a command's input (node/client/first_pass.h), and the words for its failures. */
#ifndef NODE_PREVIEW_H
#define NODE_PREVIEW_H

#include "node/cmd/cli/command.h"
#include "node/cmd/publish/source.h"
#include "node/formats/derived.h"

/* Says why the input that is called `path` cannot be read, if `err` is not OK. ERR_IO needs errno. */
enum outcome preview_outcome(const struct invocation *invocation, const char *path, enum err err) MUST_USE;
/* For a command that asks no node. */
enum outcome preview(struct derived *derived, struct survey *survey, const struct invocation *invocation,
                     struct intake_options *options, struct source *source, const char *path, bool may_put_off) MUST_USE;

#endif
