/* standing_hold: the options that say what a standing hold covers, and the commands' part in setting and releasing one. */
#ifndef NODE_CMD_STANDING_HOLD_H
#define NODE_CMD_STANDING_HOLD_H

#include "node/cmd/cli/client.h"
#include "node/control/requests_evidence.h"

/* Reads --filter, --group, --case or --about, and --order. out->what is empty if none of the four is given. */
enum outcome standing_options(const struct invocation *invocation, struct ask_standing_hold *out) MUST_USE;
/* False for a filter that can only be asked now: one that is too long, or that tests a score. */
bool standing_possible(const struct ask_standing_hold *hold);
/* Waits until the hold with this name has looked at all that is stored, and prints what it keeps. */
enum outcome standing_report(struct client *client, struct bytes name) MUST_USE;
enum outcome standing_hold_set(struct client *client, const struct ask_standing_hold *hold) MUST_USE;
/* Releases the standing holds with this scope, and adds their number to *count. */
enum outcome standing_holds_release(struct client *client, const struct ask_standing_hold *hold, uint64_t *count) MUST_USE;
enum outcome standing_hold_end(struct client *client, struct bytes name) MUST_USE;

#endif
