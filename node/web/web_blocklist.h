/* web_blocklist: the values that a token may block, from the list that the engine keeps current (ASK_BLOCKLIST). */
#ifndef NODE_WEB_BLOCKLIST_H
#define NODE_WEB_BLOCKLIST_H

#include "node/export/export.h"
#include "node/web/web_state.h"

/* The engine's reply to one request for the changes to the list of values to block. Zero-initialise it; release it with
   web_blocklist_free. */
struct web_blocklist {
    /* the changes to the list of values to block: encoded struct blocklist_change records, one after the other */
    struct buf changes;
    struct told_blocklist told;
};

/* Asks the engine how the list of values to block has changed since `position`, for these kinds of value (EXPORT_KIND). Position 0
   asks for the whole list. */
enum err web_blocklist_ask(struct web_blocklist *out, struct web_request *request, unsigned kinds, uint64_t position) MUST_USE;
void web_blocklist_free(struct web_blocklist *list);

/* Writes the engine's reply, which must be the complete list of values to block (told.reset), in the export format that `options`
   names. That format must need only the values, not their objects. */
enum err web_blocklist_export(const struct web_blocklist *list, const struct export_options *options) MUST_USE;
/* Appends a reply as JSON lines: {"reset"} if it has all values, then {"block"} or {"unblock"} for each, and {"position"}. */
void web_blocklist_lines(const struct web_blocklist *list, struct buf *out);

#endif
