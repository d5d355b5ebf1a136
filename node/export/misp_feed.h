/* misp_feed: gets the files of the engine's MISP feed (node/engine/misp/catalogue.h), for a command or a hook that writes them into
   a folder. */
#ifndef NODE_EXPORT_MISP_FEED_H
#define NODE_EXPORT_MISP_FEED_H

#include "node/client/link.h"
#include "node/control/requests_misp.h"
#include "node/export/export.h"

#define MISP_FEED_TOO_LARGE                                                                                                        \
    "a feed's folder holds at most 200,000 events, with a manifest of 64 MiB: choose fewer objects by a filter"

struct misp_feed_source {
    void *context;
    enum err (*ask)(void *context, const struct link_question *question); /* sends a request to the engine, and reads its reply */
    /* options for the requests to the engine; only `choice`, `others`, `published` and `distribution` need to be set */
    struct ask_misp_feed options;
};

/* Writes the feed's files to the sink: the events, hashes.csv, and last the manifest, so that the manifest names no missing file.
   ERR_LIMIT: see MISP_FEED_TOO_LARGE. Other errors come from source->ask and the sink. */
enum err misp_feed_write(const struct misp_feed_source *source, const struct export_sink *sink) MUST_USE;

#endif
