#include "node/control/requests_console.h"
#include "node/engine/query/people.h"

#include "node/engine/blocking/egress.h"
#include "node/engine/objects/newest.h"
#include "node/engine/policy/principals.h"
#include "node/engine/query/query.h"
#include "node/engine/query/selection.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/text/person.h"
#include "node/engine/objects/versions.h"
#include "node/engine/runtime/request_answers.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/sources/sources.h"

#include <stdlib.h>
#include <string.h>

#define HITS_MAX  1024
#define SHOWN_MAX 200
/* items that one step of a scan checks if the filter tests scores; fewer than LOOKED_MAX, because computing a score reads other
   objects */
#define SCORED_MAX 128
#define LOOKED_MAX 4096 /* items that one step of a scan checks; other requests run between the steps */
#define WORDS_MAX  8
#define WORD_BYTES 128

enum policy_exit people_exit(const struct client *client) {
    return client->principal.role == BY_LOGIN ? POLICY_LOCAL : POLICY_CONSOLE;
}

bool people_see(struct engine *engine, const struct client *client, const struct policy_facts *facts,
                const struct object_view *view) {
    const struct principal *principal = &client->principal;
    const struct egress leaving = egress_of(view, principal->role == BY_LOGIN ? NULL : &principal->scope);
    return principal_sees(principal, &view->item) && egress_allowed(engine, facts, &leaving);
}

/* --- lookup by value or by id --- */

struct looking {
    struct engine *engine;
    struct client *client;
    uint64_t tag, shown, found;
    struct policy_facts *facts;
    struct verdict_reader *reader;
};

static void object_answer(const struct looking *looking, const struct object_view *view, bool counted) {
    struct buf *body = &looking->engine->scratch;
    buf_clear(body);
    const struct principal *principal = &looking->client->principal;
    const unsigned level = sources_level(looking->engine, people_exit(looking->client), principal->labels, &principal->scope);
    if (counted)
        query_object_counted(looking->engine, body, view, level);
    else
        query_object_body(looking->engine, body, view, false);
    server_answer(looking->client, FRAME_ANSWER_OBJECT, looking->tag, bytes_of_buf(body));
}

/* Sends the object at `cursor` if it matches the request and is the newest version. */
static void hit_take(struct looking *looking, uint64_t cursor, const struct observable *asked, struct bytes id,
                     struct query_newest *newest) {
    struct object_view view;
    if (object_view_at(looking->engine, &view, cursor) != OK) return;
    if (asked ? !query_item_has(&view.item, *asked) : !bytes_equal(view.item.id, id)) return;
    if (!people_see(looking->engine, looking->client, looking->facts, &view)) return;
    if (query_newest_other(newest, looking->engine, &view)) return;
    if (looking->found++ >= SHOWN_MAX || verdict_view_at(looking->reader, &view, cursor) != OK) return;
    object_answer(looking, &view, true);
    looking->shown++;
}

/* Was this cursor seen before? If not, records it, so that an object that matches several interpretations of the value is shown
   once. */
static bool met(uint64_t *cursors, size_t *count, uint64_t cursor) {
    for (size_t i = 0; i < *count; i++)
        if (cursors[i] == cursor) return true;
    if (*count < HITS_MAX) cursors[(*count)++] = cursor;
    return false;
}

static void values_look(struct looking *looking, const struct observable *values, size_t count) {
    struct query_newest newest;
    static uint64_t cursors[HITS_MAX], before[HITS_MAX];
    size_t before_count = 0;
    query_newest_begin(&newest);
    for (size_t i = 0; i < count; i++) {
        const struct observable asked = values[i];
        ledger_access_asked(looking->engine, looking->client, (uint8_t)asked.kind, asked.value);
        size_t hits = ledger_asked_find(looking->engine->store, asked, cursors, HITS_MAX);
        while (hits-- > 0)
            if (!met(before, &before_count, cursors[hits]))
                hit_take(looking, cursors[hits], asked.kind == 0 ? NULL : &asked, asked.value, &newest);
    }
}

/* Sets up the context for answering a client's search: the client, and the policy facts that decide which objects it may see. */
static struct looking looking_of(struct engine *engine, struct client *client, const struct frame *frame) {
    static struct policy_facts facts;
    static struct verdict_reader reader;
    verdict_reader_of(&reader, engine, &client->principal);
    policy_context_fill(&facts, engine, people_exit(client), NULL);
    return (struct looking){.engine = engine, .client = client, .tag = frame->tag, .facts = &facts, .reader = &reader};
}

enum err people_ask_value(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_look *ask = frame->record;
    struct looking looking = looking_of(engine, client, frame);
    struct observable values[LEDGER_MEANINGS_MAX];
    size_t count;
    enum err err = ledger_asked_take(values, &count, client, &ask->values);
    if (err != OK) return err;
    ledger_access(engine, client, "search");
    values_look(&looking, values, count);
    ledger_client_of(client)->look.shown += looking.shown;
    return verdict_done(looking.reader, client, frame->tag, looking.found, values, count);
}

/* --- the newest objects that match words or a filter --- */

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

struct walking {
    struct looking *looking;
    const struct selection *selection;
    const struct words *words;
    /* before, after: the scan runs backwards from the cursor `before` to the cursor `after`. limit: the most objects to send.
       looked: items scanned so far in this step. most: the most items to scan in one step. */
    uint64_t before, after, limit, looked, most;
};

/* Finds the last page of the store that has items with a cursor below `before`. */
static enum err page_before(struct engine *engine, uint64_t before, struct page *out) {
    enum err err = store_page_at(engine->store, before - 1, out);
    /* If pages are missing, search from further and further back for the last page before the cursor. */
    for (uint64_t step = 256; err == ERR_NOT_FOUND; step *= 4) {
        uint64_t from = before > step ? before - step : 1, at = from;
        struct page_head head, last = {0};
        while (at < before && store_page_head(engine->store, at, &head) == OK && head.cursor < before) {
            last = head;
            at = head.cursor + head.item_count;
        }
        if (last.item_count > 0) return store_page_at(engine->store, last.cursor, out);
        if (from == 1) return ERR_NOT_FOUND;
    }
    return err;
}

/* Scans the page's items from last to first. False: the requested number of objects is reached, or memory ran out. */
static bool page_walk(struct walking *walking, const struct page *page) {
    struct object_view view;
    struct engine *engine = walking->looking->engine;
    const struct page_head head = page->head;
    struct bytes *items = calloc(head.item_count, sizeof *items);
    const char *why;
    uint32_t count = 0;
    /* Work on a copy of the page, because looking up other versions of an object may evict the page from the cache. */
    buf_clear(&engine->scratch_page);
    buf_put(&engine->scratch_page, page->plain);
    struct cursor walk = cursor_of(bytes_of_buf(&engine->scratch_page));
    while (items && count < head.item_count && block_frame_next(&walk, &items[count])) count++;
    const struct principal *principal = &walking->looking->client->principal;
    const struct scope *scope = principal->role == BY_LOGIN ? NULL : &principal->scope;
    uint64_t shown = walking->looking->shown;
    for (; count > 0 && shown < walking->limit && walking->looked < walking->most; count--) {
        uint64_t cursor = head.cursor + count - 1;
        if (cursor >= walking->before) continue;
        if (cursor <= walking->after) {
            /* mark the backward scan as complete, even if the pages just after the cursor `after` were erased */
            walking->before = walking->after + 1;
            break;
        }
        walking->before = cursor;
        walking->looked++;
        if (object_view_of(engine, &view, &head, cursor, items[count - 1], &why) != OK || !words_take(walking->words, &view.item))
            continue;
        if (!people_see(engine, walking->looking->client, walking->looking->facts, &view)) continue;
        if (!selection_matches(engine, walking->selection, &view, walking->looking->facts, scope)) continue;
        if (versions_superseded(engine, &view)) continue;
        object_answer(walking->looking, &view, false);
        walking->looking->shown = ++shown;
    }
    if (count == 0 && items) walking->before = head.cursor;
    free(items);
    return items && shown < walking->limit;
}

/* Sends the newest matching objects, scanning backwards from the cursor `before` (0: from the newest). Ends with two numbers: the
   items scanned, and the `before` for the next request (0: the scan is complete). */
enum err people_ask_newest(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_newest *ask = frame->record;
    static struct words words;
    struct selection selection;
    struct looking looking = looking_of(engine, client, frame);
    struct walking walking = {.looking = &looking, .selection = &selection, .words = &words};
    struct page page;
    const uint64_t before = ask->before, newest_cursor = last_cursor(engine) + 1;
    walking.after = ask->after < newest_cursor ? ask->after : newest_cursor;
    walking.limit = ask->limit;
    words_read(&words, ask->words);
    person_wanted_of(&words.person, ask->words);
    if (walking.limit == 0 || walking.limit > SHOWN_MAX) walking.limit = SHOWN_MAX;
    walking.before = before == 0 || before > newest_cursor ? newest_cursor : before;
    enum err err = selection_read(&selection, client, NULL, ask->filter);
    if (err != OK) return err;
    selection.labels &= client->principal.labels; /* so that scores in the filter use only objects that the client may see */
    walking.most = selection_asks_score(&selection) ? SCORED_MAX : LOOKED_MAX;
    while (walking.before > walking.after + 1 && walking.looked < walking.most) {
        err = page_before(engine, walking.before, &page);
        struct page_head damaged;
        if (err == ERR_CORRUPT && store_page_head(engine->store, walking.before - 1, &damaged) == OK &&
            damaged.cursor < walking.before) {
            walking.before = damaged.cursor;
            walking.looked++; /* skip the damaged page; the others are still good */
            continue;
        }
        if (err != OK) {
            walking.before = 0;
            break;
        }
        if (!page_walk(&walking, &page)) break;
    }
    selection_free(&selection);
    /* Write no ledger row if the client only polled for new objects and there were none. */
    if (walking.looked > 0) {
        const char *who = client->principal.name;
        ledger_session_look(engine, client, people_exit(client), who);
        ledger_session_shown(engine, client, people_exit(client), who, looking.shown);
    }
    const uint64_t told[] = {walking.looked, walking.before > walking.after + 1 ? walking.before : 0};
    return server_counts(client, frame->tag, told, 2);
}
