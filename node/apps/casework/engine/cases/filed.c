#include "node/apps/casework/engine/cases/filed.h"

#include "gossip/codec/schema_table.h"
#include "node/base/moment.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/inquiries/inquiry_row.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/base/policy/accounts.h"
#include "node/engine/base/policy/group_end.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/holdings/recall/withdrawals/notices.h"
#include "node/engine/holdings/recall/withdrawals/tombstones.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/news_lead.h"
#include "node/formats/stix/title.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/stixid.h"

#include <stdio.h>
#include <sys/param.h>

#define LOOK_MS   HOUR_MS
#define PAUSE_MS  (10 * SECOND_MS) /* between a change and the look that it calls for */
#define TURN_TIES 32

SCHEMA(filed_end, IS(1), FIXED(tie), UINT(piece, PIECE_WHOLE, PIECE_OBJECT), UINT(cause), FIXED(author), RECORD(secrecy, secrecy),
       UINT(at_ms));

void filed_free(struct engine *engine) {
    struct filed *filed = filed_of(engine);
    multimap_free(&filed->pieces);
    buf_free(&filed->ending);
    buf_free(&filed->next);
    *filed = (struct filed){0};
}

/* --- the pieces of a tie --- */

struct piece {
    enum filed_piece kind;
    struct bytes id;
    const uint8_t *author;             /* null: not known any more */
    const struct inquiry_row *request; /* null: it is gone, or the piece belongs to none */
};
typedef void piece_visit(void *context, const struct piece *piece);

static void objects_each(struct schema_list ids, struct piece piece, piece_visit *visit, void *context) {
    struct pack_reader reader = pack_reader_of(ids.values);
    for (uint32_t i = 0; i < ids.count; i++) {
        piece.id = pack_read_str(&reader);
        if (!bytes_equal_text(stixid_type(piece.id), "artifact")) visit(context, &piece); /* a file speaks for its parts */
    }
}

/* Reads no page. */
static void pieces_each(const struct engine *engine, const struct case_tie *tie, piece_visit *visit, void *context) {
    struct inquiry_row wanted = {0}, row;
    uint8_t author[AGENCY_ID_BYTES];
    char uuid[UUID_CHARS + 1], id[ITEM_ID_BYTES_MAX + 1];
    if (tie->kind == CASE_TIE_PUBLICATION)
        visit(context,
              &(struct piece){PIECE_WHOLE, tie->id, engine_agency_of_name(engine, tie->author, author) ? author : NULL, NULL});
    if (tie->kind != CASE_TIE_REQUEST || !hex_decode(wanted.inquiry.id, INQUIRY_ID_BYTES, tie->id)) return;
    const bool known = dialogue_find(engine, &dialogue_inquiries, &wanted, &row) != SIZE_MAX;
    const uint8_t *asker = !known ? NULL : row.head.of_us ? row.head.other : engine->agency_id;
    uuid_text(uuid, wanted.inquiry.id);
    snprintf(id, sizeof id, INQUIRY_TYPE "--%s", uuid);
    visit(context, &(struct piece){PIECE_WHOLE, bytes_of_text(id), asker, known ? &row : NULL});
    if (!known) return;
    const uint8_t *asked = row.head.of_us ? engine->agency_id : row.head.other;
    snprintf(id, sizeof id, INQUIRY_STATE_TYPE "--%s", uuid);
    visit(context, &(struct piece){PIECE_ANSWER, bytes_of_text(id), asked, &row});
    objects_each(row.inquiry.attached, (struct piece){.kind = PIECE_OBJECT, .author = asker}, visit, context);
    /* An answer may name a third agency's object. */
    objects_each(row.objects, (struct piece){.kind = PIECE_OBJECT}, visit, context);
}

static void end_key(uint8_t out[static CASE_KEY_BYTES], const uint8_t tie[static CASE_KEY_BYTES], struct bytes id) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-case-end", bytes_of(tie, CASE_KEY_BYTES), id);
    memcpy(out, hash, CASE_KEY_BYTES);
}

/* --- when they end --- */

struct dating {
    struct engine *engine;
    const struct principal *principal; /* null: anybody */
    uint64_t until_ms;
    struct secrecy secrecy; /* of the piece that ends then */
    struct title title;     /* of a publication */
};

static void piece_date(void *context, const struct piece *piece) {
    struct dating *dating = context;
    struct engine *engine = dating->engine;
    struct object_view view;
    struct secrecy secrecy = {0};
    uint64_t end_ms = 0;
    if (piece->kind == PIECE_ANSWER && piece->request->reason.size == 0) return;
    if (object_view_newest(engine, &view, piece->id, piece->author) == OK) {
        end_ms = lifetime_end_here_ms(engine, &view.head, &view.item);
        secrecy = object_secrecy(engine, &view);
        if (piece->kind == PIECE_WHOLE && !piece->request) (void)title_of(&dating->title, &view.item);
    } else if (piece->kind == PIECE_WHOLE && piece->request) {
        end_ms = inquiry_retention_ms(piece->request->marks);
        secrecy = dialogue_inquiries.secrecy(engine, piece->request);
    }
    if (end_ms <= engine_wall_ms(engine) || (dating->until_ms != 0 && end_ms >= dating->until_ms)) return;
    if (dating->principal && !secrecy_shown(engine, dating->principal, &secrecy)) return;
    dating->until_ms = end_ms;
    dating->secrecy = secrecy;
}

static const struct group_known *group_of(const struct engine *engine, const struct case_tie *tie) {
    uint8_t id[HASH_BYTES];
    return tie->kind == CASE_TIE_GROUP && hex_decode(id, sizeof id, tie->id) ? groups_find(engine, id) : NULL;
}

static void tie_date(struct dating *dating, const struct case_tie *tie) {
    const struct group_known *group = group_of(dating->engine, tie);
    pieces_each(dating->engine, tie, piece_date, dating);
    if (!group || group_phase(group, engine_wall_ms(dating->engine)) == ROSTER_OVER) return;
    dating->until_ms = group_end_ms(group);
    snprintf(dating->title.text, sizeof dating->title.text, "%s", group_name(group));
}

uint64_t filed_until_ms(struct engine *engine, const struct client *client, const struct case_tie *tie) {
    struct dating dating = {.engine = engine, .principal = &client->principal};
    tie_date(&dating, tie);
    return dating.until_ms;
}

struct ending {
    uint64_t number; /* of the tie's row */
    uint64_t until_ms;
    bool over; /* it is a group that has ended then */
};

static void look_soon(struct engine *engine) {
    struct filed *filed = filed_of(engine);
    filed->look_ms = MIN(filed->look_ms, engine_monotonic_ms(engine) + PAUSE_MS);
}

static void look_turn(struct engine *engine) {
    struct filed *filed = filed_of(engine);
    struct case_tie tie;
    struct case_row row;
    for (size_t i = 0; i < TURN_TIES; i++) {
        struct dating dating = {.engine = engine};
        if (!case_row_next(engine, NULL, NOTE_TIE, &filed->looked, &row)) {
            if (filed->next.failed) engine_fail(engine, "out of memory for news");
            buf_free(&filed->ending);
            filed->ending = filed->next;
            filed->next = (struct buf){0};
            filed->looked = 0;
            return;
        }
        if (!case_tie_read(&tie, row.body)) continue;
        const struct group_known *group = group_of(engine, &tie);
        if (group && group_phase(group, engine_wall_ms(engine)) == ROSTER_OVER && group_end_ms(group) > tie.at_ms)
            buf_put_raw(&filed->next, &(struct ending){filed->looked, group_end_ms(group), true}, sizeof(struct ending));
        tie_date(&dating, &tie);
        if (dating.until_ms != 0 && dating.until_ms <= engine_wall_ms(engine) + FILED_WARNING_MS + LOOK_MS)
            buf_put_raw(&filed->next, &(struct ending){filed->looked, dating.until_ms, false}, sizeof(struct ending));
    }
}

static void index_drop(struct filed *filed) {
    multimap_free(&filed->pieces);
    filed->indexed = 0;
}

void filed_work(struct engine *engine) {
    struct filed *filed = filed_of(engine);
    const uint64_t now_ms = engine_monotonic_ms(engine);
    struct case_row row;
    while (case_row_next(engine, NULL, NOTE_TIE, &filed->noticed, &row)) look_soon(engine);
    if (filed->request_writes != inquiry_rows_of(engine)->writes) {
        filed->request_writes = inquiry_rows_of(engine)->writes;
        index_drop(filed);
        look_soon(engine);
    }
    if (filed->groups_over != groups_of(engine)->over) look_soon(engine);
    filed->groups_over = groups_of(engine)->over;
    if (recalls_of(engine)->writing) return;
    if (filed->looked == 0 && now_ms >= filed->look_ms) {
        filed->look_ms = now_ms + LOOK_MS;
        index_drop(filed);
        look_turn(engine);
    } else if (filed->looked != 0) {
        look_turn(engine);
    }
    engine_wake_at(engine, filed->looked != 0 ? now_ms : filed->look_ms);
}

/* --- the warning --- */

/* The owner is warned, and the shell. If the owner has no account or may not see the news, so is everybody else who may. */
static bool is_for(struct engine *engine, const struct principal *asker, struct bytes owner, const struct secrecy *secrecy) {
    const struct users *users = accounts_users(engine);
    const struct bytes prefix = bytes_of_text("user ");
    struct principal principal = {0};
    if (!(asker->role & BY_USERS) || !users || owner.size < prefix.size || memcmp(owner.data, prefix.data, prefix.size) != 0)
        return true;
    const struct user *user = users_of_name(users, bytes_of(owner.data + prefix.size, owner.size - prefix.size));
    if (!user || strcmp(user->name, asker->name) == 0) return true;
    principal_of_user(engine, &principal, user);
    return !secrecy_shown(engine, &principal, secrecy);
}

static void subject_name(void *context, const struct piece *piece) {
    if (piece->kind != PIECE_WHOLE || !piece->request) return;
    const struct inquiry *inquiry = &piece->request->inquiry;
    ((struct news *)context)->title = inquiry->about_text.size > 0 ? inquiry->about_text : inquiry->text;
}

static bool tie_at(const struct engine *engine, uint64_t number, struct case_row *row, struct case_tie *tie,
                   struct case_file *file) {
    return case_row_at(engine, number, row) && case_tie_read(tie, row->body) && case_of_id(engine, row->case_id, file);
}

/* The news names neither the request nor the object, for opening those would mark it as read. */
static void warning_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    const struct principal *principal = &desk->client->principal;
    struct dating dating = {.engine = engine};
    char until[MOMENT_TEXT_BYTES];
    struct case_file file;
    struct case_tie tie;
    struct case_row row;
    if (!tie_at(engine, lead->index, &row, &tie, &file)) return;
    tie_date(&dating, &tie);
    if (dating.until_ms == 0 || dating.until_ms > engine_wall_ms(engine) + FILED_WARNING_MS) return;
    moment_text(until, dating.until_ms);
    news->secrecy = case_secrecy(&file);
    secrecy_join(&news->secrecy, tie.secrecy);
    secrecy_join(&news->secrecy, dating.secrecy);
    news->agency = engine->own_name;
    news->case_name = file.name;
    news->value = bytes_of_text(until);
    news->title = bytes_of_text(dating.title.text);
    /* Under this setting a user gives a reason before reading a request. */
    if (!engine->policy.reason_for_looking || principal->role == BY_LOGIN) pieces_each(engine, &tie, subject_name, news);
    if (is_for(engine, principal, case_owner(engine, &file), &news->secrecy)) desk->show(desk, news);
}

/* An admin may close a group at any time, and every member's case then loses the group's tasks and results. */
static void group_over_tell(struct news_desk *desk, const struct news_lead *lead, struct news *news) {
    struct engine *engine = desk->engine;
    struct case_file file;
    struct case_tie tie;
    struct case_row row;
    const struct group_known *group = tie_at(engine, lead->index, &row, &tie, &file) ? group_of(engine, &tie) : NULL;
    if (!group || file.state != CASE_OPEN) return;
    news->secrecy = case_secrecy(&file);
    secrecy_join(&news->secrecy, tie.secrecy);
    news->agency = engine->own_name;
    news->case_name = file.name;
    news->title = bytes_of_text(group_name(group));
    if (is_for(engine, &desk->client->principal, case_owner(engine, &file), &news->secrecy)) desk->show(desk, news);
}

void filed_news(struct news_desk *desk) {
    const struct engine *engine = desk->engine;
    const struct buf *list = &filed_of(engine)->ending;
    const struct ending *endings = (const void *)list->data;
    const uint64_t now_ms = engine_wall_ms(engine);
    struct case_file file;
    struct case_tie tie;
    struct case_row row;
    for (size_t i = 0; i < list->size / sizeof *endings; i++) {
        const uint64_t until_ms = endings[i].until_ms;
        if (endings[i].over && tie_at(engine, endings[i].number, &row, &tie, &file))
            news_offer(desk, news_lead_of("filed-group-ended", engine->agency_id, tie.id, get_be64(file.id)), group_over_tell,
                       endings[i].number, until_ms);
        if (endings[i].over) continue;
        if (until_ms <= now_ms || until_ms > now_ms + FILED_WARNING_MS || !tie_at(engine, endings[i].number, &row, &tie, &file))
            continue;
        if (file.retain_until_ms != 0 && file.retain_until_ms <= until_ms + DAY_MS) continue; /* the case has its own warning */
        const uint64_t since_ms =
            until_ms - (until_ms <= now_ms + FILED_LAST_WARNING_MS ? FILED_LAST_WARNING_MS : FILED_WARNING_MS);
        const char *kind = tie.kind == CASE_TIE_REQUEST ? "request-ends"
                           : tie.kind == CASE_TIE_GROUP ? "filed-group-ends"
                                                        : "publication-ends";
        struct news_lead lead = news_lead_of(kind, engine->agency_id, tie.id, get_be64(file.id) + since_ms / DAY_MS);
        lead.least = case_secrecy(&file);
        news_offer(desk, lead, warning_tell, endings[i].number, MAX(since_ms, tie.at_ms));
    }
}

/* --- the line in the timeline --- */

static void piece_index(void *context, const struct piece *piece) {
    struct engine *engine = context;
    struct filed *filed = filed_of(engine);
    if (!multimap_add(&filed->pieces, store_id_mark(engine->store, piece->id), filed->indexed))
        engine_fail(engine, "out of memory for news");
}

/* Gets the number of the next tie that may have a piece with this id. *at is 0 at the start. */
static bool tie_having(struct engine *engine, struct bytes id, uint32_t *at, uint64_t *number) {
    struct filed *filed = filed_of(engine);
    struct case_tie tie;
    struct case_row row;
    while (*at == 0 && case_row_next(engine, NULL, NOTE_TIE, &filed->indexed, &row))
        if (case_tie_read(&tie, row.body)) pieces_each(engine, &tie, piece_index, engine);
    return filed->pieces.count > 0 && multimap_next(&filed->pieces, store_id_mark(engine->store, id), at, number);
}

/* All nodes of the agency make the same row. One that a user has taken out stays out. */
static void follow_up_tie(struct engine *engine, struct store_batch *batch, struct case_row row, struct case_tie tie) {
    SCOPED struct buf body = {0};
    own_record_key(row.key, tie.id);
    if (case_entry_find(engine, row.case_id, NOTE_TIE, row.key)) return;
    enum err err = case_tie_write(&body, &tie);
    row.body = bytes_of_buf(&body);
    if (err == OK) err = case_row_put(engine, batch, &row);
    if (err != OK) engine_notice(engine, "a follow-up cannot be filed under its case: %s", err_text(err));
}

/* A request that follows a filed one between the same two agencies is filed too, whichever of them sends it. */
static void follow_up_file(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    struct inquiry_row wanted = {0}, earlier;
    struct inquiry inquiry;
    struct case_file file;
    struct case_tie tie;
    struct case_row row;
    SCOPED struct buf cases = {0};
    uint8_t key[CASE_KEY_BYTES];
    char id[2 * INQUIRY_ID_BYTES + 1];
    if (!bytes_equal_text(object->item->type, INQUIRY_TYPE) || !inquiry_read(&inquiry, object->item->text)) return;
    if (inquiry.follows.size != INQUIRY_ID_BYTES) return;
    memcpy(wanted.inquiry.id, inquiry.follows.data, INQUIRY_ID_BYTES);
    const uint8_t *other = agency_is_own(engine, object->head->agency_id) ? inquiry.asked : object->head->agency_id;
    if (dialogue_find(engine, &dialogue_inquiries, &wanted, &earlier) == SIZE_MAX ||
        memcmp(earlier.head.other, other, AGENCY_ID_BYTES) != 0)
        return;
    hex_encode(id, inquiry.follows);
    own_record_key(key, bytes_of_text(id));
    hex_encode(id, bytes_of(inquiry.id, INQUIRY_ID_BYTES));
    for (size_t at = 0; case_next(engine, &at, &file);)
        if (file.state == CASE_OPEN && case_row_find(engine, file.id, NOTE_TIE, key, &row))
            buf_put_raw(&cases, file.id, CASE_ID_BYTES);
    if (cases.failed) engine_fail(engine, "out of memory for a case");
    for (size_t at = 0; at < cases.size; at += CASE_ID_BYTES) {
        if (!case_row_find(engine, cases.data + at, NOTE_TIE, key, &row) || !case_tie_read(&tie, row.body)) continue;
        tie.id = bytes_of_text(id);
        tie.secrecy = secrecy_of_item(engine, object->item, object->head->agency_id, NULL);
        tie.at_ms = inquiry.asked_ms;
        follow_up_tie(engine, batch, row, tie);
    }
}

void filed_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    uint64_t number;
    follow_up_file(engine, batch, object);
    if (tie_having(engine, object->item->id, &(uint32_t){0}, &number)) look_soon(engine);
}

struct leaving_piece {
    const struct withdrawn *object;
    enum filed_piece kind; /* 0: it is none */
};

static void piece_match(void *context, const struct piece *piece) {
    struct leaving_piece *leaving = context;
    const struct withdrawn *object = leaving->object;
    if (bytes_equal(piece->id, object->item->id) && (!piece->author || memcmp(piece->author, object->author, AGENCY_ID_BYTES) == 0))
        leaving->kind = piece->kind;
}

static void end_store(struct engine *engine, struct store_batch *batch, struct case_row row, const struct leaving_piece *leaving) {
    const struct withdrawn *object = leaving->object;
    struct filed_end end = {.piece = leaving->kind,
                            .cause = object->cause,
                            .secrecy = filed_end_secrecy(engine, object),
                            .at_ms = engine_wall_ms(engine)};
    SCOPED struct buf body = {0};
    memcpy(end.tie, row.key, CASE_KEY_BYTES);
    memcpy(end.author, object->author, AGENCY_ID_BYTES);
    enum err err = filed_end_write(&body, &end);
    row.kind = NOTE_END;
    row.body = bytes_of_buf(&body);
    end_key(row.key, end.tie, object->item->id);
    if (err == OK) err = case_row_put(engine, batch, &row);
    if (err != OK) engine_notice(engine, "a case's timeline cannot note that something has ended: %s", err_text(err));
}

void filed_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct case_file file;
    struct case_tie tie;
    struct case_row row;
    uint64_t number;
    for (uint32_t at = 0; tie_having(engine, object->item->id, &at, &number);) {
        struct leaving_piece leaving = {object, 0};
        if (tie_at(engine, number, &row, &tie, &file)) pieces_each(engine, &tie, piece_match, &leaving);
        if (leaving.kind == 0) continue;
        end_store(engine, batch, row, &leaving);
        look_soon(engine);
    }
}

struct explaining {
    struct engine *engine;
    const struct case_row *row;
    const struct filed_end *end;
    bool known, stays;
    uint64_t whole_ms; /* when the request or publication itself ended; 0: it has not */
    struct bytes reason;
};

static void piece_explain(void *context, const struct piece *piece) {
    struct explaining *explaining = context;
    const struct filed_end *end = explaining->end;
    uint8_t key[CASE_KEY_BYTES];
    struct object_notice notice;
    struct object_view view;
    struct filed_end whole;
    struct case_row row;
    end_key(key, end->tie, piece->id);
    if (piece->kind == PIECE_WHOLE && case_row_find(explaining->engine, explaining->row->case_id, NOTE_END, key, &row) &&
        filed_end_read(&whole, row.body))
        explaining->whole_ms = whole.at_ms;
    if (memcmp(key, explaining->row->key, CASE_KEY_BYTES) != 0) return;
    explaining->known = true;
    explaining->stays = piece->request ? piece->kind == PIECE_WHOLE || piece->request->reason.size > 0
                                       : object_view_newest(explaining->engine, &view, piece->id, end->author) == OK;
    if (end->cause == TOMBSTONE_RECALL && notices_find(explaining->engine, piece->id, &notice) &&
        memcmp(notice.agency_id, end->author, AGENCY_ID_BYTES) == 0 && recall_ground_of(notice.reason) == GROUND_OTHER)
        explaining->reason = notice.reason;
}

bool filed_end_put(struct buf *out, struct engine *engine, const struct client *client, const struct case_row *row) {
    static const char *const pieces[] = {"", "whole", "answer", "object"};
    struct filed_end end;
    struct case_tie tie;
    struct case_row tied;
    struct explaining explaining = {.engine = engine, .row = row, .end = &end};
    if (!filed_end_read(&end, row->body) || !secrecy_shown(engine, &client->principal, &end.secrecy)) return false;
    if (!case_row_find(engine, row->case_id, NOTE_TIE, end.tie, &tied) || !case_tie_shown(engine, client, &tied, &tie))
        return false;
    pieces_each(engine, &tie, piece_explain, &explaining);
    /* What has merely gone with its request needs no line of its own. */
    if (explaining.stays || (!explaining.known && end.at_ms + MINUTE_MS >= explaining.whole_ms)) return false;
    const bool named = end.cause > 0 && end.cause < TOMBSTONE_CAUSE_END;
    document_map(out, KEY("agency", AGENCY(engine, end.author)),
                 KEY("cause", named ? tombstone_cause_name((enum tombstone_cause)end.cause) : "unknown"),
                 KEY("ended", end.piece == PIECE_WHOLE ? case_tie_kind_name(tie.kind) : pieces[end.piece]),
                 KEY("entered_ms", end.at_ms), KEY("id", tie.id), KEY("reason", explaining.reason));
    return true;
}

bool filed_group_end_put(struct buf *out, struct engine *engine, const struct case_tie *tie) {
    const struct group_known *group = group_of(engine, tie);
    if (!group || group_phase(group, engine_wall_ms(engine)) != ROSTER_OVER) return false;
    document_map(out, KEY("agency", group_name(group)), KEY("cause", "filed-group"), KEY("ended", "group"),
                 KEY("entered_ms", group_end_ms(group)), KEY("id", tie->id), KEY("reason", ""));
    return true;
}

struct noting {
    struct engine *engine;
    const struct client *client;
    const struct case_row *tied;
    bool noted;
};

static void whole_note(void *context, const struct piece *piece) {
    struct noting *noting = context;
    uint8_t key[CASE_KEY_BYTES];
    SCOPED struct buf line = {0};
    struct case_row row;
    end_key(key, noting->tied->key, piece->id);
    noting->noted |= piece->kind == PIECE_WHOLE && case_row_find(noting->engine, noting->tied->case_id, NOTE_END, key, &row) &&
                     filed_end_put(&line, noting->engine, noting->client, &row);
}

bool filed_end_noted(struct engine *engine, const struct client *client, const struct case_row *row, const struct case_tie *tie) {
    struct noting noting = {engine, client, row, false};
    pieces_each(engine, tie, whole_note, &noting);
    return noting.noted;
}

struct secrecy filed_end_secrecy(struct engine *engine, const struct withdrawn *object) {
    struct item item = *object->item;
    SCOPED struct buf encoded = {0};
    struct marks marks;
    if (marks_decode(&marks, item.marks) == OK && marks.retain_until_ms != 0) {
        marks.retain_until_ms = MAX(marks.retain_until_ms, engine_wall_ms(engine) + MINUTE_MS);
        if (marks_write(&encoded, &marks) == OK) item.marks = bytes_of_buf(&encoded);
    }
    const struct secrecy secrecy = secrecy_of_item(engine, &item, object->author, NULL);
    return secrecy;
}
