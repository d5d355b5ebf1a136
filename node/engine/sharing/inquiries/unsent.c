#include "node/engine/sharing/inquiries/unsent.h"

#include "node/engine/holdings/objects/holders.h"
#include "node/engine/sharing/publish/outbox.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"

#include <string.h>

struct unsent_note {
    uint64_t number;       /* in the queue */
    char uuid[UUID_CHARS]; /* of the item, which is the request's id */
};

static bool is_about_request(const struct item *item) {
    const struct dialogue_message *message = dialogue_inquiries.messages;
    while (message->type && !bytes_equal_text(item->type, message->type)) message++;
    return message->type && item->id.size > UUID_CHARS;
}

/* Reads each record once. These messages are on disk before their client is answered, so none is passed on its way there. */
static enum err notes_update(const struct engine *engine, struct buf *record) {
    struct unsent *unsent = unsent_of(engine);
    const struct statements *queue = statements_of(engine);
    if (unsent->seen <= queue->first || unsent->notes.failed) {
        buf_free(&unsent->notes);
        unsent->seen = queue->first;
    }
    for (; unsent->seen < queue->next; unsent->seen++) {
        struct unsent_note note = {.number = unsent->seen};
        struct item item;
        const enum err err = statement_queued(engine, note.number, record, &item);
        if (err != OK && err != ERR_NOT_FOUND) return err;
        if (err != OK || !is_about_request(&item)) continue;
        memcpy(note.uuid, item.id.data + item.id.size - UUID_CHARS, UUID_CHARS);
        buf_put_raw(&unsent->notes, (const uint8_t *)&note, sizeof note);
    }
    return buf_result(&unsent->notes);
}

enum err unsent_apply(const struct engine *engine, struct inquiry_row *row) {
    struct unsent *unsent = unsent_of(engine);
    struct unsent_note note;
    SCOPED struct buf record = {0};
    char uuid[UUID_CHARS + 1];
    bool waits = false;
    uuid_text(uuid, row->inquiry.id);
    arena_reset(&unsent->texts);
    enum err err = notes_update(engine, &record);
    for (size_t at = 0; err == OK && at < unsent->notes.size; at += sizeof note) {
        struct item item;
        memcpy(&note, unsent->notes.data + at, sizeof note);
        if (memcmp(note.uuid, uuid, UUID_CHARS) != 0) continue;
        const enum err found = statement_queued(engine, note.number, &record, &item);
        if (found != ERR_NOT_FOUND) err = found;
        waits |= found == OK;
        if (found != OK || bytes_equal_text(item.type, INQUIRY_TYPE)) continue; /* a request that waits is a draft */
        item.text = arena_copy(&unsent->texts, item.text);
        if (item.text.data) dialogue_foresee(engine, &item, row);
        if (!item.text.data) err = ERR_MEMORY;
    }
    return err != OK || waits ? err : ERR_NOT_FOUND;
}

bool unsent_objects_wait(struct engine *engine, struct schema_list objects) {
    struct pack_reader ids = pack_reader_of(objects.values);
    for (uint32_t i = 0; i < objects.count; i++)
        if (outbox_has(engine, pack_read_str(&ids))) return true;
    return false;
}

/* Has this agency's object left the outbox without this reader? */
static bool is_withheld(struct engine *engine, struct stored_versions stored, const uint8_t *reader) {
    const struct stored_version *own = stored_current(stored, engine->agency_id);
    struct holders holders = {0};
    if (!own || memcmp(reader, engine->agency_id, AGENCY_ID_BYTES) == 0) return false;
    holders_of(engine, stored, own->version.modified_ms, NULL, &holders);
    const bool withheld = !holders.unknown && !holders_agency(&holders, reader);
    holders_free(&holders);
    return withheld;
}

enum err unsent_objects_left(struct engine *engine, const struct inquiry_news *answer, const uint8_t *reader) {
    const struct read_mark reads = store_read_mark(engine->store);
    struct pack_reader ids = pack_reader_of(answer->objects.values);
    bool lost = false;
    if (unsent_objects_wait(engine, answer->objects)) {
        unsent_of(engine)->outbox_at = 1 + outbox_of(engine)->first;
        return ERR_BUSY;
    }
    for (uint32_t i = 0; i < answer->objects.count && !lost; i++) {
        const struct stored_versions stored = stored_versions(engine, pack_read_str(&ids));
        lost = stored.count == 0 ? answer->reason.size == 0 : is_withheld(engine, stored, reader);
    }
    if (store_read_since(engine->store, reads) != OK) return ERR_BUSY;
    return lost ? ERR_NOT_FOUND : OK;
}

/* The queue would look at the answer again only after a minute. */
void unsent_work(struct engine *engine) {
    struct unsent *unsent = unsent_of(engine);
    if (unsent->outbox_at == 0 || unsent->outbox_at == 1 + outbox_of(engine)->first) return;
    unsent->outbox_at = 0;
    statement_again(engine);
    engine_wake_at(engine, engine_monotonic_ms(engine));
}

void unsent_free(struct engine *engine) {
    buf_free(&unsent_of(engine)->notes);
    arena_free(&unsent_of(engine)->texts);
}
