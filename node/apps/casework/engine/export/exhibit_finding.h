/* exhibit_finding: lists a case's exhibits (exhibits.h) in turns, as far as a client may see them. */
#ifndef NODE_EXHIBIT_FINDING_H
#define NODE_EXHIBIT_FINDING_H

#include "node/apps/casework/engine/export/exhibits.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/holdings/own_records/stored_file.h"
#include "node/engine/serving/publications/sorting.h"

/* Zero it, and set the first five members. */
struct exhibit_finding {
    struct engine *engine;
    struct client *client;
    struct exhibits *exhibits;
    uint8_t case_id[CASE_ID_BYTES];
    bool own; /* it ends with the records */

    enum { FINDING_RECORDS, FINDING_FILED, FINDING_ENDS, FINDING_HITS, FINDING_MATCHES, FINDING_DONE } step;
    uint64_t after;          /* the step has seen the case's rows up to this number */
    struct multimap records; /* from the first bytes of a record's key to its place */

    /* What is filed may take several turns. */
    uint64_t tie;            /* the number of its row; 0: none is begun */
    size_t parent;           /* its exhibit, once it has one */
    struct sorting *sorting; /* of a publication */
    uint64_t at;             /* how many of its parts are listed; or the cursor up to which a group's tasks are */
    bool results;            /* the group's tasks are listed, and their results follow */
};

/* Adds the case's own exhibits. */
void exhibit_finding_begin(struct exhibit_finding *finding, const struct case_file *file);
/* Does one turn, until the step is FINDING_DONE. */
enum err exhibit_finding_turn(struct exhibit_finding *finding);
void exhibit_finding_free(struct exhibit_finding *finding);

/* Where the content of an exhibit's file is. */
struct stored_file exhibit_file(const struct exhibit_finding *finding, const struct exhibit *exhibit);

/* --- exhibit_filed.c, for exhibit_finding.c --- */
/* Adds a stored object, and returns its place. */
size_t exhibit_object_add(struct exhibit_finding *finding, const struct object_view *view, struct exhibit exhibit);
/* One turn for the tie `finding->tie`, which becomes 0 when all of it is listed. */
enum err exhibit_filed_turn(struct exhibit_finding *finding);
/* Adds a line for a document of filed_end_put. */
void exhibit_end_add(struct exhibit_finding *finding, struct bytes key, struct bytes document);

#endif
