/* matched: what `comity match` finds in a text: a listed domain above a link's host, a telephone number in any spelling, a name
   with its date of birth. The same scanner (node/formats/values/logscan.h) asks the index in place of a copy of all values. The
   index cannot list URLs by their beginning, so a stored URL is not found by a link that has another query, or none. */
#ifndef NODE_DOSSIERS_MATCHED_H
#define NODE_DOSSIERS_MATCHED_H

#include "node/apps/console/engine/dossiers/reading.h"
#include "node/formats/json/document_map.h"

#define MATCHED_MAX      16    /* values for one text */
#define MATCHED_ASKS_MAX 65536 /* questions to the index in one request */

/* Zero it, and keep it for the whole request. */
struct matched {
    /* For the last text: {authors: [{agency}...], doubt, found, id: of the newest object, kind, record: it is a person's name or
       identifier, score, value, verdict, verdict_reason}. */
    struct document_rows rows;
    bool cut; /* the last text was not searched to its end */
    size_t asks;
};

/* Leaves out the `count` values in `known`. Records the others in the ledger, and uses reading->view. */
void matched_find(struct matched *matched, struct reading *reading, struct bytes text, const struct observable *known,
                  size_t count);

#endif
