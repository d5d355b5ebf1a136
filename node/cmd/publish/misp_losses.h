/* misp_losses: finds the items that MISP events and feeds had at their last publication and no longer have; these must be
   recalled. An event or feed that is suddenly empty, or has lost most of its content, may be a broken export: nothing is
   recalled unless the operator says so. MISP raises an event's timestamp when an attribute is deleted, so an event with an
   unchanged timestamp may be a partial export, and nothing is recalled for it either. */
#ifndef NODE_CMD_MISP_LOSSES_H
#define NODE_CMD_MISP_LOSSES_H

#include "node/cmd/publish/misp_memory.h"
#include "node/formats/misp/misp_manifest.h"

/* up to this many items may vanish from an event or feed and be recalled without confirmation, provided that some are left */
#define MISP_LOSSES_FEW 20

/* Called for each object that may have been published from an attribute that is gone. */
typedef void misp_losses_gone(void *context, const char *id);

struct misp_losses {
    struct misp_memory *memory;
    uint64_t source; /* identifies the MISP feed (misp_losses_source); 0: events are published individually */
    bool certain;    /* the operator has confirmed that large losses are intended */
    misp_losses_gone *gone;
    void *context;
    bool repeated;   /* the last event's timestamp is unchanged */
    uint64_t events; /* number of events that are gone from the feed, and are recalled */
    /* numbers of events and attributes that are not recalled, because so much vanished at once that the export may be broken */
    uint64_t kept_events, kept;
    /* number of attributes missing from events whose timestamp did not change (perhaps partial exports) */
    uint64_t parts;
    char example[UUID_CHARS + 1]; /* the UUID of one event whose missing attributes were not recalled */
};

/* The number that identifies a feed's folder in misp_memory. */
uint64_t misp_losses_source(const char *folder);

/* Compares an event that is being published with its state at its last publication. Fails only with ERR_MEMORY. */
enum err misp_losses_event(struct misp_losses *losses, const struct misp_event *event) MUST_USE;
/* Call after reading all events of the feed: events that are no longer in its manifest count as gone. Fails only with
   ERR_MEMORY. */
enum err misp_losses_feed(struct misp_losses *losses, const struct misp_manifest *manifest) MUST_USE;

#endif
