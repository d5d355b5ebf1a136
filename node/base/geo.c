#include "node/base/geo.h"

#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/base/texts.h"

#include <ctype.h>
#include <errno.h>
#include <maxminddb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_BYTES_MAX (256 * 1024 * 1024)
#define NODES_TRIED    16384 /* of a file's search tree, to learn whether its records have what it is named for */

/* --- records --- */

static struct bytes text_of(const MMDB_entry_data_s *value) {
    return value->type == MMDB_DATA_TYPE_UTF8_STRING ? bytes_of(value->utf8_string, value->data_size) : bytes_of(nullptr, 0);
}

static bool asn_take(struct geo_place *place, const MMDB_entry_data_s *value) {
    const struct bytes text = text_of(value);
    uint64_t number = value->type == MMDB_DATA_TYPE_UINT32 ? value->uint32 : 0;
    if (bytes_begins(text, "AS") && !fields_number(&number, bytes_of(text.data + 2, text.size - 2), UINT32_MAX)) return false;
    place->asn = (uint32_t)number;
    return number != 0;
}

static bool country_take(struct geo_place *place, const MMDB_entry_data_s *value) {
    const struct bytes text = text_of(value);
    if (text.size != 2 || !isupper(text.data[0]) || !isupper(text.data[1])) return false;
    memcpy(place->country, text.data, 2);
    return true;
}

/* In the order of geo.files. The first path is MaxMind's and DB-IP's; ip-location-db has autonomous_system_number and country_code.
   IPinfo has asn as "AS174", and the code in country_code (Lite, whose country is a name) or in country (its older files). */
static const struct kind {
    const char *name, *lack;
    bool (*take)(struct geo_place *place, const MMDB_entry_data_s *value);
    const char *paths[4][3];
} kinds[] = {
    {"asn.mmdb", "its records have no AS numbers", asn_take, {{"autonomous_system_number"}, {"asn"}}},
    {"country.mmdb", "its records have no country codes", country_take, {{"country", "iso_code"}, {"country_code"}, {"country"}}},
};

/* Returns the library's status; ABSENT: the record is sound, but has nothing of this kind. */
#define ABSENT MMDB_LOOKUP_PATH_DOES_NOT_MATCH_DATA_ERROR
static int record_read(struct geo_place *place, const struct kind *kind, MMDB_entry_s *record) {
    for (size_t i = 0; kind->paths[i][0]; i++) {
        MMDB_entry_data_s value;
        const int status = MMDB_aget_value(record, &value, kind->paths[i]);
        if (status == MMDB_SUCCESS ? value.has_data && kind->take(place, &value) : status != ABSENT) return status;
    }
    return ABSENT;
}

/* Reads records from all parts of the file, until one has something of this kind. */
static int records_try(const struct kind *kind, const MMDB_s *file) {
    const uint64_t count = file->metadata.node_count;
    struct geo_place place = {0};
    int status = ABSENT;
    for (uint64_t at = 0; status == ABSENT && at < count; at += count / NODES_TRIED + 1) {
        MMDB_search_node_s node;
        const int read = MMDB_read_node(file, (uint32_t)at, &node);
        if (read != MMDB_SUCCESS) return read;
        if (node.left_record_type == MMDB_RECORD_TYPE_DATA) status = record_read(&place, kind, &node.left_record_entry);
        if (node.right_record_type == MMDB_RECORD_TYPE_DATA && status == ABSENT)
            status = record_read(&place, kind, &node.right_record_entry);
    }
    return status;
}

/* --- files --- */

static enum err unusable(const struct kind *kind, enum err err, const char *cause, char why[static GEO_WHY_BYTES]) {
    snprintf(why, GEO_WHY_BYTES, "%.16s in the node's directory cannot be used (%.70s): replace or remove it", kind->name, cause);
    return err;
}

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

static enum err file_open(MMDB_s **out, const struct kind *kind, const char *dir, const char *scratch,
                          char why[static GEO_WHY_BYTES]) {
    SCOPED struct buf content = {0};
    char path[DIR_PATH_MAX];
    struct stat about;
    int status = MMDB_SUCCESS;
    enum err err = dir_path(path, dir, kind->name);
    if (err == OK) err = dir_read_path(&content, path, FILE_BYTES_MAX);
    if (err == ERR_NOT_FOUND) return lstat(path, &about) != 0 ? OK : unusable(kind, err, "it is a link to nothing", why);
    MMDB_s *file = err == OK ? calloc(1, sizeof *file) : nullptr;
    if (err == OK) err = file ? copy_open(file, bytes_of_buf(&content), scratch, &status) : ERR_MEMORY;
    if (err == OK && (status = records_try(kind, file)) == MMDB_SUCCESS) {
        *out = file;
        return OK;
    }
    if (err == OK) MMDB_close(file);
    free(file);
    if (status == MMDB_SUCCESS) return unusable(kind, err, err_text(err), why);
    return unusable(kind, ERR_FORMAT, status == ABSENT ? kind->lack : MMDB_strerror(status), why);
}

enum err geo_open(struct geo *geo, const char *dir, const char *scratch, char why[static GEO_WHY_BYTES]) {
    enum err err = OK;
    for (size_t i = 0; !geo->opened && i < countof(kinds); i++) {
        const enum err own = geo->files[i] ? OK : file_open(&geo->files[i], &kinds[i], dir, scratch, why);
        if (own != OK) err = own;
    }
    geo->opened = err == OK;
    return err;
}

enum err geo_find(struct geo_place *out, const struct geo *geo, struct bytes address, char why[static GEO_WHY_BYTES]) {
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    const bool is_four = address.size == sizeof four.sin_addr;
    enum err err = OK;
    *out = (struct geo_place){0};
    if (!is_four && address.size != sizeof six.sin6_addr) return OK;
    memcpy(is_four ? (void *)&four.sin_addr : (void *)&six.sin6_addr, address.data, address.size);
    for (size_t i = 0; i < countof(kinds); i++) {
        const MMDB_s *file = geo->files[i];
        int status = MMDB_SUCCESS;
        if (!file || (!is_four && file->metadata.ip_version == 4)) continue;
        MMDB_lookup_result_s found =
            MMDB_lookup_sockaddr(file, is_four ? (struct sockaddr *)&four : (struct sockaddr *)&six, &status);
        if (status == MMDB_SUCCESS && found.found_entry) status = record_read(out, &kinds[i], &found.entry);
        if (status != MMDB_SUCCESS && status != ABSENT) err = unusable(&kinds[i], ERR_FORMAT, MMDB_strerror(status), why);
    }
    return err;
}

void geo_close(struct geo *geo) {
    for (size_t i = 0; i < 2; i++) {
        if (geo->files[i]) MMDB_close(geo->files[i]);
        free(geo->files[i]);
    }
    *geo = (struct geo){0};
}
