#include "node/access/changed_by.h"

#include "node/base/dir.h"
#include "node/base/fields.h"

#include <stdio.h>

#define FILE_BYTES_MAX 65536

enum err changed_by_note(const char *dir, enum access_file kind, uint32_t login) {
    char own[32];
    SCOPED struct buf file = {0};
    struct bytes line;
    size_t number = 0;
    bool known = false;
    snprintf(own, sizeof own, "%u\t%u", (unsigned)kind, (unsigned)login);
    enum err err = dir_read(&file, dir, CHANGED_BY_FILE, FILE_BYTES_MAX - sizeof own);
    for (struct bytes rest = bytes_of_buf(&file); fields_line(&line, &rest, &number);) known |= bytes_equal_text(line, own);
    buf_put_format(&file, "%s\n", own);
    if (err == OK || err == ERR_NOT_FOUND) err = buf_result(&file);
    if (err == OK && !known) err = dir_write(dir, CHANGED_BY_FILE, bytes_of_buf(&file), 0600);
    return err;
}

enum err changed_by_take(const char *dir, changed_by_visit *visit, void *context) {
    SCOPED struct buf file = {0};
    struct bytes line;
    size_t number = 0;
    enum err err = dir_read(&file, dir, CHANGED_BY_FILE, FILE_BYTES_MAX);
    for (struct bytes rest = bytes_of_buf(&file); err == OK && fields_line(&line, &rest, &number);) {
        uint64_t kind, login;
        if (fields_number(&kind, fields_split(&line, '\t'), ACCESS_PLAIN_END - 1) && fields_number(&login, line, UINT32_MAX))
            visit(context, (enum access_file)kind, (uint32_t)login);
    }
    if (err == OK) err = dir_remove(dir, CHANGED_BY_FILE);
    return err == ERR_NOT_FOUND ? OK : err;
}
