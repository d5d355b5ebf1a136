/* reading: what is known of one actor or value is spread over many agencies' objects. Say B and C have both reported on one
   malware. An analyst at A1 gets one dossier (node/apps/console/dossier/), for which this folder finds the objects.

   This file: reads objects for one request about dossiers, as far as its client may see them. */
#ifndef NODE_DOSSIERS_READING_H
#define NODE_DOSSIERS_READING_H

#include "node/engine/holdings/blocking/verdicts.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/formats/stix/subject.h"

struct client;

#define READING_TITLE_BYTES 240

struct reading {
    struct engine *engine;
    struct client *client;
    struct verdict_reader verdicts;
    struct sight sight;
    struct object_view view; /* the object that was read last; it points into `copy`, so other pages may be read meanwhile */
    struct buf copy;
    struct subject subject; /* of the object that was parsed last; points into `tree` and `copy` */
    struct jsontree tree;
    bool by_id;   /* as for sight_folds */
    enum err err; /* OK or ERR_MEMORY */
};

/* Null: out of memory. */
struct reading *reading_new(struct engine *engine, struct client *client);
/* Frees it. Returns `err`. */
enum err reading_end(struct reading *reading);

/* The newest `max` cursors under a term of the index (kind 0: an id), ascending. */
size_t reading_find(struct reading *reading, struct observable term, uint64_t *cursors, size_t max);
static inline struct observable reading_text(struct bytes text) { return (struct observable){OBSERVABLE_TEXT, text}; }

/* Reads the object at this cursor into `view`. False: there is none, or the client may not see it. */
bool reading_version_at(struct reading *reading, uint64_t cursor) MUST_USE;
/* Reads the object at this cursor into `view`. False: there is none, the client may not see it, its author has published a later
   version, or it is the copy of a kept object. */
bool reading_at(struct reading *reading, uint64_t cursor) MUST_USE;
/* Parses `view` into `subject` and `tree`. */
bool reading_parse(struct reading *reading) MUST_USE;
const char *reading_author(const struct reading *reading);

#endif
