/* web_blocklist: the values that a token may block, from the list that the engine keeps current (ASK_BLOCKLIST). */
#ifndef NODE_WEB_BLOCKLIST_H
#define NODE_WEB_BLOCKLIST_H

#include "node/export/export.h"
#include "node/web/web_state.h"

/* One reply of the engine. Zero-initialise it; release it with web_blocklist_free. */
struct web_blocklist {
    struct buf changes; /* struct blocklist_change, one after the other */
    struct told_blocklist told;
};

/* Asks for the changes to the values of these kinds (EXPORT_KIND) since a position; 0: for all values. */
enum err web_blocklist_ask(struct web_blocklist *out, struct web_request *request, unsigned kinds, uint64_t position) MUST_USE;
void web_blocklist_free(struct web_blocklist *list);

/* Writes a reply that has all values (told.reset) in the format of the options, which must need nothing but the values. */
enum err web_blocklist_export(const struct web_blocklist *list, const struct export_options *options) MUST_USE;
/* Appends a reply as JSON lines: {"reset"} if it has all values, then {"block"} or {"unblock"} for each, and {"position"}. */
void web_blocklist_lines(const struct web_blocklist *list, struct buf *out);

#endif
