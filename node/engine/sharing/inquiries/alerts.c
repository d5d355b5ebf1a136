#include "gossip/statements/alert.h"

#include "gossip/codec/schema_table.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/exchange/sharing_matters.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/store/keys.h"
#include "node/formats/json/jsonpick.h"
#include "node/engine/base/policy/suspended.h"
#include "node/engine/base/policy/group_word.h"

#include <string.h>

/* Alerts: the author learns which agencies have received an alert, and at which of them a person has seen it. A recipient's node
   confirms receipt automatically. Partners' alerts, and tasks that partners give this agency in a group, are open matters. */

/* The receipt of one agency for one alert. */
struct alert_row {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct alert_receipt receipt;
};
SCHEMA_FOR(alert_row);
SCHEMA(alert_row, IS(1), FIXED(agency_id), PACKED(receipt, alert_receipt));

#define AT(member) DIALOGUE_KEY(alert_row, member)
static const struct dialogue_key keys[] = {AT(receipt.id), AT(receipt.author), AT(agency_id), {0}};

static bool newer(const void *held, const void *row) {
    return ((const struct alert_row *)held)->receipt.seen_ms == 0 && ((const struct alert_row *)row)->receipt.seen_ms != 0;
}

static bool take(struct dialogue_heard *heard, void *row) {
    memcpy(((struct alert_row *)row)->agency_id, heard->agency_id, AGENCY_ID_BYTES);
    return true;
}

static void put(struct engine *engine, struct buf *out, const void *from) {
    const struct alert_row *row = from;
    document_map(out, KEY("agency", AGENCY(engine, row->agency_id)), KEY("alert", row->receipt.id),
                 KEY("received_ms", row->receipt.received_ms), KEY("seen_ms", row->receipt.seen_ms));
}

static const struct dialogue_message messages[] = {{ALERT_RECEIPT_TYPE, alert_receipt_schema,
                                                    .into = offsetof(struct alert_row, receipt),
                                                    .to = offsetof(struct alert_receipt, author), .take = take},
                                                   {0}};

const struct dialogue dialogue_alerts = {
    .kind = ROW_ALERT_RECEIPT,
    .records = alert_rows_of,
    .row = alert_row_schema,
    .keys = keys,
    .newer = newer,
    .messages = messages,
    .asked = {FRAME_ASK_REQUEST, VERB_ALERT_RECEIPTS},
    .list = "receipts",
    .put = put,
};

static struct dialogue_said receipt_said(const struct alert_receipt *receipt, enum tlp tlp) {
    return (struct dialogue_said){
        .type = ALERT_RECEIPT_TYPE, .message = receipt, .to = receipt->author, .tlp = tlp, .over_link = true, .stays_inside = true};
}

static void alert_receive(struct engine *engine, struct store_batch *batch, const uint8_t author[static AGENCY_ID_BYTES],
                          const struct item *item) {
    struct alert_receipt receipt = {.id = item->id, .received_ms = engine_wall_ms(engine)};
    struct dialogue_said said = receipt_said(&receipt, item->tlp);
    memcpy(receipt.author, author, AGENCY_ID_BYTES);
    if (dialogue_say(engine, batch, &said) != OK)
        engine_notice(engine, "the receipt for an alert cannot be sent to %s", engine_agency_name(engine, author));
}

static bool was_seen(const struct engine *engine, const uint8_t author[static AGENCY_ID_BYTES], struct bytes id) {
    struct alert_row row = {.receipt = {.id = id}}, held;
    memcpy(row.receipt.author, author, AGENCY_ID_BYTES);
    memcpy(row.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    return dialogue_find(engine, &dialogue_alerts, &row, &held) != SIZE_MAX && held.receipt.seen_ms != 0;
}

bool alert_receipt_of(const struct engine *engine, struct bytes id, const uint8_t *agency_id, uint64_t *seen_ms) {
    struct alert_row row = {.receipt = {.id = id}}, held;
    memcpy(row.receipt.author, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(row.agency_id, agency_id, AGENCY_ID_BYTES);
    const bool found = dialogue_find(engine, &dialogue_alerts, &row, &held) != SIZE_MAX;
    *seen_ms = found ? held.receipt.seen_ms : 0;
    return found;
}

static void notice_forget(struct engine *engine, struct store_batch *batch, uint64_t cursor);

/* Deletes the receipts of a withdrawn alert. */
void alert_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct alert_row row = {.receipt = {.id = object->item->id}}, held;
    memcpy(row.receipt.author, object->author, AGENCY_ID_BYTES);
    if (!bytes_equal_text(object->item->type, ALERT_TYPE)) return;
    notice_forget(engine, batch, object->cursor);
    for (size_t at = 0; (at = dialogue_next(engine, &dialogue_alerts, at, &row, 2, &held)) != SIZE_MAX;)
        records_drop(alert_rows_of(engine), batch, at);
}

/* Records that a person has seen the alert. Answers {alert, author, seen_ms}. */
enum err alert_seen(struct engine *engine, struct client *client, const struct frame *frame) {
    struct object_view view;
    const struct bytes id = ((const struct ask_numbered *)frame->record)->id;
    struct alert_row row = {.receipt = {.id = id}}, held = {0};
    enum err err = exchange_object(engine, client, id, bytes_of(NULL, 0), &view);
    if (err != OK) return err;
    if (!bytes_equal_text(view.item.type, ALERT_TYPE)) return server_refuse_as(client, ERR_DENIED, "alert.not-one", WITH(id, id));
    const bool own = memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0;
    memcpy(row.receipt.author, view.author, AGENCY_ID_BYTES);
    memcpy(row.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    size_t at = dialogue_find(engine, &dialogue_alerts, &row, &held);
    row.receipt.received_ms = view.head.arrived_ms;
    row.receipt.seen_ms = at != SIZE_MAX && held.receipt.seen_ms ? held.receipt.seen_ms : engine_wall_ms(engine);
    if (!own && (at == SIZE_MAX || held.receipt.seen_ms == 0)) {
        struct store_batch *batch = store_batch_new(engine->store);
        struct dialogue_said said = receipt_said(&row.receipt, view.item.tlp);
        err = dialogue_say(engine, batch, &said);
        if (err == OK) err = dialogue_keep(engine, batch, &dialogue_alerts, at, engine->agency_id, &row);
        err = dialogue_done(engine, client, batch, err, "the author was not notified");
        if (err != OK) return err;
    }
    return reply(client, frame, KEY("alert", id), KEY("author", AGENCY(engine, row.receipt.author)),
                 KEY("seen_ms", own ? 0 : row.receipt.seen_ms));
}

/* --- an index of the objects that are alerts, so that no search is needed --- */

/* The law obliges a team to read a notice of an incident, so neither limit holds for one that nobody has seen. */
#define ALERT_EACH_MAX 16 /* most alerts that are recorded per agency; the newest are kept */
#define ALERT_READ_MAX 64 /* most alerts that are read from the store when the open matters are listed */

struct alert_noted {
    uint64_t cursor;
    bool urgent;
    struct bytes notice; /* its id, if it is a notice */
};
SCHEMA_FOR(alert_noted);
SCHEMA_EITHER(alert_noted, 2, nullptr, UINT(cursor), BOOL(urgent), STR(notice, 0, ITEM_ID_BYTES_MAX));

enum err alerts_load(struct engine *engine) {
    struct records *noted = noted_alert_rows_of(engine);
    noted->each_max = RECORDS_EACH_MAX;
    noted->max = RECORDS_MAX;
    return records_load(noted, engine->store, ROW_ALERT, engine->agency_id);
}

static bool urgent(struct bytes text) {
    return jsonpick_true(text, "urgent") || jsonpick_has(text, "alert_kind", "imminent-threat");
}

/* Is the item a task for this agency, or does it set the time at which a whole group acts together? */
static bool task_for_us(const struct engine *engine, const struct item *item) {
    char own_id[2 * AGENCY_ID_BYTES + 1];
    if (!bytes_equal_text(item->type, TASK_TYPE)) return false;
    hex_encode(own_id, bytes_of(engine->agency_id, AGENCY_ID_BYTES));
    return jsonpick_has(item->text, "for_id", own_id) || jsonpick_exists(item->text, "action_at");
}

/* This agency reported a task as done, so the task is no open matter any more. */
static void task_done(struct engine *engine, struct store_batch *batch, const struct item *report) {
    struct records *records = noted_alert_rows_of(engine);
    struct alert_noted noted;
    struct object_view view;
    uint8_t room[128];
    const struct bytes id = jsonpick_string(report->text, "task", room, sizeof room);
    for (size_t i = records->count; id.size > 0 && i-- > 0;)
        if (alert_noted_read(&noted, records_at(records, i)) && object_view_at(engine, &view, noted.cursor) == OK &&
            bytes_equal(view.item.id, id))
            records_drop(records, batch, i);
}

/* Drops the agency's notices that were seen, and its other alerts but the newest `kept`. */
static void noted_trim(struct engine *engine, struct store_batch *batch, const uint8_t *agency_id, size_t kept) {
    struct records *records = noted_alert_rows_of(engine);
    struct alert_noted noted;
    for (size_t i = records->count, others = 0; i-- > 0;)
        if (memcmp(records->rows[i].agency_id, agency_id, AGENCY_ID_BYTES) == 0 && alert_noted_read(&noted, records_at(records, i)))
            records->rows[i].gone = noted.notice.size > 0 ? was_seen(engine, agency_id, noted.notice) : ++others > kept;
    records_sweep(records, batch);
}

static void notice_forget(struct engine *engine, struct store_batch *batch, uint64_t cursor) {
    struct records *records = noted_alert_rows_of(engine);
    struct alert_noted noted;
    for (size_t i = records->count; i-- > 0;)
        if (alert_noted_read(&noted, records_at(records, i)) && noted.cursor == cursor && noted.notice.size > 0)
            records_drop(records, batch, i);
}

void alert_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct page_head *page = object->head;
    const struct item *item = object->item;
    const bool alert = bytes_equal_text(item->type, ALERT_TYPE);
    const bool own = memcmp(page->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (own && bytes_equal_text(item->type, TASK_TYPE)) task_done(engine, batch, item);
    if (own || (!alert && !task_for_us(engine, item))) return;
    const bool notice = alert && jsonpick_true(item->text, ALERT_NOTICE_KEY);
    const struct alert_noted noted = {object->cursor, urgent(item->text), notice ? item->id : (struct bytes){}};
    const struct records_cause cause = {page->agency_id, nullptr, nullptr};
    noted_trim(engine, batch, page->agency_id, ALERT_EACH_MAX - !notice);
    exchange_kept(engine, page->agency_id,
                  records_keep(noted_alert_rows_of(engine), batch, SIZE_MAX, alert_noted_schema(), &noted, &cause));
    if (alert) alert_receive(engine, batch, page->agency_id, item);
}

/* --- alerts as open matters --- */

/* Reports an open matter for an alert. The alert's text is read only when the matter is shown, and the policy is checked then. */
static void alert_tell(struct engine *engine, const struct matter_visitor *visitor, const struct object_view *view, bool presses) {
    struct matter matter = {
        .source = object_secrecy(engine, view), .urgent = presses, .once = true, .since_ms = view->head.arrived_ms};
    struct bytes id = view->item.id;
    matter.text_cursor = view->cursor;
    memcpy(matter.agency_id, view->author, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_ALERT, "%llu", (unsigned long long)view->cursor);
    matter_cause(&matter, presses ? "alert.urgent" : "alert.unseen", "%s sent an%s alert that nobody here has seen",
                 engine_agency_name(engine, view->author), presses ? " urgent" : "");
    uint8_t room[32];
    const struct bytes kind = jsonpick_string(view->item.text, "alert_kind", room, sizeof room);
    uint64_t number = 1;
    while (alert_kind_name(number) && !bytes_equal_text(kind, alert_kind_name(number))) number++;
    matter_value(&matter, "%s", alert_kind_name(number) ? alert_kind_name(number) : "warning");
    if (matter_word_good(id) && id.size < 100)
        matter_command(&matter, "comity alert show %.*s", (int)id.size, (const char *)id.data);
    else
        matter_command(&matter, "comity alert list");
    matter_subject(&matter, ABOUT_ALERT, id, CAN(MARK_SEEN));
    if (bytes_equal_text(view->item.type, TASK_TYPE)) {
        const struct group_known *group = groups_find(engine, matter.source.group_id);
        matter_cause(&matter, "alert.task", "%s has set a task or a joint action for this agency in the group %s",
                     engine_agency_name(engine, view->author), group ? group_name(group) : "that it belongs to");
        matter_command(&matter, "comity group %s %s", group ? "plan" : "list", group ? GROUP_WORD(engine, group) : "");
        matter_subject(&matter, ABOUT_TASKS, bytes_of_text(group ? GROUP_WORD(engine, group) : ""), 0);
    }
    const char *standing = partner_shunned(engine, view->author);
    if (standing) {
        matter.urgent = false;
        matter_cause(&matter, "alert.shunned", "%s, which is %s, sent an alert or a task: do not act on it unchecked",
                     engine_agency_name(engine, view->author), standing);
    }
    visitor->visit(visitor->context, &matter);
}

/* A later version has a matter of its own, perhaps for fewer readers. Finding that out reads other pages. */
static bool current_at(struct engine *engine, struct object_view *view, uint64_t cursor) {
    return object_view_at(engine, view, cursor) == OK && !versions_superseded(engine, view) &&
           object_view_at(engine, view, cursor) == OK;
}

void alert_matters(struct engine *engine, const struct matter_visitor *visitor) {
    struct object_view view;
    const struct records *records = noted_alert_rows_of(engine);
    struct alert_noted noted;
    for (size_t i = records->count, others = 0; i-- > 0;) {
        if (!alert_noted_read(&noted, records_at(records, i))) continue;
        if (noted.notice.size > 0 ? was_seen(engine, records->rows[i].agency_id, noted.notice) : ++others > ALERT_READ_MAX)
            continue;
        if (current_at(engine, &view, noted.cursor) && !was_seen(engine, view.author, view.item.id))
            alert_tell(engine, visitor, &view, noted.urgent);
    }
}
