/* second_person: acts that need two persons, as set by `two_persons` in the policy file. The first person's request waits, sealed
   in the store, until another person confirms it. Until then it is an open matter. Whether a request waits, what the second person
   reads and who may see it stand in the request's row (approval/approval.h). */
#ifndef NODE_SECOND_PERSON_H
#define NODE_SECOND_PERSON_H

#include "node/control/matter.h"
#include "node/engine/base/runtime/waiting_act.h"

/* Checks whether the request needs confirmation by a second person. ERR_DENIED, or ERR_UNCONFIRMED for a console user: it does;
   the request was stored to wait for that person, and the client is told how to proceed. */
enum err second_person_waits(struct engine *engine, struct client *client, const struct frame *frame,
                             const struct request *request);

/* Stores the request for a second person, because it is one of these `acts` of `two_persons`. Always returns a refusal. */
enum err second_person_hold(struct engine *engine, struct client *client, const struct frame *frame, const struct request *request,
                            struct bytes acts);

/* Handles a request to confirm an act that waits for a second person, to cancel it (["refuse", id]) or to read it (["act", id]). If
   *confirmed is set, the act is in `out` (a view into `kept`) and was deleted from the store, and the caller must now carry it out
   for this client. Otherwise the client has received its reply. */
enum err second_person_confirms(struct engine *engine, struct client *client, const struct frame *frame, struct waiting_act *out,
                                struct buf *kept, bool *confirmed);

/* Checks that the client gave a reason for viewing data. ERR_DENIED: `reason_for_looking` in the policy file requires a reason for
   this request, and the client gave none. */
enum err second_person_reason(struct client *client, const struct policy_settings *policy, const struct request *request);

/* Reports an open matter for each act that waits for a second person. */
void second_person_matters(struct engine *engine, const struct matter_visitor *visitor);

#endif
