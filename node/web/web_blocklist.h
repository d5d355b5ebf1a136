/* web_blocklist: the values that a token may block, from the list that the engine keeps current (ASK_BLOCKLIST). */
#ifndef NODE_WEB_BLOCKLIST_H
#define NODE_WEB_BLOCKLIST_H

#include "node/export/export.h"
#include "node/web/value_sort.h"
#include "node/web/web_state.h"

/* The engine's reply to one request for the changes to the list of values to block. Zero-initialise it; release it with
   web_blocklist_free. */
struct web_blocklist {
    bool sorting; /* set by the caller: only the values are kept, for web_blocklist_export */
    struct value_sort values;
    /* otherwise the changes: encoded struct blocklist_change records, one after the other */
    struct spool changes;
    struct pack_reader reader; /* of the spool's block */
    enum err err;              /* why web_blocklist_next has stopped early */
    struct told_blocklist told;
};

/* Asks the engine how the list of values to block has changed since `position`, for these kinds of value (EXPORT_KIND). Position 0
   asks for the whole list. */
enum err web_blocklist_ask(struct web_blocklist *out, struct web_request *request, unsigned kinds, uint64_t position);
/* Takes out the next change, valid until the next call. False: none is left, or see `err`. */
bool web_blocklist_next(struct web_blocklist *list, struct blocklist_change *out);
void web_blocklist_free(struct web_blocklist *list);

/* Writes the engine's reply, which must be the complete list of values to block (told.reset), in the export format that `options`
   names. That format must need only the values, not their objects. */
enum err web_blocklist_export(struct web_blocklist *list, const struct export_options *options);
/* Appends a reply as JSON lines: {"reset"} if it has all values, then {"block"} or {"unblock"} for each, and {"position"}. */
enum err web_blocklist_lines(struct web_blocklist *list, struct spool *out);

#endif
