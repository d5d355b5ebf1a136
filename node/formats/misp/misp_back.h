/* misp_back: the MISP attribute or event report that a STIX object was made of (misp_put.h), found again in the object's text.
   The text is its author's: only what agrees with the facts that were indexed beside it is believed. Pure. */
#ifndef NODE_MISP_BACK_H
#define NODE_MISP_BACK_H

#include "gossip/records/item.h"
#include "node/formats/text/arena.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/misp/misp_context.h"
#include "node/formats/misp/misp_type.h"

#define MISP_BACK_LABELS_MAX 256

/* Texts that are absent are empty. Views into the text or the reader. */
struct misp_back {
    struct bytes event_uuid, event_info, event_date, event_timestamp, threat_level, analysis, extends;
    struct bytes type, category, value, comment, first_seen, last_seen, updated;
    struct bytes object_uuid, object_name, meta_category, template_uuid, template_version, object_comment, relation;
    struct bytes object_first_seen, object_last_seen, object_description;
    struct bytes stix_id, stix_type, description, pattern;
    struct bytes name, content; /* of a report */
    struct bytes file;          /* the id of its attachment, or of a report's large text */
    bool to_ids, uncorrelated, report;
    struct misp_back_reference {
        struct bytes type, target, uuid, comment;
    } * references; /* of its object */
    size_t reference_count;
    struct bytes labels[MISP_BACK_LABELS_MAX]; /* the attribute's tags, then the event's */
    size_t label_count, event_labels;
    size_t repeated_labels;  /* the first ones, which the event has too */
    bool labels_full, known; /* known: the extension is there */
};

struct misp_back_reader;
struct misp_back_reader *misp_back_new(void); /* null without memory */
void misp_back_free(struct misp_back_reader *reader);

/* Is this the type of a part that has no value to match: a text, a link, an attachment, a CVE number or a report? */
bool misp_back_context(struct bytes stix_type);
/* Is it that of a head, an object or a piece of a file, which is written with its attributes? */
bool misp_back_carried(struct bytes stix_type);
/* Is it a file with content, as an attachment has, and no mere report of a name or hash? */
bool misp_back_stored_file(const struct item *item);

/* Null: it was not made of an attribute or report, or does not agree with itself. Lives until the next call. */
const struct misp_back *misp_back_read(struct misp_back_reader *reader, const struct item *item) MUST_USE;

#endif
