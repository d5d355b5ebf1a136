#include "node/config/layout_folder.h"

#include "node/base/dir.h"
#include "node/base/texts.h"
#include "node/formats/table/layouts.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static int is_layout(const struct dirent *entry) { return entry->d_name[0] != '.' && text_ends(entry->d_name, LAYOUT_ENDING); }

void layout_folder_pack(struct buf *out, const char *dir) {
    char folder[DIR_PATH_MAX];
    struct dirent **entries = NULL;
    SCOPED struct buf text = {0};
    if (dir_path(folder, dir, LAYOUTS_FOLDER) != OK || access(folder, F_OK) != 0) return;
    const int count = scandir(folder, &entries, is_layout, alphasort);
    if (count < 0) layouts_pack(out, "", bytes_of(NULL, 0), dir_err_of(errno));
    bool room = true;
    for (int i = 0; i < count; i++) {
        buf_clear(&text);
        const enum err err = room ? dir_read(&text, folder, entries[i]->d_name, LAYOUT_BYTES_MAX) : ERR_LIMIT;
        const bool fits = i < LAYOUTS_MAX && out->size + text.size <= LAYOUTS_BYTES_MAX;
        if (room) layouts_pack(out, entries[i]->d_name, bytes_of_buf(&text), fits ? err : ERR_LIMIT);
        room = room && fits;
        free(entries[i]);
    }
    free(entries);
}

enum err layout_folder_keep(const char *dir, const char *list, struct bytes yaml) {
    char folder[DIR_PATH_MAX], name[LAYOUT_NAME_BYTES], file[sizeof name + sizeof LAYOUT_ENDING];
    struct layouts read = {0};
    layout_name_kept(name, list);
    snprintf(file, sizeof file, "%s" LAYOUT_ENDING, name);
    enum err err = layouts_add(&read, name, file, yaml) ? dir_path(folder, dir, LAYOUTS_FOLDER) : ERR_FORMAT;
    layouts_free(&read);
    if (err == OK && mkdir(folder, 0755) != 0 && errno != EEXIST) err = dir_err_of(errno);
    return err == OK ? dir_write(folder, file, yaml, 0644) : err;
}
