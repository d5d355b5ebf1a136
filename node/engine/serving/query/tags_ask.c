#include "node/engine/serving/query/tags_ask.h"

#include "node/base/texts.h"
#include "node/control/requests_tags.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/own_records/tags.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/serving/query/selection.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/properties.h"
#include "node/formats/stix/references.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <string.h>

#define LOOKED_MAX  2048 /* items in one step of a filter */
#define SCORED_MAX  128  /* the same if it tests scores */
#define LISTED_MAX  512
#define AUTHORS_MAX 16   /* of one MISP event */
#define WAIT_MS     5000 /* for the outbox */

struct tagging {
    struct engine *engine;
    const struct principal *principal;
    struct sight sight;
    /* Acts on one subject. `tag` has no text yet. `named`: it was asked for, and is not just an object's value or the reverse. */
    void (*act)(struct tagging *tagging, struct tag_subject subject, struct tag tag, bool named);
    const struct ask_tag *ask;
    struct store_batch *batch;
    uint64_t subjects, changed;
    uint64_t values, changed_values; /* those that were named, and that no object has; their changed tags */
    struct document_rows rows;
    struct hashtable listed; /* the numbers of the rows */
    enum err err;
};

static void tagging_open(struct tagging *out, struct engine *engine, const struct client *client) {
    *out = (struct tagging){.engine = engine, .principal = &client->principal};
    sight_of_person(&out->sight, engine, &client->principal);
}

/* --- finding subjects --- */

static struct tag witnessed(const struct tagging *tagging, const struct object_view *view) {
    struct tag tag = {.id = view->item.id, .secrecy = object_secrecy(tagging->engine, view)};
    memcpy(tag.author, view->author, AGENCY_ID_BYTES);
    return tag;
}

static void object_act(struct tagging *tagging, const struct object_view *view) {
    const struct tag tag = witnessed(tagging, view);
    tagging->subjects++;
    tagging->act(tagging, tag_subject_of_version(view), tag, true);
    for (size_t i = 0; i < view->item.observable_count; i++)
        tagging->act(tagging, tag_subject_of_value(view->item.observables[i]), tag, false);
}

static bool is_meant(const struct tagging *tagging, const struct object_view *view, struct bytes author) {
    return (author.size == 0 || bytes_equal_text(author, engine_agency_name(tagging->engine, view->author))) &&
           sight_shows(&tagging->sight, view);
}

static void walk_finish(struct tagging *tagging, struct walk *walk) {
    const enum err err = walk_end(walk);
    if (tagging->err == OK) tagging->err = err;
}

/* With the same label, an object of a group or with conditions is the stricter one. */
static unsigned strictness(struct secrecy secrecy) {
    return 4 * (unsigned)secrecy.tlp + (secrecy.any_group || secrecy_group(&secrecy).size > 0 ? 2u : 0u) + (secrecy.closed != 0);
}

/* The authors of one MISP event, each with its strictest part. */
struct event_authors {
    struct tag witnesses[AUTHORS_MAX];
    bool headed[AUTHORS_MAX]; /* the event itself is an object of this author */
    size_t count;
};

static void author_note(struct event_authors *authors, struct tag witness, bool head) {
    size_t at = 0;
    while (at < authors->count && memcmp(authors->witnesses[at].author, witness.author, AGENCY_ID_BYTES) != 0) at++;
    if (at == AUTHORS_MAX) return;
    if (at == authors->count || strictness(witness.secrecy) > strictness(authors->witnesses[at].secrecy))
        authors->witnesses[at] = witness;
    authors->headed[at] |= head;
    authors->count += at == authors->count;
}

static void id_act(struct tagging *tagging, struct bytes id, struct bytes author) {
    const bool event = bytes_begins(id, REFERENCES_EVENT);
    struct walk walk = {.engine = tagging->engine, .depth = WALK_OBJECTS};
    struct event_authors authors = {0};
    struct object_view view;
    walk_find(&walk, found_id(id));
    if (event) walk_find(&walk, (struct observable){OBSERVABLE_TEXT, id});
    while (walk_next(&walk, &view)) {
        const bool itself = bytes_equal(view.item.id, id);
        if (!itself && !(event && bytes_equal(property_event(view.item.text, (uint8_t[UUID_CHARS]){0}), stixid_uuid(id)))) continue;
        if (!is_meant(tagging, &view, author)) continue;
        if (itself) object_act(tagging, &view);
        if (event) author_note(&authors, witnessed(tagging, &view), itself);
    }
    walk_finish(tagging, &walk);
    for (size_t i = 0; i < authors.count; i++) {
        if (authors.headed[i]) continue;
        authors.witnesses[i].id = id;
        tagging->subjects++;
        tagging->act(tagging, tag_subject_of_object(authors.witnesses[i].author, id), authors.witnesses[i], true);
    }
}

static void value_act(struct tagging *tagging, struct observable value, struct bytes author) {
    const struct tag_subject subject = tag_subject_of_value(value);
    struct walk walk = {.engine = tagging->engine, .depth = WALK_OBJECTS};
    struct object_view view;
    struct tag strictest = {0};
    uint8_t id[ITEM_ID_BYTES_MAX];
    walk_find(&walk, value);
    while (walk_next(&walk, &view)) {
        bool has = false;
        for (size_t i = 0; i < view.item.observable_count && !has; i++)
            has = memcmp(tag_subject_of_value(view.item.observables[i]).id, subject.id, sizeof subject.id) == 0;
        if (!has || !is_meant(tagging, &view, author)) continue;
        const struct tag tag = witnessed(tagging, &view);
        tagging->act(tagging, tag_subject_of_version(&view), tag, false);
        if (strictest.id.size > 0 && strictness(tag.secrecy) <= strictness(strictest.secrecy)) continue;
        strictest = tag;
        strictest.id.data = memcpy(id, tag.id.data, tag.id.size);
    }
    walk_finish(tagging, &walk);
    if (strictest.id.size == 0) return;
    strictest.value = value;
    tagging->subjects++;
    tagging->act(tagging, subject, strictest, true);
}

/* The label of a bare tag is one that its writer reads. TLP_NONE: the writer reads only within groups. */
static enum tlp bare_label(const struct tagging *tagging) {
    enum tlp tlp = tagging->ask && tagging->ask->tlp != TLP_NONE ? tagging->ask->tlp : TLP_AMBER_STRICT;
    while (tlp > TLP_NONE && !secrecy_shown(tagging->engine, tagging->principal, &(struct secrecy){.tlp = tlp})) tlp--;
    return tlp;
}

static void bare_act(struct tagging *tagging, struct bytes text, struct arena *arena) {
    struct observable value;
    const char *why;
    const enum tlp tlp = bare_label(tagging);
    if (tlp == TLP_NONE || observable_of_list(&value, text, arena, &why) != OK) return;
    tagging->values++;
    tagging->act(tagging, tag_subject_of_value(value), tag_bare(value, tlp), true);
}

/* A text means the first of its readings that an object has. False: the principal sees none. */
static bool named_act(struct tagging *tagging, struct client *client, struct bytes text, struct bytes author) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    const uint64_t before = tagging->subjects;
    const bool is_id = stixid_type(text).size > 0;
    const size_t count = is_id ? 0 : observable_guess_named(values, text, &arena);
    ledger_access(tagging->engine, client, "tag");
    if (is_id) ledger_access_asked(tagging->engine, client, 0, text);
    if (is_id) id_act(tagging, text, author);
    for (size_t i = 0; i < count && tagging->subjects == before; i++) {
        ledger_access_asked(tagging->engine, client, (uint8_t)values[i].kind, values[i].value);
        value_act(tagging, values[i], author);
    }
    if (!is_id && tagging->subjects == before && author.size == 0) bare_act(tagging, text, &arena);
    arena_free(&arena);
    return tagging->subjects > before;
}

/* --- reading --- */

static void row_put(void *context, const struct case_entry *entry, const struct tag *tag) {
    struct tagging *tagging = context;
    SCOPED struct buf subject = {0};
    const enum err err = hashtable_note(&tagging->listed, hashtable_hash(bytes_of(&entry->number, sizeof entry->number)));
    if (err == ERR_EXISTS) return;
    if (tag->value.kind != 0) observable_text(&subject, tag->value);
    tagging->rows.values.failed |= err != OK || subject.failed;
    document_row(&tagging->rows, KEY("by", tag->by), KEY("subject", tag->value.kind != 0 ? bytes_of_buf(&subject) : tag->id),
                 KEY("tag", tag->text), KEY("time_ms", entry->row.changed_ms),
                 KEY("tlp", tlp_name(tag_secrecy(tagging->engine, tag).tlp)));
}

static void bare_put(void *tagging, const struct case_entry *entry, const struct tag *tag) {
    if (tag_is_bare(tag)) row_put(tagging, entry, tag);
}

static void subject_list(struct tagging *tagging, struct tag_subject subject, struct tag tag, bool named) {
    (void)named;
    tags_each(tagging->engine, tagging->principal, subject, tag_is_bare(&tag) ? bare_put : row_put, tagging);
}

enum err tags_of_value(struct document_rows *out, struct engine *engine, const struct client *client, struct observable value) {
    struct tagging tagging;
    if (tag_rows_of(engine)->live == 0) return OK;
    tagging_open(&tagging, engine, client);
    tagging.act = subject_list;
    tagging.rows = *out;
    value_act(&tagging, value, bytes_of(NULL, 0));
    if (tagging.subjects == 0) subject_list(&tagging, tag_subject_of_value(value), tag_bare(value, TLP_NONE), true);
    *out = tagging.rows;
    hashtable_free(&tagging.listed);
    return tagging.err;
}

static enum err rows_reply(struct tagging *tagging, struct client *client, const struct frame *frame, uint64_t cursor) {
    const enum err err =
        tagging->err != OK ? tagging->err : reply(client, frame, KEY("cursor", cursor), KEY("tags", &tagging->rows));
    ledger_client_of(client)->look.shown += tagging->rows.count;
    buf_free(&tagging->rows.values);
    hashtable_free(&tagging->listed);
    return err;
}

enum err tags_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_tags *ask = frame->record;
    struct tagging tagging;
    tagging_open(&tagging, engine, client);
    tagging.act = subject_list;
    if (!named_act(&tagging, client, ask->subject, ask->author) && tagging.err == OK && tagging.rows.count == 0)
        tagging.err = server_refuse_as(client, ERR_NOT_FOUND, "tag.unknown");
    return rows_reply(&tagging, client, frame, 0);
}

/* A user's list has no subjects, so the ledger need not say which values it has shown. */
static void name_put(void *context, const struct case_entry *, const struct tag *tag) {
    struct tagging *tagging = context;
    const struct secrecy secrecy = tag_secrecy(tagging->engine, tag);
    if (secrecy_shown(tagging->engine, tagging->principal, &secrecy)) document_row(&tagging->rows, KEY("tag", tag->text));
}

enum err tags_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    uint64_t after = ((const struct ask_verb_number *)frame->record)->number;
    struct tagging tagging;
    struct case_row row;
    struct tag tag;
    bool stands = false;
    size_t looked = 0;
    tagging_open(&tagging, engine, client);
    ledger_access(engine, client, "tag");
    for (; looked < LISTED_MAX && tagging.err == OK && case_row_next(engine, NULL, CASE_ROW_TAG, &after, &row); looked++)
        if (tag_read(&tag, row.body) && (tagging.err = tag_stands(engine, &tag, &stands)) == OK && stands)
            (client->principal.role == BY_LOGIN ? row_put : name_put)(&tagging, case_entry_at(engine, after), &tag);
    return rows_reply(&tagging, client, frame, looked == LISTED_MAX ? after : 0);
}

/* --- changing --- */

static void change(struct tagging *tagging, struct tag_subject subject, struct tag tag, bool named) {
    struct pack_reader texts = pack_reader_of(tagging->ask->tags.values);
    char by[PRINCIPAL_TEXT_BYTES];
    principal_text(by, tagging->principal);
    tag.by = bytes_of_text(by);
    uint64_t *changed = tag_is_bare(&tag) ? &tagging->changed_values : &tagging->changed;
    for (uint32_t i = 0; i < tagging->ask->tags.count && tagging->err == OK; i++) {
        tag.text = pack_read_str(&texts);
        if (bytes_equal_text(tagging->ask->verb, "remove"))
            tagging->err = tags_remove(tagging->engine, tagging->batch, tagging->principal, subject, tag.text, changed);
        else if (named)
            tagging->err = tag_put(tagging->engine, tagging->batch, tagging->principal, subject, tag, changed);
    }
}

static void cursors_act(struct tagging *tagging) {
    struct pack_reader cursors = pack_reader_of(tagging->ask->cursors.values);
    struct object_view view;
    SCOPED struct buf copy = {0};
    for (uint32_t i = 0; i < tagging->ask->cursors.count; i++)
        if (object_copy_at(tagging->engine, &view, &copy, pack_read_uint(&cursors)) == OK && sight_shows(&tagging->sight, &view))
            object_act(tagging, &view);
}

/* Returns the cursor behind which the next step goes on; 0: there is none. */
static uint64_t selected_act(struct tagging *tagging, const struct selection *selection) {
    struct walk walk = {.engine = tagging->engine,
                        .depth = WALK_OBJECTS,
                        .after = tagging->ask->after,
                        .items_max = selection_asks_score(selection) ? SCORED_MAX : LOOKED_MAX};
    struct plan plan = {.filters = {selection->asked}, .now_ms = tagging->sight.facts.context.now_ms};
    struct object_view view;
    plan_walk(&plan, &walk);
    while (tagging->err == OK && walk_next(&walk, &view))
        if (sight_allows(&tagging->sight, &view) && selection_matches(selection, &tagging->sight, &view) &&
            sight_shows(&tagging->sight, &view))
            object_act(tagging, &view);
    walk_finish(tagging, &walk);
    plan_free(&plan);
    return walk.done ? 0 : walk.after;
}

static enum err change_check(struct client *client, const struct ask_tag *ask, const struct selection *selection) {
    struct pack_reader texts = pack_reader_of(ask->tags.values);
    const uint64_t named = (uint64_t)ask->subjects.count + ask->cursors.count;
    bool good = ask->tags.count > 0 && ask->tags.count <= TAGS_ASKED_MAX;
    for (uint32_t i = 0; i < ask->tags.count && good; i++) good = tag_text_valid(pack_read_str(&texts));
    if (!good) return server_refuse_as(client, ERR_RANGE, "tag.text", WITH(count, TAGS_ASKED_MAX), WITH(most, TAG_BYTES_MAX));
    if (selection->asked ? named == 0 && !filter_empty(selection->asked) : named > 0 && named <= TAG_SUBJECTS_MAX) return OK;
    return server_refuse_as(client, ERR_RANGE, "tag.subjects", WITH(most, TAG_SUBJECTS_MAX));
}

static enum err change_answer(struct engine *engine, struct client *client, const struct ask_tag *ask) {
    const struct frame *frame = &(struct frame){.tag = client->tag};
    struct pack_reader subjects = pack_reader_of(ask->subjects.values);
    struct selection selection;
    struct tagging tagging;
    enum err err = selection_read(&selection, engine, client, &(struct selector){.filter = ask->filter, .tags = true});
    if (err == OK) err = change_check(client, ask, &selection);
    if (err != OK) {
        selection_free(&selection);
        return err;
    }
    tagging_open(&tagging, engine, client);
    tagging.act = change;
    tagging.ask = ask;
    tagging.batch = store_batch_new(engine->store);
    for (uint32_t i = 0; i < ask->subjects.count; i++) {
        const struct bytes subject = pack_read_str(&subjects);
        if (!named_act(&tagging, client, subject, ask->author)) document_row(&tagging.rows, KEY("subject", subject));
    }
    cursors_act(&tagging);
    const uint64_t cursor = selection.asked ? selected_act(&tagging, &selection) : 0;
    store_commit(engine->store, tagging.batch, 0); /* the rows are in memory already, also after an error */
    err = tagging.err == ERR_FULL ? server_refuse_as(client, ERR_FULL, "tags.full", WITH(most, CASE_ROWS_MAX)) : tagging.err;
    if (err == OK)
        err = reply(client, frame, KEY("changed", tagging.changed), KEY("cursor", cursor), KEY("subjects", tagging.subjects),
                    KEY("unknown", &tagging.rows), KEY("values", tagging.values), KEY("changed_unknown", tagging.changed_values));
    buf_free(&tagging.rows.values);
    selection_free(&selection);
    return err;
}

void tags_ask_left(struct engine *engine, struct client *client) {
    (void)engine;
    buf_free(&tags_asked_of(client)->body);
}

static enum err change_go_on(struct engine *engine, struct client *client) {
    const struct tags_asked *asked = tags_asked_of(client);
    struct ask_tag ask;
    if (outbox_awaits(engine, asked->outbox_end) && engine_monotonic_ms(engine) < asked->until_ms) {
        outbox_wake_at(engine, asked->until_ms);
        return OK;
    }
    const enum err err = ask_tag_read(&ask, bytes_of_buf(&asked->body)) ? change_answer(engine, client, &ask) : ERR_MEMORY;
    tags_ask_left(engine, client);
    return err;
}

enum err tags_ask_change(struct engine *engine, struct client *client, const struct frame *frame) {
    struct tags_asked *asked = tags_asked_of(client);
    tags_ask_left(engine, client);
    *asked = (struct tags_asked){.outbox_end = outbox_of(engine)->next, .until_ms = engine_monotonic_ms(engine) + WAIT_MS};
    buf_put(&asked->body, frame->body);
    server_later(client, frame->tag, change_go_on);
    return change_go_on(engine, client);
}
