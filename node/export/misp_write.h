/* misp_write: the members of MISP's attributes, objects and events (draft-dulaunoy-misp-core-format), for the feed and for
   `comity export misp`. The caller opens and closes each JSON object, and may add members of its own. Pure. */
#ifndef NODE_MISP_WRITE_H
#define NODE_MISP_WRITE_H

#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp_back.h"
#include "node/formats/text/uuid.h"

/* Which tags an attribute has. */
enum misp_tags_wanted {
    MISP_TAGS_FEED, /* its own, or none if it would only repeat the event's label */
    MISP_TAGS_OWN,
    MISP_TAGS_WITH_EVENT
};

/* One attribute: a value of an object, or the attribute that an object was made from. */
struct misp_written {
    const char *uuid;
    const struct item *item;
    enum tlp tlp;
    const struct misp_back *back; /* the attribute that the item was made from; null: none */
    struct bytes type, category, value;
    bool to_ids;
    uint64_t time_s;
    unsigned distribution;  /* the widest that the reader asks for, 0 to 3 */
    unsigned labels_before; /* TLP tags that the reader has to remove from the attribute, as bits of enum tlp */
    enum misp_tags_wanted tags;
};

/* Sets type, category and value: from `back` if there is one, else from the item's value `index`, whose text goes to `room`. */
void misp_written_value(struct misp_written *attribute, size_t index, struct buf *room);
bool misp_written_composite(const struct misp_written *attribute); /* its value has two parts with a bar between */
void misp_write_attribute(struct json_out *json, const struct misp_written *attribute);
/* An attribute that is gone. It overwrites the value that a MISP holds. */
void misp_write_deleted(struct json_out *json, const char *uuid, bool in_object, uint64_t time_s);
/* The lines of hashes.csv for an attribute: one for each part of a composite value, as MISP writes them. */
void misp_write_hashes(struct buf *out, const struct misp_written *attribute, const char *event_uuid);

/* The name, template and comment of the MISP object in which the attribute stood. */
void misp_write_object(struct json_out *json, const struct misp_back *back);
/* The member Orgc: the agency whose node signed the objects, whatever their event said about itself. */
void misp_write_creator(struct json_out *json, struct bytes author);
/* The event's tags other than TLP, as elements of an array. */
void misp_write_event_tags(struct json_out *json, const struct misp_back *back);

/* MISP's API has a number beside each UUID. This one follows from the UUID, so all nodes agree on it. It has at most 53 bits. */
uint64_t misp_decimal_id(const uint8_t uuid[static UUID_BYTES]);
void misp_write_id(struct json_out *json, const char *key, const uint8_t uuid[static UUID_BYTES]);
/* The members org_id, orgc_id and Org of an event of this author. */
void misp_write_creator_ids(struct json_out *json, struct bytes author);

/* The widest distribution that a label allows (core format 2.2.1.14), and at most `wanted`. */
unsigned misp_distribution(enum tlp tlp, unsigned wanted);
/* The number in a timestamp of MISP; 0: there is none. */
uint64_t misp_seconds(struct bytes text);

#endif
