#include "node/formats/values/route_file.h"

#include "node/base/texts.h"

#include <ctype.h>

static bool is_one_of(uint8_t byte, const char *bytes) { return byte != 0 && strchr(bytes, byte); }

/* The next line that has more than a comment. */
static bool line_next(struct bytes *line, struct bytes *text, size_t *number) {
    while (fields_line(line, text, number)) {
        *line = bytes_trimmed_of(fields_split(line, '#'), " \t\r");
        if (line->size > 0) return true;
    }
    return false;
}

bool route_file_is_registry(struct bytes text) {
    struct bytes line;
    size_t number = 0;
    return line_next(&line, &text, &number) && memchr(line.data, '|', line.size);
}

static enum err refuse(struct route_file *file, const char *problem) {
    file->problem = problem;
    return ERR_SYNTAX;
}

/* "10.1.2.0/2" is a slip of the finger, and would be a quarter of the Internet. */
static bool has_host_bits(struct bytes entry, const struct route_scope *scope, struct arena *arena) {
    struct route_scope address;
    if (scope->kind >= ROUTE_AS || !route_scope_read(&address, fields_split(&entry, '/'), arena)) return false;
    return route_point_compare(address.first, scope->first) != 0;
}

static enum err plain_line(struct route_file *file, struct bytes line, bool first, struct arena *arena) {
    struct route_scope scope;
    size_t at = (line = bytes_trimmed_of(line, ",;\" \t")).size, member = 0;
    while (at > 0 && !is_one_of(line.data[at - 1], ",; \t")) at--;
    const struct bytes entry = bytes_trimmed_of(bytes_of(line.data, at), ",;\" \t");
    const struct bytes name = bytes_trimmed_of(bytes_of(line.data + at, line.size - at), "\"");
    if (entry.size == 0) return refuse(file, "give an entry and a member, such as 192.0.2.0/24,NAME");
    if (!route_scope_read(&scope, entry, arena)) {
        bool header = first;
        for (size_t i = 0; i < entry.size; i++) header &= isalpha(entry.data[i]) || is_one_of(entry.data[i], " _");
        return header ? OK : refuse(file, "give one network, range, AS number, domain or country, and then the member");
    }
    if (has_host_bits(entry, &scope, arena)) return refuse(file, "the address is not the first of its network; check the length");
    if (!fields_name_valid(name)) return refuse(file, "give the member's name, as `comity group show` prints it");
    while (member < file->name_count && !bytes_equal_text(name, file->names[member])) member++;
    if (member == ROUTE_FILE_MEMBERS_MAX) return refuse(file, "the files name more members than a group can have");
    if (member == file->name_count) memcpy(file->names[file->name_count++], name.data, name.size);
    return route_table_add(&file->table, &scope, (uint32_t)member);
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

/* registry|cc|type|start|value|date|status. The version line begins with a number, and a summary has "*" as its country. */
static enum err registry_line(struct route_file *file, struct bytes line) {
    struct bytes field[7];
    struct route_scope scope;
    for (size_t i = 0; i < 7; i++) field[i] = fields_split(&line, '|');
    if ((field[0].size > 0 && isdigit(field[0].data[0])) || bytes_equal_text(field[1], "*")) return OK;
    if (bytes_equal_text(field[6], "available") || bytes_equal_text(field[6], "reserved")) return OK;
    if (field[6].size == 0 || !record_scope(&scope, field[2], field[3], field[4]))
        return refuse(file, "this is no record of a delegation file; was the download cut short?");
    const struct route_answer answer = route_table_at(&file->table, &(struct route_scope){.kind = ROUTE_COUNTRY, .name = field[1]});
    file->foreign += !answer.entry;
    enum err err = answer.entry ? route_table_add(route_table_registry(&file->table), &scope, answer.entry->member) : OK;
    if (err == OK && answer.rival) err = route_table_add(file->table.registry, &scope, answer.rival->member);
    return err;
}

enum err route_file_read(struct route_file *file, struct bytes text) {
    const bool registry = route_file_is_registry(text);
    struct arena arena = {0};
    enum err err = OK;
    file->line = 0;
    for (bool first = true; err == OK && line_next(&file->text, &text, &file->line); first = false) {
        arena_reset(&arena);
        err = registry ? registry_line(file, file->text) : plain_line(file, file->text, first, &arena);
        if (err == OK && file->table.count + (file->table.registry ? file->table.registry->count : 0) > ROUTE_FILE_ENTRIES_MAX)
            err = refuse(file, "a routing table has at most a million entries");
    }
    arena_free(&arena);
    return err == OK ? route_table_finish(&file->table) : err;
}
