#include "node/formats/reports/constituent_file.h"

#include "gossip/codec/pack.h"
#include "node/formats/affected/constituent.h"
#include "node/formats/reports/constituent_columns.h"
#include "node/formats/text/blanks.h"
#include "node/formats/values/netmask.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#define LINES_TOLD   500
#define QUOTED(text) (int)MIN((text).size, 80), (text).size > 0 ? (const char *)(text).data : ""

/* Each ends with "|". */
static const char EMPTY[] = "-|--|–|—|?|n/a|n.a.|#n/a|#nv|na|none|null|unknown|tbd|k.a.|k. a.|keine|unbekannt|";
static const char DITTO[] = "\"|''|〃|„|”|“|-\"-|ditto|dito|do.|dto.|";
static const char TOTAL[] = "total|totals|total:|grand total|sum|summe|summe:|gesamt|gesamt:|insgesamt|gesamtergebnis|ergebnis|";

struct place {
    uint64_t key, index;
};

struct reading {
    struct constituent_file *file;
    struct row_reader reader;
    unsigned roles[CSV_COLUMNS_MAX];
    bool passes;                       /* the table at hand is a sheet of something else */
    const char *unfit;                 /* why the first such sheet is */
    struct buf above[CSV_COLUMNS_MAX]; /* the last row's cells */
    struct buf fields[FIELD_COUNT];    /* of the row at hand */
    uint64_t unread;                   /* a hash of its unread cells */
    struct hashtable claims;           /* struct place: whose each is, from 1 */
    struct hashtable languages;        /* that were noted */
    size_t last;                       /* the constituent of the row above, from 1; 0: there is none */
    uint64_t next_line;                /* the line behind that row */
    struct arena arena;
};

static void line_put(struct buf *out, const struct intake_place *place, char *text) {
    char line[INTAKE_LINE_BYTES];
    pack_utf8_mend(text);
    for (char *at = text; *at; at++) *at = (uint8_t)*at < ' ' ? ' ' : *at;
    buf_put_format(out, "%s%s%s\n", place->line ? intake_line_text(line, place) : "", place->line ? ": " : "", text);
}

[[gnu::format(printf, 3, 4)]] static void problem_add(struct constituent_file *file, const struct intake_place *place,
                                                      const char *format, ...) {
    char text[2 * INTAKE_REASON_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (file->problem_count++ < LINES_TOLD) line_put(&file->problems, place, text);
}

static void note_add(struct constituent_file *file, const struct intake_place *place, const char *what, struct bytes quoted) {
    char text[INTAKE_REASON_BYTES];
    snprintf(text, sizeof text, "%s%.*s", what, QUOTED(quoted));
    if (file->notes.size < LINES_TOLD * 10) line_put(&file->notes, place, text);
}

static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    const struct reading *reading = context;
    if (!reading->passes) problem_add(reading->file, place, "%s", reason);
}

static bool is_among(struct bytes cell, const char *words) {
    for (struct bytes rest = bytes_of_text(words); cell.size > 0 && rest.size > 0;) {
        const struct bytes word = fields_split(&rest, '|');
        if (word.size == cell.size && strncasecmp((const char *)word.data, (const char *)cell.data, cell.size) == 0) return true;
    }
    return false;
}

static bool has_byte(struct bytes text, const char *bytes) {
    for (size_t i = 0; i < text.size; i++)
        if (text.data[i] != 0 && strchr(bytes, text.data[i])) return true;
    return false;
}

/* --- the header --- */

static unsigned role_of(const void *context, struct bytes name) {
    return constituent_column_role(((const struct reading *)context)->file, name, &(bool){});
}
static bool knows(void *context, struct bytes name) { return role_of(context, name) <= HOLDS_CLAIMS; }
static bool is_subject(void *context, struct bytes name) { return role_of(context, name) == FIELD_NAME; }

/* Returns why it is no table of constituents; null: it is one. */
static const char *roles_set(struct reading *reading, const struct table_row *row) {
    struct constituent_file *file = reading->file;
    size_t counts[HOLDS_UNKNOWN + 1] = {}, guessed_names = 0;
    for (size_t i = 0; i < row->count; i++) {
        bool chosen;
        counts[reading->roles[i] = constituent_column_role(file, row->names[i], &chosen)]++;
        guessed_names += reading->roles[i] == FIELD_NAME && !chosen;
        buf_clear(&reading->above[i]);
    }
    if (counts[FIELD_NAME] == 0 || guessed_names > 1)
        return "exactly one column must have the names; call it \"name\", or choose with --column";
    if (row->whole &&
        counts[FIELD_NETWORKS] + counts[FIELD_ASNS] + counts[FIELD_DOMAINS] + counts[HOLDS_CLAIMS] + counts[HOLDS_MAYBE_FIRST] == 0)
        return "no column is called \"networks\", \"asns\" or \"domains\"; name one with --column";
    for (size_t i = 0; i < row->count; i++) {
        unsigned *role = &reading->roles[i];
        if (*role == HOLDS_PERSON) *role = counts[FIELD_CONTACT] > 0 ? HOLDS_UNKNOWN : FIELD_CONTACT;
        if (*role == HOLDS_MAYBE_CONTACT && counts[FIELD_CONTACT] + counts[HOLDS_PERSON] > 0) *role = HOLDS_UNKNOWN;
        if (*role != HOLDS_UNKNOWN || file->count > 0 || row->names[i].size == 0 || !pack_utf8_valid(row->names[i])) continue;
        if (file->unread.size > 0) buf_put_text(&file->unread, ", ");
        buf_put(&file->unread, row->names[i]);
    }
    return nullptr;
}

/* --- a row's cells --- */

static bool is_address(struct bytes text) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    return text.size > 0 && !has_byte(text, "/") && (address_ipv4(address, text) || address_ipv6(address, text));
}

static void field_add(struct buf *field, struct bytes cell, const char *between) {
    if (field->size > 0) buf_put_text(field, between);
    buf_put(field, cell);
}

/* A spreadsheet's cell may have its text on several lines. */
static void lines_join(struct buf *field) {
    size_t size = 0;
    bool broken = false;
    for (size_t i = 0; i < field->size; i++) {
        const bool breaks = has_byte(bytes_of(field->data + i, 1), "\t\r\n");
        if (broken && (breaks || field->data[i] == ' ')) continue;
        while (breaks && size > 0 && field->data[size - 1] == ' ') size--;
        field->data[size++] = breaks ? ' ' : field->data[i];
        broken = breaks;
    }
    field->size = size;
}

/* The role that this cell has. `network`: the row's last cell with networks. */
static unsigned cell_role(unsigned role, struct bytes cell, struct bytes network) {
    uint64_t number;
    if (role == HOLDS_CLAIMS) return fields_number(&number, cell, UINT32_MAX) ? FIELD_ASNS : FIELD_NETWORKS;
    if (role == FIELD_NETWORKS && netmask_length(cell, network.size > 0) >= 0) return HOLDS_MASK;
    if (role == HOLDS_MAYBE_FIRST) return is_address(cell) ? FIELD_NETWORKS : HOLDS_NONE;
    if (role == HOLDS_MAYBE_LAST) return is_address(cell) ? HOLDS_LAST : HOLDS_NONE;
    if (role == HOLDS_MAYBE_CONTACT) return has_byte(cell, "@") ? FIELD_CONTACT : HOLDS_NONE;
    if (role == HOLDS_UNKNOWN && is_address(network) && has_byte(cell, "./") && netmask_length(cell, false) >= 0) return HOLDS_MASK;
    return role;
}

/* Adds a mask or a last address to `network`, with which the field ends. One that says its extent itself needs neither. */
static void extent_add(struct reading *reading, const struct table_row *row, unsigned role, struct bytes cell,
                       struct bytes network) {
    struct buf *field = &reading->fields[FIELD_NETWORKS];
    struct bytes own = network;
    const int length = netmask_length(cell, true);
    const bool whole = is_address(fields_split(&own, '/')) && own.size > 0;
    if (role == HOLDS_MASK ? length < 0 : !is_address(cell))
        problem_add(reading->file, &row->place, "'%.*s' is no %s", QUOTED(cell),
                    role == HOLDS_MASK ? "netmask, such as 255.255.255.0 or 24" : "address");
    else if (is_address(network) && role == HOLDS_MASK)
        buf_put_format(field, "/%d", length);
    else if (is_address(network))
        field_add(field, cell, "-");
    else if (!whole || (role == HOLDS_MASK && netmask_length(own, true) != length))
        problem_add(reading->file, &row->place, "'%.*s' needs one first address in a column in front of it", QUOTED(cell));
}

/* The mail is in English and German, so any other language gets both. */
static struct bytes language_of(struct reading *reading, const struct table_row *row, struct bytes cell) {
    if (cell.size > 1 && bytes_ends(cell, ".")) cell.size--;
    const bool regional = cell.size > 3 && (cell.data[2] == '-' || cell.data[2] == '_');
    if (regional) cell.size = 2;
    if (is_among(cell, "en|eng|english|englisch|")) return bytes_of_text("en");
    if (is_among(cell, "de|deu|ger|german|deutsch|")) return bytes_of_text("de");
    if (hashtable_note(&reading->languages, hashtable_hash(cell)) == OK)
        note_add(reading->file, &row->place, "the mail is in English and German for the language ", cell);
    return bytes_of(nullptr, 0);
}

static void fields_gather(struct reading *reading, const struct table_row *row, const struct bytes *cells) {
    struct bytes network = {};
    size_t network_at = 0;
    reading->unread = 0;
    for (size_t i = 0; i < row->count; i++) {
        const unsigned role = cells[i].size > 0 ? cell_role(reading->roles[i], cells[i], network) : HOLDS_NONE;
        const struct bytes cell = role == FIELD_LANGUAGE ? language_of(reading, row, cells[i]) : cells[i];
        if (role == HOLDS_UNKNOWN && is_address(network) && network_at + 1 == i && is_address(cell))
            problem_add(reading->file, &row->place, "'%.*s' may be the end of a range: say --column '%.*s=range_end', or =none",
                        QUOTED(cell), QUOTED(row->names[i]));
        if (role == HOLDS_UNKNOWN && is_address(network) && network_at + 1 == i && bytes_ends(network, ".0") &&
            fields_number(&(uint64_t){}, cell, UINT32_MAX))
            problem_add(
                reading->file, &row->place,
                "'%.*s' may be the network's size: write it as a mask or a length, and say --column '%.*s=netmask'; or say =none",
                QUOTED(cell), QUOTED(row->names[i]));
        if (role == HOLDS_UNKNOWN) reading->unread += hashtable_hash(cell);
        if (role > HOLDS_LAST || cell.size == 0) continue;
        if (!pack_utf8_valid(cell)) {
            problem_add(reading->file, &row->place, "this row is not UTF-8; name its encoding with --encoding");
        } else if (role >= FIELD_COUNT) {
            /* "Network, Netmask, Last address" says one extent twice. */
            if (network_at != SIZE_MAX) extent_add(reading, row, role, cell, network);
            network_at = SIZE_MAX;
        } else if (!bytes_equal(bytes_of_buf(&reading->fields[role]), cell)) {
            field_add(&reading->fields[role], cell, role == FIELD_NAME ? ", " : "\n");
        }
        if (role != FIELD_NETWORKS) continue;
        network = cell;
        network_at = i;
    }
    lines_join(&reading->fields[FIELD_NAME]);
    lines_join(&reading->fields[FIELD_SECTOR]);
}

/* A sum has counts in its cells, and no network, domain or contact. */
static bool is_sum(const struct reading *reading, const struct table_row *row, const struct bytes *cells) {
    bool called = false;
    for (size_t i = 0; i < row->count; i++) {
        const bool total = is_among(cells[i], TOTAL);
        called |= total;
        if (total || reading->roles[i] >= HOLDS_NONE || cells[i].size == 0) continue;
        if (is_address(cells[i]) || bytes_trimmed_of(cells[i], "0123456789.,' ").size > 0) return false;
    }
    return called;
}

/* --- checking and keeping a row --- */

static const char *fault_text(enum constituent_fault fault) {
    static const char *const texts[] = {
        [CONSTITUENT_BAD_NAME] = "is no name: it has a control character, or more than 120 bytes",
        [CONSTITUENT_BAD_SECTOR] = "is no sector: it has a control character, or more than 120 bytes",
        [CONSTITUENT_BAD_LANGUAGE] = "is not one language",
        [CONSTITUENT_BAD_CONTACT] = "is no e-mail address",
        [CONSTITUENT_BAD_NETWORK] = "is no address, range or network with its first address, such as 192.0.2.0/24",
        [CONSTITUENT_BAD_NUMBER] = "is not one AS number, such as AS64496",
        [CONSTITUENT_BAD_DOMAIN] = "is no domain, such as clinic.example",
        [CONSTITUENT_TOO_WIDE] = "is too wide: at most 16 networks of /8 (IPv6: /16), and no generic top-level domain",
        [CONSTITUENT_TOO_MANY] = "is one too many: at most 10 contacts, and 24 KB of networks, AS numbers and domains"};
    return texts[fault];
}

static enum err claims_note(struct reading *reading, const struct table_row *row, struct bytes claims, size_t index) {
    while (claims.size > 0) {
        const struct bytes claim = fields_split(&claims, '\n');
        struct place *owner = hashtable_put(&reading->claims, sizeof *owner, hashtable_hash(claim));
        if (!owner) return ERR_MEMORY;
        if (owner->index == 0) owner->index = index + 1;
        if (owner->index == index + 1) continue;
        const struct bytes other = bytes_of_buf(&reading->file->rows[owner->index - 1].fields[FIELD_NAME]),
                           name = bytes_of_buf(&reading->fields[FIELD_NAME]);
        problem_add(reading->file, &row->place, "%.*s and %.*s both claim %.*s; give it to one of them", QUOTED(other),
                    QUOTED(name), QUOTED(claim));
    }
    return OK;
}

static void contacts_note(struct constituent_cells *cells, struct bytes contacts) {
    uint64_t hash = 0;
    while (contacts.size > 0) hash += hashtable_hash(fields_split(&contacts, '\n'));
    cells->joined |= hash != 0 && cells->contacts != 0 && hash != cells->contacts;
    if (cells->contacts == 0) cells->contacts = hash;
}

/* A row without a contact continues its namesake, unless another column tells them apart. */
static void blanks_note(struct constituent_cells *cells, const struct reading *reading) {
    cells->unreached |= reading->fields[FIELD_CONTACT].size == 0;
    cells->varies |= reading->unread != 0 && cells->unread != 0 && reading->unread != cells->unread;
    if (cells->unread == 0) cells->unread = reading->unread;
    cells->joined |= cells->unreached && cells->varies && cells->contacts != 0;
}

static enum err field_keep(struct reading *reading, const struct table_row *row, size_t index, enum constituent_field field) {
    struct constituent_cells *cells = &reading->file->rows[index];
    const struct bytes text = bytes_of_buf(&reading->fields[field]);
    struct constituent_typed typed = {.name = bytes_of_text("any")};
    struct bytes *const members[] = {&typed.name,   &typed.networks, &typed.asns,    &typed.domains,
                                     &typed.sector, &typed.contact,  &typed.language};
    struct constituent made;
    struct bytes culprit;
    *members[field] = text;
    arena_reset(&reading->arena);
    const enum constituent_fault fault = constituent_make(&made, &typed, &reading->arena, &culprit);
    if (fault == CONSTITUENT_NO_MEMORY || reading->fields[field].failed) return ERR_MEMORY;
    if (fault != CONSTITUENT_GOOD) problem_add(reading->file, &row->place, "'%.*s' %s", QUOTED(culprit), fault_text(fault));
    if (fault != CONSTITUENT_GOOD || field == FIELD_NAME) return OK;
    const bool single = field == FIELD_SECTOR || field == FIELD_LANGUAGE, filled = cells->fields[field].size > 0;
    if (single && filled && constituent_id(bytes_of_buf(&cells->fields[field])) != constituent_id(text))
        problem_add(reading->file, &row->place, "an earlier row with this name has another sector or language");
    contacts_note(cells, made.contact);
    if (!(single && filled) && !bytes_equal(bytes_of_buf(&cells->fields[field]), text))
        field_add(&cells->fields[field], text, "\n");
    return cells->fields[field].failed ? ERR_MEMORY : claims_note(reading, row, made.claims, index);
}

/* SIZE_MAX: out of memory. */
static size_t constituent_of(struct constituent_file *file, struct bytes name, const struct table_row *row) {
    const struct place *known = hashtable_find(&file->places, constituent_id(name));
    if (known) return known->index;
    struct constituent_cells *rows = array_room(file->rows, file->count, &file->capacity, sizeof *rows);
    if (rows) file->rows = rows;
    struct place *place = rows ? hashtable_add(&file->places, sizeof *place, constituent_id(name)) : NULL;
    if (!place) return SIZE_MAX;
    place->index = file->count++;
    rows[place->index] = (struct constituent_cells){.place = row->place};
    buf_put(&rows[place->index].fields[FIELD_NAME], name);
    return rows[place->index].fields[FIELD_NAME].failed ? SIZE_MAX : place->index;
}

/* A merged cell has its text in its first row only. But a row with a contact of its own may be somebody else's, whose name was
   forgotten. */
static void name_continue(struct reading *reading, const struct table_row *row) {
    const struct constituent_cells *above = reading->last > 0 ? &reading->file->rows[reading->last - 1] : nullptr;
    const struct bytes name = above ? bytes_of_buf(&above->fields[FIELD_NAME]) : (struct bytes){};
    const struct bytes contact = bytes_of_buf(&reading->fields[FIELD_CONTACT]);
    if (!above) {
        problem_add(reading->file, &row->place, "this row has no name");
    } else if (contact.size > 0 && !bytes_equal(contact, bytes_of_buf(&above->fields[FIELD_CONTACT]))) {
        problem_add(reading->file, &row->place, "this row has no name, and another contact than %.*s above it; write its name",
                    QUOTED(name));
    } else {
        note_add(reading->file, &row->place, "this row has no name, and belongs to ", name);
        buf_put(&reading->fields[FIELD_NAME], name);
    }
}

static enum err row_keep(struct reading *reading, const struct table_row *row) {
    struct constituent_file *file = reading->file;
    if (reading->fields[FIELD_NAME].size == 0) name_continue(reading, row);
    const struct bytes name = bytes_of_buf(&reading->fields[FIELD_NAME]);
    reading->last = 0;
    if (name.size == 0) return buf_result(&reading->fields[FIELD_NAME]);
    const size_t index = constituent_of(file, name, row);
    reading->last = index + 1;
    enum err err = index != SIZE_MAX ? OK : ERR_MEMORY;
    if (file->count > CONSTITUENTS_MAX)
        return row_sink_fail(&reading->reader, &row->place, "a table has at most 20,000 constituents");
    for (enum constituent_field field = 0; err == OK && field < FIELD_COUNT; field++)
        if (reading->fields[field].size > 0 || reading->fields[field].failed) err = field_keep(reading, row, index, field);
    if (err == OK) blanks_note(&file->rows[index], reading);
    return err;
}

static enum err on_row(void *context, const struct table_row *row) {
    struct reading *reading = context;
    struct bytes cells[CSV_COLUMNS_MAX];
    const char *unfit = row->first || !row->whole ? roles_set(reading, row) : nullptr;
    if (unfit && row->place.sheet == 0) return row_sink_fail(&reading->reader, &row->place, unfit);
    if (unfit)
        note_add(reading->file, &row->place, "this sheet is no table of constituents, and is not read", bytes_of(nullptr, 0));
    /* The reader passes over empty rows and headings, which may begin somebody else's rows. */
    if (row->first || !row->whole || row->place.line != reading->next_line) reading->last = 0;
    reading->next_line = row->place.line + 1;
    for (size_t i = 0; row->place.sheet == 0 && i < row->count; i++)
        for (size_t k = 0; k < row->cells[i].size; k++) reading->next_line += row->cells[i].data[k] == '\n';
    if (row->first) reading->passes = unfit != nullptr;
    if (!reading->unfit) reading->unfit = unfit;
    if (reading->passes) return OK;
    for (size_t i = 0; i < row->count; i++) {
        const struct bytes cell = blanks_off(row->cells[i]);
        struct buf *above = &reading->above[i];
        const bool ditto = is_among(cell, DITTO);
        if (ditto && above->size == 0 && reading->roles[i] < HOLDS_NONE)
            problem_add(reading->file, &row->place, "a ditto mark has nothing above it");
        if (!ditto) buf_clear(above);
        if (!ditto &&
            !(is_among(cell, EMPTY) && (reading->roles[i] != FIELD_NAME || !isalpha(cell.data[0]) || has_byte(cell, "/"))))
            buf_put(above, cell);
        if (above->failed) return ERR_MEMORY;
        cells[i] = bytes_of_buf(above);
    }
    if (is_sum(reading, row, cells)) {
        note_add(reading->file, &row->place, "this row is a sum, and no constituent", bytes_of(nullptr, 0));
        reading->last = 0;
        return OK;
    }
    for (size_t field = 0; field < FIELD_COUNT; field++) buf_clear(&reading->fields[field]);
    fields_gather(reading, row, cells);
    return row_keep(reading, row);
}

enum err constituent_file_read(struct constituent_file *file, struct intake_input input) {
    static const struct intake_place whole;
    struct reading reading = {.file = file};
    struct bytes name;
    for (size_t i = 0; i < file->column_count && file->problem_count == 0; i++)
        if (constituent_choice_read(file->columns[i], &name) == HOLDS_UNKNOWN)
            problem_add(file, &whole, "write --column NAME=WORD, where WORD is " CONSTITUENT_FILE_WORDS);
    reading.reader = (struct row_reader){
        .choices = file->choices, .context = &reading, .knows = knows, .subject = is_subject, .row = on_row, .skip = on_skip};
    const enum err err = file->problem_count > 0 ? OK : row_reader_read(&reading.reader, input);
    if (err == ERR_SYNTAX) problem_add(file, &reading.reader.place, "%s", reading.reader.reason);
    if (err == OK && file->count + file->problem_count == 0)
        problem_add(file, &whole, "%s",
                    reading.unfit ? reading.unfit
                                  : "it has no constituent; its header is name,networks,asns,domains,sector,contact");
    if (file->problem_count > LINES_TOLD)
        buf_put_format(&file->problems, "and %zu further problems\n", file->problem_count - LINES_TOLD);
    for (size_t i = 0; i < CSV_COLUMNS_MAX; i++) buf_free(&reading.above[i]);
    for (size_t field = 0; field < FIELD_COUNT; field++) buf_free(&reading.fields[field]);
    hashtable_free(&reading.claims);
    hashtable_free(&reading.languages);
    arena_free(&reading.arena);
    if (file->problems.failed || file->notes.failed) return ERR_MEMORY;
    return err == OK && file->problem_count > 0 ? ERR_SYNTAX : err;
}

void constituent_file_free(struct constituent_file *file) {
    for (size_t i = 0; i < file->count; i++)
        for (size_t field = 0; field < FIELD_COUNT; field++) buf_free(&file->rows[i].fields[field]);
    free(file->rows);
    hashtable_free(&file->places);
    buf_free(&file->unread);
    buf_free(&file->notes);
    buf_free(&file->problems);
}
