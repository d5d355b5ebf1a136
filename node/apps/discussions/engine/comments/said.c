#include "node/apps/discussions/engine/comments/said.h"

#include "node/apps/discussions/engine/comments/event_subject.h"
#include "node/engine/holdings/blocking/own_word.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/json/jsonpick.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <stdlib.h>

#define HOLDERS_MAX 256 /* the newest objects with a proposed value that are looked at */

struct said *said_new(void) {
    struct said *said = calloc(1, sizeof *said);
    if (said && jsontree_init(&said->tree) == OK) return said;
    free(said);
    return NULL;
}

void said_free(struct said *said) {
    if (!said) return;
    jsontree_free(&said->tree);
    buf_free(&said->copy);
    buf_free(&said->value_text);
    buf_free(&said->subject.copy);
    free(said);
}

enum err said_item_copy(struct item *out, struct buf *copy, const struct object_view *view) {
    buf_clear(copy);
    buf_put(copy, view->encoded);
    return copy->failed ? ERR_MEMORY : item_decode(out, bytes_of_buf(copy));
}

/* Did it arrive in a group's name after its author's removal? */
static bool is_shut_out(const struct engine *engine, const struct object_view *view) {
    struct marks marks;
    return marks_decode(&marks, view->item.marks) == OK &&
           groups_shut_out(engine, marks.group, view->author, view->head.arrived_ms);
}

/* --- subjects --- */

static enum err subject_of_view(struct comment_subject *out, struct engine *engine, const struct object_view *view) {
    out->shut_out = is_shut_out(engine, view);
    memcpy(out->author, view->author, AGENCY_ID_BYTES);
    memcpy(out->other, view->author, AGENCY_ID_BYTES);
    memset(out->via, 0, AGENCY_ID_BYTES);
    if (view->via) memcpy(out->via, view->via, AGENCY_ID_BYTES);
    out->request[0] = out->event[0] = 0;
    out->secrecy = object_secrecy(engine, view);
    (void)title_of(&out->title, &view->item);
    return said_item_copy(&out->item, &out->copy, view);
}

static enum err subject_of_request(struct comment_subject *out, struct engine *engine, const struct inquiry_row *row) {
    memcpy(out->author, row->head.of_us ? row->head.other : engine->agency_id, AGENCY_ID_BYTES);
    memcpy(out->other, row->head.other, AGENCY_ID_BYTES);
    memset(out->via, 0, AGENCY_ID_BYTES);
    out->event[0] = 0;
    hex_encode(out->request, bytes_of(row->inquiry.id, INQUIRY_ID_BYTES));
    out->secrecy = dialogue_inquiries.secrecy(engine, row);
    buf_clear(&out->copy);
    buf_put(&out->copy, row->marks);
    out->item = (struct item){.type = bytes_of_text(REQUEST_OBJECT_TYPE),
                              .id = request_object_id_of(out->id, row->inquiry.id),
                              .tlp = inquiry_row_tlp(row),
                              .marks = bytes_of_buf(&out->copy)};
    (void)title_of_type(&out->title, out->item.type);
    return buf_result(&out->copy);
}

static bool request_find(const struct engine *engine, struct bytes id, const uint8_t *asker_id, struct inquiry_row *row) {
    char room[REQUEST_OBJECT_ID_BYTES];
    if (!bytes_equal_text(stixid_type(id), REQUEST_OBJECT_TYPE)) return false;
    for (size_t at = 0; (at = dialogue_next(engine, &dialogue_inquiries, at, NULL, 0, row)) != SIZE_MAX; at++)
        if (memcmp(row->head.of_us ? row->head.other : engine->agency_id, asker_id, AGENCY_ID_BYTES) == 0 &&
            bytes_equal(request_object_id_of(room, row->inquiry.id), id))
            return true;
    return false;
}

enum err comment_subject_find(struct comment_subject *out, struct engine *engine, struct bytes id,
                              const uint8_t author[static AGENCY_ID_BYTES]) {
    struct inquiry_row row;
    struct object_view view;
    if (request_find(engine, id, author, &row)) return subject_of_request(out, engine, &row);
    const enum err err = object_view_newest(engine, &view, id, author);
    if (err != OK) return err;
    return statement_is(view.item.type) ? ERR_NOT_FOUND : subject_of_view(out, engine, &view);
}

enum err comment_subject_for(struct comment_subject *out, struct engine *engine, struct bytes id,
                             const uint8_t author[static AGENCY_ID_BYTES], const uint8_t party[static AGENCY_ID_BYTES]) {
    struct object_view view;
    const bool ours = agency_is_own(engine, author) && !agency_is_own(engine, party);
    const struct stored_version *held = ours ? holders_version_at(engine, stored_rivals(engine, id), party) : NULL;
    if (!held || held->current || object_view_at(engine, &view, held->cursor) != OK || statement_is(view.item.type))
        return comment_subject_find(out, engine, id, author);
    return subject_of_view(out, engine, &view);
}

enum err said_subject_find(struct said *said, struct engine *engine) {
    const struct comment *comment = &said->comment;
    const bool to_party = agency_is_own(engine, said->agency_id) && comment->addressed;
    const uint8_t *party = to_party ? comment->to : said->agency_id;
    struct object_view view;
    enum err err = comment_subject_for(&said->subject, engine, comment->about, comment->author, party);
    if (!comment->event[0]) return err;
    if (err == ERR_NOT_FOUND && (err = event_subject_other(&view, engine, said, party)) == OK)
        err = subject_of_view(&said->subject, engine, &view);
    return err == OK ? event_subject_take(&said->subject, bytes_of_text(comment->event)) : err;
}

bool comment_subject_shown(const struct comment_subject *subject, struct engine *engine, const struct client *client) {
    if (subject->request[0] && client->principal.role == BY_READER) return false;
    return secrecy_shown(engine, &client->principal, &subject->secrecy);
}

bool comment_subject_has_one_value(const struct comment_subject *subject) {
    return indicator_values(&subject->item) == 1 && jsonpick_has(subject->item.text, "pattern_type", "stix");
}

/* --- comments --- */

const char *said_value_read(struct said *said, struct bytes text) {
    const char *why = "it is too long";
    char normal[IDENTIFIER_BYTES];
    buf_clear(&said->value_text);
    if (text.size > 0 && text.size <= ITEM_VALUE_BYTES_MAX &&
        observable_of_list(&said->value, text, &said->tree.arena, &why) == OK) {
        observable_text(&said->value_text, said->value);
        return NULL;
    }
    if (value_kind_read(normal, text)) {
        said->value = (struct observable){OBSERVABLE_TEXT, arena_copy(&said->tree.arena, bytes_of_text(normal))};
        buf_put_text(&said->value_text, normal);
        return said->value.value.size > 0 ? NULL : err_text(ERR_MEMORY);
    }
    if (identifier_mistyped(text)) why = identifier_mistyped(text);
    said->value = (struct observable){0};
    return text.size > 0 ? why : NULL;
}

/* ERR_NOT_FOUND: it is no comment. One that was passed on is none either, unless its writer meant it for this agency. */
static enum err said_of_view(struct said *said, struct engine *engine, const struct object_view *view) {
    if (view->via ? !comment_may_pass(&view->item, view->via, engine->agency_id) : !comment_has_type(view->item.type))
        return ERR_NOT_FOUND;
    said->passed = view->via != NULL;
    said->shut_out = is_shut_out(engine, view);
    said->carried = store_carried(view->head.node_id);
    memcpy(said->agency_id, view->author, AGENCY_ID_BYTES);
    said->secrecy = object_secrecy(engine, view);
    const enum err err = said_item_copy(&said->item, &said->copy, view);
    if (err != OK) return err;
    if (!comment_read(&said->comment, &said->tree, &said->item)) return ERR_NOT_FOUND;
    (void)!said_value_read(said, said->comment.value); /* without a value, it is still a comment */
    return buf_result(&said->value_text);
}

enum err said_load(struct said *said, struct engine *engine, const struct remark *row) {
    struct object_view view;
    enum err err = object_view_newest(engine, &view, row->id, row->agency_id);
    if (err == OK) err = said_of_view(said, engine, &view);
    if (err != OK) return err;
    /* A later version cannot move it to another subject. */
    const bool same = bytes_equal(said->comment.about, row->about) || bytes_equal_text(row->about, said->comment.event);
    return same && memcmp(said->comment.author, row->about_author, AGENCY_ID_BYTES) == 0 ? OK : ERR_NOT_FOUND;
}

/* An agency that got an own object second-hand is known here only by its permission. Where none is needed, anybody may have it. */
static bool may_have_been_passed(const struct item *item, const struct engine *engine, const uint8_t *agency_id) {
    struct permission_row row;
    struct marks marks;
    if (marks_decode(&marks, item->marks) == OK && marks.group.size == 0 && !share_needs_permission(item->tlp, &marks)) return true;
    for (size_t i = 0; permission_row_having(engine, item->id, &i, &row); i++)
        if (row.head.of_us && row.head.state != PERMISSION_ASKED && row.head.state != PERMISSION_DENIED &&
            bytes_equal(row.permit.object_id, item->id) && memcmp(row.permit.reader, agency_id, AGENCY_ID_BYTES) == 0)
            return true;
    return false;
}

/* Also true if this node does not know all who got some version. */
static bool is_recipient(const struct item *item, struct engine *engine, const uint8_t *agency_id) {
    const struct stored_versions stored = stored_versions(engine, item->id);
    struct holders holders = {0};
    bool found = false;
    for (size_t i = stored.count; i-- > 0 && !found;) {
        const uint64_t modified_ms = stored.list[i].version.modified_ms;
        if (i > 0 && stored.list[i - 1].version.modified_ms == modified_ms) continue;
        holders_of(engine, stored, modified_ms, NULL, &holders);
        found = holders.unknown || holders.everybody || holders_agency(&holders, agency_id);
    }
    holders_free(&holders);
    return found;
}

const struct group_known *said_group(const struct engine *engine, const struct item *item) {
    struct marks marks;
    if (marks_decode(&marks, item->marks) != OK || marks.group.size != HASH_BYTES) return NULL;
    const struct group_known *known = groups_find(engine, marks.group.data);
    return known && !group_hidden(known) ? known : NULL;
}

static bool is_members_post(const struct said *said, const struct engine *engine) {
    const struct group_known *known = said_group(engine, &said->item);
    return known && known == said_group(engine, &said->subject.item) &&
           group_place(known->group, said->agency_id) != ROSTER_NEVER && comment_opens_topic(&said->subject.item);
}

bool comment_subject_reached(const struct comment_subject *subject, struct engine *engine,
                             const uint8_t agency_id[static AGENCY_ID_BYTES]) {
    return may_have_been_passed(&subject->item, engine, agency_id) || is_recipient(&subject->item, engine, agency_id);
}

bool said_entitled(const struct said *said, struct engine *engine) {
    const struct comment_subject *subject = &said->subject;
    if (said->shut_out) return false;
    if (said->comment.in_topic) return !subject->shut_out && (said->carried || is_members_post(said, engine));
    if (agency_is_own(engine, said->agency_id)) return said->comment.quotes.size == 0; /* the comment itself is here */
    if (said->carried || said->passed || memcmp(said->agency_id, subject->other, AGENCY_ID_BYTES) == 0) return true;
    if (subject->request[0] || !agency_is_own(engine, subject->author)) return false;
    return comment_subject_reached(subject, engine, said->agency_id);
}

bool said_shown(struct said *said, struct engine *engine, const struct client *client, const struct remark *row) {
    return said_load(said, engine, row) == OK && secrecy_shown(engine, &client->principal, &said->secrecy) &&
           said_subject_find(said, engine) == OK && comment_subject_shown(&said->subject, engine, client) &&
           said->subject.item.tlp <= said->item.tlp /* otherwise its node is about to recall it */ && said_entitled(said, engine);
}

static enum err request_named(struct said *said, struct engine *engine, struct client *client, struct bytes id) {
    struct inquiry_row row;
    size_t at;
    if (client->principal.role == BY_READER) return server_refuse_as(client, ERR_NOT_FOUND, "comment.object-unknown");
    const enum err err = inquiry_named(engine, client, id, &at, &row);
    return err == OK ? subject_of_request(&said->subject, engine, &row) : err;
}

/* ERR_NOT_FOUND, without a message: the id names no shared event. */
static enum err event_named(struct said *said, struct engine *engine, struct client *client, struct bytes id, struct bytes author) {
    struct object_view view;
    uint8_t author_id[AGENCY_ID_BYTES];
    enum err err = author.size > 0 ? exchange_author(engine, client, author, author_id) : OK;
    if (err == OK) err = event_subject_strictest(&view, engine, client, id, author.size > 0 ? author_id : NULL);
    if (err == ERR_EXISTS) return server_refuse_as(client, ERR_DENIED, "object.ambiguous", WITH(id, id));
    if (err == OK) err = subject_of_view(&said->subject, engine, &view);
    return err == OK ? event_subject_take(&said->subject, id) : err;
}

enum err said_named(struct said *said, struct engine *engine, struct client *client, struct bytes id, struct bytes author,
                    bool *is_comment) {
    struct object_view view;
    uint8_t request[INQUIRY_ID_BYTES];
    *is_comment = false;
    if (id.size == 2 * sizeof request && hex_decode(request, sizeof request, id)) return request_named(said, engine, client, id);
    enum err err = event_named(said, engine, client, id, author);
    if (err != ERR_NOT_FOUND) return err;
    err = exchange_object(engine, client, id, author, &view);
    if (err != OK) return err;
    if (statement_is(view.item.type)) return server_refuse_as(client, ERR_NOT_FOUND, "comment.on-message");
    err = said_of_view(said, engine, &view);
    if (err != OK) return err == ERR_NOT_FOUND ? subject_of_view(&said->subject, engine, &view) : err;
    *is_comment = true;
    err = said_subject_find(said, engine);
    if (err == ERR_NOT_FOUND ||
        (err == OK && !(comment_subject_shown(&said->subject, engine, client) && said_entitled(said, engine))))
        return server_refuse_as(client, ERR_NOT_FOUND, "comment.subject-gone");
    return err;
}

const uint8_t *said_addressee(const struct said *said, const struct engine *engine, bool replies) {
    if (!replies || said->passed) return said->subject.other;
    if (!agency_is_own(engine, said->agency_id)) return said->agency_id;
    return said->comment.addressed ? said->comment.to : engine->agency_id;
}

const char *said_kind(const struct said *said) {
    return said->comment.disputes ? "dispute" : said->value.kind != 0 ? "proposal" : "comment";
}

struct bytes said_cut(struct bytes text, size_t most) {
    if (text.size <= most) return text;
    while (most > 0 && (text.data[most] & 0xc0) == 0x80) most--;
    return bytes_of(text.data, most);
}

static bool has_value(const struct item *item, struct observable value) {
    for (size_t i = 0; i < item->observable_count; i++)
        if (item->observables[i].kind == value.kind && bytes_equal(item->observables[i].value, value.value)) return true;
    return false;
}

bool said_accepted(const struct said *said, struct engine *engine) {
    const struct comment_subject *subject = &said->subject;
    const bool report = bytes_equal_text(subject->item.type, "report");
    if (said->value.kind == 0 || subject->request[0]) return false;
    if (said->comment.disputes) return has_value(&subject->item, said->value);
    struct walk walk = {.engine = engine, .depth = WALK_CURRENT, .backwards = true, .past_damage = true, .items_max = HOLDERS_MAX};
    struct object_view view;
    bool found = false;
    walk_find(&walk, said->value);
    while (!found && walk_next(&walk, &view)) {
        if (memcmp(view.author, subject->author, AGENCY_ID_BYTES) != 0 || !bytes_equal_text(view.item.type, "indicator")) continue;
        /* Whoever sees the subject learns the result, so an indicator with other restrictions does not count. */
        const struct secrecy secrecy = object_secrecy(engine, &view);
        found = secrecy_equal(&secrecy, &subject->secrecy) && has_value(&view.item, said->value) &&
                (!report || references_include(&subject->item, view.item.id));
    }
    walk_leave(&walk);
    return found;
}
