/* web_misp: a feed for MISP servers to subscribe to: GET /misp/manifest.json, /misp/hashes.csv and /misp/UUID.json, of all that a
   token may see. The engine writes the files (node/apps/misp/engine/catalogue.h); the two lists pass through here in pieces. Below
   /misp/others/ is the same feed for a MISP that is not the source of this agency's events: there their times rise, too. */
#ifndef NODE_WEB_MISP_H
#define NODE_WEB_MISP_H

#include "node/web/web_state.h"

/* Serves a file of the MISP feed; `file` is the URL's path after /misp/. */
enum MHD_Result web_misp(struct web_request *request, const char *file);
bool web_misp_has(const char *name); /* is this the name of a file that a feed may have? */

#endif
