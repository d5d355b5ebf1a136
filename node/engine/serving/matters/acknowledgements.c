#include "node/engine/serving/matters/acknowledgements.h"

#include "gossip/codec/schema_table.h"
#include "node/access/access_files.h"
#include "node/engine/base/ledger/person_data.h"
#include "node/engine/base/runtime/records.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_access.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct row_key matter_key(const char *id) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-matter", bytes_of_text(id), bytes_of(NULL, 0));
    return ROW_KEY(ROW_MATTER, hash);
}

SCHEMA_EITHER(acknowledgement, 5, NULL, IS(1), CHARS(id), CHARS(by), UINT(at_ms), CHARS(note), UINT(seen));

static enum err row_read(void *context, const struct stored_row *row) {
    struct acknowledgements *out = context;
    struct acknowledgement one;
    /* skip an acknowledgement that cannot be read, such as one written by a later release: its matter is then shown as
       unacknowledged */
    if (!acknowledgement_read(&one, row->value)) return OK;
    struct acknowledgement *grown = array_room(out->list, out->count, &out->capacity, sizeof *grown);
    if (!grown) return ERR_MEMORY;
    out->list = grown;
    out->list[out->count++] = one;
    return OK;
}

static int compare(const void *a, const void *b) {
    return strcmp(((const struct acknowledgement *)a)->id, ((const struct acknowledgement *)b)->id);
}

enum err acknowledgements_read(struct acknowledgements *out, struct store *store) {
    enum err err = rows_load(store, ROW_RANGE(ROW_MATTER), row_read, out);
    if (out->count > 1) qsort(out->list, out->count, sizeof *out->list, compare);
    return err;
}

void acknowledgements_free(struct acknowledgements *acknowledgements) {
    free(acknowledgements->list);
    *acknowledgements = (struct acknowledgements){0};
}

struct acknowledgement *acknowledgements_find(const struct acknowledgements *acknowledgements, const char *id) {
    struct acknowledgement wanted;
    if (acknowledgements->count == 0) return NULL;
    snprintf(wanted.id, sizeof wanted.id, "%s", id);
    return bsearch(&wanted, acknowledgements->list, acknowledgements->count, sizeof wanted, compare);
}

void acknowledgement_put(struct store_batch *batch, const struct acknowledgement *acknowledgement) {
    SCOPED struct buf value = {0};
    (void)acknowledgement_write(&value, acknowledgement);
    rows_put(batch, matter_key(acknowledgement->id), bytes_of_buf(&value));
}

void acknowledgement_drop(struct store_batch *batch, const char *id) { rows_drop(batch, matter_key(id)); }

/* --- a person in a note --- */

/* A matter may be about data of any label, and its acknowledgement does not say which. */
static bool note_erased(struct person_query *query, struct acknowledgement *said) {
    const struct person_entry entry = {.type = "x-comity-matter-note", .tlp = TLP_RED, .text = bytes_of_text(said->note)};
    if (!person_entry_goes(query, &entry)) return false;
    said->note[0] = 0;
    return true;
}

static enum err shared_notes_search(struct person_query *query) {
    struct access_line line;
    struct acknowledgement said;
    enum err err = OK;
    for (size_t i = 0; err == OK && access_each(query->engine, ACCESS_MATTER, &i, &line); i++) {
        if (!acknowledgement_read(&said, line.text) || !note_erased(query, &said)) continue;
        struct buf key = {}, text = {};
        buf_put(&key, line.key);
        err = key.failed ? ERR_MEMORY : acknowledgement_write(&text, &said);
        if (err == OK) access_say(query->engine, ACCESS_MATTER, bytes_of_buf(&key), bytes_of_buf(&text), false);
        buf_free(&key);
        buf_free(&text);
    }
    return err;
}

enum err acknowledgements_person(struct person_query *query) {
    struct acknowledgements here = {};
    const enum err err = acknowledgements_read(&here, query->engine->store);
    for (size_t i = 0; err == OK && i < here.count; i++)
        if (note_erased(query, &here.list[i])) acknowledgement_put(query->batch, &here.list[i]);
    acknowledgements_free(&here);
    return err == OK ? shared_notes_search(query) : err;
}
