#include "node/engine/serving/publications/whole_recall.h"

#include "gossip/codec/schema_table.h"
#include "node/engine/sharing/publish/addressing.h"
#include "node/base/ids.h"
#include "node/control/requests_publications.h"
#include "node/engine/base/memory/memory_sync.h"
#include "node/engine/holdings/objects/recall_ground.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/publications/asking.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/serving/publications/staying.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/sharing/publish/outbox_record.h"
#include "node/engine/holdings/recall/ends/awaited.h"
#include "node/engine/holdings/recall/ends/belongings.h"
#include "node/engine/base/runtime/request_answers.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/base/policy/completeness.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/json/document_map.h"
#include "node/formats/stix/correction.h"
#include "node/engine/base/runtime/guest_rows.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define STEP_ITEMS      8192 /* that one step of a job looks at */
#define TURN_PARTS      512  /* that a request weighs, or a job ends, in one round */
#define RETRY_MS        10000
#define PAUSE_MS        500
#define SIBLINGS_REASON "its publications were recalled"

SCHEMA(whole_job, IS(1), UINT(id), UINT(after), UINT(before), BOOL(erasure), STR(reason, 0, RECALL_REASON_BYTES_MAX),
       BOOL(repeated));

static enum err job_keep(struct store_batch *batch, const struct whole_job *job) {
    return rows_put_record(batch, ROW_KEY(ROW_WHOLE_RECALL, job->id), whole_job_schema(), job);
}

static struct part part_of(struct engine *engine, const struct item *item) {
    return (struct part){recalled_mark(engine, NULL, item->id), part_version(item)};
}

/* --- a step of a job --- */

struct step {
    struct engine *engine;
    struct store_batch *batch;
    const struct whole_job *job;
    struct publication_head head;
    struct staying staying;
    struct buf *records; /* for the outbox, one for each set of readers */
    size_t record_count, record_capacity;
    struct buf keepers; /* the ids of the publications that keepers_note has stored */
    struct buf found;   /* struct part: of a notification */
};

/* Takes no record before number *first, and moves that behind its own, so that an object's versions keep their order. */
static enum err stay_queue(struct step *step, const struct stay *stay, size_t *first) {
    struct page_head page;
    struct item item;
    struct bytes encoded;
    SCOPED struct buf agencies = {0}, head = {0}, only = {0};
    enum err err = store_item(step->engine->store, stay->cursor, &page, &item, &encoded);
    if (err != OK) return err;
    buf_put_raw(&agencies, step->engine->agency_id, AGENCY_ID_BYTES);
    buf_put(&agencies, bytes_of_buf(&stay->agencies));
    /* Those who would need an exception are among the agencies only if they have the object already (staying.c). */
    struct outbox_record record = {.recipients = stay->everybody ? OUTBOX_EVERYBODY : OUTBOX_EXCEPTION,
                                   .group_set = stay->grouped,
                                   .agencies = bytes_of_buf(&agencies),
                                   .withheld = bytes_of_buf(&stay->withheld)};
    memcpy(record.group_id, stay->group_id, HASH_BYTES);
    if (stay->group_lost) {
        buf_put_u8(&only, EXCLUSION_BUT_TO);
        buf_put(&only, bytes_of_buf(&stay->agencies));
        record.withheld = bytes_of_buf(&only);
    }
    err = agencies.failed || only.failed ? ERR_MEMORY : outbox_record_write(&head, &record);
    struct buf *out = step->records + *first, *end = step->records + step->record_count;
    while (out < end && (out->size < head.size || !bytes_equal(bytes_of(out->data, head.size), bytes_of_buf(&head)))) out++;
    if (err == OK && out == end && (out = array_room(step->records, step->record_count, &step->record_capacity, sizeof *out))) {
        step->records = out;
        out += step->record_count++;
        *out = head;
        head = (struct buf){0};
    }
    if (err == OK && out) outbox_record_item(out, OUTBOX_ITEM_KEPT, encoded);
    if (err == OK && out) *first = (size_t)(out - step->records) + 1;
    return err != OK ? err : out ? buf_result(out) : ERR_MEMORY;
}

/* `said`: the content that stays barred (struct end). */
static void end_put(struct step *step, struct bytes id, uint64_t modified_ms, enum end_kind kind, uint64_t said) {
    const struct object_name name = {step->engine->agency_id, id};
    struct end end = ending_upto(step->engine, name, step->job->erasure ? END_ERASED : kind, modified_ms);
    end.said = said;
    /* What the sibling has published since its recall may not be here yet, and must not end. */
    if (step->job->repeated && kind == END_DROPPED) end.at_ms = step->staying.written_ms + 1;
    ending_put(step->engine, step->batch, name, &end, (struct ending_reason){step->job->reason, step->head.source});
}

static void keepers_note(struct step *step, struct bytes id) {
    const struct inclusions found = register_of_object(step->engine, id);
    for (const struct inclusion *each = found.list; each < found.list + found.count; each++) {
        const struct registered *row = register_find(step->engine, each->id, NULL);
        if (!row || row->recalled_ms != 0 || ids_have(bytes_of_buf(&step->keepers), (const uint8_t *)&row->id, 8)) continue;
        buf_put_raw(&step->keepers, &row->id, 8);
        rows_put_numbers(step->batch, ROW_KEY(ROW_WHOLE_KEPT, row->id), &row->id, 1);
    }
}

static enum err part_end(struct step *step, struct bytes id) {
    struct engine *engine = step->engine;
    const struct staying *staying = &step->staying;
    struct page_head page;
    struct item item;
    struct bytes encoded;
    enum err err = staying_find(&step->staying, engine,
                                (struct recalled_publication){step->job->id, &step->head, step->job->erasure}, id, NULL);
    if (err == OK && staying->claimed) keepers_note(step, id);
    if (err != OK || staying->fate == FATE_GONE || staying->fate == FATE_UNCHANGED) return err;
    /* An erasure that is taken up late spares what was published on purpose since. */
    if (step->job->repeated && step->job->erasure && staying_claimed(engine, id) &&
        staying->written_ms > register_find(engine, step->job->id, NULL)->recalled_ms)
        return OK;
    const bool dropped = staying->fate == FATE_NARROWS || staying->claimed;
    if (step->job->repeated && dropped && !staying->surplus) return OK;
    if ((err = store_item(engine->store, staying->cursor, &page, &item, &encoded)) != OK) return err;
    /* A correction is in no publication, but stands in for a version that was. */
    if (step->job->repeated && !correction_is(item.text) && !register_has_version(engine, &item, UINT64_MAX)) return OK;
    const uint64_t said = dropped ? 0 : ends_said(engine, step->batch, &item);
    for (size_t i = 0, first = 0; i < staying->count && err == OK; i++) err = stay_queue(step, &staying->list[i], &first);
    if (err == OK) end_put(step, id, staying->modified_ms, dropped ? END_DROPPED : END_RECALLED, said);
    return err;
}

/* Findings go to one agency in one notification, so nothing of them stays. */
static void findings_end(struct step *step, const struct item *item) {
    const struct part part = part_of(step->engine, item);
    buf_put_raw(&step->found, &part, sizeof part);
    end_put(step, item->id, item->modified_ms, END_RECALLED, 0);
}

/* A part that waits in the outbox leaves it, unless it waits for the readers of another publication. */
static bool waiting_take(void *context, const struct item *item, const struct outbox_record *record) {
    struct step *step = context;
    struct engine *engine = step->engine;
    if (list_set(record->list) || !parts_include(engine, step->job->id, item)) return false;
    if (!step->job->erasure && !finding_part_is(item) && staying_awaited(engine, item->id, record->agencies)) return false;
    if (stored_versions(engine, item->id).count == 0 && (step->job->erasure || !staying_claimed(engine, item->id)))
        end_put(step, item->id, item->modified_ms, END_RECALLED, ends_said(engine, step->batch, item));
    return true;
}

static uint64_t foreign_skip(void *context, uint64_t cursor) {
    const struct engine *engine = context;
    struct page_head head;
    for (size_t i = 0; i < STEP_ITEMS && store_page_head(engine->store, cursor, &head) == OK; i++) {
        if (memcmp(head.agency_id, engine->agency_id, AGENCY_ID_BYTES) == 0) break;
        cursor = head.cursor + head.item_count;
    }
    return cursor;
}

/* Ends the next parts, and stores how far it has come. */
static enum err step_make(struct step *step, struct whole_job *job) {
    struct engine *engine = step->engine;
    struct walk walk = {.engine = engine,
                        .depth = WALK_CURRENT,
                        .after = job->after,
                        .before = job->before,
                        .items_max = STEP_ITEMS,
                        .skip = foreign_skip,
                        .context = engine};
    struct object_view view;
    size_t parts = 0;
    enum err err = OK;
    memory_pack_begin(engine, step->batch, MAX(step->head.last_count, register_find(engine, job->id, NULL)->parts));
    while (err == OK && parts < TURN_PARTS && walk_next(&walk, &view)) {
        const bool own = !view.via && memcmp(view.author, engine->agency_id, AGENCY_ID_BYTES) == 0;
        if (!own || !parts_include(engine, job->id, &view.item)) continue;
        if (finding_part_is(&view.item))
            findings_end(step, &view.item);
        else
            err = part_end(step, view.item.id);
        if (err != OK) walk_back(&walk);
        parts++;
    }
    memory_pack_end(engine);
    const enum err read = walk_end(&walk);
    for (size_t i = 0; i < step->record_count; i++)
        if (!step->records[i].failed) outbox_add(engine, step->batch, bytes_of_buf(&step->records[i]));
    register_parts_put(engine, step->batch, job->id, step->head.time_ms, (const void *)step->found.data,
                       step->found.size / sizeof(struct part));
    if (err == OK) err = read;
    job->after = walk.after;
    ending_of(engine)->more_made = err == OK && parts == TURN_PARTS && !walk.done;
    if (err == OK && walk.done)
        rows_erase(step->batch, ROW_KEY(ROW_WHOLE_RECALL, job->id)); /* the reason may name a person */
    else if (job_keep(step->batch, job) != OK)
        err = ERR_MEMORY;
    return err;
}

static bool job_first(void *context, const struct stored_row *row) {
    buf_put(context, row->value);
    return false;
}

/* --- a sibling's recall --- */

void whole_recalls_learned(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    (void)batch;
    (void)fact;
    whole_recalls_of(engine)->heard = true;
}

static struct bytes handed_key(uint8_t out[static 8 + NODE_ID_BYTES], uint64_t id, const uint8_t *node_id) {
    put_be64(out, id);
    if (node_id) memcpy(out + 8, node_id, NODE_ID_BYTES);
    return bytes_of(out, node_id ? 8 + NODE_ID_BYTES : 8);
}

/* With `node_id`: has that node taken it up? */
static bool is_handed(const struct engine *engine, uint64_t id, const uint8_t *node_id) {
    uint8_t key[8 + NODE_ID_BYTES];
    return memory_get(engine, FACT_PUBLICATION_HANDED, handed_key(key, id, node_id), NULL) == OK;
}

static enum err taken_note(struct engine *engine, struct store_batch *batch, uint64_t id) {
    uint8_t key[8 + NODE_ID_BYTES];
    return memory_put(engine, batch,
                      &(struct memory_fact){.kind = FACT_PUBLICATION_HANDED, .key = handed_key(key, id, engine->node_id)});
}

void whole_recalls_handed(struct engine *engine, struct store_batch *batch, const struct memory_fact *fact) {
    if (fact->key.size != 8 || fact->value.size != 1) return;
    const bool worded = fact->hint.size > 0 && fact->hint.size <= RECALL_REASON_BYTES_MAX && pack_utf8_valid(fact->hint);
    const struct whole_job job = {
        get_be64(fact->key.data), 0, 0, fact->value.data[0] == 1, worded ? fact->hint : bytes_of_text(SIBLINGS_REASON), true};
    if (job_keep(batch, &job) != OK || taken_note(engine, batch, job.id) != OK) engine_fail(engine, "a recall cannot be stored");
    whole_recalls_of(engine)->due = true;
    engine_wake_at(engine, 0);
}

/* For the facts that came with a backup, or while this node ran a release that only kept them. */
static bool handed_load(void *context, const struct memory_fact *fact) {
    struct engine *engine = context;
    if (fact->key.size != 8 || is_handed(engine, get_be64(fact->key.data), engine->node_id)) return true;
    struct store_batch *batch = store_batch_new(engine->store);
    whole_recalls_handed(engine, batch, fact);
    store_commit(engine->store, batch, 0);
    return true;
}

enum err whole_recall_repeat(struct engine *engine, uint64_t id) {
    struct whole_job job = {.id = id, .reason = bytes_of_text(SIBLINGS_REASON), .repeated = true};
    SCOPED struct buf running = {0};
    bool found;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_WHOLE_RECALL, id), &running, &found);
    if (err == OK && found && !whole_job_read(&job, bytes_of_buf(&running))) err = ERR_CORRUPT;
    job.before = store_cursor_end(engine->store);
    if (err == OK) {
        struct store_batch *batch = store_batch_new(engine->store);
        err = job_keep(batch, &job);
        store_commit(engine->store, batch, 0);
        whole_recalls_of(engine)->due = true;
        engine_wake_at(engine, 0);
    }
    return err;
}

/* A job that was handed here gets its range, and takes its parts out of the outbox, once the facts about them have come. */
static enum err handed_begin(struct step *step, struct whole_job *job) {
    job->before = store_cursor_end(step->engine->store) + 1;
    const enum err err = outbox_take_back(step->engine, step->batch, waiting_take, step, &(uint64_t){0});
    return err == OK ? job_keep(step->batch, job) : err;
}

static enum err keeper_look(void *context, const struct stored_row *row) {
    struct engine *engine = context;
    if (row->value.size != 8) return ERR_CORRUPT;
    const struct whole_job job = {.id = get_be64(row->value.data),
                                  .before = store_cursor_end(engine->store),
                                  .reason = bytes_of_text(SIBLINGS_REASON),
                                  .repeated = true};
    enum err err = memory_get(engine, FACT_PUBLICATION_RECALLED, row->value, NULL);
    if (err != OK) return err == ERR_NOT_FOUND ? OK : err;
    struct store_batch *batch = store_batch_new(engine->store);
    err = job_keep(batch, &job);
    if (err == OK) rows_drop(batch, row->key);
    store_commit(engine->store, batch, 0);
    whole_recalls_of(engine)->due = true;
    return err;
}

/* Waits for what was to stay, which a job finds only in the store, and for the sibling's other publications. */
static void keepers_look(struct engine *engine) {
    if (engine->replaying || outbox_of(engine)->first < outbox_of(engine)->urgent_end) return;
    if (memory_lagging(engine, MEMORY_ARRIVING, NULL) > 0) return;
    whole_recalls_of(engine)->heard = false;
    engine_settle(engine);
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_WHOLE_KEPT), keeper_look, engine);
    if (err != OK)
        engine_event(engine, LOG_RECALL_FAILED, NULL, "parts of recalled publications may stay until the next start: %s",
                     err_text(err));
}

/* --- the module --- */

void whole_recalls_work(struct engine *engine) {
    struct whole_recalls *recalls = whole_recalls_of(engine);
    struct step step = {.engine = engine};
    struct whole_job job;
    SCOPED struct buf value = {0};
    ending_of(engine)->more_made = false;
    if (recalls->heard && !recalls->due) keepers_look(engine);
    if (!recalls->due) return;
    engine_wake_at(engine, MAX(recalls->retry_ms, recalls->pause_ms));
    if (engine_monotonic_ms(engine) < MAX(recalls->retry_ms, recalls->pause_ms)) return;
    engine_settle(engine);
    enum err err = rows_each(engine->store, ROW_RANGE(ROW_WHOLE_RECALL), job_first, &value);
    recalls->due = err != OK || value.size > 0;
    if (err == OK && recalls->due) err = whole_job_read(&job, bytes_of_buf(&value)) ? register_open(engine) : ERR_CORRUPT;
    const bool runs = err == OK && recalls->due;
    if (runs && job.repeated && (engine->replaying || memory_lagging(engine, MEMORY_ARRIVING, NULL) > 0)) {
        recalls->pause_ms = engine_monotonic_ms(engine) + PAUSE_MS;
    } else if (runs && !register_find(engine, job.id, &step.head)) {
        err = ERR_CORRUPT;
    } else if (runs) {
        const bool begins = job.repeated && job.before == 0;
        step.batch = store_batch_new(engine->store);
        step.job = &job;
        err = begins ? handed_begin(&step, &job) : step_make(&step, &job);
        recalls->wait.end = ending_of(engine)->next;
        store_commit(engine->store, step.batch, 0);
        if (begins) engine_settle(engine); /* the outbox reads its records again */
    }
    if (err != OK && recalls->retry_ms == 0)
        engine_event(engine, LOG_RECALL_FAILED, NULL, "a publication cannot be recalled whole: %s; the node keeps trying",
                     err_text(err));
    recalls->retry_ms = err == OK ? 0 : engine_monotonic_ms(engine) + RETRY_MS;
    for (size_t i = 0; i < step.record_count; i++) buf_free(&step.records[i]);
    free(step.records);
    buf_free(&step.keepers);
    buf_free(&step.found);
    staying_free(&step.staying);
}

enum err whole_recalls_load(struct engine *engine) {
    struct whole_recalls *recalls = whole_recalls_of(engine);
    bool kept = false;
    enum err err = rows_any(engine->store, ROW_RANGE(ROW_WHOLE_RECALL), &recalls->due);
    if (err == OK) err = rows_any(engine->store, ROW_RANGE(ROW_WHOLE_KEPT), &kept);
    recalls->heard = recalls->due || kept;
    return err == OK ? memory_each(engine, FACT_PUBLICATION_HANDED, bytes_of(NULL, 0), handed_load, engine) : err;
}

/* --- the request --- */

static enum err answer(const struct engine *engine, struct client *client, bool dry) {
    const struct publication_asking *asking = publication_asking_of(client);
    struct buf body = {0};
    char id[REGISTER_ID_CHARS + 1] = "";
    const bool unlinked = !dry && client->principal.role == BY_LOGIN && awaited_unlinked(engine);
    if (asking->id != 0) register_id_text(id, asking->id);
    document_map(&body, KEY("dry_run", dry), KEY("ended", asking->ended), KEY("id", id), KEY("kept", asking->kept),
                 KEY("parts", asking->ended + asking->kept), KEY_IF(unlinked, KEY("unlinked", unlinked)));
    return server_document(client, client->tag, &body);
}

static enum err job_await(struct engine *engine, struct client *client) {
    const struct whole_recalls *recalls = whole_recalls_of(engine);
    const enum err err = recalls->retry_ms != 0 ? ERR_CORRUPT : recalls->due ? ERR_BUSY : ending_done(engine, recalls->wait);
    const char *why = recalls->due ? NULL : publisher_barred(engine);
    if (err == OK) return outbox_awaits(engine, outbox_of(engine)->urgent_end) ? OK : answer(engine, client, false);
    if (err != ERR_BUSY) return server_refuse_as(client, err, "recall.parts-pending");
    return why ? server_refuse_as(client, ERR_DENIED, "recall.unsent", WITH(why, why)) : OK;
}

/* A run becomes a publication of the register first. */
static enum err job_begin(struct engine *engine, struct client *client, const struct ask_whole_recall *ask,
                          struct publication_head head) {
    struct publication_asking *asking = publication_asking_of(client);
    struct whole_recalls *recalls = whole_recalls_of(engine);
    char id[REGISTER_ID_CHARS + 1];
    uint64_t waited = 0;
    if (asking->id == 0) {
        asking->id = register_id_new(engine);
        head.source = asking->secrecy;
        register_put(engine, asking->id, &head, (const void *)asking->parts.data, asking->parts.size / sizeof(struct part));
    }
    memory_work(engine); /* the register is on disk before the job that reads it */
    engine_settle(engine);
    uint8_t room[RECALL_REASON_BYTES_MAX];
    const struct whole_job job = {
        asking->id, 0, store_cursor_end(engine->store), ask->erasure, recall_reason_typed(ask->reason, room), false};
    struct step step = {.engine = engine, .job = &job, .head = head, .batch = store_batch_new(engine->store)};
    if (!recalls->due && ending_done(engine, recalls->wait) != ERR_BUSY)
        recalls->wait = (struct ending_wait){ending_of(engine)->next, ending_of(engine)->next, true};
    register_recall(engine, step.batch, asking->id);
    rows_drop(step.batch, ROW_KEY(ROW_WHOLE_KEPT, asking->id));
    enum err err = job_keep(step.batch, &job);
    if (err == OK) err = outbox_take_back(engine, step.batch, waiting_take, &step, &waited);
    register_id_text(id, asking->id);
    ledger_act(engine, step.batch, client, "publication recall", id);
    store_commit(engine->store, step.batch, 0);
    engine_settle(engine); /* the outbox reads its records again */
    asking->ended += waited;
    recalls->due = true;
    recalls->retry_ms = 0;
    engine_wake_at(engine, 0);
    log_event(LOG_RECALL_ASKED, LOG_FIELDS(LOG_NUMBER("objects", asking->ended + asking->kept), LOG_NUMBER("uid", client->uid)),
              "user %u recalled the publication %s", (unsigned)client->uid, id);
    return err;
}

static enum err not_whole(struct client *client) {
    return server_refuse_as(client, ERR_DENIED, "recall.partly-hidden", WITH(role, principal_role_name(client->principal.role)));
}

/* A node ends only the parts that it holds. The register does not count those of a notification. */
static enum err parts_check(struct engine *engine, struct client *client, const struct row *row, uint64_t first_ms) {
    const struct registered *entry = register_find(engine, row->id, NULL);
    if (!entry || (entry->parts > 0 && row->parts >= entry->parts) || completeness_of(engine)->row.before_ms <= first_ms) return OK;
    if (!completeness_holder(engine) && (entry->recalled_ms != 0 || row->parts > 0)) return OK;
    return server_refuse_as(client, ERR_DENIED, "recall.parts-lacking");
}

/* Notes a member of a run, with what belongs to it: a file's content fills blocks of its own, which are runs by themselves. */
static void run_note(struct engine *engine, struct publication_asking *asking, struct object_view view) {
    struct belongings belongings = {0};
    uint8_t room[ITEM_ID_BYTES_MAX];
    for (size_t at = 0, found = 1; found;) {
        const struct part part = part_of(engine, &view.item);
        buf_put_raw(&asking->parts, &part, sizeof part);
        secrecy_join(&asking->secrecy, object_secrecy(engine, &view));
        belongings_add(&belongings, engine, engine->agency_id, &view.item);
        for (found = 0; !found && at < belongings.ids.size;) {
            struct pack_reader rest = pack_reader_of(bytes_of(belongings.ids.data + at, belongings.ids.size - at));
            const struct bytes id = pack_read_str(&rest);
            at = id.size > 0 ? belongings.ids.size - rest.cursor.left : belongings.ids.size;
            found = id.size > 0 && id.size <= sizeof room &&
                    object_view_newest(engine, &view, bytes_of(memcpy(room, id.data, id.size), id.size), engine->agency_id) == OK;
        }
    }
    asking->parts.failed |= belongings.ids.failed;
    belongings_free(&belongings);
}

/* A publication to everybody is also for those who are pinned later. */
static bool readers_addressed(struct engine *engine, const struct publication_head *head) {
    if (head->everybody) return addressing_everybody(engine);
    for (size_t i = 0; !publication_grouped(head) && i < addressee_count(engine); i++)
        if (publication_reaches(head, addressee_at(engine, i)->agency_id, NULL) >=
                (i < engine->name_count || head->others ? REACH_OPEN : REACH_NAMED) &&
            !addressing_agencies(engine, bytes_of(addressee_at(engine, i)->agency_id, AGENCY_ID_BYTES)))
            return false;
    return true;
}

static enum err members_weigh(struct engine *engine, struct client *client, struct recalled_publication recalled) {
    struct publication_asking *asking = publication_asking_of(client);
    const struct member *members = (const void *)asking->sorting->members.data;
    const size_t count = asking->sorting->members.size / sizeof *members, end = asking->at + TURN_PARTS;
    struct staying staying = {0};
    enum err err = OK;
    for (; err == OK && asking->at < count && asking->at < end; asking->at++) {
        struct object_view view;
        uint8_t room[ITEM_ID_BYTES_MAX];
        if (object_view_at(engine, &view, members[asking->at].cursor) != OK) continue;
        const struct bytes id = bytes_of(memcpy(room, view.item.id.data, view.item.id.size), view.item.id.size);
        const uint64_t modified_ms = view.item.modified_ms;
        if (finding_part_is(&view.item)) {
            asking->ended++;
            continue;
        }
        if (recalled.id == 0) run_note(engine, asking, view);
        err = staying_find(&staying, engine, recalled, id, &client->principal);
        if (err == OK && staying.unseen) err = not_whole(client);
        if (err == OK && staying.fate == FATE_ENDS && !addressing_ends(engine, id, modified_ms)) err = ERR_DENIED;
        asking->ended += staying.fate == FATE_ENDS;
        asking->kept += staying.fate == FATE_UNCHANGED || staying.fate == FATE_NARROWS;
    }
    staying_free(&staying);
    return err != OK ? err : asking->parts.failed ? ERR_MEMORY : asking->at < count ? ERR_BUSY : OK;
}

/* ERR_BUSY: it goes on in the next round. */
static enum err request_turn(struct engine *engine, struct client *client, const struct ask_whole_recall *ask) {
    struct publication_asking *asking = publication_asking_of(client);
    struct sorting *sorting = asking->sorting;
    struct publication_head head;
    SCOPED struct buf readers = {0};
    enum err err = register_open(engine);
    if (err == OK && !sorting->done) err = sorting_turn(sorting, engine, &client->principal);
    if (err != OK || !sorting->done) return err != OK ? err : ERR_BUSY;
    const struct row *row = sorting_found(sorting, engine, &client->principal);
    if (!row) return server_refuse_as(client, ERR_NOT_FOUND, "publication.unknown");
    if (!sorting->own) return server_refuse_as(client, ERR_DENIED, "recall.received");
    asking->id = row->id;
    err = sorting_head(engine, row, &head, &readers) ? OK : ERR_CORRUPT;
    if (err == OK && row->id != 0 && client->principal.role != BY_LOGIN &&
        (sorting->hidden || !secrecy_shown(engine, &client->principal, &head.source)))
        err = not_whole(client);
    if (err == OK && !readers_addressed(engine, &head)) err = ERR_DENIED;
    if (err == OK) err = parts_check(engine, client, row, head.first_ms);
    if (err == OK) err = members_weigh(engine, client, (struct recalled_publication){row->id, &head, ask->erasure});
    if (err == OK && !ask->dry_run) err = job_begin(engine, client, ask, head);
    return err;
}

static enum err request_go_on(struct engine *engine, struct client *client) {
    struct publication_asking *asking = publication_asking_of(client);
    struct ask_whole_recall ask;
    const enum err err = ask_whole_recall_read(&ask, bytes_of_buf(&asking->body)) ? request_turn(engine, client, &ask) : ERR_FORMAT;
    if (err == ERR_BUSY) return OK;
    sorting_free(asking->sorting);
    free(asking->sorting);
    asking->sorting = NULL;
    if (err != OK || ask.dry_run) return err != OK ? err : answer(engine, client, true);
    server_later(client, client->tag, job_await);
    return OK;
}

enum err whole_recall_ask(struct engine *engine, struct client *client, const struct frame *frame) {
    const struct ask_whole_recall *ask = frame->record;
    if (client->principal.role != BY_LOGIN && (ask->erasure || !client->principal.writes))
        return server_refuse_as(client, ERR_DENIED, ask->erasure ? "recall.erase-right" : "recall.right",
                                WITH(role, principal_role_name(client->principal.role)));
    if (ask->reason.size > RECALL_REASON_BYTES_MAX)
        return server_refuse_as(client, ERR_RANGE, "recall.reason-long", WITH(most, RECALL_REASON_BYTES_MAX));
    engine_settle(engine);
    enum err err = publication_asking_begin(client, frame);
    if (err == OK) err = sorting_one(publication_asking_of(client)->sorting, engine, client, ask->id, bytes_of(NULL, 0));
    if (err == OK) server_later(client, frame->tag, request_go_on);
    return err;
}
