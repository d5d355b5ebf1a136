/* misp_context: what a MISP event says about its attributes without being one: the references between its objects, and the names
   and tactics of its galaxies' clusters. An event has no STIX object of its own, so each attribute carries its share in the
   extension, from which node/apps/console/dossier/misp.c draws the event's graph. Pure.

       "galaxy_clusters": [{"of": "bb3ab4f3-...", "name": "Ebury"}, {"of": "T1592.002", "tactics": "reconnaissance"}]
       "object_references": [{"relationship_type": "exfiltrates-to", "object_uuid": "...", "uuid": "...", "comment": "..."}]
       "object_details": {"first_seen": "...", "last_seen": "...", "description": "..."}
       "repeated_tags": ["..."]

   `of` is the number in a tag, or else its value (subject_of_tag). A reference to an attribute has `attribute_uuid`. A repeated tag
   is on both the attribute and its event, and stands only once among the labels.

   These members alone make no new version of an unchanged event (restated.h). */
#ifndef NODE_MISP_CONTEXT_H
#define NODE_MISP_CONTEXT_H

#include "node/formats/json/json_out.h"
#include "node/formats/misp/misp_event.h"

/* Of one object. Each of its attributes repeats them, so one with more than 64 attributes has fewer, but at least 64. */
#define MISP_OBJECT_REFERENCES_MAX   1024
#define MISP_OBJECT_REFERENCES_LEAST 64

/* Ties the tags to their clusters, and decides which references are carried; those no longer count among the `extras`. Nothing is
   carried that is more restricted than the event. False: out of memory. */
bool misp_context_settle(struct misp_event *event) MUST_USE;

/* Is a tag of this name among these, and may it leave? */
bool misp_context_has_tag(const struct misp_event *event, struct misp_span tags, struct bytes name);

/* Writes the members into an open JSON object; each only if it has something. `object` may be null. */
void misp_context_put(struct json_out *json, const struct misp_event *event, const struct misp_attribute *attribute,
                      const struct misp_object *object);

#endif
