/* api_share: publishes for a call of the API, as a door to node/web/web_share.h. */
#ifndef NODE_WEB_API_SHARE_H
#define NODE_WEB_API_SHARE_H

#include "node/formats/table/column.h"
#include "node/web/api/api_call.h"

/* Publishes `text` under the call's label, recipients and conditions, and answers the call. `format` is an intake_format_name, or
   "text" for prose. `id` is added to what the client tells, and `remark` is the answer's warning if there is no other. */
void api_share(struct api_call *call, struct bytes text, bool file, struct bytes format, const char *id, const char *remark);
/* The same for the kept object that the call names. */
void api_share_kept(struct api_call *call);
/* Reads the members `rows`, `layout` and `dates` into `choices`, which have the node's layouts. False: the call is refused. */
bool api_table_choose(struct api_call *call, struct column_choices *choices);
const char *api_dates_word(uint64_t number);
#define TABLE_FIELDS(columns, example)                                                                                             \
    TEXT("columns", columns, example, OPTIONAL, MANY, .least = 3, .most = NAME_BYTES, .count_max = COLUMN_CHOICES_MAX),            \
        TEXT("rows", "The key under which JSON has its list. `.` means its own objects.", "data.items", OPTIONAL,                  \
             .most = NAME_BYTES),                                                                                                  \
        TEXT("layout", "One of the node's layouts. By default the one that fits the header.", "vendor", OPTIONAL,                  \
             .most = NAME_BYTES),                                                                                                  \
        TEXT("dates", "What 01/02/2031 means.", "day-first", OPTIONAL, .word = api_dates_word)

/* Appends the texts of a list in the input, with `between` between them. */
void api_joined(struct buf *out, const struct api_call *call, const char *name, char between);

#endif
