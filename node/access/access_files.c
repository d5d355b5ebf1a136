#include "node/access/access_files.h"

#include "node/access/clients.h"
#include "node/access/tokens.h"
#include "node/access/users.h"
#include "node/base/dir.h"
#include "node/access/guests.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

static const struct access_kind kinds[ACCESS_FILE_END] = {
    /* a line of the tokens file is identified by its first two fields, not by the name alone, because several nodes of the agency
       may each have issued a token under that name */
    [ACCESS_TOKENS] = {DIR_TOKENS, TOKENS_FILE_BYTES_MAX, 2, false},
    [ACCESS_CONSTITUENTS] = {TOKENS_CONSTITUENTS_FILE, TOKENS_FILE_BYTES_MAX, 2, false},
    [ACCESS_GUESTS] = {GUESTS_FILE, GUESTS_FILE_BYTES_MAX, 1, false},
    [ACCESS_USERS] = {DIR_USERS, USERS_FILE_BYTES_MAX, 1, false},
    [ACCESS_RIGHTS] = {USER_RIGHTS_FILE, USERS_FILE_BYTES_MAX, 1, false},
    [ACCESS_CLIENTS] = {DIR_CLIENTS, LIVE_CLIENTS_FILE_BYTES_MAX, 1, true},
};

const struct access_kind *access_kind(uint64_t file) { return file < ACCESS_FILE_END && kinds[file].name ? &kinds[file] : NULL; }

enum err access_hold(int *fd, const char *dir, bool wait) {
    char path[DIR_PATH_MAX];
    enum err err = dir_path(path, dir, ACCESS_LOCK);
    *fd = err == OK ? open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (err == OK && *fd < 0) err = dir_err_of(errno);
    while (err == OK && flock(*fd, wait ? LOCK_EX : LOCK_EX | LOCK_NB) != 0)
        if (errno != EINTR) err = errno == EWOULDBLOCK ? ERR_BUSY : dir_err_of(errno);
    if (err != OK) access_let_go(fd);
    return err;
}

void access_let_go(int *fd) {
    if (*fd >= 0) close(*fd);
    *fd = -1;
}

bool access_next(struct bytes *line, bool *elsewhere, struct bytes *text) {
    *elsewhere = false;
    while (text->size > 0) {
        *line = fields_split(text, '\n');
        if (line->size > 0 && line->data[0] != '#') return true;
        *elsewhere = bytes_equal_text(*line, ACCESS_ELSEWHERE);
    }
    return false;
}

struct bytes access_key(struct bytes line, unsigned fields) {
    struct bytes rest = line, part = bytes_of(line.data, 0);
    while (fields-- > 0) part = fields_split(&rest, '\t');
    return bytes_of(line.data, part.data ? (size_t)(part.data - line.data) + part.size : line.size);
}

bool access_is_elsewhere(struct bytes text, struct bytes name) {
    struct bytes line;
    for (bool elsewhere; access_next(&line, &elsewhere, &text);)
        if (!elsewhere && bytes_equal(access_key(line, 1), name)) return false;
    return true;
}

void access_without(struct buf *out, struct bytes text, struct bytes name) {
    while (text.size > 0) {
        struct bytes line = fields_split(&text, '\n'), rest = text, next = fields_split(&rest, '\n');
        /* this comment line marks the next line as received from another node */
        bool mark = bytes_equal_text(line, ACCESS_ELSEWHERE);
        if (name.size > 0 && bytes_equal(access_key(mark ? next : line, 1), name)) continue;
        buf_put(out, line);
        buf_put_text(out, "\n");
    }
}
