/* "look newest": the newest objects that match a console user's words or filter. A login at the command line can ask the same. */
#include "node/control/requests_users.h"
#include "node/engine/serving/query/found_events.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/serving/query/query.h"
#include "node/engine/serving/query/words.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/particulars.h"

/* items that one step of a scan checks if the filter tests scores; fewer than LOOKED_MAX, because computing a score reads other
   objects */
#define SCORED_MAX 128
#define LOOKED_MAX 4096 /* items that one step of a scan checks; other requests run between the steps */

/* Sends the newest matching objects, scanning backwards from the cursor `before` (0: from the newest). Ends with two numbers: the
   items scanned, and the `before` for the next request (0: the scan is complete). */
enum err people_ask_newest(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_newest *ask = frame->record;
    const uint64_t limit = ask->limit == 0 || ask->limit > QUERY_CONSOLE_OBJECTS_MAX ? QUERY_CONSOLE_OBJECTS_MAX : ask->limit;
    static struct words words;
    struct selection selection;
    struct object_view view;
    struct sight sight;
    struct verdict_reader reader;
    struct found_events events = {0};
    uint64_t shown = 0;
    const enum err err = selection_read(&selection, engine, client, &(struct selector){.filter = ask->filter, .tags = true});
    if (err != OK) return err;
    words_read(&words, ask->words);
    verdict_reader_of(&reader, engine, &client->principal);
    sight_of_person(&sight, engine, &client->principal);
    sight.folds = client->principal.role != BY_API; /* a program pages through all objects by their cursors */
    struct walk walk = {.engine = engine,
                        .depth = WALK_OBJECTS,
                        .after = ask->after,
                        .before = ask->before,
                        .backwards = true,
                        .past_damage = true,
                        .items_max = selection_asks_score(&selection) ? SCORED_MAX : LOOKED_MAX};
    struct plan plan = {.filters = {selection.asked}, .now_ms = sight.facts.context.now_ms, .words = &words};
    plan_walk(&plan, &walk);
    while (shown < limit && walk_next(&walk, &view)) {
        if (!words_take(&words, &view.item) || !sight_allows(&sight, &view)) continue;
        if (!selection_matches(&selection, &sight, &view) || versions_superseded(engine, &view)) continue;
        if (sight.folds && !found_events_take(&events, &sight, ask->words.size > 0, &view)) continue;
        verdict_attach(&reader, sight_exit(&sight), &view, NULL);
        if (person_record_type(view.item.type))
            query_counted_answer(&sight, client, frame->tag, &view); /* with the alerts about the person */
        else
            query_object_answer(engine, client, frame->tag, &view);
        shown++;
    }
    walk_leave(&walk);
    plan_free(&plan);
    found_events_free(&events);
    selection_free(&selection);
    const uint64_t looked = walk.looked + plan.passed;
    /* Write no ledger row if the client only polled for new objects and there were none. */
    if (looked > 0) {
        ledger_session_look(engine, client, sight_exit(&sight), client->principal.name);
        ledger_session_shown(engine, client, sight_exit(&sight), client->principal.name, shown);
    }
    const uint64_t told[] = {looked, !walk.done && walk.before - 1 > walk.after ? walk.before : 0};
    return server_counts(client, frame->tag, told, 2);
}
