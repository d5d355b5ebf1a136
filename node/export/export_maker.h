/* export_maker: a format whose files an application's engine part makes. A command or a hook only writes them into a folder. */
#ifndef NODE_EXPORT_MAKER_H
#define NODE_EXPORT_MAKER_H

#include "node/client/link.h"
#include "node/export/export.h"

#define EXPORT_MADE_TOO_LARGE                                                                                                      \
    "a feed's folder holds at most 200,000 events, with a manifest of 64 MiB: choose fewer objects by a filter"

struct export_wish {
    void *context;
    enum err (*ask)(void *context, const struct link_question *question); /* sends a request to the engine, and reads its reply */
    bool for_source, published;                                           /* --for-source, --misp-published */
    unsigned distribution;
    /* Which objects and values; all zero: everything. */
    enum tlp tlp_max;
    unsigned kinds;
    struct bytes type, author, filter, subscription;
};

struct export_maker {
    const struct export_format *format;
    /* ERR_LIMIT: see EXPORT_MADE_TOO_LARGE. Other errors come from wish->ask and the sink. */
    enum err (*write)(const struct export_wish *wish, const struct export_sink *sink);
};

/* Writes the files of such a format. Any other format has none. */
enum err export_made(const struct export *work, const struct export_wish *wish);

#endif
