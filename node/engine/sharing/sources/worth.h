/* worth: what a feed or partner has brought to this agency. It is counted with the sources' reliability (sources.h), for each label
   likewise, and changes no score.

   What only one source had, or had first, comes from the votes, which in a large store are a sample. What was seen or false here
   is rare, so it is counted exactly: from this agency's sightings and its remembered logs, for every source of the value. */
#ifndef NODE_WORTH_H
#define NODE_WORTH_H

#include "node/assess/rating.h"
#include "node/base/hashtable.h"
#include "node/engine/sharing/sources/sources.h"

/* One agency's vote on one value. */
struct word {
    uint64_t value; /* hash of the value */
    /* the cursor and time of the object that reports the value; cursor 0: the vote does not come from a report */
    uint64_t cursor, stated_ms;
    uint32_t source;
    /* yes: the vote says that the value is malicious. passed_on: the report is part of a list that was copied from another agency,
       judging only by the objects up to the label for which reliability is being estimated */
    bool yes, passed_on;
    /* Reliability is estimated separately for each label. This is the lowest label whose estimate may use the vote: the label of
       the vote's object, or SOURCES_ALL if only the estimate from all objects may use it. */
    uint8_t level;
};

static inline bool word_reports(const struct word *word, unsigned level) { return word->cursor != 0 && word->level <= level; }

/* Of one scan, by source and level. Zero-initialise. */
struct worth_tally {
    struct worth_count {
        uint64_t began; /* the cursor of its first report; 0: there is none */
        uint64_t seen, wrong;
    } counts[RATING_SOURCES_MAX][SOURCES_ALL + 1];
    struct hashtable observed, counted; /* the ids of indicators that met the logs; the values in `seen` and `wrong` */
};

void worth_begin(struct engine *engine, struct worth_tally *tally);
/* Call with each report, in the order of arrival. `sighted`: it may have sightings. Views of the store end, and those of a walk
   stay. */
void worth_hear(struct engine *engine, struct worth_tally *tally, const struct object_view *view, unsigned level, bool sighted);
/* Sets each record's worth. `words` are sorted by value and source, and have one value of `sample`. */
void worth_count(struct source_record *records, size_t record_count, const struct worth_tally *tally, const struct word *words,
                 size_t word_count, unsigned level, uint64_t sample);
void worth_free(struct worth_tally *tally);
/* Changes when an indicator has met the logs. */
uint64_t worth_stamp(const struct engine *engine);

#endif
