/* The request "partners": what this agency has to do with each pinned agency, as far as the asker may know. */
#include "node/apps/console/requests.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/agreements.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/sources/sources.h"
#include "node/engine/base/runtime/health.h"

#include <string.h>

static void name_add(struct document_rows *names, const char *name) {
    pack_write_str(&names->values, bytes_of_text(name));
    names->count++;
}

/* The wall time at which a link to one of the agency's nodes last ended; 0: none has since this node started. */
static uint64_t contact_ms(const struct engine *engine, const struct agency *agency) {
    uint64_t last_ms = 0;
    for (size_t i = 0; i < agency->node_count; i++) {
        const struct attempt *attempt = attempts_find(&engine->attempts, agency->nodes[i].curve_public);
        if (attempt && attempt->linked_ms > last_ms) last_ms = attempt->linked_ms;
    }
    return last_ms == 0 ? 0 : engine_wall_ms(engine) - (engine_monotonic_ms(engine) - last_ms);
}

static void agreements_add(const struct engine *engine, struct document_rows *rows, const uint8_t *agency_id) {
    for (size_t i = 0; i < agreements_of(engine)->count; i++) {
        const struct agreement_known *known = agreements_of(engine)->list[i];
        if (agreement_party(&known->agreement, agency_id) < 0) continue;
        document_row(rows,
                     KEY("state", agreement_phase_name(agreement_phase(&known->state, &known->agreement, engine_wall_ms(engine)))),
                     KEY("title", known->agreement.title), KEY_TIME("until", known->agreement.until_ms));
    }
}

static void groups_add_names(const struct engine *engine, const struct principal *asker, struct document_rows *names,
                             const uint8_t *agency_id) {
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        if (group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER ||
            !scope_takes(&asker->scope, bytes_of(known->id, HASH_BYTES)))
            continue;
        if (group_standing(engine, known, engine->agency_id) != ROSTER_MEMBER || group_conceals(engine, known, agency_id)) continue;
        if (group_standing(engine, known, agency_id) == ROSTER_MEMBER) name_add(names, group_name(known));
    }
}

static bool named(const struct document_rows *names, const char *name) {
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&names->values));
    for (uint32_t i = 0; i < names->count; i++)
        if (bytes_equal_text(pack_read_str(&reader), name)) return true;
    return false;
}

/* Lists the linked partners that carry this agency's logs too, and so are a second way to it. */
static void carriers_add(const struct engine *engine, struct document_rows *names, const struct agency *agency) {
    for (size_t i = 0; i < gossip_link_count(engine->gossip); i++) {
        struct gossip_link_view view;
        bool carries = false;
        gossip_link_view(engine->gossip, i, &view);
        if (!view.open || memcmp(view.agency_id, agency->id, AGENCY_ID_BYTES) == 0) continue;
        if (memcmp(view.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) continue;
        for (size_t k = 0; !carries && k < agency->node_count; k++)
            carries = gossip_link_carries(engine->gossip, i, agency->nodes[k].id);
        const char *name = engine_agency_name(engine, view.agency_id);
        if (carries && !named(names, name)) name_add(names, name);
    }
}

/* In a large mesh most partners have no link, and that is no trouble while others carry their logs. */
static const char *state_of(const struct engine *engine, const struct agency *agency, const struct health *health, bool carried) {
    if (partner_suspended(engine, agency->id)) return "suspended";
    if (health->state == HEALTH_LINKED) return "linked";
    if (!health->direct) return "indirect";
    if (health->state == HEALTH_REFUSES) return "refuses";
    if (health->state != HEALTH_WELL) return "cut";
    return carried && health->heard_ms != 0 ? "well" : health->admits ? "cut" : "linking";
}

static void partner_send(struct engine *engine, struct client *client, uint64_t tag, const struct agency *agency) {
    const struct principal *asker = &client->principal;
    const struct secrecy internal = secrecy_of_agency();
    const bool inside = secrecy_shown(engine, asker, &internal);
    const struct source_record *record = sources_record(engine, agency->id, sources_level_of_principal(engine, asker));
    const struct health health = health_of(engine, agency->id);
    struct document_rows agreements = {0}, groups = {0}, carriers = {0};
    SCOPED struct buf document = {0};
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    agency_fingerprint(fingerprint, agency->id);
    if (inside) agreements_add(engine, &agreements, agency->id);
    groups_add_names(engine, asker, &groups, agency->id);
    carriers_add(engine, &carriers, agency);
    document_map(&document, KEY("agency", engine_agency_name(engine, agency->id)), KEY_IF(inside, KEY("agreements", &agreements)),
                 KEY("carriers", &carriers), KEY("confirmed", record ? record->right : 0),
                 KEY_TIME("contact", contact_ms(engine, agency)), KEY("contradicted", record ? record->wrong : 0),
                 KEY("fingerprint", fingerprint), KEY("groups", &groups), KEY_HEX("id", agency->id, AGENCY_ID_BYTES),
                 KEY("direct", health.direct), KEY_TIME("heard", health.heard_ms), KEY("health", health_name(health.state)),
                 KEY("standing", partner_standing_name(partner_standing(engine, agency->id))),
                 KEY("state", state_of(engine, agency, &health, carriers.count > 0)),
                 KEY("suspended", partner_suspended(engine, agency->id)), KEY("taken_back", record ? record->taken_back : 0),
                 KEY("title", agency->name), KEY("trust", record ? record->trust : 100), SOURCE_WORTH_KEYS(record));
    client->closing |= document.failed;
    server_answer(client, FRAME_ANSWER_DOCUMENT, tag, bytes_of_buf(&document));
    buf_free(&agreements.values);
    buf_free(&groups.values);
    buf_free(&carriers.values);
}

enum err partners_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    accounts_look(engine, client, "peers");
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++)
        partner_send(engine, client, frame->tag, gossip_agency(engine->gossip, i));
    return server_counts(client, frame->tag, NULL, 0);
}
