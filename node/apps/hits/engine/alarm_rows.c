#include "node/apps/hits/engine/alarm_rows.h"

#include "gossip/codec/schema_table.h"
#include "node/control/matter.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/stix/title.h"

#include <stdlib.h>
#include <sys/param.h>

#define ROWS_SHOWN_MAX 200

SCHEMA(alarm_found, IS(1), FIXED(agency_id), UINT(tlp, TLP_CLEAR, TLP_RED), UINT(found_ms), UINT(ended_ms));

enum err alarm_row_note(struct engine *engine, struct store_batch **batch, const struct alarm_result *result) {
    uint8_t key[CASE_KEY_BYTES];
    struct alarm_found found = {};
    struct case_row row;
    for (size_t i = 0; i < CASE_KEY_BYTES; i++) key[i] = result->record[i] ^ result->list_id[i] ^ result->agency_id[i];
    const bool held = case_row_find(engine, result->case_id, NOTE_ALARM, key, &row) && alarm_found_read(&found, row.body);
    if (result->hit == (held && found.ended_ms == 0)) return OK;
    if (result->hit) found = (struct alarm_found){.tlp = result->tlp, .found_ms = engine_wall_ms(engine)};
    if (!result->hit) found.ended_ms = engine_wall_ms(engine);
    memcpy(found.agency_id, result->agency_id, AGENCY_ID_BYTES);
    if (!*batch) *batch = store_batch_new(engine->store);
    return hit_note_put(engine, *batch,
                        &(struct hit_note){result->case_id, key, NOTE_ALARM, bytes_of(result->record, CASE_KEY_BYTES),
                                           alarm_found_schema(), &found});
}

void alarm_rows_lapse(struct engine *engine, alarm_watched *watched) {
    const struct alarm_rows *rows = alarm_rows_of(engine);
    struct store_batch *batch = nullptr;
    struct alarm_found found;
    struct case_file file;
    struct case_row row;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < rows->count; i++) {
        uint8_t record[CASE_KEY_BYTES], list[CASE_KEY_BYTES];
        if (!case_row_at(engine, rows->numbers[i], &row) || row.about.size != CASE_KEY_BYTES) continue;
        if (!alarm_found_read(&found, row.body) || found.ended_ms != 0) continue;
        memcpy(record, row.about.data, CASE_KEY_BYTES);
        for (size_t k = 0; k < CASE_KEY_BYTES; k++) list[k] = row.key[k] ^ record[k] ^ found.agency_id[k];
        if (watched(engine, list, found.agency_id) && case_of_id(engine, row.case_id, &file) && file.state == CASE_OPEN) continue;
        err = alarm_row_note(engine, &batch, &(struct alarm_result){row.case_id, record, list, found.agency_id, found.tlp, false});
    }
    if (batch) store_commit(engine->store, batch, 0);
    if (err != OK) engine_notice(engine, "the end of an incident's alarm cannot be stored: %s", err_text(err));
}

/* False: its record is gone. */
static bool found_read(struct engine *engine, const struct case_row *row, struct alarm_found *found, struct own_record *record,
                       struct secrecy *secrecy) {
    struct case_row about;
    if (row->about.size != CASE_KEY_BYTES || !alarm_found_read(found, row->body)) return false;
    if (!case_row_find(engine, row->case_id, CASE_ROW_RECORD, row->about.data, &about) || !own_record_of(engine, &about, record))
        return false;
    *secrecy = own_record_secrecy(engine, record);
    secrecy->tlp = MAX(secrecy->tlp, found->tlp);
    return true;
}

void alarm_rows_put(struct document_rows *out, struct engine *engine, const struct client *client,
                    const uint8_t case_id[static CASE_ID_BYTES]) {
    const struct alarm_rows *rows = alarm_rows_of(engine);
    struct alarm_found found;
    struct own_record record;
    struct secrecy secrecy;
    struct case_row row;
    for (size_t i = rows->count; i-- > 0 && out->count < ROWS_SHOWN_MAX;) {
        if (!case_row_at(engine, rows->numbers[i], &row) || memcmp(row.case_id, case_id, CASE_ID_BYTES) != 0) continue;
        if (!found_read(engine, &row, &found, &record, &secrecy) || !secrecy_shown(engine, &client->principal, &secrecy)) continue;
        document_row(out, KEY("agency", AGENCY(engine, found.agency_id)), KEY_TIME("ended", found.ended_ms),
                     KEY("found_ms", found.found_ms), KEY("record", record.item.id), KEY("title", TITLE_OF(&record.item)),
                     KEY("tlp", tlp_name(secrecy.tlp)));
    }
}

/* --- the index --- */

void alarm_rows_work(struct engine *engine) {
    struct alarm_rows *rows = alarm_rows_of(engine);
    struct case_row row;
    while (case_row_next(engine, nullptr, NOTE_ALARM, &rows->after, &row)) {
        if (rows->count == rows->capacity) {
            const size_t all = rows->count;
            rows->count = 0;
            for (size_t i = 0; i < all; i++)
                if (case_row_at(engine, rows->numbers[i], &row)) rows->numbers[rows->count++] = rows->numbers[i];
        }
        uint64_t *grown = array_room(rows->numbers, rows->count, &rows->capacity, sizeof *grown);
        if (!grown) {
            engine_fail(engine, "out of memory for the alarms of incidents");
            return;
        }
        rows->numbers = grown;
        grown[rows->count++] = rows->after;
    }
}

void alarm_rows_free(struct engine *engine) {
    free(alarm_rows_of(engine)->numbers);
    *alarm_rows_of(engine) = (struct alarm_rows){};
}

/* --- matters: one for each incident and member --- */

struct shared {
    struct {
        uint8_t case_id[CASE_ID_BYTES], agency_id[AGENCY_ID_BYTES];
    } pair;
    uint8_t record[CASE_KEY_BYTES];
    uint64_t found_ms;
    bool lasts;
    struct secrecy secrecy;
};

static int shared_compare(const void *one, const void *other) { return memcmp(one, other, offsetof(struct shared, found_ms)); }

/* Two communities may have found the same record. */
static void pair_tell(struct engine *engine, const struct matter_visitor *visitor, const struct shared *list, size_t count) {
    struct matter matter = {.once = true, .since_ms = UINT64_MAX};
    char name[CASE_NAME_BYTES_MAX + 3];
    unsigned long long values[2] = {};
    struct case_file file;
    for (size_t i = 0; i < count; i++) {
        const bool again = i > 0 && shared_compare(&list[i - 1], &list[i]) == 0;
        values[0] += !again;
        values[1] += list[i].lasts && !(again && list[i - 1].lasts);
        secrecy_join(&matter.source, list[i].secrecy);
        matter.since_ms = MIN(matter.since_ms, list[i].found_ms);
        matter.renewed_ms = MAX(matter.renewed_ms, list[i].found_ms);
    }
    if (!case_of_id(engine, list->pair.case_id, &file)) return;
    const bool lasts = values[1] > 0;
    case_name_quoted(name, file.name);
    memcpy(matter.agency_id, list->pair.agency_id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_HIT, "alarm-%016llx", (unsigned long long)(get_be64(file.id) ^ get_be64(matter.agency_id)));
    matter_cause(&matter,
                 !lasts           ? "alarm.ended"
                 : values[1] == 1 ? "alarm.shared.one"
                                  : "alarm.shared",
                 "%s %s incident with %llu value%s of %.*s", AGENCY(engine, matter.agency_id), lasts ? "has an open" : "had an",
                 values[lasts], values[lasts] == 1 ? "" : "s", (int)file.name.size, (const char *)file.name.data);
    matter_command(&matter, "comity case show %s", name);
    matter_subject(&matter, ABOUT_CASE, file.name, 0);
    visitor->visit(visitor->context, &matter);
}

void alarm_rows_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct alarm_rows *rows = alarm_rows_of(engine);
    SCOPED struct buf all = {};
    struct alarm_found found;
    struct own_record record;
    struct case_row row;
    for (size_t i = 0; i < rows->count; i++) {
        struct shared one = {};
        if (!case_row_at(engine, rows->numbers[i], &row) || !case_of_id(engine, row.case_id, &record.file)) continue;
        if (record.file.state != CASE_OPEN || !found_read(engine, &row, &found, &record, &one.secrecy)) continue;
        memcpy(one.pair.case_id, row.case_id, CASE_ID_BYTES);
        memcpy(one.pair.agency_id, found.agency_id, AGENCY_ID_BYTES);
        memcpy(one.record, row.about.data, CASE_KEY_BYTES);
        one.found_ms = found.found_ms;
        one.lasts = found.ended_ms == 0;
        struct secrecy paged = one.secrecy; /* a hook hears of it without the words */
        paged.closed &= ~SECRECY_INCIDENT;
        if (matter_sees(visitor, paged)) buf_put_raw(&all, &one, sizeof one);
    }
    const struct shared *list = (const void *)all.data;
    const size_t count = all.size / sizeof *list;
    if (count > 1) qsort(all.data, count, sizeof *list, shared_compare);
    for (size_t first = 0, at = 0; first < count; first = at) {
        while (at < count && memcmp(&list[first].pair, &list[at].pair, sizeof list->pair) == 0) at++;
        pair_tell(engine, visitor, list + first, at - first);
    }
}
