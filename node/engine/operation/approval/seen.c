/* Who may see an act that waits for a second person. */
#include "node/control/requests_privacy.h"
#include "node/engine/operation/approval/approval.h"

struct secrecy seen_in_agency(struct engine *engine, const struct waiting_act *act) {
    (void)engine;
    (void)act;
    return secrecy_of_agency();
}

struct secrecy seen_in_every_group(struct engine *engine, const struct waiting_act *act) {
    struct secrecy secrecy = seen_in_agency(engine, act);
    secrecy.any_group = true;
    return secrecy;
}

struct secrecy seen_without_limit(struct engine *engine, const struct waiting_act *act) {
    (void)engine;
    (void)act;
    return secrecy_unknown();
}

struct secrecy seen_as_preview(struct engine *engine, const struct waiting_act *act) {
    struct ask_privacy erasure;
    return ask_privacy_read(&erasure, act->body) ? (struct secrecy){.tlp = erasure.label} : seen_without_limit(engine, act);
}

struct secrecy seen_as_any_case(struct engine *engine, const struct waiting_act *act) {
    struct secrecy secrecy = seen_without_limit(engine, act);
    secrecy.closed = SECRECY_OWN_RECORD;
    return secrecy;
}
