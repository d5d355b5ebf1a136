#include "node/formats/mail/gmime.h"

#include <dlfcn.h>
#include <string.h>

#define LIBRARY "libgmime-3.0.so.0"

static bool find(void *function, void *library, const char *name) {
    void *address = dlsym(library, name);
    memcpy(function, &address, sizeof address);
    return address != NULL;
}

const struct gmime *gmime_load(void) {
    static struct gmime gmime;
    static bool loaded;
    if (loaded) return &gmime;
    void *library = dlopen(LIBRARY, RTLD_NOW | RTLD_LOCAL);
    loaded = library != NULL;
#define GMIME_FIND(name) loaded = loaded && find(&gmime.name, library, #name);
    GMIME_FUNCTIONS(GMIME_FIND)
    if (loaded) gmime.g_mime_init();
    return loaded ? &gmime : NULL;
}
