/* lacking: has a node that lacks objects of its agency answered this thread? The engine says so before it reads objects for a
   person or the API, in a frame that belongs to no answer (node/engine/base/policy/completeness.h). A door listens for as long as
   it acts. */
#ifndef NODE_LACKING_H
#define NODE_LACKING_H

typedef void lacking_tell(const void *context);

/* Forgets what was heard. `tell`, unless null, is called when the node first says so. */
void lacking_listen(lacking_tell *tell, const void *context);
void lacking_note(void);
bool lacking_heard(void);

#endif
