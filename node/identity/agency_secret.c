#include "node/identity/agency_secret.h"

#include "crypto/secret.h"
#include "node/base/dir.h"

#include <sodium.h>
#include <string.h>

#define TEXT_BYTES sodium_base64_ENCODED_LEN(PRESHARED_BYTES, sodium_base64_VARIANT_ORIGINAL)

bool preshared_file_read(uint8_t key[static PRESHARED_BYTES], struct bytes text) {
    size_t size = 0;
    if (text.size >= 3 && memcmp(text.data, "\xef\xbb\xbf", 3) == 0) text = bytes_of(text.data + 3, text.size - 3);
    if (text.size == 0) return false;
    return sodium_base642bin(key, PRESHARED_BYTES, (const char *)text.data, text.size, " \t\r\n", &size, NULL,
                             sodium_base64_VARIANT_ORIGINAL) == 0 &&
           size == PRESHARED_BYTES && !sodium_is_zero(key, PRESHARED_BYTES);
}

void preshared_file_write(struct buf *out, const uint8_t key[static PRESHARED_BYTES]) {
    char text[TEXT_BYTES];
    sodium_bin2base64(text, sizeof text, key, PRESHARED_BYTES, sodium_base64_VARIANT_ORIGINAL);
    buf_put_format(out, "%s\n", text);
    secret_wipe(text, sizeof text);
}

static void file_free(struct buf *file) {
    if (file->size > 0) secret_wipe(file->data, file->size);
    buf_free(file);
}

static enum err secret_read(uint8_t key[static PRESHARED_BYTES], const char *dir) {
    struct buf file = {0};
    uint8_t found[PRESHARED_BYTES];
    enum err err = dir_read(&file, dir, AGENCY_SECRET_FILE, PRESHARED_FILE_BYTES_MAX);
    if (err == OK && !preshared_file_read(found, bytes_of_buf(&file))) err = ERR_FORMAT;
    if (err == OK) memcpy(key, found, sizeof found);
    secret_wipe(found, sizeof found);
    file_free(&file);
    return err;
}

static enum err secret_write(const char *dir, const uint8_t key[static PRESHARED_BYTES], bool replace) {
    struct buf file = {0};
    preshared_file_write(&file, key);
    enum err err = buf_result(&file);
    if (err == OK) err = (replace ? dir_write : dir_create)(dir, AGENCY_SECRET_FILE, bytes_of_buf(&file), 0600);
    file_free(&file);
    return err;
}

enum err agency_secret_get(uint8_t key[static PRESHARED_BYTES], const char *dir) {
    enum err err = secret_read(key, dir);
    if (err == ERR_NOT_FOUND) err = secret_write(dir, key, false);
    /* ERR_EXISTS: another process created the secret's file meanwhile, so use that secret */
    return err == ERR_EXISTS ? secret_read(key, dir) : err;
}

enum err agency_secret_replace(const char *dir, const uint8_t key[static PRESHARED_BYTES]) { return secret_write(dir, key, true); }
