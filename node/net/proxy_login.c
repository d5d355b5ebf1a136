#include "node/net/proxy_login.h"

#include "crypto/secret.h"
#include "node/base/dir.h"

#include <stdio.h>
#include <string.h>

static bool part_take(char out[static 256], struct bytes part) {
    if (part.size == 0 || part.size > 255 || memchr(part.data, 0, part.size) || memchr(part.data, '\n', part.size)) return false;
    memcpy(out, part.data, part.size);
    return true;
}

static bool line_take(struct proxy_login *out, struct bytes line) {
    while (line.size > 0 && (line.data[line.size - 1] == '\n' || line.data[line.size - 1] == '\r')) line.size--;
    const uint8_t *colon = line.size > 0 ? memchr(line.data, ':', line.size) : NULL;
    if (!colon) return false;
    const size_t user_bytes = (size_t)(colon - line.data);
    return part_take(out->user, bytes_of(line.data, user_bytes)) &&
           part_take(out->password, bytes_of(colon + 1, line.size - user_bytes - 1));
}

enum err proxy_login_read(struct proxy_login *out, const char *path, char problem[static PROXY_LOGIN_PROBLEM_MAX]) {
    SCOPED struct buf file = {0};
    *out = (struct proxy_login){0};
    if (!*path) return OK;
    enum err err = dir_read_path(&file, path, 2 * sizeof *out);
    if (err == OK && !line_take(out, bytes_of_buf(&file))) err = ERR_SYNTAX;
    (void)snprintf(problem, PROXY_LOGIN_PROBLEM_MAX, "proxy.login: %.256s: %s", path,
                   err == ERR_SYNTAX ? "write one line, USER:PASSWORD, with 1 to 255 bytes for each" : err_text(err));
    if (file.data) secret_wipe(file.data, file.capacity);
    return err;
}
