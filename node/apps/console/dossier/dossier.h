/* dossier: all that the node has about one report, MISP event, actor, campaign, malware or other object, merged across agencies.
   The console and `comity show` gather it from the engine in bounded requests, with their user's rights.

   The *heads* are the objects that the dossier is about: each agency's version, and for anything but a report also those with the
   same name or alias. The *parts* are what the heads list or are related to. Parts with one value, or one name, are merged. */
#ifndef NODE_DOSSIER_H
#define NODE_DOSSIER_H

#include "node/assess/verdict.h"
#include "node/client/link.h"
#include "node/formats/text/arena.h"

#define DOSSIER_ENTRIES_MAX 20000 /* objects; a larger dossier has the newest, and says that it is cut */
#define DOSSIER_HEADS_MAX   512   /* each report that the console's form writes has an object of its own for an actor */
#define DOSSIER_OBJECT_TYPE "x-misp-object"

/* In the order in which they are shown. */
enum dossier_section {
    DOSSIER_HEAD,
    DOSSIER_ACTOR,
    DOSSIER_CAMPAIGN,
    DOSSIER_MALWARE,
    DOSSIER_TECHNIQUE,
    DOSSIER_VALUE,
    DOSSIER_FILE,
    DOSSIER_OBJECT, /* an object of a MISP event, which holds attributes together */
    DOSSIER_OTHER,
    DOSSIER_REMARK,  /* a note, an opinion or a sighting */
    DOSSIER_REPORT,  /* a report that the dossier lists */
    DOSSIER_MENTION, /* a report that lists the dossier's subject */
    DOSSIER_RELATIONSHIP,
    DOSSIER_UNSHOWN, /* only leads to other objects */
    DOSSIER_SECTIONS
};
const char *dossier_section_name(enum dossier_section section);

/* What one agency says in one object, or in one of its tags. Views point into the dossier's arena. */
struct dossier_entry {
    enum dossier_section section;
    struct bytes id, type, title, author; /* `id` is empty for a tag, and for an object of a MISP event */
    struct bytes end;                     /* by which relationships name an entry without an id of its own */
    struct bytes key;                     /* entries of one section with one key are one part */
    /* the object's descriptive text: whole if the dossier is about this object, otherwise only its beginning */
    struct bytes text;
    struct bytes value;     /* the object's value, if it has exactly one */
    const char *kind;       /* the kind of the object's first value; "": it has no value */
    const char *value_kind; /* value_kind_of_item */
    /* for a technique: its number in a catalogue such as ATT&CK, and its tactics, separated by spaces */
    struct bytes code, tactics;
    struct bytes template;       /* of an object of a MISP event, such as "domain-ip"; its `code` is the template's category */
    struct bytes source, target; /* the ids that a relationship joins; its title is the verb */
    struct bytes json;           /* only for an object that the dossier is about: the object as answer_json writes it */
    enum tlp tlp;
    enum verdict_reason verdict;
    uint64_t cursor, modified_ms, seen, false_positive;
    bool own, revoked;
    bool in_object; /* it is an attribute of an object of a MISP event */
    /* After merging: the number of its part; of a relationship, also those of the parts at its ends. Part 0 is the subject. */
    size_t part, from, to;
};

struct dossier {
    struct dossier_entry *entries; /* after dossier_gather: heads first, and the entries of one part together */
    size_t count, capacity;
    struct arena arena;
    struct bytes title; /* empty if the subject has neither name nor value */
    uint64_t missing;   /* objects that it refers to, and that are not here or not for this user */
    bool cut;
};

/* Sends a request to the engine. False: it failed, and the caller knows why. */
typedef bool dossier_ask(void *context, const struct link_question *question);

/* Fills a zeroed dossier; release it with dossier_free in any case. ERR_NOT_FOUND, ERR_MEMORY; ERR_CLOSED: `ask` failed. */
enum err dossier_gather(struct dossier *out, struct bytes id, dossier_ask *ask, void *context);
void dossier_free(struct dossier *dossier);

/* The number of entries from `at` on that belong to one part. */
size_t dossier_part_size(const struct dossier *dossier, size_t at);

/* {title, type, id, cut, missing, heads: [...], parts: [...], relationships: [{from, verb, to, sources, text}...]} */
void dossier_json(struct buf *out, const struct dossier *dossier);
/* For people; safe for a terminal. */
void dossier_text(struct buf *out, const struct dossier *dossier);

#endif
