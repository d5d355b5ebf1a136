/* The requests that list and show publications (node/control/requests_publications.h). */
#include "gossip/statements/alert.h"
#include "node/base/ids.h"
#include "node/control/answer.h"
#include "node/engine/base/ledger/ledger_shown.h"
#include "node/engine/serving/publications/asking.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/serving/publications/whole_recall.h"
#include "gossip/core/delivery.h"
#include "node/control/requests_publications.h"
#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/objects/holders.h"
#include "node/engine/base/owed/owed.h"
#include "node/engine/sharing/exchange/dialogue.h"
#include "node/engine/base/policy/groups.h"
#include "node/engine/base/policy/permission_row.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/holdings/recall/receipts/recalled.h"
#include "node/engine/holdings/recall/receipts/recalled_reason.h"
#include "node/engine/holdings/recall/receipts/receipts.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/inquiries/inquiries.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/json/document_open.h"
#include "node/formats/stix/subject.h"
#include "node/formats/stix/value_kind.h"
#include "node/formats/values/observable.h"
#include "node/engine/serving/query/why.h"
#include "node/engine/serving/query/arrival.h"
#include "node/formats/stix/title.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define WINDOW_FIRST      16384 /* cursors */
#define SPLIT_PARTS_MAX   300   /* the last parts of a notification, among which each member's own is looked for */
#define SIGHTED_PARTS_MAX 2000  /* the parts of a publication whose sightings are looked up */
#define TITLE_BYTES       200
#define RUN_ROWS          (1u << 20) /* as many as a sorting has at most */

enum err publication_asking_begin(struct client *client, const struct frame *frame) {
    struct publication_asking *asking = publication_asking_of(client);
    publication_asking_end(NULL, client);
    asking->sorting = calloc(1, sizeof *asking->sorting);
    buf_put(&asking->body, frame->body);
    return asking->sorting ? buf_result(&asking->body) : ERR_MEMORY;
}

void publication_asking_end(struct engine *engine, struct client *client) {
    struct publication_asking *asking = publication_asking_of(client);
    (void)engine;
    if (asking->sorting) sorting_free(asking->sorting);
    free(asking->sorting);
    free(asking->words);
    buf_free(&asking->body);
    buf_free(&asking->parts);
    *asking = (struct publication_asking){0};
}

bool publication_asking_busy(const struct engine *engine) {
    for (size_t i = 0; i < CONTROL_CLIENTS_MAX; i++)
        if (engine->clients[i].used && engine->clients[i].go_on && publication_asking_of(&engine->clients[i])->sorting) return true;
    return false;
}

static uint64_t limit_of(uint64_t asked) {
    return asked == 0 ? PUBLICATIONS_LIMIT_USUAL : asked < PUBLICATIONS_LIMIT_MAX ? asked : PUBLICATIONS_LIMIT_MAX;
}

/* Only those who may ask for the readers of an object learn those of a publication. */
static bool sees_readers(const struct client *client) { return (client->principal.role & (BY_LOGIN | BY_ANALYSTS | BY_API)) != 0; }

static void shown_record(struct engine *engine, struct client *client, uint64_t count) {
    struct sight sight;
    sight_of_person(&sight, engine, &client->principal);
    ledger_session_look(engine, client, sight_exit(&sight), client->principal.name);
    ledger_session_shown(engine, client, sight_exit(&sight), client->principal.name, count);
}

/* --- a row --- */

/* The released keys "title" of a row and "name" of a part: the object's name or an alert's text, or else its first value. With
   `cover`, the title of its MISP event comes first, and *cover gets the id of the event or report. People read "heading". */
static void name_put(struct buf *out, const struct item *item, struct buf *cover) {
    struct jsontree tree;
    struct subject subject;
    struct item part = *item; /* a vulnerability is a subject of its own, but here it is one of its event's attributes */
    if (subject_class_of(item->type) > SUBJECT_REPORT) part.type = bytes_of_text("indicator");
    out->failed |= jsontree_init(&tree) != OK;
    if (!out->failed && subject_read(&subject, &tree, &part)) {
        buf_put(out, cover && subject.title.size > 0 ? subject.title : jsontree_string(&tree, subject.root, "name"));
        if (bytes_equal_text(item->type, ALERT_TYPE) && out->size == 0)
            buf_put(out, jsontree_string(&tree, subject.root, "description"));
        if (cover && subject.class == SUBJECT_REPORT) buf_put(cover, subject.id);
    }
    if (out->size == 0 && item->observable_count > 0) observable_text(out, item->observables[0]);
    if (out->size > TITLE_BYTES) out->size = TITLE_BYTES;
    while (!pack_utf8_valid(bytes_of_buf(out))) out->size--;
    jsontree_free(&tree);
}

static uint32_t names_put(const struct engine *engine, struct buf *out, const struct publication_head *head) {
    uint32_t count = 0;
    for (size_t i = 0; i < addressee_count(engine); i++) {
        if (publication_reaches(head, addressee_at(engine, i)->agency_id, NULL) != REACH_NAMED) continue;
        pack_write_str(out, bytes_of_text(addressee_at(engine, i)->name));
        count++;
    }
    return count;
}

/* A recall leaves no title, since no erasure would find it. As in `recall status`, only logins see its reason. */
static void reason_put(struct engine *engine, const struct client *client, struct buf *out, const struct registered *entry) {
    if (!entry || entry->recalled_ms == 0 || client->principal.role != BY_LOGIN) return;
    for (size_t i = 2; i-- > 0 && out->size == 0;) recalled_reason(engine, entry->marks[i], entry->recalled_ms, out);
}

/* The label under which an own publication went out, if its readers have a stricter one now; otherwise TLP_NONE. */
static enum tlp label_before(struct engine *engine, const struct row *row) {
    struct publication_head head;
    return row->id != 0 && row->parts > 0 && register_find(engine, row->id, &head) && head.source.tlp < row->tlp ? head.source.tlp
                                                                                                                 : TLP_NONE;
}

static void row_keys_put(struct engine *engine, struct client *client, struct buf *out, const struct row *row) {
    const enum tlp before = label_before(engine, row);
    const bool raised = before != TLP_NONE;
    const struct sorting *sorting = publication_asking_of(client)->sorting;
    struct publication_head head = {0};
    struct object_view view;
    struct marks marks;
    struct document_rows types = {0}, to = {0};
    SCOPED struct buf readers = {0}, title = {0}, cover = {0}, reason = {0};
    struct title heading = {""};
    char id[ITEM_ID_BYTES_MAX + 1] = "";
    uint8_t author[AGENCY_ID_BYTES];
    memcpy(author, engine->agency_id, AGENCY_ID_BYTES);
    if (sorting->own && !sorting_head(engine, row, &head, &readers)) head = (struct publication_head){0};
    if (row->parts > 0 && object_view_at(engine, &view, row->title) == OK) {
        ledger_shown(engine, client, view.cursor);
        name_put(&title, &view.item, &cover);
        if (cover.size == 0 || title.size == 0) (void)title_of(&heading, &view.item);
        memcpy(id, view.item.id.data, view.item.id.size);
        memcpy(author, view.author, AGENCY_ID_BYTES);
        if (marks_decode(&marks, view.item.marks) == OK && marks.group.size == HASH_BYTES && !sorting->own)
            memcpy(head.group_id, marks.group.data, HASH_BYTES);
    }
    const struct registered *entry = row->id != 0 ? register_find(engine, row->id, NULL) : NULL;
    const bool whole = entry && secrecy_shown(engine, &client->principal, &head.source);
    const struct group_known *group = publication_grouped(&head) ? groups_find(engine, head.group_id) : NULL;
    reason_put(engine, client, &reason, entry);
    if (entry) register_id_text(id, row->id);
    if (sees_readers(client)) to.count = names_put(engine, &to.values, &head);
    for (const struct row_type *type = row->types; type < row->types + ROW_TYPES_MAX && type->count > 0; type++)
        document_row(&types, KEY("count", type->count), KEY("type", sorting->types[type->type]));
    document_keys(out, KEY("author", AGENCY(engine, author)), KEY("by", sees_readers(client) ? head.by : ""),
                  KEY("cover", bytes_of_buf(&cover)), KEY("group", group ? group_name(group) : ""),
                  KEY("heading", heading.text[0] ? bytes_of_text(heading.text) : bytes_of_buf(&title)), KEY("id", id),
                  KEY("label", tlp_name(row->parts > 0 ? row->tlp : head.source.tlp)), KEY("own", sorting->own),
                  KEY("parts", row->parts), KEY("published", whole && entry->parts > 0 ? entry->parts : row->parts),
                  KEY("reason", bytes_of_buf(&reason)), KEY("recalled_ms", entry ? entry->recalled_ms : 0),
                  KEY_IF(row->rough, KEY("rough", row->rough)), KEY_IF(raised, KEY("sent_as", raised ? tlp_name(before) : "")),
                  KEY("time_ms", entry ? head.time_ms : row->time_ms), KEY("title", bytes_of_buf(&title)), KEY("to", &to),
                  KEY("to_all", head.everybody), KEY("types", &types));
    out->failed |= title.failed || cover.failed || reason.failed;
    buf_free(&types.values);
    buf_free(&to.values);
}

/* --- the list --- */

/* Own rows are ordered by time, others by their runs. */
static uint64_t age_of(const struct row *row) { return row->run != 0 ? row->run : row->time_ms; }

/* The oldest first. */
static int row_compare(const void *one, const void *other) {
    const struct row *a = one, *b = other;
    if (age_of(a) != age_of(b)) return age_of(a) < age_of(b) ? -1 : 1;
    return a->first != b->first ? (a->first < b->first ? -1 : 1) : a->id < b->id ? -1 : a->id > b->id;
}

/* Dates the rows of the register, and adds those of which no part is left. */
static enum err own_rows_complete(struct engine *engine, struct client *client, struct sorting *sorting) {
    const struct registry *registry = registry_of(engine);
    struct publication_head head;
    for (size_t i = 0; i < registry->count; i++) {
        if (!register_find(engine, registry->list[i].id, &head)) continue;
        struct row *row = sorting_row(sorting, registry->list[i].id);
        if (!row) return ERR_MEMORY;
        row->time_ms = head.time_ms;
        row->matches |= row->parts == 0 && !sorting->words && secrecy_shown(engine, &client->principal, &head.source);
    }
    for (size_t i = 0; i < sorting->count; i++) sorting->rows[i].run = 0;
    return OK;
}

/* Sorts the rows, and gives each that is listed a position of its own, so that a list can end anywhere: its time or RUN_ROWS times
   its run, but more than the row before has. Returns how many lie before the position `before`; 0: the end. */
static size_t rows_order(struct sorting *sorting, uint64_t before) {
    uint64_t last = 0;
    size_t count = 0;
    if (sorting->count > 1) qsort(sorting->rows, sorting->count, sizeof *sorting->rows, row_compare);
    for (struct row *row = sorting->rows; row < sorting->rows + sorting->count; row++) {
        row->position = 0;
        if (!row->matches || (row->parts == 0 && row->id == 0)) continue;
        last = MAX(last + 1, row->run != 0 ? row->run * RUN_ROWS : row->time_ms);
        if (before == 0 || last < before) row->position = last;
        count += row->position != 0;
    }
    return count;
}

static enum err list_answer(struct engine *engine, struct client *client, const struct ask_publications *ask) {
    struct sorting *sorting = publication_asking_of(client)->sorting;
    struct document_rows rows = {0};
    struct buf document = {0};
    uint64_t last = 0;
    const enum err err = sorting->own ? own_rows_complete(engine, client, sorting) : OK;
    if (err != OK) return err;
    const size_t count = rows_order(sorting, ask->before);
    for (size_t i = sorting->count; i-- > 0 && rows.count < limit_of(ask->limit);) {
        if (sorting->rows[i].position == 0) continue;
        last = sorting->rows[i].position;
        rows.count++;
        const size_t map = document_open(&rows.values);
        row_keys_put(engine, client, &rows.values, &sorting->rows[i]);
        document_close(&rows.values, map);
    }
    shown_record(engine, client, rows.count);
    document_map(&document, KEY("cursor", count > rows.count ? last : 0), KEY("publications", &rows));
    buf_free(&rows.values);
    return server_document(client, client->tag, &document);
}

/* Received publications are read in growing windows, from the newest. False: no further one is needed. */
static bool window_next(struct publication_asking *asking, uint64_t until, const struct ask_publications *ask) {
    if (until == 0 || rows_order(asking->sorting, ask->before) > limit_of(ask->limit)) return false;
    asking->window = asking->window ? 2 * asking->window : WINDOW_FIRST;
    sorting_all(asking->sorting, false, until > asking->window ? until - asking->window : 0, until);
    return true;
}

static enum err list_go_on(struct engine *engine, struct client *client) {
    struct publication_asking *asking = publication_asking_of(client);
    struct ask_publications ask;
    enum err err = ask_publications_read(&ask, bytes_of_buf(&asking->body)) ? OK : ERR_FORMAT;
    if (err == OK) err = sorting_turn(asking->sorting, engine, &client->principal);
    if (err == OK && (!asking->sorting->done || (!asking->sorting->own && window_next(asking, asking->sorting->from, &ask))))
        return OK;
    if (err == OK) err = list_answer(engine, client, &ask);
    publication_asking_end(engine, client);
    return err;
}

enum err publications_ask_list(struct engine *engine, struct client *client, const struct frame *frame) {
    struct publication_asking *asking = publication_asking_of(client);
    struct ask_publications ask;
    const uint64_t end = store_cursor_end(engine->store);
    const enum err err = publication_asking_begin(client, frame);
    if (err != OK || !ask_publications_read(&ask, bytes_of_buf(&asking->body))) return ERR_MEMORY;
    if (ask.words.size > 0 && !(asking->sorting->words = asking->words = malloc(sizeof *asking->words))) return ERR_MEMORY;
    if (asking->words) words_read(asking->words, ask.words);
    asking->sorting->rough = bytes_equal_text(ask.side, "glance");
    if (bytes_equal_text(ask.side, "received") || asking->sorting->rough)
        (void)window_next(asking, ask.before != 0 ? MIN((ask.before - 1) / RUN_ROWS + 1, end) : end, &ask);
    else
        sorting_all(asking->sorting, true, 0, end);
    server_later(client, frame->tag, list_go_on);
    return OK;
}

/* --- the readers of an own publication --- */

struct answers {
    struct engine *engine;
    uint64_t id;
    struct buf blocks; /* struct own_block */
    struct answer_of {
        const char *arrival; /* query/arrival.h; null: the publication was recalled */
        const char *state;   /* of its node that is furthest behind; null: nothing was recalled from it */
        enum recall_outlook outlook;
        enum recall_state reached;
        const char *sent; /* as why_sent says of the newest part; null: no part is stored */
        bool received, seen;
        const char *through; /* the agency that passed a part on to it, or was permitted to; null: none */
        uint64_t keeper;     /* a standing publication through which it keeps a part of the recalled one; 0: none */
        bool emptied;        /* the publication has a stricter label now, and all parts were recalled from it */
    } * by_name;
    bool queued; /* a part is in this node's outbox */
};

static void block_note(void *context, uint64_t mark, struct own_block block) {
    struct answers *answers = context;
    if (!register_includes(answers->engine, answers->id, mark)) return;
    for (size_t at = 0; at < answers->blocks.size; at += sizeof block)
        if (memcmp(answers->blocks.data + at, &block, sizeof block) == 0) return;
    buf_put_raw(&answers->blocks, &block, sizeof block);
}

static bool queued_note(void *context, const struct item *item, const struct outbox_record *record) {
    struct answers *answers = context;
    (void)record;
    answers->queued |= parts_include(answers->engine, answers->id, item);
    return false;
}

static void answer_note(void *context, const struct recall_reader *reader) {
    const struct answers *answers = context;
    for (size_t i = 0; i < addressee_count(answers->engine) && reader->agency; i++) {
        struct answer_of *answer = &answers->by_name[i];
        if (strcmp(addressee_at(answers->engine, i)->name, reader->agency) != 0) continue;
        const bool behind =
            reader->outlook != answer->outlook ? reader->outlook < answer->outlook : reader->receipt.state < answer->reached;
        const char *through =
            reader->receipt.index != RECEIPT_DIRECT ? engine_agency_name(answers->engine, reader->receipt.via) : answer->through;
        if (!answer->state || behind)
            *answer = (struct answer_of){.state = reader->state, .outlook = reader->outlook, .reached = reader->receipt.state};
        answer->through = through;
    }
}

static enum err answers_gather(struct answers *answers) {
    enum err err = recalled_objects_each(answers->engine, block_note, answers);
    for (size_t at = 0; err == OK && at < answers->blocks.size; at += sizeof(struct own_block)) {
        struct own_block block;
        memcpy(&block, answers->blocks.data + at, sizeof block);
        err = recall_readers(answers->engine, block, answer_note, answers);
        if (err == ERR_NOT_FOUND) err = OK;
    }
    return err == OK ? buf_result(&answers->blocks) : err;
}

static bool is_waiting(const struct engine *engine, const struct sorting *sorting, const uint8_t *agency_id) {
    const struct member *members = (const void *)sorting->members.data;
    for (size_t i = 0; owed_list_of(engine, agency_id) && i < sorting->members.size / sizeof *members; i++)
        if (owed_has(engine, agency_id, members[i].cursor)) return true;
    return false;
}

/* New partners and new members of a group get a publication whole, so its first part tells who they are. */
static void later_find(struct engine *engine, const struct row *row, struct holders *out) {
    struct object_view view;
    uint8_t id[ITEM_ID_BYTES_MAX];
    if (row->parts == 0 || object_view_at(engine, &view, row->first) != OK) return;
    const uint64_t modified_ms = view.item.modified_ms;
    const struct bytes name = bytes_of(memcpy(id, view.item.id.data, view.item.id.size), view.item.id.size);
    holders_of(engine, stored_versions(engine, name), modified_ms, NULL, out);
}

static void sighters_note(struct answers *answers, const struct object_view *view) {
    struct sightings_told sightings;
    struct sighter_told told;
    SCOPED struct buf sighters = {0};
    sighting_totals(answers->engine, &sightings, &sighters, view, TLP_NONE);
    struct pack_reader reader = pack_reader_of(sightings.by.values);
    for (uint32_t i = 0; i < sightings.by.count && schema_next(&told, sighter_told_schema(), &reader); i++)
        for (size_t k = 0; k < addressee_count(answers->engine) && told.counts[SIGHTING_SEEN] > 0; k++)
            answers->by_name[k].seen |= bytes_equal_text(told.name, addressee_at(answers->engine, k)->name);
}

/* Notes the readers of the part's recalled versions: a later version may have left them out. */
static enum err earlier_note(struct answers *answers, const struct object_view *view) {
    struct object_recall recall = {0};
    uint8_t id[ITEM_ID_BYTES_MAX];
    const struct bytes name = bytes_of(memcpy(id, view->item.id.data, view->item.id.size), view->item.id.size);
    enum err err = object_recall_get(answers->engine, name, &recall);
    for (size_t i = 0; (err == OK || err == ERR_NOT_FOUND) && i < recall.count; i++)
        err = recall_readers(answers->engine, recall.blocks[i].block, answer_note, answers);
    object_recall_free(&recall);
    return err == ERR_NOT_FOUND ? OK : err;
}

/* The cursor of the version of this part that counts at the agency; 0: it has none. Views end. */
static uint64_t held_at(struct engine *engine, uint64_t cursor, const uint8_t *agency_id) {
    struct object_view view;
    if (object_view_at(engine, &view, cursor) != OK) return 0;
    const struct stored_version *held = holders_version_at(engine, stored_versions(engine, view.item.id), agency_id);
    return held ? held->cursor : 0;
}

/* A reader of a recalled publication erases a shared part, and gets it again (staying.h). So its receipt does not tell all. */
static void keepers_note(struct answers *answers, const struct client *client, const struct sorting *sorting,
                         const struct publication_head *recalled) {
    struct engine *engine = answers->engine;
    for (size_t name = 0; name < addressee_count(engine); name++) {
        const uint8_t *agency_id = addressee_at(engine, name)->agency_id;
        if (publication_reaches(recalled, agency_id, publication_grouped(recalled) ? recalled->group_id : NULL) == REACH_NONE)
            continue;
        for (size_t at = 0; at < sorting->kept.size && answers->by_name[name].keeper == 0; at += 16) {
            const struct inclusions found = register_of_mark(engine, get_be64(sorting->kept.data + at));
            enum publication_reach nearest = REACH_NONE;
            uint64_t keeper = 0;
            for (const struct inclusion *each = found.list; each < found.list + found.count; each++) {
                struct publication_head head;
                const struct registered *row = register_find(engine, each->id, &head);
                if (!row || row->recalled_ms != 0 || !secrecy_shown(engine, &client->principal, &head.source)) continue;
                const enum publication_reach reach =
                    publication_reaches(&head, agency_id, publication_grouped(&head) ? head.group_id : NULL);
                if (reach <= nearest) continue;
                nearest = reach;
                keeper = row->id;
            }
            if (keeper != 0 && held_at(engine, get_be64(sorting->kept.data + at + 8), agency_id) != 0)
                answers->by_name[name].keeper = keeper;
        }
    }
}

static void emptied_note(struct answers *answers, const struct sorting *sorting) {
    const struct member *members = (const void *)sorting->members.data;
    const size_t count = sorting->members.size / sizeof *members;
    for (size_t name = 0; name < addressee_count(answers->engine) && count <= SIGHTED_PARTS_MAX; name++) {
        struct answer_of *answer = &answers->by_name[name];
        answer->emptied = answer->state != NULL;
        for (size_t i = 0; i < count && answer->emptied; i++)
            answer->emptied = held_at(answers->engine, members[i].cursor, addressee_at(answers->engine, name)->agency_id) == 0;
    }
}

/* Notes whether the agency of this name has got the part. False: the part cannot be read, or was not sent there. */
static bool part_note(struct answers *answers, size_t name, uint64_t cursor) {
    struct engine *engine = answers->engine;
    struct answer_of *answer = &answers->by_name[name];
    const uint8_t *agency_id = addressee_at(engine, name)->agency_id;
    struct object_view view;
    uint8_t id[ITEM_ID_BYTES_MAX];
    if (object_view_at(engine, &view, cursor) != OK) return false;
    const struct sent sent =
        why_sent(engine, agency_id, bytes_of(memcpy(id, view.item.id.data, view.item.id.size), view.item.id.size), &view);
    answer->received = why_received(engine, agency_id, &sent);
    answer->sent = sent.state;
    answer->arrival = reach_arrival(engine, agency_id, &sent, answer->seen);
    return strcmp(sent.state, "no") != 0;
}

/* Each member has parts of its own in a notification, and a report ends with one for each member. */
static void split_note(struct answers *answers, const struct sorting *sorting, const struct publication_head *head) {
    const struct member *members = (const void *)sorting->members.data;
    const size_t count = sorting->members.size / sizeof *members;
    for (size_t name = 0; name < addressee_count(answers->engine); name++) {
        bool found = !ids_have(head->readers, addressee_at(answers->engine, name)->agency_id, REGISTER_READER_BYTES);
        for (size_t back = 1; !found && back <= count && back <= SPLIT_PARTS_MAX; back++)
            found = part_note(answers, name, members[count - back].cursor);
        if (!found && count > SPLIT_PARTS_MAX) answers->by_name[name] = (struct answer_of){0};
    }
}

/* An agency has received a publication once it has the newest part, and has seen it once it reports a sighting of any. */
static enum err progress_note(struct answers *answers, const struct sorting *sorting, const struct publication_head *head) {
    struct engine *engine = answers->engine;
    const struct member *members = (const void *)sorting->members.data;
    struct object_view view;
    uint64_t newest = 0;
    for (size_t i = 0; i < sorting->members.size / sizeof *members; i++) {
        if (members[i].cursor > newest) newest = members[i].cursor;
        if (i < SIGHTED_PARTS_MAX && object_view_at(engine, &view, members[i].cursor) == OK) sighters_note(answers, &view);
    }
    if (newest == 0 || object_view_at(engine, &view, newest) != OK) return OK;
    const bool split = finding_part_is(&view.item);
    const enum err err = earlier_note(answers, &view);
    if (split) split_note(answers, sorting, head);
    for (size_t i = 0; !split && i < addressee_count(engine); i++) {
        if (part_note(answers, i, newest)) continue;
        /* The current version may be for the readers of another publication. */
        const uint64_t held = held_at(engine, newest, addressee_at(engine, i)->agency_id);
        if (held != 0) (void)part_note(answers, i, held);
    }
    return err;
}

static void permitted_note(struct answers *answers, const struct client *client) {
    struct engine *engine = answers->engine;
    struct permission_row row;
    for (size_t i = 0; (i = dialogue_next(engine, &dialogue_permissions, i, NULL, 0, &row)) != SIZE_MAX; i++) {
        if (!row.head.of_us || row.head.state == PERMISSION_ASKED || row.head.state == PERMISSION_DENIED) continue;
        if (!register_includes(engine, answers->id, recalled_mark(engine, NULL, row.permit.object_id))) continue;
        for (size_t k = 0; k < addressee_count(engine); k++)
            if (!answers->by_name[k].through &&
                memcmp(addressee_at(engine, k)->agency_id, row.permit.reader, AGENCY_ID_BYTES) == 0 &&
                dialogue_shown(engine, client, &dialogue_permissions, &row))
                answers->by_name[k].through = engine_agency_name(engine, row.head.other);
    }
}

/* Of a publication that stands. A part may also wait at a sibling. */
static const char *state_of(const struct answer_of *answer, bool waits) {
    if (waits || (answer->sent && strcmp(answer->sent, "waits") == 0)) return "waits";
    if (answer->emptied) return answer->state;
    if (answer->state) return "sent"; /* an earlier version of a part was recalled from it; it may have the other parts */
    if (!answer->sent || !answer->sent[0]) return "unknown";
    return strcmp(answer->sent, "yes") == 0 ? "sent" : "unsent";
}

static enum err readers_put(struct engine *engine, const struct client *client, const struct sorting *sorting,
                            const struct row *row, struct document_rows *out) {
    struct answers answers = {engine, row->id, .by_name = calloc(addressee_count(engine) + 1, sizeof *answers.by_name)};
    struct publication_head head;
    struct holders later = {0};
    SCOPED struct buf readers = {0};
    const bool recalled = row->id != 0 && register_find(engine, row->id, NULL)->recalled_ms != 0;
    enum err err = !answers.by_name ? ERR_MEMORY : recalled ? answers_gather(&answers) : OK;
    if (err == OK && !sorting_head(engine, row, &head, &readers)) err = ERR_CORRUPT;
    if (err == OK && !recalled) err = progress_note(&answers, sorting, &head);
    if (err == OK && recalled) keepers_note(&answers, client, sorting, &head);
    if (err == OK && !recalled && label_before(engine, row) != TLP_NONE) emptied_note(&answers, sorting);
    if (err == OK && !recalled && row->id != 0 && row->parts != register_find(engine, row->id, NULL)->parts)
        err = outbox_take_back(engine, NULL, queued_note, &answers, &(uint64_t){0});
    if (err == OK && !recalled && row->id != 0) permitted_note(&answers, client);
    later_find(engine, row, &later);
    if (err == OK && !sorting_head(engine, row, &head, &readers)) err = ERR_CORRUPT;
    for (size_t i = 0; err == OK && i < addressee_count(engine); i++) {
        const uint8_t *agency_id = addressee_at(engine, i)->agency_id;
        const enum publication_reach reach =
            publication_reaches(&head, agency_id, publication_grouped(&head) ? head.group_id : NULL);
        const char *state = recalled ? answers.by_name[i].state : NULL;
        const bool direct = reach != REACH_NONE && (reach != REACH_OPEN || state || holders_agency(&later, agency_id));
        const char *through = direct ? NULL : answers.by_name[i].through;
        if (!direct && !through) continue;
        if (!state && through) state = "passed";
        if (!state && recalled) state = "nothing recalled";
        if (!state) state = state_of(&answers.by_name[i], answers.queued || is_waiting(engine, sorting, agency_id));
        const bool keeps = answers.by_name[i].keeper != 0;
        char keeper[REGISTER_ID_CHARS + 1] = "";
        if (keeps) register_id_text(keeper, answers.by_name[i].keeper);
        if (keeps && strcmp(state, "erased") == 0) state = "kept: another publication";
        const char *arrival = strcmp(state, "waits") == 0 ? "not yet" : answers.by_name[i].arrival;
        document_row(
            out, KEY("agency", addressee_at(engine, i)->name), KEY("arrival", arrival ? arrival : ""),
            KEY_IF(keeps, KEY("kept_through", keeper)),
            KEY("linked", (bool)(guest_is(agency_id) || gossip_delivery(engine->gossip, agency_id, 0) != DELIVERY_UNLINKED)),
            KEY("received", answers.by_name[i].received), KEY("seen", answers.by_name[i].seen), KEY("state", state),
            KEY_IF(through, KEY("through", through ? through : "")));
    }
    holders_free(&later);
    buf_free(&answers.blocks);
    free(answers.by_name);
    return err;
}

/* --- one publication --- */

static void objects_put(struct engine *engine, const struct sorting *sorting, const struct ask_publication *ask,
                        struct document_rows *out) {
    const struct member *members = (const void *)sorting->members.data;
    struct object_view view;
    SCOPED struct buf name = {0};
    for (uint64_t i = ask->offset; i < sorting->members.size / sizeof *members && out->count < limit_of(ask->limit); i++) {
        if (object_view_at(engine, &view, members[i].cursor) != OK) continue;
        buf_clear(&name);
        name_put(&name, &view.item, NULL);
        const char *value_kind = value_kind_of_item(&view.item);
        document_row(out, KEY("heading", TITLE_OF(&view.item)), KEY("id", view.item.id), KEY("label", tlp_name(members[i].tlp)),
                     KEY("name", bytes_of_buf(&name)), KEY("type", view.item.type), VALUE_KIND_KEY(value_kind));
    }
}

static enum err show_answer(struct engine *engine, struct client *client, const struct ask_publication *ask) {
    struct sorting *sorting = publication_asking_of(client)->sorting;
    const struct row *row = sorting_found(sorting, engine, &client->principal);
    struct document_rows objects = {0}, readers = {0};
    struct buf document = {0};
    if (!row) return server_refuse_as(client, ERR_NOT_FOUND, "publication.unknown");
    enum err err = sorting->own && sees_readers(client) ? readers_put(engine, client, sorting, row, &readers) : OK;
    if (err == OK) {
        objects_put(engine, sorting, ask, &objects);
        const size_t map = document_open(&document);
        row_keys_put(engine, client, &document, row);
        document_keys(&document, KEY("objects", &objects), KEY("readers", &readers), KEY("shared", row->shared));
        document_close(&document, map);
        shown_record(engine, client, objects.count);
        err = server_document(client, client->tag, &document);
    }
    buf_free(&objects.values);
    buf_free(&readers.values);
    return err;
}

static enum err show_go_on(struct engine *engine, struct client *client) {
    struct publication_asking *asking = publication_asking_of(client);
    struct ask_publication ask;
    enum err err = ask_publication_read(&ask, bytes_of_buf(&asking->body)) ? register_open(engine) : ERR_FORMAT;
    if (err == OK && !asking->sorting->done) err = sorting_turn(asking->sorting, engine, &client->principal);
    if (err == OK && !asking->sorting->done) return OK;
    if (err == OK) err = show_answer(engine, client, &ask);
    publication_asking_end(engine, client);
    return err;
}

enum err publications_ask_show(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_publication *ask = frame->record;
    enum err err = publication_asking_begin(client, frame);
    if (err == OK) err = sorting_one(publication_asking_of(client)->sorting, engine, client, ask->id, ask->author);
    if (err == OK) server_later(client, frame->tag, show_go_on);
    return err;
}
