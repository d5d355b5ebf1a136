#include "node/client/publish_events.h"

#include "node/control/requests_publications.h"
#include "node/formats/json/document.h"
#include "node/formats/misp/misp_distribution.h"
#include "node/formats/misp/misp_draft.h"
#include "node/formats/misp/misp_manifest.h"
#include "node/formats/text/advice.h"
#include "node/formats/values/own_list.h"
#include "node/access/guests.h"

#include <stdio.h>
#include <sys/param.h>

#define UUIDS_BYTES_MAX ((size_t)32768 * UUID_BYTES) /* in one request */
#define GONE_IDS_MAX    8192                         /* likewise */

#define OUTDATED ADVISED("attributes of an event that was published in a later state", "; --recall-missing takes the older one")

static void memory_fail(struct publish_send *send) {
    if (!publish_send_failed(send)) send->batches.end = (struct link_end){.err = ERR_MEMORY};
}

/* Of the lists, only the own archive and a guest's have a memory of events: an edition is all of its list. */
static bool remembers(const struct publish_send *send) {
    return !send->unsent && (!list_set(send->options.list) || own_list_is(send->options.list, send->options.agency_id) ||
                             guest_list_is(send->options.list));
}

/* An event that is both kept and shared is remembered twice, so each list turns the UUIDs in its own way. */
static bool uuid_take(uint8_t out[static UUID_BYTES], const struct publish_send *send, struct bytes text) {
    if (!uuid_parse(out, text)) return false;
    list_uuid_turn(out, send->options.list);
    return true;
}

/* Sends `uuids` in as many requests as they need. `told` gets the counts of the first reply, and a first count ends it. */
static bool uuids_send(struct publish_send *send, struct ask_event *ask, const struct buf *uuids, uint64_t *told, size_t count) {
    size_t at = 0;
    send->events.told = true;
    if (uuids->failed) memory_fail(send);
    do {
        ask->uuids = bytes_of(uuids->size > 0 ? uuids->data + at : NULL, MIN(uuids->size - at, UUIDS_BYTES_MAX));
        ask->continued = at > 0;
        if (!publish_batches_ask(&send->batches, QUESTION_OF(PUBLICATION, ask_event, ask), told, at > 0 ? 0 : count)) return false;
        at += ask->uuids.size;
    } while (at < uuids->size && (count == 0 || told[0] == 0));
    return true;
}

static uint64_t seconds_of(struct bytes text) {
    uint64_t value = 0;
    for (size_t i = 0; i < text.size && i < 11 && text.data[i] >= '0' && text.data[i] <= '9'; i++)
        value = value * 10 + (text.data[i] - '0');
    return value;
}

/* False: a later state of the event was published. */
static bool event_tell(struct publish_send *send, const struct misp_event *event, bool draft) {
    struct ask_event ask = {.verb = asked_text("event"),
                            .timestamp = seconds_of(event->timestamp),
                            .source = list_set(send->options.list) ? 0 : send->feed,
                            .draft = draft,
                            .certain = send->certain};
    SCOPED struct buf uuids = {0};
    uint64_t told[2] = {0};
    uint8_t uuid[UUID_BYTES];
    if (!uuid_take(ask.uuid, send, event->uuid)) return true;
    for (size_t i = 0; i < event->attribute_count; i++)
        if (uuid_take(uuid, send, event->attributes[i].uuid)) buf_put_raw(&uuids, uuid, UUID_BYTES);
    for (size_t i = 0; list_set(send->options.list) && i < event->object_count; i++)
        if (uuid_take(uuid, send, event->objects[i].uuid)) buf_put_raw(&uuids, uuid, UUID_BYTES);
    for (size_t at = 0; at < event->reports.size; at += UUID_CHARS)
        if (uuid_take(uuid, send, bytes_of(event->reports.data + at, UUID_CHARS))) buf_put_raw(&uuids, uuid, UUID_BYTES);
    (void)uuids_send(send, &ask, &uuids, told, 2); /* the event's first item finds a failure */
    send->events.repeated = told[1] != 0;
    return told[0] == 0;
}

static bool on_judge(void *context, const struct misp_event *event, char reason[static INTAKE_REASON_BYTES]) {
    struct publish_send *send = context;
    /* What stays with this agency's own nodes reaches no partner. */
    const bool draft = misp_draft_is(event) && !send->drafts && !list_kept(send->options.list);
    if (send->door->event && !send->door->event(send, event, reason)) return false;
    if (remembers(send) && !event_tell(send, event, draft)) {
        send->losses.outdated++;
        left_out_add(&send->account.left, OUTDATED, event->attribute_count);
        return false;
    }
    send->losses.drafts += draft;
    send->losses.internal += misp_distribution_keeps_back(misp_distribution_bar(event->distribution, &(enum tlp){TLP_NONE})) &&
                             !list_kept(send->options.list);
    send->events.draft = !draft ? CONTROL_DRAFT_NONE : send->events.repeated ? CONTROL_DRAFT_REPEATED : CONTROL_DRAFT_CHANGED;
    return true;
}

static bool on_repeated(void *context) { return ((const struct publish_send *)context)->events.repeated; }

static bool gone_tell(struct publish_send *send) {
    const struct ask_ids ask = {asked_text("gone"), {send->events.gone_count, bytes_of_buf(&send->events.gone)}};
    if (send->events.gone.failed) memory_fail(send);
    const bool told = ask.ids.count == 0 || publish_batches_ask(&send->batches, QUESTION_OF(PUBLICATION, ask_ids, &ask), NULL, 0);
    send->events.told |= ask.ids.count > 0;
    send->events.gone_count = 0;
    buf_clear(&send->events.gone);
    return told;
}

static void on_withdraw(void *context, const struct intake_place *place, const char *id) {
    struct publish_send *send = context;
    (void)place;
    send->events.took_back = true;
    if (send->unsent || send->edition) return;
    pack_write_str(&send->events.gone, bytes_of_text(id));
    if (++send->events.gone_count == GONE_IDS_MAX) (void)gone_tell(send);
}

void publish_events_open(struct publish_send *send) {
    send->options.misp_judge = on_judge;
    send->options.misp_repeated = on_repeated;
    send->options.withdraw = on_withdraw;
    send->options.misp_drafts = send->drafts;
}

bool publish_events_draft(struct publish_send *send) {
    const unsigned draft = send->events.draft;
    if (draft == send->events.draft_told) return true;
    if (!publish_send_drain(send)) return false;
    send->events.draft_told = draft;
    return publish_batches_ask(&send->batches, QUESTION(PUBLICATION, ask_verb_number, asked_text("draft"), draft), NULL, 0);
}

void publish_send_listed(struct publish_send *send, const struct misp_manifest *manifest) {
    struct ask_event ask = {.verb = asked_text("listed"), .source = send->feed, .certain = send->certain};
    struct buf uuids = {0};
    uint8_t uuid[UUID_BYTES];
    if (!remembers(send) || list_set(send->options.list)) return; /* an archive keeps the events that a later feed lacks */
    for (size_t i = 0; i < manifest->event_count; i++)
        if (uuid_parse(uuid, bytes_of_text(manifest->events[i].uuid))) buf_put_raw(&uuids, uuid, UUID_BYTES);
    (void)uuids_send(send, &ask, &uuids, NULL, 0);
    buf_free(&uuids);
}

static enum err losses_take(void *context, const struct frame *frame) {
    struct publish_losses *losses = context;
    const struct bytes example = document_string(frame->body, "example");
    losses->withdrawn = document_number(frame->body, "withdrawn");
    losses->events_gone = document_number(frame->body, "events_gone");
    losses->twins = document_number(frame->body, "twins");
    losses->kept = document_number(frame->body, "kept");
    losses->kept_events = document_number(frame->body, "kept_events");
    losses->parts = document_number(frame->body, "parts");
    losses->barred = document_number(frame->body, "barred");
    snprintf(losses->example, sizeof losses->example, "%.*s", (int)MIN(example.size, UUID_CHARS), (const char *)example.data);
    return OK;
}

bool publish_events_settle(struct publish_send *send) {
    const struct link_question question = {ASK(PUBLICATION, ask_verb, asked_text("settle")), .part = losses_take,
                                           .context = &send->losses};
    return gone_tell(send) && (!send->events.told || publish_batches_ask(&send->batches, &question, NULL, 0));
}
