#include "node/cmd/publish/prescan_source.h"

#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#define WINDOW_BYTES (512 * 1024)

/* One thread's byte range in the quick scan of the input for labels and references. The thread reports those that begin in its
   range. */
struct part {
    const struct source *source;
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
        ssize_t got = source_read_at(part->source, part->from + have, window + have, WINDOW_BYTES - have);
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

enum err prescan_source(struct prescan *prescan, const struct source *source, uint64_t halved_min) {
    uint64_t size = source_size(source), middle = size / 2;
    struct part first = {.source = source, .end = UINT64_MAX}, second = {.source = source, .end = UINT64_MAX};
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
