#include "node/process/laststop.h"

#include "node/base/dir.h"
#include "node/base/log.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The file has the time in ms since 1970, a space, the reason and a newline. */

void laststop_write(const char *dir, uint64_t at_ms, const char *why) {
    SCOPED struct buf text = {0};
    if (!why[0]) return;
    buf_put_format(&text, "%" PRIu64 " %.*s\n", at_ms, LASTSTOP_WHY_MAX - 1, why);
    enum err err = buf_result(&text);
    if (err == OK) err = dir_write(dir, DIR_STOPPED, bytes_of_buf(&text), 0600);
    if (err != OK) log_debug("%s/" DIR_STOPPED ": %s", dir, err_text(err));
}

void laststop_forget(const char *dir) {
    enum err err = dir_remove(dir, DIR_STOPPED);
    if (err != OK && err != ERR_NOT_FOUND) log_warn("%s/" DIR_STOPPED " cannot be removed: %s", dir, err_text(err));
}

bool laststop_read(const char *dir, struct laststop *out) {
    SCOPED struct buf text = {0};
    char *end = NULL;
    *out = (struct laststop){0};
    bool good = dir_read(&text, dir, DIR_STOPPED, LASTSTOP_WHY_MAX + 64) == OK;
    buf_put_u8(&text, 0);
    good = good && !text.failed;
    if (good) {
        out->at_ms = strtoull((const char *)text.data, &end, 10);
        good = end != (const char *)text.data && *end == ' ';
    }
    if (good) {
        snprintf(out->why, sizeof out->why, "%s", end + 1);
        out->why[strcspn(out->why, "\n")] = 0;
    }
    return good && out->why[0];
}
