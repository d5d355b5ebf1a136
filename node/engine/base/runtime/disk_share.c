#include "node/engine/base/runtime/disk_share.h"

#include "node/engine/base/runtime/runtime.h"

#include <sys/param.h>

#define GIB (UINT64_C(1) << 30)

struct disk_share disk_share_of(uint64_t size_bytes) {
    const uint64_t quarter = size_bytes / 4;
    return (struct disk_share){quarter, MAX(size_bytes / 16, MIN(quarter, GIB))};
}

void disk_share_settle(struct engine *engine) {
    struct engine_settings *settings = &engine->settings;
    uint64_t free_bytes, size_bytes;
    /* Some file systems do not say their size, and to the gossip core 0 would mean "no limit". */
    if (!store_disk(engine->store, &free_bytes, &size_bytes) || size_bytes < 1u << 20) size_bytes = 16 * GIB;
    const struct disk_share share = disk_share_of(size_bytes);
    if (settings->allowance_disk_bytes == 0) settings->allowance_disk_bytes = share.all_bytes;
    if (settings->payload_quota_bytes == 0) settings->payload_quota_bytes = share.payload_bytes;
}
