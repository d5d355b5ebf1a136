/* What a guest pushes: its door to publish_send.h. Each event goes whole into the guest's kept list, and is answered when it is
   durable. No answer depends on anything but the guest's own events and those that it gets. */
#include "node/apps/misp/web/guest_sync.h"

#include "node/access/guests.h"
#include "node/apps/misp/requests.h"
#include "node/base/clock.h"
#include "node/client/publish_send.h"
#include "node/formats/json/document_map.h"
#include "node/formats/misp/misp_select.h"
#include "node/web/web_markings.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define REASON_BYTES 300

/* --- which events are wanted --- */

/* Appends a timestamp for each UUID, as the request "guest known" gives them. The caller has a turn. */
static enum err times_get(struct web_request *request, struct bytes uuids, struct buf *out) {
    const size_t most = (size_t)MISP_GUEST_KNOWN_MAX * UUID_BYTES;
    enum err err = OK;
    for (size_t at = 0; err == OK && at < uuids.size; at += most) {
        const struct ask_guest_known ask = {bytes_of(uuids.data + at, MIN(uuids.size - at, most))};
        err = web_ask(request->web, &request->user.proof,
                      QUESTION_OF(MISP_GUEST, ask_guest_known, &ask, .part = link_bytes, .context = out), nullptr, nullptr);
    }
    return err == OK && (out->failed || 2 * out->size != uuids.size) ? ERR_MEMORY : err;
}

enum MHD_Result guest_exists(struct guest_asked *asked) {
    struct web_request *request = asked->request;
    uint8_t uuid[UUID_BYTES];
    SCOPED struct buf time = {};
    size_t slot;
    if (uuid_parse(uuid, bytes_of(asked->rest, strcspn(asked->rest, "/.")))) {
        if (!guest_call_turn(request, &slot)) return guest_failed(request, ERR_BUSY);
        const enum err err = times_get(request, bytes_of(uuid, sizeof uuid), &time);
        fair_slots_give(request->guest->turns, slot);
        if (err != OK) return guest_failed(request, err);
    }
    const bool exists = time.data && get_be64(time.data) != 0;
    return web_answer(request, &(struct web_answer){.status = exists ? MHD_HTTP_OK : MHD_HTTP_NOT_FOUND, .type = GUEST_JSON});
}

/* The node of an event, with or without its wrapper. 0: it has no UUID. */
static uint32_t event_of(const struct guest_asked *asked, uint32_t node, uint8_t uuid[static UUID_BYTES]) {
    const uint32_t event = guest_member(asked, node, "Event") ? guest_member(asked, node, "Event") : node;
    return guest_member(asked, event, "uuid") && uuid_parse(uuid, jsontree_string(&asked->tree, event, "uuid")) ? event : 0;
}

enum MHD_Result guest_wanted(struct guest_asked *asked) {
    const struct jsontree *tree = &asked->tree;
    SCOPED struct buf uuids = {}, times = {}, body = {};
    struct json_out json = json_out_of(&body);
    uint8_t uuid[UUID_BYTES];
    if (asked->root == 0 || jsontree_at(tree, asked->root)->kind != JSONTREE_ARRAY)
        return web_error(asked->request, MHD_HTTP_BAD_REQUEST, "Send [{\"Event\": {\"uuid\": UUID, \"timestamp\": SECONDS}}, ...]");
    const uint32_t first = jsontree_at(tree, asked->root)->child;
    for (uint32_t each = first; each != 0; each = jsontree_at(tree, each)->next)
        if (event_of(asked, each, uuid)) buf_put_raw(&uuids, uuid, UUID_BYTES);
    const enum err err = uuids.failed ? ERR_MEMORY : times_get(asked->request, bytes_of_buf(&uuids), &times);
    if (err != OK) return guest_failed(asked->request, err);
    struct cursor held = cursor_of(bytes_of_buf(&times));
    json_out_array(&json);
    for (uint32_t each = first; each != 0; each = jsontree_at(tree, each)->next) {
        const uint32_t event = event_of(asked, each, uuid);
        const uint64_t held_s = event ? cursor_u64(&held) : MISP_GUEST_ECHO;
        if (held_s == 0 || (event && held_s < misp_select_number(tree, event, "timestamp")))
            json_out_string(&json, jsontree_string(tree, event, "uuid"));
    }
    json_out_array_end(&json);
    return guest_answer(asked->request, &body);
}

/* --- an event --- */

struct push {
    struct publish_send send;
    struct answers answers;
    uint64_t refused;
    bool full;
    char reason[REASON_BYTES]; /* of the first part that was refused */
};

static void on_told(struct publish_send *send, const struct publish_verdict *verdict) {
    struct push *push = (struct push *)send;
    if (verdict->state != PUBLISH_REFUSED) return;
    push->full |= bytes_equal_text(verdict->rule, GUEST_RULE_QUOTA);
    if (push->refused++ > 0) return;
    /* The engine's reasons are for the operator, and may quote the policy. */
    const struct bytes why = verdict->rule.size > 0 ? verdict->rule : verdict->reason;
    size_t size = MIN(why.size, sizeof push->reason - 1);
    while (size > 0 && !pack_utf8_valid(bytes_of(why.data, size))) size--;
    snprintf(push->reason, sizeof push->reason, "%.*s", (int)size, size > 0 ? (const char *)why.data : "");
}

static enum err event_send(struct push *push, struct web_request *request, enum tlp least) {
    static const struct publish_door door = {.told = on_told};
    struct publish_send *send = &push->send;
    const struct bytes body = bytes_of_buf(&request->body);
    SCOPED struct buf self = {};
    enum err err = OK;
    pack_write_str(&self, bytes_of_text(LIST_SELF));
    web_markings_load(&push->answers, request->web);
    send->door = &door;
    send->options =
        (struct intake_options){.format = INTAKE_MISP, .now_ms = clock_wall_ms(), .tlp = least, .answers = &push->answers};
    memcpy(send->options.agency_id, request->web->settings.agency_id, AGENCY_ID_BYTES);
    send->link = link_pool_take(&request->web->links, bytes_of(request->user.proof.bytes, sizeof request->user.proof.bytes));
    const struct ask_publish ask = {.tlp = least, .recipients = {1, bytes_of_buf(&self)}, .exit = POLICY_LIST, .scope.any = true};
    if (publish_send_open(send, &ask)) {
        send->options.list = guest_list(request->guest->told.id);
        err = publish_send_look(send, intake_input_of(&body), body.size);
        if (err == OK) err = publish_send_read(send);
        send->cut |= err != OK;
        (void)publish_send_end(send);
    }
    link_pool_give(send->link);
    if (err == OK && publish_send_failed(send)) err = send->batches.lost != OK ? send->batches.lost : send->batches.end.err;
    return err;
}

static enum MHD_Result taken_answer(struct web_request *request, const uint8_t uuid[static UUID_BYTES], const struct push *push) {
    char text[UUID_CHARS + 1], id[24];
    struct buf body = {};
    struct json_out json = json_out_of(&body);
    uuid_text(text, uuid);
    snprintf(id, sizeof id, "%" PRIu64, get_be64(uuid) >> 16 | 1);
    json_out_object(&json);
    json_out_key(&json, "Event");
    json_out_map(&json, KEY("id", id), KEY("uuid", text));
    if (push && push->refused > 0)
        json_out_keys(&json, KEY("parts_refused", push->refused), KEY("first_refusal", (const char *)push->reason));
    json_out_object_end(&json);
    return guest_answer(request, &body);
}

static enum MHD_Result push_answer(struct web_request *request, const uint8_t uuid[static UUID_BYTES], const struct push *push,
                                   enum err err) {
    const struct publish_counts *counts = &push->send.counts;
    if (err != OK) return guest_failed(request, err == ERR_DENIED ? ERR_BUSY : err);
    if (push->full) return web_error(request, MHD_HTTP_INSUFFICIENT_STORAGE, "This guest has used up its share of the node's disk");
    if (push->refused > 0 && counts->accepted + counts->known == 0)
        return web_error(request, MHD_HTTP_BAD_REQUEST, "The event is refused: %s", push->reason);
    return taken_answer(request, uuid, push);
}

/* An event that some node has written comes back whenever a MISP has changed it. */
static bool is_echo(const struct guest_asked *asked, uint32_t event) {
    const uint32_t creator = guest_member(asked, event, "Orgc");
    return guest_member(asked, creator, "uuid") &&
           misp_select_from_mesh(jsontree_string(&asked->tree, creator, "name"), jsontree_string(&asked->tree, creator, "uuid"));
}

enum MHD_Result guest_push(struct guest_asked *asked) {
    struct web_request *request = asked->request;
    uint8_t uuid[UUID_BYTES];
    const uint32_t event = guest_member(asked, asked->root, "Event") ? event_of(asked, asked->root, uuid) : 0;
    if (event == 0) return web_error(request, MHD_HTTP_BAD_REQUEST, "Send one event, as {\"Event\": {\"uuid\": UUID, ...}}");
    SCOPED struct buf time = {};
    const enum err asking = times_get(request, bytes_of(uuid, sizeof uuid), &time);
    if (asking != OK) return guest_failed(request, asking);
    /* An event that the guest gets from here is an echo too, whichever creator it names now. */
    if (is_echo(asked, event) || get_be64(time.data) == MISP_GUEST_ECHO) return taken_answer(request, uuid, nullptr);
    if (misp_select_number(&asked->tree, event, "protected") != 0)
        return web_error(request, MHD_HTTP_FORBIDDEN,
                         "A protected event is not taken, because this node cannot check its signature");
    const unsigned strictness = misp_select_strictness(&asked->tree, event);
    struct push *push = calloc(1, sizeof *push);
    if (!push) return MHD_NO;
    const enum err err = event_send(push, request, strictness == TLP_NONE || strictness > TLP_RED ? TLP_AMBER : TLP_NONE);
    const enum MHD_Result result = push_answer(request, uuid, push, err);
    publish_send_free(&push->send);
    answers_free(&push->answers);
    free(push);
    return result;
}
