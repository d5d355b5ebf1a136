/* taxii_page: the entries of a response under construction, some of which may be removed again. The engine reports whether a
   version is its author's first or last, but not whether it is the last of its spec_version, nor which of several copies came
   first. */
#ifndef NODE_TAXII_PAGE_H
#define NODE_TAXII_PAGE_H

#include "node/web/web_state.h"

struct taxii_entry {
    size_t start; /* offset of the entry's JSON in the page's text */
    size_t id;    /* offset of the object's id in `ids`; set only if its other versions have to be looked up */
    uint64_t cursor, added_us;
    bool doubtful;
    unsigned definitions; /* those of markdefs.h that the object refers to */
    enum verdict_reason verdict;
};

/* A TAXII response under construction. Zero-initialise it; release it with taxii_page_free, unless the caller took over `text`. */
struct taxii_page {
    struct buf text; /* JSON, with a comma after each entry */
    struct buf ids;
    struct taxii_entry *entries;
    size_t count, room;
};

void taxii_page_free(struct taxii_page *page);
/* Call after writing an entry's text, which began at `start`. If memory runs out, the text is marked as failed. */
void taxii_page_add(struct taxii_page *page, const struct web_record *record, size_t start, bool doubtful);
/* Appends the envelope's member "x_comity_verdicts" and a comma, if the page has an indicator: a word or null for each entry. */
void taxii_page_verdicts(const struct taxii_page *page, struct buf *out);
/* For entries that may not match the filter's choice of versions, looks up the object's other versions, and removes the entries
   that the filter excludes. Returns the errors of web_page. */
enum err taxii_page_settle(struct taxii_page *page, struct web *web, const struct taxii_filter *filter, unsigned labels) MUST_USE;

#endif
