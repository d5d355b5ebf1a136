/* token_file: adds tokens to the node's two files of tokens, and removes them. The engine does so for the command line and the
   console, and the command line itself while the node is stopped. */
#ifndef NODE_TOKEN_FILE_H
#define NODE_TOKEN_FILE_H

#include "node/access/access_files.h"
#include "node/access/tokens.h"

#define TOKEN_FILE_WHY_BYTES 700

/* Reads all tokens; `text` may be null, or receives both files. ERR_CORRUPT, ERR_IO, ERR_MEMORY. Release both, also after an
   error. */
enum err token_file_read(struct tokens *out, struct buf *text, const char *dir, char why[static TOKEN_FILE_WHY_BYTES]);

/* The caller of token_file_add and token_file_remove must hold the lock on the access files. After an error nothing is changed. */
/* ERR_EXISTS: this node has issued a token of that name. ERR_LIMIT. */
enum err token_file_add(const char *dir, const struct token *token, char why[static TOKEN_FILE_WHY_BYTES]);
/* Removes all tokens of this name. ERR_NOT_FOUND: there is none. */
enum err token_file_remove(const char *dir, struct bytes name, char why[static TOKEN_FILE_WHY_BYTES]);

enum access_file token_file_of(const struct token *token); /* the one of the two files that has its line */
/* Appends that file, if all its lines can be read. */
enum err token_file_append(struct buf *all, const char *dir, enum access_file file, char why[static TOKEN_FILE_WHY_BYTES]);

#endif
