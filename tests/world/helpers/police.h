/* police: what the stories about police work share. All persons in them are invented. */
#ifndef TESTS_POLICE_H
#define TESTS_POLICE_H

#include "tests/world/world.h"

#define GROUNDS      "--purpose investigation --legal-basis 'order 7' --retain-until 2027-06-01"
#define PERSON_ID(n) "identity--5d0c1e7a-92b4-4c3e-8f61-00000000000" #n

/* Restarts the node with this policy, which follows the line with the version. */
void police_policy(struct world *world, size_t node, const char *settings);
/* Adds and starts another node of this node's agency. */
size_t police_sibling(struct world *world, size_t node);
/* Writes a file with one person. `more`: further properties, each after a comma. */
const char *police_person(struct world *world, const char *id, const char *name, const char *born, const char *more);
/* Sends such a file under TLP:AMBER without the mark of personal data, as only an earlier release or another program does. */
void police_unmarked(struct world *world, size_t node, const char *path, size_t to);
/* Writes a file of this many bytes that are no text, and returns its path. police_same_files compares two files. */
const char *police_photograph(struct world *world, size_t bytes);
bool police_same_files(const char *one, const char *other);
/* The content of a file, valid until the next call. */
const char *police_read(const char *path);

/* Does the command print this text? It may succeed or find nothing. */
bool police_says(struct world *world, size_t node, const char *line, const char *text);
/* The string after this key in the last command's JSON, valid for the next seven calls. */
const char *police_string(const struct world *world, const char *key);
/* The command, without "comity", that the first open matter of this kind offers; null: there is no such matter. */
const char *police_offer(struct world *world, size_t node, const char *kind);

#endif
