/* "dossier export": the objects that a user has selected in a list, for a file. The user must be able to see each, and the policy's
   exit for the file's format must let it out, as for `comity export`. */
#include "node/apps/console/requests.h"
#include "node/apps/console/engine/dossiers/reading.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"

#define SENT_BYTES_MAX (2 * 1024 * 1024)

enum err dossiers_ask_export(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_export *ask = frame->record;
    const enum policy_exit exit = ask->whole ? POLICY_STIX : POLICY_LIST;
    const size_t count = ask->cursors.count;
    struct pack_reader cursors = pack_reader_of(ask->cursors.values);
    struct told_export told = {0};
    size_t sent = 0;
    if (count > DOSSIER_EXPORTED_MAX)
        return server_refuse_as(client, ERR_RANGE, "objects.too-many", WITH(most, DOSSIER_EXPORTED_MAX));
    struct reading *reading = reading_new(engine, client);
    if (!reading) return ERR_MEMORY;
    struct sight leaving;
    sight_open(&leaving, engine, exit, reading->sight.labels, reading->sight.scope);
    leaving.group_labels = reading->sight.group_labels;
    for (; told.done < count && sent < SENT_BYTES_MAX; told.done++) {
        struct object_view *view = &reading->view;
        if (!reading_at(reading, pack_read_uint(&cursors))) {
            told.gone++;
        } else if (!sight_allows(&leaving, view)) {
            told.withheld++;
        } else {
            ledger_access(engine, client, policy_exit_name(exit));
            ledger_access_asked(engine, client, 0, view->item.id);
            ledger_client_of(client)->look.shown++;
            if (bytes_equal_text(view->item.type, "indicator")) verdict_attach(&reading->verdicts, exit, view, NULL);
            query_object_answer(engine, client, frame->tag, view);
            sent += view->encoded.size;
        }
    }
    /* The row is on disk before the objects leave. */
    ledger_access_end(engine, client);
    ledger_client_of(client)->look.hold = ledger_client_of(client)->look.ticket;
    const enum err err = reading_end(reading);
    if (err == OK) server_record(client, FRAME_ANSWER_DONE, frame->tag, told_export_schema(), &told);
    return err;
}
