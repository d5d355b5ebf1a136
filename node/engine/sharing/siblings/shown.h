/* shown: for each TAXII client, the cursor up to which this node has shown it every object. A client continues with `added_after`,
   a timestamp from the node that it asked last, which may be another node of this agency. Objects that reached that node later than
   this one, or never, would be skipped. So the client gets again all objects that arrived here since its last request here. Meta
   "secret/shown/KEY": cursor 8, when 8. */
#ifndef NODE_SHOWN_H
#define NODE_SHOWN_H

#include "crypto/err.h"

#include <stdint.h>

/* The most TAXII clients for which the node remembers which objects it has shown them. Beyond that, the least recently seen client
   is forgotten, and gets all objects again the next time that it asks for those added after a timestamp. */
#define SHOWN_MAX 4096

struct engine;
struct shown;

enum err shown_load(struct engine *engine, struct shown **out);
void shown_free(struct shown *shown);

/* Does this agency have other nodes, or did it have any? If so, a TAXII client's `added_after` may come from another node. */
bool shown_matters(const struct engine *engine);
/* Returns the cursor at which to resume for a TAXII client that asks for objects after `cursor`: that one, or an earlier one if
   this node has not shown it everything up to there. `key` identifies the client and its query. */
uint64_t shown_from(const struct engine *engine, uint64_t key, uint64_t cursor);
/* Records that the TAXII client identified by `key` was shown all objects between the cursors `from` and `until`. */
void shown_note(struct engine *engine, uint64_t key, uint64_t from, uint64_t until);

#endif
