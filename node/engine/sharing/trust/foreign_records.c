#include "node/engine/sharing/trust/foreign_records.h"

#include "crypto/agency_charter.h"
#include "crypto/agency_choice.h"
#include "crypto/agency_record.h"
#include "gossip/codec/schema_table.h"
#include "node/engine/base/runtime/rows.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdio.h>
#include <string.h>

/* --- the effect of a record --- */

/* The agency's nodes and keys at one point in a walk through its chain, as far as needed to describe what the next record
   changes. */
struct walk {
    struct agency_node nodes[AGENCY_NODES_MAX]; /* the agency's nodes, as their newest certificates describe them */
    size_t count;
    struct agency_root_draft root;
    uint32_t ops_changed; /* index, in the agency's chain, of the last record in which this node replaced the agency's ops keys */
};

static struct agency_node *node_known(struct walk *walk, const uint8_t *id) {
    for (size_t i = 0; i < walk->count; i++)
        if (memcmp(walk->nodes[i].id, id, NODE_ID_BYTES) == 0) return &walk->nodes[i];
    return NULL;
}

static bool same_address(const struct agency_node *one, const struct agency_node *two) {
    if (one->endpoint_count != two->endpoint_count) return false;
    for (size_t i = 0; i < one->endpoint_count; i++)
        if (strcmp(one->endpoints[i].text, two->endpoints[i].text) != 0) return false;
    return true;
}

/* Does the agency have another unrevoked node, which could have renewed a certificate automatically? */
static bool others(const struct walk *walk, const uint8_t *own_id) {
    for (size_t i = 0; i < walk->count; i++)
        if (!walk->nodes[i].revoked && memcmp(walk->nodes[i].id, own_id, NODE_ID_BYTES) != 0) return true;
    return false;
}

static void node_step(struct walk *walk, const struct engine *engine, struct agency_node *node,
                      char text[static FOREIGN_TEXT_BYTES]) {
    char hex[9];
    agency_node_id(node->id, engine->agency_id, node->sign_public);
    hex_encode(hex, bytes_of(node->id, 4));
    struct agency_node *before = node_known(walk, node->id);
    const char *address = node->endpoint_count > 0 ? node->endpoints[0].text : "no address";
    bool own = memcmp(node->id, engine->node_id, NODE_ID_BYTES) == 0;
    if (!before)
        snprintf(text, FOREIGN_TEXT_BYTES, "adds the node %s at %s", hex, address);
    else if (memcmp(before->curve_public, node->curve_public, CURVE_KEY_BYTES) != 0)
        snprintf(text, FOREIGN_TEXT_BYTES, "gives the node %s another key", hex);
    /* report a changed address only for this node: other nodes change their own addresses routinely */
    else if (own && !same_address(before, node))
        snprintf(text, FOREIGN_TEXT_BYTES, "gives this node another address, %s", address);
    else if (own && !others(walk, engine->node_id))
        snprintf(text, FOREIGN_TEXT_BYTES, "renews the certificate of this node");
    if (before)
        *before = *node;
    else if (walk->count < AGENCY_NODES_MAX)
        walk->nodes[walk->count++] = *node;
}

static bool ops_differ(const struct agency_root_draft *one, const struct agency_root_draft *two) {
    return one->ops_count != two->ops_count || memcmp(one->ops_public, two->ops_public, one->ops_count * SIGN_PUBLIC_BYTES) != 0;
}

static void record_step(struct walk *walk, const struct engine *engine, struct agency_body *body, bool foreign,
                        char text[static FOREIGN_TEXT_BYTES]) {
    text[0] = 0;
    if (body->kind == AGENCY_NODE) {
        node_step(walk, engine, &body->node, text);
    } else if (body->kind == AGENCY_REVOKE) {
        struct agency_node *node = node_known(walk, body->revoke.node);
        char hex[9];
        hex_encode(hex, bytes_of(body->revoke.node, 4));
        if (node) node->revoked = true;
        snprintf(text, FOREIGN_TEXT_BYTES, "revokes the node %s", hex);
    } else {
        if (!foreign && ops_differ(&walk->root, &body->root)) walk->ops_changed = body->index;
        walk->root = body->root;
        snprintf(text, FOREIGN_TEXT_BYTES, "changes the agency's root keys");
    }
}

static struct foreign_record *find(struct foreign_records *records, uint32_t index) {
    for (size_t i = 0; i < records->count; i++)
        if (records->list[i].index == index) return &records->list[i];
    return NULL;
}

/* Writes a description, for the operator, of each record in this agency's chain that this node did not make. Records from before
   this node last replaced the agency's ops keys need no review any more, and are dropped from the list of such records. */
static void review(struct engine *engine) {
    static struct walk walk; /* static because it is large; only one thread uses it */
    struct agency_body body;
    struct foreign_records *records = foreign_records_of(engine);
    struct bytes chain = gossip_agency_chain(engine->gossip, 0);
    size_t kept = 0;
    walk = (struct walk){0};
    for (struct cursor at = cursor_of(chain); at.left > 0;) {
        char ignored[FOREIGN_TEXT_BYTES];
        struct bytes bytes = cursor_take(&at, cursor_u16(&at));
        struct cursor record = cursor_of(bytes);
        /* skip charters: their changes also appear in other records of the chain */
        if (agency_is_charter(bytes)) continue;
        if (agency_record_read(&body, &record) != OK) return; /* cannot happen: the chain was verified */
        struct foreign_record *foreign = find(records, body.index);
        record_step(&walk, engine, &body, foreign != NULL, foreign ? foreign->text : ignored);
    }
    for (size_t i = 0; i < records->count; i++)
        if (records->list[i].index >= walk.ops_changed) records->list[kept++] = records->list[i];
    records->count = kept;
}

/* --- on disk --- */

struct foreign_kept {
    uint32_t accounted;
    struct schema_list records;
};
SCHEMA_FOR(foreign_record);
SCHEMA_FOR(foreign_kept);
SCHEMA(foreign_record, UINT(index), UINT(heard_ms));
SCHEMA(foreign_kept, IS(1), UINT(accounted), RECORDS(records, foreign_record));

static void review_keep(struct engine *engine) {
    const struct foreign_records *records = foreign_records_of(engine);
    struct store_batch *batch = store_batch_new(engine->store);
    SCOPED struct buf value = {0}, list = {0};
    for (size_t i = 0; i < records->count; i++) (void)foreign_record_write(&list, &records->list[i]);
    const struct foreign_kept kept = {records->accounted, {(uint32_t)records->count, bytes_of_buf(&list)}};
    if (list.failed || foreign_kept_write(&value, &kept) != OK) {
        engine_fail(engine, "out of memory");
        store_batch_free(batch);
    } else {
        rows_put(batch, ROW_KEY(ROW_OWN_RECORDS), bytes_of_buf(&value));
        store_commit(engine->store, batch, 0);
        store_wait(engine->store);
    }
}

static enum err kept_read(struct foreign_records *out, struct bytes value) {
    struct foreign_kept kept;
    enum err err = schema_read(&kept, foreign_kept_schema(), value);
    struct pack_reader records = pack_reader_of(kept.records.values);
    out->accounted = kept.accounted;
    while (err == OK && out->count < kept.records.count && out->count < AGENCY_RECORDS_MAX)
        if (!schema_next(&out->list[out->count++], foreign_record_schema(), &records)) return ERR_FORMAT;
    return err;
}

static uint32_t chain_records(const struct engine *engine) { return gossip_agency(engine->gossip, 0)->record_count; }

void foreign_records_free(struct engine *engine) { buf_free(&foreign_records_of(engine)->chain); }

/* Compares an agency's chain with its earlier state `before`. Returns the index of the first record of `chain` that `before` does
   not have; UINT32_MAX: there is none. */
static uint32_t parted_at(struct bytes before, struct bytes chain) {
    struct agency_body body;
    uint32_t common = agency_common(before, chain);
    for (struct cursor at = cursor_of(chain); at.left > 0;) {
        struct bytes bytes = cursor_take(&at, cursor_u16(&at));
        struct cursor record = cursor_of(bytes);
        if (agency_is_charter(bytes) || common-- > 0) continue;
        return agency_record_read(&body, &record) == OK ? body.index : 0;
    }
    return UINT32_MAX;
}

/* If the end of this agency's chain was replaced, forgets the overruled records and treats their replacements as not yet
   reviewed. */
static void follow(struct engine *engine) {
    struct foreign_records *records = foreign_records_of(engine);
    const struct bytes chain = gossip_agency_chain(engine->gossip, 0);
    const uint32_t parted = records->chain.size > 0 ? parted_at(bytes_of_buf(&records->chain), chain) : chain_records(engine);
    size_t kept = 0;
    for (size_t i = 0; i < records->count; i++)
        if (records->list[i].index < parted) records->list[kept++] = records->list[i];
    records->count = kept;
    if (records->accounted > parted) records->accounted = parted;
    buf_clear(&records->chain);
    buf_put(&records->chain, chain);
}

enum err foreign_records_load(struct engine *engine) {
    struct foreign_records *records = foreign_records_of(engine);
    struct buf value = {0};
    bool found;
    enum err err = rows_get(engine->store, ROW_KEY(ROW_OWN_RECORDS), &value, &found);
    if (found) err = kept_read(records, bytes_of_buf(&value));
    buf_free(&value);
    if (err == OK && !found) { /* first start with this feature: treat all existing records of the chain as reviewed */
        records->accounted = chain_records(engine);
        follow(engine);
        review_keep(engine);
        return OK;
    }
    /* The chain records in this agency's card on disk were made at this node, by commands that ran while the node was stopped. So
       the operator need not review them as records made elsewhere. */
    if (err == OK && records->accounted < engine->own_records) records->accounted = engine->own_records;
    if (err == OK) follow(engine);
    if (err == OK) review(engine);
    return err;
}

void foreign_records_grown(struct engine *engine, bool here) {
    struct foreign_records *records = foreign_records_of(engine);
    uint32_t count = chain_records(engine);
    follow(engine);
    for (uint32_t index = records->accounted; !here && index < count && records->count < AGENCY_RECORDS_MAX; index++)
        records->list[records->count++] = (struct foreign_record){.index = index, .heard_ms = engine_wall_ms(engine)};
    if (records->accounted < count) records->accounted = count;
    review(engine);
    review_keep(engine);
}
