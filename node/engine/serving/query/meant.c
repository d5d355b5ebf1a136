/* Answers FRAME_ASK_MEANT: lists the objects that a user may be referring to by a value or by the first characters of an id. Only
   objects that `comity get` would show are listed. An id prefix is searched for in bounded steps. The first step also
   lists this agency's recalled objects that have a notice, with the key `recalled`. */
#include "node/control/requests_objects.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/holdings/recall/ends/relatives.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/stixid.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"

#include <string.h>

#define NAMED_MAX  1024
#define STEP_BYTES (2u << 20) /* bytes of pages that one step of the search for an id prefix reads */

struct asking {
    struct engine *engine;
    struct client *client;
    struct sight sight;
    uint64_t tag, named;
    struct bytes text;
};

static bool begins(struct bytes text, struct bytes beginning) {
    return text.size >= beginning.size && memcmp(text.data, beginning.data, beginning.size) == 0;
}

static bool id_begins(struct bytes id, struct bytes beginning) {
    return begins(id, beginning) || begins(stixid_uuid(id), beginning);
}

/* Does the item itself have the requested id or value? This is stricter than a search: a network does not match an address inside
   it, and an object does not match the id of an object that it refers to. */
static bool item_is(const struct item *item, struct observable asked) {
    if (asked.kind == 0) return bytes_equal(item->id, asked.value);
    for (size_t i = 0; i < item->observable_count; i++)
        if (search_key_matches(item->observables[i], asked)) return true;
    return false;
}

/* Sends the client the object's id, the id that its value has outside any list, its type and author,
   if it is the newest version and the client may read it. */
static void object_name(struct asking *asking, const struct object_view *view) {
    struct engine *engine = asking->engine;
    SCOPED struct buf document = {0};
    char plain[ITEM_ID_BYTES_MAX + 1];
    if (!sight_shows(&asking->sight, view)) return;
    const struct list_id list = list_of_block(engine, view->head.node_id, view->head.seq);
    document_map(&document, KEY("author", engine_agency_name(engine, view->author)), KEY("id", view->item.id),
                 KEY("kept", list_is_author(view->author)),
                 KEY("own", (bool)(memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0)),
                 KEY("plain", relatives_turn(plain, view->item.id, list)), KEY("type", view->item.type));
    server_answer(asking->client, FRAME_ANSWER_DOCUMENT, asking->tag, bytes_of_buf(&document));
    asking->named++;
}

/* Sends the client the ids of the objects that have the value or id. ERR_TOO_BIG: they are too many to choose from. */
static enum err index_look(struct asking *asking, struct observable asked) {
    struct walk walk = {.engine = asking->engine, .depth = WALK_OBJECTS};
    struct object_view view;
    const uint64_t before = asking->named;
    walk_find(&walk, asked);
    while (asking->named < NAMED_MAX && walk_next(&walk, &view))
        if (item_is(&view.item, asked)) object_name(asking, &view);
    const enum err err = walk_end(&walk);
    if (asking->named > before) {
        ledger_access(asking->engine, asking->client, "search");
        ledger_access_asked(asking->engine, asking->client, (uint8_t)asked.kind, asked.value);
    }
    return err == OK && !walk.done ? ERR_TOO_BIG : err;
}

/* Scans a limited number of pages from *cursor on for objects whose id starts with `beginning`. Advances *cursor, or sets it to 0
   after the last page. */
static enum err pages_look(struct asking *asking, struct bytes beginning, uint64_t *cursor) {
    struct walk walk = {.engine = asking->engine, .depth = WALK_OBJECTS, .after = *cursor - 1, .bytes_max = STEP_BYTES};
    struct plan plan = {.id_beginning = beginning};
    struct object_view view;
    plan_walk(&plan, &walk);
    while (asking->named < NAMED_MAX && walk_next(&walk, &view))
        if (id_begins(view.item.id, beginning)) object_name(asking, &view);
    const enum err err = walk_end(&walk);
    plan_free(&plan);
    *cursor = walk.done ? 0 : walk.after + 1;
    if (asking->named > 0) {
        ledger_access(asking->engine, asking->client, "search");
        ledger_access_asked(asking->engine, asking->client, OBSERVABLE_TEXT, beginning);
    }
    return err;
}

static void recalled_name(void *context, const struct object_notice *notice) {
    const struct asking *asking = context;
    SCOPED struct buf document = {};
    if (!id_begins(notice->id, asking->text)) return;
    document_map(&document, KEY("author", asking->engine->own_name), KEY("id", notice->id), KEY("own", (bool)true),
                 KEY("recalled", (bool)true));
    server_answer(asking->client, FRAME_ANSWER_DOCUMENT, asking->tag, bytes_of_buf(&document));
}

enum err meant_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_meant *ask = frame->record;
    struct asking asking = {.engine = engine, .client = client, .tag = frame->tag, .text = ask->text};
    struct observable values[LEDGER_MEANINGS_MAX];
    size_t count;
    uint64_t next = ask->from;
    enum err err = ledger_asked_take(values, &count, client, &ask->values);
    if (err != OK) return err;
    sight_of_person(&asking.sight, engine, &client->principal);
    if (ask->from == 1) notices_own_each(engine, bytes_of_text(""), recalled_name, &asking);
    err = ask->from > 0 ? pages_look(&asking, ask->text, &next) : index_look(&asking, found_id(ask->text));
    for (size_t i = 0; err == OK && ask->from == 0 && i < count; i++) err = index_look(&asking, values[i]);
    ledger_client_of(client)->look.shown += asking.named;
    if (err == ERR_TOO_BIG) return server_refuse_as(client, err, "value.too-common");
    return err == OK ? server_counts(client, frame->tag, &next, 1) : err;
}
