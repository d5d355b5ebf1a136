#include "node/engine/base/runtime/runtime.h"
#include "node/engine/holdings/blocking/own_word.h"

#include "gossip/records/list_id.h"
#include "node/control/answer.h"
#include "node/control/requests_sharing.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/sighting_row.h"
#include "node/engine/base/ownlog/recipients.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/sharing/exchange/exchange.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/inquiries/sighting_published.h"
#include "node/engine/sharing/inquiries/sighting_word.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/formats/stix/correction.h"
#include "node/formats/text/uuid.h"
#include "node/store/keys.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/runtime/carried.h"
#include "node/engine/base/runtime/commonplace.h"

#include <string.h>

#define SIGHTERS_MAX      1024 /* agencies whose sightings of one object are counted separately */
#define SIGHTERS_TOLD_MAX 256  /* most reporting agencies that are listed to a client for one object */

/* Sightings and opinions: running totals and latest opinions, one row for each object, node and kind. This node sends its own to
   the object's author; the author's node forwards them to the audience if the object's marks say so (sighting_tell.c). */

#define AT(member) DIALOGUE_KEY(sighting_told, member)
static const struct dialogue_key keys[] = {AT(sighting.object_id), AT(sighting.author), AT(sighting.kind), AT(node_id), {0}};
/* a stored sighting has a key of several fields; this many leading fields (object id, author) identify the object that was
   sighted */
#define KEYS_OBJECT 2

static bool newer(const void *held, const void *row) {
    return sighting_follows(&((const struct sighting_told *)held)->sighting, &((const struct sighting_told *)row)->sighting);
}

/* Handles a sighting that its reporter sent itself: another agency reporting on this agency's object, or one of this agency's nodes
   reporting on any object. */
static bool said_take(struct dialogue_heard *heard, void *out) {
    struct sighting_told *row = out;
    memcpy(row->node_id, heard->node_id, NODE_ID_BYTES);
    memcpy(row->agency_id, heard->agency_id, AGENCY_ID_BYTES);
    /* a sighting of this agency's object may have to be forwarded to its other readers */
    row->tell = memcmp(row->sighting.author, heard->engine->agency_id, AGENCY_ID_BYTES) == 0;
    return true;
}

/* Handles a sighting that another agency has forwarded to this one. Accepts it only if the forwarder is the author of the sighted
   object, and the sighting is not this agency's own, which this agency's nodes already know. */
static bool told_take(struct dialogue_heard *heard, void *out) {
    const struct sighting_told *told = heard->message;
    struct sighting_told *row = out;
    *row = *told;
    return !heard->own && memcmp(told->sighting.author, heard->agency_id, AGENCY_ID_BYTES) == 0 &&
           memcmp(told->agency_id, heard->engine->agency_id, AGENCY_ID_BYTES) != 0;
}

/* Prepares a sighting's row for sending to this agency's other nodes. Clears `tell`, the flag that the sighting must be forwarded
   to the object's readers, because only the node that published the object forwards it. Each node counts published
   sightings by itself. */
static bool plain(void *row) {
    ((struct sighting_told *)row)->tell = false;
    return !sighting_is_published(row);
}

static void kept(struct engine *engine, struct store_batch *batch, size_t index, const struct dialogue_heard *heard) {
    (void)batch;
    (void)index;
    (void)heard;
    exchanges_of(engine)->telling = true;
}

static const struct dialogue_message messages[] = {{SIGHTING_TYPE, sighting_schema,
                                                    .into = offsetof(struct sighting_told, sighting),
                                                    .to = offsetof(struct sighting, author), .take = said_take},
                                                   {SIGHTING_TOLD_TYPE, sighting_told_schema, .take = told_take},
                                                   {0}};

/* Defines how sightings are stored and exchanged between agencies. The limits on stored rows are high, because readers that block
   the values they receive report many sightings. */
const struct dialogue dialogue_sightings = {
    .kind = ROW_SIGHTING,
    .records = sighting_rows_of,
    .each_max = 16384,
    .max = 65536,
    .row = sighting_row_schema,
    .keys = keys,
    .newer = newer,
    .plain = plain,
    .messages = messages,
    .kept = kept,
};

/* --- reading --- */

/* Finds the next stored sighting of this object, from index *at on. */
static bool row_next(const struct engine *engine, const struct object_view *view, size_t *at, struct sighting_told *row) {
    struct sighting_told like = {.sighting = {.object_id = view->item.id}};
    memcpy(like.sighting.author, view->author, AGENCY_ID_BYTES);
    return (*at = dialogue_next(engine, &dialogue_sightings, *at, &like, KEYS_OBJECT, row)) != SIZE_MAX;
}

bool sighting_concealed(const struct engine *engine, const struct item *item, const uint8_t *agency_id) {
    struct marks marks;
    const bool grouped = marks_decode(&marks, item->marks) == OK && marks.group.size == HASH_BYTES;
    const struct group_known *known = grouped ? groups_find(engine, marks.group.data) : NULL;
    return known && group_conceals(engine, known, agency_id);
}

const char *sighting_reporter(const struct engine *engine, const struct object_view *view, const uint8_t *agency_id,
                              char hex[static 2 * AGENCY_ID_BYTES + 1]) {
    return sighting_concealed(engine, &view->item, agency_id) ? GROUP_MEMBER_NAMELESS : reply_agency(engine, agency_id, hex);
}

void sightings_each(struct engine *engine, const struct object_view *view, sighting_visit *visit, void *context) {
    char hex[2 * AGENCY_ID_BYTES + 1];
    struct sighting_told row;
    for (size_t i = 0; row_next(engine, view, &i, &row); i++)
        if (!sighting_is_published(&row)) visit(context, sighting_reporter(engine, view, row.agency_id, hex), &row.sighting);
}

struct sighter {
    uint8_t agency_id[AGENCY_ID_BYTES];
    struct sighter_told told;
    uint64_t opinion_ms;
};

struct sighters {
    struct sighter list[SIGHTERS_MAX];
    struct sightings_told told;
};

/* Adds one node's stored sightings of an object to the totals of that node's agency. */
static void sighters_add(struct sighters *sighters, const struct sighting_told *row) {
    const struct sighting *sighting = &row->sighting;
    size_t at = 0;
    if (sighting->kind < SIGHTING_KINDS) sighters->told.counts[sighting->kind] += sighting->total;
    while (at < sighters->told.agencies && memcmp(sighters->list[at].agency_id, row->agency_id, AGENCY_ID_BYTES) != 0) at++;
    if (at == SIGHTERS_MAX) return;
    struct sighter *sighter = &sighters->list[at];
    if (at == sighters->told.agencies) {
        *sighter = (struct sighter){0};
        memcpy(sighter->agency_id, row->agency_id, AGENCY_ID_BYTES);
        sighters->told.agencies++;
    }
    if (sighting->kind < SIGHTING_KINDS)
        sighter->told.counts[sighting->kind] += sighting->total;
    else if (sighting->last_ms >= sighter->opinion_ms) {
        sighter->told.opinion = sighting->total;
        sighter->opinion_ms = sighting->last_ms;
    }
}

/* What was reported before a correction of the pattern is about the wrong value, and says nothing of the right one. */
static bool is_about_wrong_value(const struct sighting *sighting, const struct item *item) {
    return sighting->last_ms < correction_made_ms(item->text) && correction_changed(item->text, "pattern");
}

void sighting_totals(struct engine *engine, struct sightings_told *out, struct buf *by, const struct object_view *view,
                     unsigned label_max) {
    sighting_totals_with(engine, out, by, view, NULL, label_max);
}

static void rows_add(struct sighters *sighters, struct engine *engine, const struct object_view *view, unsigned label_max) {
    struct sighting_told row;
    for (size_t i = 0; row_next(engine, view, &i, &row); i++)
        if (sighting_stricter_label(&row) <= label_max && !is_about_wrong_value(&row.sighting, &view->item))
            sighters_add(sighters, &row);
}

void sighting_totals_with(struct engine *engine, struct sightings_told *out, struct buf *by, const struct object_view *view,
                          const struct object_view *original, unsigned label_max) {
    static struct sighters sighters;
    char hex[2 * AGENCY_ID_BYTES + 1];
    struct sightings_told *told = &sighters.told;
    *told = (struct sightings_told){0};
    rows_add(&sighters, engine, view, label_max);
    if (original) rows_add(&sighters, engine, original, label_max);
    for (; told->by.count < told->agencies && told->by.count < SIGHTERS_TOLD_MAX; told->by.count++) {
        struct sighter *sighter = &sighters.list[told->by.count];
        sighter->told.name = bytes_of_text(sighting_reporter(engine, view, sighter->agency_id, hex));
        (void)sighter_told_write(by, &sighter->told);
    }
    told->by.values = bytes_of_buf(by);
    *out = *told;
}

void sighting_each(struct engine *engine, const struct object_view *view, sighting_said *said, void *context) {
    struct sighting_told row;
    for (size_t i = 0; row_next(engine, view, &i, &row); i++) {
        bool opinion = row.sighting.kind == SIGHTING_OPINION, harmless = row.sighting.kind == SIGHTING_FALSE_POSITIVE;
        if (row.sighting.kind == SIGHTING_EXPIRED || (opinion && row.sighting.total == OPINION_NEUTRAL)) continue;
        if (sighting_stricter_label(&row) != TLP_NONE) continue;
        if (sighting_concealed(engine, &view->item, row.agency_id)) continue; /* source reliability is listed by name */
        said(context, row.agency_id, opinion ? row.sighting.total >= OPINION_AGREE : !harmless);
    }
}

unsigned sighting_own_kinds(struct engine *engine, const struct object_view *view) {
    struct sighting_told row;
    unsigned kinds = 0;
    for (size_t i = 0; row_next(engine, view, &i, &row); i++)
        if (agency_is_own(engine, row.agency_id) && row.sighting.total > 0 && sighting_stricter_label(&row) == TLP_NONE)
            kinds |= 1u << row.sighting.kind;
    return kinds;
}

bool sighting_confirmed(struct engine *engine, const struct object_view *view) {
    struct sighting_told row;
    uint64_t last_ms = 0, opinion = 0;
    for (size_t i = 0; row_next(engine, view, &i, &row); i++)
        if (row.sighting.kind == SIGHTING_OPINION && memcmp(row.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0 &&
            row.sighting.last_ms >= last_ms) {
            opinion = row.sighting.total;
            last_ms = row.sighting.last_ms;
        }
    return opinion >= OPINION_AGREE;
}

bool sighting_may_tell(struct engine *engine, const struct object_view *view) {
    const char *author = engine_agency_name(engine, view->author);
    if (memcmp(view->author, engine->agency_id, AGENCY_ID_BYTES) == 0 || !bytes_equal_text(view->item.type, "indicator"))
        return false;
    return policy_names_has(&engine->policy.tell_sightings, bytes_of_text(author)) || sighting_confirmed(engine, view);
}

/* A sighting or an opinion reveals the object's content, so the policy checks it under the object's marks, with the object's author
   as the reader. */

/* Decodes the object's handling marks for use on a sighting: keeps those about content, clears those about audience and
   forwarding. */
static enum err marks_take(struct marks *marks, const struct item *item) {
    enum err err = marks_decode(marks, item->marks);
    marks->group = marks->unknown = marks->selector = marks->kept = bytes_of(NULL, 0);
    marks->sightings = SIGHTINGS_TO_AUTHOR;
    return err;
}

void sighting_uuid(uint8_t out[static INQUIRY_ID_BYTES], const struct sighting *sighting,
                   const uint8_t node_id[static NODE_ID_BYTES]) {
    uint8_t hash[HASH_BYTES], about[AGENCY_ID_BYTES + NODE_ID_BYTES + 1];
    memcpy(about, sighting->author, AGENCY_ID_BYTES);
    memcpy(about + AGENCY_ID_BYTES, node_id, NODE_ID_BYTES);
    about[AGENCY_ID_BYTES + NODE_ID_BYTES] = (uint8_t)sighting->kind;
    hash_of(hash, "comity-sighting-id", bytes_of(about, sizeof about), sighting->object_id);
    memcpy(out, hash, INQUIRY_ID_BYTES);
    out[6] = (uint8_t)(0x80 | (out[6] & 0x0f));
    out[8] = (uint8_t)(0x80 | (out[8] & 0x3f)); /* RFC 9562: version 8 */
}

/* Records this agency's sighting of an object, or its opinion of it. Stores the new total of sightings, or the opinion, and sends
   it to the object's author, both in one batch. */
static enum err count_say(struct engine *engine, const struct object_view *view, enum sighting_kind kind, uint64_t count,
                          uint64_t *total, struct dialogue_person *person) {
    struct marks marks;
    SCOPED struct buf id = {0};
    /* copy the id, because the view's item is loaded again below, which invalidates pointers into it */
    buf_put(&id, view->item.id);
    struct sighting_told row = {.sighting = {.object_id = bytes_of_buf(&id), .kind = kind}}, held;
    struct sighting *sighting = &row.sighting;
    uint8_t uuid[INQUIRY_ID_BYTES];
    struct dialogue_said said = {.type = SIGHTING_TYPE,
                                 .message = sighting,
                                 .to = sighting->author,
                                 .tlp = view->item.tlp,
                                 .uuid = uuid,
                                 .marks = &marks,
                                 .known_there = true,
                                 .of_group = marks_decode(&marks, view->item.marks) == OK && marks.group.size > 0,
                                 .stays_inside = true,
                                 .person = person};
    const uint64_t now_ms = engine_wall_ms(engine);
    const bool counted = kind != SIGHTING_OPINION;
    memcpy(sighting->author, view->author, AGENCY_ID_BYTES);
    memcpy(row.node_id, engine->node_id, NODE_ID_BYTES);
    memcpy(row.agency_id, engine->agency_id, AGENCY_ID_BYTES);
    row.tell = memcmp(sighting->author, engine->agency_id, AGENCY_ID_BYTES) == 0;
    size_t at = dialogue_find(engine, &dialogue_sightings, &row, &held);
    bool first = at == SIZE_MAX;
    sighting->version = counted ? 1 : 2;
    sighting->total = *total = count + (first || !counted ? 0 : held.sighting.total);
    sighting->first_ms = first ? now_ms : held.sighting.first_ms;
    /* Give a new opinion a later time than the stored one, so that it wins even within the same millisecond or after the clock was
       set back. */
    sighting->last_ms = first || now_ms > held.sighting.last_ms ? now_ms : held.sighting.last_ms + !counted;
    sighting_uuid(uuid, sighting, engine->node_id);
    struct store_batch *batch = store_batch_new(engine->store);
    enum err err = id.failed ? ERR_MEMORY : marks_take(&marks, &view->item);
    if (err == OK) err = dialogue_say(engine, batch, &said);
    if (err == OK) err = dialogue_keep(engine, batch, &dialogue_sightings, at, engine->agency_id, &row);
    exchanges_of(engine)->telling = exchanges_of(engine)->telling || row.tell;
    buf_free(&said.encoded);
    return dialogue_commit(engine, batch, err);
}

enum err sighting_count(struct engine *engine, const struct object_view *view, enum sighting_kind kind, uint64_t count,
                        uint64_t *total) {
    return count_say(engine, view, kind, count, total, NULL);
}

/* --- recalls --- */

/* Recalls this node's sightings of this kind about the object. */
static enum err take_back(struct engine *engine, struct client *client, const struct frame *frame, const struct object_view *view) {
    uint8_t uuid[INQUIRY_ID_BYTES];
    char id[sizeof SIGHTING_TYPE "--" + UUID_CHARS] = SIGHTING_TYPE "--";
    struct sighting_told row = {.sighting = {.object_id = view->item.id,
                                             .kind = ((const struct ask_sighting *)frame->record)->kind}},
                         held;
    memcpy(row.sighting.author, view->author, AGENCY_ID_BYTES);
    memcpy(row.node_id, engine->node_id, NODE_ID_BYTES);
    if (dialogue_find(engine, &dialogue_sightings, &row, &held) == SIZE_MAX)
        return server_refuse_as(client, ERR_NOT_FOUND, "sighting.unknown");
    sighting_uuid(uuid, &row.sighting, engine->node_id);
    uuid_text(id + strlen(id), uuid);
    inquiry_words_recall(engine, uuid);
    return reply(client, frame, KEY("object", view->item.id), KEY("taken_back", id));
}

/* If the withdrawn item is a sighting, deletes its row. The author of the sighted object also recalls the copies that it
   forwarded. */
void sighting_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    struct sighting_told row = {0}, held;
    const struct item *item = object->item;
    const bool said = bytes_equal_text(item->type, SIGHTING_TYPE) && sighting_read(&row.sighting, item->text);
    if (!said && !(bytes_equal_text(item->type, SIGHTING_TOLD_TYPE) && sighting_told_read(&row, item->text))) return;
    if (said) memcpy(row.node_id, object->head->node_id, NODE_ID_BYTES);
    size_t at = dialogue_find(engine, &dialogue_sightings, &row, &held);
    if (at == SIZE_MAX || held.sighting.total != row.sighting.total || held.sighting.last_ms != row.sighting.last_ms) return;
    if (memcmp(row.sighting.author, engine->agency_id, AGENCY_ID_BYTES) == 0) {
        uint8_t uuid[INQUIRY_ID_BYTES];
        sighting_uuid(uuid, &row.sighting, row.node_id);
        inquiry_words_recall(engine, uuid);
        const struct sighting_told nameless = sighting_nameless(engine, &held);
        sighting_uuid(uuid, &row.sighting, nameless.node_id);
        inquiry_words_recall(engine, uuid);
    }
    records_drop(sighting_rows_of(engine), batch, at);
}

/* --- local clients --- */

enum err sighting_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    struct object_view view;
    struct marks marks;
    const struct ask_sighting *ask = frame->record;
    const bool opinion = ask->kind == SIGHTING_OPINION;
    uint64_t total;
    enum err err = exchange_object(engine, client, ask->object, ask->author, &view);
    if (err != OK) return err;
    if (ask->count == 0) return take_back(engine, client, frame, &view);
    const enum sightings_to to = marks_decode(&marks, view.item.marks) == OK ? marks.sightings : SIGHTINGS_TO_AUTHOR;
    const size_t values = ask->kind == SIGHTING_FALSE_POSITIVE ? indicator_values(&view.item) : 0;
    err = count_say(engine, &view, ask->kind, ask->count, &total, &(struct dialogue_person){.client = client});
    err = dialogue_done(engine, client, NULL, err,
                        err == ERR_RANGE ? "the count would be too large" : "the sighting was not recorded");
    if (err != OK) return err;
    return reply(client, frame, KEY("author", AGENCY(engine, view.author)),
                 KEY("kind", opinion ? "opinion" : sighting_kind_name(ask->kind)), KEY("object", ask->object),
                 KEY_IF(values > 1, KEY("still_reported", values)),
                 KEY("to", carried_only(engine, view.author) || list_is_author(view.author) ? "nobody" : sightings_to_name(to)),
                 opinion ? KEY("opinion", opinion_name(total)) : KEY("total", total));
}
