/* "dossier sorted" and "dossier objects": the lists of the pages Dossiers and Feed, sorted and filtered over the whole store. The
   shelves say where to look. A list goes on behind a `place`, which is a keyed hash: whoever could name a hidden row there would
   learn how its name sorts among the others. */
#define _GNU_SOURCE /* memmem */
#include "crypto/units.h"
#include "node/formats/misp/misp_archive.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/apps/console/requests.h"
#include "node/engine/holdings/own_records/tags.h"
#include "node/apps/console/engine/dossiers/shelves.h"
#include "node/apps/console/engine/dossiers/subject_row.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/serving/query/plan.h"
#include "node/engine/serving/query/selection.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/title.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/text/fold.h"

#include <stdlib.h>
#include <string.h>

#define OBJECTS_MAX 200
#define LOOKED_MAX  16384 /* items that one request passes over */
#define SCORED_MAX  128   /* the same if a filter tests scores, each of which reads other objects */
#define READ_MAX    8192  /* objects that one request for subjects reads one by one, besides the parts of its last row */
#define PROBED_MAX  256   /* items of a shelf among which a visible one is looked for */
#define PAGE_COST   64    /* reading a run's page counts as so many items */
#define PLACE_BYTES 16    /* a slip's key or a group's, and a cursor */
#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

enum sorting { BY_ARRIVAL, BY_AUTHOR, BY_LABEL, BY_KIND, BY_DATE, BY_NAME, SORTINGS };
static const char *const sortings[SORTINGS] = {"arrived", "author", "label", "kind", "date", "name"};

/* A shelf or a slip, with what it is sorted by. */
struct sorted {
    struct bytes text;
    uint64_t number, cursor;
    bool down;
    const void *what;
};

struct listing {
    const struct ask_list *ask;
    struct shelves *shelves;
    struct reading *reading;
    enum sorting sorting;
    uint64_t upto, limit;
    struct sorted *sorted;
    size_t count;
    bool more;
    uint64_t place, cursor; /* behind which the list goes on, if there is `more` */
};

static int value_order(const struct sorted *a, const struct sorted *b) {
    const size_t size = a->text.size < b->text.size ? a->text.size : b->text.size;
    int order = size > 0 ? memcmp(a->text.data, b->text.data, size) : 0;
    if (order == 0) order = a->text.size != b->text.size ? ORDER(a->text.size, b->text.size) : ORDER(a->number, b->number);
    return a->down ? ORDER(0, order) : order;
}

/* Among equals, the newest comes first. */
static int sorted_order(const void *one, const void *other) {
    const struct sorted *a = one, *b = other;
    const int order = value_order(a, b);
    return order != 0 ? order : ORDER(b->cursor, a->cursor);
}

static bool may_see(const struct listing *listing, const struct shelf_name *name) {
    const struct sight *sight = &listing->reading->sight;
    return (sight->labels | sight->group_labels) >> name->tlp & 1;
}

static bool is_chosen(const struct listing *listing, const struct shelf_name *name) {
    const struct ask_list *ask = listing->ask;
    if (!may_see(listing, name) || (ask->tlp != TLP_NONE && name->tlp != ask->tlp)) return false;
    return ask->author.size == 0 || bytes_equal_text(ask->author, engine_agency_name(listing->reading->engine, name->author));
}

static bool is_in_period(const struct ask_list *ask, uint64_t ms) {
    return ms >= ask->from_ms && (ask->to_ms == 0 || ms < ask->to_ms);
}

static const struct shelf_run *runs_of(const struct shelf *shelf) {
    return (const struct shelf_run *)(const void *)shelf->runs.data;
}
static size_t run_count(const struct shelf *shelf) { return shelf->runs.size / sizeof(struct shelf_run); }

/* --- the authors to choose from --- */

static bool shows_any(struct listing *listing, const struct shelf *shelf) {
    struct object_view view;
    uint64_t looked = 0;
    bool shown = false;
    for (size_t i = run_count(shelf); i-- > 0 && !shown && looked < PROBED_MAX;) {
        struct walk walk = {.engine = listing->reading->engine,
                            .depth = WALK_OBJECTS,
                            .after = runs_of(shelf)[i].first - 1,
                            .before = runs_of(shelf)[i].last + 1,
                            .backwards = true,
                            .past_damage = true,
                            .items_max = LOOKED_MAX};
        while (!shown && looked < PROBED_MAX && walk_next(&walk, &view)) {
            if (memcmp(view.author, shelf->name.author, AGENCY_ID_BYTES) != 0 || view.item.tlp != shelf->name.tlp) continue;
            shown = sight_shows(&listing->reading->sight, &view);
            looked++;
        }
        looked++;
        walk_leave(&walk);
    }
    return shown;
}

static void authors_list(struct listing *listing, struct document_rows *rows) {
    struct hashtable listed = {0};
    for (const struct shelf *shelf = listing->shelves->list; shelf < listing->shelves->list + listing->shelves->count; shelf++) {
        const uint64_t key = hashtable_hash(bytes_of(shelf->name.author, AGENCY_ID_BYTES));
        if (!may_see(listing, &shelf->name) || hashtable_find(&listed, key) || !shows_any(listing, shelf)) continue;
        rows->values.failed |= hashtable_note(&listed, key) != OK;
        document_row(rows, KEY("name", engine_agency_name(listing->reading->engine, shelf->name.author)));
    }
    hashtable_free(&listed);
}

/* --- subjects --- */

/* Does each word begin a word of the names? */
static bool names_have(struct bytes names, const char *words) {
    for (size_t size; *words; words += size + (words[size] == ' ')) {
        const uint8_t *at = names.data, *end = names.data + names.size;
        size = strcspn(words, " ");
        while ((at = memmem(at, (size_t)(end - at), words, size)) && at > names.data && at[-1] != ' ' && at[-1] != 0) at++;
        if (!at) return false;
    }
    return true;
}

static void slips_choose(struct listing *listing, enum subject_class class, const struct sorted *of_shelves) {
    const struct shelves *shelves = listing->shelves;
    char words[SUBJECT_WORDS_BYTES];
    (void)fold_scripts(words, sizeof words, listing->ask->words, false);
    if (listing->ask->words.size > 0 && !words[0]) return;
    for (const struct slip *slip = shelves->slips; slip < shelves->slips + shelves->slip_count; slip++) {
        struct sorted sorted = of_shelves[slip->shelf];
        if (slip->class != class || slip->first > listing->upto || !sorted.what) continue;
        if (!is_in_period(listing->ask, slip->date_ms) || !names_have(slip->names, words)) continue;
        if (listing->sorting == BY_NAME) sorted.text = bytes_of_text((const char *)slip->names.data);
        if (listing->sorting == BY_DATE) sorted.number = slip->date_ms;
        if (listing->sorting == BY_ARRIVAL) sorted.number = slip->last;
        sorted.cursor = slip->last;
        sorted.what = slip;
        listing->sorted[listing->count++] = sorted;
    }
}

/* Reads and parses an object of the slip that the user may see. */
static bool slip_open(struct subject_rows *rows, const struct slip *slip, const uint8_t *author) {
    struct reading *reading = rows->reading;
    struct found found = {0};
    bool open = reading_at(reading, slip->last);
    rows->read++;
    if (!open && slip->event.size > 0 && found_add(&found, reading->engine, reading_text(slip->event)) == ERR_MEMORY)
        reading->err = ERR_MEMORY;
    for (size_t at = found.count; at-- > 0 && !open; rows->read++)
        open = reading_at(reading, found.cursors[at]) && memcmp(reading->view.author, author, AGENCY_ID_BYTES) == 0;
    found_free(&found);
    return open && reading_parse(reading);
}

/* An event may have several slips. Its row belongs to the one with its newest attribute among those with the strictest label. */
static bool slip_show(struct listing *listing, struct subject_rows *rows, const struct slip *slip) {
    struct reading *reading = listing->reading;
    struct subject_row row;
    if (!slip_open(rows, slip, listing->shelves->list[slip->shelf].name.author)) return false;
    subject_row_read(rows, &row);
    if (slip->event.size == 0 && strcmp(row.type, MISP_HEAD_TYPE) == 0 && rows->attributes.size > 0)
        return false; /* its parts have a slip */
    if (slip->event.size > 0) {
        if (!reading_at(reading, row.cursor) || !reading_parse(reading)) return false;
        if (slip_key(reading->engine, &reading->subject, &reading->tree, &reading->view) != slip->key) return false;
        excerpt(row.title, READING_TITLE_BYTES, reading->subject.title);
        row.date_ms = slip->date_ms;
        row.arrived_ms = reading->view.head.arrived_ms;
    }
    subject_row_put(rows, &row, false);
    return true;
}

/* False: the slip behind which the list goes on has left it. */
static bool slips_list(struct listing *listing, struct subject_rows *rows) {
    size_t at = 0;
    if (listing->ask->place.size > 0) {
        while (at < listing->count && ((const struct slip *)listing->sorted[at].what)->key != listing->place) at++;
        if (at++ == listing->count) return false;
    }
    for (; at < listing->count && !listing->more; at++) {
        const struct slip *slip = listing->sorted[at].what;
        const bool shown = slip_show(listing, rows, slip);
        listing->place = slip->key;
        listing->more =
            at + 1 < listing->count && (rows->rows.count == listing->limit || rows->read >= (shown ? 1u : 4u) * READ_MAX);
    }
    return true;
}

/* --- objects --- */

struct scan {
    struct listing *listing;
    struct selection selection;
    struct document_rows rows;
    unsigned kinds;
    uint64_t after, before; /* the period, as cursors */
    uint64_t looked, looked_max;
    bool upwards;
};

static int run_order(const void *one, const void *other) {
    const struct shelf_run *a = one, *b = other;
    return ORDER(a->first, b->first);
}

/* The runs of these shelves, ascending and joined where they overlap. */
static size_t runs_join(struct buf *out, const struct sorted *group, size_t count) {
    size_t kept = 0;
    buf_clear(out);
    for (size_t i = 0; i < count; i++) buf_put(out, bytes_of_buf(&((const struct shelf *)group[i].what)->runs));
    struct shelf_run *runs = (struct shelf_run *)(void *)out->data;
    const size_t all = out->failed ? 0 : out->size / sizeof *runs;
    if (count > 1 && all > 1) qsort(runs, all, sizeof *runs, run_order);
    for (size_t i = 0; i < all; i++) {
        if (kept == 0 || runs[i].first > runs[kept - 1].last + 1)
            runs[kept++] = runs[i];
        else if (runs[i].last > runs[kept - 1].last)
            runs[kept - 1].last = runs[i].last;
    }
    return kept;
}

/* A kept MISP event stands for its parts, unless a kind or a filter asks for these. */
static bool is_inner(const struct scan *scan, const struct object_view *view) {
    const struct ask_list *ask = scan->listing->ask;
    struct object_view head;
    if (bytes_equal_text(view->item.type, MISP_REST_TYPE)) return true;
    return ask->kind.size + ask->filter.size == 0 && originals_head(scan->listing->reading->engine, view, &head);
}

static void object_take(struct scan *scan, const struct object_view *view, const struct shelf_name *group) {
    const struct listing *listing = scan->listing;
    const struct sight *sight = &listing->reading->sight;
    const struct shelf_name name = shelf_name_of(view);
    if (listing->sorting == BY_AUTHOR && memcmp(name.author, group->author, AGENCY_ID_BYTES) != 0) return;
    if ((listing->sorting == BY_LABEL && name.tlp != group->tlp) || (listing->sorting == BY_KIND && name.kind != group->kind))
        return;
    if (!(name.kinds & scan->kinds) || !is_chosen(listing, &name) || !is_in_period(listing->ask, view->head.arrived_ms)) return;
    if (!sight_allows(sight, view) || !selection_matches(&scan->selection, sight, view) || versions_superseded(sight->engine, view))
        return;
    if (is_inner(scan, view) || sight_folds(sight, view, false)) return;
    const char *value_kind = value_kind_of_item(&view->item);
    const struct principal *principal = &listing->reading->client->principal;
    SCOPED struct buf tags = {0};
    if (principal->rights & RIGHT_TAGS) tags_lines(&tags, sight->engine, principal, view);
    scan->rows.values.failed |= tags.failed;
    document_row(&scan->rows, KEY("arrived_ms", view->head.arrived_ms),
                 KEY("author", engine_agency_name(sight->engine, view->author)), KEY("cursor", view->cursor),
                 KEY("id", view->item.id), KEY("kind", shelf_kind_name(name.kind)),
                 KEY_IF(tags.size > 0, KEY("tags", bytes_of_buf(&tags))), KEY("title", TITLE_OF(&view->item)),
                 KEY("tlp", tlp_name(view->item.tlp)), KEY("type", view->item.type), VALUE_KIND_KEY(value_kind));
}

/* Lists the objects of one run that lie between these cursors, and sets `more` if the reply is full. */
static void run_list(struct scan *scan, struct shelf_run run, uint64_t after, uint64_t before, const struct shelf_name *group) {
    struct listing *listing = scan->listing;
    struct walk walk = {.engine = listing->reading->engine,
                        .depth = WALK_OBJECTS,
                        .after = run.first - 1 > after ? run.first - 1 : after,
                        .before = run.last + 1 < before ? run.last + 1 : before,
                        .backwards = !scan->upwards,
                        .past_damage = true,
                        .items_max = scan->looked_max - scan->looked};
    struct object_view view;
    if (walk.after + 1 >= walk.before) return;
    struct plan plan = {.filters = {scan->selection.asked}, .now_ms = listing->reading->sight.facts.context.now_ms};
    plan_walk(&plan, &walk);
    while (scan->rows.count < listing->limit && walk_next(&walk, &view)) object_take(scan, &view, group);
    walk_leave(&walk);
    plan_free(&plan);
    scan->looked += walk.looked + PAGE_COST;
    listing->more = scan->rows.count == listing->limit || scan->looked >= scan->looked_max || (!walk.done && walk.items_max == 1);
    listing->cursor = scan->upwards ? walk.after : walk.before;
}

static uint64_t group_place(const struct listing *listing, const struct sorted *group) {
    const struct shelf_name *name = &((const struct shelf *)group->what)->name;
    const struct bytes which =
        listing->sorting == BY_AUTHOR ? bytes_of(name->author, AGENCY_ID_BYTES) : bytes_of(&group->number, 8);
    return store_id_mark(listing->reading->engine->store, which);
}

/* The shelves that sort alike make a group, whose objects are listed in the order of their arrival. */
static void groups_list(struct scan *scan, const struct sorted *shelves, size_t shelf_count) {
    struct listing *listing = scan->listing;
    SCOPED struct buf joined = {0};
    bool passing = listing->ask->place.size > 0;
    for (size_t at = 0, size; at < shelf_count && !listing->more; at += size) {
        const struct sorted *group = &shelves[at];
        uint64_t after = scan->after, before = scan->before;
        for (size = 1; at + size < shelf_count && value_order(group, group + size) == 0;) size++;
        if (passing && group_place(listing, group) != listing->place) continue;
        if (passing && scan->upwards && listing->cursor > after) after = listing->cursor;
        if (passing && !scan->upwards && listing->cursor < before) before = listing->cursor;
        passing = false;
        listing->place = group_place(listing, group);
        const size_t count = runs_join(&joined, group, size);
        const struct shelf_run *runs = (const struct shelf_run *)(const void *)joined.data;
        for (size_t i = 0; i < count && !listing->more; i++)
            run_list(scan, runs[scan->upwards ? i : count - 1 - i], after, before, &((const struct shelf *)group->what)->name);
    }
    if (joined.failed) listing->reading->err = ERR_MEMORY;
}

/* --- the requests --- */

static enum err listing_begin(struct listing *listing, struct engine *engine, struct client *client, const struct ask_list *ask,
                              enum sorting sortings_end) {
    uint8_t place[PLACE_BYTES] = {0};
    *listing = (struct listing){.ask = ask, .shelves = shelves_of(engine)};
    while (ask->sort.size > 0 && listing->sorting < SORTINGS && !bytes_equal_text(ask->sort, sortings[listing->sorting]))
        listing->sorting++;
    if (listing->sorting >= sortings_end) return server_refuse_as(client, ERR_RANGE, "dossiers.order");
    if (ask->words.size >= SUBJECT_WORDS_BYTES || (ask->place.size > 0 && !hex_decode(place, sizeof place, ask->place)))
        return server_refuse_as(client, ERR_RANGE, "dossiers.question");
    listing->place = get_be64(place);
    listing->cursor = get_be64(place + 8);
    listing->upto = ask->upto > 0 && ask->upto < last_cursor(engine) ? ask->upto : last_cursor(engine);
    listing->reading = reading_new(engine, client);
    return listing->reading ? OK : ERR_MEMORY;
}

/* For each shelf, what it is sorted by; `what` is null unless it is chosen. The texts are in `names`. Null: out of memory. */
static struct sorted *shelves_choose(const struct listing *listing, struct arena *names) {
    struct sorted *all = calloc(listing->shelves->count + 1, sizeof *all);
    for (size_t i = 0; all && i < listing->shelves->count; i++) {
        const struct shelf *shelf = &listing->shelves->list[i];
        const char *author = listing->sorting == BY_AUTHOR ? engine_agency_name(listing->reading->engine, shelf->name.author) : "";
        all[i] = (struct sorted){.text = arena_copy(names, bytes_of_text(author)),
                                 .down = listing->ask->down,
                                 .what = is_chosen(listing, &shelf->name) ? shelf : NULL};
        if (listing->sorting == BY_AUTHOR) all[i].number = get_be64(shelf->name.author);
        if (listing->sorting == BY_LABEL) all[i].number = shelf->name.tlp;
        if (listing->sorting == BY_KIND) all[i].number = shelf->name.kind;
    }
    return all;
}

/* Replies with the rows, unless `err` is another error than ERR_BUSY. */
static enum err listing_end(struct listing *listing, const struct frame *frame, struct document_rows *rows, enum err err) {
    struct client *client = listing->reading->client;
    struct document_rows authors = {0};
    struct buf document = {0};
    uint8_t place[PLACE_BYTES];
    put_be64(place, listing->place);
    put_be64(place + 8, listing->cursor);
    if (err == OK && listing->ask->authors) authors_list(listing, &authors);
    const enum err ended = reading_end(listing->reading);
    if (err == OK) err = ended;
    if (err == OK || err == ERR_BUSY)
        document_map(&document, KEY("authors", &authors), KEY("damaged", (bool)(listing->shelves->follow.err != OK)),
                     KEY_HEX("place", place, listing->more ? sizeof place : 0), KEY("rows", rows), KEY("upto", listing->upto),
                     KEY("waiting", err == ERR_BUSY ? listing->upto - listing->shelves->follow.after : 0));
    buf_free(&authors.values);
    free(listing->sorted);
    return err == OK || err == ERR_BUSY ? server_document(client, frame->tag, &document) : err;
}

enum err dossiers_ask_sorted(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_list *ask = frame->record;
    const enum subject_class class = ask->kind.size > 0 ? subject_class_named(ask->kind) : SUBJECT_REPORT;
    struct listing listing;
    struct arena names = {0};
    if (class == SUBJECT_NONE) return server_refuse_as(client, ERR_RANGE, "dossiers.class");
    enum err err = listing_begin(&listing, engine, client, ask, SORTINGS);
    if (err != OK) return err;
    struct subject_rows rows = {.reading = listing.reading};
    listing.limit = ask->limit > 0 && ask->limit < SUBJECT_ROWS_MAX ? ask->limit : SUBJECT_ROWS_MAX;
    err = shelves_reach(engine, listing.upto);
    struct sorted *of_shelves = err == OK ? shelves_choose(&listing, &names) : NULL;
    if (err == OK && (!of_shelves || !(listing.sorted = calloc(listing.shelves->slip_count + 1, sizeof *listing.sorted))))
        err = ERR_MEMORY;
    if (err == OK) {
        slips_choose(&listing, class, of_shelves);
        qsort(listing.sorted, listing.count, sizeof *listing.sorted, sorted_order);
        subject_rows_begin(&rows);
        if (!slips_list(&listing, &rows)) err = server_refuse_as(client, ERR_NOT_FOUND, "list.changed");
        ledger_access(engine, client, "show");
        if (ask->words.size > 0) ledger_access_asked(engine, client, OBSERVABLE_TEXT, ask->words);
        ledger_client_of(client)->look.shown += rows.rows.count;
    }
    err = listing_end(&listing, frame, &rows.rows, err);
    subject_rows_free(&rows);
    arena_free(&names);
    free(of_shelves);
    return err;
}

static enum err objects_list(struct scan *scan, struct arena *names) {
    struct listing *listing = scan->listing;
    struct engine *engine = listing->reading->engine;
    const struct ask_list *ask = listing->ask;
    uint64_t last = listing->upto;
    enum err err = ask->from_ms > 0 ? store_cursor_at(engine->store, ask->from_ms * 1000 - 1, &scan->after) : OK;
    /* The pages' microseconds only rise, so they may be ahead of the arrival by a little. */
    if (err == OK && ask->to_ms > 0) err = store_cursor_at(engine->store, (ask->to_ms + MINUTE_MS) * 1000, &last);
    if (err != OK) return err;
    scan->before = (last < listing->upto ? last : listing->upto) + 1;
    /* All objects in the order of their arrival need no shelves, so that this list is there at once after a start. */
    if (listing->sorting == BY_ARRIVAL && ask->author.size + ask->kind.size == 0 && ask->tlp == TLP_NONE && !ask->authors) {
        struct shelf_run run = {1, listing->upto};
        const struct shelf all = {.runs = {.data = (uint8_t *)&run, .size = sizeof run}};
        groups_list(scan, &(struct sorted){.what = &all}, 1);
        return OK;
    }
    if ((err = shelves_reach(engine, listing->upto)) != OK) return err;
    if (!(listing->sorted = shelves_choose(listing, names))) return ERR_MEMORY;
    for (size_t i = 0; i < listing->shelves->count; i++)
        if (listing->sorted[i].what && (listing->shelves->list[i].name.kinds & scan->kinds))
            listing->sorted[listing->count++] = listing->sorted[i];
    qsort(listing->sorted, listing->count, sizeof *listing->sorted, sorted_order);
    groups_list(scan, listing->sorted, listing->count);
    return OK;
}

enum err dossiers_ask_objects(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_list *ask = frame->record;
    struct listing listing;
    struct scan scan = {.listing = &listing};
    struct arena names = {0};
    for (enum shelf_kind kind = 0; kind < SHELF_KIND_COUNT; kind++)
        if (ask->kind.size == 0 || bytes_equal_text(ask->kind, shelf_kind_name(kind))) scan.kinds |= 1u << kind;
    if (scan.kinds == 0) return server_refuse_as(client, ERR_RANGE, "dossiers.kind");
    enum err err = selection_read(&scan.selection, engine, client, &(struct selector){.filter = ask->filter, .tags = true});
    if (err != OK) return err;
    if ((err = listing_begin(&listing, engine, client, ask, BY_DATE)) == OK) {
        const enum policy_exit exit = sight_exit(&listing.reading->sight);
        listing.limit = ask->limit > 0 && ask->limit < OBJECTS_MAX ? ask->limit : OBJECTS_MAX;
        scan.upwards = listing.sorting == BY_ARRIVAL && !ask->down;
        scan.looked_max = selection_asks_score(&scan.selection) ? SCORED_MAX : LOOKED_MAX;
        err = objects_list(&scan, &names);
        ledger_session_look(engine, client, exit, client->principal.name);
        ledger_session_shown(engine, client, exit, client->principal.name, scan.rows.count);
        err = listing_end(&listing, frame, &scan.rows, err);
    }
    selection_free(&scan.selection);
    buf_free(&scan.rows.values);
    arena_free(&names);
    return err;
}
