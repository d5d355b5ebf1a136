/* fetching: a story plays the fetch process, so nothing is downloaded. */
#ifndef TESTS_WORLD_FETCHING_H
#define TESTS_WORLD_FETCHING_H

#include "tests/world/helpers/askers.h"

bool fetching_runs(const struct world *world, size_t node);
/* Connects as the process of the job under way. */
void fetching_connect(struct asker *out, struct world *world, size_t node, bool with_ticket);
/* Ends the job under way with this error; "": it worked. */
void fetching_end(struct world *world, size_t node, const char *error);
/* Ends the job under way as the first one after an upgrade, which has read the list by a guess that this layout keeps. */
void fetching_keep(struct world *world, size_t node, const char *layout);
/* Has the list fetched now, from a server that gives this text, and lets the edition arrive. Fails if it is not taken. */
void fetching_serve(struct world *world, size_t node, const char *name, const char *text);

#endif
