#include "node/engine/sharing/trust/pins.h"

#include "node/access/tokens.h"
#include "node/base/dir.h"
#include "node/base/fields.h"
#include "node/engine/base/runtime/request.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/shared_pins.h"
#include "node/engine/sharing/trust/trust.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/identity/trust_admission.h"
#include "node/engine/sharing/exchange/dialogue.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

static bool is_alike(const char *name, const char *other) {
    char derived[TRUST_NAME_BYTES_MAX + 1];
    trust_name_derive(derived, other);
    return strcasecmp(name, derived) == 0;
}

const char *pin_namesake(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], const char *own_name,
                         char name[static TRUST_NAME_BYTES_MAX + 1]) {
    char wanted[TRUST_NAME_BYTES_MAX + 1];
    struct pin pin;
    trust_name_derive(wanted, own_name);
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        snprintf(name, TRUST_NAME_BYTES_MAX + 1, "%s", engine_agency_name(engine, agency->id));
        if (memcmp(agency->id, agency_id, AGENCY_ID_BYTES) != 0 && (is_alike(wanted, name) || is_alike(wanted, agency->name)))
            return name;
    }
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_pins, i, NULL, 0, &pin)) != SIZE_MAX; i++) {
        if (pin.name.size == 0 || memcmp(pin.agency_id, agency_id, AGENCY_ID_BYTES) == 0) continue;
        snprintf(name, TRUST_NAME_BYTES_MAX + 1, "%.*s", (int)pin.name.size, (const char *)pin.name.data);
        if (is_alike(wanted, name)) return name;
    }
    return NULL;
}

/* The policy in force may still have a name that was taken out of the file. */
static bool name_in_force(const struct policy_settings *policy, const char *name) {
    for (size_t i = 0; i < policy->agency_count; i++)
        if (strcmp(policy->agencies[i].name, name) == 0) return true;
    const struct bytes word = bytes_of_text(name);
    return policy_names_has(&policy->trust_rules, word) || policy_names_has(&policy->tell_sightings, word) ||
           policy_names_has(&policy->introductions.by, word) || policy_names_has(&policy->carriers.names, word);
}

bool pin_name_addressed(const struct engine *engine, const char *name) {
    SCOPED struct buf file = {0};
    struct tokens tokens = {0};
    size_t line;
    enum err err = dir_read(&file, engine->settings.dir, DIR_TOKENS, TOKENS_FILE_BYTES_MAX);
    if (err == OK) err = tokens_parse(&tokens, bytes_of_buf(&file), &line);
    bool addressed = err != OK && err != ERR_NOT_FOUND;
    for (size_t i = 0; !addressed && i < tokens.count; i++)
        for (struct bytes rest = tokens.items[i].recipients; !addressed && rest.size > 0;)
            addressed = bytes_equal_text(fields_split(&rest, ','), name);
    tokens_free(&tokens);
    return addressed;
}

bool pin_name_reserved(const struct engine *engine, const char *name) {
    return name_in_force(&engine->policy, name) || trust_name_in_policy(engine->settings.dir, name);
}

enum err pin_remove(struct engine *engine, const struct client *client, const char *name, char problem[static TRUST_PROBLEM_MAX]) {
    enum err err = trust_file_remove(engine->settings.dir, name);
    if (err == OK) err = trust_load_one(engine, name);
    if (err != OK) {
        snprintf(problem, TRUST_PROBLEM_MAX, "removing the card of %s: %s", name, err_text(err));
        return err;
    }
    trust_changed(engine, name);
    origins_asked_by(engine, ACCESS_PIN, client);
    ledger_act(engine, NULL, client, "trust", name);
    return OK;
}

enum err pin_card(struct engine *engine, struct pinner pinner, const char *name, const struct card_file *file,
                  const struct trust_origin *origin, char problem[static TRUST_PROBLEM_MAX]) {
    struct trust_admission admission = {.dir = engine->settings.dir,
                                        .name = name,
                                        .file = file,
                                        .own_id = engine->agency_id,
                                        .chosen = !origin->by_policy || pinner.accepts,
                                        .origin = *origin};
    char about[REQUEST_ABOUT_BYTES];
    char other[TRUST_NAME_BYTES_MAX + 1];
    if (origin->by_policy && !pinner.client && !engine_agency(engine, file->card.agency.id) &&
        pin_namesake(engine, file->card.agency.id, file->card.agency.name, other)) {
        snprintf(problem, TRUST_PROBLEM_MAX,
                 "other keys have or had that name. If it was founded anew, first `comity trust remove %s`", other);
        return ERR_EXISTS;
    }
    enum err err = trust_admit(&admission);
    memcpy(problem, admission.problem, TRUST_PROBLEM_MAX);
    if (err != OK || admission.change == TRUST_SAME) return err;
    admission.origin.by_policy = origin->by_policy;
    if (!admission.chosen && admission.change == TRUST_NEW && name_in_force(&engine->policy, name)) {
        snprintf(problem, TRUST_PROBLEM_MAX, TRUST_NAME_WAITS, name);
        return ERR_UNCONFIRMED;
    }
    err = trust_admitted_write(&admission);
    if (err == OK) err = trust_load_one(engine, name);
    if (err != OK) {
        snprintf(problem, TRUST_PROBLEM_MAX, "pinning it as %s: %s", name,
                 err == ERR_CHAIN ? "this node has a conflicting version of that agency's chain" : err_text(err));
        return err;
    }
    trust_changed(engine, name);
    if (pinner.client) origins_asked_by(engine, ACCESS_PIN, pinner.client);
    if (!pinner.client) origins_asked(engine, ACCESS_PIN, pinner.by ? pinner.by : "the policy file");
    const char *how = origin->introducers[0] ? ", introduced by " : pinner.guest ? ", by its code" : ", invited";
    snprintf(about, sizeof about, "%.64s%s%.76s", name, how, origin->introducers);
    ledger_act(engine, NULL, pinner.client, "trust", about);
    return OK;
}
