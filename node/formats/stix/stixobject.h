/* stixobject: the parts of one STIX object's JSON that a node needs, collected while jsonwalk reads it. Only their position is
   checked here. */
#ifndef NODE_STIXOBJECT_H
#define NODE_STIXOBJECT_H

#include "gossip/records/marks.h"
#include "node/formats/text/arena.h"
#include "node/formats/stix/references.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/text/memo.h"
#include "node/formats/markings/scheme.h"

enum stix_property {
    STIX_TYPE,
    STIX_ID,
    STIX_SPEC_VERSION,
    STIX_CREATED,
    STIX_MODIFIED,
    STIX_REVOKED,
    STIX_VALID_FROM,
    STIX_VALID_UNTIL,
    STIX_FIRST_SEEN,
    STIX_LAST_SEEN,
    STIX_FIRST_OBSERVED,
    STIX_LAST_OBSERVED,
    STIX_PUBLISHED,
    STIX_START_TIME,
    STIX_STOP_TIME,
    STIX_PATTERN,
    STIX_PATTERN_TYPE,
    STIX_VALUE,
    STIX_NAME,
    STIX_KEY,
    STIX_DEFINITION_TYPE,
    STIX_MARKING_REFS,
    STIX_GRANULAR_MARKINGS,
    STIX_HASHES,
    STIX_OBJECTS,
    STIX_DEFINITION,
    STIX_EXTENSIONS,
    STIX_LABELS,
    STIX_OPENCTI_DEFINITION,
    STIX_OBJECT_REFS,
    STIX_CREATED_BY,
    STIX_PROPERTY_COUNT
};

const char *stix_property_name(enum stix_property property);

enum stix_form { STIX_ABSENT, STIX_STRING, STIX_TRUE, STIX_FALSE, STIX_ARRAY, STIX_OBJECT, STIX_OTHER };

/* A property of the object itself; `text` of strings only. */
struct stix_value {
    enum stix_form form;
    struct bytes text;
};

/* A marking that is no TLP label, of the whole object or of a part. */
struct stix_marking {
    struct bytes id;
    struct bytes selector; /* the first one; empty: the whole object */
};
#define STIX_MARKINGS_MAX 64

#define STIX_WHERE_LEVELS (JSON_DEPTH_MAX + 1)

struct stixobject {
    struct bytes text;   /* the object's JSON */
    struct arena *arena; /* decoded strings go there; views live as long as text and arena */
    struct item *item;   /* receives the observables of cyber observables and of observed-data's `objects` */
    bool observables_full, memory_short;
    bool is_object; /* the value is a JSON object at all */
    struct stix_value values[STIX_PROPERTY_COUNT];
    enum tlp tlp_object;       /* the strictest TLP of object_marking_refs */
    enum tlp tlp_granular;     /* and of granular_markings */
    struct bytes tlp_selector; /* the first part that it stands on */
    size_t marking_refs_at;    /* in the text, behind the key of object_marking_refs; 0: it has none, or an escaped one */
    size_t marking_count;
    bool markings_full;
    bool labelled;          /* some label, or property whose name says that it is a classification, names a level */
    enum tlp label_tlp;     /* the TLP level that they name */
    struct bytes label_bad; /* the first that follows a classification scheme and is not understood: "tlp:ex:chr", "x_pap: pink" */
    bool extended;          /* our extension is there */
    struct bytes marking_bad; /* the first marking reference that is no marking-definition id */
    bool marking_malformed;   /* a marking is of the wrong JSON form */
    enum tlp tlp_defined;     /* of a marking-definition: the label it carries, in either form */
    bool tlp_defined_bad;     /* it carries one that is none */
    struct bytes statement;   /* of a marking-definition: the text for people */
    bool tlp_extended;        /* in the extension of TLP 2.0: a `definition` with a tlp may be an IEP policy */

    struct stix_marking markings[STIX_MARKINGS_MAX]; /* not TLP, by id */
    struct marks label_marks;                        /* if labelled */
    struct buf refs;                /* keys (container_labels.h) of its object_refs, 8 bytes each; freed by stixobject_free */
    struct memo names, free_labels; /* enum scheme_name of properties; labels that follow no scheme */

    struct buf references; /* all its references (references_list_add); freed by stixobject_free */

    /* Walking state. */
    struct references_walk references_walk;
    size_t depth;
    uint8_t where[STIX_WHERE_LEVELS];
    int pending;                                                  /* the value expected after the key */
    struct bytes pending_name;                                    /* of a hash */
    struct stix_value part_type, part_value, part_name, part_key; /* of an object inside observed-data */
    struct stixnaming {        /* of a property whose name says that it is a classification (stixnaming.c) */
        enum scheme_name name; /* the scheme that the name indicates; SCHEME_NAME_NONE: none */
        struct bytes key;
        size_t depth;    /* of the container that is its value; 0: it is of the next value only */
        bool closed;     /* nothing in that container is a classification */
        bool object;     /* there are objects in it: one text of them is the level */
        bool good, text; /* something in it was understood; there was some text */
    } naming;
    bool granular_marked, granular_selected;
    struct bytes granular_id, granular_selector; /* of the granular marking under way; the id of no TLP label */
    enum tlp granular_tlp;
};

/* For jsonwalk_run, whose context is the stixobject. */
extern const struct jsonwalk_events stixobject_events;

/* Ready for the next object. The item's observables are emptied. */
void stixobject_init(struct stixobject *object, struct bytes text, struct arena *arena, struct item *item);

void stixobject_free(struct stixobject *object);

/* A string that outlives the event. */
struct bytes stixobject_hold(struct stixobject *object, struct bytes value);
/* The whole object carries this marking, by its id. */
void stixobject_marking(struct stixobject *object, struct bytes id);

/* Appends an observable to the item; full is noted, not an error. */
void stixobject_observe(struct stixobject *object, struct observable observable);
/* The same for what `text` was read as; and the form under which older versions look for it. */
void stixobject_observe_text(struct stixobject *object, struct observable now, enum observable_kind kind, struct bytes text);

/* The observables that a cyber observable's own value, name or key stand for. */
void stixobject_observe_part(struct stixobject *object, struct stix_value type, struct stix_value value, struct stix_value name,
                             struct stix_value key);

#endif
