/* outgoing: what leaves outside an object comes to the judge (stricter.h) where it is queued or sealed, so no request has to
   remember that. */
#ifndef NODE_OUTGOING_H
#define NODE_OUTGOING_H

#include "node/engine/base/runtime/module.h"

/* Judges each text of the running request that stands in the statement. The node's own words are nobody's to refuse: a partner
   could otherwise stop receipts and rosters. ERR_DENIED comes with its message. */
enum err outgoing_statement(struct engine *engine, const struct statement *statement);

/* Judges words that the client puts into a group's roster or profile, which the node later tells whoever is a member then.
   They count as labelled `tlp`. `group_id` is null while the group is being created. ERR_DENIED comes with its message. */
enum err outgoing_to_group(struct engine *engine, struct client *client, struct bytes group, const uint8_t *group_id,
                           struct bytes words, enum tlp tlp, struct bytes own_source);

/* May a recall's reason go to these agencies? The recall goes either way. No user is known by now, so all stored objects count. */
bool outgoing_reason(struct engine *engine, struct bytes reason, enum tlp tlp, struct bytes readers);

#endif
