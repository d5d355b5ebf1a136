#include "node/base/library.h"

#include <dlfcn.h>
#include <string.h>

bool library_find(void *function, enum library library, const char *name) {
    static const char *const files[] = {
        [LIBRARY_ARCHIVE] = SONAME_ARCHIVE, [LIBRARY_CURL] = SONAME_CURL, [LIBRARY_GMIME] = SONAME_GMIME,
        [LIBRARY_PDF] = SONAME_PDF,         [LIBRARY_XML] = SONAME_XML,   [LIBRARY_YARA] = SONAME_YARA};
    void *handle = dlopen(files[library], RTLD_NOW | RTLD_LOCAL), *address = handle ? dlsym(handle, name) : NULL;
    memcpy(function, &address, sizeof address);
    return address != NULL;
}
