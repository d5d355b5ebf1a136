/* assets: the console's files, gzipped by the Makefile, which rebuilds this object when they change. */
#include "node/web/console/console.h"

#include <pthread.h>
#include <stdio.h>

#define FILES(X)                                                                                                                   \
    X(index_html, "index.html", "text/html; charset=utf-8")                                                                        \
    X(console_css, "console.css", "text/css; charset=utf-8")                                                                       \
    X(icon_svg, "icon.svg", "image/svg+xml")                                                                                       \
    X(app_js, "app.js", "text/javascript; charset=utf-8")                                                                          \
    X(ask_js, "ask.js", "text/javascript; charset=utf-8")                                                                          \
    X(show_js, "show.js", "text/javascript; charset=utf-8")                                                                        \
    X(words_js, "words.js", "text/javascript; charset=utf-8")                                                                      \
    X(words_en_js, "words.en.js", "text/javascript; charset=utf-8")                                                                \
    X(words_de_js, "words.de.js", "text/javascript; charset=utf-8")                                                                \
    X(login_js, "login.js", "text/javascript; charset=utf-8")                                                                      \
    X(object_js, "object.js", "text/javascript; charset=utf-8")                                                                    \
    X(today_js, "today.js", "text/javascript; charset=utf-8")                                                                      \
    X(search_js, "search.js", "text/javascript; charset=utf-8")                                                                    \
    X(pasted_js, "pasted.js", "text/javascript; charset=utf-8")                                                                    \
    X(feed_js, "feed.js", "text/javascript; charset=utf-8")                                                                        \
    X(work_js, "work.js", "text/javascript; charset=utf-8")                                                                        \
    X(mesh_js, "mesh.js", "text/javascript; charset=utf-8")                                                                        \
    X(ledger_js, "ledger.js", "text/javascript; charset=utf-8")

#define TEXT(symbol, name, type)                                                                                                   \
    __asm__(".section .rodata\n.global console_" #symbol "_text, console_" #symbol "_end\n.hidden console_" #symbol                \
            "_text, console_" #symbol "_end\nconsole_" #symbol "_text: .incbin \"" name ".gz\"\nconsole_" #symbol                  \
            "_end: .byte 0\n.previous\n");                                                                                         \
    extern const uint8_t console_##symbol##_text[], console_##symbol##_end[];
FILES(TEXT)

#define ROW(symbol, file, kind) {.name = (file), .type = (kind)},
static struct console_file files[] = {FILES(ROW)};

static void files_load(void) {
    struct console_file *file = files;
    uint8_t hash[HASH_BYTES];
    char digits[17];
#define LOAD(symbol, name, type)                                                                                                   \
    file++->gzipped = bytes_of(console_##symbol##_text, (size_t)(console_##symbol##_end - console_##symbol##_text));
    FILES(LOAD)
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        hash_of(hash, "comity-console-file", files[i].gzipped, bytes_of(NULL, 0));
        hex_encode(digits, bytes_of(hash, 8));
        snprintf(files[i].etag, sizeof files[i].etag, "\"%s\"", digits);
    }
}

const struct console_file *console_file_find(const char *name) {
    static pthread_once_t loaded = PTHREAD_ONCE_INIT;
    pthread_once(&loaded, files_load);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++)
        if (strcmp(files[i].name, name) == 0) return &files[i];
    return NULL;
}
