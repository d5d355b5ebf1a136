/* still_recalled: objects of a publication that were recalled before (node/engine/sharing/publish/items.h): those that --again
   names are published, and the others are skipped, listed and counted. */
#ifndef NODE_STILL_RECALLED_H
#define NODE_STILL_RECALLED_H

#include "node/cmd/cli/command.h"
#include "node/formats/json/json_out.h"

#define STILL_RECALLED_AGAIN_MAX 4096 /* the most ids given to --again */
#define STILL_RECALLED_NAMED_MAX 1000 /* the most ids listed in the report; further ones are only counted */

#define STILL_RECALLED_OPTION                                                                                                      \
    {                                                                                                                              \
        "again", "ID[,ID...]",                                                                                                     \
            "publish this object although it was recalled or corrected, or replaces an unrelated rule; may be repeated"            \
    }

/* The objects in a publication's input that were recalled earlier: those to skip, and those that --again allows to be published.
   Zero-initialise. */
struct still_recalled {
    struct buf again; /* the ids given to --again, each with a 2-byte length prefix */
    uint64_t count;
    struct buf ids; /* ids of the objects skipped because they were recalled, each with a 2-byte length prefix */
    uint64_t named;
};

/* Parses the option --again: the ids of recalled objects that are to be published again. */
enum outcome still_recalled_options(struct still_recalled *recalled, const struct invocation *invocation) MUST_USE;
void still_recalled_free(struct still_recalled *recalled);

bool still_recalled_again(const struct still_recalled *recalled, struct bytes id);
void still_recalled_add(struct still_recalled *recalled, struct bytes id);

/* Report the objects that were skipped because they had been recalled. The text form has a line for each, and says how to publish
   it anyway. The JSON form writes two members into a JSON object that the caller has begun. */
void still_recalled_text(const struct still_recalled *recalled, struct buf *out);
void still_recalled_json(const struct still_recalled *recalled, struct json_out *json);

#endif
