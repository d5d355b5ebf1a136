/* Notifications as wholes: "notify list", the sender's table in "notify status", and the recipient's matter. */
#include "node/control/matter.h"
#include "node/control/requests_notify.h"
#include "node/engine/exchange/reply.h"
#include "node/engine/notify/finding_sight.h"
#include "node/engine/policy/principals.h"
#include "node/engine/policy/suspended.h"
#include "node/engine/notify/notify_run.h"
#include "node/engine/objects/register.h"
#include "node/engine/ownlog/node_levels.h"
#include "node/engine/policy/group_word.h"
#include "node/engine/policy/secrecy_of.h"
#include "node/engine/runtime/commonplace.h"
#include "node/engine/runtime/request_answers.h"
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
    struct buf all = {0};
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
    buf_free(&all);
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

/* --- the matter --- */

static bool has_constituents(const struct engine *engine) {
    const struct tokens *tokens = principals_token_list(engine);
    for (size_t i = 0; tokens && i < tokens->count; i++)
        if (tokens->items[i].about.size > 0) return true;
    return false;
}

static void doubt_tell(struct engine *engine, struct matter *matter, const struct notification *notification) {
    const enum finding_doubt doubt = finding_doubt_of(engine, notification->author, secrecy_group(&notification->least));
    const struct group_known *group = groups_find(engine, notification->least.group_id);
    const char *name = engine_agency_name(engine, notification->author);
    if (doubt == FINDINGS_SHUNNED)
        matter_cause(
            matter, "findings.shunned",
            "%s, which is %s, has reported affected hosts or accounts: no constituent gets them. Do not act on them unchecked",
            name, partner_shunned(engine, notification->author));
    if (doubt == FINDINGS_UNJOINED && group && has_constituents(engine))
        matter_cause(matter, "findings.unjoined",
                     "%s has reported affected hosts or accounts in the group %s: no constituent gets them until this agency joins "
                     "it (`comity group join`)",
                     name, group_name(group));
}

/* It has only a count, so a hook may tell of it although it gets no findings. */
static void matter_tell(struct engine *engine, const struct matter_visitor *visitor, const struct notification *notification,
                        const struct object_view *first) {
    struct matter matter = {
        .source = secrecy_of_marks(engine, &first->item, first->author), .once = true, .since_ms = notification->arrived_ms};
    char id[REGISTER_ID_CHARS + 1];
    register_id_text(id, notification->number);
    secrecy_join(&matter.source, notification->least);
    memcpy(matter.agency_id, notification->author, AGENCY_ID_BYTES);
    matter_id(&matter, MATTER_FINDINGS, "%016llx", (unsigned long long)notification->key);
    matter_cause(&matter, "findings.open", "%s has reported affected hosts or accounts: %llu of %llu are open",
                 engine_agency_name(engine, notification->author), (unsigned long long)open_count(notification->own),
                 (unsigned long long)notification->own.rows);
    matter_command(&matter, "comity notify rows %s", id);
    doubt_tell(engine, &matter, notification);
    matter_subject(&matter, ABOUT_NOTIFICATION, bytes_of_text(id), 0);
    visitor->visit(visitor->context, &matter);
}

void notifications_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct hashtable *table = &notifications_of(engine)->table;
    struct object_view view;
    struct sight sight;
    if (table->count == 0) return;
    sight_open(&sight, engine, POLICY_LOCAL, SIGHT_ALL_LABELS, NULL);
    for (const struct notification *each = NULL; (each = hashtable_each(table, each));)
        if (open_count(each->own) > 0 && !agency_is_own(engine, each->author) && object_view_at(engine, &view, each->first) == OK &&
            sight_allows(&sight, &view))
            matter_tell(engine, visitor, each, &view);
}
