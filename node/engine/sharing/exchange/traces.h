/* traces: copies end with their source. The row of a request derives from the request's item, and that of a permission from the
   object. So do the statements that hold such a row or its text: the pages of common records, and the messages about a permission.
   Each of these statements has a *trace* here that names its source.

   When the last version of a source has left a node, that becomes a fact of the agency's memory. Every node then drops or blanks
   its rows, refuses their copies, and has the statements recalled. gossip/AGENCY.md 6.4

   Meta keys: "secret/derived/NUMBER", a struct trace. */
#ifndef NODE_TRACES_H
#define NODE_TRACES_H

#include "node/engine/base/memory/memory.h"
#include "node/engine/holdings/objects/standing.h"
#include "node/engine/sharing/exchange/dialogue.h"

#define TRACES_FILTER_BITS (1u << 18)

enum source_end {
    SOURCE_LIVES,
    SOURCE_WORDS, /* the free text of what derives from it has ended */
    SOURCE_GONE,  /* all that derives from it has ended */
    SOURCE_ERASED /* and partners' statements go too */
};

struct trace {
    struct dialogue_source source;
    uint64_t cursor; /* of the statement; 0: none, but a version of the source has left, which may have been the last */
};
SCHEMA_FOR(trace);

struct traces {
    struct records list;
    /* A bit for the id of each source that a row has named since the start, so that most objects leave without a search. */
    uint8_t filter[TRACES_FILTER_BITS / 8];
    bool due;           /* rows and traces have to be compared with the ends of their sources */
    uint64_t ends_seen; /* the count of ends at the last comparison */
    uint64_t look_ms;   /* monotonic time of the earliest next one */
};
MODULE_STATE(traces);

/* Call when a row of the dialogue is stored. */
void traces_row_kept(struct engine *engine, const struct dialogue *dialogue, const void *row);
/* Blanks the row's text if that has ended. False: the whole row has. */
bool traces_row_lives(struct engine *engine, const struct dialogue *dialogue, void *row);
/* Ends the text of what derived from the source up to source->at_ms. */
void traces_words_end(struct engine *engine, struct store_batch *batch, const struct dialogue_source *source);

/* --- for traces_work.c --- */
bool traces_of_request(const struct dialogue_source *source);
bool traces_has_end(struct engine *engine, const struct dialogue_source *source, enum end_kind kind);
enum source_end traces_end_of(struct engine *engine, const struct dialogue_source *source);
void traces_end_put(struct engine *engine, struct store_batch *batch, const struct dialogue_source *source, enum source_end end,
                    uint64_t until_ms);
uint64_t traces_filter_bit(const struct engine *engine, struct bytes id);
enum source_end traces_row_fade(struct engine *engine, const struct dialogue *dialogue, void *row);

enum err traces_load(struct engine *engine);
void traces_free(struct engine *engine);
void traces_work(struct engine *engine);
void traces_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object);
struct object_view;
/* For an item that was stored before this module was (migrations/passes.h). */
void traces_take_up(struct engine *engine, struct store_batch *batch, const struct object_view *view);
void traces_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
memory_handler traces_learned;

#endif
