/* misp_kept: internal to the export of MISP events: the stored objects that are written only when all have come, since they name
   files or closed members, and those members as MISP wrote them (node/formats/misp/misp_archive.h). */
#ifndef NODE_MISP_KEPT_H
#define NODE_MISP_KEPT_H

#include "node/base/hashtable.h"
#include "node/base/tempfile.h"
#include "node/export/export.h"
#include "node/formats/misp/misp_stored.h"

/* Its views are the export's. */
struct misp_held {
    struct bytes author, event, type, id, text, marks; /* `event` is empty for a file and its artifacts */
    enum tlp tlp;
    uint64_t spooled_at; /* of an artifact whose text has only a size: it stands in the spool */
    size_t number;       /* in the order of arrival */
};

/* Begins as zeros. */
struct misp_kept {
    struct misp_held *list;
    size_t count, room;
    struct hashtable ids;
    struct bytes author;       /* whose objects are found */
    struct misp_stored stored; /* of the event under way */
    struct hashtable tagged;   /* the names of its head's tags */
    bool headless, spooling;
    struct tempfile spool;
    struct buf piece; /* the text that was read from it last */
};

void misp_kept_add(struct export *work, struct misp_kept *kept, const struct answer *answer, struct bytes event);
/* After the last one: orders them by author and event, with each head and its objects first. False without memory. */
bool misp_kept_close(struct misp_kept *kept) MUST_USE;
void misp_kept_free(struct misp_kept *kept);

/* Reads a file of kept->author, which the caller frees. One that is not whole is counted as left out, and is empty. */
struct bytes misp_kept_file(struct export *work, struct misp_kept *kept, struct bytes id, struct file_content *file);

/* Begins an event with its first part. Writes the head's members, or makes some up if a filter has left the head out. */
void misp_kept_head(struct export *work, struct misp_kept *kept, const struct misp_held *first, struct json_out *json);
/* Writes the members of an object, attribute or report. Returns the UUID of the object that it is, or stands in. */
struct bytes misp_kept_members(struct export *work, struct misp_kept *kept, const struct misp_held *part, struct json_out *json);

#endif
