/* sorting: puts stored objects into rows, one for each publication, as one principal sees them.

   This agency's publications are in the register. A partner does not say where a publication begins and ends, and earlier releases
   kept no register. Those objects are grouped as they arrived: a *run* is one block of a node, with those that followed it at once
   because it was full. A run with several reports or MISP events has a row for each of them. What its author has added
   later stands in the same row (additions.h). A comment is in no row. Nor are a partner's findings, which come in many small
   blocks and have a list of their own. */
#ifndef NODE_SORTING_H
#define NODE_SORTING_H

#include "node/base/hashtable.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/serving/publications/additions.h"
#include "node/engine/serving/query/words.h"

#define SORTING_TYPES_MAX 64
#define ROW_TYPES_MAX     8

struct row {
    uint64_t id;       /* in the register; 0: it is of a run */
    uint64_t run;      /* the cursor at which its run begins */
    uint64_t first;    /* the cursor of its first object */
    uint64_t time_ms;  /* of its publication, or else of its arrival */
    uint64_t position; /* in a list, once that is in order */
    uint64_t parts, shared;
    uint64_t title; /* the cursor of the object that names it best */
    unsigned title_rank;
    enum tlp tlp;
    bool matches; /* the words */
    bool rough;   /* it has more parts than were counted */
    struct row_type {
        uint32_t count;
        uint8_t type; /* an index of sorting.types */
    } types[ROW_TYPES_MAX];
};

/* Rows are numbered from 1 here; 0: none. */
struct run {
    uint8_t node_id[NODE_ID_BYTES];
    uint64_t first_seq, last_seq;
    uint64_t first, end;   /* cursors; `end` is excluded */
    bool wanted;           /* it begins within the range */
    size_t row, tail;      /* `tail` has the objects after the report of `row` that it does not name */
    bool covered, events;  /* `row` has a report; the run has objects of a MISP event */
    uint64_t cover;        /* the mark of the report or event of `row` */
    struct inflight named; /* by that report */
};

struct member {
    uint64_t cursor;
    size_t row;
    enum tlp tlp; /* under which the publication's readers have it */
};

/* Zero-initialise, then call sorting_all or sorting_one. */
struct sorting {
    bool own;
    const struct words *words; /* borrowed; null: every row matches */
    uint64_t from, until;      /* the runs that begin at these cursors are read; `until` is excluded */
    uint64_t only;             /* the one publication of the register that is wanted; 0: all */
    bool rough;                /* a long list without a report need not be read to its end */
    bool single;               /* one publication is wanted, with its members */
    uint64_t wanted;           /* a cursor in the wanted run */
    uint64_t after;
    bool done;
    bool hidden; /* a stored version of some part is not for the principal */

    struct row *rows; /* those without parts do not count */
    size_t count, capacity;
    struct hashtable by_id; /* an index of the rows with an id */
    struct run *runs;       /* that are open */
    size_t run_count, run_capacity;
    struct buf members; /* struct member */
    struct buf kept;    /* if `only` was recalled: the mark and the cursor of each part that a standing publication has too */
    struct additions additions;
    char types[SORTING_TYPES_MAX][ITEM_TYPE_BYTES_MAX + 1];
    size_t type_count;
    struct engine *engine;
};
void sorting_free(struct sorting *sorting);

/* Begins, or goes on with a further range. Of this agency's objects the range must be the whole store. */
void sorting_all(struct sorting *sorting, bool own, uint64_t from, uint64_t until);
/* Begins with the publication that `name` means: its id, or that of one of its objects. `author`: a name; empty: any, and this
   agency first. */
enum err sorting_one(struct sorting *sorting, struct engine *engine, struct client *client, struct bytes name, struct bytes author);
/* Reads on for one turn. */
enum err sorting_turn(struct sorting *sorting, struct engine *engine, const struct principal *principal);

/* Names the publication of an own object, without reading its other parts. */
struct whereabouts {
    uint64_t id;     /* never 0 */
    bool registered; /* otherwise `id` stands for a run, and no other request knows it */
};
struct whereabouts sorting_whereabouts(struct engine *engine, const struct object_view *view);

/* The row of a publication in the register, which is added if it has none. Null: out of memory. */
struct row *sorting_row(struct sorting *sorting, uint64_t id);
/* When sorting_one is done: its row, whose objects are now the only members. Null: the principal sees nothing of it. */
const struct row *sorting_found(struct sorting *sorting, struct engine *engine, const struct principal *principal);
/* The head of an own row; that of a run is made from its first block, and points into `readers`. False: it is not known. */
bool sorting_head(struct engine *engine, const struct row *row, struct publication_head *head, struct buf *readers);

#endif
