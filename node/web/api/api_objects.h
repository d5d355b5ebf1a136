/* api_objects: stored objects in the API's answers. Their JSON is a partner's, of any depth, so it is passed on without a second
   reading. */
#ifndef NODE_WEB_API_OBJECTS_H
#define NODE_WEB_API_OBJECTS_H

#include "node/web/api/api_call.h"

extern const struct api_shape api_object_page;

/* Answer with a page of objects: the newest that match the call's `words` and this filter, or those with one of these values. */
void api_objects_newest(struct api_call *call, struct bytes filter);
void api_objects_with(struct api_call *call, const struct observable *values, size_t count,
                      struct observable outer); /* and those inside `outer`, unless its kind is 0 */
extern const struct api_shape api_tag;          /* operations_tags.c */

#endif
