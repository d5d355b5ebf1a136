#include "node/identity/backup_seal.h"

#include "crypto/hash.h"
#include "crypto/keyfile.h"
#include "crypto/secret.h"
#include "node/base/folder.h"
#include "node/base/texts.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MAGIC          "comity sealed 2\n"
#define MAGIC_UNLISTED "comity sealed 1\n"
#define MAGIC_BYTES    (sizeof MAGIC - 1)
#define NONCE_BYTES    crypto_aead_xchacha20poly1305_ietf_NPUBBYTES
#define TAG_BYTES      crypto_aead_xchacha20poly1305_ietf_ABYTES
#define HEAD_BYTES     (MAGIC_BYTES + BACKUP_SEAL_SALT_BYTES + NONCE_BYTES)
#define KEPT_BYTES     (BACKUP_SEAL_SALT_BYTES + 32 + HASH_BYTES) /* salt, key, their hash */
#define FILE_BYTES_MAX ((size_t)1 << 30)

static void secret_buf_free(struct buf *buf) {
    if (buf->data) secret_wipe(buf->data, buf->capacity);
    buf_free(buf);
}

/* --- the key --- */

static void key_derive(struct backup_seal *seal, const uint8_t store_key[static 32]) {
    hash_derive(seal->key, store_key, "comity-backup", bytes_of(seal->salt, sizeof seal->salt));
}

static void kept_write(uint8_t out[static KEPT_BYTES], const struct backup_seal *seal) {
    memcpy(out, seal->salt, sizeof seal->salt);
    memcpy(out + sizeof seal->salt, seal->key, sizeof seal->key);
    hash_of(out + KEPT_BYTES - HASH_BYTES, "comity-backup-seal", bytes_of(out, KEPT_BYTES - HASH_BYTES), bytes_of(NULL, 0));
}

/* The hash matters: backups under a damaged key would never open. */
static bool kept_read(struct backup_seal *out, const char *dir) {
    struct buf file = {0};
    uint8_t again[KEPT_BYTES];
    const enum err err = dir_read(&file, dir, BACKUP_SEAL_FILE, KEPT_BYTES);
    struct cursor in = cursor_of(bytes_of_buf(&file));
    cursor_copy(&in, out->salt, sizeof out->salt);
    cursor_copy(&in, out->key, sizeof out->key);
    kept_write(again, out);
    const bool sound = err == OK && bytes_equal(bytes_of_buf(&file), bytes_of(again, sizeof again));
    secret_wipe(again, sizeof again);
    secret_buf_free(&file);
    return sound;
}

bool backup_seal_wanted(const char *dir) {
    struct buf file = {0};
    const bool wanted =
        dir_read(&file, dir, DIR_NODE_KEY, KEYFILE_BYTES_MAX) == OK && keyfile_needs_passphrase(bytes_of_buf(&file));
    secret_buf_free(&file);
    return wanted;
}

enum err backup_seal_keep(const char *dir, const uint8_t store_key[static 32]) {
    struct backup_seal found = {0};
    uint8_t file[KEPT_BYTES];
    char folder[DIR_PATH_MAX];
    enum err err = OK;
    const bool sound = kept_read(&found, dir);
    struct backup_seal seal = found;
    key_derive(&seal, store_key);
    if (!sound || sodium_memcmp(seal.key, found.key, sizeof seal.key) != 0) {
        randombytes_buf(seal.salt, sizeof seal.salt);
        key_derive(&seal, store_key);
        kept_write(file, &seal);
        err = dir_path(folder, dir, DIR_BACKUPS);
        if (err == OK) err = dir_make(folder);
        if (err == OK) err = dir_write(folder, BACKUP_SEAL_NAME, bytes_of(file, sizeof file), 0600);
    }
    secret_wipe(file, sizeof file);
    secret_wipe(&seal, sizeof seal);
    secret_wipe(&found, sizeof found);
    return err;
}

enum err backup_seal_load(struct backup_seal *out, const char *dir) {
    *out = (struct backup_seal){0};
    if (!backup_seal_wanted(dir)) return OK;
    out->on = kept_read(out, dir);
    return out->on ? OK : ERR_KEY;
}

/* --- sealing --- */

static bool stays_by_name(const char *path) {
    return text_begins(path, DIR_STORE "/") || text_begins(path, DIR_OBSERVED "/") || strcmp(path, DIR_CONFIG) == 0 ||
           strcmp(path, DIR_CARD) == 0 || text_ends(path, ".card");
}

static enum err seal_put(struct buf *out, const struct backup_seal *seal, struct bytes content) {
    uint8_t nonce[HASH_BYTES], key[32];
    uint8_t *head = buf_grow(out, HEAD_BYTES + content.size + TAG_BYTES);
    if (!head) return ERR_MEMORY;
    hash_derive(nonce, seal->key, "comity-backup-nonce", content);
    hash_derive(key, seal->key, "comity-backup-file", bytes_of(NULL, 0));
    memcpy(head, MAGIC, MAGIC_BYTES);
    memcpy(head + MAGIC_BYTES, seal->salt, sizeof seal->salt);
    memcpy(head + HEAD_BYTES - NONCE_BYTES, nonce, NONCE_BYTES);
    crypto_aead_xchacha20poly1305_ietf_encrypt(head + HEAD_BYTES, NULL, content.data, content.size, head, HEAD_BYTES, NULL, nonce,
                                               key);
    secret_wipe(key, sizeof key);
    return OK;
}

/* Into one allocation, so that no copy of a secret is left behind. */
static enum err content_read(struct buf *out, int fd) {
    struct stat facts;
    if (fstat(fd, &facts) != 0) return dir_err_of(errno);
    if (!S_ISREG(facts.st_mode)) return ERR_FORMAT;
    const size_t size = (size_t)facts.st_size;
    if (size > FILE_BYTES_MAX) return ERR_TOO_BIG;
    if (!buf_grow(out, size + 1)) return ERR_MEMORY;
    for (out->size = 0; out->size < size;) {
        const ssize_t got = pread(fd, out->data + out->size, size - out->size, (off_t)out->size);
        if (got <= 0) return got == 0 ? OK : dir_err_of(errno);
        out->size += (size_t)got;
    }
    return OK;
}

enum err backup_seal_file(struct buf *out, const struct backup_seal *seal, int fd, const char *path) {
    struct buf content = {0};
    if (!seal->on || stays_by_name(path)) return OK;
    enum err err = content_read(&content, fd);
    if (err == OK && !keyfile_needs_passphrase(bytes_of_buf(&content))) err = seal_put(out, seal, bytes_of_buf(&content));
    secret_buf_free(&content);
    return err;
}

/* Replaces the file at a path that has a folder. */
static enum err path_write(const char *path, struct bytes content) {
    char folder[DIR_PATH_MAX];
    const char *slash = strrchr(path, '/');
    text_cut_copy(folder, sizeof folder, bytes_of(path, (size_t)(slash - path)));
    return dir_write(folder, slash + 1, content, 0600);
}

enum err backup_seal_copy(const void *seal, const char *from, const char *to) {
    SCOPED struct buf sealed = {0};
    const int fd = open(from, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (fd < 0) return errno == ELOOP ? ERR_FORMAT : dir_err_of(errno);
    enum err err = backup_seal_file(&sealed, seal, fd, strrchr(from, '/') + 1);
    close(fd);
    if (err == OK) err = sealed.size > 0 ? path_write(to, bytes_of_buf(&sealed)) : folder_file_copy(from, to, 0600);
    return err;
}

/* --- the list --- */

struct backup_list_seal backup_list_seal_make(const struct backup_seal *seal, const uint8_t digest[static 32]) {
    struct backup_list_seal made = {.set = seal->on};
    memcpy(made.bytes, seal->salt, sizeof seal->salt);
    hash_derive(made.bytes + sizeof seal->salt, seal->key, "comity-backup-list", bytes_of(digest, 32));
    return made;
}

bool backup_list_seal_fits(const struct backup_list_seal *given, const struct backup_seal *seal, const uint8_t digest[static 32]) {
    const struct backup_list_seal made = backup_list_seal_make(seal, digest);
    return given->set && made.set && sodium_memcmp(given->bytes, made.bytes, sizeof made.bytes) == 0;
}

bool backup_list_seal_opens(const struct backup_list_seal *given, const uint8_t store_key[static 32],
                            const uint8_t digest[static 32]) {
    struct backup_seal seal = {.on = true};
    memcpy(seal.salt, given->bytes, sizeof seal.salt);
    key_derive(&seal, store_key);
    const bool fits = backup_list_seal_fits(given, &seal, digest);
    secret_wipe(&seal, sizeof seal);
    return fits;
}

bool backup_seal_came_with_list(const char *dir) {
    DIR *listing = opendir(dir);
    bool found = false;
    for (const struct dirent *entry; listing && !found && (entry = readdir(listing));) {
        char head[MAGIC_BYTES];
        const int fd = openat(dirfd(listing), entry->d_name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
        found = fd >= 0 && read(fd, head, sizeof head) == (ssize_t)sizeof head && memcmp(head, MAGIC, sizeof head) == 0;
        if (fd >= 0) close(fd);
    }
    if (listing) closedir(listing);
    return found;
}

/* --- opening --- */

bool backup_seal_is(struct bytes file) {
    return file.size >= HEAD_BYTES + TAG_BYTES &&
           (memcmp(file.data, MAGIC, MAGIC_BYTES) == 0 || memcmp(file.data, MAGIC_UNLISTED, MAGIC_BYTES) == 0);
}

/* The content takes the place of its ciphertext. */
static bool seal_open(struct bytes *content, struct buf *file, const uint8_t store_key[static 32]) {
    struct backup_seal seal;
    uint8_t key[32], *body = file->data + HEAD_BYTES;
    memcpy(seal.salt, file->data + MAGIC_BYTES, sizeof seal.salt);
    key_derive(&seal, store_key);
    hash_derive(key, seal.key, "comity-backup-file", bytes_of(NULL, 0));
    const bool opened = crypto_aead_xchacha20poly1305_ietf_decrypt(body, NULL, NULL, body, file->size - HEAD_BYTES, file->data,
                                                                   HEAD_BYTES, body - NONCE_BYTES, key) == 0;
    *content = bytes_of(body, file->size - HEAD_BYTES - TAG_BYTES);
    secret_wipe(key, sizeof key);
    secret_wipe(&seal, sizeof seal);
    return opened;
}

struct opening {
    const uint8_t *store_key;
    size_t base; /* bytes of a path before its part in the node's directory */
    struct buf *damaged;
};

/* A file that should be sealed and is not counts as damaged: its first line may have decayed. */
static enum err file_open(const struct opening *opening, const char *path) {
    const char *name = path + opening->base;
    struct buf file = {0};
    struct bytes content;
    if (stays_by_name(name)) return OK;
    enum err err = dir_read_path(&file, path, FILE_BYTES_MAX + HEAD_BYTES + TAG_BYTES);
    if (err == OK && backup_seal_is(bytes_of_buf(&file)) && seal_open(&content, &file, opening->store_key))
        err = path_write(path, content);
    else if (err == OK && !keyfile_needs_passphrase(bytes_of_buf(&file)))
        buf_put_format(opening->damaged, "%s%s", opening->damaged->size > 0 ? ", " : "", name);
    secret_buf_free(&file);
    return err;
}

/* The names are listed first, since a listing may show a replaced file twice. */
static enum err folder_open(const struct opening *opening, const char *folder, int depth) {
    char path[DIR_PATH_MAX];
    struct dirent **entries = NULL;
    struct stat facts;
    if (depth > FOLDER_DEPTH_MAX + 1) return ERR_LIMIT;
    const int count = scandir(folder, &entries, NULL, alphasort);
    enum err err = count < 0 ? dir_err_of(errno) : OK;
    for (int i = 0; err == OK && i < count; i++) {
        if (entries[i]->d_name[0] == '.') continue;
        err = dir_path(path, folder, entries[i]->d_name);
        if (err == OK && lstat(path, &facts) != 0) err = dir_err_of(errno);
        if (err == OK) err = S_ISDIR(facts.st_mode) ? folder_open(opening, path, depth + 1) : file_open(opening, path);
    }
    for (int i = 0; i < count; i++) free(entries[i]);
    free(entries);
    return err;
}

enum err backup_seal_open_all(const char *dir, const uint8_t store_key[static 32], struct buf *damaged) {
    const enum err err = folder_open(&(struct opening){store_key, strlen(dir) + 1, damaged}, dir, 1);
    return err == OK && damaged->size > 0 ? ERR_CORRUPT : err;
}
