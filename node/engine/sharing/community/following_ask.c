#include "gossip/codec/armour.h"
#include "gossip/statements/group_file.h"
#include "node/control/requests_sharing.h"
#include "node/engine/sharing/community/following.h"
#include "node/engine/sharing/community/handovers.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/groups/group_change.h"
#include "node/engine/base/ownlog/statement.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/origins.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/engine/sharing/siblings/suspensions.h"
#include "node/engine/sharing/trust/pins.h"
#include "node/identity/trust_admission.h"
#include "node/formats/text/name_list.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

/* Requests to follow a group, and those by which a community is founded: a member's card, and the group's file. */

static bool is_followed(const struct engine *engine, const struct group_known *known) {
    return follows_group(engine, known->id, NULL);
}

static enum err open_group(struct engine *engine, struct client *client, struct bytes name, group_fits *fits,
                           struct group_known **out) {
    const enum err err = group_to_change(engine, client, name, fits, out);
    if (err != OK) return err;
    if (group_hidden(*out)) return server_refuse_as(client, ERR_DENIED, "group.hidden", WITH(group, group_name(*out)));
    if (group_phase(*out, engine_wall_ms(engine)) == ROSTER_OVER)
        return server_refuse_as(client, ERR_DENIED, "group.ended", WITH(group, group_name(*out)));
    return OK;
}

static enum err terms_reply(struct engine *engine, struct client *client, const struct frame *frame,
                            const struct group_known *known, const char *problem) {
    const struct roster *roster = &known->group->roster;
    char name[TRUST_NAME_BYTES_MAX + 1];
    struct name_list admins = {0};
    struct follow_terms terms;
    uint64_t suspended = 0;
    const bool follows = follows_group(engine, known->id, &terms);
    for (size_t i = 0; i < roster->admin_count; i++) name_list_add(&admins, directory_name(engine, roster->admins[i], name));
    for (size_t i = 0; i < engine->name_count; i++) suspended += follows_tie(engine, engine->names[i].agency_id).unlisted;
    agency_fingerprint(name, known->id);
    return reply(client, frame, KEY("admins", admins.text), KEY("fingerprint", name),
                 KEY("member", following_governs(engine, known)), KEY("name", group_name(known)), KEY("problem", problem),
                 KEY("suspended", suspended), KEY("threshold", roster->threshold),
                 KEY("tlp_max", follows ? tlp_name(terms.label_max) : ""));
}

/* --- joining by a file --- */

/* A person has chosen this card, by a fingerprint. It is still the roster's pin, and no person has chosen a twin. */
static enum err card_pin(struct engine *engine, struct client *client, const struct group_known *known, struct bytes binary,
                         uint8_t agency_id[static AGENCY_ID_BYTES], char problem[static TRUST_PROBLEM_MAX]) {
    char name[TRUST_NAME_BYTES_MAX + 1];
    struct card card;
    const enum err err = card_read(&card, binary);
    snprintf(problem, TRUST_PROBLEM_MAX, "invalid card: %s", err_text(err));
    if (err != OK) return err;
    memcpy(agency_id, card.agency.id, AGENCY_ID_BYTES);
    if (engine_agency(engine, agency_id) || group_place(known->group, agency_id) == ROSTER_REMOVED) return OK;
    if (!pin_namesake(engine, agency_id, card.agency.name, name) ||
        !engine_agency_of_name(engine, bytes_of_text(name), card.agency.id))
        return following_pin(engine, client, known, binary, name, problem);
    snprintf(
        problem, TRUST_PROBLEM_MAX,
        "other keys are trusted as %s. If that agency was founded anew, `comity trust remove %s` first; if this is another one, "
        "`comity trust add CARD --as NAME`",
        name, name);
    return ERR_EXISTS;
}

static enum err file_group(struct engine *engine, struct client *client, const struct group_file *file, const struct roster *first,
                           struct group_known **out) {
    const struct statement_seen seen = {.agency_id = first->originator, .node_id = engine->node_id};
    struct group_known *other;
    if (groups_named(engine, bytes_of_text(first->name), &other) == OK &&
        (follows_group(engine, other->id, NULL) ||
         (group_chosen(engine, other) && group_phase(other, engine_wall_ms(engine)) != ROSTER_OVER)))
        return server_refuse_as(client, ERR_DENIED, "following.name-taken", WITH(group, first->name));
    struct store_batch *batch = store_batch_new(engine->store);
    const enum err err = group_begin(engine, batch, &seen, bytes_of(NULL, 0), file->first, out);
    store_commit(engine->store, batch, 0);
    return err == OK ? OK : server_refuse_as(client, err, "group.unstored", WITH(why, err_text(err)));
}

static enum err file_handovers(struct engine *engine, struct client *client, const struct group_file *file,
                               struct group_known *known) {
    struct pack_reader handovers = pack_reader_of(file->handovers.values);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = OK;
    for (uint32_t i = 0; err == OK && i < file->handovers.count; i++)
        err = handovers_take(engine, batch, known, pack_read_bin(&handovers));
    store_commit(engine->store, batch, 0);
    if (err == OK) return OK;
    return server_refuse_as(client, ERR_DENIED, "following.admins", WITH(why, err_text(err)));
}

/* `problem` names an admin that could not be pinned. */
static enum err file_take(struct engine *engine, struct client *client, const struct ask_group_follow *ask,
                          struct group_known **out, char problem[static TRUST_PROBLEM_MAX]) {
    char typed[256], why[TRUST_PROBLEM_MAX];
    uint8_t id[HASH_BYTES];
    struct group_file file;
    SCOPED_ROSTER struct roster first = {0};
    size_t pinned = 0;
    enum err err = group_file_open(&file, &first, id, ask->file);
    if (err != OK) return server_refuse_as(client, ERR_DENIED, "following.damaged", WITH(why, err_text(err)));
    snprintf(typed, sizeof typed, "%.*s", (int)MIN(ask->name.size, sizeof typed),
             ask->name.size ? (const char *)ask->name.data : "");
    if (!agency_fingerprint_matches(typed, id)) return server_refuse_as(client, ERR_DENIED, "following.fingerprint");
    *out = groups_find(engine, id);
    if (*out && group_hidden(*out)) return server_refuse_as(client, ERR_DENIED, "following.hidden");
    if (!*out && (err = file_group(engine, client, &file, &first, out)) != OK) return err;
    if ((err = file_handovers(engine, client, &file, *out)) != OK) return err;
    struct pack_reader cards = pack_reader_of(file.cards.values);
    for (uint32_t i = 0; i < file.cards.count; i++) {
        if (card_pin(engine, client, *out, pack_read_bin(&cards), id, why) == OK)
            pinned++;
        else
            memcpy(problem, why, sizeof why);
    }
    return pinned > 0 ? OK : server_refuse_as(client, ERR_DENIED, "following.no-admin", WITH(why, problem));
}

/* --- following --- */

enum err following_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_group_follow *ask = frame->record;
    char problem[TRUST_PROBLEM_MAX] = "";
    struct follow_terms terms;
    struct group_known *known;
    group_fits *fits = ask->label_max == TLP_NONE ? is_followed : following_governs;
    enum err err = ask->file.size == 0 ? open_group(engine, client, ask->name, fits, &known) : OK;
    const bool followed = err == OK && ask->file.size == 0 && follows_group(engine, known->id, &terms);
    if (err == OK && ask->file.size == 0 && !followed && !following_governs(engine, known))
        return server_refuse_as(client, ERR_DENIED, "following.outside", WITH(group, group_name(known)));
    if (err == OK && !followed && ask->label_max == TLP_NONE) return server_refuse_as(client, ERR_DENIED, "following.label");
    if (err == OK && ask->file.size > 0) err = file_take(engine, client, ask, &known, problem);
    if (err != OK) return err;
    const enum tlp label_max = ask->label_max != TLP_NONE ? ask->label_max : terms.label_max;
    origins_asked_by(engine, ACCESS_FOLLOW, client);
    following_decide(engine, known, label_max, engine_wall_ms(engine));
    if (!follows_group(engine, known->id, NULL)) return server_refuse_as(client, ERR_IO, "following.unstored");
    return terms_reply(engine, client, frame, known, problem);
}

enum err following_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    struct group_known *known;
    const enum err err = group_to_act_on(engine, client, ((const struct ask_named *)frame->record)->name, is_followed, &known);
    if (err != OK) return err;
    if (group_hidden(known) || !follows_group(engine, known->id, NULL))
        return server_refuse_as(client, ERR_NOT_FOUND, "following.none", WITH(group, group_name(known)));
    origins_asked_by(engine, ACCESS_FOLLOW, client);
    access_say(engine, ACCESS_FOLLOW, bytes_of(known->id, HASH_BYTES), bytes_of(NULL, 0), false);
    origins_asked_end(engine, ACCESS_FOLLOW);
    suspensions_partners_list(engine);
    return terms_reply(engine, client, frame, known, "");
}

/* --- at an admin --- */

static enum err leading(struct engine *engine, struct client *client, struct bytes name, struct group_known **out) {
    const enum err err = open_group(engine, client, name, group_is_ours_to_change, out);
    if (err != OK) return err;
    if (!group_led(engine, *out)) return server_refuse_as(client, ERR_DENIED, "following.not-admin", WITH(group, group_name(*out)));
    if (follows_group(engine, (*out)->id, NULL)) return OK;
    return server_refuse_as(client, ERR_DENIED, "following.needed", WITH(group, group_name(*out)));
}

enum err following_ask_card(struct engine *engine, struct client *client, const struct frame *frame) {
    static const char *const places[] = {"new", "member", "removed"};
    const struct ask_group_card *ask = frame->record;
    char problem[TRUST_PROBLEM_MAX], name[TRUST_NAME_BYTES_MAX + 1];
    uint8_t id[AGENCY_ID_BYTES];
    struct group_known *known;
    enum err err = leading(engine, client, ask->name, &known);
    if (err != OK) return err;
    if (card_pin(engine, client, known, ask->card, id, problem) != OK)
        return server_refuse_as(client, ERR_DENIED, "following.card", WITH(why, problem));
    return reply(client, frame, KEY("agency", directory_name(engine, id, name)),
                 KEY("place", places[group_place(known->group, id)]));
}

/* The pinned card with all that the mesh has brought since, for a newcomer needs today's addresses. */
static enum err admin_card(const struct engine *engine, size_t index, struct buf *out) {
    const char *name = engine_agency_name(engine, gossip_agency(engine->gossip, index)->id);
    struct card_file file = {0};
    enum err err = index > 0 ? trust_file_read(&file, engine->settings.dir, name) : OK;
    const struct bytes prekeys = index > 0 ? file.card.prekeys : bytes_of_buf(&engine->own_prekeys);
    if (err == OK) err = card_of_chain(out, gossip_agency_chain(engine->gossip, index), prekeys, bytes_of(NULL, 0));
    card_file_free(&file);
    return err;
}

enum err following_ask_file(struct engine *engine, struct client *client, const struct frame *frame) {
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    SCOPED struct buf handovers = {0}, cards = {0}, card = {0}, binary = {0}, text = {0};
    struct group_known *known;
    SCOPED_ROSTER struct roster proven = {0};
    enum err err = leading(engine, client, ((const struct ask_named *)frame->record)->name, &known);
    if (err != OK) return err;
    struct group_file file = {.first = bytes_of_buf(&known->group->first)};
    err = roster_decode(&proven, file.first);
    if (err == OK && handover_needed(&proven, &known->group->roster)) {
        file.handovers.count = handovers_write(engine, known, &handovers);
        file.handovers.values = bytes_of_buf(&handovers);
        err = handovers_last(engine, known, &proven);
    }
    for (size_t i = 0; err == OK && i < gossip_agency_count(engine->gossip); i++) {
        const uint8_t *id = gossip_agency(engine->gossip, i)->id;
        if (!group_admin(known, id) || roster_admin(&proven, id) < 0) continue;
        buf_clear(&card);
        err = admin_card(engine, i, &card);
        pack_write_bin(&cards, bytes_of_buf(&card));
        file.cards.count++;
    }
    file.cards.values = bytes_of_buf(&cards);
    if (err == OK && file.cards.count == 0)
        err = server_refuse_as(client, ERR_DENIED, "group.admins-unproven", WITH(group, group_name(known)));
    if (err == OK) err = cards.failed || handovers.failed ? ERR_MEMORY : group_file_write(&binary, &file);
    if (err == OK)
        err = binary.size > GROUP_FILE_BYTES_MAX ? ERR_TOO_BIG : armour_write(&text, GROUP_FILE_ARMOUR, bytes_of_buf(&binary));
    agency_fingerprint(fingerprint, known->id);
    if (err == OK)
        err =
            reply(client, frame, KEY("file", bytes_of_buf(&text)), KEY("fingerprint", fingerprint), KEY("name", group_name(known)));
    return err;
}
