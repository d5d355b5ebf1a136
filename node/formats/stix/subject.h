/* subject: what a dossier can be about: a report, a MISP event, an actor, a campaign, malware, a technique. Reads its title and
   names from an object, and makes the terms under which the store's index finds it. Stored indexes depend on these terms. Pure.

   node/apps/console/dossier/ gathers and merges a dossier, by the requests of node/apps/console/engine/dossiers/. */
#ifndef NODE_SUBJECT_H
#define NODE_SUBJECT_H

#include "node/formats/json/jsontree.h"
#include "node/formats/stix/references.h"

enum subject_class {
    SUBJECT_NONE,
    /* a report, a grouping or a MISP event: these contain their parts, while other subjects are linked to theirs by
       relationships */
    SUBJECT_REPORT,
    SUBJECT_ACTOR,
    SUBJECT_CAMPAIGN, /* a campaign or an incident */
    SUBJECT_MALWARE,  /* malware or a tool */
    SUBJECT_TECHNIQUE,
    SUBJECT_OTHER, /* infrastructure, a vulnerability, a course of action */
    SUBJECT_CLASSES
};
#define SUBJECT_EVENT_TYPE     "x-misp-event"
#define SUBJECT_CLUSTER_SOURCE "misp-galaxy" /* of the external reference with a cluster's UUID */
enum subject_class subject_class_of(struct bytes type);
const char *subject_class_name(enum subject_class class); /* "report", "actor", ...; "" for SUBJECT_NONE */
enum subject_class subject_class_named(struct bytes name);
bool subject_is_remark(struct bytes type); /* a note, an opinion or a sighting */
/* Does a dossier list the item among its indicators? */
bool subject_is_indicator(const struct item *item);

/* A MISP event has no object of its own: each of its attributes stands for it. Views point into the tree, the item and `room`. */
struct subject {
    enum subject_class class;
    struct bytes type, id, title;
    struct bytes code; /* its number in ATT&CK, CAPEC or CVE; may be empty */
    uint32_t root;     /* the index of the object's root node in the parsed JSON tree */
    uint32_t event;    /* the index of the MISP event's node in the parsed JSON tree; 0: the object comes from no event */
    char room[sizeof REFERENCES_EVENT + UUID_CHARS];
};

/* Clears the tree and parses the item into it, whatever its class. False: the text is no JSON object, or memory ran out. */
bool subject_read(struct subject *out, struct jsontree *tree, const struct item *item) MUST_USE;

/* Visits the title, the code and the aliases. */
typedef void subject_visit(void *context, struct bytes text);
void subject_names(const struct subject *subject, const struct jsontree *tree, subject_visit *visit, void *context);

/* Visits the names and numbers in the galaxies' tags of an event's head, or in an attribute's own, if they are of this class
   (SUBJECT_NONE: of any). */
void subject_tagged(const struct subject *subject, const struct jsontree *tree, enum subject_class class, subject_visit *visit,
                    void *context);

/* Reads a tag of MISP's galaxies, such as misp-galaxy:mitre-attack-pattern="Phishing - T1566". SUBJECT_NONE: it names none. */
enum subject_class subject_of_tag(struct bytes tag, struct bytes *name, struct bytes *code);
/* The galaxy whose tags stand for objects of this STIX type in MISP; null: none. */
const char *subject_galaxy(struct bytes type);
/* Appends the subject's tag. Appends nothing if it has no galaxy, or no name that fits into MISP's 255 bytes. */
void subject_tag(struct buf *out, const struct subject *subject);

/* --- the index --- */

#define SUBJECT_TERM_BYTES  256
#define SUBJECT_WORDS_BYTES 1024
/* The terms of words and classes contain the number of the object's span of cursors. So a search can begin with the newest
   objects, and reads a bounded number of cursors at a time. */
#define SUBJECT_SPAN 16384

/* Each of these returns a view into `room`. Case and punctuation do not count. A name without a letter or digit has no term. */
struct bytes subject_name_term(char room[static SUBJECT_TERM_BYTES], struct bytes name);
/* Of a MISP event's head or attribute that has a galaxy's tag with this name or number. */
struct bytes subject_tag_term(char room[static SUBJECT_TERM_BYTES], struct bytes name);
struct bytes subject_word_term(char room[static SUBJECT_TERM_BYTES], uint64_t span, struct bytes folded_word);
struct bytes subject_class_term(char room[static SUBJECT_TERM_BYTES], uint64_t span, enum subject_class class);
/* Visits the terms of the item at this cursor: its class, each word of its names and, except for an event, each whole name.
   `event_title` is that of property_event_names. False: out of memory. */
bool subject_terms(const struct item *item, uint64_t cursor, struct bytes event_title, subject_visit *visit,
                   void *context) MUST_USE;

#endif
