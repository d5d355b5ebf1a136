/* misp_event: reads one event of the MISP core format (draft-dulaunoy-misp-core-format) from its JSON: the parts that a node needs,
   in the order of the text. Does not validate them. */
#ifndef NODE_MISP_EVENT_H
#define NODE_MISP_EVENT_H

#include "node/formats/text/arena.h"
#include "node/formats/json/jsonwalk.h"

#define MISP_ATTRIBUTES_MAX (1024 * 1024) /* of one event, those of its objects among them */
#define MISP_TAGS_MAX       (1024 * 1024) /* of one event, on itself and on attributes */

/* Scalars of the text, strings decoded, numbers and words as they stand; absent and null: empty. Strings that lie in the text itself
   are views of it: that is how their place is told. */
struct misp_span {
    size_t first, count;
};

struct misp_sighting {
    struct bytes uuid, type, date, source;
    struct bytes organisation, organisation_id, organisation_number; /* who reported it; a server may leave out each */
};

struct misp_attribute {
    struct bytes uuid, type, category, value, comment, timestamp, to_ids, deleted, distribution, first_seen, last_seen, relation,
        sharing_group, uncorrelated;
    struct misp_span tags, sightings;
    struct { /* of its event, which a search for attributes answers beside each of them */
        struct bytes uuid, info, distribution, date;
    } event;
    size_t object; /* from 1; 0: it stands in the event itself */
    size_t offset; /* in the text, of something in it; 0: not known */
};

struct misp_object {
    struct bytes uuid, name, meta_category, template_uuid, template_version, timestamp, deleted, distribution, comment, first_seen,
        last_seen, sharing_group, description;
    size_t attribute_count;
    struct misp_span tags;       /* of all in it; only some tools write them */
    struct misp_span references; /* once the event is read: those that are carried (misp_context.h) */
    bool taken;                  /* one of its attributes becomes an object; known only if the event has references */
};

/* From one object to another, or to an attribute. */
struct misp_reference {
    struct bytes target, type, deleted, uuid, comment;
    bool carried, to_object;
};

/* A tag that is `local`, or not `exportable`, never leaves the organisation that set it. */
struct misp_tag {
    struct bytes name, local, exportable;
    bool leaves;    /* it may be told to others */
    bool plain;     /* it is known to be no marking */
    size_t cluster; /* from 1, the one that it stands for, if that may go where the event goes; 0: none */
};

/* A cluster of a galaxy; the tag of the same name stands among the tags, too. */
struct misp_cluster {
    struct bytes tag_name, local, value, distribution, shipped;
    struct misp_span phases; /* of its kill chain */
    size_t galaxy;           /* from 1, the entry that tells of its galaxy; 0: this is one */
    bool stays;
};

/* Parts of an event that have no place in a node's objects and are only counted. */
enum misp_extra { MISP_PROPOSALS, MISP_REPORTS, MISP_REFERENCES, MISP_OPINIONS, MISP_EXTRA_COUNT };

struct misp_event {
    struct bytes uuid, info, date, timestamp, threat_level, analysis, distribution, published, extends, sharing_group;
    struct bytes uncorrelated;                /* disable_correlation */
    struct bytes group_name;                  /* of the sharing group */
    struct bytes organisation, creator;       /* names of the owner and of the creator (Orgc) */
    struct bytes organisation_id, creator_id; /* their UUIDs */
    struct bytes creator_number;              /* the creator's number at the server */
    struct bytes reports;                     /* the UUIDs of its reports, one after the other; only the own archive sets them */
    struct misp_span tags;
    size_t event_count; /* "Event" in the text; 0: the text is the event itself */
    size_t extras[MISP_EXTRA_COUNT];

    struct misp_attribute *attributes;
    struct misp_object *objects;
    struct misp_sighting *sightings;
    struct misp_tag *all_tags;
    struct misp_cluster *clusters;
    struct misp_reference *references;
    struct bytes *phases;
    size_t attribute_count, object_count, sighting_count, tag_count, cluster_count, reference_count, phase_count;
};

/* Is the sighting known to be by the event's creator? A server may hide who reported one. If the event names no creator either,
   as in a file that a script made, the two count as one. */
bool misp_event_by_creator(const struct misp_event *event, const struct misp_sighting *sighting);

struct misp_reader; /* reusable; one per thread */
struct misp_reader *misp_reader_new(void);
void misp_reader_free(struct misp_reader *reader);

/* Reads a whole JSON value: an event, {"Event": ...}, {"response": ...}. Views live as long as `text` and the next call. As jsonwalk_run;
   ERR_TOO_BIG with a reason beyond the bounds above. */
enum err misp_reader_run(struct misp_reader *reader, struct bytes text, struct jsonwalk_fault *fault) MUST_USE;
const struct misp_event *misp_reader_event(const struct misp_reader *reader);

#endif
