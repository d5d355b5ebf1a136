/* privacy_find: the one search for a person's data (findings.h), for the console, the command line and an erasure's check. It runs
   in turns, and as far as the client may see. What a user may not see is dropped as it is found, so that no list, count or sentence
   depends on it. Each node's part is nodes/subject_look.h.

   A login gets the findings as they are: an ANSWER_HELD with findings_sum_write, and one with finding_write for each; an
   ANSWER_LEDGER for each row of this node's ledger that concerns the person; then, for each of the agency's nodes, the documents
   and ledger rows of its answer (nodes/questions.h). */
#ifndef NODE_PRIVACY_FIND_H
#define NODE_PRIVACY_FIND_H

#include "node/control/frame.h"
#include "node/control/secrecy.h"
#include "node/engine/holdings/own_records/name_owners.h"
#include "node/engine/law/privacy/findings.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/json/document_map.h"

struct client;
struct engine;

enum privacy_scope {
    PRIVACY_WHOLE,    /* all nodes of the agency, and who got the data */
    PRIVACY_LOCAL,    /* only what this node holds */
    PRIVACY_UNLIMITED /* the same, but also what the user may not see: nothing of it may be shown */
};

struct privacy_search {
    struct engine *engine;
    struct client *client;
    enum privacy_scope scope;
    enum {
        PRIVACY_HERE,
        PRIVACY_RECORDS,
        PRIVACY_SIBLINGS,
        PRIVACY_NEXT,
        PRIVACY_WORDS,
        PRIVACY_CASE_FILES,
        PRIVACY_STORED_FILES,
        PRIVACY_ANSWERS,
        PRIVACY_FOUND,
        PRIVACY_ROWS,
        PRIVACY_DONE
    } step;
    struct buf value;
    struct findings person;
    /* After the person, each link (findings_links) is searched for in the same steps. */
    struct buf links;
    size_t link_at; /* where the next one begins; 0: the person is searched for */
    struct findings linked;
    /* Then the person's cases are read twice: for the names of their persons, and for texts with one word of this person's. */
    struct multimap cases; /* from the hash of such a case's id to the person's records in it */
    struct multimap filed; /* from the hash of the id of an attachment of a request in such a case to the case's hash */
    struct name_owners names;
    bool names_known;
    struct buf unread; /* files, each a struct told_held */
    size_t unread_count;
    uint64_t patience_ms, wake_ms; /* monotonic: until when it waits for files to be read; of its next turn */
    struct subject_look *look;
    uint64_t next, last; /* of own records, of stored files, of findings, or of ledger rows */
    struct buf permissions;
    uint64_t siblings;           /* the agency's other nodes */
    struct document_rows silent; /* the ids of those that did not answer */
    uint64_t until_ms;           /* when the search is given up (monotonic) */

    /* For a login. */
    bool login, erasing;
    uint64_t texts_read;
    struct buf frames, frames_elsewhere; /* that follow the findings (privacy_keep) */
    size_t handed, sent;                 /* how many findings, with their sum, and bytes of `frames` it has got */
};

struct privacy_asked {
    struct privacy_search *search;
};
CLIENT_STATE(privacy_asked);
void privacy_left(struct engine *engine, struct client *client);

/* Begins the client's search, in place of its last one. An error refuses the request. */
enum err privacy_search_begin(struct engine *engine, struct client *client, struct bytes value, enum privacy_scope scope);
/* Does one turn, until the step is PRIVACY_DONE. */
enum err privacy_search_turn(struct privacy_search *search);

/* --- for the files of this folder --- */
bool privacy_sees(const struct privacy_search *search, struct secrecy secrecy);
bool privacy_sees_object(const struct privacy_search *search, const struct item *item,
                         const uint8_t author[static AGENCY_ID_BYTES]);
/* The hash under which `cases` and `names` know a case of the person; 0: it is another case. */
uint64_t privacy_case_scope(const struct privacy_search *search, const uint8_t *case_id);

/* Records in the ledger that the search shows its findings; `count` of them, as the client counts. */
void privacy_shown(const struct privacy_search *search, uint64_t count);

/* privacy_files.c: the turns of PRIVACY_CASE_FILES and PRIVACY_STORED_FILES. */
enum err privacy_case_files_turn(struct privacy_search *search);
enum err privacy_stored_files_turn(struct privacy_search *search);
/* privacy_answers.c: the turns of PRIVACY_ANSWERS. */
enum err privacy_answers_turn(struct privacy_search *search);
/* erase_order.c: makes plain findings of those that every erasure of the value takes along, such as a request's attachments. */
enum err erase_order_foresee(struct privacy_search *search);
/* privacy_tell.c: ends the request with the list and the letter. */
enum err privacy_tell(struct privacy_search *search);
/* privacy_hand.c: sends a login the next part of the reply. */
enum err privacy_hand(struct privacy_search *search, bool *ended);
void privacy_keep(struct buf *frames, enum frame_type type, struct bytes body);

#endif
