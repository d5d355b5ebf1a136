/* "look newest": the newest objects that match a console user's words or filter. A login at the command line can ask the same. */
#include "node/control/requests_console.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/objects/versions.h"
#include "node/engine/query/query.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/text/person.h"

/* items that one step of a scan checks if the filter tests scores; fewer than LOOKED_MAX, because computing a score reads other
   objects */
#define SCORED_MAX 128
#define LOOKED_MAX 4096 /* items that one step of a scan checks; other requests run between the steps */
#define WORDS_MAX  8
#define WORD_BYTES 128

struct words {
    char words[WORDS_MAX][WORD_BYTES];
    size_t sizes[WORDS_MAX], count;
    struct person_wanted person; /* the search words read as a name or an identifier, to match other spellings */
};

static uint8_t lower(uint8_t byte) { return byte >= 'A' && byte <= 'Z' ? byte + 32 : byte; }

static void words_read(struct words *out, struct bytes text) {
    *out = (struct words){0};
    for (size_t i = 0; i < text.size; i++) {
        bool blank = text.data[i] == ' ' || text.data[i] == '\t';
        if (blank && out->sizes[out->count] > 0 && ++out->count == WORDS_MAX) return;
        if (!blank && out->sizes[out->count] < WORD_BYTES)
            out->words[out->count][out->sizes[out->count]++] = (char)lower(text.data[i]);
    }
    out->count += out->sizes[out->count] > 0;
}

static bool text_has(struct bytes text, const char *word, size_t size) {
    for (size_t i = 0; i + size <= text.size; i++) {
        size_t same = 0;
        while (same < size && lower(text.data[i + same]) == (uint8_t)word[same]) same++;
        if (same == size) return true;
    }
    return false;
}

static bool words_take(const struct words *words, const struct item *item) {
    size_t i = 0;
    while (i < words->count && text_has(item->text, words->words[i], words->sizes[i])) i++;
    return i == words->count || person_find(&words->person, item->text, item->type).closeness != PERSON_ABSENT;
}

/* Sends the newest matching objects, scanning backwards from the cursor `before` (0: from the newest). Ends with two numbers: the
   items scanned, and the `before` for the next request (0: the scan is complete). */
enum err people_ask_newest(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_newest *ask = frame->record;
    const uint64_t limit = ask->limit == 0 || ask->limit > QUERY_CONSOLE_OBJECTS_MAX ? QUERY_CONSOLE_OBJECTS_MAX : ask->limit;
    static struct words words;
    struct selection selection;
    struct object_view view;
    struct sight sight;
    uint64_t shown = 0;
    const enum err err = selection_read(&selection, client, NULL, ask->filter);
    if (err != OK) return err;
    words_read(&words, ask->words);
    person_wanted_of(&words.person, ask->words);
    sight_of_person(&sight, engine, &client->principal);
    struct walk walk = {.engine = engine,
                        .depth = WALK_OBJECTS,
                        .after = ask->after,
                        .before = ask->before,
                        .backwards = true,
                        .past_damage = true,
                        .items_max = selection_asks_score(&selection) ? SCORED_MAX : LOOKED_MAX};
    while (shown < limit && walk_next(&walk, &view)) {
        if (!words_take(&words, &view.item) || !sight_allows(&sight, &view)) continue;
        if (!selection_matches(&selection, &sight, &view) || versions_superseded(engine, &view)) continue;
        query_object_answer(engine, client, frame->tag, &view);
        shown++;
    }
    walk_leave(&walk);
    selection_free(&selection);
    /* Write no ledger row if the client only polled for new objects and there were none. */
    if (walk.looked > 0) {
        ledger_session_look(engine, client, sight_exit(&sight), client->principal.name);
        ledger_session_shown(engine, client, sight_exit(&sight), client->principal.name, shown);
    }
    const uint64_t told[] = {walk.looked, !walk.done && walk.before - 1 > walk.after ? walk.before : 0};
    return server_counts(client, frame->tag, told, 2);
}
