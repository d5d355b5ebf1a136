#include "node/engine/publish/items.h"
#include "node/engine/publish/rule_identity.h"
#include "node/engine/runtime/runtime.h"
#include "node/engine/publish/origin.h"
#include "node/engine/publish/outdated.h"
#include "node/engine/publish/stricter.h"
#include "node/engine/publish/publishing.h"

#include <stdio.h>
#include <string.h>

/* Checks of an item against stored objects, which can refuse an item that the policy alone allows. */

static void deny(struct item_verdict *verdict, const char *rule, const char *reason) {
    *verdict = (struct item_verdict){.err = ERR_DENIED, .rule = rule, .reason = reason};
}

void items_look(struct engine *engine, struct publication *publication, const struct item *item, unsigned flags,
                struct item_verdict *verdict) {
    static char reason[ORIGIN_REASON_BYTES > STRICTER_REASON_BYTES ? ORIGIN_REASON_BYTES : STRICTER_REASON_BYTES];
    const struct publisher *publisher = publisher_of(engine);
    const char *relied = publication->user.relied;
    bool busy;
    if (!publication->user.set) return;
    outdated_judge(engine, publication, item, flags, verdict);
    if (verdict->err == OK) rule_identity_judge(engine, publication, item, flags, verdict);
    if (verdict->err != OK) return;
    if (!list_kept(publication->list) &&
        origin_refuses(engine, publication, item, flags, publisher->hits, publisher->hit_count, reason)) {
        deny(verdict, ORIGIN_RULE, reason);
        return;
    }
    publication->user.relied = NULL;
    struct bytes references = flags & CONTROL_ITEM_GENERATED ? bytes_of(NULL, 0) : publication->references;
    const char *rule = stricter_refuses(engine, publication, item, flags, references, reason, &busy);
    if (busy)
        *verdict = (struct item_verdict){.err = ERR_BUSY};
    else if (rule)
        deny(verdict, rule, reason);
    else if (publication->user.relied)
        verdict->rule = STRICTER_OWN_SOURCE;
    if (!publication->user.relied) publication->user.relied = relied;
}

void items_answer(const struct publication *publication, const struct item_verdict *verdict, struct ledger_basis *cause) {
    char answer[SENDER_SOURCE_BYTES + 16];
    if (!verdict->rule || strcmp(verdict->rule, STRICTER_OWN_SOURCE) != 0 || !publication->user.relied) return;
    snprintf(answer, sizeof answer, "own source: %s", publication->user.relied);
    ledger_basis_answer(cause, bytes_of_text(answer));
}

void items_source(struct engine *engine, struct client *client) {
    struct sender *user = &publishing_of(client)->publication.user;
    char about[SENDER_SOURCE_BYTES + PRINCIPAL_TEXT_BYTES + 4];
    if (!user->relied || user->relied == user->told || publishing_of(client)->publication.lint) return;
    snprintf(about, sizeof about, user->who[0] ? "%s (%s)" : "%s", user->relied, user->by);
    ledger_act(engine, NULL, client, "own source", about);
    user->told = user->relied;
}
