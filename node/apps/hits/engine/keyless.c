#include "node/apps/hits/engine/keyless.h"

#include "node/control/matter.h"
#include "node/engine/base/policy/nations.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/stix/value_kind.h"

#include <stdlib.h>

#define TURN_RECORDS 256
#define SHOWN_MAX    200

struct examining {
    const struct country *home;
    struct keyless_shown *shown; /* may be null */
    bool found;
};

void keyless_add(struct keyless_shown *out, const char *reason, struct bytes value, const char *why) {
    if (out->rows.count < SHOWN_MAX)
        document_row(&out->rows, KEY("reason", reason), KEY("value", value), KEY("why", why));
    else
        out->more++;
}

static void gap_note(struct examining *examining, const char *reason, struct bytes value, const char *why) {
    examining->found = true;
    if (examining->shown) keyless_add(examining->shown, reason, value, why);
}

static void particular_examine(void *context, const struct particular *particular) {
    struct examining *examining = context;
    const char *why = comparison_gap(particular, examining->home);
    SCOPED struct buf text = {0};
    if (!why) return;
    const char *reason = particular->kind == PARTICULAR_PERSON ? "person" : examining->home ? "too-long" : "no-country";
    particular_text(&text, particular);
    gap_note(examining, reason, bytes_of_buf(&text), why);
    if (examining->shown) examining->shown->rows.values.failed |= text.failed;
}

/* False: out of memory. */
static bool item_examine(struct examining *examining, const struct item *item) {
    if (item->observable_count == 1 && strcmp(value_kind_of(item->observables[0]), VALUE_KIND_HANDLE) == 0)
        gap_note(examining, VALUE_KIND_HANDLE, item->observables[0].value, KEYLESS_HANDLE);
    return particulars_of_item(item, particular_examine, examining);
}

/* --- in the background --- */

static void row_count(struct engine *engine, const struct case_row *row) {
    struct listed_case *listed = listed_case_of(engine, row->case_id);
    if (listed) listed->keyless++;
}

static void rows_count(struct engine *engine, struct keyless *keyless) {
    const struct listings *listings = listings_of(engine);
    struct case_row row;
    size_t kept = 0;
    for (size_t i = 0; i < listings->case_count; i++) listings->cases[i].keyless = 0;
    for (size_t i = 0; i < keyless->count; i++) {
        if (!case_row_at(engine, keyless->rows[i], &row)) continue;
        keyless->rows[kept++] = keyless->rows[i];
        row_count(engine, &row);
    }
    keyless->count = kept;
    keyless->serial = listings->serial;
    keyless->losses = cases_losses(engine);
}

/* False: out of memory. */
static bool row_examine(struct engine *engine, struct keyless *keyless, const struct case_row *row) {
    struct examining examining = {.home = keyless->home};
    struct item item;
    if (item_decode(&item, row->body) == OK && !item_examine(&examining, &item)) return false;
    if (!examining.found) return true;
    uint64_t *grown = array_room(keyless->rows, keyless->count, &keyless->capacity, sizeof *grown);
    if (!grown) return false;
    keyless->rows = grown;
    grown[keyless->count++] = keyless->after;
    row_count(engine, row);
    return true;
}

void keyless_work(struct engine *engine) {
    struct keyless *keyless = keyless_of(engine);
    const struct listings *listings = listings_of(engine);
    struct case_row row;
    size_t count = 0;
    if (listings->case_count == 0 || keyless->home != listings->home) keyless_free(engine);
    if (listings->case_count == 0) return;
    keyless->home = listings->home;
    if (keyless->serial != listings->serial || keyless->losses != cases_losses(engine)) rows_count(engine, keyless);
    for (; count < TURN_RECORDS && case_row_next(engine, NULL, CASE_ROW_RECORD, &keyless->after, &row); count++)
        if (!row_examine(engine, keyless, &row)) engine_fail(engine, "out of memory for listed cases");
    keyless->busy = count == TURN_RECORDS;
}

bool keyless_busy(const struct engine *engine) { return keyless_of(engine)->busy; }

void keyless_free(struct engine *engine) {
    free(keyless_of(engine)->rows);
    *keyless_of(engine) = (struct keyless){0};
}

/* --- for people --- */

/* The id has the number of records, so that acknowledging the matter does not cover further ones. */
void keyless_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct listings *listings = listings_of(engine);
    for (size_t i = 0; !keyless_busy(engine) && i < listings->case_count; i++) {
        const struct listed_case *listed = &listings->cases[i];
        struct matter matter = {.source = secrecy_unknown(), .once = true};
        char hex[9], name[CASE_NAME_BYTES_MAX + 3];
        struct case_file file;
        if (listed->keyless == 0 || !case_of_id(engine, listed->id, &file)) continue;
        matter.source.closed = SECRECY_OWN_RECORD;
        hex_encode(hex, bytes_of(listed->id, 4));
        case_name_quoted(name, file.name);
        matter_id(&matter, MATTER_DELIVERY, "uncompared-%s-%llu", hex, (unsigned long long)listed->keyless);
        matter_cause(&matter, "hit.keyless",
                     "hit/no-hit cannot compare a name or number in %llu of the records of the listed case %s: it lacks a date of "
                     "birth or a country, or is a chat handle",
                     (unsigned long long)listed->keyless, name);
        matter_command(&matter, "comity hit found %s", name);
        matter_subject(&matter, ABOUT_CASE, file.name, 0);
        visitor->visit(visitor->context, &matter);
    }
}

static bool record_seen(struct engine *engine, const struct principal *principal, const struct case_row *row,
                        struct own_record *out) {
    if (!own_record_of(engine, row, out)) return false;
    const struct secrecy secrecy = own_record_secrecy(engine, out);
    return secrecy_shown(engine, principal, &secrecy);
}

void keyless_show(struct keyless_shown *out, struct engine *engine, const struct principal *principal,
                  const uint8_t case_id[static CASE_ID_BYTES]) {
    const struct keyless *keyless = keyless_of(engine);
    struct examining examining = {.home = nations_country(engine, engine->agency_id), .shown = out};
    const bool current = keyless->home == examining.home;
    struct own_record record;
    struct case_row row;
    size_t known = 0, read = 0;
    for (uint64_t after = 0; case_row_next(engine, case_id, CASE_ROW_RECORD, &after, &row);) {
        while (known < keyless->count && keyless->rows[known] < after) known++;
        if (out->asked_ms != 0 && row.changed_ms > out->asked_ms) continue;
        const bool examined = current && after <= keyless->after;
        if ((examined && (known == keyless->count || keyless->rows[known] != after)) ||
            !record_seen(engine, principal, &row, &record))
            continue;
        if (examined ? out->rows.count == SHOWN_MAX : ++read > KEYLESS_READ_MAX)
            out->more++;
        else
            out->rows.values.failed |= !item_examine(&examining, &record.item);
    }
}
