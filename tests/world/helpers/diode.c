#include "tests/world/helpers/diode.h"

#include "node/engine/holdings/blocking/sight.h"
#include "node/engine/holdings/objects/walk.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/hook/settings/hook_settings.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#include <dirent.h>
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

void diode_folder(const struct diode *diode, char out[static DIODE_PATH_BYTES], const char *name) {
    snprintf(out, DIODE_PATH_BYTES, "%s/%s", diode->world->dir, name);
    assert_int_equal(mkdir(out, 0700), 0);
}

void diode_policy(struct diode *diode, size_t node, const char *settings) {
    struct buf text = {0};
    buf_put_format(&text, "version: 1\n%s", settings);
    assert_int_equal(dir_write(world_dir(diode->world, node), DIR_POLICY, bytes_of_buf(&text), 0600), OK);
    buf_free(&text);
    world_must(diode->world, node, "reload");
}

const char *diode_key(struct diode *diode, const char *options) {
    static char path[DIODE_PATH_BYTES];
    static unsigned count;
    snprintf(path, sizeof path, "%s/key-%u.link", diode->world->dir, ++count);
    world_must(diode->world, diode->outer, "parcel key diode --out %s %s", path, options);
    return path;
}

void diode_open(struct diode *diode, uint64_t seed, const char *hook) { diode_attach(diode, world_open(2, seed), B, hook); }

void diode_attach(struct diode *diode, struct world *world, size_t outer, const char *hook) {
    *diode = (struct diode){.world = world, .outer = outer, .hook = hook, .writer = {.name = "diode", .mode = 0600}};
    diode->inner = world_agency(diode->world, "inside", false);
    diode_folder(diode, diode->out, "out");
    diode_folder(diode, diode->in, "in");
    diode_policy(diode, outer, DIODE_OPEN);
    world_must(diode->world, diode->inner, "parcel trust %s", diode_key(diode, ""));
}

static enum err ask(void *link, const struct link_question *question, char why[static PARCEL_WHY_BYTES]) {
    struct link_end end;
    const enum err err = link_ask(link, question, &end);
    snprintf(why, PARCEL_WHY_BYTES, "%.300s", err == OK ? end.why : err_text(err));
    return err == OK ? end.err : err;
}

enum err diode_write(struct diode *diode, bool all) {
    struct hook_settings settings = {.dir = "/node"};
    struct buf yaml = {0}, written = {0};
    struct asker asker;
    buf_put_format(&yaml, "version: 1\nhooks:\n  diode: {parcels-to: /parcels, %s}\n", diode->hook);
    settings.file = bytes_of_buf(&yaml);
    assert_int_equal(hook_settings_write(&written, &settings), OK);
    principals_hooks(diode->world->nodes[diode->outer].engine, bytes_of_buf(&written));
    buf_free(&yaml);
    buf_free(&written);
    asker_of_principal(&asker, diode->world, diode->outer, &(struct principal){.role = BY_HOOK, .name = "diode"});
    struct link link = {.channel = asker.channel};
    enum err err = OK;
    for (bool more = true; err == OK && more; all = false)
        err = parcel_folder_write(&(struct parcel_folder){diode->out, ask, &link}, &diode->writer, all, &more, diode->why);
    channel_close(&link.channel);
    return err;
}

size_t diode_carry(struct diode *diode, const char *to) {
    struct dirent **entries;
    char from[DIR_PATH_MAX], path[DIR_PATH_MAX];
    size_t files = 0;
    const int count = scandir(diode->out, &entries, NULL, alphasort);
    for (int i = 0; i < count; free(entries[i++])) {
        if (entries[i]->d_name[0] == '.') continue;
        assert_int_equal(dir_path(from, diode->out, entries[i]->d_name), OK);
        assert_int_equal(dir_path(path, to ? to : "", entries[i]->d_name), OK);
        assert_int_equal(to ? rename(from, path) : unlink(from), 0);
        files++;
    }
    free(entries);
    return files;
}

void diode_pass(struct diode *diode, bool all) {
    world_run(diode->world, 2 * SECOND);
    if (diode_write(diode, all) != OK) fail_msg("%s", diode->why);
    diode_carry(diode, diode->in);
    world_must(diode->world, diode->inner, "parcel read %s", diode->in);
}

uint64_t diode_number(struct diode *diode, size_t node, const char *key) {
    char quoted[64];
    snprintf(quoted, sizeof quoted, "\"%s\":", key);
    const char *at = strstr(world_must(diode->world, node, "parcel status --json"), quoted);
    assert_non_null(at);
    return strtoull(at + strlen(quoted), NULL, 10);
}

/* --- sets --- */

static int line_compare(const void *a, const void *b) { return strcmp(*(char *const *)a, *(char *const *)b); }

static char *line_of(const struct object_view *view) {
    struct buf line = {0};
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "test", bytes_of(view->author, AGENCY_ID_BYTES), view->encoded);
    buf_put_format(&line, "%.*s %s %016" PRIx64 "\n", (int)view->item.id.size, view->item.id.data, tlp_name(view->item.tlp),
                   get_be64(hash));
    buf_put_u8(&line, 0);
    return (char *)line.data;
}

static char *set_of(struct engine *engine, bool outer) {
    struct walk walk = {.engine = engine, .depth = outer ? WALK_CURRENT : WALK_OBJECTS};
    struct object_view view;
    struct sight sight;
    struct buf all = {0};
    char **lines = calloc(last_cursor(engine) + 1, sizeof *lines);
    size_t count = 0;
    sight_open(&sight, engine, POLICY_ONEWAY, SIGHT_ALL_LABELS, NULL);
    while (walk_next(&walk, &view))
        if (outer ? sight_allows(&sight, &view) : store_carried(view.head.node_id)) lines[count++] = line_of(&view);
    assert_int_equal(walk_end(&walk), OK);
    qsort(lines, count, sizeof *lines, line_compare);
    for (size_t i = 0; i < count; free(lines[i++])) buf_put_text(&all, lines[i]);
    free(lines);
    buf_put_u8(&all, 0);
    return (char *)all.data;
}

char *diode_outer_set(const struct diode *diode) { return set_of(diode->world->nodes[diode->outer].engine, true); }
char *diode_inner_set(const struct diode *diode) { return set_of(diode->world->nodes[diode->inner].engine, false); }

bool diode_within(const char *lines, const char *others) {
    while (*lines && *others) {
        const size_t size = strcspn(lines, "\n") + 1;
        if (strncmp(lines, others, size) == 0) lines += size;
        others += strcspn(others, "\n") + 1;
    }
    return *lines == 0;
}

void diode_assert_equal(const struct diode *diode) {
    char *outer = diode_outer_set(diode), *inner = diode_inner_set(diode);
    assert_string_equal(inner, outer);
    free(outer);
    free(inner);
}
