/* misp_manifest: the table of contents of a MISP feed's folder, manifest.json (core format 4), and whether an event is what it
   says. The feed's hashes.csv only serves MISP's cache of values, and is not read. Pure. */
#ifndef NODE_MISP_MANIFEST_H
#define NODE_MISP_MANIFEST_H

#include "node/formats/text/input.h"
#include "node/formats/misp/misp_event.h"
#include "node/formats/text/uuid.h"

#define MISP_MANIFEST_BYTES_MAX  (64 * 1024 * 1024)
#define MISP_MANIFEST_EVENTS_MAX 200000

struct misp_listed {
    char uuid[UUID_CHARS + 1]; /* lower case */
    uint64_t timestamp;        /* seconds; 0: not said */
};

/* Zero-initialise it; release it with misp_manifest_free. */
struct misp_manifest {
    struct misp_listed *events; /* by uuid, each once */
    size_t event_count;
};

void misp_manifest_free(struct misp_manifest *manifest);

/* ERR_SYNTAX, ERR_UTF8, ERR_LIMIT, ERR_TOO_BIG, with the place and the reason; ERR_MEMORY. */
enum err misp_manifest_read(struct misp_manifest *out, struct bytes json, struct intake_place *place,
                            char reason[static INTAKE_REASON_BYTES]) MUST_USE;

/* Is this the event at `index`: its uuid, and no older than the manifest says? */
bool misp_manifest_judge(const struct misp_manifest *manifest, size_t index, const struct misp_event *event,
                         char reason[static INTAKE_REASON_BYTES]) MUST_USE;

#endif
