#include "node/cmd/cli/partner_names.h"

#include "node/cmd/cli/dealing.h"
#include "node/identity/trust_files.h"

#include <string.h>

struct pinned {
    struct buf names;
    const char *except;
    uint32_t count;
};

static bool visit(void *context, const char *name, enum err error, const struct card_file *file) {
    struct pinned *pinned = context;
    (void)file;
    if (error != OK || (pinned->except && strcmp(pinned->except, name) == 0)) return true;
    pack_write_str(&pinned->names, bytes_of_text(name));
    pinned->count++;
    return true;
}

enum outcome partner_names_put(const struct invocation *invocation, const char *option, const char *list, const char *except,
                               struct buf *out) {
    struct pinned pinned = {.except = except};
    if (!list || strcmp(list, "all") != 0) return dealing_names(invocation, option, list, out);
    enum err err = trust_files_each(invocation->dir, visit, &pinned);
    pack_write_array(out, pinned.count);
    buf_put(out, bytes_of_buf(&pinned.names));
    buf_free(&pinned.names);
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s/trust: %s", invocation->dir, err_text(err));
}
