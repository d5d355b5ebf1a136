/* conditions: the conditions of use of an object or request, as shown to people before its content: handling codes, levels,
   purposes, legal basis, case, gradings and retention. Pure. */
#ifndef NODE_CONDITIONS_H
#define NODE_CONDITIONS_H

#include "gossip/records/marks.h"
#include "node/formats/json/json_out.h"

/* Does `marks` forbid anything that `than` allows? That is so if marking_merge of the two would change `than`, or fail. Purposes,
   legal basis, case, gradings, group and the receiver of sightings do not count. */
bool conditions_stricter(const struct marks *marks, const struct marks *than);

/* Calls `visit` for each condition, the strictest kind first: ("handling", "H1, H2"), ("purpose", "investigation"). The texts are
   valid only during the call. */
typedef void conditions_visit(void *context, const char *name, struct bytes text);
void conditions_each(const struct marks *marks, conditions_visit *visit, void *context);

/* Appends all conditions of use as one line: "handling H1; purpose investigation; keep until 2036-01-01T00:00:00Z". Appends nothing
   where there are none. */
void conditions_line(struct buf *out, const struct marks *marks);

/* In a file of values, the prefix of a comment that states conditions of use. They apply to all values in the file. */
#define CONDITIONS_REMARK "conditions of use: "

/* Parses a line of conditions and adds them to `marks`, which then point into the text. False: it is not understood. */
bool conditions_line_read(struct marks *marks, struct bytes line) MUST_USE;

/* conditions_tag writes one condition of use as a MISP machine tag: comity:purpose="investigation". MISP allows 255 bytes for a
   tag, so the condition's text is truncated to this size. */
#define CONDITIONS_TAG_TEXT_BYTES 200
void conditions_tag(struct buf *out, const char *name, struct bytes text);
bool conditions_tag_is(struct bytes tag);
bool conditions_tag_read(struct marks *marks, struct bytes tag) MUST_USE;

/* Appends the keys "handling", "levels", "purposes" and so on to an open JSON object, each only if the marks have it. */
void conditions_json(struct json_out *json, const struct marks *marks);
/* Adds that object to an open map of a document, under the key "terms". */
void conditions_terms_put(struct buf *out, const struct marks *marks);

/* Appends the conditions as the JSON object of Comity's STIX extension (stixmarks.h). Labels and IEP are left out: they are
   markings. False: the object has no condition. */
bool conditions_extension(struct buf *out, const struct marks *marks) MUST_USE;

/* Adds Comity's extension to the STIX object that begins at `start` in `out`, for the conditions of use that the encoded `marks`
   contain and the object's text lacks. The conditions then stay with the object when it is passed to another tool. */
void conditions_put(struct buf *out, size_t start, struct bytes marks);

#endif
