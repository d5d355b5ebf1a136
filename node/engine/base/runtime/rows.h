/* rows: how the engine's modules keep their state in the store. A module declares its kind of row in node/store/keys.h, and then:

       rows_put_numbers(batch, ROW_KEY(ROW_LATE_ASK, node_id, since_ms), &since_ms, 1);
       err = rows_each(store, ROW_RANGE(ROW_LATE_ASK, node_id), ask_reopen, engine);       row->id, row->numbers[0], row->value

   A read has three answers. It returns OK if the store knows, and `found` then tells a row from none. Any other result means that
   the row is unreadable: it may hold a debt, a hold, a recall or a reader, so the caller never goes on as if it were absent. It
   returns the error, tries again later, takes the careful side, or halts the node. The store itself reports the damage to the
   operator. tests/rules/store_keys.py refuses a read of one row whose result is thrown away or compared with `== OK`.

   Reads see what has been committed and is on disk. A table that stays in memory as a whole is simpler with records.h. */
#ifndef NODE_ROWS_H
#define NODE_ROWS_H

#include "gossip/codec/schema.h"
#include "node/store/keys.h"
#include "node/store/store.h"

#define ROWS_NUMBERS_MAX 16

struct engine;

/* --- reading one row. `found` may be null if an absent row is to leave the output as it is --- */

/* Appends the value; `value` may be null. */
enum err rows_get(struct store *store, struct row_key key, struct buf *value, bool *found);
/* The same for a caller who gives up what is absent: ERR_BUSY while the row may still be on its way to the disk. */
enum err rows_get_settled(struct store *store, struct row_key key, struct buf *value, bool *found);
/* For a row that has to be there: ERR_NOT_FOUND if it is absent. */
enum err rows_need(struct store *store, struct row_key key, struct buf *value);
/* A value of `count` numbers. One of another size is unreadable. */
enum err rows_get_numbers(struct store *store, struct row_key key, uint64_t *numbers, size_t count, bool *found);

/* --- walking, in the order of the keys. The row is borrowed. A key of another shape is unreadable, and ends the walk --- */

typedef bool rows_visitor(void *context, const struct stored_row *row); /* false: enough */
enum err rows_each(struct store *store, struct row_range range, rows_visitor *visit, void *context);
/* Begins at the key `from`, which need not exist. */
enum err rows_each_from(struct store *store, struct row_range range, struct row_key from, rows_visitor *visit, void *context);
typedef enum err rows_loader(void *context, const struct stored_row *row); /* an error ends the walk, which returns it */
enum err rows_load(struct store *store, struct row_range range, rows_loader *load, void *context);
enum err rows_any(struct store *store, struct row_range range, bool *found);

/* --- writing --- */

void rows_put(struct store_batch *batch, struct row_key key, struct bytes value);
void rows_put_numbers(struct store_batch *batch, struct row_key key, const uint64_t *numbers, size_t count);
/* Puts nothing if the record cannot be encoded. */
enum err rows_put_record(struct store_batch *batch, struct row_key key, const struct schema *schema, const void *record);
void rows_drop(struct store_batch *batch, struct row_key key);
/* Drops the row, and the next round of erasure takes its old values out of all files. */
void rows_erase(struct store_batch *batch, struct row_key key);
/* Drops nothing. The next round of erasure takes the old values of all kinds from `first` to `last` out of all files. */
void rows_scrub(struct store_batch *batch, const struct row_kind *first, const struct row_kind *last);

/* For a caller who can neither wait for an unreadable row nor do without it. Stops the node, and no batch that is committed from
   now on is written, so the next start does the work again. */
void rows_halt(struct engine *engine, struct row_key key, enum err err);
/* Is the row there? They halt the node if it is unreadable, so what the caller does after that answer has no effect. */
bool rows_get_or_halt(struct engine *engine, struct row_key key, struct buf *value);
bool rows_get_numbers_or_halt(struct engine *engine, struct row_key key, uint64_t *numbers, size_t count);

#endif
