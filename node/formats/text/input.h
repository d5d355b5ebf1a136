/* input: what the readers of all input formats share: the options and callbacks of one import, and positions in the input. */
#ifndef NODE_INPUT_H
#define NODE_INPUT_H

#include "gossip/records/item.h"
#include "gossip/records/list_id.h"
#include "gossip/records/marks.h"

#define INTAKE_AGENCY_BYTES 32
#define INTAKE_REASON_BYTES 256

/* The extension in which objects that came from MISP keep the fields that STIX lacks. */
#define MISP_EXTENSION "extension-definition--7b0d2f5e-4c1a-4f8e-9a63-5d2e8c7f1b04"

/* The extension in which a person's identity keeps the fields that STIX lacks (person_record.h). */
#define PERSON_EXTENSION "extension-definition--c41e6b92-8d37-4a55-b0f3-6e19a7d2c580"

struct misp_event;
struct answer;
struct answers;
struct budget;
struct column_choices;
struct repeats;
struct survey;
struct table;

enum intake_format {
    INTAKE_AUTO = 0,
    INTAKE_STIX = 1,
    INTAKE_LIST = 2,
    INTAKE_CSV = 3,
    INTAKE_MISP = 4,
    INTAKE_YARA = 5,
    INTAKE_SIGMA = 6,
    INTAKE_SURICATA = 7,
    INTAKE_CSAF = 8
};
#define INTAKE_FORMAT_LAST INTAKE_CSAF

/* A position in the input. */
struct intake_place {
    uint64_t byte_offset; /* offset in the whole input, from 0 */
    uint64_t line;        /* line number, from 1 */
    uint64_t column;      /* column in bytes, from 1; 0: not given, as for lists and CSV */
    uint64_t index;       /* number of the object, list line or CSV row, from 1; 0: the input as a whole is meant */
    uint32_t sheet;       /* the number of a workbook's sheet, from 1, in which lines and offsets count; 0: no workbook */
    uint32_t source;      /* for the caller's use: the number of the input, if the caller reads several */
    /* for a CSV row that `comity export` wrote: the id of the object from which the row's value came; valid until the `accept`
       callback returns */
    struct bytes from;
    /* hash of the structure of a STIX object's text (node/formats/json/jsonwalk.h); 0 if it was generated here */
    uint64_t shape;
    /* the object's references (references_list_each), if `listed`; valid until the `accept` callback returns */
    struct bytes references;
    bool listed;
    /* the object was generated here from a value in a list or CSV file. Its id depends only on the agency and the value with its
       kind, so an object whose id is already stored is not new, whatever its timestamps say */
    bool generated;
    /* The object was converted here from another format, such as a MISP event, whose timestamps also change for reasons outside
       this object. So its content, not its timestamps, decides whether it is a new version. */
    bool converted;
    /* Of a refusal. Null: the entry is damaged. Otherwise such entries belong to a source's normal life, and an edition counts them
       as left out for this reason. */
    const char *sound;
    bool retracted; /* the sound entry says that its value is revoked, a false positive, allowed or over */
};

#define INTAKE_RETRACTED  "rows that are marked as no indicator, or whose time is over"
#define INTAKE_OTHER_KIND "entries of kinds that a list cannot have, such as file names, references or an ad blocker's other rules"

/* The place for the refusal of a sound entry. */
static inline struct intake_place intake_retracted(struct intake_place place) {
    place.sound = INTAKE_RETRACTED;
    place.retracted = true;
    return place;
}

static inline struct intake_place intake_other_kind(struct intake_place place) {
    place.sound = INTAKE_OTHER_KIND;
    return place;
}

/* A marking of one object that is not understood. */
struct intake_unsure {
    /* the unknown marking as it is shown to the user: a tag, "column: value", or the name or text of a marking-definition */
    struct bytes name;
    struct bytes id;     /* the id of the STIX marking-definition of the marking that is not understood; empty if there is none */
    struct bytes source; /* the object's creator: created_by_ref, a MISP event's organisation, or options->source */
};
#define INTAKE_UNSURE_MAX 8 /* the most unknown markings that are reported for one object */

struct intake_options {
    enum intake_format format;
    uint8_t agency_id[INTAKE_AGENCY_BYTES]; /* the publishing agency: the namespace of generated ids */
    uint64_t now_ms;                        /* the current time, used as created, modified and valid_from of generated objects */
    struct list_id list;                    /* generated objects get ids of their own in this list; zeros: none */
    bool edition;                           /* the input replaces that list */
    uint64_t valid_for_ms;                  /* generated indicators without an end get one so far ahead; 0: none */
    uint64_t since_ms;                      /* rows and objects that are dated before this are left out; 0: none is */
    /* the TLP label given with --tlp; each object gets the stricter of this label and its own */
    enum tlp tlp;
    /* markings from --pap and similar options, added to each object's own; not owned; null: none */
    const struct marks *marks;
    bool basis_yields, case_yields; /* that of `marks` is only a default: a STIX object's own takes its place */
    bool own_records;               /* the objects stay with this agency, so a table may have victims */
    /* size limit of one object; 0: ITEM_TEXT_BYTES_MAX, which is also the highest allowed */
    size_t object_bytes_max;
    const struct answers *answers;        /* the operator's definitions of markings, borrowed; null: none */
    struct bytes source;                  /* the creator of objects that do not name one */
    const struct column_choices *columns; /* the operator's choices for a table's columns, borrowed; null: none */
    /* what a first reading found out about the whole input (intake_survey), borrowed; null: each line is judged by itself */
    struct survey *survey;
    struct budget *budget; /* shared by all readings of the input; null: a file of rules gets the default one */
    /* set by the reader of workbooks: the sheet's number, and the values of all sheets so far */
    uint32_t sheet;
    struct repeats *repeats;

    void *context;
    /* Called for each object that is accepted from the input. The arguments are valid only during the call. Any result but OK stops
       the import, and intake_feed or intake_finish returns it. */
    enum err (*accept)(void *context, const struct item *item, const struct intake_place *place);
    /* Called for each refusal. `id` is the STIX id if it could be read, else null. `reason` is never null. */
    void (*refuse)(void *context, const struct intake_place *place, const char *id, const char *reason);
    /* Called for an object that was not accepted because it has markings that are not understood. The arguments are valid during
       the call only. If null, the object goes to `accept`, and its marks record the unknown marking. */
    void (*unsure)(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                   size_t count);
    /* Called when a marking that the operator has defined is applied to an object, before that object is passed to the `accept` or
       `unsure` callback; may be null. */
    void (*answered)(void *context, const struct answer *answer, struct bytes source);
    /* Asks the caller whether the input may have containers, such as reports, that name other objects in `object_refs`. An
       unlabelled object inherits its container's label, and so must wait for the end of the input. Called at the first unlabelled
       object; null means yes. */
    bool (*containers)(void *context);
    /* Called with a warning that refuses nothing, such as an unknown CSV column; may be null. */
    void (*note)(void *context, const struct intake_place *place, const char *text);
    /* Reports how a table is read, before its first row; may be null. */
    void (*layout)(void *context, const struct table *table);
    /* Reports how many parts of the input, such as hidden rows, were left out for one `reason`; may be null. */
    void (*leave_out)(void *context, const struct intake_place *place, const char *reason, uint64_t count);
    /* Called when a MISP input shows that the author has withdrawn an object, with the object's id, because the object may have
       been published earlier. May be null. */
    void (*withdraw)(void *context, const struct intake_place *place, const char *id);
    /* Called after the refusal of a table's row for each of its values, with the id that the value has if it was published. May be
       null. */
    void (*unsent)(void *context, const char *id);
    /* Called for every MISP event before its attributes are read; false refuses it with the reason, or passes over it if that is
       empty. Null: all are accepted. */
    bool (*misp_judge)(void *context, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]);
    /* Asks the caller whether the current MISP event still has the timestamp with which this node last published it. Normally the
       distribution "your organisation only" withdraws an event's published objects. With an unchanged timestamp it does not,
       because that distribution then stems from an exported copy, not from a decision of the author. A null callback means no. */
    bool (*misp_repeated)(void *context);
    bool misp_drafts; /* a person says that events count although they are not published, as in a vendor's file */
};

/* Has the operator said that the input is personal data? Only then are columns, lines and attributes about people published. */
static inline bool intake_personal(const struct intake_options *options) { return options->marks && options->marks->personal; }

#define INTAKE_UNDATED "--max-age does nothing here, because the values have no dates"

/* An entry whose time ran out within this span before an edition may have been in the last one, and so excuses its own absence.
   One that ran out long ago says nothing about the edition's size. */
#define INTAKE_LATELY_MS (31 * 24 * 3600 * UINT64_C(1000))

/* If an entry of this time is too old, counts it as left out and returns true. 0: it has no time. */
static inline bool intake_too_old(const struct intake_options *options, uint64_t moment_ms, struct intake_place place) {
    if (moment_ms == 0 || moment_ms >= options->since_ms) return false;
    place.retracted = options->since_ms - moment_ms < INTAKE_LATELY_MS;
    if (options->leave_out) options->leave_out(options->context, &place, "entries that are older than --max-age", 1);
    return true;
}

#endif
