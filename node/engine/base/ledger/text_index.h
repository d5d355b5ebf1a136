/* text_index: lets a walk pass over the stored objects that cannot match a question (query/plan.h). For each stretch of cursors
   (node/store/store_stretch.h) it knows which of the stretch's 64 slices have a key (node/formats/text/text_keys.h,
   node/formats/values/item_keys.h). It is made in the background (query/text_index_make.h), so arriving objects do not wait for
   it. That of a complete stretch is sealed in the store, and that of the last one is in memory. What has no index is read whole.

   The part TEXT_INDEX_HEAD is a struct text_index_head. Each part before it is a shelf, with rows for the keys whose keyed hash
   belongs there. A row is 25 more bits of the hash, the bit "many" and the number of a slice (4 bytes). After "many" follows
   a bit for each slice (8 bytes). A key may have several rows.

   text_draft.h collects the keys. A new way to match in node/formats/text/person.h needs keys in text_keys.h. */
#ifndef NODE_TEXT_INDEX_H
#define NODE_TEXT_INDEX_H

#include "gossip/codec/schema.h"
#include "node/engine/base/runtime/state.h"
#include "node/formats/values/item_keys.h"
#include "node/store/store_stretch.h"

#define TEXT_INDEX_SLICES 64
/* the number of cursors in one slice, the smallest range that a scan can skip */
#define TEXT_INDEX_SLICE   (STORE_STRETCH_CURSORS / TEXT_INDEX_SLICES)
#define TEXT_INDEX_SHELVES (STORE_STRETCH_PARTS - 2)
#define TEXT_INDEX_HEAD    TEXT_INDEX_SHELVES

/* The marks (item_keys.h) of all objects that this agency has published itself, and of all others. */
enum text_index_side { TEXT_INDEX_OWN = 1, TEXT_INDEX_OTHERS };

static inline unsigned text_index_slice(uint64_t cursor) { return (unsigned)(cursor % STORE_STRETCH_CURSORS / TEXT_INDEX_SLICE); }
static inline uint64_t text_index_slice_end(uint64_t cursor) { return (cursor / TEXT_INDEX_SLICE + 1) * TEXT_INDEX_SLICE; }

struct text_index_head {
    uint64_t version;
    uint64_t unkeyed;   /* a bit for each slice that lacks keys, and is always read */
    uint64_t mark_keys; /* the register_keys under which own objects are listed; 0: the stretch has none */
    /* For each slice: the number of its items with a text, and the latest times at which one was modified and arrived. */
    uint8_t texts[2 * TEXT_INDEX_SLICES];
    uint8_t modified[4 * TEXT_INDEX_SLICES], arrived[4 * TEXT_INDEX_SLICES];
};
SCHEMA_FOR(text_index_head);

uint64_t text_index_version(void);
/* False: the stretch has no index of today's version. */
bool text_index_head_load(struct store *store, uint64_t stretch, struct text_index_head *out);

/* --- making --- */

/* Appends the rows that say: the key with this hash (store_id_mark) is in these slices. */
void text_index_rows_put(struct buf shelves[static TEXT_INDEX_SHELVES], uint64_t hash, uint64_t slices);
/* Notes a time in the `modified` or `arrived` of a head. */
void text_index_time_note(uint8_t times[static 4 * TEXT_INDEX_SLICES], unsigned slice, uint64_t time_ms);

/* An index in memory, as far as it is made. */
struct text_index_draft {
    struct text_draft *keys; /* null: there is none */
    uint64_t stretch;
    uint64_t after; /* the last cursor that was read */
    struct text_index_head head;
    struct buf roll;
};

struct text_indexer {
    struct text_index_draft last;    /* of the stretch that is not complete yet, or was so until lately */
    struct text_index_draft earlier; /* of `stretch`, if that is another */
    uint64_t stretch;                /* the next to index; earlier ones have an index, or cannot be read */
    uint64_t due_ms;                 /* no work before this monotonic time */
    uint64_t seen_cursor;            /* the store's end at the last look */
    uint64_t mark_keys;              /* the register_keys at the last look */
    uint64_t failed_end;             /* the end of the last stretch, if that cannot be read */
};
MODULE_STATE(text_indexer);

/* --- asking --- */

/* The index of one stretch, while a scan asks it. */
struct text_index_stretch {
    uint64_t number;
    struct text_index_head head; /* without an index, all its slices are unkeyed */
    struct text_index_scan *scan;
    struct text_draft *draft; /* null: the shelves are stored */
    struct buf shelves[TEXT_INDEX_SHELVES];
    bool loaded[TEXT_INDEX_SHELVES];
};
/* A text_key_places, whose context is the stretch: a bit for each slice that may have the key. */
uint64_t text_index_places(void *stretch, struct bytes key);
/* A bit for each slice that may have an item that arrived, or else was modified, at this time or later. */
uint64_t text_index_since(const struct text_index_stretch *stretch, bool arrived, uint64_t time_ms);

#define TEXT_INDEX_READ_EFFORT 8 /* of one read from the store; looking for a key in memory counts 1 */

/* One scan within one turn of the engine. Set `engine`, `where` and `wanted`, and zero the rest. */
struct text_index_scan {
    struct engine *engine;
    uint64_t (*where)(void *wanted, struct text_index_stretch *stretch); /* a bit for each slice that may have a match */
    void *wanted;
    uint64_t texts_passed; /* the number of items with a text in the slices that a forward scan has skipped entirely */
    uint64_t effort;
    uint64_t stretch_end; /* the first cursor after the stretch that `slices` and `texts` describe; 0: none */
    uint64_t slices;      /* a bit for each slice that must be read */
    uint8_t texts[2 * TEXT_INDEX_SLICES];
};

/* Returns the first cursor from `cursor` on that the index cannot rule out, or `end`. The effort of one call is bounded, so call
   again at the end of the returned cursor's slice, or earlier. */
uint64_t text_index_skip(struct text_index_scan *scan, uint64_t cursor, uint64_t end);
/* The same backwards: the last such cursor up to `cursor`, or `after`. */
uint64_t text_index_skip_back(struct text_index_scan *scan, uint64_t cursor, uint64_t after);
/* Has the scan asked the index enough for one turn? */
bool text_index_tired(const struct text_index_scan *scan);

#endif
