/* web_crowdsec: the decisions of CrowdSec's local API, as its bouncers for firewalls and proxies fetch them: the addresses and
   networks whose verdict for the token is "block".

   A bouncer sends no position, so this process remembers what each one holds, in memory only. Every decision ends by itself, and
   all are renewed long before. So a removal that a bouncer missed, because an answer was lost or the node restarted, takes
   effect late but is never lost. */
#ifndef NODE_WEB_CROWDSEC_H
#define NODE_WEB_CROWDSEC_H

#include "node/web/web_state.h"

bool web_crowdsec_takes(const char *url);
enum MHD_Result web_crowdsec(struct web_request *request);
void web_crowdsec_free(void);

#endif
