#define _GNU_SOURCE /* needed for memrchr */
#include "node/apps/logs/cmd/match_input.h"

#include "node/base/dir.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define CUT_SEARCH_BYTES 8192 /* how far back to look for a word boundary when splitting a long line; longer than any value */

enum err match_input_open(struct match_input *input, const char *path) {
    bool standard = strcmp(path, "-") == 0;
    *input = (struct match_input){.path = path, .fd = standard ? STDIN_FILENO : open(path, O_RDONLY | O_CLOEXEC)};
    if (input->fd < 0) return dir_err_of(errno);
    input->text.fd = input->fd;
    input->data = malloc(MATCH_PIECE_BYTES);
    if (input->data) return OK;
    match_input_close(input);
    return ERR_MEMORY;
}

void match_input_close(struct match_input *input) {
    if (input->fd > STDIN_FILENO) close(input->fd);
    textfile_close(&input->text);
    free(input->data);
    *input = (struct match_input){.fd = -1};
}

/* Reads the last bytes before this offset, by which a later truncation is detected. Returns their number. */
static size_t tail_read(const struct match_input *input, off_t at, uint8_t out[static MATCH_TAIL_BYTES]) {
    off_t size = at < MATCH_TAIL_BYTES ? at : MATCH_TAIL_BYTES;
    ssize_t got = at > 0 ? pread(input->fd, out, (size_t)size, at - size) : 0;
    return got > 0 ? (size_t)got : 0;
}

/* Truncation is detected by content, not by size: the file may have grown again. */
static bool tail_gone(const struct match_input *input, off_t at) {
    uint8_t tail[MATCH_TAIL_BYTES];
    return input->tail_size > 0 &&
           !bytes_equal(bytes_of(tail, tail_read(input, at, tail)), bytes_of(input->tail, input->tail_size));
}

/* `text` was just read from the offset `at` of a followed file, which its writer may have emptied just before or just after.
   Returns how much of it belongs to this log. What stands there in the new log does not, for that log is read from its start. */
static size_t tail_follow(struct match_input *input, off_t at, struct bytes text) {
    uint8_t tail[MATCH_TAIL_BYTES], there[MATCH_TAIL_BYTES];
    const size_t size = tail_read(input, lseek(input->fd, 0, SEEK_CUR), tail);
    input->cut = input->fd != STDIN_FILENO && !input->text.packed && tail_gone(input, at);
    memcpy(input->tail, tail, size);
    input->tail_size = size;
    if (!input->cut) return text.size;
    const size_t head = text.size < sizeof there ? text.size : sizeof there;
    return pread(input->fd, there, head, at) == (ssize_t)head && memcmp(there, text.data, head) == 0 ? 0 : text.size;
}

/* Fills the buffer from a file; from a pipe, reads only what is available. */
static enum err fill(struct match_input *input) {
    bool regular = lseek(input->fd, 0, SEEK_CUR) >= 0;
    enum err err = OK;
    input->text.growing = input->follow;
    while (err == OK && input->size < MATCH_PIECE_BYTES && !input->ended) {
        size_t got;
        const off_t at = input->follow ? lseek(input->fd, 0, SEEK_CUR) : 0;
        err = textfile_read(&input->text, input->data + input->size, MATCH_PIECE_BYTES - input->size, &got);
        if (got > 0 && input->follow) got = tail_follow(input, at, bytes_of(input->data + input->size, got));
        input->size += got;
        input->ended = got == 0 || input->cut;
        if (!regular) break;
    }
    return err;
}

/* Returns where to split an overlong line: at a word boundary near the end of the buffer. */
static size_t part_size(const struct match_input *input) {
    for (size_t size = input->size; input->size - size < CUT_SEARCH_BYTES; size--)
        if (strchr(" \t\"", input->data[size - 1])) return size;
    for (size_t size = input->size; input->size - size < CUT_SEARCH_BYTES; size--)
        if (strchr(",;|", input->data[size - 1])) return size;
    return input->size;
}

enum err match_input_next(struct match_input *input, struct bytes *lines) {
    memmove(input->data, input->data + input->given, input->size - input->given);
    input->at += input->given;
    input->size -= input->given;
    input->given = 0;
    while (input->given == 0) {
        if (input->err == OK) input->err = fill(input);
        const uint8_t *end = input->size > 0 ? memrchr(input->data, '\n', input->size) : NULL;
        bool grows = input->follow && !input->cut && !input->text.packed && input->err == OK && input->fd != STDIN_FILENO;
        if (end)
            input->given = (size_t)(end - input->data) + 1;
        else if (input->ended && !grows)
            input->given = input->size;
        else if (input->size >= MATCH_LINE_BYTES)
            input->given = part_size(input);
        if (input->ended) break;
    }
    *lines = bytes_of(input->data, input->given);
    return input->given > 0 ? OK : input->err;
}

void match_input_again(struct match_input *input) {
    const off_t at = lseek(input->fd, 0, SEEK_CUR);
    if (input->fd == STDIN_FILENO || input->text.packed || input->cut || at < 0) return;
    input->ended = input->cut = tail_gone(input, at);
}

bool match_input_replaced(const struct match_input *input) {
    struct stat open_file, named;
    return input->fd != STDIN_FILENO && fstat(input->fd, &open_file) == 0 && stat(input->path, &named) == 0 &&
           (named.st_ino != open_file.st_ino || named.st_dev != open_file.st_dev);
}
