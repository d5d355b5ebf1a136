/* stixnaming: finds properties whose name shows that their value is a classification ("x_acme_tlp", "classification"), anywhere in
   an object: in extensions, nested objects or custom properties. Internal to stixobject. */
#ifndef NODE_STIXNAMING_H
#define NODE_STIXNAMING_H

#include "node/formats/stix/stixobject.h"

/* Checks whether a JSON key that the STIX reader does not otherwise use names a classification. `foreign`: skip the property,
   because its content is observed data or is read by other code. */
void stixnaming_key(struct stixobject *object, struct bytes key, bool foreign);
/* These three functions take the JSON walk's events: a string value, and the start and the end of an array or object. Call the last
   two while object->depth is the depth of that array or object. */
void stixnaming_string(struct stixobject *object, struct bytes value);
void stixnaming_scalar(struct stixobject *object, enum jsonwalk_scalar scalar, struct bytes number);
void stixnaming_open(struct stixobject *object, bool is_object);
void stixnaming_close(struct stixobject *object);

/* Reads one entry of the object's `labels` property, and records the marking that it expresses, if any. */
void stixnaming_label(struct stixobject *object, struct bytes label);

#endif
