#include "node/cmd/agency/single_copy.h"

#include "gossip/codec/pack.h"
#include "node/base/dir.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>

#define NOTE_FILE "copied-to"

enum err single_copy_note(const char *dir, const char *path, uint64_t time_ms, bool same_disk) {
    SCOPED struct buf note = {0};
    char *whole = realpath(path, NULL);
    if (!whole) return dir_err_of(errno);
    pack_utf8_mend(whole);
    document_map(&note, KEY("path", whole), KEY("same_disk", same_disk), KEY("time_ms", time_ms));
    const enum err err = note.failed ? ERR_MEMORY : dir_write(dir, NOTE_FILE, bytes_of_buf(&note), 0600);
    free(whole);
    return err;
}

void single_copy_document(struct buf *out, const char *dir) {
    SCOPED struct buf file = {0};
    const bool found = dir_read(&file, dir, NOTE_FILE, (size_t)2 * PATH_MAX) == OK;
    const struct bytes note = bytes_of_buf(&file);
    if (found && document_string(note, "path").size > 0)
        document_map(out, KEY("backup_copy", document_string(note, "path")),
                     KEY("backup_copy_same_disk", document_flag(note, "same_disk")),
                     KEY_TIME("backup_copy_time", document_number(note, "time_ms")));
}
