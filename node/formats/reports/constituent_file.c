#include "node/formats/reports/constituent_file.h"

#include "gossip/codec/pack.h"
#include "node/base/texts.h"
#include "node/formats/affected/constituent.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/fold.h"

#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

/* Beside a column of e-mail addresses, one that is only called "contact" has persons' names. */
enum { PERSON = FIELD_COUNT, NONE, UNKNOWN };

static const char *const KINDS[] = {"name", "networks", "asns", "domains", "sector", "contact", "language", NULL, "none"};
static const char *const WORDS[] = {
    [FIELD_NAME] = "name constituent organisation organization org institution einrichtung",
    [FIELD_NETWORKS] = ("network networks net netblock netblocks prefix prefixes cidr cidrs range ranges subnet subnets ip ips "
                        "ipv4 ipv6 netz netze netzwerk netzwerke"),
    [FIELD_ASNS] = "as asn asns",
    [FIELD_DOMAINS] = "domain domains fqdn fqdns domäne domänen",
    [FIELD_SECTOR] = "sector industry sektor branche",
    [FIELD_CONTACT] = "mail email emails mails",
    [FIELD_LANGUAGE] = "language lang sprache",
    [PERSON] = "contact contacts kontakt abuse"};
static const char FILLERS[] = "e number numbers nummer nummern address addresses adresse adressen";

struct place {
    uint64_t key, index;
};

struct reading {
    struct constituent_file *file;
    struct row_reader reader;
    unsigned roles[CSV_COLUMNS_MAX];
};

static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    struct constituent_file *file = ((struct reading *)context)->file;
    if (file->problem[0]) return;
    file->place = *place;
    snprintf(file->problem, sizeof file->problem, "%s", reason);
}

static enum err refuse(struct reading *reading, const struct table_row *row, const char *problem) {
    on_skip(reading, &row->place, problem);
    return ERR_SYNTAX;
}

/* --- the header --- */

/* "Contact e-mail" and "organisation name" have a role, and "AS name" has none. */
static unsigned role_named(struct bytes name) {
    char words[96], *rest;
    unsigned role = UNKNOWN;
    if (!fold(words, sizeof words, name, false)) return UNKNOWN;
    const bool domain = fold_find(words, "domain");
    for (char *word = strtok_r(words, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        unsigned own = 0;
        while (own <= PERSON && !fold_find(WORDS[own], word)) own++;
        if (fold_find(FILLERS, word) || (domain && fold_find("name names", word))) continue;
        const bool mail = (own == PERSON && role == FIELD_CONTACT) || (own == FIELD_CONTACT && role == PERSON);
        if (own > PERSON || (role != UNKNOWN && role != own && !mail)) return UNKNOWN;
        role = mail ? FIELD_CONTACT : own;
    }
    return role;
}

/* UNKNOWN for a wrong word. */
static unsigned choice_read(const char *choice, struct bytes *name) {
    const char *sign = strrchr(choice, '=');
    *name = bytes_of(choice, sign ? (size_t)(sign - choice) : 0);
    for (unsigned role = 0; sign && sign > choice && role <= NONE; role++)
        if (KINDS[role] && strcmp(sign + 1, KINDS[role]) == 0) return role;
    return UNKNOWN;
}

static unsigned role_of(const struct constituent_file *file, struct bytes name) {
    for (size_t i = file->column_count; i-- > 0;) {
        struct bytes chosen;
        const unsigned role = choice_read(file->columns[i], &chosen);
        if (chosen.size == name.size && strncasecmp((const char *)chosen.data, (const char *)name.data, name.size) == 0)
            return role;
    }
    return role_named(name);
}

static bool knows(void *context, struct bytes name) { return role_of(((struct reading *)context)->file, name) <= PERSON; }
static bool is_subject(void *context, struct bytes name) { return role_of(((struct reading *)context)->file, name) == FIELD_NAME; }

static enum err roles_set(struct reading *reading, const struct table_row *row) {
    struct constituent_file *file = reading->file;
    size_t counts[UNKNOWN + 1] = {0};
    for (size_t i = 0; i < row->count; i++) counts[reading->roles[i] = role_of(file, row->names[i])]++;
    for (size_t i = 0; i < row->count; i++) {
        if (reading->roles[i] == PERSON) reading->roles[i] = counts[FIELD_CONTACT] > 0 ? UNKNOWN : FIELD_CONTACT;
        if (reading->roles[i] != UNKNOWN || file->count > 0 || row->names[i].size == 0 || !pack_utf8_valid(row->names[i])) continue;
        if (file->unread.size > 0) buf_put_text(&file->unread, ", ");
        buf_put(&file->unread, row->names[i]);
    }
    if (counts[FIELD_NAME] != 1)
        return refuse(reading, row, "exactly one column must have the names; call it \"name\", or choose with --column");
    if (row->whole && counts[FIELD_NETWORKS] + counts[FIELD_ASNS] + counts[FIELD_DOMAINS] == 0)
        return refuse(reading, row, "no column is called \"networks\", \"asns\" or \"domains\"; name one with --column");
    return OK;
}

/* --- a row --- */

/* Null: out of memory. */
static struct constituent_cells *cells_of(struct constituent_file *file, struct bytes name, const struct table_row *row) {
    const struct place *known = hashtable_find(&file->places, constituent_id(name));
    if (known) return &file->rows[known->index];
    struct constituent_cells *rows = array_room(file->rows, file->count, &file->capacity, sizeof *rows);
    if (rows) file->rows = rows;
    struct place *place = rows ? hashtable_add(&file->places, sizeof *place, constituent_id(name)) : NULL;
    if (!place) return NULL;
    place->index = file->count++;
    rows[place->index] = (struct constituent_cells){.place = row->place};
    buf_put(&rows[place->index].fields[FIELD_NAME], name);
    return &rows[place->index];
}

static enum err on_row(void *context, const struct table_row *row) {
    struct reading *reading = context;
    size_t named = 0;
    if (reading->file->problem[0]) return ERR_SYNTAX;
    if ((row->first || !row->whole) && roles_set(reading, row) != OK) return ERR_SYNTAX;
    while (named < row->count && reading->roles[named] != FIELD_NAME) named++;
    const struct bytes name = named < row->count ? blanks_off(row->cells[named]) : bytes_of(NULL, 0);
    if (name.size == 0) return refuse(reading, row, "this row has no name");
    struct constituent_cells *cells = cells_of(reading->file, name, row);
    if (!cells) return ERR_MEMORY;
    if (reading->file->count > CONSTITUENTS_MAX) return refuse(reading, row, "a table has at most 20,000 constituents");
    for (size_t i = 0; i < row->count; i++) {
        const unsigned role = reading->roles[i];
        const struct bytes cell = blanks_off(row->cells[i]);
        if (role >= FIELD_COUNT || cell.size == 0 || bytes_equal_text(cell, "-")) continue;
        if (!pack_utf8_valid(cell)) return refuse(reading, row, "this row is not UTF-8; name its encoding with --encoding");
        struct buf *field = &cells->fields[role];
        if (role == FIELD_NAME || bytes_equal(bytes_of_buf(field), cell)) continue;
        if (field->size > 0 && (role == FIELD_SECTOR || role == FIELD_LANGUAGE))
            return refuse(reading, row, "an earlier row with this name has another sector or language");
        if (field->size > 0) buf_put_u8(field, '\n');
        buf_put(field, cell);
        if (field->failed) return ERR_MEMORY;
    }
    return buf_result(&cells->fields[FIELD_NAME]);
}

enum err constituent_file_read(struct constituent_file *file, struct intake_input input) {
    struct reading reading = {.file = file};
    struct bytes name;
    for (size_t i = 0; i < file->column_count; i++)
        if (choice_read(file->columns[i], &name) == UNKNOWN)
            on_skip(&reading, &file->place, "write --column NAME=WORD, where WORD is " CONSTITUENT_FILE_WORDS);
    reading.reader = (struct row_reader){
        .choices = file->choices, .context = &reading, .knows = knows, .subject = is_subject, .row = on_row, .skip = on_skip};
    const enum err err = file->problem[0] ? ERR_SYNTAX : row_reader_read(&reading.reader, input);
    if (err == ERR_SYNTAX) on_skip(&reading, &reading.reader.place, reading.reader.reason);
    if (err == OK && file->count == 0)
        on_skip(&reading, &(struct intake_place){0},
                "it has no constituent; its header is name,networks,asns,domains,sector,contact");
    return file->problem[0] ? ERR_SYNTAX : err;
}

void constituent_file_free(struct constituent_file *file) {
    for (size_t i = 0; i < file->count; i++)
        for (size_t field = 0; field < FIELD_COUNT; field++) buf_free(&file->rows[i].fields[field]);
    free(file->rows);
    hashtable_free(&file->places);
    buf_free(&file->unread);
}
