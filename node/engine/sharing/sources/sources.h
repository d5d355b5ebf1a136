/* sources: a report is worth what its author's earlier ones were. Say C confirms most of what B reports, and D only repeats B's
   list. Then A1 rates B higher for C's reports, and not for D's.

   This file: estimates how reliable the reporting agencies are: did independent agencies confirm or contradict their reports,
   and how many did they withdraw themselves? The rules are in node/assess/rating.h and copies.h.

   Whenever objects or sightings have arrived, the values that several agencies report are collected in the background, a few
   milliseconds at a time; for a large store, a sample of the values is enough. A thread computes the estimate. An orderly stop
   leaves it to the next start (node/engine/engine_handover.c); otherwise nothing is stored on disk.

   node/assess/conduct.h judges disputed reports. */
#ifndef NODE_SOURCES_H
#define NODE_SOURCES_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/state.h"
#include "gossip/policy/policy_facts.h"
#include "node/control/scope.h"

struct client;
struct engine;
struct evidence_told;
struct frame;
struct handover;
struct object_view;

struct source_record {
    uint8_t agency_id[AGENCY_ID_BYTES];
    uint64_t right, wrong; /* reports that independent sources confirmed, and contradicted */
    uint64_t taken_back;   /* reports that the source withdrew in the last month */
    unsigned trust;        /* the percentage with which the source's reports count in a score; 100 if nothing is known about it */
    /* Id of a cluster of sources that agree because they are not independent, and so count as one source; 0: in no cluster. */
    unsigned voice;
    /* weight, up to 1, of this source's votes when other sources' reports are judged; 0 until another source has confirmed one of
       its reports */
    double weight;
    /* Its values (worth.h): all, those that no other source had, those that it had before another, and those that were seen and
       false here. The first three are estimates if `sample` is above 1. */
    struct source_worth {
        uint64_t values, only, first, seen, wrong, sample;
    } worth;
};
/* For a document. `record` may be null. */
#define SOURCE_WORTH(record, member) ((record) ? (record)->worth.member : 0)
#define SOURCE_WORTH_KEYS(record)                                                                                                  \
    KEY("values", SOURCE_WORTH(record, values)), KEY("had_alone", SOURCE_WORTH(record, only)),                                     \
        KEY("had_first", SOURCE_WORTH(record, first)), KEY("seen_here", SOURCE_WORTH(record, seen)),                               \
        KEY("false_here", SOURCE_WORTH(record, wrong)), KEY("sample", SOURCE_WORTH(record, sample))

/* The reliability of sources is estimated separately for each TLP label, so that an estimate reveals nothing about objects that its
   reader may not see. A label's estimate uses the objects up to that label that are in no group and are not withheld by their
   marks. TLP_NONE selects an estimate from no objects; this constant selects the estimate from all objects. */
#define SOURCES_ALL (TLP_RED + 1)
/* The sources' reliability is estimated separately for each label, so that an estimate reveals nothing about stricter objects.
   Returns the level (a label, or SOURCES_ALL) of the estimate that a reader may see, given the reader's exit, labels (bits of enum
   tlp) and groups (null: all). */
unsigned sources_level(const struct engine *engine, enum policy_exit exit, unsigned labels, const struct scope *scope);
struct principal;
unsigned sources_level_of_principal(const struct engine *engine, const struct principal *principal); /* a login or a console user */

/* The agency's estimated reliability at this level (sources_level); null: nothing is known. Valid until the next round of the
   loop. */
const struct source_record *sources_record(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                                           unsigned level);

/* Fills `out` with the facts that affect an indicator's score: whether it is this agency's own, has only popular values, was
   renewed or was copied from another agency, when it was last sighted, and which agencies disagree. `level` (sources_level) limits
   the facts to what the reader may know. `out` points into `names`, which the caller frees. Reads no pages. */
void sources_evidence(struct engine *engine, const struct object_view *view, unsigned level, struct evidence_told *out,
                      struct buf *names);

/* Changes with whatever bears on scores, but for stored objects and the time. */
uint64_t sources_stamp(const struct engine *engine);

enum err sources_load(struct engine *engine);
void sources_free(struct engine *engine);
void sources_work(struct engine *engine);
void sources_outdated(struct engine *engine); /* the policy has changed: judge the sources again, even without new objects */
void sources_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);
/* For node/store/handover.h: the last estimate, and whether it is current. */
void sources_hand_over(const struct engine *engine, struct handover *handover);
bool sources_take_over(struct engine *engine, struct handover *handover) MUST_USE;
bool sources_busy(const struct engine *engine); /* is the estimating thread running? For tests */

/* Does the author mark the item as harmless (indicator_types, a label)? */
bool sources_harmless(const struct item *item);
/* Returns the agency's index in the current scan of all objects, or UINT32_MAX if there are too many agencies. For this folder
   only. */
uint32_t sources_number(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]);

/* Likewise: the lowest level whose estimate may use the object, which the scan then makes. */
unsigned sources_level_of(struct engine *engine, const struct object_view *view);

MODULE_LATE_STATE(sources);

#endif
