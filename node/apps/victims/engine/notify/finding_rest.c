#include "node/apps/victims/engine/notify/finding_rest.h"

#include "gossip/records/recall.h"
#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/base/texts.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/holdings/recall/ends/ending.h"
#include "node/engine/holdings/objects/object.h"
#include "node/engine/holdings/objects/register.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/policy/lifetime.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/request_object.h"

#include <stdlib.h>

struct resting {
    const struct item *part;
    const struct finding_origin *origin; /* null: the part is an own one */
    struct finding_reader reader;
    struct item rest;
    struct buf text;
    char id[sizeof FINDING_PART_TYPE "--" + UUID_CHARS];
};

/* Two nodes that carry out one erasure make the same object. */
static const struct item *rest_of(struct resting *resting, struct bytes places, bool words) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity findings rest", resting->part->id, places);
    strcpy(resting->id, FINDING_PART_TYPE "--");
    request_object_uuid(resting->id + strlen(resting->id), hash);
    buf_clear(&resting->text);
    finding_rest_write(&resting->text, &resting->reader, resting->part, resting->id, places, words, resting->origin);
    resting->rest = *resting->part;
    resting->rest.id = bytes_of_text(resting->id);
    resting->rest.text = bytes_of_buf(&resting->text);
    return &resting->rest;
}

/* The member has been granted these rows already, also those that needed an exception. */
static enum err record_put(struct buf *records, const struct engine *engine, const struct item *rest, const uint8_t *to) {
    uint8_t agencies[2 * AGENCY_ID_BYTES], only[1 + AGENCY_ID_BYTES] = {EXCLUSION_BUT_TO};
    SCOPED struct buf record = {0}, encoded = {0};
    struct marks marks;
    memcpy(agencies, engine->agency_id, AGENCY_ID_BYTES);
    memcpy(agencies + AGENCY_ID_BYTES, to, AGENCY_ID_BYTES);
    memcpy(only + 1, to, AGENCY_ID_BYTES);
    enum err err = marks_decode(&marks, rest->marks);
    struct outbox_record head = {.recipients = OUTBOX_EXCEPTION,
                                 .group_set = err == OK && marks.group.size == HASH_BYTES,
                                 .agencies = bytes_of(agencies, agency_is_own(engine, to) ? AGENCY_ID_BYTES : sizeof agencies)};
    if (head.group_set) memcpy(head.group_id, marks.group.data, HASH_BYTES);
    if (head.group_set) head.withheld = bytes_of(only, sizeof only);
    if (err == OK) err = outbox_record_write(&record, &head);
    if (err == OK) err = item_encode(&encoded, rest);
    if (err == OK) outbox_record_item(&record, 0, bytes_of_buf(&encoded));
    if (err == OK) err = buf_result(&record);
    if (err == OK) buf_put_u32(records, (uint32_t)record.size);
    if (err == OK) buf_put(records, bytes_of_buf(&record));
    return err == OK ? buf_result(records) : err;
}

/* Each row is judged as a part of its own, so by the rule that has found the whole. */
static enum err rest_put(struct buf *records, struct engine *engine, struct resting *resting, struct subject_asked erased) {
    uint8_t places[FINDINGS_ROWS_MAX];
    size_t count = 0;
    bool failed = false;
    for (size_t i = 0; i < resting->reader.count; i++) {
        places[count] = (uint8_t)i;
        count += !subject_told(erased, rest_of(resting, bytes_of(places + count, 1), false));
        failed |= resting->text.failed;
    }
    const bool words = count > 0 && !subject_told(erased, rest_of(resting, bytes_of(places, 1), true));
    if (failed || resting->text.failed) return ERR_MEMORY;
    if (count == 0 || (count == resting->reader.count && words)) return OK;
    const struct item *rest = rest_of(resting, bytes_of(places, count), words);
    if (resting->text.failed) return ERR_MEMORY;
    return subject_told(erased, rest) ? OK : record_put(records, engine, rest, resting->reader.head.to);
}

static void rest_make(struct buf *records, struct engine *engine, const struct item *part, const struct finding_origin *origin,
                      struct subject_asked erased) {
    if (lifetime_over(part, engine_wall_ms(engine))) return;
    struct resting *resting = calloc(1, sizeof *resting);
    records->failed |= !resting;
    if (!resting) return;
    resting->part = part;
    resting->origin = origin;
    enum err err = finding_reader_open(&resting->reader, part);
    if (err == OK && (origin || register_recalled(engine, resting->reader.head.notification) == ERR_NOT_FOUND))
        err = rest_put(records, engine, resting, erased);
    records->failed |= err == ERR_MEMORY;
    finding_reader_free(&resting->reader);
    buf_free(&resting->text);
    free(resting);
}

void finding_rest(struct buf *records, struct engine *engine, const struct arrived *part, struct subject_asked erased) {
    const struct page_head *head = part->head;
    if (!finding_part_is(part->item) || (head && object_ended(engine, head, part->cursor, part->item))) return;
    const struct indexed_part *indexed = head ? finding_index_part(engine, part->cursor) : nullptr;
    if (!head || agency_is_own(engine, head->agency_id)) {
        rest_make(records, engine, part->item, nullptr, erased);
    } else if (indexed && indexed->ours) {
        struct finding_origin origin = {.block = head->seq, .index = head->item_first + (part->cursor - head->cursor)};
        memcpy(origin.agency_id, head->agency_id, AGENCY_ID_BYTES);
        memcpy(origin.node_id, head->node_id, NODE_ID_BYTES);
        rest_make(records, engine, part->item, &origin, erased);
    }
}

/* --- following the original --- */

enum { ORIGIN_NODE, ORIGIN_BLOCK, ORIGIN_INDEX, ORIGIN_NUMBERS };

void finding_rest_note(struct engine *engine, struct store_batch *batch, uint64_t cursor, const struct finding_origin *origin) {
    const uint64_t numbers[] = {store_id_mark(engine->store, bytes_of(origin->node_id, NODE_ID_BYTES)), origin->block,
                                origin->index};
    rows_put_numbers(batch, ROW_KEY(ROW_FINDINGS_REST, cursor), numbers, ORIGIN_NUMBERS);
}

struct following {
    struct store_batch *batch;
    const struct recall *recall;
    uint64_t node;
    struct buf ended; /* cursors */
};

/* A recall of the block's other objects moves the original into a replacement. */
static enum err rest_follow(void *context, const struct stored_row *row) {
    struct following *following = context;
    const struct recall *recall = following->recall;
    uint64_t numbers[ORIGIN_NUMBERS];
    if (row->value.size != sizeof numbers) return ERR_CORRUPT;
    for (size_t i = 0; i < ORIGIN_NUMBERS; i++) numbers[i] = get_be64(row->value.data + 8 * i);
    if (numbers[ORIGIN_NODE] != following->node || numbers[ORIGIN_BLOCK] != recall->block) return OK;
    if (recall_marked(recall, (uint32_t)numbers[ORIGIN_INDEX])) {
        buf_put_u64(&following->ended, row->numbers[0]);
    } else if (recall->replacement != 0) {
        numbers[ORIGIN_BLOCK] = recall->replacement;
        numbers[ORIGIN_INDEX] = recall_index_behind(recall, (uint32_t)numbers[ORIGIN_INDEX]);
        rows_put_numbers(following->batch, row->key, numbers, ORIGIN_NUMBERS);
    }
    return buf_result(&following->ended);
}

void finding_rest_recalled(struct engine *engine, struct store_batch *batch, const uint8_t *node_id, const struct recall *recall) {
    struct following following = {batch, recall, store_id_mark(engine->store, bytes_of(node_id, NODE_ID_BYTES)), {}};
    const enum err err = rows_load(engine->store, ROW_RANGE(ROW_FINDINGS_REST), rest_follow, &following);
    if (err != OK) engine_notice(engine, "findings that an erasure has left may outlast their recall: %s", err_text(err));
    for (size_t at = 0; at + 8 <= following.ended.size; at += 8) {
        struct object_view view;
        char id[ITEM_ID_BYTES_MAX + 1];
        if (object_view_at(engine, &view, get_be64(following.ended.data + at)) != OK) continue;
        text_cut_copy(id, sizeof id, view.item.id);
        ending_add(engine, batch, bytes_of_text(id), view.item.modified_ms, RECALL_BY_AUTHOR,
                   bytes_of_text("its sender has recalled it"));
    }
    buf_free(&following.ended);
}
