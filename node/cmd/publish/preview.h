/* preview: reads an input before it is published, as far as needed to find objects that mention other objects with a stricter label
   in the same input (node/formats/derived.h). */
#ifndef NODE_PREVIEW_H
#define NODE_PREVIEW_H

#include "node/cmd/cli/command.h"
#include "node/cmd/publish/source.h"
#include "node/formats/derived.h"

/* Reads the input once to find objects that mention more strictly labelled ones, then rewinds it. `path`: the name for messages. On
   failure the reason has been printed, and nothing was published.
   It begins with intake_survey, unless `survey` is null. */
enum outcome preview(struct derived *derived, struct survey *survey, const struct invocation *invocation,
                     struct intake_options *options, struct source *source, const char *path, bool may_put_off) MUST_USE;
/* Makes the full pass that was put off (derived_put_off), whatever the source's position. After an error, references to objects
   that it has not reached count as leading outside the input. */
enum err preview_whole(struct derived *derived, const struct source *source);

#endif
