/* requests: values seen in this agency's own logs (engine/retro.h).
   node/control/requests.h explains the notation. */
#ifdef REQUEST

VERBS(146, ASK_OBSERVED)
/* Starts remembering the values seen in this agency's logs. Reply: empty. */
VERB(ASK_OBSERVED, "start", "observed start", TABLE(ask_observed_start), BY_LOGIN, 0, retro_ask_start)
/* Stops remembering the values seen in this agency's logs. Reply: empty. */
VERB(ASK_OBSERVED, "stop", "observed stop", TABLE(ask_verb), BY_LOGIN, 0, retro_ask_stop)
/* Erases the values seen in this agency's logs on one day; `number` counts days since 1970. Reply: empty. */
VERB(ASK_OBSERVED, "erase", "observed erase", TABLE(ask_verb_number), BY_LOGIN, 0, retro_ask_erase)
/* Shows what is remembered from this agency's logs. Reply: a document with the purpose, the time window and the days stored. */
VERB(ASK_OBSERVED, "show", "observed show", TABLE(ask_verb), BY_LOGIN, 0, retro_ask_show)
/* Was a value seen in this agency's logs? The request lists the possible readings of one text. Reply: a document {days, first,
   last, seen: in words, times: an estimate}. */
VERB(ASK_OBSERVED, "look", "observed look", TABLE(ask_look), BY_LOGIN, 0, retro_ask_look)

/* For `comity match`: gets the key with which the values seen on a day are hashed (day 0: today). Reply: struct
   told_observed_day. */
VERB(ASK_OBSERVED, "begin", "match --remember", TABLE(ask_verb_number), BY_LOGIN, CHANGES | IF_STOLEN(HARMLESS), retro_ask_begin)
/* Stores fingerprints (keyed hashes) of values seen in a log. Reply: empty, once they are on disk. */
VERB(ASK_OBSERVED, "put", "observed put", TABLE(ask_observed_put), BY_LOGIN, 0, retro_ask_put)
/* Gets the byte offset up to which earlier runs of `comity match --remember` have read a log file. Reply: [offset]. */
VERB(ASK_OBSERVED, "place", "observed place", TABLE(ask_observed_place), BY_LOGIN, 0, retro_ask_place)
/* Stores the byte offset up to which a log file has been read. Reply: empty. */
VERB(ASK_OBSERVED, "read", "observed read", TABLE(ask_observed_read), BY_LOGIN, 0, retro_ask_read)
/* Reports sightings of a value to the authors of the objects that contain it. Reply: [number of those objects]. */
VERB(ASK_OBSERVED, "tell", "match --tell", TABLE(ask_observed_tell), BY_LOGIN, DISCLOSES | OWN_ROW | IF_STOLEN(LISTED),
     retro_ask_tell)

#elif !defined NODE_LOGS_REQUESTS_H
#define NODE_LOGS_REQUESTS_H

#include "node/control/bodies.h"
#include "node/formats/values/fingerprint.h"

#define REQUEST_ROWS "node/apps/logs/requests.h"
#include "node/control/request_names.h"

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

/* The values seen on one day, as fingerprints of 8 bytes in ascending order. The last byte of each encodes how often the value was
   seen. */
struct ask_observed_put {
    uint64_t day;
    struct bytes fingerprints;
};
SCHEMA_FOR(ask_observed_put);

/* Identifies a log file by `start`, a hash of its first bytes. */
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
    uint64_t count; /* number of log lines that contain the value */
};
SCHEMA_FOR(ask_observed_tell);

#endif
