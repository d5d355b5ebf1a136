/* "dossier list": finds reports, events, actors and other subjects by their class or by the words of their names. */
#include "node/apps/console/requests.h"
#include "node/apps/console/engine/dossiers/shelves.h"
#include "node/apps/console/engine/dossiers/subject_row.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/fold.h"
#include "node/formats/misp/misp_archive.h"

#include <stdlib.h>
#include <string.h>

#define WORDS_MAX 8
#define READ_MAX  8192 /* objects for one request, besides the parts of its last row */
#define HITS_MAX  (16 * SUBJECT_SPAN)
#define HOURS_MAX (100 * 366 * 24)

struct listing {
    struct reading *reading;
    struct subject_rows rows;
    enum subject_class class;
    char folded[SUBJECT_WORDS_BYTES];
    struct bytes words[WORDS_MAX];
    size_t word_count, limit;
    uint64_t after, before; /* the cursors between which the search goes on */
    struct {
        uint64_t mark;
        uint8_t author[AGENCY_ID_BYTES];
    } listed[SUBJECT_ROWS_MAX];
    uint64_t span;
    /* for each cursor in the range being searched: how many of the search terms its object has; set to 0 once the object is dealt
       with */
    uint8_t matches[SUBJECT_SPAN];
    uint64_t hits[HITS_MAX];
};

/* Takes the attributes of a MISP event out of the search, so that they are not read again. */
static void attributes_skip(struct listing *listing, const uint64_t *cursors, size_t count) {
    for (size_t i = 0; i < count; i++)
        if (cursors[i] / SUBJECT_SPAN == listing->span) listing->matches[cursors[i] % SUBJECT_SPAN] = 0;
}

static void row_add(struct listing *listing, uint64_t cursor, bool exact) {
    struct reading *reading = listing->reading;
    const struct subject *subject = &reading->subject;
    const size_t count = listing->rows.rows.count;
    struct subject_row row;
    listing->rows.read++;
    if (!reading_at(reading, cursor) || !reading_parse(reading) || subject->class == SUBJECT_NONE) return;
    if (bytes_equal_text(reading->view.item.type, MISP_REST_TYPE)) return; /* its label is not the event's */
    if (listing->class != SUBJECT_NONE && subject->class != listing->class) return;
    const uint64_t mark = store_id_mark(reading->engine->store, subject->id);
    for (size_t i = 0; i < count; i++) {
        if (listing->listed[i].mark != mark || memcmp(listing->listed[i].author, reading->view.author, AGENCY_ID_BYTES) != 0)
            continue;
        if (subject->event)
            attributes_skip(listing, listing->hits, reading_find(reading, reading_text(subject->id), listing->hits, HITS_MAX));
        return;
    }
    listing->listed[count].mark = mark;
    memcpy(listing->listed[count].author, reading->view.author, AGENCY_ID_BYTES);
    subject_row_read(&listing->rows, &row);
    attributes_skip(listing, (const uint64_t *)(const void *)listing->rows.attributes.data,
                    listing->rows.attributes.size / sizeof(uint64_t));
    subject_row_put(&listing->rows, &row, exact);
}

static void term_list(struct listing *listing, struct bytes term, bool exact) {
    uint64_t cursors[1024];
    size_t count = term.size > 0 ? reading_find(listing->reading, reading_text(term), cursors, 1024) : 0;
    while (count-- > 0 && listing->rows.rows.count < listing->limit)
        if (cursors[count] > listing->after) row_add(listing, cursors[count], exact);
}

/* Intersects one more search term with the earlier ones: raises the count of each cursor in the current range whose object has this
   term and all `terms_before`. False: there is no such object. */
static bool term_match(struct listing *listing, struct bytes term, uint8_t terms_before) {
    const size_t count = reading_find(listing->reading, reading_text(term), listing->hits, HITS_MAX);
    bool any = false;
    if (terms_before == 0 && count > 0) memset(listing->matches, 0, sizeof listing->matches);
    for (size_t i = 0; i < count; i++) {
        uint8_t *matches = &listing->matches[listing->hits[i] % SUBJECT_SPAN];
        if (listing->hits[i] / SUBJECT_SPAN != listing->span || *matches != terms_before) continue;
        ++*matches;
        any = true;
    }
    return any;
}

/* Lists the matching subjects in the range of cursors just below listing->before, and lowers `before` past them. False: the reply
   is full. */
static bool span_list(struct listing *listing) {
    char room[SUBJECT_TERM_BYTES];
    const uint64_t span = listing->span = (listing->before - 1) / SUBJECT_SPAN, first = span * SUBJECT_SPAN;
    uint8_t terms = 0;
    bool any = true;
    for (; any && terms < listing->word_count; terms++)
        any = term_match(listing, subject_word_term(room, span, listing->words[terms]), terms);
    if (any && listing->class != SUBJECT_NONE) any = term_match(listing, subject_class_term(room, span, listing->class), terms++);
    for (; any && listing->before > first && listing->before > listing->after + 1; listing->before--) {
        if (listing->matches[(listing->before - 1) % SUBJECT_SPAN] != terms) continue;
        if (listing->rows.rows.count == listing->limit || listing->rows.read >= READ_MAX) return false;
        row_add(listing, listing->before - 1, false);
    }
    listing->before = first;
    return true;
}

static void words_read(struct listing *listing, struct bytes text) {
    char *rest = NULL;
    (void)fold(listing->folded, sizeof listing->folded, text, false);
    for (char *word = strtok_r(listing->folded, " ", &rest); word && listing->word_count < WORDS_MAX;
         word = strtok_r(NULL, " ", &rest))
        listing->words[listing->word_count++] = bytes_of_text(word);
}

static void list(struct listing *listing, const struct ask_subjects *ask) {
    struct engine *engine = listing->reading->engine;
    const uint64_t now_ms = engine_wall_ms(engine), end = last_cursor(engine) + 1;
    const uint64_t period_ms = ask->hours < HOURS_MAX ? ask->hours * 3600000 : 0;
    listing->limit = ask->limit > 0 && ask->limit < SUBJECT_ROWS_MAX ? ask->limit : SUBJECT_ROWS_MAX;
    listing->before = ask->before == 0 || ask->before > end ? end : ask->before;
    listing->span = UINT64_MAX;
    if (period_ms > 0 && period_ms < now_ms && store_cursor_at(engine->store, (now_ms - period_ms) * 1000, &listing->after) != OK)
        listing->after = 0;
    listing->rows = (struct subject_rows){.reading = listing->reading, .roughly = ask->words.size == 0 && ask->hours > 0};
    subject_rows_begin(&listing->rows);
    words_read(listing, ask->words);
    if (ask->words.size == 0 && listing->class == SUBJECT_NONE) listing->class = SUBJECT_REPORT;
    if (ask->words.size > 0 && listing->word_count == 0) listing->before = 0;
    char room[SUBJECT_TERM_BYTES];
    if (ask->before == 0) term_list(listing, subject_name_term(room, ask->words), true);
    if (ask->before == 0) term_list(listing, subject_tag_term(room, ask->words), false);
    while (listing->before > listing->after + 1)
        if (!span_list(listing)) return;
    listing->before = 0;
}

enum err dossiers_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_subjects *ask = frame->record;
    struct buf document = {0};
    const enum subject_class class = subject_class_named(ask->class);
    if (ask->class.size > 0 && class == SUBJECT_NONE) return server_refuse_as(client, ERR_RANGE, "dossiers.class");
    if (ask->words.size >= SUBJECT_WORDS_BYTES)
        return server_refuse_as(client, ERR_RANGE, "dossiers.name", WITH(most, SUBJECT_WORDS_BYTES));
    struct listing *listing = calloc(1, sizeof *listing);
    if (!listing || !(listing->reading = reading_new(engine, client))) {
        free(listing);
        return ERR_MEMORY;
    }
    listing->class = class;
    list(listing, ask);
    if (ask->words.size == 0 && ask->hours > 0) {
        /* console pages poll the list of recent arrivals, so it is recorded as a look at the inbox, not as a query */
        accounts_look(engine, client, "inbox");
        shelves_wake(engine);
    } else {
        ledger_access(engine, client, "show");
        if (ask->words.size > 0) ledger_access_asked(engine, client, OBSERVABLE_TEXT, ask->words);
        ledger_client_of(client)->look.shown += listing->rows.rows.count;
    }
    const enum err err = reading_end(listing->reading);
    if (err == OK) document_map(&document, KEY("cursor", listing->before), KEY("subjects", &listing->rows.rows));
    subject_rows_free(&listing->rows);
    free(listing);
    return err == OK ? server_document(client, frame->tag, &document) : err;
}
