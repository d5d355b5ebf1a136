#include "tests/world/helpers/fetching.h"

#include "node/config/layout_folder.h"
#include "node/engine/base/policy/fetched_lists.h"
#include "node/engine/base/runtime/runtime.h"
#include "tests/world/parts.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

void client_given(int fd); /* of node/cmd/cli/client.h, whose struct client is not the engine's */

bool fetching_runs(const struct world *world, size_t node) { return fetched_lists_of(world->nodes[node].engine)->running[0] != 0; }

void fetching_connect(struct asker *out, struct world *world, size_t node, bool with_ticket) {
    struct engine *engine = world->nodes[node].engine;
    uint8_t ticket[FETCHER_KEY_BYTES];
    struct client *newest = NULL;
    asker_of_principal(out, world, node, &(struct principal){0});
    for (struct client *client = engine->clients; client < engine->clients + CONTROL_CLIENTS_MAX; client++)
        if (client->used && (!newest || client->number > newest->number)) newest = client;
    if (newest) newest->process = ROLE_FETCH;
    memcpy(ticket, fetched_lists_of(engine)->ticket, sizeof ticket);
    ticket[0] ^= !with_ticket;
    assert_int_equal(channel_send(&out->channel, FRAME_ASK_AS, 0, bytes_of(ticket, sizeof ticket)), OK);
}

static void process_end(struct asker *process, const char *error) {
    static struct ask_fetch_done done;
    snprintf(done.error, sizeof done.error, "%s", error);
    asker_text(process, FRAME_ASK_FETCH, ask_fetch_done_schema(), &done);
    assert_int_equal(process->err, OK);
    asker_close(process);
}

void fetching_end(struct world *world, size_t node, const char *error) {
    struct asker process;
    assert_true(fetching_runs(world, node));
    fetching_connect(&process, world, node, true);
    process_end(&process, error);
}

void fetching_keep(struct world *world, size_t node, const char *layout) {
    static struct fetched_list list;
    static struct ask_fetch_done done = {.read = true, .published = true};
    struct engine *engine = world->nodes[node].engine;
    struct asker process;
    const size_t index = fetched_list_find(engine, bytes_of_text(fetched_lists_of(engine)->running), &list);
    assert_true(index != SIZE_MAX);
    list.columns = FETCHED_GUESSED;
    assert_int_equal(fetched_list_keep(engine, index, &list), OK);
    fetching_connect(&process, world, node, true);
    done.layout = bytes_of_text(layout);
    assert_int_equal(layout_folder_keep(engine->settings.dir, list.name, done.layout), OK);
    asker_text(&process, FRAME_ASK_FETCH, ask_fetch_done_schema(), &done);
    assert_int_equal(process.err, OK);
    asker_close(&process);
}

void fetching_serve(struct world *world, size_t node, const char *name, const char *text) {
    static struct fetched_list list;
    const struct engine *engine = world->nodes[node].engine;
    char to[FETCHER_TEXT_BYTES];
    struct asker process;
    world_run(world, SECOND);
    if (!fetching_runs(world, node)) world_must(world, node, "fetch now %s --no-wait", name);
    world_run(world, SECOND);
    assert_string_equal(fetched_lists_of(engine)->running, name);
    assert_true(fetched_list_find(engine, bytes_of_text(name), &list) != SIZE_MAX);
    fetched_list_to(engine, &list, true, to);
    fetching_connect(&process, world, node, true);
    client_given(process.channel.fd);
    (void)world_ask(world, node, "publish %s --json --quiet --edition %s --to %s --tlp %s", world_file(world, "served", text), name,
                    to, tlp_name(list.wish.tlp));
    client_given(-1);
    if (!strstr(world_said(world), "\"taken\":true")) fail_msg("not taken: %s%s", world_said(world), world_blamed(world));
    process_end(&process, "");
    world_run(world, 30 * SECOND);
}
