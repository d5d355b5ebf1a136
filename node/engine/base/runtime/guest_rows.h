/* guest_rows: the guests that this node knows (node/access/guests.h). They stand apart from the pinned agencies, so that no code
   takes one for a partner. An *addressee* is either: whoever can be named as a recipient of objects. */
#ifndef NODE_GUEST_ROWS_H
#define NODE_GUEST_ROWS_H

#include "node/access/guests.h"
#include "node/base/hashtable.h"
#include "node/engine/base/runtime/runtime.h"

struct guest_row {
    struct guest_line line;
    struct name_of_agency addressee;
    char author[FIELDS_NAME_BYTES_MAX + 1]; /* "guest:NAME" */
};

/* What this node has noticed of a guest since its start. */
struct guest_note {
    uint64_t key;
    uint64_t came_ms;
    uint64_t touched; /* the lowest cursor that was addressed to it after it was stored, until its catalogue takes that; 0: none */
    uint64_t stored;  /* bytes, if `counted` */
    bool counted;
};

struct guest_rows {
    struct guest_row *rows; /* sorted by name */
    size_t count;
    struct buf text; /* from which they were read */
    struct hashtable notes;
};
MODULE_STATE(guest_rows);

void guest_rows_free(struct engine *engine);
/* Takes the text of the file. */
void guest_rows_set(struct engine *engine, struct bytes text);

/* Null: there is none. Valid until the file changes. */
const struct guest_row *guest_find(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]);
const struct guest_row *guest_of_mark(const struct engine *engine, const uint8_t mark[static GUEST_MARK_BYTES]);
const struct guest_row *guest_named(const struct engine *engine, struct bytes name);
bool guest_served_here(const struct engine *engine, const struct guest_row *guest);
/* Valid until the next call. Null: out of memory, and the engine stops. */
struct guest_note *guest_note_of(struct engine *engine, const uint8_t mark[static GUEST_MARK_BYTES]);

/* The pinned agencies, as in engine->names, and then the guests. */
size_t addressee_count(const struct engine *engine);
const struct name_of_agency *addressee_at(const struct engine *engine, size_t index);
/* Their ids in the order of gossip_agency, whose index 0 is this agency. */
size_t recipient_count(const struct engine *engine);
const uint8_t *recipient_at(const struct engine *engine, size_t index);
/* Like engine_agency_name and engine_agency_of_name, with a guest under its bare name. A name that both a partner and a guest
   have, because two nodes gave it at once, means neither. */
const char *addressee_name(const struct engine *engine, const uint8_t id[static AGENCY_ID_BYTES]);
bool addressee_of_name(const struct engine *engine, struct bytes name, uint8_t id[static AGENCY_ID_BYTES]);
/* Does the name stand for all guests? Not if a partner has it. */
bool addressee_all_guests(const struct engine *engine, struct bytes name);

#endif
