#include "node/formats/text/term.h"

#include <stdio.h>

enum term_kind term_kind_of(struct bytes text) {
    const uint8_t *colon = text.size > 0 ? memchr(text.data, ':', text.size < 10 ? text.size : 10) : NULL;
    if (!colon) return TERM_NONE;
    const struct bytes word = bytes_of(text.data, (size_t)(colon - text.data));
    for (enum identifier_kind kind = IDENTIFIER_PHONE; kind < IDENTIFIER_KIND_COUNT; kind++)
        if (bytes_equal_text(word, identifier_kind_name(kind))) return (enum term_kind)kind;
    return bytes_equal_text(word, "national") ? TERM_NATIONAL : bytes_equal_text(word, "person") ? TERM_PERSON : TERM_NONE;
}

struct dating {
    uint32_t date;
    term_visit *visit;
    void *context;
};

static void on_key(void *context, const char *key) {
    const struct dating *dating = context;
    char term[NAME_KEY_BYTES + 24];
    snprintf(term, sizeof term, "person:%s:%u", key, dating->date);
    dating->visit(dating->context, bytes_of_text(term));
}

void term_persons(const struct name *name, uint32_t date, term_visit *visit, void *context) {
    name_keys(name, on_key, &(struct dating){date, visit, context});
}

bool term_spelled(struct bytes term, struct bytes text) {
    struct identifier identifier;
    char room[IDENTIFIER_TERM_BYTES];
    const enum term_kind kind = term_kind_of(term);
    if (kind == TERM_NONE || kind >= TERM_NATIONAL || identifier_read(&identifier, (enum identifier_kind)kind, text)) return false;
    return bytes_equal(identifier_term(&identifier, room), term);
}
