/* case_index: the exhibits that go, as a page that any browser shows and prints. It says how many were left out, and why, but not
   which. Pure. */
#ifndef NODE_CASE_INDEX_H
#define NODE_CASE_INDEX_H

#include "node/apps/casework/engine/export/exhibits.h"
#include "node/formats/json/phrasebook.h"

struct case_index {
    const struct exhibits *exhibits;
    struct phrasebook phrasebook;
    struct buf page;
    const char *section; /* the id of the last heading */
};

struct case_index_head {
    enum tlp tlp;   /* the strictest of the exhibits */
    enum tlp limit; /* the strictest label that the exporter may see; TLP_NONE: there is no limit */
    struct bytes by, agency;
    uint64_t made_ms;
    bool proves; /* the exporter may export evidence */
};

/* Call these in their order, the second one for each exhibit that goes. */
void case_index_begin(struct case_index *index, const struct case_index_head *head);
void case_index_add(struct case_index *index, size_t place);
void case_index_end(struct case_index *index);

#endif
