/* hint: the commands that the program suggests. With two nodes on a machine, a pasted `comity stop` would stop the wrong one. So
   texts, also the node's, name a command plainly, and hints_put writes it for the node that was asked when the text is printed.

   A hint stands between backticks, or it ends a line and follows a colon or the line's indentation. It stays as it is if it only
   names a command, or if the sentence sends the reader to another node with "there" or "at". */
#ifndef NODE_HINT_H
#define NODE_HINT_H

#include "node/cmd/cli/command.h"

enum hint_kind {
    HINT_WRONG,  /* the program has no such command, verb or option, or the arguments are too many */
    HINT_NAME,   /* it lacks an argument, or needs no node */
    HINT_COMMAND /* it runs, once its words in capitals are replaced */
};
/* `line` begins with the program's name. */
enum hint_kind hint_judge(const struct command *const *table, struct bytes line);

/* Appends the command line for the node in `dir`, as `user` runs it by sudo. Either may be null. */
void hint_put(struct buf *out, struct bytes line, const char *dir, const char *user);
/* Appends a text as one word for a shell. */
void hint_word(struct buf *out, struct bytes text);

/* Hints are for the node in `dir` from now on. Null: they stay as they are. */
void hints_begin(const struct command *const *table, const char *dir);
/* Appends one line, without its end, for screen_wrap. */
void hints_put(struct buf *out, struct bytes line);
/* What `text` has from `start` on was written by somebody else, so nothing in it is a hint. */
void hints_shield(struct buf *text, size_t start);

#endif
