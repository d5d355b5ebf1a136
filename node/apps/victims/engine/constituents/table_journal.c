#include "node/apps/victims/engine/constituents/table_journal.h"

#include "node/apps/victims/engine/constituents/table.h"
#include "node/base/texts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"

#define PIECE_CHANGES 200
#define PIECE_BYTES   (64 * 1024)

static struct records *pieces_of(const struct engine *engine) { return &constituents_watch_of(engine)->journal.pieces; }

bool journal_is_empty(const struct engine *engine) { return pieces_of(engine)->count == 0; }

static void piece_each(struct bytes piece, journal_visit *visit, void *context) {
    struct cursor in = cursor_of(piece);
    (void)cursor_take(&in, cursor_u32(&in));
    for (;;) {
        const uint64_t id = cursor_u64(&in);
        const struct bytes text = cursor_take(&in, cursor_u32(&in));
        if (in.failed) return;
        visit(context, id, text);
    }
}

void journal_each(const struct engine *engine, journal_visit *visit, void *context) {
    for (size_t i = 0; i < pieces_of(engine)->count; i++) piece_each(records_at(pieces_of(engine), i), visit, context);
}

/* --- carrying out --- */

struct saying {
    struct engine *engine;
    struct store_batch *batch;
    enum err err;
};

static void change_say(void *context, uint64_t id, struct bytes text) {
    struct saying *saying = context;
    const enum err err = constituent_line_say(saying->engine, saying->batch, id, text);
    if (saying->err == OK) saying->err = err;
}

/* A change that finds no room is left out, or the node would fail at each start. */
static void piece_commit(struct engine *engine, struct store_batch *batch) {
    struct saying saying = {engine, batch, OK};
    struct cursor in = cursor_of(records_at(pieces_of(engine), 0));
    char by[PRINCIPAL_TEXT_BYTES];
    text_cut_copy(by, sizeof by, cursor_take(&in, cursor_u32(&in)));
    origins_asked(engine, ACCESS_CONSTITUENT, by);
    piece_each(records_at(pieces_of(engine), 0), change_say, &saying);
    origins_asked_end(engine, ACCESS_CONSTITUENT);
    records_drop(pieces_of(engine), batch, 0);
    engine_wake_at(engine, 0);
    if (saying.err == ERR_MEMORY) {
        engine_fail(engine, "out of memory for the table of constituents");
        store_batch_free(batch);
        return;
    }
    store_commit(engine->store, batch, 0);
    if (saying.err == OK) return;
    engine_notice(engine, "some constituents cannot be stored, so load their table again: %s", err_text(saying.err));
    constituents_watch_of(engine)->grants_seen--;
}

void journal_work(struct engine *engine) {
    if (!journal_is_empty(engine)) piece_commit(engine, store_batch_new(engine->store));
}

void journal_drain(struct engine *engine) {
    while (!journal_is_empty(engine) && !engine->stopping) journal_work(engine);
}

/* --- writing --- */

static void text_put(struct buf *out, struct bytes text) {
    buf_put_u32(out, (uint32_t)text.size);
    buf_put(out, text);
}

static void piece_end(struct journal_draft *draft) {
    if (draft->err == OK) draft->err = buf_result(&draft->piece);
    if (draft->err == OK && draft->count > 0)
        draft->err = records_add(pieces_of(draft->engine), draft->batch, draft->engine->agency_id, bytes_of_buf(&draft->piece));
    buf_clear(&draft->piece);
    draft->count = 0;
}

void journal_draft_add(struct journal_draft *draft, uint64_t id, struct bytes text) {
    if (draft->count++ == 0) text_put(&draft->piece, bytes_of_text(draft->by));
    buf_put_u64(&draft->piece, id);
    text_put(&draft->piece, text);
    if (draft->count == PIECE_CHANGES || draft->piece.size >= PIECE_BYTES) piece_end(draft);
}

enum err journal_draft_commit(struct journal_draft *draft) {
    piece_end(draft);
    buf_free(&draft->piece);
    /* Memory has some of the pieces already, and only a new start undoes them. */
    if (draft->err != OK) engine_fail(draft->engine, "the table of constituents cannot be loaded: %s", err_text(draft->err));
    if (draft->err == OK && !journal_is_empty(draft->engine))
        piece_commit(draft->engine, draft->batch);
    else
        store_batch_free(draft->batch);
    return draft->err == OK && draft->engine->stopping ? ERR_MEMORY : draft->err;
}
