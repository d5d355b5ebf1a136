#include "node/base/late.h"

#include <dlfcn.h>
#include <pthread.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#define EXIT_LOADER 127

/* late_calls.S has these tables, in the same order. The functions of one library follow each other, and share its name. */
struct late_function {
    const char *library, *name;
};
extern const struct late_function late_functions[] __attribute__((weak)); /* ends with nulls */
extern void *late_addresses[] __attribute__((weak));                      /* whole pages, up to the next symbol */
extern char late_addresses_end[] __attribute__((weak));

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

[[noreturn]] static void give_up(const char *library, const char *why) {
    fprintf(stderr, "comity: %s cannot be loaded (%s): install the package that has it\n", library, why);
    _exit(EXIT_LOADER);
}

/* Like the loader's own table, the addresses are read-only once they are set. */
static void addresses_protect(const char *library, int protection) {
    if (mprotect(late_addresses, (size_t)(late_addresses_end - (char *)late_addresses), protection) != 0)
        give_up(library, "the system refuses mprotect");
}

static void library_bind(const char *library) {
    void *handle = dlopen(library, RTLD_NOW | RTLD_LOCAL);
    if (!handle) give_up(library, dlerror());
    addresses_protect(library, PROT_READ | PROT_WRITE);
    for (size_t i = 0; late_functions[i].library; i++) {
        if (late_functions[i].library != library) continue;
        void *address = dlsym(handle, late_functions[i].name);
        if (!address) give_up(library, dlerror());
        __atomic_store_n(&late_addresses[i], address, __ATOMIC_RELEASE);
    }
    addresses_protect(library, PROT_READ);
}

void late_load(size_t function) {
    pthread_mutex_lock(&lock);
    if (!late_addresses[function]) library_bind(late_functions[function].library);
    pthread_mutex_unlock(&lock);
}

void late_load_all(void) {
    for (size_t i = 0; late_functions && late_functions[i].library; i++) late_load(i);
}
