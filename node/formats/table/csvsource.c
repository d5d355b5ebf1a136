#include "gossip/codec/pack.h"
#include "node/formats/table/csvsource.h"

#include "crypto/units.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/zone_words.h"
#include "node/formats/text/percent.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/table/csvseen.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/table/victims.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/valueset.h"
#include "node/formats/text/advice.h"
#include "node/formats/values/cve.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define SHOWN_BYTES_MAX       60
#define DESCRIPTION_BYTES_MAX 4096
#define LABEL_BYTES_MAX       256
#define DECIDE                "; decide with --column %zu=removed or --column %zu=none"

bool csvsource_refuse(struct csvsource *reader, size_t field, struct bytes cell, const char *why) {
    char name[EXCERPT_BYTES(SHOWN_BYTES_MAX)], text[EXCERPT_BYTES(SHOWN_BYTES_MAX)];
    (void)excerpt(name, SHOWN_BYTES_MAX, reader->table->columns[field].name);
    if (name[0] == 0) snprintf(name, sizeof name, "%zu", field + 1);
    snprintf(reader->reason, sizeof reader->reason, "column %s: \"%s\": %s", name, excerpt(text, SHOWN_BYTES_MAX, cell), why);
    return false;
}

struct intake_place csvsource_place(const struct csvsource *reader, struct intake_place place) {
    if (reader->victim && !reader->spared) return victims_place(place);
    if (reader->other_kind) return intake_other_kind(place);
    if (reader->retracted) place = intake_retracted(place);
    if (reader->held) place.sound = reader->held;
    return place;
}

static bool refuse_use(struct csvsource *reader, enum column_use use, struct bytes cell, const char *why) {
    return csvsource_refuse(reader, (size_t)reader->fields[use], cell, why);
}

static void url_part_add(struct csvsource *reader, size_t field) {
    const struct table_column *column = &reader->table->columns[field];
    char folded[32];
    if (column->column.use != COLUMN_LEFT_OUT || column->by == TABLE_BY_OPERATOR) return;
    if (!fold(folded, sizeof folded, column->name, true)) return;
    if (fold_find(folded, "scheme") || fold_find(folded, "protocol")) reader->scheme = (int)field;
    if (fold_find(folded, "port") && !fold_find(folded, "src") && !fold_find(folded, "source")) reader->port = (int)field;
    if (fold_find(folded, "query")) reader->query = (int)field;
}

void csvsource_init(struct csvsource *reader, const struct intake_options *options, const struct table *table,
                    struct arena *names) {
    *reader = (struct csvsource){
        .options = options, .table = table, .tlp = -1, .scheme = -1, .port = -1, .query = -1, .hostile = KINDS_ANY};
    for (size_t i = 0; i < COLUMN_USE_COUNT; i++) reader->fields[i] = -1;
    victims_judge(&reader->judge, table);
    for (size_t i = 0; i < table->count; i++) {
        const struct table_column *column = &table->columns[i];
        char folded[8];
        reader->fields[column->column.use] = (int)i;
        if (column->some_dates && column->column.use == COLUMN_LEFT_OUT && column->by != TABLE_BY_OPERATOR) {
            char name[AFFECTED_KEY_BYTES];
            (void)fold(name, sizeof name, column->name, true);
            reader->dated[i] = !judgement_other_dates(name);
        }
        url_part_add(reader, i);
        if (column->column.use == COLUMN_MARKING) {
            csvmarks_column(&reader->marks, i, column->name, column->by == TABLE_BY_CELLS ? SCHEME_NAME_TAGS : SCHEME_NAME_LEVEL,
                            names);
            if (column->by == TABLE_BY_FORMAT) reader->marks.columns[reader->marks.count - 1].fit = &table->fit;
            if (column->by == TABLE_BY_FORMAT) continue;
            if (fold(folded, sizeof folded, column->name, false) && strcmp(folded, "tlp") == 0) reader->tlp = (int)i;
        }
        if (column->column.use != COLUMN_VALUE) continue;
        bool typed = column->column.kinds == KINDS_ANY || column->column.kinds == KINDS_PLACE;
        reader->values[reader->value_count++] = (struct csvsource_column){i, column->column.kinds, typed};
    }
}

void csvsource_free(struct csvsource *reader) { arena_free(&reader->arena); }

bool csvsource_reads(const struct csvsource *reader, size_t field) {
    const struct table_column *column = &reader->table->columns[field];
    const bool url_part = (int)field == reader->scheme || (int)field == reader->port || (int)field == reader->query;
    if (column->column.use == COLUMN_MARKING) return column->by != TABLE_BY_CELLS;
    return column->column.use != COLUMN_LEFT_OUT || (url_part && reader->fields[COLUMN_PATH] >= 0);
}

bool csvsource_needs_value(const struct csvsource *reader) {
    return reader->fields[COLUMN_PERSON] >= 0 ? reader->value_count == 0 || intake_personal(reader->options)
                                              : reader->value_count == 1 && reader->values[0].kinds == KINDS_ANY;
}

static struct bytes cell_of(const struct csvsource *reader, const struct csvrow *row, enum column_use use) {
    return reader->fields[use] < 0 ? bytes_of(NULL, 0) : csvrow_field(row, (size_t)reader->fields[use]);
}

/* --- properties of the whole row --- */

static bool among(struct bytes text, const char *phrases) {
    char folded[32];
    return fold(folded, sizeof folded, text, false) && fold_among(phrases, folded);
}

/* Converts a confidence that is given as the word "low", "medium" or "high", also in other languages, to its number on STIX 2.1's
   scale "None / Low / Med / High": 15, 50 or 85. False for any other text. */
static bool confidence_word(struct bytes text, int *out) {
    static const char low[] = "low|niedrig|gering|faible|bajo|baja|baixo|baixa|basso|bassa|laag";
    static const char medium[] = "med|medium|moderate|mittel|moyen|moyenne|medio|media|médio|média|middel|gemiddeld";
    static const char high[] = "high|hoch|élevé|élevée|elevé|alto|alta|hoog";
    *out = among(text, low) ? 15 : among(text, medium) ? 50 : among(text, high) ? 85 : -1;
    return *out > 0;
}

/* Parses a confidence in any way that a spreadsheet shows a whole number: "80", "80.0", "80,00", "80 %", "8.0E+01". */
static bool confidence_read(struct bytes text, int *out) {
    char number[16];
    unsigned value;
    if (text.size == 2 && text.data[0] >= '1' && text.data[0] <= '9' && text.data[1] >= '0' && text.data[1] <= '9') {
        *out = (text.data[0] - '0') * 10 + text.data[1] - '0'; /* fast path for the usual two digits */
        return true;
    }
    if (text.size > 0 && text.data[text.size - 1] == '%') text = blanks_off(bytes_of(text.data, text.size - 1));
    if (text.size > 0 && (text.data[0] < '0' || text.data[0] > '9')) return confidence_word(text, out);
    if (text.size == 0 || text.size >= sizeof number) return false;
    for (size_t i = 0; i < text.size; i++) number[i] = text.data[i] == ',' ? '.' : (char)text.data[i];
    if (!percent_read(&value, bytes_of(number, text.size))) return false;
    *out = (int)value;
    return true;
}

/* Reads MISP's to_ids flag: whether the value is for alerting. An empty cell leaves it unset. */
static bool to_ids_read(struct csvsource *reader, struct bytes cell, struct generate_source *source) {
    if (cell.size == 0) return true;
    source->told = among(cell, "0|0 0|false|no|n");
    source->to_ids_known = source->told || among(cell, "1|1 0|true|yes|y");
    return source->to_ids_known || refuse_use(reader, COLUMN_TO_IDS, cell, "is neither 0 nor 1");
}

/* Refuses a row that this column calls no indicator. */
static bool status_refuse(struct csvsource *reader, size_t field, struct bytes cell) {
    char why[CSVSOURCE_REASON_BYTES] = "the table says that this row is no indicator";
    const enum column_use use = reader->table->columns[field].column.use;
    if (use == COLUMN_ACTION) return csvsource_refuse(reader, field, cell, "the table allows the value, so it is not an indicator");
    if (use != COLUMN_MARKING && use != COLUMN_LABELS) /* without the column, labels would be lost */
        snprintf(why, sizeof why, ADVISED("the table says that this row is no indicator", "; --column %zu=none disregards that"),
                 field + 1);
    return csvsource_refuse(reader, field, cell, why);
}

/* Holds a row back of which it is not known whether it still holds. */
static bool doubts_read(struct csvsource *reader, const struct bytes *cells) {
    char why[CSVSOURCE_REASON_BYTES], shown[EXCERPT_BYTES(SHOWN_BYTES_MAX)];
    for (size_t i = 0; i < reader->table->count; i++) {
        const struct table_column *column = &reader->table->columns[i];
        if (column->column.use == COLUMN_STATUS && cells[i].size > 1 && cells[i].data[0] == '=')
            return csvsource_refuse(reader, i, cells[i],
                                    "it is not known whether this row holds: open the workbook, and save it again");
        if (!reader->dated[i] || cells[i].size == 0 || date_parse(&(uint64_t){0}, cells[i], DATE_ORDER_UNKNOWN) == DATE_NONE)
            continue;
        snprintf(why, sizeof why, ADVISED("this may say that the row was removed", DECIDE), i + 1, i + 1);
        snprintf(reader->held_reason, sizeof reader->held_reason,
                 ADVISED("rows with a date in column %zu \"%.48s\", which may say that they were removed", DECIDE), i + 1,
                 excerpt(shown, 40, column->name), i + 1, i + 1);
        reader->held = reader->held_reason;
        return csvsource_refuse(reader, i, cells[i], why);
    }
    return true;
}

static bool labels_read(struct csvsource *reader, struct bytes cell, struct generate_source *source) {
    for (struct bytes rest = cell; rest.size > 0 && !tablecells_empty(cell);) {
        const struct bytes label = blanks_part_take(&rest, ",;|");
        if (label.size == 0) continue;
        if (source->label_count == GENERATE_LABELS_MAX || label.size > LABEL_BYTES_MAX)
            return refuse_use(reader, COLUMN_LABELS, cell, "more than 32 labels, or one longer than 256 bytes");
        source->labels[source->label_count++] = label;
    }
    return true;
}

/* True for a spreadsheet's date serial number. 47879 is 2031-01-31 in most spreadsheets, but another day in some. */
static bool day_number(struct bytes cell) {
    size_t digits = 0;
    while (digits < cell.size && cell.data[digits] >= '0' && cell.data[digits] <= '9') digits++;
    return digits == 5 && (cell.size == digits || cell.data[digits] == '.');
}

static bool until_read(struct csvsource *reader, struct bytes cell, struct generate_source *source) {
    if (cell.size == 0 || tablecells_empty(cell)) return true;
    const struct zone zone = zone_words_heading(reader->table->columns[reader->fields[COLUMN_VALID_UNTIL]].name);
    struct date_told told;
    switch (date_read(&told, cell, reader->table->dates, &zone)) {
    case DATE_NONE:
        return refuse_use(reader, COLUMN_VALID_UNTIL, cell,
                          day_number(cell)
                              ? "is a spreadsheet date serial number: format the column as dates there, and save the table again"
                              : "is not a valid UTC timestamp (YYYY-MM-DDThh:mm:ssZ), nor a recognised date");
    case DATE_UNCLEAR:
        return refuse_use(reader, COLUMN_VALID_UNTIL, cell,
                          ADVISED("could be two dates", "; say which with --dates day-first or --dates month-first"));
    case DATE_GOOD: break;
    }
    source->valid_until_ms = told.ms + (told.timed ? 0 : DAY_MS); /* an end includes its day */
    reader->retracted = source->valid_until_ms <= reader->options->now_ms;
    return !reader->retracted || refuse_use(reader, COLUMN_VALID_UNTIL, cell, "has passed already");
}

static bool label_known(struct bytes tlp) {
    struct marks marks = {0};
    enum tlp label = TLP_NONE;
    return scheme_value(SCHEME_NAME_TLP, tlp, &marks, &label) != SCHEME_UNKNOWN;
}

/* A remark that begins with a label classifies its row: "TLP:RED, for us alone". */
static void remark_read(struct bytes text, struct generate_source *source) {
    struct marks marks = {0};
    size_t size = 0;
    if (text.size < 4 || strncasecmp((const char *)text.data, "tlp:", 4) != 0) return;
    while (size < text.size && text.data[size] != 0 && !strchr(" ,;.", text.data[size])) size++;
    /* the result is ignored: if the remark's first word is not a label after all, the row's label stays as it is */
    (void)!scheme_tag(bytes_of(text.data, size), &marks, &source->tlp);
}

/* A victim's row is refused, unless something else of it is to be published. */
static bool victim_read(struct csvsource *reader, size_t field) {
    reader->victim = true;
    reader->spared = reader->fields[COLUMN_PERSON] >= 0;
    for (size_t i = 0; i < reader->value_count; i++) reader->spared |= victims_meant(reader->table, reader->values[i].field);
    victims_reason(reader->reason, reader->table, field);
    return reader->spared;
}

static bool seen_read(struct csvsource *reader, const struct csvrow *row, struct generate_source *source) {
    const size_t field = csvseen_read(reader->table, row, source);
    return field == reader->table->count ||
           csvsource_refuse(
               reader, field, csvrow_field(row, field),
               ADVISED("is no clear time for the observation", "; see --dates, or leave the column out with --column NAME=none"));
}

/* A date in the column of the fix is the day since which there is a patch. */
static bool flaw_take(struct csvsource *reader, const struct csvrow *row, struct flaw *flaw) {
    const struct bytes since = cell_of(reader, row, COLUMN_EXPLOITED), fix = cell_of(reader, row, COLUMN_FIX);
    if (since.size > 0 && !tablecells_empty(since) && date_parse(&flaw->exploited_ms, since, reader->table->dates) != DATE_GOOD)
        return refuse_use(reader, COLUMN_EXPLOITED, since, "is no clear date, such as 2027-01-31");
    if (fix.size == 0 || tablecells_empty(fix)) return true;
    if (!pack_utf8_valid(fix)) return refuse_use(reader, COLUMN_FIX, fix, "is not UTF-8");
    if (date_parse(&flaw->patched_ms, fix, reader->table->dates) != DATE_GOOD) {
        flaw->patched_ms = 0;
        flaw->fix = fix;
    }
    return true;
}

bool csvsource_row(struct csvsource *reader, const struct csvrow *row, const char *objection, struct generate_source *source) {
    struct bytes tlp = reader->tlp < 0 ? bytes_of(NULL, 0) : csvrow_field(row, (size_t)reader->tlp);
    struct bytes confidence = cell_of(reader, row, COLUMN_CONFIDENCE), cells[CSV_COLUMNS_MAX];
    arena_reset(&reader->arena);
    reader->retracted = reader->other_kind = false;
    reader->held = NULL;
    reader->disowned = false;
    reader->victim = reader->spared = false;
    reader->hostile = KINDS_ANY;
    if (!to_ids_read(reader, cell_of(reader, row, COLUMN_TO_IDS), source)) return false;
    for (size_t i = 0; i < reader->table->count; i++) cells[i] = csvrow_field(row, i);
    const struct rowjudge_said said = rowjudge_row(&reader->judge, &reader->table->fit, cells);
    if (!source->told) reader->hostile = victims_hostile(reader->table, row, said.hostile); /* nobody blocks an observation */
    if (!source->told && said.judgement == JUDGED_AFFECTED && !victim_read(reader, said.field)) return false;
    if (objection) snprintf(reader->reason, sizeof reader->reason, "%s", objection);
    reader->disowned = objection || said.judgement == JUDGED_HARMLESS;
    reader->retracted = objection || (said.judgement > JUDGED_AFFECTED && !status_refuse(reader, said.field, cells[said.field])) ||
                        !doubts_read(reader, cells);
    if (reader->retracted) return false;
    csvmarks_read(&reader->marks, row, &reader->arena, source);
    if (tlp.size > 0 && !reader->options->unsure && !label_known(tlp))
        return csvsource_refuse(reader, (size_t)reader->tlp, tlp, "is not one of clear, green, amber, amber+strict, red");
    if (!until_read(reader, cell_of(reader, row, COLUMN_VALID_UNTIL), source) || !seen_read(reader, row, source)) return false;
    if (confidence.size > 0 && !tablecells_empty(confidence) && !confidence_read(confidence, &source->confidence))
        return refuse_use(
            reader, COLUMN_CONFIDENCE, confidence,
            ADVISED("is not a whole number from 0 to 100", "; --column NAME=none takes the rows without this column"));
    source->description = cell_of(reader, row, COLUMN_DESCRIPTION);
    if (source->description.size > DESCRIPTION_BYTES_MAX)
        return refuse_use(reader, COLUMN_DESCRIPTION, source->description, "is longer than 4096 bytes");
    if (!flaw_take(reader, row, &source->flaw)) return false;
    remark_read(source->description, source);
    return labels_read(reader, cell_of(reader, row, COLUMN_LABELS), source);
}

/* --- the row's values --- */

static enum observable_kind single(unsigned kinds) {
    return (kinds & (kinds - 1)) == 0 ? (enum observable_kind)__builtin_ctz(kinds) : OBSERVABLE_TEXT;
}

/* Reads a range such as "192.0.2.16-31" as several networks. False if it is not a range, or if *reason says why it is invalid. */
static bool range_read(struct csvsource *reader, struct bytes cell, struct csvsource_values *out, const char **reason) {
    struct observable networks[READING_NETWORKS_MAX];
    const char *why = NULL;
    size_t count = reading_networks(networks, cell, &reader->arena, &why);
    for (size_t i = 0; i < count && out->count < READING_NETWORKS_MAX; i++)
        out->list[out->count++] = (struct reading){.value = networks[i]};
    if (why) *reason = why;
    return count > 0;
}

/* True if a column of these `kinds` accepts the value. An IPv4-mapped address is accepted as IPv6, as written, and as IPv4, which
   it really is. A value that is recognisably a TLS fingerprint is accepted in a column of hashes. */
static bool accepted(unsigned kinds, const struct reading *reading) {
    if (reading->print != TLSPRINT_NONE) return (kinds & KINDS_HASH) != 0;
    return (kinds_accepted(kinds) & (KINDS_OF(reading->value.kind) | KINDS_OF(reading->written.kind))) != 0;
}

/* Reads a cell with several values, such as "a@one.example; b@two.example". All of them must be of these kinds. */
static bool several_read(struct csvsource *reader, struct bytes cell, unsigned kinds, struct csvsource_values *out) {
    struct reading *list = out->list + out->count;
    const size_t count = reading_several(list, READING_NETWORKS_MAX - out->count, READING_PUBLISH, cell, &reader->arena);
    for (size_t i = 0; i < count; i++) {
        if (!accepted(kinds, &list[i])) return false;
        /* Refuse a cell that mixes kinds, such as a hash and its file's name. Only different kinds of hash, or IPv4 and IPv6 in a
           column of addresses, may share a cell. */
        const unsigned both = KINDS_OF(list[i].value.kind) | KINDS_OF(list[0].value.kind);
        if (single(both) == OBSERVABLE_TEXT && (both & ~KINDS_HASH) && (kinds & KINDS_ADDRESS) != kinds) return false;
    }
    out->count += count;
    return count > 0;
}

static bool cves_read(struct csvsource *reader, size_t field, struct bytes cell, struct csvsource_values *out) {
    uint8_t room[CVE_BYTES_MAX];
    if (!cve_only(cell)) return csvsource_refuse(reader, field, cell, "is no CVE number, such as CVE-2024-3400");
    for (struct bytes rest = cell, number; (number = cve_next(room, &rest)).size > 0;) {
        if (out->count == READING_NETWORKS_MAX) return csvsource_refuse(reader, field, cell, "more values than one cell may have");
        out->list[out->count++] = (struct reading){.value = {OBSERVABLE_TEXT, arena_copy(&reader->arena, number)}};
    }
    return true;
}

/* Reads a cell whose values must be of these `kinds`. A cell gives one value, unless it is an address range or a list. */
static bool value_read(struct csvsource *reader, size_t field, struct bytes cell, unsigned kinds, struct csvsource_values *out) {
    if (out->count == READING_NETWORKS_MAX) return csvsource_refuse(reader, field, cell, "more values than one cell may have");
    struct reading *reading = &out->list[out->count];
    struct observable ignored;
    const char *reason = NULL;
    char none[96];
    if (kinds_print(kinds) != TLSPRINT_NONE) {
        if (reading_fingerprint(reading, kinds_print(kinds), cell, &reader->arena, &reason) != OK)
            return csvsource_refuse(reader, field, cell, reason);
        out->count++;
        return true;
    }
    if (kinds == KINDS_CVE || ((kinds == KINDS_ANY || (kinds & KINDS_CVE)) && cve_only(cell)))
        return cves_read(reader, field, cell, out);
    enum err err = reading_value(reading, single(kinds), READING_PUBLISH, cell, &reader->arena, &reason);
    if (err == OK && accepted(kinds, reading)) {
        out->count++;
        return true;
    }
    if ((kinds & KINDS_ADDRESS) && err != OK && range_read(reader, cell, out, &reason)) return true;
    if (err != OK && several_read(reader, cell, kinds, out)) return true;
    if (err == OK &&
        (single(kinds) == OBSERVABLE_TEXT || observable_normalise(&ignored, single(kinds), cell, &reader->arena, &reason) == OK)) {
        snprintf(none, sizeof none, "is not one of %s", kindwords_text(kinds));
        reason = none;
    }
    reader->garbled = err != OK;
    return csvsource_refuse(reader, field, cell, reason);
}

/* Finds the kinds of value that a cell of the type column names, like kindwords_type but with a cache: a table has few types and
   many rows. */
static enum kindwords_said type_read(struct csvsource *reader, struct bytes type, unsigned *kinds) {
    struct csvsource_type *known = &reader->types[(type.size + type.data[0] + type.data[type.size - 1]) % CSVSOURCE_TYPES];
    if (type.size > sizeof known->text) return kindwords_type(type, kinds);
    if (known->size != type.size || memcmp(known->text, type.data, type.size) != 0) {
        known->said = kindwords_type(type, &known->kinds);
        known->size = type.size;
        memcpy(known->text, type.data, type.size);
    }
    *kinds = known->kinds;
    return known->said;
}

/* Joins an address with a prefix length or range end from another column: "24", "255.255.255.0", "192.0.2.31". */
static struct bytes network(struct csvsource *reader, const struct csvrow *row, struct bytes cell) {
    struct bytes prefix = cell_of(reader, row, COLUMN_PREFIX), end = cell_of(reader, row, COLUMN_END);
    bool mask = prefix.size > 0 && memchr(prefix.data, '.', prefix.size);
    struct bytes more = prefix.size > 0 ? prefix : end;
    if (more.size == 0 || memchr(cell.data, '/', cell.size) || bytes_equal(cell, more)) return cell;
    uint8_t *joined = arena_take(&reader->arena, cell.size + 1 + more.size);
    if (!joined) return cell;
    memcpy(joined, cell.data, cell.size);
    joined[cell.size] = mask ? ' ' : prefix.size > 0 ? '/' : '-';
    memcpy(joined + cell.size + 1, more.data, more.size);
    return bytes_of(joined, cell.size + 1 + more.size);
}

static struct bytes part_of(const struct csvrow *row, int field) {
    const struct bytes cell = field < 0 ? bytes_of(NULL, 0) : csvrow_field(row, (size_t)field);
    return tablecells_empty(cell) ? bytes_of(NULL, 0) : cell;
}

/* If the row has a path, each of the hosts in `out` becomes the URL of that page. */
static bool pages_read(struct csvsource *reader, const struct csvrow *row, struct csvsource_values *out) {
    const struct bytes path = cell_of(reader, row, COLUMN_PATH), query = part_of(row, reader->query);
    if (tablecells_empty(path) && !bytes_equal_text(path, "/")) return true;
    for (struct reading *host = out->list; host < out->list + out->count; host++) {
        const struct bytes port = host->port.size > 0 ? host->port : part_of(row, reader->port);
        const bool six = host->value.kind == OBSERVABLE_IPV6;
        const char *reason = "out of memory";
        struct buf url = {0};
        if (host->value.kind != OBSERVABLE_DOMAIN && host->value.kind != OBSERVABLE_IPV4 && !six) continue;
        buf_put_text(&url,
                     among(part_of(row, reader->scheme), "https|hxxps") || bytes_equal_text(port, "443") ? "https://" : "http://");
        if (six) buf_put_u8(&url, '[');
        observable_text(&url, host->value);
        if (six) buf_put_u8(&url, ']');
        if (port.size > 0) buf_put_u8(&url, ':');
        buf_put(&url, port);
        if (path.data[0] != '/') buf_put_u8(&url, '/');
        buf_put(&url, path);
        if (query.size > 0 && query.data[0] != '?') buf_put_u8(&url, '?');
        buf_put(&url, query);
        const struct bytes text = arena_copy(&reader->arena, bytes_of_buf(&url));
        const bool good = !url.failed && reading_value(host, OBSERVABLE_URL, READING_PUBLISH, text, &reader->arena, &reason) == OK;
        buf_free(&url);
        if (!good) return refuse_use(reader, COLUMN_PATH, path, reason);
    }
    return true;
}

/* Converts a value of Zeek's type Intel::URL to a URL. Zeek writes the URL with its percent escapes decoded, and an escape such as
   \x20 for a byte that its file cannot hold. */
static struct bytes zeek_url(struct csvsource *reader, struct bytes cell) {
    uint8_t *out = arena_take(&reader->arena, 3 * cell.size);
    size_t size = 0;
    if (!out) return cell;
    for (size_t i = 0; i < cell.size; i++) {
        uint8_t c = cell.data[i];
        if (c == '\\' && i + 3 < cell.size && cell.data[i + 1] == 'x' && hex_digit_value(cell.data[i + 2]) >= 0 &&
            hex_digit_value(cell.data[i + 3]) >= 0) {
            c = (uint8_t)(hex_digit_value(cell.data[i + 2]) * 16 + hex_digit_value(cell.data[i + 3]));
            i += 3;
        }
        bool plain = c > ' ' && c < 0x7f && c != '%' && c != '"';
        if (plain) out[size++] = c;
        if (plain) continue;
        out[size++] = '%';
        out[size++] = (uint8_t) "0123456789ABCDEF"[c >> 4];
        out[size++] = (uint8_t) "0123456789ABCDEF"[c & 15];
    }
    return bytes_of(out, size);
}

/* Reads MISP's composite values, such as type "filename|sha256" with "x.exe|...": each part has its own type. */
static enum csvsource_said parts_read(struct csvsource *reader, size_t field, struct bytes type, struct bytes cell,
                                      struct csvsource_values *out) {
    struct bytes types = type;
    while (types.size > 0 && cell.size > 0) {
        struct bytes word = blanks_off(fields_split(&types, '|')), part = blanks_off(fields_split(&cell, '|'));
        unsigned kinds;
        if (kindwords_type(word, &kinds) != KINDWORDS_KINDS) continue;
        if (!value_read(reader, field, part, kinds, out)) return CSVSOURCE_REFUSED;
    }
    if (out->count > 0) return CSVSOURCE_VALUES;
    reader->other_kind = true;
    refuse_use(reader, COLUMN_TYPE, type, "no part of it is ipv4, ipv6, domain, url, email, md5, sha1, sha256 or sha512");
    return CSVSOURCE_REFUSED;
}

/* In a table of fields and values ("File name | a.zip", "JA3 | e7d7..."), the cell that says what the value is; else empty. */
static struct bytes label_of(const struct csvsource *reader, const struct csvrow *row, const struct csvsource_column *column) {
    const struct table_column *columns = reader->table->columns;
    const bool labelled = column->field == 1 && column->kinds == KINDS_ANY && reader->fields[COLUMN_TYPE] < 0 &&
                          columns[0].column.use == COLUMN_LEFT_OUT && columns[1].by != TABLE_BY_OPERATOR;
    const struct bytes label = labelled ? csvrow_field(row, 0) : bytes_of(NULL, 0);
    return label.size > 0 && label.data[0] > '9' ? label : bytes_of(NULL, 0); /* dates and numbers say nothing */
}

/* False if the row's label or the table's heading shows that the cell holds a reference, a file's name or something harmless. */
static bool indicates(struct csvsource *reader, const struct csvsource_column *column, struct bytes label, struct bytes cell,
                      struct observable value) {
    char why[160];
    enum prose_heading section = prose_heading(label);
    if (section == PROSE_NO_HEADING || section == PROSE_OTHER) section = reader->section;
    if (section == PROSE_NO_HEADING || section == PROSE_OTHER || (section == PROSE_FILES && column->kinds != KINDS_ANY))
        return true;
    if (reader->table->columns[column->field].by == TABLE_BY_OPERATOR) return true;
    const char *reason = prose_aside(section, value, !bytes_equal(observable_refang(cell, &reader->arena), cell));
    if (!reason) return true;
    *(section == PROSE_HARMLESS ? &reader->retracted : &reader->other_kind) = true;
    snprintf(why, sizeof why, ADVISED("%s", " or say --column %zu=value"), reason, column->field + 1);
    return csvsource_refuse(reader, column->field, cell, why);
}

enum csvsource_said csvsource_values(struct csvsource *reader, const struct csvrow *row, size_t index,
                                     struct csvsource_values *out) {
    const struct csvsource_column *column = &reader->values[index];
    struct bytes cell = csvrow_field(row, column->field), type = cell_of(reader, row, COLUMN_TYPE);
    unsigned kinds = column->kinds, said;
    out->count = 0;
    reader->garbled = reader->retracted = reader->other_kind = false;
    if (tablecells_empty(cell) || (reader->spared && !victims_meant(reader->table, column->field))) return CSVSOURCE_NOTHING;
    if (victims_spares(reader->table, row, column->field, reader->hostile)) return CSVSOURCE_NOTHING;
    if (column->typed && type.size > 0) {
        const uint8_t *bar = memchr(cell.data, '|', cell.size);
        if (bar && memchr(type.data, '|', type.size)) return parts_read(reader, column->field, type, cell, out);
        const enum kindwords_said kind = type_read(reader, type, &said);
        if (kind != KINDWORDS_KINDS) {
            reader->other_kind = true;
            refuse_use(reader, COLUMN_TYPE, type,
                       kind == KINDWORDS_OTHER
                           ? "is not one of ipv4, ipv6, domain, url, email, md5, sha1, sha256, sha512, cve; publish "
                             "such values as STIX, or in a MISP event"
                           : "is not one of ipv4, ipv6, domain, url, email, md5, sha1, sha256, sha512, cve");
            return CSVSOURCE_REFUSED;
        }
        if (said & kinds) kinds &= said;
        if (said == KINDS_CVE || (kinds_print(said) && (kinds & KINDS_HASH))) kinds = said;
        if (bytes_equal_text(type, "Intel::URL")) cell = zeek_url(reader, cell);
    }
    if (kinds & KINDS_ADDRESS) cell = network(reader, row, cell);
    const struct bytes label = label_of(reader, row, column);
    if (!value_read(reader, column->field, cell, kinds, out) || !pages_read(reader, row, out)) return CSVSOURCE_REFUSED;
    const struct observable first = out->list->value;
    /* A footer's word, such as "Total", is a valid name in the DNS. */
    if (first.kind == OBSERVABLE_DOMAIN && type.size == 0 && !memchr(first.value.data, '.', first.value.size)) {
        reader->garbled = true;
        csvsource_refuse(reader, column->field, cell, "is a single word, and no domain");
        return CSVSOURCE_REFUSED;
    }
    const bool hash = out->count == 1 && (KINDS_OF(out->list->value.kind) & KINDS_HASH);
    const enum tlsprint print = hash ? prose_fingerprint(label) : TLSPRINT_NONE;
    if (print != TLSPRINT_NONE) {
        out->count = 0;
        if (!value_read(reader, column->field, cell, KINDS_PRINT(print), out)) return CSVSOURCE_REFUSED;
    }
    return indicates(reader, column, label, cell, out->list->value) ? CSVSOURCE_VALUES : CSVSOURCE_REFUSED;
}

bool csvsource_context(struct csvsource *reader, const struct csvrow *row, size_t index, struct observable value) {
    const bool address = value.kind == OBSERVABLE_IPV4 || value.kind == OBSERVABLE_IPV6;
    if (!address && value.kind != OBSERVABLE_DOMAIN) return false;
    if (reader->table->columns[reader->values[index].field].by == TABLE_BY_OPERATOR) return false;
    if (reader->table->fit.known && !(reader->hostile & KINDS_OF(OBSERVABLE_URL))) return false;
    for (size_t i = 0; i < reader->value_count; i++) {
        const struct csvsource_column *column = &reader->values[i];
        struct reading url, host;
        const char *ignored;
        if (i == index || !(column->kinds & KINDS_OF(OBSERVABLE_URL))) continue;
        if (reading_value(&url, single(column->kinds), READING_PUBLISH, csvrow_field(row, column->field), &reader->arena,
                          &ignored) != OK ||
            url.value.kind != OBSERVABLE_URL ||
            reading_value(&host, OBSERVABLE_TEXT, READING_SEARCH, valueset_url_host(url.value.value), &reader->arena, &ignored) !=
                OK)
            continue;
        const struct bytes name = host.value.value;
        if (host.value.kind != value.kind || name.size < value.value.size) continue;
        const size_t front = name.size - value.value.size;
        if (memcmp(name.data + front, value.value.data, value.value.size) == 0 && (front == 0 || name.data[front - 1] == '.'))
            return true;
    }
    return false;
}
