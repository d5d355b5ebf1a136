/* finding_index: a node holds nine million rows, and a school asks for its sixty. The index says where they are. It covers the
   parts that were sent to this agency, and holds keyed hashes, times and places, but no values.

   A *posting* is one row of the store: the entries of one part under one term (finding_terms.h). Memory has a struct indexed_part
   for each part, and the store its *stamp*, which says what the postings were made from. A job (finding_indexer.c) works off each
   difference between the two, in the order of arrival: a new part, one that is gone, one whose constituents have changed
   (finding_refile.h). So a crash and an upgrade need no steps of their own. Readers ignore the postings of parts that are gone. */
#ifndef NODE_FINDING_INDEX_H
#define NODE_FINDING_INDEX_H

#include "node/apps/victims/engine/notify/finding_refile.h"
#include "node/apps/victims/engine/notify/finding_terms.h"
#include "node/apps/victims/engine/notify/notifications.h"
#include "node/apps/victims/engine/notify/owner_marks.h"
#include "node/formats/affected/finding_part.h"
#include "node/store/row_key.h"

/* A bit for each row of a part. */
struct row_set {
    uint64_t words[(FINDINGS_ROWS_MAX + 63) / 64];
};
static inline bool row_set_has(const struct row_set *set, size_t row) { return set->words[row / 64] >> row % 64 & 1; }
static inline void row_set_add(struct row_set *set, size_t row) { set->words[row / 64] |= UINT64_C(1) << row % 64; }

/* It is stored as its numbers. */
struct part_stamp {
    uint64_t kind; /* a keyed hash of its author, label and marks: one reader sees all parts of a kind or none. 0: no postings */
    uint64_t generation;    /* the `filing` under which its constituents were looked up (finding_refile.h) */
    uint64_t owners;        /* a digest of its rows' constituents */
    uint64_t disowning;     /* the digest of the marks that disowned.h has followed */
    uint64_t newest_ms;     /* the latest time of a row */
    uint64_t columns;       /* where their names stand: offset and size, 32 bits each */
    uint64_t returned;      /* how many of `news` had been fixed or quiet */
    struct row_set news;    /* the rows whose host and problem were new or returned when they came */
    struct row_set repeats; /* those that their sender had sent before */
};

struct indexed_part {
    uint64_t cursor, notification /* its key */, mark /* part_mark */;
    uint64_t arrived_ms, until_ms;
    uint64_t disowning;     /* a digest of the marks "not ours" and "open"; 0: it has none */
    struct row_mark *marks; /* one for each row; null: none is marked */
    uint16_t count;
    bool ours; /* it was sent to this agency */
    bool gone, stamped;
    struct part_stamp stamp;
};

struct finding_index {
    struct indexed_part *parts; /* by cursor */
    size_t count, capacity;
    uint64_t next;     /* no part in front of this cursor needs work */
    uint64_t rest_ms;  /* monotonic time at which the rows count as having stopped coming; 0: that is past */
    uint64_t retry_ms; /* monotonic time at which damaged parts are tried again; 0: there is none */
    bool written;      /* a turn's batch may still be on its way */
    bool disowned;     /* there may be a ROW_DISOWNED */
    struct finding_refiling refiling;
    struct owner_marks owners;
};
MODULE_STATE(finding_index);

/* One row with one of its problems and one of its constituents; the entries of its further constituents follow directly. Under a
   network, an AS number or a domain, an entry has only `row` and `span`. */
struct finding_entry {
    size_t row;
    struct finding_span span;
    uint64_t host;  /* its term */
    uint64_t owner; /* 0: none */
    uint64_t seen_ms;
    uint32_t problem, essence;
};

/* --- what notifications.c tells it --- */

void finding_index_add(struct engine *engine, uint64_t cursor, const struct part_row *part);
void finding_index_drop(struct engine *engine, uint64_t cursor);
/* The marks of a part's first `count` rows. Null: the part is not known. */
const struct indexed_part *finding_index_marked(struct engine *engine, uint64_t cursor, const struct row_mark *marks, size_t count);

enum err finding_index_load(struct engine *engine); /* after the parts */
void finding_index_free(struct engine *engine);

/* --- reading. Pointers to parts last until the index works, or a part arrives --- */

/* Brings the marks up to date, and the index too unless it is far behind. Call it in a request before reading either. */
enum err finding_index_settle(struct engine *engine);
/* The first part from this cursor on, which may be gone; the end of the array if there is none. */
struct indexed_part *finding_index_from(const struct engine *engine, uint64_t cursor);
static inline struct indexed_part *finding_index_end(const struct engine *engine) { return finding_index_from(engine, UINT64_MAX); }
/* Null: it is gone. */
const struct indexed_part *finding_index_part(const struct engine *engine, uint64_t cursor);
static inline struct row_mark indexed_mark(const struct indexed_part *part, size_t row) {
    return part->marks && row < part->count ? part->marks[row] : (struct row_mark){0};
}
/* The agency that has reported a stored part's rows. That is its author, but for the rest of a partner's part (finding_rest.h). */
const uint8_t *finding_sender(const struct engine *engine, const struct object_view *view);
/* Does the index have the part's rows? With `owners`: also under today's constituents? */
bool indexed_is_current(const struct engine *engine, const struct indexed_part *part, bool owners);
/* All parts in front of this cursor are current. */
uint64_t finding_index_current_before(const struct engine *engine);
bool finding_index_complete(const struct engine *engine);

/* Under this term in ROW_FINDINGS_BY stand the rows that are marked "not ours" or "open". All other terms are odd. */
#define FINDING_TERM_CLAIMS 2

struct posting {
    uint64_t term;
    const struct indexed_part *part;
    struct bytes entries;
    size_t entry_bytes;
};
/* Takes the next entry off the posting. */
bool posting_next(struct posting *posting, struct finding_entry *out);
/* Visits the postings of a term from this cursor on, in order. `kind` is ROW_FINDINGS_OF for the terms of types and problems'
   names, and else ROW_FINDINGS_BY. */
typedef bool posting_visit(void *context, struct posting posting); /* false: enough */
enum err postings_each(struct engine *engine, const struct row_kind *kind, uint64_t term, uint64_t cursor, posting_visit *visit,
                       void *context);
/* Reads an entry's row out of its part, and none of the others. */
enum err finding_entry_read(struct finding_reader *reader, const struct item *item, const struct indexed_part *part,
                            struct finding_span span, struct finding *out);
/* Equal for two rows of one host that one author has sent with the same content. */
uint32_t finding_essence_key(struct engine *engine, const uint8_t *author, const struct finding *row);

/* --- finding_indexer.c, and what it needs --- */

void finding_index_work(struct engine *engine);
/* Waits until the postings that were written can be read. */
void finding_index_wait(struct engine *engine);
void finding_stamp_put(struct store_batch *batch, const struct indexed_part *part);
#define ENTRY_PLACE_BYTES 9
#define ENTRY_BYTES       41
void finding_entry_write(uint8_t out[static ENTRY_BYTES], const struct finding_entry *entry);

#endif
