/* collect: gathers the never-block list from all its sources and writes it in compact form to DIR/never-block.made, which the
   engine reads. `comity run` does this before it starts the engine, and so does `comity never-block reload`, because the engine's
   sandbox cannot open files outside the node's folder.

   Input that cannot be read or is not understood is reported and left out. */
#ifndef NODE_NEVERBLOCK_COLLECT_H
#define NODE_NEVERBLOCK_COLLECT_H

#include "crypto/agency.h"
#include "gossip/policy/policy_warninglists.h"
#include "node/neverblock/lists.h"
#include "node/config/config.h"

/* name of the file that holds all never-block lists in the form that the engine reads; it is rebuilt at each start */
#define COLLECT_MADE          "never-block.made"
#define COLLECT_SKIPPED       "never-block.skipped" /* the first fault of the lists in force; absent if they have none */
#define COLLECT_OWN           "never-block.txt"     /* the operator's own entries (deploy/examples/never-block.txt.example) */
#define COLLECT_SHARED        "never-block.shared"  /* the entries from the agency's other nodes, as text; the engine writes it */
#define COLLECT_FETCHED       "never-block.fetched" /* the fetched lists, in compact form; the engine writes it */
#define COLLECT_OFFERED       "never-block.offered" /* what a fetch process has just downloaded, in compact form */
#define COLLECT_OWN_BYTES_MAX (16 * 1024 * 1024)
#define COLLECT_POPULAR       "popular-names.txt" /* if this file exists, it replaces the built-in list of popular names */
#define COLLECT_POPULAR_NAMES 1000
#define COLLECT_SKIPPED_BYTES 1024

struct collect_source {
    const char *dir;
    const char *own_path;        /* of COLLECT_OWN */
    const struct config *config; /* this node's own names and addresses */
    /* this agency's nodes and keys; the addresses of its other nodes are put on the never-block list */
    const struct agency *own;
    const struct policy_warninglists *warninglists;
};

/* What was left out, a line for each. */
struct collect_problems {
    struct buf faults; /* protection that the operator asked for: a line of COLLECT_OWN, or a whole list */
    struct buf notes;  /* the rest, such as odd entries in others' lists */
};

/* Gathers all never-block lists and appends them to `compact`, in the form that the engine reads.
   Fails with ERR_MEMORY or ERR_TOO_BIG. */
enum err collect(struct buf *compact, const struct collect_source *source, struct collect_problems *problems);
/* The lists in force: those in `compact`, then COLLECT_SHARED and COLLECT_FETCHED. Fails like lists_read. */
enum err collect_join(struct lists **out, struct bytes compact, const char *dir);
/* The same with COLLECT_MADE as `compact`; and, for when that fails, with the lists that are part of the program. */
enum err collect_made(struct lists **out, const char *dir);
enum err collect_shipped(struct lists **out, const char *dir);

#endif
