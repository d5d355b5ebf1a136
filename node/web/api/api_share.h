/* api_share: publishes for a call of the API, as a door to node/web/web_share.h. */
#ifndef NODE_WEB_API_SHARE_H
#define NODE_WEB_API_SHARE_H

#include "node/web/api/api_call.h"

/* Publishes `text` under the call's label, recipients and conditions, and answers the call. `format` is an intake_format_name, or
   "text" for prose. `id` is added to what the client tells. */
void api_share(struct api_call *call, struct bytes text, bool file, struct bytes format, const char *id);
/* Appends the texts of a list in the input, with `between` between them. */
void api_joined(struct buf *out, const struct api_call *call, const char *name, char between);

#endif
