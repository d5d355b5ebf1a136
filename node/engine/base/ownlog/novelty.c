#include "node/engine/base/ownlog/novelty.h"

#include "gossip/records/marks.h"
#include "node/base/moment.h"
#include "node/control/protocol.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/restated.h"
#include "node/formats/text/input.h"

#define MISP          "extensions." MISP_EXTENSION
#define SECONDS_CHARS 11
#define VALUE_BYTES   4096 /* longer values count as equal, so only their timestamps tell of a change */

/* Compares two items' markings, but ignores the selector that names the object's most strictly marked part. The selector may differ
   between equal objects: once the whole object has that part's label, no part is stricter than the rest. */
static bool same_marks(struct bytes a, struct bytes b) {
    struct marks marks_a, marks_b;
    SCOPED struct buf plain_a = {0}, plain_b = {0};
    if (bytes_equal(a, b)) return true;
    if (marks_decode(&marks_a, a) != OK || marks_decode(&marks_b, b) != OK) return false;
    marks_a.selector = marks_b.selector = bytes_of(NULL, 0);
    return (marks_empty(&marks_a) || marks_write(&plain_a, &marks_a) == OK) &&
           (marks_empty(&marks_b) || marks_write(&plain_b, &marks_b) == OK) &&
           bytes_equal(bytes_of_buf(&plain_a), bytes_of_buf(&plain_b));
}

bool novelty_same_terms(const struct item *one, const struct item *other) {
    return one->tlp == other->tlp && same_marks(one->marks, other->marks);
}

static bool same_content(const struct item *stored, const struct item *input, unsigned flags, bool end_moves) {
    if (end_moves && (flags & CONTROL_ITEM_GENERATED)) return restated_same_but_end(stored->text, input->text);
    /* An unchanged event is no news, also if the release that published it left its references and clusters out. */
    if ((flags & CONTROL_ITEM_CONVERTED) && input->modified_ms > stored->modified_ms &&
        !restated_same_context(stored->text, input->text))
        return false;
    if (flags & (CONTROL_ITEM_GENERATED | CONTROL_ITEM_CONVERTED)) return restated_same(stored->text, input->text, true);
    return stored->modified_ms == input->modified_ms && restated_same(stored->text, input->text, false);
}

enum novelty novelty_of(const struct item *stored, const struct item *input, unsigned flags, bool end_moves) {
    if (!same_content(stored, input, flags, end_moves)) return NOVELTY_CONTENT;
    if (novelty_same_terms(stored, input)) return NOVELTY_NONE;
    return (flags & CONTROL_ITEM_CONVERTED) && !restated_same_tags(stored->text, input->text) ? NOVELTY_RETAGGED : NOVELTY_TERMS;
}

/* A timestamp of MISP; 0: there is none. */
static uint64_t stamp_ms(struct bytes text, const char *path) {
    uint8_t room[SECONDS_CHARS];
    const struct bytes digits = jsonpick_string(text, path, room, sizeof room);
    uint64_t seconds = 0;
    for (size_t i = 0; i < digits.size; i++) {
        if (digits.data[i] < '0' || digits.data[i] > '9') return 0;
        seconds = 10 * seconds + (digits.data[i] - '0');
    }
    return 1000 * seconds;
}

bool novelty_entry_ms(const struct item *item, unsigned flags, uint64_t *out_ms) {
    uint8_t room[MOMENT_TEXT_BYTES];
    if (!(flags & CONTROL_ITEM_CONVERTED)) return false;
    if (bytes_equal_text(item->type, "sighting") || bytes_equal_text(item->type, "opinion")) /* MISP never edits one */
        return moment_parse(out_ms, jsonpick_string(item->text, "created", room, sizeof room));
    *out_ms = stamp_ms(item->text, bytes_equal_text(item->type, "identity") ? MISP ".timestamp" : MISP ".attribute.updated");
    if (*out_ms == 0) *out_ms = stamp_ms(item->text, MISP ".updated"); /* of a kept event's head, object or report */
    return *out_ms != 0 || jsonpick_exists(item->text, MISP);
}

/* For events that a script writes, and whose attributes keep their timestamps or have none. */
static bool value_differs(const struct item *input, const struct item *corrected) {
    uint8_t rooms[2][VALUE_BYTES];
    if (correction_changed(corrected->text, MISP_EXTENSION)) return false;
    const struct bytes before = jsonpick_string(corrected->text, MISP ".attribute.value", rooms[0], VALUE_BYTES);
    return before.size > 0 && !bytes_equal(before, jsonpick_string(input->text, MISP ".attribute.value", rooms[1], VALUE_BYTES));
}

bool novelty_predates(const struct item *input, unsigned flags, const struct item *corrected) {
    uint64_t entry_ms;
    if (!novelty_entry_ms(input, flags, &entry_ms)) return false;
    const uint64_t made_ms = correction_made_ms(corrected->text);
    return made_ms != 0 && entry_ms <= made_ms && (input->modified_ms <= made_ms || !value_differs(input, corrected));
}

uint64_t novelty_event_ms(const struct item *corrected) {
    const uint64_t event_ms =
        correction_changed(corrected->text, MISP_EXTENSION) ? 0 : stamp_ms(corrected->text, MISP ".event.timestamp");
    return event_ms != 0 ? event_ms : corrected->modified_ms;
}
