/* news_read: which news a person or a hook has read. Each mark is a fact of the agency's memory, so it holds at all of the agency's
   nodes, and ends by itself when its news does. gossip/AGENCY.md 6.10 */
#ifndef NODE_NEWS_READ_H
#define NODE_NEWS_READ_H

#include "node/engine/base/ownlog/inflight.h"
#include "node/engine/base/runtime/news_lead.h"
#include "node/engine/base/runtime/principal.h"

/* `at_ms`: the time of the news. */
enum err news_read_put(struct engine *engine, const struct principal *principal, uint64_t key, uint64_t at_ms);
/* Adds the keys of all that the principal has read. */
enum err news_read_get(struct engine *engine, const struct principal *principal, struct inflight *keys);

#endif
