#include "node/access/token_file.h"

#include "node/access/access_files.h"
#include "node/base/dir.h"

#include <stdio.h>
#include <strings.h>

#define REFUSE(err, ...) (snprintf(why, TOKEN_FILE_WHY_BYTES, __VA_ARGS__), (err))

static const enum access_file FILES[] = {ACCESS_TOKENS, ACCESS_CONSTITUENTS};
#define FILE_COUNT countof(FILES)

enum access_file token_file_of(const struct token *token) { return token->about.size > 0 ? ACCESS_CONSTITUENTS : ACCESS_TOKENS; }

/* Reads one file into `text`, which is empty, and checks its lines. */
static enum err file_read(struct buf *text, const char *dir, enum access_file file, char why[static TOKEN_FILE_WHY_BYTES]) {
    const char *name = access_kind(file)->name;
    struct tokens tokens = {0};
    size_t line = 0;
    enum err err = dir_read(text, dir, name, TOKENS_FILE_BYTES_MAX);
    if (err != OK && err != ERR_NOT_FOUND)
        err = REFUSE(ERR_IO, "%.500s/%s: %s", dir, name, err_text(err));
    else if ((err = tokens_parse(&tokens, bytes_of_buf(text), &line)) != OK)
        err =
            REFUSE(ERR_CORRUPT, "%.500s/%s:%zu: %s; remove that line, or the file with all tokens", dir, name, line, err_text(err));
    tokens_free(&tokens);
    return err;
}

enum err token_file_append(struct buf *all, const char *dir, enum access_file file, char why[static TOKEN_FILE_WHY_BYTES]) {
    SCOPED struct buf text = {0};
    enum err err = file_read(&text, dir, file, why);
    if (err == OK && all->size > 0 && all->data[all->size - 1] != '\n') buf_put_u8(all, '\n');
    if (err == OK) buf_put(all, bytes_of_buf(&text));
    return err == OK && all->failed ? REFUSE(ERR_MEMORY, "%s", err_text(ERR_MEMORY)) : err;
}

enum err token_file_read(struct tokens *out, struct buf *text, const char *dir, char why[static TOKEN_FILE_WHY_BYTES]) {
    SCOPED struct buf own = {0};
    enum err err = OK;
    if (!text) text = &own;
    *out = (struct tokens){0};
    for (size_t i = 0; i < FILE_COUNT && err == OK; i++) err = token_file_append(text, dir, FILES[i], why);
    if (err == OK && (err = tokens_parse(out, bytes_of_buf(text), &(size_t){0})) != OK)
        err = REFUSE(ERR_CORRUPT, "%.500s/" DIR_TOKENS " and " TOKENS_CONSTITUENTS_FILE " together: %s; remove some lines", dir,
                     err_text(err));
    return err;
}

/* Writes one file without the lines of a name, or with a further line. A file that would stay as it is, is not written. */
static enum err rewrite(const char *dir, enum access_file file, struct bytes without, struct bytes added,
                        char why[static TOKEN_FILE_WHY_BYTES]) {
    const char *name = access_kind(file)->name;
    SCOPED struct buf text = {0}, changed = {0};
    enum err err = file_read(&text, dir, file, why);
    access_without(&changed, bytes_of_buf(&text), without);
    buf_put(&changed, added);
    if (err == OK && (changed.failed || !bytes_equal(bytes_of_buf(&changed), bytes_of_buf(&text)))) {
        err = changed.failed ? ERR_MEMORY : dir_write(dir, name, bytes_of_buf(&changed), 0600);
        if (err != OK) err = REFUSE(ERR_IO, "%.500s/%s: %s; nothing was changed", dir, name, err_text(err));
    }
    return err;
}

enum err token_file_add(const char *dir, const struct token *token, char why[static TOKEN_FILE_WHY_BYTES]) {
    const int size = (int)token->name.size;
    const char *name = (const char *)token->name.data;
    struct tokens tokens;
    SCOPED struct buf text = {0}, line = {0};
    enum err err = token_file_read(&tokens, &text, dir, why);
    token_write(&line, token);
    /* Each node of the agency may issue one token of a name. */
    if (err == OK && !access_is_elsewhere(bytes_of_buf(&text), token->name))
        err = REFUSE(ERR_EXISTS, "%.*s has a token already: `comity token remove %.*s` revokes it", size, name, size, name);
    /* In the ledger, nobody would tell FW from fw. */
    for (size_t i = 0; err == OK && i < tokens.count; i++) {
        const struct token *other = &tokens.items[i];
        if (other->name.size == token->name.size && strncasecmp((const char *)other->name.data, name, token->name.size) == 0 &&
            !bytes_equal(other->name, token->name))
            err = REFUSE(ERR_EXISTS, "there is a token %.*s already: names must differ by more than capitals", size,
                         (const char *)other->name.data);
    }
    if (err == OK && tokens.count == TOKENS_MAX) err = REFUSE(ERR_LIMIT, "there are %d tokens already; remove some", TOKENS_MAX);
    if (err == OK && (line.failed || text.size + line.size >= TOKENS_FILE_BYTES_MAX))
        err =
            REFUSE(ERR_IO, "%.500s/" DIR_TOKENS ": %s; nothing was changed", dir, err_text(line.failed ? ERR_MEMORY : ERR_TOO_BIG));
    if (err == OK) err = rewrite(dir, token_file_of(token), bytes_of(NULL, 0), bytes_of_buf(&line), why);
    tokens_free(&tokens);
    return err;
}

enum err token_file_remove(const char *dir, struct bytes name, char why[static TOKEN_FILE_WHY_BYTES]) {
    struct tokens tokens;
    enum err err = token_file_read(&tokens, NULL, dir, why);
    if (err == OK && !tokens_of_name(&tokens, name))
        err = REFUSE(ERR_NOT_FOUND, "%.*s has no token; `comity token list` shows who has", (int)(name.size < 64 ? name.size : 64),
                     name.size > 0 ? (const char *)name.data : "");
    for (size_t i = 0; i < FILE_COUNT && err == OK; i++) err = rewrite(dir, FILES[i], name, bytes_of(NULL, 0), why);
    tokens_free(&tokens);
    return err;
}
