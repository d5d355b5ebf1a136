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

/* Callback for an attribute that has vanished from its MISP event: receives the id of each object that may have been published from
   that attribute, and is to be recalled. */
typedef void misp_losses_gone(void *context, const char *id);

struct misp_losses {
    struct misp_memory *memory;
    /* identifies the MISP feed whose events are being published (see misp_losses_source); 0: single events are published, not a
       feed */
    uint64_t source;
    /* the operator has confirmed that events and attributes missing from the MISP input are to be recalled, even if very many are
       missing */
    bool certain;
    uint64_t now_ms;
    uint64_t outdated; /* events that the caller has left out, because of misp_losses_outdated */
    misp_losses_gone *gone;
    misp_losses_gone *on_kept, *on_part; /* likewise for the attributes in `kept` and `parts`, which are not to be recalled */
    void *context;
    struct buf missed; /* attributes that have left their events; some may have moved to others */
    bool repeated;     /* the MISP event compared last has the same timestamp as at its previous publication */
    uint64_t events;   /* number of events that are gone from the feed, and are recalled */
    /* numbers of events and attributes that are not recalled, because so much vanished at once that the export may be broken */
    uint64_t kept_events, kept;
    /* number of attributes that have vanished from MISP events although the events' timestamps did not change, which suggests a
       partial export */
    uint64_t parts;
    char example[UUID_CHARS + 1]; /* the UUID of one event whose missing attributes were not recalled */
};

/* Returns the number that identifies the MISP feed in this folder, in the record of previously published MISP events
   (misp_memory). */
uint64_t misp_losses_source(const char *folder);

/* Was a later state of the event published, which the operator has not asked to undo? */
bool misp_losses_outdated(const struct misp_losses *losses, const struct misp_event *event);
/* Compares an event that is being published with its state at its last publication. Fails only with ERR_MEMORY. */
enum err misp_losses_event(struct misp_losses *losses, const struct misp_event *event) MUST_USE;
/* Call after reading all events of the feed: events that are no longer in its manifest count as gone. Fails only with
   ERR_MEMORY. */
enum err misp_losses_feed(struct misp_losses *losses, const struct misp_manifest *manifest) MUST_USE;
/* Call last: reports the attributes that have left an event and are in no other. Fails only with ERR_MEMORY. */
enum err misp_losses_end(struct misp_losses *losses) MUST_USE;

#endif
