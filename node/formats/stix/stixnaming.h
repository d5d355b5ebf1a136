/* stixnaming: finds properties whose name shows that their value is a classification ("x_acme_tlp", "classification"), anywhere in
   an object: in extensions, nested objects or custom properties. Internal to stixobject. */
#ifndef NODE_STIXNAMING_H
#define NODE_STIXNAMING_H

#include "node/formats/stix/stixobject.h"

/* Handles the key of a property that has no meaning of its own here. `foreign`: the property's content describes evidence or is
   read elsewhere. */
void stixnaming_key(struct stixobject *object, struct bytes key, bool foreign);
/* Handle a value, and the start and end of a container. Call the last two while object->depth is that of the container. */
void stixnaming_string(struct stixobject *object, struct bytes value);
void stixnaming_scalar(struct stixobject *object, enum jsonwalk_scalar scalar, struct bytes number);
void stixnaming_open(struct stixobject *object, bool is_object);
void stixnaming_close(struct stixobject *object);

/* Interprets one of the object's labels. */
void stixnaming_label(struct stixobject *object, struct bytes label);

#endif
