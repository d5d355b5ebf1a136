#include "node/formats/stix/task.h"

#include "gossip/statements/alert.h"
#include "node/base/moment.h"
#include "node/formats/json/jsonpick.h"

bool task_read(struct task *out, const struct item *item) {
    uint8_t room[2 * AGENCY_ID_BYTES + 1];
    *out = (struct task){0};
    if (!bytes_equal_text(item->type, TASK_TYPE)) return false;
    out->of[jsonpick_string(item->text, "task", (uint8_t *)out->of, sizeof out->of - 1).size] = 0;
    out->assigned = hex_decode(out->for_id, AGENCY_ID_BYTES, jsonpick_string(item->text, "for_id", room, sizeof room));
    if (!moment_parse(&out->due_ms, jsonpick_string(item->text, "due", room, sizeof room))) out->due_ms = 0;
    return true;
}

bool task_settled_by(const struct task *task, const uint8_t author[static AGENCY_ID_BYTES],
                     const uint8_t reporter[static AGENCY_ID_BYTES]) {
    return !task->assigned || memcmp(reporter, task->for_id, AGENCY_ID_BYTES) == 0 ||
           memcmp(reporter, author, AGENCY_ID_BYTES) == 0;
}
