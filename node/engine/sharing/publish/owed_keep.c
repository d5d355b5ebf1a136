#include "node/engine/base/owed/owed.h"
#include "node/engine/holdings/objects/queued.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/objects/guest_objects.h"

#include <string.h>

/* This file handles the objects of a publication that are stored already, but that some recipients lack: it saves which objects
   must still be sent to which agency. */

/* For the first agency in publication->owing, stores which objects must still be sent to it, and removes its entries from that
   list. The entries of other agencies stay in the list. */
static void notes_take(struct engine *engine, struct store_batch *batch, struct publication *publication) {
    struct buf *notes = &publication->owing;
    SCOPED struct buf runs = {0};
    struct owed_note *all = (struct owed_note *)(void *)notes->data;
    uint8_t agency_id[AGENCY_ID_BYTES];
    size_t kept = 0;
    memcpy(agency_id, all->agency_id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < notes->size / sizeof *all; i++) {
        if (memcmp(all[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0)
            buf_put_raw(&runs, &all[i].run, sizeof all->run);
        else
            all[kept++] = all[i];
    }
    notes->size = kept * sizeof *all;
    bool set = memcmp(agency_id, OWED_EVERYBODY, AGENCY_ID_BYTES) == 0;
    const struct owed_terms terms = {OWED_PUBLISHED_AGAIN, publication->named, publication->exception,
                                     bytes_of_buf(&publication->withheld)};
    const struct span *list = (const struct span *)(void *)runs.data;
    const size_t count = runs.size / sizeof *list;
    if (runs.failed) engine_fail(engine, "out of memory for the list of objects owed to an agency");
    if (guest_is(agency_id)) {
        const enum err err = guest_give(engine, batch, agency_id, list, count);
        if (err != OK) engine_fail(engine, "objects cannot be addressed to a guest: %s", err_text(err));
        return;
    }
    if (set)
        owed_file(engine, batch, agency_id, bytes_of(NULL, 0), list, count);
    else
        owed_add(engine, batch, agency_id, terms, list, count);
    const enum err err = set ? OK : queued_keep(engine, batch, agency_id, list, count);
    if (err != OK)
        engine_event(engine, LOG_STORE_DAMAGED, NULL, "the agency's other nodes will not know which objects wait here for %s: %s",
                     engine_agency_name(engine, agency_id), err_text(err));
}

enum err owed_keep(struct engine *engine, struct publication *publication) {
    if (publication->owing.failed) return ERR_MEMORY;
    if (publication->owing.size == 0) return OK;
    struct store_batch *batch = store_batch_new(engine->store);
    while (publication->owing.size > 0 && !engine->stopping) notes_take(engine, batch, publication);
    outbox_commit(engine, publication, batch);
    owed_of(engine)->look_ms = 0;
    return OK;
}
