#include "node/engine/holdings/objects/recall_ground.h"

#include <assert.h>
#include <sys/param.h>

#define GROUP "the group "
#define OVER  " is over"

static const char *const SENTENCES[GROUND_GROUP_OVER] = {[GROUND_SINGLE] = "deleted over TAXII",
                                                         [GROUND_PASSED_ON] = "its author recalled it",
                                                         [GROUND_LEFT_LIST] = "it has left its list"};

enum recall_ground recall_ground_of(struct bytes reason) {
    const size_t head = strlen(GROUP), tail = strlen(OVER);
    for (enum recall_ground ground = GROUND_SINGLE; ground < GROUND_GROUP_OVER; ground++)
        if (bytes_equal_text(reason, SENTENCES[ground])) return ground;
    const bool over = reason.size > head + tail && memcmp(reason.data, GROUP, head) == 0 &&
                      memcmp(reason.data + reason.size - tail, OVER, tail) == 0;
    return over ? GROUND_GROUP_OVER : GROUND_OTHER;
}

struct bytes recall_ground_text(enum recall_ground ground) {
    assert(ground > GROUND_OTHER && ground < GROUND_GROUP_OVER);
    return bytes_of_text(SENTENCES[ground]);
}

void recall_ground_group_put(struct buf *out, const char *group) { buf_put_format(out, GROUP "%s" OVER, group); }

/* A reason of the greatest length loses the last two letters of " is over" to the quotes. */
struct bytes recall_reason_typed(struct bytes reason, uint8_t room[static RECALL_REASON_BYTES_MAX]) {
    if (recall_ground_of(reason) == GROUND_OTHER) return reason;
    const size_t size = MIN(reason.size, RECALL_REASON_BYTES_MAX - 2);
    memcpy(room + 1, reason.data, size);
    room[0] = room[size + 1] = '"';
    return bytes_of(room, size + 2);
}
