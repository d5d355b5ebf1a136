/* Notifications as wholes: "notify list", and the sender's table in "notify status". */
#include "node/apps/victims/requests.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/apps/victims/engine/notify/finding_sight.h"
#include "node/engine/base/policy/suspended.h"
#include "node/apps/victims/engine/notify/notify_run.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/ownlog/node_levels.h"
#include "node/engine/base/policy/group_word.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/answer.h"
#include "node/formats/json/jsonpick.h"

#include <stdlib.h>

#define LISTED_MAX 300 /* in one page */

static uint64_t open_count(struct finding_counts counts) { return counts.rows - counts.handled - counts.not_ours; }

/* `members` may be null. */
static void notification_put(struct buf *out, struct engine *engine, const struct notification *notification,
                             const struct item *first, struct document_rows *members) {
    const struct group_known *group = groups_find(engine, notification->least.group_id);
    const struct finding_counts counts = notification->all;
    struct document_rows types = {0};
    uint8_t room[FINDING_TEXT_BYTES_MAX];
    char id[REGISTER_ID_CHARS + 1];
    const char *standing = partner_shunned(engine, notification->author);
    register_id_text(id, notification->number);
    for (size_t i = 0; finding_types[i].name; i++) {
        if (!(notification->types >> i & 1)) continue;
        pack_write_str(&types.values, bytes_of_text(finding_types[i].name));
        types.count++;
    }
    document_map(out, KEY("id", id), KEY("agency", AGENCY(engine, notification->author)),
                 KEY("own", agency_is_own(engine, notification->author)), KEY("group", group ? GROUP_WORD(engine, group) : ""),
                 KEY("text", jsonpick_string(first->text, "description", room, sizeof room)), KEY("types", &types),
                 KEY("tlp", tlp_name(notification->least.tlp)), KEY("time_ms", notification->arrived_ms),
                 KEY("until_ms", notification->until_ms), KEY("rows", counts.rows), KEY("handled", counts.handled),
                 KEY("not_ours", counts.not_ours), KEY("open", open_count(counts)), KEY_IF(members, KEY("members", members)),
                 KEY_IF(standing, KEY("standing", standing ? standing : "")));
    buf_free(&types.values);
}

static int newest_first(const void *a, const void *b) {
    const struct notification *x = a, *y = b;
    return (x->first < y->first) - (x->first > y->first);
}

enum err notifications_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_verb_number *ask = frame->record;
    const struct hashtable *table = &notifications_of(engine)->table;
    struct finding_sight sight;
    struct object_view view;
    struct document_rows rows = {0};
    SCOPED struct buf all = {0};
    uint64_t last = 0;
    bool more = false;
    enum err err = finding_sight_open(&sight, engine, client, true);
    if (err == OK) err = notifications_count(engine);
    if (err != OK) return err;
    for (const struct notification *each = NULL; (each = hashtable_each(table, each));)
        if (ask->number == 0 || each->first < ask->number) buf_put_raw(&all, each, sizeof *each);
    const struct notification *list = (const struct notification *)(void *)all.data;
    const size_t count = all.size / sizeof *list;
    if (count > 1) qsort(all.data, count, sizeof *list, newest_first);
    for (size_t i = 0; i < count; i++) {
        if (!finding_sight_notification(&sight, &list[i], &view)) continue;
        more = rows.count == LISTED_MAX;
        if (more) break;
        notification_put(&rows.values, engine, &list[i], &view.item, NULL);
        rows.count++;
        last = list[i].first;
    }
    rows.values.failed |= all.failed;
    err = reply(client, frame, KEY("cursor", more ? last : 0), KEY("more", more), KEY("notifications", &rows));
    buf_free(&rows.values);
    return err;
}

static void member_put(struct document_rows *rows, struct engine *engine, const struct member_counts *member) {
    const struct finding_counts counts = member->counts;
    document_row(rows, KEY("agency", AGENCY(engine, member->agency_id)), KEY("sent", counts.rows), KEY("received", counts.received),
                 KEY("handled", counts.handled), KEY("not_ours", counts.not_ours), KEY("silent", open_count(counts)),
                 KEY("earlier_release", (bool)(counts.received == 0 && agency_is_basic(engine, member->agency_id))));
}

enum err notifications_ask_status(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_notify_status *ask = frame->record;
    struct finding_sight sight;
    struct object_view view;
    struct document_rows rows = {0};
    struct buf members = {0}, document = {0};
    enum err err = finding_sight_open(&sight, engine, client, true);
    if (err == OK) err = notifications_count(engine);
    const struct notification *notification = err == OK ? finding_sight_named(&sight, client, ask->id, ask->from, &err) : NULL;
    if (!notification) return err;
    err = notification_members(engine, notification, &members);
    for (size_t at = 0; err == OK && at < members.size; at += sizeof(struct member_counts))
        member_put(&rows, engine, (const struct member_counts *)(void *)(members.data + at));
    if (err == OK) err = object_view_at(engine, &view, notification->first);
    if (err == OK) notification_put(&document, engine, notification, &view.item, &rows);
    buf_free(&rows.values);
    buf_free(&members);
    return err == OK ? server_document(client, frame->tag, &document) : err;
}
