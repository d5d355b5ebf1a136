#include "node/engine/sharing/carriers/carriers_tell.h"

#include "gossip/core/carriers.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/carriers/carrier_choice.h"
#include "node/engine/sharing/carriers/custody.h"
#include "node/formats/json/document_map.h"

#include <stdio.h>
#include <string.h>

static const char *name_of(const struct engine *engine, const uint8_t *node_id) {
    struct gossip_log_view log;
    return node_id && gossip_log_find(engine->gossip, node_id, &log) ? engine_agency_name(engine, log.agency_id)
                                                                     : "a former partner";
}

static void names_put(const struct engine *engine, struct buf *out, struct bytes node_ids) {
    for (size_t at = 0; at + NODE_ID_BYTES <= node_ids.size; at += NODE_ID_BYTES)
        buf_put_format(out, "%s%s", at > 0 ? ", " : "", name_of(engine, node_ids.data + at));
}

static struct bytes named_ids(const struct engine *engine) {
    const struct level *own = gossip_level(engine->gossip, engine->node_id);
    return bytes_of(own->carriers, (size_t)own->carrier_count * NODE_ID_BYTES);
}

const char *carriers_through(const struct engine *engine, const uint8_t node_id[static NODE_ID_BYTES]) {
    const struct gossip_route route = gossip_route(engine->gossip, node_id);
    struct gossip_log_view log;
    if (!route.possible || !gossip_log_find(engine->gossip, node_id, &log) || (log.linked && !route.open)) return "";
    const struct agency_node *node = agency_node_find(engine_agency(engine, log.agency_id), node_id);
    const bool only_way = node && node->endpoint_count == 0 && !engine->settings.advertise[0] && route.failing_ms == 0;
    return route.open || route.worked || only_way ? name_of(engine, route.via) : "";
}

/* --- peers --- */

static void named_put(const struct engine *engine, struct document_rows *rows, const uint8_t *node_id) {
    static const char *const grounds[] = {[GROUND_LISTED] = "listed",
                                          [GROUND_ADMIN] = "admin",
                                          [GROUND_MEMBER] = "member",
                                          [GROUND_PARTNER] = "partner",
                                          [GROUND_INTRODUCED] = "partner"};
    struct gossip_log_view log;
    if (!gossip_log_find(engine->gossip, node_id, &log)) return;
    const struct carrier_rank rank = carrier_rank_of(engine, log.agency_id);
    const char *state = !log.linked                                      ? "not linked"
                        : gossip_level(engine->gossip, node_id)->carries ? "linked"
                                                                         : "linked, but it refuses unless its carry_for names us";
    document_row(rows, KEY("agency", engine_agency_name(engine, log.agency_id)), KEY("carries", (bool)true),
                 KEY("ground", grounds[rank.ground]), KEY("group", rank.group ? rank.group : ""),
                 KEY_HEX("node", node_id, NODE_ID_BYTES), KEY("state", state));
}

/* Why a name in the policy's list is no carrier; null: it is one. */
static const char *listed_problem(const struct engine *engine, const char *name) {
    uint8_t id[AGENCY_ID_BYTES];
    const struct agency *agency = engine_agency_of_name(engine, bytes_of_text(name), id) ? engine_agency(engine, id) : NULL;
    const char *problem = "it has no node that listens";
    if (!agency || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0) return "no partner has this name";
    for (const struct agency_node *node = agency->nodes; node < agency->nodes + agency->node_count; node++) {
        if (level_names(gossip_level(engine->gossip, engine->node_id), node->id)) return NULL;
        if (node->revoked || node->endpoint_count == 0) continue;
        problem = !gossip_terms(engine->gossip, node->id).used          ? "it is suspended"
                  : gossip_level(engine->gossip, node->id)->number == 0 ? "it runs an earlier release, or was not heard yet"
                                                                        : "in reserve";
    }
    return problem;
}

static size_t carried_count(const struct engine *engine) {
    size_t count = 0;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        bool any = false;
        for (size_t k = 0; k < agency->node_count; k++)
            any |= !agency->nodes[k].revoked && gossip_carries_for(engine->gossip, agency->nodes[k].id);
        count += any;
    }
    return count;
}

void carriers_put(struct engine *engine, struct buf *out) {
    static const char *const modes[] = {[CARRIERS_AUTO] = "auto", [CARRIERS_LISTED] = "list", [CARRIERS_EVERYBODY] = "everybody"};
    const struct policy_carriers *setting = &engine->policy.carriers;
    const struct bytes named = named_ids(engine);
    struct document_rows rows = {0};
    for (size_t at = 0; at < named.size; at += NODE_ID_BYTES) named_put(engine, &rows, named.data + at);
    for (size_t i = 0; i < setting->names.count; i++) {
        const char *problem = listed_problem(engine, setting->names.names[i]);
        if (problem)
            document_row(&rows, KEY("agency", (const char *)setting->names.names[i]), KEY("carries", (bool)false),
                         KEY("ground", "listed"), KEY("group", ""), KEY("node", ""), KEY("state", problem));
    }
    document_keys(out, KEY("carried_agencies", carried_count(engine)), KEY("carried_bytes", custody_bytes(engine)),
                  KEY("carriers", &rows), KEY("carriers_setting", modes[setting->mode]));
    buf_free(&rows.values);
}

/* --- why --- */

bool carriers_of_block(struct engine *engine, uint64_t seq, const uint8_t agency_id[static AGENCY_ID_BYTES],
                       char out[static CARRIERS_TEXT_BYTES]) {
    SCOPED struct buf asked = {0}, text = {0};
    const struct agency *agency = engine_agency(engine, agency_id);
    struct block_body body;
    bool handed = false;
    if (!blocks_body(engine, engine->node_id, seq, &body) ||
        rows_get(engine->store, ROW_KEY(ROW_HANDED, seq), &asked, &handed) != OK)
        return false;
    if (asked.size > 0) {
        buf_put_text(&text, "asked to keep it, sealed: ");
        names_put(engine, &text, bytes_of_buf(&asked));
    } else {
        buf_put_text(&text, body.carriage == CARRIAGE_RELAY ? "every partner keeps it, sealed"
                            : handed                        ? "none was asked to keep it"
                                                            : "none may keep it");
    }
    for (size_t i = 0; body.carriage == CARRIAGE_DIRECT && agency && i < agency->node_count; i++) {
        const char *through = carriers_through(engine, agency->nodes[i].id);
        if (!through[0]) continue;
        buf_put_format(&text, "; the link runs through %s", through);
        break;
    }
    (void)snprintf(out, CARRIERS_TEXT_BYTES, "%.*s", (int)text.size, text.data ? (const char *)text.data : "");
    return handed || named_ids(engine).size > 0;
}

/* --- the upgrade --- */

void carriers_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .once = true, .since_ms = carrier_choice_of(engine)->upgraded_ms};
    SCOPED struct buf names = {0};
    if (matter.since_ms == 0 || engine->policy.carriers.said || engine->name_count < 2) return;
    names_put(engine, &names, named_ids(engine));
    buf_put_text(&names, names.size > 0 ? "" : "-");
    buf_put_u8(&names, 0);
    if (names.failed) return;
    matter_id(&matter, MATTER_TRUST, "carriers");
    matter_cause(&matter, "carriers.new",
                 "since the upgrade, listening partners carry for this node (now: %.120s). They read nothing, but learn who talks "
                 "through them and who fetches from them. `carriers: []` in policy.yaml refuses that, and a list names your own",
                 (const char *)names.data);
    matter_command(&matter, "comity peers --carriers");
    visitor->visit(visitor->context, &matter);
}
