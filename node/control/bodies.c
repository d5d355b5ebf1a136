#include "node/control/bodies.h"

#include "gossip/codec/schema_table.h"

struct bytes asked_text(const char *text) {
    if (!text) return bytes_of(NULL, 0);
    return bytes_of_text(pack_utf8_valid(bytes_of_text(text)) ? text : "");
}

bool told_counts_read(uint64_t *out, size_t count, struct bytes body) {
    struct pack_reader reader = pack_reader_of(body);
    bool all = pack_read_array(&reader) >= count;
    for (size_t i = 0; i < count; i++) out[i] = pack_read_uint(&reader);
    return all && !pack_failed(&reader);
}

SCHEMA(ask_nothing);

SCHEMA(observable, UINT(kind, 0, UINT8_MAX), BIN(value));

struct schema_list observables_list(struct buf *out, const struct observable *values, size_t count) {
    for (size_t i = 0; i < count; i++) (void)observable_write(out, &values[i]);
    return (struct schema_list){(uint32_t)count, bytes_of_buf(out)};
}

SCHEMA(ask_name, STR(name));
SCHEMA(ask_flag, BOOL(on));
SCHEMA(ask_number, UINT(number));
SCHEMA_SHORT(told_error, 2, NULL, UINT(err, 1, ERR_COUNT - 1), STR(text), STR(id), BIN(values));
SCHEMA(told_bytes, BIN(bytes));
SCHEMA(ask_verb, STR(verb));
SCHEMA(ask_named, STR(verb), STR(name));
SCHEMA(ask_noted, STR(verb), STR(name), STR(note));
SCHEMA(ask_verb_number, STR(verb), UINT(number));
SCHEMA(ask_values, RECORDS_BEHIND(values, observable));
SCHEMA(ask_look, STR(verb), RECORDS(values, observable));
