#include "node/formats/text/csvcell.h"

#include <string.h>

/* Some locales' spreadsheets treat the full-width forms of = + - @ like the ASCII ones. */
static bool wide_operator(struct bytes text) {
    static const char *const operators[] = {"\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0"};
    for (size_t i = 0; text.size >= 3 && i < countof(operators); i++)
        if (memcmp(text.data, operators[i], 3) == 0) return true;
    return false;
}

/* True if the text begins like a formula, even after spaces and quotes, which some programs strip. */
static bool formula_like(struct bytes text) {
    size_t at = 0;
    while (at < text.size && (text.data[at] == ' ' || text.data[at] == '\'' || text.data[at] == '"')) at++;
    if (at == text.size) return false;
    uint8_t c = text.data[at];
    return c == '=' || c == '+' || c == '-' || c == '@' || (c >= '\t' && c <= '\r') ||
           (c == 0xef && wide_operator(bytes_of(text.data + at, text.size - at)));
}

enum { QUOTED = 1, DOUBLED = 2 };

/* For each byte value, the quoting that a CSV field with that byte needs. Semicolons need quotes too, because some programs split
   at them. */
static const uint8_t asks[256] = {
    [0 ... ' ' - 1] = QUOTED,
    [','] = QUOTED,
    [';'] = QUOTED,
    ['"'] = QUOTED | DOUBLED,
};

void csvcell_put(struct buf *out, struct bytes text) {
    uint8_t asked = 0;
    for (size_t i = 0; i < text.size; i++) asked |= asks[text.data[i]];
    if (asked) buf_put_u8(out, '"');
    if (formula_like(text)) buf_put_u8(out, '\'');
    if (!(asked & DOUBLED)) buf_put(out, text);
    for (size_t i = 0; (asked & DOUBLED) && i < text.size; i++) {
        if (text.data[i] == '"') buf_put_u8(out, '"');
        buf_put_u8(out, text.data[i]);
    }
    if (asked) buf_put_u8(out, '"');
}

struct bytes csvcell_unguard(struct bytes field) {
    if (field.size < 2 || field.data[0] != '\'') return field;
    struct bytes bare = bytes_of(field.data + 1, field.size - 1);
    return formula_like(bare) ? bare : field;
}
