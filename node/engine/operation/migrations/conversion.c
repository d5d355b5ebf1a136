#include "node/engine/operation/migrations/conversion.h"

#include "crypto/units.h"
#include "node/access/token_file.h"
#include "node/base/moment.h"
#include "node/engine/base/policy/plain_pages.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <inttypes.h>

#define TOLD_MS            (30 * DAY_MS)
#define FORMAT_PLAIN_PAGES 2 /* the last one whose releases sent no definitions */

enum { FROM, AT_MS, SETTLED, NUMBERS };

/* The tokens of those releases keep the pages that their scripts were written for. */
static void tokens_settle(struct engine *engine, uint64_t record[static NUMBERS]) {
    char why[TOKEN_FILE_WHY_BYTES];
    struct tokens tokens;
    /* A damaged file admits nobody, and the log says so. The next start tries again. */
    if (token_file_read(&tokens, NULL, engine->settings.dir, why) == OK) {
        struct store_batch *batch = store_batch_new(engine->store);
        for (size_t i = 0; i < tokens.count; i++) plain_pages_put(batch, &tokens.items[i], true);
        record[SETTLED] = 1;
        rows_put_numbers(batch, ROW_KEY(ROW_CONVERTED), record, NUMBERS);
        store_commit(engine->store, batch, 0);
        store_wait(engine->store);
    }
    tokens_free(&tokens);
}

enum err conversion_load(struct engine *engine) {
    char when[MOMENT_TEXT_BYTES];
    uint64_t record[NUMBERS];
    bool converted;
    const enum err err = rows_get_numbers(engine->store, ROW_KEY(ROW_CONVERTED), record, NUMBERS, &converted);
    if (err != OK || !converted) return err;
    moment_text(when, record[AT_MS]);
    if (engine_wall_ms(engine) < record[AT_MS] + TOLD_MS)
        engine_notice(engine,
                      "the store was converted from format %" PRIu64
                      " on %.10s. Earlier releases refuse it now: the only way back is a backup from before",
                      record[FROM], when);
    if (record[FROM] <= FORMAT_PLAIN_PAGES && !record[SETTLED]) tokens_settle(engine, record);
    return OK;
}
