#include "node/engine/sharing/sources/seen_here.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/store/observed_file.h"

#include <stdio.h>
#include <time.h>

#define SEEN_FIELDS_BEFORE_UNMARKED 12
SCHEMA_SHORT(retro_seen, SEEN_FIELDS_BEFORE_UNMARKED, NULL, IS(1), STR(object_id), STR(value), FIXED(author), FIXED(group_id),
             UINT(tlp), UINT(cursor), UINT(at_ms), UINT(first_day), UINT(last_day), UINT(days), UINT(times), BOOL(unmarked));

static void day_text(char out[static 32], uint64_t day) {
    time_t then = (time_t)(day * 24 * 3600);
    struct tm parts;
    char month[16];
    if (!gmtime_r(&then, &parts) || strftime(month, sizeof month, "%B", &parts) == 0) {
        month[0] = 0;
        parts.tm_mday = 0;
    }
    snprintf(out, 32, "%d %s", parts.tm_mday, month);
}

void retro_sum_text(char *out, size_t size, const struct retro_sum *sum) {
    static const char *const often[OBSERVED_OFTEN_END] = {"once",
                                                          "a few times",
                                                          "several times",
                                                          "more than ten times",
                                                          "a few dozen times",
                                                          "a few hundred times",
                                                          "a few thousand times",
                                                          "tens of thousands of times",
                                                          "hundreds of thousands of times"};
    char first[32], last[32];
    day_text(first, sum->first_day);
    day_text(last, sum->last_day);
    const char *times = often[observed_often(sum->times)];
    if (sum->days == 1)
        snprintf(out, size, "on %s, %s", first, times);
    else
        snprintf(out, size, "on %llu days from %s to %s, %s", (unsigned long long)sum->days, first, last, times);
}

struct secrecy retro_secrecy(struct engine *engine, const struct retro_seen *seen) {
    if (seen->unmarked) return (struct secrecy){.tlp = seen->tlp};
    return object_secrecy_of_id(engine, seen->object_id, seen->author);
}
