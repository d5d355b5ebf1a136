/* Open matters after a node of this agency was stolen: suspended grants, grants that the thief may have caused indirectly,
   secrets that the thief also has, and nodes that have not reviewed their grants yet. */
#include "node/base/dir.h"
#include "node/engine/base/ownlog/preshared.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/bonds.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/sso/rules/sso_file.h"

#include <string.h>

struct theft {
    const uint8_t *stolen_id;
    /* The first digits of the ids of the stolen node and of this node. Both go into the ids of matters about secrets that the thief
       knows, because each node has to replace its own secrets. */
    char stolen[9], here[9];
};

static struct matter urgent_matter(bool once) {
    return (struct matter){.source = secrecy_of_agency(), .urgent = true, .once = once};
}

static void grants_tell(const struct engine *engine, const struct matter_visitor *visitor) {
    char id[2 * SUSPENSION_ID_BYTES + 1], name[ORIGIN_NAME_BYTES], node[9], refusing[BOND_COMMAND_BYTES];
    struct access_line line;
    struct suspension suspension;
    for (size_t i = 0; suspension_next(engine, &i, &line, &suspension); i++) {
        struct matter matter = urgent_matter(false);
        matter.since_ms = line.changed_ms;
        hex_encode(id, bytes_of(line.key.data, SUSPENSION_ID_BYTES));
        hex_encode(node, bytes_of(suspension.origin.node_id, 4));
        origin_grant_name(name, engine, suspension.kind, suspension.key);
        matter_id(&matter, MATTER_TRUST, "suspended-%s", id);
        const bool bond = origin_kind_stands(suspension.kind) && suspension.kind != ACCESS_PIN;
        if (bond) bond_refusing(refusing, engine, suspension.kind, suspension.key);
        matter_cause(
            &matter, "theft.suspended",
            "%s %s: what the stolen node %s granted is suspended. Check it in `comity grant list`. Refuse it with %s%s`, or "
            "confirm it",
            origin_kind_name(suspension.kind), name, node,
            bond                            ? "`"
            : suspension.kind == ACCESS_PIN ? "`comity trust remove "
                                            : "`comity grant discard ",
            bond                            ? refusing
            : suspension.kind == ACCESS_PIN ? name
                                            : id);
        matter_command(&matter, "comity grant confirm %s", id);
        visitor->visit(visitor->context, &matter);
    }
}

static void key_tell(const struct matter_visitor *visitor, const struct theft *theft, const char *service, const char *steps) {
    struct matter matter = urgent_matter(true);
    matter_id(&matter, MATTER_TRUST, "%s-key-%s-%s", service, theft->stolen, theft->here);
    matter_cause(&matter, strcmp(service, "live") == 0 ? "theft.key.live" : "theft.key.web",
                 "the stolen node %s may have a copy of this node's %s key, and can pose as this node to tools. %s", theft->stolen,
                 service, steps);
    matter_command(&matter, "comity matter acknowledge %s", matter.id);
    visitor->visit(visitor->context, &matter);
}

static void secrets_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct theft *theft) {
    if (suspensions_of(engine)->web_key)
        key_tell(visitor, theft, "web",
                 "Delete " DIR_WEB_KEY " and " DIR_WEB_CERT ", restart the node, and give the tools the new " DIR_WEB_CERT);
    if (suspensions_of(engine)->live_key)
        key_tell(visitor, theft, "live", "Delete " DIR_LIVE_KEY ", restart the node, and give the clients the new public key");
    /* Index 0 is this agency: the secret that its nodes share counts as a pre-shared key too. */
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *agency_id = gossip_agency(engine->gossip, i)->id;
        const char *name = engine_agency_name(engine, agency_id);
        struct matter matter = urgent_matter(true);
        char hex[9];
        if (i > 0 && !preshared_with(engine, agency_id)) continue;
        hex_encode(hex, bytes_of(agency_id, 4));
        memcpy(matter.agency_id, agency_id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_TRUST, "psk-%s-%s-%s", hex, theft->stolen, theft->here);
        matter_cause(&matter, i > 0 ? "theft.preshared" : "theft.preshared.own",
                     "the stolen node %s may have the pre-shared key %s %s. Replace it, then acknowledge this matter",
                     theft->stolen, i > 0 ? "with" : "of the nodes of", name);
        matter_command(&matter, "comity trust psk %s --create FILE", name);
        visitor->visit(visitor->context, &matter);
    }
}

static bool codes_kept(const struct engine *engine) {
    struct access_line line;
    for (size_t i = 0; access_each(engine, ACCESS_FACTOR, &i, &line); i++)
        if (line.text.size > 0) return true;
    return false;
}

/* Reports the secrets of console logins that the thief may have. */
static void logins_tell(struct engine *engine, const struct matter_visitor *visitor, const struct theft *theft) {
    const struct sso_file *provider = accounts_provider(engine);
    if (codes_kept(engine)) {
        struct matter matter = urgent_matter(true);
        matter_id(&matter, MATTER_TRUST, "codes-%s-%s", theft->stolen, theft->here);
        matter_cause(&matter, "theft.codes",
                     "the stolen node %s may have the secrets of users' one-time codes. Run `comity user reset NAME` for each user "
                     "who has codes, then acknowledge this matter",
                     theft->stolen);
        matter_command(&matter, "comity user list");
        visitor->visit(visitor->context, &matter);
    }
    if (provider && provider->client_secret_file[0]) {
        struct matter matter = urgent_matter(true);
        matter_id(&matter, MATTER_TRUST, "sso-secret-%s-%s", theft->stolen, theft->here);
        matter_cause(&matter, "theft.sso",
                     "the stolen node %s may have the client secret of single sign-on. Replace it at the provider and in the file "
                     "that sso.yaml names, and restart this node",
                     theft->stolen);
        matter_command(&matter, "comity matter acknowledge %s", matter.id);
        visitor->visit(visitor->context, &matter);
    }
}

static void unreviewed_tell(const struct matter_visitor *visitor, const struct theft *theft, const struct agency_node *node) {
    struct matter matter = urgent_matter(true);
    char hex[9];
    hex_encode(hex, bytes_of(node->id, 4));
    matter_id(&matter, MATTER_TRUST, "unreviewed-%s-%s", theft->stolen, hex);
    matter_cause(
        &matter, "theft.sibling",
        "this agency's node %s has not suspended the grants of the stolen node %s. If it runs an earlier release, it still "
        "sends objects to suspended partners, and may have tokens, clients and users from the thief: check them there, and upgrade "
        "or stop it",
        hex, theft->stolen);
    matter_command(&matter, "comity peers");
    visitor->visit(visitor->context, &matter);
}

/* After a node of this agency was stolen, reports an open matter for each partner that the policy pinned automatically on an
   introduction and that is not suspended. The thief may have added the introducer, or the policy rule that accepted the partner,
   through a node of an earlier release. */
static void introduced_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct theft *theft) {
    for (size_t i = 0; i < engine->name_count; i++) {
        const struct name_of_agency *partner = &engine->names[i];
        struct matter matter = urgent_matter(true);
        char hex[17];
        if (!introduced_unchecked(engine, theft->stolen_id, partner)) continue;
        hex_encode(hex, bytes_of(partner->agency_id, 8));
        memcpy(matter.agency_id, partner->agency_id, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_TRUST, "unchecked-%s-%s", theft->stolen, hex);
        matter_cause(
            &matter, "theft.pinned",
            "the policy file trusted %s before the theft of node %s was known. It is NOT suspended, because this node has no "
            "record "
            "that the thief "
            "planted its introducer or the rule: check the partner, then use `comity trust remove` or `comity trust accept`",
            partner->name, theft->stolen);
        matter_command(&matter, "comity trust list");
        visitor->visit(visitor->context, &matter);
    }
}

/* Reports an open matter for the grants that arrived from `node` without a statement that it made them, so that it may have passed
   them on from the thief. The matter's id contains the latest grant's time, so that acknowledging the matter does not cover later
   grants. */
static void passed_on_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct theft *theft,
                           const struct agency_node *node) {
    struct matter matter = urgent_matter(true);
    struct origin_row row;
    char hex[9], name[ORIGIN_NAME_BYTES];
    size_t count = 0, latest = 0;
    for (size_t i = 0; i < origins_of(engine)->rows.count; i++) {
        if (!origin_at(engine, i, &row) || row.origin.maker || row.reviewed) continue;
        if (memcmp(row.origin.node_id, node->id, NODE_ID_BYTES) != 0) continue;
        count++;
        if (row.at_ms < matter.since_ms) continue;
        matter.since_ms = row.at_ms;
        latest = i;
    }
    if (count == 0 || !origin_at(engine, latest, &row)) return;
    hex_encode(hex, bytes_of(node->id, 4));
    origin_grant_name(name, engine, row.change.kind, row.change.key);
    matter_id(&matter, MATTER_TRUST, "passed-on-%s-%s-%llx", theft->stolen, hex, (unsigned long long)row.at_ms);
    matter_cause(&matter, "theft.passed-on",
                 "%zu grant%s (the latest: %s %s) came from this agency's node %s, which may only have passed on what the stolen "
                 "node %s granted. This is NOT suspended: check each grant of that node, and remove those that nobody wanted",
                 count, count == 1 ? "" : "s", origin_kind_name(row.change.kind), name, hex, theft->stolen);
    matter_command(&matter, "comity grant list --node %s", hex);
    visitor->visit(visitor->context, &matter);
}

/* Reports what users did with rights that came from the stolen node, and that no suspension takes back. */
static void deeds_tell(const struct engine *engine, const struct matter_visitor *visitor, const struct theft *theft) {
    struct origin_row row;
    for (size_t i = 0; i < origins_of(engine)->rows.count; i++) {
        struct matter matter = urgent_matter(true);
        uint8_t hash[HASH_BYTES];
        char hex[9];
        if (!origin_at(engine, i, &row) || row.change.kind != ACCESS_DEED ||
            memcmp(row.origin.node_id, theft->stolen_id, NODE_ID_BYTES) != 0)
            continue;
        hash_of(hash, "comity-deed", row.change.key, row.change.after);
        hex_encode(hex, bytes_of(hash, 4));
        matter.since_ms = row.at_ms;
        matter_id(&matter, MATTER_TRUST, "deed-%s-%s-%s", theft->stolen, theft->here, hex);
        matter_cause(&matter, "theft.used",
                     "%s had rights from the stolen node %s, and used `%.*s` at this node. That is NOT taken back: check it in the "
                     "ledger",
                     row.origin.by, theft->stolen, (int)row.change.key.size, (const char *)row.change.key.data);
        matter_command(&matter, "comity ledger show --kind act");
        visitor->visit(visitor->context, &matter);
    }
}

static void decisions_tell(const struct matter_visitor *visitor, const struct theft *theft, struct decisions_counted counted) {
    struct matter matter = urgent_matter(true);
    if (counted.suspended + counted.in_force == 0) return;
    matter_id(&matter, MATTER_TRUST, "decisions-%s-%s", theft->stolen, theft->here);
    matter_cause(
        &matter, "theft.decisions",
        "releases of rules and of values in quarantine at the stolen node %s are suspended. Its other decisions, such as holds and "
        "recalls, and those without an origin, such as requests, are NOT: check them, then acknowledge this matter",
        theft->stolen);
    matter_command(&matter, "comity grant list --node %s", theft->stolen);
    visitor->visit(visitor->context, &matter);
}

void suspensions_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct agency *own = gossip_agency(engine->gossip, 0);
    struct theft theft;
    grants_tell(engine, visitor);
    hex_encode(theft.here, bytes_of(engine->node_id, 4));
    for (size_t i = 0; i < own->node_count; i++) {
        if (!suspensions_of(engine)->stolen[i]) continue;
        hex_encode(theft.stolen, bytes_of(own->nodes[i].id, 4));
        theft.stolen_id = own->nodes[i].id;
        secrets_tell(engine, visitor, &theft);
        logins_tell(engine, visitor, &theft);
        introduced_tell(engine, visitor, &theft);
        deeds_tell(engine, visitor, &theft);
        decisions_tell(visitor, &theft, suspensions_of(engine)->decisions[i]);
        for (size_t k = 0; k < own->node_count; k++) {
            if (!suspensions_of(engine)->stolen[k]) passed_on_tell(engine, visitor, &theft, &own->nodes[k]);
            if (!own->nodes[k].revoked && !suspensions_reviewed_at(engine, own->nodes[i].id, own->nodes[k].id))
                unreviewed_tell(visitor, &theft, &own->nodes[k]);
        }
    }
}
