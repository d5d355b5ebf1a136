/* wholes: the option --whole, with which a command acts on a report and its parts (node/engine/sharing/exchange/whole.h). */
#ifndef NODE_WHOLES_H
#define NODE_WHOLES_H

#include "node/cmd/cli/client.h"
#include "node/control/requests_wholes.h"

#define WHOLE_HELP "also what the report lists, or all attributes of the MISP event"

/* Makes the request, and prints what it has covered. OUTCOME_REFUSED if it has left a part out. */
enum outcome wholes_act(const struct invocation *invocation, const struct ask_whole *ask) MUST_USE;
/* Says on standard error that a command without --whole has not covered the parts, if `id` is that of a report. */
void wholes_alone_note(const struct invocation *invocation, const char *id);
void wholes_missing_note(const struct invocation *invocation, uint64_t missing);
/* Appends what the reply to a grant says against its use. */
void wholes_grant_notes(struct buf *out, struct bytes document);

#endif
