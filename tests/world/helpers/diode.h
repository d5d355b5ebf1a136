/* diode: agency b's node with a one-way link, and an inner node that pins nobody. A world has no hook process, so the story writes
   the parcels with that process's code, and carries the files. */
#ifndef TESTS_WORLD_DIODE_H
#define TESTS_WORLD_DIODE_H

#include "node/apps/oneway/client/parcel_folder.h"
#include "tests/world/world.h"

#define DIODE_PATH_BYTES 256
#define DIODE_OPEN       "exits:\n  oneway: open\n"

struct diode {
    struct world *world;
    size_t outer, inner;
    const char *hook; /* the hook's lines after its folder, as in a YAML map in braces */
    char out[DIODE_PATH_BYTES], in[DIODE_PATH_BYTES];
    struct parcel_writer writer;
    char why[PARCEL_WHY_BYTES]; /* of the last failure to write */
};

/* a and b have pinned each other. The exit is open, and the inner node trusts the link "diode". */
void diode_open(struct diode *diode, uint64_t seed, const char *hook);
/* The same for a node of an existing world. */
void diode_attach(struct diode *diode, struct world *world, size_t outer, const char *hook);
/* Has the outer node write its key file, with these options, and returns its path. */
const char *diode_key(struct diode *diode, const char *options);
/* Puts a policy in force. */
void diode_policy(struct diode *diode, size_t node, const char *settings);
/* Writes the parcels that are due into `out`; with `all`, a full round. */
enum err diode_write(struct diode *diode, bool all);
/* Moves the files of `out` into this folder; null: they are lost. Returns how many. */
size_t diode_carry(struct diode *diode, const char *to);
/* Lets two seconds pass, writes, carries and reads. */
void diode_pass(struct diode *diode, bool all);
/* Makes a folder beside the nodes. */
void diode_folder(const struct diode *diode, char out[static DIODE_PATH_BYTES], const char *name);
/* A number or flag in the node's `parcel status`. */
uint64_t diode_number(struct diode *diode, size_t node, const char *key);

/* Sorted lines with a hash of the author and all bytes of each object: of those that the policy lets leave the outer node, and of
   all that the inner one has by a link. The caller frees them. */
char *diode_outer_set(const struct diode *diode);
char *diode_inner_set(const struct diode *diode);
bool diode_within(const char *lines, const char *others);
void diode_assert_equal(const struct diode *diode);

#endif
