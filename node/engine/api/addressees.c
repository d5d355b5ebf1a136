#include "node/engine/api/addressees.h"

#include "node/control/requests_comments.h"
#include "node/control/requests_objections.h"
#include "node/control/requests_publications.h"
#include "node/control/requests_publish.h"
#include "node/control/requests_sharing.h"
#include "node/engine/comments/said.h"
#include "node/engine/exchange/exchange.h"
#include "node/engine/inquiries/inquiry_row.h"
#include "node/engine/objections/objection.h"
#include "node/engine/objects/register.h"
#include "node/engine/policy/kept.h"
#include "node/engine/policy/principals.h"
#include "node/engine/policy/secrecy_of.h"
#include "node/engine/query/why.h"
#include "node/engine/runtime/commonplace.h"
#include "node/engine/runtime/runtime.h"

#include <string.h>

static enum err name_check(const struct engine *engine, struct client *client, struct bytes name) {
    if (principal_addresses(engine, &client->principal, name)) return OK;
    return server_refuse_as(client, ERR_DENIED, "api.recipient");
}

static enum err agency_check(const struct engine *engine, struct client *client, const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    if (agency_is_own(engine, agency_id) || list_is_author(agency_id)) return OK;
    return name_check(engine, client, bytes_of_text(engine_agency_name(engine, agency_id)));
}

static bool of_group(const struct item *item) {
    struct marks marks;
    return marks_decode(&marks, item->marks) == OK && marks.group.size > 0;
}

/* --- what goes to one agency --- */

static enum err asked_check(struct engine *engine, struct client *client, const void *record) {
    return name_check(engine, client, ((const struct ask_request_send *)record)->asked);
}

static enum err party_check(struct engine *engine, struct client *client, const void *record) {
    struct inquiry_row row;
    size_t at;
    const enum err err = inquiry_named(engine, client, ((const struct ask_request_tell *)record)->id, &at, &row);
    return err == OK ? agency_check(engine, client, row.head.other) : err;
}

static enum err sighting_check(struct engine *engine, struct client *client, const void *record) {
    const struct ask_sighting *ask = record;
    struct object_view view;
    const enum err err = exchange_object(engine, client, ask->object, ask->author, &view);
    return err != OK || of_group(&view.item) ? err : agency_check(engine, client, view.author);
}

static enum err comment_check(struct engine *engine, struct client *client, const void *record) {
    const struct ask_comment *ask = record;
    struct said *said = said_new();
    bool replies;
    enum err err = said ? said_named(said, engine, client, ask->id, ask->author, &replies) : ERR_MEMORY;
    if (err == OK && !of_group(&said->subject.item)) err = agency_check(engine, client, said_addressee(said, engine, replies));
    said_free(said);
    return err;
}

/* --- what goes to all who have an object --- */

static enum err readers_check(struct engine *engine, struct client *client, struct bytes id) {
    struct object_view view;
    enum err err = exchange_object(engine, client, id, bytes_of_text(engine->own_name), &view);
    if (err != OK) return err;
    const uint64_t cursor = view.cursor;
    for (size_t i = 0; err == OK && i < engine->name_count; i++) {
        const uint8_t *agency_id = engine->names[i].agency_id;
        err = object_view_at(engine, &view, cursor);
        if (err != OK || of_group(&view.item)) break;
        if (strcmp(why_sent(engine, agency_id, id, &view).state, "no") != 0) err = agency_check(engine, client, agency_id);
    }
    return err;
}

static enum err correction_check(struct engine *engine, struct client *client, const void *record) {
    return readers_check(engine, client, ((const struct ask_correct *)record)->id);
}

static enum err recall_check(struct engine *engine, struct client *client, const void *record) {
    const struct ask_recall *ask = record;
    struct pack_reader ids = pack_reader_of(ask->ids.values);
    enum err err = OK;
    for (uint32_t i = 0; err == OK && i < ask->ids.count; i++) err = readers_check(engine, client, pack_read_str(&ids));
    return err;
}

static enum err publication_check(struct engine *engine, struct client *client, const void *record) {
    const uint64_t id = register_id_read(((const struct ask_whole_recall *)record)->id);
    struct publication_head head;
    enum err err = register_open(engine);
    if (err != OK) return err;
    if (id == 0 || !register_find(engine, id, &head) || !secrecy_shown(engine, &client->principal, &head.source))
        return server_refuse_as(client, ERR_NOT_FOUND, "publication.unknown");
    if (head.everybody) return name_check(engine, client, bytes_of_text(""));
    for (size_t i = 0; err == OK && !publication_grouped(&head) && i < engine->name_count; i++)
        if (publication_reaches(&head, engine->names[i].agency_id, NULL) != REACH_NONE)
            err = agency_check(engine, client, engine->names[i].agency_id);
    return err;
}

/* To decline is to write to the objector, and to accept is to write to all who have the object. */
static enum err objections_check(struct engine *engine, struct client *client, const void *record) {
    const struct ask_objection_answer *ask = record;
    struct choice choice = {0};
    struct object_view view;
    enum err err = choice_make(&choice, engine, client, ask);
    for (size_t i = 0; err == OK && i < choice_count(&choice); i++) {
        const struct chosen *each = &choice_list(&choice)[i];
        if (bytes_equal_text(ask->verb, "accept")) {
            err = readers_check(engine, client, each->about);
            continue;
        }
        err = object_view_newest(engine, &view, each->about, engine->agency_id);
        if (err == OK && !of_group(&view.item)) err = agency_check(engine, client, each->agency_id);
    }
    choice_free(&choice);
    return err;
}

/* --- the table --- */

static const struct addressing {
    const char *request;
    enum err (*check)(struct engine *engine, struct client *client, const void *record); /* null: principal_sends does */
} table[] = {
    {"publish", NULL},
    {"publish items", NULL},
    {"publish commit", NULL},
    {"publication settle", NULL}, /* it looks at each object by itself, and leaves those alone that went to others */
    {"notify begin", NULL},
    {"notify send", NULL},
    {"notify end", NULL},
    {"notify mark", NULL}, /* it answers the author of a group's object */
    {"request send", asked_check},
    {"request tell", party_check},
    {"sighting", sighting_check},
    {"comment add", comment_check},
    {"topic start", NULL},
    {"topic reply", NULL},
    {"objection accept", objections_check},
    {"objection decline", objections_check},
    {"correct", correction_check},
    {"recall", recall_check},
    {"publication recall", publication_check},
};

static const struct addressing *addressing_of(const struct request *request) {
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        if (strcmp(table[i].request, request->name) == 0) return &table[i];
    return NULL;
}

bool addressees_known(const struct request *request) { return !(request->flags & REQUEST_EFFECTS) || addressing_of(request); }

enum err addressees_check(struct engine *engine, struct client *client, const struct frame *frame, const struct request *request) {
    const struct bytes everybody = bytes_of_text("");
    if (client->principal.role != BY_API || !(request->flags & REQUEST_EFFECTS)) return OK;
    if (principal_addresses(engine, &client->principal, everybody)) return OK;
    const struct addressing *row = addressing_of(request);
    if (!row) return name_check(engine, client, everybody);
    if (!row->check) return OK;
    engine_settle(engine);
    return row->check(engine, client, frame->record);
}
