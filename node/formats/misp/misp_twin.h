/* misp_twin: what partners get of an event of the own archive (misp_archive.h). The event's export goes in. What MISP
   restricts is taken out of it, and the rest is converted again, so that each part has the id of its original and the label that
   its tags and distributions ask for. No part takes its `rest` along. Pure. */
#ifndef NODE_MISP_TWIN_H
#define NODE_MISP_TWIN_H

#include "node/formats/text/input.h"

struct misp_twin {
    uint8_t agency_id[INTAKE_AGENCY_BYTES];
    uint64_t now_ms;
    struct bytes only; /* the UUID of the one attribute or report that is wanted; empty: the event */
    bool texts, files; /* they go too */
    void *context;
    bool (*stale)(void *context, struct bytes attribute_uuid); /* then it goes as an observation */
    bool (*mapped)(void *context, struct bytes sharing_group); /* do the recipients stand for the sharing group with this UUID? */
    /* `id` is of a part that may not go, and which `change` releases, as in "distribution=1". */
    void (*restricted)(void *context, const char *id, const char *change);
    void (*left_out)(void *context, const char *reason, uint64_t count);
};

/* Appends the objects as lines of STIX. */
enum err misp_twin_write(struct buf *out, const struct misp_twin *twin, struct bytes exported) MUST_USE;

#endif
