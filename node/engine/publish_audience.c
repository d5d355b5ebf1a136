#include "node/engine/publish_audience.h"

#include "node/base/texts.h"
#include "node/control/requests_publish.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/sharing/publish/held_posts.h"
#include "node/engine/sharing/publish/listing.h"
#include "node/engine/sharing/publish/publishing.h"
#include "node/engine/sharing/publish/sender.h"
#include "node/engine/base/runtime/acting.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"
#include "node/engine/base/policy/completeness.h"

#include <stdio.h>
#include <string.h>

#define GROUP_RECIPIENT_BYTES (sizeof "group:" + 2 * HASH_BYTES)

static enum err audience_agency(struct engine *engine, struct client *client, size_t index, struct buf *rows) {
    const struct agency *agency = gossip_agency(engine->gossip, index);
    enum err err = recipients_add(engine, &publishing_of(client)->publication, index, rows);
    if (err == OK) return OK;
    return server_refuse_as(client, err, "publish.recipient", WITH(agency, engine_agency_name(engine, agency->id)),
                            WITH(why, err_text(err)));
}

/* Determines the user for whom the client publishes, and which stored data that user may learn about. */
static bool sender_of(struct sender *sender, const struct ask_publish *asked, const struct principal *principal) {
    if (!sender_take(sender, asked)) return false;
    principal_text(sender->by, principal);
    sender->replace_max = principal->write_max;
    sender->replace_scope = principal->scope;
    if (principal->role == BY_LOGIN) return true;
    sender->group_labels = principal->group_labels;
    const struct principal_view view = {sender->exit, &sender->labels, &sender->scope};
    snprintf(sender->who, sizeof sender->who, "%s", principal->name);
    return principal_narrow(principal, &view);
}

/* If the recipient is a post that waits for its files, puts the post's group in its place. */
static enum err audience_post(struct engine *engine, struct client *client, struct bytes *recipient,
                              char group[static GROUP_RECIPIENT_BYTES]) {
    struct publishing *publishing = publishing_of(client);
    const size_t prefix = strlen(HELD_POST_PREFIX);
    if (!bytes_begins(*recipient, HELD_POST_PREFIX "note--") || recipient->size != prefix + strlen("note--") + UUID_CHARS)
        return OK;
    const struct held_post *held =
        held_post_find(engine, &publishing->publication, bytes_of(recipient->data + prefix, recipient->size - prefix));
    if (!held) return server_refuse_as(client, ERR_DENIED, "topic.post-gone");
    memcpy(publishing->post, held->id, sizeof publishing->post);
    hex_encode(group + snprintf(group, GROUP_RECIPIENT_BYTES, "group:"), bytes_of(held->group_id, HASH_BYTES));
    *recipient = bytes_of_text(group);
    return OK;
}

static enum err audience_named(struct engine *engine, struct client *client, const struct schema_list *recipients,
                               struct buf *rows) {
    struct publication *publication = &publishing_of(client)->publication;
    struct pack_reader reader = pack_reader_of(recipients->values);
    struct bytes expressions[LIMIT_SETEXPR_TERMS];
    struct refusal refusal;
    const uint32_t count = recipients->count;
    for (uint32_t i = 0; i < count; i++) expressions[i] = pack_read_str(&reader);
    char group[GROUP_RECIPIENT_BYTES];
    if (count == 1 && audience_post(engine, client, expressions, group) != OK) return ERR_DENIED;
    const char *why = principal_sends(engine, client, publication->everybody, expressions, count, publication->tlp);
    if (why && client->principal.role == BY_API)
        return publication->tlp > client->principal.write_max ? server_refuse_as(client, ERR_DENIED, "api.label")
                                                              : server_refuse_as(client, ERR_DENIED, "api.recipient");
    if (why) return server_refuse_as(client, ERR_DENIED, "publish.refused", WITH(why, why));
    enum err err = count > 0 && !list_kept(publication->list)
                       ? recipients_resolve(engine, publication, expressions, count, rows, &refusal)
                       : OK;
    return err == OK ? OK : server_refuse_with(client, err, &refusal);
}

enum err publish_audience_take(struct engine *engine, struct client *client, const struct frame *frame, struct buf *rows) {
    const struct ask_publish *ask = frame->record;
    struct publication *publication = &publishing_of(client)->publication;
    bool good = ask->recipients.count <= (ask->to_all ? 0 : LIMIT_SETEXPR_TERMS);
    if (!good || !sender_of(&publication->user, ask, &client->principal))
        return server_refuse_as(client, ERR_FORMAT, "publish.malformed");
    publication->tlp = ask->tlp;
    publication->user.uid = client->uid;
    publication->named = !ask->to_all;
    publication->everybody = ask->to_all;
    publication->lint = frame->type == FRAME_ASK_LINT;
    publication->exception = acting_of(engine)->exception;
    const bool person = client->principal.role & (BY_LOGIN | BY_USERS);
    publishing_of(client)->raising.earlier = person ? ask->earlier : EARLIER_UNSAID;
    publishing_of(client)->recalled_too = person && ask->recalled_too;
    room_look(engine);
    const char *why = room_barred(engine);
    if (!why) why = publisher_barred(engine);
    if (!why) why = completeness_barred(engine);
    if (why) return server_refuse_as(client, ERR_DENIED, "publish.barred", WITH(why, why));
    if (!ask->to_all && ask->recipients.count == 0) return server_refuse_as(client, ERR_DENIED, "publish.no-recipient");
    /* this node's own agency has index 0, so a count of 1 selects only that agency */
    const size_t count = ask->to_all ? gossip_agency_count(engine->gossip) : 1;
    enum err err = listing_take(engine, client, ask);
    for (size_t i = 0; err == OK && i < count; i++) err = audience_agency(engine, client, i, rows);
    return err == OK ? audience_named(engine, client, &ask->recipients, rows) : err;
}
