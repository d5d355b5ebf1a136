#include "node/engine/operation/accounts/tool_losses.h"

#include "node/access/clients.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/base/policy/earlier_tools.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/name_list.h"
#include "node/hook/settings/hook_file.h"

#include <stdio.h>
#include <string.h>

struct loss {
    const char *kind; /* "token", "client" or "hook" */
    struct bytes name;
    unsigned lost; /* bits of enum gets; never 0 */
};
typedef void loss_visit(void *context, const struct loss *loss);

static unsigned hook_lost(const struct hook *hook) {
    const enum policy_exit exit = hook_exit(hook);
    if (hook->inward || exit == POLICY_BLOCKING) return 0;
    if (hook->parcels)
        return hook->personal ? GETS_ALL & ~(unsigned)GETS_PERSONAL : GETS_ALL & ~(unsigned)(GETS_PERSONAL | GETS_PROTECTED);
    if (hook->no_objects) return hook->matters ? GETS_REQUESTS | GETS_PERSONAL | GETS_PROTECTED | GETS_HIDDEN : 0;
    return exit == POLICY_LIST ? GETS_PERSONAL | GETS_PROTECTED | GETS_HIDDEN : GETS_ALL;
}

static void losses_each(const struct engine *engine, loss_visit *visit, void *context) {
    const struct tokens *tokens = principals_token_list(engine);
    const struct live_clients *clients = principals_client_list(engine);
    const struct hook *hook;
    if (earlier_tools_of(engine)->marks.size == 0) return;
    for (size_t i = 0; tokens && i < tokens->count; i++) {
        const struct token *token = &tokens->items[i];
        if (token->read && token->gets == 0 && earlier_token(engine, token))
            visit(context, &(struct loss){"token", token->name, token_withheld(token)});
    }
    for (size_t i = 0; clients && i < clients->count; i++)
        if (live_client_gets(&clients->items[i]) == 0 && earlier_client(engine, &clients->items[i]))
            visit(context, &(struct loss){"client", clients->items[i].name, GETS_ALL});
    for (size_t i = 0; (hook = principals_hook_at(engine, i)) != NULL; i++)
        if (hook->gets == 0 && hook_lost(hook) != 0 && earlier_hook(engine, hook))
            visit(context, &(struct loss){"hook", bytes_of_text(hook->name), hook_lost(hook)});
}

/* --- the matter --- */

static void name_add(void *names, const struct loss *loss) {
    char text[FIELDS_NAME_BYTES_MAX + 16];
    snprintf(text, sizeof text, "%s %.*s", loss->kind, (int)loss->name.size, (const char *)loss->name.data);
    name_list_add(names, text);
}

void tool_losses_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {.source = secrecy_of_agency(), .urgent = true, .once = true};
    struct name_list names = {0};
    losses_each(engine, name_add, &names);
    if (names.count == 0) return;
    matter_id(&matter, MATTER_PROBLEM, "tool-losses");
    matter_cause(&matter, "tools.losses",
                 "since the upgrade, these tools get discussions, tasks, alerts, requests, personal data, protected persons and "
                 "hidden groups only if you give them by name; their block lists are unchanged: %s",
                 names.text);
    matter_command(&matter, "comity token losses");
    visitor->visit(visitor->context, &matter);
}

/* --- the list --- */

static void row_add(void *rows, const struct loss *loss) {
    const bool hook = strcmp(loss->kind, "hook") == 0;
    const int size = (int)loss->name.size;
    struct document_rows lost = {0};
    SCOPED struct buf remedy = {0};
    for (unsigned i = 0; i < GETS_COUNT; i++)
        if (loss->lost >> i & 1) pack_write_str(&lost.values, bytes_of_text(gets_name(i)));
    lost.count = (uint32_t)__builtin_popcount(loss->lost);
    if (hook) {
        buf_put_text(&remedy, "add the line `gets: [");
        gets_put(&remedy, loss->lost, ", ");
        buf_put_format(&remedy, "]` to the hook %.*s in hooks.yaml, and run `comity hook reload`", size,
                       (const char *)loss->name.data);
    } else {
        buf_put_format(&remedy, "comity %s change %.*s --gets ", loss->kind, size, (const char *)loss->name.data);
        gets_put(&remedy, loss->lost, ",");
    }
    document_row((struct document_rows *)rows, KEY("kind", loss->kind), KEY("lost", &lost), KEY("name", loss->name),
                 KEY("remedy", bytes_of_buf(&remedy)));
    buf_free(&lost.values);
}

enum err tool_losses_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct document_rows rows = {0};
    losses_each(engine, row_add, &rows);
    const enum err err = reply(client, frame, KEY("tools", &rows));
    buf_free(&rows.values);
    return err;
}
