/* web_groups: which groups' objects a token may see: those that it names, of those that the node's agency is a member of. */
#include "gossip/codec/schema_table.h"
#include "node/web/web_state.h"

#include <stdlib.h>
#include <string.h>

SCHEMA_OF(web_group, web_group, FIXED(id), CHARS(name));

static enum err groups_read(void *context, const struct frame *frame) {
    struct web_groups *out = context;
    struct pack_reader in = pack_reader_of(frame->body);
    struct web_group group;
    if (frame->type != FRAME_ANSWER_GROUPS) return ERR_FORMAT;
    for (uint32_t left = pack_read_array(&in); left > 0 && schema_next(&group, web_group_schema(), &in); left--)
        if (out->count < WEB_GROUPS_MAX) out->items[out->count++] = group;
    return pack_done(&in);
}

enum err web_groups(struct web *web, const struct web_user *user, struct web_groups *out) {
    const struct link_question question = {.type = FRAME_ASK_GROUPS, .part = groups_read, .context = out};
    out->count = 0;
    return token_groups_some(&user->token) ? web_ask(web, &user->proof, &question, NULL, NULL) : OK;
}

enum err web_scope(struct web *web, const struct web_user *user, struct scope *out) {
    const struct token *token = &user->token;
    *out = (struct scope){.any = token_groups_all(token), .only = token->collections == 0};
    if (out->any || !token_groups_some(token)) return OK;
    struct web_groups *groups = calloc(1, sizeof *groups);
    enum err err = groups ? web_groups(web, user, groups) : ERR_MEMORY;
    for (size_t i = 0; err == OK && i < groups->count && i < TOKENS_GROUPS_MAX; i++)
        memcpy(out->groups[out->count++], groups->items[i].id, HASH_BYTES);
    free(groups);
    return err;
}
