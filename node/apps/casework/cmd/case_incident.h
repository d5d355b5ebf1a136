/* case_incident: what `comity case` does for incidents. */
#ifndef NODE_CASE_INCIDENT_H
#define NODE_CASE_INCIDENT_H

#include "node/cmd/cli/command.h"

/* Has `case open` an option that only incidents have? */
bool incident_option(const char *name);
enum outcome incident_open(const struct invocation *invocation, struct buf *document) MUST_USE;
/* Prints who owes what. */
enum outcome incident_print(const struct invocation *invocation) MUST_USE;
enum outcome incident_step_run(const struct invocation *invocation) MUST_USE;
enum outcome incident_due_run(const struct invocation *invocation) MUST_USE;
enum outcome incident_quarter_run(const struct invocation *invocation) MUST_USE;
/* Prints the document of "case course". */
enum err incident_words(struct buf *out, struct bytes incident);
/* A table's cell with the row's "text", on one line. */
void case_text_cell(struct buf *out, struct bytes row, struct bytes document);

/* case_send.c */
enum outcome case_send(const struct invocation *invocation) MUST_USE;

#endif
