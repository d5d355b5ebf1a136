/* print_lines: somebody's text of any length, with its line ends, and with its other controls escaped. */
#ifndef NODE_PRINT_LINES_H
#define NODE_PRINT_LINES_H

#include "crypto/bytes.h"

/* Each line after the first is indented, so that none passes for a line of the command. */
void print_lines(struct buf *out, int indent, struct bytes text);
/* Like log_escape, for a text in one line or cell. At a terminal, its line ends and tabs become blanks. */
size_t print_escape(char *out, size_t room, struct bytes text);

#endif
