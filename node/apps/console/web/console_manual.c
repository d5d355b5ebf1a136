/* console_manual: the manual's pages at /console/help/. They are no part of the program, since `make` alone does not build them.
   The sandbox opens no file, so the web process reads them when it starts. */
#define _GNU_SOURCE /* nftw */
#include "node/apps/console/web/console.h"

#include "node/base/dir.h"

#include <ftw.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define FILES_MAX      512
#define FILE_BYTES_MAX (4 * 1024 * 1024)

static struct console_file files[FILES_MAX];
static size_t file_count, folder_size; /* nftw passes no context */

static int file_take(const char *path, const struct stat *state, int kind, struct FTW *place) {
    struct buf content = {0};
    (void)place;
    if (kind != FTW_F || !S_ISREG(state->st_mode) || !console_file_type(path) || file_count == FILES_MAX) return 0;
    char *name = strdup(path + folder_size + 1);
    if (!name || dir_read_path(&content, path, FILE_BYTES_MAX) != OK) {
        free(name);
        buf_free(&content);
        return 0;
    }
    files[file_count] = (struct console_file){.name = name, .content = bytes_of(content.data, content.size)};
    console_file_describe(&files[file_count++]);
    return 0;
}

void console_manual_read(void) {
    static const char *const places[] = {"../share/doc/comity/html", "html"}; /* installed, and in the build's folder */
    char program[PATH_MAX] = "", folder[PATH_MAX + 32], sign[PATH_MAX + 64];
    if (readlink("/proc/self/exe", program, sizeof program - 1) <= 0 || !strrchr(program, '/')) return;
    *strrchr(program, '/') = 0;
    for (size_t i = 0; file_count == 0 && i < countof(places); i++) {
        snprintf(folder, sizeof folder, "%s/%s", program, places[i]);
        /* Anybody may read these files, so another folder of this name must not pass for the manual. */
        snprintf(sign, sizeof sign, "%s/comity-manual.js", folder);
        folder_size = strlen(folder);
        if (access(sign, R_OK) == 0) (void)nftw(folder, file_take, 8, FTW_PHYS);
    }
}

enum MHD_Result console_manual_answer(struct web_request *request, const char *name) {
    if (file_count == 0)
        return web_error(
            request, MHD_HTTP_NOT_FOUND,
            "This node has no manual. Its package has one; in the source, `make html` builds it. Restart the node then");
    for (size_t i = 0; i < file_count; i++)
        if (strcmp(files[i].name, *name ? name : "index.html") == 0) return console_file_answer(request, &files[i]);
    return web_error(request, MHD_HTTP_NOT_FOUND, "The manual has no such page; it begins at /console/help/");
}
