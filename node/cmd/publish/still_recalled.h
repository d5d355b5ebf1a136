/* still_recalled: objects of a publication that were recalled before (node/engine/recall/returning.h): those that --again names are
   published on purpose, the others are passed over, named and counted. */
#ifndef NODE_STILL_RECALLED_H
#define NODE_STILL_RECALLED_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"

#define STILL_RECALLED_AGAIN_MAX 4096 /* ids behind --again */
#define STILL_RECALLED_NAMED_MAX 1000 /* in the report; further ones are counted only */

#define STILL_RECALLED_OPTION                                                                                                      \
    { "again", "ID[,ID...]", "publish this object although it was recalled; may be repeated" }

/* Zero-initialise. */
struct still_recalled {
    struct buf again; /* ids, each behind its length (2) */
    uint64_t count;
    struct buf ids; /* of those passed over, as `again` */
    uint64_t named;
};

/* Reads --again. */
enum outcome still_recalled_options(struct still_recalled *recalled, const struct invocation *invocation) MUST_USE;
void still_recalled_free(struct still_recalled *recalled);

bool still_recalled_again(const struct still_recalled *recalled, struct bytes id);
void still_recalled_add(struct still_recalled *recalled, struct bytes id);

/* The report: a line for each and how to publish it, and two members of an open JSON object. */
void still_recalled_text(const struct still_recalled *recalled, struct buf *out);
void still_recalled_json(const struct still_recalled *recalled, struct json_out *json);

#endif
