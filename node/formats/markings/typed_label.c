#define _GNU_SOURCE /* memmem */
#include "node/formats/markings/typed_label.h"

#include "node/base/contains.h"
#include "node/formats/markings/textlabel.h"

#include <ctype.h>
#include <string.h>

static bool begins_line(struct bytes text, const uint8_t *at) {
    const size_t before = (size_t)(at - text.data);
    return before == 0 || at[-1] == '\n' || at[-1] == '"' || (before > 1 && at[-2] == '\\' && at[-1] == 'n');
}

enum tlp typed_label(struct bytes text) {
    static const char head[] = "TLP:";
    if (!bytes_contain_text(text, head)) return TLP_NONE;
    struct textlabel label = {0};
    const uint8_t *const end = text.data + text.size;
    for (const uint8_t *at = text.data, *next; (at = memmem(at, (size_t)(end - at), head, sizeof head - 1)); at = next) {
        for (next = at + sizeof head - 1; next < end && (isupper(*next) || *next == '+');) next++;
        const uint8_t before = at > text.data ? at[-1] : 0, after = next < end ? *next : 0;
        const bool bracketed = (before == '[' && after == ']') || (before == '(' && after == ')');
        const bool field = before == after && (after == '"' || after == 0);
        if (bracketed || (begins_line(text, at) && !field)) (void)textlabel_read(&label, bytes_of(at, (size_t)(next - at)));
    }
    return textlabel_legend(&label) ? TLP_NONE : label.tlp;
}
