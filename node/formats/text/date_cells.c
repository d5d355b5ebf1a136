#define _GNU_SOURCE /* memmem */
#include "node/formats/text/date_cells.h"

#include <stdio.h>

enum date_said date_cells_read(struct date_told *out, bool *joined, struct bytes day, struct bytes clock, enum date_order order,
                               const struct zone *zone) {
    char whole[160];
    enum date_said said = date_read(out, day, order, zone);
    const uint8_t *midnight = said != DATE_NONE && clock.size > 0 ? memmem(day.data, day.size, "00:00:00", 8) : NULL;
    *joined = said != DATE_NONE && clock.size > 0 && (!out->timed || midnight);
    if (!*joined) return said;
    struct bytes stated = {0}; /* the zone behind that midnight */
    if (midnight && midnight > day.data) {
        stated = bytes_of(midnight + 8, day.size - (size_t)(midnight + 8 - day.data));
        day.size = (size_t)(midnight - day.data) - 1;
    }
    while (stated.size > 0 && (stated.data[0] == '.' || stated.data[0] == '0')) stated = bytes_of(stated.data + 1, stated.size - 1);
    if (day.size + clock.size + stated.size + sizeof " 0:00" > sizeof whole) return DATE_NONE;
    const int size =
        snprintf(whole, sizeof whole, "%.*s %s%.*s%s%.*s", (int)day.size, (const char *)day.data,
                 clock.size == 5 && !memchr(clock.data, ':', clock.size) ? "0" : "", (int)clock.size, (const char *)clock.data,
                 clock.size <= 2 ? ":00" : "", (int)stated.size, stated.size > 0 ? (const char *)stated.data : "");
    said = date_read(out, bytes_of(whole, (size_t)size), order, zone);
    return said != DATE_NONE && out->timed ? said : date_read(out, clock, order, zone);
}
