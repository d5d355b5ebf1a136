/* Reads one row by its plan. A row that has a host and an account gives a finding for each, because they go to different members:
   only the owner can reset the account, and only the network's holder can find the host. */
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/affected/credentials.h"
#include "node/formats/reports/finding_cells.h"
#include "node/formats/table/tablecells.h"
#include "node/formats/text/advice.h"
#include "node/formats/text/blanks.h"
#include "node/formats/text/date_cells.h"
#include "node/formats/text/excerpt.h"
#include "node/formats/text/fold.h"
#include "node/formats/text/zone_words.h"
#include "node/formats/values/route_scope.h"
#include "node/formats/values/valueset.h"
#include "node/formats/values/cve.h"

#include <ctype.h>
#include <stdio.h>

#define SHOWN_BYTES   60
#define NO_FIELD      CSV_COLUMNS_MAX
#define ADDRESSES_MAX 256
#define LIST_SIGNS    " ,;"

struct row {
    struct cells_reader *reader;
    const struct cells_plan *plan;
    const struct bytes *cells;
    struct finding host, account; /* either may be none */
    bool reverse;                 /* the host's name is only that of its address */
    bool contacted;               /* the row's names are those that the host has asked for */
    size_t site;                  /* the field that only the account's owner may see */
    struct bytes unread_name;
    size_t named;                /* the field of the host's name */
    bool taken[CSV_COLUMNS_MAX]; /* the finding says all that the cell does */
    struct bytes addresses;      /* the cell with one or several */
    size_t address_count;
    char reason[FINDINGS_REASON_BYTES];
};

static bool refuse(struct row *row, size_t field, const char *why) {
    char name[EXCERPT_BYTES(SHOWN_BYTES)], cell[EXCERPT_BYTES(SHOWN_BYTES)];
    snprintf(row->reason, sizeof row->reason, "column %s: \"%s\" %.160s",
             excerpt(name, SHOWN_BYTES, row->plan->columns[field].name),
             excerpt(cell, SHOWN_BYTES, credentials_hide(row->cells[field], &row->reader->arena)), why);
    return false;
}

static bool filled(struct bytes cell) { return cell.size > 8 || (cell.size > 0 && !tablecells_empty(cell)); }

static const struct affected_fields *fields_of(const struct row *row, enum affected_part part) {
    return &row->plan->fit.parts[part];
}

/* The first of the part's columns that has a value. */
static size_t field_of(const struct row *row, enum affected_part part) {
    const struct affected_fields *fields = fields_of(row, part);
    for (size_t i = 0; i < fields->count; i++)
        if (filled(row->cells[fields->list[i]])) return fields->list[i];
    return NO_FIELD;
}

static void withheld_note(struct row *row, const char *part, size_t field) {
    struct findings_summary *summary = row->reader->summary;
    char column[EXCERPT_BYTES(SHOWN_BYTES)], shown[sizeof column + 16], *const list = summary->withheld;
    snprintf(shown, sizeof shown, "%.15s%s", part, excerpt(column, SHOWN_BYTES, row->plan->columns[field].name));
    const size_t size = strlen(shown), used = strlen(list);
    for (const char *at = list; (at = strstr(at, shown)); at += size)
        if ((at == list || at[-1] == ' ') && (at[size] == 0 || at[size] == ',')) return;
    if (used + size + sizeof ", " <= sizeof summary->withheld)
        snprintf(list + used, sizeof summary->withheld - used, "%s%s", used > 0 ? ", " : "", shown);
}

/* --- the time --- */

/* What the file says comes first: the columns' names, the row's own cell. What its format implies comes last. */
static struct zone zone_of(const struct row *row, size_t day, size_t clock) {
    const struct cells_column *columns = row->plan->columns;
    const size_t field = field_of(row, AFFECTED_ZONE);
    struct zone zone = {0};
    if (columns[day].zone.known) return columns[day].zone;
    if (clock != NO_FIELD && columns[clock].zone.known &&
        (!memchr(row->cells[day].data, ':', row->cells[day].size) || bytes_ends(row->cells[day], "00:00:00")))
        return columns[clock].zone;
    if (field != NO_FIELD && zone_words_usual(&zone, row->cells[field])) return zone;
    /* A column that is only called "zone" may be a firewall's. */
    if (field != NO_FIELD && !bytes_same_any_case(columns[field].name, "zone")) return (struct zone){0};
    zone = row->reader->zone;
    row->reader->summary->zone_overrules |= row->plan->fit.utc && (zone.east != 0 || zone.rules);
    return zone.known ? zone : (struct zone){.known = row->plan->fit.utc};
}

static bool is_clock(struct bytes cell) {
    char whole[48];
    uint64_t ms;
    if (cell.size < strlen("0:00") || cell.size > 32 || !memchr(cell.data, ':', strlen("00:"))) return false;
    snprintf(whole, sizeof whole, "2001-01-01 %.*s", (int)cell.size, (const char *)cell.data);
    return date_parse(&ms, bytes_of_text(whole), DATE_ORDER_UNKNOWN) == DATE_GOOD;
}

/* A time of day under an unusual heading. *sure: the heading or the user says that it is a time, and no duration. */
static size_t clock_find(const struct row *row, bool *sure) {
    size_t found = NO_FIELD, times = 0;
    char words[AFFECTED_KEY_BYTES];
    for (size_t i = 0; i < row->plan->count; i++) {
        const struct cells_column *column = &row->plan->columns[i];
        if (column->use == CELLS_DROPPED || column->use == CELLS_SECRET || !is_clock(row->cells[i])) continue;
        (void)fold(words, sizeof words, column->name, true);
        const bool named = fold_find(words, "time") || fold_find(words, "clock") || fold_find(words, "uhrzeit") ||
                           (fields_of(row, AFFECTED_SEEN)->count > 1 && fields_of(row, AFFECTED_SEEN)->list[1] == i);
        if (named || found == NO_FIELD) found = i;
        times += named;
    }
    *sure = times == 1;
    return found;
}

static bool seen_read(struct row *row, uint64_t *out_ms) {
    struct findings_summary *summary = row->reader->summary;
    size_t field = field_of(row, AFFECTED_SEEN);
    size_t clock = field_of(row, AFFECTED_CLOCK);
    const size_t zone = field_of(row, AFFECTED_ZONE);
    struct date_told told;
    bool joined;
    if (field == NO_FIELD) {
        *out_ms = row->reader->options->seen_ms;
        if (*out_ms == 0) snprintf(row->reason, sizeof row->reason, "%s", ADVISED("the row has no time", "; --seen gives it one"));
        return *out_ms != 0;
    }
    if (fields_of(row, AFFECTED_CLOCK)->count == 0 && !memchr(row->cells[field].data, ':', row->cells[field].size) &&
        date_read(&told, row->cells[field], DATE_DAY_FIRST, &(struct zone){0}) != DATE_NONE && !told.timed) {
        bool sure;
        clock = clock_find(row, &sure);
        if (clock != NO_FIELD && !sure)
            return refuse(row, clock, ADVISED("may be the row's time of day", "; say --column NAME=clock or NAME=none"));
    }
    const struct zone usual = zone_of(row, field, clock);
    const struct bytes time = clock != NO_FIELD && clock != field ? row->cells[clock] : bytes_of(NULL, 0);
    const enum date_said said = date_cells_read(&told, &joined, row->cells[field], time, row->reader->options->dates, &usual);
    row->taken[field] = true;
    if (joined && said != DATE_UNCLEAR) field = clock;
    summary->orders |= 1u << told.proved;
    summary->unclear |= said == DATE_UNCLEAR;
    if (said == DATE_NONE) return refuse(row, field, "is no time; write it as 2026-01-31T12:00:00Z");
    if (said == DATE_UNCLEAR)
        return refuse(row, field, ADVISED("could be two dates", "; say which with --dates day-first or --dates month-first"));
    if (!told.zoned && zone != NO_FIELD) return refuse(row, zone, "is no time zone; write " ZONE_WORDS_FORMS);
    if (!told.zoned)
        return refuse(row, field,
                      ADVISED("has no time zone", "; say which it is, such as with --zone UTC or --zone Europe/Vienna"));
    if (told.twice) return refuse(row, field, "came twice or never there, because the clocks were changed; add its offset");
    row->taken[field] = told.timed && row->cells[field].size > 2; /* the reader sees that it was only a day or an hour */
    if (zone != NO_FIELD) row->taken[zone] = true;
    *out_ms = told.ms;
    return true;
}

/* --- hosts, names and accounts --- */

/* Reads an address, a name or a URL's host. *port: the one that stands behind it, if any. */
static bool host_read(struct row *row, struct bytes text, struct observable *out, struct bytes *port) {
    struct arena *arena = &row->reader->arena;
    struct reading reading;
    const char *reason;
    uint8_t *quick = text.size > 0 && isdigit(text.data[text.size - 1]) ? arena_take(arena, ADDRESS_IPV4_BYTES) : NULL;
    if (quick && address_ipv4(quick, text)) {
        *out = (struct observable){OBSERVABLE_IPV4, bytes_of(quick, ADDRESS_IPV4_BYTES)};
        return true;
    }
    if (reading_value(&reading, OBSERVABLE_TEXT, READING_SEARCH, text, arena, &reason) != OK) return false;
    if (reading.port.size > 0) *port = reading.port;
    if (reading.value.kind == OBSERVABLE_URL &&
        reading_value(&reading, OBSERVABLE_TEXT, READING_SEARCH, valueset_url_host(reading.value.value), arena, &reason) != OK)
        return false;
    *out = reading.value;
    return out->kind == OBSERVABLE_IPV4 || out->kind == OBSERVABLE_IPV6 || out->kind == OBSERVABLE_DOMAIN;
}

static bool is_bot(const struct row *row) { return row->address_count > 0 && strcmp(row->host.type->name, "infected-system") == 0; }

static bool is_at_address(const struct row *row, struct observable host, struct bytes url) {
    char text[ADDRESS_TEXT_BYTES];
    address_text(text, host.value);
    return memchr(url.data, '/', url.size) &&
           (row->address_count == 0 ? row->host.address.size == 0 : bytes_same_any_case(bytes_trimmed(row->addresses), text));
}

/* Takes the first name among the part's cells, and returns its field. A cell that is no name stays among the row's other cells,
   and so does a URL. An address there is the host's, if the row has no other. */
static size_t name_read(struct row *row, enum affected_part part, struct finding *out) {
    const struct affected_fields *fields = fields_of(row, part);
    for (size_t i = 0; i < fields->count; i++) {
        const struct bytes cell = row->cells[fields->list[i]];
        struct observable host;
        struct bytes port = {0};
        if (!filled(cell) || (row->plan->columns[fields->list[i]].may_be_asked && is_bot(row))) continue;
        if (!host_read(row, cell, &host, &port)) {
            if (part == AFFECTED_NAME && memchr(cell.data, '.', cell.size)) row->unread_name = cell;
            continue;
        }
        /* A page at the row's own address is what needs repair. */
        if (host.kind != OBSERVABLE_DOMAIN && part == AFFECTED_SITE && out == &row->host && is_at_address(row, host, cell)) {
            if (row->address_count == 0) out->address = host.value;
            return fields->list[i];
        }
        if (host.kind != OBSERVABLE_DOMAIN && (out != &row->host || row->address_count + out->address.size > 0)) continue;
        *(host.kind == OBSERVABLE_DOMAIN ? &out->name : &out->address) = host.value;
        row->taken[fields->list[i]] = port.size == 0 && !memchr(cell.data, '/', cell.size);
        if (out->name.size > 0) return fields->list[i];
    }
    return NO_FIELD;
}

/* Beside an address, a URL is mostly one that the host has contacted. In findings of these types it is what needs repair. */
static bool is_of_sites(const struct finding_type *type) {
    return strcmp(type->class_name, "vulnerable") == 0 || strcmp(type->name, "application-compromise") == 0 ||
           strcmp(type->name, "unauthorised-information-modification") == 0 || strcmp(type->name, "phishing") == 0 ||
           strcmp(type->name, "malware-distribution") == 0;
}

static void account_read(struct row *row) {
    const size_t field = field_of(row, AFFECTED_ACCOUNT);
    struct observable site;
    struct bytes port;
    if (field == NO_FIELD) return;
    if (row->plan->columns[field].may_be_tried && row->address_count > 0 &&
        strcmp(row->host.type->class_name, "intrusion-attempts") == 0) {
        withheld_note(row, "", field);
        return;
    }
    const struct credentials_login login = credentials_login(row->cells[field]);
    if (login.more) withheld_note(row, "secrets in ", field);
    row->taken[field] = true;
    row->account.account = login.account;
    if (login.site.size > 0 && host_read(row, login.site, &site, &port) && site.kind == OBSERVABLE_DOMAIN)
        row->account.name = site.value;
}

static void names_read(struct row *row) {
    const bool contacted = row->contacted;
    struct finding *host = &row->host, *account = &row->account;
    const bool logs_in = account->account.size > 0, mails = logs_in && memchr(account->account.data, '@', account->account.size);
    row->named = contacted ? NO_FIELD : name_read(row, AFFECTED_NAME, host);
    const bool addressed = row->address_count + host->address.size > 0;
    if (row->named == NO_FIELD && !contacted && (addressed ? is_of_sites(host->type) : !logs_in))
        row->named = name_read(row, AFFECTED_SITE, host);
    if (logs_in && account->name.size == 0 && !contacted) row->site = name_read(row, AFFECTED_SITE, account);
    if (logs_in && account->name.size == 0 && (!mails || (!addressed && row->plan->fit.known))) account->name = host->name;
    if (bytes_equal(account->name, host->name)) row->site = NO_FIELD;
    if (logs_in && !addressed && bytes_equal(account->name, host->name)) host->name = bytes_of(NULL, 0);
    if (host->name.size > 0) row->unread_name = bytes_of(NULL, 0);
    if (host->name.size == 0 && addressed) row->reverse = name_read(row, AFFECTED_REVERSE, host) != NO_FIELD;
}

/* Returns whether the row's name is one that the victim has contacted. */
static bool type_read(struct row *row) {
    const struct affected_fit *fit = &row->plan->fit;
    const size_t field = field_of(row, AFFECTED_TYPE);
    const struct affected_said said = field != NO_FIELD ? affected_said(fit, row->cells[field]) : (struct affected_said){0};
    if (said.type) row->taken[field] = finding_type_named(row->cells[field]) == said.type;
    row->host.type = said.type ? said.type : fit->type ? fit->type : row->reader->options->type;
    return said.contacted;
}

/* "443", "443.0" and "443/tcp". Returns whether that is all that the text says. */
static bool port_read(struct finding *finding, struct bytes text) {
    uint64_t number;
    if (bytes_ends(text, ".0")) text.size -= 2;
    if (!fields_number(&number, fields_split(&text, '/'), UINT16_MAX) || number == 0) return false;
    finding->port = (uint16_t)number;
    return text.size == 0;
}

/* Takes the next of a cell's addresses. */
static bool address_next(struct row *row, struct bytes *rest, struct finding *finding) {
    struct observable host;
    struct bytes port = {0};
    if (!host_read(row, blanks_part_take(rest, LIST_SIGNS), &host, &port) || host.kind == OBSERVABLE_DOMAIN) return false;
    finding->address = host.value;
    if (port.size > 0) (void)port_read(finding, port);
    return true;
}

/* What a cell says of address number `index`. Beside several addresses it may be a list in their order. n6 leaves out what it does
   not know, so its shorter list says nothing of any address. */
static struct bytes cell_for(const struct row *row, size_t field, size_t index) {
    struct bytes own = {0};
    size_t count = 0;
    if (row->address_count < 2) return row->cells[field];
    for (struct bytes rest = row->cells[field]; rest.size > 0; count++) {
        const struct bytes next = blanks_part_take(&rest, LIST_SIGNS);
        if (count == index) own = next;
    }
    return count == row->address_count ? own : row->plan->fit.n6 ? bytes_of(NULL, 0) : row->cells[field];
}

/* Returns the cell that stands in the place of an AS number and is none, if there is one. */
static struct bytes place_read(struct row *row, struct finding *host, size_t index) {
    const struct affected_fields *numbers = fields_of(row, AFFECTED_ASN), *countries = fields_of(row, AFFECTED_COUNTRY);
    struct bytes unread = {0};
    for (size_t i = 0; i < countries->count && !host->country[0]; i++)
        row->taken[countries->list[i]] = route_country_read(host->country, cell_for(row, countries->list[i], index));
    for (size_t i = 0; i < numbers->count && host->asn == 0; i++) {
        const size_t field = numbers->list[i];
        const struct bytes cell = cell_for(row, field, index);
        if (filled(row->cells[field]) && !route_as_written(&host->asn, cell) && (cell.size == 0 || filled(cell)))
            unread = row->cells[field];
        row->taken[field] = true;
    }
    return host->asn == 0 ? unread : bytes_of(NULL, 0);
}

/* --- the other cells --- */

static bool is_flag(struct bytes cell) {
    char word[8];
    return fold(word, sizeof word, cell, false) && word[0] && !strchr(word, ' ') && fold_find("y n yes no true false 0 1", word);
}

/* The affected site's URL, or CVE numbers under any heading. */
static bool is_known(const struct row *row, size_t field) {
    const struct bytes cell = row->cells[field];
    return field == row->named || field == row->site ? !memchr(cell.data, ' ', cell.size) : cve_only(cell);
}

static bool mentions(struct bytes cell, struct bytes account) {
    const struct bytes user = fields_split(&account, '@');
    for (size_t at = 0; user.size > 0 && at + user.size <= cell.size; at++)
        if (strncasecmp((const char *)cell.data + at, (const char *)user.data, user.size) == 0 &&
            (at == 0 || !isalnum(cell.data[at - 1])) && (at + user.size == cell.size || !isalnum(cell.data[at + user.size])))
            return true;
    return false;
}

static void cell_add(struct row *row, struct finding *finding, struct bytes name, struct bytes value) {
    if (value.size > 0 && finding->column_count < FINDING_COLUMNS_MAX)
        row->reader->columns[finding->column_count++] = (struct finding_column){name, value};
}

static bool is_host(const struct row *row) { return row->address_count + row->host.address.size + row->host.name.size > 0; }

static bool is_for(const struct row *row, const struct finding *finding, size_t field) {
    const enum cells_side side = field == row->site ? CELLS_OF_ACCOUNT : row->plan->columns[field].side;
    if (finding->account.size == 0) return side != CELLS_OF_ACCOUNT && !mentions(row->cells[field], row->account.account);
    return side != CELLS_OF_HOST || !is_host(row);
}

/* Behind those that the finding has, whose names stay theirs. */
static void cells_add(struct row *row, struct finding *finding) {
    const size_t own = finding->column_count;
    for (size_t i = 0; i < row->plan->count; i++) {
        const struct cells_column *column = &row->plan->columns[i];
        struct bytes cell = row->cells[i];
        if (cell.size == 0 || row->taken[i] || column->use == CELLS_DROPPED) continue;
        if (column->use == CELLS_TAXONOMY && bytes_equal_text(cell, finding->type->class_name)) continue;
        if (column->use == CELLS_SECRET ? !(column->listed && is_flag(cell)) : column->use == CELLS_OFFERED && !is_known(row, i)) {
            row->reader->summary->offers |= column->use == CELLS_OFFERED;
            withheld_note(row, "", i);
            continue;
        }
        size_t same = 0;
        while (same < own && !bytes_equal(finding->columns[same].name, column->name)) same++;
        if (same < own || !is_for(row, finding, i)) continue;
        if (column->side == CELLS_OF_ACCOUNT) cell = credentials_login(cell).account;
        const struct bytes shown = credentials_hide(cell, &row->reader->arena);
        if (!bytes_equal(shown, row->cells[i])) withheld_note(row, "secrets in ", i);
        cell_add(row, finding, column->name, shown);
    }
}

static enum err finding_give(struct row *row, struct finding *finding, bool undetermined) {
    struct cells_reader *reader = row->reader;
    cells_add(row, finding);
    if (!finding_valid(finding)) {
        snprintf(row->reason, sizeof row->reason, "%s",
                 ADVISED("the row has more than 64 KiB", "; --column NAME=none drops a column"));
        return OK;
    }
    reader->summary->findings++;
    reader->summary->undetermined += undetermined;
    return reader->options->visit(reader->options->context, finding);
}

static enum err hosts_give(struct row *row, bool undetermined) {
    struct arena *arena = &row->reader->arena;
    struct bytes rest = row->addresses;
    enum err err = OK;
    for (size_t index = 0; err == OK && !row->reason[0] && (index == 0 || index < row->address_count); index++) {
        struct finding host = row->host;
        if (rest.size > 0 && !address_next(row, &rest, &host)) return ERR_MEMORY; /* it was read before */
        cell_add(row, &host, bytes_of_text(FINDING_UNREAD_ASN), credentials_hide(place_read(row, &host, index), arena));
        cell_add(row, &host, bytes_of_text(FINDING_UNREAD_NAME), credentials_hide(row->unread_name, arena));
        if (row->reverse) cell_add(row, &host, bytes_of_text(FINDING_REVERSE), host.name);
        err = finding_give(row, &host, undetermined);
    }
    return err;
}

/* A spreadsheet's last row. */
static bool is_sum(const struct row *row) {
    char word[16];
    size_t first = 0;
    while (first < row->plan->count && row->cells[first].size == 0) first++;
    if (first == row->plan->count || row->cells[first].size >= sizeof word || !isalpha(row->cells[first].data[0])) return false;
    for (size_t i = first + 1; i < row->plan->count; i++)
        if (bytes_trimmed_of(row->cells[i], "0123456789").size > 0) return false;
    return fold(word, sizeof word, row->cells[first], false) && fold_find("total totals sum summe gesamt", word);
}

static bool row_read(struct row *row) {
    const size_t address = field_of(row, AFFECTED_ADDRESS), port = field_of(row, AFFECTED_PORT);
    if (address != NO_FIELD) {
        row->addresses = row->cells[address];
        row->taken[address] = true;
        for (struct bytes rest = row->addresses; rest.size > 0; row->address_count++)
            if (!address_next(row, &rest, &(struct finding){0})) return refuse(row, address, "is no IP address");
        if (row->address_count > ADDRESSES_MAX) return refuse(row, address, "has more than 256 addresses");
    }
    if (port != NO_FIELD) row->taken[port] = port_read(&row->host, row->cells[port]);
    account_read(row);
    names_read(row);
    if (is_host(row) || row->account.account.size > 0) return seen_read(row, &row->host.seen_ms);
    snprintf(row->reason, sizeof row->reason, "the row names no affected address, host or account");
    return false;
}

/* A label counts also in a column that stays. */
static void labels_read(const struct row *row, const struct intake_place *place) {
    struct findings_summary *summary = row->reader->summary;
    const enum tlp before = summary->label.tlp;
    for (size_t i = 0; i < row->plan->count; i++) {
        const struct cells_column *column = &row->plan->columns[i];
        if (row->cells[i].size == 0 || row->taken[i] || column->use == CELLS_DROPPED || column->use == CELLS_SECRET) continue;
        if (column->scheme != SCHEME_NAME_NONE || textlabel_possible(row->cells[i]))
            (void)textlabel_value(&summary->label, column->scheme, column->name, row->cells[i]);
    }
    if (summary->label.tlp == before) return;
    summary->label_place = *place;
    summary->row_tlp = summary->label.tlp;
}

/* Counts a row that reports nothing. Its label covers the report all the same. */
static bool is_void(struct row *row, const struct intake_place *place) {
    struct findings_summary *summary = row->reader->summary;
    const struct rowjudge_said said = rowjudge_row(&row->plan->judge, &row->plan->fit, row->cells);
    if (said.judgement < JUDGED_VOID) return false;
    labels_read(row, place);
    if (summary->harmless++ == 0) (void)excerpt(summary->harmless_by, SHOWN_BYTES, row->plan->columns[said.field].name);
    return true;
}

enum err cells_row(struct cells_reader *reader, const struct cells_plan *plan, const struct bytes *cells,
                   const struct intake_place *place) {
    struct row row = {
        .reader = reader, .plan = plan, .cells = cells, .site = NO_FIELD, .named = NO_FIELD, .host.columns = reader->columns};
    enum err err = OK;
    arena_reset(&reader->arena);
    if (!reader->summary->source) reader->summary->source = plan->fit.source;
    if (plan->fault[0]) {
        cells_skip(reader, place, plan->fault);
        return OK;
    }
    if (is_sum(&row) || is_void(&row, place)) return OK;
    row.contacted = type_read(&row);
    const bool undetermined = !row.host.type;
    if (undetermined) row.host.type = finding_type_undetermined();
    if (row_read(&row)) {
        labels_read(&row, place);
        if (is_host(&row)) err = hosts_give(&row, undetermined);
        row.account.seen_ms = row.host.seen_ms;
        row.account.type = row.host.type;
        row.account.columns = reader->columns;
        if (err == OK && !row.reason[0] && row.account.account.size > 0) err = finding_give(&row, &row.account, undetermined);
    }
    if (row.reason[0]) cells_skip(reader, place, row.reason);
    return err;
}
