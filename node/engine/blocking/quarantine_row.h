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

/* Most combinations of label and group by which a quarantine entry's objects are counted (quarantine_matters.c). Further ones are
   merged into the last. */
#define QUARANTINE_PARTS_MAX 16
struct quarantine_part {
    struct secrecy source;
    uint64_t objects;
};
struct quarantine_census {
    uint64_t from, at; /* the range of cursors counted so far, excluding `at`; `from` 0: counting must start again */
    uint64_t facts;    /* engine->facts_changes when the count began; if it differs, the count starts again */
    struct quarantine_part parts[QUARANTINE_PARTS_MAX];
    size_t count;
};

struct quarantine_entry {
    uint32_t number;
    enum quarantine_reason reason;
    enum quarantine_state state;
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the agency that published the objects to this node */
    uint64_t since_ms, decided_ms;
    uint64_t objects;     /* number of the entry's objects that are still stored */
    uint64_t first, last; /* cursors of the entry's first and last object; unrelated objects may lie between them */
    /* The next four fields are used only with QUARANTINE_JUMP and QUARANTINE_ERRORS. Days are counted from 1970. */
    /* QUARANTINE_JUMP: first and last day of the surge; QUARANTINE_ERRORS: the day on which the false reports arrived */
    uint32_t day, day_last;
    /* QUARANTINE_JUMP: the volume's `settled` when the surge began, for volume_day_of; QUARANTINE_ERRORS: number of reports on
       `day` */
    uint32_t settled;
    /* QUARANTINE_JUMP: the agency's number of values on a usual day; QUARANTINE_ERRORS: the number of false reports */
    uint32_t usual;
    /* With QUARANTINE_FLAGGED, `kind` and `value` are the flagged value (kind 0: all values without their own entry). With
       QUARANTINE_ERRORS, `kind` is 0 and `value` holds the ids of the agencies that call the reports false. `list` names the list
       that contains the values. */
    uint8_t kind, value_bytes;
    uint8_t value[QUARANTINE_VALUE_BYTES_MAX];
    char list[QUARANTINE_LIST_BYTES_MAX + 1];
    bool changed;                    /* in memory only: the entry differs from the copy on disk */
    struct quarantine_census census; /* the entry's objects, counted by label and group; in memory only */
};
SCHEMA_FOR(quarantine_entry);
static inline void quarantine_row_write(struct buf *out, const struct quarantine_entry *entry) {
    quarantine_entry_write(out, entry);
}
MUST_USE static inline enum err quarantine_row_read(struct quarantine_entry *out, struct bytes value) {
    return quarantine_entry_read(out, value) ? OK : ERR_FORMAT;
}

#endif
