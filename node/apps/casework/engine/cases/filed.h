/* filed: a case keeps only the ids of what is filed under it, and each of these things ends by its own rules. Say A files a
   request, B answers it, and the request may be kept for 33 days. Two weeks before the end that is news to the case's owner, and
   again two days before. Nothing here keeps it longer: a partner's limit and recall always win. When it has gone, the case gets a
   row that says when and why, and has none of its words or ids (gossip/AGENCY.md 5).

   The *pieces* of a tie are what can end by itself: a publication's object; a request, the words of its answer, and each object
   that was sent with either. A group needs no row, for the node remembers how it ended. */
#ifndef NODE_FILED_H
#define NODE_FILED_H

#include "node/engine/holdings/own_records/case_notes.h"
#include "node/engine/base/runtime/module.h"

#define FILED_WARNING_MS      (14 * DAY_MS)
#define FILED_LAST_WARNING_MS (2 * DAY_MS)

/* The numbers are stored and sent, and never change. */
enum filed_piece { PIECE_WHOLE = 1, PIECE_ANSWER, PIECE_OBJECT };

struct filed_end {
    uint8_t tie[CASE_KEY_BYTES]; /* the key of its row */
    enum filed_piece piece;
    uint64_t cause; /* enum tombstone_cause; 0: not known */
    uint8_t author[AGENCY_ID_BYTES];
    struct secrecy secrecy;
    uint64_t at_ms;
};
SCHEMA_FOR(filed_end);

struct filed {
    struct multimap pieces;  /* from the mark of a piece's id to the number of its tie's row */
    uint64_t indexed;        /* the ties up to this number are in it */
    struct buf ending, next; /* the ties that end soon: as last found, and as far as the running look has come */
    uint64_t looked;         /* the running look has seen the ties up to this number; 0: none runs */
    uint64_t noticed;        /* the ties up to this number have called for a look */
    uint64_t request_writes; /* when they last did: a changed request may have other pieces */
    size_t groups_over;      /* likewise */
    uint64_t look_ms;        /* monotonic time of the next one */
};
MODULE_STATE(filed);

void filed_free(struct engine *engine);
void filed_work(struct engine *engine);
void filed_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
void filed_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
void filed_news(struct news_desk *desk);

/* When the first of the tie's pieces that the client sees ends at this node; 0: none has an end. Reads pages. */
uint64_t filed_until_ms(struct engine *engine, const struct client *client, const struct case_tie *tie);
/* Appends a row NOTE_END as a document of "case timeline". False: it is not for this client, its tie is gone, or another version
   of the piece is still stored. Reads pages. */
bool filed_end_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row);
/* The same for a filed group, whose tasks and results have gone with it. False: the tie is no group's, or the group goes on. */
bool filed_group_end_put(struct buf *out, struct engine *engine, const struct case_tie *tie);
/* Has the client's timeline a line that says that this tie's request or publication has ended? Reads pages. */
bool filed_end_noted(struct engine *engine, const struct client *client, const struct case_row *row, const struct case_tie *tie);

/* Who may learn that the object has ended. Its end of retention, once passed, would close every exit to that too. */
struct secrecy filed_end_secrecy(struct engine *engine, const struct withdrawn *object);

#endif
