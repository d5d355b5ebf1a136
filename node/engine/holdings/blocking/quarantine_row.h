/* quarantine_row: the stored form of one quarantine entry. Pure. */
#ifndef NODE_QUARANTINE_ROW_H
#define NODE_QUARANTINE_ROW_H

#include "crypto/agency.h"
#include "gossip/records/item.h"
#include "gossip/codec/schema.h"
#include "node/control/secrecy.h"

/* maximum size of the flagged value in a quarantine entry; longer values get no entry of their own, but share one */
#define QUARANTINE_VALUE_BYTES_MAX 255
#define QUARANTINE_LIST_BYTES_MAX  64

/* Why a quarantine entry holds objects back. These numbers are stored on disk, so they must not change. */
enum quarantine_reason {
    QUARANTINE_JUMP = 1,      /* the agency suddenly publishes far more values in a day than it ever did */
    QUARANTINE_FLAGGED = 2,   /* a list flags the value for a person's review, for example because it is a popular name */
    QUARANTINE_SOURCES = 3,   /* reason for quarantine: fewer agencies report the value than the policy requires for blocking it */
    QUARANTINE_ERRORS = 4,    /* reason for quarantine: other agencies have shown many of this agency's reports to be false */
    QUARANTINE_PROFILE = 5,   /* blocking the value would cut off a name or address of this agency's profile */
    QUARANTINE_WIDE = 6,      /* the value is a network wider than /16, or /32 in IPv6 */
    QUARANTINE_SUSPENDED = 7, /* the indicators arrived while their author was suspended */
    QUARANTINE_REASON_END = 8
};
/* Does an entry with this reason hold single values? The others hold whole objects. */
static inline bool quarantine_by_value(enum quarantine_reason reason) {
    return reason == QUARANTINE_FLAGGED || reason == QUARANTINE_PROFILE || reason == QUARANTINE_WIDE;
}
/* Returns the name of a reason for quarantine, such as "jump"; null for an unknown number. */
const char *quarantine_reason_name(enum quarantine_reason reason);

/* A person's decision on a quarantine entry. These numbers are stored on disk, so they must not change. */
enum quarantine_state {
    QUARANTINE_WAITS = 1,
    QUARANTINE_REFUSED = 2,
    QUARANTINE_RELEASED = 3,
    QUARANTINE_ALWAYS = 4, /* permanent release: nothing from the entry's source is quarantined for the entry's reason any more */
    QUARANTINE_STATE_END = 5
};
/* Returns the name of a quarantine entry's state: "waits", "refused", "released" or "always"; null for an unknown number. */
const char *quarantine_state_name(enum quarantine_state state);

/* Most combinations of label and group by which a quarantine entry's objects are counted (quarantine_matters.c). Further ones are
   merged into the last. */
#define QUARANTINE_PARTS_MAX 16
struct quarantine_part {
    struct secrecy source;
    uint64_t objects;
};
struct quarantine_census {
    /* the quarantine entry's objects at the store positions from `from` to before `at` have been counted; `from` 0: counting must
       start again */
    uint64_t from, at;
    /* the value of engine->facts_changes (a counter of changes to the policy's inputs) when the count began; if that has changed,
       the count starts again */
    uint64_t facts;
    struct quarantine_part parts[QUARANTINE_PARTS_MAX];
    size_t count;
};

struct quarantine_entry {
    uint32_t number;
    enum quarantine_reason reason;
    enum quarantine_state state;
    uint8_t agency_id[AGENCY_ID_BYTES]; /* the agency from which this node received the quarantined objects */
    uint64_t since_ms, decided_ms;
    uint64_t objects;     /* number of the entry's objects that are still stored */
    uint64_t first, last; /* cursors of the entry's first and last object; unrelated objects may lie between them */
    /* The next four fields are used only with QUARANTINE_JUMP and QUARANTINE_ERRORS. Days are counted from 1970. */
    /* QUARANTINE_JUMP: first and last day of the surge; QUARANTINE_ERRORS: the day on which the false reports arrived */
    uint32_t day, day_last;
    /* The meaning depends on the quarantine entry's reason. For a surge in volume (QUARANTINE_JUMP): a day, copied from
       volume.settled when the surge began; an object dated before that day is counted under its day of arrival, not under its own
       date. For false reports (QUARANTINE_ERRORS): the number of the agency's reports on `day`. */
    uint32_t settled;
    /* QUARANTINE_JUMP: the agency's number of values on a usual day; QUARANTINE_ERRORS: the number of false reports */
    uint32_t usual;
    /* If the quarantine entry is for a value (quarantine_by_value), `kind` and `value` give that value; kind 0 means that
       the entry covers all such values that have no entry of their own. If it is for false reports (QUARANTINE_ERRORS), `kind`
       is 0 and `value` holds the ids of the agencies that call the reports false. `list` names the never-block list that contains
       the values. */
    uint8_t kind, value_bytes;
    uint8_t value[QUARANTINE_VALUE_BYTES_MAX];
    char list[QUARANTINE_LIST_BYTES_MAX + 1];
    bool changed;                    /* in memory only: the entry differs from the copy on disk */
    struct quarantine_census census; /* the entry's objects, counted by label and group; in memory only */
};
SCHEMA_FOR(quarantine_entry);
static inline void quarantine_row_write(struct buf *out, const struct quarantine_entry *entry) {
    (void)quarantine_entry_write(out, entry);
}
static inline enum err quarantine_row_read(struct quarantine_entry *out, struct bytes value) {
    return quarantine_entry_read(out, value) ? OK : ERR_FORMAT;
}

#endif
