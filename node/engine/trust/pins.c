#include "node/engine/trust/pins.h"

#include "node/engine/runtime/request.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/siblings/shared_pins.h"
#include "node/engine/trust/trust.h"
#include "node/engine/ledger/ledger.h"
#include "node/engine/siblings/origins.h"
#include "node/identity/trust_admission.h"

#include <stdio.h>
#include <string.h>

/* The policy in force may still have a name that was taken out of the file. */
static bool name_in_force(const struct policy_settings *policy, const char *name) {
    for (size_t i = 0; i < policy->agency_count; i++)
        if (strcmp(policy->agencies[i].name, name) == 0) return true;
    const struct bytes word = bytes_of_text(name);
    return policy_names_has(&policy->trust_rules, word) || policy_names_has(&policy->tell_sightings, word) ||
           policy_names_has(&policy->introductions.by, word);
}

bool pin_name_reserved(const struct engine *engine, const char *name) {
    return name_in_force(&engine->policy, name) || trust_name_in_policy(engine->settings.dir, name);
}

enum err pin_card(struct engine *engine, struct pinner pinner, const char *name, const struct card_file *file,
                  const struct trust_origin *origin, char problem[static TRUST_PROBLEM_MAX]) {
    struct trust_admission admission = {.dir = engine->settings.dir,
                                        .name = name,
                                        .file = file,
                                        .own_id = engine->agency_id,
                                        .chosen = !origin->by_policy,
                                        .origin = *origin};
    char about[REQUEST_ABOUT_BYTES];
    enum err err = trust_admit(&admission);
    memcpy(problem, admission.problem, TRUST_PROBLEM_MAX);
    if (err != OK || admission.change == TRUST_SAME) return err;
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
