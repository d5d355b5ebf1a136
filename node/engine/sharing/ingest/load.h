/* load: the engine's replies to the core's requests for stored data. */
#ifndef NODE_LOAD_H
#define NODE_LOAD_H

struct engine;
struct follow_up;

void load_entries(struct engine *engine, const struct follow_up *ask);
void load_payload(struct engine *engine, const struct follow_up *ask);
void load_key(struct engine *engine, const struct follow_up *ask);
void load_scan(struct engine *engine, const struct follow_up *ask);

#endif
