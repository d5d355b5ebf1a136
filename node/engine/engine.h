/* engine: the process that holds the store, the gossip core, the policy and the content keys of open epochs. It has no network
   socket. It waits for input, turns the input into events, calls gossip_step and carries out the actions in order. It binds
   DIR/control.sock before it enters its sandbox. */
#ifndef NODE_ENGINE_H
#define NODE_ENGINE_H

#include "crypto/agency.h"

/* The engine's life cycle, in steps. engine_main runs the steps in a process of its own; a test runs several engines side by side.
   `parent_fd` is the channel to a parent, which sends the settings and the channels to the key and network processes
   (node/process/proc.h). `clock` may be null, and must outlive the engine. engine_new returns null if there is no parent or no
   memory. */
struct clock;
struct engine;
struct frame;
struct engine *engine_new(int parent_fd, const struct clock *clock);
/* engine_prepare does the work that the sandbox would not allow. engine_open then opens the store and loads its state. Both return
   0, or an exit code and a message in `why`. */
int engine_prepare(struct engine *engine, char why[static 256]) MUST_USE;
int engine_open(struct engine *engine, char why[static 256]) MUST_USE;
/* The monotonic time at which the next round is due even without input; 0: at once. */
uint64_t engine_due_ms(const struct engine *engine);
/* Waits at most `wait_ms` for work, and does it. Returns false if there was none. */
bool engine_round(struct engine *engine, int wait_ms);
/* A command takes several exchanges, and each would wait for a round of background work. So while a client is new, events are
   served without that work, for at most as long as the last round took. `new_until_ms` is kept from call to call. */
void engine_commands_serve(struct engine *engine, uint64_t round_ms, uint64_t *new_until_ms);
int engine_free(struct engine *engine); /* returns the exit code */

/* engine_handover.c: what an orderly stop leaves to the next start */
void engine_program_note(void);               /* before the sandbox closes */
void engine_hand_over(struct engine *engine); /* of an engine that was opened, after its last round */
void engine_take_over(struct engine *engine); /* once the modules are loaded */

/* engine_frames.c: frames of the parent, the network process and the key process */
void engine_on_parent(struct engine *engine, const struct frame *frame);
void engine_on_net(struct engine *engine, const struct frame *frame);
void engine_on_key(struct engine *engine, const struct frame *frame);
/* engine_act.c: carries out the core's actions */
void engine_act(struct engine *engine);

#endif
