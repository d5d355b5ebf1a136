/* people: console users' queries about objects: by value, by id, by words, the newest objects, and the permitted readers of an
   object. A login at the command line can send the same queries. Every result is limited by the client's own rights and by the
   policy's rules for the console. */
#ifndef NODE_QUERY_PEOPLE_H
#define NODE_QUERY_PEOPLE_H

#include "node/engine/objects/object.h"
#include "node/engine/policy/facts.h"
#include "node/engine/runtime/answer.h"

struct client;
struct engine;
struct frame;

/* Which of the policy's outputs applies to this client: POLICY_LOCAL for the command line, otherwise POLICY_CONSOLE. */
enum policy_exit people_exit(const struct client *client);
/* May the client see this object? */
bool people_see(struct engine *engine, const struct client *client, const struct policy_facts *facts,
                const struct object_view *view);

#endif
