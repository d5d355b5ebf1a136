/* taxii_definitions: makes a page of objects complete in itself. A platform such as OpenCTI imports each page as a bundle, and
   refuses an object whose markings it does not find. So a page ends with the definitions that its objects refer to and that the
   collection does not list: those of markdefs.h, and published markings with a weaker label than the collection's. */
#ifndef NODE_TAXII_DEFINITIONS_H
#define NODE_TAXII_DEFINITIONS_H

#include "node/formats/markings/markdefs.h"
#include "node/web/taxii_page.h"

/* The ids of the marking-definitions, published as objects, to which a TAXII page's objects refer. At most TAXII_VALUES_MAX are
   kept; a client has to request further ones by id. */
struct taxii_definitions {
    char ids[TAXII_VALUES_MAX][MARKDEFS_ID_BYTES + 1];
    size_t count;
};

/* Appends an object with its label and conditions of use. Returns the bit set of the well-known marking-definitions (markdefs.h)
   that it refers to, and adds the ids of its other markings to `others`. */
unsigned taxii_object_put(struct buf *out, const struct web_record *record, struct taxii_definitions *others);

/* Returns the bit set of the TLP labels that the user may see, that are not in the set `labels`, and that are weaker than some
   label in that set. */
unsigned taxii_labels_weaker(const struct web_user *user, unsigned labels);

/* Appends to a TAXII page the marking-definitions that its objects refer to, unless the client filters by type, id, version or
   spec_version. `labels` are the collection's. The definitions count towards the page's limit on objects: the last objects are
   dropped to make room, and *end moves back so that the next page has them. One object always stays, so a very small limit gets
   fewer definitions. The filter records which definitions were sent, so that pages fetched with `next` do not repeat them. Returns
   the errors of web_page. */
enum err taxii_definitions_add(struct taxii_page *page, const struct taxii_definitions *others, struct web *web,
                               struct taxii_filter *filter, unsigned labels, struct told_page_end *end);

#endif
