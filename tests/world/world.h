/* world: agencies' nodes in one process. The engine, the key service, the store and the commands are the real ones; the network,
   the parent process and the time are the test's: idle virtual time costs nothing. A story asks nodes by command lines, as their
   operators do.

       struct world *world = world_open(3, 1);               agencies a, b and c, who pinned each other
       world_must(world, A, "group create nightfall");
       world_publish(world, A, "evil.example", "amber", "b");
       world_run(world, 2 * SECOND);
       assert_true(world_finds(world, B, "evil.example"));
       world_close(world);

   An unexpected result fails the test (cmocka), with the command's own message. */
#ifndef TESTS_WORLD_H
#define TESTS_WORLD_H

#include <stdcountof.h>
#include <stddef.h>
#include <stdint.h>

#define WORLD_NODES_MAX 24
#define SECOND          1000ull
#define MINUTE          (60 * SECOND)
#define HOUR            (60 * MINUTE)
#define DAY             (24 * HOUR)

enum { A, B, C, D, E };

struct world;

/* Creates and starts `nodes` agencies that have pinned each other. All random numbers, keys too, come from the seed. */
struct world *world_open(size_t nodes, uint64_t seed);
/* Like world_open, but `pins` decides who has pinned whom. */
struct world *world_open_where(size_t nodes, uint64_t seed, bool (*pins)(size_t by, size_t whom));
void world_close(struct world *world);

/* Declares a cmocka test whose simulation is cleaned up even after a failure. */
#define world_test(story) cmocka_unit_test_teardown(story, world_teardown)
int world_teardown(void **state);
/* Declares the story once more. Agency a then has a second node, behind those of world_open, which gets every second command that
   publishes, corrects, recalls, shares, tags or keeps constituents. WORLD_TURNS=1 or 2 runs any story so, and says which command is
   the first to go there. */
#define world_test_in_turns(story)                                                                                                 \
    { #story " in turns", story, world_turns_setup, world_teardown, NULL }
int world_turns_setup(void **state);

/* Adds a node with `comity node add HOW`. It runs once world_start is called. */
size_t world_join(struct world *world, const char *how, ...) __attribute__((format(printf, 2, 3)));
/* Adds and starts an agency of this name with new keys, which has pinned nobody. */
size_t world_agency(struct world *world, const char *name, bool listens);
const char *world_dir(const struct world *world, size_t node); /* the node's directory; the first cards are beside it, as a.card */

/* Moves the next root key out of the node's directory, as operators should. Until then the node has an open matter. */
void world_root_key_away(struct world *world, size_t node);

/* Advances virtual time by `ms`. */
void world_run(struct world *world, uint64_t ms);
/* Like world_run, but all machines are suspended until the last minute, so hours cost no more than that minute. */
void world_sleep(struct world *world, uint64_t ms);
uint64_t world_now_ms(const struct world *world); /* the virtual wall clock */
/* Sets this node's clock ahead of the true time, or behind it. */
void world_clock_set(struct world *world, size_t node, int64_t ahead_ms);
/* From now on each piece of work that this node measures takes this much processor time. By default it takes none. */
void world_work_costs(struct world *world, size_t node, uint64_t ms);
/* The time `ms` from now, formatted for command options; valid until the next call. */
const char *world_date(const struct world *world, uint64_t ms);

/* Runs `comity LINE --dir ...` at this node; put a word with spaces in '...'. Returns the exit code. */
int world_ask(struct world *world, size_t node, const char *line, ...) __attribute__((format(printf, 3, 4)));
/* Like world_ask, but asserts success. Returns the output, valid until the next command. */
const char *world_must(struct world *world, size_t node, const char *line, ...) __attribute__((format(printf, 3, 4)));
/* Like world_ask, but asserts a refusal (exit 3) whose message contains `why`. */
void world_refused(struct world *world, size_t node, const char *why, const char *line, ...) __attribute__((format(printf, 4, 5)));
/* Runs the following commands as another operating system user. */
void world_user(struct world *world, unsigned number);
const char *world_said(const struct world *world);   /* standard output of the last command */
const char *world_blamed(const struct world *world); /* standard error of the last command */

/* Writes a file with this text. Returns its path, valid until the next file. */
const char *world_file(struct world *world, const char *name, const char *text);
/* Publishes one value under a label, to recipients given as for --to. */
void world_publish(struct world *world, size_t node, const char *value, const char *label, const char *to);
/* True if a search finds the value. Also false if the node crashes during the search. */
bool world_finds(struct world *world, size_t node, const char *value);
/* True if the text is in a page of the node's store, even if no command shows it. */
bool world_holds(struct world *world, size_t node, const char *text);
/* The id of the object that the last world_finds found, valid until the next call. world_id searches first, and asserts a
   result. */
const char *world_found(const struct world *world);
const char *world_id(struct world *world, size_t node, const char *value);

/* Kills the node's processes at once. Whatever is not on disk is lost. */
void world_crash(struct world *world, size_t node);
/* Schedules a crash after `commits` more commits. world_crashed tells whether it has happened. */
void world_crash_at(struct world *world, size_t node, uint64_t commits);
bool world_crashed(const struct world *world, size_t node);
void world_stop(struct world *world, size_t node); /* stops the node cleanly, as SIGTERM does */
/* Starts a node from its disk. A running node continues, and its scheduled crash is cancelled. */
void world_start(struct world *world, size_t node);

/* Restarts the node, which from then on announces the features of a basic node, of release 0.7.0 (level 0), or its own. Then
   lets the others hear of it. */
enum world_level { WORLD_CURRENT, WORLD_BASIC, WORLD_LEVEL_0 };
void world_announce(struct world *world, size_t node, enum world_level level);

/* Disconnects two nodes until world_heal: their open links close, and messages between them are lost, through a carrier too. */
void world_cut(struct world *world, size_t one, size_t other);
/* Like world_cut, but a carrier can still connect them. */
void world_cut_line(struct world *world, size_t one, size_t other);
void world_heal(struct world *world, size_t one, size_t other);

#endif
