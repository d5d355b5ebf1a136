#include "node/formats/mail/gmime.h"

#define GMIME_FOUND(name) &&LIBRARY_FOUND(LIBRARY_GMIME, name)

const struct gmime *gmime_load(void) {
    static struct gmime loaded;
    static bool started;
    if (started) return &loaded;
    started = true GMIME_FUNCTIONS(GMIME_FOUND);
    if (started) loaded.g_mime_init();
    return started ? &loaded : NULL;
}
