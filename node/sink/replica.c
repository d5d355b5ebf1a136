#include "node/sink/replica.h"

#include "crypto/units.h"
#include "node/base/log.h"

#include <stdio.h>

#define BATCH_BYTES (4 * 1024 * 1024)
/* Elastic's rules read the indicators of the last 30 days. Documents are renewed on different days, from the 7th to the 14th. */
#define RENEW_DAYS 7
#define STALE_DAYS 30

static bool no_memory(struct replica *replica) { return cluster_fail(replica->cluster, "%s", err_text(ERR_MEMORY)); }

bool replica_init(struct replica *replica, struct cluster *cluster, bool personal) {
    *replica = (struct replica){.cluster = cluster, .personal = personal, .batch = 1};
    return jsontree_init(&replica->tree) == OK || no_memory(replica);
}

void replica_free(struct replica *replica) {
    holdings_free(&replica->holdings);
    buf_free(&replica->documents);
    buf_free(&replica->document);
    jsontree_free(&replica->tree);
}

static void flag_set(bool *flag, uint64_t *count, bool value) {
    *count = *count - *flag + value;
    *flag = value;
}

/* --- what the cluster has --- */

void replica_forget(struct replica *replica) {
    holdings_free(&replica->holdings);
    replica->counts = (struct replica_counts){.writes = replica->counts.writes, .removals = replica->counts.removals};
    replica->expiry_ms = 0;
    replica->change_count = replica->removal_count = 0;
    buf_clear(&replica->documents);
}

bool replica_found(struct replica *replica, const struct cluster_found *found, uint64_t *surplus) {
    struct holding *row =
        found->withdrawn ? holdings_find(&replica->holdings, found->key) : holdings_add(&replica->holdings, found->key);
    if (found->withdrawn) {
        if (row) row->digest = 0;
        return true;
    }
    if (!row) return no_memory(replica);
    *surplus = row->handle;
    flag_set(&row->stored, &replica->counts.stored, true);
    row->digest = found->digest;
    row->handle = found->handle;
    row->day = (uint32_t)(found->written_ms / DAY_MS);
    return true;
}

/* --- changes --- */

/* Records the cluster's results for the changes just written. For each rejected document it prepares a removal, so that no older
   version stays in its place. Returns the number of these removals. */
static size_t results_take(struct replica *replica, size_t count) {
    char id[CLUSTER_ID_BYTES];
    size_t removals = 0;
    for (size_t i = 0; i < count; i++) {
        const struct cluster_change change = replica->changes[i];
        struct holding *row = holdings_find(&replica->holdings, change.key);
        replica->counts.removals += change.cause[0] != 0;
        if (change.cause[0]) row->handle = 0;
        if (change.cause[0]) continue;
        flag_set(&row->rejected, &replica->counts.rejected, change.rejected);
        replica->counts.writes += !change.rejected;
        if (!change.rejected) row->handle = change.handle;
        if (!change.rejected) continue;
        flag_set(&row->stored, &replica->counts.stored, false);
        memcpy(id, change.id, sizeof id);
        replica->changes[removals] = (struct cluster_change){.cause = "rejected", .handle = row->handle};
        memcpy(replica->changes[removals++].key, change.key, SINK_KEY_BYTES);
    }
    if (removals > 0) log_warn("the cluster rejects %zu objects, such as %s: %s", removals, id, replica->cluster->why);
    return removals;
}

bool replica_flush(struct replica *replica) {
    struct cluster *cluster = replica->cluster;
    if (replica->documents.failed) return no_memory(replica);
    while (replica->change_count > 0) {
        if (!cluster->kind->write(cluster, replica->changes, replica->change_count, bytes_of_buf(&replica->documents)))
            return false;
        replica->change_count = results_take(replica, replica->change_count);
    }
    replica->removal_count = 0;
    replica->batch++;
    buf_clear(&replica->documents);
    return true;
}

/* Flushes the batch of changes if it is full or already has a change of this row. Pointers to rows stay valid. */
static bool room_make(struct replica *replica, const struct holding *row) {
    const bool full = replica->change_count == CLUSTER_CHANGES_MAX || replica->documents.size >= BATCH_BYTES;
    return (!full && row->batch != replica->batch) || replica_flush(replica);
}

static struct cluster_change *change_add(struct replica *replica, struct holding *row, bool removal) {
    const size_t at = removal ? replica->removal_count++ : replica->change_count;
    struct cluster_change *change = &replica->changes[at];
    memmove(change + 1, change, (replica->change_count++ - at) * sizeof *change);
    *change = (struct cluster_change){.handle = row->handle};
    memcpy(change->key, row->key, SINK_KEY_BYTES);
    row->batch = replica->batch;
    return change;
}

static bool row_remove(struct replica *replica, struct holding *row, struct bytes cause, struct bytes id) {
    if (row->stored && !room_make(replica, row)) return false;
    flag_set(&row->rejected, &replica->counts.rejected, false);
    if (!row->stored) return true;
    flag_set(&row->stored, &replica->counts.stored, false);
    if (replica->differs) {
        replica->differs(replica->context, REPLICA_EXTRA, row->key, id);
        return true;
    }
    struct cluster_change *change = change_add(replica, row, true);
    if (cause.size == 0) cause = bytes_of_text("unknown");
    snprintf(change->cause, sizeof change->cause, "%.*s", (int)cause.size, (const char *)cause.data);
    return true;
}

static bool row_write(struct replica *replica, struct holding *row, struct bytes id, uint64_t now_ms) {
    const struct bytes document = bytes_of_buf(&replica->document);
    const uint64_t digest = sink_digest(document);
    const uint32_t day = (uint32_t)(now_ms / DAY_MS), days = replica->differs ? STALE_DAYS : RENEW_DAYS + row->key[0] % 8u;
    const bool aged = replica->cluster->kind->ages && day >= row->day + days;
    if (row->stored && row->digest == digest && !aged) return true;
    if (!room_make(replica, row)) return false;
    if (replica->differs) {
        replica->differs(replica->context, row->stored ? REPLICA_DIFFERENT : REPLICA_MISSING, row->key, id);
    } else {
        struct cluster_change *change = change_add(replica, row, false);
        log_escape(change->id, sizeof change->id, id);
        change->at = replica->documents.size;
        change->size = document.size;
        buf_put(&replica->documents, document);
    }
    flag_set(&row->stored, &replica->counts.stored, true);
    row->digest = digest;
    row->day = day;
    return true;
}

/* Removes an object's further documents, from this number on. */
static bool parts_remove(struct replica *replica, const uint8_t *key, uint32_t number, struct bytes cause, struct bytes id) {
    uint8_t part[SINK_KEY_BYTES];
    for (; replica->cluster->kind->part; number++) {
        sink_key_of_part(part, key, number);
        struct holding *row = holdings_find(&replica->holdings, part);
        if (!row) break;
        if (!row_remove(replica, row, cause, id)) return false;
    }
    return true;
}

static bool object_remove(struct replica *replica, struct holding *row, struct bytes cause, struct bytes id) {
    return row_remove(replica, row, cause, id) && parts_remove(replica, row->key, 1, cause, id);
}

/* Writes the object's documents. The rows of the further ones end and are swept with the first, and `row` may move. */
static bool object_write(struct replica *replica, struct holding *row, const struct sink_object *object, uint64_t now_ms) {
    const struct cluster_kind *kind = replica->cluster->kind;
    const struct holding first = *row;
    uint8_t part[SINK_KEY_BYTES];
    buf_clear(&replica->document);
    kind->document(&replica->document, object);
    for (uint32_t number = 1;; number++) {
        if (replica->document.failed) return no_memory(replica);
        if (!row_write(replica, row, object->put->id, now_ms)) return false;
        buf_clear(&replica->document);
        if (!kind->part || !kind->part(&replica->document, object, number))
            return parts_remove(replica, first.key, number, bytes_of_text("newer"), object->put->id);
        sink_key_of_part(part, first.key, number);
        row = holdings_add(&replica->holdings, part);
        if (!row) return no_memory(replica);
        row->pass = first.pass;
        row->until_ms = first.until_ms;
    }
}

/* --- what the node shows --- */

void replica_pass_begin(struct replica *replica) { replica->pass++; }

static void expiry_note(struct replica *replica, uint64_t until_ms) {
    if (until_ms != 0 && (replica->expiry_ms == 0 || until_ms < replica->expiry_ms)) replica->expiry_ms = until_ms;
}

bool replica_put(struct replica *replica, const struct mirror_put *put, bool earlier, uint64_t now_ms) {
    uint8_t key[SINK_KEY_BYTES];
    char name[SINK_KEY_CHARS + 1];
    struct jsonwalk_fault fault;
    struct sink_object object = {.put = put, .key = name, .tree = &replica->tree};
    sink_key_of(key, put->agency, put->id);
    hex_encode(name, bytes_of(key, sizeof key));
    struct holding *row = holdings_add(&replica->holdings, key);
    if (!row) return no_memory(replica);
    if (earlier && row->pass == replica->pass) return true;
    row->pass = replica->pass - earlier;
    row->cursor = put->position.cursor;
    row->until_ms = put->until_ms;
    jsontree_clear(&replica->tree);
    const enum err err = jsontree_add(&replica->tree, put->text, &object.root, &fault);
    if (err == ERR_MEMORY) return no_memory(replica);
    const bool readable = err == OK && jsontree_at(&replica->tree, object.root)->kind == JSONTREE_OBJECT;
    flag_set(&row->withheld, &replica->counts.withheld, readable && !replica->personal && document_personal(&object));
    if (!readable || row->withheld) return object_remove(replica, row, bytes_of_text("newer"), put->id);
    if (!document_wanted(put, now_ms)) return object_remove(replica, row, bytes_of_text("verdict"), put->id);
    expiry_note(replica, row->until_ms);
    return object_write(replica, row, &object, now_ms);
}

bool replica_drop(struct replica *replica, const struct mirror_drop *drop, bool earlier, bool *doubt) {
    uint8_t key[SINK_KEY_BYTES];
    sink_key_of(key, drop->agency, drop->id);
    struct holding *row = holdings_find(&replica->holdings, key);
    if (!row || (earlier && row->pass == replica->pass)) return true;
    if (drop->version != 0 && drop->version != row->cursor) return true;
    *doubt |= drop->version != 0;
    flag_set(&row->withheld, &replica->counts.withheld, false);
    return object_remove(replica, row, drop->cause, drop->id);
}

uint64_t replica_unnamed(const struct replica *replica) {
    uint64_t count = 0;
    for (size_t i = 0; i < replica->holdings.capacity; i++)
        count += replica->holdings.rows[i].stored && replica->holdings.rows[i].pass != replica->pass;
    return count;
}

bool replica_sweep(struct replica *replica, uint32_t since_pass) {
    for (size_t i = 0; i < replica->holdings.capacity; i++) {
        struct holding *row = &replica->holdings.rows[i];
        if (!row->used || row->pass >= since_pass) continue;
        flag_set(&row->withheld, &replica->counts.withheld, false);
        if (!row_remove(replica, row, bytes_of_text("absent"), bytes_of(NULL, 0))) return false;
    }
    return true;
}

bool replica_expire(struct replica *replica, uint64_t now_ms) {
    if (replica->expiry_ms == 0 || now_ms < replica->expiry_ms) return true;
    replica->expiry_ms = 0;
    for (size_t i = 0; i < replica->holdings.capacity; i++) {
        struct holding *row = &replica->holdings.rows[i];
        if (!row->stored || row->until_ms == 0) continue;
        if (row->until_ms > now_ms)
            expiry_note(replica, row->until_ms);
        else if (!row_remove(replica, row, bytes_of_text("expiry"), bytes_of(NULL, 0)))
            return false;
    }
    /* Each check for expiry reads all rows, so the next one waits for at least a second. */
    if (replica->expiry_ms != 0 && replica->expiry_ms < now_ms + 1000) replica->expiry_ms = now_ms + 1000;
    return true;
}
