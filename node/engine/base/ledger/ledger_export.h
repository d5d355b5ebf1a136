/* ledger_export: the JSON lines of an export of the ledger (gossip/LEDGER.md), for the command line and the console.
   Pure. */
#ifndef NODE_LEDGER_EXPORT_H
#define NODE_LEDGER_EXPORT_H

#include "gossip/records/card.h"
#include "node/formats/json/json_out.h"
#include "node/store/store.h"

struct ledger_export {
    uint64_t since_ms, until_ms; /* the period whose rows have details; until_ms UINT64_MAX: it has no end */
    uint64_t rows, told;         /* rows written so far, and those of them with details */
};

void ledger_export_begin(struct buf *out, const struct ledger_export *export, const struct card *own, uint64_t now_ms);
/* Appends one ledger row to the export. Rows before the exported period are left out. Rows after it are written without details, so
   that the hash chain leads from every row to the signature at the end. `withhold`: the exporter may not see the details, and the
   line says so. */
void ledger_export_row(struct buf *out, struct ledger_export *export, uint64_t number, const struct disclosure_record *record,
                       bool withhold);
void ledger_export_end(struct buf *out, const struct disclosure_head *head);

/* Writes a row's details as an object, or null when they are gone or damaged. */
void ledger_put_details(struct json_out *json, const struct disclosure_record *record);

#endif
