/* News from what this agency has asked of others, and they of it. */
#include "node/apps/discussions/engine/comments/comment_news.h"
#include "node/apps/discussions/engine/comments/said.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/apps/discussions/engine/news/news.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/sharing/passing/permission_wholes.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/new_nodes.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/stix/correction.h"

#include <sys/param.h>

/* --- answers and extensions --- */

static void request_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    char id[2 * INQUIRY_ID_BYTES + 1];
    struct inquiry_row row;
    if (!dialogue_at(engine, &dialogue_inquiries, lead->index, &row)) return;
    hex_encode(id, bytes_of(row.inquiry.id, INQUIRY_ID_BYTES));
    news->request = id;
    news->agency = AGENCY(engine, row.head.other);
    news->secrecy = dialogue_inquiries.secrecy(engine, &row);
    /* Under this setting a user gives a reason before reading a request. */
    if (!engine->policy.reason_for_looking || desk->client->principal.role == BY_LOGIN) {
        news->title = row.inquiry.about_text.size > 0 ? row.inquiry.about_text : row.inquiry.text;
        const bool extended = strcmp(news->kind, "extended") == 0;
        news->text = extended ? row.delay : row.reason;
        news->no_record = !extended && inquiry_row_no_record(&row);
    }
    desk->show(desk, news);
}

static void requests_gather(struct news_desk *desk) {
    struct inquiry_row row;
    for (size_t i = 0; (i = dialogue_next(desk->engine, &dialogue_inquiries, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        const unsigned state = row.head.state;
        const struct bytes id = bytes_of(row.inquiry.id, INQUIRY_ID_BYTES);
        const char *kind = dialogue_inquiries.states[state].name, *delay = inquiry_row_preserved(&row) ? "preserved" : "extended";
        const bool answered = state == INQUIRY_ANSWERED || state == INQUIRY_PARTLY_ANSWERED || state == INQUIRY_REFUSED;
        const bool cancelled = state == INQUIRY_CANCEL_SENT || state == INQUIRY_CANCELLED;
        /* The times are by the partner's clock. */
        if (row.head.of_us ? cancelled : answered)
            news_offer(desk, news_lead_of(cancelled ? "cancelled" : kind, row.head.other, id, 0), request_tell, i,
                       MAX(row.head.at_ms, row.inquiry.asked_ms));
        if (!row.head.of_us && row.until_ms != 0 && !dialogue_inquiries.states[state].over)
            news_offer(desk, news_lead_of(delay, row.head.other, id, row.until_ms), request_tell, i,
                       MAX(row.term_ms, row.inquiry.asked_ms));
    }
}

/* --- permissions --- */

/* Null: it is no answer to this agency. */
static const char *permission_kind(const struct permission_row *row) {
    const unsigned state = row->head.state;
    if (row->head.of_us || state == PERMISSION_ASKED) return NULL;
    return state == PERMISSION_GRANTED ? "granted" : state == PERMISSION_DENIED ? "denied" : "withdrawn";
}

/* A permission for a report has a row for each part. What was decided in one second is one piece of news, so that no object has to
   be read to know that the user has had it. */
static struct news_lead permission_lead(const struct permission_row *row) {
    return news_lead_of(permission_kind(row), row->head.other, bytes_of(row->permit.reader, AGENCY_ID_BYTES),
                        row->head.at_ms / SECOND_MS);
}

struct deciding {
    struct news_desk *desk;
    struct news *news;
    bool named;
};

static bool permission_takes(void *context, const struct permission_row *row) {
    const struct deciding *deciding = context;
    struct news_desk *desk = deciding->desk;
    return permission_kind(row) && permission_lead(row).key == deciding->news->key &&
           dialogue_shown(desk->engine, desk->client, &dialogue_permissions, row);
}

static void permission_visit(void *context, const struct permission_whole *whole) {
    struct deciding *deciding = context;
    const struct permission_row *row = whole->row;
    deciding->news->further += deciding->named;
    deciding->named = deciding->named || news_subject_take(deciding->desk, deciding->news, whole->id, row->head.other) ||
                      news_subject_take(deciding->desk, deciding->news, row->permit.object_id, row->head.other);
}

static void permission_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    struct deciding deciding = {desk, news, false};
    struct permission_row row;
    if (permission_wholes_each(engine, &(struct permission_wholes){permission_takes, permission_visit, &deciding}) != OK)
        desk->err = ERR_MEMORY;
    if (!deciding.named || !dialogue_at(engine, &dialogue_permissions, lead->index, &row)) return;
    news->agency = AGENCY(engine, row.head.other);
    news->value = bytes_of_text(AGENCY(engine, row.permit.reader));
    if (row.head.state != PERMISSION_GRANTED && permission_takes(&deciding, &row)) news->text = row.permit.reason;
    desk->show(desk, news);
}

static void permissions_gather(struct news_desk *desk) {
    struct permission_row row;
    struct inflight offered = {0}; /* permission_tell looks at all rows of a key */
    for (size_t i = 0; (i = dialogue_next(desk->engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++)
        if (permission_kind(&row) && inflight_add(&offered, permission_lead(&row).key))
            news_offer(desk, permission_lead(&row), permission_tell, i, row.head.at_ms);
    inflight_free(&offered);
}

/* --- readers who doubt an object of this agency --- */

static void doubt_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    struct sighting_told row;
    struct object_view view;
    if (!dialogue_at(engine, &dialogue_sightings, lead->index, &row)) return;
    if (!news_subject_take(desk, news, row.sighting.object_id, engine->agency_id)) return;
    if (correction_made_ms(desk->said->subject.item.text) > row.sighting.last_ms) return; /* it has been dealt with */
    if (object_view_newest(engine, &view, row.sighting.object_id, engine->agency_id) != OK) return;
    char hex[2 * AGENCY_ID_BYTES + 1];
    const bool named = strcmp(sighting_reporter(engine, &view, row.agency_id, hex), GROUP_MEMBER_NAMELESS) != 0;
    news->agency = named ? AGENCY(engine, row.agency_id) : GROUP_MEMBER_NAMELESS;
    desk->show(desk, news);
}

/* A count that rises is no further news. */
static void doubts_gather(struct news_desk *desk) {
    const struct engine *engine = desk->engine;
    struct sighting_told row;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_sightings, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        const struct sighting *said = &row.sighting;
        const bool opinion = said->kind == SIGHTING_OPINION;
        const char *kind = opinion ? "disagreed" : "false-positive";
        if (opinion ? said->total >= OPINION_NEUTRAL : said->kind != SIGHTING_FALSE_POSITIVE) continue;
        if (!agency_is_own(engine, said->author) || agency_is_own(engine, row.agency_id)) continue;
        news_offer(desk, news_lead_of(kind, row.agency_id, said->object_id, 0), doubt_tell, i,
                   opinion ? said->last_ms : said->first_ms);
    }
}

/* --- members' new nodes --- */

static void node_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    const struct agency *agency = gossip_agency(desk->engine->gossip, lead->index / AGENCY_NODES_MAX);
    const struct agency_node *node = &agency->nodes[lead->index % AGENCY_NODES_MAX];
    char hex[9];
    hex_encode(hex, bytes_of(node->id, 4));
    news->agency = AGENCY(desk->engine, agency->id);
    news->value = bytes_of_text(hex);
    news->text = bytes_of_text(node->endpoint_count > 0 ? node->endpoints[0].text : "");
    news->secrecy = secrecy_of_agency();
    desk->show(desk, news);
}

static void nodes_gather(struct news_desk *desk) {
    const struct engine *engine = desk->engine;
    const uint64_t now_ms = engine_wall_ms(engine);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        const struct agency *agency = gossip_agency(engine->gossip, i);
        for (size_t k = 0; k < agency->node_count; k++) {
            const struct agency_node *node = &agency->nodes[k];
            if (new_node_kind(engine, agency, node, now_ms) != NEW_NODE_NEWS) continue;
            news_offer(desk, news_lead_of("new-node", agency->id, bytes_of(node->id, NODE_ID_BYTES), 0), node_tell,
                       i * AGENCY_NODES_MAX + k, new_node_made_ms(node, now_ms));
        }
    }
}

/* --- invitations --- */

/* The matter is for those who see all of the agency's affairs. The news is for the others who may open the group's page. */
static void invitation_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    const struct group_known *known = groups_of(desk->engine)->list[lead->index];
    const struct principal *principal = &desk->client->principal;
    const struct secrecy of_matter = secrecy_of_group(known->id);
    if ((principal->role & BY_USERS) != 0 && secrecy_shown(desk->engine, principal, &of_matter)) return;
    news->agency = AGENCY(desk->engine, known->introducer);
    news->title = bytes_of_text(group_name(known));
    news->group = bytes_of_text(GROUP_WORD(desk->engine, known));
    news->secrecy = of_matter;
    news->secrecy.tlp = MIN(group_ceiling(known), TLP_AMBER);
    desk->show(desk, news);
}

static void invited_note(void *since_ms, const struct matter *matter) { *(uint64_t *)since_ms = matter->since_ms; }

static void invitations_gather(struct news_desk *desk) {
    for (size_t i = 0; i < groups_of(desk->engine)->count; i++) {
        const struct group_known *known = groups_of(desk->engine)->list[i];
        uint64_t since_ms = 0;
        const struct matter_visitor visitor = {.visit = invited_note, .context = &since_ms, .now_ms = engine_wall_ms(desk->engine)};
        group_reply_matter(desk->engine, &visitor, known);
        if (since_ms != 0)
            news_offer(desk, news_lead_of("invited", known->introducer, bytes_of(known->id, HASH_BYTES), since_ms), invitation_tell,
                       i, since_ms);
    }
}

void exchange_news(struct news_desk *desk) {
    doubts_gather(desk);
    if (desk->client->principal.role == BY_READER) return; /* who has no page for the others */
    requests_gather(desk);
    permissions_gather(desk);
    nodes_gather(desk);
    invitations_gather(desk);
}
