#include "node/base/geo.h"

#include "node/base/dir.h"

#include <ctype.h>
#include <errno.h>
#include <maxminddb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define FILE_BYTES_MAX (256 * 1024 * 1024)

/* *status: what the library says of the copy. */
static enum err copy_open(MMDB_s *out, struct bytes content, const char *scratch, int *status) {
    char path[DIR_PATH_MAX];
    enum err err = dir_path(path, scratch, ".mmdb-XXXXXX");
    if (err != OK) return err;
    const int fd = mkstemp(path);
    if (fd < 0) return dir_err_of(errno);
    err = dir_fd_write(fd, content);
    if (err == OK && (*status = MMDB_open(path, MMDB_MODE_MMAP, out)) != MMDB_SUCCESS) err = ERR_FORMAT;
    unlink(path);
    close(fd);
    return err;
}

static enum err file_open(MMDB_s **out, const char *dir, const char *name, const char *scratch, char why[static GEO_WHY_BYTES]) {
    struct buf content = {0};
    int status = MMDB_SUCCESS;
    enum err err = dir_read(&content, dir, name, FILE_BYTES_MAX);
    const bool absent = err == ERR_NOT_FOUND;
    MMDB_s *file = err == OK ? calloc(1, sizeof *file) : NULL;
    if (err == OK) err = file ? copy_open(file, bytes_of_buf(&content), scratch, &status) : ERR_MEMORY;
    buf_free(&content);
    if (err == OK)
        *out = file;
    else
        free(file);
    if (err == OK || absent) return OK;
    snprintf(why, GEO_WHY_BYTES, "%.16s in the node's directory cannot be read (%.70s): replace or remove it", name,
             status != MMDB_SUCCESS ? MMDB_strerror(status) : err_text(err));
    return err;
}

enum err geo_open(struct geo *geo, const char *dir, const char *scratch, char why[static GEO_WHY_BYTES]) {
    if (geo->opened) return OK;
    enum err err = file_open(&geo->files[0], dir, "asn.mmdb", scratch, why);
    if (err == OK) err = file_open(&geo->files[1], dir, "country.mmdb", scratch, why);
    if (err != OK) geo_close(geo);
    geo->opened = err == OK;
    return err;
}

/* False: the file has no value of this type at this path. */
static bool value_find(MMDB_entry_data_s *out, const MMDB_s *file, struct bytes address, const char *const *path, uint32_t type) {
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    const bool is_four = address.size == sizeof four.sin_addr;
    int status = MMDB_SUCCESS;
    if (!file || (!is_four && address.size != sizeof six.sin6_addr)) return false;
    memcpy(is_four ? (void *)&four.sin_addr : (void *)&six.sin6_addr, address.data, address.size);
    MMDB_lookup_result_s found = MMDB_lookup_sockaddr(file, is_four ? (struct sockaddr *)&four : (struct sockaddr *)&six, &status);
    return status == MMDB_SUCCESS && found.found_entry && MMDB_aget_value(&found.entry, out, path) == MMDB_SUCCESS &&
           out->has_data && out->type == type;
}

struct geo_place geo_find(const struct geo *geo, struct bytes address) {
    static const char *const number[] = {"autonomous_system_number", NULL}, *const code[] = {"country", "iso_code", NULL};
    struct geo_place place = {0};
    MMDB_entry_data_s value;
    if (value_find(&value, geo->files[0], address, number, MMDB_DATA_TYPE_UINT32)) place.asn = value.uint32;
    if (value_find(&value, geo->files[1], address, code, MMDB_DATA_TYPE_UTF8_STRING) && value.data_size == 2 &&
        isupper((uint8_t)value.utf8_string[0]) && isupper((uint8_t)value.utf8_string[1]))
        memcpy(place.country, value.utf8_string, 2);
    return place;
}

void geo_close(struct geo *geo) {
    for (size_t i = 0; i < 2; i++) {
        if (geo->files[i]) MMDB_close(geo->files[i]);
        free(geo->files[i]);
    }
    *geo = (struct geo){0};
}
