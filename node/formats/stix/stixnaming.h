/* stixnaming: inside stixobject: properties whose name says that their value is a classification ("x_acme_tlp", "classification"),
   wherever in an object they stand: in extensions, in objects inside it, in properties of the author's own. */
#ifndef NODE_STIXNAMING_H
#define NODE_STIXNAMING_H

#include "node/formats/stix/stixobject.h"

/* Handles the key of a property that has no meaning of its own here. `foreign`: the property's content describes evidence or is
   read elsewhere. */
void stixnaming_key(struct stixobject *object, struct bytes key, bool foreign);
/* A value, and a container's begin and end: both are told while object->depth is that of the container. */
void stixnaming_string(struct stixobject *object, struct bytes value);
void stixnaming_scalar(struct stixobject *object, enum jsonwalk_scalar scalar, struct bytes number);
void stixnaming_open(struct stixobject *object, bool is_object);
void stixnaming_close(struct stixobject *object);

/* Interprets one of the object's labels. */
void stixnaming_label(struct stixobject *object, struct bytes label);

#endif
