#include "node/sink/cluster.h"

#include "node/base/dir.h"

#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/stat.h>

#define SECRET_BYTES_MAX (64 * 1024)

bool cluster_fail(struct cluster *cluster, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(cluster->why, sizeof cluster->why, format, arguments);
    va_end(arguments);
    return false;
}

bool sink_secret_read(struct buf *out, const char *path, char why[static CLUSTER_WHY_BYTES]) {
    struct stat facts;
    if (stat(path, &facts) == 0 && (facts.st_mode & S_IRWXO) != 0) {
        snprintf(why, CLUSTER_WHY_BYTES, "%s is a secret that every user may read: run `chmod o= %s`", path, path);
        return false;
    }
    enum err err = dir_read_path(out, path, SECRET_BYTES_MAX);
    while (out->size > 0 && (out->data[out->size - 1] == '\n' || out->data[out->size - 1] == '\r')) out->size--;
    buf_put_u8(out, 0);
    if (err == OK) err = buf_result(out);
    if (err == OK) out->size--;
    if (err != OK) snprintf(why, CLUSTER_WHY_BYTES, "%s cannot be read: %s", path, err_text(err));
    return err == OK;
}

void sink_secret_free(struct buf *secret) {
    if (secret->data) sodium_memzero(secret->data, secret->capacity);
    buf_free(secret);
}

uint32_t cluster_member(const struct jsontree *tree, uint32_t object, const char *path) {
    while (object && *path) {
        const size_t size = strcspn(path, ".");
        object = jsontree_at(tree, object)->kind == JSONTREE_OBJECT ? jsontree_member(tree, object, bytes_of(path, size)) : 0;
        path += size + (path[size] == '.');
    }
    return object;
}

uint64_t cluster_number(const struct jsontree *tree, uint32_t object, const char *key) {
    const uint32_t at = cluster_member(tree, object, key);
    uint64_t number = 0;
    if (!at || jsontree_at(tree, at)->kind != JSONTREE_NUMBER) return 0;
    const struct bytes text = jsontree_at(tree, at)->text;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9') return 0;
        number = 10 * number + (uint64_t)(text.data[i] - '0');
    }
    return number;
}

uint32_t cluster_first(const struct jsontree *tree, uint32_t array) {
    return array && jsontree_at(tree, array)->kind == JSONTREE_ARRAY ? jsontree_at(tree, array)->child : 0;
}

struct bytes cluster_text(const struct jsontree *tree, uint32_t object, const char *path) {
    const uint32_t at = cluster_member(tree, object, path);
    const bool found = at && jsontree_at(tree, at)->kind == JSONTREE_STRING && jsontree_at(tree, at)->text.size > 0;
    return found ? jsontree_at(tree, at)->text : bytes_of_text("");
}
