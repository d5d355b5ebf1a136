/* taxii_page: the entries of an answer under construction, from which some may be taken out again: the engine tells of each version
   whether it is an author's first or last, not whether it is the last of its specification, nor which of several copies came
   first. */
#ifndef NODE_TAXII_PAGE_H
#define NODE_TAXII_PAGE_H

#include "node/web/web_state.h"

struct taxii_entry {
    size_t start; /* in the text */
    size_t id;    /* in `ids`, of a doubtful one */
    uint64_t cursor, added_us;
    bool doubtful;
};

/* Zero-initialise it; release it with taxii_page_free, unless the text was taken over. */
struct taxii_page {
    struct buf text; /* JSON; behind each entry stands a comma */
    struct buf ids;
    struct taxii_entry *entries;
    size_t count, room;
};

void taxii_page_free(struct taxii_page *page);
/* Behind the text of an entry that began at `start`. Without memory the text fails. */
void taxii_page_add(struct taxii_page *page, const struct web_record *record, size_t start, bool doubtful);
/* Looks up the other versions of the doubtful entries, and takes out what the filter does not ask for. Errors as of web_page. */
enum err taxii_page_settle(struct taxii_page *page, struct web *web, const struct taxii_filter *filter, unsigned labels) MUST_USE;

#endif
