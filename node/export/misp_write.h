/* misp_write: the members of MISP's attributes, objects and events (draft-dulaunoy-misp-core-format), for the feed and for
   `comity export misp`. The caller opens and closes each JSON object, and may add members of its own. Pure. */
#ifndef NODE_MISP_WRITE_H
#define NODE_MISP_WRITE_H

#include "node/assess/verdict.h"
#include "node/export/misp_tags.h"
#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp_back.h"
#include "node/formats/text/uuid.h"

/* Selects which tags are written with a MISP attribute. */
enum misp_tags_wanted {
    MISP_TAGS_FEED, /* write the attribute's own tags, but none if they would only repeat the TLP label of the attribute's event */
    MISP_TAGS_OWN,
    MISP_TAGS_WITH_EVENT
};

/* One MISP attribute that is to be written. It is either made from one value of a stored object, or restores the MISP attribute
   from which that object was converted. */
struct misp_written {
    const char *uuid;
    const struct item *item;
    enum tlp tlp;
    const struct misp_back *back; /* the original MISP attribute from which the item was converted; null: none */
    struct bytes type, category, value;
    struct bytes file; /* the content of back->file; empty: it is not written */
    /* the attribute's object_relation, if this export puts it into a MISP object of its own making; null: none */
    const char *relation;
    bool to_ids;
    uint64_t time_s;
    unsigned distribution; /* the widest MISP distribution level that the reader asks for, 0 to 3 */
    /* the attribute's former TLP labels, as bits of enum tlp; their tags are written as deleted, so that the receiving MISP removes
       them */
    unsigned labels_before;
    enum misp_tags_wanted tags;
};

/* Sets the MISP attribute's type, category and value. They come from the original MISP attribute (attribute->back) if there is one;
   otherwise from the item's value number `index`, whose text is stored in `room`. */
void misp_written_value(struct misp_written *attribute, size_t index, struct buf *room);
/* is the MISP attribute's value made of two parts separated by '|'? */
bool misp_written_composite(const struct misp_written *attribute);
/* Writes the members of an attribute, or of an event report if that is what the item was made from. */
void misp_write_attribute(struct json_out *json, const struct misp_written *attribute);
/* Writes the JSON members of a deleted MISP attribute. Its value is the placeholder "deleted", which overwrites the real value in a
   MISP server that subscribes to the feed. */
void misp_write_deleted(struct json_out *json, const char *uuid, bool in_object, uint64_t time_s);
void misp_write_deleted_report(struct json_out *json, const char *uuid, uint64_t time_s);
/* Writes an attachment as the member `data`, unless it is empty. */
void misp_write_data(struct json_out *json, struct bytes content);
/* The lines of hashes.csv for an attribute: one for each part of a composite value, as MISP writes them. */
void misp_write_hashes(struct buf *out, const struct misp_written *attribute, const char *event_uuid);

/* Writes the name, template, texts and dates of the MISP object that contained the original attribute. */
void misp_write_object(struct json_out *json, const struct misp_back *back);
/* Writes that object's references, if it has any. `rename` gives the UUID that a part of the original has in this event. */
typedef void misp_rename(const void *context, struct bytes given, char out[static UUID_CHARS + 1]);
void misp_write_references(struct json_out *json, const struct misp_back *back, uint64_t time_s, misp_rename *rename,
                           const void *context);
/* Writes a MISP event's member Orgc, its creator organisation. This is the agency whose node signed the objects, whichever creator
   the original event named. */
void misp_write_creator(struct json_out *json, struct bytes author);
/* Writes the original MISP event's tags, except TLP tags, as elements of a JSON array. */
void misp_write_event_tags(struct json_out *json, const struct misp_back *back, enum misp_tag_form form);

/* MISP's API has a number beside each UUID. This one follows from the UUID, so all nodes agree on it. It has at most 53 bits. */
uint64_t misp_decimal_id(const uint8_t uuid[static UUID_BYTES]);
void misp_write_id(struct json_out *json, const char *key, const uint8_t uuid[static UUID_BYTES]);
/* Writes the members org_id, orgc_id and Org of a MISP event, which identify the organisation, for an event by this author. */
void misp_write_creator_ids(struct json_out *json, struct bytes author);

/* Returns the widest MISP distribution level that the TLP label allows (MISP core format 2.2.1.14), but at most `wanted`. */
unsigned misp_distribution(enum tlp tlp, unsigned wanted);
/* Parses the leading digits of a MISP timestamp, which are seconds since 1970. Returns 0 if there are none. */
uint64_t misp_seconds(struct bytes text);

/* Does an attribute that came from MISP keep to_ids? A rule or a composite value cannot block, but its author meant it for
   detection. */
static inline bool misp_keeps_to_ids(enum verdict_reason reason) {
    return reason == VERDICT_REPORTED || reason == VERDICT_PATTERN || reason == VERDICT_CONJUNCTION ||
           reason == VERDICT_UNBLOCKABLE;
}

#endif
