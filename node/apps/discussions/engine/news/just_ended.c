#include "node/apps/discussions/engine/news/just_ended.h"

#include "crypto/units.h"
#include "node/apps/discussions/requests.h"
#include "node/control/bodies.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/affected/finding_part.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define UNASKED_MS HOUR_MS /* after this, no page is open */

void just_ended_free(struct engine *engine) { free(just_ended_of(engine)->rows); }

/* What ends by its age is left out: feeds lose such objects all the time, and a page shows their last day. */
void just_ended_note(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct just_ended *ended = just_ended_of(engine);
    struct bytes id = object->item->id;
    struct finding_head head;
    char notification[17];
    (void)batch;
    if (!ended->rows || engine_monotonic_ms(engine) > ended->asked_ms + UNASKED_MS || id.size < JUST_ENDED_TAIL_BYTES) return;
    if (object->cause == TOMBSTONE_EXPIRY || object->cause == TOMBSTONE_RETENTION) return;
    if (finding_head_pick(&head, object->item)) { /* pages know a notification, and not its parts */
        snprintf(notification, sizeof notification, "%016" PRIx64, head.notification);
        id = bytes_of_text(notification);
    }
    struct just_ended_row *row = &ended->rows[ended->count++ % JUST_ENDED_MAX];
    row->at_ms = engine_wall_ms(engine);
    row->secrecy = secrecy_of_item(engine, object->item, object->author, NULL);
    memcpy(row->tail, id.data + id.size - JUST_ENDED_TAIL_BYTES, JUST_ENDED_TAIL_BYTES);
}

enum err just_ended_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const uint64_t since_ms = ((const struct ask_verb_number *)frame->record)->number;
    struct just_ended *ended = just_ended_of(engine);
    struct document_rows tails = {0};
    uint64_t looked = 0;
    if (!ended->rows) ended->rows = calloc(JUST_ENDED_MAX, sizeof *ended->rows);
    if (!ended->rows) return ERR_MEMORY;
    ended->asked_ms = engine_monotonic_ms(engine);
    for (; since_ms != 0 && looked < ended->count && looked < JUST_ENDED_MAX; looked++) {
        const struct just_ended_row *row = &ended->rows[(ended->count - 1 - looked) % JUST_ENDED_MAX];
        const struct bytes tail = bytes_of(row->tail, sizeof row->tail);
        if (row->at_ms < since_ms) break;
        if (!pack_utf8_valid(tail) || !secrecy_shown(engine, &client->principal, &row->secrecy)) continue;
        pack_write_str(&tails.values, tail);
        tails.count++;
    }
    const enum err err = reply(client, frame, KEY("ended", &tails), KEY("mark", engine_wall_ms(engine)),
                               KEY("more", (bool)(looked == JUST_ENDED_MAX)));
    buf_free(&tails.values);
    return err;
}
