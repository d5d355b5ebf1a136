/* listing: the list for which a client publishes, and whether it is kept for this agency alone. */
#ifndef NODE_LISTING_H
#define NODE_LISTING_H

#include "node/control/requests_publish.h"
#include "node/engine/base/ownlog/publisher.h"

/* Sets the list of a publication whose sender is known. A kept list has no further recipients to resolve. Refuses with words. */
enum err listing_take(struct engine *engine, struct client *client, const struct ask_publish *ask);
/* Makes the list known to the agency's nodes. Call it when the publication is open. */
void listing_open(struct engine *engine, const struct publication *publication, const struct ask_publish *ask);
/* Why a guest's publication may store nothing more; null: it may, or it is no guest's. */
const char *listing_over_quota(struct engine *engine, const struct publication *publication);

#endif
