#include "node/engine/base/runtime/multimap.h"

#include <stdlib.h>

void multimap_free(struct multimap *map) {
    free(map->pairs);
    free(map->buckets);
    *map = (struct multimap){0};
}

static void pair_link(struct multimap *map, size_t index) {
    uint32_t *bucket = &map->buckets[map->pairs[index].hash % map->capacity];
    map->pairs[index].next = *bucket;
    *bucket = (uint32_t)index + 1;
}

static bool grow(struct multimap *map) {
    const size_t capacity = map->capacity ? 2 * map->capacity : 64;
    uint32_t *buckets = capacity < UINT32_MAX ? calloc(capacity, sizeof *buckets) : NULL;
    struct multimap_pair *pairs = buckets ? reallocarray(map->pairs, capacity, sizeof *pairs) : NULL;
    if (!pairs) {
        free(buckets);
        return false;
    }
    free(map->buckets);
    *map = (struct multimap){pairs, buckets, map->count, capacity};
    for (size_t i = 0; i < map->count; i++) pair_link(map, i);
    return true;
}

bool multimap_add(struct multimap *map, uint64_t hash, uint64_t number) {
    if (map->count == map->capacity && !grow(map)) return false;
    map->pairs[map->count] = (struct multimap_pair){.hash = hash, .number = number};
    pair_link(map, map->count++);
    return true;
}

bool multimap_next(const struct multimap *map, uint64_t hash, uint32_t *at, uint64_t *number) {
    if (map->count == 0) return false;
    uint32_t next = *at ? map->pairs[*at - 1].next : map->buckets[hash % map->capacity];
    while (next != 0 && map->pairs[next - 1].hash != hash) next = map->pairs[next - 1].next;
    if (next == 0) return false;
    *at = next;
    *number = map->pairs[next - 1].number;
    return true;
}
