#include "node/engine/sharing/passing/kept_share.h"

#include "node/base/texts.h"
#include "node/engine/holdings/blocking/claims.h"
#include "node/control/requests_wholes.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/sharing/exchange/whole.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/kept.h"
#include "node/engine/sharing/publish/kept_out.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/markings/conditions.h"
#include "node/formats/markings/markrefs.h"
#include "node/formats/misp/misp_archive.h"
#include "node/formats/stix/file_object.h"
#include "node/formats/stix/properties.h"
#include "node/formats/values/own_list.h"
#include "node/formats/values/stixid.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdio.h>

#define TURN_PARTS     256
#define RESTRICTED_MAX 20 /* that are named */

struct turn {
    struct engine *engine;
    struct client *client;
    struct kept_sharing *sharing;
    struct sight sight;
    struct kept_out out;
    struct buf copy; /* of the part at hand */
};

void kept_sharing_left(struct engine *engine, struct client *client) {
    struct kept_sharing *sharing = kept_sharing_of(client);
    (void)engine;
    buf_free(&sharing->group);
    buf_free(&sharing->ids);
    hashtable_free(&sharing->named);
    buf_free(&sharing->restricted.values);
    *sharing = (struct kept_sharing){0};
}

static void want(void *context, struct bytes id, bool content) {
    struct kept_sharing *sharing = context;
    const enum err err = hashtable_note(&sharing->named, hashtable_hash(id));
    (void)content;
    if (err == OK) pack_write_str(&sharing->ids, id);
    sharing->ids.failed |= err == ERR_MEMORY;
}

/* ERR_NOT_FOUND: the list has none that the user sees. */
static enum err part_read(struct turn *turn, struct bytes id, struct object_view *out) {
    enum err err = object_view_newest(turn->engine, out, id, turn->sharing->author);
    if (err == OK) err = object_copy_at(turn->engine, out, &turn->copy, out->cursor);
    return err == OK && !sight_allows(&turn->sight, out) ? ERR_NOT_FOUND : err;
}

/* --- copies --- */

/* Appends the object with one more member. A guest's name needs no escapes. */
static void source_put(struct buf *out, struct bytes object, const char *source) {
    while (object.size > 0 && object.data[--object.size] != '}') {
    }
    buf_put(out, object);
    buf_put_format(out, ",\"" ORIGINALS_SOURCE_PROPERTY "\":\"%s\"}", source);
}

static enum err copy_send(struct turn *turn, const struct item *item) {
    SCOPED struct buf line = {0}, document = {0};
    SCOPED struct buf named = {0};
    if (guest_is(turn->sharing->author) && item->tlp > TLP_GREEN) {
        turn->sharing->above_green++;
        return OK;
    }
    if (guest_is(turn->sharing->author)) source_put(&named, item->text, engine_agency_name(turn->engine, turn->sharing->author));
    if (named.failed) return ERR_MEMORY;
    markrefs_put(&line, named.size > 0 ? bytes_of_buf(&named) : item->text, markrefs_label_of(item, item->tlp), NULL);
    conditions_put(&line, 0, item->marks);
    document_map(&document, KEY("text", bytes_of_buf(&line)));
    const enum err err = line.failed ? ERR_MEMORY : buf_result(&document);
    if (err == OK) server_answer(turn->client, FRAME_ANSWER_DOCUMENT, turn->client->tag, bytes_of_buf(&document));
    ledger_client_of(turn->client)->look.shown++;
    return err;
}

static void restricted_note(struct kept_sharing *sharing, const char *id, const char *release) {
    char reason[2 * ITEM_ID_BYTES_MAX + 100];
    if (hashtable_note(&sharing->named, ~hashtable_hash(bytes_of_text(id))) == ERR_EXISTS) return;
    if (release)
        snprintf(reason, sizeof reason, "MISP restricts a part: `comity correct %s --set %s --reason TEXT` releases it", id,
                 release);
    else
        snprintf(reason, sizeof reason, "%s belongs to a part of a MISP event, and is shared only with that", id);
    if (sharing->restricted_count++ < RESTRICTED_MAX)
        document_row(&sharing->restricted, KEY("id", id), KEY("reason", (const char *)reason),
                     KEY("release", release ? release : ""));
}

static enum err content_send(struct turn *turn, struct bytes id, bool file) {
    struct object_view view;
    struct misp_outgoing made;
    SCOPED struct buf pieces = {0};
    enum err err = part_read(turn, id, &view);
    const bool opened = err == OK;
    if (err == OK && file) (void)file_object_parts(&pieces, &view.item);
    if (err == OK) err = pieces.failed ? ERR_MEMORY : misp_out_content(turn->out.misp, &view.item, &made);
    if (err == OK && made.stay == MISP_GOES) err = copy_send(turn, made.item);
    for (struct pack_reader each = pack_reader_of(bytes_of_buf(&pieces)); err == OK && each.cursor.left > 0;)
        err = content_send(turn, pack_read_str(&each), false);
    return file && err == ERR_NOT_FOUND && !opened ? OK : err;
}

static enum err archived_send(struct turn *turn, struct misp_outgoing made) {
    if (misp_stay_release(made.stay))
        restricted_note(turn->sharing, made.holder, misp_stay_release(made.stay));
    else
        turn->sharing->left_out[made.stay]++;
    if (made.stay != MISP_GOES) return OK;
    const enum err err = copy_send(turn, made.item);
    return err == OK && made.file[0] ? content_send(turn, bytes_of_text(made.file), true) : err;
}

/* The files and sightings of an event name none, so only their label tells that MISP may restrict them. */
static bool may_be_archived(const struct item *item) {
    const bool unnamed =
        kept_out_is_content(item) || bytes_equal_text(item->type, "sighting") || bytes_equal_text(item->type, "opinion");
    return unnamed && item->tlp >= TLP_AMBER_STRICT;
}

static enum err part_send(struct turn *turn, struct bytes id) {
    struct kept_sharing *sharing = turn->sharing;
    struct object_view view;
    struct misp_outgoing made;
    char name[ITEM_ID_BYTES_MAX + 1];
    enum err err = part_read(turn, id, &view);
    if (err == OK) err = misp_out_make(turn->out.misp, &view.item, &made);
    if (err != OK) return err == ERR_NOT_FOUND ? OK : err;
    if (made.stay != MISP_NO_PART) return archived_send(turn, made);
    snprintf(name, sizeof name, "%.*s", (int)view.item.id.size, (const char *)view.item.id.data);
    if (may_be_archived(&view.item) && own_list_is(kept_list(&view.item), turn->engine->agency_id)) {
        restricted_note(sharing, name, NULL);
        return OK;
    }
    err = copy_send(turn, &view.item);
    if (err != OK || (!sharing->whole && bytes_equal_text(view.item.type, "relationship"))) return err;
    return whole_leads(&view.item, sharing->whole && strcmp(name, sharing->id) == 0, want, sharing);
}

/* --- the request --- */

static enum err finish(struct client *client, bool kept) {
    struct kept_sharing *sharing = kept_sharing_of(client);
    struct document_rows left = {0};
    struct buf document = {0};
    for (enum misp_stay stay = 0; stay < MISP_STAY_COUNT; stay++)
        if (sharing->left_out[stay] > 0 && misp_stay_text(stay))
            document_row(&left, KEY("count", sharing->left_out[stay]), KEY("reason", misp_stay_text(stay)));
    if (sharing->above_green > 0)
        document_row(&left, KEY("count", sharing->above_green), KEY("reason", "parts of a guest's above TLP:GREEN"));
    document_map(&document, KEY("file", bytes_begins(bytes_of_text(sharing->id), "file--")), KEY("kept", kept),
                 KEY("left_out", &left), KEY("restricted", &sharing->restricted),
                 KEY("restricted_count", sharing->restricted_count));
    buf_free(&left.values);
    return server_document(client, client->tag, &document);
}

static enum err go_on(struct engine *engine, struct client *client) {
    struct kept_sharing *sharing = kept_sharing_of(client);
    struct turn turn = {.engine = engine, .client = client, .sharing = sharing};
    if (!client_has_room(client)) return OK;
    sight_of_person(&turn.sight, engine, &client->principal);
    kept_out_open(&turn.out, engine, sharing->author);
    ledger_access(engine, client, "show");
    ledger_access_asked(engine, client, 0, bytes_of_text(sharing->id));
    enum err err = kept_out_begin(&turn.out, sharing->wanted, bytes_of_buf(&sharing->group));
    for (size_t i = 0; err == OK && i < TURN_PARTS && sharing->at < sharing->ids.size && client_has_room(client); i++) {
        struct pack_reader rest = pack_reader_of(bytes_of(sharing->ids.data + sharing->at, sharing->ids.size - sharing->at));
        const struct bytes id = pack_read_str(&rest);
        sharing->at = sharing->ids.size - rest.cursor.left;
        err = part_send(&turn, id);
    }
    kept_out_close(&turn.out);
    buf_free(&turn.copy);
    ledger_access_end(engine, client);
    if (err == OK) err = buf_result(&sharing->ids);
    engine_wake_at(engine, 0);
    if (err == OK && sharing->at < sharing->ids.size) return OK;
    err = err == OK ? finish(client, true) : server_refuse_as(client, err, "whole.unreadable", WITH(why, err_text(err)));
    kept_sharing_left(engine, client);
    return err;
}

/* Wants the parts of an event, or the attributes of one of its objects. */
static enum err parts_want(struct kept_sharing *sharing, struct engine *engine, struct bytes head, const char *object) {
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    char within[MISP_ID_BYTES];
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, head});
    while (walk_next(&walk, &view))
        if (memcmp(view.author, sharing->author, AGENCY_ID_BYTES) == 0 && kept_out_within(&view.item, head) &&
            (!object || (kept_out_object(&view.item, within) && strcmp(within, object) == 0)))
            want(sharing, view.item.id, false);
    return walk_end(&walk);
}

/* A guest may give its event any UUID, so a bare one does not mean the guest's if the user sees another author's too. */
static enum err rivals_refuse(struct engine *engine, struct client *client, struct bytes head) {
    const uint8_t *guest = kept_sharing_of(client)->author;
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT};
    struct object_view view;
    bool rival = false;
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, head});
    while (!rival && walk_next(&walk, &view))
        rival = memcmp(view.author, guest, AGENCY_ID_BYTES) != 0 && kept_out_within(&view.item, head) &&
                !(agency_is_own(engine, view.author) && originals_names(engine, &view.item, guest)) &&
                object_shown(engine, &client->principal, &view);
    const enum err err = walk_end(&walk);
    return rival ? server_refuse_as(client, ERR_DENIED, "guest.rival", WITH(name, engine_agency_name(engine, guest))) : err;
}

/* Whoever names a text or an attachment means that. ERR_NOT_FOUND: no list has such an object for this user. */
static enum err begin(struct engine *engine, struct client *client, const struct ask_outgoing *ask) {
    struct kept_sharing *sharing = kept_sharing_of(client);
    const struct bytes type = stixid_type(ask->id);
    const bool event = bytes_equal_text(type, MISP_HEAD_TYPE), object = bytes_equal_text(type, "x-misp-object");
    struct object_view view;
    char head[MISP_ID_BYTES];
    const bool named = ask->author.size > 0 ? carried_author_of_name(engine, ask->author, sharing->author)
                                            : originals_list(engine, ask->id, sharing->author);
    if (!named || !list_is_author(sharing->author)) return ERR_NOT_FOUND;
    snprintf(sharing->id, sizeof sharing->id, "%.*s", (int)ask->id.size, (const char *)ask->id.data);
    sharing->whole = ask->whole;
    sharing->wanted = (struct misp_wanted){.context = true,
                                           .texts = ask->texts || !(event || object),
                                           .files = ask->files || bytes_equal_text(type, "x-misp-attribute")};
    if (bytes_begins(ask->to, "group:"))
        buf_put(&sharing->group, bytes_of(ask->to.data + strlen("group:"), ask->to.size - strlen("group:")));
    enum err err = object_view_newest(engine, &view, ask->id, sharing->author);
    /* A list that an earlier release has fetched has attributes without their head. */
    if (err == ERR_NOT_FOUND && event) return parts_want(sharing, engine, ask->id, NULL);
    if (err != OK || !object_shown(engine, &client->principal, &view)) return err == OK ? ERR_NOT_FOUND : err;
    if (guest_is(sharing->author) && view.item.tlp > TLP_GREEN)
        return server_refuse_as(client, ERR_DENIED, "guest.share", WITH(name, engine_agency_name(engine, sharing->author)),
                                WITH(label, tlp_name(view.item.tlp)));
    misp_id(head, MISP_HEAD, property_event(view.item.text, (uint8_t[UUID_CHARS]){0}));
    if (event && guest_is(sharing->author) && ask->author.size == 0) err = rivals_refuse(engine, client, ask->id);
    if (err == OK && (event || object)) err = parts_want(sharing, engine, bytes_of_text(head), object ? sharing->id : NULL);
    want(sharing, ask->id, false); /* a head goes last, so that its parts are there when it arrives */
    return err == OK ? buf_result(&sharing->group) : err;
}

enum err kept_share_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    kept_sharing_left(engine, client);
    engine_settle(engine);
    const enum err err = begin(engine, client, frame->record);
    server_later(client, frame->tag, go_on);
    if (err == OK) return go_on(engine, client);
    kept_sharing_left(engine, client);
    if (err == ERR_DENIED) return err;
    return err == ERR_NOT_FOUND ? finish(client, false)
                                : server_refuse_as(client, err, "whole.unreadable", WITH(why, err_text(err)));
}
