#include "node/engine/comments/unblocking.h"

#include "node/base/texts.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "node/formats/json/jsonpick.h"

#include <stdio.h>
#include <stdlib.h>

/* The text begins with this member, so that other own indicators need no parse. */
#define ABOUT_KEY  "x_comity_unblocks"
#define AUTHOR_KEY "x_comity_unblocks_author"

bool unblocking_read(struct remark *row, uint8_t room[static ITEM_ID_BYTES_MAX], const struct item *item) {
    uint8_t author[2 * AGENCY_ID_BYTES];
    if (!bytes_begins(item->text, "{\"" ABOUT_KEY "\"")) return false;
    row->about = jsonpick_string(item->text, ABOUT_KEY, room, ITEM_ID_BYTES_MAX);
    return row->about.size > 0 &&
           hex_decode(row->about_author, AGENCY_ID_BYTES, jsonpick_string(item->text, AUTHOR_KEY, author, sizeof author));
}

static void benign_write(struct buf *out, const char *id, const struct comment_subject *subject, struct bytes pattern,
                         uint64_t now_ms) {
    struct json_out json = json_out_of(out);
    char author[2 * AGENCY_ID_BYTES + 1];
    hex_encode(author, bytes_of(subject->author, AGENCY_ID_BYTES));
    json_out_object(&json);
    json_out_keys(&json, KEY(ABOUT_KEY, subject->item.id), KEY(AUTHOR_KEY, (const char *)author), KEY("type", "indicator"),
                  KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", now_ms), KEY_MOMENT("modified", now_ms),
                  KEY("description", "This agency has objected to a partner's indicator, and does not block this."),
                  KEY("pattern", pattern), KEY("pattern_type", "stix"), KEY_MOMENT("valid_from", now_ms));
    json_out_key(&json, "indicator_types");
    json_out_array(&json);
    json_out_string(&json, bytes_of_text("benign"));
    json_out_array_end(&json);
    json_out_object_end(&json);
}

enum err unblocking_make(struct engine *engine, struct client *client, const struct comment_subject *subject,
                         const struct sender *user, struct unblocking *out) {
    const struct item *disputed = &subject->item;
    if (!bytes_equal_text(disputed->type, "indicator") || disputed->observable_count == 0 ||
        !jsonpick_has(disputed->text, "pattern_type", "stix"))
        return server_refuse_as(client, ERR_DENIED, "objection.nothing-blocked");
    uint8_t random[UUID_BYTES], *room = malloc(disputed->text.size);
    char uuid[UUID_CHARS + 1], warning[STRICTER_REASON_BYTES] = "";
    struct buf text = {0}, encoded = {0};
    struct draft_terms terms;
    struct item item;
    if (!room) return ERR_MEMORY;
    random_bytes(&engine->random, random, sizeof random);
    request_object_uuid(uuid, random);
    snprintf(out->id, sizeof out->id, "indicator--%s", uuid);
    benign_write(&text, out->id, subject, jsonpick_string(disputed->text, "pattern", room, disputed->text.size),
                 engine_wall_ms(engine));
    out->publication.user = *user;
    enum err err = text.failed ? ERR_MEMORY : draft_terms_of(&terms, client, disputed);
    if (err == OK) err = draft_make(engine, client, INTAKE_STIX, bytes_of_buf(&text), &terms, &encoded, &item);
    if (err == OK) err = draft_audience(engine, &out->publication, &terms, bytes_of(NULL, 0));
    if (err == OK) err = draft_add(engine, client, &out->publication, bytes_of_buf(&encoded), 0, warning);
    free(room);
    buf_free(&text);
    buf_free(&encoded);
    return err;
}

void unblocking_drop(struct engine *engine, struct unblocking *unblocking) { publisher_drop(engine, &unblocking->publication); }
