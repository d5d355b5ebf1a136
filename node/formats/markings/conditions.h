/* conditions: the marks of an object or request as people read them before its content: handling codes, levels, purposes, legal
   basis, case, gradings, and how long it may be kept. Pure. */
#ifndef NODE_CONDITIONS_H
#define NODE_CONDITIONS_H

#include "gossip/records/marks.h"
#include "node/formats/json/json_out.h"

/* Calls `visit` for each condition, the strictest kind first: ("handling", "H1, H2"), ("purpose", "investigation"). Texts end with
   the call. */
typedef void conditions_visit(void *context, const char *name, struct bytes text);
void conditions_each(const struct marks *marks, conditions_visit *visit, void *context);

/* All of them in one line: "handling H1; purpose investigation; kept until 2036-01-01T00:00:00Z". Appends nothing where there are
   none. */
void conditions_line(struct buf *out, const struct marks *marks);

/* How a remark in a file of values begins that tells such a line: it holds for all of them. */
#define CONDITIONS_REMARK "conditions of use: "

/* conditions_read.c: adds one condition, and what such a line says, to the marks, in views. False: it is not understood. */
bool conditions_read(struct marks *marks, struct bytes name, struct bytes text) MUST_USE;
bool conditions_line_read(struct marks *marks, struct bytes line) MUST_USE;

/* One condition as a machine tag, as MISP has them: comity:purpose="investigation". MISP takes 255 bytes: a longer text is cut. */
#define CONDITIONS_TAG_TEXT_BYTES 200
void conditions_tag(struct buf *out, const char *name, struct bytes text);
bool conditions_tag_is(struct bytes tag);
bool conditions_tag_read(struct marks *marks, struct bytes tag) MUST_USE;

/* Appends the keys "handling", "levels", "purposes" and so on to an object that is open, each only where the marks say
   something. */
void conditions_json(struct json_out *json, const struct marks *marks);

/* Appends the object of our extension (stixmarks.h) that says them, but for labels and IEP, which are markings. */
void conditions_extension(struct json_out *json, const struct marks *marks);

/* conditions_put.c: adds that extension to the STIX object that begins at `start` in `out`, for the conditions that the encoded
   marks contain and the object's text lacks. The conditions then stay with the object when it is passed to another tool. */
void conditions_put(struct buf *out, size_t start, struct bytes marks);

#endif
