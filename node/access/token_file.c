#include "node/access/token_file.h"

#include "node/access/access_files.h"
#include "node/base/dir.h"

#include <stdio.h>

#define REFUSE(err, ...) (snprintf(why, TOKEN_FILE_WHY_BYTES, __VA_ARGS__), (err))

enum err token_file_read(struct tokens *out, struct buf *text, const char *dir, char why[static TOKEN_FILE_WHY_BYTES]) {
    struct buf own = {0};
    size_t line = 0;
    if (!text) text = &own;
    *out = (struct tokens){0};
    enum err err = dir_read(text, dir, DIR_TOKENS, TOKENS_FILE_BYTES_MAX);
    if (err != OK && err != ERR_NOT_FOUND)
        err = REFUSE(ERR_IO, "%.500s/" DIR_TOKENS ": %s", dir, err_text(err));
    else if ((err = tokens_parse(out, bytes_of_buf(text), &line)) != OK)
        err = REFUSE(ERR_CORRUPT, "%.500s/" DIR_TOKENS ":%zu: %s; remove that line, or the file with all tokens", dir, line,
                     err_text(err));
    buf_free(&own);
    return err;
}

static enum err save(const char *dir, const struct buf *text, char why[static TOKEN_FILE_WHY_BYTES]) {
    enum err err = text->size > TOKENS_FILE_BYTES_MAX ? ERR_TOO_BIG : buf_result(text);
    if (err == OK) err = dir_write(dir, DIR_TOKENS, bytes_of_buf(text), 0600);
    return err == OK ? OK : REFUSE(ERR_IO, "%.500s/" DIR_TOKENS ": %s; nothing was changed", dir, err_text(err));
}

enum err token_file_add(const char *dir, const struct token *token, char why[static TOKEN_FILE_WHY_BYTES]) {
    const int size = (int)token->name.size;
    const char *name = (const char *)token->name.data;
    struct tokens tokens;
    struct buf text = {0}, changed = {0};
    enum err err = token_file_read(&tokens, &text, dir, why);
    /* Each node of the agency may issue one token of a name. */
    if (err == OK && !access_is_elsewhere(bytes_of_buf(&text), token->name))
        err = REFUSE(ERR_EXISTS, "%.*s has a token already: `comity token remove %.*s` revokes it", size, name, size, name);
    if (err == OK && tokens.count == TOKENS_MAX) err = REFUSE(ERR_LIMIT, "there are %d tokens already; remove some", TOKENS_MAX);
    access_without(&changed, bytes_of_buf(&text), bytes_of(NULL, 0));
    token_write(&changed, token);
    if (err == OK) err = save(dir, &changed, why);
    tokens_free(&tokens);
    buf_free(&text);
    buf_free(&changed);
    return err;
}

enum err token_file_remove(const char *dir, struct bytes name, char why[static TOKEN_FILE_WHY_BYTES]) {
    struct tokens tokens;
    struct buf text = {0}, changed = {0};
    enum err err = token_file_read(&tokens, &text, dir, why);
    if (err == OK && !tokens_of_name(&tokens, name))
        err = REFUSE(ERR_NOT_FOUND, "%.*s has no token; `comity token list` shows who has", (int)(name.size < 64 ? name.size : 64),
                     name.size > 0 ? (const char *)name.data : "");
    access_without(&changed, bytes_of_buf(&text), name);
    if (err == OK) err = save(dir, &changed, why);
    tokens_free(&tokens);
    buf_free(&text);
    buf_free(&changed);
    return err;
}
