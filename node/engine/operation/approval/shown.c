/* What the second person reads of a waiting act: enough that nobody has to confirm an act without understanding it. */
#include "crypto/units.h"
#include "gossip/statements/agreement.h"
#include "node/control/requests_ledger.h"
#include "node/control/requests_privacy.h"
#include "node/control/requests_sharing.h"
#include "node/engine/operation/approval/approval.h"
#include "node/engine/law/privacy/erase_shown.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/json/document.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#define QUOTED_BYTES_MAX 60

enum err shows_name(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    (void)engine;
    (void)client;
    (void)act;
    (void)out;
    return OK;
}

/* --- agreements --- */

static const char *party_name(const struct engine *engine, const struct agreement *agreement, uint8_t party) {
    return party == AGREEMENT_ANY ? "any" : engine_agency_name(engine, agreement->parties[party]);
}

enum err shows_agreement(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct ask_agreement_propose proposed;
    struct agreement agreement;
    struct buf *text = &out->text;
    if (!client || !ask_agreement_propose_read(&proposed, act->body) || agreement_decode(&agreement, proposed.text) != OK)
        return OK;
    buf_put(text, agreement.title);
    for (size_t i = 0; i < agreement.party_count; i++)
        buf_put_format(text, "%s%s", i ? ", " : "; parties ", party_name(engine, &agreement, (uint8_t)i));
    for (size_t i = 0; i < agreement.clause_count; i++) {
        const struct agreement_clause *clause = &agreement.clauses[i];
        buf_put_format(text, "; clause %zu: %s to %s, up to %s, passed on: %s", i + 1, party_name(engine, &agreement, clause->from),
                       party_name(engine, &agreement, clause->to), tlp_name(clause->label_max),
                       agreement_reshare_name(clause->reshare));
        for (size_t k = 0; k < clause->purpose_count; k++) {
            buf_put_text(text, k ? ", " : ", for ");
            buf_put(text, clause->purposes[k]);
        }
        if (clause->retention_ms) buf_put_format(text, ", kept %llu hours", (unsigned long long)(clause->retention_ms / HOUR_MS));
    }
    if (proposed.budgets.size > 0) buf_put_text(text, "; hit/no-hit, a day: ");
    buf_put(text, proposed.budgets);
    return OK;
}

/* --- erasures --- */

/* The request lists interpretations of the value; the last is the text as typed. */
bool erasure_read(struct act_shown *out, struct bytes body) {
    struct ask_erase asked;
    struct observable meaning = {0};
    if (!ask_erase_read(&asked, body)) return false;
    struct pack_reader values = pack_reader_of(asked.values.values);
    for (uint32_t i = 0; i < asked.values.count; i++)
        if (!schema_next(&meaning, observable_schema(), &values)) return false;
    out->value = meaning.value;
    out->reason = asked.reason;
    return true;
}

/* The act's own `about` is a ledger row's, which may not contain the value. */
static void matter_quotes_erasure(struct act_shown *out) {
    snprintf(out->about, sizeof out->about, "\"%.*s\": %.*s", (int)MIN(out->value.size, QUOTED_BYTES_MAX),
             (const char *)out->value.data, (int)MIN(out->reason.size, QUOTED_BYTES_MAX), (const char *)out->reason.data);
}

enum err shows_erasure(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    (void)engine;
    if (erasure_read(out, act->body) && !client) matter_quotes_erasure(out);
    return OK;
}

enum err shows_erasure_elsewhere(struct engine *engine, struct client *client, const struct waiting_act *act,
                                 struct act_shown *out) {
    struct ask_noted asked;
    (void)engine;
    if (!ask_noted_read(&asked, act->body)) return OK;
    out->value = asked.name;
    out->reason = asked.note;
    if (!client) matter_quotes_erasure(out);
    return OK;
}

enum err shows_erasure_for_node(struct engine *engine, struct client *client, const struct waiting_act *act,
                                struct act_shown *out) {
    struct ask_erase_for_node asked;
    (void)engine;
    if (!ask_erase_for_node_read(&asked, act->body)) return OK;
    out->value = asked.value;
    out->reason = asked.reason;
    if (!client) matter_quotes_erasure(out);
    return OK;
}

static void titles_put(struct buf *out, const struct document_rows *goes) {
    struct bytes rest = bytes_of_buf(&goes->values);
    for (uint32_t i = 0; i < goes->count; i++) {
        const struct bytes row = document_value(rest);
        buf_put_text(out, i > 0 ? "; " : "erases: ");
        buf_put(out, document_string(row, "title"));
        rest = bytes_of(rest.data + row.size, rest.size - row.size);
    }
}

/* A console user's erasure. Its matter does not name the person. An error: what it would take has changed since, or this client
   may not see all of it. */
enum err shows_preview(struct engine *engine, struct client *client, const struct waiting_act *act, struct act_shown *out) {
    struct ask_privacy asked;
    if (!client || !ask_privacy_read(&asked, act->body)) return OK;
    out->value = asked.value;
    out->reason = asked.reason;
    const enum err err = erase_shown_rows(engine, client, &asked, &out->goes);
    if (err != OK) out->goes.count = 0;
    if (client->principal.role != BY_LOGIN) return err;
    if (err != OK) buf_put_text(&out->text, "its preview has changed since: refuse it");
    titles_put(&out->text, &out->goes);
    return err;
}

/* --- cases: what the change would destroy, behind the case's name --- */

void act_about_add(struct act_shown *out, const struct waiting_act *act, const char *format, ...) {
    const size_t used = strlen(out->about);
    va_list arguments;
    if (waiting_act_by_user(act)) return;
    va_start(arguments, format);
    vsnprintf(out->about + used, sizeof out->about - used, format, arguments);
    va_end(arguments);
}
