/* newcomer: an agency that is about to be pinned without a card file: shown to the user, and pinned if the user agrees. For
   `invite`, `join` and `trust accept`. */
#ifndef NODE_NEWCOMER_H
#define NODE_NEWCOMER_H

#include "gossip/records/card.h"
#include "node/cmd/cli/command.h"

/* Shows an agency's card and asks whether to pin it, unless --yes was given. OUTCOME_REFUSED: the user said no; OUTCOME_USAGE:
   there is no terminal. */
enum outcome newcomer_confirm(const struct invocation *invocation, const struct card *card, const char *name) MUST_USE;

/* Says on standard error that this agency was removed here before. */
void newcomer_removed_note(const struct invocation *invocation, const char *name);

/* Prints a text as a QR code if standard output is a terminal. */
void newcomer_qr(const char *text);

#endif
