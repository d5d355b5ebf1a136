/* taxii_page: the entries of a TAXII response under construction. Some are removed again once their object's other versions have
   been looked up. That lookup is needed because the engine reports whether a version is its author's first or last, but not whether
   it is the last of its spec_version, nor which of several stored copies came first. */
#ifndef NODE_TAXII_PAGE_H
#define NODE_TAXII_PAGE_H

#include "node/web/web_state.h"

struct taxii_entry {
    size_t start; /* offset of the entry's JSON in the page's text */
    size_t id;    /* offset of the object's id in `ids`; set only if its other versions have to be looked up */
    uint64_t cursor, added_us;
    bool doubtful;
    bool names_spec;      /* the object has a spec_version */
    unsigned definitions; /* bit set of the well-known marking-definitions (markdefs.h) that the object refers to */
    enum verdict_reason verdict;
};

/* A TAXII response under construction. Zero-initialise it; release it with taxii_page_free, unless the caller took over `text`. */
struct taxii_page {
    struct buf text; /* the JSON of the response's entries, each followed by a comma */
    struct buf ids;
    struct taxii_entry *entries;
    size_t count, room;
};

void taxii_page_free(struct taxii_page *page);
/* Records an entry of the response; call it after writing the entry's JSON, which began at offset `start`. `doubtful`: the object's
   other versions must be looked up to decide whether the entry stays. If memory runs out, the page's text is marked as failed. */
void taxii_page_add(struct taxii_page *page, const struct web_record *record, size_t start, bool doubtful);
/* If the page has an indicator, appends the TAXII envelope's member "x_comity_verdicts" and a comma. The member lists each entry's
   verdict as a word, or null. */
void taxii_page_verdicts(const struct taxii_page *page, struct buf *out);
/* Removes from a page of TAXII results the object versions that the request's version filter excludes. Where that is not yet known
   for an entry, looks up the object's other versions. Returns the errors of web_page. */
enum err taxii_page_settle(struct taxii_page *page, struct web *web, const struct taxii_filter *filter, unsigned labels);

#endif
