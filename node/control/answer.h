/* answer: reads, checks and prints one object as the engine sends it (FRAME_ANSWER_OBJECT). The object's text is untrusted: it is
   checked to be JSON before it goes into our output, and compared with the facts that were indexed with it. */
#ifndef NODE_ANSWER_H
#define NODE_ANSWER_H

#include "gossip/records/item.h"
#include "gossip/records/marks.h"
#include "gossip/codec/schema.h"
#include "gossip/statements/sighting.h"
#include "node/formats/stix/blockable.h"
#include "node/formats/markings/markrefs.h"
#include "node/assess/verdict.h"

/* Sightings of an object, as its readers reported them: sighter_told has one named agency's count of each kind of sighting, and
   sightings_told the totals. */
struct sighter_told {
    struct bytes name;
    uint64_t counts[SIGHTING_KINDS];
    uint64_t opinion; /* the agency's opinion of the object; 0: it gave none */
};
struct sightings_told {
    uint64_t counts[SIGHTING_KINDS], agencies;
    struct schema_list by;
};
SCHEMA_FOR(sighter_told);
SCHEMA_FOR(sightings_told);

/* What the node knows about an object, beyond its text, that bears on the score of its values. */
struct evidence_told {
    bool own;                    /* this agency is its author */
    bool passed_on;              /* it is part of a list that repeats what others reported before */
    bool well_known;             /* all its values are popular names or internet infrastructure */
    uint64_t renewed_ms;         /* when its author last said that it still lists it; 0: never */
    uint64_t sighted_ms;         /* the latest `last_seen` of the STIX sightings of it; 0: there is none */
    struct schema_list doubters; /* names of the agencies whose STIX opinions strongly disagree with it */
};
SCHEMA_FOR(evidence_told);

/* The body of ANSWER_OBJECT. It has two forms: told_object, and told_counted with sightings and the author's reliability. */
struct told_object {
    uint64_t cursor;
    struct bytes author, agency_id; /* the author's local name, and its id */
    enum tlp tlp;
    uint64_t arrived_ms;
    struct bytes encoded; /* the item in its encoded form (gossip/records/item.h) */
    struct bytes via;     /* name of the agency that re-shared the object with us; null: it came from its author */
    struct sightings_told sightings;
    /* trust: the author's reliability in percent. voice: a number shared by authors that count as one source; 0: independent. Nodes
       of the first release send neither. */
    unsigned trust, voice;
    struct object_verdict verdict;
    struct evidence_told evidence;
};
SCHEMA_FOR(told_object);
SCHEMA_AS(told_counted, told_object);

struct answer {
    uint64_t cursor;
    struct bytes author; /* the operator's name for the agency */
    struct bytes agency_id;
    uint64_t arrived_ms;
    enum tlp tlp;
    struct item item;
    struct bytes via; /* name of the agency that passed it on; empty: its author published it to this node */
    bool counted;     /* `sightings` is valid */
    struct sightings_told sightings;
    enum sightings_to sightings_to; /* who may learn of sightings of the object, as set by its author */
    /* trust: the author's reliability in percent (100 if not sent). voice: a number shared by authors that count as one source; 0:
       independent, or not sent. */
    unsigned trust, voice;
    struct object_verdict verdict; /* of an indicator, for the principal that asked; zero: the engine sent none */
    struct evidence_told evidence; /* zero unless `counted` */
    bool conjunction;              /* its pattern joins values by AND or FOLLOWEDBY, or negates: no value alone means anything */
    struct blockable blockable;    /* the values that the object asks its readers to block */
    struct markrefs_places places; /* where in the object's JSON text its TLP markings stand */
    const char *problem;           /* description of what is wrong with the object's JSON text; null: nothing */
};

/* Reads a series of answers; keep one reader for a whole command. */
struct answer_reader {
    struct jsonwalk *walk;
    struct blockable_reader *blockable;
    struct answer answer; /* the answer read last; points into that frame's body */
};

/* Fails only with ERR_MEMORY. Release with answer_reader_free. */
enum err answer_reader_init(struct answer_reader *reader) MUST_USE;
void answer_reader_free(struct answer_reader *reader);

/* Reads one body into reader->answer; the views live as long as the body. ERR_FORMAT: the body is not in the engine's format. */
enum err answer_read(struct answer_reader *reader, struct bytes body) MUST_USE;

/* Like answer_read for an object from another source, given as author, arrival time and encoded item. Sightings are unknown. */
enum err answer_of_item(struct answer_reader *reader, uint64_t cursor, struct bytes author, enum tlp tlp, uint64_t arrived_ms,
                        struct bytes encoded) MUST_USE;

/* Is the object's text JSON? */
bool answer_text_is_json(const struct answer *answer);

/* Appends the line "cursor TAB author TAB label TAB object". An object text that is not JSON is written as a JSON string. */
void answer_line(struct buf *out, const struct answer *answer);
/* Like answer_line, followed by a tab and the conditions of use, if the author set any. */
void answer_line_marked(struct buf *out, const struct answer *answer);
/* Appends only the object's conditions of use, on one line without a newline, safe for a terminal. Writes nothing if there are
   none. */
void answer_conditions(struct buf *out, const struct answer *answer);
/* Like answer_line, followed by a tab and the readers' sightings, if any are known: "seen 3, false-positive 0, expired 0 (by 1
   agency)". */
void answer_line_sighted(struct buf *out, const struct answer *answer);
/* Appends only the object's JSON, on one line, with the TLP label that applies to it in object_marking_refs. */
void answer_object(struct buf *out, const struct answer *answer);
/* Like answer_object, and notes in `seen` the marking-definitions that the object refers to. */
void answer_object_seen(struct buf *out, const struct answer *answer, struct markrefs_seen *seen);
/* Appends one line of JSON: {"author","agency","tlp","cursor","arrived","object"}, plus "conditions", "via", "sightings",
   "verdict", "verdict_reason" and "problem" if the answer has them. */
void answer_json(struct buf *out, const struct answer *answer);
/* Appends the object as several lines for a person to read. */
void answer_block(struct buf *out, const struct answer *answer);

#endif
