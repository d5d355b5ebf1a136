#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NO_MEMORY "out of memory for guests"

void guest_rows_free(struct engine *engine) {
    struct guest_rows *guests = guest_rows_of(engine);
    free(guests->rows);
    buf_free(&guests->text);
    hashtable_free(&guests->notes);
    *guests = (struct guest_rows){};
}

static int name_order(const void *one, const void *other) {
    return strcmp(((const struct guest_row *)one)->line.name, ((const struct guest_row *)other)->line.name);
}

void guest_rows_set(struct engine *engine, struct bytes text) {
    struct guest_rows *guests = guest_rows_of(engine);
    struct guest_row *rows = nullptr, row = {};
    size_t count = 0, room = 0, stayed = 0;
    if (bytes_equal(text, bytes_of_buf(&guests->text))) return;
    buf_clear(&guests->text);
    buf_put(&guests->text, text);
    while (guest_line_next(&row.line, &text)) {
        struct guest_row *grown = array_room(rows, count, &room, sizeof *grown);
        if (!grown) {
            engine_fail(engine, NO_MEMORY);
            break;
        }
        memcpy(row.addressee.agency_id, row.line.id, AGENCY_ID_BYTES);
        snprintf(row.addressee.name, sizeof row.addressee.name, "%s", row.line.name);
        snprintf(row.author, sizeof row.author, GUEST_AUTHOR_PREFIX "%s", row.line.name);
        stayed += guest_find(engine, row.line.id) != nullptr;
        rows = grown;
        rows[count++] = row;
    }
    if (count > 1) qsort(rows, count, sizeof *rows, name_order);
    if (stayed < guests->count) {
        engine->recipients_changes++;
        engine->recipients_changed = "a guest was removed while publishing: publish the rest again";
    }
    engine->facts_changes++;
    free(guests->rows);
    guests->rows = rows;
    guests->count = count;
}

const struct guest_row *guest_of_mark(const struct engine *engine, const uint8_t mark[static GUEST_MARK_BYTES]) {
    const struct guest_rows *guests = guest_rows_of(engine);
    for (size_t i = 0; i < guests->count; i++)
        if (memcmp(guests->rows[i].line.id, mark, GUEST_MARK_BYTES) == 0) return &guests->rows[i];
    return nullptr;
}

const struct guest_row *guest_find(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]) {
    return guest_is(id) ? guest_of_mark(engine, id) : nullptr;
}

const struct guest_row *guest_named(const struct engine *engine, struct bytes name) {
    const struct guest_rows *guests = guest_rows_of(engine);
    for (size_t i = 0; i < guests->count; i++)
        if (bytes_equal_text(name, guests->rows[i].line.name)) return &guests->rows[i];
    return nullptr;
}

bool guest_served_here(const struct engine *engine, const struct guest_row *guest) {
    return memcmp(guest->line.node_id, engine->node_id, NODE_ID_BYTES) == 0;
}

struct guest_note *guest_note_of(struct engine *engine, const uint8_t mark[static GUEST_MARK_BYTES]) {
    struct guest_note *note = hashtable_put(&guest_rows_of(engine)->notes, sizeof *note, get_be64(mark));
    if (!note) engine_fail(engine, NO_MEMORY);
    return note;
}

/* --- addressees --- */

size_t addressee_count(const struct engine *engine) { return engine->name_count + guest_rows_of(engine)->count; }

const struct name_of_agency *addressee_at(const struct engine *engine, size_t index) {
    return index < engine->name_count ? &engine->names[index] : &guest_rows_of(engine)->rows[index - engine->name_count].addressee;
}

size_t recipient_count(const struct engine *engine) { return gossip_agency_count(engine->gossip) + guest_rows_of(engine)->count; }

const uint8_t *recipient_at(const struct engine *engine, size_t index) {
    const size_t pinned = gossip_agency_count(engine->gossip);
    return index < pinned ? gossip_agency(engine->gossip, index)->id : guest_rows_of(engine)->rows[index - pinned].line.id;
}

const char *addressee_name(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]) {
    const struct guest_row *guest = guest_find(engine, id);
    return guest ? guest->line.name : engine_agency_name(engine, id);
}

bool addressee_of_name(const struct engine *engine, struct bytes name, uint8_t id[static AGENCY_ID_BYTES]) {
    const struct guest_row *guest = guest_named(engine, name);
    if (engine_agency_of_name(engine, name, id)) return !guest;
    if (guest) memcpy(id, guest->line.id, AGENCY_ID_BYTES);
    return guest != nullptr;
}

bool addressee_all_guests(const struct engine *engine, struct bytes name) {
    return bytes_equal_text(name, GUESTS_ALL) && !engine_agency_of_name(engine, name, (uint8_t[AGENCY_ID_BYTES]){});
}
