/* misp: events of the MISP core format (draft-dulaunoy-misp-core-format) in, STIX 2.1 objects out: an attribute with to_ids is an indicator,
   one without is observed-data, a sighting is a sighting. Takes {"Event": ...}, {"response": [...]}, arrays and lines of them. Memory is
   bounded by the largest event. deploy/manual/misp/files.md says what maps to what. */
#ifndef NODE_MISP_H
#define NODE_MISP_H

#include "node/formats/text/input.h"
#include "node/formats/misp/misp_event.h"

#define MISP_EVENT_BYTES_MAX (32 * 1024 * 1024)
#define MISP_KEPT_BYTES_MAX  (128 * 1024 * 1024) /* of an event for a kept list, with its attachments */

struct misp;

/* `options` is borrowed for the misp's life; `offset_first` as in json_new. Null without memory. */
struct misp *misp_new(const struct intake_options *options, uint64_t offset_first);
void misp_free(struct misp *misp);

/* As intake_feed and intake_finish. */
enum err misp_feed(struct misp *misp, struct bytes chunk) MUST_USE;
enum err misp_finish(struct misp *misp) MUST_USE;

/* Does an event's, or an answer's, first key stand at the start of these bytes? *more: they are too few to tell. */
bool misp_likely(struct bytes head, bool *more);

#endif
