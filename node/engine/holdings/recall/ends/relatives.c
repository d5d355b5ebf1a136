#include "node/engine/holdings/recall/ends/relatives.h"

#include "gossip/codec/pack.h"
#include "node/engine/base/memory/list_facts.h"
#include "node/engine/holdings/objects/stored.h"
#include "node/engine/holdings/objects/versions.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/formats/text/uuid.h"
#include "node/formats/values/stixid.h"

#include <string.h>

/* The author under which bars stand that hold for all kept lists. */
static const uint8_t ALL_KEPT[AGENCY_ID_BYTES] = {0x81};

struct bytes relatives_turn(char out[static ITEM_ID_BYTES_MAX + 1], struct bytes id, struct list_id list) {
    uint8_t uuid[UUID_BYTES];
    if (!list_set(list) || id.size > ITEM_ID_BYTES_MAX || !stixid_named(id) || !uuid_parse(uuid, stixid_uuid(id))) return id;
    list_uuid_turn(uuid, list);
    memcpy(out, id.data, id.size);
    uuid_text(out + id.size - UUID_CHARS, uuid);
    return bytes_of(out, id.size);
}

/* The list in which the object is stored; zeros: none. `author` may be null. */
static struct list_id list_of(struct engine *engine, struct bytes id, const uint8_t *author) {
    const struct stored_versions stored = stored_versions(engine, id);
    struct list_id list = {0};
    for (const struct stored_version *each = stored.list; each < stored.list + stored.count && !list_set(list); each++)
        if (!author || memcmp(each->author, author, AGENCY_ID_BYTES) == 0) list = list_of_block(engine, each->node_id, each->seq);
    return list;
}

void relatives_find(struct engine *engine, struct bytes id, struct buf *out) {
    const struct list_rows *lists = list_rows_of(engine);
    char plain_text[ITEM_ID_BYTES_MAX + 1], text[ITEM_ID_BYTES_MAX + 1];
    if (lists->count == 0 || !stixid_named(id)) return;
    const struct bytes plain = relatives_turn(plain_text, id, list_of(engine, id, NULL));
    for (size_t i = 0; i <= lists->count; i++) {
        const struct bytes other = i < lists->count ? relatives_turn(text, plain, lists->rows[i].id) : plain;
        if (!bytes_equal(other, id) && !versions_none(engine, other)) pack_write_str(out, other);
    }
}

static void bar_put(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *of) {
    struct end end = ends_now(engine, name, of->kind, 0);
    end.written_ms = 0; /* it covers no version */
    end.said = of->said;
    ends_share(engine, batch, name, &end, bytes_of(NULL, 0));
}

void relatives_bar(struct engine *engine, struct store_batch *batch, struct object_name name, const struct end *end) {
    char text[ITEM_ID_BYTES_MAX + 1];
    if (end->said == 0 || list_rows_of(engine)->count == 0) return;
    const struct list_id list = list_of(engine, name.id, name.author);
    const uint8_t *author = list_kept(list) && end->kind != END_ERASED ? ALL_KEPT : engine->agency_id;
    const struct bytes plain = relatives_turn(text, name.id, list);
    /* Nothing says whether the list made the id, so both are barred. */
    if (!bytes_equal(plain, name.id)) bar_put(engine, batch, (struct object_name){author, plain}, end);
    if (list_kept(list)) bar_put(engine, batch, (struct object_name){author, name.id}, end);
}

bool relatives_barred(struct engine *engine, struct list_id list, const struct item *item, bool generated) {
    char text[ITEM_ID_BYTES_MAX + 1];
    if (!list_set(list) || end_table_of(engine)->count == 0) return false;
    const struct bytes plain = generated ? relatives_turn(text, item->id, list) : item->id;
    return ends_bar_content(engine, (struct object_name){engine->agency_id, plain}, item, generated) ||
           (list_kept(list) && ends_bar_content(engine, (struct object_name){ALL_KEPT, plain}, item, generated));
}

void relatives_lift(struct engine *engine, struct store_batch *batch, struct list_id list, const struct item *item,
                    bool generated) {
    char text[ITEM_ID_BYTES_MAX + 1];
    if (!list_set(list)) return;
    const struct bytes plain = generated ? relatives_turn(text, item->id, list) : item->id;
    const struct object_name names[] = {{engine->agency_id, plain}, {ALL_KEPT, plain}};
    for (size_t i = 0; i < 1u + list_kept(list); i++)
        if (ends_bar_content(engine, names[i], item, generated)) ends_lift(engine, batch, names[i]);
}
