/* notify_export: writes the rows of "notify rows" as a file, for the command and the console. CSV needs all rows twice: the first
   reading gives it its columns. */
#ifndef NODE_NOTIFY_EXPORT_H
#define NODE_NOTIFY_EXPORT_H

#include "node/formats/affected/finding_csv.h"

void notify_export_learn(struct finding_csv *table, struct bytes row);
/* These append. Failures stand in out->failed. */
void notify_export_header(struct buf *out, const struct finding_csv *table);
void notify_export_csv(struct buf *out, const struct finding_csv *table, struct bytes row);
void notify_export_intelmq(struct buf *out, struct bytes row);

#endif
