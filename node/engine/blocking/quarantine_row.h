/* quarantine_row: the stored form of one quarantine entry. Pure. */
#ifndef NODE_QUARANTINE_ROW_H
#define NODE_QUARANTINE_ROW_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "gossip/codec/schema.h"
#include "node/control/secrecy.h"

#define QUARANTINE_VALUE_BYTES_MAX 255 /* maximum size of an entry's value; longer values share an entry */
#define QUARANTINE_LIST_BYTES_MAX  64

/* The reason for an entry. The numbers are stored. */
enum quarantine_reason {
    QUARANTINE_JUMP = 1,    /* the source publishes more than it ever did */
    QUARANTINE_FLAGGED = 2, /* a list flags the value, for example a popular name */
    QUARANTINE_SOURCES = 3, /* too few agencies assert the value */
    QUARANTINE_ERRORS = 4,  /* others know that many of the source's reports are false */
    QUARANTINE_REASON_END = 5
};
/* "jump", "flagged", "sources", "errors"; null for an unknown number. */
const char *quarantine_reason_name(enum quarantine_reason reason);

/* The decision on an entry. The numbers are stored. */
enum quarantine_state {
    QUARANTINE_WAITS = 1,
    QUARANTINE_REFUSED = 2,
    QUARANTINE_RELEASED = 3,
    QUARANTINE_ALWAYS = 4, /* nothing from this source is held back for this reason any more */
    QUARANTINE_STATE_END = 5
};
/* "waits", "refused", "released", "always"; null for an unknown number. */
const char *quarantine_state_name(enum quarantine_state state);

/* An entry's objects, counted by their secrecy (quarantine_matters.c). Beyond this many parts, the last one is joined. */
#define QUARANTINE_PARTS_MAX 16
struct quarantine_part {
    struct secrecy source;
    uint64_t objects;
};
struct quarantine_census {
    uint64_t from, at; /* the cursors that were examined, excluding `at`; from 0: counting must start again */
    uint64_t facts;    /* the engine's facts_changes at the start */
    struct quarantine_part parts[QUARANTINE_PARTS_MAX];
    size_t count;
};

struct quarantine_entry {
    uint32_t number;
    enum quarantine_reason reason;
    enum quarantine_state state;
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the agency that published the objects to this node */
    uint64_t since_ms, decided_ms;
    uint64_t objects;     /* objects that are still stored */
    uint64_t first, last; /* their cursor range; it may include other objects */
    /* For jump and errors entries. Days are counted from 1970. */
    uint32_t day, day_last; /* jump: the days on which its objects count; errors: the day on which the reports arrived */
    uint32_t settled;       /* jump: the `settled` of that time, for volume_day_of; errors: the number of reports on that day */
    uint32_t usual;         /* jump: the values of a usual day; errors: the number of false reports */
    /* Flagged: the value that a list flags; kind 0: all values without their own entry. Errors (kind 0): the ids of the agencies
       that know the reports are false, and a list that contains such values. */
    uint8_t kind, value_bytes;
    uint8_t value[QUARANTINE_VALUE_BYTES_MAX];
    char list[QUARANTINE_LIST_BYTES_MAX + 1];
    bool changed;                    /* in memory only: the entry differs from the copy on disk */
    struct quarantine_census census; /* in memory only */
};
SCHEMA_FOR(quarantine_entry);
static inline void quarantine_row_write(struct buf *out, const struct quarantine_entry *entry) {
    quarantine_entry_write(out, entry);
}
MUST_USE static inline enum err quarantine_row_read(struct quarantine_entry *out, struct bytes value) {
    return quarantine_entry_read(out, value) ? OK : ERR_FORMAT;
}

#endif
