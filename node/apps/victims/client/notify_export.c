#include "node/apps/victims/client/notify_export.h"

#include "node/apps/victims/requests.h"
#include "node/formats/affected/finding_intelmq.h"
#include "node/formats/json/document.h"
#include "node/formats/text/csvcell.h"

#include <stdio.h>

void notify_export_learn(struct finding_csv *table, struct bytes row) {
    struct told_finding told;
    told_finding_read(&told, row);
    finding_csv_learn(table, &told.row);
}

void notify_export_header(struct buf *out, const struct finding_csv *table) {
    buf_put_text(out, "notification,row,sender,tlp,state,");
    finding_csv_header(out, table);
}

void notify_export_csv(struct buf *out, const struct finding_csv *table, struct bytes row) {
    static const char *const keys[] = {"notification", "id", "agency", "tlp", "state"};
    struct told_finding told;
    told_finding_read(&told, row);
    for (size_t i = 0; i < countof(keys); i++) {
        csvcell_put(out, document_string(row, keys[i]));
        buf_put_u8(out, ',');
    }
    finding_csv_row(out, table, &told.row);
}

void notify_export_intelmq(struct buf *out, struct bytes row) {
    const struct bytes agency = document_string(row, "agency");
    char sender[2 * AGENCY_ID_BYTES + 1];
    struct finding_origin origin = {sender, document_number(row, "received_ms"), TLP_RED};
    struct told_finding told;
    told_finding_read(&told, row);
    snprintf(sender, sizeof sender, "%.*s", (int)agency.size, (const char *)agency.data);
    (void)tlp_parse(&origin.tlp, document_string(row, "tlp"));
    finding_intelmq_put(out, &told.row, &origin);
}
