/* The recipient's side of corrections.h. */
#include "node/engine/sharing/passing/corrections.h"

#include "gossip/codec/schema_table.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/blocking/egress.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/sharing/passing/corrected.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/passing/passing.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/passing/reshare.h"
#include "node/formats/stix/about.h"
#include "node/formats/stix/correction.h"
#include "node/formats/stix/mending.h"
#include "node/store/keys.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/base/policy/groups.h"

#include <stdlib.h>
#include <sys/param.h>

#define CHANGES_SHOWN_MAX 64
#define VALUE_SHOWN_BYTES 2048

SCHEMA(correction_row, IS(1), UINT(kind, CORRECTION_ARRIVED, CORRECTION_LEFT), UINT(cursor), UINT(since_ms), FIXED(author),
       FIXED(reader), STR(id, 1, ITEM_ID_BYTES_MAX), RECORD(secrecy, secrecy), BOOL(corrected), BOOL(permitted), BOOL(taken_back));

static bool row_at(const struct engine *engine, size_t index, struct correction_row *out) {
    return correction_row_read(out, records_at(&corrections_of(engine)->rows, index));
}

/* Selects the rows that may be dropped when a partner has too many: its corrections that nobody has read, of which the oldest
   goes. */
static bool is_unread(const void *context, struct bytes value) {
    struct correction_row row;
    (void)context;
    return correction_row_read(&row, value) && row.kind == CORRECTION_UNREAD;
}

static void row_keep(struct engine *engine, struct store_batch *batch, size_t index, const uint8_t *cause_id,
                     const struct correction_row *row) {
    const struct records_cause cause = {cause_id, is_unread, NULL};
    exchange_kept(engine, cause_id,
                  records_keep(&corrections_of(engine)->rows, batch, index, correction_row_schema(), row, &cause));
}

static size_t row_find(const struct engine *engine, const struct correction_row *like, struct correction_row *out) {
    for (size_t i = 0; i < corrections_of(engine)->rows.count; i++)
        if (row_at(engine, i, out) && out->kind == like->kind && bytes_equal(out->id, like->id) &&
            memcmp(out->author, like->author, AGENCY_ID_BYTES) == 0 && memcmp(out->reader, like->reader, AGENCY_ID_BYTES) == 0)
            return i;
    return SIZE_MAX;
}

static bool corrects_personal_data(const struct item *item) {
    struct marks marks;
    return item->marks.size > 0 && marks_decode(&marks, item->marks) == OK && (marks.personal || marks.police) &&
           correction_is(item->text);
}

/* --- arrivals --- */

/* A restored node does not know yet what the lost one had passed on. */
static bool may_concern(struct engine *engine, const struct item *item) {
    return corrects_personal_data(item) || reshare_any(engine, item->id) || (engine->unbriefed && correction_is(item->text));
}

void corrections_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct corrections *corrections = corrections_of(engine);
    const struct item *item = object->item;
    struct share_facts facts;
    struct item original;
    const bool shared = bytes_equal_text(item->type, SHARE_TYPE);
    if (corrections->rows.count > 0 && (shared || bytes_equal_text(item->type, PERMIT_GRANT_TYPE))) corrections->due_ms = 0;
    const bool own = memcmp(object->head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    if (own && !shared) return;
    if (shared && share_read(&facts, &original, item->text) == OK) item = &original;
    if (statement_is(item->type)) return;
    if (own ? reshare_admitted(engine, engine->agency_id, item) : !may_concern(engine, item)) return;
    const struct correction_row row = {
        .kind = CORRECTION_ARRIVED, .cursor = object->cursor, .since_ms = object->head->arrived_ms, .id = item->id};
    row_keep(engine, batch, SIZE_MAX, object->head->agency_id, &row);
    corrections->due_ms = 0;
}

void corrections_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct correction_row row;
    struct records *rows = &corrections_of(engine)->rows;
    const bool own = memcmp(object->head->agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0;
    /* An own share has ended, so its reader may no longer be behind. */
    if (own && memcmp(object->author, engine->agency_id, AGENCY_ID_BYTES) != 0) corrections_of(engine)->due_ms = 0;
    for (size_t i = rows->count; i-- > 0;) {
        if (rows->rows[i].mark == 0 && row_at(engine, i, &row)) rows->rows[i].mark = row.cursor;
        if (rows->rows[i].mark == object->cursor) records_drop(rows, batch, i);
    }
}

/* Adds the row, or replaces the one for an earlier version. */
static void row_renew(struct engine *engine, struct store_batch *batch, const uint8_t *cause_id, struct correction_row row) {
    struct correction_row held;
    const size_t at = row_find(engine, &row, &held);
    if (at != SIZE_MAX) {
        row.corrected |= held.corrected;
        row.taken_back = held.taken_back;
        records_drop(&corrections_of(engine)->rows, batch, at);
    }
    row_keep(engine, batch, SIZE_MAX, cause_id, &row);
}

static bool same_group(const struct secrecy *one, const struct secrecy *other) {
    return one->any_group == other->any_group && bytes_equal(secrecy_group(one), secrecy_group(other));
}

/* The admin of a hidden group passes on every version within the group, as long as it knows that its author is a member. */
static bool passed_on_anyway(const struct engine *engine, const struct object_view *view) {
    struct marks marks;
    if (marks_decode(&marks, view->item.marks) != OK || !groups_passes(engine, marks.group, engine->agency_id)) return false;
    return !group_unconfirmed(groups_find(engine, marks.group.data), engine_wall_ms(engine)) &&
           !groups_shut_out(engine, marks.group, view->author, UINT64_MAX);
}

/* Turns a version that has arrived into what is to be done about it. `again`: it has been looked at before. */
static void version_look(struct engine *engine, struct store_batch *batch, struct correction_row row, bool again) {
    struct object_view view;
    SCOPED struct buf readers = {0};
    uint8_t sender[AGENCY_ID_BYTES];
    if (object_view_at(engine, &view, row.cursor) != OK || memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0) return;
    memcpy(row.author, view.author, AGENCY_ID_BYTES);
    memcpy(sender, view.head.agency_id, AGENCY_ID_BYTES);
    row.secrecy = object_secrecy(engine, &view);
    row.corrected = correction_is(view.item.text);
    const uint64_t modified_ms = view.item.modified_ms;
    const bool unread = corrects_personal_data(&view.item), passes = passed_on_anyway(engine, &view);
    if (versions_superseded(engine, &view) && !row.corrected) return;
    row.kind = CORRECTION_UNREAD;
    if (unread && !again) row_renew(engine, batch, sender, row);
    reshare_outdated(engine, row.author, row.id, modified_ms, false, &readers);
    const size_t own = readers.size;
    /* The node that passed it on may be off or lost. */
    if (row.corrected) reshare_outdated(engine, row.author, row.id, modified_ms, true, &readers);
    const struct secrecy secrecy = row.secrecy;
    row.kind = CORRECTION_ONWARD;
    for (size_t at = 0; at < readers.size; at += AGENCY_ID_BYTES) {
        if (at == own) row.since_ms += CORRECTION_WAIT_MS;
        memcpy(row.reader, readers.data + at, AGENCY_ID_BYTES);
        row.secrecy = reshare_of_reader(engine, row.author, row.id, row.reader).secrecy;
        if (passes && same_group(&row.secrecy, &secrecy)) continue;
        secrecy_join(&row.secrecy, secrecy);
        row_renew(engine, batch, engine->agency_id, row);
    }
}

/* While an own share waited to be written, later versions may have come, or its source may have gone. */
static void arrival_look(struct engine *engine, struct store_batch *batch, struct correction_row row) {
    const struct stored_versions stored = stored_versions(engine, row.id);
    const struct stored_version *share = stored.list;
    while (share < stored.list + stored.count && share->cursor != row.cursor) share++;
    if (share == stored.list + stored.count || !agency_node_find(gossip_agency(engine->gossip, 0), share->node_id)) {
        version_look(engine, batch, row, false);
        return;
    }
    const struct stored_version own = *share;
    SCOPED struct buf later = {0};
    bool sourced = memcmp(own.node_id, engine->node_id, NODE_ID_BYTES) != 0;
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count; each++) {
        if (memcmp(each->author, own.author, AGENCY_ID_BYTES) != 0 || memcmp(each->node_id, own.node_id, NODE_ID_BYTES) == 0)
            continue;
        sourced |= each->version.modified_ms == own.version.modified_ms;
        if (each->version.modified_ms > own.version.modified_ms && each->cursor < own.cursor) buf_put_u64(&later, each->cursor);
    }
    if (later.failed) engine_fail(engine, "out of memory for a correction");
    for (size_t at = 0; at < later.size; at += 8) {
        row.cursor = get_be64(later.data + at);
        version_look(engine, batch, row, true);
    }
    if (!sourced) reshare_take_back(engine, batch, own.author, row.id, own.version.modified_ms + 1, NULL);
}

/* --- passing corrections on --- */

/* Is the version that the reader got older than the corrected one (corrected.h)? Views end. */
static bool changed_since(struct engine *engine, const struct correction_row *row, uint64_t since_ms) {
    struct corrected corrected;
    corrected_find(engine, stored_versions(engine, row->id), row->author, NULL, UINT64_MAX, &corrected);
    return corrected.modified_ms > since_ms;
}

/* Does this version go to the reader by itself? Only as the correction of what the reader was given, and in the same group:
   anything else may be meant for fewer readers. After that was taken back, it needs the author's permission. */
static bool follows_to(struct engine *engine, const struct correction_row *row, const struct object_view *view) {
    struct marks marks;
    const struct secrecy secrecy = object_secrecy(engine, view);
    if (!row->corrected || !correction_is(view->item.text) || !same_group(&row->secrecy, &secrecy)) return false;
    return !row->taken_back || (marks_decode(&marks, view->item.marks) == OK && share_needs_permission(view->item.tlp, &marks));
}

/* For an agency to which this node passed an object on: if that version was corrected, passes the correction on, or recalls the
   wrong one if that is still impossible after CORRECTION_WAIT_MS. True: nothing is left to do. */
static bool onward_look(struct engine *engine, struct store_batch *batch, struct correction_row *row) {
    struct corrections *corrections = corrections_of(engine);
    struct object_view view;
    const uint64_t now_ms = engine_wall_ms(engine), until_ms = row->since_ms + CORRECTION_WAIT_MS;
    const struct reshared passed = reshare_of_reader(engine, row->author, row->id, row->reader);
    const bool changed = passed.exists && changed_since(engine, row, passed.modified_ms);
    if (object_view_newest(engine, &view, row->id, row->author) != OK) return true;
    const uint64_t modified_ms = view.item.modified_ms;
    if (passed.exists && passed.modified_ms >= modified_ms) return true;
    const bool follows = !changed && follows_to(engine, row, &view);
    const bool early = now_ms < row->since_ms;
    struct sharing sharing = {0};
    const enum err err = sharing_once(&sharing, engine, follows && !early ? batch : NULL, &view, row->reader);
    if (err == ERR_EXISTS || (err == OK && follows && !early)) return true;
    row->permitted = !sharing.askable;
    if (!row->corrected) return !passed.exists;
    if (row->taken_back) return false;
    if (now_ms < until_ms) {
        corrections->due_ms = MIN(corrections->due_ms, engine_monotonic_ms(engine) + (early ? row->since_ms : until_ms) - now_ms);
        return false;
    }
    reshare_take_back(engine, batch, row->author, row->id, modified_ms, row->reader);
    row->taken_back = true;
    return false;
}

static void rows_look(struct engine *engine, struct store_batch *batch) {
    struct records *rows = &corrections_of(engine)->rows;
    struct correction_row row;
    uint8_t id[ITEM_ID_BYTES_MAX];
    for (size_t i = 0; i < rows->count;) {
        if (!row_at(engine, i, &row) || row.kind == CORRECTION_UNREAD || row.kind == CORRECTION_LEFT) {
            i++;
            continue;
        }
        row.id = bytes_of(memcpy(id, row.id.data, row.id.size), row.id.size);
        const struct correction_row before = row;
        if (!stored_readable(engine, row.id)) {
            corrections_of(engine)->due_ms = MIN(corrections_of(engine)->due_ms, engine_monotonic_ms(engine) + STORED_RETRY_MS);
            i++;
        } else if (row.kind == CORRECTION_ARRIVED) {
            const uint64_t number = rows->rows[i].number;
            records_drop(rows, batch, i);
            arrival_look(engine, batch, row);
            /* handling the arrival may have dropped earlier rows, so the index is moved back */
            while (i > 0 && (i > rows->count || rows->rows[i - 1].number > number)) i--;
        } else if (onward_look(engine, batch, &row)) {
            records_drop(rows, batch, i);
        } else {
            if (row.permitted != before.permitted || row.taken_back != before.taken_back)
                row_keep(engine, batch, i, row.author, &row);
            i++;
        }
    }
}

void corrections_work(struct engine *engine) {
    struct corrections *corrections = corrections_of(engine);
    if (corrections->rows.count == 0 || engine->unbriefed) return;
    if (corrections->facts == engine->facts_changes && engine_monotonic_ms(engine) < corrections->due_ms) {
        engine_wake_at(engine, corrections->due_ms);
        return;
    }
    engine_settle(engine); /* the versions and permissions that have arrived must be readable */
    struct store_batch *batch = store_batch_new(engine->store);
    corrections->facts = engine->facts_changes;
    corrections->due_ms = UINT64_MAX;
    rows_look(engine, batch);
    store_commit(engine->store, batch, 0);
    engine_wake_at(engine, corrections->due_ms);
}

enum err corrections_load(struct engine *engine) {
    return records_load(&corrections_of(engine)->rows, engine->store, ROW_CORRECTION, engine->agency_id);
}

void corrections_free(struct engine *engine) { records_free(&corrections_of(engine)->rows); }

/* --- what an own correction leaves behind --- */

struct leaving {
    struct engine *engine;
    struct store_batch *batch;
    const struct mending *mending;
};

static void left_under(void *context, struct bytes term) {
    const struct leaving *leaving = context;
    struct engine *engine = leaving->engine;
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .past_damage = true};
    struct object_view view;
    uint8_t room[ITEM_VALUE_BYTES_MAX];
    walk_find(&walk, (struct observable){OBSERVABLE_TEXT, term});
    while (walk_next(&walk, &view)) {
        struct correction_row row = {
            .kind = CORRECTION_LEFT, .cursor = view.cursor, .since_ms = engine_wall_ms(engine), .id = view.item.id};
        if (memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) != 0 || view.item.revoked) continue;
        if (!mending_needed(leaving->mending, about_text(&view.item, room))) continue;
        row.secrecy = object_secrecy(engine, &view);
        row_renew(engine, leaving->batch, engine->agency_id, row);
    }
    walk_leave(&walk);
}

static void left_about(void *leaving, const struct particular *particular) {
    about_particular_terms(particular, left_under, leaving);
}

static void left_with(void *context, const struct mending *mending) {
    ((struct leaving *)context)->mending = mending;
    (void)!particulars_of_text(mending->wrong, left_about, context);
}

void corrections_left_behind(struct engine *engine, const struct item *before, const struct item *after) {
    struct leaving leaving = {engine, store_batch_new(engine->store), NULL};
    if (!mendings_of(before, after, left_with, &leaving)) engine_fail(engine, "out of memory for a correction");
    store_commit(engine->store, leaving.batch, 0);
}

/* --- matters --- */

/* False: the object has been corrected or has ended since. */
static bool left_words(struct engine *engine, struct matter *matter, const struct correction_row *row) {
    struct object_view view;
    matter->urgent = true;
    matter_cause(matter, "correction.left",
                 "an alert or task of this agency is still about data that were corrected in the person's record: correct it too, "
                 "or recall it");
    matter_command(matter, "comity get %.*s", (int)row->id.size, (const char *)row->id.data);
    const enum err err = object_view_at(engine, &view, row->cursor);
    return err == OK ? !versions_superseded(engine, &view) : err != ERR_REVOKED && err != ERR_NOT_FOUND;
}

/* False: the object has ended, and with it what was passed on. */
static bool onward_words(struct engine *engine, struct matter *matter, const struct correction_row *row) {
    const char *author = AGENCY(engine, row->author), *reader = AGENCY(engine, row->reader);
    struct object_view view;
    struct sharing sharing = {0};
    const enum err err = object_view_newest(engine, &view, row->id, row->author);
    const bool can_go = err == OK && sharing_begin(&sharing, engine, &view) == OK && engine_agency(engine, row->reader) &&
                        sharing_permissible(&sharing, engine, row->reader, &sharing.verdict);
    sharing_free(&sharing);
    if (row->taken_back && reshare_taking_back(engine, row->author, row->id))
        matter_cause(matter, "correction.waits",
                     "%s has corrected an object that this agency passed on to %s. The correction could not follow, and the wrong "
                     "version may stay there until the node that passed it on is back or revoked",
                     author, reader);
    else if (row->taken_back)
        matter_cause(matter, "correction.recalled",
                     "%s has corrected an object that this agency passed on to %s. The correction could not follow, so the wrong "
                     "version was recalled there",
                     author, reader);
    else
        matter_cause(matter, "correction.changed",
                     "%s has changed an object that this agency passed on to %s, which still has the earlier version", author,
                     reader);
    matter_command(matter, "comity %s %.*s --to %s --from %s", row->permitted ? "share" : "permission ask", (int)row->id.size,
                   (const char *)row->id.data, reader, author);
    if (!can_go) matter_command(matter, "comity matter acknowledge %s", matter->id);
    return err != ERR_NOT_FOUND;
}

/* What was copied from wrong personal data stays wrong when the correction has been recalled, or replaced by other data. */
static bool can_be_shown(struct engine *engine, const struct correction_row *row) {
    const struct stored_versions stored = stored_versions(engine, row->id);
    struct object_view view;
    for (size_t i = stored.count; i-- > 0;)
        if (memcmp(stored.list[i].author, row->author, AGENCY_ID_BYTES) == 0 &&
            object_view_at(engine, &view, stored.list[i].cursor) == OK && correction_made_ms(view.item.text) != 0)
            return true;
    return false;
}

void corrections_matters(struct engine *engine, const struct matter_visitor *visitor) {
    const struct records *rows = &corrections_of(engine)->rows;
    struct correction_row row;
    for (size_t i = 0; i < rows->count; i++) {
        if (!row_at(engine, i, &row) || row.kind == CORRECTION_ARRIVED) continue;
        if (row.kind == CORRECTION_ONWARD && row.corrected && !row.taken_back) continue;
        struct matter matter = {.source = row.secrecy, .since_ms = row.since_ms, .once = true};
        memcpy(matter.agency_id, row.author, AGENCY_ID_BYTES);
        matter_id(&matter, MATTER_CORRECTION, "%llu", (unsigned long long)rows->rows[i].number);
        matter_cause(&matter, "correction.personal",
                     "%s has corrected personal data: correct whatever this agency has copied or concluded from it",
                     AGENCY(engine, row.author));
        matter_command(&matter, "comity correct show %.*s", (int)row.id.size, (const char *)row.id.data);
        if (row.kind == CORRECTION_ONWARD && !onward_words(engine, &matter, &row)) continue;
        if (row.kind == CORRECTION_LEFT && !left_words(engine, &matter, &row)) continue;
        if (!matter_word_good(row.id) || (row.kind == CORRECTION_UNREAD && !can_be_shown(engine, &row)) ||
            strlen(matter.command) + 1 == sizeof matter.command)
            matter_command(&matter, "comity matter acknowledge %s", matter.id);
        visitor->visit(visitor->context, &matter);
    }
}

/* --- a person reads a correction --- */

static struct bytes shortened(struct bytes value) {
    value.size = MIN(value.size, VALUE_SHOWN_BYTES);
    while (value.size > 0 && !pack_utf8_valid(value)) value.size--;
    return value;
}

static void change_put(void *context, struct bytes property, struct bytes before, struct bytes after) {
    struct document_rows *rows = context;
    if (rows->count < CHANGES_SHOWN_MAX)
        document_row(rows, KEY("after", shortened(after)), KEY("before", shortened(before)), KEY("property", shortened(property)));
}

static bool shown_to(struct engine *engine, const struct client *client, const struct object_view *view) {
    struct policy_facts facts;
    const struct secrecy secrecy = object_secrecy(engine, view);
    const struct egress leaving = egress_of(view, NULL);
    policy_context_fill(&facts, engine, principal_exit(&client->principal), NULL);
    return secrecy_shown(engine, &client->principal, &secrecy) && egress_policy(engine, &facts, &leaving, NULL);
}

/* One version of an object, copied out of its page. */
struct version_copy {
    struct buf text;
    uint8_t author[AGENCY_ID_BYTES];
    uint64_t modified_ms, arrived_ms;
};

/* Finds the newest correction of the object or, if `later` is given, the same author's last version before `later`. */
static bool version_find(struct engine *engine, const struct client *client, const struct ask_noted *ask,
                         const struct version_copy *later, bool carried, struct version_copy *out) {
    struct object_view view;
    uint64_t *cursors = NULL;
    size_t count = 0;
    if (store_find_id_all(engine->store, ask->name, &cursors, &count) != OK) count = 0;
    for (size_t i = 0; i < count; i++) {
        if (object_view_at(engine, &view, cursors[i]) != OK || !bytes_equal(view.item.id, ask->name)) continue;
        if (ask->note.size > 0 && !bytes_equal_text(ask->note, engine_agency_name(engine, view.author))) continue;
        const bool fits =
            later     ? memcmp(view.author, later->author, AGENCY_ID_BYTES) == 0 && view.item.modified_ms < later->modified_ms
            : carried ? correction_made_ms(view.item.text) != 0
                      : correction_is(view.item.text);
        if (!fits || view.item.modified_ms < out->modified_ms || !shown_to(engine, client, &view)) continue;
        buf_clear(&out->text);
        buf_put(&out->text, view.item.text);
        memcpy(out->author, view.author, AGENCY_ID_BYTES);
        out->modified_ms = view.item.modified_ms;
        out->arrived_ms = view.head.arrived_ms;
    }
    free(cursors);
    return out->text.size > 0;
}

enum err correction_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_noted *ask = frame->record;
    struct version_copy correction = {0}, before = {0};
    struct document_rows changes = {0}, fields = {0};
    struct correction_row like = {.kind = CORRECTION_UNREAD, .id = ask->name}, row;
    uint8_t room[CORRECTION_REASON_BYTES_MAX];
    /* A later version that carries the correction names its fields, but has no reason. */
    const bool itself = version_find(engine, client, ask, NULL, false, &correction);
    if (!itself && !version_find(engine, client, ask, NULL, true, &correction)) {
        buf_free(&correction.text);
        return server_refuse_as(client, ERR_NOT_FOUND, "correction.unknown");
    }
    const bool compared = itself && version_find(engine, client, ask, &correction, false, &before) &&
                          correction_changes(bytes_of_buf(&before.text), bytes_of_buf(&correction.text), change_put, &changes);
    if (compared)
        (void)correction_fields(bytes_of_buf(&before.text), bytes_of_buf(&correction.text), change_put, &fields);
    else
        (void)correction_fields_said(bytes_of_buf(&correction.text), change_put, &fields);
    memcpy(like.author, correction.author, AGENCY_ID_BYTES);
    const size_t at = row_find(engine, &like, &row);
    if (at != SIZE_MAX) {
        struct store_batch *batch = store_batch_new(engine->store);
        records_drop(&corrections_of(engine)->rows, batch, at);
        store_commit(engine->store, batch, 0);
    }
    ledger_access(engine, client, "correct show");
    ledger_access_asked(engine, client, 0, ask->name);
    ledger_client_of(client)->look.shown++;
    (void)reply(client, frame, KEY("arrived_ms", correction.arrived_ms), KEY("author", AGENCY(engine, correction.author)),
                KEY("changes", &changes), KEY("compared", compared), KEY("fields", &fields), KEY("object", ask->name),
                KEY("reason", itself ? correction_reason(bytes_of_buf(&correction.text), room)
                                     : bytes_of_text("(a later version has replaced the one with the reason)")));
    buf_free(&changes.values);
    buf_free(&fields.values);
    buf_free(&correction.text);
    buf_free(&before.text);
    return OK;
}
