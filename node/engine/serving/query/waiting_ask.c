/* Finds objects in the outbox by a filter, for `comity recall --filter`. No search finds them there. */
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/serving/query/selection.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"

#define PART_IDS 1024

struct finding {
    struct client *client;
    uint64_t tag;
    struct selection selection;
    struct sight sight;
    struct document_rows rows;
    enum err err;
};

static void part_send(struct finding *finding) {
    SCOPED struct buf body = {0};
    document_map(&body, KEY("objects", &finding->rows));
    if (finding->err == OK) finding->err = buf_result(&body);
    if (finding->err == OK) server_answer(finding->client, FRAME_ANSWER_DOCUMENT, finding->tag, bytes_of_buf(&body));
    buf_free(&finding->rows.values);
    finding->rows.count = 0;
}

static bool item_look(void *context, const struct item *item, const struct outbox_record *record) {
    struct finding *finding = context;
    struct object_view view = {.item = *item, .head.arrived_ms = engine_wall_ms(finding->sight.engine)};
    (void)record;
    kept_author(view.head.agency_id, finding->sight.engine, item);
    view.author = view.head.agency_id;
    if (selection_matches(&finding->selection, &finding->sight, &view)) document_row(&finding->rows, KEY("id", item->id));
    if (finding->rows.count == PART_IDS) part_send(finding);
    return false;
}

enum err waiting_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct finding finding = {.client = client, .tag = frame->tag};
    uint64_t none;
    enum err err = selection_read(&finding.selection, engine, client,
                                  &(struct selector){.filter = ((const struct ask_name *)frame->record)->name});
    if (err != OK) return err;
    if (selection_asks_score(&finding.selection)) {
        selection_free(&finding.selection);
        /* The search that follows waits for an outbox that flows. */
        if (outbox_flows(engine)) return server_counts(client, frame->tag, NULL, 0);
        return server_refuse_as(client, ERR_DENIED, "outbox.no-score");
    }
    store_wait(engine->store);
    sight_open(&finding.sight, engine, POLICY_LOCAL, finding.selection.labels, NULL);
    err = outbox_take_back(engine, NULL, item_look, &finding, &none);
    part_send(&finding);
    selection_free(&finding.selection);
    if (err == OK) err = finding.err;
    return err == OK ? server_counts(client, frame->tag, NULL, 0)
                     : server_refuse_as(client, err, "outbox.unreadable", WITH(why, err_text(err)));
}
