/* Tells the web process which groups to offer as collections of objects: each group of which this agency is a member is offered to
   the tokens that name that group. */
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/request_answers.h"

#define ALIAS_DIGITS 16

/* Writes the alias by which clients know the group: its name, or digits of its id if the name belonged to another group before. */
static void alias_write(struct engine *engine, struct buf *out, group_owner owner, const struct group_known *known) {
    struct bytes name = bytes_of_text(group_name(known));
    char digits[2 * HASH_BYTES + 1];
    hex_encode(digits, bytes_of(known->id, HASH_BYTES));
    bool its = group_meant(engine, owner, name, known);
    pack_write_str(out, its ? name : bytes_of(digits, ALIAS_DIGITS));
}

enum err query_groups(struct engine *engine, struct client *client, const struct frame *frame) {
    SCOPED struct buf body = {0}, rows = {0};
    const struct principal *principal = &client->principal;
    uint32_t count = 0;
    for (size_t i = 0; i < groups_of(engine)->count; i++) {
        const struct group_known *known = groups_of(engine)->list[i];
        bool member = group_standing(engine, known, engine->agency_id) == ROSTER_MEMBER;
        if (!member || group_phase(known, engine_wall_ms(engine)) == ROSTER_OVER) continue;
        if (!scope_takes(&principal->scope, bytes_of(known->id, HASH_BYTES))) continue;
        if ((principal->scope.withheld & GETS_HIDDEN) && group_hidden(known) && !principal->writes) continue;
        pack_write_array(&rows, 2);
        pack_write_bin(&rows, bytes_of(known->id, HASH_BYTES));
        alias_write(engine, &rows, principal->group_names, known);
        count++;
    }
    pack_write_array(&body, count);
    buf_put(&body, bytes_of_buf(&rows));
    server_answer(client, FRAME_ANSWER_GROUPS, frame->tag, bytes_of_buf(&body));
    (void)server_counts(client, frame->tag, NULL, 0);
    return OK;
}
