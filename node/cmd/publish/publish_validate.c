#include "node/cmd/publish/publish_validate.h"

#include <stdio.h>

bool publish_validate(struct work *work, const struct item *item, const struct intake_place *place,
                      char reason[static STIXCHECK_REASON_BYTES]) {
    if (place->generated || place->converted) return true;
    if (!work->sound.check) work->sound.check = stixcheck_new();
    if (!work->sound.check || stixcheck_valid(work->sound.check, item, place->shape, reason)) return true;
    if (work->task->strict) return false;
    if (work->sound.invalid++ == 0)
        snprintf(work->sound.example, sizeof work->sound.example, "%.*s (%s)", (int)item->id.size, (const char *)item->id.data,
                 reason);
    return true;
}
