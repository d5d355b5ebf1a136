/* notify_verbs: what `comity notify` does with findings. routes.h has the verbs of the routing table. */
#ifndef NODE_CMD_NOTIFY_VERBS_H
#define NODE_CMD_NOTIFY_VERBS_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/document.h"
#include "node/formats/json/document_map.h"

/* A document_visit that adds the row to a struct document_rows. */
static inline void notify_row_keep(void *context, struct bytes row) {
    struct document_rows *rows = context;
    buf_put(&rows->values, document_value(row));
    rows->count++;
}

enum outcome notify_file(const struct invocation *invocation); /* notify_file.c; the file is the last argument */

/* notify_read.c */
enum outcome notify_list(const struct invocation *invocation);
enum outcome notify_status(const struct invocation *invocation);
enum outcome notify_rows(const struct invocation *invocation);
enum outcome notify_export(const struct invocation *invocation);
enum outcome notify_mark(const struct invocation *invocation);

enum outcome constituents_load(const struct invocation *invocation); /* constituents_load.c */
/* cmd_constituent.c: says what an answer's key `off` means, and how to turn that on. */
void constituents_off_words(struct buf *out, struct bytes document);

/* notify_wave.c */
enum outcome notify_wave(const struct invocation *invocation);
enum outcome notify_hosts(const struct invocation *invocation);

#endif
