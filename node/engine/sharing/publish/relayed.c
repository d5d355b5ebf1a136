#include "node/engine/sharing/publish/relayed.h"

#include "node/base/texts.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/flaw.h"
#include "node/formats/values/stixid.h"

#include <string.h>

static bool among(struct bytes word, const char *const *words, size_t count) {
    while (count > 0 && !bytes_equal_text(word, words[count - 1])) count--;
    return count > 0;
}

/* A custom type of another product means nothing to a node. One of Comity's own does, also if a later release invents it. */
static bool gives_context(struct bytes type) {
    static const char *const types[] = {"indicator",
                                        "observed-data",
                                        "relationship",
                                        "report",
                                        "grouping",
                                        "note",
                                        "attack-pattern",
                                        "campaign",
                                        "course-of-action",
                                        "identity",
                                        "incident",
                                        "infrastructure",
                                        "intrusion-set",
                                        "location",
                                        "malware",
                                        "malware-analysis",
                                        "threat-actor",
                                        "tool",
                                        "vulnerability",
                                        "language-content",
                                        "marking-definition",
                                        "extension-definition"};
    return among(type, types, countof(types)) || stixid_observable(type) ||
           (bytes_begins(type, "x-") && !bytes_begins(type, "x-comity"));
}

/* Comity's own properties tie an object to others of its author, or to a person. These few speak only of the object itself. */
static void property_note(void *context, struct bytes name, struct bytes before, struct bytes after) {
    static const char *const harmless[] = {"x_comity_correction", "x_comity_corrected", "x_comity_changed",
                                           "x_comity_roles",      FLAW_EXPLOITED_KEY,   FLAW_FIX_KEY};
    (void)before;
    (void)after;
    *(bool *)context |= bytes_begins(name, "x_comity_") && !among(name, harmless, countof(harmless));
}

const char *relayed_left_out(const struct item *item, bool own_author, bool made_here) {
    struct claim claim;
    bool ties = false;
    if (!gives_context(item->type))
        return "a fetched list may report values and give context, but send no alert, request, task, sighting or opinion, and no "
               "object of an unknown type";
    if (own_author) return NULL;
    if (!made_here && correction_is(item->text)) return "a fetched list may not send a correction in this agency's name";
    claim_read(&claim, item);
    if (item->revoked || claim.text == VERDICT_REVOKED || claim.text == VERDICT_BENIGN)
        return "a fetched list may not call benign or revoke in this agency's name; what it had under this id ends";
    if (claim_possible(item) || (correction_changes(bytes_of_text("{}"), item->text, property_note, &ties) && !ties)) return NULL;
    return "a fetched list may not attach files or answers in this agency's name";
}
