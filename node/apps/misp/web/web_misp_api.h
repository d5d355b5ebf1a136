/* web_misp_api: the reading part of MISP's REST API, and its sightings. The routes are served at the root and below /misp. */
#ifndef NODE_WEB_MISP_API_H
#define NODE_WEB_MISP_API_H

#include "node/web/web_state.h"

bool web_misp_api_takes(const char *url);
enum MHD_Result web_misp_api(struct web_request *request);

#endif
