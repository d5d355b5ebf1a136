/* filter_refusal: the one reading of a selector that somebody has just written, for the engine and the web process.
   Pure. */
#ifndef NODE_FILTER_REFUSAL_H
#define NODE_FILTER_REFUSAL_H

#include "node/formats/filter/filter_flaw.h"
#include "node/refusals/refusal.h"

/* Like filter_parse_private; `why` is set unless memory ran out. */
enum err filter_read(struct filter **out, struct bytes text, struct refusal *why);
/* ERR_NOT_FOUND: the filter names something unknown. ERR_RANGE: a value stands in the wrong field. Both come with `why`. */
enum err filter_check(const struct filter *filter, const struct filter_scene *scene, struct refusal *why);
/* Both, without knowledge of any node. `why` gets the sentence. */
enum err filter_try(struct bytes text, char why[static REFUSAL_WORDS_BYTES]);

#endif
