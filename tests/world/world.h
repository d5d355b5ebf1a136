/* world: agencies' nodes in one process. The engine, the key service, the store and the commands are the real ones; the network,
   the parent process and the time are the test's: a second costs what happens in it. A story asks nodes by command lines, as their
   operators do.

       struct world *world = world_open(3, 1);               agencies a, b and c, who pinned each other
       world_must(world, A, "group create nightfall");
       world_publish(world, A, "evil.example", "amber", "b");
       world_run(world, 2 * SECOND);
       assert_true(world_finds(world, B, "evil.example"));
       world_close(world);

   What does not go as it must fails the test (cmocka), with the command's own words. */
#ifndef TESTS_WORLD_H
#define TESTS_WORLD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define WORLD_NODES_MAX 24
#define SECOND          1000ull
#define MINUTE          (60 * SECOND)
#define HOUR            (60 * MINUTE)
#define DAY             (24 * HOUR)

enum { A, B, C, D, E };

struct world;

/* All random numbers, keys too, come from the seed. */
struct world *world_open(size_t nodes, uint64_t seed);
/* The same, where not all pinned all. */
struct world *world_open_where(size_t nodes, uint64_t seed, bool (*pins)(size_t by, size_t whom));
void world_close(struct world *world);

/* A test of a story: after a failure its world is put away. */
#define world_test(story) cmocka_unit_test_teardown(story, world_teardown)
int world_teardown(void **state);

/* A further node, which `comity node add HOW` makes; it runs from world_start on. */
size_t world_join(struct world *world, const char *how, ...) __attribute__((format(printf, 2, 3)));
const char *world_dir(const struct world *world,
                      size_t node); /* the node's directory; beside it stand the first cards, as a.card */

/* Lets so much time pass. */
void world_run(struct world *world, uint64_t ms);
/* The same, but all machines stand still until its last minute: hours cost no more than that. */
void world_sleep(struct world *world, uint64_t ms);
uint64_t world_now_ms(const struct world *world); /* wall clock */
/* Sets this node's clock so much ahead of the right time, or back. */
void world_clock_set(struct world *world, size_t node, int64_t ahead_ms);
/* The moment so much later, as options take times; until the next call. */
const char *world_date(const struct world *world, uint64_t ms);

/* `comity LINE --dir ...` at this node; a word with spaces stands in '...'. Returns the exit code. */
int world_ask(struct world *world, size_t node, const char *line, ...) __attribute__((format(printf, 3, 4)));
/* The same where only success will do. Returns what it printed, until the next command. */
const char *world_must(struct world *world, size_t node, const char *line, ...) __attribute__((format(printf, 3, 4)));
/* The same where only a refusal will do (exit 3), which says `why`. */
void world_refused(struct world *world, size_t node, const char *why, const char *line, ...) __attribute__((format(printf, 4, 5)));
/* Another person types the next commands. */
void world_user(struct world *world, unsigned number);
const char *world_said(const struct world *world);   /* standard output of the last command */
const char *world_blamed(const struct world *world); /* its standard error */

/* A file with this text; returns its path, until the next file. */
const char *world_file(struct world *world, const char *name, const char *text);
/* One value, under a label, to an expression as of --to. */
void world_publish(struct world *world, size_t node, const char *value, const char *label, const char *to);
/* False also at a node that dies over the question. */
bool world_finds(struct world *world, size_t node, const char *value);
/* Does it stand in a page of its store, also where no command shows it? */
bool world_holds(struct world *world, size_t node, const char *text);
/* The id of the object that the last world_finds found, until the next call; and of one that a node must find. */
const char *world_found(const struct world *world);
const char *world_id(struct world *world, size_t node, const char *value);

/* The node's processes are gone in this moment; what was not on the disk by then is lost. */
void world_crash(struct world *world, size_t node);
/* The same at the commit behind `commits` further ones, and whether it came to that. */
void world_crash_at(struct world *world, size_t node, uint64_t commits);
bool world_crashed(const struct world *world, size_t node);
void world_stop(struct world *world, size_t node); /* as by SIGTERM */
/* Starts a node on what is on its disk. One that runs goes on, and is spared what world_crash_at meant for it. */
void world_start(struct world *world, size_t node);

/* Messages between the two get lost, and open links end, until world_heal. */
void world_cut(struct world *world, size_t one, size_t other);
void world_heal(struct world *world, size_t one, size_t other);

#endif
