/* misp_put: inside misp: one attribute, or one of its sightings, as the JSON of a STIX object. */
#ifndef NODE_MISP_PUT_H
#define NODE_MISP_PUT_H

#include "gossip/records/label.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/misp/misp_event.h"
#include "node/formats/misp/misp_type.h"
#include "node/formats/text/uuid.h"
#include "node/formats/stix/person_record.h"

/* What a part of an event is (misp_archive.h). The forms up to MISP_OTHER are an attribute's. */
enum misp_form {
    MISP_INDICATOR,
    MISP_OBSERVED,
    MISP_VULNERABILITY,
    MISP_OTHER,
    MISP_OBJECT,
    MISP_REPORT,
    MISP_HEAD,
    MISP_REST,
    MISP_FORM_COUNT
};

/* Such as "indicator--UUID"; in lower case. */
void misp_id(char out[static MISP_ID_BYTES], enum misp_form form, struct bytes uuid);

/* "identity--UUID" */
void misp_person_id(char out[static MISP_ID_BYTES], struct bytes uuid);

/* The data for converting one attribute. */
struct misp_put {
    const struct misp_event *event;
    const struct misp_attribute *attribute;
    const struct misp_object *object; /* null: it stands in no object */
    const struct misp_type *type;
    struct misp_value value; /* of MISP_USE_VALUE */
    enum tlp tlp;            /* the label from its tags and distribution */
    bool to_ids;
    enum misp_form form;
    bool uncorrelated;                                /* the attribute or its event has disable_correlation */
    uint64_t stated_ms;                               /* when the attribute itself was changed last, */
    uint64_t modified_ms;                             /* and when it or its event was: the object also contains the event's data */
    uint64_t created_ms, seen_first_ms, seen_last_ms; /* seen: 0 when not said */
    uint64_t until_ms;                                /* expires then; 0: never */
    int confidence;                                   /* -1: not said */
    struct bytes edited;                              /* of a person: the latest timestamp of its object and attributes */
    bool identifies;                                  /* it is read as an identifier, such as a telephone number or a wallet */
    bool personal;                                    /* it is about a real person */
    enum tlp given;           /* of a kept head: the label that the import asked for, where the tags say less */
    struct bytes name;        /* of a vulnerability, and of the forms after it */
    struct bytes rest, parts; /* JSON, without the brackets */
    struct bytes clusters;    /* the member `galaxy_clusters` as JSON, if the event has none to make it of */
};

static inline bool misp_yes(struct bytes word) { return bytes_equal_text(word, "1") || bytes_equal_text(word, "true"); }
static inline bool misp_put_expired(const struct misp_put *put, uint64_t now_ms) {
    return put->until_ms > 0 && put->until_ms <= now_ms;
}
/* A value to match, such as an e-mail address, needs none even if it stands beside a person's name. */
static inline bool misp_put_needs_terms(const struct misp_put *put) {
    return put->personal && (put->identifies || put->form == MISP_OTHER);
}

/* From MISP's seconds, and from its "2020-10-01T08:00:00.000000+00:00". 0: it is none. */
uint64_t misp_timestamp_ms(struct bytes text);
uint64_t misp_moment_ms(struct bytes text);
/* Sets all times of `put`. */
void misp_put_times(struct misp_put *put, uint64_t now_ms);

/* Sets an attribute's flags, times and confidence. */
void misp_put_begin(struct misp_put *put, uint64_t now_ms);

/* Writes the object of put->form. */
void misp_put_part(struct buf *out, const struct misp_put *put, struct bytes uuid);
/* Writes a person. put->attribute stands for all its attributes (misp_person_whole). */
void misp_put_person(struct buf *out, const struct misp_put *put, const struct person_record *record);
void misp_put_sighting(struct buf *out, const struct misp_put *put, const struct misp_sighting *sighting, uint64_t moment_ms);

#endif
