#include "node/formats/markings/unknown_markings.h"

#include "gossip/codec/pack.h"
#include "node/formats/markings/marking.h"

void unknown_markings_merge(struct marks *into, const struct marks *more) {
    if (!marking_merge(into, more)) *into = (struct marks){.unknown = bytes_of_text(MARKING_CONTRADICTION)};
}

/* Returns an unknown marking's name in a form that struct marks can store: shortened, or replaced by a placeholder if it is empty
   or has control characters. */
static struct bytes shown(struct bytes what) {
    if (what.size > MARKS_NAME_BYTES_MAX) what.size = MARKS_NAME_BYTES_MAX;
    while (what.size > 0 && !pack_utf8_valid(what)) what.size--;
    for (size_t i = 0; i < what.size; i++)
        if (what.data[i] < ' ' || what.data[i] == 0x7f) return bytes_of_text("with control characters");
    return what.size > 0 ? what : bytes_of_text("of no name");
}

void unknown_markings_add(struct unknown_markings *unclear, struct bytes name, struct bytes id, struct marks *marks,
                          enum tlp *tlp) {
    const struct intake_options *options = unclear->options;
    const struct answer *answer = answers_find(options->answers, unclear->source, name, id);
    if (answer) {
        unknown_markings_merge(marks, &answer->marks);
        *tlp = tlp_stricter(*tlp, answer->tlp);
        if (options->answered && !unclear->silent) options->answered(options->context, answer, unclear->source);
        return;
    }
    struct marks unknown = {.unknown = shown(id.size > 0 ? id : name)};
    unknown_markings_merge(marks, &unknown);
    if (name.size == 0) name = id;
    /* An object may have a marking itself and from its report too. */
    for (size_t i = 0; i < unclear->count; i++)
        if (bytes_equal(unclear->list[i].name, name) && bytes_equal(unclear->list[i].id, id)) return;
    if (unclear->count < INTAKE_UNSURE_MAX) unclear->list[unclear->count++] = (struct intake_unsure){name, id, unclear->source};
}

bool unknown_markings_report(const struct unknown_markings *unclear, const struct intake_place *place, struct bytes id) {
    const struct intake_options *options = unclear->options;
    if (unclear->count == 0 || !options->unsure) return false;
    options->unsure(options->context, place, id, unclear->list, unclear->count);
    return true;
}
