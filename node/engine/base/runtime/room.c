#include "node/engine/base/runtime/room.h"

#include "node/engine/base/runtime/runtime.h"

#define LOW_BYTES      (512ull << 20)
#define LOW_DISK_BYTES (10ull << 30) /* more free space than this is never low, however large the disk */
#define LOW_PART       20
#define TOLD_MS        3600000 /* interval at which the warning of low disk space is repeated: one hour */

uint64_t room_needed(uint64_t size_bytes, bool full) {
    uint64_t needed = size_bytes / ROOM_PART < ROOM_BYTES ? size_bytes / ROOM_PART : ROOM_BYTES;
    return full ? needed + needed / 4 : needed;
}

static void low_tell(struct engine *engine, uint64_t free_bytes, uint64_t size_bytes, uint64_t monotonic_ms) {
    struct room *room = &engine->room;
    room->low = free_bytes < LOW_BYTES || (free_bytes < LOW_DISK_BYTES && free_bytes < size_bytes / LOW_PART);
    if (!room->low) room->told_ms = 0;
    if (!room->low || (room->told_ms != 0 && monotonic_ms - room->told_ms < TOLD_MS)) return;
    room->told_ms = monotonic_ms;
    engine_event(engine, LOG_DISK_LOW, LOG_FIELDS(LOG_NUMBER("free_bytes", free_bytes), LOG_NUMBER("size_bytes", size_bytes)),
                 "%llu MiB are free on the store's disk: below %llu MiB publications are refused and payloads wait",
                 (unsigned long long)(free_bytes >> 20), (unsigned long long)(room_needed(size_bytes, false) >> 20));
}

void room_look(struct engine *engine) {
    struct room *room = &engine->room;
    uint64_t size_bytes, monotonic_ms = engine_monotonic_ms(engine);
    if (room->looked_ms != 0 && monotonic_ms - room->looked_ms < ROOM_LOOK_MS) return;
    room->looked_ms = monotonic_ms;
    if (!store_disk(engine->store, &room->free_bytes, &size_bytes)) return;
    low_tell(engine, room->free_bytes, size_bytes, monotonic_ms);
    bool full = room->free_bytes < room_needed(size_bytes, room->full);
    if (full == room->full) return;
    room->full = full;
    gossip_room(engine->gossip, !full);
    store_growth(engine->store, !full);
    engine_event(engine, full ? LOG_DISK_FULL : LOG_DISK_ROOM, LOG_FIELDS(LOG_NUMBER("free_bytes", room->free_bytes)),
                 full ? "the disk is nearly full (%llu MiB are free): publications are refused and payloads wait; reading continues"
                      : "disk space is available again (%llu MiB are free): publications and payloads are accepted",
                 (unsigned long long)(room->free_bytes >> 20));
}

const char *room_barred(const struct engine *engine) {
    return engine->room.full ? "the disk of this node is nearly full: free some space (`comity status` shows how much is free)"
                             : NULL;
}
