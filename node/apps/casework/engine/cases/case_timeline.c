/* A case's timeline: its notes, files and persons, its records' changes, what is filed under it, and what of that has ended. */
#include "node/apps/casework/requests.h"
#include "node/engine/holdings/own_records/case_history.h"
#include "node/apps/casework/engine/cases/case_show.h"
#include "node/apps/casework/engine/cases/filed.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/title.h"

#define TIMELINE_MAX   500 /* documents in one reply */
#define TIMELINE_BYTES (4u << 20)
#define PERSONS_MAX    50 /* the newest; a long table of them must not push the notes out */

/* A note or file tells its changes itself. */
static bool change_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row) {
    struct own_record record, earlier;
    struct case_change change;
    struct case_row other;
    if (!case_change_read(&change, row->body) || row->about.size == 0) return false;
    if (!case_row_find(engine, row->case_id, CASE_ROW_RECORD, row->about.data, &other)) return false;
    if (!own_record_shown(engine, client, &other, &record) || case_entry_is(&record.item)) return false;
    if (case_row_find(engine, row->case_id, CASE_ROW_EARLIER, row->key, &other) &&
        !own_record_shown(engine, client, &other, &earlier))
        return false;
    document_map(out, KEY("by", change.by), KEY("corrected", TITLE_OF(&record.item)), KEY("entered_ms", change.at_ms),
                 KEY("id", record.item.id));
    return true;
}

static bool person_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row) {
    struct own_record record;
    struct case_person entered;
    if (row->kind != CASE_ROW_RECORD || !own_record_shown(engine, client, row, &record)) return false;
    if (!bytes_equal_text(record.item.type, "identity") || !case_entered_of(engine, row, &entered)) return false;
    document_map(out, KEY("added", TITLE_OF(&record.item)), KEY("by", entered.who), KEY("entered_ms", entered.at_ms),
                 KEY("id", record.item.id));
    return true;
}

/* False: the row is no part of this client's timeline. `counted`: the document will be left out. */
static bool row_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row, bool counted) {
    struct own_record record;
    struct case_tie tie;
    switch (row->kind) {
    case NOTE_CHANGE: return change_put(out, engine, client, row);
    case NOTE_END: return filed_end_put(out, engine, client, row);
    case NOTE_TIE:
        if (!case_tie_shown(engine, client, row, &tie)) return false;
        if (filed_group_end_put(out, engine, &tie)) return true;
        const bool gone = filed_end_noted(engine, client, row, &tie);
        if (gone && tie.kind == CASE_TIE_REQUEST) return false; /* the line about its end stands for it */
        const uint64_t until_ms = counted ? 0 : filed_until_ms(engine, client, &tie);
        document_map(out, KEY("author", tie.author), KEY("by", tie.by), KEY("entered_ms", tie.at_ms),
                     KEY_IF(gone, KEY("gone", gone)), KEY("id", tie.id), KEY("tie", case_tie_kind_name(tie.kind)),
                     KEY_IF(until_ms != 0, KEY("until_ms", until_ms)));
        return true;
    case CASE_ROW_RECORD:
        if (!own_record_shown(engine, client, row, &record) || !case_entry_is(&record.item)) return false;
        if (!counted) own_record_whole_put(out, engine, client, row, &record);
        return true;
    default: return false;
    }
}

enum err case_ask_timeline(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct case_rows *rows = case_rows_of(engine);
    SCOPED struct buf document = {0};
    struct case_file file;
    uint64_t counts[2] = {0}, bytes = 0, persons = 0;
    enum err err = case_file_asked(engine, client, ((const struct ask_named *)frame->record)->name, &file);
    for (size_t i = rows->count; err == OK && i-- > 0;) {
        const struct case_row *row = &rows->entries[i].row;
        if (!rows->entries[i].encoded || row->body.size == 0 || memcmp(row->case_id, file.id, CASE_ID_BYTES) != 0) continue;
        const bool left_out = counts[0] == TIMELINE_MAX || bytes > TIMELINE_BYTES;
        buf_clear(&document);
        const bool person = persons < PERSONS_MAX && person_put(&document, engine, client, row);
        persons += person;
        if (!person && !row_put(&document, engine, client, row, left_out)) continue;
        counts[left_out]++;
        if (left_out) continue;
        own_record_seen(engine, client, row);
        bytes += document.size;
        err = buf_result(&document);
        if (err == OK) server_answer(client, FRAME_ANSWER_DOCUMENT, frame->tag, bytes_of_buf(&document));
    }
    if (err != OK) return err;
    case_look_note(engine, client, file.name, counts[0]);
    return server_counts(client, frame->tag, counts, 2);
}
