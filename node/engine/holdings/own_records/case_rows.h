/* case_rows: everything that lies with the agency's cases, as one table of rows: the cases, their own records, and other modules'
   notes. The rows are not in the log, the pages or the index, so no reader of stored objects (search, feed, list, score, sighting,
   export) can meet them. The table is in memory; each row is also sealed under "secret/case/NUMBER".

   All nodes of the agency merge rows in the same way, in any order: of two rows with the same case, kind and key the later one
   wins. A removed row stays without its body until its case is erased. gossip/AGENCY.md 5

   Private tags (tags.h) are rows too, in a second table with its own limits and messages. A row's kind or number says which table
   is meant. */
#ifndef NODE_CASE_ROWS_H
#define NODE_CASE_ROWS_H

#include "gossip/codec/schema.h"
#include "node/engine/base/runtime/multimap.h"
#include "node/engine/base/runtime/state.h"

#define CASE_ID_BYTES       16
#define CASE_KEY_BYTES      16
#define CASE_BODY_BYTES_MAX (1024 * 1024)
#define CASE_ROWS_MAX       1000000
#define CASE_ROWS_BYTES_MAX (512u << 20)
#define CASE_TAGS_AFTER     (1ull << 48) /* the rows of tags have the numbers above this */
#define CASE_SUMS           512          /* buckets of rows, whose checksums two nodes compare */

struct store_batch;

/* The kinds of case rows. The numbers are stored and sent, and never change. Rows of CASE_ROW_CASE and CASE_ROW_ERASURE have a key
   of all zeros. */
enum case_row_kind {
    CASE_ROW_CASE = 1,                /* the body is a struct case_file */
    CASE_ROW_RECORD = 2,              /* an own record: the body is an encoded item */
    CASE_ROW_ERASURE = 3,             /* the case was erased, with all rows up to this row's time */
    CASE_ROW_SEEN = 4,                /* a person has seen that a partner's object meets the record `about` */
    CASE_ROW_TAG = 5,                 /* the body is a struct tag, and its subject stands for the case */
    CASE_ROW_NOTE = 16,               /* from here on: notes of other modules */
    CASE_ROW_LISTING = CASE_ROW_NOTE, /* the case is listed for hit/no-hit; the key is the first bytes of the partner's id */
    CASE_ROW_EARLIER = 36             /* the earlier text of the record `about`, as an encoded item (case_history.h) */
};

/* Views are valid until the next change of any row. */
struct case_row {
    uint8_t case_id[CASE_ID_BYTES], key[CASE_KEY_BYTES];
    uint64_t kind;
    uint64_t changed_ms;
    struct bytes about; /* the key of the record with which this row is removed; empty: none */
    struct bytes body;  /* empty: the row was removed */
};
SCHEMA_FOR(case_row);
/* Can it be read as an own record (cases.h)? */
static inline bool case_row_has_item(const struct case_row *row) {
    return row->kind == CASE_ROW_RECORD || row->kind == CASE_ROW_EARLIER || row->kind == CASE_ROW_TAG || row->kind == CASE_ROW_CASE;
}

struct case_entry {
    uint64_t number;  /* this node's number of the row; a changed row gets a new one */
    uint64_t digest;  /* hash of `encoded`, the same at all nodes */
    uint8_t *encoded; /* null: a later row has replaced this one */
    uint32_t size;
    uint8_t from;         /* 1 + the index, among the agency's nodes, of the node that sent the row; 0: none did since the start */
    uint8_t label_before; /* the case_row_label of the row that it has replaced since the start */
    struct case_row row;
};

struct case_rows {
    struct case_entry *entries; /* by rising number */
    size_t count, capacity, live;
    uint64_t next, bytes;
    struct multimap index; /* finds rows by case, kind and key; by the record that they are about; and all cases */
    struct buf sieves;     /* case_keys.h: a pointer for each 64 entries, which may be null */
    size_t sieved;         /* so many of them were made */
    uint64_t sums[CASE_SUMS];
    uint64_t changes, losses;
    bool scrub; /* rows were removed, and the store's files may still contain them */
};
MODULE_STATE(case_rows);
MODULE_STATE_AS(tag_rows, case_rows);

enum err case_rows_load(struct engine *engine);
void case_rows_free(struct engine *engine);
void case_rows_work(struct engine *engine);

/* case_row_put, case_row_remove and case_rows_erase ask acting_destroys (node/engine/base/runtime/acting.h) before a record or a
   case is lost, and return its error. */
/* Stores and dates a row made here; a tag after its `changed_ms`. ERR_NOT_FOUND: no such case. ERR_FULL, ERR_RANGE, ERR_MEMORY. */
enum err case_row_put(struct engine *engine, struct store_batch *batch, const struct case_row *row);
/* Replaces a row's body as of its own time, so that any change that this node has yet to hear of wins. */
enum err case_row_amend(struct engine *engine, struct store_batch *batch, const struct case_row *held, struct bytes body);
/* Removes a row, and the rows that are about it. ERR_NOT_FOUND, ERR_MEMORY. */
enum err case_row_remove(struct engine *engine, struct store_batch *batch, const uint8_t case_id[static CASE_ID_BYTES],
                         uint64_t kind, const uint8_t key[static CASE_KEY_BYTES]);
/* Removes all rows of a case. */
enum err case_rows_erase(struct engine *engine, struct store_batch *batch, const uint8_t case_id[static CASE_ID_BYTES]);
/* Drops a removed row at this node alone. */
void case_row_forget(struct engine *engine, struct store_batch *batch, uint64_t number);
/* Merges a row of another node; `from` as in struct case_entry. A row that loses is no error. */
enum err case_row_merge(struct engine *engine, struct store_batch *batch, const struct case_row *row, uint8_t from);

/* The next three functions pass over removed rows. A null `key` stands for zeros. */
bool case_row_find(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], uint64_t kind, const uint8_t *key,
                   struct case_row *out);
bool case_row_at(const struct engine *engine, uint64_t number, struct case_row *out);
/* Gets the first row of this kind, of one case or (null) of any, whose number is above *after, and sets *after to that number. If
   there is none, *after becomes the last number. Numbers only rise, so a later call gives the additions. */
bool case_row_next(const struct engine *engine, const uint8_t *case_id, uint64_t kind, uint64_t *after, struct case_row *out);
/* The same for the records, their earlier texts and, without a case, the cases and tags: what a subject's search has to find. */
bool case_row_next_item(const struct engine *engine, const uint8_t *case_id, uint64_t *after, struct case_row *out);
/* Gets the next row that is about this record. *at is 0 at the start; a change ends the walk. */
bool case_row_about(const struct engine *engine, const struct case_row *record, uint32_t *at, struct case_row *out);
/* Gets the next row of the kind CASE_ROW_CASE, without passing over all records. *at is 0 at the start; a change ends the walk. */
bool case_row_of_cases(const struct engine *engine, uint32_t *at, struct case_row *out);

/* Like case_row_find and case_row_next, but with removed rows. Null: there is none. */
const struct case_entry *case_entry_find(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], uint64_t kind,
                                         const uint8_t *key);
const struct case_entry *case_entry_at(const struct engine *engine, uint64_t number);
/* It stays in the table to which `after` belongs. */
const struct case_entry *case_entry_after(const struct engine *engine, uint64_t after);

/* Counters for modules that derive data from the rows; both are 0 at start-up. The first rises at each change. The second rises
   when a case or a record is removed or replaced; closing a case replaces its row. */
static inline uint64_t cases_changes(const struct engine *engine) { return case_rows_of(engine)->changes; }
static inline uint64_t cases_losses(const struct engine *engine) { return case_rows_of(engine)->losses; }

#endif
