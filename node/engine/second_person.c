#include "node/engine/second_person.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/engine/operation/approval/approval.h"
#include "node/engine/holdings/own_records/cases.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/ledger/ledger_details.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/requests.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* The request of a stored act. Null: only another release lets it wait, so nobody here sees or confirms it. */
static const struct request *request_of(const struct waiting_act *act) {
    const struct request *request =
        request_find(requests_all(), &(struct frame){.type = (enum frame_type)act->type, .body = act->body});
    return request && request->approval ? request : NULL;
}

/* --- asking --- */

enum err second_person_waits(struct engine *engine, struct client *client, const struct frame *frame,
                             const struct request *request) {
    struct bytes acts = {0};
    const enum err err = request->approval ? request->approval->when(engine, client, frame, &acts) : OK;
    return err == OK && acts.size > 0 ? second_person_hold(engine, client, frame, request, acts) : err;
}

enum err second_person_hold(struct engine *engine, struct client *client, const struct frame *frame, const struct request *request,
                            struct bytes acts) {
    char number[17], until[MOMENT_TEXT_BYTES], row[REQUEST_ABOUT_BYTES + 64];
    assert(request->approval);
    struct waiting_act act = {.at_ms = engine_wall_ms(engine), .type = frame->type, .body = frame->body};
    principal_text(act.by, &client->principal);
    snprintf(act.name, sizeof act.name, "%s", request->name);
    request_about(act.about, request, frame->body);
    const enum err err = waiting_act_keep(engine, &act, number);
    if (err != OK)
        return server_refuse_as(client, err, err == ERR_FULL ? "second.too-many" : "second.unstored", WITH(most, WAITING_ACTS_MAX));
    snprintf(row, sizeof row, "%s %s", act.name, act.about);
    ledger_act_of(engine, NULL, client, "ask for a second person", row, cases_request_secrecy(engine, request, frame->body));
    moment_text(until, act.at_ms + WAITING_ACT_MS);
    if (bytes_equal_text(acts, ACTS_OF_ACCOUNTS)) return server_refuse_as(client, ERR_UNCONFIRMED, "second.account");
    return server_refuse_as(client, client->principal.role == BY_LOGIN ? ERR_DENIED : ERR_UNCONFIRMED, "second.needed",
                            WITH(acts, acts), WITH(number, number), WITH(until, bytes_of(until, sizeof "2026-01-31" - 1)));
}

/* --- confirming --- */

/* The person who asked for the act. For an act from another node, `by` reads "node 1a2b3c4d login 1000"; the same login here counts
   as the same person. */
static struct bytes first_person(const struct waiting_act *act) {
    struct bytes person = bytes_of_text(act->by);
    if (strncmp(act->by, "node ", strlen("node ")) != 0) return person;
    (void)fields_split(&person, ' ');
    (void)fields_split(&person, ' ');
    return person;
}

/* Returns a person who set up both accounts; empty: there is none. */
static struct bytes set_up_both(const struct user *one, const struct user *other) {
    for (struct bytes rest = bytes_of_text(one->set_up_by); rest.size > 0;) {
        const struct bytes person = fields_split(&rest, ',');
        if (user_set_up_by(other, person)) return person;
    }
    return bytes_of(NULL, 0);
}

/* Refuses a client who may be the first person: by the same name, because one of the two set up the other's account, or because
   one person set up both accounts. */
static enum err other_person_check(struct engine *engine, struct client *client, const struct waiting_act *act) {
    const struct users *users = accounts_users(engine);
    const struct bytes first = first_person(act);
    const struct user *asker = NULL;
    struct bytes name = first;
    char second[PRINCIPAL_TEXT_BYTES];
    principal_text(second, &client->principal);
    if (bytes_equal_text(first, second)) return server_refuse_as(client, ERR_DENIED, "second.same-person", WITH(name, second));
    if (bytes_equal_text(fields_split(&name, ' '), "user")) {
        asker = users ? users_of_name(users, name) : NULL;
        if (!asker || asker->made_ms > act->at_ms) return server_refuse_as(client, ERR_DENIED, "second.asker-removed");
        if (user_set_up_by(asker, bytes_of_text(second)))
            return server_refuse_as(client, ERR_DENIED, "second.made-account", WITH(maker, second), WITH(name, act->by));
    }
    if (client->principal.role == BY_LOGIN) return OK;
    const struct user *own = users ? users_of_name(users, bytes_of_text(client->principal.name)) : NULL;
    if (!own || user_set_up_by(own, first))
        return server_refuse_as(client, ERR_DENIED, "second.made-account", WITH(maker, act->by), WITH(name, second));
    const struct bytes both = asker ? set_up_both(asker, own) : bytes_of(NULL, 0);
    if (both.size == 0) return OK;
    return server_refuse_as(client, ERR_DENIED, "second.made-both", WITH(maker, both), WITH(first, act->by), WITH(second, second));
}

static enum err act_show(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    *out = (struct act_shown){0};
    memcpy(out->about, act->about, sizeof out->about);
    return request_of(act)->approval->shows(engine, client, act, out);
}

static void shown_free(struct act_shown *shown) {
    buf_free(&shown->text);
    buf_free(&shown->goes.values);
}

static bool of_account(const struct waiting_act *act) { return strncmp(act->name, "user ", strlen("user ")) == 0; }

/* An act that cannot be confirmed can still be read and refused. */
static enum err act_answer(struct engine *engine, struct client *client, const struct frame *frame, const struct waiting_act *act) {
    struct act_shown shown;
    struct buf document = {0};
    const bool stale =
        act_show(engine, client, act, &shown) != OK || (of_account(act) && other_person_check(engine, client, act) != OK);
    document_map(&document, KEY("about", shown.about), KEY("at_ms", act->at_ms), KEY("by", act->by),
                 KEY_IF(shown.goes.count > 0, KEY("goes", &shown.goes)), KEY("name", act->name), KEY("reason", shown.reason),
                 KEY_IF(stale, KEY("stale", stale)), KEY("text", bytes_of_buf(&shown.text)), KEY("value", shown.value));
    document.failed |= shown.text.failed;
    shown_free(&shown);
    return server_document(client, frame->tag, &document);
}

/* Refuses the first person, and a client to whom the act cannot be shown. */
static enum err confirmation_check(struct engine *engine, struct client *client, const struct waiting_act *act) {
    struct act_shown shown = {0};
    enum err err = other_person_check(engine, client, act);
    if (err == OK) err = act_show(engine, client, act, &shown);
    shown_free(&shown);
    return err;
}

enum err second_person_confirms(struct engine *engine, struct client *client, const struct frame *frame, struct waiting_act *out,
                                struct buf *kept, bool *confirmed) {
    const struct ask_named *ask = frame->record;
    const struct bytes id = ask->name;
    char row[REQUEST_ABOUT_BYTES + PRINCIPAL_TEXT_BYTES + 96];
    const bool withdraws = bytes_equal_text(ask->verb, "withdraw");
    const bool refuses = withdraws || bytes_equal_text(ask->verb, "refuse"), looks = bytes_equal_text(ask->verb, "act");
    const size_t begin = strlen(WAITING_ACT_PREFIX);
    const bool named = id.size == begin + 16 && memcmp(id.data, WAITING_ACT_PREFIX, begin) == 0;
    char number[17] = "";
    if (named) memcpy(number, id.data + begin, 16);
    const struct row_key key = ROW_KEY(ROW_PENDING_ACT, number);
    bool found = false;
    enum err err = named ? rows_get(engine->store, key, kept, &found) : OK;
    if (err != OK) return server_refuse_as(client, err, "second.unreadable", WITH(why, err_text(err)));
    const struct request *request = found && waiting_act_read(out, bytes_of_buf(kept)) ? request_of(out) : NULL;
    const struct secrecy secrecy = request ? request->approval->seen(engine, out) : secrecy_unknown();
    if (!request || waiting_act_over(out, engine_wall_ms(engine)) || !secrecy_shown(engine, &client->principal, &secrecy))
        return server_refuse_as(client, ERR_NOT_FOUND, "second.unknown");
    char asker[PRINCIPAL_TEXT_BYTES];
    principal_text(asker, &client->principal);
    if (withdraws && strcmp(asker, out->by) != 0) return server_refuse_as(client, ERR_NOT_FOUND, "second.unknown");
    if (looks) return act_answer(engine, client, frame, out);
    err = refuses ? OK : confirmation_check(engine, client, out);
    if (err != OK) return err;
    struct store_batch *batch = store_batch_new(engine->store);
    rows_drop(batch, key);
    if (!refuses && request->approval->confirmed) request->approval->confirmed(engine, batch, client, out);
    snprintf(row, sizeof row, "%s %s%s" LEDGER_ASKED_BY "%s", out->name, out->about, out->about[0] ? ", " : "", out->by);
    const struct secrecy label = cases_request_secrecy(engine, request, out->body);
    if (withdraws) snprintf(row, sizeof row, "%s %s", out->name, out->about);
    const char *deed = withdraws ? "withdraw a waiting act" : refuses ? "refuse as second person" : "confirm as second person";
    ledger_act_of(engine, batch, client, deed, row, label);
    store_commit(engine->store, batch, 0);
    store_wait(engine->store);
    *confirmed = !refuses;
    return refuses ? server_counts(client, frame->tag, NULL, 0) : OK;
}

/* --- reasons for viewing data --- */

enum err second_person_reason(struct client *client, const struct policy_settings *policy, const struct request *request) {
    const struct principal *principal = &client->principal;
    const bool gives = request->flags & REQUEST_GIVES_REASON, login = principal->role == BY_LOGIN;
    /* The web process shares its connections among users, so a user's reason holds for one request. */
    const uint64_t asker = principal->role == BY_API ? principal->group_names : principal->session;
    const bool given = login ? client->reasoned : client->reason_session == asker;
    client->reasoned |= gives && login;
    client->reason_session = gives ? asker : 0;
    if (!policy->reason_for_looking || given || !(request->flags & (REQUEST_SHOWS | REQUEST_OF_PERSONS))) return OK;
    /* Reading objects in the console needs no reason; acting on them, and reading requests for information, does. */
    const bool plain = request_right(request) == 0 && !(request->flags & REQUEST_OF_PERSONS);
    if (!login && ((principal->role & BY_ENTITLED) == 0 || plain)) return OK;
    if (!login) return server_refuse_as(client, ERR_DENIED, "reason.needed");
    return server_refuse_as(client, ERR_DENIED, "reason.needed-in-shell");
}

/* --- matters --- */

struct telling {
    struct engine *engine;
    const struct matter_visitor *visitor;
};

static bool matter_tell(void *context, const struct stored_row *row) {
    const struct telling *telling = context;
    const struct matter_visitor *visitor = telling->visitor;
    struct waiting_act act;
    struct act_shown shown;
    const struct request *request = waiting_act_read(&act, row->value) ? request_of(&act) : NULL;
    if (!request || waiting_act_over(&act, visitor->now_ms)) return true;
    struct matter matter = {.source = request->approval->seen(telling->engine, &act)};
    (void)!act_show(telling->engine, NULL, &act, &shown);
    matter.since_ms = act.at_ms;
    matter.deadline_ms = act.at_ms + WAITING_ACT_MS;
    matter_id(&matter, MATTER_SIGNATURE, "act-%s", row->text);
    matter_cause(&matter, "act.waits", "%s asks for \"%s%s%s\", which needs a second person", act.by, act.name,
                 shown.about[0] ? " " : "", shown.about);
    /* The login that set up the asker's account cannot confirm, but any login can give rights itself. */
    const size_t size = sizeof "comity user change  --may " + strlen(shown.about) + shown.text.size;
    if (of_account(&act) && shown.text.size > 0 && size <= sizeof matter.command)
        matter_command(&matter, "comity user change %s --may %.*s", shown.about, (int)shown.text.size,
                       (const char *)shown.text.data);
    else
        matter_command(&matter, "comity matter confirm %s", matter.id);
    shown_free(&shown);
    matter_subject(&matter, ABOUT_ACT, bytes_of_text(matter.id), CAN(CONFIRM) | CAN(REFUSE));
    visitor->visit(visitor->context, &matter);
    return true;
}

void second_person_matters(struct engine *engine, const struct matter_visitor *visitor) {
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_PENDING_ACT), matter_tell, &(struct telling){engine, visitor});
    if (err != OK) log_debug("actions that wait for a second person cannot be read: %s", err_text(err));
}
