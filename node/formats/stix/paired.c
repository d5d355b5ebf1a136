#include "node/formats/stix/paired.h"

#include "node/formats/values/address.h"

#include <string.h>

struct observable paired_address(struct bytes rest) {
    return (struct observable){rest.size == 1 + ADDRESS_IPV4_BYTES ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6,
                               bytes_of(rest.data + 1, rest.size - 1)};
}

static bool path_is(const struct pattern_path *path, const char *object, const char *first, size_t steps, const char *last) {
    return path->step_count == steps && bytes_equal_text(path->object, object) && bytes_equal_text(path->steps[0].name, first) &&
           bytes_equal_text(path->steps[steps - 1].name, last);
}

static bool port_take(struct paired_reader *reader, const struct pattern_comparison *comparison, enum paired_side end) {
    const struct bytes digits = comparison->value;
    if (reader->port_side != PAIRED_SIDE_NONE || digits.size > 5) return false;
    for (size_t i = 0; i < digits.size; i++) {
        if (digits.data[i] < '0' || digits.data[i] > '9') return false;
        reader->port = 10 * reader->port + (unsigned)(digits.data[i] - '0');
    }
    reader->port_side = end;
    return reader->port > 0 && reader->port <= UINT16_MAX;
}

/* `end`: where an address may stand; a name may stand there only if `named`. */
static bool value_take(struct paired_reader *reader, const struct pattern_comparison *comparison, struct arena *arena,
                       enum paired_side end, bool named) {
    struct observable value;
    if (!pattern_observable(&value, comparison, arena)) return false;
    if (value.kind == OBSERVABLE_DOMAIN && named && reader->name.kind == 0) {
        reader->name = value;
        return true;
    }
    if ((value.kind != OBSERVABLE_IPV4 && value.kind != OBSERVABLE_IPV6) || reader->address_side != PAIRED_SIDE_NONE) return false;
    reader->address = value;
    reader->address_side = end;
    return end != PAIRED_SIDE_NONE;
}

static bool comparison_take(struct paired_reader *reader, const struct pattern_comparison *comparison, struct arena *arena) {
    static const char traffic[] = "network-traffic", name[] = "domain-name";
    const struct pattern_path *path = &comparison->path;
    if (comparison->negated || comparison->relation != PATTERN_EQUAL) return false;
    if (path_is(path, traffic, "dst_ref", 2, "type") || path_is(path, traffic, "src_ref", 2, "type")) return true;
    if (path_is(path, traffic, "dst_port", 1, "dst_port")) return port_take(reader, comparison, PAIRED_SIDE_TO);
    if (path_is(path, traffic, "src_port", 1, "src_port")) return port_take(reader, comparison, PAIRED_SIDE_FROM);
    if (path_is(path, traffic, "dst_ref", 2, "value")) return value_take(reader, comparison, arena, PAIRED_SIDE_TO, true);
    if (path_is(path, traffic, "src_ref", 2, "value")) return value_take(reader, comparison, arena, PAIRED_SIDE_FROM, false);
    if (path_is(path, name, "value", 1, "value")) return value_take(reader, comparison, arena, PAIRED_SIDE_NONE, true);
    return path_is(path, name, "resolves_to_refs", 3, "value") &&
           value_take(reader, comparison, arena, PAIRED_SIDE_RESOLVED, false);
}

void paired_compare(struct paired_reader *reader, const struct pattern_comparison *comparison, struct arena *arena) {
    reader->other = reader->other || !comparison_take(reader, comparison, arena);
}

void paired_join(struct paired_reader *reader, const struct pattern_join *join) {
    reader->other |= join->joint != PATTERN_AND && join->joint != PATTERN_OBSERVATION && join->joint != PATTERN_BETWEEN;
}

static enum paired_form form_of(const struct paired_reader *reader) {
    const enum paired_side address = reader->address_side, port = reader->port_side;
    if (reader->other) return PAIRED_NONE;
    if (reader->name.kind == 0)
        return address != port || port == PAIRED_SIDE_NONE ? PAIRED_NONE
               : port == PAIRED_SIDE_TO                    ? PAIRED_TO_PORT
                                                           : PAIRED_FROM_PORT;
    if (address == PAIRED_SIDE_NONE && port == PAIRED_SIDE_TO) return PAIRED_NAME_PORT;
    return address == PAIRED_SIDE_RESOLVED && port == PAIRED_SIDE_NONE ? PAIRED_NAME_ADDRESS : PAIRED_NONE;
}

static bool value_find(const struct item *item, struct observable value, uint16_t *index) {
    for (*index = 0; *index < item->observable_count; ++*index)
        if (item->observables[*index].kind == value.kind && bytes_equal(item->observables[*index].value, value.value)) return true;
    return false;
}

void paired_end(const struct paired_reader *reader, const struct item *item, struct paired *out) {
    const enum paired_form form = form_of(reader);
    uint16_t second;
    *out = (struct paired){.rest = {(uint8_t)form}};
    if (form == PAIRED_NONE || !value_find(item, reader->name.kind != 0 ? reader->name : reader->address, &out->index)) return;
    if (form != PAIRED_NAME_ADDRESS) {
        put_be16(out->rest + 1, (uint16_t)reader->port);
        out->rest_size = 3;
    } else if (value_find(item, reader->address, &second)) {
        memcpy(out->rest + 1, reader->address.value.data, reader->address.value.size);
        out->rest_size = (uint8_t)(1 + reader->address.value.size);
    }
}
