/* generate: makes a STIX 2.1 indicator of one value, for lists and CSV. Its id is the same whenever the same agency publishes the
   same value: indicator--UUIDv5(space, kind ":" value), where space = UUIDv5(GENERATE_SPACE, agency id in lower-case hexadecimal),
   kind is observable_kind_name and value observable_text, both of form 1 (observable.h), with ":" port if one stood behind it.
   Of a fingerprint, kind is tlsprint_label; of an identifier, identifier_kind_name. A person becomes an identity, whose id has
   "person:" name ":" date of birth instead; without that date, the first identifier. In a named list the UUID is turned
   (list_uuid_turn). */
#ifndef NODE_GENERATE_H
#define NODE_GENERATE_H

#include "node/formats/stix/flaw.h"
#include "node/formats/text/input.h"
#include "node/base/moment.h"
#include "node/formats/table/repeats.h"
#include "node/formats/markings/textlabel.h"
#include "node/formats/markings/unknown_markings.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/tlsprint.h"
#include "node/formats/stix/person_record.h"

/* 2b8ef6e5-5a0c-4f0e-9c64-0d9f1e3a7b52 */
#define GENERATE_SPACE                                                                                                             \
    { 0x2b, 0x8e, 0xf6, 0xe5, 0x5a, 0x0c, 0x4f, 0x0e, 0x9c, 0x64, 0x0d, 0x9f, 0x1e, 0x3a, 0x7b, 0x52 }

#define GENERATE_LABELS_MAX    32
#define GENERATE_NO_CONFIDENCE (-1)
#define GENERATE_UNKNOWN_MAX   INTAKE_UNSURE_MAX

/* One value and what came with it. */
struct generate_source {
    struct observable observable; /* valid; of the kind OBSERVABLE_TEXT only for a fingerprint, an identifier or a handle */
    enum tlsprint print;
    enum person_field field;              /* if `observable` is an identifier's normal form: which one */
    const struct person_record *person;   /* not null: this person is meant, and no value */
    struct observable written;            /* the same in form 1, which the text has; kind 0: it is `observable` */
    struct bytes port;                    /* digits that stood behind the value: told in the description */
    bool to_ids_known, told;              /* told: to_ids is off: an observation is made of it, which nobody blocks */
    enum tlp tlp;                         /* of the row; the options' label is added here */
    uint64_t valid_until_ms;              /* 0: no end; later than options->now_ms otherwise */
    uint64_t first_seen_ms, last_seen_ms; /* of an observation; 0: the row does not say, so it is now */
    int confidence;                       /* 0 to 100, or GENERATE_NO_CONFIDENCE */
    struct bytes description;             /* UTF-8; may be empty */
    struct flaw flaw;                     /* counts only for a CVE number */
    struct bytes labels[GENERATE_LABELS_MAX];
    size_t label_count;
    const struct marks *marks;                  /* that the row says beside its labels; null: none */
    struct bytes unknown[GENERATE_UNKNOWN_MAX]; /* classifications of the row that are not understood */
    size_t unknown_count;
};

/* The comments since the last value. */
struct comment_block {
    struct buf text;
    unsigned colours;       /* that they name, as bits of enum tlp */
    enum tlp before, other; /* the label that held above them; the strictest one that came with them in another form */
    bool below;             /* a value stands above them */
    bool unknown;           /* the heading's marking that is not understood is a sentence of theirs */
};

struct generate {
    const struct intake_options *options; /* borrowed */
    uint8_t space[UUID_BYTES];
    char now[MOMENT_TEXT_BYTES];
    struct buf text, scratch, marks;
    struct repeats repeats;
    struct buf disowned;             /* of generate_disown: for each value its key in `repeats`, and its UUID as text */
    unsigned namesake;               /* how many earlier persons of the input have the id of the one under way */
    unsigned doubts;                 /* rows that generate_remark has named */
    bool spared_told;                /* the operator knows that some rows go without the mark "personal" */
    bool national_told;              /* the operator knows that a telephone number lacks its country */
    struct unknown_markings unclear; /* of the value under way */
    struct arena texts;              /* of the heading's marks */
    struct textlabel heading;        /* the whole input's label, and the markings of the comments so far */
    bool marked;                     /* `heading` says something */
    struct comment_block block;
    struct item item;
};

void generate_init(struct generate *generate, const struct intake_options *options);
void generate_free(struct generate *generate);

/* The namespace of the ids that this agency makes. */
void generate_space(uint8_t out[static UUID_BYTES], const uint8_t agency_id[static INTAKE_AGENCY_BYTES]);
/* Is the item what this agency makes of a plain value of a list? Its id says so. */
bool generate_made(const uint8_t agency_id[static INTAKE_AGENCY_BYTES], const struct item *item);
/* The same, also for a value with a port, a fingerprint or an identifier. Many times slower. */
bool generate_made_any(const uint8_t agency_id[static INTAKE_AGENCY_BYTES], const struct item *item);

/* A comment among the values: a classification that it names ("# TLP:AMBER") holds for all that follows it. */
void generate_comment(struct generate *generate, struct bytes text);
void generate_heading(struct generate *generate, const struct textlabel *label); /* the same for a label that is read already */

/* Creates the indicator or observation, passes it to options->accept and returns that result; ERR_MEMORY. If the input repeats a
   value with different details, the repetition is left out and counted (options->leave_out). */
enum err generate_indicator(struct generate *generate, const struct generate_source *source, struct intake_place place) MUST_USE;
/* Names the row in a note if its remark is ambiguous. generate_indicator does so for the description. */
void generate_remark(struct generate *generate, struct bytes remark, const struct intake_place *place);

/* The id that generate_indicator would give to the value. */
#define GENERATE_ID_BYTES (sizeof "observed-data--" + UUID_CHARS)
void generate_id(struct generate *generate, const struct generate_source *source, char out[static GENERATE_ID_BYTES]);

/* The input calls the value a false positive, or revoked. At generate_finish its earlier indicator is withdrawn, unless a later row
   lists the value again. Fails only with ERR_MEMORY. */
void generate_disown(struct generate *generate, const struct generate_source *source);
enum err generate_finish(struct generate *generate, const struct intake_place *place) MUST_USE;

/* Likewise for a person: an identity; or, if the record has no name, an indicator for each of its identifiers. `source` has the
   labels and the description. */
enum err generate_person(struct generate *generate, const struct generate_source *source, const struct person_record *record,
                         struct intake_place place) MUST_USE;
/* Likewise for a single identifier or name. Returns why the text is refused; or null, and then the result in *err. */
const char *generate_field(struct generate *generate, const struct generate_source *source, enum person_field field,
                           struct bytes text, struct intake_place place, enum err *err) MUST_USE;
/* Likewise for a chat handle in its normal form (value_kind.h). */
const char *generate_handle(struct generate *generate, const struct generate_source *source, const char *handle,
                            struct intake_place place, enum err *err) MUST_USE;

#endif
