/* input: what every reader of a format shares: the options of one run, its callbacks, and places in the input. */
#ifndef NODE_INPUT_H
#define NODE_INPUT_H

#include "gossip/records/item.h"
#include "gossip/records/marks.h"

#define INTAKE_AGENCY_BYTES 32
#define INTAKE_REASON_BYTES 256

/* The extension in which objects that came from MISP keep the fields that STIX lacks. */
#define MISP_EXTENSION "extension-definition--7b0d2f5e-4c1a-4f8e-9a63-5d2e8c7f1b04"

struct misp_event;
struct answer;
struct answers;
struct column_choices;
struct table;

enum intake_format { INTAKE_AUTO = 0, INTAKE_STIX = 1, INTAKE_LIST = 2, INTAKE_CSV = 3, INTAKE_MISP = 4 };
#define INTAKE_FORMAT_LAST INTAKE_MISP

/* A position in the input. */
struct intake_place {
    uint64_t byte_offset; /* offset in the whole input, from 0 */
    uint64_t line;        /* line number, from 1 */
    uint64_t column;      /* column in bytes, from 1; 0: not given, as for lists and CSV */
    uint64_t index;       /* number of the object, list line or CSV row, from 1; 0: the input as a whole is meant */
    uint32_t source;      /* for the caller's use: which of several inputs */
    struct bytes from; /* for a row exported from a node: the id of the object that had the value; valid until `accept` returns */
    /* hash of the structure of a STIX object's text (node/formats/json/jsonwalk.h); 0 if it was generated here */
    uint64_t shape;
    bool generated; /* the object was made here from a list or CSV value: its id depends on agency, kind and value only, so
                             that an id which is known already means "nothing new", whatever its times say */
    /* The object was converted here from another format, whose timestamps cover more than this object. Its content therefore
       decides whether it is new. */
    bool converted;
};

/* A marking of one object that is not understood. */
struct intake_unsure {
    struct bytes name;   /* display name: a tag, "column: value", the name or text of a marking-definition */
    struct bytes id;     /* the id of its marking-definition; empty if it has none */
    struct bytes source; /* the object's creator: created_by_ref, a MISP event's organisation, or options->source */
};
#define INTAKE_UNSURE_MAX 8 /* the most unknown markings that are reported for one object */

struct intake_options {
    enum intake_format format;
    uint8_t agency_id[INTAKE_AGENCY_BYTES]; /* the publishing agency: the namespace of generated ids */
    uint64_t now_ms;                        /* the current time, used as created, modified and valid_from of generated objects */
    enum tlp tlp;                           /* from --tlp; the stricter of this and the object's own markings applies */
    /* markings from --pap and similar options, added to each object's own; not owned; null: none */
    const struct marks *marks;
    /* size limit of one object; 0: ITEM_TEXT_BYTES_MAX, which is also the highest allowed */
    size_t object_bytes_max;
    const struct answers *answers;        /* the operator's definitions of markings, borrowed; null: none */
    struct bytes source;                  /* the creator of objects that do not name one */
    const struct column_choices *columns; /* the operator's choices for a table's columns, borrowed; null: none */

    void *context;
    /* Called for each object. The arguments are valid only during the call. Any result but OK stops the intake, and feed or finish
       returns it. */
    enum err (*accept)(void *context, const struct item *item, const struct intake_place *place);
    /* Called for each refusal. `id` is the STIX id if it could be read, else null. `reason` is never null. */
    void (*refuse)(void *context, const struct intake_place *place, const char *id, const char *reason);
    /* Called for an object that was not accepted because it has markings that are not understood. The arguments are valid during
       the call only. If null, the object goes to `accept`, and its marks record the unknown marking. */
    void (*unsure)(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                   size_t count);
    /* Called when one of the operator's definitions of markings is used for the object that goes to `accept` or `unsure` next; may
       be null. */
    void (*answered)(void *context, const struct answer *answer, struct bytes source);
    /* Asks whether the input may have objects that contain others by `object_refs`. Unlabelled objects inherit their label, and so
       must wait for the end of the input. Called at the first unlabelled object; null means yes. */
    bool (*containers)(void *context);
    /* Called with a warning that refuses nothing, such as an unknown CSV column; may be null. */
    void (*note)(void *context, const struct intake_place *place, const char *text);
    /* Reports how a table is read, before its first row; may be null. */
    void (*layout)(void *context, const struct table *table);
    /* Reports how many things of one kind were left out because STIX has no place for them (MISP); may be null. */
    void (*leave_out)(void *context, const struct intake_place *place, const char *reason, uint64_t count);
    /* Called with the id of an object that the author has withdrawn, and may have published before (MISP); may be null. */
    void (*withdraw)(void *context, const struct intake_place *place, const char *id);
    /* Called for every MISP event before its attributes are read; false refuses it, with the reason. Null: all are accepted. */
    bool (*misp_judge)(void *context, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]);
    /* Asks whether the event's timestamp is unchanged since it was published. If so, a distribution of "your organisation only"
       comes from an exported copy and is not the author's decision, so nothing is withdrawn for it. Null means no. */
    bool (*misp_repeated)(void *context);
};

#endif
