#include "tests/world/helpers/police.h"

#include "node/base/dir.h"
#include "node/engine/sharing/exchange/draft.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define FILE_BYTES_MAX (8u << 20)

void police_policy(struct world *world, size_t node, const char *settings) {
    char text[1000];
    snprintf(text, sizeof text, "version: 1\n%s", settings);
    assert_int_equal(dir_write(world_dir(world, node), "policy.yaml", bytes_of_text(text), 0600), OK);
    world_stop(world, node);
    world_start(world, node);
    world_run(world, 5 * SECOND);
}

size_t police_sibling(struct world *world, size_t node) {
    const size_t sibling = world_join(world, "--from %s", world_dir(world, node));
    world_start(world, sibling);
    world_run(world, MINUTE);
    return sibling;
}

const char *police_person(struct world *world, const char *id, const char *name, const char *born, const char *more) {
    char text[1000];
    snprintf(text, sizeof text,
             "{\"type\":\"identity\",\"spec_version\":\"2.1\",\"id\":\"%s\",\"created\":\"2020-01-01T00:00:00.000Z\",\"modified\":"
             "\"2020-01-01T00:00:00.000Z\",\"identity_class\":\"individual\",\"name\":\"%s\",\"x_date_of_birth\":\"%s\"%s}",
             id, name, born, more);
    return world_file(world, "person.json", text);
}

void police_unmarked(struct world *world, size_t node, const char *path, size_t to) {
    const struct bytes reader = bytes_of(world->nodes[to].engine->agency_id, AGENCY_ID_BYTES);
    const struct draft_terms terms = {.tlp = TLP_AMBER};
    assert_int_equal(draft_publish(world->nodes[node].engine, bytes_of_text(police_read(path)), &terms, reader), OK);
    world->nodes[node].awake = true;
    world_run(world, SECOND);
}

const char *police_photograph(struct world *world, size_t bytes) {
    static char path[300];
    snprintf(path, sizeof path, "%s", world_file(world, "photo.jpg", ""));
    FILE *file = fopen(path, "wb");
    assert_non_null(file);
    for (uint32_t i = 0, noise = 1; i < bytes; i++) fputc((int)((noise = noise * 1664525u + 1013904223u) >> 24), file);
    assert_int_equal(fclose(file), 0);
    return path;
}

bool police_same_files(const char *one, const char *other) {
    struct buf first = {0}, second = {0};
    const bool same = dir_read_given(&first, one, FILE_BYTES_MAX) == OK && dir_read_given(&second, other, FILE_BYTES_MAX) == OK &&
                      bytes_equal(bytes_of_buf(&first), bytes_of_buf(&second));
    buf_free(&first);
    buf_free(&second);
    return same;
}

const char *police_read(const char *path) {
    static struct buf text;
    buf_clear(&text);
    assert_int_equal(dir_read_given(&text, path, FILE_BYTES_MAX), OK);
    buf_put_u8(&text, 0);
    return (const char *)text.data;
}

bool police_says(struct world *world, size_t node, const char *line, const char *text) {
    if (world_ask(world, node, "%s", line) > 1) fail_msg("%s: %s", line, world_blamed(world));
    return strstr(world_said(world), text) != NULL;
}

const char *police_string(const struct world *world, const char *key) {
    static char strings[8][400];
    static size_t next;
    char *out = strings[next++ % 8], start[64];
    const int size = snprintf(start, sizeof start, "\"%s\":\"", key);
    const char *at = strstr(world_said(world), start);
    if (!at) fail_msg("no \"%s\" in %s", key, world_said(world));
    if (at) snprintf(out, sizeof *strings, "%.*s", (int)strcspn(at + size, "\""), at + size);
    return out;
}

const char *police_offer(struct world *world, size_t node, const char *kind) {
    if (!strstr(world_must(world, node, "matter --kind %s --json", kind), "\"command\"")) return NULL;
    return police_string(world, "command") + strlen("comity ");
}
