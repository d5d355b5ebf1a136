/* withheld: the part of a sight (sight.h) that binds only tools. A token, live client or hook gets no object of a kind that it was
   not given by name (node/access/gets.h), by whichever route it reads. The content of a topic's file is a discussion, as its post
   is, and a photograph is personal data, as its person is. What is derived from objects follows
   node/engine/base/policy/secrecy_of.h. */
#ifndef NODE_WITHHELD_H
#define NODE_WITHHELD_H

#include "crypto/units.h"
#include "node/engine/holdings/blocking/egress.h"

#define WITHHELD_RULE "tool.gets"
/* The parts of a file are sent before it. For so long, a part without a file may turn out to be of any of these kinds. */
#define WITHHELD_PART_MS  HOUR_MS
#define WITHHELD_OF_FILES (GETS_DISCUSSIONS | GETS_REQUESTS | GETS_PERSONAL | GETS_PROTECTED)

/* `blocks`: the object would leave as values of a block list. Views stay valid, but not a list of versions (objects/stored.h). */
bool withheld_from(struct engine *engine, const struct egress *leaving, const struct marks *marks, bool blocks);

#endif
