/* Looks into the stores. Opens what a node has sealed, and searches it for values that were recalled or erased. The ledger's rows
   and evidence holds keep theirs, as LAW.md says. A payload is not opened: it is known by its block, whose pages had the value. */
#define _GNU_SOURCE /* memmem */
#include "node/engine/holdings/recall/recalls.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/store/keys.h"
#include "tests/world/histories/run.h"

#include <string.h>

static bool has_text(struct bytes bytes, const char *text) {
    return bytes.size > 0 && memmem(bytes.data, bytes.size, text, strlen(text));
}

static void block_note(struct run *run, const struct page_head *head, unsigned slot, unsigned object, unsigned value) {
    struct block *block = run->blocks, *end = run->blocks + run->block_count;
    while (block < end && (block->seq != head->seq || block->object != object || block->value != value ||
                           memcmp(block->node_id, head->node_id, NODE_ID_BYTES) != 0))
        block++;
    if (block == run->blocks + BLOCKS_MAX) return;
    if (block == end) {
        *block = (struct block){.seq = head->seq, .object = object, .value = value};
        memcpy(block->node_id, head->node_id, NODE_ID_BYTES);
        run->block_count++;
    }
    block->openers |= BIT(slot);
}

void residue_note(struct run *run, unsigned object) {
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        struct page page;
        for (uint64_t cursor = 1;
             HAS(mesh_running(run), slot) && store_page_from(mesh_node(run, slot)->engine->store, cursor, &page) == OK;
             cursor = page.head.cursor + page.head.item_count)
            for (unsigned value = 0; value < run->model.objects[object].count; value++)
                if (has_text(page.plain, value_text(object, value))) block_note(run, &page.head, slot, object, value);
    }
}

/* Was every version with this value surely taken back from the agency? */
static bool gone(const struct run *run, unsigned agency, unsigned number, unsigned value) {
    const struct object *object = &run->model.objects[number];
    bool some = false;
    if (HAS(run->held, number) || (value == 0 && HAS(run->asked[number], agency))) return false;
    for (const struct version *version = object->versions; version < object->versions + object->count; version++) {
        const struct claim *claim = &version->claims[agency];
        if (version->value != value || !claim->ways) continue;
        if (claim->ended != END_RECALLED && claim->ended != END_ERASED) return false;
        some = true;
    }
    return some;
}

struct search {
    const char *text;
    bool erasure_waits;                     /* for a payload, up to a day. Until then it needs its value: CONCEPTS.md */
    char key[STORE_META_KEY_BYTES_MAX + 1]; /* where it was found */
};

static bool row_search(void *context, const char *key, struct bytes value) {
    struct search *search = context;
    if (strncmp(key, META_LEDGER_DETAILS, strlen(META_LEDGER_DETAILS)) == 0 || !has_text(value, search->text)) return true;
    if (search->erasure_waits && strncmp(key, ROW_ERASURE->prefix, strlen(ROW_ERASURE->prefix)) == 0) return true;
    (void)snprintf(search->key, sizeof search->key, "%s", key);
    return false;
}

const char *stored_where(struct run *run, unsigned slot, const char *text) {
    static struct search search;
    search = (struct search){.text = text, .erasure_waits = stored_nowhere(run, agency_of(slot)) > 0};
    if (store_meta_each(mesh_node(run, slot)->engine->store, "", row_search, &search) != OK) return "rows that cannot be read";
    if (search.key[0]) return search.key;
    return world_holds(run->world, run->places[slot].node, text) ? "a page" : NULL;
}

/* A node is a mere relay for what was sealed to its siblings alone. */
static bool opens(struct run *run, unsigned slot, const struct block *block) {
    return HAS(block->openers, slot) || recall_reads(mesh_node(run, slot)->engine, block->node_id, block->seq) == OURS_YES;
}

void residue_check(struct run *run, unsigned slot, unsigned object) {
    struct store *store = mesh_node(run, slot)->engine->store;
    for (unsigned value = 0; value < run->model.objects[object].count; value++) {
        if (!gone(run, agency_of(slot), object, value)) continue;
        const char *text = value_text(object, value), *where = stored_where(run, slot, text);
        if (where) run_fault(run, FAULT_RESIDUE, "%s has %s in %s", slot_names[slot], text, where);
        for (const struct block *block = run->blocks; block < run->blocks + run->block_count; block++)
            if (block->object == object && block->value == value && opens(run, slot, block) &&
                store_payload_exists(store, block->node_id, block->seq))
                run_fault(run, FAULT_RESIDUE, "%s has %s in the payload of block %llu", slot_names[slot], text,
                          (unsigned long long)block->seq);
    }
}

/* --- what was lost with a node --- */

struct loss {
    const struct run *run;
    const struct engine *engine;
    unsigned payloads;
};

static bool loss_count(void *context, uint64_t seq, bool verified, struct bytes bytes) {
    struct loss *loss = context;
    struct entry entry;
    struct block_body body;
    (void)verified;
    if (entry_parse(&entry, bytes) != OK || entry.type != ENTRY_BLOCK || block_body_read(&body, entry.body) != OK) return true;
    bool lost = body.expires_ms > world_now_ms(loss->run->world) && !gossip_recalled(loss->engine->gossip, entry.node_id, seq);
    for (unsigned slot = 0; slot < SLOTS && lost; slot++)
        if (HAS(mesh_running(loss->run), slot))
            lost = !store_payload_exists(mesh_node(loss->run, slot)->engine->store, entry.node_id, seq);
    loss->payloads += lost;
    return true;
}

unsigned stored_nowhere(const struct run *run, unsigned agency) {
    struct loss loss = {.run = run, .engine = mesh_node(run, first_of(mesh_running(run) & slots_of(agency)))->engine};
    const struct agency *own = gossip_agency(loss.engine->gossip, 0);
    for (const struct agency_node *node = own->nodes; node < own->nodes + own->node_count; node++)
        if (node->revoked && store_entries(loss.engine->store, node->id, 1, loss_count, &loss) != OK) return 0;
    return loss.payloads;
}

/* --- quiescence --- */

static bool entry_count(void *count, uint64_t seq, bool verified, struct bytes bytes) {
    struct entry entry;
    struct block_body body;
    (void)verified;
    const bool parsed = entry_parse(&entry, bytes) == OK, block = parsed && entry.type == ENTRY_BLOCK;
    /* ML-KEM ciphertexts only accompany another block. */
    if (block && block_body_read(&body, entry.body) == OK && block_has_keys(&body, seq)) return true;
    if (!parsed || block || entry.type == ENTRY_RECALL) ++*(unsigned *)count;
    return true;
}

unsigned stored_writings(const struct run *run) {
    unsigned count = 0;
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        const struct engine *engine = HAS(mesh_running(run), slot) ? mesh_node(run, slot)->engine : NULL;
        struct page page;
        if (!engine || store_entries(engine->store, engine->node_id, 1, entry_count, &count) != OK) continue;
        for (uint64_t cursor = 1; store_page_from(engine->store, cursor, &page) == OK;
             cursor = page.head.cursor + page.head.item_count)
            count -= memcmp(page.head.node_id, engine->node_id, NODE_ID_BYTES) == 0 && has_text(page.plain, "comity-common-");
    }
    return count;
}

const char *stored_last_written(const struct run *run) {
    static char text[80];
    uint64_t last_ms = 0;
    for (unsigned slot = 0; slot < SLOTS; slot++) {
        const struct engine *engine = HAS(mesh_running(run), slot) ? mesh_node(run, slot)->engine : NULL;
        struct page page;
        for (uint64_t cursor = 1; engine && store_page_from(engine->store, cursor, &page) == OK;
             cursor = page.head.cursor + page.head.item_count) {
            struct cursor walk = cursor_of(page.plain);
            struct bytes encoded;
            struct item item;
            if (memcmp(page.head.node_id, engine->node_id, NODE_ID_BYTES) != 0 || page.head.arrived_ms < last_ms) continue;
            if (has_text(page.plain, "comity-common-") || !block_frame_next(&walk, &encoded) || item_decode(&item, encoded) != OK)
                continue;
            last_ms = page.head.arrived_ms;
            (void)snprintf(text, sizeof text, "%.*s at %s", (int)item.type.size, (const char *)item.type.data, slot_names[slot]);
        }
    }
    return text;
}
