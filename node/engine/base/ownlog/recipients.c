#include "node/engine/base/ownlog/recipients.h"

#include "gossip/policy/setexpr.h"
#include "node/control/readers/audience_rows.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "gossip/core/audience.h"
#include "node/engine/base/ownlog/publisher.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/ownlog/slots.h"
#include "node/engine/base/policy/sealing.h"
#include "node/engine/base/ownlog/pairs.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

bool recipients_id(const struct engine *engine, struct bytes name, uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (engine_agency_of_name(engine, name, agency_id)) return true;
    return name.size == 2 * AGENCY_ID_BYTES && hex_decode(agency_id, AGENCY_ID_BYTES, name);
}

/* Returns the reason why nothing can be sealed to the agency. */
static const char *away_reason(const struct agency *agency, enum err err) {
    bool revoked = err == ERR_NO_PREKEY && agency->node_count > 0;
    for (size_t i = 0; revoked && i < agency->node_count; i++) revoked = agency->nodes[i].revoked;
    return revoked ? "it has revoked all its nodes" : err_text(err);
}

const char *recipients_unreachable(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    struct audience audience = {0};
    size_t index;
    if (!engine_agency_index(engine, agency_id, &index)) return "not pinned here";
    if (index == 0) return NULL;
    enum err err = audience_add(&audience, engine->gossip, index, engine_wall_ms(engine));
    audience_free(&audience);
    return err == OK ? NULL : away_reason(gossip_agency(engine->gossip, index), err);
}

bool recipients_reach_node(const struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES],
                           const uint8_t node_id[static NODE_ID_BYTES]) {
    struct audience audience = {0};
    size_t index;
    bool found = false;
    if (engine_agency_index(engine, agency_id, &index) &&
        audience_add(&audience, engine->gossip, index, engine_wall_ms(engine)) == OK)
        for (size_t i = 0; i < audience.count && !found; i++)
            found = memcmp(audience.readers[i].node_id, node_id, NODE_ID_BYTES) == 0;
    audience_free(&audience);
    return found;
}

static void row(struct publication *publication, struct buf *rows, struct bytes name, uint64_t nodes, const char *away,
                unsigned notes) {
    (void)audience_row_write(rows, &(struct audience_row){name, away ? bytes_of_text(away) : bytes_of(NULL, 0), nodes, notes});
    publication->rows++;
}

/* Of the agency whose nodes are the audience from `first` on. A basic node may never get ML-KEM. */
static unsigned notes_of(struct engine *engine, const struct publication *publication, size_t index, size_t first) {
    const uint8_t *agency_id = gossip_agency(engine->gossip, index)->id;
    unsigned notes = follows_tie(engine, agency_id).label_max != TLP_NONE ? AUDIENCE_OPTIONAL : 0;
    if (slots_await_first_kem(engine, agency_id)) return notes;
    for (size_t i = first; i < publication->audience.count; i++) {
        struct epoch_reader reader = publication->audience.readers[i];
        if (node_is_basic(engine, reader.node_id)) continue;
        pairs_prekey_before(engine, &reader);
        if (!sealing_kem_known(engine, reader.node_id, reader.prekey_id)) notes |= AUDIENCE_NO_ML_KEM;
    }
    return notes;
}

enum err recipients_add(struct engine *engine, struct publication *publication, size_t index, struct buf *rows) {
    const struct agency *agency = gossip_agency(engine->gossip, index);
    size_t before = publication->audience.count;
    if (index > 0 && partner_suspended(engine, agency->id)) {
        char text[TRUST_NAME_BYTES_MAX + 32];
        snprintf(text, sizeof text, "%s (suspended: it gets nothing)", engine_agency_name(engine, agency->id));
        if (rows) row(publication, rows, bytes_of_text(text), 0, NULL, 0);
        return OK;
    }
    enum err err = audience_add(&publication->audience, engine->gossip, index, engine_wall_ms(engine));
    bool away = index > 0 && (err == ERR_NO_PREKEY || err == ERR_EXPIRED || err == ERR_SPLIT || err == ERR_UNCONFIRMED);
    if (err != OK && !away) return err;
    buf_put_raw(&publication->agencies, agency->id, AGENCY_ID_BYTES);
    if (away) buf_put_raw(&publication->away, agency->id, AGENCY_ID_BYTES);
    if (publication->agencies.failed || publication->away.failed) return ERR_MEMORY;
    if (index == 0) return OK; /* this agency's nodes are in every audience and are not listed */
    if (rows)
        row(publication, rows, bytes_of_text(engine_agency_name(engine, agency->id)), publication->audience.count - before,
            away ? away_reason(agency, err) : NULL, away ? 0 : notes_of(engine, publication, index, before));
    publication->recipients++;
    return OK;
}

enum err recipients_add_guest(struct engine *engine, struct publication *publication, const uint8_t id[static AGENCY_ID_BYTES],
                              struct buf *rows) {
    const struct guest_row *guest = guest_find(engine, id);
    char text[TRUST_NAME_BYTES_MAX + 32];
    if (!guest) return ERR_NOT_FOUND;
    const bool suspended = partner_suspended(engine, id);
    snprintf(text, sizeof text, "%s%s", guest->line.name, suspended ? " (suspended: it gets nothing)" : "");
    if (rows) row(publication, rows, bytes_of_text(text), 0, NULL, suspended ? 0 : AUDIENCE_GUEST);
    if (suspended) return OK;
    buf_put_raw(&publication->agencies, id, AGENCY_ID_BYTES);
    publication->recipients++;
    return buf_result(&publication->agencies);
}

void recipients_close(struct engine *engine, struct publication *publication) {
    slots_apart(engine, &publication->audience, &publication->away);
    if (publication->away.failed) engine_fail(engine, "out of memory for a publication");
    audience_seal(&publication->audience);
    publication->returns = publisher_of(engine)->returns;
}

/* --- expressions --- */

/* A set contains the pinned agencies by their index, then the named guests and the members of named groups that are not
   pinned here. The last element represents every other agency. */
#define ANYBODY (SETEXPR_SET_MAX - 1)
struct resolving {
    struct engine *engine;
    struct publication *publication;
    uint8_t strangers[ANYBODY - LIMIT_AGENCIES][AGENCY_ID_BYTES];
    size_t stranger_count;
    bool limits;   /* the expression leaves somebody out */
    bool supposed; /* evaluated as if everybody belonged to the publication's group */
    enum err err;
    struct refusal *refusal;
};

/* Evaluates to false. */
#define refuse_as(resolving, error, ...) ((resolving)->err = (error), refusal_set((resolving)->refusal, __VA_ARGS__), false)

static bool put(struct resolving *resolving, struct setexpr_set *set, const uint8_t *agency_id) {
    size_t index, at = 0;
    if (engine_agency_index(resolving->engine, agency_id, &index)) {
        if (index > 0) setexpr_put(set, index);
        return true;
    }
    while (at < resolving->stranger_count && memcmp(resolving->strangers[at], agency_id, AGENCY_ID_BYTES) != 0) at++;
    if (at == sizeof resolving->strangers / sizeof *resolving->strangers) return false;
    if (at == resolving->stranger_count) memcpy(resolving->strangers[resolving->stranger_count++], agency_id, AGENCY_ID_BYTES);
    setexpr_put(set, LIMIT_AGENCIES + at);
    return true;
}

/* Only the admins of a hidden group are known; they forward the objects to the members. */
static bool members_put(struct resolving *resolving, struct setexpr_set *set, const struct group_known *known) {
    if (!known->group) {
        for (size_t i = 0; i < known->membership.standing.admin_count; i++)
            if (!put(resolving, set, known->membership.standing.admins[i])) return false;
        return true;
    }
    for (size_t i = 0; i < known->group->roster.member_count; i++) {
        const uint8_t *id = known->group->roster.members[i].agency_id;
        if (group_place(known->group, id) == ROSTER_MEMBER && !put(resolving, set, id)) return false;
    }
    return true;
}

static bool group_put(struct resolving *resolving, struct setexpr_set *set, struct bytes name) {
    struct publication *publication = resolving->publication;
    struct group_known *known = NULL;
    enum err err = groups_named(resolving->engine, name, &known);
    const struct sender *user = &publication->user;
    const bool scoped = user->exit == POLICY_CONSOLE || user->exit == POLICY_TAXII;
    if (err == OK && scoped && !scope_takes(&user->replace_scope, bytes_of(known->id, HASH_BYTES))) err = ERR_NOT_FOUND;
    if (err == ERR_EXISTS) return refuse_as(resolving, ERR_DENIED, "recipient.group-ambiguous", WITH(name, name));
    if (err != OK) return refuse_as(resolving, ERR_NOT_FOUND, "recipient.group-unknown", WITH(name, name));
    if (resolving->supposed && memcmp(publication->group_id, known->id, HASH_BYTES) == 0) {
        memset(set, 0xff, sizeof *set);
        return true;
    }
    enum roster_place place = group_standing(resolving->engine, known, resolving->engine->agency_id);
    if (place == ROSTER_NEVER) return refuse_as(resolving, ERR_DENIED, "recipient.group-unconfirmed", WITH(name, name));
    if (place != ROSTER_MEMBER) return refuse_as(resolving, ERR_DENIED, "recipient.group-removed", WITH(name, name));
    enum roster_phase phase = group_phase(known, engine_wall_ms(resolving->engine));
    if (group_unconfirmed(known, engine_wall_ms(resolving->engine)))
        return refuse_as(resolving, ERR_DENIED, "recipient.group-newer", WITH(name, name));
    if (bond_suspended(resolving->engine, known->id))
        return refuse_as(resolving, ERR_DENIED, "recipient.group-suspended", WITH(name, name));
    if (phase != ROSTER_RUNNING)
        return refuse_as(resolving, ERR_DENIED, phase == ROSTER_OVER ? "recipient.group-ended" : "recipient.group-early",
                         WITH(name, name));
    /* The admins forward every object with the group's mark to all members, including those that this node would exclude. */
    if (!known->group && resolving->limits) return refuse_as(resolving, ERR_DENIED, "recipient.group-hidden", WITH(name, name));
    if (!members_put(resolving, set, known)) return refuse_as(resolving, ERR_LIMIT, "recipient.group-strangers", WITH(name, name));
    if (!publication->group_set) memcpy(publication->group_id, known->id, HASH_BYTES), publication->group_changes = known->changes;
    if (!publication->group_set || group_ceiling(known) < publication->ceiling) publication->ceiling = group_ceiling(known);
    publication->group_set = true;
    return true;
}

static bool guests_put(struct resolving *resolving, struct setexpr_set *set) {
    const struct guest_rows *guests = guest_rows_of(resolving->engine);
    if (guests->count == 0) return refuse_as(resolving, ERR_NOT_FOUND, "guest.none");
    for (size_t i = 0; i < guests->count; i++)
        if (!put(resolving, set, guests->rows[i].line.id))
            return refuse_as(resolving, ERR_LIMIT, "recipient.group-strangers", WITH(name, GUESTS_ALL));
    return true;
}

static bool atom(void *context, const struct setexpr_step *step, struct setexpr_set *set) {
    struct resolving *resolving = context;
    struct engine *engine = resolving->engine;
    uint8_t id[AGENCY_ID_BYTES];
    size_t index;
    if (step->kind == SETEXPR_GROUP) return group_put(resolving, set, step->name);
    if (step->kind == SETEXPR_ALL) {
        for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) setexpr_put(set, i);
        return true;
    }
    if (addressee_all_guests(engine, step->name)) return guests_put(resolving, set);
    if (!addressee_of_name(engine, step->name, id))
        return refuse_as(resolving, ERR_NOT_FOUND, guest_named(engine, step->name) ? "guest.twice" : "recipient.unknown",
                         WITH(name, step->name));
    if (!guest_is(id) && !engine_agency_index(engine, id, &index))
        return refuse_as(resolving, ERR_NOT_FOUND, "recipient.card", WITH(name, step->name));
    /* A fetched list goes on without it (publish/omitted.h). */
    if (partner_suspended(engine, id) && !resolving->limits && !resolving->supposed && !resolving->publication->user.fetches)
        return refuse_as(resolving, ERR_DENIED,
                         follows_tie(engine, id).unlisted      ? "recipient.unlisted"
                         : partner_pinned_by_thief(engine, id) ? "recipient.of-thief"
                                                               : "recipient.suspended",
                         WITH(name, step->name));
    if (!resolving->supposed) buf_put_raw(&resolving->publication->by_name, id, AGENCY_ID_BYTES);
    return put(resolving, set, id);
}

/* Makes the agencies of the set readers. Group members that this node cannot seal to are listed with no nodes. */
static enum err readers_add(struct resolving *resolving, const struct setexpr_set *set, struct buf *rows) {
    struct engine *engine = resolving->engine;
    struct publication *publication = resolving->publication;
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++) {
        enum err err = setexpr_has(set, i) ? recipients_add(engine, publication, i, rows) : OK;
        if (err == OK) continue;
        refusal_set(resolving->refusal, "publish.recipient",
                    WITH(agency, engine_agency_name(engine, gossip_agency(engine->gossip, i)->id)), WITH(why, err_text(err)));
        return err;
    }
    for (size_t i = 0; i < resolving->stranger_count; i++) {
        char text[96], hex[17];
        if (!setexpr_has(set, LIMIT_AGENCIES + i)) continue;
        if (guest_find(engine, resolving->strangers[i])) {
            if (recipients_add_guest(engine, publication, resolving->strangers[i], rows) != OK) return ERR_MEMORY;
            continue;
        }
        hex_encode(hex, bytes_of(resolving->strangers[i], 8));
        snprintf(text, sizeof text, "%s... (a member, not trusted here: it gets nothing)", hex);
        row(publication, rows, bytes_of_text(text), 0, NULL, 0);
    }
    return OK;
}

/* Builds the exclusion list for the publication's group. To cover future members, the expressions are evaluated again as if every
   agency were a member. False: out of memory. */
static bool withheld_find(struct resolving *resolving, const struct bytes *expressions, size_t count) {
    struct setexpr expression;
    struct buf *word = &resolving->publication->withheld;
    const struct engine *engine = resolving->engine;
    struct setexpr_set all = {0}, set;
    const char *what;
    size_t at;
    resolving->supposed = true;
    for (size_t i = 0; i < count; i++) {
        if (setexpr_parse(&expression, expressions[i], &at, &what) != OK) return false;
        if (!setexpr_evaluate(&expression, atom, resolving, &set)) return false;
        for (size_t k = 0; k < sizeof all.bits; k++) all.bits[k] |= set.bits[k];
    }
    resolving->supposed = false;
    bool most = setexpr_has(&all, ANYBODY);
    buf_put_u8(word, most ? EXCLUSION_FROM : EXCLUSION_BUT_TO);
    for (size_t i = 1; i < gossip_agency_count(engine->gossip); i++)
        if (setexpr_has(&all, i) != most) buf_put_raw(word, gossip_agency(engine->gossip, i)->id, AGENCY_ID_BYTES);
    for (size_t i = 0; i < resolving->stranger_count; i++)
        if (setexpr_has(&all, LIMIT_AGENCIES + i) != most && !guest_is(resolving->strangers[i]))
            buf_put_raw(word, resolving->strangers[i], AGENCY_ID_BYTES);
    if (most && word->size == 1) buf_clear(word); /* nobody is excluded */
    return !word->failed;
}

enum err recipients_resolve(struct engine *engine, struct publication *publication, const struct bytes *expressions, size_t count,
                            struct buf *rows, struct refusal *refusal) {
    struct setexpr expression;
    struct resolving resolving;
    struct setexpr_set all = {0}, set;
    bool limits = false;
    *refusal = (struct refusal){0};
    resolving = (struct resolving){.engine = engine, .publication = publication, .refusal = refusal};
    for (size_t i = 0; i < count; i++) {
        const char *what;
        size_t at;
        if (setexpr_parse(&expression, expressions[i], &at, &what) != OK) {
            refusal_set(refusal, "recipient.syntax", WITH(place, at + 1),
                        WITH(text, bytes_of(expressions[i].data, MIN(expressions[i].size, 200))), WITH(why, what),
                        WITH(field, "--to"));
            return ERR_SYNTAX;
        }
        resolving.limits = false;
        for (size_t k = 0; k < expression.step_count; k++) {
            enum setexpr_kind kind = expression.steps[k].kind;
            resolving.limits = resolving.limits || kind == SETEXPR_MINUS || kind == SETEXPR_AND;
        }
        limits = limits || resolving.limits;
        if (!setexpr_evaluate(&expression, atom, &resolving, &set)) return resolving.err;
        if (expression.all) publication->named = false;
        for (size_t k = 0; k < sizeof all.bits; k++) all.bits[k] |= set.bits[k];
    }
    if (publication->group_set && limits && !withheld_find(&resolving, expressions, count)) return ERR_MEMORY;
    publication->everybody = !publication->named && !limits && !publication->group_set;
    return readers_add(&resolving, &all, rows);
}

/* --- statements --- */

enum err recipients_say(struct engine *engine, struct store_batch *batch, const struct statement *statement) {
    static uint8_t now[STATEMENT_AGENCIES_MAX][AGENCY_ID_BYTES]; /* one thread */
    struct statement part = *statement;
    size_t ready = 0;
    enum err err = OK;
    for (size_t i = 0; err == OK && i < statement->agency_count; i++) {
        const uint8_t *id = statement->agencies + i * AGENCY_ID_BYTES;
        size_t index;
        if (!engine_agency_index(engine, id, &index) || index == 0) continue;
        if (!recipients_unreachable(engine, id) && !(statement->cause && sealing_needs_key(engine, id))) {
            memcpy(now[ready++], id, AGENCY_ID_BYTES);
        } else {
            part.agencies = id, part.agency_count = 1;
            err = statement_publish(engine, batch, &part);
        }
    }
    part.agencies = now[0], part.agency_count = ready;
    return err == OK ? statement_publish(engine, batch, &part) : err;
}

enum err recipients_tell(struct engine *engine, struct store_batch *batch, const char *type, const struct schema *schema,
                         const void *record, const uint8_t *agencies, size_t agency_count) {
    const struct statement statement = {.type = type,
                                        .schema = schema,
                                        .record = record,
                                        .agencies = agencies,
                                        .agency_count = agency_count,
                                        .tlp = TLP_AMBER_STRICT,
                                        .carriage = CARRIAGE_RELAY};
    return recipients_say(engine, batch, &statement);
}
