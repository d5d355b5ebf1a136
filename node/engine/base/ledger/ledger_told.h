/* ledger_told: a row of the ledger as a node tells it to a command or to another node. Pure. */
#ifndef NODE_LEDGER_TOLD_H
#define NODE_LEDGER_TOLD_H

#include "node/control/requests_ledger.h"

/* The result points into `record`. */
struct told_ledger_row ledger_record_told(uint64_t number, const struct disclosure_record *record);
/* `record` keeps its memory for the next row. */
void ledger_record_read(struct disclosure_record *record, const struct told_ledger_row *told);

#endif
