/* offer: one stored object as a reader of MISP events may have it: whether it is shown, in which event, and as which attributes.

   An object's event follows from the object and its author's log, so that two catalogues, or two nodes of an agency, give it the
   same UUIDs. The first of these that applies:
     - the MISP event that it was published from;
     - if release 0.2 stored it: that release's event for its author and label, where a subscribed MISP has it already;
     - a report of its author that names it, and whose markings are no stricter;
     - its publication, in runs of 1,000 objects; objects that were published one by one share an event for each day.
   A new version stays in the event of the first, unless its label or group differs. An event that has reached its size goes on in a
   further part. */
#ifndef NODE_MISP_OFFER_H
#define NODE_MISP_OFFER_H

#include "node/engine/blocking/verdicts.h"
#include "node/engine/misp/catalogue.h"
#include "node/export/misp_write.h"
#include "node/formats/stix/web_facts.h"

#define OFFER_EVENT_BYTES    (3u << 20)  /* of JSON, about 10,000 attributes; then an event goes on in its next part */
#define OFFER_ORIGINAL_BYTES (24u << 20) /* the same for an event that was published as such */
#define OFFER_BYTES_MAX      (30u << 20) /* nothing makes a part larger */

/* A stored object in memory of its own, so that other pages may be read meanwhile. */
struct offer_object {
    struct object_view view;
    struct buf copy;
};

/* Reads objects for one view. Large: allocate it with offer_new. */
struct offer {
    struct engine *engine;
    const struct misp_view *view;
    struct verdict_reader reader;
    struct offer_object object;
    const struct misp_back *back;          /* the attribute that `object` was made from; null: none */
    uint8_t reasons[ITEM_OBSERVABLES_MAX]; /* what `object` justifies for each of its values: enum verdict_reason */
    uint64_t shown;                        /* the cursor of `object`, if offer_shown_at has found it shown; else 0 */
    struct offer_object other;             /* a report, or another version */
    struct {
        uint64_t cursor; /* 0: none was read */
        bool usable;
    } report; /* the report in `other` */
    struct misp_back_reader *back_reader;
    struct web_facts_reader *facts_reader;
    struct buf value;
};

struct offer *offer_new(void); /* null without memory */
void offer_free(struct offer *offer);
/* Call in each round of the engine's loop, before the other functions. */
void offer_begin(struct offer *offer, struct engine *engine, const struct misp_view *view);

/* Reads the object at `cursor` into offer->object. False: there is none. */
bool offer_load(struct offer *offer, uint64_t cursor);
/* May the view see that object, and does it ask for it? If so, sets `back`. Other versions are not considered. */
bool offer_shown(struct offer *offer);
/* Both of these, once for all the values of an object. */
bool offer_shown_at(struct offer *offer, uint64_t cursor);
/* Reads the report at `cursor` into offer->other. False: it is no current report that the view may see. */
bool offer_report(struct offer *offer, uint64_t cursor);

/* For an object that is shown: its number of attributes, of which the view may not want all. */
size_t offer_count(const struct offer *offer);
bool offer_wanted(const struct offer *offer, size_t index);
/* That attribute, without UUID, to_ids and time. Valid until the next call. */
struct misp_written offer_attribute(struct offer *offer, size_t index);
/* Finds the verdicts of its newest version, for offer_blocks. Returns when time alone will change them, in seconds; 0: never. */
uint64_t offer_judge(struct offer *offer);
bool offer_blocks(const struct offer *offer, size_t index);        /* the attribute's to_ids */
bool offer_never_blocked(const struct offer *offer, size_t index); /* a value of the attribute is on a never-block list */

/* Where an object that is shown belongs. */
struct offer_place {
    struct misp_head event; /* UUID, author and kind of the event's first part */
    uint64_t first, report; /* as in struct misp_row, but `first` is never 0 */
};
void offer_place(struct offer *offer, const struct misp_catalogue *catalogue, struct offer_place *out);
/* The event in which release 0.2 had the object, unless that was a MISP attribute. */
void offer_place_released(const struct offer *offer, struct misp_head *out);
/* Sets the UUIDs of the row for an attribute in this part of its event. */
void offer_name(const struct offer *offer, const struct misp_written *attribute, const struct misp_head *part,
                struct misp_row *row);

#endif
