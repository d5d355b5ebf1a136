/* people: console users' queries about objects: by value, by id, by words, the newest objects, and the permitted readers of an
   object. A login at the command line can send the same queries. Every result is limited by the client's own rights and by the
   policy's exit `console`. */
#ifndef NODE_QUERY_PEOPLE_H
#define NODE_QUERY_PEOPLE_H

#include "node/engine/objects/object.h"
#include "node/engine/policy/facts.h"
#include "node/engine/runtime/answer.h"

struct client;
struct engine;
struct frame;

/* The exit through which the client sees objects. */
enum policy_exit people_exit(const struct client *client);
/* May the client see this object? */
bool people_see(struct engine *engine, const struct client *client, const struct policy_facts *facts,
                const struct object_view *view);

/* why.c: for each author's newest version, the policy's decision for every pinned agency. */

#endif
