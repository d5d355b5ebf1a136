#include "node/engine/trust/pins.h"

#include "node/engine/runtime/request.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/sharing/shared_pins.h"
#include "node/engine/trust/trust.h"
#include "node/engine/ledger/ledger.h"

#include <stdio.h>
#include <string.h>

enum err pin_card(struct engine *engine, const struct client *client, const char *name, const struct card_file *file,
                  const struct trust_origin *origin, char problem[static TRUST_PROBLEM_MAX]) {
    enum trust_change change;
    char about[REQUEST_ABOUT_BYTES];
    enum err err = trust_judge(&change, engine->settings.dir, name, &file->card, engine->agency_id, problem);
    if (err != OK || change == TRUST_SAME) return err;
    err = trust_origin_write(engine->settings.dir, name, file, origin);
    if (err == OK) err = trust_load_one(engine, name);
    if (err != OK) {
        snprintf(problem, TRUST_PROBLEM_MAX, "pinning it as %s: %s", name,
                 err == ERR_CHAIN ? "this node has a conflicting version of that agency's chain" : err_text(err));
        return err;
    }
    trust_changed(engine, name);
    snprintf(about, sizeof about, "%.64s%s%.76s", name, origin->introducers[0] ? ", introduced by " : ", invited",
             origin->introducers);
    ledger_act(engine, NULL, client, "trust", about);
    return OK;
}
