/* sso_settings: what the parent reads for the sso process, which may open no such file itself. */
#include "node/sso/sso.h"

#include "crypto/secret.h"
#include "gossip/codec/schema_table.h"
#include "node/base/dir.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

LAYOUT(sso_settings, IS8(1), U8(log_level), BIN32(file), BIN32(secret));

/* Reads the secret: the file's first line. */
static enum err secret_read(struct buf *out, const char *path, char why[static YAML_TREE_ERROR_MAX]) {
    enum err err = dir_read_path(out, path, SSO_CLIENT_SECRET_MAX);
    for (size_t i = 0; err == OK && i < out->size; i++)
        if (out->data[i] == '\r' || out->data[i] == '\n') out->size = i;
    if (err == OK && out->size == 0) err = ERR_TRUNCATED;
    if (err != OK) snprintf(why, YAML_TREE_ERROR_MAX, SSO_FILE ": client_secret_file %s: %s", path, err_text(err));
    return err;
}

enum err sso_settings_make(const char *dir, enum log_level level, struct buf *out, char why[static YAML_TREE_ERROR_MAX]) {
    SCOPED struct buf text = {0}, secret = {0};
    struct sso_file *file = malloc(sizeof *file);
    enum err err = file ? dir_read(&text, dir, SSO_FILE, SSO_FILE_BYTES_MAX) : ERR_MEMORY;
    const bool absent = err == ERR_NOT_FOUND;
    snprintf(why, YAML_TREE_ERROR_MAX, "%s/" SSO_FILE ": %s", dir, err_text(err == OK ? ERR_MEMORY : err));
    if (err == OK) err = sso_file_parse(file, bytes_of_buf(&text), why);
    if (err == OK && file->authorities[0] && access(file->authorities, R_OK) != 0) {
        snprintf(why, YAML_TREE_ERROR_MAX, SSO_FILE ": authorities %s: the file cannot be read", file->authorities);
        err = ERR_IO;
    }
    if (err == OK && file->client_secret_file[0]) err = secret_read(&secret, file->client_secret_file, why);
    if (err == OK) err = sso_settings_write(out, &(struct sso_settings){level, bytes_of_buf(&text), bytes_of_buf(&secret)});
    if (secret.data) secret_wipe(secret.data, secret.capacity);
    free(file);
    return absent ? OK : err;
}
