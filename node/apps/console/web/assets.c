/* assets: the console's files. The Makefile gzips all files of frame/ (what stands around the pages: navigation, login, drafts),
   each application's pages/, styles/ and node/languages/, and writes files.h, which embeds each as console_SYMBOL and lists
   them as X(SYMBOL, name). The browser sees them in one folder. */
#include "node/apps/console/web/console.h"

#include "node/apps/console/files.h"

#include <pthread.h>
#include <stdio.h>

#define ROW(symbol, file) {.name = (file), .content = {console_##symbol, sizeof console_##symbol}, .gzipped = true},
static struct console_file files[] = {FILES(ROW)};

const char *console_file_type(const char *name) {
    static const char *const types[][2] = {{".js", "text/javascript; charset=utf-8"},
                                           {".css", "text/css; charset=utf-8"},
                                           {".html", "text/html; charset=utf-8"},
                                           {".json", "application/json"},
                                           {".svg", "image/svg+xml"},
                                           {".png", "image/png"}};
    const char *ending = strrchr(name, '.');
    for (size_t i = 0; ending && i < countof(types); i++)
        if (strcmp(ending, types[i][0]) == 0) return types[i][1];
    return NULL;
}

void console_file_describe(struct console_file *file) {
    uint8_t hash[HASH_BYTES];
    char digits[17];
    file->type = console_file_type(file->name);
    hash_of(hash, "comity-console-file", file->content, bytes_of(NULL, 0));
    hex_encode(digits, bytes_of(hash, 8));
    snprintf(file->etag, sizeof file->etag, "\"%s\"", digits);
}

static void files_load(void) {
    for (size_t i = 0; i < countof(files); i++) console_file_describe(&files[i]);
}

const struct console_file *console_file_find(const char *name) {
    static pthread_once_t loaded = PTHREAD_ONCE_INIT;
    pthread_once(&loaded, files_load);
    for (size_t i = 0; i < countof(files); i++)
        if (strcmp(files[i].name, name) == 0) return &files[i];
    return NULL;
}
