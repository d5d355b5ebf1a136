/* csaf: security advisories in CSAF 2.0 and 2.1: one document, several behind each other, or an array of them. Each CVE of a
   document becomes one `vulnerability` (stix/flaw.h) with the document's title, link, label and remedies. Products are not read,
   and no link becomes an indicator. Pure. */
#ifndef NODE_CSAF_H
#define NODE_CSAF_H

#include "node/formats/text/input.h"

#define CSAF_DOCUMENT_BYTES_MAX (64u << 20)

struct csaf;

/* `head`: the start of JSON. */
bool csaf_likely(struct bytes head);

/* `options` is borrowed. Null without memory. */
struct csaf *csaf_new(const struct intake_options *options);
void csaf_free(struct csaf *csaf);
/* As intake_feed and intake_finish. */
enum err csaf_feed(struct csaf *csaf, struct bytes chunk) MUST_USE;
enum err csaf_finish(struct csaf *csaf) MUST_USE;

/* Is the text one whole document? */
bool csaf_is_document(struct bytes text);

#endif
