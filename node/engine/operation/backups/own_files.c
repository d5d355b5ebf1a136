#include "node/engine/operation/backups/own_files.h"

#include "crypto/keyfile.h"
#include "crypto/layout.h"
#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/identity/backup_seal.h"
#include "node/identity/keyref.h"

#include <sodium.h>

#define HALF_BYTES 8 /* of the hash of half a key file */

FIXED_LAYOUT(checked_layout, checked, ALWAYS(1, 1, ERR_VERSION), NUMBER(scrubbed_ms, 8), NUMBER(damaged, 1), RAW(keys));

void checked_read(struct checked *out, const char *dir) {
    SCOPED struct buf file = {0};
    const enum err err = dir_read(&file, dir, CHECKED_FILE, 1024);
    struct cursor in = cursor_of(bytes_of_buf(&file));
    if (err != OK || layout_read(out, checked_layout(), &in) != OK) *out = (struct checked){0};
}

enum err checked_write(const struct checked *checked, const char *dir) {
    SCOPED struct buf file = {0};
    layout_write(&file, checked_layout(), checked);
    return file.failed ? ERR_MEMORY : dir_write(dir, CHECKED_FILE, bytes_of_buf(&file), 0600);
}

static bool opens(struct bytes file) {
    struct keyfile *keys = secret_new(sizeof *keys);
    const enum err err = keys ? keyfile_open(keys, file, bytes_of(NULL, 0)) : ERR_MEMORY;
    secret_free(keys);
    return err == OK || err == ERR_MEMORY;
}

static bool key_sound(struct bytes file, uint8_t known[static 2 * HALF_BYTES]) {
    uint8_t now[2 * HALF_BYTES], hash[HASH_BYTES];
    size_t same = 0;
    if (keyref_is(file) || backup_seal_is(file)) return true; /* a sealed one is checked when it is opened */
    if (file.size != KEYFILE_BYTES) return false;
    for (size_t i = 0; i < 2; i++) {
        hash_of(hash, "comity-key-half", bytes_of(file.data + i * KEYFILE_BYTES / 2, KEYFILE_BYTES / 2), bytes_of(NULL, 0));
        memcpy(now + i * HALF_BYTES, hash, HALF_BYTES);
        same += memcmp(hash, known + i * HALF_BYTES, HALF_BYTES) == 0;
    }
    const bool sound = same == 2 || (keyfile_needs_passphrase(file) ? same == 0 : opens(file));
    if (sound) memcpy(known, now, sizeof now);
    return sound;
}

static void name_add(struct buf *names, const char *name) { buf_put_format(names, "%s%s", names->size > 0 ? ", " : "", name); }

void own_files_check(struct buf *names, const char *dir, struct checked *checked, trust_passed *passed, void *context) {
    static const char *const keys[CHECKED_KEYS] = {DIR_NODE_KEY, DIR_OPS_KEY, DIR_ROOT_KEY, DIR_ROOT_NEXT};
    char path[DIR_PATH_MAX];
    for (size_t i = 0; i < CHECKED_KEYS; i++) {
        struct buf file = {0};
        const enum err err = dir_read(&file, dir, keys[i], KEYFILE_BYTES_MAX);
        /* Only the node's own key has to be here, and open to the node's user. */
        const bool away = err == ERR_MEMORY || (i > 0 && (err == ERR_NOT_FOUND || err == ERR_DENIED));
        if (!away && (err != OK || !key_sound(bytes_of_buf(&file), checked->keys + i * 2 * HALF_BYTES))) name_add(names, keys[i]);
        if (file.data) secret_wipe(file.data, file.capacity);
        buf_free(&file);
    }
    if (!passed && dir_path(path, dir, DIR_CARD) == OK) {
        struct card_file own;
        if (card_file_read(&own, path) != OK) name_add(names, DIR_CARD);
        card_file_free(&own);
    }
    trust_files_damaged(names, dir, passed, context);
}
