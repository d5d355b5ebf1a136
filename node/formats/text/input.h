/* input: what every reader of a format shares: the options of one run, its callbacks, and places in the input. */
#ifndef NODE_INPUT_H
#define NODE_INPUT_H

#include "gossip/records/item.h"
#include "gossip/records/marks.h"

#define INTAKE_AGENCY_BYTES 32
#define INTAKE_REASON_BYTES 256

/* The extension in which objects that came from MISP keep what STIX has no place for. */
#define MISP_EXTENSION "extension-definition--7b0d2f5e-4c1a-4f8e-9a63-5d2e8c7f1b04"

struct misp_event;
struct answer;
struct answers;
struct column_choices;
struct table;

enum intake_format { INTAKE_AUTO = 0, INTAKE_STIX = 1, INTAKE_LIST = 2, INTAKE_CSV = 3, INTAKE_MISP = 4 };
#define INTAKE_FORMAT_LAST INTAKE_MISP

/* Where in the input something stands. */
struct intake_place {
    uint64_t byte_offset; /* from 0, in the whole input */
    uint64_t line;        /* from 1 */
    uint64_t column;      /* from 1, in bytes; 0: the line says it all (lists, CSV) */
    uint64_t index;       /* object, list line or CSV row, from 1; 0 when it concerns the input as a whole */
    uint32_t source;      /* the caller's own: which of several inputs */
    struct bytes
        from; /* of a row that was exported from a node: the id of the object that had the value; until the return of `accept` */
    uint64_t shape; /* of a STIX object's text, by node/formats/json/jsonwalk.h; 0 when it was made here */
    bool generated; /* the object was made here from a list or CSV value: its id depends on agency, kind and value only, so
                             that an id which is known already means "nothing new", whatever its times say */
    /* The object was converted here from another format, whose timestamps cover more than this object. Its content therefore
       decides whether it is new. */
    bool converted;
};

/* A marking of one object that is not understood. */
struct intake_unsure {
    struct bytes name;   /* display name: a tag, "column: value", the name or text of a marking-definition */
    struct bytes id;     /* of the marking-definition; empty: it is none */
    struct bytes source; /* the object's creator: created_by_ref, a MISP event's organisation, or options->source */
};
#define INTAKE_UNSURE_MAX 8 /* told of one object */

struct intake_options {
    enum intake_format format;
    uint8_t agency_id[INTAKE_AGENCY_BYTES]; /* the publishing agency: the namespace of generated ids */
    uint64_t now_ms;                        /* created, modified and valid_from of generated objects */
    enum tlp tlp;                           /* from --tlp; the stricter of this and the object's own markings holds */
    const struct marks *marks;              /* from --pap and the like, borrowed; null: none. Likewise added to the object's own */
    size_t object_bytes_max;                /* 0: ITEM_TEXT_BYTES_MAX, which is also the most */
    const struct answers *answers;          /* the operator's definitions of markings, borrowed; null: none */
    struct bytes source;                    /* of objects that do not say who made them */
    const struct column_choices *columns;   /* the operator's choices for a table's columns, borrowed; null: none */

    void *context;
    /* One object. Everything is borrowed until the return. Anything but OK stops the intake, and feed or finish returns it. */
    enum err (*accept)(void *context, const struct item *item, const struct intake_place *place);
    /* One thing that was not taken, and why. `id` is the STIX id when it could be read, else null. Never null: reason. */
    void (*refuse)(void *context, const struct intake_place *place, const char *id, const char *reason);
    /* Called for an object that was not accepted because it has markings that are not understood. The arguments are valid during
       the call only. If null, the object goes to `accept`, and its marks record the unknown marking. */
    void (*unsure)(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                   size_t count);
    /* An answer was used for the object of this source that comes next to `accept` or `unsure`; may be null. */
    void (*answered)(void *context, const struct answer *answer, struct bytes source);
    /* Can there be objects in the input that refer to others by `object_refs`? Their label holds for those that have none, so that
       these wait for the end of the input. Asked at the first object without a label; null: there can. */
    bool (*containers)(void *context);
    /* A remark that refuses nothing (an unknown CSV column); may be null. */
    void (*note)(void *context, const struct intake_place *place, const char *text);
    /* How a table is read, before its first row; may be null. */
    void (*layout)(void *context, const struct table *table);
    /* So many things of one kind have no place in an object of ours and were left out (MISP); may be null. */
    void (*leave_out)(void *context, const struct intake_place *place, const char *reason, uint64_t count);
    /* The author withdrew what it may have published under this id before (MISP); may be null. */
    void (*withdraw)(void *context, const struct intake_place *place, const char *id);
    /* Asked of every MISP event before its attributes are taken; false refuses it, with the reason. Null: all are taken. */
    bool (*misp_judge)(void *context, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]);
    /* Has that event the time that it had when it was published? Then a distribution for nobody else is that of a copy, as exports
       write it, and no decision of its author: nothing is withdrawn because of it. Null: it has not. */
    bool (*misp_repeated)(void *context);
};

#endif
