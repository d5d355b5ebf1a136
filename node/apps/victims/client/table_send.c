#include "node/apps/victims/client/table_send.h"

#include "node/formats/affected/constituent.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

#include <stdio.h>

#define PIECE_BYTES (64 * 1024)
#define CELL(name)  bytes_of_buf(&cells->fields[FIELD_##name])

static enum err door_ask(struct table_door door, const struct link_question *question) {
    return door.ask(door.context, question) ? OK : ERR_CLOSED;
}

/* --- constituents --- */

static enum err rows_send(struct table_door door, const struct constituent_file *file) {
    SCOPED struct buf rows = {}, joined = {};
    struct ask_constituents_put ask = {};
    enum err err = OK;
    for (size_t i = 0; err == OK && i < file->count; i++) {
        const struct constituent_cells *cells = &file->rows[i];
        char line[INTAKE_LINE_BYTES];
        const struct bytes place = cells->place.line ? bytes_of_text(intake_line_text(line, &cells->place)) : CELL(NAME);
        err = ask_constituent_write(&rows, &(struct ask_constituent){place, CELL(NAME), CELL(NETWORKS), CELL(ASNS), CELL(DOMAINS),
                                                                     CELL(SECTOR), CELL(CONTACT), CELL(LANGUAGE)});
        if (cells->joined) pack_write_uint(&joined, constituent_id(CELL(NAME)));
        ask = (struct ask_constituents_put){{ask.rows.count + 1, bytes_of_buf(&rows)},
                                            {ask.joined.count + cells->joined, bytes_of_buf(&joined)}};
        if (err == OK) err = buf_result(&joined);
        if (err != OK || (rows.size < PIECE_BYTES && i + 1 < file->count)) continue;
        err = door_ask(door, QUESTION_OF(CONSTITUENT, ask_constituents_put, &ask));
        buf_clear(&rows);
        buf_clear(&joined);
        ask = (struct ask_constituents_put){};
    }
    return err;
}

/* Claims are sorted, and one may lie in another. */
static uint64_t addresses_count(struct bytes claims, struct arena *arena) {
    uint64_t count = 0, covered = 0;
    struct route_scope scope;
    while (claims.size > 0) {
        if (!route_scope_read(&scope, fields_split(&claims, '\n'), arena) || scope.kind != ROUTE_IPV4 || scope.last.low < covered)
            continue;
        count += scope.last.low + 1 - (scope.first.low > covered ? scope.first.low : covered);
        covered = scope.last.low + 1;
    }
    return count;
}

static void understood_put(struct document_rows *rows, const struct constituent_cells *cells, struct arena *arena) {
    const struct constituent_typed typed = {CELL(NAME),   CELL(NETWORKS), CELL(ASNS),    CELL(DOMAINS),
                                            CELL(SECTOR), CELL(CONTACT),  CELL(LANGUAGE)};
    SCOPED struct buf claims = {}, contact = {};
    struct constituent row;
    struct bytes culprit;
    arena_reset(arena);
    rows->values.failed |= constituent_make(&row, &typed, arena, &culprit) != CONSTITUENT_GOOD; /* the node has taken it */
    if (rows->values.failed) return;
    constituent_claims_text(&claims, row.claims, ROUTE_IPV4, ROUTE_DOMAIN);
    constituent_contact_text(&contact, row.contact);
    document_row(rows, KEY("name", row.name), KEY("sector", row.sector), KEY("contact", bytes_of_buf(&contact)),
                 KEY("language", row.language), KEY("claims", bytes_of_buf(&claims)),
                 KEY("addresses", addresses_count(row.claims, arena)), KEY("joined", cells->joined));
    rows->values.failed |= claims.failed || contact.failed;
}

enum err constituents_send(struct table_door door, const struct constituent_file *file, const struct ask_constituents_load *ask,
                           struct buf *answer) {
    struct document_rows understood = {}, notes = {};
    struct arena arena = {};
    SCOPED struct buf more = {};
    buf_clear(answer);
    enum err err = rows_send(door, file);
    if (err == OK)
        err = door_ask(door, QUESTION_OF(CONSTITUENT, ask_constituents_load, ask, .part = link_document, .context = answer));
    if (err != OK) return err;
    for (size_t i = 0; !document_flag(bytes_of_buf(answer), "loaded") && i < file->count; i++)
        understood_put(&understood, &file->rows[i], &arena);
    for (struct bytes rest = bytes_of_buf(&file->notes); rest.size > 0;)
        document_row(&notes, KEY("text", fields_split(&rest, '\n')));
    document_map(&more, KEY("unread", bytes_of_buf(&file->unread)), KEY("notes", &notes), KEY("constituents", &understood));
    arena_free(&arena);
    buf_free(&understood.values);
    buf_free(&notes.values);
    return more.failed ? ERR_MEMORY : document_merge(answer, bytes_of_buf(&more));
}

/* --- routes --- */

static enum err routes_refuse(struct route_file *file, const char *problem) {
    file->place = (struct intake_place){};
    snprintf(file->problem, sizeof file->problem, "%s", problem);
    return ERR_SYNTAX;
}

enum err routes_read_all(struct route_file *file, const struct bytes *texts, size_t count, size_t *at) {
    for (int registries = 0; registries <= 1; registries++)
        for (*at = 0; *at < count; ++*at) {
            const size_t before = file->table.registry ? file->table.registry->count : 0;
            if (route_file_is_registry(texts[*at]) != registries) continue;
            const enum err err = route_file_read(file, texts[*at]);
            if (err != OK) return err;
            if (registries && (!file->table.registry || file->table.registry->count == before))
                return routes_refuse(file,
                                     "it adds no entry: give a plain table too, which says who gets a country, such as AT,NAME");
        }
    return file->table.count > 0 ? OK : routes_refuse(file, "the files have no entry; `notify unroute` removes some");
}

static enum err member_send(struct table_door door, const struct route_file *file, struct bytes group, uint32_t member,
                            bool registry) {
    const struct route_table *table = registry ? file->table.registry : &file->table;
    struct ask_routes_put ask = {group, bytes_of_text(file->names[member]), registry, {}};
    SCOPED struct buf piece = {};
    enum err err = OK;
    for (size_t i = 0; table && err == OK && i < table->count; i++) {
        if (table->entries[i].member == member) {
            route_scope_text(&piece, &table->entries[i].scope);
            buf_put_u8(&piece, '\n');
        }
        err = buf_result(&piece);
        if (err != OK || piece.size == 0 || (piece.size < PIECE_BYTES && i + 1 < table->count)) continue;
        ask.entries = bytes_of_buf(&piece);
        err = door_ask(door, QUESTION_OF(ROUTES, ask_routes_put, &ask));
        buf_clear(&piece);
    }
    return err;
}

enum err routes_send(struct table_door door, const struct route_file *file, struct bytes group, bool loads, struct buf *answer) {
    const struct ask_named ask = {bytes_of_text(loads ? "load" : "compare"), group};
    SCOPED struct buf more = {};
    uint64_t ties = 0;
    enum err err = OK;
    buf_clear(answer);
    for (uint32_t i = 0; err == OK && i < 2 * file->name_count; i++) err = member_send(door, file, group, i / 2, i % 2 == 1);
    if (err == OK) err = door_ask(door, QUESTION_OF(ROUTES, ask_named, &ask, .part = link_document, .context = answer));
    for (size_t i = 1; i < file->table.count; i++)
        ties += route_scope_compare(&file->table.entries[i - 1].scope, &file->table.entries[i].scope) == 0;
    document_map(&more, KEY("left_out", file->foreign), KEY("ties", ties));
    return err == OK ? document_merge(answer, bytes_of_buf(&more)) : err;
}
