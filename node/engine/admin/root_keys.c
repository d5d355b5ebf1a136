#include "node/engine/admin/root_keys.h"

#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/engine/runtime/runtime.h"
#include "node/identity/keyref.h"

#define LOOK_HOLDS_MS 250

/* A file that only says in which hardware token the key lives is no key. One that cannot be read may be. */
static bool key_here(const char *dir, const char *name) {
    struct buf file = {0};
    const enum err err = dir_read(&file, dir, name, KEYFILE_BYTES_MAX);
    const bool here = err == OK ? !keyref_is(bytes_of_buf(&file)) : err != ERR_NOT_FOUND;
    if (file.data) secret_wipe(file.data, file.capacity);
    buf_free(&file);
    return here;
}

void root_keys_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct root_keys *keys = root_keys_of(engine);
    struct matter matter = {.source = secrecy_of_agency()};
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (now_ms >= keys->until_ms) {
        keys->both_here = key_here(engine->settings.dir, DIR_ROOT_NEXT) && key_here(engine->settings.dir, DIR_ROOT_KEY);
        keys->until_ms = now_ms + LOOK_HOLDS_MS;
    }
    if (!keys->both_here) return;
    matter_id(&matter, MATTER_PROBLEM, "root-keys");
    matter_cause(&matter, "both root keys, " DIR_ROOT_KEY " and " DIR_ROOT_NEXT ", are in this node's directory: whoever steals "
                          "both keeps the agency for good. Move them off this machine, to two places");
    matter_command(&matter, "mv DIR/" DIR_ROOT_NEXT " FOLDER");
    visitor->visit(visitor->context, &matter);
}
