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
    /* how far the agency agrees with the object, from 1 (strongly disagrees) to 5 (enum opinion); 0: it gave no opinion */
    uint64_t opinion;
};
struct sightings_told {
    uint64_t counts[SIGHTING_KINDS], agencies;
    struct schema_list by;
};
SCHEMA_FOR(sighter_told);
SCHEMA_FOR(sightings_told);

/* What the node knows about an object, beyond its text, that bears on the score of its values. */
struct evidence_told {
    bool own;                    /* this agency is the object's author */
    bool passed_on;              /* the object is part of a list that repeats what other agencies reported before */
    bool well_known;             /* all of the object's values are popular names or internet infrastructure */
    uint64_t renewed_ms;         /* when the author last renewed the object by publishing it again unchanged; 0: never */
    uint64_t sighted_ms;         /* the latest `last_seen` among the STIX sightings of the object; 0: there is none */
    struct schema_list doubters; /* names of the agencies whose STIX opinions strongly disagree with the object */
};
SCHEMA_FOR(evidence_told);

#define ANSWER_LINK_PREFIX "link:" /* in `via`, before the name of a one-way link; no agency's name has a colon */

/* The body of an ANSWER_OBJECT frame. The struct has two encodings: told_object, and told_counted, which adds the sightings and the
   author's reliability. */
struct told_object {
    uint64_t cursor;
    struct bytes author, agency_id; /* the local name (petname) of the agency that authored the object, and that agency's id */
    enum tlp tlp;
    uint64_t arrived_ms;
    struct bytes encoded; /* the item in its encoded form (gossip/records/item.h) */
    struct bytes via;     /* name of the agency that re-shared the object with us; null: it came from its author */
    struct sightings_told sightings;
    /* trust: the author's reliability in percent. voice: the number of the author's faction, whose members count as one source; 0:
       the author is independent. Nodes of the first release send neither. */
    unsigned trust, voice;
    struct object_verdict verdict;
    struct evidence_told evidence;
    struct schema_list status; /* of struct status_told */
    struct bytes standing;     /* of the author of an alert or a task: "expelled" or "suspended"; otherwise empty */
};
SCHEMA_FOR(told_object);
SCHEMA_AS(told_counted, told_object);

struct answer {
    uint64_t cursor;
    struct bytes author; /* the local name (petname) of the agency that authored the object */
    struct bytes agency_id;
    uint64_t arrived_ms;
    enum tlp tlp;
    struct item item;
    /* name of the agency that re-shared the object to this node; empty: the object's author published it to this node directly */
    struct bytes via;
    struct bytes link;     /* name of the one-way link by which it came; the author is then the outer node's word. Empty: none */
    struct bytes standing; /* as in struct told_object */
    bool counted;          /* the engine sent the object's sightings, so the member `sightings` is filled in */
    struct sightings_told sightings;
    enum sightings_to sightings_to; /* who may learn of sightings of the object, as set by its author */
    /* trust: the author's reliability in percent (100 if the engine sent none). voice: the number of the author's faction, whose
       members count as one source; 0: the author is independent, or the engine sent none. */
    unsigned trust, voice;
    struct object_verdict verdict; /* for an indicator: its verdict for the principal that asked; zero: the engine sent none */
    /* facts beyond the object's text that affect the score of its values, such as when it was last renewed or sighted; all zero
       unless the field `counted` is set */
    struct evidence_told evidence;
    struct schema_list status; /* of a person's record or an alert: struct status_told (status_told.h); only if `counted` */
    /* the indicator's pattern joins values by AND or FOLLOWEDBY, or has a negation, so no single value of it indicates a threat */
    bool conjunction;
    struct blockable blockable;    /* the values that the object asks its readers to block */
    struct markrefs_places places; /* where in the object's JSON text its TLP markings stand */
    bool named;                    /* the text has a member `name` */
    const char *problem;           /* description of what is wrong with the object's JSON text; null: nothing */
};

/* The state for decoding the objects that the engine sends, one after another; keep one reader for a whole command. */
struct answer_reader {
    struct jsonwalk *walk;
    struct blockable_reader *blockable;
    struct answer answer; /* the answer read last; points into that frame's body */
};

/* Prepares a reader for the objects that the engine sends. Fails only with ERR_MEMORY. Release with answer_reader_free. */
enum err answer_reader_init(struct answer_reader *reader);
void answer_reader_free(struct answer_reader *reader);

/* Decodes one object, the body of an ANSWER_OBJECT frame, into reader->answer, whose views point into the body. ERR_FORMAT: the
   body is not in the engine's format. */
enum err answer_read(struct answer_reader *reader, struct bytes body);

/* Like answer_read, which parses an object in the engine's reply, but for an object that is given in parts: its author, arrival
   time and encoded item. The object's sightings are then unknown. */
enum err answer_of_item(struct answer_reader *reader, uint64_t cursor, struct bytes author, enum tlp tlp, uint64_t arrived_ms,
                        struct bytes encoded);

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
/* Appends one line of JSON: {"author","agency","tlp","cursor","arrived","title","object"}, plus "alerts", "conditions", "via",
   "link", "sightings", "verdict", "verdict_reason" and "problem" if the answer has them. */
void answer_json(struct buf *out, const struct answer *answer);
/* Appends the object as several lines for a person to read. The block adds its cursor, and an empty line. */
void answer_facts(struct buf *out, const struct answer *answer);
void answer_block(struct buf *out, const struct answer *answer);

#endif
