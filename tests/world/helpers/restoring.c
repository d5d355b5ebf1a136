#include "tests/world/helpers/restoring.h"

#include "node/identity/agency_secret.h"
#include "tests/world/parts.h"

#include <stdio.h>
#include <stdlib.h>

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

size_t begun_empty(struct world *world, size_t sibling) {
    const char *dir = world_dir(world, sibling);
    const size_t node = world_join(world, "--card %s/card --key %s/root.key", dir, dir);
    uint8_t secret[PRESHARED_BYTES] = {0};
    if (agency_secret_get(secret, dir) != OK || agency_secret_replace(world_dir(world, node), secret) != OK) abort();
    world_must(world, sibling, "trust update %s", world_file(world, "new.card", world_must(world, node, "card")));
    world_start(world, node);
    world_run(world, 2 * MINUTE);
    return node;
}

size_t declared_complete(struct world *world, size_t sibling) {
    const size_t node = begun_empty(world, sibling);
    world_must(world, node, "node complete --confirm");
    world_run(world, 5 * SECOND);
    return node;
}
