#include "node/engine/notify/host_index.h"

#include "node/engine/notify/notifications.h"
#include "node/engine/runtime/commonplace.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/affected/finding_part.h"
#include "node/formats/stix/named.h"

#include <sys/param.h>

#define TURN_PARTS 32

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
    struct notified_hosts *hosts;
    uint64_t cursor;
    bool received, failed;
};

static void host_put(void *context, struct observable value) {
    struct indexing *indexing = context;
    const uint64_t cursor = indexing->cursor;
    if (value.kind == 0) return;
    const uint64_t key = notified_host_key(value) ^ (indexing->received ? NOTIFIED_HOST_RECEIVED : 0);
    struct notified_host *host = hashtable_put(&indexing->hosts->table, sizeof *host, key);
    indexing->failed |= !host;
    if (!host) return;
    if (cursor != host->cursor) host->earlier = MAX(host->earlier, MIN(host->cursor, cursor));
    host->cursor = MAX(host->cursor, cursor);
}

/* An own report is its own source for all but its hosts. A partner's restricts also what its other cells and its words name. */
static void part_read(struct engine *engine, const struct item *item, uint64_t cursor, const uint8_t *author) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct indexing indexing = {hosts, cursor, .received = !agency_is_own(engine, author)};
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
    hosts->labels |= 1u << item->tlp;
    if (hosts->sweep_ms == 0) hosts->sweep_ms = engine_monotonic_ms(engine) + DAY_MS;
}

void host_index_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (finding_part_is(object->item)) part_read(engine, object->item, object->cursor, object->head->agency_id);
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

enum err host_index_load(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    for (const struct notification *each = NULL; (each = hashtable_each(&notifications_of(engine)->table, each));) {
        hosts->labels |= 1u << each->least.tlp;
        hosts->unread = 1;
    }
    return OK;
}

void host_index_free(struct engine *engine) { hashtable_free(&notified_hosts_of(engine)->table); }

/* A part that cannot be read is left out, or nothing could be published until the store is repaired. */
static void stored_read(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct listing listing = {0};
    struct object_view view;
    (void)!parts_each(engine, hosts->unread, UINT64_MAX, part_list, &listing);
    for (size_t i = 0; i < listing.count && i < TURN_PARTS; i++)
        if (object_view_at(engine, &view, listing.cursors[i]) == OK) part_read(engine, &view.item, view.cursor, view.author);
    hosts->unread = listing.cursors[TURN_PARTS];
    engine_wake_at(engine, 0);
}

/* Parts end about in the order in which they came. */
static void ended_drop(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct listing listing = {0};
    hosts->sweep_ms = engine_monotonic_ms(engine) + DAY_MS;
    if (parts_each(engine, 0, UINT64_MAX, part_list, &listing) != OK) return;
    if (listing.count == 0) {
        host_index_free(engine);
        *hosts = (struct notified_hosts){0};
    }
    for (size_t slot = 0; slot < hosts->table.capacity; slot++)
        for (struct notified_host *host; (host = hashtable_at(&hosts->table, slot)) && host->cursor < listing.cursors[0];)
            hashtable_remove(&hosts->table, host);
}

void host_index_work(struct engine *engine) {
    const struct notified_hosts *hosts = notified_hosts_of(engine);
    if (hosts->unread != 0)
        stored_read(engine);
    else if (hosts->sweep_ms != 0 && engine_monotonic_ms(engine) >= hosts->sweep_ms)
        ended_drop(engine);
}
