#include "node/engine/sharing/publish/sender.h"

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/control/requests_publish.h"
#include "node/formats/text/blanks.h"
#include "node/formats/values/stixid.h"
#include "node/formats/values/own_list.h"

#include <stdlib.h>
#include <string.h>

#define SENDER_ALL ((2u << TLP_RED) - 1)

static bool text_take(char *out, size_t size, struct bytes text) {
    if (text.size >= size || (text.size > 0 && memchr(text.data, 0, text.size))) return false;
    if (text.size > 0) memcpy(out, text.data, text.size);
    return true;
}

bool sender_take(struct sender *out, const struct ask_publish *asked) {
    *out = (struct sender){.set = true, .exit = POLICY_LOCAL, .labels = SENDER_ALL, .scope = {.any = true}};
    if (asked->exit) {
        out->exit = asked->exit;
        out->labels = asked->labels;
        out->scope = asked->scope;
    }
    return out->labels <= SENDER_ALL && text_take(out->own_source, sizeof out->own_source, blanks_off(asked->own_source)) &&
           text_take(out->who, sizeof out->who, asked->who);
}

enum err sender_of_client(struct sender *out, struct client *client, struct bytes own_source) {
    const struct principal *principal = &client->principal;
    struct ask_publish as = {.own_source = own_source};
    if (principal->role != BY_LOGIN) {
        as.exit = principal_exit(principal);
        as.labels = principal->labels;
        as.scope = principal->scope;
    }
    if (principal->role == BY_API) as.who = bytes_of_text(principal->name);
    if (!sender_take(out, &as)) return server_refuse_as(client, ERR_FORMAT, "own-source.long", WITH(most, SENDER_SOURCE_BYTES));
    acting_client_of(client)->own_source = own_source;
    principal_text(out->by, principal);
    out->group_labels = principal->group_labels;
    out->replace_max = principal->write_max;
    out->replace_scope = principal->scope;
    out->uid = client->uid;
    return OK;
}

bool sender_reads(struct engine *engine, const struct sender *sender, const struct object_view *view) {
    struct sight sight;
    struct scope scope = sender->scope;
    scope.withheld = 0; /* a tool that gets less may not therefore send more */
    sight_open(&sight, engine, sender->exit, sender->labels, sender->exit == POLICY_LOCAL ? NULL : &scope);
    const struct client *client = acting_of(engine)->client;
    sight.group_labels = sender->group_labels;
    sight.findings = client && (client->principal.rights & RIGHT_FINDINGS);
    return sight_allows(&sight, view);
}

/* Is `held` in force outside the publication's list, and another version than `item`? */
static bool is_of_others(struct engine *engine, const struct publication *publication, const struct page_head *head,
                         uint64_t cursor, const struct item *held, const struct item *item) {
    return !list_same(list_of_block(engine, head->node_id, head->seq), publication->list) && !bytes_equal(held->text, item->text) &&
           !object_ended(engine, head, cursor, held);
}

bool sender_displaces(struct engine *engine, const struct publication *publication, const struct item *item) {
    const struct sender *sender = &publication->user;
    struct item held;
    uint64_t *cursors = NULL;
    size_t count = 0;
    uint8_t author[AGENCY_ID_BYTES];
    /* A kept list's objects are no versions of the agency's, and only the list `own` has several writers. */
    if (list_kept(publication->list) && !own_list_is(publication->list, engine->agency_id)) return false;
    memcpy(author, engine->agency_id, AGENCY_ID_BYTES);
    if (list_kept(publication->list)) list_author(author, publication->list);
    if (!sender_limited(sender) || (stixid_named(item->id) && stixid_observable(stixid_type(item->id)))) return false;
    bool displaces = store_find_id_all(engine->store, item->id, &cursors, &count) != OK;
    for (size_t i = 0; i < count && !displaces; i++) {
        struct page_head head;
        struct bytes encoded;
        if (store_item(engine->store, cursors[i], &head, &held, &encoded) != OK || !bytes_equal(held.id, item->id)) continue;
        kept_head(engine, &head, &held);
        displaces = memcmp(head.agency_id, author, AGENCY_ID_BYTES) == 0 &&
                    (!sender_replaces(sender, &held) ||
                     (sender->fetches && is_of_others(engine, publication, &head, cursors[i], &held, item)));
    }
    free(cursors);
    return displaces;
}
