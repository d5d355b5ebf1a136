#include "node/backup/snapshot.h"

#include "node/base/fields.h"
#include "node/base/folder.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#define FIRST_LINE     "comity backup 2"
#define SEALED         " sealed"
#define LIST_BYTES_MAX (64u << 20)
#define SUM_LINE_BYTES (2 * HASH_BYTES + 1)
#define STEP_BYTES     ((size_t)1 << 20)
#define DAMAGED_NAMED  3

/* --- the list --- */

void snapshot_free(struct snapshot *snapshot) {
    free(snapshot->pieces);
    *snapshot = (struct snapshot){0};
}

enum err snapshot_add(struct snapshot *snapshot, const struct piece *piece) {
    struct piece *grown = array_room(snapshot->pieces, snapshot->count, &snapshot->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    snapshot->pieces = grown;
    snapshot->pieces[snapshot->count++] = *piece;
    return OK;
}

bool piece_path_valid(struct bytes path) {
    size_t folders = 0;
    if (path.size == 0 || path.size >= PIECE_PATH_BYTES || path.data[path.size - 1] == '/') return false;
    for (size_t i = 0; i < path.size; i++) {
        const bool begins = i == 0 || path.data[i - 1] == '/';
        if (path.data[i] < ' ' || (begins && (path.data[i] == '.' || path.data[i] == '/'))) return false;
        folders += path.data[i] == '/';
    }
    return folders <= 1;
}

static bool number_take(uint64_t *out, struct bytes *line) { return fields_number(out, fields_split(line, ' '), INT64_MAX); }

static enum err piece_parse(struct snapshot *out, struct bytes line) {
    struct piece piece = {0};
    if (!hex_decode(piece.hash, HASH_BYTES, fields_split(&line, ' ')) || !number_take(&piece.bytes, &line) ||
        !number_take(&piece.stamp, &line) || !piece_path_valid(line))
        return ERR_CORRUPT;
    memcpy(piece.path, line.data, line.size);
    return snapshot_add(out, &piece);
}

static bool sum_fits(struct bytes text) {
    uint8_t told[HASH_BYTES], sum[HASH_BYTES];
    if (text.size < SUM_LINE_BYTES) return false;
    const size_t summed = text.size - SUM_LINE_BYTES;
    crypto_generichash(sum, sizeof sum, text.data, summed, NULL, 0);
    return hex_decode(told, sizeof told, bytes_of(text.data + summed, SUM_LINE_BYTES - 1)) && memcmp(told, sum, sizeof sum) == 0;
}

static enum err parse(struct snapshot *out, struct bytes text) {
    static const char any[] = "comity backup ";
    struct bytes rest = text;
    const struct bytes first = fields_split(&rest, '\n');
    out->sealed = bytes_equal_text(first, FIRST_LINE SEALED);
    if (!out->sealed && !bytes_equal_text(first, FIRST_LINE))
        return first.size >= sizeof any && memcmp(first.data, any, sizeof any - 1) == 0 ? ERR_VERSION : ERR_CORRUPT;
    if (rest.size < SUM_LINE_BYTES || !sum_fits(text)) return ERR_CORRUPT;
    rest.size -= SUM_LINE_BYTES;
    struct bytes head = fields_split(&rest, '\n');
    if (!hex_decode(out->node_id, NODE_ID_BYTES, fields_split(&head, ' ')) || !number_take(&out->serial, &head) ||
        !number_take(&out->time_ms, &head) || !number_take(&out->format, &head))
        return ERR_CORRUPT;
    out->seal.set = hex_decode(out->seal.bytes, sizeof out->seal.bytes, head);
    enum err err = OK;
    while (err == OK && rest.size > 0) err = piece_parse(out, fields_split(&rest, '\n'));
    return err;
}

enum err snapshot_read(struct snapshot *out, const char *subfolder, const char *name) {
    SCOPED struct buf text = {0};
    *out = (struct snapshot){0};
    enum err err = dir_read(&text, subfolder, name, LIST_BYTES_MAX);
    if (err == OK) err = parse(out, bytes_of_buf(&text));
    if (err != OK) snapshot_free(out);
    return err;
}

static void text_put(struct buf *text, const struct snapshot *snapshot, bool with_seal) {
    char hex[2 * sizeof snapshot->seal.bytes + 1];
    hex_encode(hex, bytes_of(snapshot->node_id, NODE_ID_BYTES));
    buf_put_format(text, FIRST_LINE "%s\n%s %" PRIu64 " %" PRIu64 " %" PRIu64, snapshot->sealed ? SEALED : "", hex,
                   snapshot->serial, snapshot->time_ms, snapshot->format);
    hex_encode(hex, bytes_of(snapshot->seal.bytes, with_seal ? sizeof snapshot->seal.bytes : 0));
    buf_put_format(text, "%s%s\n", with_seal ? " " : "", hex);
    for (size_t i = 0; i < snapshot->count; i++) {
        const struct piece *piece = &snapshot->pieces[i];
        hex_encode(hex, bytes_of(piece->hash, HASH_BYTES));
        buf_put_format(text, "%s %" PRIu64 " %" PRIu64 " %s\n", hex, piece->bytes, piece->stamp, piece->path);
    }
}

enum err snapshot_digest(uint8_t out[static HASH_BYTES], const struct snapshot *snapshot) {
    SCOPED struct buf text = {0};
    text_put(&text, snapshot, false);
    hash_of(out, "comity-snapshot-list", bytes_of_buf(&text), bytes_of(NULL, 0));
    return buf_result(&text);
}

enum err snapshot_write(const struct snapshot *snapshot, const char *subfolder, const char *name) {
    char hex[2 * HASH_BYTES + 1];
    uint8_t sum[HASH_BYTES];
    SCOPED struct buf text = {0};
    text_put(&text, snapshot, snapshot->seal.set);
    crypto_generichash(sum, sizeof sum, text.data, text.size, NULL, 0);
    hex_encode(hex, bytes_of(sum, sizeof sum));
    buf_put_format(&text, "%s\n", hex);
    enum err err = buf_result(&text);
    if (err == OK) err = dir_write(subfolder, name, bytes_of_buf(&text), 0600);
    return err;
}

/* --- pieces --- */

void piece_name(char out[static PIECE_NAME_BYTES], const struct piece *piece) {
    const char *slash = strchr(piece->path, '/');
    char hex[2 * HASH_BYTES + 1];
    hex_encode(hex, bytes_of(piece->hash, HASH_BYTES));
    (void)snprintf(out, PIECE_NAME_BYTES, "%s-%.*s", hex, PIECE_PATH_BYTES - 1, slash ? slash + 1 : piece->path);
}

enum err piece_locate(char out[static DIR_PATH_MAX], const char *subfolder, const struct piece *piece) {
    char name[PIECE_NAME_BYTES];
    piece_name(name, piece);
    const int size = snprintf(out, DIR_PATH_MAX, "%s/" SNAPSHOT_PIECES "/%s", subfolder, name);
    return size > 0 && size < DIR_PATH_MAX ? OK : ERR_TOO_BIG;
}

enum err piece_pass(uint8_t hash[static HASH_BYTES], int in, uint64_t offset, uint64_t bytes, int out, const struct pulse *pulse) {
    static uint8_t step[STEP_BYTES];
    crypto_generichash_state state;
    crypto_generichash_init(&state, NULL, 0, HASH_BYTES);
    for (uint64_t done = 0; done < bytes;) {
        const ssize_t got = pread(in, step, MIN(sizeof step, bytes - done), (off_t)(offset + done));
        if (got < 0 && errno == EINTR) continue;
        if (got <= 0) return got == 0 ? ERR_CORRUPT : dir_err_of(errno);
        crypto_generichash_update(&state, step, (size_t)got);
        const enum err err = out >= 0 ? dir_fd_write(out, bytes_of(step, (size_t)got)) : OK;
        if (err != OK) return err;
        done += (uint64_t)got;
        if (pulse) pulse->beat(pulse->context);
    }
    crypto_generichash_final(&state, hash, HASH_BYTES);
    return OK;
}

#define READER_WAITS_S 10

enum err snapshot_lock(int *fd, const char *subfolder, bool writing) {
    char path[DIR_PATH_MAX];
    *fd = -1;
    const enum err err = dir_path(path, subfolder, SNAPSHOT_LOCK);
    if (err != OK) return err;
    *fd = open(path, (writing ? O_RDWR | O_CREAT : O_RDONLY) | O_CLOEXEC, 0600);
    if (*fd < 0) return dir_err_of(errno);
    for (int tries = 1; flock(*fd, writing ? LOCK_EX : LOCK_SH | LOCK_NB) != 0; tries++) {
        /* Some file servers have no locks. A reader there may meet a piece that is gone, and says so. */
        if (errno != EWOULDBLOCK) return errno == ENOLCK || errno == EOPNOTSUPP ? OK : dir_err_of(errno);
        if (tries == READER_WAITS_S) return ERR_BUSY;
        (void)sleep(1);
    }
    return OK;
}

/* --- unpacking --- */

static enum err target_open(int *fd, const char *to, const struct piece *piece, bool further) {
    char path[DIR_PATH_MAX];
    const enum err err = dir_path(path, to, piece->path);
    if (err != OK) return err;
    char *slash = strchr(path + strlen(to) + 1, '/');
    if (slash) {
        *slash = 0;
        if (mkdir(path, 0700) != 0 && errno != EEXIST) return dir_err_of(errno);
        *slash = '/';
    }
    *fd = open(path, O_WRONLY | O_NOFOLLOW | O_CLOEXEC | (further ? O_APPEND : O_CREAT | O_EXCL), 0600);
    return *fd >= 0 ? OK : dir_err_of(errno);
}

/* `further`: the piece continues a file. */
static enum err piece_unpack(const struct piece *piece, const char *subfolder, const char *to, bool further) {
    char path[DIR_PATH_MAX];
    uint8_t hash[HASH_BYTES];
    int out = -1;
    enum err err = piece_locate(path, subfolder, piece);
    if (err == OK) err = target_open(&out, to, piece, further);
    if (err != OK) return err;
    const int in = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (in < 0) err = errno == ENOENT ? ERR_CORRUPT : dir_err_of(errno);
    if (err == OK) err = piece_pass(hash, in, 0, piece->bytes, out, NULL);
    if (err == OK && memcmp(hash, piece->hash, HASH_BYTES) != 0) err = ERR_CORRUPT;
    if (fsync(out) != 0) err = dir_err_of(errno);
    if (in >= 0) close(in);
    close(out);
    return err;
}

enum err snapshot_unpack(const struct snapshot *snapshot, const char *subfolder, const char *to, bool store, struct buf *damaged) {
    char name[PIECE_NAME_BYTES], folder[DIR_PATH_MAX];
    size_t bad = 0;
    for (size_t i = 0; i < snapshot->count; i++) {
        const struct piece *piece = &snapshot->pieces[i];
        if ((strncmp(piece->path, DIR_STORE "/", sizeof DIR_STORE) == 0) != store) continue;
        const enum err err = piece_unpack(piece, subfolder, to, i > 0 && strcmp(piece[-1].path, piece->path) == 0);
        if (err != OK && err != ERR_CORRUPT) return err;
        if (err == OK || bad++ >= DAMAGED_NAMED) continue;
        piece_name(name, piece);
        buf_put_format(damaged, "%s" SNAPSHOT_PIECES "/%s", bad > 1 ? ", " : "", name);
    }
    if (bad > DAMAGED_NAMED) buf_put_format(damaged, " and %zu more", bad - DAMAGED_NAMED);
    if (bad > 0) return ERR_CORRUPT;
    const enum err err = dir_path(folder, to, store ? DIR_STORE : ".");
    return err == OK ? folder_sync(folder) : err;
}
