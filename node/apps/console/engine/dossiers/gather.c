/* "dossier gather": the objects under many terms of the index, read in the order of their pages. */
#include "node/apps/console/requests.h"
#include "node/apps/console/engine/dossiers/reading.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

#define HITS_MAX       (128 * 1024)
#define READ_MAX       1024 /* objects for one request; other clients have their turn between two */
#define SENT_BYTES_MAX (2 * 1024 * 1024)

static int newest_first(const void *a, const void *b) {
    const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return x > y ? -1 : x < y;
}

/* Sends the object with the verdict on its values. Returns its size. */
static size_t object_send(struct reading *reading, uint64_t tag) {
    struct object_view *view = &reading->view;
    const bool indicator = bytes_equal_text(view->item.type, "indicator");
    if (indicator) {
        verdict_attach(&reading->verdicts, sight_exit(&reading->sight), view, NULL);
    } else if (view->item.observable_count == 1) {
        struct value_verdict verdict = {0};
        verdict_of_value(&reading->verdicts, view->item.observables[0], &verdict);
        view->verdict.value = verdict.reason;
    }
    ledger_client_of(reading->client)->look.shown++;
    return query_counted_answer(&reading->sight, reading->client, tag, view);
}

static void objects_send(struct reading *reading, uint64_t tag, const uint64_t *cursors, size_t count, uint64_t *before) {
    size_t read = 0, sent = 0;
    for (size_t i = 0; i < count; i++) {
        if (*before != 0 && cursors[i] >= *before) continue;
        if (read++ == READ_MAX || sent > SENT_BYTES_MAX) return;
        *before = cursors[i];
        if (reading_at(reading, cursors[i])) sent += object_send(reading, tag);
    }
    *before = 0;
}

enum err dossiers_ask_gather(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_gather *ask = frame->record;
    struct pack_reader terms = pack_reader_of(ask->values.values);
    struct told_gathered told = {.before = ask->before};
    struct observable term;
    size_t count = 0;
    if (ask->values.count > DOSSIER_ASKED_MAX)
        return server_refuse_as(client, ERR_RANGE, "objects.too-many", WITH(most, DOSSIER_ASKED_MAX));
    struct reading *reading = reading_new(engine, client);
    if (!reading) return ERR_MEMORY;
    reading->sight.folds = ask->folded;
    uint64_t *cursors = malloc(HITS_MAX * sizeof *cursors);
    if (!cursors) reading->err = ERR_MEMORY;
    ledger_access(engine, client, "show");
    for (uint32_t i = 0; cursors && i < ask->values.count && ledger_asked_read(&term, &terms); i++) {
        if (i > 0) ledger_access(engine, client, "show");
        ledger_access_asked(engine, client, (uint8_t)term.kind, term.value);
        reading->by_id = term.kind == 0;
        count += reading_find(reading, term, cursors + count, HITS_MAX - count);
    }
    told.cut = count == HITS_MAX;
    if (count > 1) qsort(cursors, count, sizeof *cursors, newest_first);
    objects_send(reading, frame->tag, cursors, count, &told.before);
    free(cursors);
    const enum err err = reading_end(reading);
    if (err == OK) server_record(client, FRAME_ANSWER_DONE, frame->tag, told_gathered_schema(), &told);
    return err;
}
