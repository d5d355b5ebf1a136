/* wrapped: brings out the words that a text hides from a search. A typesetter breaks "Müller" into "Mül-" and "ler", and a pasted
   piece of a mail has "M=C3=BCller" or Base64. Each function appends a further reading, which is searched beside the text itself.
   Some of its words were never meant. Pure. */
#ifndef NODE_WRAPPED_H
#define NODE_WRAPPED_H

#include "crypto/bytes.h"

/* Appends the text as valid UTF-8 with line feeds, without control characters and those that take no room, such as soft hyphens.
   A line that is not UTF-8 is appended in each of the usual code pages. */
void wrapped_plain(struct buf *out, struct bytes text);

/* If the text is a calendar, a contact card or LDIF, appends it without the folds of its lines, which may cut a character. */
void wrapped_unfolded(struct buf *out, struct bytes text);
/* If the text is XML with tags inside a line of words, as in SVG or OpenDocument, appends its text with such lines whole. */
void wrapped_spans(struct buf *out, struct bytes text);

/* The others take the result of wrapped_plain. */
/* If the text has escapes of JSON, C or URLs, appends it to `whole` without them, and the lines that had one to `changed`.
   Most lines of a `log` have an escaped blank or slash, so there `changed` gets only those with letters beyond ASCII. */
void wrapped_escaped(struct buf *whole, struct buf *changed, struct bytes text, bool log);
/* For each line's end that may cut a word, a name or a number, appends a line with the words around it, joined. */
void wrapped_seams(struct buf *out, struct bytes text);
/* Appends the lines that are quoted-printable, decoded. */
void wrapped_quoted(struct buf *out, struct bytes text);
/* Replaces `out` by the next run of Base64, decoded, and takes all up to there off `text`. False: there is none. */
bool wrapped_base64(struct buf *out, struct bytes *text);

#endif
