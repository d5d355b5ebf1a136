#include "node/identity/root_file.h"

#include "crypto/keyfile.h"
#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/identity/keyref.h"

enum root_file root_file_of(const char *dir, const char *name) {
    SCOPED struct buf file = {0};
    const enum err err = dir_read(&file, dir, name, KEYFILE_BYTES_MAX);
    const bool safe = err == OK && (keyfile_needs_recovery(bytes_of_buf(&file)) || keyref_is(bytes_of_buf(&file)));
    if (file.data) secret_wipe(file.data, file.capacity);
    return safe ? ROOT_FILE_SAFE : err == ERR_NOT_FOUND ? ROOT_FILE_ABSENT : ROOT_FILE_OPEN;
}
