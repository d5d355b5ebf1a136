#include "node/cmd/publish/preview.h"

#include "node/client/first_pass.h"

#include <errno.h>
#include <string.h>

enum outcome preview_outcome(const struct invocation *invocation, const char *path, enum err err) {
    if (err == ERR_LIMIT) return command_fail(invocation, OUTCOME_REFUSED, "%s " FIRST_PASS_FULL, path, STRICTEST_MAX);
    if (err == ERR_IO) return command_fail(invocation, OUTCOME_INTERNAL, "reading %s: %s", path, strerror(errno));
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
}

enum outcome preview(struct derived *derived, struct survey *survey, const struct invocation *invocation,
                     struct intake_options *options, struct source *source, const char *path, bool may_put_off) {
    const uint64_t size = source_size(source);
    return preview_outcome(invocation, path, first_pass(derived, survey, options, source_input(source), size, may_put_off));
}
