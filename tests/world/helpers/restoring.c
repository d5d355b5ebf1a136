#include "tests/world/helpers/restoring.h"

#include "tests/world/parts.h"

#include <stdio.h>

size_t restored(struct world *world, const char *path, size_t teller) {
    char dir[WORLD_DIR_BYTES];
    (void)snprintf(dir, sizeof dir, "%s/../restored", world_dir(world, A));
    size_t node = world_add(world, dir);
    world_must(world, node, "restore %s --listen tcp://192.0.2.9:7000 --advertise tcp://192.0.2.9:7000", path);
    world_must(world, teller, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    return node;
}

const char *backed_up(struct world *world) {
    static char path[512];
    (void)snprintf(path, sizeof path, "%s/../b.backup", world_dir(world, B));
    world_must(world, B, "backup %s", path);
    return path;
}

size_t lost_since(struct world *world, const char *path, size_t teller) {
    world_run(world, MINUTE);
    world_crash(world, B);
    size_t node = restored(world, path, teller);
    world_start(world, node);
    return node;
}
