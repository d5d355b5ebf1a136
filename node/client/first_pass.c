#include "node/client/first_pass.h"

#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define WINDOW_BYTES (512 * 1024)

/* One thread's byte range in the quick scan of the input for labels and references. The thread reports those that begin in its
   range. */
struct part {
    struct intake_input input;
    uint64_t from, end; /* offsets in the input; an `end` of UINT64_MAX means to its end */
    struct prescan prescan;
    enum err err;
    int error; /* the errno with which this thread's read of the input failed */
    pthread_t thread;
};

static void *part_look(void *context) {
    struct part *part = context;
    uint8_t *window = malloc(WINDOW_BYTES);
    size_t have = 0;
    bool more = window != NULL;
    part->err = window ? OK : ERR_MEMORY;
    while (more) {
        ssize_t got = part->input.read_at(part->input.context, part->from + have, window + have, WINDOW_BYTES - have);
        bool last = got >= 0 && (size_t)got < WINDOW_BYTES - have;
        if (got < 0) {
            part->err = ERR_IO;
            part->error = errno;
        }
        if (got < 0) break;
        have += (size_t)got;
        /* This scan covers one part of the input. Read past the part's end only as far as a match that begins inside the part can
           reach. */
        uint64_t wanted = part->end == UINT64_MAX ? UINT64_MAX : part->end + PRESCAN_AHEAD - part->from;
        more = have < wanted && !last;
        if (have >= wanted) {
            have = (size_t)wanted;
            last = false;
        }
        size_t done = prescan_feed(&part->prescan, bytes_of(window, have), last);
        if (!more) break;
        memmove(window, window + done, have - done);
        part->from += done;
        have -= done;
    }
    free(window);
    return NULL;
}

enum err first_pass_prescan(struct prescan *prescan, struct intake_input input, uint64_t size, uint64_t halved_min) {
    const uint64_t middle = size / 2;
    struct part first = {.input = input, .end = UINT64_MAX}, second = {.input = input, .end = UINT64_MAX};
    if (size >= halved_min) {
        /* Let the second half begin before the middle, so that no match at the boundary is missed: the scan needs the PRESCAN_BACK
           bytes before a match, and the first half's scan may stop that many bytes short of its end. */
        second.from = middle - 2 * PRESCAN_BACK;
        second.prescan.seen = PRESCAN_BACK;
        if (pthread_create(&second.thread, NULL, part_look, &second) == 0) first.end = middle;
    }
    part_look(&first);
    if (first.end != UINT64_MAX) pthread_join(second.thread, NULL);
    prescan_join(prescan, &first.prescan);
    prescan_join(prescan, &second.prescan);
    const struct part *failed = first.err != OK ? &first : &second;
    errno = failed->error;
    return failed->err;
}

enum err first_pass_whole(struct derived *derived, struct intake_input input) {
    uint8_t *window = malloc(WINDOW_BYTES);
    enum err err = window ? OK : ERR_MEMORY;
    ssize_t got = 0;
    for (uint64_t at = 0; err == OK && (got = input.read_at(input.context, at, window, WINDOW_BYTES)) > 0; at += (uint64_t)got)
        err = derived_feed(derived, bytes_of(window, (size_t)got));
    free(window);
    enum err end = derived_finish(derived);
    return got < 0 ? ERR_IO : err == OK ? end : err;
}

enum err first_pass(struct derived *derived, struct survey *survey, struct intake_options *options, struct intake_input input,
                    uint64_t size, bool may_put_off) {
    uint8_t *window = malloc(WINDOW_BYTES);
    ssize_t got = window ? input.read_at(input.context, 0, window, WINDOW_BYTES) : 0;
    enum err err = !window ? ERR_MEMORY : got < 0 ? ERR_IO : survey ? intake_survey(survey, options, input) : OK;
    if (err == OK) err = derived_begin(derived, options, bytes_of(window, (size_t)got));
    if (err == OK && derived_wants_prescan(derived))
        err = first_pass_prescan(&derived->prescan, input, size, FIRST_PASS_HALVED_MIN);
    if (err == OK && derived_wants_full_pass(derived) && !(may_put_off && derived_put_off(derived)))
        err = first_pass_whole(derived, input);
    if (err == OK && derived->put_off) derived_containers_look(derived, input);
    const int error = errno;
    free(window);
    errno = error;
    return derived->full ? ERR_LIMIT : err == ERR_IO || err == ERR_MEMORY ? err : OK;
}
