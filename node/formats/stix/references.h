/* references: the objects that a STIX object names by id, such as the ends of a relationship or the contents of a report. Pure. */
#ifndef NODE_REFERENCES_H
#define NODE_REFERENCES_H

#include "gossip/codec/schema.h"
#include "gossip/records/item.h"
#include "node/formats/json/jsonwalk.h"
#include "node/formats/text/uuid.h"

#define REFERENCES_MAX         65536 /* limit on the references of one object; even an object of the largest size has fewer */
#define REFERENCES_INDEXED_MAX 10000 /* the most references of one object that are entered in the store's index */

/* Prefix that turns a MISP event's UUID into a STIX-like id. No object has this id, but objects made from the event's attributes
   are indexed as referring to it, so that they can be found by their event. */
#define REFERENCES_EVENT "x-misp-event--"
/* Prefix of the id that stands for a host. Objects with a URL on that host refer to it, so that they can be found by the host. */
#define REFERENCES_HOST       "x-url-host--"
#define REFERENCES_HOST_BYTES (sizeof REFERENCES_HOST + UUID_CHARS)
/* Builds the id under which objects with a URL on this host (a name, or an address as text) are indexed. The result is a view into
   `out`. */
struct bytes references_host(char out[static REFERENCES_HOST_BYTES], struct bytes host);

/* One reference of an object. A publishing command sends the engine a list of these after the object (CONTROL_ITEM_REFERS).
   `inside`: the referenced object is in the same input. */
struct reference {
    struct bytes id;
    bool inside;
};
SCHEMA_FOR(reference);

/* Where in an object an id appears. */
enum reference_kind {
    /* the id appears in a property whose name ends in _ref or _refs, at any depth, and which names neither a marking nor a
       creator */
    REFERENCE_PROPERTY,
    REFERENCE_CREATOR, /* in a property whose name ends in _by_ref: who made or changed the object */
    /* a derived id that stands for the host of one of the object's URLs; it does not occur in the object's text */
    REFERENCE_HOST,
    /* the id appears in the object, but not as a reference to another object or to a creator: it is the object's own id, a marking,
       in a custom property, or a JSON key */
    REFERENCE_OTHER
};

/* Called for each id that is found. `id` is valid only during the call. */
typedef void references_visit(void *context, struct bytes id, enum reference_kind kind);
/* Visits every string of the text that is an id. Returns the errors of jsonwalk_run; ids before the error were visited. */
enum err references_each(struct bytes text, references_visit *visit, void *context);

/* The state of a search for ids in the events of a jsonwalk. references_events needs it as its context; a reader that walks the
   text anyway passes its events on, and so saves a second walk. Zero-initialise all but the first three members. */
struct references_walk {
    references_visit *visit;
    void *context;
    bool others;              /* also visit the ids of the kind REFERENCE_OTHER */
    size_t depth, list_depth; /* the current nesting depth, and that of the open list of references (0: none is open) */
    /* next: the value of the last JSON key is a reference or a list of references; creator: that key ends in _by_ref */
    bool next, creator;
};
extern const struct jsonwalk_events references_events;

/* A references_visit that appends the id and its kind to the struct buf `list`, and the function that reads such a list. An id that
   is longer than any item's is left out. */
void references_list_add(void *list, struct bytes id, enum reference_kind kind);
void references_list_each(struct bytes list, references_visit *visit, void *context);

/* Visits the ids under which the store's index finds the object: its MISP event, the hosts of its URLs and, unless it is an
   indicator, all ids in its text. Its own id, identities, markings and extension definitions are left out, because nearly every
   object names them; only an identity that a relationship ties a file to counts. Stored indexes depend on this choice. False: out
   of memory. Invalid JSON is no error: a partner may have signed any text. */
bool references_indexed(const struct item *item, references_visit *visit, void *context) MUST_USE;
/* The same for a caller that has the result of property_event already. */
bool references_indexed_with(const struct item *item, struct bytes event_uuid, references_visit *visit, void *context) MUST_USE;
/* True if references_indexed would visit `id` for this item. */
bool references_include(const struct item *item, struct bytes id);
/* Is it a relationship from a file to something? */
bool references_ties_file(const struct item *item);
/* True if the text has the form TYPE--UUID, with a type that STIX allows. */
bool references_is_id(struct bytes text);

#endif
