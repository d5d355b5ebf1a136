/* week: the model of ordinary life, in which no node fails and the mesh settles after every step. It shares no code with the
   engine.

   Agency a keeps five sources, and publishes each whole whenever it changes, as a timer would:

       event    a MISP event                     table    a CSV table
       feed     a MISP event, as editions        list     a list of values, as editions
       bundle   STIX, whose author dates every change

   It also corrects and recalls their entries, and readers pass them on. A history with such a source is judged by this model alone,
   so its other steps are those of groups and agreements, and `poll`. */
#ifndef TESTS_HISTORIES_WEEK_H
#define TESTS_HISTORIES_WEEK_H

#include "tests/world/histories/steps.h"

#define ENTRIES 4
enum source_kind { SOURCE_EVENT, SOURCE_FEED, SOURCE_BUNDLE, SOURCE_TABLE, SOURCE_LIST, SOURCES };

/* What a version of an entry says. */
struct wording {
    bool exists;
    unsigned edit, title, label;
    unsigned fix; /* the number of the correction that gave it its value; 0: it has the source's value */
};

struct week_entry {
    /* in the source */
    bool absent;
    unsigned edit;
    uint64_t edited_s;
    /* in the mesh */
    char id[48];           /* empty until a node has shown it */
    struct wording stands; /* the version that counts, or counted last */
    bool recalled;
    bool barred; /* a row that was recalled, also as the wrong version of a correction: no change brings it back */
    unsigned fixes;
    unsigned must;   /* agencies that show that version */
    unsigned may;    /* others that may show some version */
    unsigned passed; /* those of them to which a reader has passed one on */
    struct wording shown[SLOTS];
    unsigned polled[SLOTS]; /* a bit for each `fix` that the node's TAXII client has got */
};

struct week_source {
    unsigned to; /* 0: it is not published yet */
    unsigned label, title;
    uint64_t changed_s;
    struct week_entry entries[ENTRIES];
};

struct week {
    bool begun;
    struct week_source sources[SOURCES];
    char polled_until[SLOTS][64];
};

extern const enum how source_hows[SOURCES];
/* The entry's value, such as "s1e2f0.example"; valid until the next call. */
const char *week_value(unsigned source, unsigned entry, unsigned fix);
struct engine;
/* Can the node prove the object? (week_proof.c) */
bool week_proved(struct engine *engine, const char *id);
static inline bool source_is_misp(unsigned source) { return source <= SOURCE_FEED; }
static inline bool source_has_rows(unsigned source) { return source >= SOURCE_TABLE; }
static inline bool source_loses_entries(unsigned source) { return source_is_misp(source) || source == SOURCE_LIST; }

#endif
