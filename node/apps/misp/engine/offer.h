/* offer: one stored object as a reader of MISP events may have it: whether it is shown, in which event, and as which attributes.

   An object's event follows from the object and its author's log, so that two catalogues, or two nodes of an agency, give it the
   same UUIDs. The first of these that applies:
     - the MISP event that it was published from;
     - if release 0.2 stored it: that release's event for its author and label, where a subscribed MISP has it already;
     - a report of its author that names it, and whose markings are no stricter;
     - its publication, in runs of 1,000 objects; objects that were published one by one share an event for each day.
   A guest's events of the last kind are named by its secret id, for their UUIDs would tell it how much the log has.
   A new version stays in the event of the first, unless its label or group differs. An event that has reached its size goes on in a
   further part. */
#ifndef NODE_MISP_OFFER_H
#define NODE_MISP_OFFER_H

#include "node/engine/holdings/blocking/verdicts.h"
#include "node/apps/misp/engine/catalogue.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/export/misp_write.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/web_facts.h"

/* when an event's JSON reaches this size (about 10,000 attributes), further attributes go into a new part of the event */
#define OFFER_EVENT_BYTES (3u << 20)
/* the JSON size at which an event that its author published as a MISP event is continued in a new part */
#define OFFER_ORIGINAL_BYTES (24u << 20)
#define OFFER_BYTES_MAX      (30u << 20) /* hard limit on the JSON size of one part of an event, even when its attributes grow */

/* A private copy of a stored object, which stays valid when other pages of the store are read. */
struct offer_object {
    struct object_view view;
    struct buf copy;
};

/* The state for reading stored objects as MISP attributes, with one reader's rights and filters. Large: allocate it with
   offer_new. */
struct offer {
    struct engine *engine;
    const struct misp_view *view;
    struct verdict_reader reader;
    struct sight sight; /* of the objects that are offered, which may be fewer than those that decide verdicts */
    struct offer_object object;
    const struct misp_back *back; /* the original MISP attribute from which `object` was converted; null: none */
    /* for each value of `object`, the reason for the verdict that this object alone supports (enum verdict_reason) */
    uint8_t reasons[ITEM_OBSERVABLES_MAX];
    enum verdict_reason strongest; /* of these, or the reason of a pattern without values */
    /* the cursor of the loaded `object`, once offer_shown_at has found that the reader of the MISP feed may see the object and has
       asked for such objects; else 0 */
    uint64_t shown;
    struct offer_object other; /* a second loaded object: a STIX report, or another version of `object` */
    struct {
        uint64_t cursor; /* cursor of the STIX report that was read last; 0: none was read */
        bool usable;
        /* cache for the STIX report that was loaded last (into the member `other`): its cursor, and whether the reader of the
           MISP feed may see it */
    } report;
    /* What decides whether a report can be an object's event, by a hash of its cursor. A report is as large as its members are
       many, so it must not be read again for each. Null before the first. */
    struct offer_naming *namings;
    struct found naming; /* the objects that name the one which was placed last */
    struct misp_back_reader *back_reader;
    struct web_facts_reader *facts_reader;
    struct buf value;
    bool timed; /* see offer_timed */
};

struct offer *offer_new(void); /* Allocates the state for reading stored objects as MISP attributes; null: out of memory. */
void offer_free(struct offer *offer);
/* Prepares `offer` for reading stored objects as MISP attributes, with the rights and filters in `view`. Call in each round of the
   engine's loop, before the other offer_ functions. */
void offer_begin(struct offer *offer, struct engine *engine, const struct misp_view *view);

/* Could time alone change whether the reader sees one of the objects that were tried? That is so with a filter, and with objects of
   groups, with permissions or with an IEP's dates. */
static inline bool offer_timed(const struct offer *offer) { return offer->timed || offer->reader.conditional; }

/* Reads the object at `cursor` into offer->object. False: there is none. */
bool offer_load(struct offer *offer, uint64_t cursor);
/* Makes the walk's next object the loaded one, until the walk goes on or ends. */
bool offer_next(struct offer *offer, struct walk *walk);
/* Sets offer->back for the loaded object, whoever may see it. True: it came from MISP, and its text has the item's id and type. */
bool offer_back_read(struct offer *offer);
/* May the reader of the MISP feed see the loaded object (offer->object), and do the reader's filters select it? If so, also sets
   offer->back to the MISP attribute from which the object was converted, if any. Other versions of the object are not
   considered. */
bool offer_shown(struct offer *offer);
/* Loads the object at `cursor`, and returns whether the reader may see it and its filters select it (offer_load, then offer_shown).
   A positive result is cached, so the work is done once for all values of an object. */
bool offer_shown_at(struct offer *offer, uint64_t cursor);
/* Reads the STIX report at `cursor` into offer->other. False: the object there is not a current report, or the reader may not see
   it. */
bool offer_report(struct offer *offer, uint64_t cursor);

/* Returns how many MISP attributes the loaded object yields, including those that the reader's filters exclude. Call it only after
   offer_back_read, or when offer_shown returned true. */
size_t offer_count(const struct offer *offer);
bool offer_wanted(const struct offer *offer, size_t index);
/* Returns the loaded object's MISP attribute number `index`, without UUID, to_ids and timestamp. Valid until the next call. */
struct misp_written offer_attribute(struct offer *offer, size_t index);
/* Computes the verdicts on the values of the loaded object, which must be its newest version; offer_to_ids uses them to set the
   MISP flag to_ids. Returns the time, in seconds, at which the verdicts change just because time passes; 0: never. */
uint64_t offer_judge(struct offer *offer);
/* Returns the MISP flag to_ids for the attribute `index`: true if its verdict is "block", or if it came from MISP for detection and
   nothing speaks against any of its values. */
bool offer_to_ids(const struct offer *offer, size_t index);
/* Does the attribute `index` give the object's value number `value` to block lists? The second gives the kinds of all that it does,
   as bits of enum observable_kind. */
bool offer_blocks(const struct offer *offer, size_t index, size_t value);
unsigned offer_blocked_kinds(const struct offer *offer, size_t index);
bool offer_never_blocked(const struct offer *offer, size_t index); /* a value of the attribute is on a never-block list */

/* The MISP event to which a stored object belongs. */
struct offer_place {
    /* UUID, author and kind of the MISP event that the object belongs to; if a large event is split into parts, those of its first
       part */
    struct misp_head event;
    /* `first`: store position of the object's earliest version with the same label and group (never 0). `report`: store position of
       the STIX report from which the object's MISP event is made (0: none). */
    uint64_t first, report;
    unsigned passed; /* events of earlier reports that the object belongs to */
};
void offer_place(struct offer *offer, const struct misp_catalogue *catalogue, struct offer_place *out);
/* An object belongs to the event of each report that names it. Moves on to the next one; false: there is none. A new report has
   its objects compared with all their events, so only the oldest OFFER_REPORTS_MAX count. */
#define OFFER_REPORTS_MAX 16
bool offer_place_next(struct offer *offer, struct offer_place *place);
/* Finds the MISP event in which the MISP feed of Comity 0.2 listed the loaded object (offer->object). Do not call it for objects
   that were converted from MISP attributes. */
void offer_place_released(const struct offer *offer, struct misp_head *out);
/* The UUID that a part of the loaded object's original event has in `part`. */
void offer_original_name(const struct offer *offer, const struct misp_head *part, struct bytes given,
                         uint8_t out[static UUID_BYTES]);
/* Reads the file of the loaded object, if it has one that the reader may see; the caller frees it. */
struct bytes offer_file(struct offer *offer, struct file_content *file);

/* An event report's row has this in place of an object's UUID, so it comes after all attributes. */
extern const uint8_t OFFER_OF_REPORTS[UUID_BYTES];
bool offer_row_is_report(const struct misp_row *row);
/* Sets the attribute UUID and the MISP object UUID in `row`, for an attribute that is placed in `part`, one part of a MISP event
   that may be split. */
void offer_name(const struct offer *offer, const struct misp_written *attribute, const struct misp_head *part,
                struct misp_row *row);

#endif
