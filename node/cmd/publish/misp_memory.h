/* misp_memory: which attributes MISP events had when they were published last, so that what is gone from them can be recalled. It
   is a folder of the node's directory, DIR/misp-events, with one file for all events whose UUIDs begin with the same two digits. A
   malformed line is skipped: nothing is recalled for it. */
#ifndef NODE_CMD_MISP_MEMORY_H
#define NODE_CMD_MISP_MEMORY_H

#include "crypto/bytes.h"
#include "node/formats/text/uuid.h"

struct misp_remembered {
    uint8_t uuid[UUID_BYTES];
    uint64_t timestamp;                /* the event's timestamp in seconds; 0: it had none */
    uint64_t source;                   /* the feed that the event came from; 0: it was published individually */
    uint8_t (*attributes)[UUID_BYTES]; /* the UUIDs of the event's attributes, sorted; this struct owns the array */
    size_t count;
};

struct misp_memory;

/* Creates the memory of which MISP events were published, for the node directory `dir`. Returns null if out of memory. */
struct misp_memory *misp_memory_new(const char *dir);
void misp_memory_free(struct misp_memory *memory);

/* Returns an event's state at its last publication, valid until the next call; null if it was never published. */
const struct misp_remembered *misp_memory_find(struct misp_memory *memory, const uint8_t uuid[static UUID_BYTES]);
/* Replaces the stored state of the event; the attributes are copied. Fails only with ERR_MEMORY. */
enum err misp_memory_put(struct misp_memory *memory, const struct misp_remembered *event) MUST_USE;
void misp_memory_forget(struct misp_memory *memory, const uint8_t uuid[static UUID_BYTES]);

/* Called for every event; the visitor may remove the event that it is given. */
typedef void misp_memory_visit(void *context, const struct misp_remembered *event);
void misp_memory_each(struct misp_memory *memory, misp_memory_visit *visit, void *context);

/* Writes the changed files to disk. Returns the errors of dir_write. */
enum err misp_memory_save(struct misp_memory *memory) MUST_USE;

#endif
