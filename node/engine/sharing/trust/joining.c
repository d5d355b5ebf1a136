#include "node/engine/sharing/trust/joining.h"

#include "crypto/secret.h"
#include "node/base/dir.h"
#include "node/control/requests_node.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/trust/dials.h"
#include "node/engine/sharing/trust/pins.h"
#include "node/net/reach.h"

#include <stdio.h>
#include <string.h>

/* --- life cycle --- */

static bool under_way(const struct joining *joining) { return joining->link != 0 && joining->step < JOINING_DONE; }

void joining_free(struct engine *engine) {
    struct joining *joining = joining_of(engine);
    guest_free(&joining->guest);
    secret_wipe(&joining->keys, sizeof joining->keys);
    *joining = (struct joining){.step = JOINING_FAILED, .link = joining->link};
}

static void end(struct engine *engine, enum joining_step step) {
    struct joining *joining = joining_of(engine);
    joining->step = step;
    secret_wipe(&joining->keys, sizeof joining->keys);
    dials_close(engine, joining->link);
}

/* Once both sides have pinned each other, nothing fails any more: at worst the code stays valid until it expires. */
static void fail(struct engine *engine, const char *cause, const char *problem) {
    struct joining *joining = joining_of(engine);
    const bool pinned = joining->step == JOINING_PINNED;
    if (!pinned) {
        joining->cause = cause;
        snprintf(joining->problem, sizeof joining->problem, "%s", problem);
    }
    end(engine, pinned ? JOINING_DONE : JOINING_FAILED);
}

/* --- the connection --- */

static void dial(struct engine *engine) {
    struct joining *joining = joining_of(engine);
    const struct dial_target target = {.endpoint = joining->target,
                                       .key = joining->keys.host_public,
                                       .guest_public = joining->keys.guest_public,
                                       .guest_secret = joining->keys.guest_secret,
                                       .invited = true};
    joining->link = (joining->link | JOINING_LINK | 1) + 2;
    joining->tries++;
    joining->dial_ms = 0;
    dials_begin(engine, joining->link, &target);
}

static void link_down(struct engine *engine, struct bytes reason) {
    struct joining *joining = joining_of(engine);
    const enum reach reach = reach_of(reason);
    const bool stranger = reach == REACH_STRANGER || reach == REACH_NOT_ADMITTED;
    char text[TRUST_PROBLEM_MAX];
    joining->answer_ms = 0;
    snprintf(text, sizeof text, "%.*s", (int)reason.size, (const char *)reason.data);
    if (joining->step < JOINING_PINNED && reach == REACH_UNKNOWN && joining->tries < GUEST_TRIES_MAX)
        joining->dial_ms = engine_monotonic_ms(engine) + GUEST_TRY_PAUSE_MS;
    else if (stranger)
        fail(engine, "code", "the node there does not know this code: it was mistyped, used or cancelled, or is over an hour old");
    else if (reach == REACH_ADDRESS_KIND)
        fail(engine, "address", "the address is private or local, unlike this node's own: only `comity join` dials it");
    else
        fail(engine, "unreached", text);
}

void joining_net_restarted(struct engine *engine) {
    if (under_way(joining_of(engine))) link_down(engine, bytes_of_text("the network process was restarted"));
}

void joining_work(struct engine *engine) {
    struct joining *joining = joining_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    if (!under_way(joining)) return;
    if (now_ms >= joining->ends_ms)
        fail(engine, "expired", "the two sides did not both accept within an hour");
    else if (joining->answer_ms != 0 && now_ms >= joining->answer_ms)
        fail(engine, "unreached", reach_text(REACH_SILENT));
    else if (joining->dial_ms != 0 && now_ms >= joining->dial_ms)
        dial(engine);
    else
        engine_wake_at(engine, joining->dial_ms ? joining->dial_ms : joining->answer_ms ? joining->answer_ms : joining->ends_ms);
}

/* --- the exchange --- */

/* `answer_ms` 0: the answer takes a person. */
static void say(struct engine *engine, struct invitation_message message, uint64_t answer_ms) {
    struct joining *joining = joining_of(engine);
    SCOPED struct buf body = {0};
    const enum err err = invitation_write(&body, &joining->keys, false, &message);
    joining->answer_ms = answer_ms ? engine_monotonic_ms(engine) + answer_ms : 0;
    if (err == OK)
        engine_to_net(engine, FRAME_NET_SEND, joining->link, bytes_of_buf(&body));
    else
        fail(engine, "node", err_text(err));
}

/* Says what comes next, after any answer of the host and after a new connection. */
static void go_on(struct engine *engine) {
    struct joining *joining = joining_of(engine);
    const struct guest *guest = &joining->guest;
    joining->answer_ms = 0;
    if (guest->heard < guest->offered)
        say(engine, (struct invitation_message){.kind = INVITATION_INTRODUCED, .more = guest->heard}, GUEST_ANSWER_MS);
    else if (joining->step == JOINING_AGREED)
        say(engine, (struct invitation_message){.kind = INVITATION_AGREED}, 0);
    else
        joining->step = JOINING_REVIEW;
}

static enum err host_hear(struct engine *engine, const struct invitation_message *message) {
    struct joining *joining = joining_of(engine);
    struct trust_admission admission;
    enum err err = guest_host_take(&joining->guest, message);
    if (err != OK) return err;
    err = guest_host_admit(&joining->guest, joining->wanted, &admission);
    joining->removed = admission.removed;
    if (err == OK)
        go_on(engine);
    else if (admission.problem[0])
        fail(engine, "card", admission.problem);
    else
        fail(engine, "card", err == ERR_EXISTS ? "another agency is trusted under the name that you chose" : err_text(err));
    return OK;
}

static enum err other_hear(struct engine *engine, const struct invitation_message *message) {
    struct trust_admission admission;
    const enum err err = guest_other_take(&joining_of(engine)->guest, message, &admission);
    if (err == ERR_REVOKED) engine_notice(engine, "%s", admission.problem);
    if (err != OK && err != ERR_REVOKED) return err;
    go_on(engine);
    return OK;
}

static void pin(struct engine *engine) {
    struct joining *joining = joining_of(engine);
    struct guest *guest = &joining->guest;
    const struct pinner pinner = {.by = joining->by, .guest = true};
    struct trust_admission admission;
    char problem[TRUST_PROBLEM_MAX];
    if (pin_card(engine, pinner, guest->name, &guest->host, &(struct trust_origin){0}, problem) != OK) {
        fail(engine, "card", problem);
        return;
    }
    engine_notice(engine, "%s invited this agency and is trusted now", guest->name);
    for (uint32_t i = 0; !joining->alone && i < guest->other_count; i++) {
        struct guest_other *other = &guest->others[i];
        enum err err = guest_other_admit(guest, other, &admission);
        if (err == OK) err = pin_card(engine, pinner, other->name, &other->file, &admission.origin, admission.problem);
        joining->introduced += err == OK;
        if (err == OK) continue;
        snprintf(joining->problem, sizeof joining->problem, "%s", admission.problem[0] ? admission.problem : err_text(err));
        engine_notice(engine, "an agency that %s introduces cannot be trusted: %s", guest->name, joining->problem);
    }
    joining->step = JOINING_PINNED;
    say(engine, (struct invitation_message){.kind = INVITATION_PINNED}, GUEST_LAST_WORD_MS);
}

static void hear(struct engine *engine, struct bytes body) {
    struct joining *joining = joining_of(engine);
    struct invitation_message message;
    char text[INVITATION_TEXT_MAX + 1];
    enum err err = invitation_read(&message, &joining->keys, true, body);
    if (joining->step == JOINING_PINNED) {
        /* An acceptance that was sent twice is answered twice. */
        if (err != OK || message.kind != INVITATION_AGREED) end(engine, JOINING_DONE);
    } else if (err == OK && message.kind == INVITATION_REFUSED) {
        snprintf(text, sizeof text, "%.*s", (int)message.text.size, (const char *)message.text.data);
        fail(engine, "refused", text);
    } else if (err == OK && message.kind == INVITATION_AGREED && joining->step == JOINING_AGREED) {
        pin(engine);
    } else if (err == OK && message.kind == INVITATION_AGREED && joining->guest.host.binary.size > 0) {
        /* The host answers an acceptance from before a restart. A person here still has to accept. */
    } else {
        if (err == OK) err = message.kind == INVITATION_CARD ? host_hear(engine, &message) : other_hear(engine, &message);
        if (err == OK) joining->tries = 0;
        if (err != OK) fail(engine, "invalid", err == ERR_KEY ? "another agency answers now" : err_text(err));
    }
}

void joining_on_frame(struct engine *engine, const struct frame *frame) {
    struct joining *joining = joining_of(engine);
    const struct bytes own = bytes_of_buf(&joining->guest.own.binary);
    if (!under_way(joining) || frame->tag != joining->link) return;
    switch (frame->type) {
    case FRAME_NET_UP: say(engine, (struct invitation_message){.kind = INVITATION_CARD, .card = own}, GUEST_ANSWER_MS); break;
    case FRAME_NET_MESSAGE: hear(engine, frame->body); break;
    case FRAME_NET_DOWN: link_down(engine, frame->body); break;
    default: break;
    }
}

/* --- the user --- */

enum err joining_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    static const char *const steps[] = {"calling", "review", "agreed", "agreed", "done", "failed"};
    const struct joining *joining = joining_of(engine);
    const struct guest *guest = &joining->guest;
    const bool came = guest->host.binary.size > 0;
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1] = "", own[AGENCY_FINGERPRINT_CHARS + 1];
    struct document_rows others = {0};
    for (uint32_t i = 0; i < guest->other_count; i++) {
        agency_fingerprint(fingerprint, guest->others[i].file.card.agency.id);
        document_row(&others, KEY("fingerprint", fingerprint), KEY("title", guest->others[i].file.card.agency.name));
    }
    if (came) agency_fingerprint(fingerprint, guest->host.card.agency.id);
    agency_fingerprint(own, engine->agency_id);
    const enum err err = reply(client, frame, KEY("address", joining->target), KEY("cause", joining->cause ? joining->cause : ""),
                               KEY("fingerprint", fingerprint), KEY("introduced", joining->introduced), KEY("name", guest->name),
                               KEY("others", &others), KEY("own", own), KEY("problem", joining->problem),
                               KEY("removed", joining->removed), KEY("step", joining->target[0] ? steps[joining->step] : "none"),
                               KEY("title", came ? guest->host.card.agency.name : ""));
    buf_free(&others.values);
    return err;
}

/* Replaces an exchange that has ended by one with this code, and dials its address. */
static enum err begin(struct engine *engine, const struct invitation_code *code, const char *wanted) {
    struct joining *joining = joining_of(engine);
    const struct engine_settings *settings = &engine->settings;
    char path[DIR_PATH_MAX];
    joining_free(engine);
    joining->guest.dir = settings->dir;
    enum err err = dir_path(path, settings->dir, DIR_CARD);
    if (err == OK) err = card_file_read(&joining->guest.own, path);
    if (err != OK) return err;
    joining->step = JOINING_CALLING;
    invitation_keys_make(&joining->keys, code->secret);
    snprintf(joining->target, sizeof joining->target, "tcp://%s:%u", code->host, (unsigned)code->port);
    snprintf(joining->wanted, sizeof joining->wanted, "%s", wanted);
    joining->ends_ms = engine_monotonic_ms(engine) + INVITATION_MS;
    dial(engine);
    return OK;
}

enum err joining_ask_begin(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_join *ask = frame->record;
    char problem[INVITATION_PROBLEM_BYTES] = "", name[TRUST_NAME_BYTES_MAX + 1] = "";
    struct invitation_code code;
    if (under_way(joining_of(engine))) return server_refuse_as(client, ERR_BUSY, "joining.busy");
    if (ask->as.size > 0 && ask->as.size < sizeof name) memcpy(name, ask->as.data, ask->as.size);
    if (ask->as.size > 0 && !trust_name_valid(name)) return server_refuse_as(client, ERR_RANGE, "joining.name");
    if (invitation_code_read(&code, ask->code, problem) != OK)
        return server_refuse_as(client, ERR_SYNTAX, "joining.code", WITH(why, problem));
    const enum err err = begin(engine, &code, name);
    secret_wipe(&code, sizeof code);
    if (err != OK) return server_refuse_as(client, err, "joining.own-card", WITH(why, err_text(err)));
    ledger_act(engine, NULL, client, "join", joining_of(engine)->target);
    return joining_ask_show(engine, client, frame);
}

enum err joining_ask_accept(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_join_accept *ask = frame->record;
    struct joining *joining = joining_of(engine);
    char fingerprint[AGENCY_FINGERPRINT_CHARS + 1];
    if (joining->step != JOINING_REVIEW) return server_refuse_as(client, ERR_NOT_FOUND, "joining.none");
    agency_fingerprint(fingerprint, joining->guest.host.card.agency.id);
    if (!bytes_equal_text(ask->fingerprint, fingerprint)) return server_refuse_as(client, ERR_NOT_FOUND, "joining.fingerprint");
    joining->step = JOINING_AGREED;
    joining->alone = ask->alone;
    principal_text(joining->by, &client->principal);
    /* While the node reconnects or waits for the host's card, the acceptance follows that card. */
    if (joining->tries == 0 && joining->dial_ms == 0) go_on(engine);
    return joining_ask_show(engine, client, frame);
}

enum err joining_ask_end(struct engine *engine, struct client *client, const struct frame *frame) {
    if (under_way(joining_of(engine))) end(engine, JOINING_FAILED);
    joining_free(engine);
    return joining_ask_show(engine, client, frame);
}
