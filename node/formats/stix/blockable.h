/* blockable: finds the values that an object asks its readers to block, and for which period. The object's text decides, because
   that is what people read. The list of values that travels with the item (gossip/records/item.h) is only the author's claim, and
   this node may have removed some. A value is to be blocked only if it is in both the text and that list. Pure. The caller walks
   the text (jsonwalk.h) and passes the JSON events to this module. */
#ifndef NODE_BLOCKABLE_H
#define NODE_BLOCKABLE_H

#include "gossip/records/item.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/stix/paired.h"
#include "node/formats/values/tlsprint.h"

enum blockable_answer {
    BLOCKABLE_NOTHING, /* the object is not an indicator */
    /* the indicator's values (the member `named` of struct blockable) may be blocked, during the period from its from_ms to its
       until_ms */
    BLOCKABLE_VALUES,
    BLOCKABLE_REVOKED,
    BLOCKABLE_BENIGN, /* block nothing: the indicator's indicator_types or one of its labels marks it as benign */
    BLOCKABLE_TOLD,   /* block nothing: the indicator has MISP's to_ids or OpenCTI's detection off, so it is for information only */
    /* The pattern's values are combined by AND or FOLLOWEDBY (conjuncts.h), negated, or must repeat, so no value may be blocked
       alone. */
    BLOCKABLE_JOINED,
    /* The pattern describes values without naming one (LIKE, MATCHES, ...), or is not a STIX pattern. */
    BLOCKABLE_FORM,
    BLOCKABLE_BROKEN /* block nothing: the indicator's pattern or its timestamps are invalid */
};

struct blockable {
    enum blockable_answer answer;
    /* no value of the pattern may be blocked alone, because the values are negated, must repeat, or are combined by AND or
       FOLLOWEDBY; set even if `answer` gives another reason than BLOCKABLE_JOINED */
    bool joined;
    /* the indicator is marked as benign, or MISP's to_ids is off; this flag is set even if the member `answer` gives another
       result */
    bool harmless;
    uint64_t from_ms, until_ms; /* the period of blocking in wall time, excluding until_ms; until_ms 0: no end */
    /* number of values that the pattern asks to block but that are missing from the item's list of values */
    size_t missing;
    uint64_t named[(ITEM_OBSERVABLES_MAX + 63) / 64]; /* a bit for each of the item's observables, set if it is to be blocked */
    /* for each of the item's observables, the kind of TLS fingerprint (enum tlsprint) that the pattern says it is */
    uint8_t prints[ITEM_OBSERVABLES_MAX];
    struct paired pair; /* with BLOCKABLE_JOINED: the pattern, if it is a pair */
};

static inline bool blockable_names(const struct blockable *blockable, size_t index) {
    return blockable->answer == BLOCKABLE_VALUES && (blockable->named[index / 64] >> index % 64 & 1) != 0;
}

/* Does the indicator call its values harmless? For a caller that does not walk the text. */
bool blockable_benign(struct bytes text);

/* the state for finding what an object asks to block; reusable for many objects; use one per thread */
struct blockable_reader;
/* creates the reusable state for finding which values an object asks to block; null if out of memory */
struct blockable_reader *blockable_reader_new(void);
void blockable_reader_free(struct blockable_reader *reader); /* frees the reader; accepts null */

/* Begins finding the values that `item` asks to block; the result goes to `out`. Call it before walking the item's JSON text. The
   item's observables must be sorted. */
void blockable_begin(struct blockable_reader *reader, const struct item *item, struct blockable *out);
void blockable_open(struct blockable_reader *reader, bool object);
void blockable_close(struct blockable_reader *reader);
void blockable_key(struct blockable_reader *reader, struct bytes key);
void blockable_string(struct blockable_reader *reader, struct bytes value);
void blockable_scalar(struct blockable_reader *reader, enum jsonwalk_scalar scalar, struct bytes number);
/* Completes the result, the values that the object asks to block. Call it after the object's whole JSON text was walked. */
void blockable_end(struct blockable_reader *reader);

#endif
