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

/* Readers' sightings of an object: the count of each kind, the number of agencies, and (struct sighter_told) the counts of each
   named agency. */
struct sighter_told {
    struct bytes name;
    uint64_t counts[SIGHTING_KINDS];
    uint64_t opinion; /* 0: none */
};
struct sightings_told {
    uint64_t counts[SIGHTING_KINDS], agencies;
    struct schema_list by;
};
SCHEMA_FOR(sighter_told);
SCHEMA_FOR(sightings_told);

/* The body of ANSWER_OBJECT. It has two forms: told_object, and told_counted with sightings and the author's reliability. */
struct told_object {
    uint64_t cursor;
    struct bytes author, agency_id; /* the author's local name, and its id */
    enum tlp tlp;
    uint64_t arrived_ms;
    struct bytes encoded; /* the item */
    struct bytes via;     /* the name of the agency that passed it on; no data: none did */
    struct sightings_told sightings;
    unsigned trust, voice; /* node/engine/sources/sources.h; the first release sends neither */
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
    enum sightings_to sightings_to; /* as its author marked it */
    unsigned trust, voice;          /* of its author: node/engine/sources/sources.h; 100 and 0 if not sent */
    bool conjunction;               /* its pattern joins values by AND or FOLLOWEDBY, or negates: no value alone means anything */
    struct blockable blockable;     /* the values that it asks to block */
    struct markrefs_places places;  /* where its label is written */
    const char *problem;            /* the defect in the author's text; null: none */
};

/* Reads a series of answers; keep one reader for a whole command. */
struct answer_reader {
    struct jsonwalk *walk;
    struct blockable_reader *blockable;
    struct answer answer; /* views into the last body */
};

/* ERR_MEMORY. Release with answer_reader_free. */
enum err answer_reader_init(struct answer_reader *reader) MUST_USE;
void answer_reader_free(struct answer_reader *reader);

/* Reads one body into reader->answer; the views live as long as the body. ERR_FORMAT: the body is not in the engine's format. */
enum err answer_read(struct answer_reader *reader, struct bytes body) MUST_USE;

/* Like answer_read for an object from another source, given as author, arrival time and encoded item. Sightings are unknown. */
enum err answer_of_item(struct answer_reader *reader, uint64_t cursor, struct bytes author, enum tlp tlp, uint64_t arrived_ms,
                        struct bytes encoded) MUST_USE;

/* Is the object's text JSON? */
bool answer_text_is_json(const struct answer *answer);

/* "cursor TAB author TAB label TAB object". Text that is not JSON is written as a JSON string. */
void answer_line(struct buf *out, const struct answer *answer);
/* Like answer_line, followed by a tab and the conditions of use, if the author set any. */
void answer_line_marked(struct buf *out, const struct answer *answer);
/* Only the conditions, on one line without a newline, safe for a terminal. Writes nothing if there are none. */
void answer_conditions(struct buf *out, const struct answer *answer);
/* Like answer_line, followed by a tab and the readers' sightings, if any are known: "seen 3, false-positive 0, expired 0 (by 1
   agency)". */
void answer_line_sighted(struct buf *out, const struct answer *answer);
/* The object alone, on one line, with its effective label in its object_marking_refs. */
void answer_object(struct buf *out, const struct answer *answer);
/* Like answer_object, and notes in `seen` the marking-definitions that the object refers to. */
void answer_object_seen(struct buf *out, const struct answer *answer, struct markrefs_seen *seen);
/* {"author","agency","tlp","cursor","arrived","object"} and a line end; "conditions", "via", "sightings" and "problem" too where
   there are any. */
void answer_json(struct buf *out, const struct answer *answer);
/* A human-readable block of lines. */
void answer_block(struct buf *out, const struct answer *answer);

#endif
