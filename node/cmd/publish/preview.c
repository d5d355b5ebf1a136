#include "node/cmd/publish/preview.h"

#include "node/cmd/publish/prescan_source.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define WINDOW_BYTES (512 * 1024)

enum err preview_whole(struct derived *derived, const struct source *source) {
    uint8_t *window = malloc(WINDOW_BYTES);
    enum err err = window ? OK : ERR_MEMORY;
    ssize_t got = 0;
    for (uint64_t at = 0; err == OK && (got = source_read_at(source, at, window, WINDOW_BYTES)) > 0; at += (uint64_t)got)
        err = derived_feed(derived, bytes_of(window, (size_t)got));
    free(window);
    enum err end = derived_finish(derived);
    return got < 0 ? ERR_IO : err == OK ? end : err;
}

enum outcome preview(struct derived *derived, struct survey *survey, const struct invocation *invocation,
                     struct intake_options *options, struct source *source, const char *path, bool may_put_off) {
    uint8_t *window = malloc(WINDOW_BYTES);
    ssize_t got = window ? source_read(source, window, WINDOW_BYTES) : 0;
    enum err err = !window ? ERR_MEMORY : got < 0 ? ERR_IO : survey ? intake_survey(survey, options, source_input(source)) : OK;
    if (err == OK) err = derived_begin(derived, options, bytes_of(window, (size_t)got));
    if (err == OK && derived_wants_prescan(derived)) err = prescan_source(&derived->prescan, source, PRESCAN_HALVED_MIN);
    if (err == OK && derived_wants_full_pass(derived) && !(may_put_off && derived_put_off(derived)))
        err = preview_whole(derived, source);
    if (err == OK && derived->put_off) derived_containers_look(derived, source_input(source));
    int error = errno;
    free(window);
    if (derived->full)
        return command_fail(
            invocation, OUTCOME_REFUSED,
            "%s has objects of several labels, and more than %u values and ids: no node can remember which is the strictest "
            "of each. Publish the objects of each label in a file of their own. Nothing was published",
            path, STRICTEST_MAX);
    if (err == ERR_IO) return command_fail(invocation, OUTCOME_INTERNAL, "reading %s: %s", path, strerror(error));
    if (err == ERR_MEMORY) return command_fail(invocation, OUTCOME_INTERNAL, "%s", err_text(err));
    err = source_again(source); /* ignore parse errors here: the publishing pass reports them */
    return err == OK ? OUTCOME_SUCCESS : command_fail(invocation, OUTCOME_INTERNAL, "reading %s again: %s", path, err_text(err));
}
