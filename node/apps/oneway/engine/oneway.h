/* oneway: a link to a node behind a data diode or an air gap. Nothing comes back, so nothing can be asked for again.

   Say the outer node has the objects 1 to 40, and 10 is recalled. Its next parcel (node/formats/parcel/parcel.h) names the
   inventory 1-9 and 11-40, and so does every later one. The inner node holds what it has received and the newest inventory names.
   So it removes 10 with whichever of these parcels arrives, and it knows how many of the others it lacks. The outer node repeats
   all objects in rotation. Recall, expiry, erasure, a newer version and a stricter policy are all one event: a cursor leaves.

   Cursors mean something only within a series. The outer node begins one with new keys, and when its store was restored.

   outward.h is the outer end, and stock.h keeps its inventory. inward.h is the inner end, and placement.h says where it has stored
   each outer cursor. The hook process, or `comity parcel read`, moves the files (node/apps/oneway/client/parcel_folder.h). The
   gossip core knows nothing of all this. This file: what operators are told. */
#ifndef NODE_ONEWAY_H
#define NODE_ONEWAY_H

#include "node/base/spans.h"
#include "node/store/row_key.h"
#include "node/store/store.h"

struct engine;
struct matter_visitor;
struct metrics;

void oneway_matters(struct engine *engine, const struct matter_visitor *visitor);
void oneway_metrics(const struct engine *engine, struct metrics *out);
/* Appends the keys "oneway_in" and "oneway_out", each with the rows of its links. */
void oneway_status(const struct engine *engine, struct buf *document);

/* --- oneway_rows.c: both ends store a small row and some large sets under the link's name --- */
void oneway_row_put(struct engine *engine, struct store_batch *batch, struct row_key key, struct buf *value);
void oneway_set_write(struct buf *out, const struct spans *set);
enum err oneway_set_read(struct spans *out, struct cursor *in);
/* Commits the batch, and waits until it is on disk. */
enum err oneway_commit(struct engine *engine, struct store_batch *batch);

#endif
