/* requests_observed: values seen in this agency's own logs (node/engine/observed/retro.h), and the reliability of sources.
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(146, ASK_OBSERVED)
VERB(ASK_OBSERVED, "start", "observed start", TABLE(ask_observed_start), BY_LOGIN, 0, retro_ask_start) /* DONE [] */
VERB(ASK_OBSERVED, "stop", "observed stop", TABLE(ask_verb), BY_LOGIN, 0, retro_ask_stop)              /* DONE [] */
/* number: a day, counted from 1970. DONE [] */
VERB(ASK_OBSERVED, "erase", "observed erase", TABLE(ask_verb_number), BY_LOGIN, 0, retro_ask_erase)
/* document with purpose, window and days. */
VERB(ASK_OBSERVED, "show", "observed show", TABLE(ask_verb), BY_LOGIN, 0, retro_ask_show)
/* The values are the possible readings of one text. document {days, first, last, seen: in words, times: an estimate} */
VERB(ASK_OBSERVED, "look", "observed look", TABLE(ask_look), BY_LOGIN, 0, retro_ask_look)

/* The other verbs are for `comity match`. This one gets the key of a day (0: today). DONE told_observed_day */
VERB(ASK_OBSERVED, "begin", "match --remember", TABLE(ask_verb_number), BY_LOGIN, CHANGES, retro_ask_begin)
/* DONE [] once the fingerprints are on disk. */
VERB(ASK_OBSERVED, "put", "observed put", TABLE(ask_observed_put), BY_LOGIN, 0, retro_ask_put)
/* Gets the byte offset up to which a log was read before. DONE [at uint] */
VERB(ASK_OBSERVED, "place", "observed place", TABLE(ask_observed_place), BY_LOGIN, 0, retro_ask_place)
/* Stores that offset. DONE [] */
VERB(ASK_OBSERVED, "read", "observed read", TABLE(ask_observed_read), BY_LOGIN, 0, retro_ask_read)
/* Reports sightings of a value. DONE [objects uint: their authors get the sighting] */
VERB(ASK_OBSERVED, "tell", "match --tell", TABLE(ask_observed_tell), BY_LOGIN, 0, retro_ask_tell)

/* node/engine/sources/sources.h. document {sources: [{agency, confirmed, contradicted, ...}...]} */
REQUEST(147, ASK_SOURCES, "sources", TABLE(ask_nothing), BY_LOGIN, 0, sources_ask)

#elif !defined NODE_REQUESTS_OBSERVED_H
#define NODE_REQUESTS_OBSERVED_H

#include "node/control/bodies.h"
#include "node/formats/values/fingerprint.h"

struct ask_observed_start {
    struct bytes purpose;
    uint64_t days;
};
SCHEMA_FOR(ask_observed_start);

struct told_observed_day {
    uint64_t day;
    uint8_t key[FINGERPRINT_KEY_BYTES];
};
SCHEMA_FOR(told_observed_day);

/* fingerprints: 8 bytes each, in rising order; the last byte is the count. */
struct ask_observed_put {
    uint64_t day;
    struct bytes fingerprints;
};
SCHEMA_FOR(ask_observed_put);

/* start: a hash of the log's first bytes, which identifies the log. */
struct ask_observed_place {
    struct bytes start;
};
SCHEMA_FOR(ask_observed_place);

struct ask_observed_read {
    uint64_t day;
    struct bytes start;
    uint64_t at;
};
SCHEMA_FOR(ask_observed_read);

struct ask_observed_tell {
    struct observable value;
    uint64_t count; /* of log lines with the value */
};
SCHEMA_FOR(ask_observed_tell);

#endif
