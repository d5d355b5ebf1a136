#include "node/engine/sharing/trust/invitations.h"

#include "crypto/secret.h"
#include "node/base/fields.h"
#include "node/base/dir.h"
#include "node/base/endpoint.h"
#include "node/control/requests_node.h"
#include "node/engine/sharing/trust/introductions.h"
#include "node/engine/sharing/trust/pins.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/identity/trust_admission.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- life cycle --- */

void invitation_free(struct engine *engine) {
    struct invitation *invitation = invitation_of(engine);
    if (!invitation) return;
    card_file_free(&invitation->guest);
    free(invitation->partners);
    secret_wipe(invitation, sizeof *invitation);
    free(invitation);
    invitation_set(engine, NULL);
}

static void listener_ask(struct engine *engine) {
    const struct invitation_keys *keys = &invitation_of(engine)->keys;
    uint8_t body[sizeof keys->host_secret + sizeof keys->guest_public];
    memcpy(body, keys->host_secret, sizeof keys->host_secret);
    memcpy(body + sizeof keys->host_secret, keys->guest_public, sizeof keys->guest_public);
    engine_to_net(engine, FRAME_NET_INVITE, 0, bytes_of(body, sizeof body));
    secret_wipe(body, sizeof body);
}

static void say(struct engine *engine, struct invitation_message *message) {
    SCOPED struct buf body = {0};
    if (invitation_write(&body, &invitation_of(engine)->keys, true, message) == OK)
        engine_to_net(engine, FRAME_NET_HOST, 0, bytes_of_buf(&body));
}

static void say_kind(struct engine *engine, enum invitation_kind kind, const char *text) {
    say(engine, &(struct invitation_message){.kind = kind, .text = bytes_of_text(text)});
}

/* Ends the invitation, so that its code no longer works. `why` is kept, so that later requests about the invitation can report why
   it ended. */
static void end(struct engine *engine, const char *why) {
    struct invitation *invitation = invitation_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!invitation->open) return;
    invitation->open = false;
    invitation->ends_ms = now_ms + INVITATION_END_MS;
    snprintf(invitation->problem, sizeof invitation->problem, "%s", why);
    if (!invitation->used) say_kind(engine, INVITATION_REFUSED, why);
}

void invitation_work(struct engine *engine) {
    struct invitation *invitation = invitation_of(engine);
    if (!invitation || engine_monotonic_ms(engine) < invitation->ends_ms) return;
    if (invitation->open) {
        end(engine, invitation->pinned ? "the invitation expired before the other side confirmed that it trusts this agency"
                                       : "nobody used the code within an hour");
    } else if (invitation->listening) {
        invitation->listening = false;
        engine_to_net(engine, FRAME_NET_INVITE, 0, bytes_of(NULL, 0));
        secret_wipe(&invitation->keys, sizeof invitation->keys);
    }
}

void invitation_net_restarted(struct engine *engine) {
    if (invitation_of(engine) && invitation_of(engine)->open) listener_ask(engine);
}

/* --- the guest --- */

static void own_card_say(struct engine *engine) {
    char path[DIR_PATH_MAX];
    struct card_file own = {0};
    enum err err = dir_path(path, engine->settings.dir, DIR_CARD);
    if (err == OK) err = card_file_read(&own, path);
    if (err == OK)
        say(engine, &(struct invitation_message){
                        .kind = INVITATION_CARD, .card = bytes_of_buf(&own.binary), .more = invitation_of(engine)->partner_count});
    else
        say_kind(engine, INVITATION_REFUSED, "this node cannot read its own card");
    card_file_free(&own);
}

/* Sends the card of a partner that the operator introduces. */
static void partner_say(struct engine *engine, uint32_t index) {
    const struct invitation *invitation = invitation_of(engine);
    struct card_file file = {0};
    const char *name = index < invitation->partner_count ? invitation->partners[index] : "";
    if (trust_file_read(&file, engine->settings.dir, name) == OK && file.binary.size <= INVITATION_CARD_MAX)
        say(engine,
            &(struct invitation_message){
                .kind = INVITATION_INTRODUCED, .card = bytes_of_buf(&file.binary), .more = index, .text = bytes_of_text(name)});
    else
        say_kind(engine, INVITATION_REFUSED, "a partner that was to be introduced is not trusted any more");
    card_file_free(&file);
}

static void guest_introduce(struct engine *engine) {
    const struct invitation *invitation = invitation_of(engine);
    uint8_t *ids = calloc(invitation->partner_count + 1, AGENCY_ID_BYTES);
    size_t count = 0;
    for (uint32_t i = 0; ids && i < invitation->partner_count; i++)
        count += engine_agency_of_name(engine, bytes_of_text(invitation->partners[i]), ids + count * AGENCY_ID_BYTES);
    enum err err = !ids ? ERR_MEMORY : count == 0 ? OK : introduce(engine, invitation->name, ids, count, bytes_of(NULL, 0));
    if (err != OK) engine_notice(engine, "%s could not be introduced to partners: %s", invitation->name, err_text(err));
    free(ids);
}

/* Pins the guest's card once both sides agreed. */
static void go_on(struct engine *engine) {
    struct invitation *invitation = invitation_of(engine);
    char problem[TRUST_PROBLEM_MAX];
    if (!invitation->accepted || !invitation->agreed) return;
    if (!invitation->pinned) {
        const struct pinner pinner = {.by = invitation->by};
        enum err err = pin_card(engine, pinner, invitation->name, &invitation->guest, &(struct trust_origin){0}, problem);
        if (err != OK) {
            engine_notice(engine, "%s used an invitation and cannot be trusted: %s", invitation->name, problem);
            end(engine, "the node that invited you cannot add your card");
            return;
        }
        invitation->pinned = true;
        engine_notice(engine, "%s used an invitation and is trusted now", invitation->name);
        guest_introduce(engine);
    }
    say_kind(engine, INVITATION_AGREED, "");
}

/* Returns why the card is refused. Null: the card may be pinned, under invitation->name. */
static const char *card_judge(struct engine *engine, const struct card *card, char problem[static TRUST_PROBLEM_MAX]) {
    struct invitation *invitation = invitation_of(engine);
    enum trust_change change;
    if (invitation->guest.card.chain.size > 0 && memcmp(invitation->guest.card.agency.id, card->agency.id, AGENCY_ID_BYTES) != 0)
        return "another agency has used this code; ask for a new code over a safer channel";
    if (memcmp(card->agency.id, engine->agency_id, AGENCY_ID_BYTES) == 0)
        return "this is a code of your own agency; it is for partners";
    /* The name was judged, or shown to a person, with the first card. */
    if (invitation->guest.card.chain.size > 0 && strcmp(invitation->guest.card.agency.name, card->agency.name) != 0)
        return "this card has another name than the first; ask for a new invitation";
    if (trust_name_for(engine->settings.dir, &card->agency, invitation->wanted, invitation->name) != OK)
        return "the inviting node uses your name for another agency; ask for a new invitation";
    return trust_judge(&change, engine->settings.dir, invitation->name, card, engine->agency_id, problem) == OK ? NULL : problem;
}

static void card_hear(struct engine *engine, struct bytes binary) {
    struct invitation *invitation = invitation_of(engine);
    struct card_file file = {0};
    char problem[TRUST_PROBLEM_MAX];
    buf_put(&file.binary, binary);
    enum err err = buf_result(&file.binary);
    if (err == OK) err = card_read(&file.card, bytes_of_buf(&file.binary));
    const char *why = err != OK ? err_text(err) : card_judge(engine, &file.card, problem);
    if (why) {
        engine_notice(engine, "a card received with an invitation is refused: %s", why);
        say_kind(engine, INVITATION_REFUSED, why);
        card_file_free(&file);
        return;
    }
    if (invitation->guest.card.chain.size == 0) {
        const uint8_t *id = file.card.agency.id;
        invitation->came_ms = engine_wall_ms(engine);
        /* An agency that was removed earlier needs explicit consent: `invite --yes` was given before anybody knew who would
           join. */
        if (!engine_agency(engine, id) && trust_was_removed(engine->settings.dir, id)) {
            invitation->accepted = false;
            engine_notice(engine, "%s came by an invitation and was removed here before: `comity invite accept` trusts it again",
                          invitation->name);
        }
        if (invitation->accepted && !engine_agency(engine, id) && !invitation->wanted[0] &&
            (pin_name_reserved(engine, invitation->name) || pin_name_addressed(engine, invitation->name))) {
            invitation->accepted = false;
            engine_notice(engine,
                          "the guest of `invite --yes` calls itself %s, a name that the policy file or a token has: compare its "
                          "fingerprint, and run `comity invite accept`",
                          invitation->name);
        }
    }
    card_file_free(&invitation->guest);
    invitation->guest = file;
    own_card_say(engine);
}

static void guest_hear(struct engine *engine, struct bytes body) {
    struct invitation *invitation = invitation_of(engine);
    struct invitation_message message;
    if (!invitation->open) {
        say_kind(engine, INVITATION_REFUSED, invitation->used ? "the code has been used" : invitation->problem);
        return;
    }
    enum err err = invitation_read(&message, &invitation->keys, false, body);
    if (err != OK) engine_notice(engine, "a guest sent an invalid message: %s", err_text(err));
    if ((err != OK || message.kind == INVITATION_CARD) && ++invitation->tries > INVITATION_TRIES_MAX) {
        end(engine, "the code was tried too often");
    } else if (err != OK) {
        say_kind(engine, INVITATION_REFUSED, err == ERR_HASH ? "the card was changed in transit" : "the message is not understood");
    } else if (message.kind == INVITATION_CARD) {
        card_hear(engine, message.card);
    } else if (message.kind == INVITATION_INTRODUCED && invitation->guest.card.chain.size > 0) {
        partner_say(engine, message.more);
    } else if (message.kind == INVITATION_AGREED && invitation->guest.card.chain.size > 0) {
        invitation->agreed = true;
        go_on(engine);
    } else if (message.kind == INVITATION_PINNED && invitation->pinned) {
        invitation->used = true;
        attempts_forget(&engine->attempts, &invitation->guest.card.agency); /* it refused this node until now */
        say_kind(engine, INVITATION_PINNED, "");
        end(engine, "");
    }
}

void invitation_on_net(struct engine *engine, const struct frame *frame) {
    struct invitation *invitation = invitation_of(engine);
    if (!invitation) return;
    if (frame->type == FRAME_NET_GUEST) {
        guest_hear(engine, frame->body);
    } else if (frame->body.size == 0) {
        invitation->listening = true;
    } else {
        invitation->open = false;
        snprintf(invitation->problem, sizeof invitation->problem, "%.*s", (int)frame->body.size, (const char *)frame->body.data);
    }
}

/* --- the operator --- */

static enum err show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct invitation *invitation = invitation_of(engine);
    SCOPED struct buf card = {0};
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1] = "";
    /* Whoever has the code of an invitation that was accepted in advance gets pinned. Console users can read this reply without a
       second factor, so only the command line is shown such a code. */
    const bool coded = client->principal.role == BY_LOGIN || !invitation->accepted;
    bool came = invitation->guest.card.chain.size > 0;
    if (came && card_armour(&card, bytes_of_buf(&invitation->guest.binary)) != OK) buf_clear(&card);
    if (came) agency_fingerprint(fingerprint, invitation->guest.card.agency.id);
    (void)reply(client, frame, KEY("accepted", invitation->accepted), KEY("agreed", invitation->agreed),
                KEY("card", bytes_of_buf(&card)), KEY("code", coded ? invitation->code : ""),
                KEY_TIME("ends", invitation->ends_wall_ms), KEY("fingerprint", fingerprint),
                KEY("listening", invitation->listening), KEY("name", came ? invitation->name : ""), KEY("open", invitation->open),
                KEY("problem", invitation->problem), KEY("title", came ? invitation->guest.card.agency.name : ""),
                KEY("used", invitation->used));
    return OK;
}

/* Sets the address that the invitation code will contain: `given`, from a command line option, or else this node's first
   advertised address. */
static enum err address_read(struct engine *engine, struct bytes given, struct invitation_code *out) {
    char text[ENDPOINT_BYTES_MAX];
    struct bytes advertised = bytes_of_text(engine->settings.advertise);
    if (given.size == 0) given = fields_split(&advertised, ',');
    bool whole = given.size > 6 && memcmp(given.data, "tcp://", 6) == 0;
    int size = snprintf(text, sizeof text, "%s%.*s", whole ? "" : "tcp://", (int)given.size, (const char *)given.data);
    if (given.size == 0 || size < 0 || (size_t)size >= sizeof text) return ERR_SYNTAX;
    return endpoint_split(bytes_of(text, (size_t)size), out->host, &out->port);
}

static enum err introduced_read(struct engine *engine, struct client *client, const struct schema_list *partners) {
    struct pack_reader reader = pack_reader_of(partners->values);
    struct invitation *invitation = invitation_of(engine);
    uint8_t id[AGENCY_ID_BYTES];
    const uint32_t count = partners->count;
    invitation->partners = calloc(count + 1, sizeof *invitation->partners);
    if (!invitation->partners) return ERR_MEMORY;
    for (uint32_t i = 0; i < count; i++) {
        struct bytes name = pack_read_str(&reader);
        if (!engine_agency_of_name(engine, name, id) || memcmp(id, engine->agency_id, AGENCY_ID_BYTES) == 0)
            return server_refuse_as(client, ERR_NOT_FOUND, "invitation.stranger", WITH(name, name));
        memcpy(invitation->partners[invitation->partner_count++], name.data, name.size);
    }
    return OK;
}

enum err invitation_ask_make(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_invite *ask = frame->record;
    struct invitation_code code = {0};
    char name[TRUST_NAME_BYTES_MAX + 1] = "";
    if (ask->accepted && client->principal.role != BY_LOGIN) return server_refuse_as(client, ERR_DENIED, "invitation.blind");
    if (ask->as.size > 0 && ask->as.size < sizeof name) memcpy(name, ask->as.data, ask->as.size);
    if (ask->as.size > 0 && (!trust_name_valid(name) || trust_name_known(engine->settings.dir, name)))
        return server_refuse_as(client, ERR_EXISTS, trust_name_valid(name) ? "invitation.name-taken" : "invitation.name",
                                WITH(name, name));
    if (invitation_of(engine) && invitation_of(engine)->open) return server_refuse_as(client, ERR_BUSY, "invitation.open");
    if (address_read(engine, ask->address, &code) != OK) return server_refuse_as(client, ERR_SYNTAX, "invitation.no-address");
    invitation_free(engine);
    struct invitation *invitation = invitation_set(engine, calloc(1, sizeof *invitation));
    enum err err = invitation ? introduced_read(engine, client, &ask->partners) : ERR_MEMORY;
    if (err != OK) {
        invitation_free(engine);
        return err;
    }
    random_bytes(&engine->random, code.secret, sizeof code.secret);
    invitation_keys_make(&invitation->keys, code.secret);
    invitation_code_write(invitation->code, &code);
    secret_wipe(&code, sizeof code);
    snprintf(invitation->wanted, sizeof invitation->wanted, "%s", name);
    invitation->open = true;
    invitation->accepted = ask->accepted;
    principal_text(invitation->by, &client->principal);
    invitation->ends_ms = engine_monotonic_ms(engine) + INVITATION_MS;
    invitation->ends_wall_ms = engine_wall_ms(engine) + INVITATION_MS;
    listener_ask(engine);
    return show(engine, client, frame);
}

/* Checks that an invitation is open, so that it can be accepted or ended. */
static enum err open_here(const struct engine *engine, struct client *client) {
    if (invitation_of(engine) && invitation_of(engine)->open) return OK;
    return server_refuse_as(client, ERR_NOT_FOUND, "invitation.none");
}

enum err invitation_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    return invitation_of(engine) ? show(engine, client, frame) : open_here(engine, client);
}

enum err invitation_ask_accept(struct engine *engine, struct client *client, const struct frame *frame) {
    enum err err = open_here(engine, client);
    if (err != OK) return err;
    if (invitation_of(engine)->guest.card.chain.size == 0) return server_refuse_as(client, ERR_NOT_FOUND, "invitation.unused");
    invitation_of(engine)->accepted = true;
    principal_text(invitation_of(engine)->by, &client->principal);
    go_on(engine);
    return show(engine, client, frame);
}

enum err invitation_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    enum err err = open_here(engine, client);
    if (err != OK) return err;
    end(engine, "the invitation was cancelled");
    return show(engine, client, frame);
}

void invitation_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct invitation *invitation = invitation_of(engine);
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true};
    if (!invitation || !invitation->open || invitation->accepted || invitation->guest.card.chain.size == 0) return;
    agency_fingerprint(fingerprint, invitation->guest.card.agency.id);
    matter.since_ms = invitation->came_ms;
    matter.deadline_ms = invitation->ends_wall_ms;
    memcpy(matter.agency_id, invitation->guest.card.agency.id, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_TRUST, "invitation-%.4s", fingerprint);
    matter_cause(&matter, "trust.invited", "%s (%s) used the code of an invitation and waits to be trusted", invitation->name,
                 fingerprint);
    matter_command(&matter, "comity invite accept");
    visitor->visit(visitor->context, &matter);
}
