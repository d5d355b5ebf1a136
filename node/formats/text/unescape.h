/* unescape: undoes the escaping that programs apply to a text when they write it into a log or a web page. One call undoes one
   layer of escaping. Pure. */
#ifndef NODE_UNESCAPE_H
#define NODE_UNESCAPE_H

#include "crypto/bytes.h"

enum unescape_backslashes {
    UNESCAPE_NONE, /* the line has no backslash escapes */
    UNESCAPE_SURE,
    UNESCAPE_GUESS /* some backslashes could be escapes, or be part of a Windows path: C:\temp\new */
};

/* Judges whether the line's backslashes are escapes. `inner`: one layer of escapes was undone already, so the remaining backslashes
   are more likely literal. */
enum unescape_backslashes unescape_backslashes(struct bytes line, bool inner);

/* Replaces `out` by the line without terminal sequences, syslog's #011, XML entities, the zeros of stray UTF-16, "[.]" and the
   (4)name(3)org(0) of Windows' DNS log; with `backslashes`, also without the escapes of JSON, C and CEF. Control characters become
   blanks. False: the line has none of these, and `out` is untouched. */
bool unescape_line(struct buf *out, struct bytes line, bool backslashes);

/* Finds the next URL parameter in *text that has %XX escapes (or Proofpoint's -XX), decodes it into `out`, and advances *text past
   it. False: there is none. */
bool unescape_parameter(struct buf *out, struct bytes *text);

/* Appends the character of the XML or HTML entity at the front of `text`. Returns the entity's size; 0: there is none. */
size_t unescape_entity(struct buf *out, struct bytes text);

#endif
