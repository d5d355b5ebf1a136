/* textlist_edit: adds a value to the text of an operator's never-block list (textlist.h), or takes it out. All other bytes stay,
   comments included. Pure. */
#ifndef NODE_NEVERBLOCK_TEXTLIST_EDIT_H
#define NODE_NEVERBLOCK_TEXTLIST_EDIT_H

#include "crypto/bytes.h"

/* `value` is a name, "*.name", an address or a network, in any spelling. Both return ERR_SYNTAX with *reason, or ERR_MEMORY; after
   an error `text` is unchanged. */

/* Appends the value to the list named `list`, with `note` as its comment, and drops a line that says to block it anyway.
   ERR_EXISTS: the text has it already. */
enum err textlist_add(struct buf *text, struct bytes value, const char *list, const char *note, const char **reason);
/* ERR_NOT_FOUND: the text has no entry for exactly this value. */
enum err textlist_remove(struct buf *text, struct bytes value, const char **reason);

/* Calls `each` for the entries that protect, in their normal spelling and with the comment of their line. */
typedef void textlist_visitor(void *context, struct bytes entry, struct bytes note);
enum err textlist_each(struct bytes text, textlist_visitor *each, void *context);

#endif
