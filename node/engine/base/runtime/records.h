/* records: a small table about the node's exchanges with other agencies. The whole table is in memory. Each row is also sealed in
   the store's metadata, written in the batch of the event that caused it. Each agency has a row limit, so that none can crowd out
   the others. */
#ifndef NODE_RECORDS_H
#define NODE_RECORDS_H

#include "crypto/agency.h"
#include "gossip/codec/schema.h"
#include "node/store/store.h"

#define RECORDS_MAX      16384
#define RECORDS_EACH_MAX 1024 /* most rows that one other agency may cause, unless the table sets another limit */

struct row_kind;

struct records_row {
    uint64_t number;
    /* the agency whose message or action created this row; the row counts against that agency's limit of rows */
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t mark; /* optional tag that lets the table's user skip rows without decoding them; 0: none */
    bool gone;     /* the next records_sweep drops it */
    struct buf value;
};

/* An in-memory table of encoded rows, sorted by number and mirrored in the store. Their kind (node/store/keys.h) is sealed, and
   has one part, the number. */
struct records {
    const struct row_kind *kind;
    uint8_t own_id[AGENCY_ID_BYTES]; /* this node's own agency, which is exempt from the per-agency row limit */
    size_t each_max, max;
    struct records_row *rows;
    size_t count, capacity;
    uint64_t next;
    uint64_t writes; /* counts the rows that were added or replaced since the start */
};

/* Loads the rows of this kind. `records` must be zeroed, except for limits that differ from the defaults. */
enum err records_load(struct records *records, struct store *store, const struct row_kind *kind,
                      const uint8_t own_id[static AGENCY_ID_BYTES]);
void records_free(struct records *records);

/* Adds a row. ERR_FULL: this agency has reached its limit, or the table is full; ERR_MEMORY. */
enum err records_add(struct records *records, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                     struct bytes value);
/* Tells whether a row may be dropped. After ERR_FULL, records_make_room drops the agency's oldest row that this callback accepts,
   and returns false if there is none. */
typedef bool records_may_go(const void *context, struct bytes value);
bool records_make_room(struct records *records, struct store_batch *batch, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       records_may_go *may_go, const void *context);
/* Replaces the value of the row at `index`. */
enum err records_change(struct records *records, struct store_batch *batch, size_t index, struct bytes value);
void records_drop(struct records *records, struct store_batch *batch, size_t index);
/* Drops all rows that are `gone`, in one pass. */
void records_sweep(struct records *records, struct store_batch *batch);

/* The agency whose row limit a new row counts against, and a callback that tells which of that agency's rows may be dropped to make
   room (null: none may). */
struct records_cause {
    const uint8_t *agency_id;
    records_may_go *may_go;
    const void *context;
};
/* Encodes `record` with `schema` (schema.h), and stores it as the table's row at `index`. If `index` is SIZE_MAX, appends a new
   row. */
enum err records_keep(struct records *records, struct store_batch *batch, size_t index, const struct schema *schema,
                      const void *record, const struct records_cause *cause);

/* The value of a row; borrowed until the row changes. */
static inline struct bytes records_at(const struct records *records, size_t index) {
    return bytes_of_buf(&records->rows[index].value);
}

/* Does the id begin with the given hexadecimal digits (8 or more)? */
bool meta_id_begins(const uint8_t id[static HASH_BYTES], struct bytes digits);

#define STATEMENT_PREFIX "comity-"
/* Is an item of this type a statement, that is, a message between nodes, which no search, feed or export shows? */
bool statement_is(struct bytes type);

#endif
