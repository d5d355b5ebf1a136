/* ledger_values: the personal or police data that a block disclosed, as salted hashes in its ledger row. A search for a value,
   an id or a name finds the row even after the data is gone, but nothing can be read from the row. */
#ifndef NODE_LEDGER_VALUES_H
#define NODE_LEDGER_VALUES_H

#include "gossip/records/item.h"
#include "node/formats/text/name.h"

#define LEDGER_VALUES_MAX 2048 /* most salted hashes in one ledger row */

/* The number of hashes that the item adds to its block's row. A block is sealed before its row would overflow. */
size_t ledger_values_count(const struct item *item);

/* The kinds of text that the ledger hashes for a name. A match on one shows that two names sound alike, have the same words, or
   have the same words and date of birth. */
enum ledger_name { LEDGER_NAME_SOUND, LEDGER_NAME_WORDS, LEDGER_NAME_AND_BIRTH };
typedef void ledger_name_visit(void *context, enum ledger_name kind, struct bytes text);
/* Visits the texts that are hashed for a name. `born`: as date_birth gives it, or 0. The words come in up to LEDGER_NAME_FORMS
   forms: in Latin letters, in those of latin_former, and as written. */
#define LEDGER_NAME_FORMS 3
void ledger_name_texts(const struct name *name, uint32_t born, ledger_name_visit *visit, void *context);

#endif
