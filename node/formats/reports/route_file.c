#include "node/formats/reports/route_file.h"

#include "node/base/texts.h"
#include "node/formats/text/excerpt.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

#define SHOWN_BYTES 80
#define FIELDS      7

/* The next line that has more than a comment. */
static bool line_next(struct bytes *line, struct bytes *text, size_t *number) {
    if (bytes_begins(*text, "\xef\xbb\xbf")) *text = bytes_of(text->data + 3, text->size - 3);
    while (fields_line(line, text, number)) {
        *line = bytes_trimmed_of(fields_split(line, '#'), " \t\r");
        if (line->size > 0) return true;
    }
    return false;
}

static void line_split(struct bytes field[static FIELDS], struct bytes line) {
    for (size_t i = 0; i < FIELDS; i++) field[i] = fields_split(&line, '|');
}

/* version|registry|serial|records|startdate|enddate|offset. Returns the number of records; 0: it is another line. */
static uint64_t records_announced(const struct bytes field[static FIELDS]) {
    uint64_t count;
    const bool version = field[0].size > 0 && field[0].size <= 3 && isdigit(field[0].data[0]) && field[5].size > 0;
    return version && fields_number(&count, field[3], UINT32_MAX) ? count : 0;
}

bool route_file_is_registry(struct bytes text) {
    struct bytes line, field[FIELDS];
    size_t number = 0;
    if (!line_next(&line, &text, &number)) return false;
    line_split(field, line);
    return records_announced(field) > 0 ||
           (field[1].size <= 2 && (bytes_equal_text(field[2], "asn") || bytes_begins(field[2], "ipv")));
}

enum err route_file_refuse(struct route_file *file, struct bytes line, const char *problem) {
    char shown[EXCERPT_BYTES(SHOWN_BYTES)];
    snprintf(file->problem, sizeof file->problem, "'%s': %.200s", excerpt(shown, SHOWN_BYTES, line), problem);
    return ERR_SYNTAX;
}

enum err route_file_add(struct route_file *file, struct route_table *table, const struct route_scope *scope, uint32_t member) {
    if (file->table.count + (file->table.registry ? file->table.registry->count : 0) < ROUTE_FILE_ENTRIES_MAX)
        return route_table_add(table, scope, member);
    snprintf(file->problem, sizeof file->problem, "a routing table has at most a million entries");
    return ERR_SYNTAX;
}

/* `value` counts AS numbers or IPv4 addresses, and is the length of an IPv6 prefix. */
static bool record_scope(struct route_scope *out, struct bytes type, struct bytes start, struct bytes value) {
    uint8_t address[ADDRESS_IPV6_BYTES];
    uint64_t number;
    if (!fields_number(&number, value, (uint64_t)1 << 32) || number == 0) return false;
    if (bytes_equal_text(type, "ipv6")) {
        if (number > 128 || !address_ipv6(address, start)) return false;
        address[16] = (uint8_t)number;
        return route_scope_of_network(out, bytes_of(address, ADDRESS_IPV6_BYTES));
    }
    if (bytes_equal_text(type, "ipv4") && address_ipv4(address, start))
        *out = (struct route_scope){.kind = ROUTE_IPV4, .first.low = get_be32(address)};
    else if (bytes_equal_text(type, "asn") && route_as_read(start) != 0)
        *out = (struct route_scope){.kind = ROUTE_AS, .first.low = route_as_read(start)};
    else
        return false;
    out->last.low = out->first.low + number - 1;
    return out->last.low <= UINT32_MAX;
}

/* registry|cc|type|start|value|date|status. The NRO's combined file also lists what no country has, such as AS 0, under "ZZ". */
static enum err record_take(struct route_file *file, struct bytes line, const struct bytes field[static FIELDS]) {
    struct route_scope scope;
    char country[3] = "";
    if (bytes_equal_text(field[6], "available") || bytes_equal_text(field[6], "reserved")) return OK;
    if (field[6].size > 0 && bytes_equal_text(field[1], "ZZ")) return OK;
    if (field[6].size == 0 || !record_scope(&scope, field[2], field[3], field[4]))
        return route_file_refuse(file, line, "this is no record of a delegation file; was the download cut short?");
    const struct route_scope place = {.kind = ROUTE_COUNTRY,
                                      .name = bytes_of(country, route_country_read(country, field[1]) ? 2 : 0)};
    const struct route_answer answer = route_table_at(&file->table, &place);
    file->foreign += !answer.entry;
    enum err err = answer.entry ? route_file_add(file, route_table_registry(&file->table), &scope, answer.entry->member) : OK;
    if (err == OK && answer.rival) err = route_file_add(file, file->table.registry, &scope, answer.rival->member);
    return err;
}

/* Files that were joined have a version line each. A summary has "*" as its country, and is no record. */
static enum err registry_read(struct route_file *file, struct bytes text) {
    struct bytes line, field[FIELDS];
    uint64_t announced = 0, records = 0;
    size_t number = 0;
    enum err err = OK;
    while (err == OK && line_next(&line, &text, &number)) {
        line_split(field, line);
        const bool version = field[0].size > 0 && isdigit(field[0].data[0]);
        file->place.line = number;
        if (version && records < announced) break;
        if (version) announced = records + records_announced(field);
        if (version || bytes_equal_text(field[1], "*")) continue;
        records++;
        err = record_take(file, line, field);
    }
    if (err != OK || records >= announced) return err;
    snprintf(
        file->problem, sizeof file->problem,
        "the file ends after %" PRIu64 " of the %" PRIu64
        " records that its version line announces: download it again. If you have chosen some records yourself, remove that line",
        records, announced);
    return ERR_SYNTAX;
}

enum err route_file_read(struct route_file *file, struct bytes text) {
    file->place = (struct intake_place){0};
    const enum err err = route_file_is_registry(text) ? registry_read(file, text) : route_rows_read(file, text);
    return err == OK ? route_table_finish(&file->table) : err;
}
