#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/policy/barred.h"

/* Decides whether this node's log may be written. If not, gives the reason that `comity status` and clients show. */

static const char *own_reason(enum gossip_own state) {
    switch (state) {
    case GOSSIP_OWN_ASKING: return "no peer has reported yet where this node's own log ends";
    case GOSSIP_OWN_BEHIND: return "peers hold entries of this node's own log that it has lost: fetching them first";
    case GOSSIP_OWN_FORKED:
        return "two entries of this node's own log contradict each other: make a new node key with `comity node add`";
    case GOSSIP_OWN_READY: break;
    }
    return NULL;
}

/* Returns the reason why nothing at all may be written to this node's log. */
static const char *log_barred(const struct engine *engine) {
    const struct agency_node *self = agency_node_find(gossip_agency(engine->gossip, 0), engine->node_id);
    if (self && self->suspended)
        return "this node was revoked with an ops key: `comity node add` gives this directory a new key. If it was a mistake, "
               "`comity root charter --restore NODE` with the root key reinstates it; if a thief did it, `comity root rotate "
               "--new-ops --restore NODE` with the next root key";
    if (!self || self->revoked)
        return "this node was revoked by its agency: `comity node add` gives this directory a new key. If it was a mistake, "
               "`comity root charter --restore NODE` with the root key reinstates it";
    uint64_t now_ms = engine_wall_ms(engine);
    if (now_ms >= agency_node_term(self, now_ms).not_after_ms) return "this node's certificate has expired: `comity node renew`";
    return gossip_own_ready(engine->gossip) == GOSSIP_OWN_FORKED ? own_reason(GOSSIP_OWN_FORKED) : NULL;
}

const char *publisher_barred(const struct engine *engine) {
    const char *why = log_barred(engine);
    return why ? why : agreements_of(engine)->awaited ? AGREEMENTS_AWAITED : NULL;
}

bool publisher_open(const struct engine *engine, const char **why) {
    const bool signs = publisher_signs(engine, why);
    if (!engine->replaying || log_barred(engine) || gossip_own_ready(engine->gossip) != GOSSIP_OWN_READY) return signs;
    *why = "this node has not yet received the recalls since its backup";
    return false;
}

bool publisher_discloses(const struct engine *engine, const char **why) {
    if (!publisher_open(engine, why)) return false;
    *why = engine->unbriefed ? PUBLISHER_UNBRIEFED : barred_sending(engine);
    return !*why;
}

bool publisher_signs(const struct engine *engine, const char **why) {
    *why = log_barred(engine);
    if (*why) return false;
    enum gossip_own state = gossip_own_ready(engine->gossip);
    *why = own_reason(state);
    if (state != GOSSIP_OWN_READY) return false;
    *why = "this node has no usable prekey yet";
    if (!gossip_prekey(engine->gossip, engine->node_id)) return false;
    *why = "the PKCS#11 token with this node's signing key is missing: plug it in again";
    if (engine->signing_away) return false;
    *why = "the key process is restarting";
    if (engine->child.peers[ROLE_KEY].fd < 0) return false;
    *why = NULL;
    return true;
}
