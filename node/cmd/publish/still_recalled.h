/* still_recalled: objects of a publication that were recalled before (node/engine/recall/returning.h): those that --again names are
   published, and the others are skipped, listed and counted. */
#ifndef NODE_STILL_RECALLED_H
#define NODE_STILL_RECALLED_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"

#define STILL_RECALLED_AGAIN_MAX 4096 /* the most ids given to --again */
#define STILL_RECALLED_NAMED_MAX 1000 /* the most ids listed in the report; further ones are only counted */

#define STILL_RECALLED_OPTION                                                                                                      \
    { "again", "ID[,ID...]", "publish this object although it was recalled; may be repeated" }

/* The previously recalled objects that a publication meets. Zero-initialise. */
struct still_recalled {
    struct buf again; /* the ids given to --again, each with a 2-byte length prefix */
    uint64_t count;
    struct buf ids; /* ids of the objects skipped because they were recalled, each with a 2-byte length prefix */
    uint64_t named;
};

/* Reads --again. */
enum outcome still_recalled_options(struct still_recalled *recalled, const struct invocation *invocation) MUST_USE;
void still_recalled_free(struct still_recalled *recalled);

bool still_recalled_again(const struct still_recalled *recalled, struct bytes id);
void still_recalled_add(struct still_recalled *recalled, struct bytes id);

/* The report: as text, a line for each object and how to publish it; as JSON, two members of an open object. */
void still_recalled_text(const struct still_recalled *recalled, struct buf *out);
void still_recalled_json(const struct still_recalled *recalled, struct json_out *json);

#endif
