/* preview: reads an input before it is published, as far as that is needed to know whether its objects tell of others that it marks
   more strictly (node/formats/derived.h). */
#ifndef NODE_PREVIEW_H
#define NODE_PREVIEW_H

#include "node/cmd/cli/command.h"
#include "node/cmd/publish/source.h"
#include "node/formats/derived.h"

/* Leaves the source at its start. `path`: as people know it. On anything but success it was said why, and nothing was published. */
enum outcome preview(struct derived *derived, const struct invocation *invocation, const struct intake_options *options,
                     struct source *source, const char *path) MUST_USE;

#endif
