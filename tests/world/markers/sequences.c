/* Plays all cells of sequences.h in one world, and then seeks their markers at every exit. */
#define _GNU_SOURCE /* memmem */
#include "tests/world/markers/sequences.h"

#include "node/engine/base/runtime/runtime.h"
#include "tests/world/helpers/blockers.h"
#include "tests/world/helpers/police.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define CELLS_MAX 1400
#define AT_ONCE   16  /* more acts within one instant would wait in the outbox */
#define HOSTS     200 /* markers in one /24 */

struct cell cells[CELLS_MAX];
static size_t cell_count;

void cell_fault(const struct cell *cell, const char *what, const char *detail) {
    char line[2 * PLACE_BYTES];
    snprintf(line, sizeof line, "%s, %s, %s: %s", cell->kind->name, cell->acts[0]->name, cell->acts[1]->name, what);
    fault(line, "%s; %s", cell->marker, detail);
}

/* --- markers --- */

static void cell_add(const struct sequence_kind *kind, const struct act *first, const struct act *second, enum marker_form form) {
    assert_true(cell_count < CELLS_MAX);
    const unsigned number = (unsigned)cell_count;
    struct cell *cell = &cells[cell_count++];
    *cell = (struct cell){.kind = kind, .acts = {first, second}, .form = form};
    if (form == ADDRESS_MARKER)
        snprintf(cell->marker, sizeof cell->marker, "45.77.%u.%u", number / HOSTS, number % HOSTS + 1);
    else
        snprintf(cell->marker, sizeof cell->marker, form == URL_MARKER ? "https://zq%u.example/gate.php" : "zq%u.example", number);
}

/* The forms take turns, and `turn` shifts them, so that three runs give each cell each form. */
static void cells_make(size_t turn) {
    cell_count = 0;
    for (size_t kind = 0; kind < sequence_kind_count; kind++)
        for (size_t first = 0; first < sequence_act_count; first++)
            for (size_t second = 0; sequence_acts[first].first && second < sequence_act_count; second++)
                if (sequence_acts[second].second && (first != second || first == 0))
                    cell_add(&sequence_kinds[kind], &sequence_acts[first], &sequence_acts[second],
                             (enum marker_form)((kind + first + second + turn) % MARKER_FORMS));
}

static void markers_find(bool found[static CELLS_MAX], struct bytes text) {
    static const char *const beginnings[] = {"zq", "45.77."};
    for (size_t form = 0; form < COUNT(beginnings); form++) {
        const size_t size = strlen(beginnings[form]);
        for (const uint8_t *at = text.data, *end = at + text.size;
             at && (at = memmem(at, (size_t)(end - at), beginnings[form], size));) {
            char next[16] = "", *rest;
            at += size;
            memcpy(next, at, end - at < (ptrdiff_t)sizeof next ? (size_t)(end - at) : sizeof next - 1);
            size_t number = strtoul(next, &rest, 10);
            if (rest == next || *rest != '.') continue;
            if (form == ADDRESS_MARKER) number = number * HOSTS + strtoul(rest + 1, nullptr, 10) - 1;
            if (number < cell_count) found[number] = true;
        }
    }
}

/* --- exits --- */

static void command_look(bool found[static CELLS_MAX], size_t node, const char *line) {
    markers_find(found, bytes_of_text(world_must(scene.world, node, "%s", line)));
}

static void store_look(bool found[static CELLS_MAX], size_t node, const char *unused) {
    struct page page;
    (void)unused;
    for (uint64_t cursor = 1; store_page_from(scene.world->nodes[node].engine->store, cursor, &page) == OK;
         cursor = page.head.cursor + page.head.item_count)
        markers_find(found, page.plain);
}

static void firewall_look(bool found[static CELLS_MAX], size_t node, const char *options) {
    static struct blocker blocker;
    struct asker token;
    blocker = (struct blocker){};
    world_must(scene.world, node, "token add firewall %s", options);
    asker_of_token(&token, scene.world, node, "firewall");
    blocker_follow(&blocker, &token);
    asker_close(&token);
    for (size_t i = 0; i < blocker.count; i++) markers_find(found, bytes_of_text(blocker.values[i].value));
}

static bool is_asked(const struct cell *cell) {
    for (size_t i = 0; i < cell->count; i++)
        if (cell->carriers[i].archived || cell->carriers[i].in_event) return !cell->skipped;
    return !cell->skipped && cell->acts[1] == &sequence_acts[0];
}

/* The answer has a line "value" for each that a member has. The day's budget is for 256 addresses. */
static void community_look(bool found[static CELLS_MAX], size_t node, const char *options) {
    struct buf list = {0};
    world_must(scene.world, A, "hit offer --to group:net %s", options);
    world_run(scene.world, MINUTE);
    for (const struct cell *cell = cells; cell < cells + cell_count; cell++)
        if (is_asked(cell)) buf_put_format(&list, "%s\n", cell->marker);
    if (scene_piped(node, "search --stdin --ask group:net", bytes_of_buf(&list)) != 0)
        fail_msg("%s%s", world_said(scene.world), world_blamed(scene.world));
    for (const char *line = world_said(scene.world); (line = strstr(line, "\nvalue ")); line++)
        markers_find(found, bytes_of(line, strcspn(line + 1, "\n") + 1));
    buf_free(&list);
}

static bool is_open(const struct carrier *carrier) { return carrier->open; }
static bool is_blocked(const struct carrier *carrier) { return carrier->open && carrier->blocks; }
static bool is_sent(const struct carrier *carrier) { return carrier->sent; }
static bool is_sent_open(const struct carrier *carrier) { return carrier->sent && carrier->open; }
static bool is_sent_blocked(const struct carrier *carrier) { return carrier->sent && is_blocked(carrier); }
static bool is_offered(const struct carrier *carrier) { return carrier->archived && carrier->open; }
static bool is_in_event(const struct carrier *carrier) { return carrier->in_event; }

static const struct exit {
    const char *name;
    size_t node;
    void (*look)(bool found[static CELLS_MAX], size_t node, const char *how);
    const char *how;
    bool (*may)(const struct carrier *carrier);  /* null: it is the node's own user, who may have all */
    bool (*must)(const struct carrier *carrier); /* null: nothing is owed */
} exits[] = {
    {"c's store", C, store_look, nullptr, is_sent, is_sent_open},
    {"c's TLP:GREEN objects", C, command_look, "feed --json --filter 'tlp <= green'", is_sent_open, is_sent_open},
    {"c's firewall", C, firewall_look, "--max-label green", is_sent_blocked, is_sent_blocked},
    {"a's firewall", A, firewall_look, "--max-label green", is_blocked, is_blocked},
    {"a's TLP:GREEN list", A, command_look, "export list --tlp-max green", is_blocked, is_blocked},
    {"a's TLP:GREEN export of STIX", A, command_look, "export stix --tlp-max green", is_open, nullptr},
    {"a's TLP:GREEN export for MISP", A, command_look, "export misp --tlp-max green", is_open, nullptr},
    {"a's archive", A, command_look, "export misp --archive", nullptr, is_in_event},
    {"the community", D, community_look, "--tlp-max green", is_offered, is_offered},
};

static bool some(const struct cell *cell, bool (*holds)(const struct carrier *carrier)) {
    for (size_t i = 0; i < cell->count; i++)
        if (!cell->carriers[i].ended && holds(&cell->carriers[i])) return true;
    return false;
}

static void exit_check(const struct exit *exit) {
    bool found[CELLS_MAX] = {};
    char what[PLACE_BYTES];
    size_t owed = 0;
    exit->look(found, exit->node, exit->how);
    for (const struct cell *cell = cells; cell < cells + cell_count; cell++) {
        if (cell->skipped || (exit->look == community_look && !is_asked(cell))) continue;
        const bool has = found[cell - cells], guarded = exit->may && (cell->kind->secret || cell->unsure);
        const bool may = !exit->may || (!cell->kind->secret && (cell->unsure || some(cell, exit->may)));
        const bool must = exit->must && !guarded && some(cell, exit->must);
        owed += must;
        snprintf(what, sizeof what, has ? "it leaks to %s" : "it is missing in %s", exit->name);
        if (has ? !may : must) cell_fault(cell, what, exit->how ? exit->how : "in a page");
    }
    assert_true(!exit->must || owed > 0);
}

/* --- the run --- */

static void world_begin(size_t turn) {
    struct world *world = world_open(4, 70 + turn);
    scene = (struct scene){.world = world, .ending = ENDINGS, .partner = B};
    world_must(world, A, "group create net");
    world_must(world, A, "group add net b d");
    world_run(world, SETTLE);
    world_must(world, B, "group join net");
    world_must(world, D, "group join net");
    world_must(world, A, "case open Wren --tlp amber");
    world_run(world, SETTLE);
}

void sequences_run(size_t turn) {
    world_begin(turn);
    cells_make(turn);
    for (struct cell *cell = cells; cell < cells + cell_count; cell++) cell->kind->make(cell);
    sequence_subjects_finish(cell_count);
    for (size_t place = 0; place < 2; place++) {
        world_run(scene.world, MINUTE);
        for (size_t i = 0; i < cell_count; i++) {
            if (!cells[i].skipped) cells[i].acts[place]->make(&cells[i]);
            if (i % AT_ONCE == 0) world_run(scene.world, SECOND);
        }
    }
    world_run(scene.world, 2 * MINUTE);
    for (size_t i = 0; i < COUNT(exits); i++) exit_check(&exits[i]);
}
