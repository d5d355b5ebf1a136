#include "node/cmd/ledger/ledger_row.h"
#include "node/formats/json/document_map.h"

#include "node/formats/json/document.h"
#include "node/base/moment.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/cmd/cli/terminal.h"
#include "node/access/guests.h"
#include "node/base/dir.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- names --- */

static void name_add(struct ledger_names *names, const uint8_t *agency_id, const char *name) {
    struct ledger_named *grown = array_room(names->list, names->count, &names->capacity, sizeof *grown);
    if (!grown) return; /* the id is shown then */
    names->list = grown;
    struct ledger_named *named = &names->list[names->count++];
    memcpy(named->agency_id, agency_id, AGENCY_ID_BYTES);
    snprintf(named->name, sizeof named->name, "%s", name);
}

static bool card_visit(void *context, const char *name, enum err error, const struct card_file *file) {
    if (error == OK) name_add(context, file->card.agency.id, name);
    return true;
}

static void guests_add(struct ledger_names *names, const char *dir) {
    SCOPED struct buf file = {};
    struct guest_line guest;
    if (dir_read(&file, dir, GUESTS_FILE, GUESTS_FILE_BYTES_MAX) != OK) return;
    for (struct bytes rest = bytes_of_buf(&file); guest_line_next(&guest, &rest);) name_add(names, guest.id, guest.name);
}

void ledger_names_read(struct ledger_names *out, const struct ledger_source *source) {
    *out = (struct ledger_names){0};
    name_add(out, source->own.card.agency.id, source->own.card.agency.name);
    if (trust_files_each(source->invocation->dir, card_visit, out) != OK) out->count = out->count > 0;
    guests_add(out, source->invocation->dir);
}

void ledger_names_free(struct ledger_names *names) { free(names->list); }

const char *ledger_names_find(void *context, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    const struct ledger_names *names = context;
    for (size_t i = 0; i < names->count; i++)
        if (memcmp(names->list[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0) return names->list[i].name;
    return NULL;
}

/* --- rows --- */

void ledger_put_row(struct json_out *json, const struct disclosure_row *row) {
    json_out_object(json);
    json_out_keys(json, KEY("number", row->number), KEY_MOMENT("time", row->time_ms), KEY("kind", disclosure_kind_name(row->kind)));
}

void ledger_row_line(struct buf *out, const struct disclosure_row *row, const struct disclosure_record *record,
                     struct ledger_names *names) {
    char moment[MOMENT_TEXT_BYTES];
    moment_text(moment, row->time_ms);
    buf_put_format(out, "%" PRIu64 "\t%s\t%s\t", row->number, moment, disclosure_kind_name(row->kind));
    if (record->details_state == DISCLOSURE_GOOD)
        (terminal_present() ? ledger_details_words : ledger_details_line)(out, bytes_of_buf(&record->details), ledger_names_find,
                                                                          names);
    else
        buf_put_text(out, record->details_state == DISCLOSURE_MISSING ? "(details erased)" : "(details damaged)");
}
