#include "node/engine/sharing/exchange/exchange.h"

#include "node/engine/base/runtime/carried.h"
#include "node/engine/holdings/objects/originals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/objects/object_shown.h"
#include "node/engine/base/policy/ended_agreements.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/formats/values/stixid.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/store/keys.h"
#include "node/engine/base/runtime/guest_rows.h"
#include "node/engine/base/policy/suspended.h"

#include <string.h>

enum err exchange_load(struct engine *engine) {
    /* at startup, assume that shares wait to be recalled and sightings wait to be forwarded, until the stored rows have been
       checked */
    exchanges_of(engine)->withdrawing = exchanges_of(engine)->telling = true;
    exchanges_of(engine)->access_changed = exchanges_of(engine)->access_waits = true;
    enum err err = records_load(share_rows_of(engine), engine->store, ROW_SHARE, engine->agency_id);
    if (err == OK) err = ended_agreements_load(engine);
    return err == OK ? dialogue_load(engine) : err;
}

void exchange_free(struct engine *engine) {
    struct exchanges *exchanges = exchanges_of(engine);
    records_free(permission_rows_of(engine));
    records_free(share_rows_of(engine));
    records_free(noted_alert_rows_of(engine));
    records_free(pin_rows_of(engine));
    records_free(access_rows_of(engine));
    records_index_free(&exchanges->access_index);
    hashtable_free(&exchanges->access_replaced);
    records_free(sighting_rows_of(engine));
    records_free(inquiry_rows_of(engine));
    records_free(alert_rows_of(engine));
    recall_task_free(&exchanges->withdrawn);
    buf_free(&exchanges->withdrawn_rows);
    recall_task_free(&exchanges->words);
    buf_free(&exchanges->words_of);
}

void exchange_kept(struct engine *engine, const uint8_t agency_id[static AGENCY_ID_BYTES], enum err err) {
    if (err == OK) return;
    if (err != ERR_FULL) {
        engine_fail(engine, "out of memory for another agency's statement");
        return;
    }
    exchanges_of(engine)->full++;
    engine_notice(engine, "%s has sent more statements about single objects than are stored per agency: some were skipped",
                  engine_agency_name(engine, agency_id));
}

bool exchange_is_reader(const struct agency *agency, struct bytes nodes) {
    for (size_t at = 0; at + NODE_ID_BYTES <= nodes.size; at += NODE_ID_BYTES)
        if (agency_node_find(agency, nodes.data + at)) return true;
    return false;
}

bool exchange_among(const uint8_t (*ids)[AGENCY_ID_BYTES], size_t count, const uint8_t *agency_id) {
    for (size_t i = 0; i < count; i++)
        if (memcmp(ids[i], agency_id, AGENCY_ID_BYTES) == 0) return true;
    return false;
}

/* --- agencies and objects that a client names --- */

enum err exchange_named(struct engine *engine, struct client *client, struct bytes name, enum err unknown,
                        uint8_t out[static AGENCY_ID_BYTES]) {
    if (guest_named(engine, name))
        return server_refuse_as(client, ERR_DENIED, engine_agency_of_name(engine, name, out) ? "guest.twice" : "guest.only-objects",
                                WITH(name, name));
    if (recipients_id(engine, name, out)) return OK;
    return server_refuse_as(client, unknown, "agency.unknown", WITH(name, name));
}

enum err exchange_author(struct engine *engine, struct client *client, struct bytes name, uint8_t out[static AGENCY_ID_BYTES]) {
    return carried_author_of_name(engine, name, out) ? OK : exchange_named(engine, client, name, ERR_DENIED, out);
}

enum err exchange_object(struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                         struct object_view *out) {
    uint8_t author_id[AGENCY_ID_BYTES];
    enum err err = author.size > 0 ? exchange_author(engine, client, author, author_id) : OK;
    if (err != OK) return err;
    err = object_view_newest_for(engine, out, id, author.size > 0 ? author_id : NULL, &client->principal);
    if (err == ERR_EXISTS && originals_list(engine, id, author_id)) /* a bare id means the original */
        err = object_view_newest_for(engine, out, id, author_id, &client->principal);
    if (err == OK && client->principal.role != BY_LOGIN) {
        /* A newer version that the user may not see hides the older ones, as in every query. */
        memcpy(author_id, out->author, AGENCY_ID_BYTES);
        err = object_view_newest(engine, out, id, author_id);
        if (err == OK && (statement_is(out->item.type) || !object_shown(engine, &client->principal, out))) err = ERR_NOT_FOUND;
    }
    if (err == ERR_EXISTS) return server_refuse_as(client, ERR_DENIED, "object.ambiguous", WITH(id, id));
    if (err == ERR_NOT_FOUND)
        return server_refuse_as(client, err, stixid_type(id).size > 0 ? "object.unknown" : "object.no-id", WITH(id, id));
    return err == OK ? OK : server_refuse_as(client, err, "object.read-failed", WITH(why, err_text(err)));
}

static enum err id_add(struct client *client, const uint8_t *id, uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count) {
    if (exchange_among(out, *count, id)) return OK;
    if (*count == max) return server_refuse_as(client, ERR_LIMIT, "agencies.too-many", WITH(most, max));
    memcpy(out[(*count)++], id, AGENCY_ID_BYTES);
    return OK;
}

enum err exchange_agencies(struct engine *engine, struct client *client, const struct schema_list *names, enum err unknown,
                           uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count) {
    struct pack_reader reader = pack_reader_of(names->values);
    enum err err = OK;
    for (uint32_t i = 0; err == OK && i < names->count; i++) {
        uint8_t id[AGENCY_ID_BYTES];
        err = exchange_named(engine, client, pack_read_str(&reader), unknown, id);
        if (err == OK) err = id_add(client, id, out, max, count);
    }
    return err;
}

enum err exchange_addressees(struct engine *engine, struct client *client, const struct schema_list *names,
                             uint8_t (*out)[AGENCY_ID_BYTES], size_t max, size_t *count) {
    const struct guest_rows *guests = guest_rows_of(engine);
    struct pack_reader reader = pack_reader_of(names->values);
    enum err err = OK;
    for (uint32_t i = 0; err == OK && i < names->count; i++) {
        const struct bytes name = pack_read_str(&reader);
        uint8_t id[AGENCY_ID_BYTES];
        if (addressee_all_guests(engine, name)) {
            if (guests->count == 0) return server_refuse_as(client, ERR_DENIED, "guest.none");
            for (size_t k = 0; err == OK && k < guests->count; k++)
                if (!partner_suspended(engine, guests->rows[k].line.id))
                    err = id_add(client, guests->rows[k].line.id, out, max, count);
            continue;
        }
        if (!addressee_of_name(engine, name, id)) err = exchange_named(engine, client, name, ERR_DENIED, id);
        if (err == OK) err = id_add(client, id, out, max, count);
    }
    return err;
}
