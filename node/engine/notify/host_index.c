#include "node/engine/notify/host_index.h"

#include "node/engine/notify/notifications.h"
#include "node/engine/runtime/commonplace.h"
#include "node/engine/runtime/runtime.h"
#include "node/formats/affected/finding_part.h"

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

static enum err host_put(struct notified_hosts *hosts, struct observable value, uint64_t cursor) {
    struct notified_host *host = hashtable_put(&hosts->table, sizeof *host, notified_host_key(value));
    if (!host) return ERR_MEMORY;
    if (cursor != host->cursor) host->earlier = MAX(host->earlier, MIN(host->cursor, cursor));
    host->cursor = MAX(host->cursor, cursor);
    return OK;
}

static void part_read(struct engine *engine, const struct item *item, uint64_t cursor) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct finding_reader reader = {0};
    struct observable values[FINDING_VALUES_MAX];
    struct finding row;
    enum err err = finding_reader_open(&reader, item);
    for (size_t i = 0; err == OK && i < reader.count && finding_reader_row(&reader, i, &row); i++)
        for (size_t count = finding_values(values, &row); err == OK && count-- > 0;) err = host_put(hosts, values[count], cursor);
    finding_reader_free(&reader);
    if (err == ERR_MEMORY) engine_fail(engine, "out of memory for notified hosts");
    hosts->labels |= 1u << item->tlp;
    if (hosts->sweep_ms == 0) hosts->sweep_ms = engine_monotonic_ms(engine) + DAY_MS;
}

void host_index_arrived(struct engine *engine, struct store_batch *batch, const struct arrived *object) {
    (void)batch;
    if (finding_part_is(object->item) && agency_is_own(engine, object->head->agency_id))
        part_read(engine, object->item, object->cursor);
}

/* --- the stored parts --- */

struct listing {
    const struct engine *engine;
    uint64_t cursors[TURN_PARTS + 1];
    size_t count;
};

static bool own_list(void *context, uint64_t cursor, const struct part_row *part) {
    struct listing *listing = context;
    if (agency_is_own(listing->engine, part->author)) listing->cursors[listing->count++] = cursor;
    return listing->count <= TURN_PARTS;
}

enum err host_index_load(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    for (const struct notification *each = NULL; (each = hashtable_each(&notifications_of(engine)->table, each));) {
        if (!agency_is_own(engine, each->author)) continue;
        hosts->labels |= 1u << each->least.tlp;
        hosts->unread = 1;
    }
    return OK;
}

void host_index_free(struct engine *engine) { hashtable_free(&notified_hosts_of(engine)->table); }

/* A part that cannot be read is left out, or nothing could be published until the store is repaired. */
static void stored_read(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct listing listing = {.engine = engine};
    struct object_view view;
    (void)!parts_each(engine, hosts->unread, UINT64_MAX, own_list, &listing);
    for (size_t i = 0; i < listing.count && i < TURN_PARTS; i++)
        if (object_view_at(engine, &view, listing.cursors[i]) == OK) part_read(engine, &view.item, view.cursor);
    hosts->unread = listing.cursors[TURN_PARTS];
    engine_wake_at(engine, 0);
}

/* Parts end about in the order in which they came. */
static void ended_drop(struct engine *engine) {
    struct notified_hosts *hosts = notified_hosts_of(engine);
    struct listing listing = {.engine = engine};
    hosts->sweep_ms = engine_monotonic_ms(engine) + DAY_MS;
    if (parts_each(engine, 0, UINT64_MAX, own_list, &listing) != OK) return;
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
