/* web_misp: a MISP feed for other MISPs to subscribe to: GET /misp/manifest.json, /misp/hashes.csv and /misp/UUID.json, of all that
   a token may see. A MISP asks for the manifest and then for each event that changed, so a feed is made once and kept for what
   follows; nothing is served from it any more once something was withdrawn. Below /misp/others/ is the same feed for a MISP
   that is not the source of this agency's events: there their times rise with recalls, too. */
#ifndef NODE_WEB_MISP_H
#define NODE_WEB_MISP_H

#include "node/web/web_state.h"

/* Serves a file of the MISP feed; `file` is the URL's path after /misp/. */
enum MHD_Result web_misp(struct web_request *request, const char *file);

#endif
