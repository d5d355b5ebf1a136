/* refusal_rows: the table of refusals, in one file for each subject, and in each application's refusals.c. A new refusal is a row
   there, and a text refusal.ID in each of the console's translations; the English catalogue has none. Each part ends with
   an empty row.

   A row's advice follows its sentence on the command line. An advice that begins with "=" stands in place of the sentence: for a
   message that begins with an option, or has one in its middle. */
#ifndef NODE_REFUSAL_ROWS_H
#define NODE_REFUSAL_ROWS_H

#include "node/refusals/refusal.h"

extern const struct refusal_row refusals_of_access[];   /* rights, accounts, logins, tokens, second persons */
extern const struct refusal_row refusals_of_objects[];  /* finding, publishing, correcting and recalling */
extern const struct refusal_row refusals_of_sharing[];  /* requests, permissions and passing on */
extern const struct refusal_row refusals_of_records[];  /* own records, tags, evidence and erasure */
extern const struct refusal_row refusals_of_partners[]; /* pins, invitations and groups */
extern const struct refusal_row refusals_of_reading[];  /* feeds, lists, subscriptions and other questions of programs */
extern const struct refusal_row refusals_of_node[];     /* backups, hooks and fetched lists */
extern const struct refusal_row refusals_of_api[];      /* what only /api/v1 says; the console has no texts for these */

extern const struct refusal_row refusals_on_pages[]; /* other words for some of the rows above */
/* The English that the console shows for this row, with its {names}. */
const char *refusal_page_words(const struct refusal_row *row);

#endif
