/* The rows of a plain routing table. "AS,cert" may be a header or an entry, and a member's name looks like a domain, so the header
   is found here, where entries are known. */
#include "node/base/texts.h"
#include "node/formats/reports/route_file.h"
#include "node/formats/row_reader.h"
#include "node/formats/table/column.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/fold.h"

#include <ctype.h>
#include <stdio.h>
#include <sys/param.h>

#define NO_FIELD  CSV_COLUMNS_MAX
#define ROW_BYTES 128 /* as a message shows it */

enum role { UNKNOWN, NONE, ENTRY, CHOSEN_ENTRY, LAST, LENGTH, HOLDER, MEMBER, CHOSEN_MEMBER };

static const char ENTRY_WORDS[] =
    "entry entries scope resource resources network networks net netblock prefix prefixes cidr range ranges subnet ip ips ipv4 "
    "ipv6 address addresses inetnum as asn asns domain domains country countries cc netz netze netzwerk land";
/* A column has a role if its name has one of these words, and otherwise only fillers and the words of an entry. */
static const char *const WORDS[] = {[ENTRY] = ENTRY_WORDS,
                                    [LAST] = "end last bis",
                                    [LENGTH] = "mask netmask length bits",
                                    [HOLDER] = "name organisation organization org owner holder constituent partner provider",
                                    [MEMBER] = "member agency team cert csirt recipient mitglied empfänger"};
static const char FILLERS[] = "number numbers code block start first from von responsible or";

struct rows {
    struct route_file *file;
    struct row_reader reader;
    struct arena arena;
    enum role roles[CSV_COLUMNS_MAX];
    bool json, headed;
    bool passed, taken; /* the file has a row without a header above it; a row with an entry */
    bool begun;         /* the table has given an entry */
    bool swapped;       /* without a header: the member stands first */
    /* The row at hand: */
    struct bytes cells[CSV_COLUMNS_MAX];
    size_t count;
    char shown[ROW_BYTES];
};

static enum err refuse(struct rows *rows, const char *problem) {
    return route_file_refuse(rows->file, bytes_of_text(rows->shown), problem);
}

/* --- the header --- */

static enum role role_named(struct bytes name) {
    char words[96], *rest;
    enum role role = UNKNOWN;
    bool entry = false;
    if (!fold(words, sizeof words, name, false)) return UNKNOWN;
    for (char *word = strtok_r(words, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        enum role own = MEMBER;
        while (own > UNKNOWN && !(WORDS[own] && fold_find(WORDS[own], word))) own--;
        if (own == UNKNOWN && !fold_find(FILLERS, word)) return UNKNOWN;
        entry |= own == ENTRY;
        role = MAX(role, own);
    }
    return entry && role >= HOLDER ? UNKNOWN : role; /* "AS name" */
}

/* UNKNOWN for a wrong word. */
static enum role choice_read(const char *choice, struct bytes *name) {
    const char *sign = strrchr(choice, '=');
    *name = bytes_of(choice, sign ? (size_t)(sign - choice) : 0);
    if (name->size == 0) return UNKNOWN;
    return strcmp(sign, "=entry") == 0    ? CHOSEN_ENTRY
           : strcmp(sign, "=member") == 0 ? CHOSEN_MEMBER
           : strcmp(sign, "=none") == 0   ? NONE
                                          : UNKNOWN;
}

static enum role role_of(const struct rows *rows, struct bytes name, size_t field) {
    for (size_t i = rows->file->column_count; i-- > 0;) {
        struct bytes chosen;
        uint64_t number;
        const enum role role = choice_read(rows->file->columns[i], &chosen);
        if (chosen.size == name.size && strncasecmp((const char *)chosen.data, (const char *)name.data, name.size) == 0)
            return role;
        if (fields_number(&number, chosen, CSV_COLUMNS_MAX) && number == field + 1) return role;
    }
    return role_named(name);
}

static void roles_set(struct rows *rows, const struct bytes *names, size_t count) {
    for (size_t i = 0; i < (rows->json ? count : CSV_COLUMNS_MAX); i++)
        rows->roles[i] = role_of(rows, i < count ? names[i] : bytes_of(NULL, 0), i);
}

static size_t count_of(struct bytes text, uint8_t sign) {
    size_t count = 0;
    for (size_t i = 0; i < text.size; i++) count += text.data[i] == sign;
    return count;
}

/* It is meant as an address, an AS number or a domain, even if it is mistyped. "05.01.2027" is not. */
static bool is_like_entry(struct bytes cell) {
    const struct bytes word = fields_split(&cell, ' ');
    if (word.size < 3) return false;
    if (bytes_begins_any_case(word, "as") && isdigit(word.data[2])) return true;
    const size_t dots = count_of(word, '.'), colons = count_of(word, ':');
    if (isxdigit(word.data[0]) && (dots > 2 || colons > 2 || (count_of(word, '/') == 1 && dots + colons > 0))) return true;
    return cell.size == 0 && dots > 0 && isalpha(word.data[word.size - 1]);
}

static bool is_header(const struct rows *rows) {
    bool entry = false, sure = false, member = false, values = false;
    for (size_t i = 0; i < rows->count; i++) {
        const struct bytes cell = rows->cells[i];
        const enum role role = role_of(rows, cell, NO_FIELD);
        entry |= role == ENTRY || role == CHOSEN_ENTRY;
        sure |= (role == ENTRY && cell.size > 2) || role == CHOSEN_ENTRY || role == CHOSEN_MEMBER;
        member |= role >= HOLDER;
        values |= role == UNKNOWN && (is_like_entry(cell) || route_as_read(cell) != 0);
    }
    return !values && ((entry && member) || (!rows->begun && sure && rows->count > 1));
}

/* --- a row --- */

static bool scope_read(struct rows *rows, struct route_scope *out, struct bytes text) {
    uint32_t number;
    if (route_scope_read(out, text, &rows->arena)) return true;
    if (!route_as_written(&number, text) || number == 0) return false;
    *out = (struct route_scope){.kind = ROUTE_AS, .first.low = number, .last.low = number};
    return true;
}

/* "10.1.2.0/2" is a slip of the finger, and would be a quarter of the Internet. */
static bool has_host_bits(struct rows *rows, struct bytes entry, const struct route_scope *scope) {
    struct route_scope address;
    if (scope->kind >= ROUTE_AS || !route_scope_read(&address, fields_split(&entry, '/'), &rows->arena)) return false;
    return route_point_compare(address.first, scope->first) != 0;
}

/* A cell may list several. */
static enum err entries_add(struct rows *rows, struct bytes cell, uint32_t member, const char *signs) {
    enum err err = OK;
    while (err == OK && cell.size > 0) {
        const struct bytes entry = blanks_part_take(&cell, signs);
        struct route_scope scope;
        if (entry.size == 0) continue;
        if (!scope_read(rows, &scope, entry))
            err = memchr(entry.data, ' ', entry.size) && is_like_entry(entry)
                      ? entries_add(rows, entry, member, " ")
                      : refuse(rows, "give a network, range, AS number, domain or country, and the member");
        else if (has_host_bits(rows, entry, &scope))
            err = refuse(rows, "the address is not the first of its network; check the length");
        else
            err = route_file_add(rows->file, &rows->file->table, &scope, member);
    }
    return err;
}

/* ROUTE_KIND_COUNT: the cell does not begin with an entry. */
static enum route_kind kind_of(struct rows *rows, struct bytes cell) {
    struct route_scope scope;
    struct bytes first = blanks_part_take(&cell, ",;\r\n");
    const bool read =
        scope_read(rows, &scope, first) || (is_like_entry(first) && scope_read(rows, &scope, fields_split(&first, ' ')));
    return !read ? ROUTE_KIND_COUNT : scope.kind == ROUTE_IPV6 ? ROUTE_IPV4 : scope.kind;
}

static size_t field_with(const struct rows *rows, enum role role, size_t from) {
    while (from < rows->count && !(rows->roles[from] == role && (role != UNKNOWN || rows->cells[from].size > 0))) from++;
    return from < rows->count ? from : NO_FIELD;
}

/* Gives the first cells their roles, as far as no header or option has. */
static void roles_guess(struct rows *rows, enum role *roles) {
    const bool entry = field_with(rows, ENTRY, 0) != NO_FIELD || field_with(rows, CHOSEN_ENTRY, 0) != NO_FIELD;
    const bool member =
        MIN(field_with(rows, HOLDER, 0), MIN(field_with(rows, MEMBER, 0), field_with(rows, CHOSEN_MEMBER, 0))) != NO_FIELD;
    size_t one = field_with(rows, UNKNOWN, 0), other = field_with(rows, UNKNOWN, one + 1);
    uint64_t number;
    if (one == NO_FIELD || (entry && member)) return;
    if (!entry && other != NO_FIELD && fields_number(&number, rows->cells[one], UINT32_MAX) &&
        kind_of(rows, rows->cells[other]) <= ROUTE_AS) {
        one = other; /* the rows are numbered */
        other = field_with(rows, UNKNOWN, one + 1);
    }
    if (entry || member || other == NO_FIELD) {
        for (; other != NO_FIELD &&
               (entry ? !fields_name_valid(rows->cells[one]) : kind_of(rows, rows->cells[one]) == ROUTE_KIND_COUNT);
             other = field_with(rows, UNKNOWN, one + 1))
            one = other;
        roles[one] = entry ? MEMBER : ENTRY;
        return;
    }
    const enum route_kind first = kind_of(rows, rows->cells[one]), second = kind_of(rows, rows->cells[other]);
    if (!rows->begun)
        rows->swapped =
            fields_name_valid(rows->cells[one]) && first >= ROUTE_DOMAIN &&
            (second == ROUTE_IPV4 || (first == ROUTE_KIND_COUNT && second != first && !is_like_entry(rows->cells[one])) ||
             (first == ROUTE_DOMAIN && second == ROUTE_AS));
    roles[one] = rows->swapped ? MEMBER : ENTRY;
    roles[other] = rows->swapped ? ENTRY : MEMBER;
}

static enum err member_find(struct rows *rows, struct bytes name, uint32_t *out) {
    struct route_file *file = rows->file;
    name = blanks_off(fields_split(&name, '#'));
    if (!fields_name_valid(name))
        return refuse(rows, "give the member's name, as `comity group show` prints it, or its column with --column NAME=member");
    for (*out = 0; *out < file->name_count && !bytes_equal_text(name, file->names[*out]);) ++*out;
    if (*out == ROUTE_FILE_MEMBERS_MAX) return refuse(rows, "the files name more members than a group can have");
    if (*out == file->name_count) memcpy(file->names[file->name_count++], name.data, name.size);
    return OK;
}

/* With its last address or its length, if other columns have them. */
static struct bytes entry_whole(struct rows *rows, size_t field) {
    const size_t last = field_with(rows, LAST, 0),
                 more = last != NO_FIELD && kind_of(rows, rows->cells[last]) == ROUTE_IPV4 ? last : field_with(rows, LENGTH, 0);
    const struct bytes cell = rows->cells[field];
    if (more == NO_FIELD || rows->cells[more].size == 0 || kind_of(rows, cell) != ROUTE_IPV4 || count_of(cell, '/') > 0)
        return cell;
    const struct bytes end = bytes_trimmed_of(rows->cells[more], "/");
    uint8_t *whole = arena_take(&rows->arena, cell.size + 2 + end.size);
    if (!whole) return bytes_of_text("?");
    memcpy(whole, cell.data, cell.size);
    whole[cell.size] = more == last ? '-' : '/';
    memcpy(whole + cell.size + 1, end.data, end.size);
    return bytes_of(whole, cell.size + 1 + end.size);
}

/* A country beside another entry says where that lies. An AS number or a domain beside a network may do so too, or be the member's
   as a whole, so the user has to say. */
static enum err cells_take(struct rows *rows) {
    enum role roles[CSV_COLUMNS_MAX], wanted = ENTRY;
    size_t member = 0;
    unsigned kinds = 0;
    bool meant = false;
    memcpy(roles, rows->roles, rows->count * sizeof *roles);
    roles_guess(rows, roles);
    rows->passed |= !rows->headed;
    for (size_t i = 0; i < rows->count; i++) {
        if (roles[i] > roles[member]) member = i;
        if (roles[i] == CHOSEN_ENTRY) wanted = CHOSEN_ENTRY;
    }
    for (size_t i = 0; i < rows->count; i++) {
        if (roles[i] == wanted && bytes_trimmed_of(rows->cells[i], "-").size > 0) kinds |= 1u << kind_of(rows, rows->cells[i]);
        meant |= is_like_entry(rows->cells[i]);
    }
    const bool named = roles[member] >= HOLDER && rows->cells[member].size > 0;
    if (kinds == 0 ||
        (kinds == 1u << ROUTE_KIND_COUNT && !meant && (!rows->begun || !named || bytes_begins_any_case(rows->cells[0], "total"))))
        return OK; /* a title, a heading or a sum */
    if (!named && !meant && !rows->headed && rows->cells[0].size > 0 && memchr(rows->cells[0].data, ' ', rows->cells[0].size))
        return OK; /* "2031 routes" */
    if (!named) return refuse(rows, "give an entry and a member, such as 192.0.2.0/24,NAME");
    const unsigned others = kinds & ~(1u << ROUTE_COUNTRY);
    if (wanted == ENTRY && (others & (others - 1)) != 0)
        return refuse(
            rows, ADVISED("several columns could be the entry", "; say --column NAME=entry for each that the member answers for"));
    uint32_t number = 0;
    enum err err = member_find(rows, rows->cells[member], &number);
    for (size_t i = 0; err == OK && i < rows->count; i++)
        if (roles[i] == wanted && bytes_trimmed_of(rows->cells[i], "-").size > 0 &&
            (wanted == CHOSEN_ENTRY || others == 0 || kind_of(rows, rows->cells[i]) != ROUTE_COUNTRY))
            err = entries_add(rows, entry_whole(rows, i), number, ",;\r\n");
    rows->begun = rows->taken = true;
    return err;
}

/* Without a header a line may end in a comment, and have another separator than the rest. */
static void line_split(struct rows *rows) {
    struct route_scope scope;
    size_t filled = 0, only = 0;
    for (size_t i = 0; i < rows->count; i++) {
        struct bytes *cell = &rows->cells[i];
        if ((!rows->headed || rows->roles[i] == ENTRY) && cell->size > 0 && memchr(cell->data, '#', cell->size)) {
            *cell = blanks_off(fields_split(&(struct bytes){cell->data, cell->size}, '#'));
            rows->count = i + 1;
        }
        filled += cell->size > 0;
        if (cell->size > 0) only = i;
    }
    if (filled != 1) return;
    const struct bytes line = bytes_trimmed_of(rows->cells[only], ",;");
    size_t at = line.size;
    while (at > 0 && !strchr(",; \t", line.data[at - 1])) at--;
    const struct bytes entry = bytes_trimmed_of(bytes_of(line.data, at), ",;\" \t");
    const struct bytes name = bytes_trimmed_of(bytes_of(line.data + at, line.size - at), "\"");
    const bool names = role_named(entry) == ENTRY && role_named(name) >= HOLDER;
    if (entry.size == 0 || !(names || is_like_entry(entry) || route_scope_read(&scope, entry, &rows->arena))) return;
    rows->cells[0] = entry;
    rows->cells[1] = name;
    rows->count = 2;
}

/* An object whose keys have no role maps entries to members, or members to their entries. */
static enum err record_take(struct rows *rows, const struct table_row *row) {
    enum err err = OK;
    for (size_t i = 0; i < row->count; i++)
        if (rows->roles[i] != UNKNOWN) return cells_take(rows);
    rows->roles[1] = UNKNOWN;
    rows->count = 2;
    for (size_t i = 0; err == OK && i < row->count; i++) {
        rows->cells[0] = row->names[i];
        rows->cells[1] = row->cells[i];
        err = cells_take(rows);
    }
    return err;
}

static enum err on_row(void *context, const struct table_row *row) {
    struct rows *rows = context;
    size_t size = 0;
    if (rows->file->problem[0]) return ERR_SYNTAX;
    arena_reset(&rows->arena);
    rows->file->place = row->place;
    rows->count = row->count;
    for (size_t i = 0; i < row->count; i++) {
        rows->cells[i] = blanks_off(row->cells[i]);
        if (size + 1 >= sizeof rows->shown) continue;
        if (i > 0) rows->shown[size++] = ',';
        text_cut_copy(rows->shown + size, sizeof rows->shown - size, row->cells[i]);
        size += strlen(rows->shown + size);
    }
    if (row->count == 0) return OK;
    if (row->first || rows->json) roles_set(rows, row->names, row->count);
    if (row->first) rows->begun = rows->headed = rows->swapped = false;
    if (rows->json) return record_take(rows, row);
    line_split(rows);
    if (!is_header(rows)) return cells_take(rows);
    roles_set(rows, rows->cells, rows->count);
    rows->headed = true;
    return OK;
}

/* A table with a part missing would give that part's hosts to other members. */
static void on_skip(void *context, const struct intake_place *place, const char *reason) {
    struct route_file *file = ((struct rows *)context)->file;
    if (file->problem[0]) return;
    file->place = *place;
    snprintf(file->problem, sizeof file->problem, "%s", reason);
}

static bool knows(void *context, struct bytes name) {
    const struct rows *rows = context;
    return rows->json && role_of(rows, name, NO_FIELD) > NONE;
}

static bool is_subject(void *context, struct bytes name) {
    const enum role role = role_of(context, name, NO_FIELD);
    return role == ENTRY || role == CHOSEN_ENTRY;
}

enum err route_rows_read(struct route_file *file, struct bytes text) {
    const struct column_choices choices = {.rows = file->rows};
    struct encoding encoding = {0};
    const struct bytes start = blanks_off(encoding_read(&encoding, bytes_of(text.data, MIN(text.size, 4096))));
    struct rows rows = {.file = file, .json = bytes_begins(start, "{") || bytes_begins(start, "[")};
    struct bytes name;
    encoding_free(&encoding);
    for (size_t i = 0; i < file->column_count; i++)
        if (choice_read(file->columns[i], &name) == UNKNOWN)
            return route_file_refuse(file, bytes_of_text(file->columns[i]),
                                     "write --column NAME=WORD, where WORD is " ROUTE_FILE_WORDS);
    rows.reader = (struct row_reader){.choices = &choices,
                                      .plain = true,
                                      .context = &rows,
                                      .knows = knows,
                                      .subject = is_subject,
                                      .row = on_row,
                                      .skip = on_skip};
    const enum err err = row_reader_read(&rows.reader, intake_input_of(&text));
    if (err == ERR_SYNTAX) on_skip(&rows, &rows.reader.place, rows.reader.reason);
    if (err == OK && rows.passed && !rows.taken)
        on_skip(&rows, &(struct intake_place){0}, "no line has an entry and a member, such as 192.0.2.0/24,NAME");
    arena_free(&rows.arena);
    return file->problem[0] ? ERR_SYNTAX : err;
}
