#include "node/control/bodies.h"
#include "node/engine/base/runtime/clock_check.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/document_open.h"
#include "node/formats/json/document_put.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/ledger/ledger.h"

static void partners_put(struct engine *engine, struct buf *out, const struct clocks *clocks) {
    int64_t ahead_ms;
    char apart[64];
    document_put_array(out, "partners", clocks->told);
    for (size_t i = 0; i < clocks->word_count; i++) {
        if (!clocks_report_ahead(clocks, &clocks->words[i], &ahead_ms)) continue;
        bool alike = clocks_alike(ahead_ms);
        clock_apart_text(apart, sizeof apart, ahead_ms);
        document_map(out, KEY("agency", engine_agency_name(engine, clocks->words[i].agency_id)), KEY("agrees", alike),
                     KEY("apart", alike ? "" : apart));
    }
}

enum err clock_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct buf body = {0};
    if (((const struct ask_flag *)frame->record)->on) {
        clock_confirm(engine);
        ledger_act(engine, NULL, client, "clock", "");
    }
    const struct clock_check *check = clock_check(engine);
    const size_t map = document_open(&body);
    document_put_bool(&body, "confirmed", check->clocks.confirmed);
    partners_put(engine, &body, &check->clocks);
    document_keys(&body, KEY("reason", check->reason), KEY_TIME("time", engine_wall_ms(engine)));
    document_close(&body, map);
    return server_document(client, frame->tag, &body);
}
