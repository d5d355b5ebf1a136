#include "node/apps/victims/engine/notify/host_index.h"

#include "node/apps/victims/engine/notify/finding_index.h"
#include "node/apps/victims/engine/notify/notifications.h"
#include "node/engine/base/policy/constituents.h"
#include "node/engine/base/runtime/commonplace.h"
#include "node/engine/base/runtime/rows.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/named.h"
#include "node/store/store_charge.h"

#define TURN_PARTS 32
#define ROW_BYTES  40 /* on disk */

size_t finding_values(struct observable out[static FINDING_VALUES_MAX], const struct finding *row) {
    const bool mails = row->account.size > 0 && memchr(row->account.data, '@', row->account.size);
    const struct observable values[] = {{row->address.size == ADDRESS_IPV4_BYTES ? OBSERVABLE_IPV4 : OBSERVABLE_IPV6, row->address},
                                        {OBSERVABLE_DOMAIN, row->name},
                                        {mails ? OBSERVABLE_EMAIL : OBSERVABLE_TEXT, row->account}};
    size_t count = 0;
    for (size_t i = 0; i < FINDING_VALUES_MAX; i++)
        if (values[i].value.size > 0 && values[i].value.size <= ITEM_VALUE_BYTES_MAX) out[count++] = values[i];
    return count;
}

struct indexing {
    struct engine *engine;
    struct store_batch *batch;
    uint64_t cursor;
    bool drops, received, failed;
    struct hashtable done;
};

static void host_put(void *context, struct observable value) {
    struct indexing *indexing = context;
    if (value.kind == 0) return;
    const uint64_t key = notified_host_key(indexing->engine, value, indexing->received);
    const enum err err = hashtable_note(&indexing->done, key);
    indexing->failed |= err == ERR_MEMORY;
    if (err == OK && indexing->drops) rows_drop(indexing->batch, notified_host_row(key, indexing->cursor));
    if (err == OK && !indexing->drops) rows_put(indexing->batch, notified_host_row(key, indexing->cursor), bytes_of_text("1"));
}

/* An own report is its own source for all but its hosts. A partner's restricts also what its other cells and its words name. */
static void part_read(struct indexing indexing, const struct item *item, const struct page_head *head) {
    struct engine *engine = indexing.engine;
    struct notified_hosts *hosts = notified_hosts_of(engine);
    indexing.received = !agency_is_own(engine, head->agency_id);
    struct naming naming = {.visit = host_put, .context = &indexing};
    struct finding_reader reader = {0};
    struct observable values[FINDING_VALUES_MAX];
    struct finding row;
    const enum err err = finding_reader_open(&reader, item);
    if (err == OK && indexing.received) named_in_text(&naming, reader.head.text);
    for (size_t i = 0; err == OK && i < reader.count; i++) {
        if (!finding_reader_row(&reader, i, &row)) continue;
        for (size_t count = finding_values(values, &row); count-- > 0;) host_put(&indexing, values[count]);
        for (size_t k = 0; indexing.received && k < row.column_count; k++) named_in_text(&naming, row.columns[k].value);
    }
    finding_reader_free(&reader);
    if (naming_end(&naming) != OK || indexing.failed || err == ERR_MEMORY) engine_fail(engine, "out of memory for notified hosts");
    store_batch_charge(indexing.batch, head->node_id, (int64_t)indexing.done.count * (indexing.drops ? -ROW_BYTES : ROW_BYTES));
    hashtable_free(&indexing.done);
    hosts->labels |= 1u << item->tlp;
    hosts->stored[indexing.received] = true;
}

void host_index_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    const struct indexing indexing = {.engine = engine, .batch = batch, .cursor = object->cursor};
    if (finding_part_is(object->item)) part_read(indexing, object->item, object->head);
}

void host_index_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object) {
    const struct indexing indexing = {.engine = engine, .batch = batch, .cursor = object->cursor, .drops = true};
    if (finding_part_is(object->item)) part_read(indexing, object->item, object->head);
}

/* --- the stored parts --- */

struct listing {
    uint64_t cursors[TURN_PARTS + 1];
    size_t count;
};

static bool part_list(void *context, uint64_t cursor, const struct part_row *part) {
    struct listing *listing = context;
    (void)part;
    listing->cursors[listing->count++] = cursor;
    return listing->count <= TURN_PARTS;
}

static bool posting_note(void *context, struct posting posting) {
    struct notified_host *host = context;
    *(host->cursor == 0 ? &host->cursor : &host->earlier) = posting.part->cursor;
    return host->earlier == 0;
}

static enum err domain_find(struct engine *engine, struct observable value, struct notified_host *out) {
    const struct constituents *table = constituents_of(engine);
    *out = (struct notified_host){0};
    if (value.kind != OBSERVABLE_DOMAIN || table->claims.count == 0) return OK;
    const struct route_entry *claim = route_table_find(&table->claims, &(struct route_host){.domain = value.value}).entry;
    if (!claim || !bytes_equal(claim->scope.name, value.value)) return OK;
    return postings_each(engine, ROW_FINDINGS_BY, finding_term_owner(engine, table->rows[claim->member].id), 0, posting_note, out);
}

enum err host_index_load(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    hosts->domain_find = domain_find;
    for (const struct notification *each = NULL; (each = hashtable_each(&notifications_of(engine)->table, each));) {
        hosts->labels |= 1u << each->least.tlp;
        hosts->stored[!agency_is_own(engine, each->author)] = true;
    }
    hosts->unread = 1;
    return rows_get_numbers(engine->store, ROW_KEY(ROW_FINDINGS_UNNAMED), &hosts->unread, 1, NULL);
}

/* A part that cannot be read is left out, or nothing could be published until the store is repaired. */
void host_index_work(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct listing listing = {0};
    struct object_view view;
    if (hosts->unread == 0) return;
    struct store_batch *batch = store_batch_new(engine->store);
    (void)parts_each(engine, hosts->unread, UINT64_MAX, part_list, &listing);
    for (size_t i = 0; i < listing.count && i < TURN_PARTS; i++)
        if (object_view_at(engine, &view, listing.cursors[i]) == OK)
            host_index_arrived(engine, batch, &(struct arrived){&view.head, view.cursor, &view.item});
    hosts->unread = listing.cursors[TURN_PARTS];
    rows_put_numbers(batch, ROW_KEY(ROW_FINDINGS_UNNAMED), &hosts->unread, 1);
    store_commit(engine->store, batch, 0);
    if (hosts->unread == 0 && listing.count > 0) store_wait(engine->store); /* from now on, readers trust the rows */
    engine_wake_at(engine, 0);
}
