/* wave_totals: what one member tells its group of a wave: four counts and the day of its last scan. It names no host, constituent
   or sector, and a count from 1 to 4 leaves as "under 5". Pure. PROTOCOL.md 5.11 */
#ifndef NODE_WAVE_TOTALS_H
#define NODE_WAVE_TOTALS_H

#include "crypto/agency.h"
#include "node/formats/affected/advice_objects.h"
#include "node/formats/affected/host_state.h"
#include "node/formats/text/uuid.h"

#define TOTALS_ID_BYTES (sizeof TOTALS_TYPE "--" + UUID_CHARS)
#define TOTALS_KEPT_MS  (90 * DAY_MS)

/* Organisations that are open in the last scan, open only in an earlier one, and fixed; and the open hosts of the last scan. */
enum totals_figure { FIGURE_ORGANISATIONS, FIGURE_EARLIER, FIGURE_FIXED, FIGURE_HOSTS, FIGURE_COUNT };

struct totals_count {
    uint64_t least, most;
};
struct totals_count totals_blurred(uint64_t count);

struct wave_totals {
    struct problem_name problem;
    uint64_t scan_ms;
    struct totals_count figures[FIGURE_COUNT];
};

/* A member has one such object for each group and problem. */
void wave_totals_id(char out[static TOTALS_ID_BYTES], const uint8_t agency_id[static AGENCY_ID_BYTES],
                    const uint8_t group_id[static HASH_BYTES], const struct problem_name *problem);
void wave_totals_write(struct buf *out, const struct wave_totals *totals, const char *id, uint64_t created_ms,
                       uint64_t modified_ms);
/* False: it is not well formed. */
bool wave_totals_read(struct wave_totals *out, const struct item *item) MUST_USE;

#endif
