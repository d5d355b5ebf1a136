/* web_crowdsec: the decisions of CrowdSec's local API, as its bouncers for firewalls and proxies fetch them: the addresses and
   networks whose verdict for the token is "block".

   A bouncer sends no position, so this process remembers what each one holds, in memory only. Every decision ends by itself, and
   all are renewed long before. So a removal that a bouncer missed, because an answer was lost or the node restarted, takes
   effect late but is never lost.

   No answer has a value under both `new` and `deleted`, for bouncers apply the two in either order. */
#ifndef NODE_WEB_CROWDSEC_H
#define NODE_WEB_CROWDSEC_H

#include "node/web/web_state.h"

/* Some bouncers extend a decision that is sent again; others ignore it while they have it. So all decisions end on a full hour, and
   all are sent again in each round: one begins on the hour, and one a little later, for a bouncer whose entries ended late. */
struct crowdsec_term {
    uint64_t round;
    unsigned seconds; /* for which a decision lasts that is sent now */
};
struct crowdsec_term web_crowdsec_term(uint64_t now_ms);

bool web_crowdsec_takes(const char *url);
enum MHD_Result web_crowdsec(struct web_request *request);
void web_crowdsec_free(void);

#endif
