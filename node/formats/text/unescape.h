/* unescape: undoes what programs do to a text when they write it into a log or a page. One call undoes one layer. Pure. */
#ifndef NODE_UNESCAPE_H
#define NODE_UNESCAPE_H

#include "crypto/bytes.h"

enum unescape_backslashes {
    UNESCAPE_NONE, /* no backslash begins an escape */
    UNESCAPE_SURE,
    UNESCAPE_GUESS /* some could, and could as well be part of a Windows path: C:\temp\new */
};

/* `inner`: one layer was undone already, so backslashes that are left are more likely to be meant. */
enum unescape_backslashes unescape_backslashes(struct bytes line, bool inner);

/* Replaces `out` by the line without terminal sequences, syslog's #011, XML entities, the zeros of stray UTF-16, "[.]" and the
   (4)name(3)org(0) of Windows' DNS log; with `backslashes`, also without the escapes of JSON, C and CEF. Control characters become
   blanks. False: the line has none of these, and `out` is untouched. */
bool unescape_line(struct buf *out, struct bytes line, bool backslashes);

/* Takes the next parameter that has %XX escapes, or Proofpoint's -XX, off *text and replaces `out` by what it means. False: there
   is none. */
bool unescape_parameter(struct buf *out, struct bytes *text);

/* Appends the character of the XML or HTML entity at the front of `text`. Returns the entity's size; 0: there is none. */
size_t unescape_entity(struct buf *out, struct bytes text);

#endif
