/* A notification as a publication (parts.h). Its parts say themselves that they are its own, so no crash can lose one. */
#include "node/base/ids.h"
#include "node/engine/base/ownlog/exclusion.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/serving/publications/parts.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/affected/finding_part.h"

#include <stdio.h>
#include <sys/param.h>

bool parts_include(struct engine *engine, uint64_t id, const struct item *item) {
    struct finding_head head;
    if (finding_head_pick(&head, item) && head.notification == id) return true;
    const struct inclusions found = register_of_object(engine, item->id);
    for (size_t i = 0; i < found.count; i++)
        if (found.list[i].id == id) return true;
    return false;
}

void parts_notified(struct engine *engine, uint64_t id, const struct item *part, const uint8_t to[static AGENCY_ID_BYTES],
                    const char *by) {
    static const uint8_t nobody[1 + HASH_BYTES] = {EXCLUSION_BUT_TO};
    struct publication_head head = {0};
    SCOPED struct buf value = {0}, readers = {0};
    const enum err err = register_head(engine, id, &head, &value);
    const bool lacks = memcmp(to, engine->agency_id, AGENCY_ID_BYTES) != 0 && !ids_have(head.readers, to, REGISTER_READER_BYTES);
    if (err == ERR_NOT_FOUND || (err == OK && (by || (lacks && !head.others)))) {
        /* The sender's own head has the later time, so it wins if it was only on its way. */
        head.time_ms = MAX(by ? engine_wall_ms(engine) : part->modified_ms - 1, head.time_ms + 1);
        if (err != OK) head.first_ms = head.time_ms;
        if (by) snprintf(head.by, sizeof head.by, "%s", by);
        secrecy_join(&head.source, secrecy_of_item(engine, part, engine->agency_id, NULL));
        memcpy(head.group_id, head.source.group_id, HASH_BYTES);
        head.withheld = bytes_of(nobody, sizeof nobody);
        buf_put(&readers, head.readers);
        if (lacks) buf_put_raw(&readers, to, REGISTER_READER_BYTES);
        parts_readers_set(&head, &readers);
        register_put(engine, id, &head, NULL, 0);
        memory_work(engine);
    }
}
