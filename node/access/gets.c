#include "node/access/gets.h"

#include "node/base/fields.h"

static const char *const names[GETS_COUNT] = {"discussions",       "tasks",        "alerts", "requests", "personal-data",
                                              "protected-persons", "hidden-groups"};

const char *gets_name(unsigned index) { return names[index]; }

unsigned gets_named(struct bytes name) {
    for (unsigned i = 0; i < GETS_COUNT; i++)
        if (bytes_equal_text(name, names[i])) return 1u << i;
    return 0;
}

bool gets_parse(unsigned *out, struct bytes text) {
    *out = 0;
    if (bytes_equal_text(text, "none")) return true;
    do {
        const unsigned kind = gets_named(fields_split(&text, ','));
        if (kind == 0) return false;
        *out |= kind;
    } while (text.size > 0);
    return true;
}

void gets_put(struct buf *out, unsigned gets, const char *separator) {
    for (unsigned i = 0; i < GETS_COUNT; i++)
        if (gets >> i & 1) buf_put_format(out, "%s%s", gets & ((1u << i) - 1) ? separator : "", names[i]);
}
