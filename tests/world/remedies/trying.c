#include "tests/world/remedies/remedies.h"

#include "node/engine/serving/matters/matters.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"

#include <stdlib.h>

#define TRIED_MAX   512
#define WAITING_MAX 16
#define SETTLE      (10 * SECOND)
#define PATIENCE    30 /* times SETTLE, for a matter to open or to close */

struct trial {
    size_t node;
    struct matter matter;
};

static const char *tried[TRIED_MAX];
static size_t tried_count;
static bool kinds_tried[MATTER_KIND_END];
static struct trial waiting[WAITING_MAX];
static size_t waiting_count;
static struct {
    struct {
        char word[32], text[400];
    } fills[2];
    size_t fill_count;
    int code;
    bool stops;
} next;
static unsigned wrongs;

static void wrong(const char *cause, const char *what, const char *detail) {
    print_error("%s: %s\n%s\n", cause, what, detail);
    wrongs++;
}

/* `id` may be null. `others` gets the causes of all that are open. */
static bool matter_find(struct world *world, size_t node, const char *cause, const char *id, struct matter *out,
                        struct buf *others) {
    struct matters open = {0};
    bool found = false;
    world->running = &world->nodes[node];
    tools_serve(world, node);
    const struct principal operator= {.role = BY_LOGIN};
    const enum err err = matters_collect(world->running->engine,
                                         &(struct matters_question){.principal = &operator, .limit = MATTERS_ROWS_MAX}, &open);
    world->running = NULL;
    assert_int_equal(err, OK);
    for (const struct matter_row *row = open.rows; row < open.rows + open.count && !found; row++) {
        found = strcmp(row->matter.cause_id, cause) == 0 && (!id || strcmp(row->matter.id, id) == 0);
        if (found && out) *out = row->matter;
        if (others) buf_put_format(others, "%s ", row->matter.cause_id);
    }
    matters_free(&open);
    return found;
}

static bool is_open(struct world *world, const struct trial *trial) {
    return matter_find(world, trial->node, trial->matter.cause_id, trial->matter.id, NULL, NULL);
}

static void must_close(struct world *world, const struct trial *trial, const char *otherwise) {
    for (unsigned i = 0; i < PATIENCE && is_open(world, trial); i++) world_run(world, SETTLE);
    if (is_open(world, trial)) wrong(trial->matter.cause_id, otherwise, trial->matter.command);
}

static void command_fill(char out[static 800], const char *command) {
    char before[800];
    snprintf(out, 800, "%s", command);
    for (size_t i = 0; i < next.fill_count; i++) {
        memcpy(before, out, sizeof before);
        const char *word = next.fills[i].word, *at = strstr(before, word);
        if (at) snprintf(out, 800, "%.*s%s%s", (int)(at - before), before, next.fills[i].text, at + strlen(word));
    }
}

/* What is no command of Comity's is the shell's, in the node's directory. */
static int command_run(struct world *world, size_t node, const char *command) {
    char line[1000];
    if (strncmp(command, "comity ", strlen("comity ")) == 0) return world_ask(world, node, "%s", command + strlen("comity "));
    snprintf(line, sizeof line, "cd '%s' && %s", world_dir(world, node), command);
    return system(line); /* NOLINT(cert-env33-c): the product's own line is what is tried */
}

static bool trial_make(struct trial *out, struct world *world, size_t node, const char *cause) {
    struct buf others = {0};
    char command[800];
    *out = (struct trial){.node = node};
    for (unsigned i = 0; i < PATIENCE && !matter_find(world, node, cause, NULL, NULL, NULL); i++) world_run(world, SETTLE);
    bool good = matter_find(world, node, cause, NULL, &out->matter, &others);
    buf_put_u8(&others, 0);
    if (!good) wrong(cause, "there is no such matter, but:", (const char *)others.data);
    buf_free(&others);
    command_fill(command, out->matter.command);
    if (next.stops) world_stop(world, node);
    const int code = good ? command_run(world, node, command) : next.code;
    if (code != next.code) {
        print_error("exit code %d\n%s", code, world_said(world));
        wrong(cause, command, world_blamed(world));
        good = false;
    }
    assert_true(tried_count < TRIED_MAX);
    if (good) tried[tried_count++] = cause;
    kinds_tried[out->matter.kind] |= good;
    if (next.stops) world_start(world, node);
    memset(&next, 0, sizeof next);
    return good;
}

static bool printed(const struct world *world, const char *text) {
    return strstr(world_said(world), text) || strstr(world_blamed(world), text);
}

void closes(struct world *world, size_t node, const char *cause) {
    struct trial trial;
    if (trial_make(&trial, world, node, cause)) must_close(world, &trial, "its command leaves it open");
    world_run(world, SETTLE);
}

void shows(struct world *world, size_t node, const char *cause, const char *shown) {
    struct trial trial;
    if (!trial_make(&trial, world, node, cause)) return;
    if (!printed(world, shown)) wrong(cause, "its command does not show what it is about", world_said(world));
    if (world_ask(world, node, "matter show %s", trial.matter.id) != 0 || !printed(world, "comity matter acknowledge"))
        wrong(cause, "it does not say that acknowledging closes it", world_said(world));
    (void)world_ask(world, node, "matter acknowledge %s", trial.matter.id);
    if (printed(world, "` closes it")) wrong(cause, "acknowledging asks to be repeated", world_said(world));
    must_close(world, &trial, "acknowledging leaves it open");
}

void waits(struct world *world, size_t node, const char *cause, const char *shown, const char *awaited) {
    struct trial trial;
    if (!trial_make(&trial, world, node, cause)) return;
    if (!printed(world, shown)) wrong(cause, "its command does not show what it is about", world_said(world));
    if (!strstr(trial.matter.cause, awaited) && !printed(world, awaited))
        wrong(cause, "it does not say what it waits for", trial.matter.cause);
    if (!is_open(world, &trial)) wrong(cause, "it waits for nothing", trial.matter.command);
    assert_true(waiting_count < WAITING_MAX);
    waiting[waiting_count++] = trial;
}

void stays(struct world *world, size_t node, const char *cause, const char *shown, const char *awaited) {
    const size_t count = waiting_count;
    waits(world, node, cause, shown, awaited);
    waiting_count = count;
}

void settled(struct world *world) {
    for (; waiting_count > 0; waiting_count--)
        must_close(world, &waiting[waiting_count - 1], "what it has waited for leaves it open");
}

void remedy_fill(const char *word, const char *text) {
    assert_true(next.fill_count < 2);
    snprintf(next.fills[next.fill_count].word, sizeof next.fills->word, "%s", word);
    snprintf(next.fills[next.fill_count++].text, sizeof next.fills->text, "%s", text);
}

void remedy_exits(int code) { next.code = code; }

void remedy_needs_a_stop(void) { next.stops = true; }

void remedies_end(struct world *world) {
    if (world) settled(world);
    if (world) world_close(world);
    const unsigned count = wrongs;
    wrongs = 0;
    waiting_count = 0;
    if (world && count > 0) fail_msg("wrong remedies: %u", count);
}

bool remedy_tried(const char *cause) {
    for (size_t i = 0; i < tried_count; i++)
        if (strcmp(tried[i], cause) == 0) return true;
    return false;
}

bool remedy_kind_tried(enum matter_kind kind) { return kinds_tried[kind]; }

/* --- what the stories share --- */

void step(struct world *world, size_t node, const char *line, ...) {
    char text[1000];
    va_list values;
    va_start(values, line);
    vsnprintf(text, sizeof text, line, values);
    va_end(values);
    if (world_ask(world, node, "%s", text) != 0) fail_msg("%s: %s%s", text, world_said(world), world_blamed(world));
    world_run(world, SETTLE);
}

void restart(struct world *world, size_t node) {
    world_stop(world, node);
    world_start(world, node);
    world_run(world, SETTLE);
}

const char *node_named(const struct world *world, size_t node) {
    static char names[4][9];
    static unsigned turn;
    char *name = names[turn++ % 4];
    hex_encode(name, bytes_of(world->nodes[node].engine->node_id, 4));
    return name;
}

const char *file_in(const struct world *world, size_t node, const char *name) {
    static char paths[4][DIR_PATH_MAX];
    static unsigned turn;
    char *path = paths[turn++ % 4];
    assert_int_equal(dir_path(path, world_dir(world, node), name), OK);
    return path;
}

void file_put(const struct world *world, size_t node, const char *name, const char *text) {
    FILE *file = fopen(file_in(world, node, name), "w");
    assert_true(file && fputs(text, file) >= 0 && fclose(file) == 0);
}

void tools_serve(struct world *world, size_t node) {
    struct buf told = {0};
    principals_tokens(world->nodes[node].engine, &told);
    buf_clear(&told);
    principals_clients(world->nodes[node].engine, &told);
    buf_free(&told);
}

const char *treaty(struct world *world, const char *title, const char *more) {
    static char id[100];
    char text[400];
    snprintf(text, sizeof text, "agreement: %s\nparties: [self, b]\n%s\nclauses: [{from: any, to: any, label_max: TLP:RED}]\n",
             title, more);
    world_must(world, A, "agreement propose %s --json", world_file(world, "terms.yaml", text));
    snprintf(id, sizeof id, "%s", police_string(world, "id"));
    return id;
}
