/* taxii_definitions: makes a page of objects complete in itself. A platform such as OpenCTI imports each page as a bundle, and
   refuses an object whose markings it does not find. So a page ends with the definitions that its objects refer to and that the
   collection does not list: those of markdefs.h, and published markings with a weaker label than the collection's. */
#ifndef NODE_TAXII_DEFINITIONS_H
#define NODE_TAXII_DEFINITIONS_H

#include "node/formats/markings/markdefs.h"
#include "node/web/taxii_page.h"

/* The ids of the published markings that a page refers to. Past the limit, a client has to request them by id. */
struct taxii_definitions {
    char ids[TAXII_VALUES_MAX][MARKDEFS_ID_BYTES + 1];
    size_t count;
};

/* Appends an object with its label and conditions of use. Returns the set of markdefs.h that it refers to, and adds its other
   markings to `others`. */
unsigned taxii_object_put(struct buf *out, const struct web_record *record, struct taxii_definitions *others);

/* The labels that are weaker than one of `labels`, are not among them, and that the user may see. */
unsigned taxii_labels_weaker(const struct web_user *user, unsigned labels);

/* Appends the definitions to a page of a collection with these labels, unless the client selects by type, id, version or
   specification. They count towards the limit: the last objects make room, and *end moves back to them. One object always stays,
   so a very small limit gets fewer definitions. The filter notes what was sent, so that pages by `next` do not repeat it.
   Returns the errors of web_page. */
enum err taxii_definitions_add(struct taxii_page *page, const struct taxii_definitions *others, struct web *web,
                               struct taxii_filter *filter, unsigned labels, struct told_page_end *end) MUST_USE;

#endif
