/* collect: gathers the never-block list from all its sources and writes it in compact form to DIR/never-block.made, which the
   engine reads. `comity run` does this before it starts the engine, and so does `comity never-block reload`, because the engine's
   sandbox cannot open files outside the node's folder.

   Input that cannot be read or is not understood is reported and left out; all other lists are in force. */
#ifndef NODE_NEVERBLOCK_COLLECT_H
#define NODE_NEVERBLOCK_COLLECT_H

#include "crypto/agency.h"
#include "gossip/policy/policy_warninglists.h"
#include "node/neverblock/lists.h"
#include "node/config/config.h"

#define COLLECT_MADE          "never-block.made"  /* the file that the engine reads; rebuilt at each start */
#define COLLECT_OWN           "never-block.txt"   /* the operator's own entries (deploy/examples/never-block.txt.example) */
#define COLLECT_POPULAR       "popular-names.txt" /* instead of the popular names that come with the program */
#define COLLECT_POPULAR_NAMES 1000

struct collect_source {
    const char *dir;
    const struct config *config; /* this node's own names and addresses */
    const struct agency *own;    /* the addresses of the agency's other nodes come from here */
    const struct policy_warninglists *warninglists;
};

/* Appends the compact form to `compact`, and to `problems` a line for each thing that was left out. ERR_MEMORY, ERR_TOO_BIG. */
enum err collect(struct buf *compact, const struct collect_source *source, struct buf *problems) MUST_USE;
#endif
