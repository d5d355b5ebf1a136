/* web_list_make: the body of a list (web_lists.c), written from what the engine's block list has: the bare values for a plain list,
   and their rows (ASK_LISTED) for a format, a selection or a limit. If the client has the list, no body is made. */
#ifndef NODE_WEB_LIST_MAKE_H
#define NODE_WEB_LIST_MAKE_H

#include "node/export/export.h"
#include "node/web/spool.h"
#include "node/web/web_state.h"

#define WEB_LIST_ETAG_BYTES   40
#define WEB_LIST_HEADER_BYTES 256

/* What is asked for. */
struct web_list_wish {
    const struct export_format *format;
    unsigned kinds;   /* 0: all that the format carries */
    const char *file; /* of a format with several files: the one to send */
    const char *zone;
    size_t limit, offset;
    bool merges;
    web_list_values *values;  /* null: those of the engine's list for the token */
    struct web_taking taking; /* its filter and subscription */
};

struct web_list_made {
    struct spool body;
    char etag[WEB_LIST_ETAG_BYTES];
    struct web_list_headers {
        char limit[WEB_LIST_HEADER_BYTES], left_out[WEB_LIST_HEADER_BYTES]; /* "": no such header */
    } headers;
};

/* `out` is zeroed, and its body is the caller's also after an error. ERR_NOT_FOUND: the format has no such file. */
enum err web_list_make(struct web_request *request, struct web_list_wish *wish, struct web_list_made *out);

#endif
