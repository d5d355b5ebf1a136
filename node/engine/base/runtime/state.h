/* state: gives a module its own struct in each engine, or in each connection to the control socket, without a member of struct
   engine or struct client. The module declares the state in its header, and its row in node/engine/modules_*.c names it:

       struct turns { ... };
       MODULE_STATE(turns);                     declares  struct turns *turns_of(engine)
       {.name = "turns", STATE(turns)},         in that row: allocated and zeroed before the module runs

   Slots are numbered in the order of the rows, so a state's slot is the same in all engines of a process. */
#ifndef NODE_ENGINE_STATE_H
#define NODE_ENGINE_STATE_H

#include <assert.h>
#include <stddef.h>

#define STATE_SLOTS 224 /* most states of an engine, or of a connection; modules_new checks that they fit */

struct client;
struct engine;

/* Pointers to the modules' states, by slot; slot 0 stays null. The first member of struct engine and of struct client. */
struct states {
    void *slots[STATE_SLOTS];
};

#define MODULE_STATE(T) STATE_ACCESSOR(engine, T, T)
#define CLIENT_STATE(T) STATE_ACCESSOR(client, T, T)
/* For a struct that several modules use: MODULE_STATE_AS(share_rows, records) declares struct records *share_rows_of(engine). */
#define MODULE_STATE_AS(name, T) STATE_ACCESSOR(engine, name, T)
/* Declares a module state of type struct T that the module allocates and frees itself. The module registers it with T_set(engine,
   state); until then T_of(engine) returns null. The module's row in the table of modules must say LATE_STATE(T). */
#define MODULE_LATE_STATE(T)                                                                                                       \
    MODULE_STATE(T);                                                                                                               \
    static inline struct T *T##_set(struct engine *engine, struct T *state) {                                                      \
        assert(T##_slot != 0);                                                                                                     \
        return ((struct states *)(void *)engine)->slots[T##_slot] = state;                                                         \
    }                                                                                                                              \
    struct T

/* Defines the function name_of(), which returns a module's state. The variable name_slot, the index of that state, is a weak
   symbol, so that a header can define it. */
#define STATE_ACCESSOR(owner, name, T)                                                                                             \
    __attribute__((weak)) size_t name##_slot;                                                                                      \
    static inline struct T *name##_of(const struct owner *holder) {                                                                \
        return ((const struct states *)(const void *)holder)->slots[name##_slot];                                                  \
    }                                                                                                                              \
    struct T

#endif
