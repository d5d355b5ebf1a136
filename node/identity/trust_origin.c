#include "node/identity/trust_origin.h"

#include "node/base/dir.h"

#include <stdio.h>
#include <string.h>

#define INTRODUCED "introduced by: "
#define ACCEPTED   "accepted by: policy\n"

static enum err path_of(char folder[static DIR_PATH_MAX], char file_name[static TRUST_NAME_BYTES_MAX + 8], const char *dir,
                        const char *name) {
    if (!trust_name_valid(name)) return ERR_RANGE;
    snprintf(file_name, TRUST_NAME_BYTES_MAX + 8, "%s.card", name);
    return dir_path(folder, dir, DIR_TRUST);
}

void trust_origin_read(struct trust_origin *out, const char *dir, const char *name) {
    char folder[DIR_PATH_MAX], path[DIR_PATH_MAX], file_name[TRUST_NAME_BYTES_MAX + 8];
    SCOPED struct buf text = {0};
    *out = (struct trust_origin){0};
    if (path_of(folder, file_name, dir, name) == OK && dir_path(path, folder, file_name) == OK &&
        dir_read_given(&text, path, 2 * CARD_BYTES_MAX) == OK) {
        buf_put_u8(&text, 0);
        char *at = text.failed ? NULL : (char *)text.data, *card = at ? strstr(at, "-----BEGIN") : NULL;
        if (card) *card = 0;
        if (card && strncmp(at, INTRODUCED, strlen(INTRODUCED)) == 0) {
            at += strlen(INTRODUCED);
            size_t size = strcspn(at, "\n");
            snprintf(out->introducers, sizeof out->introducers, "%.*s", (int)(size < sizeof out->introducers ? size : 0), at);
        }
        out->by_policy = card && strstr(at, ACCEPTED) != NULL;
    }
}

void trust_origin_put(struct buf *out, const struct trust_origin *origin) {
    if (origin->introducers[0]) buf_put_format(out, INTRODUCED "%s\n", origin->introducers);
    if (origin->by_policy) buf_put_text(out, ACCEPTED);
}

enum err trust_origin_write(const char *dir, const char *name, const struct card_file *file, const struct trust_origin *origin) {
    char folder[DIR_PATH_MAX], file_name[TRUST_NAME_BYTES_MAX + 8];
    SCOPED struct buf text = {0};
    enum err err = path_of(folder, file_name, dir, name);
    trust_origin_put(&text, origin);
    if (err == OK) err = dir_make(folder);
    if (err == OK) err = card_armour(&text, bytes_of_buf(&file->binary));
    if (err == OK) err = dir_write(folder, file_name, bytes_of_buf(&text), 0600);
    return err;
}

bool trust_origin_by_roster(const struct trust_origin *origin) {
    return origin->by_policy && strncmp(origin->introducers, TRUST_ORIGIN_GROUP, strlen(TRUST_ORIGIN_GROUP)) == 0;
}
