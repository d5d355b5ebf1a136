/* misp_losses: finds the items that MISP events and feeds had at their last publication and no longer have; these must be
   recalled. An event or feed that is suddenly empty, or has lost most of its content, may be a broken export: nothing is
   recalled unless the operator says so. MISP raises an event's timestamp when an attribute is deleted, so an event with an
   unchanged timestamp may be a partial export, and nothing is recalled for it either. */
#ifndef NODE_CMD_MISP_LOSSES_H
#define NODE_CMD_MISP_LOSSES_H

#include "node/cmd/publish/misp_memory.h"
#include "node/formats/misp/misp_manifest.h"

#define MISP_LOSSES_FEW 20 /* so many may go without a question, as long as something is left */

/* Is told each object that may have been published of an attribute that is gone. */
typedef void misp_losses_gone(void *context, const char *id);

struct misp_losses {
    struct misp_memory *memory;
    uint64_t source; /* the feed; 0: events are published by themselves */
    bool certain;    /* the operator says that large losses are meant */
    misp_losses_gone *gone;
    void *context;
    bool repeated;                /* the last event has the time that it had */
    uint64_t events;              /* that are gone from the feed, and recalled */
    uint64_t kept_events, kept;   /* events that lost too much, or are gone from a feed that did; and their attributes */
    uint64_t parts;               /* attributes that are missing in events whose time did not change */
    char example[UUID_CHARS + 1]; /* one of them */
};

/* The number by which the memory knows a feed's folder. */
uint64_t misp_losses_source(const char *folder);

/* An event that is published now. ERR_MEMORY. */
enum err misp_losses_event(struct misp_losses *losses, const struct misp_event *event) MUST_USE;
/* All events of the feed were read: those that its manifest does not have any more are gone. ERR_MEMORY. */
enum err misp_losses_feed(struct misp_losses *losses, const struct misp_manifest *manifest) MUST_USE;

#endif
