/* Answers FRAME_ASK_MEANT: lists the objects that a user may be referring to by a value or by the first characters of an id. Only
   objects that `comity get` would show are listed. The index holds only hashes of whole ids, so an id prefix is searched for by
   scanning the pages, in bounded steps. */
#include "node/control/requests_objects.h"
#include "node/engine/blocking/egress.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/objects/object.h"
#include "node/engine/objects/versions.h"
#include "node/engine/runtime/records.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/values/search_key.h"
#include "node/formats/values/stixid.h"

#include <string.h>

#define HITS_MAX   1024
#define STEP_BYTES (2u << 20) /* bytes of pages that one step of the search for an id prefix reads */

struct asking {
    struct engine *engine;
    struct client *client;
    uint64_t tag, named;
};

static bool begins(struct bytes text, struct bytes beginning) {
    return text.size >= beginning.size && memcmp(text.data, beginning.data, beginning.size) == 0;
}

static bool id_begins(const struct item *item, struct bytes beginning) {
    return begins(item->id, beginning) || begins(stixid_uuid(item->id), beginning);
}

/* Does the item itself have the requested id or value? This is stricter than a search: a network does not match an address inside
   it, and an object does not match the id of an object that it refers to. */
static bool item_is(const struct item *item, struct observable asked) {
    if (asked.kind == 0) return bytes_equal(item->id, asked.value);
    for (size_t i = 0; i < item->observable_count; i++)
        if (search_key_matches(item->observables[i], asked)) return true;
    return false;
}

/* Sends the client the object's id, type and author, if it is the newest version and the client may read it. May load other pages,
   which invalidates `view`. */
static void object_name(struct asking *asking, const struct object_view *view) {
    struct engine *engine = asking->engine;
    struct policy_facts facts;
    struct buf document = {0};
    if (statement_is(view->item.type)) return;
    document_map(&document, KEY("author", engine_agency_name(engine, view->author)), KEY("id", view->item.id),
                 KEY("own", (bool)(memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0)), KEY("type", view->item.type));
    policy_context_fill(&facts, engine, POLICY_LOCAL, NULL);
    const struct egress leaving = egress_of(view, NULL);
    if (egress_allowed(engine, &facts, &leaving) && !versions_superseded(engine, view)) {
        server_answer(asking->client, FRAME_ANSWER_DOCUMENT, asking->tag, bytes_of_buf(&document));
        asking->named++;
    }
    buf_free(&document);
}

/* Looks up the value or id in the index, and sends the client the ids of the objects that have it. ERR_TOO_BIG: the index has too
   many hits to check them all. */
static enum err index_look(struct asking *asking, struct observable asked) {
    uint64_t cursors[HITS_MAX];
    struct object_view view;
    struct store *store = asking->engine->store;
    const size_t count = ledger_asked_find(store, asked, cursors, HITS_MAX);
    const enum err err = store_find_result(store);
    if (err != OK || count == HITS_MAX) return err != OK ? err : ERR_TOO_BIG;
    const uint64_t before = asking->named;
    for (size_t i = 0; i < count; i++)
        if (object_view_at(asking->engine, &view, cursors[i]) == OK && item_is(&view.item, asked)) object_name(asking, &view);
    if (asking->named == before) return OK;
    ledger_access(asking->engine, asking->client, "search");
    ledger_access_asked(asking->engine, asking->client, (uint8_t)asked.kind, asked.value);
    return OK;
}

/* Scans a limited number of pages from *cursor on for objects whose id starts with `beginning`. Advances *cursor, or sets it to 0
   after the last page. */
static enum err pages_look(struct asking *asking, struct bytes beginning, uint64_t *cursor) {
    struct buf copy = {0};
    enum err err = OK;
    for (size_t bytes = 0; err == OK && bytes < STEP_BYTES && asking->named < HITS_MAX;) {
        struct page page;
        struct bytes encoded;
        struct object_view view;
        const char *why;
        err = store_page_from(asking->engine->store, *cursor, &page);
        if (err != OK) break;
        buf_clear(&copy);
        buf_put(&copy, page.plain); /* copy the page, because object_name loads other pages and may evict this one from the cache */
        err = buf_result(&copy);
        struct cursor walk = cursor_of(bytes_of_buf(&copy));
        for (uint64_t at = page.head.cursor; err == OK && block_frame_next(&walk, &encoded); at++)
            if (object_view_of(asking->engine, &view, &page.head, at, encoded, &why) == OK && id_begins(&view.item, beginning))
                object_name(asking, &view);
        bytes += copy.size + 1;
        *cursor = page.head.cursor + page.head.item_count;
    }
    buf_free(&copy);
    if (err == ERR_NOT_FOUND) *cursor = 0;
    if (asking->named > 0) {
        ledger_access(asking->engine, asking->client, "search");
        ledger_access_asked(asking->engine, asking->client, OBSERVABLE_TEXT, beginning);
    }
    return err == ERR_NOT_FOUND ? OK : err;
}

enum err meant_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_meant *ask = frame->record;
    struct asking asking = {.engine = engine, .client = client, .tag = frame->tag};
    struct observable values[LEDGER_MEANINGS_MAX];
    size_t count;
    uint64_t next = ask->from;
    enum err err = ledger_asked_take(values, &count, client, &ask->values);
    if (err != OK) return err;
    err = ask->from > 0 ? pages_look(&asking, ask->text, &next) : index_look(&asking, (struct observable){.value = ask->text});
    for (size_t i = 0; err == OK && ask->from == 0 && i < count; i++) err = index_look(&asking, values[i]);
    ledger_client_of(client)->look.shown += asking.named;
    if (err == ERR_TOO_BIG) return server_refuse(client, err, "this value is too common to name one object: give the object's id");
    if (err != OK)
        return server_refuse(client, err, "the stored objects cannot all be read (%s): stop the node and run `comity rebuild`",
                             err_text(err));
    return server_counts(client, frame->tag, &next, 1);
}
